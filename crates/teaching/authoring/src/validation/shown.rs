//! Plays the commands that no solution holds: the `setup`, and the `console` blocks of the text.

use super::Solved;
use super::cause::{self, Cause, Ended};
use super::origin::Origins;
use lesson::format::diagnostic::Findings;
use lesson::player::Player;
use lesson::player::script::{lab_config, prepare_watching};
use lesson::script::transcript::{Action, Entry, Transcript};
use lesson::{Lesson, Position, Step};
use locale::say;
use terminal::Workbench;

/// Prepares the lesson's workbench, and reports the commands that fail on the way.
pub(super) fn setup(lesson: &Lesson, found: &mut Findings) -> (Workbench, Option<Position>) {
    let origins = Origins::new(lesson, 0, &lesson.setup);
    prepare_watching(lesson, lab_config(lesson, 1), &mut |workbench, script| {
        let last = workbench.take_finished().pop();
        for line in workbench.take_lines() {
            let Some(entry) = script.command_of(&line.line).cloned() else { continue };
            let ended = Ended::new(entry, line, last.clone(), workbench);
            if let Some((place, message, help)) =
                trouble(&ended, &Step::default(), &origins, workbench)
            {
                found.error(place, "P211", say!("proof.in-setup", message), help);
            } else if ended.hung() {
                let (place, message, help) = origins.of_command(&ended, workbench);
                found.warn(place, "W211", message, say!("proof.setup-waits.help", help));
            }
        }
    })
}

fn trouble(
    ended: &Ended,
    step: &Step,
    origins: &Origins<'_>,
    workbench: &Workbench,
) -> Option<Cause> {
    if ended.failed(step) {
        Some(origins.of_command(ended, workbench))
    } else {
        cause::difference(ended)
    }
}

/// A learner may click a command of the text at any point of the solution, so a command is wrong
/// only if it works at none of them.
pub(super) fn console(step: &Step, player: &Player, solved: &Solved<'_>, found: &mut Findings) {
    let ways = || step.solutions.iter().chain(&step.wrong).flat_map(|way| &way.entries);
    let played = |entry: &Entry| {
        ways().any(|other| {
            other == entry || other.action == entry.action && entry.expected.is_empty()
        })
    };
    // `___` is a gap that the learner fills in.
    let whole =
        |e: &&Entry| !matches!(&e.action, Action::Command { text, .. } if text.contains("___"));
    let all: Vec<Entry> =
        step.console.entries.iter().chain(&step.hinted).filter(whole).cloned().collect();
    if all.iter().all(played) {
        return;
    }
    let troubles = |entries: Vec<Entry>| -> Vec<(Entry, Cause)> {
        let way = Transcript { entries };
        let run = solved.branch(&way, 0);
        let origins = Origins::new(player.lesson(), player.current(), &way);
        let of = |ended: &Ended| {
            let hung = || ended.hung().then(|| ended.cause(&run.workbench));
            Some((
                ended.entry.clone(),
                trouble(ended, step, &origins, &run.workbench).or_else(hung)?,
            ))
        };
        let open = cause::unfinished(&way, &run).and_then(|cause| {
            Some((way.entries.iter().find(|entry| entry.place == cause.0)?.clone(), cause))
        });
        run.seen.ended.iter().filter_map(of).chain(open).collect()
    };
    let solution = &solved.way.entries;
    for (entry, (place, message, help)) in troubles(all) {
        let fails_after = |count| {
            let way = solution.iter().take(count).chain([&entry]).cloned().collect();
            troubles(way).iter().any(|(other, _)| other.place == entry.place)
        };
        if !played(&entry) && (0..=solution.len()).rev().all(fails_after) {
            return found.error(place, "P212", say!("proof.in-text", message), help);
        }
    }
}
