//! What would let a student of an exam read a solution, or use a colleague's.

use lesson::Lesson;
use lesson::checks::subject::Subject;
use lesson::format::diagnostic::{Diagnostic, Findings, Place, Severity};
use lesson::format::draw::Draw;
use lesson::format::exam::{Exam, playable};
use lesson::format::homework;
use locale::say;

/// With so many different draws, two of forty students get the same in one class of sixty.
const ENOUGH: u64 = 50_000;

pub(super) fn look(file: &str, text: &str, lesson: &Lesson) -> Vec<Diagnostic> {
    let mut found = Findings::new(file);
    if lesson.exam == Some(Exam::Full) {
        look_at_exam(lesson, &mut found);
    } else if !homework::is_full(text) {
        return Vec::new();
    }
    let (_, of_students) = Lesson::read(file, &playable(text));
    if let Some(error) = of_students.iter().find(|it| it.severity == Severity::Error) {
        let message = say!("advice.exam.unreadable", message = error.message);
        found.error(Place::of(1), "E128", message, say!("advice.exam.unreadable.help"));
    }
    found.finish()
}

fn look_at_exam(lesson: &Lesson, found: &mut Findings) {
    let count = lesson.draws.iter().map(Draw::count).fold(1, u64::saturating_mul);
    if count < ENOUGH {
        let place = lesson.draws.first().map_or(Place::of(1), |draw| draw.place);
        let help = say!("advice.exam.few-draws.help", enough = ENOUGH);
        found.warn(place, "W412", say!("advice.exam.few-draws", count), help);
    }
    for line in lesson.steps.iter().flat_map(|step| &step.check.lines) {
        if line.claims.iter().any(|claim| matches!(claim.subject(), Subject::Command(_))) {
            let help = say!("advice.exam.names-command.help");
            found.warn(line.place, "W412", say!("advice.exam.names-command"), help);
        }
    }
}
