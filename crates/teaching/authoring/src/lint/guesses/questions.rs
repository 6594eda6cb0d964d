//! Advice for a question without an id. The `ask` block, the check and the solution each need the
//! id, so the advice suggests the same one in all three places.

use super::conditions::{Beginning, Words, is_sign};
use super::{Block, Review, Row, replace_by, rows};
use crate::draft::write;
use lesson::{Lesson, Position};
use lesson_text::choices::{self, Choice, Mark};
use lesson_text::lines::is_choice;
use locale::say;

pub(super) fn look(lesson: &Lesson, blocks: &[Block<'_>], review: &mut Review) {
    let asks = lesson.steps.iter().flat_map(|step| &step.asks);
    let mut taken: Vec<String> = asks.map(|ask| ask.id.clone()).collect();
    for block in blocks {
        refuse_drawn_mark(block, review);
        refuse_messages(block, review);
    }
    let mut rest = blocks;
    for (index, step) in lesson.steps.iter().enumerate() {
        let end = lesson.steps.get(index + 1).map_or(u32::MAX, |next| next.place.line);
        let (own, later) = rest.split_at(rest.partition_point(|block| block.opening < end));
        rest = later;
        // Where a draw chooses among blocks, the text does not tell which belong together.
        if own.iter().any(is_variant) {
            continue;
        }
        let check = rows(own, &["check"]);
        let mut ids = Vec::new();
        for ask in own.iter().filter(|block| block.name == "ask" && first_mark(block).is_none()) {
            let id = name_question(ask, free_id(&step.check.id, &check, &taken), review);
            taken.push(id.clone());
            ids.push(id);
        }
        let check = name_conditions(&check, &ids, review);
        for solution in own.iter().filter(|block| block.name == "solution") {
            complete(solution, &ids, &check, review);
        }
    }
}

fn is_variant(block: &Block<'_>) -> bool {
    block.rows.first().is_some_and(|row| is_choice(row.text))
}

/// A question's first choice with an `[x]`, and its line.
fn first_mark<'t>(block: &Block<'t>) -> Option<(u32, Choice<'t>)> {
    let rows = block.rows.iter().filter(|_| block.name == "ask").map(|row| (row.number, row.text));
    choices::of_block(rows).into_iter().find(|(_, choice)| choice.mark == Mark::Right)
}

/// A student edition has one check for all draws, so it cannot hold a mark that depends on them.
fn refuse_drawn_mark(block: &Block<'_>, review: &mut Review) {
    let Some((line, choice)) = first_mark(block) else { return };
    let has_drawn_value = choice.value.is_some_and(|value| value.contains('{'));
    if is_variant(block) || has_drawn_value {
        review.tell(line, "E123", say!("advice.drawn-mark"), say!("advice.drawn-mark.help"));
    }
}

/// A check line takes a message after `->`. A choice would show it to the student at once.
fn refuse_messages(block: &Block<'_>, review: &mut Review) {
    if first_mark(block).is_none() {
        return;
    }
    for (line, choice) in choices::of_block(block.rows.iter().map(|row| (row.number, row.text))) {
        if choice.text.split('`').step_by(2).any(|prose| prose.contains(" -> ")) {
            review.tell(
                line,
                "E123",
                say!("advice.choice-message"),
                say!("advice.choice-message.help"),
            );
        }
    }
}

/// The ids that stand behind `answer` in these rows.
fn named<'t>(rows: &[Row<'t>]) -> Vec<&'t str> {
    let mut ids = Vec::new();
    for row in rows {
        for words in Words::of(row.text).all.windows(3) {
            if let ["answer", id, sign] = *words
                && is_sign(sign)
            {
                ids.push(id);
            }
        }
    }
    ids
}

/// An id that no question has: the one that the check asks for, or else one made of the step's.
fn free_id(step: &str, check: &[Row<'_>], taken: &[String]) -> String {
    let stem = Some(write::id(step)).filter(|id| !id.is_empty());
    let stem = stem.unwrap_or_else(|| say!("advice.guess.question"));
    let numbered = (2..).map(|number| format!("{stem}-{number}"));
    let wanted = named(check).into_iter().map(str::to_owned);
    wanted.chain([stem.clone()]).chain(numbered).find(|id| !taken.contains(id)).unwrap_or_default()
}

/// The id that a question has once it is mended.
fn name_question(ask: &Block<'_>, free: String, review: &mut Review) -> String {
    if let Some(id) = ask.rows.iter().find_map(|row| row.text.strip_prefix("id ")) {
        return id.trim().to_owned();
    }
    let Some(found) = review.finding(ask.opening, &["E113"]) else { return free };
    for row in &ask.rows {
        if let Some(id) = row.text.strip_prefix("id:").map(str::trim) {
            found.place = Position::of(row.number);
            found.help = replace_by(&format!("id {id}"));
            return id.to_owned();
        }
    }
    found.help = say!("advice.line.add-below", text = format!("id {free}"));
    free
}

/// The lines of a check once they are mended. Those that name no question get, in their order,
/// the questions that no line names.
fn name_conditions(check: &[Row<'_>], ids: &[String], review: &mut Review) -> Vec<String> {
    let named = named(check);
    let mut unnamed = ids.iter().filter(|id| !named.contains(&id.as_str())).peekable();
    let mut lines = Vec::new();
    for row in check {
        let id = unnamed.peek().copied().or(ids.last());
        if let Some(found) = review.finding(row.number, &["E103"])
            && let Some(line) = Words::of(row.text).mended(&|condition| with_id(condition, id?))
        {
            found.help = replace_by(&line);
            lines.push(line);
            unnamed.next();
        } else {
            lines.push(row.text.to_owned());
        }
    }
    lines
}

fn with_id(condition: &[&str], id: &str) -> Option<Beginning> {
    let ["answer", sign, ..] = condition else { return None };
    is_sign(sign).then(|| Beginning { replaced: 1, text: format!("answer {id}") })
}

/// A line of a solution that answers. Its id may be empty.
struct Given<'t> {
    line: u32,
    id: &'t str,
    value: &'t str,
}

fn given<'t>(row: &Row<'t>) -> Option<Given<'t>> {
    let (id, value) = row.text.strip_prefix("answer ")?.split_once('=')?;
    Some(Given { line: row.number, id: id.trim(), value: value.trim_start_matches('=').trim() })
}

/// Tells of the answers that the check wants and a solution does not give.
fn complete(solution: &Block<'_>, ids: &[String], check: &[String], review: &mut Review) {
    let answers: Vec<Given<'_>> = solution.rows.iter().filter_map(given).collect();
    // A misspelt id has a finding of its own, whose fix supplies the answer.
    let mut misspelt = answers.iter().filter(|answer| !answer.id.is_empty());
    if misspelt.any(|answer| review.finding(answer.line, &["E118"]).is_some()) {
        return;
    }
    let mut unnamed = answers.iter().filter(|answer| answer.id.is_empty());
    for id in ids.iter().filter(|id| answers.iter().all(|answer| answer.id != *id)) {
        if let Some(Given { line, value, .. }) = unnamed.next() {
            let help = replace_by(&format!("answer {id} = {value}"));
            review.tell(*line, "E118", say!("finding.check.expected-question"), help);
        } else if let Some(value) = check.iter().find_map(|line| wanted(line, id)) {
            let last = solution.rows.last().map_or(solution.opening, |row| row.number);
            let help = say!("advice.line.add-below", text = format!("answer {id} = {value}"));
            review.added.warn(Position::of(last), "W415", say!("advice.guess.no-answer", id), help);
        }
    }
}

/// The answer without which a line of a check cannot hold; `…` where several would do.
fn wanted<'t>(line: &'t str, id: &str) -> Option<&'t str> {
    let words = Words::of(line).all;
    let words = words.strip_prefix(&["then"]).unwrap_or(&words);
    let (["answer", own, sign, value] | ["answer", own, sign, value, "as", _]) = *words else {
        return None;
    };
    (own == id).then(|| if sign == "==" { value.trim_matches('"') } else { "…" })
}
