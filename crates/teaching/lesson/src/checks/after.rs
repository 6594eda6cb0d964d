//! Judges an `after` line: a copy of the lab goes through a command or a reboot and comes to rest.

use crate::checks::claim::{After, Claim};
use crate::checks::during::{PROXY_US, typist};
use crate::checks::eval::Scene;
use crate::checks::trial::Tried;
use api::SECOND_US;
use lab::Fault;
use terminal::{Desk, DeskInput};

/// A machine stays off so long, which is enough for the swarm to move its tasks.
const OFF_US: u64 = 30 * SECOND_US;

/// The time that the swarm gets to come to rest. One whose tasks keep failing never does.
const REST_US: u64 = 40 * SECOND_US;

/// The time that the command gets. A script may build an image and wait for a rollback.
const COMMAND_US: u64 = 180 * SECOND_US;

/// The claim is looked at so often at most, with a pause after each look.
const LOOKS: u32 = 15;
const PAUSE_US: u64 = 2 * SECOND_US;

/// It must hold so many times in a row, since a task that keeps crashing answers in between.
const IN_A_ROW: u32 = 3;

/// Runs the trial of a line; none if it cannot begin.
pub(super) fn run(after: &After, claims: &[Claim], scene: &Scene<'_>) -> Option<Tried> {
    let mut desk = scene.world.desk()?.clone();
    // The result must not depend on what the terminals and the swarm are in the middle of.
    desk.input(DeskInput::Tidy);
    desk.advance(SECOND_US);
    wait(&mut desk, REST_US, &|desk| desk.lab().swarm_quiet());
    let _earlier = desk.take_lines();
    match after {
        After::Reboot(machine) => {
            let machine = desk.view().machine(&scene.value(machine)?)?.name.clone();
            desk.input(DeskInput::Fault(Fault::PowerOff(machine.clone())));
            desk.advance(OFF_US);
            desk.input(DeskInput::Fault(Fault::PowerOn(machine)));
        }
        After::Command(line, machine) => {
            let machine = match machine {
                Some(machine) => scene.value(machine)?,
                None => typist(&desk)?,
            };
            desk.input(DeskInput::Line { machine: machine.clone(), line: scene.value(line)? });
            wait(&mut desk, COMMAND_US, &|desk| !desk.busy(&machine));
            desk.take_lines().first().filter(|line| line.exit == 0)?;
        }
    }
    desk.advance(PROXY_US);
    wait(&mut desk, REST_US, &|desk| desk.lab().swarm_quiet());
    let mut held = 0;
    for _ in 0..LOOKS {
        let then = Scene { world: &desk, ..*scene };
        let holds = claims.iter().any(|claim| then.judge(claim) == Some(true));
        held = if holds { held + 1 } else { 0 };
        if held == IN_A_ROW {
            return Some(Tried::Afterwards(true));
        }
        desk.advance(PAUSE_US);
    }
    Some(Tried::Afterwards(false))
}

fn wait(desk: &mut Desk, most_us: u64, is_over: &dyn Fn(&Desk) -> bool) {
    let since = desk.now();
    while !is_over(desk) && desk.now().since_us(since) < most_us {
        desk.advance(SECOND_US);
    }
}
