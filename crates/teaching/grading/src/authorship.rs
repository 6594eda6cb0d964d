//! Whether a work is its student's own. Where the files suggest that it is not, the teacher says.

use super::copied_work::{Compared, first_command_at, is_drawn_for_signer};
use super::names::{Name, exact};
use super::owners::Signature;
use super::people::{Person, Sender};
use super::questions::{Choice, Interview, Question, digest};
use super::report::{listed, plain_name};
use super::text::Text;
use lesson::work::Work;
use locale::say;
use std::collections::{BTreeMap, BTreeSet};

const EVERYBODY: &str = "everybody";
const NOBODY: &str = "nobody";
const OWN: &str = "own";
const COPIED: &str = "copied";

/// In a larger group, the pairs that might be one student would bury the other choices.
const MAX_FOR_PAIRS: usize = 4;

/// What the teacher has said of a work's author.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Verdict {
    #[default]
    Undisputed,
    /// It waits for the question with this code. Without one, a question about people comes first.
    Open(Option<String>),
    /// It counts, with this note.
    Accepted(String),
    /// It does not count, for this reason.
    Rejected(String),
}

impl Verdict {
    /// The higher this is, the less the work can count.
    pub(crate) const fn doubt(&self) -> u8 {
        match self {
            Self::Undisputed => 0,
            Self::Accepted(_) => 1,
            Self::Rejected(_) => 2,
            Self::Open(_) => 3,
        }
    }

    /// The verdict that the answer about a Moodle folder has given.
    pub(crate) fn of_folder(sender: &Sender, work: Option<&Work>) -> Self {
        let name = plain_name(work.and_then(|work| work.name.as_deref()).unwrap_or_default());
        match sender.signature {
            Signature::Shared => Self::Accepted(say!("class.note.shared", names = name)),
            Signature::Copied => Self::Rejected(say!("class.decided.copy", names = name)),
            Signature::Own | Signature::Nickname | Signature::Undecided => Self::Undisputed,
        }
    }

    /// Asks about an exam that was drawn for somebody else than the student who signed it.
    pub(crate) fn of_draw(
        work: &Work,
        exam: &Text,
        person: &Person,
        interview: &mut Interview<'_>,
    ) -> Self {
        if !exam.is_exam() || !exam.has_draws || is_drawn_for_signer(work, &exam.id) {
            return Self::Undisputed;
        }
        if person.is_undecided {
            return Self::Open(None);
        }
        let first = work.record.student.clone().unwrap_or_default();
        let first = plain_name([first.name, first.key].join(" ").trim());
        let (name, title) = (&person.label, &exam.title);
        let code = digest([OWN, &person.code, &exam.id, &work.head.seed.to_string()]);
        let begun = (!first.is_empty()).then(|| say!("class.ask.draw.begun", first));
        let answer = interview.ask(Question {
            code: code.clone(),
            sentence: say!("class.ask.draw", name, title),
            facts: begun.into_iter().collect(),
            choices: vec![
                Choice::new(OWN, &say!("class.ask.draw.own", name)),
                Choice::new(COPIED, &say!("class.ask.draw.copied", name)),
            ],
            is_optional: true,
            ..Question::default()
        });
        match answer.as_deref() {
            None => Self::Open(Some(code)),
            Some(OWN) => Self::Accepted(say!("class.note.other-draw")),
            Some(_) => Self::Rejected(say!("class.decided.other-draw")),
        }
    }
}

/// One work that several students have handed in.
pub(crate) struct Dispute<'d> {
    works: &'d [Compared<'d>],
    /// The students, with the place of a work of each.
    students: Vec<(&'d Person, usize)>,
    people: &'d [Person],
}

/// What the teacher has said of a [`Dispute`].
pub(crate) enum Settlement {
    /// One for each of its works.
    Verdicts(Vec<Verdict>),
    /// One student handed in both of these submissions, after correcting a name or an ID.
    SameStudent([usize; 2]),
}

impl<'d> Dispute<'d> {
    pub(crate) fn new(works: &'d [Compared<'d>], people: &'d [Person]) -> Self {
        let places = BTreeMap::from_iter(works.iter().map(|work| (work.person, work.place)));
        let students = places.into_iter().map(|(person, place)| (&people[person], place));
        Self { works, students: students.collect(), people }
    }

    pub(crate) fn settle(&self, interview: &mut Interview<'_>) -> Settlement {
        if self.students.iter().any(|(student, _)| student.is_undecided) {
            return Settlement::Verdicts(vec![Verdict::Open(None); self.works.len()]);
        }
        let question = self.question();
        let code = question.code.clone();
        let Some(answer) = interview.ask(question) else {
            return Settlement::Verdicts(vec![Verdict::Open(Some(code)); self.works.len()]);
        };
        if let Some((_, places)) = self.pairs().into_iter().find(|(it, _)| it.value == answer) {
            return Settlement::SameStudent(places);
        }
        let verdict = |work: &Compared<'_>| self.verdict(&self.people[work.person], &answer);
        Settlement::Verdicts(self.works.iter().map(verdict).collect())
    }

    fn verdict(&self, person: &Person, answer: &str) -> Verdict {
        let others = self.persons().filter(|other| other.code != person.code);
        let names = listed(others.map(|other| other.label.as_str()));
        match self.persons().find(|author| author.code == answer) {
            Some(author) if author.code == person.code => {
                Verdict::Accepted(say!("class.note.source", names))
            }
            Some(author) => Verdict::Rejected(say!("class.decided.copy", names = author.label)),
            None if answer == EVERYBODY => Verdict::Accepted(say!("class.note.shared", names)),
            None => Verdict::Rejected(say!("class.decided.copy", names)),
        }
    }

    fn persons(&self) -> impl Iterator<Item = &'d Person> {
        self.students.iter().map(|(person, _)| *person)
    }

    fn question(&self) -> Question {
        let names = Vec::from_iter(self.persons().map(|person| person.label.as_str())).join("; ");
        let author =
            |it: &Person| Choice::new(&it.code, &say!("class.ask.copy.of", name = it.label));
        let mut choices = Vec::from_iter(self.persons().map(author));
        choices.push(Choice::new(EVERYBODY, &say!("class.ask.copy.everybody")));
        choices.push(Choice::new(NOBODY, &say!("class.ask.copy.nobody")));
        choices.extend(self.pairs().into_iter().map(|(choice, _)| choice));
        let first = self.first_signer().map(|it| say!("class.ask.copy.first", name = it.label));
        Question {
            code: self.code(),
            sentence: say!("class.ask.copy", names, title = self.works[0].text.title),
            facts: first.into_iter().chain([say!("class.ask.copy.zero")]).collect(),
            choices,
            is_optional: true,
            ..Question::default()
        }
    }

    /// It stays when the students go on with the work.
    fn code(&self) -> String {
        let start = |it: &Compared<'_>| (it.work.head.seed, first_command_at(it.work).unwrap_or(0));
        let (seed, instant) = self.works.iter().map(start).max().unwrap_or_default();
        let (seed, instant) = (seed.to_string(), instant.to_string());
        let people = BTreeSet::from_iter(self.persons().map(|person| person.code.as_str()));
        let Text { id, title, .. } = self.works[0].text;
        digest([COPIED, id, title, &seed, &instant].into_iter().chain(people))
    }

    /// The student whom all the works name as the first to sign them.
    fn first_signer(&self) -> Option<&'d Person> {
        let first = |it: &Compared<'_>| Some(it.work.record.student.as_ref()?.name.clone());
        let names = self.works.iter().map(first).collect::<Option<Vec<_>>>()?;
        let name = names.first().filter(|name| names.iter().all(|it| exact(it) == exact(name)))?;
        let closeness = |person: &&Person| Name::new(&person.name).closeness(&Name::new(name));
        let closest = self.persons().max_by_key(closeness)?;
        let is_alone =
            self.persons().filter(|it| closeness(it) == closeness(&closest)).count() == 1;
        is_alone.then_some(closest)
    }

    /// The choices that make two of the students one. Moodle's folders tell students apart.
    fn pairs(&self) -> Vec<(Choice, [usize; 2])> {
        let mut pairs = Vec::new();
        if self.students.len() > MAX_FOR_PAIRS {
            return pairs;
        }
        for (number, (one, first)) in self.students.iter().enumerate() {
            for (other, second) in &self.students[number + 1..] {
                if one.has_folder && other.has_folder {
                    continue;
                }
                let label = say!("class.ask.copy.same", one = one.label, other = other.label);
                let value = digest([&*one.code, &other.code]);
                pairs.push((Choice::new(&value, &label), [*first, *second]));
            }
        }
        pairs
    }
}
