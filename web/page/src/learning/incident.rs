//! An incident exercise asks for the cause after the repair. Beside the story, the question's
//! choices would solve the case.

use lesson::State;
use wire::{DuePart, LessonShown};

/// Whether the open step's question at this place keeps its choices until the student asks.
pub(super) fn withholds_choices(lesson: &LessonShown, place: usize) -> bool {
    let Some(step) = lesson.step().filter(|step| lesson.view.is_mystery && !step.passed) else {
        return false;
    };
    let Some((ask, None)) = step.asks.get(place) else { return false };
    let mut repairs = step.listed().filter(|check| !check.aim && !check.is_answer);
    // A guess is made before its outcome.
    !ask.guess && !ask.choices.is_empty() && repairs.any(|check| check.state != State::Met)
}

/// The step's due part, unless that is a question which waits for the repair.
pub(super) fn due_part(lesson: &LessonShown) -> Option<DuePart> {
    lesson.due_part.filter(|due| match due {
        DuePart::Question(place) => !withholds_choices(lesson, *place),
        DuePart::Command { .. } => true,
    })
}
