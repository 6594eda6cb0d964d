//! Takes out of the recorded solutions what the lesson can do without.

use super::entries::{is_failure, is_pause};
use super::finish::Planned;
use crate::draft::output_shape;
use crate::draft::sandbox::{Shown, Stage, wait_for_step};
use crate::validation;
use lesson::Script;
use lesson::script::transcript::{Action, Entry, Transcript, Verb};

/// A change that only a later step needs stays, and the validation then tells that a student could
/// leave it out.
pub(super) fn trim(steps: &mut [Planned], mut stage: Stage) {
    let last = steps.iter().rposition(|planned| planned.take.is_recorded());
    for place in 0..last.map_or(0, |last| last + 1) {
        // Behind a step that passes too soon or never, the validation must see what was really
        // done.
        if stage.player().current() != place {
            return;
        }
        if !steps[place].take.is_recorded() {
            passes(&mut stage, place, &steps[place], &steps[place].step.solution);
            continue;
        }
        steps[place].outdated = outdated_solutions(&stage);
        let whole = std::mem::take(&mut steps[place].step.solution);
        for (at, entry) in whole.iter().enumerate() {
            let mut after = stage.clone();
            let shown = after.play(entry);
            let is_idle =
                entry.action == Action::Verb(Verb::Settle) && stage.workbench().lab().quiet();
            // A look behind the step's end may already be what the next step asks for.
            let runs_ahead =
                stage.player().current() > place && after.player().current() > place + 1;
            let is_spare =
                must_be_needed(entry, &shown) && finishes(&stage, steps, place, &whole[at + 1..]);
            if !is_idle && !runs_ahead && !is_spare {
                steps[place].step.solution.push(with_error(entry, &shown));
                stage = after;
            }
        }
        if !wait_for_step(&mut stage.playthrough, place) {
            // Its errors are not intended, and the validation will give them as the reason.
            steps[place].step.solution = whole;
        }
    }
}

/// The further solutions of the open step that no longer pass it.
fn outdated_solutions(stage: &Stage) -> Vec<usize> {
    let Some(step) = stage.player().step() else { return Vec::new() };
    let fails = |index: &usize| {
        let way = &step.solutions[*index];
        validation::play(stage.workbench(), stage.player(), way, step.patience_ms())
            .passed
            .is_none()
    };
    (1..step.solutions.len()).filter(fails).collect()
}

/// A solution may look and wait as it likes, but each change and each error must serve its check.
fn must_be_needed(entry: &Entry, shown: &Shown) -> bool {
    let is_fault = matches!(entry.action, Action::Verb(_)) && !is_pause(entry);
    is_fault || shown.changes() || is_failure(shown.exit)
}

/// Whether a step passes with the rest of its entries, and each later one with its own.
fn finishes(stage: &Stage, steps: &[Planned], place: usize, rest: &[Entry]) -> bool {
    let mut stage = stage.clone();
    let mut later = steps.iter().enumerate().skip(place + 1);
    passes(&mut stage, place, &steps[place], rest)
        && later.all(|(place, planned)| passes(&mut stage, place, planned, &planned.step.solution))
}

/// A recorded solution ends with its own wait, and a written one need not.
fn passes(stage: &mut Stage, place: usize, planned: &Planned, entries: &[Entry]) -> bool {
    if !planned.take.is_recorded() {
        stage.playthrough.play(&mut Script::new(&Transcript { entries: entries.to_vec() }));
        return wait_for_step(&mut stage.playthrough, place);
    }
    for entry in entries {
        stage.play(entry);
    }
    stage.wait_for_verdict(place);
    stage.player().current() > place
}

/// The validation takes an error as intended if the solution shows it.
fn with_error(entry: &Entry, shown: &Shown) -> Entry {
    let mut entry = entry.clone();
    if is_failure(shown.exit) {
        entry.expected = output_shape::common(&shown.screen, &shown.screen);
    }
    entry
}
