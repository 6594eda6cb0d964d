//! How far each lesson of the course was taken, for the list of lessons. The work itself is kept
//! elsewhere (`storage`): where this is lost, only marks in a list are.

use super::own_course;
use crate::lessons;
use litemap::LiteMap;
use wire::LessonShown;
use wire::lessons::Listed;

/// Steps passed, by the lesson's file; a translation counts for its original.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Progress(LiteMap<String, usize>);

impl Progress {
    /// Reads what [`Self::to_text`] wrote; other lines are skipped.
    pub(crate) fn from_text(text: &str) -> Self {
        let entry = |line: &str| {
            let (file, passed) = line.rsplit_once(' ')?;
            Some((file.to_owned(), passed.parse().ok()?))
        };
        Self(text.lines().filter_map(entry).collect())
    }

    /// One line a lesson: its file, steps passed.
    pub(crate) fn to_text(&self) -> String {
        self.0.iter().map(|(file, passed)| format!("{file} {passed}\n")).collect()
    }

    /// Steps passed of a lesson.
    pub(crate) fn passed(&self, lesson: &Listed) -> usize {
        let of = |file| Some(lesson.worth(file, *self.0.get(file)?));
        lesson.files().filter_map(of).max().unwrap_or(0)
    }

    /// Whether all of its steps were passed.
    pub(crate) fn is_done(&self, lesson: &Listed) -> bool {
        lesson.steps > 0 && self.passed(lesson) == lesson.steps
    }

    /// The lesson to go on with: the first that is not done, from the open one on. If no lesson
    /// is open, the search begins at the last one that was worked in, or at a teacher's first.
    pub(crate) fn next(&self, open: Option<&Listed>) -> Option<&'static Listed> {
        let all = || lessons::course().lessons().filter_map(lessons::find);
        let last = || all().rfind(|lesson| self.passed(lesson) > 0);
        let from = all().find(|lesson| Some(*lesson) == open).or_else(last);
        let from = from.or_else(|| own_course::get().and_then(|_| all().next()))?;
        all().skip_while(|lesson| *lesson != from).find(|lesson| !self.is_done(lesson))
    }

    /// Lessons recommended before this one that are not done.
    pub(crate) fn missing(&self, lesson: &Listed) -> Vec<usize> {
        let is_due = |lesson: &Listed| lessons::is_in_course(lesson) && !self.is_done(lesson);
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
        let mut all = self.0.clone();
        all.insert(lesson.file.to_owned(), passed);
        Some(Self(all))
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
    fn what_is_recommended_before_is_missing_until_it_is_done() {
        let wants = lessons::list().iter().find(|l| !l.before.is_empty()).unwrap();
        let first = &lessons::list()[wants.before[0]];
        assert_eq!(Progress::default().missing(wants).len(), wants.before.len());
        let progress = Progress::default().with_steps(first, first.steps).unwrap();
        assert!(!progress.missing(wants).contains(&wants.before[0]));
    }
}
