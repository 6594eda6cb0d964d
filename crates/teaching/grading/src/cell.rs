//! One student's grade in one lesson: the attempt that gives it, the teacher's own, or none yet.

use super::authorship::Verdict;
use super::decisions::{Anchor, Match, Ruling};
use super::people::Person;
use super::questions::{Choice, Interview, Question, digest};
use super::remarks::mark;
use super::report::plain_label;
use super::row::{Decided, DecisionKind, Row};
use crate::text_versions::Plan;
use lesson::work::{Log, Work};
use locale::say;

const KEEP: &str = "keep";
const DROP: &str = "drop";

/// A row with what only its grading knows.
pub(crate) struct Attempt<'c> {
    pub(crate) row: Row,
    pub(crate) work: Option<&'c Work>,
    pub(crate) plan: Option<&'c Plan>,
    pub(crate) verdict: Verdict,
    /// The mark in tenths that naming a current version could give it.
    pub(crate) possible_tenths: Option<usize>,
}

impl Attempt<'_> {
    fn log(&self) -> Option<Log> {
        self.work.map(Log::of)
    }

    fn label(&self) -> String {
        let mark = self.row.tenths().map_or_else(|| say!("files.no-grade"), mark);
        let file = plain_label(&self.row.file);
        match self.work.and_then(|work| work.record.last.or(work.record.begun)) {
            Some(date) => say!("class.attempt.dated", date = date.day_and_time(), mark, file),
            None => say!("class.attempt", mark, file),
        }
    }
}

/// What a cell comes to.
pub(crate) enum Grade {
    /// The student has no attempt.
    Absent,
    /// It waits, for these optional questions among others.
    Withheld(Vec<String>),
    /// The attempt at this place among the cell's gives it.
    Attempt(usize, Option<Decided>),
    /// A decision alone gives this mark in tenths, or none.
    Decided(Option<usize>, Decided),
}

/// A cell that is being graded.
pub(crate) struct Grading<'g> {
    pub(crate) person: &'g Person,
    pub(crate) title: &'g str,
    pub(crate) is_exam: bool,
    pub(crate) anchor: &'g Anchor,
    /// One for each different attempt, the best first.
    pub(crate) attempts: Vec<&'g Attempt<'g>>,
    /// An open question may bring this lesson further attempts or versions.
    pub(crate) may_get_more: bool,
}

fn decided(kind: DecisionKind, sentence: String) -> Decided {
    Decided { kind, reason: None, sentence }
}

fn worded(ruling: &Ruling) -> Option<Decided> {
    Some(match ruling {
        Ruling::Automatic => return None,
        Ruling::Chosen(_) => decided(DecisionKind::Chosen, say!("class.decided.chosen")),
        Ruling::LeftOut(attempts) => {
            decided(DecisionKind::LeftOut, say!("class.decided.left-out", count = attempts.len()))
        }
        Ruling::Typed { tenths, reason } => {
            let (mark, reason) = (mark(usize::from(*tenths)), plain_label(reason));
            let sentence = say!("class.decided.typed", mark, reason);
            Decided { kind: DecisionKind::Typed, reason: Some(reason), sentence }
        }
    })
}

impl Grading<'_> {
    /// Whether an open question decides whose the attempts are, or which text grades them.
    pub(crate) fn is_undecided(&self) -> bool {
        self.person.is_undecided
            || self.attempts.iter().any(|it| it.plan.is_some_and(|plan| plan.is_undecided))
    }

    /// The ruling in force. None while the teacher has not said whether it fits changed work.
    pub(crate) fn ruling(
        &self,
        matched: Option<Match<'_>>,
        interview: &mut Interview<'_>,
    ) -> Option<Ruling> {
        let earlier = matched.and_then(|it| worded(&it.decision.ruling));
        let Some((Match { decision, is_current }, earlier)) = matched.zip(earlier) else {
            return Some(Ruling::Automatic);
        };
        if is_current {
            return Some(decision.ruling.clone());
        }
        let keep = Choice::new(KEEP, &say!("class.ask.changed.keep"));
        let mut choices = Vec::from_iter(self.still_fits(&decision.ruling).then_some(keep));
        choices.push(Choice::new(DROP, &say!("class.ask.changed.drop")));
        let mut facts = vec![say!("class.ask.changed.earlier", decision = earlier.sentence)];
        let is_new = |it: &&&Attempt<'_>| !decision.anchor.attempts.contains(&it.row.attempt);
        let new = self.attempts.iter().filter(is_new);
        facts.extend(new.map(|it| say!("class.ask.changed.new", attempt = it.label())));
        let asked = serde_json::to_string(&(decision, &self.anchor.attempts)).unwrap_or_default();
        let answer = interview.ask(Question {
            code: digest([&*self.person.code, &asked]),
            sentence: say!("class.ask.changed", name = self.person.label, title = self.title),
            facts,
            choices,
            ..Question::default()
        })?;
        Some(if answer == KEEP { decision.ruling.clone() } else { Ruling::Automatic })
    }

    /// Leaving out an attempt would have no effect once the student has continued it.
    fn still_fits(&self, ruling: &Ruling) -> bool {
        let place = |id: &String| self.attempts.iter().position(|it| it.row.attempt == *id);
        match ruling {
            Ruling::Automatic | Ruling::Typed { .. } => true,
            Ruling::Chosen(attempt) => place(attempt).is_some(),
            Ruling::LeftOut(attempts) => {
                let others = Vec::from_iter(self.places_without(ruling));
                attempts
                    .iter()
                    .all(|it| place(it).is_some_and(|at| !self.is_continued(at, &others)))
            }
        }
    }

    fn places_without(&self, ruling: &Ruling) -> impl Iterator<Item = usize> {
        (0..self.attempts.len())
            .filter(move |at| !ruling.leaves_out(&self.attempts[*at].row.attempt))
    }

    /// Whether one of the others holds all of an attempt. Of two equal ones, the better stays.
    fn is_continued(&self, place: usize, others: &[usize]) -> bool {
        let Some(own) = self.attempts[place].log() else { return false };
        others.iter().filter(|other| **other != place).any(|other| {
            let theirs = self.attempts[*other].log();
            theirs.is_some_and(|it| it.continues(&own) && (*other < place || !own.continues(&it)))
        })
    }

    pub(crate) fn grade(&self, ruling: &Ruling, interview: &mut Interview<'_>) -> Grade {
        let decision = worded(ruling);
        match (ruling, decision.clone()) {
            (Ruling::Typed { tenths, .. }, Some(typed)) => {
                return Grade::Decided(Some(usize::from(*tenths)), typed);
            }
            _ if self.attempts.is_empty() => return Grade::Absent,
            _ if self.is_undecided() => return Grade::Withheld(Vec::new()),
            _ => {}
        }
        if let Ruling::Chosen(chosen) = ruling
            && let Some(place) = self.attempts.iter().position(|it| it.row.attempt == *chosen)
        {
            return self.awaited_version(&[place]).unwrap_or(Grade::Attempt(place, decision));
        }
        let (mut own, mut awaited, mut rejection) = (Vec::new(), Vec::new(), None);
        for place in self.places_without(ruling) {
            match &self.attempts[place].verdict {
                Verdict::Undisputed | Verdict::Accepted(_) => own.push(place),
                Verdict::Open(code) => awaited.push(code.clone()),
                Verdict::Rejected(why) => {
                    rejection = Some(decided(DecisionKind::Copy, why.clone()))
                }
            }
        }
        if !awaited.is_empty() {
            return Grade::Withheld(awaited.into_iter().flatten().collect());
        }
        let best = own.first().map(|place| &self.attempts[*place].row);
        // A further sitting of an exam may also lower its grade.
        if self.may_get_more && (self.is_exam || !best.is_some_and(Row::is_finished)) {
            return Grade::Withheld(Vec::new());
        }
        match (own.is_empty(), rejection, decision) {
            (true, Some(copy), _) => Grade::Decided(Some(0), copy),
            (true, None, Some(left_out)) => Grade::Decided(None, left_out),
            (_, copy, left_out) => self
                .awaited_version(&own)
                .unwrap_or_else(|| self.best_of(&own, left_out.or(copy), interview)),
        }
    }

    /// Withholds the grade if naming a current version could raise it.
    fn awaited_version(&self, places: &[usize]) -> Option<Grade> {
        let best = self.attempts[*places.first()?].row.tenths();
        let may_gain = |it: &&Attempt<'_>| {
            it.possible_tenths > if self.is_exam { it.row.tenths() } else { best }
        };
        let attempt = places.iter().map(|place| self.attempts[*place]).find(may_gain)?;
        Some(Grade::Withheld(attempt.plan?.rivals_question.iter().cloned().collect()))
    }

    /// An exam is taken once, so its grade is not simply the best.
    fn best_of(
        &self,
        places: &[usize],
        decision: Option<Decided>,
        interview: &mut Interview<'_>,
    ) -> Grade {
        let is_sitting = |place: &&usize| !self.is_continued(**place, places);
        let mut sittings = match self.is_exam {
            true => Vec::from_iter(places.iter().filter(is_sitting).copied()),
            false => Vec::from_iter(places.first().copied()),
        };
        if let [only] = sittings[..] {
            return Grade::Attempt(only, decision);
        }
        sittings.sort_by_key(|place| {
            let Attempt { work, row, .. } = self.attempts[*place];
            (work.and_then(|work| work.record.last).map(|date| date.ms), &row.attempt)
        });
        let choice = |place: &usize| {
            let attempt = self.attempts[*place];
            Choice::new(
                &attempt.row.attempt,
                &say!("class.ask.sittings.choice", attempt = attempt.label()),
            )
        };
        let choices = Vec::from_iter(sittings.iter().map(choice));
        let (name, count) = (&self.person.label, choices.len());
        let answer = interview.ask(Question {
            code: digest(
                [&*self.person.code].into_iter().chain(choices.iter().map(|it| &*it.value)),
            ),
            sentence: say!("class.ask.sittings", name, count, title = self.title),
            facts: vec![say!("class.ask.sittings.why")],
            choices,
            ..Question::default()
        });
        match sittings
            .into_iter()
            .find(|at| Some(&self.attempts[*at].row.attempt) == answer.as_ref())
        {
            Some(chosen) => Grade::Attempt(
                chosen,
                Some(decided(DecisionKind::Chosen, say!("class.decided.chosen"))),
            ),
            None => Grade::Withheld(Vec::new()),
        }
    }
}
