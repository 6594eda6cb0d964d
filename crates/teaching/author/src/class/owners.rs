//! Who handed in each work. A student types the name in a file, and Moodle names its folder, so the
//! folder is believed first.

use super::copies::first_command_at;
use super::handed::{self, name_in};
use super::names::{Closeness, Name};
use super::report::{MAX_NAME, cut, plain_name};
use lesson::work::Work;

/// Moodle names a folder after a group when groups hand in, and "Participant" in blind marking.
const NOBODY: [&str; 8] =
    ["participant", "participante", "group", "grupo", "team", "equipe", "equipo", "dupla"];

/// When so many folders of a download fit no student's name, they are named after something else.
const MANY_FOLDERS: usize = 3;

/// A folder that holds what one student, or one group, handed in.
#[derive(Clone, Debug)]
pub(super) struct Folder<'c> {
    pub(super) path: &'c str,
    /// The name of the person whose folder it is.
    pub(super) owner: Option<&'c str>,
}

impl Folder<'_> {
    /// Whether both lie in the same download.
    pub(super) fn is_beside(&self, other: &Self) -> bool {
        handed::folder(self.path) == handed::folder(other.path)
    }
}

/// How the name in a work stands to the owner of its folder.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Signature {
    /// The name fits the owner, or one of the two is unknown.
    #[default]
    Own,
    /// The name is not the owner's. It may be a nickname.
    Strange,
    /// The name or the key is that of a classmate, so the key must not get this grade.
    Classmates,
    /// That classmate has handed in the same work.
    Copied,
}

/// A work, or a file that holds none, with the signs of whose it is.
#[derive(Clone, Debug)]
pub(super) struct Entry<'c> {
    pub(super) file: &'c str,
    pub(super) work: Option<&'c Work>,
    pub(super) folder: Option<Folder<'c>>,
    pub(super) signature: Signature,
    /// The name in the work.
    signed: Name,
    /// The name of the folder's owner.
    owned: Name,
}

impl<'c> Entry<'c> {
    fn new(file: &'c str, work: Option<&'c Work>) -> Self {
        let signed = work.and_then(|work| work.name.as_deref()).map(Name::new).unwrap_or_default();
        Self { file, work, folder: None, signature: Signature::Own, signed, owned: Name::default() }
    }

    pub(super) fn owner(&self) -> Option<&'c str> {
        self.folder.as_ref()?.owner
    }

    pub(super) fn typed_name(&self) -> Option<&'c str> {
        self.work?.name.as_deref()
    }

    /// The name under which the work is listed.
    pub(super) fn name(&self) -> String {
        let typed = self.typed_name().filter(|_| self.signature == Signature::Own);
        plain_name(typed.or(self.owner()).unwrap_or_else(|| name_in(self.file)))
    }

    /// The key in the work, unless it is a classmate's.
    pub(super) fn key(&self) -> Option<&'c str> {
        match self.signature {
            Signature::Own | Signature::Strange => {
                let key = cut(self.work?.key.as_deref()?.trim(), MAX_NAME);
                (!key.is_empty()).then_some(key)
            }
            Signature::Classmates | Signature::Copied => None,
        }
    }

    pub(super) fn shares_key_with(&self, other: &Self) -> bool {
        self.key().zip(other.key()).is_some_and(|(own, theirs)| own.eq_ignore_ascii_case(theirs))
    }

    /// Whether both works were begun in the same lab at the same instant. A teacher's link gives a
    /// whole class one seed and one date, so the first command must not differ either.
    pub(super) fn shares_start_with(&self, other: &Self) -> bool {
        let (Some(own), Some(theirs)) = (self.work, other.work) else { return false };
        match own.record.begun {
            Some(begun) => {
                let firsts = first_command_at(own).zip(first_command_at(theirs));
                theirs.record.begun == Some(begun)
                    && own.head.seed == theirs.head.seed
                    && firsts.is_none_or(|(one, other)| one == other)
            }
            None => own == theirs,
        }
    }

    fn is_twin_of(&self, other: &Self) -> bool {
        self.signed == other.signed && self.shares_start_with(other)
    }

    fn closeness_to_owner(&self) -> Closeness {
        self.signed.closeness(&self.owned)
    }

    fn put_into(&mut self, folder: Folder<'c>) {
        self.owned = folder.owner.map(Name::new).unwrap_or_default();
        self.folder = Some(folder);
    }
}

/// An entry for each work, in the same order.
pub(super) fn entries(works: &[(String, Result<Work, String>)]) -> Vec<Entry<'_>> {
    let mut all: Vec<Entry<'_>> =
        works.iter().map(|(file, work)| Entry::new(file, work.as_ref().ok())).collect();
    for folder in [moodle_folders(&all), folders_with_twins(&all)].concat() {
        for entry in &mut all {
            if entry.folder.is_none() && handed::lies_in(entry.file, folder.path) {
                entry.put_into(folder.clone());
            }
        }
    }
    let signatures: Vec<Signature> = all.iter().map(|entry| signature(entry, &all)).collect();
    for (entry, signature) in all.iter_mut().zip(signatures) {
        entry.signature = signature;
    }
    all
}

fn moodle_folders<'c>(all: &[Entry<'c>]) -> Vec<Folder<'c>> {
    let mut paths: Vec<&str> =
        all.iter().filter_map(|entry| handed::submission(entry.file)).collect();
    paths.sort_by_key(|path| (handed::folder(path), *path));
    paths.dedup();
    let mut folders = Vec::new();
    for download in paths.chunk_by(|one, other| handed::folder(one) == handed::folder(other)) {
        let has_people = is_named_after_people(download, all);
        for path in download {
            let owner = Some(name_in(path)).filter(|name| has_people && !is_nobody(name));
            folders.push(Folder { path, owner });
        }
    }
    folders
}

fn is_nobody(folder: &str) -> bool {
    let name = Name::new(folder);
    NOBODY.iter().any(|word| name.has_word(word))
}

fn is_named_after_people(download: &[&str], all: &[Entry<'_>]) -> bool {
    let mut strange = 0;
    for path in download {
        let owner = Name::new(name_in(path));
        if all.iter().any(|entry| entry.signed.resembles(&owner)) {
            return true;
        }
        strange += usize::from(signed_in(path, all).next().is_some());
    }
    strange < MANY_FOLDERS
}

/// The names in the works of a folder.
fn signed_in<'e>(path: &'e str, all: &'e [Entry<'_>]) -> impl Iterator<Item = &'e Name> {
    let inside = all.iter().filter(move |entry| handed::lies_in(entry.file, path));
    inside.filter(|entry| entry.typed_name().is_some()).map(|entry| &entry.signed)
}

/// Any other folder may be a week's or a class's. It is taken for a student's only when one work
/// lies in two folders side by side, of which one is named after the work's author.
fn folders_with_twins<'c>(all: &[Entry<'c>]) -> Vec<Folder<'c>> {
    let loose = || all.iter().filter(|entry| handed::submission(entry.file).is_none());
    let mut paths = Vec::new();
    for original in loose() {
        for twin in loose().filter(|twin| twin.is_twin_of(original)) {
            let Some([own, other]) = handed::fork(original.file, twin.file) else { continue };
            let author = &original.signed;
            if is_authors(own, author, all) && is_classmates(other, author, all) {
                paths.extend([own, other]);
            }
        }
    }
    paths.sort_unstable();
    paths.dedup();
    paths.into_iter().map(|path| Folder { path, owner: Some(handed::folder_name(path)) }).collect()
}

fn is_authors(path: &str, author: &Name, all: &[Entry<'_>]) -> bool {
    author.closeness(&Name::new(handed::folder_name(path))) >= Closeness::Shortened
        && signed_in(path, all).all(|name| name.resembles(author))
}

/// A folder with the works of further students is a collection, and `ana (1)` is Ana's second one.
fn is_classmates(path: &str, author: &Name, all: &[Entry<'_>]) -> bool {
    let folder = handed::folder_name(path);
    let owner = Name::new(folder);
    !folder.contains(char::is_numeric)
        && owner.closeness(author) < Closeness::Shortened
        && signed_in(path, all).all(|name| name == author || name.resembles(&owner))
}

fn signature(entry: &Entry<'_>, all: &[Entry<'_>]) -> Signature {
    let closeness = entry.closeness_to_owner();
    if entry.owner().is_none() || entry.typed_name().is_none() || closeness >= Closeness::Shortened
    {
        return Signature::Own;
    }
    let others = || all.iter().filter(|other| other.owned != entry.owned);
    let better_signed = || others().filter(|other| other.closeness_to_owner() > closeness);
    if better_signed().any(|other| other.is_twin_of(entry)) {
        return Signature::Copied;
    }
    let names_classmate =
        others().any(|other| entry.signed.closeness(&other.owned) == Closeness::Same);
    if names_classmate || better_signed().any(|other| other.shares_key_with(entry)) {
        return Signature::Classmates;
    }
    if closeness == Closeness::Similar { Signature::Own } else { Signature::Strange }
}
