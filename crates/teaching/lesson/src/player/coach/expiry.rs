//! The reason for the newest message. A page shows the message until that reason is gone.

use super::diagnosis::{Diagnosis, Kind};
use super::{Coach, reason};
use crate::checks::capture::Words;
use crate::checks::condition::{Condition, Loss, Rule};
use crate::checks::environment::Environment;
use crate::checks::eval::{CheckContext, EndedCommand};
use crate::player::judge::{Before, Judge, Whole};
use crate::player::{Message, State};
use api::Timestamp;
use terminal::Finished;
use terminal::command_line::{name, path};

/// The reason for a message. All its parts must still hold.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::player) struct Ground {
    /// The message answers an attempt of this instant.
    pub(super) attempt: Option<Timestamp>,
    /// That attempt was a command that only looks, so any progress ends the message.
    pub(super) is_of_look: bool,
    /// The failed command that the message answers.
    failure: Option<Failure>,
    /// The message explains this unmet line.
    pub(super) line: Option<usize>,
    /// The message explains a terminal that waits.
    terminal: bool,
    pub(super) is_of_rule: bool,
    /// The conditions of the message's rule about the cluster, and its placeholders.
    conditions: Vec<Condition>,
    words: Words,
}

#[derive(Clone, Debug, PartialEq)]
struct Failure {
    /// Such as `docker service ps`, or `curl`.
    command: String,
    /// It has failed by its wording, and not in a request.
    is_mistyped: bool,
    /// The [progress](Judge::progress) that the step had made.
    progress: usize,
}

impl Ground {
    pub(super) fn of_attempt(at: Timestamp, command: Option<&EndedCommand>, judge: &Judge) -> Self {
        let is_of_look = command.is_some_and(|done| !is_meant_to_change(&done.finished));
        let failure = command.filter(|done| done.finished.failed()).map(|done| Failure {
            command: name(&done.finished.words),
            is_mistyped: done.sent.is_empty(),
            progress: judge.progress(is_of_look),
        });
        Self { attempt: Some(at), is_of_look, failure, ..Self::default() }
    }

    pub(super) fn of_line(line: usize) -> Self {
        Self { line: Some(line), ..Self::default() }
    }

    pub(super) fn of_terminal() -> Self {
        Self { terminal: true, ..Self::default() }
    }

    /// A rule answers the attempt. A rule about the cluster alone outlasts later attempts.
    pub(super) fn take_rule(&mut self, rule: &Rule, words: Words) {
        let lasts = |condition: &&Condition| condition.outlasts_attempt();
        self.conditions = rule.when.iter().filter(lasts).cloned().collect();
        self.words = words;
        self.is_of_rule = true;
        if self.conditions.len() == rule.when.len() {
            self.attempt = None;
        }
    }

    /// Whether the message is about a loss, and not about the command that caused it.
    pub(super) fn is_loss(&self) -> bool {
        self.attempt.is_none()
            && self.conditions.iter().any(|condition| matches!(condition, Condition::Lost(_)))
    }

    /// Whether the cluster no longer gives this reason.
    pub(super) fn is_mended(&self, judge: &Judge, world: &dyn Environment) -> bool {
        let scene = CheckContext { words: &self.words, ..judge.scene(world, 0) };
        let is_named = |name: String| self.words.iter().any(|(_, word)| *word == name);
        let is_lost = |kind| judge.lost_object(kind, world).is_some_and(is_named);
        let mended = |condition: &Condition| {
            (*condition == Condition::Lost(Loss::Quorum) && Whole::of(world).quorum)
                || (*condition == Condition::Lost(Loss::Leader) && Whole::of(world).leader)
                || matches!(condition, Condition::Lost(Loss::Needed(kind)) if !is_lost(*kind))
                || scene.judge(condition) == Some(false)
                // The swarm that the rule speaks of is gone.
                || condition.object().is_some() && scene.judge(condition).is_none()
        };
        let is_overtaken = |failure: &Failure| judge.progress(self.is_of_look) > failure.progress;
        let line = self.line.and_then(|line| judge.lines.get(line));
        line.is_some_and(|line| line.state == State::Met || line.holds_since.is_some())
            || self.conditions.iter().any(mended)
            || self.attempt.and(self.failure.as_ref()).is_some_and(is_overtaken)
    }
}

impl Coach {
    /// The newest message while its reason lasts, or else the newest warning. What another line
    /// still needs matters less than the damage.
    pub(in crate::player) fn standing_with_ground(&self) -> Option<(&Message, &Ground)> {
        let warning = self.warnings.last().map(|warning| (&warning.message, &warning.damage));
        let newest = self.messages.last().zip(self.ground.as_ref());
        newest.filter(|(_, ground)| ground.line.is_none()).or(warning).or(newest)
    }

    /// The reason of an unmet line is told as it is at this instant.
    pub(crate) fn standing(&self, judge: &Judge, world: &dyn Environment) -> Option<Message> {
        let (message, ground) = self.standing_with_ground()?;
        let is_open = |line: &usize| reason::of_open(judge, *line, world).is_some();
        let own = self.newest.as_ref().filter(|_| message.number == self.last_said());
        let text = match ground.line.filter(is_open) {
            Some(line) => match own.filter(|own| own.line == Some(line)) {
                Some(own) => own.worded(judge, world),
                None => reason::told(judge, line, world).text(),
            },
            None => message.text.clone(),
        };
        Some(Message { text, ..message.clone() })
    }

    pub(crate) fn explained_line(&self) -> Option<usize> {
        let (_, ground) = self.standing_with_ground()?;
        ground.line
    }

    /// Takes the message away if the cluster no longer gives a reason for it. Whether it went.
    pub(super) fn drop_groundless(&mut self, judge: &Judge, world: &dyn Environment) -> bool {
        let is_wait_over = self.told_wait.is_none();
        self.ground
            .take_if(|ground| ground.terminal && is_wait_over || ground.is_mended(judge, world))
            .is_some()
    }

    /// A later line went well. It ends a message about an attempt if it has done what that attempt
    /// failed to do, and one about a look also if it has brought the step forward.
    pub(crate) fn drop_outdone(&mut self, judge: &Judge, command: &Finished, before: &Before) {
        let Some(ground) = &self.ground else { return };
        let is_later = ground.attempt.is_some_and(|at| command.typed > at);
        let is_retried = ground.failure.as_ref().is_some_and(|failure| {
            ground.is_of_look && failure.is_mistyped || failure.command == name(&command.words)
        });
        let is_outdone = is_retried || ground.is_of_look && judge.has_met_more(before);
        if is_later && !command.failed() && is_outdone {
            self.ground = None;
        }
    }

    /// Whether the standing message names a mistake. The error of a look may be only its symptom.
    pub(super) fn has_named_mistake(&self) -> bool {
        let is_general = |it: &Diagnosis| matches!(it.kind, Kind::Error | Kind::State | Kind::Typo);
        let is_symptom = self.ground.as_ref().is_some_and(|ground| ground.is_of_look)
            && self.newest.as_ref().is_some_and(is_general);
        self.standing_cause().is_some() && !is_symptom
    }

    /// The newest message, if it names a cause that still holds and outlasts a waiting terminal.
    pub(crate) fn standing_cause(&self) -> Option<&Message> {
        let names_cause = self.newest.as_ref().is_some_and(|newest| newest.kind != Kind::Plain);
        let lasts = self.ground.as_ref().is_some_and(|ground| !ground.terminal);
        self.messages.last().filter(|_| names_cause && lasts)
    }
}

/// Whether a command changes the lab when it works.
pub(super) fn is_meant_to_change(command: &Finished) -> bool {
    let words = &command.words;
    let is_docker = words.first().is_some_and(|program| program == "docker");
    is_docker && docker::changes_state(path(words))
        || command.changes_state
        || command.changed_files
        || name(words) == "systemctl"
        || terminal::is_fault(words)
}
