//! Names the machine whose absence keeps a line about replicas or tasks from holding.
//!
//! The manager goes on counting the tasks of such a machine as running, so `4/3` explains nothing.

use crate::checks::columns::FRACTIONS;
use crate::checks::condition::{Condition, Kind, Line, Object, Select};
use crate::checks::eval::CheckContext;
use crate::checks::facts::hostname;
use api::{Task, TaskState};
use lab::{SwarmView, View};
use locale::{Language, say};
use std::collections::BTreeSet;

/// Why a machine no longer reports on its tasks.
#[derive(Clone, Copy)]
enum Absence {
    Off,
    Cut,
    Stopped,
    Left,
}

impl Absence {
    fn of(node: &api::Node, view: &View) -> Option<Self> {
        let own = view.machines.iter().find(|machine| machine.node_id == Some(node.id));
        let machine =
            own.or_else(|| view.machines.iter().find(|own| own.name == hostname(node)))?;
        let signs = [
            (!machine.powered, Self::Off),
            (!machine.link.plugged, Self::Cut),
            (!machine.daemon, Self::Stopped),
            (own.is_none() && machine.swarm != api::LocalNodeState::Locked, Self::Left),
        ];
        signs.into_iter().find_map(|(is_so, absence)| is_so.then_some(absence))
    }

    fn told(self, machine: &str, service: &str, language: Language) -> String {
        match self {
            Self::Off => say!(language => "coach.absent.off", machine, service),
            Self::Cut => say!(language => "coach.absent.cut", machine, service),
            Self::Stopped => say!(language => "coach.absent.stopped", machine, service),
            Self::Left => say!(language => "coach.absent.left", machine, service),
        }
    }
}

/// A fact for each absent machine whose tasks an unmet line counts or misses.
pub(super) fn machines(line: &Line, scene: &CheckContext<'_>) -> BTreeSet<String> {
    let mut facts = BTreeSet::new();
    let view = scene.world.view();
    let Some(swarm) = view.swarm.as_deref().filter(|_| !line.mode.never) else { return facts };
    for node in &swarm.nodes {
        let Some(absence) = Absence::of(node, view) else { continue };
        let stranded = swarm.tasks.iter().filter(|task| {
            task.node_id == Some(node.id) && task.status.state == TaskState::Running
        });
        let mut services = BTreeSet::new();
        for task in stranded.filter(|task| services.insert(task.service_id)) {
            if line.conditions.iter().any(|condition| is_upset_by(condition, task, swarm, scene)) {
                facts.insert(absence.told(
                    hostname(node),
                    &task.service_annotations.name,
                    scene.language,
                ));
            }
        }
    }
    facts
}

fn is_upset_by(
    condition: &Condition,
    task: &Task,
    swarm: &SwarmView,
    scene: &CheckContext<'_>,
) -> bool {
    let Some((object, service)) = condition.object().zip(task.service_id) else { return false };
    let has = |object: &Object, id: String| {
        scene.select(object).is_some_and(|all| all.iter().any(|fact| fact.id == id))
    };
    if object.kind == Kind::Service && condition.columns().any(|column| FRACTIONS.contains(&column))
    {
        let is_uneven = swarm
            .services
            .iter()
            .any(|own| own.service.id == service && own.running != own.desired);
        return is_uneven && has(&without(object, &FRACTIONS), service.to_string());
    }
    // The task would be one of those asked for, if the manager had not given it up.
    object.kind == Kind::Task
        && has(&without(object, &["desired", "desired-state"]), task.id.to_string())
}

/// The same objects, whatever they have in these columns.
fn without(object: &Object, columns: &[&str]) -> Object {
    let mut wider = object.clone();
    if let Select::Where(conditions) = &mut wider.select {
        conditions.retain(|(column, ..)| !columns.contains(&column.as_str()));
    }
    wider
}
