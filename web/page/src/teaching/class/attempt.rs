//! One attempt of a student, with all that was done in it.

use super::tags::{SCROLLS, folded, of, tag, text, with};
use crate::shared::ONLY_LOOK;
use grading::{Graded, Row, TrailLine};
use lesson::player::Failure;
use locale::{Language, say, text};
use yew::prelude::*;

pub(super) fn attempt(language: Language, row: &Row) -> Html {
    let (is_counted, is_left_out) = (row.counts, row.is_left_out);
    let row = row.replayed();
    let graded = match &row.graded {
        Ok(graded) => graded,
        Err(why) => return text("p", &format!("{}: {why}", row.file)),
    };
    let steps = of(language, graded.passed(), graded.steps.len());
    let summary = match (is_counted, is_left_out) {
        _ if graded.steps.is_empty() => format!("{}: {}", row.title, row.file),
        (true, _) => say!(language => "files.attempt.counts", steps, file = row.file),
        (_, true) => say!(language => "files.attempt.left-out", steps, file = row.file),
        (false, false) => say!(language => "files.attempt.other", steps, file = row.file),
    };
    let mut parts = Vec::from_iter(row.notes.iter().map(|note| text("p", note)));
    parts.extend(row.source.iter().map(|file| text("p", &say!(language => "files.source", file))));
    parts.extend([
        step_list(language, row, graded),
        counts(language, graded),
        trail(language, row, graded),
    ]);
    folded("attempt", &summary, parts)
}

fn step_list(language: Language, row: &Row, graded: &Graded) -> Html {
    let items = graded.steps.iter().zip(&row.headings).map(|(step, heading)| {
        let (class, label, sign) = if step.passed {
            ("c-ok", text!(language => "files.passed"), "✓ ")
        } else if step.failure == Some(Failure::WrongAnswer) {
            ("c-err", text!(language => "files.wrong-answer"), "✗ ")
        } else {
            ("c-3", text!(language => "files.not-passed"), "– ")
        };
        let sign = with("b", &[("class", class), ("role", "img"), ("aria-label", label)], sign);
        tag("li", &[], vec![sign, heading.clone().into()])
    });
    tag("ul", &[], items.collect())
}

fn counts(language: Language, graded: &Graded) -> Html {
    let counts = [
        (text!(language => "files.hints"), graded.hints().to_string()),
        (text!(language => "files.solutions"), graded.solutions().to_string()),
        (text!(language => "files.wrong"), graded.wrong().to_string()),
        (text!(language => "files.commands"), graded.commands.to_string()),
        (text!(language => "files.time"), graded.time()),
    ];
    text("p", &counts.map(|(name, value)| format!("{name}: {value}")).join(" · "))
}

fn trail(language: Language, row: &Row, Graded { trail, dates, .. }: &Graded) -> Html {
    let link = [&trail.link, ONLY_LOOK].concat();
    let replay = [("href", &*link), ("target", "_blank"), ("class", "btn s")];
    let mut out = Vec::from_iter(dates.map(|(begun, last)| {
        let [begun, last] = [begun, last].map(|date| date.day_and_time());
        text("p", &say!(language => "files.dates", begun, last))
    }));
    if !trail.drawn.is_empty() {
        out.push(text("p", &say!(language => "files.drawn", values = trail.drawn)));
    }
    out.push(with("a", &replay, text!(language => "files.replay")));
    for step in row.trail_by_step(language) {
        if !step.heading.is_empty() {
            out.push(text("h5", &step.heading));
        }
        out.push(tag("pre", &[SCROLLS], step.lines.iter().map(trail_line).collect()));
    }
    for (question, answer) in &trail.answers {
        out.push(tag("p", &[], vec![[question, " "].concat().into(), text("b", answer)]));
    }
    for (path, content) in &trail.files {
        out.extend([text("h5", path), with("pre", &[SCROLLS], content)]);
    }
    tag("div", &[("class", "trail")], out)
}

fn trail_line(line: &TrailLine) -> Html {
    if line.has_failed {
        return with("div", &[("class", "c-err")], &line.text);
    }
    text("div", &line.text)
}
