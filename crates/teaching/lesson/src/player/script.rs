//! Scripts for a lesson: the one that prepares its workbench, and those that a player fills in.

use crate::script::{Next, Script};

use crate::player::Player;
use crate::script::setup::{self, tokens};
use crate::{Lesson, Position};
use lab::LabConfig;
use terminal::{Workbench, WorkbenchInput};

impl Script {
    /// The preparation of a lesson's machines: its files, its swarm, its `setup`.
    #[must_use]
    pub fn setup(lesson: &Lesson) -> Self {
        setup::script(&lesson.cluster, &lesson.setup.entries)
    }

    /// The next thing to do. `player` fills references in; a setup has none.
    pub fn next(&mut self, workbench: &Workbench, player: Option<&Player>) -> Next {
        self.next_filled(workbench, &|text| match player {
            Some(player) => player.fill(text, workbench),
            None => tokens(text, workbench),
        })
    }
}

/// The lab a lesson starts from; `seed` is for lessons whose own is `livre`.
#[must_use]
pub fn lab_config(lesson: &Lesson, seed: u64) -> LabConfig {
    let names = lesson.cluster.machines.iter().map(String::as_str);
    let config = LabConfig::with_names(lesson.seed.unwrap_or(seed), names);
    let config = if lesson.cluster.are_servers { config.with_one_address() } else { config };
    LabConfig { offers_stand_ins: lesson.steps.is_empty(), release: lesson.release, ..config }
}

/// A lesson's workbench, ready for its first step: machines, files, swarm, `setup`; terminals
/// clean.
#[must_use]
pub fn ready_workbench(lesson: &Lesson, seed: u64) -> Workbench {
    prepare(lesson, seed).0
}

/// The same, and where the `setup` was broken off, if it does not end.
#[must_use]
pub fn prepare(lesson: &Lesson, seed: u64) -> (Workbench, Option<Position>) {
    prepare_for(lesson, lab_config(lesson, seed))
}

/// The same in a lab that is set up otherwise.
pub(crate) fn prepare_for(lesson: &Lesson, config: LabConfig) -> (Workbench, Option<Position>) {
    prepare_watching(lesson, config, &mut |_, _| {})
}

/// The same, with a look at the workbench after each input and event.
pub fn prepare_watching(
    lesson: &Lesson,
    config: LabConfig,
    look: &mut dyn FnMut(&mut Workbench, &Script),
) -> (Workbench, Option<Position>) {
    let mut workbench = Workbench::new(config);
    for (machine, path, content) in &lesson.files {
        workbench.input(WorkbenchInput::PutFile {
            machine: machine.clone(),
            path: path.clone(),
            content: content.clone().into_bytes(),
        });
    }
    let endless = setup::play(Script::setup(lesson), &mut workbench, look);
    (workbench, endless)
}
