//! Infers what a question with `[x]` marks leaves out: its id, its line in the check, and its
//! answer in the solutions. Nothing is derived from its words, so rewording keeps saved answers.

use crate::checks::subject::Subject;
use crate::format::ask::Ask;
use crate::format::diagnostic::Findings;
use crate::format::grammar::{Lines, check_block};
use crate::format::lesson::Step;
use crate::script::transcript::{Action, Entry, Transcript};

/// Completes the id and the check of a step. `number` counts the steps from 1.
pub(super) fn complete_check(step: &mut Step, number: usize, found: &mut Findings) {
    let Some(first) = step.asks.iter().find(|ask| ask.marked.is_some()) else { return };
    if step.check.id.is_empty() {
        (step.check.id, step.check.place) = (format!("step-{number}"), first.place);
        step.before_check = step.asks.last().map_or(0, |ask| ask.after);
    }
    for (position, ask) in (1..).zip(&mut step.asks) {
        let Some(values) = &ask.marked else { continue };
        if ask.id.is_empty() {
            ask.id = format!("{}-q{position}", step.check.id);
        }
        let mut conditions = step.check.lines.iter().flat_map(|line| &line.conditions);
        if conditions.any(|condition| condition.subject() == Subject::Answer(&ask.id)) {
            continue;
        }
        let text = format!("answer {} == {values}\nstep x", ask.id);
        let lines = Lines { first_line: ask.place.line, column: 0, text: &text };
        step.check.lines.extend(check_block(&lines, found).lines);
    }
}

/// Whether marked choices are all that a step checks, so that it needs no solution.
pub(super) fn checks_only_marks(step: &Step) -> bool {
    let is_marked = |subject: Subject<'_>| {
        step.asks.iter().any(|ask| ask.marked.is_some() && subject == Subject::Answer(&ask.id))
    };
    let mut conditions = step.check.lines.iter().flat_map(|line| &line.conditions).peekable();
    conditions.peek().is_some() && conditions.all(|condition| is_marked(condition.subject()))
}

/// Ends a solution with the marked answers that it does not give itself.
pub(super) fn complete_solution(solution: &mut Transcript, asks: &[Ask]) {
    for Ask { id, place, marked, .. } in asks {
        let is_given =
            |entry: &Entry| matches!(&entry.action, Action::Answer { id: own, .. } if own == id);
        let Some(value) = marked.clone().filter(|_| !solution.entries.iter().any(is_given)) else {
            continue;
        };
        let action = Action::Answer { id: id.clone(), value };
        let entry = Entry { place: *place, action, expected: Vec::new(), hint: String::new() };
        solution.entries.push(entry);
    }
}
