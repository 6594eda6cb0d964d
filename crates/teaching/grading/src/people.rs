//! Which works are one student's. Equal names and IDs join them, and a partial match is a question.
//! The result does not depend on the order of the files.

use super::names::exact;
use super::owners::{self, Entry, Signature};
use super::questions::{Choice, GroupWording, Interview, Member, Question, digest};
use super::report::{plain_label, plain_name};
use crate::copied_work::first_command_at;
use crate::submission_path::{self, name_in};
use lesson::work::Work;
use locale::say;
use std::collections::{BTreeMap, BTreeSet};

const NO_NAMESAKES: &str = "no";
const BY_FILE: &str = "file";

/// From so many names on, one question about the class saves the teacher the single ones.
const MANY_NAMES: usize = 2;

/// Somebody who handed something in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Person {
    pub(crate) name: String,
    /// Each e-mail, number or username that the person gave.
    pub(crate) keys: Vec<String>,
    /// The first of the person's files.
    pub(crate) file: String,
    /// An open question decides which works are this person's.
    pub(crate) is_undecided: bool,
}

/// Whose a work is.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sender {
    /// The place among [`Roll::people`]. A stray file outside Moodle is nobody's.
    pub(crate) person: Option<usize>,
    pub(crate) name: String,
    pub(crate) key: String,
    pub(crate) signature: Signature,
    /// Whether it lies in that person's own Moodle folder.
    pub(crate) is_in_folder: bool,
}

/// The people of a class.
#[derive(Debug, Default)]
pub(crate) struct Roll {
    /// In the order of their names.
    pub(crate) people: Vec<Person>,
    /// One for each entry.
    pub(crate) senders: Vec<Sender>,
}

impl Roll {
    pub(crate) fn of(mut entries: Vec<Entry<'_>>, interview: &mut Interview<'_>) -> Self {
        owners::settle(&mut entries, interview);
        let (named, nameless): (Vec<_>, Vec<_>) =
            by_place(&entries).into_iter().partition(|pile| !pile.names.is_empty());
        let certain = connected(named, Pile::is_surely).into_iter().map(Pile::merged).collect();
        let mut piles = settle_doubts(connected(certain, Pile::may_be), interview);
        hold_for_folders(&mut piles);
        place_nameless(&mut piles, nameless, interview);
        piles.sort_by_cached_key(|pile| (exact(&pile.name()), pile.identity()));

        let mut senders =
            Vec::from_iter(entries.iter().map(|entry| Sender {
                name: plain_name(name_in(entry.file)),
                ..Sender::default()
            }));
        let people = Vec::from_iter(piles.iter().map(Pile::person));
        for (number, (pile, person)) in piles.iter().zip(&people).enumerate() {
            for (place, entry) in &pile.members {
                let key = entry.key().or(person.keys.first().map(String::as_str));
                senders[*place] = Sender {
                    person: Some(number),
                    name: person.name.clone(),
                    key: plain_name(key.unwrap_or_default()),
                    signature: entry.signature,
                    is_in_folder: entry.folder.is_some(),
                };
            }
        }
        Self { people, senders }
    }
}

/// The entries that are known to be one person's.
#[derive(Default)]
struct Pile<'e> {
    /// Each entry with its place among all.
    members: Vec<(usize, &'e Entry<'e>)>,
    /// The [`exact`] forms of the person's names and IDs.
    names: BTreeSet<String>,
    keys: BTreeSet<String>,
    folders: BTreeSet<&'e str>,
    is_undecided: bool,
}

/// One pile for each student's folder, and for each signature in any other file.
fn by_place<'e>(entries: &'e [Entry<'e>]) -> Vec<Pile<'e>> {
    let mut piles: BTreeMap<_, Pile<'e>> = BTreeMap::new();
    for (place, entry) in entries.iter().enumerate() {
        let key = match entry.folder {
            Some(folder) => (folder, None, None),
            None if entry.work.is_some() => (entry.file, entry.typed_name(), entry.key()),
            None => continue,
        };
        let pile = piles.entry(key).or_default();
        let is_own = matches!(entry.signature, Signature::Own | Signature::Nickname);
        pile.members.push((place, entry));
        pile.names.extend(
            entry.owner().into_iter().chain(entry.typed_name().filter(|_| is_own)).map(exact),
        );
        pile.keys.extend(entry.key().filter(|_| is_own).map(exact));
        pile.folders.extend(entry.folder);
        pile.is_undecided |= entry.signature == Signature::Undecided;
    }
    piles.into_values().collect()
}

impl<'e> Pile<'e> {
    fn merged(piles: Vec<Self>) -> Self {
        let mut all = Self::default();
        for pile in piles {
            all.members.extend(pile.members);
            all.names.extend(pile.names);
            all.keys.extend(pile.keys);
            all.folders.extend(pile.folders);
            all.is_undecided |= pile.is_undecided;
        }
        all
    }

    fn entries(&self) -> impl Iterator<Item = &'e Entry<'e>> + Clone {
        self.members.iter().map(|(_, entry)| *entry)
    }

    fn works(&self) -> impl Iterator<Item = &'e Work> + Clone {
        self.entries().filter_map(|entry| entry.work)
    }

    fn shares_name(&self, other: &Self) -> bool {
        // Moodle's own spelling tells two folders apart, whatever was typed in them.
        let owners =
            |pile: &Self| BTreeSet::from_iter(pile.folders.iter().map(|it| exact(name_in(it))));
        !self.names.is_disjoint(&other.names)
            && (self.folders.is_empty()
                || other.folders.is_empty()
                || !owners(self).is_disjoint(&owners(other)))
    }

    fn shares_key(&self, other: &Self) -> bool {
        !self.keys.is_disjoint(&other.keys)
    }

    /// In one download, Moodle gives each student one folder.
    fn shares_download(&self, other: &Self) -> bool {
        let is_beside = |own: &&str| {
            other
                .folders
                .iter()
                .any(|it| submission_path::folder(it) == submission_path::folder(own))
        };
        self.folders.iter().any(is_beside)
    }

    fn is_surely(&self, other: &Self) -> bool {
        let continues = || {
            let lacks_key = self.keys.is_empty() || other.keys.is_empty();
            lacks_key
                && self.works().any(|own| other.works().any(|theirs| shares_start(own, theirs)))
        };
        self.shares_name(other)
            && !self.shares_download(other)
            && (self.shares_key(other) || continues())
    }

    fn may_be(&self, other: &Self) -> bool {
        if self.shares_name(other) {
            // The teacher may have unpacked two downloads into one folder.
            return !self.shares_download(other) || self.shares_key(other);
        }
        self.shares_key(other) && (self.folders.is_empty() || other.folders.is_empty())
    }

    /// Moodle's spelling, or else the fullest one.
    fn name(&self) -> String {
        let fullest = |names: Vec<&'e str>| names.into_iter().max_by_key(|it| (it.len(), *it));
        let owner = fullest(self.entries().filter_map(Entry::owner).collect());
        let typed = || fullest(self.entries().filter_map(Entry::typed_name).collect());
        plain_name(owner.or_else(typed).unwrap_or_else(|| name_in(self.file())))
    }

    fn file(&self) -> &'e str {
        self.entries().map(|entry| entry.file).min().unwrap_or_default()
    }

    fn keys(&self) -> Vec<String> {
        let mut keys = Vec::from_iter(self.entries().filter_map(Entry::key).map(plain_name));
        keys.sort_by_cached_key(|key| (exact(key), key.clone()));
        keys.dedup_by_key(|key| exact(key));
        keys
    }

    /// Stays the same when a loose file is renamed. Without an ID or a folder, only the beginning
    /// of the earliest work tells two namesakes apart.
    fn identity(&self) -> String {
        let start = |work: &Work| {
            (work.record.begun.map(|it| it.ms), work.head.seed, first_command_at(work))
        };
        let is_anonymous = self.keys.is_empty() && self.folders.is_empty();
        let start = format!("{:?}", self.works().filter(|_| is_anonymous).map(start).min());
        let signs = self.names.iter().chain(&self.keys).chain([&start]).map(String::as_str);
        digest(signs.chain(self.folders.iter().map(|folder| submission_path::base(folder))))
    }

    fn label(&self) -> String {
        let keys = self.keys().join(", ");
        let keys = if keys.is_empty() { say!("class.ask.people.no-id") } else { keys };
        say!("class.ask.people.label", name = self.name(), keys, file = plain_label(self.file()))
    }

    fn lessons(&self) -> impl Iterator<Item = String> {
        self.entries().filter_map(|entry| entry.lesson).map(str::to_owned)
    }

    fn person(&self) -> Person {
        let (file, is_undecided) = (plain_label(self.file()), self.is_undecided);
        Person { name: self.name(), keys: self.keys(), file, is_undecided }
    }
}

/// Whether both works were begun in the same lab at the same instant. A teacher's link gives a
/// whole class one seed and one date, so the first command must be the same too.
fn shares_start(own: &Work, theirs: &Work) -> bool {
    let first = first_command_at(own);
    let is_begun_together = own.record.begun.is_some()
        && (own.record.begun, own.head.seed) == (theirs.record.begun, theirs.head.seed)
        && first.is_some()
        && first == first_command_at(theirs);
    is_begun_together || own == theirs
}

/// The groups that a relation links, directly or through others.
fn connected<'e>(
    piles: Vec<Pile<'e>>,
    links: fn(&Pile<'e>, &Pile<'e>) -> bool,
) -> Vec<Vec<Pile<'e>>> {
    let mut groups: Vec<Vec<Pile<'e>>> = Vec::new();
    for pile in piles {
        let is_linked = |group: &mut Vec<Pile<'e>>| group.iter().any(|other| links(other, &pile));
        let mut joined = Vec::from_iter(groups.extract_if(.., is_linked).flatten());
        joined.push(pile);
        groups.push(joined);
    }
    groups
}

fn has_one_name(group: &[Pile<'_>]) -> bool {
    group.len() > 1 && group.iter().all(|pile| pile.shares_name(&group[0]))
}

fn settle_doubts<'e>(
    mut groups: Vec<Vec<Pile<'e>>>,
    interview: &mut Interview<'_>,
) -> Vec<Pile<'e>> {
    groups.iter_mut().for_each(|group| group.sort_by_cached_key(Pile::identity));
    groups.sort_by_cached_key(|group| (exact(&group[0].name()), group[0].identity()));
    let repeated = Vec::from_iter(groups.iter().filter(|group| has_one_name(group)));
    let has_namesakes = match repeated.len() {
        MANY_NAMES.. => interview.ask(about_namesakes(&repeated)).map(|it| it != NO_NAMESAKES),
        _ => Some(true),
    };
    let mut piles = Vec::new();
    for group in groups {
        let leaders = match has_namesakes {
            _ if group.len() == 1 => Some(vec![0]),
            Some(false) if has_one_name(&group) => Some(vec![0; group.len()]),
            None if has_one_name(&group) => None,
            Some(_) | None => ask_about_group(&group, interview),
        };
        let Some(leaders) = leaders else {
            piles.extend(group.into_iter().map(|pile| Pile { is_undecided: true, ..pile }));
            continue;
        };
        let mut people: BTreeMap<usize, Vec<Pile<'e>>> = BTreeMap::new();
        for (leader, pile) in leaders.into_iter().zip(group) {
            people.entry(leader).or_default().push(pile);
        }
        piles.extend(people.into_values().map(Pile::merged));
    }
    piles
}

fn about_namesakes(groups: &[&Vec<Pile<'_>>]) -> Question {
    let names = Vec::from_iter(groups.iter().map(|group| exact(&group[0].name())));
    let fact = |group: &&Vec<Pile<'_>>| Vec::from_iter(group.iter().map(Pile::label)).join(" · ");
    Question {
        code: digest(names.iter().map(String::as_str)),
        sentence: say!("class.ask.namesakes"),
        facts: groups.iter().map(fact).collect(),
        choices: vec![
            Choice::new(NO_NAMESAKES, &say!("class.ask.namesakes.no")),
            Choice::new("yes", &say!("class.ask.namesakes.yes")),
        ],
        lessons: groups.iter().copied().flatten().flat_map(Pile::lessons).collect(),
        ..Question::default()
    }
}

fn ask_about_group(group: &[Pile<'_>], interview: &mut Interview<'_>) -> Option<Vec<usize>> {
    let member = |pile: &Pile<'_>| Member { key: pile.identity(), label: pile.label() };
    let members = Vec::from_iter(group.iter().map(member));
    let question = Question {
        sentence: say!("class.ask.people", count = members.len()),
        facts: members.iter().map(|member| member.label.clone()).collect(),
        choices: vec![Choice::new(&members[0].key, &say!("class.ask.people.same"))],
        lessons: group.iter().flat_map(Pile::lessons).collect(),
        ..Question::default()
    };
    let wording = GroupWording {
        separate: say!("class.ask.people.separate"),
        member: |who| say!("class.ask.people.member", who),
        alone: say!("class.ask.people.alone"),
        joins: |who| say!("class.ask.people.joins", who),
    };
    interview.group(question, &members, &wording)
}

/// A work in a folder that does not fit it may turn out to count for the student who signed it.
fn hold_for_folders(piles: &mut [Pile<'_>]) {
    let undecided =
        piles.iter().flat_map(Pile::entries).filter(|it| it.signature == Signature::Undecided);
    let signs = BTreeSet::from_iter(
        undecided.flat_map(|it| [it.typed_name(), it.key()]).flatten().map(exact),
    );
    for pile in piles {
        pile.is_undecided |= !pile.names.is_disjoint(&signs) || !pile.keys.is_disjoint(&signs);
    }
}

/// A file without a name may be anybody's. Where nobody gave a name, each file is a student.
fn place_nameless<'e>(
    piles: &mut Vec<Pile<'e>>,
    mut nameless: Vec<Pile<'e>>,
    interview: &mut Interview<'_>,
) {
    if piles.is_empty() {
        return piles.extend(nameless);
    }
    piles.sort_by_cached_key(|pile| exact(&pile.name()));
    let mut choices =
        Vec::from_iter(piles.iter().map(|pile| Choice::new(&pile.identity(), &pile.label())));
    // The pile to which each choice leads. An earlier nameless file is a choice too.
    let mut places = Vec::from_iter(0..piles.len());
    // Files that begin alike differ by their place in this order, which renaming leaves alone.
    nameless.sort_by_cached_key(|pile| {
        (pile.identity(), pile.works().map(|work| work.inputs.len()).sum::<usize>())
    });
    let identities = Vec::from_iter(nameless.iter().map(Pile::identity));
    for (number, pile) in nameless.into_iter().enumerate() {
        let alike = identities[..number].iter().filter(|other| **other == identities[number]);
        let code = digest([BY_FILE, &identities[number], &alike.count().to_string()]);
        let answer = interview.ask(about_nameless(&pile, &code, &choices));
        let chosen = choices.iter().position(|choice| Some(&choice.value) == answer.as_ref());
        choices.push(Choice::new(&code, &pile.label()));
        if let Some(place) = chosen.map(|chosen| places[chosen]) {
            places.push(place);
            piles[place].members.extend(pile.members);
        } else {
            places.push(piles.len());
            piles.push(Pile { is_undecided: answer.is_none(), ..pile });
        }
    }
}

fn about_nameless(pile: &Pile<'_>, code: &str, people: &[Choice]) -> Question {
    let by_file = Choice::new(BY_FILE, &say!("class.ask.nameless.file", name = pile.name()));
    Question {
        code: code.to_owned(),
        sentence: say!("class.ask.nameless", file = plain_label(pile.file())),
        choices: [&[by_file], people].concat(),
        lessons: pile.lessons().collect(),
        may_raise_any: true,
        ..Question::default()
    }
}
