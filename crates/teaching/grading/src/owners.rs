//! Who handed in each work. Moodle names a folder, and a student types the name in a file. Where
//! the two disagree, the teacher is asked.

use super::names::{Closeness, Name};
use super::questions::{Choice, Interview, Question, digest};
use super::report::{MAX_NAME, cut, plain_name};
use crate::submission_path::{self, name_in};
use lesson::work::Work;
use locale::say;
use std::collections::BTreeSet;

const OWNER: &str = "owner";
const SHARED: &str = "shared";
const COPIED: &str = "copied";
const SIGNER: &str = "signer";
const EACH: &str = "each";

/// How the name in a work stands to the owner of its folder.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Signature {
    /// The name fits the owner, or one of the two is unknown.
    #[default]
    Own,
    /// It is a nickname of the owner.
    Nickname,
    /// It is a classmate's, and the teacher lets the work count for both.
    Shared,
    /// It is a classmate's, and the work does not count for the owner.
    Copied,
    /// It does not fit, and the teacher has not said why.
    Undecided,
}

impl Signature {
    /// The ID in such a work must not get the owner's grade.
    pub(crate) const fn is_classmates(self) -> bool {
        matches!(self, Self::Shared | Self::Copied)
    }
}

/// A work, or a file that holds none, with the signs of whose it is.
#[derive(Clone, Debug)]
pub(crate) struct Entry<'c> {
    pub(crate) file: &'c str,
    pub(crate) work: Option<&'c Work>,
    /// The id of the work's lesson.
    pub(crate) lesson: Option<&'c str>,
    /// The Moodle folder in which it lies, if that is one student's.
    pub(crate) folder: Option<&'c str>,
    pub(crate) signature: Signature,
}

impl<'c> Entry<'c> {
    pub(crate) fn new(file: &'c str, work: Option<&'c Work>, lesson: Option<&'c str>) -> Self {
        Self {
            file,
            work,
            lesson,
            folder: submission_path::submission(file),
            signature: Signature::Own,
        }
    }

    pub(crate) fn owner(&self) -> Option<&'c str> {
        self.folder.map(name_in)
    }

    pub(crate) fn typed_name(&self) -> Option<&'c str> {
        self.work?.name.as_deref().map(str::trim).filter(|name| !name.is_empty())
    }

    /// The ID in the work, unless it is a classmate's.
    pub(crate) fn key(&self) -> Option<&'c str> {
        let key = cut(self.work?.key.as_deref()?.trim(), MAX_NAME);
        (!key.is_empty() && !self.signature.is_classmates()).then_some(key)
    }

    /// None without a folder or without a name.
    fn fits_folder(&self) -> Option<bool> {
        let (owner, typed) = (Name::new(self.owner()?), Name::new(self.typed_name()?));
        Some(typed.closeness(&owner) >= Closeness::Shortened)
    }

    fn download(&self) -> Option<&'c str> {
        self.folder.map(submission_path::folder)
    }
}

/// Decides of each work in a folder that does not fit its name whether the folder counts. A
/// student whose folder loses a work gets an empty entry at the end, and so stays in the class.
pub(crate) fn settle(entries: &mut Vec<Entry<'_>>, interview: &mut Interview<'_>) {
    let mut emptied = Vec::new();
    for download in BTreeSet::from_iter(entries.iter().filter_map(Entry::download)) {
        let is_inside = |entry: &&mut Entry<'_>| entry.download() == Some(download);
        let mut named = Vec::from_iter(entries.iter_mut().filter(is_inside));
        named.retain(|entry| entry.fits_folder().is_some());
        let whole = match BTreeSet::from_iter(named.iter().map(|entry| entry.folder)).len() {
            2.. if named.iter().all(|entry| entry.fits_folder() == Some(false)) => {
                interview.ask(about_download(&named))
            }
            _ => Some(EACH.to_owned()),
        };
        for entry in named.into_iter().filter(|entry| entry.fits_folder() == Some(false)) {
            let answer = match whole.as_deref() {
                Some(EACH) => interview.ask(about_folder(entry)),
                _ => whole.clone(),
            };
            match answer.as_deref() {
                Some(SIGNER) => {
                    if whole.as_deref() == Some(EACH) {
                        emptied.push(Entry::new(entry.file, None, None));
                    }
                    entry.folder = None;
                }
                Some(OWNER) => entry.signature = Signature::Nickname,
                Some(SHARED) => entry.signature = Signature::Shared,
                Some(_) => entry.signature = Signature::Copied,
                None => entry.signature = Signature::Undecided,
            }
        }
    }
    entries.extend(emptied);
}

fn names(entry: &Entry<'_>) -> [String; 2] {
    [entry.owner(), entry.typed_name()].map(|name| plain_name(name.unwrap_or_default()))
}

/// Moodle names folders after groups when groups hand in, and after nobody in blind marking.
fn about_download(entries: &[&mut Entry<'_>]) -> Question {
    let pairs = BTreeSet::from_iter(entries.iter().map(|entry| names(entry)));
    let fact = |[owner, name]: &[String; 2]| say!("class.ask.folder.fact", owner, name);
    Question {
        code: digest(pairs.iter().flatten().map(String::as_str)),
        sentence: say!("class.ask.download"),
        facts: pairs.iter().map(fact).collect(),
        choices: vec![
            Choice::new(SIGNER, &say!("class.ask.download.signers")),
            Choice::new(EACH, &say!("class.ask.download.each")),
        ],
        lessons: entries.iter().filter_map(|entry| entry.lesson).map(str::to_owned).collect(),
        ..Question::default()
    }
}

fn about_folder(entry: &Entry<'_>) -> Question {
    let [owner, name] = names(entry);
    let folder = submission_path::base(entry.folder.unwrap_or_default());
    Question {
        code: digest([folder, &name, entry.key().unwrap_or_default()]),
        sentence: say!("class.ask.folder", owner, name),
        facts: vec![entry.file.to_owned()],
        choices: vec![
            Choice::new(OWNER, &say!("class.ask.folder.owner", owner)),
            Choice::new(COPIED, &say!("class.ask.folder.copied", owner, name)),
            Choice::new(SHARED, &say!("class.ask.folder.shared", owner, name)),
            Choice::new(SIGNER, &say!("class.ask.folder.signer", name, owner)),
        ],
        lessons: entry.lesson.into_iter().map(str::to_owned).collect(),
        ..Question::default()
    }
}
