//! Why a line is unmet, as far as the lesson lets the coach tell.

use super::{absent, followed};
use crate::checks::condition::{Condition, Line};
use crate::checks::environment::Environment;
use crate::checks::eval::CheckContext;
use crate::checks::trial::grounds;
use crate::explanations::explain::{self, Reason};
use crate::player::State;
use crate::player::judge::Judge;
use lab::request_trace::{RequestTrace, Seen};
use locale::say;
use terminal::Workbench;

/// The line that the coach explains when it knows nothing better.
pub(super) fn line_to_explain<'j>(
    judge: &'j Judge,
    world: &dyn Environment,
) -> Option<(usize, &'j Line)> {
    spoiling_line(judge).or_else(|| judge.open_line(world))
}

/// Whether a slow line is open only because it rests since it was last judged.
pub(super) fn holds_by_now(line: &Line, scene: &CheckContext<'_>) -> bool {
    let holds = |condition| {
        matches!(condition, &Condition::Try { .. }) && scene.judge(condition) == Some(true)
    };
    !line.mode.never && !line.is_trial() && line.conditions.iter().any(holds)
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
pub(crate) fn of_open(judge: &Judge, index: usize, world: &dyn Environment) -> Option<Reason> {
    let line = judge.step()?.check.lines.get(index)?;
    let progress = judge.lines.get(index).filter(|progress| progress.state != State::Met)?;
    let (_, from) = progress.started?;
    Some(of_line(judge, index, line, &judge.scene(world, from)))
}

/// Like [`of_open`], for any line of the current step and in the words that a student reads.
pub(super) fn told(judge: &Judge, index: usize, world: &dyn Environment) -> Reason {
    let line = judge.step().and_then(|step| step.check.lines.get(index));
    let started = judge.lines.get(index).and_then(|progress| progress.started);
    let scene = judge.scene(world, started.map_or(0, |(_, from)| from));
    line.map(|line| in_sentences(judge, index, line, &scene)).unwrap_or_default()
}

/// A sentence that points to a line's item in the list. It is empty for a hidden line.
pub(super) fn item(judge: &Judge, index: usize, world: &dyn Environment) -> String {
    let Some(line) = judge.step().and_then(|step| step.check.lines.get(index)) else {
        return String::new();
    };
    let scene = judge.scene(world, 0);
    scene.fill(&worded_by_label(line, &scene).message)
}

/// What a line asks for, and what it sees.
fn in_sentences(judge: &Judge, index: usize, line: &Line, scene: &CheckContext<'_>) -> Reason {
    if is_secret(judge) || line.mode.never || line.drill.is_some() {
        return of_line(judge, index, line, scene);
    }
    let is_useless = line.message.is_empty() || followed::is_followed(line, scene);
    let worded = if is_useless { &worded_by_label(line, scene) } else { line };
    let Reason { author, mut fact } = of_line(judge, index, worded, scene);
    // The fact about a port only repeats that the line is open.
    if !author.is_empty()
        && !line.is_trial()
        && matches!(line.conditions[..], [Condition::Http { .. }])
    {
        fact.clear();
    }
    Reason { author, fact }
}

/// A line without a useful message of its own, such as a recorded one, points to its item in the
/// list.
fn worded_by_label(line: &Line, scene: &CheckContext<'_>) -> Line {
    let label = line.label.as_ref().filter(|label| !label.is_empty() && !line.judges_answer());
    let message = label.map(|label| say!(scene.language => "coach.unmet.item", label));
    Line { message: message.unwrap_or_default(), ..line.clone() }
}

pub(super) fn is_secret(judge: &Judge) -> bool {
    judge.lesson.is_exam() || judge.hides_clues()
}

fn of_line(judge: &Judge, index: usize, line: &Line, scene: &CheckContext<'_>) -> Reason {
    let holds = judge.lines.get(index).is_some_and(|p| p.holds_since.is_some());
    if holds && line.mode.stable_ms.is_some() {
        let fact = say!(scene.language => "coach.must-stay");
        return Reason { author: String::new(), fact };
    }
    let reason = explain::reason(line, scene);
    // What the lab sees of a task would name the cause that an exam asks for.
    let is_worded = !reason.author.is_empty() || line.label.is_some() && !line.mode.never;
    if judge.is_exam() || judge.hides_clues() && is_worded {
        return Reason { fact: String::new(), ..reason };
    }
    match judge.lines.get(index).and_then(|progress| progress.tried.as_ref()) {
        Some((then, tried)) if *then == grounds(line, &judge.scene(scene.world, 0)) => {
            Reason { fact: tried.told(scene.language), ..reason }
        }
        _ if line.is_trial() => Reason { fact: String::new(), ..reason },
        _ if hides_causes(judge) => reason,
        _ => with_absent_machines(reason, line, scene),
    }
}

fn with_absent_machines(mut reason: Reason, line: &Line, scene: &CheckContext<'_>) -> Reason {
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
    is_secret(judge) || asks.any(|ask| !ask.guess && judge.open_line_about(&ask.id).is_some())
}

pub(crate) fn hides_causes_of(judge: &Judge, trace: &RequestTrace) -> bool {
    is_secret(judge) || hides_causes(judge) && !went_well(trace)
}

/// A page may be served although a call behind it has failed.
fn went_well(trace: &RequestTrace) -> bool {
    // The instant only tells a wait from a silence, and neither went well.
    matches!(trace.seen(api::Timestamp::default()), Seen::Status(..400) | Seen::Accepted)
        && trace.calls.iter().all(went_well)
}

pub(crate) fn hides_request(judge: &Judge, workbench: &Workbench, terminal: &str) -> bool {
    workbench.last_request(terminal).is_some() && hides_causes(judge)
}
