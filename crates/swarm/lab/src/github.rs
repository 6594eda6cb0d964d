//! The lab's GitHub. It has what a person has fetched, and answers machines and containers alike.

use crate::lab::Lab;
use api::Timestamp;
use os::files::{Entry, FileTree};
use os::github::{Download, HOST, Source};
use os::{HttpRequest, HttpResponse};
use support::Rc;

/// A repository as the archive that the lab's `git` takes for a clone. A stranger's work may hold
/// any path, and none leads out of a tree.
fn archive(download: &Download, now: Timestamp) -> Option<Vec<u8>> {
    let mut tree = FileTree::new();
    for file in &download.files {
        let mode = if file.is_executable { 0o755 } else { 0o644 };
        let entry = Entry { mode, ..Entry::file(file.body.bytes().to_vec(), now) };
        os::tar::extract(&mut tree, "/", &(file.path.clone(), entry), now).ok()?;
    }
    Some(os::tar::pack(&os::tar::members("", &tree.get("/").ok()?).ok()?))
}

impl Lab {
    /// Keeps what was fetched.
    pub fn add_download(&mut self, download: Download) {
        self.downloads.push(Rc::new(download));
    }

    /// What was last fetched from a source.
    #[must_use]
    pub fn download_of(&self, source: &Source) -> Option<&Download> {
        self.downloads.iter().map(Rc::as_ref).rfind(|download| download.source == *source)
    }

    /// The source of each download, the newest first.
    pub fn fetched_sources(&self) -> impl Iterator<Item = &Source> {
        self.downloads.iter().rev().map(|download| &download.source)
    }

    /// GitHub's answer to a request, if the lab has it.
    pub(crate) fn answer_of_github(
        &self,
        host: &str,
        request: &HttpRequest,
    ) -> Option<HttpResponse> {
        let source = Source::of_request(host, &request.path)?;
        let download = self.download_of(&source)?;
        let mut response = HttpResponse { status: 200, ..HttpResponse::default() };
        match source.file {
            Some(_) if host == HOST => {
                response.status = 302;
                response.headers.set("Location", &source.address());
            }
            Some(_) => {
                response.content_type = "text/plain; charset=utf-8".to_owned();
                response.body = download.files.first()?.body.bytes().to_vec();
            }
            None if request.headers.get("User-Agent").starts_with("git/") => {
                response.body = archive(download, self.now)?;
                response.notes.extend(
                    download.skipped.listed().map(|paths| api::note!("note.git.skipped", paths)),
                );
            }
            None => return None,
        }
        Some(response)
    }
}
