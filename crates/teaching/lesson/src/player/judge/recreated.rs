//! Finds an object that was made again under its name, and tells whether a lesson lets it count.
//!
//! A lesson that compares or watches an id needs no exception here: `{var.id}` stays the first
//! object's, and `id changed` sees the namesake come.

use crate::checks::condition::{Cmp, Condition, Kind, Line, Object, Select, Value};
use crate::checks::eval::{Binding, ordered};
use crate::checks::facts::Fact;
use crate::format::lesson::Lesson;

/// A volume, a task or a container that is made again has lost its data or its past.
const KNOWN_BY_NAME: [Kind; 5] =
    [Kind::Service, Kind::Network, Kind::Secret, Kind::Config, Kind::Node];

/// The object that has taken the place of one that an earlier step bound.
pub(super) fn of<'f, 'w>(binding: &Binding, all: &'f [Fact<'w>]) -> Option<&'f Fact<'w>> {
    if !binding.frozen || !KNOWN_BY_NAME.contains(&binding.kind) {
        return None;
    }
    if all.iter().any(|fact| fact.id == binding.id && !is_down(fact)) {
        return None;
    }
    let name = binding.seen.get("name")?;
    // A local network has its name on one machine only.
    let machine = binding.seen.get("node");
    let named =
        all.iter().filter(|fact| fact.name == *name && fact.field("node").as_ref() == machine);
    named.max_by_key(|fact| fact.order()).filter(|newest| newest.id != binding.id)
}

/// A node that has left stays in the list.
fn is_down(fact: &Fact<'_>) -> bool {
    fact.kind == Kind::Node && fact.field("status").as_deref() == Some("Down")
}

/// Whether a variable must keep its object, because a step so far has asked for that object's end.
/// For a node the later steps count too, since the old one waits in the list for its removal.
pub(super) fn is_refused(lesson: &Lesson, current: usize, var: &str, kind: Kind) -> bool {
    let steps = if kind == Kind::Node { lesson.steps.len() } else { current + 1 };
    let mut lines = lesson.steps.iter().take(steps).flat_map(|step| &step.check.lines);
    lines.any(|line| line.conditions.iter().any(|condition| asks_for_end(line, condition, var)))
}

fn asks_for_end(line: &Line, condition: &Condition, var: &str) -> bool {
    if let Some((bound, Object { select: Select::Where(conditions), .. })) = condition.binding() {
        return bound == var
            && conditions.iter().any(|(field, cmp, value)| says_down(field, *cmp, value));
    }
    if !condition.object().is_some_and(|object| is_variable(object, var)) {
        return false;
    }
    if let Condition::Count(_, cmp, count) = condition {
        let is_met_while_there = ordered(1, *cmp, *count) != line.mode.never;
        return !is_met_while_there;
    }
    if let Condition::Field { field, cmp, value, .. } = condition {
        return !line.mode.never && says_down(field, *cmp, value);
    }
    line.mode.never && matches!(condition, Condition::Exists(_))
}

fn is_variable(object: &Object, var: &str) -> bool {
    matches!(&object.select, Select::Name(Value::Ref(own)) if own.var == var && own.field.is_none())
}

fn says_down(field: &str, cmp: Cmp, value: &Value) -> bool {
    let (Value::Word(text) | Value::Text(text)) = value else { return false };
    field == "status" && cmp == Cmp::Eq && text.eq_ignore_ascii_case("down")
}
