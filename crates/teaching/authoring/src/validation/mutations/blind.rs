//! Recipes that people type into any broken swarm. None of them may solve a mystery, even for a
//! learner who guesses every answer.

use super::super::{ANY_REPAIR, typed};
use super::cheats::CHEAT;
use super::{Ground, leader, verb};
use lesson::checks::condition::Kind;
use lesson::checks::facts::{Fact, facts};
use lesson::format::diagnostic::Findings;
use lesson::script::transcript::{Action, Entry, Verb};
use locale::{Text, say, text};

impl Ground<'_> {
    pub(super) fn play_blind(&self, found: &mut Findings) {
        let takes_any = self.step.check.free.iter().any(|word| word == ANY_REPAIR);
        if !self.player.lesson().is_mystery || takes_any {
            return;
        }
        let mut answers = self.solution();
        answers.retain(|entry| matches!(entry.action, Action::Answer { .. }));
        let wins = |(_, recipe): &(Text, Vec<Entry>)| {
            let way = [answers.as_slice(), recipe].concat();
            !recipe.is_empty() && self.play(way, self.step.patience_ms()).passed.is_some()
        };
        if let Some((recipe, _)) = self.recipes().into_iter().find(wins) {
            let message = say!("proof.blind", step = self.step.check.id, recipe = recipe.read());
            found.warn(self.step.check.place, CHEAT, message, say!("proof.blind.help"));
        }
    }

    fn recipes(&self) -> [(Text, Vec<Entry>); 5] {
        let manager = leader(self.workbench);
        let for_each = |command: &str| {
            let line =
                format!("for s in $(docker service ls -q); do docker service {command} $s; done");
            vec![typed(manager, &line)]
        };
        let machines = || self.workbench.view().machines.iter().map(|it| it.name.clone());
        let reboot = machines().map(Verb::PowerOff).chain([Verb::Wait { ms: 5_000 }]);
        let reboot = reboot.chain(machines().map(Verb::PowerOn)).map(verb);
        [
            (text!("proof.blind.force"), for_each("update -d --force")),
            (text!("proof.blind.rollback"), for_each("rollback -d")),
            (text!("proof.blind.redeploy"), self.redeploy()),
            (text!("proof.blind.reboot"), reboot.collect()),
            (text!("proof.blind.limits"), for_each("update -d --no-healthcheck --limit-memory 0")),
        ]
    }

    /// Removes each stack, and deploys the lesson's file of the same name.
    fn redeploy(&self) -> Vec<Entry> {
        let files = &self.player.lesson().files;
        let again = |stack: Fact<'_>| {
            let name = stack.name;
            let (machine, path, _) =
                files.iter().find(|it| it.1.ends_with(&format!("/{name}.yml")))?;
            let line =
                format!("docker stack rm {name}; sleep 20; docker stack deploy -c {path} {name}");
            Some(typed(machine, &line))
        };
        facts(Kind::Stack, self.workbench)
            .unwrap_or_default()
            .into_iter()
            .filter_map(again)
            .collect()
    }
}
