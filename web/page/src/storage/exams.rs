//! Who may go on with an exam that was begun in this browser.

use super::Seat;
use super::rule::Summary;
use authoring::identity::Label;
use grading::is_same_student;
use lesson::format::exam::plain_identity;
use lesson::work::Student;

/// What the entrance of an exam does with a name and an ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Admission {
    /// They began it at this seat, and were written so then.
    Begun(Seat, Student),
    /// Somebody with that name began it under an ID that was not given now.
    NeedsId,
    New,
}

/// An attempt reopens for the ID that began it, or for the name if it had none.
pub(crate) fn reopens(beginner: &Student, student: &Student) -> bool {
    let given = if beginner.key.is_empty() { &student.name } else { &student.key };
    *beginner == *student
        || !plain_identity(given).is_empty()
            && plain_identity(given) == plain_identity(beginner.identity())
}

/// The attempts at exams of all students, the present one's first.
fn all() -> impl Iterator<Item = (Seat, Summary)> {
    let others = Seat::all().filter(|seat| *seat != Seat::present());
    let seats = [Seat::present()].into_iter().chain(others);
    let attempts = |seat: Seat| seat.latest_attempts(|slot| !slot.file().is_empty());
    let all = seats.flat_map(move |seat| attempts(seat).into_iter().map(move |it| (seat, it)));
    all.filter(|(_, attempt)| attempt.is_exam)
}

pub(crate) fn admit(exam: &Label, student: &Student) -> Admission {
    let at_exam = all().filter(|(_, attempt)| attempt.label == *exam);
    let mut admission = Admission::New;
    for (seat, attempt) in at_exam {
        let Some(beginner) = attempt.record.student else { continue };
        if reopens(&beginner, student) {
            return Admission::Begun(seat, beginner);
        }
        if is_same_student(&beginner, student) {
            admission = Admission::NeedsId;
        }
    }
    admission
}

/// Whether anybody here has begun an exam in a file with this name, in a course or by itself.
pub(crate) fn is_begun(file: &str) -> bool {
    all().any(|(_, attempt)| {
        let own = attempt.slot.file();
        own == file || own.ends_with(&["--", file].concat())
    })
}
