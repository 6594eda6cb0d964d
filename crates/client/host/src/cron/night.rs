//! Which jobs `madrugada` runs. With its options, a lesson's check asks about other nights.

use super::table::{Job, Schedule};
use super::{DAY_MINUTES, MINUTE_US};
use crate::{Program, Start, noted, refused};
use api::{Timestamp, note};
use lab::Machine;
use os::date::Civil;
use os::getopt::{Args, Opt};
use os::options;
use std::collections::VecDeque;

const OPTIONS: &[Opt] = options! { "--every": Value, "--ahead": Value };

/// `madrugada` while it runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Night {
    /// The jobs to come, each with the time at which it would be due.
    pub jobs: VecDeque<(Timestamp, Machine, Job)>,
    /// The machine and the session of the job that runs.
    pub running: Option<(Machine, u32)>,
    /// How much later than the next one this night is.
    pub ahead_us: u64,
}

impl Night {
    /// `madrugada` runs each job of the next 24 hours once. Living through those hours would take
    /// a phone minutes, and again at each opening of the work.
    pub fn begin(
        argv: &[String],
        next_minute: Timestamp,
        scheduled: Vec<(Machine, Schedule, Job)>,
    ) -> Start {
        let Some(wish) = Wish::read(&argv[1..]) else {
            return refused(note!("note.cron.usage", word = &argv[0]), 2);
        };
        let first = next_minute.after_us(wish.ahead_us);
        let minutes = (0..DAY_MINUTES).map(|minute| first.after_us(minute * MINUTE_US));
        let due = |(on, schedule, job): (Machine, Schedule, Job)| {
            Some((minutes.clone().find(|at| schedule.is_due(&Civil::at(*at)))?, on, job))
        };
        let mut jobs: Vec<_> = wish.choose(scheduled).into_iter().filter_map(due).collect();
        if jobs.is_empty() {
            return noted(note!("note.cron.nothing"));
        }
        jobs.sort_by_key(|(due, ..)| *due);
        let night = Self { jobs: jobs.into(), running: None, ahead_us: wish.ahead_us };
        Start::Sleeps(Program::Night(night), 0)
    }
}

/// Which night is played.
struct Wish {
    /// Only those jobs run that never pause for more minutes than these, on any day of the year.
    longest_pause: Option<u64>,
    /// The shells of the jobs read a clock that is so far ahead.
    ahead_us: u64,
}

impl Wish {
    /// Reads the words behind `madrugada`; none if they have a mistake.
    fn read(words: &[String]) -> Option<Self> {
        let args = Args::new(words, OPTIONS);
        if args.unknown().is_some() || !args.rest.is_empty() {
            return None;
        }
        let minutes = |name| args.value(name).map(str::parse::<u16>).transpose();
        let (pause, ahead) = (minutes("--every").ok()?, minutes("--ahead").ok()?);
        Some(Self {
            longest_pause: pause.map(u64::from),
            ahead_us: u64::from(ahead.unwrap_or(0)) * MINUTE_US,
        })
    }

    /// The jobs that run often enough. Several lines may share the work of one command.
    fn choose(&self, all: Vec<(Machine, Schedule, Job)>) -> Vec<(Machine, Schedule, Job)> {
        let Some(pause) = self.longest_pause else { return all };
        let mut chosen = Vec::new();
        for (on, schedule, job) in &all {
            let same = all.iter().filter(|(machine, _, other)| machine == on && other == job);
            let schedules: Vec<Schedule> = same.map(|(_, schedule, _)| *schedule).collect();
            if skips_no_day(&schedules) && longest_pause(&schedules) <= pause {
                chosen.push((*on, *schedule, job.clone()));
            }
        }
        chosen
    }
}

fn skips_no_day(schedules: &[Schedule]) -> bool {
    for month in 1..=12 {
        for day in 1..=31 {
            for weekday in 0..7 {
                if !schedules.iter().any(|schedule| schedule.has_date(month, day, weekday)) {
                    return false;
                }
            }
        }
    }
    true
}

/// The most minutes between two runs, also across midnight.
fn longest_pause(schedules: &[Schedule]) -> u64 {
    let is_due = |minute: &u64| {
        schedules.iter().any(|schedule| schedule.has_time(minute / 60 % 24, minute % 60))
    };
    let runs: Vec<u64> = (0..2 * DAY_MINUTES).filter(is_due).collect();
    let pauses = runs.iter().zip(runs.iter().skip(1)).map(|(run, next)| next - run);
    pauses.max().unwrap_or(u64::MAX)
}
