//! REHEARSAL: a person's stack file is deployed in a lab, and faults are tried on copies of it.
//!
//! | module | what it does |
//! |---|---|
//! | [`plan`], `file` | what a file asks of its surroundings, and the file as the lab deploys it |
//! | `stage`, `deploy`, `proxy` | a lab with the stack, and with what the stack expects beside it |
//! | `baseline`, `endpoints` | which services run when nothing goes wrong, and where they answer |
//! | `trial`, [`traffic`] | one fault under steady requests |
//! | `judge`, [`report`] | what the trials have shown, in words and with the lines that cure it |
//!
//! **Invariant:** every finding was seen in a lab, and has the inputs that show it again. What the
//! lab had to make up or to leave out is a finding of its own, [`Code::NotTested`].

mod baseline;
mod deploy;
mod endpoints;
mod file;
mod judge;
pub mod plan;
mod proxy;
pub mod report;
mod stage;
pub mod traffic;
mod trial;

pub use plan::{Needs, Plan, has_passwords};
pub use report::{Code, Finding, Report};
pub use stage::Replay;

use baseline::Baseline;
use file::Stack;
use shell::Desk;
use std::collections::VecDeque;
use trial::Fault;

/// The most deployments of one stack. Each new one has more stand-ins.
const DEPLOYMENTS: u32 = 4;

/// A rehearsal that is under way. It goes on in pieces, so that a page can show how far it is.
pub struct Rehearsal {
    stack: Stack,
    /// The plan's swarm, with nothing in it.
    swarm: Desk,
    deployments: u32,
    /// The lab before any fault. It is `None` until the last deployment is done.
    baseline: Option<Baseline>,
    faults: VecDeque<Fault>,
    report: Report,
    /// One for each of the report's trials.
    replays: Vec<Replay>,
}

impl Rehearsal {
    /// Reads the plan's file. `swarm` is an empty swarm of the plan's shape and Docker.
    ///
    /// # Errors
    /// Docker's words for a file that it refuses.
    pub fn new(plan: Plan, swarm: Desk) -> Result<Self, String> {
        let (faults, report, replays) = Default::default();
        let stack = Stack::read(plan)?;
        Ok(Self { stack, swarm, deployments: 0, baseline: None, faults, report, replays })
    }

    /// Does the next piece: a deployment, or a trial. Returns false when none is left.
    ///
    /// # Errors
    /// Docker's words for a stack that it does not deploy.
    pub fn advance(&mut self) -> Result<bool, String> {
        let Some(baseline) = &self.baseline else { return self.deploy().map(|()| true) };
        let Some(fault) = self.faults.pop_front() else { return Ok(false) };
        let trial = trial::run(baseline, &fault);
        let number = self.report.trials.len();
        for finding in judge::findings(&self.stack, baseline, &trial) {
            self.report.add(Finding { trial: Some(number), ..finding });
        }
        self.report.trials.push(judge::told(baseline, &trial));
        self.replays.push(trial::replay(baseline, &fault));
        Ok(true)
    }

    fn deploy(&mut self) -> Result<(), String> {
        self.deployments += 1;
        let stage = deploy::deploy(&mut self.stack, self.swarm.clone())?;
        let seen = baseline::watch(&self.stack, stage);
        let doubtful = seen.doubtful(&self.stack);
        if !doubtful.is_empty() && self.deployments < DEPLOYMENTS {
            self.stack.stand_ins.extend(doubtful);
            return Ok(());
        }
        self.replays.push(seen.stage.replay());
        for finding in judge::at_rest(&self.stack, &seen) {
            self.report
                .add(Finding { trial: (finding.code != Code::NotTested).then_some(0), ..finding });
        }
        self.report.trials.push(judge::told_at_rest(&seen));
        let baseline = seen.with_running_services_only();
        self.faults = trial::faults(&baseline).into();
        self.baseline = Some(baseline);
        Ok(())
    }

    /// The number of finished trials, and of all trials. Before the stack runs, both are 0.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        let done = self.report.trials.len();
        (done, done + self.faults.len())
    }

    /// What is rehearsed.
    #[must_use]
    pub const fn plan(&self) -> &Plan {
        &self.stack.plan
    }

    /// What has been found so far.
    #[must_use]
    pub const fn report(&self) -> &Report {
        &self.report
    }

    /// A trial's title, and a lab at the instant of its fault with a terminal that makes requests.
    #[must_use]
    pub fn replay(&self, trial: usize) -> Option<(&str, &Replay)> {
        Some((&self.report.trials.get(trial)?.title, self.replays.get(trial)?))
    }
}
