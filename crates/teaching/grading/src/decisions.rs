//! What a teacher has decided about a class, and to which grade each decision belongs.
//!
//! Students and attempts appear only as digests, so these can stay in a browser that others use.

use super::questions::Answers;
use locale::say;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The format of the file of decisions.
const FORMAT: u32 = 1;

/// The teacher's answers to questions, and their decisions on single grades.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decisions {
    /// The choice for each question's code.
    pub answers: Answers,
    /// The oldest first. Of several on one grade, the latest holds.
    pub grades: Vec<Decision>,
}

/// A decision on one student's grade in one lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    /// That grade, as it was when the teacher decided.
    pub anchor: Anchor,
    /// What they decided.
    pub ruling: Ruling,
}

/// What a teacher can say of a grade. Attempts go by [`crate::Row::attempt`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ruling {
    /// Grading decides. This undoes earlier decisions, also those in another browser's file.
    #[default]
    Automatic,
    /// This attempt gives the grade.
    Chosen(String),
    /// These attempts give none.
    LeftOut(BTreeSet<String>),
    /// The teacher has typed the grade.
    Typed {
        /// From 0 to 100.
        tenths: u8,
        /// It is never empty.
        reason: String,
    },
}

impl Ruling {
    /// A grade such as `7,5` with its reason, as the teacher typed them.
    ///
    /// # Errors
    /// A sentence that says what to type.
    pub fn typed(mark: &str, reason: &str) -> Result<Self, String> {
        let (whole, tenth) = mark.trim().split_once(['.', ',']).unwrap_or((mark.trim(), "0"));
        let tenth = if tenth.len() == 2 { tenth.strip_suffix('0').unwrap_or("") } else { tenth };
        let has_form = whole.starts_with(|it: char| it.is_ascii_digit()) && tenth.len() == 1;
        let tenths = format!("{whole}{tenth}").parse::<u8>().ok();
        let Some(tenths) = tenths.filter(|it| has_form && *it <= 100) else {
            return Err(say!("files.decide.bad-mark"));
        };
        match reason.trim() {
            "" => Err(say!("files.decide.no-reason")),
            reason => Ok(Self::Typed { tenths, reason: reason.to_owned() }),
        }
    }

    pub(crate) fn leaves_out(&self, attempt: &str) -> bool {
        matches!(self, Self::LeftOut(attempts) if attempts.contains(attempt))
    }

    /// This ruling after leaving out one more attempt.
    #[must_use]
    pub fn leaving_out(&self, attempt: &str) -> Self {
        let mut attempts = BTreeSet::from([attempt.to_owned()]);
        if let Self::LeftOut(earlier) = self {
            attempts.extend(earlier.iter().cloned());
        }
        Self::LeftOut(attempts)
    }
}

/// Finds a grade again after files were added, renamed or replaced.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Anchor {
    /// Digests of the student's names, IDs and Moodle folders.
    pub(crate) student: BTreeSet<String>,
    /// A digest of the lesson's id and kind, which no correction changes.
    pub(crate) lesson: String,
    /// A digest of its title, for two lessons with one id.
    pub(crate) title: String,
    pub(crate) attempts: BTreeSet<String>,
}

impl Anchor {
    /// How well a present grade fits this earlier one. None if it cannot be the same.
    fn fit(&self, now: &Self) -> Option<impl Ord + use<>> {
        let signs = self.student.intersection(&now.student).count();
        let shares_work = !self.attempts.is_disjoint(&now.attempts);
        (self.lesson == now.lesson && signs > 0).then_some((
            signs,
            shares_work,
            self.title == now.title,
            self.attempts == now.attempts,
        ))
    }

    /// Whether the teacher saw the work that is there now. Without any work, only the student's
    /// signs tell them from a namesake in another class.
    fn is_unchanged_in(&self, now: &Self) -> bool {
        let is_same_cell = self.student.is_subset(&now.student) && self.title == now.title;
        self.attempts == now.attempts && (!self.attempts.is_empty() || is_same_cell)
    }
}

/// A decision that belongs to a grade.
#[derive(Clone, Copy)]
pub(crate) struct Match<'d> {
    pub(crate) decision: &'d Decision,
    /// Whether it surely was made on this student's present work.
    pub(crate) is_current: bool,
}

/// The decisions that belong to the grades of a class.
pub(crate) struct Assigned<'d> {
    /// By the place of the grade's anchor.
    pub(crate) latest: BTreeMap<usize, Match<'d>>,
    /// All that fit a grade, the oldest first.
    pub(crate) used: Vec<Decision>,
    pub(crate) unused: usize,
}

#[derive(Serialize, Deserialize)]
struct File {
    enxame_decisions: u32,
    answers: Answers,
    grades: Vec<Decision>,
}

impl Decisions {
    /// Adds newer decisions to these.
    pub fn merge(&mut self, newer: Self) {
        self.answers.extend(newer.answers);
        for decision in newer.grades {
            self.grades.retain(|old| old.anchor != decision.anchor);
            self.grades.push(decision);
        }
    }

    /// As the text of a file.
    #[must_use]
    pub fn to_text(&self) -> String {
        let Self { answers, grades } = self.clone();
        let file = File { enxame_decisions: FORMAT, answers, grades };
        serde_json::to_string_pretty(&file).unwrap_or_default() + "\n"
    }

    /// Reads that text.
    ///
    /// # Errors
    /// A sentence that says why it is no such file.
    pub fn from_text(text: &str) -> Result<Self, String> {
        let File { enxame_decisions, answers, grades } = serde_json::from_str(text)
            .map_err(|error| say!("files.decisions.damaged", line = error.line()))?;
        if enxame_decisions > FORMAT {
            return Err(say!("files.decisions.newer"));
        }
        for Decision { ruling, .. } in &grades {
            if matches!(ruling, Ruling::Typed { tenths: 101.., .. }) {
                return Err(say!("files.decide.bad-mark"));
            }
        }
        Ok(Self { answers, grades })
    }

    /// Gives each decision to the grades that fit it best. If nothing tells several apart, each
    /// of them asks.
    pub(crate) fn assign(&self, anchors: &[Anchor]) -> Assigned<'_> {
        let mut assigned = Assigned { latest: BTreeMap::new(), used: Vec::new(), unused: 0 };
        for decision in &self.grades {
            let fits = Vec::from_iter(anchors.iter().map(|now| decision.anchor.fit(now)));
            let Some(best) = fits.iter().flatten().max() else {
                assigned.unused += usize::from(decision.ruling != Ruling::Automatic);
                continue;
            };
            let places = (0..anchors.len()).filter(|place| fits[*place].as_ref() == Some(best));
            let is_sure = places.clone().count() == 1;
            for place in places {
                let is_current = is_sure && decision.anchor.is_unchanged_in(&anchors[place]);
                assigned.latest.insert(place, Match { decision, is_current });
            }
            assigned.used.push(decision.clone());
        }
        assigned
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typed_grade_has_tenths_at_most_and_a_reason() {
        for (mark, tenths) in [("7", 70), (" 7,5 ", 75), ("10.0", 100), ("0", 0), ("7,50", 75)] {
            assert_eq!(
                Ruling::typed(mark, " oral "),
                Ok(Ruling::Typed { tenths, reason: "oral".into() })
            );
        }
        for mark in ["", "-1", "10,1", "7,25", "75", "sete", "7,", "1e1"] {
            assert!(Ruling::typed(mark, "oral").is_err(), "{mark}");
        }
        assert!(Ruling::typed("7", " ").is_err());
    }
}
