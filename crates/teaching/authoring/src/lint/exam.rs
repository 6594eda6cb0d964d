//! What would let a student of an exam or a homework read a solution, or use a colleague's.

use lesson::checks::subject::Subject;
use lesson::format::diagnostic::{Diagnostic, Findings, Severity, distance};
use lesson::format::draw::Draw;
use lesson::format::edition::{self, LEAK};
use lesson::format::header::KEYS;
use lesson::format::saved::as_meant;
use lesson::{Lesson, Mode, Position};
use lesson_text::header::{Entry, Header};
use locale::say;

/// With so many different draws, two of forty students get the same in one class of sixty.
const ENOUGH: u64 = 50_000;

/// Words with which a teacher might ask for a mode, and the header line that does.
const MODE_WORDS: [(&[&str], &str); 2] = [
    (&["exam", "exame", "examen", "prova", "prueba", "avaliação", "avaliacao"], "exam: yes"),
    (
        &["homework", "assignment", "dever", "deber", "tarefa", "tarea", "solutions", "soluções"],
        "exam: homework",
    ),
];

/// An unknown key is only a warning, but one that was meant to hide the solutions is an error.
pub(super) fn mistaken_keys(file: &str, text: &str) -> Vec<Diagnostic> {
    let mut found = Findings::new(file);
    let header = Header::read(&as_meant(text));
    for entry in header.iter().flat_map(|header| &header.keys) {
        if let Some(line) = meant_line(entry).filter(|_| !KEYS.contains(&entry.key.as_str())) {
            let message = say!("advice.exam.mistaken-key", key = entry.key);
            found.error(
                Position::of(entry.line),
                LEAK,
                message,
                say!("advice.exam.mistaken-key.help", line),
            );
        }
    }
    found.finish()
}

/// Takes `homework: yes`, `dever de casa: sim` and `type: exam` alike.
fn meant_line(entry: &Entry) -> Option<&'static str> {
    let is_kind = ["type", "kind", "mode", "tipo", "modo"].contains(&entry.key.as_str());
    let named = if is_kind { entry.value() } else { &entry.key };
    named.to_lowercase().split(|c: char| !c.is_alphabetic()).find_map(|word| {
        // One slip at most, and none in the first letter: `example` and `area` mean other things.
        let is_meant = |known: &&str| word.starts_with(&known[..1]) && distance(word, known) <= 1;
        MODE_WORDS.iter().find(|(known, _)| known.iter().any(is_meant)).map(|(_, line)| *line)
    })
}

pub(super) fn look(file: &str, text: &str, lesson: &Lesson) -> Vec<Diagnostic> {
    if !lesson.is_teachers_only() {
        return Vec::new();
    }
    let mut found = Findings::new(file);
    if lesson.is_exam() {
        look_at_exam(lesson, &mut found);
    }
    [found.finish(), review_edition(file, text, lesson, lesson.mode)].concat()
}

/// Why a lesson's student edition in this mode may not be handed out, and what it leaves out.
#[must_use]
pub fn review_edition(file: &str, text: &str, lesson: &Lesson, mode: Mode) -> Vec<Diagnostic> {
    let mut found = Findings::new(file);
    let (students, findings) = Lesson::read(file, &edition::in_mode(text, mode));
    let help = say!("advice.exam.unreadable.help");
    if let Some(error) = findings.iter().find(|it| it.severity == Severity::Error) {
        let message = say!("advice.exam.unreadable", message = error.message);
        found.error(Position::of(1), LEAK, message, help);
    } else if !lesson.setups().into_iter().all(|seed| is_alike(lesson, &students, seed)) {
        found.error(Position::of(1), LEAK, say!("advice.exam.differs"), help);
    }
    [found.finish(), edition::review(file, text, mode)].concat()
}

/// Whether both texts prepare the same lab, and have the same steps and checks.
fn is_alike(teachers: &Lesson, students: &Lesson, seed: u64) -> bool {
    let outline = |lesson: &Lesson| {
        let Lesson { files, setup, steps, .. } = lesson.for_seed(seed);
        let checks = steps.into_iter().map(|step| (step.check.id, step.check.lines.len()));
        (files, setup.entries.len(), Vec::from_iter(checks))
    };
    outline(teachers) == outline(students)
}

fn look_at_exam(lesson: &Lesson, found: &mut Findings) {
    let count = lesson.draws.iter().map(Draw::count).fold(1, u64::saturating_mul);
    if count < ENOUGH {
        let place = lesson.draws.first().map_or(Position::of(1), |draw| draw.place);
        let help = say!("advice.exam.few-draws.help", enough = ENOUGH);
        found.warn(place, "W412", say!("advice.exam.few-draws", count), help);
    }
    for line in lesson.steps.iter().flat_map(|step| &step.check.lines) {
        if line
            .conditions
            .iter()
            .any(|condition| matches!(condition.subject(), Subject::Command(_)))
        {
            let help = say!("advice.exam.names-command.help");
            found.warn(line.place, "W412", say!("advice.exam.names-command"), help);
        }
    }
}
