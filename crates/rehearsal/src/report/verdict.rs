//! A report's verdict, and the assumptions that it rests on.
//!
//! **Invariant:** a run never passes while something that the lab had to assume could change that.

use super::cause::Cause;
use super::outline::{listed, services};
use super::{Code, Finding, Level, Report};
use locale::say;

/// The result of a rehearsal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It has seen something to fix.
    Problems,
    /// It cannot tell until the person supplies something.
    Undecided,
    /// It has seen nothing to fix.
    Passed,
}

/// What a serious finding costs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Harm {
    LostData,
    Outage,
    OpenPort,
}

impl Harm {
    const fn of(code: Code) -> Self {
        use Code::{DataLeftBehind, ExposedPort, NoVolume, SplitData, TwoWriters};
        if matches!(code, DataLeftBehind | TwoWriters | SplitData | NoVolume) {
            return Self::LostData;
        }
        if matches!(code, ExposedPort) { Self::OpenPort } else { Self::Outage }
    }
}

impl Report {
    /// The result of a run that fails at this threshold.
    #[must_use]
    pub fn verdict(&self, threshold: Level) -> Verdict {
        if self.fails(threshold) {
            return Verdict::Problems;
        }
        if self.findings.iter().any(Finding::is_undecided) {
            return Verdict::Undecided;
        }
        if self.fails(Level::Interruption) { Verdict::Problems } else { Verdict::Passed }
    }

    /// The verdict in words, and then a line for each thing that it rests on.
    #[must_use]
    pub fn summary(&self, threshold: Level) -> Vec<String> {
        let list = self.requests();
        let mut lines = match self.verdict(threshold) {
            Verdict::Passed => vec![say!("rehearse.verdict.none")],
            Verdict::Undecided => vec![say!("rehearse.verdict.undecided", list)],
            Verdict::Problems if list.is_empty() => vec![self.problems()],
            Verdict::Problems => vec![self.problems(), say!("rehearse.verdict.rest", list)],
        };
        let replaced = listed(self.caused_by(Cause::Replaced));
        lines.extend(replaced.map(|list| say!("rehearse.verdict.replaced", list)));
        for Finding { service, message, .. } in self.caused_by(Cause::Reminder) {
            lines.push(format!("{service}: {message}"));
        }
        lines
    }

    fn fails(&self, threshold: Level) -> bool {
        self.findings.iter().any(|finding| finding.fails(threshold))
    }

    fn open(&self, level: Level) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(move |finding| finding.is_open() && finding.level == level)
    }

    fn problems(&self) -> String {
        let harms = [Harm::LostData, Harm::Outage, Harm::OpenPort].map(|harm| self.harmed(harm));
        let list = Vec::from_iter(harms.into_iter().flatten()).join("; ");
        if !list.is_empty() {
            return say!("rehearse.verdict.serious", list);
        }
        match listed(self.open(Level::Interruption)) {
            Some(list) => say!("rehearse.verdict.interruption", list),
            None => say!("rehearse.verdict.trade-off"),
        }
    }

    fn harmed(&self, harm: Harm) -> Option<String> {
        let findings = || self.open(Level::Serious).filter(|it| Harm::of(it.code) == harm);
        let (list, count) = (listed(findings())?, services(findings()).len());
        Some(match harm {
            Harm::LostData => say!("rehearse.harm.data", list, count),
            Harm::Outage => say!("rehearse.harm.outage", list, count),
            Harm::OpenPort => say!("rehearse.harm.port", list, count),
        })
    }

    /// What the person must supply, as a part of a sentence.
    fn requests(&self) -> String {
        let undecided = || self.findings.iter().filter(|finding| finding.is_undecided());
        let mut requests = Vec::new();
        for request in undecided().filter_map(|finding| finding.request.clone()) {
            if !requests.contains(&request) {
                requests.push(request);
            }
        }
        let asked = listed(undecided().filter(|finding| finding.request.is_none()));
        requests.extend(asked.map(|list| say!("rehearse.request.answer", list)));
        requests.join("; ")
    }
}
