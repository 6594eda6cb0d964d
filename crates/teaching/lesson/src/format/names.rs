//! Names that a lesson uses must be defined: steps once, and variables, questions and machines.

use crate::Position;
use crate::checks::capture;
use crate::checks::condition::{
    Condition, End, Loss, Object, Reference, Response, Select, Server, Sight, Value, Visit, Where,
};
use crate::checks::subject::Subject;
use crate::format::ask::Ask;
use crate::format::diagnostic::{Findings, meant_or_all, nearest};
use crate::format::lesson::{FREE, Lesson};
use crate::script::transcript::Action;
use locale::say;
use std::collections::BTreeSet;

/// Checks across lines: ids, variables, machines, questions.
pub(crate) fn lint(lesson: &Lesson, found: &mut Findings) {
    let mut ids = BTreeSet::new();
    let mut vars = BTreeSet::new();
    let mut questions: Vec<&Ask> = Vec::new();
    for step in &lesson.steps {
        if !ids.insert(step.check.id.as_str()) {
            found.error(
                step.check.place,
                "E117",
                say!("finding.name.step-twice", step = step.check.id),
                say!("finding.name.step-twice.help"),
            );
        }
        questions.extend(&step.asks);
        let all = step.check.lines.iter().flat_map(|line| {
            std::iter::once(line).chain(line.drill.iter().flat_map(|drill| &drill.stages))
        });
        for line in all {
            let struck = line.during.iter().filter_map(|during| value_var(&during.target));
            require(struck.collect(), line.place, &vars, found);
            for condition in &line.conditions {
                variables(condition, line.place, &mut vars, found);
                if let Some((name, _)) = condition.binding()
                    && lesson.draws.iter().any(|draw| draw.name == name)
                {
                    found.error(line.place, "E127", say!("finding.draw.twice", name), "");
                }
                if let Subject::Answer(id) = condition.subject()
                    && questions.iter().all(|ask| ask.id != id)
                {
                    let help = question_help(id, &questions);
                    let message = say!("finding.name.unknown-question", id);
                    found.error(line.place, "E118", message, help);
                }
            }
        }
        for rule in step.asks.iter().flat_map(|ask| &ask.outcomes) {
            for condition in &rule.when {
                variables(condition, rule.place, &mut vars, found);
            }
        }
        let mut named = vars.clone();
        named.extend(capture::NAMES.iter().chain(&["machine"]).map(|name| (*name).to_owned()));
        for rule in &step.feedback {
            for condition in &rule.when {
                variables(condition, rule.place, &mut named, found);
            }
        }
    }
    machines(lesson, found);
}

/// The fix for an id that no question has.
pub fn question_help(id: &str, known: &[&Ask]) -> String {
    let near = known.iter().find(|ask| nearest(id, [&*ask.id]).is_some()).or(known.last());
    let new = say!("finding.name.unknown-question.help", id);
    let same = |ask: &&Ask| {
        say!("finding.name.unknown-question.similar", line = ask.place.line, id = ask.id)
    };
    either(&near.map(same).unwrap_or_default(), new)
}

/// The fix for a machine that the cluster lacks.
pub fn machine_help(name: &str, known: &[&str], cluster_line: u32) -> String {
    if name.ends_with(".node") || name.ends_with(".leader") {
        return say!("finding.name.unknown-machine.braces", reference = format!("{{{name}}}"));
    }
    say!("finding.name.unknown-machine.help", machines = known.join(", "), line = cluster_line)
}

/// Two fixes, of which the first may be empty.
fn either(first: &str, second: String) -> String {
    if first.is_empty() { second } else { say!("finding.either", first, second) }
}

fn machines(lesson: &Lesson, found: &mut Findings) {
    let known = lesson.machines();
    let ways = lesson.steps.iter().flat_map(|step| step.solutions.iter().chain(&step.wrong));
    for entry in ways.chain([&lesson.setup]).flat_map(|way| &way.entries) {
        if let Action::Command { machine, .. } = &entry.action
            && !machine.starts_with('{')
            && !known.contains(&machine.as_str())
        {
            let help = machine_help(machine, &known, lesson.cluster_line);
            found.error(entry.place, "E119", say!("finding.name.unknown-machine", machine), help);
        }
    }
}

/// Variables of a condition: those it uses must be known, those it binds become known.
fn variables(
    condition: &Condition,
    place: Position,
    vars: &mut BTreeSet<String>,
    found: &mut Findings,
) {
    let mut used: Vec<&str> = Vec::new();
    let mut bound = None;
    match condition {
        Condition::Let { var, object, .. } => {
            used.extend(object_vars(object));
            bound = Some(var.clone());
        }
        Condition::Exists(object)
        | Condition::Count(object, ..)
        | Condition::Changed(object, _) => {
            used.extend(object_vars(object));
        }
        Condition::Field { object, value, .. } => {
            used.extend(object_vars(object));
            used.extend(value_var(value));
        }
        Condition::Ran { on, .. } => used.extend(on.as_ref().and_then(where_var)),
        Condition::Http { at, wanted, .. } => {
            used.extend(where_var(at));
            if let Response::Body(value) | Response::Data(_, value) = wanted {
                used.extend(value_var(value));
            }
        }
        Condition::Visited(Visit { at, by, end, .. }) => {
            used.extend(where_var(at));
            if let Some(Server::At(server)) = by {
                used.extend(where_var(server));
            }
            if let End::With(_, Response::Body(value)) = end {
                used.extend(value_var(value));
            }
        }
        Condition::Shown(Sight::Object(object, _)) => used.extend(object_vars(object)),
        Condition::Shown(Sight::Text(value)) | Condition::Follows { stack: value, .. } => {
            used.extend(value_var(value));
        }
        Condition::Try { on, value, .. } => {
            used.extend(where_var(on));
            used.extend(value_var(value));
        }
        Condition::Output { value, .. }
        | Condition::Answer { value, .. }
        | Condition::Error(_, value) => {
            used.extend(value_var(value));
        }
        Condition::Lost(Loss::Object(var)) => used.push(var),
        Condition::Lost(Loss::Quorum | Loss::Leader | Loss::Needed(_))
        | Condition::Rehearsal { .. }
        | Condition::ErrorIs(..)
        | Condition::Asked(_)
        | Condition::Commands(_)
        | Condition::After(_) => {}
    }
    require(used, place, vars, found);
    vars.extend(bound);
}

fn require(used: Vec<&str>, place: Position, vars: &BTreeSet<String>, found: &mut Findings) {
    for var in used {
        if !FREE.contains(&var) && !vars.contains(var) {
            let meant = meant_or_all(var, &vars.iter().map(String::as_str).collect::<Vec<_>>());
            let help = either(&meant, say!("finding.name.unbound-variable.help", variable = var));
            found.error(place, "E105", say!("finding.name.unbound-variable", variable = var), help);
        }
    }
}

fn object_vars(object: &Object) -> Vec<&str> {
    match &object.select {
        Select::All => Vec::new(),
        Select::Name(value) => value_var(value).into_iter().collect(),
        Select::Where(conditions) => {
            conditions.iter().filter_map(|(_, _, value)| value_var(value)).collect()
        }
    }
}

fn value_var(value: &Value) -> Option<&str> {
    match value {
        Value::Ref(Reference { var, .. }) => Some(var),
        Value::Word(_) | Value::Text(_) => None,
    }
}

fn where_var(place: &Where) -> Option<&str> {
    match place {
        Where::Ref(Reference { var, .. }) => Some(var),
        Where::Machine(_)
        | Where::Leader
        | Where::Manager
        | Where::Worker
        | Where::Any
        | Where::Every
        | Where::Site { .. } => None,
    }
}

/// The images that lessons use most.
pub const IMAGES: [&str; 10] = [
    "nginx", "httpd", "redis", "postgres", "mysql", "mariadb", "mongo", "alpine", "busybox",
    "ubuntu",
];

/// The fix for an image that the lab lacks.
pub fn image_help(image: &str) -> String {
    let name = image.split(':').next().unwrap_or(image);
    let fix = match crate::format::diagnostic::nearest(name, IMAGES) {
        Some(meant) if meant == name => say!("finding.name.unknown-image.tag"),
        Some(meant) => say!("finding.did-you-mean", meant),
        None => say!("finding.name.unknown-image.help"),
    };
    say!("finding.name.unknown-image", image, cure = fix)
}
