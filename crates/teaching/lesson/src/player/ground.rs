//! The reason for the newest message. A page shows the message until that reason is gone.

use super::{Message, Player, State};
use crate::checks::capture::Words;
use crate::checks::claim::{Claim, Kind, Loss, Rule};
use crate::checks::eval::Scene;
use crate::checks::facts::facts;
use crate::checks::world::World;
use api::Timestamp;
use serde::{Deserialize, Serialize};
use shell::Finished;

/// The reason for a message. All its parts must still hold.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Ground {
    /// The message answers an attempt: its instant, and whether it failed.
    pub(super) attempt: Option<(Timestamp, bool)>,
    /// The message explains this unmet line.
    pub(super) line: Option<usize>,
    /// The message explains a terminal that waits.
    pub(super) terminal: bool,
    /// The claims of the message's rule about the cluster, and its placeholders.
    claims: Vec<Claim>,
    words: Words,
}

impl Ground {
    pub(super) fn of_attempt(at: Timestamp, failed: bool) -> Self {
        Self { attempt: Some((at, failed)), ..Self::default() }
    }

    pub(super) fn of_line(line: Option<usize>) -> Self {
        Self { line, ..Self::default() }
    }

    pub(super) fn of_terminal() -> Self {
        Self { terminal: true, ..Self::default() }
    }

    /// A rule answers the attempt. A rule about the cluster alone outlasts later attempts.
    pub(super) fn take_rule(&mut self, rule: &Rule, words: Words) {
        let lasts = |claim: &&Claim| claim.outlasts_attempt();
        self.claims = rule.when.iter().filter(lasts).cloned().collect();
        self.words = words;
        if self.claims.len() == rule.when.len() {
            self.attempt = None;
        }
    }
}

/// Losses that a swarm can suffer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Whole {
    pub(super) quorum: bool,
    pub(super) leader: bool,
}

impl Whole {
    pub(super) fn of(world: &dyn World) -> Self {
        let swarm = facts(Kind::Swarm, world).unwrap_or_default();
        let field = |name| swarm.first()?.field(name);
        Self { quorum: field("quorum").as_deref() == Some("ok"), leader: field("leader").is_some() }
    }
}

impl Player {
    /// The newest message, while its reason lasts. The reason of an unmet line is told as it is at
    /// this instant.
    pub(crate) fn standing(&self, world: &dyn World) -> Option<Message> {
        let (ground, message) = (self.ground.as_ref()?, self.messages.last()?);
        let reason = ground.line.and_then(|line| self.line(line, world).1);
        let text = reason.map_or_else(|| message.text.clone(), |why| why.text() + &self.remark);
        Some(Message { text, ..message.clone() })
    }

    /// Takes the message away if the cluster no longer gives a reason for it. Whether it went.
    pub(super) fn drop_groundless(&mut self, world: &dyn World) -> bool {
        let Some(ground) = &self.ground else { return false };
        let scene = Scene { words: &ground.words, ..self.scene(world, 0) };
        let mended = |claim: &Claim| {
            (*claim == Claim::Lost(Loss::Quorum) && Whole::of(world).quorum)
                || (*claim == Claim::Lost(Loss::Leader) && Whole::of(world).leader)
                || scene.judge(claim) == Some(false)
        };
        let line = ground.line.and_then(|line| self.lines.get(line));
        let gone = line.is_some_and(|line| line.state == State::Met || line.holds_since.is_some())
            || (ground.terminal && self.told_wait.is_none())
            || ground.claims.iter().any(mended);
        self.ground.take_if(|_| gone).is_some()
    }

    /// A later line went well: it ends a message about a failure, and about any attempt if the
    /// line brought the step forward.
    pub(super) fn drop_outdone(&mut self, command: &Finished, met_before: &[bool]) {
        let forward = self.met().iter().zip(met_before).any(|(now, before)| *now && !before);
        let outdone = |(at, failed)| command.typed > at && (failed || forward);
        self.ground.take_if(|ground| !command.failed() && ground.attempt.is_some_and(outdone));
    }
}
