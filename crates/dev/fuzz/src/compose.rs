//! Compose files by the million: a third sound, a third mutated, a third hostile. Each is loaded
//! and converted; sound ones must be accepted and deployed over a living lab, none may break it
//! or take long. Both programs of Compose read each too, and bring some up and down again.

mod files;

pub use files::file;

use super::clock::Clock;
use api::{ClusterSpec, Release, SECOND_US, Timestamp};
use compose::project::Program;
use files::Sort;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};
use terminal::{Workbench, WorkbenchInput};

/// Every so many mutated and hostile files one is deployed; sound ones all are.
const ODD_DEPLOYED_EVERY: u64 = 100;
/// What deploys a file, and what Compose does with one, in each of its voices.
const DEPLOY: &str = "TAG=7 docker stack deploy -c f.yml f && sleep 1 && docker stack rm f";
const UP: [&str; 2] = ["docker-compose", "docker compose"];
/// How long a deployment may take.
const DEPLOY_S: u64 = 60;
/// Longer than this to load a file is told; the page stands still meanwhile.
const SLOW_US: u128 = 50_000;

/// What became of files.
#[derive(Clone, Debug, Default)]
pub struct Files {
    /// Loaded.
    pub ran: u64,
    /// Found good.
    pub accepted: u64,
    /// Readings by Compose that found the file good; each file has two.
    pub composed: u64,
    /// Deployed with status 0.
    pub deployed: u64,
    /// The longest time one took to load, in microseconds, and its seed.
    pub slowest: (u128, u64),
    /// Seeds of files that broke the loader or the lab, were slow, or sound and yet refused.
    pub wrong: Vec<(u64, String)>,
}

impl Files {
    /// Adds another's counts.
    pub fn add(&mut self, other: Self) {
        self.ran += other.ran;
        self.accepted += other.accepted;
        self.composed += other.composed;
        self.deployed += other.deployed;
        self.slowest = self.slowest.max(other.slowest);
        self.wrong.extend(other.wrong);
    }

    fn try_one(&mut self, seed: u64, workbench: &Workbench) -> Result<(), String> {
        let (sort, text) = (Sort::of(seed), file(seed));
        let clock = Clock::start();
        let loaded = catch_unwind(|| docker::check_stack(&text, files::release(seed)));
        let mut us = clock.elapsed().as_micros();
        for (program, release) in [
            (Program::Standalone, Release::V20_10),
            (Program::Plugin, Release::V20_10),
            (Program::Plugin, Release::V29),
        ] {
            let clock = Clock::start();
            let read = catch_unwind(|| docker::check_project(&text, program, release));
            us = us.max(clock.elapsed().as_micros());
            self.composed += u64::from(read.map_err(|_| "broke Compose's loader")?.is_ok());
        }
        self.ran += 1;
        self.slowest = self.slowest.max((us, seed));
        match loaded.map_err(|_| "broke the loader")? {
            Ok(_) => self.accepted += 1,
            Err(why) if sort == Sort::Sound => return Err(format!("is refused: {}", why.plain())),
            Err(_) => {}
        }
        let workbench = AssertUnwindSafe(workbench);
        // the remainders that pick a voice meet all three sorts
        if let Some(compose) = UP.get(usize::try_from(seed % ODD_DEPLOYED_EVERY).unwrap_or(0)) {
            let compose = format!("timeout 20 {compose} -f f.yml");
            let line = format!("{compose} up -d </dev/null; {compose} ps; {compose} down -v -t 0");
            catch_unwind(|| play(workbench.clone(), text.clone(), line))
                .map_err(|_| "broke Compose")??;
        }
        if sort == Sort::Sound || seed.is_multiple_of(ODD_DEPLOYED_EVERY) {
            let (screen, exit) = catch_unwind(|| play(workbench.clone(), text, DEPLOY.to_owned()))
                .map_err(|_| "broke the lab")??;
            self.deployed += u64::from(exit == 0);
            if sort == Sort::Sound && exit != 0 {
                return Err(format!("is not deployed: {screen}"));
            }
        }
        if us > SLOW_US { Err(format!("took {} ms", us / 1000)) } else { Ok(()) }
    }
}

impl fmt::Display for Files {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (us, seed) = self.slowest;
        write!(
            f,
            "{} files, {} accepted, {} readings of Compose good, {} deployed, \
             slowest {}.{:03} ms (seed {seed}), {} wrong",
            self.ran,
            self.accepted,
            self.composed,
            self.deployed,
            us / 1000,
            us % 1000,
            self.wrong.len()
        )?;
        self.wrong.iter().take(20).try_for_each(|(seed, why)| write!(f, "\nseed {seed} {why}"))
    }
}

/// A workbench with a swarm of two, to deploy to.
fn workbench(release: Release) -> Workbench {
    let mut workbench =
        Workbench::new(lab::LabConfig { release, ..scenarios::selftest::config(1) });
    scenarios::selftest::form(workbench.lab_mut(), 1, ClusterSpec::default());
    workbench.advance(SECOND_US);
    workbench
}

/// Tries the files of some seeds.
pub fn run(seeds: impl Iterator<Item = u64>) -> Files {
    let [old, new] = [Release::V20_10, Release::NEWEST].map(workbench);
    let mut files = Files::default();
    for seed in seeds {
        let workbench = files::release(seed).pick(&old, &new);
        if let Err(why) = files.try_one(seed, workbench) {
            files.wrong.push((seed, why));
        }
    }
    files
}

/// Runs a line where the file is `f.yml`: what was shown, and the status.
fn play(mut workbench: Workbench, content: Vec<u8>, line: String) -> Result<(String, i32), String> {
    let machine = "node1".to_owned();
    for (name, content) in [("f.yml", content), ("vars.env", b"A=1\n".to_vec())] {
        let path = format!("/root/{name}");
        workbench.input(WorkbenchInput::PutFile { machine: machine.clone(), path, content });
    }
    workbench.input(WorkbenchInput::Line { machine, line });
    let until = Timestamp(workbench.now().0 + DEPLOY_S * SECOND_US);
    loop {
        if let Some(done) = workbench.take_lines().pop() {
            return Ok((done.screen, done.exit));
        }
        if !workbench.step(until) {
            return Err("its deployment does not end".to_owned());
        }
    }
}
