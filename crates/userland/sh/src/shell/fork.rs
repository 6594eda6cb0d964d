//! Threads begin and end, within a limit of processes at which a fork bomb dies out.

use super::{FORK_STEPS, Fd, Frame, MAIN, Shell, Step, Thread, Timestamp, Wait};
use crate::env::Env;
use crate::frames::{is_tested, unwind};
use crate::thread::{Fds, Job};
use std::collections::BTreeSet;

/// More processes than this a user may not have.
const THREADS: usize = 200;
/// Nor may their copies of the variables hold more bytes than this.
const COPIES: usize = 64 << 20;
/// Status of a command that could not begin because of that.
pub(crate) const NO_FORK: i32 = 254;
/// For so long a limit of processes that was reached stays so. A real bash holds its place while
/// it tries again; without the pause a bomb would live on in the places of its dead.
pub const CROWDED_US: u64 = 1_000_000;
/// Ended jobs and closed pipes are forgotten when there are more than this.
const REMEMBERED: usize = 1_000;

/// The error of a shell that may start no further process. Its command ends with [`NO_FORK`].
pub(crate) fn no_fork(env: &Env) -> String {
    format!("{}fork: Resource temporarily unavailable\n", env.prefix())
}

impl Shell {
    /// A copy of a thread that runs something of its own. If there is no room for it, the id is
    /// that of no thread, and `from` gives up at the end of its turn.
    pub(crate) fn fork(&mut self, from: &Thread, fds: Fds, frame: Frame, job: Option<u32>) -> u32 {
        let id = self.new_id();
        let is_full =
            self.threads.len() > THREADS || self.threads.len() * from.env.bytes() > COPIES;
        if is_full {
            self.crowded_until = Timestamp(self.now.0 + CROWDED_US);
        }
        // a line that was typed after the limit was reached is no part of the bomb
        let is_suspect = from.job.is_some() || self.entered.0 + CROWDED_US <= self.crowded_until.0;
        if is_suspect && self.now < self.crowded_until {
            self.refused = true;
            return id;
        }
        self.spent.1 += FORK_STEPS;
        let mut env = from.env.clone();
        env.errexit = env.errexit && !is_tested(from);
        if env.seeded {
            env.random = sim::digest(&(env.random, id));
        }
        env.traps.clear();
        env.caught.clear();
        let thread = Thread {
            env,
            fds,
            frames: vec![frame],
            wait: Wait::Ready,
            answer: None,
            events: Default::default(),
            job: job.or(from.job),
            interrupted: false,
        };
        self.threads.insert(id, thread);
        id
    }

    /// A subshell or script that cannot fork ends, and a line at the prompt does.
    pub(super) fn give_up(&mut self, thread: &mut Thread) {
        self.write_error(thread, no_fork(&thread.env).trim_end());
        thread.wait = Wait::Ready;
        unwind(thread, NO_FORK);
    }

    /// A script ends when the host has no room for one of its programs.
    pub(super) fn end_for_lack_of_room(&mut self) {
        let text = self.env().map(no_fork).unwrap_or_default();
        self.steps.extend([Step::Err(text.into_bytes()), Step::Exit(NO_FORK)]);
        self.done = true;
    }

    pub(super) fn end_thread(&mut self, id: u32, thread: &Thread) {
        self.ended.insert(id, thread.env.status);
        for job in &mut self.jobs {
            if job.thread == id {
                job.status = Some(thread.env.status);
            }
        }
        let mut too_many = self.jobs.len() > REMEMBERED;
        self.jobs.retain(|job: &Job| {
            // only its parent can ask for a job that has ended
            let is_orphan = job.parent != MAIN && !self.threads.contains_key(&job.parent);
            let goes = job.status.is_some() && (is_orphan || std::mem::take(&mut too_many));
            if goes {
                self.ended.remove(&job.thread);
            }
            !goes
        });
    }

    pub(super) fn forget_closed_pipes(&mut self) {
        if self.pipes.len() <= REMEMBERED {
            return;
        }
        let mut open = BTreeSet::new();
        for thread in self.threads.values() {
            for fd in thread.frames.iter().filter_map(Frame::fds).flatten().chain(&thread.fds) {
                if let Fd::PipeIn(pipe) | Fd::PipeOut(pipe) = fd {
                    open.insert(*pipe);
                }
            }
        }
        self.pipes.retain(|id, pipe| open.contains(id) || pipe.is_unbounded());
    }
}
