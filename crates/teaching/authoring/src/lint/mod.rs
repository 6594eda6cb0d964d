//! Warnings for the author of a lesson that can be found without playing it. A lesson with such
//! warnings still opens in the page.

mod agreement;
mod exam;
pub(crate) mod guesses;
mod quoted;
mod spelling;
pub(crate) mod steps;
mod text;

pub use exam::review_edition;

use lesson::format::attached;
use lesson::format::diagnostic::{Diagnostic, Findings, Severity};
use lesson::format::draw::filled;
use lesson::format::markdown::{Block, Inline, Mention, blocks, links, mentions};
use lesson::format::saved::as_meant;
use lesson::{Lesson, Position};
use lesson_text::choices;
use lesson_text::header::key_of;
use lesson_text::lines::{At, is_outcome, lines};
use locale::say;

/// Reads a lesson for its author, with every finding that needs no lab. `exists` knows the files
/// beside this one, and lessons by their id.
#[must_use]
pub fn review(file: &str, text: &str, exists: &dyn Fn(&str) -> bool) -> (Lesson, Vec<Diagnostic>) {
    let (lesson, found) = read_with_slips(file, text, exists);
    let (written, _) = attached::split(text);
    let mut found = guesses::answered(file, &as_meant(written), &lesson, found);
    for error in exam::mistaken_keys(file, written) {
        found.retain(|other| other.code != "W402" || other.place.line != error.place.line);
        found.push(error);
    }
    (lesson, found)
}

/// The reader's findings and, if the lesson can be read, its slips in each of its setups.
fn read_with_slips(
    file: &str,
    text: &str,
    exists: &dyn Fn(&str) -> bool,
) -> (Lesson, Vec<Diagnostic>) {
    let (lesson, mut all) = Lesson::read(file, text);
    if all.iter().any(|found| found.severity == Severity::Error) {
        return (lesson, all);
    }
    let meant = as_meant(attached::split(text).0);
    let mut found = Findings::new(file);
    lesson::format::outline::look(&meant, &mut found);
    if found.has_errors() {
        return (lesson, found.finish());
    }
    all.extend(slips(file, &meant, &lesson, exists));
    for other in lesson.setups().into_iter().skip(1).map(|seed| lesson.for_seed(seed)) {
        other.add_findings(&mut all, slips(file, &meant, &other, exists));
    }
    all.extend(exam::look(file, text, &lesson));
    (lesson, all)
}

/// The slips in a text with the values that are drawn for this lesson.
fn slips(
    file: &str,
    text: &str,
    lesson: &Lesson,
    exists: &dyn Fn(&str) -> bool,
) -> Vec<Diagnostic> {
    let (text, mut found) = (&filled(text, &lesson.drawn), Findings::new(file));
    text::look(text, lesson, &mut found);
    spelling::look(text, lesson, &mut found);
    if !found.has_errors() {
        steps::look(text, lesson, &mut found);
        agreement::look(text, lesson, &mut found);
        quoted::look(text, lesson, &mut found);
    }
    [found.finish(), advise(file, text, lesson, exists)].concat()
}

/// The figures and terms that a lesson still lacks after all that was at hand has been attached.
#[must_use]
pub fn unattached(file: &str, text: &str) -> Vec<Diagnostic> {
    let ((text, attached), mut found) = (attached::split(text), Findings::new(file));
    for (at, mention) in mentions(text).into_iter().filter(|it| attached.get(&it.1).is_none()) {
        let (message, help) = match mention {
            Mention::Figure(file) => (
                say!("advice.no-figure", file),
                say!("advice.no-figure.help", kb = attached::MAX_BYTES / 1000),
            ),
            Mention::Term(term) => {
                (say!("advice.no-term", term), say!("advice.no-term.help", term))
            }
        };
        found.warn(line_at(text, at), "W405", message, help);
    }
    found.finish()
}

/// The line in which a byte of a text stands.
fn line_at(text: &str, at: usize) -> Position {
    let line = text.get(..at).unwrap_or(text).matches('\n').count() + 1;
    Position::of(u32::try_from(line).unwrap_or(u32::MAX))
}

/// Whether a validation can add to these findings. A machine that does not exist spoils only its
/// line.
#[must_use]
pub fn is_playable(found: &[Diagnostic]) -> bool {
    found.iter().all(|found| found.severity == Severity::Warning || found.code == "E119")
}

/// The findings of a review and of a validation. After an error of the review, only the failing
/// commands of the validation are news.
#[must_use]
pub fn with_validation(reviewed: &[Diagnostic], proven: &[Diagnostic]) -> Vec<Diagnostic> {
    let sound = reviewed.iter().all(|found| found.severity == Severity::Warning);
    let news = proven.iter().filter(|found| sound || ["P211", "P212"].contains(&found.code));
    reviewed.iter().chain(news).cloned().collect()
}

/// Marks that a question shows as they are written, and ways to lessons that are not there.
fn advise(
    file: &str,
    text: &str,
    lesson: &Lesson,
    exists: &dyn Fn(&str) -> bool,
) -> Vec<Diagnostic> {
    let mut found = Findings::new(file);
    let placed = lines(text);
    let choices = choices::of_file(&placed);
    for (number, at, line) in placed {
        let shown = match at {
            At::Block("ask") if line.starts_with("id ") || is_outcome(line) => continue,
            // what a choice shows stands behind its value
            At::Block("ask") if line.trim_start().starts_with("- ") => {
                choices.get(&number).map_or("", |choice| choice.text)
            }
            At::Block("ask") => line,
            At::Front if key_of(line) == "requires" => {
                for id in lesson.requires.iter().filter(|id| !exists(id)) {
                    let help = say!("advice.unknown-lesson.help");
                    let message = say!("advice.unknown-lesson", id);
                    found.warn(Position::of(number), "W403", message, help);
                }
                continue;
            }
            At::Front | At::Text | At::Fence(_) | At::Block(_) => continue,
        };
        if marked(shown.trim()) {
            let message = say!("advice.marks-in-question");
            let help = say!("advice.marks-in-question.help");
            found.warn(Position::of(number), "W404", message, help);
        }
    }
    for (at, to) in links(text) {
        let to = to.split('#').next().unwrap_or_default();
        let name = to.strip_prefix("?licao=").unwrap_or(to);
        // what lies elsewhere is not ours to know
        if !name.is_empty() && !name.contains(':') && !exists(name) {
            let message = say!("advice.dead-link", target = to);
            found.warn(line_at(text, at), "W405", message, say!("advice.dead-link.help"));
        }
    }
    found.finish()
}

/// Whether Markdown would draw a line otherwise than as text, code and what is stressed.
fn marked(line: &str) -> bool {
    let simple = |inline: &Inline| matches!(inline, Inline::Text(_) | Inline::Code(_));
    let plain = |inline: &Inline| {
        let Inline::Strong(inside) = inline else { return simple(inline) };
        !line.contains("__") && inside.iter().all(simple)
    };
    blocks(line).iter().any(|block| match block {
        Block::Paragraph(inlines) => !inlines.iter().all(plain),
        Block::Heading(..)
        | Block::List(..)
        | Block::Quote(_)
        | Block::Fence { .. }
        | Block::Table(..)
        | Block::Rule
        | Block::Details { .. } => true,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slips_that_open_nothing_are_named() {
        let text = "---\nid: x\nrequires: [ha, nao-ha]\n---\n\n[a](ha.md) [b](nao.md#x) \
            [c](?licao=nao) [d](https://a.b/c)\n\
            \n```ask\nid q\nO **que** _não_ vale `a*b*c`?\n- a: 2 * 3 * 4\n- b: *isto*\n```\n";
        let (lesson, _) = Lesson::read("x.md", text);
        let exists = |name: &str| ["ha", "ha.md"].contains(&name);
        let found = advise("x.md", text, &lesson, &exists);
        let said: Vec<(u32, &str)> = found.iter().map(|d| (d.place.line, d.code)).collect();
        assert_eq!(said, [(3, "W403"), (6, "W405"), (6, "W405"), (10, "W404"), (12, "W404")]);
    }
}
