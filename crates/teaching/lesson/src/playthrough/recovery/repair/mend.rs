//! Brings what a learner has made to what the step's solution makes, instead of removing it.

use super::containers::{by_hand, named};
use super::machines::{member, unique_name};
use super::options::{self, Flag};
use super::services::{has_data, name, service};
use super::{Fixer, Labs, Repair, Swarms, command};
use crate::checks::condition::Kind;
use crate::format::markdown::plain_blocks;
use crate::playthrough::Playthrough;
use crate::script::transcript::Action;
use api::NodeRole;

/// Says how something is mended, and leaves the doing to the learner.
#[derive(Clone, Debug)]
pub(in crate::playthrough::recovery) enum Pointer {
    /// With the command that has these words behind `docker`.
    Command(&'static str),
    /// In the stack file at this path.
    StackFile(String),
}

/// Commands that correct the learner's own object.
#[derive(Clone, Debug)]
pub(in crate::playthrough::recovery) struct Mend {
    pub(in crate::playthrough::recovery) repair: Repair,
    /// What is said in their place, if they would solve what the step leaves to the learner.
    pub(in crate::playthrough::recovery) instead: Option<Pointer>,
}

/// The mends for the objects that the good state lacks, and that the goal has in another form.
pub(super) fn mends(labs: &Labs<'_>, goal: &Playthrough) -> Vec<Mend> {
    let fixer = Fixer::new(goal, labs.present.workbench(), &[]);
    let mut view = labs.present.player().view(labs.present.workbench());
    let text = plain_blocks(&view.steps.swap_remove(labs.culprit.step).body);
    let mut mender = Mender { labs, text, mends: Vec::new() };
    if let Some(swarms) = fixer.swarms() {
        mender.services(&fixer, swarms);
        mender.roles(&fixer, swarms);
    }
    mender.names(&fixer);
    mender.mends
}

struct Mender<'a> {
    labs: &'a Labs<'a>,
    /// What the learner has read in the step of the damage.
    text: String,
    mends: Vec<Mend>,
}

impl Mender<'_> {
    fn services(&mut self, fixer: &Fixer<'_>, swarms: Swarms<'_>) {
        let before = self.labs.good.workbench().view().swarm.as_deref();
        for pair in fixer.paired(Kind::Service).pairs {
            let made = pair.old.as_ref().filter(|made| !made.is_from_file()).and_then(service);
            let is_new = |made: &&_| before.is_none_or(|swarm| swarm.service(name(made)).is_none());
            let Some(made) = made.filter(is_new) else { continue };
            let flags = options::differences(&pair);
            let Some(update) = options::update(&flags, name(made)) else { continue };
            // An update replaces the containers, so with data in them it is the learner's decision.
            let is_safe = !has_data(self.labs.present.workbench(), swarms, made);
            let is_known = self.has_passed() || flags.iter().all(|flag| self.knows(flag));
            self.add(swarms.docker(&update), "service update", is_safe && is_known);
        }
    }

    fn roles(&mut self, fixer: &Fixer<'_>, swarms: Swarms<'_>) {
        let before = self.labs.good.workbench().view().swarm.as_deref();
        for (role, words) in
            [(NodeRole::Manager, "node promote"), (NodeRole::Worker, "node demote")]
        {
            let mut names = Vec::new();
            for (goal, present) in fixer.machine_pairs() {
                let wanted = goal.node_id.and_then(|id| swarms.good.node(id));
                let Some((wanted, node)) = wanted.zip(member(swarms, present)) else { continue };
                let is_new = before.is_none_or(|swarm| swarm.node(node.id).is_none());
                if is_new && wanted.spec.desired_role == role && node.spec.desired_role != role {
                    names.push(unique_name(swarms, node));
                }
            }
            if !names.is_empty() {
                self.add(swarms.docker(&format!("{words} {}", names.join(" "))), words, true);
            }
        }
    }

    /// A name is all that can be changed of a container.
    fn names(&mut self, fixer: &Fixer<'_>) {
        for (goal, present) in fixer.machine_pairs() {
            let made = by_hand(present).find(|own| named(goal, &own.name).is_none());
            let wanted = by_hand(goal).find(|own| named(present, &own.name).is_none());
            let Some((made, wanted)) = made.zip(wanted) else { continue };
            if made.image == wanted.image && self.has_read(&wanted.name) {
                let line = format!("docker rename {} {}", made.name, wanted.name);
                self.add(command(&present.name, &line), "rename", true);
            }
        }
    }

    /// Whether a flag tells the learner nothing new. Where a step shows no command, finding the
    /// option is the task.
    fn knows(&self, flag: &Flag) -> bool {
        let step = &self.labs.present.player().lesson().steps[self.labs.culprit.step];
        let knows_option = flag.was_used || !step.console.entries.is_empty();
        flag.only_removes || knows_option && self.has_read(&flag.value)
    }

    fn has_read(&self, value: &str) -> bool {
        let mut wanted = pieces(value.trim_end_matches(":latest"));
        wanted.all(|piece| pieces(&self.text).any(|own| own == piece))
    }

    const fn has_passed(&self) -> bool {
        self.labs.culprit.step < self.labs.present.player().current()
    }

    fn add(&mut self, action: Action, words: &'static str, is_plain: bool) {
        let is_challenged = self.labs.present.player().is_challenge() && !self.has_passed();
        let may_tell = is_plain && !is_challenged;
        let instead = (!may_tell).then_some(Pointer::Command(words));
        self.mends.push(Mend { repair: vec![action], instead });
    }
}

fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split(|sign: char| !sign.is_alphanumeric()).filter(|piece| !piece.is_empty())
}
