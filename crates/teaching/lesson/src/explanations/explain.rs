//! Says what a line waits for, in the lesson's language: the author's words, then what is and what
//! should be, with the model's own reason.

use crate::checks::columns::capital;
use crate::checks::condition::{
    After, Cmp, Condition, During, End, Kind, Line, Object, Reference, Response, Select, Server,
    Sight, Strike, Value, Visit, Where,
};
use crate::checks::eval::CheckContext;
use crate::checks::facts::{Fact, task_name};
use crate::checks::flags::as_typed;
use crate::checks::reference::fill;
use api::TaskState;
use locale::{Language, say};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fmt::Display;

/// The present value of a reference; absent while nothing is bound to it.
pub(crate) type Look<'a> = &'a dyn Fn(&Reference) -> Option<String>;

/// A learner reads this in the place of a name that is not known yet.
pub const UNKNOWN: &str = "…";

/// Why a line is unmet.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reason {
    /// The author's `->` text, filled in; may be empty.
    pub author: String,
    /// The present and the wanted state, from the model; may be empty.
    pub fact: String,
}

impl Reason {
    /// Both, as one text.
    #[must_use]
    pub fn text(&self) -> String {
        match (self.author.is_empty(), self.fact.is_empty()) {
            (false, false) => format!("{} ({})", self.author, self.fact),
            (false, true) => self.author.clone(),
            (true, _) => self.fact.clone(),
        }
    }
}

/// Why `line` is unmet now.
pub(crate) fn reason(line: &Line, scene: &CheckContext<'_>) -> Reason {
    // A reference with a field is the lesson's; `{name}` alone may be the shell's.
    let look =
        |r: &Reference| scene.look_up(r).or_else(|| r.field.as_ref().map(|_| UNKNOWN.into()));
    let author = fill(&line.message, &look);
    if let Some(object) = line.kept_object().filter(|_| author.is_empty()) {
        let object = capital(&object_name(object, scene.language, &look));
        return Reason { author, fact: say!(scene.language => "coach.unmet.made-anew", object) };
    }
    // A count, or an object that is missing, only repeats the check's selector in other words.
    let adds = |condition: &&Condition| {
        let missing = |object| scene.select(object).is_some_and(|list| list.is_empty());
        let repeats = matches!(condition, Condition::Count(of, ..) if scene.select(of).is_some())
            || matches!(condition, Condition::Field { object, .. } if missing(object));
        // The values of a machine or of the swarm stand in none of Docker's tables.
        let own = matches!(condition.kind(), Some(Kind::Machine | Kind::Swarm))
            && scene.judge(condition).is_some();
        // What the first of several conditions wants is only one of the right values.
        author.is_empty() || !(repeats || own || line.conditions.len() > 1)
    };
    let fact = line.conditions.first().filter(adds).map(|c| unmet(c, scene));
    let fact = leftovers(line, scene).or(fact).unwrap_or_default();
    Reason { author, fact }
}

/// A sentence for the list of steps, made from the condition.
#[must_use]
pub(crate) fn label(line: &Line, language: Language, look: Look<'_>) -> String {
    if let Some(label) = &line.label {
        return fill(label, look);
    }
    if matches!(line.conditions.as_slice(), [condition] if condition.properties().only_names) {
        return String::new();
    }
    if let Some(object) = line.kept_object() {
        let object = capital(&object_name(object, language, look));
        return say!(language => "coach.label.kept", object);
    }
    let parts = line.conditions.iter().map(|condition| sentence(condition, language, look));
    let either = |first, second| say!(language => "coach.label.either", first, second);
    let text = parts.reduce(either).unwrap_or_default();
    if let Some(During { strike, target, .. }) = &line.during {
        let target = value(target, look);
        return match strike {
            Strike::Update => say!(language => "coach.label.during-update", target, claim = text),
            Strike::Kill => say!(language => "coach.label.during-kill", target, claim = text),
            Strike::Drain => say!(language => "coach.label.during-drain", target, claim = text),
            Strike::PowerOff => {
                say!(language => "coach.label.during-poweroff", target, claim = text)
            }
            Strike::Command => say!(language => "coach.label.during-command", target, claim = text),
        };
    }
    match &line.after {
        Some(After::Reboot(machine)) => {
            let machine = value(machine, look);
            return say!(language => "coach.label.after-reboot", machine, claim = text);
        }
        Some(After::Command(command, _)) => {
            let command = value(command, look);
            return say!(language => "coach.label.after-command", command, claim = text);
        }
        None => {}
    }
    match (line.mode.keep, line.mode.never) {
        (true, _) => say!(language => "coach.label.always", claim = text),
        (_, true) => say!(language => "coach.label.never", claim = text),
        _ => capital(&text),
    }
}

/// Where something is meant to be done, with a space before it; nothing if any machine will do.
pub(crate) fn meant(on: &Where, language: Language, look: Look<'_>) -> String {
    let named = |machine: &str| say!(language => "coach.place.machine", machine);
    let place = match on {
        Where::Machine(name) => named(name),
        Where::Site { host, .. } => say!(language => "coach.place.site", host),
        Where::Ref(r) => named(&look(r).unwrap_or_default()),
        Where::Leader => say!(language => "coach.place.leader"),
        Where::Manager => say!(language => "coach.place.manager"),
        Where::Worker => say!(language => "coach.place.worker"),
        Where::Every => say!(language => "coach.place.every"),
        Where::Any => return String::new(),
    };
    format!(" {place}")
}

fn value(value: &Value, look: Look<'_>) -> String {
    match value {
        Value::Word(word) => word.clone(),
        // the stars of a pattern say nothing to a learner
        Value::Text(text) => fill(text, look).trim_matches(['*', ' ']).replace('*', UNKNOWN),
        Value::Ref(r) => look(r).unwrap_or_else(|| UNKNOWN.to_owned()),
    }
}

fn object_name(object: &Object, language: Language, look: Look<'_>) -> String {
    let kind = object.kind.name().of(language);
    match &object.select {
        Select::All => kind.to_owned(),
        Select::Name(name) => match value(name, look) {
            // a name that is not known yet is no name for a learner
            name if name == UNKNOWN => kind.to_owned(),
            name => say!(language => "coach.label.named-object", kind, name),
        },
        Select::Where(conditions) => {
            let list: Vec<String> = conditions
                .iter()
                .map(|(f, c, v)| format!("{f} {}", amount(*c, &value(v, look), language)))
                .collect();
            let list = list.join(", ");
            say!(language => "coach.label.selected-object", kind, conditions = list)
        }
    }
}

/// What a port does, as the end of a sentence.
fn response(cmp: Cmp, wanted: &Response, language: Language, look: Look<'_>) -> String {
    match wanted {
        Response::Body(v) => {
            let status = quoted_amount(cmp, &value(v, look), language);
            say!(language => "coach.label.port-answers", status)
        }
        Response::Data(name, v) => {
            let wanted = quoted_amount(cmp, &value(v, look), language);
            say!(language => "coach.label.port-uses", name, wanted)
        }
        Response::Status(status) if cmp == Cmp::Ne => {
            say!(language => "coach.label.port-does-not-answer", status)
        }
        Response::Status(status) => {
            let status = amount(cmp, status, language);
            say!(language => "coach.label.port-answers", status)
        }
        Response::Refused if cmp == Cmp::Ne => {
            say!(language => "coach.label.port-does-not-refuse")
        }
        Response::Refused => say!(language => "coach.label.port-refuses"),
    }
}

fn visit(visit: &Visit, language: Language, look: Look<'_>) -> String {
    let (port, place) = (visit.port, meant(&visit.at, language, look));
    let request = say!(language => "coach.label.visit", port, place);
    let request = match &visit.by {
        None => request,
        Some(Server::Other) => say!(language => "coach.label.visit-by-other", request),
        Some(Server::At(at)) => {
            say!(language => "coach.label.visit-by", request, place = meant(at, language, look))
        }
    };
    match &visit.end {
        End::Well => request,
        End::Failing => say!(language => "coach.label.visit-failing", request),
        End::With(cmp, wanted) => {
            let answers = response(*cmp, wanted, language, look);
            say!(language => "coach.label.visit-answers", request, answers)
        }
    }
}

fn sentence(condition: &Condition, language: Language, look: Look<'_>) -> String {
    let named = |object| object_name(object, language, look);
    match condition {
        Condition::Let { object, .. } | Condition::Exists(object) => {
            let name = named(object);
            say!(language => "coach.label.exists", object = name)
        }
        Condition::Count(object, cmp, n) => {
            format!("{}: {}", named(object), amount(*cmp, n, language))
        }
        Condition::Field { every, object, field, cmp, value: v } => {
            let (name, wanted) = (named(object), quoted_amount(*cmp, &value(v, look), language));
            match every {
                true => say!(language => "coach.label.every", object = name, field, wanted),
                false => format!("{name}: {field} {wanted}"),
            }
        }
        Condition::Changed(object, field) => {
            say!(language => "coach.label.changed", object = named(object), field)
        }
        Condition::Ran { glob, on, failing } => {
            let command = value(glob, look);
            let on = meant(on.as_ref().unwrap_or(&Where::Any), language, look);
            match failing {
                true => say!(language => "coach.label.run-and-fail", command, place = on),
                false => say!(language => "coach.label.run", command, place = on),
            }
        }
        Condition::Visited(own) => visit(own, language, look),
        Condition::Shown(Sight::Text(text)) => {
            say!(language => "coach.label.shown", what = format!("`{}`", value(text, look)))
        }
        Condition::Shown(Sight::Object(object, _)) => {
            say!(language => "coach.label.shown", what = named(object))
        }
        Condition::Follows { stack, path, .. } => {
            say!(language => "coach.label.follows", stack = value(stack, look), path)
        }
        Condition::Rehearsal { path, without, .. } => {
            let codes = without.iter().map(|code| code.name()).collect::<Vec<_>>().join("`, `");
            say!(language => "coach.label.rehearsal", path, codes)
        }
        Condition::Output { glob, cmp, value: v }
        | Condition::Try { command: glob, cmp, value: v, .. } => {
            let (command, wanted) =
                (value(glob, look), quoted_amount(*cmp, &value(v, look), language));
            say!(language => "coach.label.output", command, wanted)
        }
        Condition::Http { at, port, wanted, cmp, .. } => {
            let wanted = response(*cmp, wanted, language, look);
            if *at == Where::Every {
                return say!(language => "coach.label.every-port", answers = wanted, port);
            }
            let at = meant(at, language, look);
            say!(language => "coach.label.port", port, place = at, answers = wanted)
        }
        Condition::Answer { .. } => say!(language => "coach.label.answer"),
        Condition::Commands(n) => {
            say!(language => "coach.label.commands", count = n)
        }
        Condition::Error(..)
        | Condition::ErrorIs(..)
        | Condition::After(_)
        | Condition::Lost(_)
        | Condition::Asked(_) => String::new(),
    }
}

/// The objects that a line wants to be gone.
fn leftovers(line: &Line, scene: &CheckContext<'_>) -> Option<String> {
    let [Condition::Count(object, Cmp::Eq, 0)] = &line.conditions[..] else { return None };
    let found = scene.select(object).filter(|found| (1..=3).contains(&found.len()))?;
    let names = Vec::from_iter(found.iter().map(|fact| fact.name.as_str())).join("`, `");
    let is_listed = matches!(object.select, Select::Name(_)) && object.kind != Kind::File;
    (is_listed && !line.mode.never).then(|| say!(scene.language => "coach.unmet.left", names))
}

fn unmet(condition: &Condition, scene: &CheckContext<'_>) -> String {
    let language = scene.language;
    match condition {
        Condition::Field { every, object, field, cmp, value: v } => {
            let look = |r: &Reference| scene.look_up(r);
            let wanted = value(v, &look);
            let Some(list) = scene.select(object) else { return nobody(language) };
            if list.is_empty() {
                let name = object_name(object, language, &look);
                return say!(language => "coach.unmet.no-object", object = name);
            }
            // The coach shows no secret, and a table or a file is too long to quote.
            if object.kind == Kind::Secret
                || field.starts_with("data.")
                || field.starts_with("file.")
            {
                return String::new();
            }
            let wanted = as_typed(field, &wanted);
            let shown = list.iter().filter_map(|f| f.field(field));
            let mut shown: Vec<String> = shown.map(|now| as_typed(field, &now)).collect();
            // JSON, whole files and numbers of an unknown unit tell a student nothing.
            let raw = |now: &String| {
                now.contains(['{', '\n']) || now.parse().is_ok_and(|n: u64| n > 999_999)
            };
            if shown.iter().any(raw) {
                return String::new();
            }
            if *every && object.kind == Kind::Node && *cmp == Cmp::Eq {
                let other = list.iter().filter(|f| {
                    f.field(field).is_none_or(|now| !now.eq_ignore_ascii_case(&wanted))
                });
                let names = other.map(|node| node.name.as_str()).collect::<Vec<_>>().join(", ");
                return say!(language => "coach.unmet.nodes", wanted, nodes = names);
            }
            shown.dedup();
            shown.truncate(3);
            let now = match shown.join("`, `") {
                now if now.is_empty() => say!(language => "coach.unmet.no-value"),
                now => format!("`{now}`"),
            };
            let because = list.first().and_then(|f| tasks(f, scene));
            let because = because.map(|b| format!(": {b}")).unwrap_or_default();
            if matches!(cmp, Cmp::Glob | Cmp::Ne) {
                return say!(language => "coach.unmet.now", now, because);
            }
            let wanted = quoted_amount(*cmp, &wanted, language);
            match every {
                false => say!(language => "coach.unmet.now-and-wanted", now, wanted, because),
                true => {
                    say!(language => "coach.unmet.now-and-wanted-of-each", now, wanted, because)
                }
            }
        }
        Condition::Count(object, cmp, n) => match scene.select(object) {
            Some(list) => {
                let (wanted, now, because) = (amount(*cmp, n, language), list.len(), "");
                say!(language => "coach.unmet.now-and-wanted", now, wanted, because)
            }
            None => nobody(language),
        },
        Condition::Http { wanted: Response::Data(..), .. } => String::new(),
        Condition::Http { at, port, .. } => {
            let look = |r: &Reference| scene.look_up(r);
            let at = meant(at, language, &look);
            say!(language => "coach.unmet.port", port, place = at)
        }
        Condition::Let { object, .. } | Condition::Exists(object) => match scene.select(object) {
            Some(_) => String::new(),
            None => nobody(language),
        },
        Condition::Changed(..)
        | Condition::Visited(_)
        | Condition::Shown(_)
        | Condition::Follows { .. }
        | Condition::Ran { .. }
        | Condition::Output { .. }
        | Condition::Try { .. }
        | Condition::Rehearsal { .. }
        | Condition::Answer { .. }
        | Condition::Commands(_)
        | Condition::Error(..)
        | Condition::ErrorIs(..)
        | Condition::After(_)
        | Condition::Lost(_)
        | Condition::Asked(_) => String::new(),
    }
}

/// A wanted value with its comparison: learners read words, not signs.
fn amount(cmp: Cmp, value: &dyn Display, language: Language) -> String {
    match cmp {
        Cmp::Eq | Cmp::Glob => value.to_string(),
        Cmp::Ne => say!(language => "coach.amount.other-than", value),
        Cmp::Lt => say!(language => "coach.amount.less-than", value),
        Cmp::Le => say!(language => "coach.amount.at-most", value),
        Cmp::Gt => say!(language => "coach.amount.more-than", value),
        Cmp::Ge => say!(language => "coach.amount.at-least", value),
    }
}

fn quoted_amount(cmp: Cmp, value: &str, language: Language) -> String {
    amount(cmp, &format!("`{value}`"), language)
}

fn nobody(language: Language) -> String {
    say!(language => "coach.unmet.no-manager")
}

/// What keeps a service from its replicas: tasks by state and node, with the scheduler's or the
/// agent's own error.
fn tasks(fact: &Fact<'_>, scene: &CheckContext<'_>) -> Option<String> {
    if fact.kind == Kind::Task {
        return fact.field("error").filter(|error| !error.is_empty());
    }
    let service = fact.swarm_service().filter(|_| fact.kind == Kind::Service)?;
    let swarm = scene.world.view().swarm.as_deref()?;
    let mut by_state: BTreeMap<TaskState, Vec<String>> = BTreeMap::new();
    let mut error = String::new();
    for task in swarm.tasks.iter().filter(|t| t.service_id == Some(service.service.id)) {
        if task.desired_state > TaskState::Running || task.status.state == TaskState::Running {
            continue;
        }
        let node = task.node_id.and_then(|id| swarm.node(id));
        let node = node.and_then(|n| n.description.as_ref()).map(|d| d.hostname.clone());
        let name = task_name(task);
        let place =
            node.map_or(name, |machine| say!(scene.language => "coach.place.machine", machine));
        by_state.entry(task.status.state).or_default().push(place);
        if error.is_empty() && !task.status.err.is_empty() {
            error = format!(" ({})", task.status.err);
        }
    }
    let parts: Vec<String> = by_state
        .into_iter()
        .map(|(state, mut places)| {
            let n = places.len();
            places.sort();
            places.dedup();
            let (state, places) = (capital(state.as_str()), places.join(", "));
            say!(scene.language => "coach.unmet.tasks", count = n, state, places)
        })
        .collect();
    (!parts.is_empty()).then(|| parts.join("; ") + &error)
}
