//! The subcommands of `enxame-fuzz`: their flags, and how their seeds are spread over processors.

use super::lessons;
use super::lines::{self, Typed};
use super::readers::{self, Reader};
use anyhow::Result;
use api::Release;
use clap::Parser;
use rayon::prelude::*;
use std::io::Write;
use std::ops::Range;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Enxame's fuzzers.
#[derive(Parser)]
pub enum Command {
    /// Random crashes, cuts and commands; then invariants; then it must converge
    Swarm {
        /// How many seeds
        #[arg(long, default_value_t = 100)]
        seeds: u64,
        /// The first one
        #[arg(long, default_value_t = 1)]
        from: u64,
        /// Seeds played at once (0: one for each processor)
        #[arg(long, default_value_t = 0)]
        jobs: usize,
        /// Tell of a failed seed also what the model decided
        #[arg(long)]
        trace: bool,
        /// The release of Docker: 20.10, 29 or 29.7
        #[arg(long, default_value = Release::NEWEST.name(), value_parser = release)]
        docker: Release,
    },
    /// Compose files, good, damaged and hostile: none may break the loader or the lab
    Compose {
        /// How many files
        #[arg(long, default_value_t = 10_000)]
        seeds: u64,
        /// The first seed
        #[arg(long, default_value_t = 1)]
        from: u64,
        /// Print the first one instead
        #[arg(long)]
        show: bool,
    },
    /// Dockerfiles, good, damaged and hostile: none may break the reader or the lab
    Dockerfile {
        /// How many files
        #[arg(long, default_value_t = 10_000)]
        seeds: u64,
        /// The first seed
        #[arg(long, default_value_t = 1)]
        from: u64,
        /// Print the first one instead
        #[arg(long)]
        show: bool,
    },
    /// Random command lines at a living lab: no panic, an end with a status, the slowest one
    Lines {
        /// How many lines
        #[arg(long, default_value_t = 100_000)]
        count: u64,
        /// The first seed; each gives 250 lines
        #[arg(long, default_value_t = 1)]
        from: u64,
        /// Print them instead
        #[arg(long)]
        show: bool,
        /// Type these at the same lab instead, one after the other, and show what they print
        #[arg(long, num_args = 1..)]
        typed: Vec<String>,
    },
    /// Damaged lessons: no panic, each finding in its place, none slow; some are also played
    Lessons {
        /// How many lessons
        #[arg(long, default_value_t = 100_000)]
        count: u64,
        /// The first seed
        #[arg(long, default_value_t = 1)]
        from: u64,
        /// Print the first one instead
        #[arg(long)]
        show: bool,
    },
    /// Texts for one of the lab's small languages, good, damaged and hostile: none may break it
    Reader {
        /// Which one
        reader: Reader,
        /// How many texts
        #[arg(long, default_value_t = 100_000)]
        seeds: u64,
        /// The first seed
        #[arg(long, default_value_t = 1)]
        from: u64,
        /// Print the first one instead
        #[arg(long)]
        show: bool,
    },
    /// Random typing, editors, faults and undo: each lab must come back from its link and its file
    Works {
        /// How many works
        #[arg(long, default_value_t = 10_000)]
        seeds: u64,
        /// The first seed
        #[arg(long, default_value_t = 1)]
        from: u64,
    },
}

fn release(name: &str) -> Result<Release, &'static str> {
    Release::named(name).ok_or("it is 20.10, 29 or 29.7")
}

/// Runs a fuzzer, and returns whether it found nothing.
pub fn run(out: &mut impl Write, command: Command) -> Result<bool> {
    match command {
        Command::Swarm { seeds, from, jobs, trace, docker } => {
            fuzzes(out, docker, from..from + seeds, jobs, trace)
        }
        Command::Compose { seeds, from, show: false } => {
            let files = try_files(from..from + seeds, |own| crate::compose::run(own));
            writeln!(out, "{files}")?;
            Ok(files.wrong.is_empty())
        }
        Command::Compose { from, .. } => {
            out.write_all(&crate::compose::file(from))?;
            Ok(true)
        }
        Command::Dockerfile { seeds, from, show: false } => {
            let files = try_files(from..from + seeds, |own| crate::dockerfile::run(own));
            writeln!(out, "{}", crate::dockerfile::report(&files))?;
            Ok(files.wrong.is_empty())
        }
        Command::Dockerfile { from, .. } => {
            out.write_all(&crate::dockerfile::file(from))?;
            Ok(true)
        }
        Command::Lines { typed, .. } if !typed.is_empty() => typed_lines(out, &typed),
        Command::Lines { count, from, show: true, .. } => {
            let mut writer = crate::words::Writer::new(from);
            for _ in 0..count.min(crate::lines::BATCH) {
                writeln!(out, "{}", writer.line().replace('\n', "␤"))?;
            }
            Ok(true)
        }
        Command::Lines { count, from, .. } => {
            let report = fuzz_lines(count, from);
            writeln!(out, "{report}")?;
            Ok(report.failures.is_empty())
        }
        Command::Lessons { from, show: true, .. } => {
            out.write_all(lessons::lesson(from).as_bytes())?;
            Ok(true)
        }
        Command::Lessons { count, from, .. } => {
            let report = fuzz_lessons(count, from);
            writeln!(out, "{report}")?;
            Ok(report.wrong.is_empty())
        }
        Command::Reader { reader, from, show: true, .. } => {
            out.write_all(&reader.text(from))?;
            Ok(true)
        }
        Command::Reader { reader, seeds, from, .. } => {
            let play = |workbench: &terminal::Workbench, batch: Range<u64>, at: &Mutex<Typed>| {
                reader.run(workbench, from + batch.start..from + batch.end, at)
            };
            let report =
                batches(seeds, readers::BATCH, || reader.workbench(), play, lines::Report::add);
            writeln!(out, "{report}")?;
            Ok(report.failures.is_empty())
        }
        Command::Works { seeds, from } => fuzz_works(out, from..from + seeds),
    }
}

/// Plays batches, one for each processor at once; something that never ends ends it all. `play`
/// gets what `start` made for its thread, the first number of the batch, and where it tells what it
/// is at.
fn batches<S, R: Default + Clone + Send + std::fmt::Display>(
    count: u64,
    size: u64,
    start: impl Fn() -> S + Sync,
    play: impl Fn(&S, Range<u64>, &Mutex<Typed>) -> R + Sync,
    add: impl Fn(&mut R, R) + Sync,
) -> R {
    let processors = std::thread::available_parallelism().map_or(1, |n| n.get());
    let next = Mutex::new((0..count).step_by(usize::try_from(size).unwrap_or(1)));
    let sum = Mutex::new(R::default());
    let at: Vec<Mutex<Typed>> = (0..processors).map(|_| Mutex::default()).collect();
    let worker = |at| {
        let start = start();
        loop {
            let Some(first) = lock(&next).next() else { return };
            let done = play(&start, first..count.min(first + size), at);
            add(&mut lock(&sum), done);
        }
    };
    std::thread::scope(|scope| {
        let workers: Vec<_> = at.iter().map(|at| scope.spawn(|| worker(at))).collect();
        for look in 1_u32.. {
            if workers.iter().all(|worker| worker.is_finished()) {
                break;
            }
            std::thread::sleep(std::time::Duration::from_millis(100));
            if look.is_multiple_of(100) {
                // No report is left of a process that the system ends, but its last words are.
                let lines: Vec<String> = at.iter().filter_map(|at| lock(at).line()).collect();
                let _ = writeln!(std::io::stderr(), "at {}", lines.join("; "));
            }
            if let Some(stuck) = at.iter().find_map(|at| lock(at).look()) {
                let _ = writeln!(std::io::stderr(), "no end: {stuck}\n{}", lock(&sum));
                std::process::exit(1);
            }
        }
    });
    lock(&sum).clone()
}

/// Types lines, a batch on each copy of the workbench.
fn fuzz_lines(count: u64, from: u64) -> lines::Report {
    let play = |workbench: &terminal::Workbench, batch: Range<u64>, at: &Mutex<Typed>| {
        lines::batch(workbench, from + batch.start / lines::BATCH, batch.end - batch.start, at)
    };
    batches(count, lines::BATCH, lines::workbench, play, lines::Report::add)
}

/// Reads damaged lessons and plays some.
fn fuzz_lessons(count: u64, from: u64) -> lessons::Report {
    let play = |(): &(), batch: Range<u64>, at: &Mutex<Typed>| {
        lessons::run(from + batch.start..from + batch.end, at)
    };
    batches(count, lessons::BATCH, || (), play, lessons::Report::add)
}

/// Plays works, several at once; failures are told in the order of their seeds.
fn fuzz_works(out: &mut impl Write, seeds: Range<u64>) -> Result<bool> {
    let seeds: Vec<u64> = seeds.collect();
    let results: Vec<_> = seeds.par_iter().map(|seed| crate::works::run(*seed)).collect();
    for (seed, result) in seeds.iter().zip(&results) {
        if let Err(story) = result {
            writeln!(out, "seed {seed}: {story}")?;
        }
    }
    let whole = results.iter().flatten().count();
    writeln!(out, "{whole} of {} works came back whole", seeds.len())?;
    Ok(whole == seeds.len())
}

/// Types lines at the workbench that the generated ones get.
fn typed_lines(out: &mut impl Write, lines: &[String]) -> Result<bool> {
    let mut workbench = crate::lines::workbench();
    let mut all = true;
    for line in lines {
        let from = workbench.now();
        let end = crate::lines::type_line(&mut workbench, &line.replace('␤', "\n"));
        let (took, simulated) =
            (end.took.as_secs_f64() * 1e3, workbench.now().since_us(from) / 1_000);
        writeln!(out, "$ {line}\n{}", workbench.screen("node1"))?;
        writeln!(out, "[{:?}, {took:.1} ms; simulated: {simulated} ms]", end.status)?;
        all &= end.status.is_some();
    }
    Ok(all)
}

/// Plays seeds, several at once; failures are told in the order of their seeds.
fn fuzzes(
    out: &mut impl Write,
    docker: Release,
    seeds: Range<u64>,
    jobs: usize,
    trace: bool,
) -> Result<bool> {
    let seeds: Vec<u64> = seeds.collect();
    let count = seeds.len();
    let play = |seed: &u64| crate::run_as(docker, *seed, trace);
    let threads = rayon::ThreadPoolBuilder::new().num_threads(jobs).build()?;
    let results: Vec<_> = threads.install(|| seeds.par_iter().map(play).collect());
    let mut sum = crate::Tally::default();
    let mut failed = 0;
    for (seed, result) in seeds.iter().zip(&results) {
        match result {
            Ok(tally) => sum.add(tally),
            Err(story) => {
                failed += 1;
                writeln!(out, "seed {seed}: {story}")?;
            }
        }
    }
    writeln!(out, "{} of {count} seeds well: {sum}", count - failed)?;
    Ok(failed == 0)
}

/// Tries files on all processors; each takes every so-manieth seed.
fn try_files(
    seeds: std::ops::Range<u64>,
    run: fn(&mut dyn Iterator<Item = u64>) -> crate::compose::Files,
) -> crate::compose::Files {
    let mut sum = crate::compose::Files::default();
    let parts = rayon::broadcast(|thread| {
        run(&mut seeds.clone().skip(thread.index()).step_by(thread.num_threads()))
    });
    parts.into_iter().for_each(|files| sum.add(files));
    sum
}

/// A thread that died while it held the lock left nothing half done: inserts are whole.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
