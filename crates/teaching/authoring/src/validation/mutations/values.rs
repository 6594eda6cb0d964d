//! What a careless learner does: one value that the text names is different. No such way should
//! pass.

use super::super::{Run, Solved};
use super::stopper::Ends;
use super::variants::{self, Change, Variant};
use super::{Ground, command, failures};
use lesson::checks::condition::Line;
use lesson::format::diagnostic::Findings;
use lesson::script::transcript::Transcript;
use locale::say;
use std::collections::BTreeSet;

impl Ground<'_> {
    pub(super) fn change_values(&self, found: &mut Findings) {
        let (mut stoppers, mut words) = (BTreeSet::new(), BTreeSet::new());
        for solved in [self.solved].into_iter().chain(self.others) {
            for variant in variants::of(self.step, self.workbench, self.player, solved) {
                let word = variant.change.word();
                let stopper = (!words.contains(word)).then(|| self.stopper(solved, &variant));
                let Some(line) = stopper.flatten() else { continue };
                words.insert(word.to_owned());
                if stoppers.insert(line.clone()) {
                    let mut attempt = worded(&variant.change);
                    if let Some(command) = changed_command(solved, &variant) {
                        attempt = say!("proof.value.as-in", attempt, command);
                    }
                    let message = say!("proof.cheat", step = self.step.check.id, attempt);
                    found.warn(
                        variant.entry.place,
                        "W220",
                        message,
                        say!("proof.value.help", line, word),
                    );
                }
            }
        }
    }

    /// The line that the check lacks, if a variant passes and leaves something else behind.
    fn stopper(&self, solved: &Solved<'_>, variant: &Variant) -> Option<String> {
        let run = self.passes_unnoticed(solved, variant)?;
        match &variant.change {
            Change::Anew { service, .. } => Some(format!("never service {service} id changed")),
            Change::ByCommand { stack, machine, path } => {
                Some(format!("stack {stack} follows {machine}:{path}"))
            }
            Change::Touched(name) => {
                let message = say!("proof.value.touched.message", name);
                Some(format!("never service {name} .Spec changed -> {message}"))
            }
            Change::Value { .. }
            | Change::Terminal { .. }
            | Change::Dropped(_)
            | Change::Sibling { .. }
            | Change::Global { .. }
            | Change::IdleProbe(_) => {
                let (_, line) = command(&variant.entry)?;
                let word = variant.change.word();
                let has_trial = self.step.check.lines.iter().any(Line::is_trial);
                let (start, right, wrong) = (self.workbench, &solved.run.workbench, &run.workbench);
                Ends { start, right, wrong, line, word, has_trial }.stopper()
            }
        }
    }

    /// Plays a variant. One that gets an error is noticed by the learner, and is not waited for.
    fn passes_unnoticed(&self, solved: &Solved<'_>, variant: &Variant) -> Option<Run> {
        let run = solved.branch(&Transcript { entries: variant.entries.clone() }, 0);
        let count = |run: &Run| failures(run).iter().filter(|has_failed| **has_failed).count();
        if count(&run) > count(&solved.run) {
            return None;
        }
        self.passes_in_time(run)
    }
}

/// The command with the change, if one line shows it.
fn changed_command<'v>(solved: &Solved<'_>, variant: &'v Variant) -> Option<&'v str> {
    let own = Vec::from_iter(solved.way.entries.iter().filter_map(command).map(|(_, line)| line));
    let mut lines = variant.entries.iter().filter_map(command).map(|(_, line)| line);
    let line = lines.find(|line| !own.contains(line))?;
    let is_whole = !matches!(variant.change, Change::Anew { .. } | Change::ByCommand { .. });
    (is_whole && !line.contains('\n')).then_some(line)
}

fn worded(change: &Change) -> String {
    match change {
        Change::Value { old, new } | Change::Sibling { old, new } => {
            say!("proof.value.other", old, new)
        }
        Change::Global { replicas } => say!("proof.value.global", replicas),
        Change::IdleProbe(_) => say!("proof.value.idle-probe"),
        Change::Touched(name) => say!("proof.value.touched", name),
        Change::Terminal { old, new } => say!("proof.value.terminal", old, new),
        Change::Dropped(word) => say!("proof.value.dropped", word),
        Change::Anew { name, .. } => say!("proof.value.anew", name),
        Change::ByCommand { path, .. } => say!("proof.value.by-command", path),
    }
}
