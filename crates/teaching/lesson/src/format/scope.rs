//! `step` lines in `feedback` and `wrong` blocks, which say for which steps the lines below are.
//! With them such blocks can stand at the file's end, and one rule can serve several steps.

use crate::Position;
use crate::checks::condition::Rule;
use crate::format::diagnostic::{Findings, meant_or_all};
use crate::format::grammar::Lines;
use crate::format::lesson::Step;
use crate::script::transcript::Transcript;
use lesson_text::lines::strip_comment;
use locale::say;

/// The steps that a `step` line names.
#[derive(Debug, Default)]
pub(super) struct Scope {
    place: Position,
    /// None for `step *`: all steps.
    ids: Vec<String>,
}

/// What stands below a `step` line.
#[derive(Debug)]
pub(super) enum Scoped {
    Rules(Vec<Rule>),
    Wrong(Transcript),
}

/// Cuts a block at its `step` lines. The part above the first one has no scope.
pub(super) fn parts<'t>(lines: &Lines<'t>) -> Vec<(Option<Scope>, Lines<'t>)> {
    let mut parts = Vec::new();
    let (mut scope, mut first_line, mut from, mut at) = (None, lines.first_line, 0, 0);
    let part = |first_line, from, to| {
        let text = lines.text.get(from..to).unwrap_or("");
        Lines { first_line, column: lines.column, text }
    };
    for (line, number) in lines.text.split_inclusive('\n').zip(lines.first_line..) {
        if let Some(list) = line.strip_prefix("step ") {
            let ids = strip_comment(list).split([',', ' ', '\n', '*']).filter(|id| !id.is_empty());
            let next = Scope { place: Position::of(number), ids: ids.map(str::to_owned).collect() };
            parts.push((scope.replace(next), part(first_line, from, at)));
            (first_line, from) = (number + 1, at + line.len());
        }
        at += line.len();
    }
    parts.push((scope, part(first_line, from, at)));
    parts
}

/// Gives each step what is meant for it, behind what it has already.
pub(super) fn deal(all: Vec<(Scope, Scoped)>, steps: &mut [Step], found: &mut Findings) {
    for (Scope { place, ids }, scoped) in all {
        let known: Vec<&str> = steps.iter().map(|step| step.check.id.as_str()).collect();
        for id in ids.iter().filter(|id| !known.contains(&id.as_str())) {
            let help = meant_or_all(id, &known);
            found.error(place, "E117", say!("finding.name.unknown-step", step = id), help);
        }
        for step in steps.iter_mut().filter(|step| ids.is_empty() || ids.contains(&step.check.id)) {
            match &scoped {
                Scoped::Rules(rules) => step.feedback.extend(rules.iter().cloned()),
                Scoped::Wrong(way) => step.wrong.push(way.clone()),
            }
        }
    }
}
