//! The limit on the effort of a deployment or a trial. It grows with the simulated time and with
//! the lab, so it stops programs that never rest, and no stack for its size.

use super::testbed::Testbed;
use api::{SECOND_US, Timestamp};
use locale::say;
use support::effort::Meter;

const AT_START: u64 = 50_000;
/// For each second. A task in a loop without a pause costs three times its share.
const PER_TASK: u64 = 500;
const PER_MACHINE: u64 = 100;
const FOR_REQUESTS: u64 = 500;

pub(crate) struct Budget {
    meter: Meter,
    since: Timestamp,
}

impl Budget {
    pub(crate) fn start(testbed: &Testbed) -> Self {
        Self { meter: Meter::start(), since: testbed.workbench.now() }
    }

    /// Fails with the limit's name once it is exceeded.
    pub(crate) fn check(&self, testbed: &Testbed) -> Result<(), String> {
        let spent = self.meter.read();
        if spent <= AT_START {
            return Ok(());
        }
        let services = testbed.swarm().into_iter().flat_map(|swarm| &swarm.services);
        let tasks: u64 = services.map(|service| service.desired.max(1)).sum();
        let rate = FOR_REQUESTS + PER_TASK * tasks + PER_MACHINE * testbed.machines.len() as u64;
        let seconds = 1 + testbed.workbench.now().since_us(self.since) / SECOND_US;
        (spent <= AT_START + rate * seconds).then_some(()).ok_or_else(|| say!("rehearse.too-busy"))
    }
}
