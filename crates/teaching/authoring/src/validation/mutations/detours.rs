//! What an honest learner does before the solution: a wrong try, an earlier build under the same
//! tag, a start that is removed again, or the step before once more.

use super::super::{typed, unseen};
use super::{Ground, command, failures, leader, verb};
use lesson::MessageFrom;
use lesson::checks::comparison::Comparison;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::format::diagnostic::Findings;
use lesson::player::State;
use lesson::script::transcript::{Entry, Transcript, Verb};
use locale::{Text, say, text};
use terminal::command_line;

impl Ground<'_> {
    pub(super) fn take_detours(&self, found: &mut Findings) {
        let step = self.step;
        let wrong = step.wrong.iter().map(|way| way.entries.iter().map(unseen).collect::<Vec<_>>());
        // A wrong way that leaves something behind is answered by a rule that says what to undo.
        let harmless = wrong.filter(|way| {
            Comparison::by_name(self.workbench, &self.play(way.clone(), 0).workbench).is_same()
        });
        let others = [
            (text!("proof.stuck.rebuild"), self.earlier_build()),
            (text!("proof.stuck.removal"), self.removed_start()),
            (text!("proof.stuck.twice"), self.step_before()),
        ];
        let mut all = harmless.map(|way| (text!("proof.stuck.wrong-try"), way)).chain(others);
        let stuck = |(name, detour): (Text, Vec<Entry>)| Some((name, self.stuck_after(detour)?));
        if let Some((detour, place)) = all.find_map(stuck) {
            let message = say!("proof.stuck", step = step.check.id, detour = detour.read());
            found.warn(place, "W219", message, say!("proof.stuck.help"));
        }
    }

    /// The line that stays open although the solution's commands went as usual, and neither a rule
    /// nor a broken `never` tells the learner why.
    fn stuck_after(&self, detour: Vec<Entry>) -> Option<lesson::Position> {
        if detour.is_empty() {
            return None;
        }
        let way = Transcript { entries: [detour, self.solution()].concat() };
        let run = self.solved.branch_with_advice(&way, self.step.patience_ms());
        let is_explained = run.messages.last().is_some_and(|it| it.from != MessageFrom::Assertion);
        let is_stuck = run.passed.is_none() && !is_explained;
        let open = *run.player.open_lines().first().filter(|_| is_stuck)?;
        let line = self.step.check.lines.get(open)?;
        let is_harm = line.mode.never && run.player.line(open, &run.workbench).0 == State::Broken;
        (!is_harm && failures(&run).ends_with(&failures(&self.solved.run))).then_some(line.place)
    }

    /// The solution as far as its last build, which makes another image and is not pushed.
    fn earlier_build(&self) -> Vec<Entry> {
        let mut way = self.solution();
        let build = |text: &str| command_line::find(text, &["docker build"]);
        let builds = |entry: &Entry| command(entry).is_some_and(|(_, text)| build(text).is_some());
        let Some(at) = way.iter().rposition(builds) else { return Vec::new() };
        let other = way.split_off(at).first().and_then(command).and_then(|(machine, text)| {
            Some(typed(machine, &command_line::with_option(text, &build(text)?, "--label try=1")))
        });
        // The solution is played again from the home folder, as its own `cd` expects.
        let homes = other.iter().filter_map(command).map(|(machine, _)| typed(machine, "cd"));
        let homes: Vec<_> = homes.collect();
        way.into_iter().chain(other).chain(homes).collect()
    }

    /// The solution without its last entry, and then the removal of what that has made.
    fn removed_start(&self) -> Vec<Entry> {
        let mut way = self.solution();
        way.pop();
        let begun = self.play(way.clone(), 0).workbench;
        let made = |kind: Kind| {
            let had: Vec<_> = facts(kind, self.workbench).unwrap_or_default();
            let now = facts(kind, &begun).unwrap_or_default().into_iter();
            now.filter(move |fact| had.iter().all(|old| old.name != fact.name))
        };
        let services = made(Kind::Service)
            .map(|it| typed(leader(&begun), &format!("docker service rm {}", it.name)));
        let containers = made(Kind::Container).filter(|it| it.is_made_by_hand());
        let containers = containers
            .filter_map(|it| Some(typed(&it.field("node")?, &format!("docker rm -f {}", it.name))));
        let removals: Vec<_> = services.chain(containers).collect();
        if removals.is_empty() {
            return Vec::new();
        }
        [way, removals, vec![verb(Verb::Wait { ms: 15_000 })]].concat()
    }

    /// The commands of the step before, whose solution the learner has gone through twice.
    fn step_before(&self) -> Vec<Entry> {
        let before = self.player.current().checked_sub(1);
        let step = before.and_then(|at| self.player.lesson().steps.get(at));
        let entries =
            step.into_iter().flat_map(|it| it.solutions.first()).flat_map(|it| &it.entries);
        entries.filter(|entry| command(entry).is_some()).map(unseen).collect()
    }
}
