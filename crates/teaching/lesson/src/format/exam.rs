//! Exams: the draw that follows from who a student is, and the lesson in which work is graded.
//!
//! Even its teacher plays an exam as the student edition, so that no work or link holds a
//! solution. A grade plays the same edition, and judges the answers by the teacher's lines.

use crate::checks::condition::Line;
use crate::checks::eval::bare;
use crate::format::diagnostic::Findings;
use crate::format::draw::mixed;
use crate::format::edition::{LEAK, for_students};
use crate::format::lesson::{Lesson, Step};
use locale::say;

/// Combining accents, the letters that take them, and the same letters with the accent.
const ACCENTS: [(char, &str, &str); 6] = [
    ('\u{301}', "aeiouAEIOU", "áéíóúÁÉÍÓÚ"),
    ('\u{300}', "aeiouAEIOU", "àèìòùÀÈÌÒÙ"),
    ('\u{302}', "aeiouAEIOU", "âêîôûÂÊÎÔÛ"),
    ('\u{303}', "aonAON", "ãõñÃÕÑ"),
    ('\u{308}', "aeiouAEIOU", "äëïöüÄËÏÖÜ"),
    ('\u{327}', "cC", "çÇ"),
];

/// A file that calls itself the students' edition must hold nothing of the teacher's.
pub(super) fn lint(lesson: &Lesson, found: &mut Findings) {
    let tells = |step: &&Step| {
        let mut lines = step.check.lines.iter();
        !(step.solutions.is_empty() && step.hints.is_empty() && step.feedback.is_empty())
            || lines.any(|line| line.judges_answer() && !line.source.contains("~ \"*\""))
    };
    if let Some(step) = lesson.steps.iter().find(tells) {
        let help = say!("finding.exam.tells.help");
        found.error(step.place, LEAK, say!("finding.exam.tells"), help);
    }
}

/// The lesson in which a work with this seed is graded: the students' edition, so that it plays as
/// it did for them, with the teacher's lines about answers as each step's key.
#[must_use]
pub fn keyed(file: &str, full: &str, seed: u64) -> Lesson {
    let read = |text: &str| Lesson::read(file, text).0.for_seed(seed);
    let mut lesson = read(&for_students(full));
    for (step, full) in lesson.steps.iter_mut().zip(read(full).steps) {
        step.key = full.check.lines.into_iter().filter(Line::judges_answer).collect();
    }
    Lesson { source: None, ..lesson }
}

/// A name, an e-mail or a number without what two spellings of it may differ in. Exams are drawn
/// from it, so it must keep its values, and cannot follow Unicode.
#[must_use]
pub fn plain_identity(text: &str) -> String {
    let mut joined = String::new();
    for sign in text.chars() {
        let letter = accented(&mut joined, sign).unwrap_or(sign);
        joined.push(letter);
    }
    bare(&joined.to_lowercase()).chars().filter(|c| c.is_alphanumeric()).collect()
}

/// Takes the last letter off a text, if it has a form with this accent.
fn accented(text: &mut String, accent: char) -> Option<char> {
    let (_, plain, with) = ACCENTS.iter().find(|row| row.0 == accent)?;
    let place = plain.find(text.chars().next_back()?)?;
    text.pop();
    with.chars().nth(place)
}

/// The seed of a student in an exam. `who` is the e-mail or number, or else the name.
#[must_use]
pub fn seed_of(lesson_id: &str, who: &str) -> u64 {
    // A browser's numbers hold 53 bits.
    mixed(support::fnv(format!("{lesson_id}\n{}", plain_identity(who)).as_bytes())) >> 11
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_student_keeps_the_seed_in_any_spelling_and_in_every_release() {
        assert_eq!(seed_of("p1", " João  da Silva"), seed_of("p1", "joao da silva"));
        assert_eq!(seed_of("p1", "2026.001-7"), 2_777_551_154_694_580);
        assert_ne!(seed_of("p1", "Ana"), seed_of("p2", "Ana"));
    }
}
