//! Opens a lesson at any step for its author, by playing the solutions of the steps before it.

use crate::draft::sandbox::wait_for_step;
use lesson::format::attached;
use lesson::format::edition::for_students;
use lesson::work::Head;
use lesson::{Lesson, Playthrough, Script, Work};
use lesson_text::lines::{At, Placed, lines};

/// The index of the step in which two texts of a lesson first differ. `None` if only their figures
/// or terms do.
#[must_use]
pub fn changed_step(old: &str, new: &str) -> Option<usize> {
    let [(old, _), (new, _)] = [old, new].map(attached::split);
    if old == new {
        return None;
    }
    let equal_lines = old.lines().zip(new.lines()).take_while(|(old, new)| old == new).count();
    // The headings are counted in the text, because a step with an error is not in the lesson.
    let headings = lines(new).into_iter().take(equal_lines + 1);
    let is_heading = |(_, at, line): &Placed<'_>| *at == At::Text && line.starts_with("## ");
    let (lesson, _) = Lesson::read("", new);
    let untitled = usize::from(lesson.steps.first().is_some_and(|step| step.heading.is_empty()));
    Some((headings.filter(is_heading).count() + untitled).saturating_sub(1))
}

/// A work in the text that students get, at the beginning of a step. It ends sooner if a solution
/// does not pass. `None` if the lesson cannot be read.
#[must_use]
pub fn work_at(file: &str, text: &str, step: usize) -> Option<Work> {
    let teachers = Lesson::parse(file, text).ok()?;
    let seed = teachers.seed.unwrap_or(1);
    let students_text = for_students(text);
    let mut playthrough = Playthrough::new(&Lesson::parse(file, &students_text).ok()?, seed);
    let steps = teachers.for_seed(seed).steps;
    while let index = playthrough.player().current()
        && let Some(solution) = steps.get(index).and_then(|it| it.solutions.first())
        && index < step
    {
        let before = playthrough.clone();
        playthrough.play(&mut Script::new(solution));
        if !wait_for_step(&mut playthrough, index) {
            playthrough = before;
            break;
        }
    }
    let head = Head { seed, text: Some(students_text), ..Head::default() };
    Some(playthrough.work(file, head.in_this_build()))
}
