//! One pass over a plan: its deployment, and then a trial for each fault. It goes on in pieces.

use crate::diagnosis::peers;
use crate::judge::{assumptions, at_rest, excuse, in_trial, one_manager, untested};
use crate::read::plan::Plan;
use crate::read::setup::{Reason, Setup};
use crate::read::{data, inputs, stated, traefik};
use crate::report::cause::Cause;
use crate::report::{Accept, Finding, Level, Report, quote, told};
use crate::trials::baseline::{self, Baseline, Service};
use crate::trials::fault::{self, Fault, Scope};
use crate::trials::testbed::Replay;
use crate::trials::trial::{self, Trial};
use crate::trials::{deploy, proxy};

use locale::say;
use terminal::Workbench;

pub(crate) struct Run {
    pub(crate) setup: Setup,
    /// The plan's swarm, with nothing in it.
    pub(crate) swarm: Workbench,
    pub(crate) scope: Scope,
    /// The lab before any fault. It is `None` until the last deployment is done.
    pub(crate) baseline: Option<Baseline>,
    /// The way to the lab of that deployment, which still has the services that fail.
    deployed: Option<Replay>,
    pub(crate) faults: Vec<Fault>,
    pub(crate) report: Report,
}

impl Run {
    pub(crate) fn new(plan: Plan, swarm: Workbench, scope: Scope) -> Result<Self, String> {
        let mut setup = Setup::read(plan)?;
        for service in &mut setup.services {
            service.look_up(swarm.lab());
            if proxy::version(service).is_some() && traefik::lacks_settings(service) {
                service.stand_in = Some(Reason::NoConfiguration);
            }
            if let Some(name) = data::misstated(service) {
                let place = service.stack.place(&service.key, &[stated::KEY]);
                let refusal = say!("rehearse.stated.no-mount", place, name);
                return Err(setup.mask.sentence(&refusal));
            }
        }

        Ok(Self {
            setup,
            swarm,
            scope,
            baseline: None,
            deployed: None,
            faults: Vec::new(),
            report: Report::default(),
        })
    }

    pub(crate) const fn is_over(&self) -> bool {
        self.report.trials.len() > self.faults.len()
    }

    /// Does the next piece of a run that is not over: a deployment, or a trial.
    pub(crate) fn advance(&mut self) -> Result<(), String> {
        let number = self.report.trials.len();
        let found = match &self.baseline {
            None => self.deploy().map_err(|refusal| self.setup.mask.quoted(&refusal))?,
            Some(baseline) => {
                let trial = Trial::run(baseline, &self.faults[number - 1])?;
                self.report.trials.push(told::trial(&self.setup, &trial).masked(&self.setup.mask));
                self.report.outages.add(&self.setup, &trial);
                in_trial::findings(&self.setup, &trial)
            }
        };
        for finding in found {
            let trial = (finding.level != Level::Untested).then_some(number);
            let message = self.setup.mask.sentence(&finding.message);
            let request = finding.request.as_ref().map(|it| self.setup.mask.sentence(it));
            self.report.add(Finding { trial, message, request, ..finding });
        }
        if self.is_over() {
            let stated = self.setup.services.iter().flat_map(|service| &service.stated.accepted);
            let masked = |accept: &Accept| Accept {
                reason: self.setup.mask.sentence(&accept.reason),
                ..accept.clone()
            };
            self.report.close(self.setup.plan.accepted.iter().chain(stated).map(masked));
        }
        Ok(())
    }

    /// Deploys the stacks. If a service fails and the lab may be to blame, it gets a stand-in, and
    /// the next piece is another deployment.
    fn deploy(&mut self) -> Result<Vec<Finding>, String> {
        let setup = &mut self.setup;
        let mut seen = baseline::watch(setup, deploy::deploy(setup, self.swarm.clone())?)?;
        if replace_unconfigured(setup, &seen) || replace_excused(setup, &mut seen) {
            return Ok(Vec::new());
        }
        let mut found =
            [at_rest::findings(setup, &seen), untested::findings(setup, &seen)].concat();
        found.extend(assumptions::findings(setup, &seen));
        found.extend(one_manager::finding(setup));
        let answering = seen.running().filter(|service| service.working_endpoint().is_some());
        self.report.answering =
            answering.map(|service| setup.services[service.at].name.clone()).collect();
        self.report.trials.push(told::deployment(setup, &seen).masked(&setup.mask));
        self.deployed = Some(seen.testbed.replay());
        seen.remove_others()?;
        self.faults = fault::all(setup, &seen, &self.scope);
        self.baseline = Some(seen);
        Ok(found)
    }

    pub(crate) fn replay(&self, trial: usize) -> Option<(String, Replay)> {
        let Some(fault) = trial.checked_sub(1) else {
            return Some((self.report.trials.first()?.title.clone(), self.deployed.clone()?));
        };
        let fault = self.faults.get(fault)?;
        Some((fault.title(&self.setup), trial::replay(self.baseline.as_ref()?, fault)))
    }
}

/// Gives a stand-in to each Traefik that lacks part of its routes, once it has shown that it takes
/// its settings. Returns whether there was one.
fn replace_unconfigured(setup: &mut Setup, seen: &Baseline) -> bool {
    let mut has_replaced = false;
    for service in &seen.services {
        let own = &setup.services[service.at];
        let is_traefik = proxy::version(own).is_some() && own.stand_in.is_none();
        let crashes = at_rest::trouble(setup, seen, service) == Some(Cause::Crashes);
        if is_traefik && !crashes && traefik::lacks_routing(setup, own) {
            setup.services[service.at].stand_in = Some(Reason::NoConfiguration);
            has_replaced = true;
        }
    }
    has_replaced
}

/// Gives a stand-in to each service whose failure may be the lab's. Returns whether there was one.
fn replace_excused(setup: &mut Setup, seen: &mut Baseline) -> bool {
    let mut has_replaced = false;
    for at in 0..seen.services.len() {
        if at_rest::is_behind_blind_proxy(setup, seen, &seen.services[at]) {
            seen.services[at].endpoint = None;
        }
        if setup.services[at].stand_in.is_some() {
            continue;
        }
        let service = &seen.services[at];
        let Some(cause) = at_rest::trouble(setup, seen, service) else { continue };
        let mut awaited =
            peers::failed(&seen.observed(), service).into_iter().map(|at| &seen.services[at]);
        if cause.may_follow_from_peer() && awaited.any(|peer| fails_by_itself(setup, seen, peer)) {
            continue;
        }
        let suspects = excuse::suspects(setup, seen, service, cause);
        let lacks = setup.mask.quoted(&suspects.join(", "));
        if !lacks.is_empty() {
            let missing = inputs::missing_files(&setup.services[at], &suspects);
            let missing = missing.iter().map(|path| setup.mask.quoted(path)).collect();
            let said = quote::last_words(service, &setup.mask);
            setup.services[at].stand_in = Some(Reason::Doubt { lacks, said, missing });
            has_replaced = true;
        }
    }
    has_replaced
}

/// Whether nothing that the lab made up or lacks could have caused a service's failure.
fn fails_by_itself(setup: &Setup, seen: &Baseline, service: &Service) -> bool {
    let cause = at_rest::trouble(setup, seen, service);
    cause.is_some_and(|cause| excuse::suspects(setup, seen, service, cause).is_empty())
}
