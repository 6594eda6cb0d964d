//! REHEARSAL: a person's stack files are deployed in a lab, and faults are tried on copies of it.
//!
//! | step | folder | what it does |
//! |---|---|---|
//! | 1 | `read` | reads the files as Docker does, with what is known of their images |
//! | 2 | `trials` | deploys them, and tries each fault under steady requests |
//! | 3 | `judge` | turns what was observed into findings, by the rules in `judge/rules` |
//! | 4 | `fix` | changes the files, and proves each change by another run |
//! | 5 | [`report`] | holds the findings, as data and for a reader |
//!
//! `run` takes a plan through the first three steps. [`customers`] and [`strip`] give the page the
//! same steady requests outside a rehearsal. [`diagnosis`] says why a service does not work, here
//! and in any lab.
//!
//! **Invariant:** every finding was seen in a lab, and has the inputs that show it again. What the
//! lab had to make up or to leave out is a finding of its own, [`Code::NotTested`].

pub mod customers;
pub mod diagnosis;
mod fix;
mod judge;
pub mod passwords;
mod read;
pub mod report;
mod run;
pub mod strip;
mod trials;

pub use read::folder;
pub use read::nodes::Node;
pub use read::plan::{self, Deployment, Needs, Plan, Source};
pub use read::setup::HOME;
pub use report::cause::Cause;
pub use report::steps::Step;
pub use report::verdict::Verdict;
pub use report::{Accept, Code, Finding, Fix, Level, Report, outline};
pub use trials::testbed::Replay;
pub use trials::traffic;

use fix::Fixes;
use locale::say;
use run::Run;
use terminal::Workbench;
use trials::fault::Scope;

/// A rehearsal that is under way. It goes on in pieces, so that a page can show how far it is.
pub struct Rehearsal {
    run: Run,
    /// It is `None` until the first fix is looked for.
    fixes: Option<Fixes>,
}

/// How far a rehearsal is. The numbers are those of the finished pieces, and of all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The stacks do not run yet.
    Deploying,
    /// The faults are being tried.
    Trials(usize, usize),
    /// The findings are complete, and their fixes are being tried.
    Fixes(usize, usize),
}

impl Progress {
    /// A sentence for a status line.
    #[must_use]
    pub fn status(self) -> String {
        match self {
            Self::Deploying => say!("rehearse.status.deploying"),
            Self::Trials(done, all) => say!("rehearse.status.trials", done, all),
            Self::Fixes(done, all) => say!("rehearse.status.cures", done, all),
        }
    }
}

impl Rehearsal {
    /// Reads the plan's files. `swarm` is an empty swarm of the plan's machines and Docker.
    ///
    /// # Errors
    /// Docker's words for a file that it refuses, or ours for a mistake in what a file states.
    pub fn new(plan: Plan, swarm: Workbench) -> Result<Self, String> {
        Ok(Self { run: Run::new(plan, swarm, Scope::All)?, fixes: None })
    }

    /// Leaves out the faults that are not needed to find these codes.
    #[must_use]
    pub fn only_for(mut self, codes: &[Code]) -> Self {
        if codes.iter().all(|code| code.is_basic()) {
            self.run.scope = Scope::Basic;
        }
        self
    }

    /// Does the next deployment or trial. Returns false when the findings are complete.
    ///
    /// # Errors
    /// Docker's words for a stack that it does not deploy.
    pub fn advance(&mut self) -> Result<bool, String> {
        if !self.run.is_over() {
            self.run.advance()?;
        }
        Ok(!self.run.is_over())
    }

    /// Does all deployments and trials that are left.
    ///
    /// # Errors
    /// Docker's words for a stack that it does not deploy.
    pub fn finished(mut self) -> Result<Self, String> {
        while self.advance()? {}
        Ok(self)
    }

    /// Does the next piece of a fix's verification, once the findings are complete. Returns false
    /// when none was left.
    pub fn try_fixes(&mut self) -> bool {
        self.fixes.get_or_insert_with(|| Fixes::new(&self.run)).advance(&mut self.run)
    }

    /// How far it is.
    #[must_use]
    pub fn progress(&self) -> Progress {
        match (&self.fixes, self.run.report.trials.len()) {
            (Some(fixes), _) => fixes.progress(),
            (None, 0) => Progress::Deploying,
            (None, done) => Progress::Trials(done - 1, self.run.faults.len()),
        }
    }

    /// What is rehearsed.
    #[must_use]
    pub const fn plan(&self) -> &Plan {
        &self.run.setup.plan
    }

    /// The name under which the main stack is deployed.
    #[must_use]
    pub fn name(&self) -> &str {
        self.run.setup.stacks.last().map_or("", |stack| &stack.name)
    }

    /// What has been found so far.
    #[must_use]
    pub const fn report(&self) -> &Report {
        &self.run.report
    }

    /// What to do on a real swarm, up to the command that deploys the main stack.
    #[must_use]
    pub fn steps(&self) -> Vec<Step> {
        report::steps::all(&self.run.setup)
    }

    /// The main stack's files, and those beside them that seem to hold no secret.
    #[must_use]
    pub fn shareable_files(&self) -> Vec<Source> {
        folder::shareable(&self.run.setup)
    }

    /// A trial's title, and a lab at the instant of its fault with a terminal that makes requests.
    /// It needs only the deployment to be done.
    #[must_use]
    pub fn replay(&self, trial: usize) -> Option<(String, Replay)> {
        self.run.replay(trial)
    }
}
