//! The findings of one trial.

use super::told::noticed;
use super::{blind_at, finding, of_stack};
use crate::baseline::Service;
use crate::cause::Cause;
use crate::data::{Data, Reach, seems_file};
use crate::fault::{Blow, Fault, Flaw, Outage, attempts};
use crate::report::{Code, Finding, Level};
use crate::setup::{Declared, Setup};
use crate::stage::SECOND;
use crate::traffic::Traffic;
use crate::trial::{Seen, Trial};
use api::{FailureAction, PublishMode, RestartCondition, TaskState, UpdateOrder, UpdateState};
use lab::Writers;
use locale::say;

/// From this delay of a restart on, the visitors of a service call it down.
const LONG_DELAY_NS: i64 = 60_000_000_000;

/// A shorter pause in the update of a single task counts as a trade-off.
const SHORT_PAUSE_US: u64 = 10 * SECOND;

pub(crate) fn findings(setup: &Setup, trial: &Trial<'_>) -> Vec<Finding> {
    let (mut all, title) = (Vec::new(), trial.fault.title(setup));
    for seen in &trial.seen {
        let service = seen.service;
        let case =
            Case { setup, trial, own: &setup.services[service.at], service, seen, title: &title };
        let blow = trial.fault.blow(service);
        if trial.is_cut_short && blow.is_some() {
            all.push(case.finding(Cause::CutShort, &say!("rehearse.cut-short")));
        }
        match blow {
            Some(Blow::Release(flaw)) => all.extend(case.released(flaw)),
            Some(Blow::Kill) => all.extend(case.killed()),
            Some(Blow::Update) => all.extend(case.updated()),
            Some(Blow::Rollback) => {
                all.extend(case.doubled(Some(Writers::One), Cause::RollbackOverlaps))
            }
            Some(Blow::Stop | Blow::Crashes(_)) => {}
            None => all.extend(trial.fault.machine().and_then(|_| case.unplaced())),
        }
        // Whatever else happens under a bad release is the release's doing.
        if !matches!(trial.fault, Fault::Service(_, Blow::Release(_))) {
            all.extend(service.data.iter().filter_map(|it| case.left_behind(it)));
            all.extend([case.abandoned(), case.misplaced(), case.silent()].into_iter().flatten());
        }
    }
    if trial.is_cut_short && trial.fault.machine().is_some() {
        all.push(of_stack(
            setup,
            Cause::CutShort,
            format!("{title}: {}", say!("rehearse.cut-short")),
        ));
    }
    all
}

/// Whether a new task cannot safely start before the old one has stopped.
fn must_pause(service: &Service) -> bool {
    let overlaps = service.places.len() > 1 || service.update().order == UpdateOrder::StartFirst;
    let is_exclusive =
        |it: &Data| it.writers == Some(Writers::One) || !overlaps && it.reach != Reach::Container;
    has_host_port(service) || service.data.iter().any(is_exclusive)
}

fn has_host_port(service: &Service) -> bool {
    service.spec.endpoint.ports.iter().any(|it| it.publish_mode == PublishMode::Host)
}

/// One service in one trial.
struct Case<'a> {
    setup: &'a Setup,
    trial: &'a Trial<'a>,
    own: &'a Declared,
    service: &'a Service,
    seen: &'a Seen<'a>,
    title: &'a str,
}

impl Case<'_> {
    fn finding(&self, cause: Cause, what: &str) -> Finding {
        finding(self.own, cause, format!("{}: {what}", self.title))
    }

    /// A finding whose message is what the service's users noticed.
    fn noticed(&self, cause: Cause) -> Finding {
        self.finding(cause, &noticed(self.trial, self.seen).unwrap_or_default())
    }

    fn left_behind(&self, data: &Data) -> Option<Finding> {
        let (from, to) = self.trial.replaced(self.service)?;
        let Data { source, target: folder, .. } = data;
        let moved = |cause| {
            self.finding(
                cause,
                &say!("rehearse.data.moved", source = data.shown(self.own), from, to),
            )
        };
        match (data.reach, data.writers) {
            (Reach::Container, Some(_)) => {
                let found = self.finding(Cause::Unmounted, &say!("rehearse.data.unnamed", folder));
                // The basic code means that the lab has seen the data. Here only a row may know.
                let is_seen = self.service.traces.written.contains(folder);
                Some(Finding {
                    code: if is_seen { Code::DataLeftBehind } else { found.code },
                    ..found
                })
            }
            (Reach::Container, None) if data.is_usually_kept => {
                Some(self.finding(Cause::UnknownLoss, &say!("rehearse.data.unnamed", folder)))
            }
            (_, Some(_)) if self.is_renamed() => {
                Some(self.finding(Cause::Renamed, &say!("rehearse.data.renamed")))
            }
            (Reach::Container | Reach::AllMachines, _) => None,
            (Reach::Machine, _) if from == to => None,
            (Reach::Machine, Some(_)) => {
                let mut found = moved(Cause::Moves);
                if crate::file::binds(&self.own.body).any(|it| !crate::data::is_of_machine(it.0)) {
                    found.message.extend([" ", &say!("rehearse.data.or-rejected", to)]);
                }
                Some(found)
            }
            // What the lab has made up as a file is mostly a setting, which must fail no script.
            (Reach::Machine, None) if source.starts_with('/') && seems_file(self.own, folder) => {
                Some(Finding { code: Code::NotTested, ..moved(Cause::UnknownMoves) })
            }
            (Reach::Machine, None) => Some(moved(Cause::UnknownMoves)),
        }
    }

    /// Whether each new task has a new host name, under which its server finds no data.
    fn is_renamed(&self) -> bool {
        let name = &self.service.spec.task.container.hostname;
        let changes = name.is_empty() || crate::data::is_new_for_each_task(name);
        self.own.nature.needs_hostname && changes
    }

    fn unplaced(&self) -> Option<Finding> {
        let why = self.trial.stage.unplaced(&self.service.whole)?;
        // Replicas are there to outlast a machine, unless something on that machine holds them.
        let is_held = self.own.body.contains_key("volumes") || self.setup.machines.len() == 1;
        let is_needless = self.seen.running == 0 && self.service.places.len() > 1 && !is_held;
        let cause = if is_needless { Cause::OneNode } else { Cause::Tied };
        Some(self.finding(cause, &say!("rehearse.cannot-move", why)))
    }

    fn killed(&self) -> Vec<Finding> {
        let delay = self.service.spec.task.restart.as_ref().and_then(|it| it.delay_ns);
        let is_long =
            delay >= Some(LONG_DELAY_NS) && self.seen.away_us > 30 * SECOND && !self.may_be_job();
        let causes =
            [(self.service.places.len() == 1, Cause::OneTask), (is_long, Cause::LongDelay)];
        causes.into_iter().filter(|it| it.0).map(|it| self.noticed(it.1)).collect()
    }

    /// Whether the real program may be meant to end. A stand-in never does.
    fn may_be_job(&self) -> bool {
        let Service { spec, places, endpoint, .. } = self.service;
        let is_server = self.own.image.as_ref().is_some_and(|it| !it.config.ports.is_empty())
            && crate::data::has_usual_command(self.own);
        let is_used =
            endpoint.is_some() || !spec.endpoint.ports.is_empty() || self.service.has_check();
        !self.own.is_modelled() && !is_server && !is_used && places.len() == 1
    }

    /// The finding for a replica that the swarm no longer tries to run.
    fn abandoned(&self) -> Option<Finding> {
        let Self { trial, service, .. } = *self;
        let tasks = || trial.stage.tasks(&service.whole);
        let is_gone = matches!(trial.fault, Fault::Machine(_, Outage::Drain | Outage::PowerOff));
        if is_gone
            || tasks().filter(|it| it.desired_state <= TaskState::Running).count()
                >= service.places.len()
        {
            return None;
        }
        let policy = service.spec.task.restart.as_ref()?;
        let ended = tasks().filter(|it| it.status.state > TaskState::Running);
        let last = ended.max_by_key(|it| it.status.timestamp)?.status.state;
        let is_burst = matches!(trial.fault.blow(service), Some(Blow::Crashes(_)));
        let cause = match policy.condition {
            RestartCondition::None => Cause::NoRestart,
            RestartCondition::OnFailure if last == TaskState::Complete => {
                // A stand-in exits with 0, which says nothing about the real program.
                let is_known = self.own.has_model() || self.own.nature.ends_cleanly;
                if is_known || self.may_be_job() { Cause::CleanExit } else { Cause::UnknownExit }
            }
            _ if is_burst && policy.window_ns > Some(0) => Cause::Burst,
            RestartCondition::OnFailure | RestartCondition::Any => {
                attempts(service).map(|_| Cause::Attempts)?
            }
        };
        let mut found = self.finding(cause, &say!("rehearse.not-restarted"));
        if cause == Cause::CleanExit && attempts(service).is_some() && policy.window_ns <= Some(0) {
            found.message.extend([" ", &say!("rehearse.also-attempts")]);
        }
        if self.may_be_job() && found.level == Level::Serious {
            found.level = Level::Unknown;
            found.message.extend([" ", &say!("rehearse.may-be-job")]);
        }
        Some(found)
    }

    /// The finding for a task that has moved to a machine on which it is of no use.
    fn misplaced(&self) -> Option<Finding> {
        if let Some(machine) = blind_at(&self.trial.stage, self.own) {
            let what = say!("rehearse.moved-to-worker", machine);
            return Some(self.finding(Cause::OnWorker, &what));
        }
        let (from, to) = self.trial.replaced(self.service).filter(|(from, to)| from != to)?;
        let is_lost = has_host_port(self.service) && self.service.places.len() == 1;
        is_lost.then(|| self.finding(Cause::PortMoves, &say!("rehearse.port-moved", from, to)))
    }

    /// The finding for answers that do not come back, where no other finding tells why.
    fn silent(&self) -> Option<Finding> {
        let Self { setup, trial, .. } = *self;
        let explains = |it: &Seen<'_>| {
            let has_moved = trial.replaced(it.service).is_some_and(|(from, to)| from != to);
            it.running == 0
                || blind_at(&trial.stage, &setup.services[it.service.at]).is_some()
                || has_host_port(it.service) && (has_moved || it.running < it.service.places.len())
                || has_moved && it.service.data.iter().any(|it| it.writers.is_some())
        };
        let is_unexplained =
            trial.is_silent(self.seen) && !trial.is_cut_short && !trial.seen.iter().any(explains);
        is_unexplained.then(|| self.noticed(Cause::NoReturn))
    }

    /// The finding for data with so many writers that two containers had at once.
    fn doubled(&self, writers: Option<Writers>, cause: Cause) -> Option<Finding> {
        let all = self.seen.doubled.iter().map(|at| &self.service.data[*at]);
        let source =
            Vec::from_iter(all.filter(|it| it.writers == writers).map(|it| it.shown(self.own)))
                .join("`, `");
        (!source.is_empty()).then(|| self.finding(cause, &say!("rehearse.two-writers", source)))
    }

    fn updated(&self) -> Vec<Finding> {
        let Self { trial, service, own, seen, .. } = *self;
        let mut all = Vec::new();
        let state = trial.update_state(service).filter(|it| *it != UpdateState::Completed);
        if let Some(why) = trial.stage.unplaced(&service.whole) {
            all.push(self.finding(Cause::NoRoom, &say!("rehearse.stuck.unplaced", why)));
        } else if let Some(state) = state.filter(|_| !trial.is_cut_short) {
            all.push(self.finding(Cause::Halts, &say!("rehearse.stuck", state = state.as_str())));
        }
        all.extend(self.doubled(Some(Writers::One), Cause::Overlaps));
        all.extend(self.doubled(None, Cause::UnknownWriters));
        let is_usual =
            service.places.len() == 1 && service.update().order == UpdateOrder::StopFirst;
        all.extend(match seen.traffic.as_ref().map(Traffic::lost_us) {
            // Several tasks need never be away together.
            Some(1..)
                if must_pause(service) && (service.places.len() == 1 || seen.away_us == 0) =>
            {
                Some(self.noticed(Cause::Pause))
            }
            Some(1..SHORT_PAUSE_US) if is_usual => Some(self.noticed(Cause::UsualPause)),
            Some(1..) => Some(self.noticed(Cause::Gap)),
            // The lab's programs start faster than real ones, so only a health check proves this.
            Some(0) if !service.has_check() => {
                let cause = if own.is_modelled() { Cause::Remark } else { Cause::UnknownStart };
                Some(finding(own, cause, say!("rehearse.no-check")))
            }
            Some(0) | None => None,
        });
        all
    }

    /// The finding for a bad release that has left no good task.
    fn released(&self, flaw: Flaw) -> Option<Finding> {
        let Self { trial, service, .. } = *self;
        let good = &trial.baseline.stage.running(&service.whole).next()?.0.spec;
        let mut wanted =
            trial.stage.tasks(&service.whole).filter(|it| it.desired_state <= TaskState::Running);
        let Some(state) = trial.update_state(service) else {
            return Some(self.finding(Cause::CutShort, &say!("rehearse.not-begun")));
        };
        if wanted.any(|it| it.spec == *good) || trial.is_cut_short && state != UpdateState::Updating
        {
            return None;
        }
        let (update, tasks) = (service.update(), service.places.len());
        let is_at_once = update.parallelism == 0 || update.parallelism >= tasks as u64;
        let is_plain = update.failure_action == FailureAction::Pause;
        let wants_no_pause =
            tasks > 1 || update.order == UpdateOrder::StartFirst && service.endpoint.is_some();
        let is_unnoticed = flaw == Flaw::Hangs && self.seen.running > 0;
        let cause =
            if state == UpdateState::Updating && update.failure_action != FailureAction::Continue {
                // Docker has not yet decided about the tasks that it has started.
                return None;
            } else if is_plain && !wants_no_pause {
                Cause::OnlyTask
            } else if is_unnoticed {
                Cause::Unwatched
            } else if state == UpdateState::Paused && (tasks == 1 || !is_at_once) {
                Cause::LateHalt
            } else {
                Cause::Unguarded
            };
        let mut found = self.finding(cause, &say!("rehearse.released", state = state.as_str()));
        // A lone task is no worse off for asking for a rollback.
        if cause == Cause::Unwatched && !wants_no_pause {
            found.level = Level::TradeOff;
        }
        Some(found)
    }
}
