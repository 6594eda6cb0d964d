//! Steady traffic in the open lab: its switch, the two strips, and the way of an old customer.
//!
//! A work that reopens plays only the customers of its last ten minutes.

use super::OpenLab;
use super::watcher::{BranchLog, Watcher};
use api::{ServiceId, Timestamp, UpdateState};
use lab::request_trace::RequestTrace;
use lab::{Lab, RequestId};
use lesson::playthrough::Branch;
use lesson::story::Story;
use lesson::{Player, Switch};
use locale::{Language, say};
use rehearsal::customers::{Call, Customers, INTERVAL_US, KEPT_US};
use rehearsal::strip::{Event, EventKind, Strip};
use support::Rc;
use terminal::Finished;
use terminal::browser::Address;
use wire::{Customer, Sight, Try};

/// The traffic of one way through the lab. Undo takes it back with the workbench.
#[derive(Clone, Default)]
pub(super) struct Traffic {
    pub(super) is_on: bool,
    customers: Option<Customers>,
    /// The last try before the traffic was restarted or moved to another address.
    earlier: Option<Strip>,
    /// The number of steps whose `traffic` blocks have been applied.
    obeyed: usize,
    /// The updates that were paused or rolling back at the last look.
    given_up: Vec<(ServiceId, UpdateState)>,
}

/// A try that was taken back.
pub(super) struct Undone {
    way: Branch<BranchLog>,
    strip: Strip,
    /// The instant to which the lab went back.
    since: Timestamp,
}

/// Beside Docker and the words for faults, these programs may change what customers meet.
const CHANGERS: [&str; 6] = ["systemctl", "service", "ufw", "reboot", "poweroff", "shutdown"];

fn changes_host(words: &[String]) -> bool {
    let Some((program, args)) = words.split_first() else { return false };
    let points_domain =
        terminal::spellings("dominio").contains(&program.as_str()) && !args.is_empty();
    points_domain || CHANGERS.contains(&program.as_str()) && args.iter().all(|arg| arg != "status")
}

/// The services that customers have reached, and those that were created while they called.
fn in_focus(customers: &Customers, view: &lab::View) -> Vec<String> {
    let mut names = customers.services.clone();
    let since = customers.strip.visits.first().map(|visit| visit.at);
    for lab::ServiceView { service, .. } in view.swarm.iter().flat_map(|swarm| &swarm.services) {
        if since.is_some_and(|since| service.meta.created_at >= since) {
            names.push(service.spec.annotations.name.clone());
        }
    }
    names
}

impl Traffic {
    /// When the next customer comes, at this instant or later.
    pub(super) fn next_customer(&self, earliest: Timestamp) -> Option<Timestamp> {
        Some(self.customers.as_ref().filter(|_| self.is_on)?.due_from(earliest))
    }

    /// Forgets the customers, as if none had ever called.
    pub(super) fn clear(&mut self) {
        (self.is_on, self.customers, self.earlier) = (false, None, None);
    }

    pub(super) fn calling(&mut self) -> Option<&mut Customers> {
        self.customers.as_mut().filter(|_| self.is_on)
    }

    /// The customers so far, with the commands that have not ended yet.
    fn strip(&self, workbench: &terminal::Workbench) -> Option<Strip> {
        let mut strip = self.customers.as_ref()?.strip.clone();
        let running =
            workbench.view().machines.iter().filter_map(|own| workbench.running(&own.name));
        for (line, at) in running.filter(|_| self.is_on) {
            let commands = terminal::command_line::commands(line);
            let changes = commands.iter().any(|command| docker::changes_state(&command.words));
            if changes && strip.events.iter().all(|own| own.at != at) {
                strip.note(Event { at, kind: EventKind::Command, label: line.to_owned() });
            }
        }
        Some(strip)
    }
}

impl Watcher {
    pub(super) fn switch_traffic(&mut self, switch: Switch) {
        self.fleeting.is_traffic_shown = false;
        let traffic = &mut self.annals.traffic;
        let Switch::On(address) = switch else {
            traffic.is_on = false;
            return;
        };
        if traffic.calling().is_some_and(|customers| customers.strip.address == address) {
            return;
        }
        traffic.is_on = true;
        if let Some(earlier) = traffic.customers.replace(Customers::new(address)) {
            let (_, last_try) = earlier.strip.tries();
            traffic.earlier = Some(last_try).filter(|own| own.is_stirred_since(Timestamp(0)));
        }
    }

    /// Obeys the `traffic` blocks up to the step that the learner reads. So a finished step keeps
    /// its customers until "Continuar".
    pub(super) fn follow_traffic_blocks(&mut self, player: &Player) {
        let read = self.page.min(player.current()) + 1;
        let begun = player.lesson().steps.iter().take(read).skip(self.annals.traffic.obeyed);
        self.annals.traffic.obeyed = self.annals.traffic.obeyed.max(read);
        if let Some(switch) = begun.rev().find_map(|step| step.traffic.clone()) {
            self.switch_traffic(switch);
        }
    }

    pub(super) fn mark_on_strip(&mut self, at: Timestamp, kind: EventKind, label: String) {
        if let Some(customers) = self.annals.traffic.calling() {
            customers.strip.note(Event { at, kind, label });
            self.fleeting.is_traffic_shown = false;
        }
    }

    /// A command that only looks gets no mark. One inside a script is marked as the line that was
    /// typed, since the student may have to find out what the script did.
    pub(super) fn mark_commands(&mut self, finished: &[Finished]) {
        for command in finished.iter().filter(|command| !command.from_map) {
            let is_typed = command.words.first().is_some_and(|word| command.line.contains(word));
            if command.changes_state || changes_host(&command.words) {
                let label = if is_typed { command.text() } else { command.line.clone() };
                self.mark_on_strip(command.started, EventKind::Command, label);
            } else if terminal::is_fault(&command.words) && !command.failed() {
                self.mark_on_strip(command.started, EventKind::Fault, command.text());
            }
        }
    }

    /// Marks the instant at which the swarm pauses an update, or begins to roll it back.
    pub(super) fn mark_given_up_updates(&mut self, workbench: &terminal::Workbench) {
        use UpdateState::{Paused, RollbackPaused, RollbackStarted};
        let Some(swarm) = workbench.view().swarm.clone() else { return };
        let known = std::mem::take(&mut self.annals.traffic.given_up);
        for lab::ServiceView { service, .. } in &swarm.services {
            let state = service.update_status.as_ref().map(|update| update.state);
            let Some(state @ (Paused | RollbackPaused | RollbackStarted)) = state else { continue };
            self.annals.traffic.given_up.push((service.id, state));
            if !known.contains(&(service.id, state)) {
                let label = if state == RollbackStarted {
                    "rollback".to_owned()
                } else {
                    say!("story.update.paused")
                };
                self.mark_on_strip(workbench.now(), EventKind::Swarm, label);
            }
        }
    }
}

impl OpenLab {
    /// The last try of a way that was left at this instant, if anything happened in the rest of it.
    pub(super) fn undone_try(&self, way: &Branch<BranchLog>) -> Option<Undone> {
        let (_, strip) = way.memory().traffic.strip(way.workbench())?.tries();
        let since = self.workbench().now();
        strip.is_stirred_since(since).then(|| Undone { way: way.clone(), strip, since })
    }

    /// The traffic for a frame. The previous value is reused while nothing has changed.
    pub(super) fn traffic_shown(&self) -> Option<Rc<wire::Traffic>> {
        let customers = self.annals().traffic.customers.as_ref()?;
        let fleeting = &self.watcher().fleeting;
        let has_changed = !fleeting.is_traffic_shown || !fleeting.is_lesson_shown;
        if let Some(old) = &self.screen.frame.traffic
            && old.latest.visits.last() == customers.strip.visits.last()
            && !has_changed
        {
            return Some(old.clone());
        }
        let (before, latest) = self.annals().traffic.strip(self.workbench())?.tries();
        let last = customers.latest.as_ref().filter(|_| self.annals().traffic.is_on);
        Some(Rc::new(wire::Traffic {
            is_on: self.annals().traffic.is_on,
            is_cut: customers.strip.visits.len() as u64 >= KEPT_US / INTERVAL_US,
            former: self.former_try(before, &latest.address),
            latest,
            way: last.map(|trace| self.customer_story(self.workbench().lab(), trace)),
            services: in_focus(customers, self.workbench().view()),
        }))
    }

    /// The most recent of the tries with which the latest one can be compared.
    fn former_try(&self, before: Option<Strip>, address: &Address) -> Option<Strip> {
        let is_kept = |strip: &Strip| strip.address == *address;
        let before = before.or_else(|| self.annals().traffic.earlier.clone().filter(is_kept));
        let Some(Undone { strip, since, .. }) = &self.past.undone else { return before };
        let is_outdated = before.as_ref().is_some_and(|before| before.is_stirred_since(*since));
        if is_outdated || strip.address != *address { before } else { Some(strip.clone()) }
    }

    /// The story of a request that was played on a copy of the lab.
    fn customer_story(&self, copy: &Lab, trace: &RequestTrace) -> Rc<Story> {
        let mut story = Story::of(copy, trace, self.hides_causes_of(trace), Language::reader());
        // The copy's number may be that of a request of the learner's.
        story.id = RequestId(u64::MAX);
        Rc::new(story)
    }

    pub(crate) fn show_customer(&mut self, of: Try, at: Timestamp) {
        self.screen.customer = self.recall_customer(of, Sight { at, request: None, step: None });
    }

    /// Plays a customer of a strip again, on the lab of its instant.
    pub(super) fn recall_customer(&self, of: Try, sight: Sight) -> Option<Customer> {
        let shown = self.screen.frame.traffic.as_ref()?;
        let strip = match of {
            Try::Former => shown.former.as_ref()?,
            Try::Latest => &shown.latest,
        };
        let (workbench, sight) =
            match self.past.undone.as_ref().filter(|undone| undone.strip == *strip) {
                Some(undone) => (undone.way.workbench_at(sight.at)?, None),
                None => (self.history.branch().workbench_at(sight.at)?, Some(sight)),
            };
        let call = Call::play(&workbench, &strip.address)?;
        let story = self.customer_story(call.workbench.lab(), &call.trace);
        Some(self.recalled(story, workbench.lab(), sight))
    }
}
