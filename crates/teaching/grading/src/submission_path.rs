//! Reads the path of a submitted file: whose it is, and whether it is meant to be a work.

use authoring::archive::is_system_file;
use authoring::file_import::LEFT_OUT;

/// Moodle names a student's folder, or file, `NAME_NUMBER_assignsubmission_…`.
const MOODLE: &str = "_assignsubmission_";

/// Names of files that tell nothing about their owner.
const NAMELESS: [&str; 7] =
    ["enxame", "enxame-trabalho", "enxame-work", "enxame-trabajo", "trabalho", "work", "trabajo"];

const SEPARATORS: [char; 2] = ['/', '\\'];

/// Whether a person put the file there.
#[must_use]
pub fn is_visible(file: &str) -> bool {
    // In Moodle, a student's only file may be called `.json`.
    let is_hidden = submission(file).is_none() && base(file).starts_with('.');
    !is_hidden && !is_system_file(file)
}

/// Whether a file lies in a folder that a program fills, such as `node_modules`.
pub(crate) fn is_generated(file: &str) -> bool {
    file.split(SEPARATORS).any(|name| LEFT_OUT.contains(&name))
}

/// Whether a file's name ends so behind its last dot, in capitals or not.
#[must_use]
pub fn has_ending(file: &str, ending: &str) -> bool {
    file.rsplit_once('.').is_some_and(|(_, own)| own.eq_ignore_ascii_case(ending))
}

/// Whether a file may hold text or an archive of a class, by its name. Pictures and documents do
/// not, so the page need not read them whole.
#[must_use]
pub fn may_hold_work(file: &str) -> bool {
    let has_none = !base(file).contains('.');
    has_none || ["json", "md", "txt", "zip"].iter().any(|it| has_ending(file, it))
}

pub(crate) fn base(file: &str) -> &str {
    file.rsplit(SEPARATORS).next().unwrap_or(file)
}

/// The beginning that the paths of all of a student's files share, if Moodle has named them.
pub(crate) fn submission(file: &str) -> Option<&str> {
    file.find(MOODLE).map(|at| &file[..at + MOODLE.len()])
}

/// A file's folder, with its last separator.
pub(crate) fn folder(file: &str) -> &str {
    &file[..file.len() - base(file).len()]
}

/// A student's name from the path of a file, or of a folder with its last separator.
pub(crate) fn name_in(file: &str) -> &str {
    if let Some(submission) = submission(file) {
        let named = base(submission).trim_end_matches(MOODLE);
        return named.rsplit_once('_').map_or(named, |(name, _)| name);
    }
    let stem = base(file).split('.').next().unwrap_or_default();
    let folder = base(folder(file).trim_end_matches(SEPARATORS));
    let tells_nothing = stem.is_empty() || NAMELESS.contains(&stem);
    match base(file).rsplit_once('.') {
        _ if tells_nothing && !folder.is_empty() && !folder.starts_with('.') => folder,
        Some((name, _)) => name,
        None => base(file),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_student_is_named_by_moodle_by_the_file_or_by_its_folder() {
        for (file, name) in [
            ("t.zip/Ana Lima_71_assignsubmission_file/x.json", "Ana Lima"),
            ("t.zip/Ana Lima_71_assignsubmission_file_x.docx", "Ana Lima"),
            ("turma/ana.lima.json", "ana.lima"),
            ("t.zip/beto/work.json.txt", "beto"),
            ("t.zip/caio/", "caio"),
            ("./work.json", "work"),
        ] {
            assert_eq!(name_in(file), name);
        }
    }
}
