//! How far each lesson of the course was taken.
//!
//! What can be handed in follows from the kept attempts. The setting `progress` also remembers
//! ticks whose work is gone, and a SCORM package takes its score from it.

use crate::lessons::{self, Stretch};
use crate::storage::Help;
use crate::storage::portfolio::Entry;
use crate::storage::rule::Summary;
use lesson::format::course::Route;
use litemap::LiteMap;
use web_common::lessons::Listed;
use wire::LessonShown;

/// What a learner has done, which counts on every route, and the route that they have chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Progress {
    /// Steps passed, by the lesson's file; a translation counts for its original.
    steps: LiteMap<String, usize>,
    /// The help of the attempt that counts, for each lesson that it finishes.
    help: LiteMap<&'static str, Help>,
    /// A place in the course's list of routes.
    route: Option<usize>,
}

impl Progress {
    /// Reads what [`Self::to_text`] wrote; other lines are skipped.
    pub(crate) fn from_text(text: &str) -> Self {
        let entry = |line: &str| {
            let (file, passed) = line.rsplit_once(' ')?;
            Some((file.to_owned(), passed.parse().ok()?))
        };
        Self { steps: text.lines().filter_map(entry).collect(), ..Self::default() }
    }

    /// The steps that the teacher will count for these works.
    pub(crate) fn of_works(works: &[Entry]) -> Self {
        let mut ready = Self::default();
        for entry in works.iter().filter(|entry| entry.counts) {
            let Summary { slot, passed, steps, .. } = &entry.summary;
            let Some(lesson) = lessons::find(slot.file()) else { continue };
            let passed = match *steps {
                0 => lesson.worth(slot.file(), *passed),
                steps => lesson.scaled(*passed, steps),
            };
            ready = ready.with_steps(lesson, passed).unwrap_or(ready);
            if let Some(help) = Help::of_finished(&entry.summary) {
                let least = ready.help_in(lesson).map_or(help, |other| other.min(help));
                ready.help.insert(lesson.file, least);
            }
        }
        ready
    }

    /// The same with the steps and the help of the kept works, if they tell something new.
    pub(crate) fn with_all(&self, other: &Self) -> Option<Self> {
        let mut all = Self { help: other.help.clone(), ..self.clone() };
        for (file, passed) in other.steps.iter() {
            let further = lessons::find(file).and_then(|lesson| all.with_steps(lesson, *passed));
            all = further.unwrap_or(all);
        }
        (all != *self).then_some(all)
    }

    /// One line a lesson: its file, steps passed.
    pub(crate) fn to_text(&self) -> String {
        self.steps.iter().map(|(file, passed)| format!("{file} {passed}\n")).collect()
    }

    /// Steps passed of a lesson.
    pub(crate) fn passed(&self, lesson: &Listed) -> usize {
        let of = |file| Some(lesson.worth(file, *self.steps.get(file)?));
        lesson.files().filter_map(of).max().unwrap_or(0)
    }

    /// Whether all of its steps were passed.
    pub(crate) fn is_done(&self, lesson: &Listed) -> bool {
        lesson.steps > 0 && self.passed(lesson) == lesson.steps
    }

    fn help_in(&self, lesson: &Listed) -> Option<Help> {
        self.help.get(lesson.file).copied()
    }

    /// Whether a lesson was finished without a hint or a solution since its last start.
    pub(crate) fn is_unaided(&self, lesson: &Listed) -> bool {
        self.help_in(lesson) == Some(Help::NONE)
    }

    /// The one of these lessons that took the most help. Of equals it is the earliest.
    pub(crate) fn worth_repeating(&self, all: &[&'static Listed]) -> Option<&'static Listed> {
        let most = all.iter().rev().max_by_key(|lesson| self.help_in(lesson))?;
        (self.help_in(most)? > Help::NONE).then_some(most)
    }

    /// How many of these lessons are done.
    pub(crate) fn done_of(&self, all: &[&Listed]) -> usize {
        all.iter().filter(|it| self.is_done(it)).count()
    }

    /// The same progress on another route.
    pub(crate) fn on_route(self, route: Option<usize>) -> Self {
        Self { route, ..self }
    }

    /// Whether the student has chosen a route, or the whole course.
    pub(crate) const fn has_chosen(&self) -> bool {
        self.route.is_some()
    }

    /// The chosen route.
    pub(crate) fn route(&self) -> Option<&'static Route> {
        lessons::course().routes.get(self.route?)
    }

    /// The chosen route, if it has an order of its own in which this lesson stands. A lesson
    /// outside the units belongs to its route, chosen or not.
    pub(crate) fn route_through(&self, lesson: &Listed) -> Option<&'static Route> {
        let chosen = self.route().filter(|route| lessons::is_listed_by(route, lesson));
        chosen.or_else(|| lessons::course().routes.get(lessons::only_route(lesson)?))
    }

    /// The lessons among which the learner meets this one.
    pub(crate) fn stretch(&self, lesson: &Listed) -> Option<Stretch> {
        match self.route_through(lesson) {
            Some(route) => Some(Stretch::of_route(route)),
            None => lessons::course().unit_of(lesson.file).map(Stretch::of_unit),
        }
    }

    /// The lesson after this one on the learner's route, or else in the course.
    pub(crate) fn after(&self, file: &str) -> Option<&'static Listed> {
        let here = lessons::find(file)?;
        let all = self.route_through(here).or(self.route()).map(lessons::along);
        let next = all.into_iter().flatten().skip_while(|it| *it != here).nth(1);
        next.or_else(|| lessons::after(file))
    }

    /// The first of these lessons that is not done, from the open one on. If none of them is open,
    /// the search begins at the last one that was worked in. Skipped lessons come last.
    fn next_of(&self, all: &[&'static Listed], open: Option<&Listed>) -> Option<&'static Listed> {
        let last = || all.iter().rposition(|it| self.passed(it) > 0);
        let from = all.iter().position(|it| Some(*it) == open).or_else(last).unwrap_or(0);
        all[from..].iter().chain(all).copied().find(|it| !self.is_done(it))
    }

    /// The lesson to go on with, on the learner's route or else in the course.
    pub(crate) fn next(&self, open: Option<&Listed>) -> Option<&'static Listed> {
        let route = open.and_then(|lesson| self.route_through(lesson)).or(self.route());
        let on_route = route.and_then(|route| self.next_of(&lessons::along(route), open));
        on_route.or_else(|| self.next_of(&Stretch::of_course().lessons, open))
    }

    /// Lessons recommended before this one that are not done. The learner's route may skip some.
    pub(crate) fn missing(&self, lesson: &Listed) -> Vec<usize> {
        let route = self.route_through(lesson);
        let is_on_way = |it: &Listed| route.is_none() || self.route_through(it).is_some();
        let is_due = |it: &Listed| lessons::is_in_course(it) && is_on_way(it) && !self.is_done(it);
        let open = |place: &usize| lessons::list().get(*place).is_some_and(is_due);
        let mut all: Vec<usize> = lesson.before.iter().copied().filter(open).collect();
        all.sort_unstable();
        all
    }

    /// The same with a lesson as it is shown now, if that is further than ever. Work that came
    /// from somebody else is theirs.
    pub(crate) fn with(&self, shown: &LessonShown) -> Option<Self> {
        let lesson = lessons::find(&shown.file).filter(|_| !shown.foreign)?;
        // The text on the screen may be a former one, with more or fewer steps.
        self.with_steps(lesson, lesson.scaled(shown.view.current, shown.view.steps.len()))
    }

    /// The same with so many steps of a lesson passed, if that is further than ever.
    pub(crate) fn with_steps(&self, lesson: &Listed, passed: usize) -> Option<Self> {
        if passed <= self.passed(lesson) {
            return None;
        }
        let mut further = self.clone();
        further.steps.insert(lesson.file.to_owned(), passed);
        Some(further)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_only_advances() {
        let translated = "servico-e-convergencia.en.md".to_owned();
        let first = lessons::find(&translated).unwrap();
        let shown = |current, foreign| LessonShown {
            file: translated.clone(),
            foreign,
            view: lesson::LessonView {
                current,
                steps: vec![lesson::StepView::default(); first.steps],
                ..lesson::LessonView::default()
            },
            ..LessonShown::default()
        };
        let progress = Progress::default().with(&shown(2, false)).unwrap();
        assert_eq!((progress.passed(first), progress.is_done(first)), (2, false));
        assert_eq!(progress.with(&shown(1, false)), None);
        assert_eq!(progress.with(&shown(3, true)), None);
        let done = progress.with_steps(first, first.steps).unwrap();
        assert!(done.is_done(first));
        assert_eq!(Progress::from_text(&done.to_text()), done);
        assert_eq!(Progress::from_text("x\n\na b\n"), Progress::default());
    }

    #[test]
    fn a_lesson_that_was_finished_in_a_former_text_stays_finished() {
        let visit = lessons::find(course::ENTRANCE).unwrap();
        let is_done = |text| Progress::from_text(text).is_done(visit);
        assert!(visit.steps > 4);
        assert!(is_done("01-visita-guiada.md 4") && !is_done("01-visita-guiada.md 3"));
        assert!(!is_done("visita-guiada.md 4"));
    }

    #[test]
    fn a_route_decides_what_comes_next_and_what_is_missing() {
        let find = |name: &str| lessons::find(&format!("{name}.md")).unwrap();
        let (compose, stack) = (find("compose"), find("uma-stack-em-um-servidor"));
        let none = Progress::default().with_steps(compose, compose.steps).unwrap();
        let weekend = none.clone().on_route(Some(0));
        assert_eq!(none.after(compose.file), lessons::find(course::ENTRANCE));
        assert_eq!([weekend.after(compose.file), weekend.next(None)], [Some(stack); 2]);
        assert_eq!(weekend.after("jobs.md"), lessons::after("jobs.md"));
        let https = find("conexao-nao-segura");
        assert!(weekend.missing(https).is_empty() && !none.missing(https).is_empty());
        assert_eq!(none.clone().on_route(Some(99)).next(None), none.next(None));
    }

    #[test]
    fn the_hours_lesson_leads_along_a_route_of_seven_hours_at_most() {
        let hour = lessons::find("servicos-em-uma-hora.md").unwrap();
        let done = Progress::default().with_steps(hour, hour.steps).unwrap();
        let route = done.stretch(hour).unwrap().lessons;
        assert_eq!([done.after(hour.file), done.next(Some(hour))], [Some(route[1]); 2]);
        assert!(route.iter().map(|lesson| lesson.minutes).sum::<u32>() <= 7 * 60);
    }

    #[test]
    fn the_lesson_that_took_most_help_is_worth_repeating() {
        let unit = Stretch::of_unit(&lessons::course().units[0]).lessons;
        let mut progress = Progress::default();
        for (place, help, worth) in [
            (0, Help::NONE, None),
            (1, Help::HINT, Some(unit[1])),
            (2, Help::SOLUTION, Some(unit[2])),
            (3, Help::SOLUTION, Some(unit[2])),
        ] {
            progress.help.insert(unit[place].file, help);
            assert_eq!(progress.worth_repeating(&unit), worth);
        }
        assert_eq!([0, 1, 4].map(|place| progress.is_unaided(unit[place])), [true, false, false]);
    }

    #[test]
    fn what_is_recommended_before_is_missing_until_it_is_done() {
        let wants = lessons::list().iter().find(|l| !l.before.is_empty()).unwrap();
        let first = &lessons::list()[wants.before[0]];
        assert_eq!(Progress::default().missing(wants).len(), wants.before.len());
        let progress = Progress::default().with_steps(first, first.steps).unwrap();
        assert!(!progress.missing(wants).contains(&wants.before[0]));
    }
}
