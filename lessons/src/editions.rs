//! The texts that the lessons had in earlier releases, in which kept work goes on.
//!
//! [`RELEASES`] lists every released text with its stamp. The folder `edicoes/RELEASE` holds only
//! those files of a release that differ from the next release's, or from today's. So a file of a
//! release is looked for in its folder, then in those of the later releases, then among today's.
//! `cargo xtask editions` keeps these folders.
//!
//! The build numbers a lesson's editions, the oldest first, and puts them whole beside the page as
//! `NAME.1.md` or `NAME.en.1.md`. A work of form 1 means the first release's text.

use crate::folder::{Folder, translated};
use lesson_text::{SHARED_NAMES, stamp, words_file};
use locale::Language;
use std::collections::BTreeSet;
use std::io;
use std::sync::OnceLock;

/// The folder of the editions, within the course's.
pub const EDITIONS: &str = "edicoes/";

/// The list of the released texts, with the oldest release first. A line has a release, a lesson's
/// file and the [`stamp`] of its text.
pub const RELEASES: &str = "edicoes/releases.txt";

/// A lesson in one language, as a release had it.
#[derive(Debug)]
pub struct Released {
    /// The release's commit.
    pub release: String,
    /// The name that the file had then.
    pub file: String,
    /// The [`stamp`] of its text.
    pub stamp: String,
    found: OnceLock<Option<Found>>,
}

/// A released text, and the paths of the files that it was made of.
#[derive(Debug)]
struct Found {
    text: String,
    paths: Vec<String>,
}

impl Released {
    pub(crate) fn all(list: &str) -> io::Result<Vec<Self>> {
        let rows = (1..).zip(list.lines()).filter(|it| !it.1.is_empty() && !it.1.starts_with('#'));
        let read = |(number, line): (u32, &str)| {
            let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
            let wrong = |_| format!("line {number} of {RELEASES} is not `RELEASE FILE STAMP`");
            let [release, file, stamp] =
                words.try_into().map_err(wrong).map_err(io::Error::other)?;
            Ok(Self { release, file, stamp, found: OnceLock::new() })
        };
        rows.map(read).collect()
    }

    /// The releases of these texts, in their order.
    #[must_use]
    pub fn releases(texts: &[Self]) -> Vec<&str> {
        let mut releases = Vec::from_iter(texts.iter().map(|text| text.release.as_str()));
        releases.dedup();
        releases
    }

    /// The files of which a translation is made: its original, its words and the shared names.
    #[must_use]
    pub fn parts(&self) -> Vec<String> {
        let (original, Some(language)) = Language::of_file(&self.file) else { return Vec::new() };
        let tag = language.short();
        vec![words_file(&original, tag), format!("{tag}/{SHARED_NAMES}"), original]
    }
}

/// The name by which a work asks for an edition of a file, and under which a page has it:
/// `edicoes/x.2.md`. The oldest has the number 1.
#[must_use]
pub fn name(file: &str, number: usize) -> String {
    format!("{EDITIONS}{}.{number}.md", file.trim_end_matches(".md"))
}

/// The file and the number of such a [`name`].
pub(crate) fn numbered(name: &str) -> Option<(String, usize)> {
    let (stem, number) = name.strip_prefix(EDITIONS)?.strip_suffix(".md")?.rsplit_once('.')?;
    Some((format!("{stem}.md"), number.parse().ok()?))
}

impl Folder {
    /// The released texts of a lesson in one language, but today's, with the oldest first. A lesson
    /// also has those of the names in its `formerly:`.
    #[must_use]
    pub fn editions(&self, file: &str) -> Vec<&str> {
        let file = self.name_today(file);
        let mut seen = BTreeSet::from_iter(self.text(&file).map(stamp));
        let own = self.released.iter().filter(|it| self.name_today(&it.file) == file);
        let others = own.filter(|it| seen.insert(it.stamp.clone()));
        others.filter_map(|it| Some(self.found(it)?.text.as_str())).collect()
    }

    /// All texts of all releases, with the oldest release first.
    #[must_use]
    pub fn released(&self) -> &[Released] {
        &self.released
    }

    /// The released texts that cannot be made of the files here.
    pub fn missing(&self) -> impl Iterator<Item = &Released> {
        self.released.iter().filter(|it| self.found(it).is_none())
    }

    /// Like [`Self::missing`], without making the texts of the other releases.
    pub fn missing_of(&self, release: &str) -> impl Iterator<Item = &Released> {
        self.released.iter().filter(move |it| it.release == release && self.found(it).is_none())
    }

    /// The released texts that no work can ask for, because no lesson has their name or lists it
    /// in its `formerly:`.
    pub fn orphans(&self) -> impl Iterator<Item = &Released> {
        self.released.iter().filter(|it| self.text(&it.file).is_none())
    }

    /// The files among the editions that no released text needs.
    #[must_use]
    pub fn superfluous(&self) -> Vec<&str> {
        let found = self.released.iter().filter_map(|it| self.found(it));
        let used: BTreeSet<&String> = found.flat_map(|it| &it.paths).collect();
        let is_copy = |path: &str, text: &String| {
            let (release, name) = path.strip_prefix(EDITIONS)?.split_once('/')?;
            let (next, same) = self.places(release, name).nth(1)?;
            Some(same == text && (used.contains(next) || !next.starts_with(EDITIONS)))
        };
        let kept = self.sources.iter().filter(|it| it.0.starts_with(EDITIONS) && it.0 != RELEASES);
        let idle = kept.filter(|it| !used.contains(it.0) || is_copy(it.0, it.1) == Some(true));
        idle.map(|(path, _)| path.as_str()).collect()
    }

    /// The paths and texts of the files that may stand for a file of a release. The first counts.
    fn places(&self, release: &str, name: &str) -> impl Iterator<Item = (&String, &String)> {
        let since = Released::releases(&self.released).into_iter().skip_while(|it| *it != release);
        let mut paths: Vec<_> = since.map(|it| format!("{EDITIONS}{it}/{name}")).collect();
        paths.push(name.to_owned());
        paths.into_iter().filter_map(|path| self.sources.get_key_value(&path))
    }

    /// A released text, if the files here make exactly that text. A translation stands whole where
    /// its words cannot make it: it was written whole, or `translate` has changed since.
    fn found<'f>(&'f self, released: &'f Released) -> Option<&'f Found> {
        let place = |name: &str| self.places(&released.release, name).next();
        let of_words = || {
            let text = translated(&released.file, &|name| Some(place(name)?.1.as_str()))?;
            let parts = released.parts();
            let paths = parts.iter().filter_map(|name| Some(place(name)?.0.clone())).collect();
            Some(Found { text, paths })
        };
        let whole = || {
            let (path, text) = place(&released.file)?;
            Some(Found { text: text.clone(), paths: vec![path.clone()] })
        };
        let is_it = |found: &Found| stamp(&found.text) == released.stamp;
        released
            .found
            .get_or_init(|| of_words().filter(is_it).or_else(|| whole().filter(is_it)))
            .as_ref()
    }
}

#[cfg(test)]
mod tests {
    use crate::ours;

    #[test]
    fn every_released_text_is_kept_and_no_other() {
        let orphans: Vec<_> = ours().orphans().map(|it| &it.file).collect();
        assert!(orphans.is_empty(), "some lesson's `formerly:` must list each of {orphans:?}");
        let missing: Vec<_> = ours().missing().map(|it| [&it.release, &it.file]).collect();
        let superfluous = ours().superfluous();
        assert!(
            missing.is_empty() && superfluous.is_empty(),
            "run `cargo xtask editions`\nmissing: {missing:?}\nsuperfluous: {superfluous:?}"
        );
    }
}
