//! Compares what the student has made with what an open line asks for.
//!
//! **Invariant:** a sentence states only what the lab shows. It names the wanted value only if the
//! step does.

mod nearest;
mod wording;

use crate::checks::claim::{Claim, End, Kind, Line, Response, Server, Visit, Where};
use crate::checks::eval::Scene;
use crate::checks::facts::{Fact, facts};
use crate::coaching::contrast::deed;
use crate::coaching::explain;
use crate::coaching::failure::is_refused;
use crate::format::lesson::Step;
use crate::format::markdown::plain_blocks;
use api::Timestamp;
use locale::say;
use shell::Finished;

/// How the lab differs from a line.
pub(crate) struct Difference {
    pub(crate) sentence: String,
    pub(crate) origin: Origin,
    /// How to mend an object that she has made. The line's own message would have her make it.
    pub(crate) cure: Option<String>,
}

/// What a difference has come of.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Origin {
    /// The step began with it, so it is only still to do.
    Given,
    /// She has worked on it in this step.
    Tried,
    /// She has made its object so.
    Made,
}

impl Difference {
    pub(crate) const fn tried(sentence: String) -> Self {
        Self { sentence, origin: Origin::Tried, cure: None }
    }

    pub(crate) fn is_hers(&self) -> bool {
        self.origin != Origin::Given
    }
}

/// The student's work in the current step.
pub(crate) struct Made<'a> {
    pub(crate) step: &'a Step,
    /// It has all commands of the step.
    pub(crate) scene: &'a Scene<'a>,
    /// When the step began. The command that passed the step before may have ended only later.
    pub(crate) since: Timestamp,
}

/// All that a student reads of a step without asking for help: its text and its checklist.
pub(crate) fn readable(step: &Step, scene: &Scene<'_>) -> String {
    let mut text = scene.fill(&plain_blocks(&step.body));
    for line in &step.check.lines {
        text.push('\n');
        text += &explain::label(line, scene.tongue, &|reference| scene.look_up(reference));
    }
    text
}

impl<'a> Made<'a> {
    /// A difference that no wait would end.
    pub(crate) fn difference(&self, line: &Line) -> Option<Difference> {
        let claim = line.claims.first().filter(|_| !line.mode.never && !line.is_trial())?;
        if matches!(claim, Claim::Follows { .. }) || claim.kind() == Some(Kind::File) {
            let sentence = deed::beside_file(self.changes().next_back()?, self.step, self.scene)?;
            return Some(Difference::tried(sentence));
        }
        if claim.object().is_some() {
            return self.of_nearest(claim, line.claims.len() == 1);
        }
        let sentence = self.unpublished_port(claim).or_else(|| self.other_visit(line))?;
        Some(Difference::tried(sentence))
    }

    /// The error of a task that keeps one of her services from running.
    pub(crate) fn failing_task(&self) -> Option<String> {
        let tasks = &self.scene.world.view().swarm.as_ref()?.tasks;
        for fact in self.touched(Kind::Service) {
            let own = fact.swarm_service().filter(|own| own.running < own.desired);
            let Some(service) = own.map(|own| &own.service) else { continue };
            let failed = tasks.iter().filter(|task| {
                task.service_id == Some(service.id)
                    && task.spec == service.spec.task
                    && !task.status.err.is_empty()
            });
            if let Some(task) = failed.max_by_key(|task| task.status.timestamp) {
                let (service, error) = (fact.name, task.status.err.replace('`', "'"));
                return Some(
                    say!(self.scene.tongue => "coach.contrast.task-error", service, error),
                );
            }
        }
        None
    }

    /// The commands with which she has changed something.
    fn changes(&self) -> impl DoubleEndedIterator<Item = &'a Finished> {
        let commands = self.scene.done.iter().map(|done| &done.finished);
        commands.filter(|command| {
            command.started >= self.since && command.changes_state && !is_refused(command)
        })
    }

    /// Whether one of her commands has made an object.
    fn is_new(&self, fact: &Fact<'_>) -> bool {
        if matches!(fact.kind, Kind::Network | Kind::Stack | Kind::Image) {
            // These have no date of their own.
            return self.changes().any(|command| deed::makes(command, fact.kind, &fact.name));
        }
        let (created, ..) = fact.order();
        let machines = self.scene.world.view().machines.iter();
        let mut containers = machines.flat_map(|machine| &machine.containers);
        self.changes().any(|command| (command.started..=command.ended).contains(&created))
            && !containers.any(|own| own.task.is_some() && own.name == fact.name)
    }

    /// Whether a command of hers has made or changed an object, or the stack that it belongs to.
    fn is_touched(&self, fact: &Fact<'_>) -> bool {
        let stack = fact.name.split_once('_').filter(|_| fact.kind == Kind::Service);
        let names = |word: &String| {
            let name = word.split('=').next().unwrap_or_default();
            name == fact.name || stack.is_some_and(|(stack, _)| stack == name)
        };
        self.is_new(fact) || self.changes().any(|command| command.words.iter().any(names))
    }

    fn touched(&self, kind: Kind) -> Vec<Fact<'a>> {
        let mut all = facts(kind, self.scene.world).unwrap_or_default();
        all.retain(|fact| self.is_touched(fact));
        all
    }

    /// The line wants an answer at a port that nothing publishes, and she has made one server.
    fn unpublished_port(&self, claim: &Claim) -> Option<String> {
        let (Claim::Http { at, port, wanted: Response::Status(_) | Response::Body(_), .. }
        | Claim::Visited(Visit { at, port, end: End::Well | End::With(..), .. })) = claim
        else {
            return None;
        };
        let machines = self.scene.world.view().machines.iter();
        let is_open = machines.flat_map(|machine| &machine.ports).any(|open| open.port == *port);
        if is_open || matches!(at, Where::Site { .. }) {
            return None;
        }
        let servers = [self.touched(Kind::Service), self.touched(Kind::Container)].concat();
        let [server] = servers.as_slice() else { return None };
        let ports = server.field("ports")?;
        if !ports.contains("->") || ports.contains(&format!(":{port}->")) {
            return None;
        }
        let state = wording::state(server, "ports", self.scene.tongue)?;
        Some(say!(self.scene.tongue => "coach.contrast.port-unpublished", state, port))
    }

    /// She has sent a request that is the wanted one but for its machine or its page.
    fn other_visit(&self, line: &Line) -> Option<String> {
        let [Claim::Visited(wanted)] = line.claims.as_slice() else { return None };
        let last = std::slice::from_ref(self.scene.done.last()?);
        let scene = Scene { done: last, ..*self.scene };
        let tongue = scene.tongue;
        if wanted.end == End::Failing || scene.has_visited(wanted) {
            return None;
        }
        let with_any_page = Visit { end: End::Well, ..wanted.clone() };
        if matches!(wanted.end, End::With(..)) && scene.has_visited(&with_any_page) {
            return Some(say!(tongue => "coach.contrast.other-page"));
        }
        let anywhere = Visit { at: Where::Any, by: None, ..wanted.clone() };
        let by_anyone = Visit { by: None, ..wanted.clone() };
        if wanted.by == Some(Server::Other) && scene.has_visited(&by_anyone) {
            return Some(say!(tongue => "coach.contrast.own-task"));
        }
        let is_elsewhere = scene.has_visited(&anywhere) && !scene.has_visited(&by_anyone);
        is_elsewhere.then(|| say!(tongue => "coach.contrast.other-entry"))
    }
}
