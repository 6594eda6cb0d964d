//! Checks a teacher's course, and makes of the page's own files what she hands out.

use super::host;
use author::{archive, publish};
use lesson::Severity;
use lesson::format::bundle::{Bundle, in_document};
use locale::{say, text};
use serde::Deserialize;
use wire::browser::{file_of_page, files_of_page};
use wire::{Built, News, Notice, Way, lessons};

/// The list of the page's files, which `cargo xtask` writes beside them.
const SITE: &str = "site.json";

/// The content of [`SITE`].
#[derive(Deserialize)]
struct Site {
    files: Vec<String>,
    /// The text of the service worker.
    worker: String,
}

/// Tells what is found in a course, and hands it out in a way if it has no error.
pub(super) fn build(own: &Bundle, way: Option<Way>) {
    let (students, findings) = publish::for_students(own, &lessons::known);
    let way = way.filter(|_| findings.iter().all(|it| it.severity == Severity::Warning));
    let mut built = Built { findings, link: None };
    let Some(way) = way else { return host::tell(News::Built(built)) };
    let link = students.to_link();
    wasm_bindgen_futures::spawn_local(async move {
        match way {
            Way::Link => built.link = Some(link),
            // Only the page can fetch itself where it is one document already.
            Way::File => host::tell(News::OneFile(link)),
            Way::Folder => host::tell(match folder(&link).await {
                Ok(bytes) => {
                    News::Archive(text!("page.file.course-folder").read().to_owned(), bytes)
                }
                Err(reason) => News::Notice(Notice::Plain(say!("page.build.no-site", reason))),
            }),
        }
        host::tell(News::Built(built));
    });
}

/// An archive of the page's files, whose document holds the course.
async fn folder(link: &str) -> Result<Vec<u8>, String> {
    let listed = file_of_page(SITE).await?;
    let site: Site = serde_json::from_slice(&listed).map_err(|error| error.to_string())?;
    let index = String::from_utf8_lossy(&file_of_page("index.html").await?).into_owned();
    let index = in_document(&index, link).ok_or("index.html")?;
    // With another course it is another build, which a browser that has kept the page takes over.
    let build = format!("const BUILD = \"{:x}-", share::fnv(link.as_bytes()));
    let worker = site.worker.replacen("const BUILD = \"", &build, 1);
    let own = [("index.html", index.into()), ("sw.js", worker.into()), (SITE, listed)];
    let own = own.into_iter().chain([(".nojekyll", Vec::new())]);
    let mut files: Vec<(String, Vec<u8>)> = own.map(|(name, bytes)| (name.into(), bytes)).collect();
    let addresses: Vec<String> = site.files.iter().map(|name| name.replace('%', "%25")).collect();
    files.extend(site.files.into_iter().zip(files_of_page(&addresses).await?));
    archive::pack(&files)
}
