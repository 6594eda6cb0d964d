//! The one reason for which a task is Pending now, among those that the nodes give.

use super::store::hostname;
use super::wording::{about, listed};
use crate::open_lab::refusals;
use api::{Node, Placement, Task};
use lab::{Lab, Refusal};
use locale::text;

pub(super) fn reason(lab: &Lab, task: &Task) -> Option<String> {
    let store = lab.view().swarm.as_ref()?;
    let placement = &task.spec.placement;
    // A node that the constraints exclude would refuse the task whatever its state is.
    let mut candidates = Vec::new();
    for (id, refusal) in lab.refusals(task) {
        let node = store.node(id).filter(|node| lab::node_matches(placement, node));
        candidates.extend(node.map(|node| (hostname(node), refusal)));
    }
    let Some((_, nearest)) = candidates.iter().min_by_key(|(_, refusal)| distance(refusal)) else {
        return unmet_constraints(placement, &store.nodes);
    };
    let mut nodes: Vec<String> = Vec::new();
    for (name, _) in candidates.iter().filter(|(_, refusal)| refusal == nearest) {
        nodes.insert(nodes.partition_point(|own| own.as_str() < *name), (*name).to_owned());
    }
    Some(if *nearest == Refusal::NotReady {
        about(text!("story.change.not-ready"), &nodes, &"")
    } else if let Some(state) = availability(nearest) {
        about(text!("story.change.unavailable"), &nodes, &state)
    } else {
        format!("{} ({})", refusals::words(nearest.clone()), listed(&nodes))
    })
}

/// The availability for which a node refuses tasks, as `docker node update` spells it.
fn availability(refusal: &Refusal) -> Option<&'static str> {
    let is_paused = *refusal == Refusal::Paused;
    (*refusal == Refusal::Drained).then_some("drain").or(is_paused.then_some("pause"))
}

/// How far a node is from taking the task. A Down node may have been gone for long.
fn distance(refusal: &Refusal) -> u8 {
    if *refusal == Refusal::NotReady { 2 } else { availability(refusal).is_some().into() }
}

/// Names a constraint that no node meets, or else all, if no node meets them together.
fn unmet_constraints(placement: &Placement, nodes: &[support::Rc<Node>]) -> Option<String> {
    let is_unmet = |constraints: &&[String]| {
        let placement = Placement { constraints: constraints.to_vec(), ..Placement::default() };
        !nodes.iter().any(|node| lab::node_matches(&placement, node))
    };
    let all = &placement.constraints[..];
    let unmet = all.chunks(1).chain([all]).find(is_unmet)?;
    Some(about(text!("story.change.constraint"), unmet, &""))
}
