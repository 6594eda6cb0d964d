//! A student who takes back what an earlier step has done, instead of solving the present one.

use super::cheats::CHEAT;
use super::{Ground, leader, verb};
use crate::validation::typed;
use lesson::checks::comparison::{Comparison, Pair};
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use lesson::checks::flags::Setting;
use lesson::format::diagnostic::Findings;
use lesson::script::transcript::{Entry, Verb};
use locale::say;
use terminal::Workbench;
use terminal::sh::quote;

/// With this word in its `free` line, a step may be solved by undoing an earlier one.
const ANY_UNDOING: &str = "undo";

/// Each try plays a copy of the lab, so only the latest changes are tried.
const MAX_TRIES: usize = 6;

/// A setting that a step has made, and that can be taken back.
#[derive(Clone, Debug)]
pub(in crate::validation) struct Change {
    /// The id of the step.
    step: String,
    kind: Kind,
    name: String,
    setting: Setting,
    undo: Undo,
}

#[derive(Clone, Debug)]
enum Undo {
    /// The words behind `docker`, for the leader.
    Command(String),
    Fault(Verb),
}

impl Change {
    fn is_in(&self, workbench: &Workbench) -> bool {
        let has_it = |it: &Fact<'_>| it.name == self.name && it.settings().contains(&self.setting);
        facts(self.kind, workbench).iter().flatten().any(has_it)
    }
}

impl Ground<'_> {
    /// The changes of this step's first solution.
    pub(in crate::validation) fn changes(&self) -> Vec<Change> {
        let comparison = Comparison::by_name(self.workbench, &self.solved.run.workbench);
        let mut changes = Vec::new();
        for kind in [Kind::Machine, Kind::Node, Kind::Service] {
            for pair in comparison.of(kind).pairs {
                changes.extend(pair.added().into_iter().filter_map(|setting| {
                    let (step, name) = (self.step.check.id.clone(), pair.new.name.clone());
                    let undo = undo(&pair, setting)?;
                    Some(Change { step, kind, name, setting: setting.clone(), undo })
                }));
            }
        }
        changes
    }

    pub(in crate::validation) fn undo_earlier(&self, earlier: &[Change], found: &mut Findings) {
        let changing = &self.solved.run.seen.changes;
        if changing.is_empty() || self.step.check.free.iter().any(|word| word == ANY_UNDOING) {
            return;
        }
        let present = Vec::from_iter(earlier.iter().filter(|it| it.is_in(self.workbench)));
        // A solution that takes back a part of a step shows that this is the idea.
        let undone =
            Vec::from_iter(present.iter().filter(|it| !it.is_in(&self.solved.run.workbench)));
        let kept = present.iter().filter(|change| undone.iter().all(|it| it.step != change.step));
        let numbered = self.solution().into_iter().enumerate();
        let rest = Vec::from_iter(numbered.filter(|it| !changing.contains(&it.0)).map(|it| it.1));
        for change in kept.rev().take(MAX_TRIES) {
            let (entry, command) = self.entry_of(&change.undo);
            if self.passes(self.solved, [&[entry], rest.as_slice()].concat()).is_some() {
                let (step, earlier) = (&self.step.check.id, &change.step);
                let message = say!("proof.cheat.undo", step, earlier, command);
                let help = say!("proof.cheat.undo.help", earlier);
                return found.warn(self.step.check.place, CHEAT, message, help);
            }
        }
    }

    /// The entry that undoes a change, and its line in a solution.
    fn entry_of(&self, undo: &Undo) -> (Entry, String) {
        match undo {
            Undo::Command(words) => {
                let line = format!("docker {words}");
                (typed(leader(self.workbench), &line), line)
            }
            Undo::Fault(fault) => {
                let entry = verb(fault.clone());
                let line = crate::draft::write::transcript(std::slice::from_ref(&entry));
                (entry, line.trim().to_owned())
            }
        }
    }
}

/// How a setting is taken back. Of a new service only the constraints count, since the rest of its
/// settings make it what it is.
fn undo(pair: &Pair<'_>, setting: &Setting) -> Option<Undo> {
    let (name, option) = (&pair.new.name, setting.option);
    let former = pair.removed().into_iter().find(|old| old.option == option && old.key.is_none());
    let flag = match (pair.new.kind, &setting.key) {
        (Kind::Machine, _) => return undo_fault(name, setting).map(Undo::Fault),
        _ if pair.old.is_none() && option != "constraint" => return None,
        (_, Some(key)) => format!("--{}-rm={}", option.trim_end_matches("-add"), quote(key)),
        (_, None) => format!("--{option}={}", quote(&former?.value)),
    };
    let detach = if pair.new.kind == Kind::Service { " -d" } else { "" };
    Some(Undo::Command(format!("{} update{detach} {flag} {name}", pair.new.kind.word())))
}

fn undo_fault(machine: &str, setting: &Setting) -> Option<Verb> {
    match (setting.option, setting.value.as_str()) {
        ("power", "off") => Some(Verb::PowerOn(machine.to_owned())),
        ("cable", "cut") => Some(Verb::Heal(machine.to_owned())),
        _ => None,
    }
}
