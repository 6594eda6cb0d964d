//! Finds the tasks that have started on a new volume, while an older one stayed behind.

use super::journal::{Event, Journal, OldVolume, shares_slot};
use crate::open_lab::volumes::Undiscovered;
use api::{MountPoint, Task, Timestamp};
use lab::{Lab, Machine, SwarmView, VolumeContents};

fn machine_of(lab: &Lab, task: &Task) -> Option<Machine> {
    Some(lab.view().machine_of(task.node_id?)?.machine)
}

fn mounts_of<'a>(lab: &'a Lab, task: &Task) -> Vec<(Machine, &'a MountPoint)> {
    let (Some(machine), Some(container)) = (machine_of(lab, task), &task.status.container) else {
        return Vec::new();
    };
    lab.volume_mounts(machine, container.id).map(|mount| (machine, mount)).collect()
}

fn created_at(lab: &Lab, machine: Machine, name: &str) -> Option<Timestamp> {
    lab.volumes(machine).find(|volume| volume.name == name).map(|volume| volume.created)
}

/// A volume that was made for the task was new, whatever the task has written since.
fn was_new(lab: &Lab, task: &Task, machine: Machine, name: &str) -> bool {
    match lab.volume_contents(machine, name) {
        None | Some(VolumeContents::Shared(_)) => false,
        Some(VolumeContents::New) => true,
        Some(VolumeContents::Written | VolumeContents::Unknown) => {
            created_at(lab, machine, name).is_some_and(|at| at >= task.meta.created_at)
        }
    }
}

/// The older volumes with the name of a new one, and those that the slot had in its place.
fn old_volumes(
    lab: &Lab,
    store: &SwarmView,
    task: &Task,
    (home, new): (Machine, &MountPoint),
) -> Vec<OldVolume> {
    let mut all = Vec::new();
    let mut add = |machine, name: &str, is_predecessor| {
        let has_data = match lab.volume_contents(machine, name) {
            Some(VolumeContents::Written) => true,
            // Many images declare a volume that nobody needs, and each update leaves one behind.
            Some(VolumeContents::Unknown) if is_predecessor && !api::is_anonymous_volume(name) => {
                false
            }
            Some(VolumeContents::Unknown | VolumeContents::New | VolumeContents::Shared(_))
            | None => return,
        };
        let is_older = created_at(lab, machine, name).is_some_and(|at| at < task.meta.created_at);
        if is_older && (machine, name) != (home, new.name.as_str()) {
            all.push(OldVolume { machine, name: name.to_owned(), has_data });
        }
    };
    for view in &lab.view().machines {
        add(view.machine, &new.name, false);
    }
    for earlier in store.tasks.iter().filter(|own| own.id != task.id && shares_slot(own, task)) {
        for (machine, mount) in mounts_of(lab, earlier) {
            if mount.destination == new.destination {
                add(machine, &mount.name, true);
            }
        }
    }
    all
}

/// Notes a task that has begun to serve, if it has left a volume behind.
pub(super) fn note_start(
    journal: &mut Journal,
    lab: &Lab,
    store: &SwarmView,
    task: &Task,
    undiscovered: &Undiscovered,
) {
    let service = &task.service_annotations.name;
    // Each task of a global service is meant to have a volume of its own.
    if task.slot == 0 {
        return;
    }
    for (machine, mount) in mounts_of(lab, task) {
        if !was_new(lab, task, machine, &mount.name) {
            continue;
        }
        let mut old = old_volumes(lab, store, task, (machine, mount));
        old.retain(|own| !undiscovered.has(own.machine, &own.name));
        if !old.is_empty() && !journal.has_loop(service) {
            let change = journal.add(Event::NewVolume(machine), service);
            change.old_volumes.retain(|own| !old.contains(own));
            change.old_volumes.extend(old);
        }
    }
}
