//! A student who types what the lab shows, at a person's pace.

use api::SECOND_US;
use lesson::checks::condition::Kind;
use lesson::checks::facts::facts;
use lesson::playthrough::Recovery;
use lesson::script::transcript::{Action, Transcript, Verb};
use lesson::{History, Player, Script};
use std::collections::BTreeSet;
use terminal::Workbench;

/// The most solutions and offers that a student follows. A run that needs more goes in circles.
const MAX_TURNS: usize = 30;
/// Nobody gives up on a step sooner.
const LEAST_PATIENCE_MS: u64 = 90_000;

pub(crate) struct Student {
    pub(crate) history: History,
    /// The offers that were followed.
    pub(crate) offers: Vec<Recovery>,
    /// What was done beside the solutions, for the report of a failure.
    pub(crate) diary: Vec<String>,
    /// Whether the student asks for help before the next solution.
    pub(crate) is_worried: bool,
    dice: u64,
}

impl Student {
    pub(crate) const fn new(history: History, seed: u64) -> Self {
        Self { history, offers: Vec::new(), diary: Vec::new(), is_worried: false, dice: seed }
    }

    pub(crate) fn roll(&mut self, sides: usize) -> usize {
        self.dice = support::fnv(&self.dice.to_le_bytes());
        usize::try_from(self.dice >> 32).unwrap() % sides
    }

    pub(crate) fn choose<T>(&mut self, mut choices: Vec<T>) -> Option<T> {
        (!choices.is_empty()).then(|| choices.swap_remove(self.roll(choices.len())))
    }

    pub(crate) const fn workbench(&self) -> &Workbench {
        self.history.playthrough().workbench()
    }

    pub(crate) const fn player(&self) -> &Player {
        self.history.playthrough().player()
    }

    /// Takes the time to read something.
    pub(crate) fn pause(&mut self) {
        let seconds = 5 + self.roll(20) as u64;
        self.history.wait(seconds * SECOND_US);
    }

    pub(crate) fn carry_out(&mut self, action: &Action) {
        self.diary.push(format!("    {action:?}"));
        self.history.play(&mut Script::of(action.clone()));
    }

    /// Follows offers and solutions until this step is the open one, and says whether it is.
    pub(crate) fn reach(&mut self, step: usize) -> bool {
        for _ in 0..MAX_TURNS {
            if self.player().current() >= step {
                return true;
            }
            self.take_turn();
        }
        false
    }

    pub(crate) fn finish(&mut self) -> bool {
        self.reach(self.player().lesson().steps.len())
    }

    fn take_turn(&mut self) {
        if std::mem::take(&mut self.is_worried) {
            self.history.note_solution();
        }
        self.history.search_at_once();
        if let Some(offer) = self.history.recovery() {
            return self.follow(offer);
        }
        let solution = self.history.solution().cloned().unwrap_or_default();
        self.solve(&solution);
    }

    /// Plays a way through the open step, and waits for that step to pass.
    pub(crate) fn solve(&mut self, way: &Transcript) {
        let step = self.player().current();
        self.history.play(&mut Script::new(way));
        self.wait_for(step);
        self.is_worried = self.player().current() == step;
        if self.is_worried {
            let open = self.player().open_lines();
            self.diary.push(format!("step {} does not pass: lines {open:?}", step + 1));
        }
        self.pause();
    }

    pub(crate) fn wait_for(&mut self, step: usize) {
        let patience_ms = self.player().step().map_or(0, lesson::Step::patience_ms);
        let until = self.workbench().now().after_us(patience_ms.max(LEAST_PATIENCE_MS) * 1000);
        while self.player().current() == step && self.history.step(until).is_some() {}
    }

    pub(crate) fn follow(&mut self, offer: Recovery) {
        self.diary.push(format!("offer in step {}: {}", self.player().current() + 1, offer.text));
        if offer.repair().is_empty() {
            assert!(self.history.go_back());
            // Without the damage, what she has typed in the open step may pass that one too.
            let kept = self.player().current().min(offer.lost.end);
            assert_eq!(kept, offer.lost.start, "{:#?}", self.diary);
            self.pause();
        } else {
            self.repair(offer.repair());
        }
        self.offers.push(offer);
    }

    fn repair(&mut self, commands: &[Action]) {
        assert!(commands.len() <= 3 && !self.player().lesson().is_mystery, "{commands:?}");
        let before = belongings(self.workbench());
        for command in commands {
            let can_be_done =
                matches!(command, Action::Command { .. } | Action::Verb(Verb::PowerOn(_)));
            assert!(can_be_done, "{command:?}");
            self.carry_out(command);
            self.pause();
        }
        let after = belongings(self.workbench());
        let lost = Vec::from_iter(before.difference(&after));
        assert!(lost.is_empty(), "a repair has deleted {lost:?}: {:#?}", self.diary);
    }
}

/// The files of the home folders, the named volumes, the secrets and the configs.
fn belongings(workbench: &Workbench) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for kind in [Kind::File, Kind::Secret, Kind::Config] {
        let mut found = facts(kind, workbench).unwrap_or_default();
        found.retain(|fact| kind != Kind::File || fact.name.starts_with("/root/"));
        all.extend(found.into_iter().map(|fact| fact.id));
    }
    for machine in &workbench.view().machines {
        all.extend(machine.volumes.iter().map(|name| format!("{}/{name}", machine.name)));
    }
    all
}
