//! On the disk, a file of an earlier release stands as its difference from the next newer one.
//!
//! `edicoes/RELEASE/NAME.diff` is a unified diff whose first line names that newer file. A file
//! that was mostly rewritten stands whole.

use crate::editions::{EDITIONS, Released};
use crate::folder::{Folder, Sources};
use diffy::{DiffOptions, Patch};

const ENDING: &str = ".diff";

/// The files with each difference replaced by the whole file. A difference that no longer fits
/// gives none, so the texts that need it count as [missing](Folder::missing).
pub(crate) fn applied(stored: Sources, released: &[Released]) -> Sources {
    let (differences, mut whole): (Sources, Sources) =
        stored.into_iter().partition(|(path, _)| path.ends_with(ENDING));
    for release in Released::releases(released).iter().rev() {
        let folder = format!("{EDITIONS}{release}/");
        for (path, difference) in differences.iter().filter(|(path, _)| path.starts_with(&folder)) {
            if let Some(text) = apply(difference, &whole) {
                whole.insert(path.trim_end_matches(ENDING).to_owned(), text);
            }
        }
    }
    whole
}

fn apply(difference: &str, files: &Sources) -> Option<String> {
    let patch = Patch::from_str(difference).ok()?;
    diffy::apply(files.get(patch.original()?)?, &patch).ok()
}

impl Folder {
    /// The files as they should stand on the disk.
    #[must_use]
    pub fn stored(&self) -> Sources {
        let mut stored = Sources::new();
        for (path, text) in &self.sources {
            match self.difference(path, text) {
                Some(difference) => stored.insert(format!("{path}{ENDING}"), difference),
                None => stored.insert(path.clone(), text.clone()),
            };
        }
        stored
    }

    /// The difference that makes a file of a release, if it is shorter than that file.
    fn difference(&self, path: &str, text: &str) -> Option<String> {
        let (release, name) = path.strip_prefix(EDITIONS)?.split_once('/')?;
        let (base, base_text) = self.next_newer(release, name)?;
        let mut options = DiffOptions::new();
        options.set_context_len(1);
        options.set_original_filename(base.clone()).set_modified_filename(path.to_owned());
        let difference = options.create_patch(base_text, text).to_string();
        (difference.len() < text.len()).then_some(difference)
    }

    /// The path and the text of a file in the next release that has changed it, or else today. Its
    /// lesson may have been renamed.
    fn next_newer(&self, release: &str, name: &str) -> Option<(&String, &String)> {
        let today = self.name_today(name);
        let releases = Released::releases(&self.released);
        for newer in releases.into_iter().skip_while(|other| *other != release).skip(1) {
            let folder = format!("{EDITIONS}{newer}/");
            for (path, text) in &self.sources {
                if path.strip_prefix(&folder).is_some_and(|name| self.name_today(name) == today) {
                    return Some((path, text));
                }
            }
        }
        self.sources.get_key_value(&today)
    }
}

#[cfg(test)]
mod tests {
    use crate::{Folder, ours};

    #[test]
    fn the_differences_make_the_same_files_and_an_edit_below_them_is_noticed() {
        let mut stored = ours().stored();
        assert!(stored.contains_key("edicoes/0769c386/jobs.md.diff"));
        assert!(Folder::new(stored.clone()).unwrap().sources() == ours().sources());
        stored.get_mut("jobs.md").unwrap().push_str("Mais uma frase.\n");
        let edited = Folder::new(stored).unwrap();
        assert!(edited.missing().any(|text| text.release == "0769c386" && text.file == "jobs.md"));
    }
}
