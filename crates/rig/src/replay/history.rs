//! The tasks that a recording shows, read ahead: where each went, whether it had to wait for a
//! node, and about when it was made. Tables of tasks tell most; the names of containers and the
//! beginnings of log lines tell where a task ran that no table shows.

use crate::replay::recording::{Recording, Step};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A task as the recording shows it.
#[derive(Clone, Debug)]
pub(crate) struct Shown {
    service: String,
    slot: String,
    /// Without a digest; empty: never shown.
    pub(crate) image: String,
    /// Empty: never shown with one.
    pub(crate) node: String,
    /// It was first seen waiting, with the reason why no node takes it.
    pub(crate) waits: bool,
    /// Milliseconds since the scenario's start when its first state was reached that is known of.
    pub(crate) made: i64,
    /// The first twelve characters of its id.
    pub(crate) id: String,
    /// Its state in the row that showed it, such as `Starting`.
    pub(crate) state: String,
    /// Until then it was shown as the task that its slot wants, ms.
    wanted_until: i64,
}

/// The lab may replace a task so much earlier than the recording did, ms.
const EARLY_MS: i64 = 2_000;

/// A service and the number of a slot.
type Slot = (String, String);

impl Shown {
    fn is_of(&self, image: &str) -> bool {
        self.image.is_empty() || self.image == bare(image)
    }
}

/// All tasks shown.
#[derive(Clone)]
pub(crate) struct History {
    tasks: Vec<Shown>,
    /// Those not yet met, by slot, oldest first.
    queues: BTreeMap<Slot, VecDeque<usize>>,
    /// The one that was met last, by slot.
    met: BTreeMap<Slot, usize>,
    /// Names of services that no command gave, in order.
    generated: VecDeque<String>,
    /// Names of all services.
    known: BTreeSet<String>,
    /// What stands for which simulated generated name.
    names: BTreeMap<String, String>,
}

impl History {
    /// Reads ahead.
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
            // a long line is broken on a terminal, and whole in the run without one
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

    /// The task that was met last, if its slot still wants it later. It was met too early, in the
    /// place of a task that no table shows.
    fn met_early(&self, slot: &Slot, image: &str, now: i64) -> Option<&Shown> {
        let task = self.tasks.get(*self.met.get(slot)?)?;
        (task.is_of(image) && task.wanted_until > now + EARLY_MS).then_some(task)
    }

    /// The next recorded task of a slot with this image; it and those before it are met now.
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

    /// When the next recorded task of a slot with this image was made.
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

/// Slot 0 of a job is named after its node.
fn slot_of(word: &str) -> String {
    if word.len() == 25 { "0" } else { word }.to_owned()
}

/// An image without its digest.
fn bare(image: &str) -> &str {
    image.split('@').next().unwrap_or(image)
}

/// Rows of tables of tasks.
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
        // an ellipsis is three bytes long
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
            // Of two tasks of one age, the one whose predecessor still runs came later.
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

/// Names of tasks' containers, `web.1.ID`, which stand where they run, or `web.1.ID@NODE`.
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

/// `Running 34 seconds ago` → 34,000.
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
