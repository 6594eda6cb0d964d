//! Says what a line waits for, in the lesson's language: the author's words, then what is and what
//! should be, with the model's own reason.

use crate::checks::claim::{Claim, Cmp, Kind, Line, Object, Reference, Select, Value, Where};
use crate::checks::eval::Scene;
use crate::checks::facts::{Fact, task_name};
use crate::format::lesson::fill;
use crate::format::letters::capital;
use crate::tongue::say;
use api::TaskState;
use locale::Tongue;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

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
pub(crate) fn reason(line: &Line, scene: &Scene<'_>) -> Reason {
    // A reference with a field is the lesson's; `{name}` alone may be the shell's.
    let look =
        |r: &Reference| scene.look_up(r).or_else(|| r.field.as_ref().map(|_| UNKNOWN.into()));
    let author = fill(&line.message, &look);
    // A count, or an object that is missing, only repeats the check's selector in other words.
    let adds = |claim: &&Claim| {
        let missing = |object| scene.select(object).is_some_and(|list| list.is_empty());
        let repeats = matches!(claim, Claim::Count(object, ..) if scene.select(object).is_some())
            || matches!(claim, Claim::Field { object, .. } if missing(object));
        // The values of a machine or of the swarm stand in none of Docker's tables.
        let own = matches!(claim.kind(), Some(Kind::Machine | Kind::Swarm))
            && scene.judge(claim).is_some();
        author.is_empty() || !(repeats || own)
    };
    let fact = line.claims.first().filter(adds).map(|c| unmet(c, scene)).unwrap_or_default();
    Reason { author, fact }
}

/// A sentence for the list of steps, made from the claim.
#[must_use]
pub(crate) fn label(line: &Line, tongue: Tongue, look: Look<'_>) -> String {
    if let Some(label) = &line.label {
        return fill(label, look);
    }
    let parts: Vec<String> = line.claims.iter().map(|c| sentence(c, tongue, look)).collect();
    let text = parts.join(&say!(tongue, " ou ", " or "));
    match (line.mode.keep, line.mode.never) {
        (true, _) => say!(tongue, "O tempo todo: {text}", "All the time: {text}"),
        (_, true) => say!(tongue, "Nunca: {text}", "Never: {text}"),
        _ => capital(&text),
    }
}

/// Where something is meant to be done, after a verb.
pub(crate) fn meant(on: &Where, tongue: Tongue, look: Look<'_>) -> String {
    let named = |name: &str| say!(tongue, " no {name}", " on {name}");
    match on {
        Where::Machine(name) => named(name),
        Where::Ref(r) => named(&look(r).unwrap_or_default()),
        Where::Leader => say!(tongue, " no líder", " on the leader"),
        Where::Manager => say!(tongue, " em um gerente", " on a manager"),
        Where::Worker => say!(tongue, " em um trabalhador", " on a worker"),
        Where::Every => say!(tongue, " em todas as máquinas", " on all machines"),
        Where::Any => String::new(),
    }
}

fn value(value: &Value, look: Look<'_>) -> String {
    match value {
        Value::Word(word) => word.clone(),
        // the stars of a pattern say nothing to a learner
        Value::Text(text) => fill(text, look).trim_matches(['*', ' ']).replace('*', UNKNOWN),
        Value::Ref(r) => look(r).unwrap_or_else(|| UNKNOWN.to_owned()),
    }
}

fn object_name(object: &Object, tongue: Tongue, look: Look<'_>) -> String {
    let kind = match tongue {
        Tongue::Portuguese => object.kind.name_pt(),
        Tongue::English => object.kind.word(),
    };
    match &object.select {
        Select::All => kind.to_owned(),
        Select::Name(name) => match value(name, look) {
            // a name that is not known yet is no name for a learner
            name if name == UNKNOWN => kind.to_owned(),
            name => format!("{kind} {name}"),
        },
        Select::Where(conditions) => {
            let list: Vec<String> = conditions
                .iter()
                .map(|(f, c, v)| format!("{f} {}{}", amount(*c, tongue), value(v, look)))
                .collect();
            let list = list.join(", ");
            say!(tongue, "{kind} com {list}", "{kind} with {list}")
        }
    }
}

fn sentence(claim: &Claim, tongue: Tongue, look: Look<'_>) -> String {
    let named = |object| object_name(object, tongue, look);
    match claim {
        Claim::Let { object, .. } | Claim::Exists(object) => {
            let name = named(object);
            say!(tongue, "existe {name}", "{name} exists")
        }
        Claim::Count(object, cmp, n) => format!("{}: {}{n}", named(object), amount(*cmp, tongue)),
        Claim::Field { every, object, field, cmp, value: v } => {
            let all = if *every { say!(tongue, "cada ", "each ") } else { String::new() };
            let wanted = amount(*cmp, tongue);
            format!("{all}{}: {field} {wanted}`{}`", named(object), value(v, look))
        }
        Claim::Ran { glob, on, failing } => {
            let how = failing.then(|| say!(tongue, " (e ver o erro)", " (and see the error)"));
            let (command, how) = (value(glob, look), how.unwrap_or_default());
            let on = meant(on.as_ref().unwrap_or(&Where::Any), tongue, look);
            say!(tongue, "rodar `{command}`{on}{how}", "run `{command}`{on}{how}")
        }
        Claim::Output { glob, cmp, value: v } => {
            let (command, amount, text) = (value(glob, look), amount(*cmp, tongue), value(v, look));
            say!(
                tongue,
                "`{command}` mostra {amount}`{text}`",
                "`{command}` shows {amount}`{text}`"
            )
        }
        Claim::Http { at, port, status, cmp, .. } => {
            let wanted = match status {
                Some(status) if *cmp == Cmp::Ne => {
                    say!(tongue, "não responde {status}", "does not answer {status}")
                }
                Some(status) => {
                    let amount = amount(*cmp, tongue);
                    say!(tongue, "responde {amount}{status}", "answers {amount}{status}")
                }
                None if *cmp == Cmp::Ne => say!(tongue, "não recusa", "does not refuse"),
                None => say!(tongue, "recusa", "refuses"),
            };
            if *at == Where::Every {
                return say!(
                    tongue,
                    "todo nó {wanted} na porta {port}",
                    "every node {wanted} on port {port}"
                );
            }
            let at = meant(at, tongue, look);
            say!(tongue, "a porta {port}{at} {wanted}", "port {port}{at} {wanted}")
        }
        Claim::Answer { .. } => say!(tongue, "responder à pergunta", "answer the question"),
        Claim::Commands(n) => {
            say!(
                tongue,
                "no máximo {n} comandos que mudam algo",
                "at most {n} commands that change something"
            )
        }
        Claim::Error(..) | Claim::After(_) | Claim::Lost(_) | Claim::Asked(_) => String::new(),
    }
}

fn unmet(claim: &Claim, scene: &Scene<'_>) -> String {
    let tongue = scene.tongue;
    match claim {
        Claim::Field { every, object, field, cmp, value: v } => {
            let look = |r: &Reference| scene.look_up(r);
            let wanted = value(v, &look);
            let Some(list) = scene.select(object) else { return nobody(tongue) };
            if list.is_empty() {
                let name = object_name(object, tongue, &look);
                return say!(tongue, "ainda não existe {name}", "there is no {name} yet");
            }
            let mut shown: Vec<String> = list.iter().filter_map(|f| f.field(field)).collect();
            // JSON, bytes and nanoseconds tell a learner nothing.
            let raw =
                |now: &String| now.contains('{') || now.parse().is_ok_and(|n: u64| n > 999_999);
            if shown.iter().any(raw) {
                return String::new();
            }
            if *every && object.kind == Kind::Node && *cmp == Cmp::Eq {
                let other = list.iter().filter(|f| {
                    f.field(field).is_none_or(|now| !now.eq_ignore_ascii_case(&wanted))
                });
                let names = other.map(|node| node.name.as_str()).collect::<Vec<_>>().join(", ");
                return say!(
                    tongue,
                    "ainda sem `{wanted}`: {names}",
                    "not `{wanted}` yet: {names}"
                );
            }
            shown.dedup();
            shown.truncate(3);
            let now = match shown.join("`, `") {
                now if now.is_empty() => say!(tongue, "nada", "nothing"),
                now => format!("`{now}`"),
            };
            let because = list.first().and_then(|f| tasks(f, scene));
            let because = because.map(|b| format!(": {b}")).unwrap_or_default();
            if matches!(cmp, Cmp::Glob | Cmp::Ne) {
                return say!(tongue, "agora {now}{because}", "now {now}{because}");
            }
            let wanted = format!("{}`{wanted}`", amount(*cmp, tongue));
            match every {
                false => say!(
                    tongue,
                    "agora {now}, precisa ser {wanted}{because}",
                    "now {now}, has to be {wanted}{because}"
                ),
                true => say!(
                    tongue,
                    "agora {now}, cada um precisa ser {wanted}{because}",
                    "now {now}, each has to be {wanted}{because}"
                ),
            }
        }
        Claim::Count(object, cmp, n) => match scene.select(object) {
            Some(list) => {
                let (wanted, now) = (amount(*cmp, tongue), list.len());
                say!(
                    tongue,
                    "agora {now}, precisa ser {wanted}{n}",
                    "now {now}, has to be {wanted}{n}"
                )
            }
            None => nobody(tongue),
        },
        Claim::Http { at, port, .. } => {
            let look = |r: &Reference| scene.look_up(r);
            let at = meant(at, tongue, &look);
            say!(
                tongue,
                "a porta {port}{at} ainda não responde como esperado",
                "port {port}{at} does not answer as expected yet"
            )
        }
        Claim::Let { object, .. } | Claim::Exists(object) => match scene.select(object) {
            Some(_) => String::new(),
            None => nobody(tongue),
        },
        Claim::Ran { .. }
        | Claim::Output { .. }
        | Claim::Answer { .. }
        | Claim::Commands(_)
        | Claim::Error(..)
        | Claim::After(_)
        | Claim::Lost(_)
        | Claim::Asked(_) => String::new(),
    }
}

/// What stands before a wanted value: learners read words, not signs.
fn amount(cmp: Cmp, tongue: Tongue) -> String {
    let (portuguese, english) = match cmp {
        Cmp::Eq | Cmp::Glob => ("", ""),
        Cmp::Ne => ("diferente de ", "other than "),
        Cmp::Lt => ("menos que ", "less than "),
        Cmp::Le => ("no máximo ", "at most "),
        Cmp::Gt => ("mais que ", "more than "),
        Cmp::Ge => ("pelo menos ", "at least "),
    };
    say!(tongue, "{portuguese}", "{english}")
}

fn nobody(tongue: Tongue) -> String {
    say!(
        tongue,
        "nenhum gerente está no ar para informar o estado do swarm",
        "no manager is up to report the cluster's state"
    )
}

/// What keeps a service from its replicas: tasks by state and node, with the scheduler's or the
/// agent's own error.
fn tasks(fact: &Fact<'_>, scene: &Scene<'_>) -> Option<String> {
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
        let place = node.map_or(name, |n| say!(scene.tongue, "no {n}", "on {n}"));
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
            let s = if n == 1 { "" } else { "s" };
            let (state, places) = (capital(state.as_str()), places.join(", "));
            say!(
                scene.tongue,
                "{n} tarefa{s} em `{state}` {places}",
                "{n} task{s} in `{state}` {places}"
            )
        })
        .collect();
    (!parts.is_empty()).then(|| parts.join("; ") + &error)
}
