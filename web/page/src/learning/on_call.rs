//! Incidents on call: how each cause went for this learner, and which one is drawn next.

use course::is_incident;
use litemap::LiteMap;
use serde::{Deserialize, Serialize};
use web_common::lessons::list;
use wire::LessonShown;

/// How the last incident with a cause went.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Outcome {
    /// It was drawn and has not been solved.
    Open,
    /// A hint or the solution was opened.
    Helped,
    Solved,
}

/// The outcomes, by the incident's file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct OnCall(LiteMap<String, Outcome>);

fn incidents(level: u32) -> impl Iterator<Item = &'static str> + Clone {
    list().iter().filter(move |it| is_incident(it.file) && it.level == level).map(|it| it.file)
}

/// The second word of an incident's name: `blog` in `plantao-blog-vai-e-volta.md`.
fn application(file: &str) -> Option<&str> {
    file.split('-').nth(1).filter(|_| is_incident(file))
}

impl OnCall {
    /// Reads what [`Self::to_text`] wrote. Anything else is a learner without incidents.
    pub(crate) fn from_text(text: &str) -> Self {
        let all: Vec<(String, Outcome)> = serde_json::from_str(text).unwrap_or_default();
        Self(all.into_iter().collect())
    }

    pub(crate) fn to_text(&self) -> String {
        serde_json::to_string(&self.0.iter().collect::<Vec<_>>()).unwrap_or_default()
    }

    /// How many incidents were last solved without help.
    pub(crate) fn solved(&self) -> usize {
        list().iter().filter(|it| self.0.get(it.file) == Some(&Outcome::Solved)).count()
    }

    /// How many lots a cause has in a draw.
    fn lots(&self, file: &str) -> usize {
        match self.0.get(file) {
            Some(Outcome::Open | Outcome::Helped) => 12,
            None => 4,
            Some(Outcome::Solved) => 1,
        }
    }

    /// Draws an incident by a random number. Its application is never that of the incident that is
    /// `open`.
    pub(crate) fn draw(&mut self, open: &str, level: u32, random: u32) -> Option<&'static str> {
        let others = incidents(level).filter(|file| application(file) != application(open));
        let mut lots = others.flat_map(|file| std::iter::repeat_n(file, self.lots(file)));
        let drawn = lots.nth((random as usize).checked_rem(lots.clone().count())?)?;
        self.0.insert(drawn.to_owned(), Outcome::Open);
        Some(drawn)
    }

    /// The same after a look at the open lesson, if that tells something new. An outcome stands
    /// until its incident is drawn again.
    pub(crate) fn with(&self, shown: &LessonShown, shows_solution: bool) -> Option<Self> {
        let is_open = self.0.get(&shown.file).is_none_or(|it| *it == Outcome::Open);
        let steps = &shown.view.steps;
        let is_helped = shows_solution || steps.iter().any(|step| !step.hints.is_empty());
        let is_over = is_helped || steps.last()?.passed;
        if !is_incident(&shown.file) || shown.foreign || !is_open || !is_over {
            return None;
        }
        let outcome = if is_helped { Outcome::Helped } else { Outcome::Solved };
        let mut all = self.0.clone();
        all.insert(shown.file.clone(), outcome);
        Some(Self(all))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(file: &str, passed: bool) -> LessonShown {
        let steps = vec![lesson::StepView { passed, ..lesson::StepView::default() }];
        let view = lesson::LessonView { steps, ..lesson::LessonView::default() };
        LessonShown { file: file.to_owned(), view, ..LessonShown::default() }
    }

    #[test]
    fn a_missed_cause_comes_more_often_than_a_new_one_and_a_solved_one_less() {
        let [missed, solved, new] = [0, 1, 2].map(|k| incidents(1).nth(k).unwrap());
        let open = incidents(1).last().unwrap();
        let helped = OnCall::default().with(&shown(missed, false), true).unwrap();
        assert_eq!(helped.with(&shown(missed, true), false), None);
        let learner = helped.with(&shown(solved, true), false).unwrap();
        assert_eq!((learner.solved(), OnCall::from_text(&learner.to_text())), (1, learner.clone()));
        let times =
            |file| (0..1000).filter(|k| learner.clone().draw(open, 1, *k) == Some(file)).count();
        assert!(times(missed) > times(new) && times(new) > times(solved) && times(solved) > 0);
        assert!(incidents(1).all(|it| (times(it) == 0) == (application(it) == application(open))));
        assert!(incidents(2).count() >= 6 && incidents(2).all(|it| times(it) == 0));
        let harder = learner.clone().draw(open, 2, 7);
        assert!(incidents(2).any(|it| Some(it) == harder));
    }
}
