//! Collects the tasks that a recording shows: the node of each, whether it waited for one, and
//! roughly when it was made. Most come from tables of tasks. Names of containers and prefixes of
//! log lines place the tasks that no table shows.

use crate::replay::recording::{Recording, Step};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A task as the recording shows it.
#[derive(Clone, Debug)]
pub(crate) struct Shown {
    service: String,
    slot: String,
    /// Its image without the digest; empty if no table showed it.
    pub(crate) image: String,
    /// Its node; empty if no output showed one.
    pub(crate) node: String,
    /// Whether it was first shown without a node, with the error "no suitable node".
    pub(crate) waits: bool,
    /// The time of its earliest recorded state, in ms since the scenario's start.
    pub(crate) made: i64,
    /// The first twelve characters of its id.
    pub(crate) id: String,
    /// Its state in the row that showed it, such as `Starting`.
    pub(crate) state: String,
    /// The last time at which a table showed it with the desired state Running or Ready, in ms.
    wanted_until: i64,
}

/// The lab may replace a task this much earlier than the recorded swarm did.
const EARLY_MS: i64 = 2_000;

/// A service and the number of a slot.
type Slot = (String, String);

impl Shown {
    fn is_of(&self, image: &str) -> bool {
        self.image.is_empty() || self.image == bare(image)
    }
}

/// All recorded tasks, and which of them have been matched with tasks of the lab.
#[derive(Clone)]
pub(crate) struct History {
    tasks: Vec<Shown>,
    /// The indexes of each slot's unmatched tasks, oldest first.
    queues: BTreeMap<Slot, VecDeque<usize>>,
    /// The index of each slot's last matched task.
    met: BTreeMap<Slot, usize>,
    /// The generated names of services, in the order of their first appearance.
    generated: VecDeque<String>,
    /// Names of all services.
    known: BTreeSet<String>,
    /// The recorded name for each name that the lab generated.
    names: BTreeMap<String, String>,
}

impl History {
    /// Collects the tasks of a whole recording.
    #[must_use]
    pub(crate) fn new(recording: &Recording) -> Self {
        let mut history = Self {
            tasks: Vec::new(),
            queues: BTreeMap::new(),
            met: BTreeMap::new(),
            generated: VecDeque::new(),
            known: BTreeSet::new(),
            names: BTreeMap::new(),
        };
        let mut seen: BTreeMap<String, usize> = BTreeMap::new();
        let mut steps: Vec<&Step> = recording.commands().into_iter().map(|(_, s)| s).collect();
        steps.sort_by_key(|s| s.t);
        for step in steps {
            let now = i64::try_from(step.t + step.ms).unwrap_or(i64::MAX);
            let rows = tasks(&step.screen, now).into_iter().rev();
            // A terminal wraps long lines; the run without one keeps them whole.
            let whole = step.stdout.as_ref().unwrap_or(&step.screen);
            for task in rows.chain(containers(whole, &step.node, now)) {
                let named = step.cmd.contains(&task.service);
                if history.known.insert(task.service.clone())
                    && !named
                    && is_generated(&task.service)
                {
                    history.generated.push_back(task.service.clone());
                }
                if let Some(known) = seen.get(&task.id).and_then(|at| history.tasks.get_mut(*at)) {
                    // A container is older than its task's state, and only some hosts list theirs.
                    if known.state.is_empty() || !task.state.is_empty() {
                        known.made = known.made.min(task.made);
                    }
                    known.wanted_until = known.wanted_until.max(task.wanted_until);
                    if known.node.is_empty() {
                        known.node = task.node;
                    }
                    if known.image.is_empty() {
                        known.image = task.image;
                    }
                    continue;
                }
                let at = history.tasks.len();
                seen.insert(task.id.clone(), at);
                let slot = (task.service.clone(), task.slot.clone());
                history.queues.entry(slot).or_default().push_back(at);
                history.tasks.push(task);
            }
        }
        // Tables list slot 0 of a job by node, not by age.
        for (_, queue) in history.queues.iter_mut().filter(|((_, slot), _)| slot == "0") {
            queue.make_contiguous().sort_by_key(|at| history.tasks.get(*at).map(|task| task.made));
        }
        history
    }

    /// Returns the slot's last matched task if the recording still wants it after `now`. That task
    /// was matched too early, in place of one that no table shows.
    fn met_early(&self, slot: &Slot, image: &str, now: i64) -> Option<&Shown> {
        let task = self.tasks.get(*self.met.get(slot)?)?;
        (task.is_of(image) && task.wanted_until > now + EARLY_MS).then_some(task)
    }

    /// Takes a slot's next recorded task with this image, and drops the unmatched tasks before it.
    pub(crate) fn take(
        &mut self,
        service: &str,
        slot: u64,
        image: &str,
        now: i64,
    ) -> Option<Shown> {
        let key = (self.recorded_name(service), slot.to_string());
        if let Some(task) = self.met_early(&key, image, now) {
            return Some(task.clone());
        }
        let queue = self.queues.get_mut(&key)?;
        let tasks = &self.tasks;
        let like = |at: &usize| tasks.get(*at).is_some_and(|t| t.is_of(image));
        let at = queue.iter().position(like)?;
        queue.drain(..at);
        let at = queue.pop_front()?;
        self.met.insert(key, at);
        self.tasks.get(at).cloned()
    }

    /// The time at which a slot's next recorded task with this image was made.
    pub(crate) fn made(&mut self, service: &str, slot: u64, image: &str) -> Option<i64> {
        let key = (self.recorded_name(service), slot.to_string());
        let queue = self.queues.get(&key)?;
        let tasks = queue.iter().filter_map(|at| self.tasks.get(*at));
        tasks.filter(|task| task.is_of(image)).map(|task| task.made).next()
    }

    fn recorded_name(&mut self, name: &str) -> String {
        if self.known.contains(name) || !is_generated(name) {
            return name.to_owned();
        }
        if let Some(found) = self.names.get(name) {
            return found.clone();
        }
        let found = self.generated.pop_front().unwrap_or_else(|| name.to_owned());
        self.names.insert(name.to_owned(), found.clone());
        found
    }
}

/// The slot in a task's name. A task without a slot has its node's id there, and counts as slot 0.
fn slot_of(word: &str) -> String {
    if word.len() == 25 { "0" } else { word }.to_owned()
}

/// An image without its digest.
fn bare(image: &str) -> &str {
    image.split('@').next().unwrap_or(image)
}

/// Reads the tasks of the tables on a screen.
pub(crate) fn tasks(screen: &str, now: i64) -> Vec<Shown> {
    const HEADS: [&str; 7] =
        ["NAME", "IMAGE", "NODE", "DESIRED STATE", "CURRENT STATE", "ERROR", "PORTS"];
    let mut out: Vec<Shown> = Vec::new();
    let mut columns: Option<[usize; 7]> = None;
    for line in screen.lines() {
        if line.starts_with("ID ") && line.contains("DESIRED STATE") {
            let starts = HEADS.map(|word| line.find(word));
            let whole = starts.iter().all(Option::is_some);
            columns = whole.then(|| starts.map(Option::unwrap_or_default));
            continue;
        }
        let Some([name, image, node, desired, current, error, ports]) = columns else { continue };
        // The columns are byte offsets, and an ellipsis takes three bytes.
        let end = line.len().min(ports + 2 * line.matches('…').count());
        let cell = |from: usize, to: usize| line.get(from..to.min(line.len())).map(str::trim);
        let (Some(id), Some(title), Some(kind), Some(host), Some(state)) = (
            cell(0, name),
            cell(name, image),
            cell(image, node),
            cell(node, desired),
            cell(current, error),
        ) else {
            columns = None;
            continue;
        };
        if title.starts_with("\\_")
            && state.starts_with("Running")
            && let Some(newer) = out.last_mut()
        {
            // Of two tasks with the same age, the one whose predecessor still runs was made later.
            newer.made += 1;
        }
        let title = title.trim_start_matches("\\_ ");
        let Some((service, slot)) = title.rsplit_once('.') else { continue };
        let wanted = matches!(cell(desired, current), Some("Running" | "Ready"));
        let why = line.get(error.min(line.len())..end).unwrap_or_default();
        let shown = Shown {
            service: service.to_owned(),
            slot: slot_of(slot),
            image: bare(kind).to_owned(),
            node: host.to_owned(),
            waits: host.is_empty() && why.contains("no suitable node"),
            made: now - age_ms(state),
            wanted_until: if wanted { now } else { 0 },
            id: id.get(..12).unwrap_or(id).to_owned(),
            state: state.split(' ').next().unwrap_or_default().to_owned(),
        };
        out.push(shown);
    }
    out
}

/// Reads tasks from the names of their containers. `web.1.ID` runs on the machine that printed it,
/// and `web.1.ID@NODE` on the machine that it names.
fn containers(screen: &str, node: &str, now: i64) -> Vec<Shown> {
    let of_name = |c: char| c.is_ascii_alphanumeric() || "_.-@".contains(c);
    let mut out = Vec::new();
    for line in screen.lines() {
        for word in line.split(|c| !of_name(c)) {
            let (word, host) = word.split_once('@').unwrap_or((word, node));
            let Some((title, id)) = word.rsplit_once('.') else { continue };
            let Some((service, slot)) = title.rsplit_once('.') else { continue };
            let is_id = matches!(id.len(), 12 | 25)
                && id.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit())
                && id.bytes().any(|b| b.is_ascii_lowercase())
                && slot_of(slot).parse::<u32>().is_ok();
            if !is_id || service.is_empty() || host.is_empty() {
                continue;
            }
            let shown = Shown {
                service: service.to_owned(),
                slot: slot_of(slot),
                image: String::new(),
                node: host.to_owned(),
                waits: false,
                made: now - age_ms(line),
                wanted_until: 0,
                id: id.get(..12).unwrap_or(id).to_owned(),
                state: String::new(),
            };
            out.push(shown);
        }
    }
    out
}

/// The age in a text, in ms: 34,000 for `Running 34 seconds ago`.
fn age_ms(state: &str) -> i64 {
    let words: Vec<&str> = state.split_whitespace().collect();
    let pairs = words.windows(2).filter_map(|pair| match pair {
        [number, unit] => Some((number, unit)),
        _ => None,
    });
    for (number, unit) in pairs {
        let scale = match unit.trim_end_matches('s') {
            "second" => 1_000,
            "minute" => 60_000,
            "hour" => 3_600_000,
            _ => continue,
        };
        return match *number {
            "a" | "an" => scale,
            number => number.parse::<i64>().unwrap_or(0).saturating_mul(scale),
        };
    }
    0
}

fn is_generated(name: &str) -> bool {
    name.split_once('_').is_some_and(|(a, b)| {
        !b.is_empty() && a.len() > 1 && name.bytes().all(|c| c.is_ascii_lowercase() || c == b'_')
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_containers_tell_where_tasks_run() {
        let screen = "\
8f3b  nginx  Up 4 seconds  web.3.mzvdk3p0jjjvxbqs4r1b9i5q7
flask.2.95wyav1der8r@manager1    |  * Running on http://127.0.0.1:5000 and 10.0.0.123456789012
";
        let found = containers(screen, "worker1", 9_000);
        let told: Vec<_> = found.iter().map(|t| (&*t.id, &*t.slot, &*t.node)).collect();
        assert_eq!(told, [("mzvdk3p0jjjv", "3", "worker1"), ("95wyav1der8r", "2", "manager1")]);
        assert_eq!(found[0].made, 5_000);
    }

    #[test]
    fn rows_of_a_table_are_tasks() {
        let screen = "\
ID     NAME      IMAGE   NODE DESIRED STATE CURRENT STATE              ERROR               PORTS
aaaaaa web.1     nginx:1 w1   Running       Running about a minute ago
bbbbbb  \\_ web.1 nginx:0 w2   Shutdown      Shutdown 7 seconds ago
cccccc web.2     nginx:1      Running       Pending 3 seconds ago      \"no suitable node…\"
";
        let found = tasks(screen, 100_000);
        assert_eq!(found.len(), 3);
        assert_eq!(found[0].made, 40_000);
        assert_eq!((found[1].slot.as_str(), found[1].image.as_str()), ("1", "nginx:0"));
        assert_eq!(found[1].made, 93_000);
        assert!(found[2].waits && !found[0].waits);
    }
}
