//! Sends steady requests from outside during a trial, counts the lost ones, and tells when the
//! trial is over. A lesson's `during` lines, the rehearsal and the page's customers all use it.

use api::{SECOND_US, Timestamp};
use lab::{HttpReply, RequestId};
use terminal::Workbench;

/// A request that takes longer counts as lost.
pub const PATIENCE_US: u64 = 3 * SECOND_US;

/// The interval between two looks at the lab, and between requests to a service under update.
pub const TICK_US: u64 = SECOND_US / 10;

/// The interval between requests to any other service.
pub const SLOW_US: u64 = SECOND_US;

/// The time limit of a trial.
const LONGEST_US: u64 = 300 * SECOND_US;

/// How long a failing endpoint is still probed after the swarm has settled.
const HOPELESS_US: u64 = 40 * SECOND_US;

/// An address at which a service should answer.
pub trait Address {
    /// Sends a request that enters at a machine.
    fn send(&self, workbench: &mut Workbench, machine: &str) -> RequestId;

    /// Whether a reply is a good answer.
    fn is_good(&self, reply: &HttpReply) -> bool;
}

/// The requests to one address.
pub struct Traffic<A> {
    address: A,
    /// The machine at which the requests enter.
    machine: String,
    every_us: u64,
    next: Timestamp,
    open: Vec<(RequestId, Timestamp)>,
    /// How many requests were answered or timed out.
    pub sent: u32,
    /// How many of the `sent` requests got no good answer.
    pub lost: u32,
    /// When the last lost request was sent.
    last_loss: Option<Timestamp>,
}

impl<A: Address> Traffic<A> {
    /// Traffic that has sent no request yet.
    pub fn new(address: A, machine: String, every_us: u64) -> Self {
        Self {
            address,
            machine,
            every_us,
            next: Timestamp(0),
            open: Vec::new(),
            sent: 0,
            lost: 0,
            last_loss: None,
        }
    }

    /// Sends a request if one is due.
    pub fn send(&mut self, workbench: &mut Workbench) {
        let now = workbench.now();
        if now >= self.next {
            self.next = now.after_us(self.every_us);
            self.open.push((self.address.send(workbench, &self.machine), now));
        }
    }

    /// Counts the requests that these replies answer, and those that have timed out.
    pub fn hear(&mut self, replies: &[(RequestId, HttpReply)], now: Timestamp) {
        for (id, at) in std::mem::take(&mut self.open) {
            match replies.iter().find(|(own, _)| *own == id) {
                None if now.since_us(at) < PATIENCE_US => {
                    self.open.push((id, at));
                    continue;
                }
                Some((_, reply)) if self.address.is_good(reply) => {}
                _ => {
                    self.lost += 1;
                    self.last_loss = self.last_loss.max(Some(at));
                }
            }
            self.sent += 1;
        }
    }

    /// The oldest request that has not been counted yet.
    pub fn awaited(&self) -> Option<RequestId> {
        self.open.first().map(|(id, _)| *id)
    }

    /// For how long no request has been lost or left waiting.
    pub fn good_us(&self, now: Timestamp) -> u64 {
        let waiting =
            self.open.iter().map(|(_, at)| *at).filter(|at| now.since_us(*at) > SECOND_US / 2);
        waiting.chain(self.last_loss).max().map_or(u64::MAX, |at| now.since_us(at))
    }

    /// The length of the outage: one interval for each lost request.
    pub(crate) const fn lost_us(&self) -> u64 {
        self.lost as u64 * self.every_us
    }
}

/// How a trial has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// Nothing more will change.
    AtRest,
    /// The swarm had not come to rest when the time was over.
    CutShort,
}

/// Tells when a trial is over.
#[derive(Debug, Default)]
pub struct Watch {
    all_us: u64,
    rest_us: u64,
}

impl Watch {
    /// Notes one more [`TICK_US`]. `good_us` is the least [`Traffic::good_us`] of all addresses.
    pub fn tick(&mut self, is_at_rest: bool, good_us: Option<u64>) -> Option<End> {
        self.all_us += TICK_US;
        self.rest_us = if is_at_rest { self.rest_us + TICK_US } else { 0 };
        let is_well = good_us.is_none_or(|us| us > PATIENCE_US + 2 * SLOW_US);
        let enough_us = if is_well { 3 * SECOND_US } else { HOPELESS_US };
        if self.rest_us >= enough_us {
            return Some(End::AtRest);
        }
        (self.all_us >= LONGEST_US).then_some(End::CutShort)
    }
}
