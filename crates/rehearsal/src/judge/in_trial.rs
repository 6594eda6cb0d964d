//! The findings of one trial.

use super::rules::data::Replacement;
use super::rules::outage::{self, Aftermath};
use super::rules::restart::{self, Abandoned};
use super::rules::update::{self, BadRelease, Update};
use super::rules::{self, Ruling};
use super::{blind_at, finding, of_stack, readers};
use crate::diagnosis::observation::Observed;
use crate::read::data::{self, Data, Reach};
use crate::read::file::binds;
use crate::read::setup::{Declared, Reason, Setup};
use crate::report::cause::Cause;
use crate::report::told::noticed;
use crate::report::{Finding, Level};
use crate::trials::baseline::Service;
use crate::trials::fault::{Fault, Flaw, Outage, ServiceFault, attempts};
use crate::trials::trial::{Seen, Trial};
use api::{Task, TaskState, UpdateOrder, UpdateState};
use lab::Writers;
use locale::say;

pub(crate) fn findings(setup: &Setup, trial: &Trial<'_>) -> Vec<Finding> {
    let mut all = Vec::new();
    for seen in &trial.seen {
        let case = Case::new(setup, trial, seen);
        all.extend(case.of_fault());
        // Whatever else happens under a bad release is the release's doing.
        if !matches!(trial.fault, Fault::Service(_, ServiceFault::Release(_))) {
            all.extend(seen.service.data.iter().filter_map(|data| case.left_behind(data)));
            all.extend(case.cut_off_from_writers());
            all.extend(case.abandoned());
            all.extend(case.misplaced());
            all.extend(case.silent());
        }
    }
    if trial.is_cut_short && trial.fault.machine().is_some() {
        let message = format!("{}: {}", trial.fault.title(setup), say!("rehearse.cut-short"));
        all.push(of_stack(setup, Cause::CutShort, message));
    }
    all
}

/// One service in one trial.
struct Case<'a> {
    setup: &'a Setup,
    trial: &'a Trial<'a>,
    own: &'a Declared,
    service: &'a Service,
    seen: &'a Seen<'a>,
}

impl<'a> Case<'a> {
    fn new(setup: &'a Setup, trial: &'a Trial<'a>, seen: &'a Seen<'a>) -> Self {
        Self { setup, trial, own: &setup.services[seen.service.at], service: seen.service, seen }
    }

    fn finding(&self, ruling: impl Into<Ruling>, what: &str) -> Finding {
        finding(self.own, ruling, format!("{}: {what}", self.trial.fault.title(self.setup)))
    }

    /// A finding whose message is what the service's users noticed.
    fn noticed(&self, cause: Cause) -> Finding {
        self.finding(cause, &noticed(self.trial, self.seen).unwrap_or_default())
    }

    /// The findings that only this kind of fault can show.
    fn of_fault(&self) -> Vec<Finding> {
        let Some(fault) = self.trial.fault.on_service(self.service) else {
            return Vec::from_iter(self.without_node());
        };
        let mut all = Vec::new();
        if self.trial.is_cut_short {
            all.push(self.finding(Cause::CutShort, &say!("rehearse.cut-short")));
        }
        match fault {
            ServiceFault::Release(flaw) => all.extend(self.released(flaw)),
            ServiceFault::Kill => {
                let causes = outage::killed(&self.aftermath());
                all.extend(causes.into_iter().map(|cause| self.noticed(cause)));
            }
            ServiceFault::Update => {
                all.extend(self.stuck());
                all.extend(self.doubled(Some(Writers::One), Cause::Overlaps));
                all.extend(self.doubled(None, Cause::UnknownWriters));
                all.extend(self.updated());
            }
            ServiceFault::Rollback => {
                all.extend(self.doubled(Some(Writers::One), Cause::RollbackOverlaps))
            }
            ServiceFault::Stop | ServiceFault::Crashes(_) => {}
        }
        all
    }

    fn aftermath(&self) -> Aftermath {
        let Self { setup, trial, own, service, seen } = *self;
        let policy = service.spec.task.restart.as_ref();
        Aftermath {
            replicas: service.places.len(),
            running: seen.running,
            away_us: seen.away_us,
            restart_delay_ns: policy.and_then(|policy| policy.delay_ns).unwrap_or(0),
            may_be_job: self.may_be_job(),
            needs_its_machine: own.body.contains_key("volumes") || setup.machines.len() == 1,
            has_moved: trial.replaced(service).is_some_and(|(from, to)| from != to),
            has_host_port: service.has_host_port(),
            holds_data: service.data.iter().any(|data| data.writers.is_some()),
            is_blind: blind_at(&trial.testbed, own).is_some(),
        }
    }

    /// Whether the real program may be meant to end. A stand-in never does.
    fn may_be_job(&self) -> bool {
        let (Observed { spec, endpoint, .. }, places) = (&**self.service, &self.service.places);
        let is_server = self.own.exposes_port() && data::has_usual_command(self.own);
        let is_used =
            endpoint.is_some() || !spec.endpoint.ports.is_empty() || self.service.has_check();
        !self.own.is_modelled() && !is_server && !is_used && places.len() == 1
    }

    fn tasks(&self) -> impl Iterator<Item = &Task> {
        self.trial.testbed.tasks(&self.service.full_name)
    }

    /// The tasks that the swarm still means to run.
    fn wanted_tasks(&self) -> impl Iterator<Item = &Task> {
        self.tasks().filter(|task| task.desired_state <= TaskState::Running)
    }

    fn left_behind(&self, data: &Data) -> Option<Finding> {
        let Self { own, service, .. } = *self;
        let (from, to) = self.trial.replaced(service)?;
        let hostname = &service.spec.task.container.hostname;
        let hostname_changes = hostname.is_empty() || data::is_new_for_each_task(hostname);
        let is_excused = matches!(own.stand_in, Some(Reason::Doubt { .. }));
        let has_volume = service.data.iter().any(|other| other.reach != Reach::Container);
        let ruling = rules::data::left_behind(&Replacement {
            reach: data.reach,
            holds_data: data.writers.is_some(),
            is_usually_kept: data.is_usually_kept,
            was_written: service.traces.written.contains(&data.target),
            is_renamed: own.traits.needs_hostname && hostname_changes,
            has_moved: from != to,
            may_lie_elsewhere: is_excused && has_volume,
            is_bound_file: data.source.starts_with('/') && data::seems_file(own, &data.target),
        })?;
        let mut what = if data.reach == Reach::Container {
            say!("rehearse.data.unnamed", folder = data.target)
        } else if ruling.cause == Cause::Renamed {
            say!("rehearse.data.renamed")
        } else {
            say!("rehearse.data.moved", source = data.shown(own), from, to)
        };
        let binds_own_path = binds(&own.body).any(|(source, _)| !data::is_of_machine(source));
        if ruling.cause == Cause::Moves && binds_own_path {
            what.extend([" ", &say!("rehearse.data.or-rejected", to)]);
        }
        Some(self.finding(ruling, &what))
    }

    const fn has_lost_machine(&self) -> bool {
        matches!(self.trial.fault, Fault::Machine(_, Outage::Drain | Outage::PowerOff))
    }

    /// The findings for a reader and a writer that had shared a machine only by chance.
    fn cut_off_from_writers(&self) -> Vec<Finding> {
        let Self { setup, trial, service, .. } = *self;
        if !self.has_lost_machine() {
            return Vec::new();
        }
        let all = readers::cut_off(setup, trial.baseline, &trial.testbed, service);
        all.into_iter().map(|(ruling, message)| self.finding(ruling, &message)).collect()
    }

    /// The finding for a task that no node takes after a machine's fault.
    fn without_node(&self) -> Option<Finding> {
        self.trial.fault.machine()?;
        let cause = outage::without_node(&self.aftermath());
        // A global service has no task that waits: it is simply gone with its only node.
        let is_global = self.service.spec.mode == api::ServiceMode::Global;
        if is_global && self.has_lost_machine() && self.seen.running == 0 {
            return Some(self.noticed(cause));
        }
        let why = self.trial.testbed.unplaced(&self.service.full_name)?;
        Some(self.finding(cause, &say!("rehearse.cannot-move", why)))
    }

    /// The finding for a replica that the swarm no longer tries to run.
    fn abandoned(&self) -> Option<Finding> {
        let Self { trial, service, own, .. } = *self;
        if self.has_lost_machine() || self.wanted_tasks().count() >= service.places.len() {
            return None;
        }
        let policy = service.spec.task.restart.as_ref()?;
        let ended = self.tasks().filter(|task| task.status.state > TaskState::Running);
        let last = ended.max_by_key(|task| task.status.timestamp)?;
        let fault = trial.fault.on_service(service);
        let replica = Abandoned {
            condition: policy.condition,
            limits_attempts: attempts(service).is_some(),
            has_window: policy.window_ns > Some(0),
            crashed_in_a_row: matches!(fault, Some(ServiceFault::Crashes(_))),
            exited_with_zero: last.status.state == TaskState::Complete,
            exit_is_known: own.has_model() || own.traits.ends_cleanly,
            may_be_job: self.may_be_job(),
        };
        let ruling = restart::abandoned(&replica)?;
        let mut sentences = vec![say!("rehearse.not-restarted")];
        if ruling.cause == Cause::CleanExit && replica.limits_attempts && !replica.has_window {
            sentences.push(say!("rehearse.also-attempts"));
        }
        if replica.may_be_job && ruling.level == Level::Unknown {
            sentences.push(say!("rehearse.may-be-job"));
        }
        Some(self.finding(ruling, &sentences.join(" ")))
    }

    /// The finding for a task that has moved to a machine on which it is of no use.
    fn misplaced(&self) -> Option<Finding> {
        if let Some(machine) = blind_at(&self.trial.testbed, self.own) {
            return Some(self.finding(Cause::OnWorker, &say!("rehearse.moved-to-worker", machine)));
        }
        let (from, to) = self.trial.replaced(self.service)?;
        outage::port_has_moved(&self.aftermath())
            .then(|| self.finding(Cause::PortMoves, &say!("rehearse.port-moved", from, to)))
    }

    /// The finding for answers that do not come back, where no other finding tells why.
    fn silent(&self) -> Option<Finding> {
        let Self { setup, trial, .. } = *self;
        if !trial.is_silent(self.seen) || trial.is_cut_short {
            return None;
        }
        let mut services = trial.seen.iter().map(|seen| Case::new(setup, trial, seen).aftermath());
        let is_explained = services.any(|service| outage::explains_silence(&service));
        (!is_explained).then(|| self.noticed(Cause::NoReturn))
    }

    /// Reports the mounts of this kind that two containers used at the same time.
    fn doubled(&self, writers: Option<Writers>, cause: Cause) -> Option<Finding> {
        let doubled = self.seen.doubled.iter().map(|at| &self.service.data[*at]);
        let of_kind = doubled.filter(|data| data.writers == writers);
        let source = Vec::from_iter(of_kind.map(|data| data.shown(self.own))).join("`, `");
        (!source.is_empty()).then(|| self.finding(cause, &say!("rehearse.two-writers", source)))
    }

    /// The finding for a good update that did not come to its end.
    fn stuck(&self) -> Option<Finding> {
        if let Some(why) = self.trial.testbed.unplaced(&self.service.full_name) {
            return Some(self.finding(Cause::NoRoom, &say!("rehearse.stuck.unplaced", why)));
        }
        let state = self.trial.update_state(self.service)?;
        if state == UpdateState::Completed || self.trial.is_cut_short {
            return None;
        }
        Some(self.finding(Cause::Halts, &say!("rehearse.stuck", state = state.as_str())))
    }

    /// The finding for what visitors noticed of a good update.
    fn updated(&self) -> Option<Finding> {
        let Self { service, own, seen, .. } = *self;
        let takes_one_writer = service.data.iter().any(|data| data.writers == Some(Writers::One));
        let update = Update {
            replicas: service.places.len(),
            starts_first: service.update().order == UpdateOrder::StartFirst,
            order_is_written: own.deploy()["update_config"]["order"].is_string(),
            lost_us: seen.traffic.as_ref()?.lost_us(),
            was_away: seen.away_us > 0,
            is_exclusive: service.has_host_port() || takes_one_writer,
            has_volume: service.data.iter().any(|data| data.reach != Reach::Container),
            has_check: service.has_check(),
            is_modelled: own.is_modelled(),
        };
        if let Some(cause) = update::lost_requests(&update) {
            return Some(self.noticed(cause));
        }
        Some(finding(own, update::unproven(&update)?, say!("rehearse.no-check")))
    }

    /// The finding for a bad release that has left no good task.
    fn released(&self, flaw: Flaw) -> Option<Finding> {
        let Self { trial, service, .. } = *self;
        let (good, _) = trial.baseline.testbed.running(&service.full_name).next()?;
        let Some(state) = trial.update_state(service) else {
            return Some(self.finding(Cause::CutShort, &say!("rehearse.not-begun")));
        };
        if self.wanted_tasks().any(|task| task.spec == good.spec) {
            return None;
        }
        let config = service.update();
        let ruling = update::bad_release(&BadRelease {
            state,
            failure_action: config.failure_action,
            replicas: service.places.len(),
            parallelism: config.parallelism,
            overlaps_for_visitors: config.order == UpdateOrder::StartFirst
                && service.endpoint.is_some(),
            is_unnoticed: flaw == Flaw::Hangs && self.seen.running > 0,
            is_cut_short: trial.is_cut_short,
        })?;
        Some(self.finding(ruling, &say!("rehearse.released", state = state.as_str())))
    }
}
