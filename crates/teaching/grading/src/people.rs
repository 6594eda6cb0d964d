//! Which works are one student's. Equal names and IDs join them, and a partial match is a question.
//! The result does not depend on the order of the files.

use super::names::exact;
use super::owners::{self, Entry, Signature};
use super::pile::{Pile, by_place};
use super::questions::{Choice, GroupWording, Interview, Member, Question, digest};
use super::report::{plain_label, plain_name};
use crate::submission_path::name_in;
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
    /// The name, with what tells it from a namesake's.
    pub(crate) label: String,
    /// Stands for the person in the code of a question. Next week's files leave it as it is.
    pub(crate) code: String,
    /// See [`crate::Anchor`].
    pub(crate) signs: BTreeSet<String>,
    /// Whether Moodle names the person.
    pub(crate) has_folder: bool,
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
    /// The teacher has said of each pair in `joined` that the entries at its places are one
    /// student's.
    pub(crate) fn of(
        mut entries: Vec<Entry<'_>>,
        joined: &[[usize; 2]],
        interview: &mut Interview<'_>,
    ) -> Self {
        owners::settle(&mut entries, interview);
        let (named, nameless): (Vec<_>, Vec<_>) =
            by_place(&entries).into_iter().partition(|pile| !pile.names.is_empty());
        let mut certain =
            Vec::from_iter(connected(named, Pile::is_surely).into_iter().map(Pile::merged));
        mark_twins(&mut certain);
        let mut piles = settle_doubts(connected(certain, Pile::may_be), interview);
        hold_for_folders(&mut piles);
        place_nameless(&mut piles, nameless, interview);
        for places in joined {
            let has_one =
                |pile: &mut Pile<'_>| pile.members.iter().any(|it| places.contains(&it.0));
            let person = Pile::merged(piles.extract_if(.., has_one).collect());
            piles.push(person);
        }
        piles.sort_by_cached_key(|pile| (exact(&pile.name()), pile.identity()));

        let mut senders =
            Vec::from_iter(entries.iter().map(|entry| Sender {
                name: plain_name(name_in(entry.file)),
                ..Sender::default()
            }));
        let people = people(&piles);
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

fn people(piles: &[Pile<'_>]) -> Vec<Person> {
    let all = Vec::from_iter(piles.iter().map(Pile::person));
    let told_apart = |(person, pile): (&Person, &Pile<'_>)| {
        let mut person = person.clone();
        if all.iter().filter(|other| exact(&other.name) == exact(&person.name)).count() > 1 {
            person.label = pile.label();
        }
        if all.iter().filter(|other| other.code == person.code).count() > 1 {
            let file = if pile.names.is_empty() { pile.file() } else { "" };
            person.code = digest([&pile.identity(), file]);
        }
        person
    };
    all.iter().zip(piles).map(told_apart).collect()
}

fn mark_twins(piles: &mut [Pile<'_>]) {
    let identities = Vec::from_iter(piles.iter().map(Pile::identity));
    for (pile, own) in piles.iter_mut().zip(&identities) {
        pile.has_twin = identities.iter().filter(|other| *other == own).count() > 1;
    }
}

/// The groups that a relation links, directly or through others.
pub(crate) fn connected<T>(items: Vec<T>, links: fn(&T, &T) -> bool) -> Vec<Vec<T>> {
    let mut groups: Vec<Vec<T>> = Vec::new();
    for item in items {
        let is_linked = |group: &mut Vec<T>| group.iter().any(|other| links(other, &item));
        let mut joined = Vec::from_iter(groups.extract_if(.., is_linked).flatten());
        joined.push(item);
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
    let by_file = Choice::new(BY_FILE, &say!("class.ask.nameless.file"));
    Question {
        code: code.to_owned(),
        sentence: say!("class.ask.nameless", file = plain_label(pile.file())),
        choices: [&[by_file], people].concat(),
        lessons: pile.lessons().collect(),
        may_raise_any: true,
        ..Question::default()
    }
}
