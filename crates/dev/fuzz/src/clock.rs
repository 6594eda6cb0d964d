//! How long something takes, whatever else the machine does meanwhile.

#![allow(clippy::disallowed_types, reason = "how long a command takes is real time")]

use std::fs;
use std::time::{Duration, Instant};

/// Started once, read often.
#[derive(Clone, Copy, Debug)]
pub struct Clock {
    started: Instant,
    /// Processor time of this thread then, where the system tells it.
    spent: Option<Duration>,
}

impl Clock {
    /// From now on.
    #[must_use]
    pub fn start() -> Self {
        Self { started: Instant::now(), spent: spent() }
    }

    /// The work of this thread since then; where the system does not tell it, real time, in which
    /// others had their share.
    #[must_use]
    pub fn elapsed(&self) -> Duration {
        match (self.spent, spent()) {
            (Some(before), Some(now)) => now.saturating_sub(before),
            _ => self.started.elapsed(),
        }
    }
}

/// Linux: the first number is the thread's time on a processor, in nanoseconds.
fn spent() -> Option<Duration> {
    let text = fs::read_to_string("/proc/thread-self/schedstat").ok()?;
    text.split(' ').next()?.parse().ok().map(Duration::from_nanos)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waiting_is_no_work() {
        let clock = Clock::start();
        std::thread::sleep(Duration::from_millis(30));
        assert!(clock.spent.is_none() || clock.elapsed() < Duration::from_millis(20));
    }
}
