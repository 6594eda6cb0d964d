//! Which volumes a lesson lets the map draw, so that the map never finds the data for the student.

use super::publish::mentions;
use super::{OpenLab, subjects};
use api::{ContainerId, ContainerStatusWord};
use lab::{ContainerView, Lab, Machine, VolumeContents, VolumeView};
use lesson::{Player, Show};
use support::Rc;
use terminal::Finished;
use wire::LessonShown;

/// The volumes of a lesson's setup that no service or Compose project uses, until the student
/// comes upon them.
#[derive(Clone, Default)]
pub(super) struct Undiscovered {
    /// It is absent until the first look, which follows the setup.
    volumes: Option<Rc<Vec<Hidden>>>,
}

#[derive(Clone)]
struct Hidden {
    machine: Machine,
    name: String,
    /// The standalone container that the setup left running on it. Then only its name is drawn.
    owner: Option<ContainerId>,
}

fn running_on<'a>(
    lab: &'a Lab,
    machine: Machine,
    name: &'a str,
) -> impl Iterator<Item = &'a ContainerView> {
    let view = lab.view().machines.get(machine.0 as usize).filter(|view| view.powered);
    view.into_iter().flat_map(|view| &view.containers).filter(move |container| {
        container.status == ContainerStatusWord::Running
            && lab.volume_mounts(machine, container.id).any(|mount| mount.name == name)
    })
}

fn left_by_setup(lab: &Lab) -> Vec<Hidden> {
    let mut all = Vec::new();
    for machine in lab.view().machines.iter().map(|view| view.machine) {
        for volume in lab.volumes(machine) {
            let user = running_on(lab, machine, &volume.name).next();
            // Compose labels its volumes.
            let is_ad_hoc = volume.labels.is_empty() && !api::is_anonymous_volume(&volume.name);
            if user.is_none_or(|user| user.task.is_none() && is_ad_hoc) {
                let owner = user.map(|user| user.id);
                all.push(Hidden { machine, name: volume.name.clone(), owner });
            }
        }
    }
    all
}

impl Hidden {
    fn is_discovered(&self, lab: &Lab, commands: &[Finished]) -> bool {
        commands.iter().any(|command| self.is_shown_by(lab, command))
            || running_on(lab, self.machine, &self.name).any(|user| Some(user.id) != self.owner)
    }

    fn is_shown_by(&self, lab: &Lab, command: &Finished) -> bool {
        // `docker volume` does not tell which container uses a volume.
        let omits_owner =
            self.owner.is_some() && command.words.get(1).is_some_and(|word| word == "volume");
        lab.view().machine(&command.machine).is_some_and(|own| own.machine == self.machine)
            && !omits_owner
            && mentions(&command.stdout, &self.name)
    }
}

impl Undiscovered {
    /// The end of the lesson discovers all.
    pub(super) fn follow(&mut self, lab: &Lab, player: &Player, commands: &[Finished]) {
        if player.step().is_none() {
            self.volumes = None;
            return;
        }
        let volumes = self.volumes.get_or_insert_with(|| Rc::new(left_by_setup(lab)));
        if volumes.iter().any(|volume| volume.is_discovered(lab, commands)) {
            Rc::make_mut(volumes).retain(|volume| !volume.is_discovered(lab, commands));
        }
    }

    fn get(&self, machine: Machine, name: &str) -> Option<&Hidden> {
        self.volumes.as_ref()?.iter().find(|own| own.machine == machine && own.name == name)
    }

    pub(super) fn has(&self, machine: Machine, name: &str) -> bool {
        self.get(machine, name).is_some()
    }
}

impl OpenLab {
    /// Takes out of a lab's volumes what the lesson keeps back. A free lab keeps nothing back.
    pub(super) fn withhold_volumes(
        &self,
        volumes: &mut Vec<VolumeView>,
        lesson: Option<&LessonShown>,
    ) {
        let Some(player) = self.player() else { return };
        let is_asked = lesson.is_some_and(|lesson| lesson.view.show.contains(&Show::Volumes));
        // Where a lesson asks for volumes, a hint may send the student to the map.
        let step = lesson.and_then(LessonShown::step);
        let hinted = step.filter(|step| is_asked && !step.hints.is_empty());
        let code = hinted.map(subjects::code_of).unwrap_or_default();
        let hides_causes = player.hides_causes();
        volumes.retain_mut(|volume| {
            let hidden = self.annals().undiscovered.get(volume.machine, &volume.name);
            let hidden = hidden.filter(|_| !code.iter().any(|text| mentions(text, &volume.name)));
            if hidden.is_some() {
                volume.containers.clear();
            }
            if hidden.is_some() || hides_causes {
                volume.contents = VolumeContents::Unknown;
            }
            hidden.is_none_or(|hidden| hidden.owner.is_some())
        });
        // Every database's image brings an unnamed volume, long before the course teaches them.
        let is_unnamed = |volume: &VolumeView| api::is_anonymous_volume(&volume.name);
        let has_data = |volume: &VolumeView| volume.contents == VolumeContents::Written;
        if !is_asked && !volumes.iter().any(|volume| is_unnamed(volume) && has_data(volume)) {
            volumes.retain(|volume| !is_unnamed(volume));
        }
    }
}
