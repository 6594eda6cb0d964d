//! The longest outage that each kind of fault has caused for each service.

use crate::read::setup::Setup;
use crate::trials::fault::{Fault, Outage, ServiceFault};
use crate::trials::trial::{Seen, Trial};
use api::SECOND_US;
use locale::{say, text};
use std::collections::BTreeMap;

/// A column of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Kill,
    Update,
    Drain,
    Reboot,
    PowerOff,
}

/// How long a service gave no answer or had no task. A later variant is worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Downtime {
    Seconds(u64),
    UntilTheEnd,
}

/// The outages of a rehearsal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outages {
    worst: BTreeMap<String, BTreeMap<Kind, Downtime>>,
}

impl Kind {
    const ALL: [Self; 5] = [Self::Kill, Self::Update, Self::Drain, Self::Reboot, Self::PowerOff];

    /// The other faults repeat one of these, or last until a person acts, and so have findings.
    const fn of(fault: &Fault) -> Option<Self> {
        match fault {
            Fault::Service(_, ServiceFault::Kill) => Some(Self::Kill),
            Fault::Service(_, ServiceFault::Update) => Some(Self::Update),
            Fault::Machine(_, Outage::Drain) => Some(Self::Drain),
            Fault::Machine(_, Outage::Reboot) => Some(Self::Reboot),
            Fault::Machine(_, Outage::PowerOff) => Some(Self::PowerOff),
            Fault::Service(..) | Fault::Machine(_, Outage::DaemonRestart) => None,
        }
    }

    fn title(self) -> &'static str {
        match self {
            Self::Kill => text!("rehearse.outage.kill"),
            Self::Update => text!("rehearse.outage.update"),
            Self::Drain => text!("rehearse.outage.drain"),
            Self::Reboot => text!("rehearse.outage.reboot"),
            Self::PowerOff => text!("rehearse.outage.power-off"),
        }
        .read()
    }
}

impl Downtime {
    fn of(trial: &Trial<'_>, seen: &Seen<'_>) -> Self {
        if seen.running == 0 || trial.is_silent(seen) {
            return Self::UntilTheEnd;
        }
        let lost_us = seen.traffic.as_ref().map(|traffic| traffic.lost_us()).filter(|us| *us > 0);
        Self::Seconds(lost_us.unwrap_or(seen.away_us).div_ceil(SECOND_US))
    }
}

impl Outages {
    pub(crate) fn add(&mut self, setup: &Setup, trial: &Trial<'_>) {
        let Some(kind) = Kind::of(trial.fault) else { return };
        for seen in &trial.seen {
            let downtime = Downtime::of(trial, seen);
            // A fault that spared a service says nothing good about it.
            if trial.fault.hits(seen.service) || downtime > Downtime::Seconds(0) {
                let row = self.worst.entry(setup.services[seen.service.at].name.clone());
                let worst = row.or_default().entry(kind).or_insert(downtime);
                *worst = downtime.max(*worst);
            }
        }
    }

    /// The headings, and then a row for each service that ran.
    #[must_use]
    pub fn table(&self) -> Vec<Vec<String>> {
        let mut rows = vec![vec![say!("rehearse.outage.service")]];
        rows[0].extend(Kind::ALL.map(|kind| kind.title().to_owned()));
        for (service, worst) in &self.worst {
            let cells = Kind::ALL.map(|kind| match worst.get(&kind) {
                None => say!("rehearse.outage.untried"),
                Some(Downtime::Seconds(seconds)) => format!("{seconds} s"),
                Some(Downtime::UntilTheEnd) => say!("rehearse.outage.lasting"),
            });
            rows.push([service.clone()].into_iter().chain(cells).collect());
        }
        rows
    }
}
