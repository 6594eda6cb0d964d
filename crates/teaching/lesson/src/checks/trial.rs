//! Checks that live through time in another lab: `during`, `after`, `next`, `try` and `rehearsal`.

use crate::checks::condition::{Condition, Line};
use crate::checks::eval::CheckContext;
use crate::checks::{after, drill, during};
use crate::script::setup::rehearsal_workbench;
use api::NodeRole;
use docker::MessageKind;
use locale::{Language, say};
use rehearsal::{Code, Plan, Rehearsal};
use terminal::{Workbench, WorkbenchInput};

/// The longest time that the command of a `try` may take.
const COMMAND_US: u64 = 20_000_000;

const TICK_US: u64 = 100_000;

/// What a trial has shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Tried {
    /// So many requests were lost, of so many.
    Lost(u32, u32),
    /// Whether the condition of an `after` line held, or all stages of a drill.
    Afterwards(bool),
    /// A drill was not asked for, or one of its stages has failed. This is the author's message.
    Stopped(String),
    /// A rehearsal has come to its end. It has found nothing that the line forbids.
    Rehearsed,
    /// This is the first finding of a rehearsal that the line forbids.
    Found { code: Code, service: String, message: String },
    /// Docker's words for a stack file that it does not deploy.
    Refused(String),
    /// The swarm did not come to rest.
    Endless,
    /// The trial could not begin: its target is missing, its command failed, or no machine is up.
    Impossible,
}

impl Tried {
    pub(crate) fn passes(&self, line: &Line) -> bool {
        match self {
            Self::Lost(lost, _) => {
                line.during.as_ref().is_some_and(|during| i64::from(*lost) <= during.losing)
            }
            Self::Afterwards(holds) => *holds,
            Self::Rehearsed => true,
            Self::Stopped(_)
            | Self::Found { .. }
            | Self::Refused(_)
            | Self::Endless
            | Self::Impossible => false,
        }
    }

    /// What a learner is told of a trial that did not pass.
    pub(crate) fn told(&self, language: Language) -> String {
        match self {
            Self::Lost(lost, sent) => say!(language => "coach.unmet.lost", count = lost, sent),
            Self::Afterwards(_) | Self::Rehearsed => String::new(),
            Self::Stopped(why) => why.clone(),
            Self::Found { code, service, message } => {
                let (code, message) = (code.name(), message.trim_end_matches('.'));
                say!(language => "coach.unmet.finding", code, service, message)
            }
            Self::Refused(why) => say!(language => "coach.unmet.refused-file", why),
            Self::Endless => say!(language => "coach.unmet.endless"),
            Self::Impossible => say!(language => "coach.unmet.impossible"),
        }
    }
}

/// A number that changes when a line's trial must run again: a hash of the stack file for a
/// `rehearsal`, the learner's request for a drill, and else the count of the step's changes.
pub(crate) fn grounds(line: &Line, scene: &CheckContext<'_>) -> u64 {
    if line.drill.is_some() {
        return drill::request(line, scene).map_or(0, |number| number as u64 + 1);
    }
    let [Condition::Rehearsal { machine, path, .. }] = line.conditions.as_slice() else {
        return scene.changes.unsigned_abs();
    };
    let plan = scene.world.workbench().and_then(|workbench| plan(workbench, machine, path));
    plan.map_or(0, |plan| support::fnv(serde_json::to_string(&plan).unwrap_or_default().as_bytes()))
}

/// Runs the trial of a line.
pub(crate) fn trial(line: &Line, scene: &CheckContext<'_>) -> Tried {
    let tried = match line.conditions.as_slice() {
        [Condition::Rehearsal { machine, path, without }] => scene
            .world
            .workbench()
            .and_then(|workbench| rehearsed(workbench, machine, path, without)),
        _ if let Some(drill) = &line.drill => drill::run(line, drill, scene),
        conditions => match &line.after {
            Some(after) => after::run(after, conditions, scene),
            None => during::run(line, scene),
        },
    };
    tried.unwrap_or(Tried::Impossible)
}

/// Rehearses a stack file of a machine; none if there is no such file.
pub(super) fn rehearsed(
    workbench: &Workbench,
    machine: &str,
    path: &str,
    without: &[Code],
) -> Option<Tried> {
    let plan = plan(workbench, machine, path)?;
    let swarm = rehearsal_workbench(&plan);
    let begun = Rehearsal::new(plan, swarm);
    Some(match begun.and_then(|it| it.only_for(without).finished()) {
        Ok(rehearsal) => {
            let found = rehearsal.report().findings.iter().filter(|it| without.contains(&it.code));
            found.min_by_key(|it| it.code).cloned().map_or(Tried::Rehearsed, |it| Tried::Found {
                code: it.code,
                service: it.service,
                message: it.message,
            })
        }
        Err(why) => Tried::Refused(why),
    })
}

/// The plan for a stack file and the files beside it, in a swarm of the workbench's shape.
fn plan(workbench: &Workbench, machine: &str, path: &str) -> Option<Plan> {
    let files = workbench.lab().files(workbench.lab().machine(machine)?)?;
    let read = |path: &str| Some(String::from_utf8_lossy(&files.read(path).ok()?).into_owned());
    let roles = || workbench.view().machines.iter().filter_map(|it| it.role);
    let count = |count: usize| u32::try_from(count).unwrap_or(1).max(1);
    let managers = roles().filter(|role| *role == NodeRole::Manager).count();
    let mut plan = Plan::new(read(path)?, (count(managers), count(roles().count())));
    (plan.docker, plan.fits_nodes, plan.is_exercise) =
        (workbench.lab().config().release, true, true);
    let folder = path.trim_end_matches(|c| c != '/');
    plan.read_files(|_, file| read(&os::absolute(folder, file)));
    Some(plan)
}

/// A copy of the lab in which a line has run; none if the machine is off or the line goes on.
pub(super) fn after_typing(workbench: &Workbench, machine: &str, line: &str) -> Option<Workbench> {
    workbench.view().machine(machine).filter(|view| view.powered)?;
    let mut workbench = workbench.clone();
    // The result must not depend on what the terminals are in the middle of.
    workbench.input(WorkbenchInput::Tidy);
    workbench.input(WorkbenchInput::Line { machine: machine.to_owned(), line: line.to_owned() });
    let since = workbench.now();
    while workbench.busy(machine) {
        if workbench.now().since_us(since) > COMMAND_US {
            return None;
        }
        workbench.advance(TICK_US);
    }
    Some(workbench)
}

/// What a command prints in a copy of the lab, with the kinds of its sentences.
pub(super) fn printed_by(
    workbench: &Workbench,
    machine: &str,
    line: &str,
) -> Option<(String, Vec<MessageKind>)> {
    let workbench = after_typing(workbench, machine, line)?;
    let screen = workbench.screen(machine);
    let said = super::notes::noted("", &workbench.notes(machine)).filter(|_| screen.is_empty());
    Some((said.unwrap_or_else(|| screen.trim().to_owned()), workbench.kinds_in(&screen)))
}
