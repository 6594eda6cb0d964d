//! How a check line depends on the instant at which its step begins, and what to write instead.

use crate::validation::run::Solved;
use lesson::Step;
use lesson::checks::condition::{Condition, Line, Object};
use lesson::player::Player;
use locale::say;
use std::collections::BTreeMap;
use terminal::Workbench;

/// A longer value is a token or a file, which no author should copy into a check.
const LONGEST_VALUE: usize = 40;

/// Why a line may be judged otherwise when its step begins late.
pub(super) enum Dependence<'a> {
    /// It compares a column with its value at the beginning.
    Change(&'a Object, &'a str),
    /// It has a variable that gets its object at the beginning.
    Variable(String),
    /// It counts only the commands since the beginning.
    Command,
    /// It forbids something from the beginning on.
    Prohibition,
    /// It stands above a `then`, so it may ask for a state that goes by.
    Stage,
}

impl<'a> Dependence<'a> {
    /// The lines of a step that have a dependence, by their number.
    pub(super) fn of_lines(earlier: &Step, step: &'a Step) -> BTreeMap<usize, Self> {
        // A plain `let` follows its newest match until its step ends.
        let fixed = [variables(step, true), variables(earlier, false)].concat();
        let last_then = step.check.lines.iter().rposition(|line| line.then).unwrap_or(0);
        let mut dependent = BTreeMap::new();
        for (index, line) in step.check.lines.iter().enumerate() {
            let stage = (index < last_then).then_some(Self::Stage);
            if let Some(dependence) = Self::of(line, &fixed).or(stage) {
                dependent.insert(index, dependence);
            }
        }
        dependent
    }

    fn of(line: &'a Line, fixed: &[&str]) -> Option<Self> {
        if line.mode.never {
            return line.kept_object().is_none().then_some(Self::Prohibition);
        }
        for condition in &line.conditions {
            if let Condition::Changed(object, column) = condition {
                return Some(Self::Change(object, column));
            }
        }
        if let Some(variable) = fixed.iter().find(|variable| mentions(line, variable)) {
            return Some(Self::Variable((*variable).to_owned()));
        }
        line.conditions.iter().any(Condition::stays_met).then_some(Self::Command)
    }

    /// How to state the goal instead.
    pub(super) fn fix(&self, solved: &Solved<'_>) -> String {
        match self {
            Self::Change(object, column) => {
                let start = solved.before(0);
                match value(object, column, start.workbench(), start.player()) {
                    Some(value) => say!("proof.haste.change-from.help", column, value),
                    None => say!("proof.haste.change.help"),
                }
            }
            Self::Variable(variable) => say!("proof.haste.variable.help", variable),
            Self::Command => say!("proof.haste.command.help"),
            Self::Prohibition => say!("proof.haste.prohibition.help"),
            Self::Stage => say!("proof.haste.stage.help"),
        }
    }
}

/// The variables that a step binds with `at start`, or without it.
fn variables(step: &Step, is_at_start: bool) -> Vec<&str> {
    let mut variables = Vec::new();
    for condition in step.check.lines.iter().flat_map(|line| &line.conditions) {
        if let Condition::Let { var, at_start, .. } = condition
            && *at_start == is_at_start
        {
            variables.push(var.as_str());
        }
    }
    variables
}

fn mentions(line: &Line, variable: &str) -> bool {
    let mut references = line.source.split('{').skip(1);
    references.any(|reference| reference.split(['.', ':', '}']).next() == Some(variable))
        || line.conditions.iter().filter_map(Condition::binding).any(|(bound, _)| bound == variable)
}

/// What a single object has in a column, if a check can name it as a bare word for all students.
fn value(object: &Object, column: &str, workbench: &Workbench, player: &Player) -> Option<String> {
    let selected = player.scene(workbench, 0).select(object)?;
    let [fact] = selected.as_slice() else { return None };
    let value = fact.field(column)?;
    let is_word = (1..=LONGEST_VALUE).contains(&value.len())
        && value.chars().all(|letter| letter.is_alphanumeric() || "-_.:/".contains(letter));
    (is_word && value != fact.id && player.lesson().draws.is_empty()).then_some(value)
}
