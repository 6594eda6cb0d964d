//! A teacher's course as one value: its file and the texts of her own lessons. It travels in a
//! link, or in the document of a page that she hands out.

use crate::format::link::{WorkError, pack, unpack};
use serde::{Deserialize, Serialize};

/// The beginning of a course's link, behind the page's address.
pub const LINK: &str = "#c1.";

/// The `name` of the element of `index.html` whose `content` is such a link, or empty.
pub const META: &str = "enxame-course";

/// A course with its own lessons. One that it lists and does not hold is one of ours.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bundle {
    /// The text of `curso.md`.
    pub course: String,
    /// The file and the text of each lesson.
    pub lessons: Vec<(String, String)>,
}

impl Bundle {
    /// The text of one of its own lessons. Folders in the file's name do not count.
    #[must_use]
    pub fn text(&self, file: &str) -> Option<&str> {
        let name = file_name(file);
        self.lessons.iter().find(|(own, _)| *own == name).map(|(_, text)| text.as_str())
    }

    /// As the end of an address.
    #[must_use]
    pub fn to_link(&self) -> String {
        pack(LINK, &serde_json::to_string(self).unwrap_or_default())
    }

    /// Reads the end of an address.
    ///
    /// # Errors
    /// When it is damaged.
    pub fn from_link(link: &str) -> Result<Self, WorkError> {
        let text = unpack(link.strip_prefix(LINK).unwrap_or(link))?;
        serde_json::from_str(&text).map_err(|error| WorkError::Damaged(error.to_string()))
    }
}

/// The name under which the page keeps an own lesson of the course with this title. It has no `.`,
/// `/` or `@` of theirs, which have meanings in the storage.
#[must_use]
pub fn kept_as(title: &str, file: &str) -> String {
    let plain = |name: &str| name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "-");
    format!("{}--{}.md", plain(title), plain(file.trim_end_matches(".md")))
}

/// The name of a file without its folders, as a link or a path gives it.
#[must_use]
pub fn file_name(path: &str) -> String {
    super::path::from_link(path.rsplit('/').next().unwrap_or(path))
}

/// The page's document with a course's link in the place of the one that it had; none if it is not
/// the page's.
#[must_use]
pub fn in_document(document: &str, link: &str) -> Option<String> {
    let start = format!("<meta name=\"{META}\" content=\"");
    let document = course::pages::bare(document);
    let (before, rest) = document.split_once(&start)?;
    Some([before, &start, link, "\"", rest.split_once('"')?.1].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_course_comes_back_from_its_link_and_replaces_the_one_of_a_document() {
        let bundle = Bundle { course: "# É".into(), lessons: vec![("a b.md".into(), "x".into())] };
        assert_eq!(Bundle::from_link(&bundle.to_link()).as_ref(), Ok(&bundle));
        assert_eq!(bundle.text("aulas/a%20b.md"), Some("x"));
        assert_eq!(file_name("aulas/li%C3%A7%C3%A3o.md"), "lição.md");
        let page = |link| format!("<head><meta name=\"enxame-course\" content=\"{link}\"></head>");
        assert_eq!(in_document(&page("#c1.old"), "#c1.new"), Some(page("#c1.new")));
    }
}
