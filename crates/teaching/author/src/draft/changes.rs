//! Check lines for what changed in a lab: what is there now and was not, what has another state,
//! what is gone. Under the lesson format's names, never with a generated id.

use super::names::Names;
use super::stage::Shown;
use super::write::value;
use api::{ContainerStatusWord, LocalNodeState, TaskState};
use lesson::checks::claim::Kind;
use lesson::checks::facts::{Fact, facts};
use lesson::format::transcript::{Action, Entry};
use litemap::LiteMap;
use shell::Desk;
use std::collections::BTreeMap;

/// Fields of a kind whose change says something, with what is said of them.
const TOLD: [(Kind, &[&str]); 5] = [
    (Kind::Service, &["image", "ports", "mode", "constraint", "env", "replicas"]),
    (Kind::Node, &["role", "availability", "status"]),
    (Kind::Machine, &["power", "cable", "closed", "docker"]),
    (Kind::Stack, &["services"]),
    (Kind::Swarm, &["managers"]),
];

/// Kinds of which it is enough to say that one is there, or gone.
const NAMED: [Kind; 4] = [Kind::Network, Kind::Secret, Kind::Config, Kind::Volume];

type Fields = LiteMap<&'static str, String>;

/// Check lines for the way from one desk to another.
pub(crate) fn lines(before: &Desk, after: &Desk, names: &mut Names) -> Vec<String> {
    let mut out = Vec::new();
    for (kind, fields) in TOLD {
        let (old, new) = (state(kind, fields, before), state(kind, fields, after));
        let (Some(old), Some(new)) = (old, new) else { continue };
        if kind == Kind::Node {
            counts(&old, &new, &mut out);
        }
        for (id, (name, now)) in &new {
            let was = old.get(id).map(|(_, was)| was);
            let from = out.len();
            changed(kind, &named(kind, id, name, names), was, now, &mut out);
            if kind == Kind::Service {
                failing(id, names, after, &mut out);
                let (had, service) = (uses(id, before), names.service_name(id));
                let new = uses(id, after).into_iter().filter(|claim| !had.contains(claim));
                out.extend(new.map(|claim| claim.replacen("{}", &service, 1)));
                if in_stack(id, after) {
                    // its file says the rest
                    let told = out.split_off(from).into_iter();
                    out.extend(told.filter(|line| line.starts_with("within")));
                }
            }
        }
        let gone = old.iter().filter(|(id, _)| !new.contains_key(*id));
        for (id, (name, _)) in gone.filter(|_| !matches!(kind, Kind::Node | Kind::Swarm)) {
            // a service whose name was drawn is found by nothing but its name
            let name = if kind == Kind::Service { names.service_name(id) } else { value(name) };
            if !name.starts_with('{') {
                out.push(format!("{} {name} count == 0", kind.word()));
            }
        }
    }
    if after.view().swarm.is_some() != before.view().swarm.is_some() {
        let active = |m: &&share::Rc<lab::MachineView>| m.swarm == LocalNodeState::Active;
        let machines: Vec<_> = after.view().machines.iter().filter(active).collect();
        out.push(match machines.as_slice() {
            [machine] => format!("machine {} swarm == active", value(&machine.name)),
            all => format!("machine[swarm == active] count == {}", all.len()),
        });
    }
    let stacks = state(Kind::Stack, &[], after).unwrap_or_default();
    let own = |name: &str| {
        let made = |stack: &String| name.strip_prefix(stack).is_some_and(|n| n.starts_with('_'));
        // what comes with a swarm or a stack is told by that; 64 signs are no name
        !matches!(name, "ingress" | "docker_gwbridge")
            && name.len() < 64
            && !stacks.keys().any(made)
    };
    for kind in NAMED {
        let (old, new) = (state(kind, &[], before), state(kind, &[], after));
        let (old, new) = (old.unwrap_or_default(), new.unwrap_or_default());
        let word = kind.word();
        for (one, other, end) in [(&new, &old, "exists"), (&old, &new, "count == 0")] {
            let only = one.iter().filter(|(id, (name, _))| !other.contains_key(*id) && own(name));
            out.extend(only.map(|(_, (name, _))| format!("{word} {} {end}", value(name))));
        }
    }
    containers(before, after, &mut out);
    out
}

/// Objects by id: name and fields.
fn state(
    kind: Kind,
    fields: &[&'static str],
    desk: &Desk,
) -> Option<BTreeMap<String, (String, Fields)>> {
    let of = |fact: &Fact<'_>| -> Fields {
        fields.iter().filter_map(|field| Some((*field, fact.field(field)?))).collect()
    };
    let all = facts(kind, desk)?;
    Some(all.iter().map(|fact| (fact.id.clone(), (fact.name.clone(), of(fact)))).collect())
}

fn named(kind: Kind, id: &str, name: &str, names: &mut Names) -> String {
    if kind == Kind::Swarm {
        return "swarm".into();
    }
    let name = if kind == Kind::Service { names.service_name(id) } else { value(name) };
    format!("{} {name}", kind.word())
}

/// Check lines for the changed fields of one object; for a new one, those that are not as usual.
fn changed(kind: Kind, object: &str, was: Option<&Fields>, now: &Fields, out: &mut Vec<String>) {
    let is_new = was.is_none();
    for (field, now) in now {
        let usual = match *field {
            "mode" => "replicated",
            "power" => "on",
            "cable" => "in",
            "closed" => "none",
            "docker" => "running",
            "availability" => "Active",
            "status" => "Ready",
            "role" => "worker",
            _ => "",
        };
        let was = was.map_or(usual, |was| was.get(field).map_or(usual, String::as_str));
        // the line that binds a service with a drawn name says these two already
        let bound = object.contains('{') && matches!(*field, "image" | "ports") && is_new;
        if was == now || now.is_empty() && kind != Kind::Service || bound {
            continue;
        }
        let lower = now.to_lowercase();
        match *field {
            "replicas" => {
                let (running, desired) = now.split_once('/').unwrap_or_default();
                if running == desired {
                    out.push(format!("within 60s {object} replicas == {now}"));
                }
            }
            "ports" => {
                let each = now.split(", ").filter(|port| !port.is_empty());
                // a port's text begins with `*:`, which fits whatever stands before it
                let line = |port: &str| format!("{object} ports ~ {}", value(&format!("{port}*")));
                out.extend(each.map(line));
            }
            "constraint" if !now.is_empty() => out.extend(now.split(',').map(|one| {
                // blanks around the operator, and the order of several, are the learner's choice
                let glob = one.replace(' ', "").replace("==", "*==*").replace("!=", "*!=*");
                format!("{object} constraint ~ {}", value(&format!("*{glob}*")))
            })),
            "status" => out.push(format!("within 60s {object} status == {}", value(&lower))),
            "role" | "availability" => out.push(format!("{object} {field} == {}", value(&lower))),
            _ => out.push(format!("{object} {field} == {}", value(now))),
        }
    }
}

/// Nodes came or went: how many there are of each role.
fn counts(
    old: &BTreeMap<String, (String, Fields)>,
    new: &BTreeMap<String, (String, Fields)>,
    out: &mut Vec<String>,
) {
    let of = |nodes: &BTreeMap<String, (String, Fields)>, role: &str| {
        nodes.values().filter(|(_, fields)| fields.get("role").is_some_and(|r| r == role)).count()
    };
    if old.len() == new.len() {
        return;
    }
    for role in ["manager", "worker"] {
        if of(old, role) != of(new, role) {
            out.push(format!("node[role == {role}] count == {}", of(new, role)));
        }
    }
}

/// Claims about the secrets, configs and networks of a service, with `{}` for its name.
fn uses(id: &str, desk: &Desk) -> Vec<String> {
    let all = |kind| facts(kind, desk).unwrap_or_default();
    let services = all(Kind::Service);
    let Some(service) = services.iter().find(|fact| fact.id == id) else { return Vec::new() };
    let mut out = Vec::new();
    for (kind, path) in [
        (Kind::Secret, ".Spec.TaskTemplate.ContainerSpec.Secrets"),
        (Kind::Config, ".Spec.TaskTemplate.ContainerSpec.Configs"),
        (Kind::Network, ".Spec.TaskTemplate.Networks"),
    ] {
        let listed = service.field(path).unwrap_or_default();
        for used in all(kind).iter().filter(|fact| listed.contains(&fact.id)) {
            let name = value(&format!("*{}*", used.name));
            // a service lists its networks by id, its tasks by name
            out.push(match kind == Kind::Network {
                true => format!("task[service == {{}}, networks ~ {name}] exists"),
                false => format!("service {{}} {path} ~ {name}"),
            });
        }
    }
    out
}

fn in_stack(id: &str, desk: &Desk) -> bool {
    let services = desk.view().swarm.iter().flat_map(|swarm| &swarm.services);
    services.into_iter().any(|s| {
        let labels = &s.service.spec.annotations.labels;
        s.service.id.to_string() == id && labels.contains_key("com.docker.stack.namespace")
    })
}

/// A service that does not come up: what becomes of its tasks.
fn failing(id: &str, names: &mut Names, desk: &Desk, out: &mut Vec<String>) {
    let Some(swarm) = desk.view().swarm.as_deref() else { return };
    let service = swarm.services.iter().find(|s| s.service.id.to_string() == id);
    let Some(service) = service.filter(|s| s.running < s.desired) else { return };
    let state = |wanted: TaskState| {
        let of = |t: &&share::Rc<api::Task>| t.service_id == Some(service.service.id);
        swarm.tasks.iter().filter(of).any(|task| task.status.state == wanted)
    };
    let stuck = [TaskState::Rejected, TaskState::Failed, TaskState::Pending];
    if let Some(state) = stuck.into_iter().find(|wanted| state(*wanted)) {
        let (name, state) = (names.service_name(id), state.as_str().to_lowercase());
        out.push(format!("within 60s task[service == {name}, current == {state}] exists"));
    }
}

/// Containers that the swarm does not know, by machine, image and state.
fn containers(before: &Desk, after: &Desk, out: &mut Vec<String>) {
    let all = |desk: &Desk| {
        let mut found: BTreeMap<(String, String, bool), u64> = BTreeMap::new();
        for machine in &desk.view().machines {
            for container in machine.containers.iter().filter(|c| c.task.is_none()) {
                let image = container.image.split('@').next().unwrap_or_default().to_owned();
                let runs = container.status == ContainerStatusWord::Running;
                *found.entry((machine.name.clone(), image, runs)).or_default() += 1;
            }
        }
        found
    };
    let (old, new) = (all(before), all(after));
    for key in old.keys().chain(new.keys().filter(|key| !old.contains_key(*key))) {
        let (was, now) = (old.get(key).copied().unwrap_or(0), new.get(key).copied().unwrap_or(0));
        let (node, image, runs) = key;
        // a stopped one that is gone is no news; that it stopped is
        if was == now || !runs && now < was {
            continue;
        }
        let (node, image) = (value(node), value(image));
        let state = if *runs { "==" } else { "!=" };
        out.push(format!(
            "container[node == {node}, image == {image}, state {state} running] count == {now}"
        ));
    }
}

/// A line that holds once a command was typed: its noun and verb, where, and how it ended.
pub(crate) fn ran(entry: &Entry, shown: &Shown, desk: &Desk) -> Option<String> {
    let Action::Command { machine, .. } = &entry.action else { return None };
    // what stood in `$(…)` ended before
    let finished = shown.finished.last()?;
    let line = finished.canonical.clone().unwrap_or_else(|| finished.text());
    let words: Vec<&str> = line.split(' ').collect();
    let noun = words.get(1).is_some_and(|word| NOUNS.contains(word));
    let count = match *words.first()? {
        "docker" if noun => 3,
        "docker" => 2,
        _ => 1,
    };
    let command = words.get(..count.min(words.len()))?.join(" ");
    let more = if words.len() > count { " *" } else { "*" };
    let role = desk.view().machine(&finished.machine).and_then(|machine| machine.role);
    let place = match role {
        // where a task runs is another place in another lab
        _ if machine.starts_with('{') => "any",
        // a check asks for the role before the command, and these change it
        _ if matches!(words.get(2), Some(&("init" | "join" | "demote"))) => &finished.machine,
        Some(role) => role.as_str(),
        None => finished.machine.as_str(),
    };
    let failing = if finished.failed() { " failing" } else { "" };
    Some(format!("ran {} on {place}{failing}", quoted(&format!("{command}{more}"))))
}

/// Words of the client that stand before a verb.
pub(crate) const NOUNS: [&str; 12] = [
    "service",
    "node",
    "swarm",
    "stack",
    "network",
    "volume",
    "secret",
    "config",
    "container",
    "image",
    "system",
    "context",
];

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}
