//! Other right ways to type a solution. Each of them should pass.

use super::line::{Simple, docker_words, rewritten};
use super::{Ground, command, failures, is_of_cluster, with_commands};
use api::NodeRole;
use docker::{GivenFlag, LineParts};
use lesson::checks::condition::{Condition, Kind};
use lesson::checks::facts::facts;
use lesson::format::diagnostic::Findings;
use lesson::script::transcript::{Action, Entry};
use locale::say;
use terminal::Workbench;

/// Other words for a command, in the lab as it is before that command.
type Rule = fn(&Simple, &Workbench) -> Option<Vec<String>>;

/// Each rule, with the word by which an `exact` line switches it off.
const RULES: [(&str, Rule); 6] = [
    ("flags", long_flags),
    ("flags", short_flags),
    ("scale", scale_or_update),
    ("names", ids_for_names),
    ("curl", wget_for_curl),
    ("case", other_case),
];

/// The first words of SQL's statements.
const SQL: [&str; 6] = ["select", "insert", "create", "alter", "update", "delete"];

impl Ground<'_> {
    pub(super) fn respell(&self, found: &mut Findings) {
        let step = self.step;
        // A check of the state alone cannot tell how that state was made.
        if !step.check.lines.iter().flat_map(|line| &line.conditions).any(Condition::stays_met) {
            return;
        }
        let solution = self.solution();
        for (word, way) in self.spellings() {
            let mut pairs = way.iter().zip(&solution);
            let Some((other, _)) = pairs.find(|(other, own)| other != own) else { continue };
            let run = self.play(way.clone(), step.patience_ms());
            let open = run.player.open_lines().first().and_then(|at| step.check.lines.get(*at));
            // A way whose commands end otherwise is not the same way.
            let is_refused = run.passed.is_none() && failures(&run) == failures(&self.solved.run);
            if let Some((line, (machine, text))) = open.filter(|_| is_refused).zip(command(other)) {
                let command = text.lines().next().unwrap_or(text);
                let message = say!("proof.spelling", step = step.check.id, command, machine);
                found.warn(line.place, "W221", message, say!("proof.spelling.help", word));
            }
        }
    }

    /// The ways that differ from the solution and that the step allows, each with its rule's word.
    pub(in crate::validation) fn spellings(&self) -> Vec<(&'static str, Vec<Entry>)> {
        let solution = self.solution();
        let by_rule = RULES.iter().map(|(word, rule)| (*word, self.respelt(&solution, *rule)));
        let mut ways = Vec::from_iter(by_rule.chain([("manager", self.on_other_manager())]));
        let exact = &self.step.check.exact;
        ways.retain(|(word, way)| *way != solution && !exact.iter().any(|own| own == word));
        ways
    }

    fn respelt(&self, solution: &[Entry], rule: Rule) -> Vec<Entry> {
        with_commands(solution, &|at, line| {
            let before = self.solved.before(at);
            let filled = before.player().fill(line, before.workbench());
            let other = rewritten(&filled, &|simple| rule(simple, before.workbench()));
            if other == filled { line.to_owned() } else { other }
        })
    }

    /// The solution with its commands for the whole swarm typed on another manager.
    fn on_other_manager(&self) -> Vec<Entry> {
        let mut way = self.solution();
        for (at, entry) in way.iter_mut().enumerate() {
            let Action::Command { machine, text } = &mut entry.action else { continue };
            let before = self.solved.before(at);
            let own = before.player().fill(machine, before.workbench());
            let mut managers = before.workbench().view().machines.iter().filter(|machine| {
                machine.role == Some(NodeRole::Manager) && machine.powered && machine.link.plugged
            });
            let is_sound = managers.clone().any(|manager| manager.name == own);
            let other =
                managers.rfind(|manager| manager.name != own && !text.contains(&manager.name));
            if let Some(other) = other.filter(|_| is_sound && is_of_cluster(text)) {
                machine.clone_from(&other.name);
            }
        }
        way
    }
}

fn long_flags(simple: &Simple, _: &Workbench) -> Option<Vec<String>> {
    let mut parts = docker::parts(&simple.words).filter(|parts| !parts.flags.is_empty())?;
    parts.flags.iter_mut().for_each(|flag| flag.was_short = false);
    Some(docker_words(&parts))
}

/// The flags also change their order, unless one is given twice.
fn short_flags(simple: &Simple, _: &Workbench) -> Option<Vec<String>> {
    let mut parts = docker::parts(&simple.words).filter(|parts| !parts.flags.is_empty())?;
    parts.flags.iter_mut().for_each(|flag| flag.was_short = flag.short.is_some());
    parts.flags.sort_by_key(|flag| std::cmp::Reverse(flag.long));
    Some(docker_words(&parts))
}

fn scale_or_update(simple: &Simple, _: &Workbench) -> Option<Vec<String>> {
    let LineParts { command, mut flags, args } = docker::parts(&simple.words)?;
    let [argument] = args.as_slice() else { return None };
    let parts = if command == "service scale" {
        let (service, count) = argument.split_once('=')?;
        flags.push(GivenFlag {
            long: "replicas",
            short: None,
            was_short: false,
            value: Some(count.into()),
        });
        LineParts { command: "service update", flags, args: vec![service.to_owned()] }
    } else {
        let at = flags.iter().position(|flag| flag.long == "replicas")?;
        let count = flags.remove(at).value?;
        if command != "service update" || flags.iter().any(|flag| flag.long != "detach") {
            return None;
        }
        LineParts { command: "service scale", flags, args: vec![format!("{argument}={count}")] }
    };
    Some(docker_words(&parts))
}

fn ids_for_names(simple: &Simple, workbench: &Workbench) -> Option<Vec<String>> {
    let mut parts = docker::parts(&simple.words)?;
    let kind = match parts.command.split(' ').next()? {
        "service" => Kind::Service,
        "node" => Kind::Node,
        "secret" => Kind::Secret,
        "config" => Kind::Config,
        "network" => Kind::Network,
        "stack" | "volume" | "image" | "swarm" => return None,
        _ => Kind::Container,
    };
    let (objects, names) = (facts(kind, workbench)?, docker::references(&simple.words));
    let mut has_changed = false;
    for argument in parts.args.iter_mut().take(names.len()) {
        let name = argument.split('=').next()?;
        let mut named = objects.iter().filter(|object| object.name == name);
        if let (Some(object), None) = (named.next(), named.next()) {
            *argument = argument.replacen(name, object.id.get(..12)?, 1);
            has_changed = true;
        }
    }
    has_changed.then(|| docker_words(&parts))
}

fn wget_for_curl(simple: &Simple, _: &Workbench) -> Option<Vec<String>> {
    let mut words = ["wget", "-t", "1", "-O-"].map(str::to_owned).to_vec();
    for word in simple.words.iter().skip(1) {
        match word.as_str() {
            "-s" | "-sS" => {}
            "-m" => words.push("-T".into()),
            _ if word.starts_with('-') => return None,
            _ => words.push(word.clone()),
        }
    }
    (simple.program() == "curl").then_some(words)
}

/// Redis and SQL take their commands in either case, and so does DNS a machine's name.
fn other_case(simple: &Simple, workbench: &Workbench) -> Option<Vec<String>> {
    let mut words = simple.words.clone();
    let client = words.iter().position(|word| word == "redis-cli");
    if let Some(mut at) = client.map(|client| client + 1) {
        while words.get(at)?.starts_with('-') {
            at += 2;
        }
        words[at] = swapped_case(&words[at]);
    }
    let is_sql = words.iter().any(|word| word == "psql" || word == "mysql");
    for word in &mut words {
        let first = word.trim_start_matches(['"', '\'']).split([' ', ':', '/']).next()?.to_owned();
        let is_host = simple.program() == "curl" && workbench.view().machine(&first).is_some();
        if is_host || is_sql && SQL.contains(&first.to_lowercase().as_str()) {
            *word = word.replacen(&first, &swapped_case(&first), 1);
        }
    }
    (words != simple.words).then_some(words)
}

fn swapped_case(word: &str) -> String {
    if word.contains(char::is_lowercase) { word.to_uppercase() } else { word.to_lowercase() }
}
