//! The page's files with a teacher's course in them, as a site or as a SCORM package. The caller
//! brings the files that [`Site::lacking`] names.

mod contents;

pub(crate) use contents::file_today;

use crate::scorm;
use contents::Contents;
use lesson::format::bundle::{Bundle, in_document};
use locale::say;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::collections::BTreeMap;

/// The list of the page's files, which `cargo xtask` writes beside them.
pub const LIST: &str = "site.json";

/// The page's document.
pub const INDEX: &str = "index.html";

const WORKER: &str = "sw.js";

const LESSONS: &str = "lessons/";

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
    /// The text of the service worker, below its constant `GROUPS`.
    worker: String,
    #[serde(default)]
    groups: Vec<Group>,
}

/// Files that the service worker keeps together. `web/sw.d.ts` explains the fields.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Group {
    kind: String,
    language: Option<String>,
    files: Map<String, Value>,
    pack: Option<String>,
    bytes: usize,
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

    /// Every file of the site that this list belongs to.
    pub fn paths(&self) -> impl Iterator<Item = &str> {
        self.files.iter().map(String::as_str).chain([INDEX, WORKER, LIST])
    }

    /// The files that a course needs beside these. A text can name further files, so the caller
    /// asks again until none is lacking.
    #[must_use]
    pub fn lacking(&self, files: &Files, own: &Bundle, host: Host) -> Vec<String> {
        let contents = Contents::of(own, host, files);
        let needed = self.files.iter().map(String::as_str).filter(|path| contents.includes(path));
        let is_lacking = |path: &&str| files.iter().all(|(own, _)| own != path);
        needed.chain([INDEX]).filter(is_lacking).map(str::to_owned).collect()
    }

    /// All that the host gets, with the students' course in the document.
    ///
    /// # Errors
    /// When the files are not those of a page, or the page lacks a lesson of the course.
    pub fn with_course(&self, mut files: Files, own: &Bundle, host: Host) -> Result<Files, String> {
        files.sort();
        let contents = Contents::of(own, host, &files);
        for file in &contents.listed {
            text(&files, &[LESSONS, file].concat())?;
        }
        let link = own.to_link();
        let index = in_document(text(&files, INDEX)?, &link).ok_or_else(|| lacks(INDEX))?;
        let index = contents.named_in(&index, &files).unwrap_or(index);
        files.retain(|(path, _)| path != INDEX);
        if host == Host::Platform {
            // A platform decides who gets a package's files.
            scorm::complete(&mut files, &not_kept(&index), own)?;
            return Ok(files);
        }
        let site = self.limited_to(&files);
        // Another course is another build, which a browser with the kept page takes over.
        let build = format!("const BUILD = \"{:x}-", support::fnv(link.as_bytes()));
        let worker = site.worker.replacen("const BUILD = \"", &build, 1);
        let groups = serde_json::to_string(&site.groups).unwrap_or_default();
        let more = [
            (INDEX, index),
            (WORKER, format!("const GROUPS = {groups};\n{worker}")),
            (LIST, serde_json::to_string(&site).unwrap_or_default()),
            (".nojekyll", String::new()),
        ];
        files.extend(more.map(|(path, text)| (path.into(), text.into())));
        Ok(files)
    }

    /// The list of a page that has only these files, and so none of the packs.
    fn limited_to(&self, files: &Files) -> Self {
        let sizes = BTreeMap::from_iter(files.iter().map(|(path, bytes)| (&**path, bytes.len())));
        let mut groups = self.groups.clone();
        for group in &mut groups {
            // The document and the list have no fingerprint, and are not among the files yet.
            group.files.retain(|path, print| sizes.contains_key(&**path) || print == "");
            group.bytes = group.files.keys().filter_map(|path| sizes.get(&**path)).sum();
            group.pack = None;
        }
        groups.retain(|group| !group.files.is_empty());
        let files = sizes.into_keys().map(str::to_owned).collect();
        Self { files, worker: self.worker.clone(), groups }
    }
}

/// The page's document without the attribute that has a browser keep it (`web/keeping.js`).
#[must_use]
pub fn not_kept(document: &str) -> String {
    document.replacen(" data-published", "", 1)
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
