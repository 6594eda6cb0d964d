//! The page's files with a teacher's course in them. Her folder, her site and her SCORM package are
//! all made here; the caller brings the files that [`Site::needs_for`] names.

use crate::scorm;
use lesson::format::bundle::{Bundle, in_document};
use locale::{Language, say};
use serde::{Deserialize, Serialize};

/// The list of the page's files, which `cargo xtask` writes beside them.
pub const LIST: &str = "site.json";

pub(crate) const INDEX: &str = "index.html";

/// Files with their paths.
pub type Files = Vec<(String, Vec<u8>)>;

/// Where the files will stand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Host {
    /// On any web server.
    Web,
    /// In a learning platform, as a SCORM package.
    Platform,
}

/// The content of [`LIST`].
#[derive(Debug, Serialize, Deserialize)]
pub struct Site {
    /// The paths of all files but the document, the service worker and this list.
    pub files: Vec<String>,
    /// The text of the service worker.
    worker: String,
}

impl Site {
    /// Reads the list.
    ///
    /// # Errors
    /// When it is damaged, or names a file outside the page's folder.
    pub fn read(list: &[u8]) -> Result<Self, String> {
        let site: Self = serde_json::from_slice(list).map_err(|_| lacks(LIST))?;
        let leaves = |part: &str| matches!(part, "" | "..") || part.contains(['\\', ':']);
        let is_sound = !site.files.iter().any(|path| path.split('/').any(leaves));
        is_sound.then_some(site).ok_or_else(|| lacks(LIST))
    }

    /// The paths of the files that [`Self::with_course`] may take, whatever the course.
    #[must_use]
    pub fn needs(&self, host: Host) -> Vec<String> {
        // Platforms limit an upload, and without these texts a begun lesson only keeps its words
        // when the reader changes language.
        let is_reworded = |path: &str| {
            let folder = path.strip_prefix("lessons/").and_then(|rest| rest.split_once('/'));
            folder.is_some_and(|(name, _)| Language::known(name).is_some())
        };
        let wanted = self.files.iter().filter(|path| host == Host::Web || !is_reworded(path));
        wanted.cloned().chain([INDEX.to_owned()]).collect()
    }

    /// The paths of the files that [`Self::with_course`] takes for this course.
    #[must_use]
    pub fn needs_for(&self, own: &Bundle, host: Host) -> Vec<String> {
        let mut paths = self.needs(host);
        if host == Host::Platform {
            let contents = scorm::Contents::of(own);
            paths.retain(|path| contents.may_need(path));
        }
        paths
    }

    /// All that the host gets, with the students' course in the document.
    ///
    /// # Errors
    /// When the files are not those of a page.
    pub fn with_course(&self, mut files: Files, own: &Bundle, host: Host) -> Result<Files, String> {
        let link = own.to_link();
        let index = in_document(text(&files, INDEX)?, &link).ok_or_else(|| lacks(INDEX))?;
        files.retain(|(path, _)| path != INDEX);
        match host {
            Host::Platform => scorm::complete(&mut files, index, own)?,
            Host::Web => {
                files.push((INDEX.into(), index.into()));
                // Another course is another build, which a browser with the kept page takes over.
                let build = format!("const BUILD = \"{:x}-", support::fnv(link.as_bytes()));
                let worker = self.worker.replacen("const BUILD = \"", &build, 1);
                let list = serde_json::to_string(self).unwrap_or_default();
                let more = [("sw.js", worker), (LIST, list), (".nojekyll", String::new())];
                files.extend(more.map(|(path, text)| (path.into(), text.into())));
            }
        }
        Ok(files)
    }
}

/// The text of one of the page's files.
pub(crate) fn text<'f>(files: &'f Files, path: &str) -> Result<&'f str, String> {
    let found = files.iter().find(|(own, _)| own == path);
    found.and_then(|(_, bytes)| str::from_utf8(bytes).ok()).ok_or_else(|| lacks(path))
}

/// The sentence for a page of which a file is missing or damaged.
#[must_use]
pub fn lacks(file: &str) -> String {
    say!("enxame.site.lacks", file)
}
