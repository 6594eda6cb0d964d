//! Why a line is unmet, as far as the lesson lets the coach tell.

use crate::checks::claim::Line;
use crate::checks::eval::Scene;
use crate::checks::trial::grounds;
use crate::checks::world::World;
use crate::coaching::absent;
use crate::coaching::explain::{self, Reason};
use crate::player::State;
use crate::player::judge::Judge;
use lab::tracing::{RequestTrace, Seen};
use locale::say;
use shell::Desk;

/// The line that the coach explains when it knows nothing better.
pub(super) fn line_to_explain<'j>(
    judge: &'j Judge,
    world: &dyn World,
) -> Option<(usize, &'j Line)> {
    spoiling_line(judge).or_else(|| judge.open_line(world))
}

/// A `never` line that came true. The step cannot pass any more, whatever the other lines ask for.
pub(super) fn spoiling_line(judge: &Judge) -> Option<(usize, &Line)> {
    judge
        .broken_lines()
        .find(|(_, line)| line.mode.never && has_own_words(line) && !judge.is_exam())
}

/// Whether a broken line has more to say than the value that it sees.
pub(super) fn has_own_words(line: &Line) -> bool {
    !line.message.is_empty() || line.kept_object().is_some()
}

/// Why a line of the current step is unmet, if it is and its turn has come.
pub(crate) fn of_open(judge: &Judge, index: usize, world: &dyn World) -> Option<Reason> {
    let line = judge.step()?.check.lines.get(index)?;
    let progress = judge.lines.get(index).filter(|progress| progress.state != State::Met)?;
    let (_, from) = progress.started?;
    Some(of_line(judge, index, line, &judge.scene(world, from)))
}

pub(super) fn of_line(judge: &Judge, index: usize, line: &Line, scene: &Scene<'_>) -> Reason {
    let holds = judge.lines.get(index).is_some_and(|p| p.holds_since.is_some());
    if holds && line.mode.stable_ms.is_some() {
        let fact = say!(scene.tongue => "coach.must-stay");
        return Reason { author: String::new(), fact };
    }
    let reason = explain::reason(line, scene);
    // What the lab sees of a task would name the cause that an exam asks for.
    let is_worded = !reason.author.is_empty() || line.label.is_some() && !line.mode.never;
    if judge.is_exam() || judge.lesson.is_mystery && is_worded {
        return Reason { fact: String::new(), ..reason };
    }
    match judge.lines.get(index).and_then(|progress| progress.tried.as_ref()) {
        Some((then, tried)) if *then == grounds(line, &judge.scene(scene.world, 0)) => {
            Reason { fact: tried.told(scene.tongue), ..reason }
        }
        _ if line.is_trial() => Reason { fact: String::new(), ..reason },
        _ if hides_causes(judge) => reason,
        _ => with_absent_machines(reason, line, scene),
    }
}

fn with_absent_machines(mut reason: Reason, line: &Line, scene: &Scene<'_>) -> Reason {
    for fact in absent::machines(line, scene) {
        if !reason.fact.is_empty() {
            reason.fact.push_str("; ");
        }
        reason.fact.push_str(&fact);
    }
    reason
}

pub(crate) fn hides_causes(judge: &Judge) -> bool {
    let mut asks = judge.step().into_iter().flat_map(|step| &step.asks);
    judge.lesson.exam.is_some()
        || judge.lesson.is_mystery
        || asks.any(|ask| !ask.guess && judge.open_line_about(&ask.id).is_some())
}

pub(crate) fn hides_causes_of(judge: &Judge, trace: &RequestTrace) -> bool {
    let is_secret = judge.lesson.exam.is_some() || judge.lesson.is_mystery;
    is_secret || hides_causes(judge) && !went_well(trace)
}

/// A page may be served although a call behind it has failed.
fn went_well(trace: &RequestTrace) -> bool {
    // The instant only tells a wait from a silence, and neither went well.
    matches!(trace.seen(api::Timestamp::default()), Seen::Status(..400) | Seen::Accepted)
        && trace.calls.iter().all(went_well)
}

pub(crate) fn hides_request(judge: &Judge, desk: &Desk, terminal: &str) -> bool {
    desk.last_request(terminal).is_some() && hides_causes(judge)
}
