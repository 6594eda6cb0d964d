//! The id of a new lesson, which also names its file and so must be none of our course.

use super::write;
use lesson::explanations::common::is_common;
use lesson::format::course::is_file_name;

/// An id from a title. It is empty if the title has no letter and no digit.
pub(crate) fn own_id(title: &str) -> String {
    let mut id = write::id(title);
    while is_taken(&format!("{id}.md")) {
        id.insert_str(0, "aula-");
    }
    id
}

/// Whether a file of our course has or had this name. Each of our lessons is named after its id.
pub fn is_taken(file: &str) -> bool {
    if is_file_name(file) || is_common(file) {
        return true;
    }
    // Outside a browser, making the list would translate the whole course.
    if !locale::FETCHED {
        return course::text(file).is_some();
    }
    course::listed().iter().any(|lesson| {
        lesson.file == file || lesson.formerly.iter().any(|(former, _)| former == file)
    })
}
