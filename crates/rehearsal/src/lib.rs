//! REHEARSAL: a person's stack files are deployed in a lab, and faults are tried on copies of it.
//!
//! | module | what it does |
//! |---|---|
//! | [`plan`], `nodes`, `variables`, `stated` | what the person gives |
//! | `file`, `setup`, `data`, `ports` | the files as Docker reads them, with their images' rows |
//! | `stage`, `deploy`, `edited`, `placement`, `proxy` | a lab with all that the stacks expect |
//! | `baseline`, `endpoints`, `excuse` | what runs and answers when nothing goes wrong |
//! | `fault`, `trial`, [`traffic`], `run` | each fault under steady requests |
//! | `judge`, `cause`, [`report`], [`outline`] | what that has shown, as data and for a reader |
//! | `cure` | changes of the files, each proven by another run |
//!
//! **Invariant:** every finding was seen in a lab, and has the inputs that show it again. What the
//! lab had to make up or to leave out is a finding of its own, [`Code::NotTested`].

mod baseline;
mod cause;
mod cure;
pub mod customers;
mod data;
mod deploy;
mod edited;
mod endpoints;
mod excuse;
mod fault;
mod file;
mod judge;
mod nodes;
pub mod outline;
mod placement;
pub mod plan;
mod ports;
mod proxy;
pub mod report;
mod run;
mod setup;
mod stage;
mod stated;
pub mod strip;
pub mod traffic;
mod trial;
mod variables;

pub use cause::Cause;
pub use nodes::Node;
pub use plan::{Deployment, Needs, Plan, Source};
pub use report::{Accept, Code, Cure, Finding, Level, Report};
pub use stage::Replay;
pub use variables::has_passwords;

use cure::Search;
use fault::Scope;
use run::Run;
use shell::Desk;

/// A rehearsal that is under way. It goes on in pieces, so that a page can show how far it is.
pub struct Rehearsal {
    run: Run,
    /// It is `None` until the first cure is looked for.
    searches: Option<Vec<Search>>,
}

/// How far a rehearsal is. The numbers are those of the finished pieces, and of all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The stacks do not run yet.
    Deploying,
    /// The faults are being tried.
    Trials(usize, usize),
    /// The findings are complete, and their cures are being tried.
    Cures(usize, usize),
}

impl Rehearsal {
    /// Reads the plan's files. `swarm` is an empty swarm of the plan's machines and Docker.
    ///
    /// # Errors
    /// Docker's words for a file that it refuses, or ours for a mistake in what a file states.
    pub fn new(plan: Plan, swarm: Desk) -> Result<Self, String> {
        Ok(Self { run: Run::new(plan, swarm, Scope::All)?, searches: None })
    }

    /// Leaves out the faults that are not needed to find these codes.
    #[must_use]
    pub fn only_for(mut self, codes: &[Code]) -> Self {
        if codes.iter().all(|it| it.is_basic()) {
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

    /// Does the next piece of a cure's proof, once the findings are complete. Returns false when
    /// none was left.
    pub fn try_cures(&mut self) -> bool {
        let searches = self.searches.get_or_insert_with(|| cure::searches(&self.run));
        let Some(search) = searches.iter_mut().find(|it| !it.is_over()) else { return false };
        self.run.report.findings[search.finding].cure = search.advance(&self.run);
        true
    }

    /// How far it is.
    #[must_use]
    pub fn progress(&self) -> Progress {
        match (&self.searches, self.run.report.trials.len()) {
            (Some(all), _) => {
                Progress::Cures(all.iter().filter(|it| it.is_over()).count(), all.len())
            }
            (None, 0) => Progress::Deploying,
            (None, done) => Progress::Trials(done - 1, self.run.faults.len()),
        }
    }

    /// What is rehearsed.
    #[must_use]
    pub const fn plan(&self) -> &Plan {
        &self.run.setup.plan
    }

    /// What has been found so far.
    #[must_use]
    pub const fn report(&self) -> &Report {
        &self.run.report
    }

    /// A trial's title, and a lab at the instant of its fault with a terminal that makes requests.
    /// It needs only the deployment to be done.
    #[must_use]
    pub fn replay(&self, trial: usize) -> Option<(String, Replay)> {
        self.run.replay(trial)
    }
}
