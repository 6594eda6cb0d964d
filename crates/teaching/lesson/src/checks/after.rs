//! Judges an `after` line: a copy of the lab goes through a command or a reboot and comes to rest.

use crate::checks::condition::{After, Condition};
use crate::checks::during::{PROXY_US, typist};
use crate::checks::eval::CheckContext;
use crate::checks::trial::Tried;
use api::SECOND_US;
use lab::Fault;
use terminal::{Workbench, WorkbenchInput};

/// A machine stays off so long, which is enough for the swarm to move its tasks.
const OFF_US: u64 = 30 * SECOND_US;

/// The time that the swarm gets to come to rest. One whose tasks keep failing never does.
const REST_US: u64 = 40 * SECOND_US;

/// The time that the command gets. A script may build an image and wait for a rollback.
const COMMAND_US: u64 = 180 * SECOND_US;

/// The condition is looked at so often at most, with a pause after each look.
const LOOKS: u32 = 15;
const PAUSE_US: u64 = 2 * SECOND_US;

/// It must hold so many times in a row, since a task that keeps crashing answers in between.
const IN_A_ROW: u32 = 3;

/// Runs the trial of a line; none if it cannot begin.
pub(super) fn run(
    after: &After,
    conditions: &[Condition],
    scene: &CheckContext<'_>,
) -> Option<Tried> {
    let mut workbench = scene.world.workbench()?.clone();
    // The result must not depend on what the terminals and the swarm are in the middle of.
    workbench.input(WorkbenchInput::Tidy);
    workbench.advance(SECOND_US);
    wait(&mut workbench, REST_US, &|workbench| workbench.lab().swarm_quiet());
    let _earlier = workbench.take_lines();
    match after {
        After::Reboot(machine) => {
            let machine = workbench.view().machine(&scene.value(machine)?)?.name.clone();
            workbench.input(WorkbenchInput::Fault(Fault::PowerOff(machine.clone())));
            workbench.advance(OFF_US);
            workbench.input(WorkbenchInput::Fault(Fault::PowerOn(machine)));
        }
        After::Command(line, machine) => {
            let machine = match machine {
                Some(machine) => scene.value(machine)?,
                None => typist(&workbench)?,
            };
            workbench
                .input(WorkbenchInput::Line { machine: machine.clone(), line: scene.value(line)? });
            wait(&mut workbench, COMMAND_US, &|workbench| !workbench.busy(&machine));
            workbench.take_lines().first().filter(|line| line.exit == 0)?;
        }
    }
    workbench.advance(PROXY_US);
    wait(&mut workbench, REST_US, &|workbench| workbench.lab().swarm_quiet());
    let mut held = 0;
    for _ in 0..LOOKS {
        let then = CheckContext { world: &workbench, ..*scene };
        let holds = conditions.iter().any(|condition| then.judge(condition) == Some(true));
        held = if holds { held + 1 } else { 0 };
        if held == IN_A_ROW {
            return Some(Tried::Afterwards(true));
        }
        workbench.advance(PAUSE_US);
    }
    Some(Tried::Afterwards(false))
}

fn wait(workbench: &mut Workbench, most_us: u64, is_over: &dyn Fn(&Workbench) -> bool) {
    let since = workbench.now();
    while !is_over(workbench) && workbench.now().since_us(since) < most_us {
        workbench.advance(SECOND_US);
    }
}
