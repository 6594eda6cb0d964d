//! Finds the scheduler's draws that put tasks on their recorded nodes.

use crate::replay::history::Shown;
use api::{TaskId, TaskState};
use lab::{Decision as Trace, Note, TraceEvent};
use std::collections::BTreeMap;
use terminal::Workbench;

/// The groups of tasks that the scheduler placed during one event, in order.
pub(super) struct Pass(Vec<Group>);

/// Tasks of one service that were placed together.
#[derive(Default)]
struct Group {
    service: String,
    /// Each draw between equally good nodes: their host names, and the one that was chosen.
    ties: Vec<(Vec<String>, String)>,
    /// Each task with its host and its recorded host, in the order of the slots.
    assigned: Vec<(TaskId, String, Option<String>)>,
}

impl Pass {
    pub(super) fn read(workbench: &Workbench, from: u64, wishes: &BTreeMap<TaskId, Shown>) -> Self {
        let swarm = &workbench.view().swarm;
        let host = |id: &api::NodeId| {
            swarm
                .as_ref()
                .and_then(|s| s.node(*id))
                .and_then(|n| n.description.as_ref().map(|d| d.hostname.clone()))
                .unwrap_or_default()
        };
        let mut groups: Vec<Group> = Vec::new();
        for (_, line) in workbench.lab().trace().since(from) {
            let TraceEvent::Node(Note::Manager(trace)) = &line.what else { continue };
            let (Trace::Tie { name, .. } | Trace::Assigned { name, preassigned: false, .. }) =
                trace
            else {
                continue;
            };
            let service = name.service();
            if groups.last().is_none_or(|group| group.service != service) {
                groups.push(Group { service: service.to_owned(), ..Group::default() });
            }
            let Some(group) = groups.last_mut() else { continue };
            if let Trace::Tie { nodes, chosen, .. } = trace {
                group.ties.push((nodes.iter().map(&host).collect(), host(chosen)));
            }
            if let Trace::Assigned { task, node_name, .. } = trace {
                let wish = wishes.get(task).map(|shown| shown.node.clone());
                let wish = wish.filter(|node| !node.is_empty());
                group.assigned.push((*task, (**node_name).clone(), wish));
            }
        }
        Self(groups)
    }

    /// The draws that decide which tasks of the first group get a node; see [`Group::placed`].
    pub(super) fn placed(
        &self,
        workbench: &Workbench,
        wishes: &BTreeMap<TaskId, Shown>,
    ) -> Option<Vec<u64>> {
        self.0.first()?.placed(workbench, wishes)
    }

    /// Draws that bring the chosen nodes closer to the recorded ones; `None` if no draw can help.
    pub(super) fn better(&self) -> Option<Vec<u64>> {
        self.0
            .iter()
            .any(Group::is_elsewhere)
            .then(|| self.0.iter().flat_map(Group::better).collect())
    }

    /// Draws that give each task its recorded node among the chosen ones; `None` if each has it
    /// already.
    pub(super) fn slots(&self) -> Option<Vec<u64>> {
        let good = self.0.iter().flat_map(|group| &group.assigned).all(is_right);
        (!good).then(|| self.0.iter().flat_map(Group::slots).collect())
    }
}

/// Whether a task is on its recorded node, or has none.
fn is_right((_, node, wish): &(TaskId, String, Option<String>)) -> bool {
    wish.as_ref().is_none_or(|wish| wish == node)
}

impl Group {
    /// When there are too few places, the draws that give them to the tasks that did not wait in
    /// the recording.
    fn placed(&self, workbench: &Workbench, wishes: &BTreeMap<TaskId, Shown>) -> Option<Vec<u64>> {
        let swarm = workbench.view().swarm.as_ref()?;
        let (first, ..) = self.assigned.first()?;
        let first = swarm.tasks.iter().find(|task| task.id == *first)?;
        let is_placed = |id: TaskId| self.assigned.iter().any(|(task, ..)| *task == id);
        let mut group: Vec<_> = swarm
            .tasks
            .iter()
            .filter(|t| t.service_id == first.service_id && t.spec_version == first.spec_version)
            .filter(|t| is_placed(t.id) || t.node_id.is_none())
            .filter(|t| t.desired_state <= TaskState::Running)
            .map(|t| (t.slot, t.id, wishes.get(&t.id).is_some_and(|shown| shown.waits)))
            .collect();
        group.sort();
        let lucky = group.iter().filter(|(.., waits)| !waits).count();
        let right = group.iter().all(|(_, id, waits)| is_placed(*id) != *waits);
        if right || lucky != self.assigned.len() || lucky == group.len() {
            return None;
        }
        // Each place is drawn among the tasks that have none yet. Tasks that wait stay at the front
        // of that list.
        let mut draws = Vec::new();
        let mut before = 0;
        for (.., waits) in &group {
            if *waits {
                before += 1;
            } else {
                draws.push(before);
            }
        }
        Some(draws)
    }

    fn wanted(&self) -> Vec<String> {
        let mut wanted: Vec<String> =
            self.assigned.iter().filter_map(|(.., wish)| wish.clone()).collect();
        wanted.sort();
        wanted
    }

    /// Whether the group's nodes differ from the recorded ones, and draws had a part in choosing
    /// them.
    fn is_elsewhere(&self) -> bool {
        let wanted = self.wanted();
        let mut have: Vec<String> = self.assigned.iter().map(|(_, node, _)| node.clone()).collect();
        have.sort();
        !wanted.is_empty() && wanted != have && !self.ties.is_empty()
    }

    /// Draws that bring the group's nodes closer to the recorded ones.
    fn better(&self) -> Vec<u64> {
        let mut left = self.wanted();
        let mut draws = Vec::new();
        for (nodes, chosen) in &self.ties {
            // A node that gets several tasks must come first, because the next round begins with
            // it.
            let count = |n: &String| left.iter().filter(|l| *l == n).count();
            let most = nodes.iter().map(count).max().filter(|most| *most > 0);
            let at = most.and_then(|most| nodes.iter().position(|n| count(n) == most));
            let at = at.or_else(|| nodes.iter().position(|n| n == chosen)).unwrap_or(0);
            if let Some(node) = nodes.get(at)
                && let Some(k) = left.iter().position(|n| n == node)
            {
                left.remove(k);
            }
            draws.push(u64::try_from(at).unwrap_or(0));
        }
        draws
    }

    /// Draws that give each task its recorded node among the chosen ones.
    fn slots(&self) -> Vec<u64> {
        let mut places: Vec<String> =
            self.assigned.iter().map(|(_, node, _)| node.clone()).collect();
        places.sort();
        let mut draws = Vec::new();
        for (_, node, wish) in &self.assigned {
            if places.first() == places.last() {
                break;
            }
            let wish = wish.as_ref().unwrap_or(node);
            let at = places.iter().position(|n| n == wish).unwrap_or(0);
            places.remove(at);
            draws.push(u64::try_from(at).unwrap_or(0));
        }
        draws
    }
}
