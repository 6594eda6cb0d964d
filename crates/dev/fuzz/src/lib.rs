//! Random faults and commands at a workbench; invariants after each event; then all is healed, and
//! the swarm must converge, answer and clean up.
//!
//! | module | what it is |
//! |---|---|
//! | `input` | one random fault or typed command |
//! | `topics`, `recovery` | the further commands that a seed draws, and their repairs |
//! | [`clock`] | how long something takes |
//! | `command` | the subcommands of `enxame-fuzz`, which use all processors |
//! | [`compose`] | files for `docker stack deploy`, good, damaged and hostile |
//! | [`dockerfile`] | files for `docker build`, likewise |
//! | [`lines`], [`words`] | generated command lines: nothing breaks down, everything ends soon |
//! | [`readers`] | texts for sed, awk, SQL and the lab's other small languages |
//! | [`works`] | random inputs: a lab comes back the same from its link, its file and a reload |
//! | `value` | the same inputs lead to the same lab |
//! | `watch` | what must hold at every instant |
//! | `settled` | what must hold once everything is whole again |
//!
//! Raft's own promises are [`scenarios::audit`]'s. A failure prints a transcript that replays it.

pub mod clock;
pub mod command;
pub mod compose;
pub mod dockerfile;
mod input;
pub mod lessons;
pub mod lines;
pub mod readers;
mod recovery;
#[cfg(test)]
mod regressions;
mod settled;
mod topics;
mod value;
mod watch;
pub mod words;
pub mod works;

use api::{ClusterSpec, Release, SECOND_US, Timestamp};
use lab::Fault;
use scenarios::audit::Audit;
use scenarios::seeded::{Draws, SeededSwarm};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::panic::AssertUnwindSafe;
use terminal::{Workbench, WorkbenchInput};
use topics::Topic;
use watch::Watch;

const MACHINES: u64 = 5;
/// How long a healed swarm may take until all is as declared.
const HEALED_S: u64 = 300;
/// How long what is asked of a whole swarm may take.
const PROBE_S: u64 = 60;
/// More events at one instant are a loop that never ends.
const MAX_EVENTS_AT_ONCE: u64 = 10_000;
/// One in this many seeds is replayed.
const REPLAYED_EVERY: u64 = 4;

/// How much a seed (or several) went through.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    /// Events handled.
    pub events: u64,
    /// Faults that could happen.
    pub faults: u64,
    /// Lines typed.
    pub commands: u64,
    /// Raft terms with a leader.
    pub elections: u64,
    /// Entries committed.
    pub committed: u64,
    /// Tasks seen.
    pub tasks: u64,
    /// Simulated seconds from the healing until all was as declared.
    pub healing_s: u64,
}

impl Tally {
    /// Adds another's counts.
    pub const fn add(&mut self, other: &Self) {
        self.events += other.events;
        self.faults += other.faults;
        self.commands += other.commands;
        self.elections += other.elections;
        self.committed += other.committed;
        self.tasks += other.tasks;
        self.healing_s += other.healing_s;
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} faults, {} commands, {} elections, {} entries, {} tasks, {} events, \
             {} s of healing",
            self.faults,
            self.commands,
            self.elections,
            self.committed,
            self.tasks,
            self.events,
            self.healing_s
        )
    }
}

/// One seed, in the newest Docker.
///
/// # Errors
/// If an invariant does not hold or the swarm does not converge: what was wrong, then what was
/// done, as the lines of a transcript; with `trace` also what the model decided.
pub fn run(seed: u64, trace: bool) -> Result<Tally, String> {
    run_as(Release::NEWEST, seed, trace)
}

/// Like [`run`], in this release.
///
/// # Errors
/// Like [`run`].
pub fn run_as(release: Release, seed: u64, trace: bool) -> Result<Tally, String> {
    run_world(SeedRun::new(release, seed, Topic::of_seed(seed)), seed, trace)
}

fn run_world(mut world: SeedRun, seed: u64, trace: bool) -> Result<Tally, String> {
    let start = seed.is_multiple_of(REPLAYED_EVERY).then(|| world.workbench.clone());
    // An assertion of the model fails its seed, and needs a transcript like any other failure.
    let played = std::panic::catch_unwind(AssertUnwindSafe(|| world.play(start.as_ref())));
    played.unwrap_or_else(|_| Err("the model panicked".to_owned())).map_err(|wrong| {
        world.tell("# the failure".to_owned());
        let mut story = format!("{wrong}\n{}", world.story.join("\n"));
        if trace {
            for (at, line) in world.workbench.lab().trace().since(0) {
                let machine = line.machine.map_or_else(String::new, |m| format!("node{}", m.0 + 1));
                story.push_str(&format!("\n# {at} {machine} {}", line.what));
            }
        }
        story
    })?;
    let (elections, committed) = (world.audit.elections(), world.audit.committed());
    Ok(Tally { elections, committed, tasks: world.watch.tasks(), ..world.tally })
}

struct SeedRun {
    workbench: Workbench,
    draws: Draws,
    watch: Watch,
    audit: Audit,
    story: Vec<String>,
    tally: Tally,
    /// When the story's last line was written.
    told: u64,
    /// Services made so far; names are never used again.
    made: u64,
    /// Lines typed at each machine since its prompt was last free.
    typed: BTreeMap<String, Vec<String>>,
    topics: Vec<Topic>,
    /// The services whose tasks may fail until somebody repairs them.
    broken: BTreeSet<String>,
    /// `--force-new-cluster` was typed, so two managers may have different histories.
    may_be_forked: bool,
}

impl SeedRun {
    fn new(release: Release, seed: u64, topics: Vec<Topic>) -> Self {
        let SeededSwarm { workbench, managers, spec, draws } = SeededSwarm::new(release, seed);
        let mut story = vec![
            format!("@lab fuzz={seed} docker={}", release.name()),
            format!("# {managers} managers; topics: {topics:?}"),
        ];
        if spec != ClusterSpec::default() {
            let (every, keep) = (spec.snapshot_interval, spec.log_entries_for_slow_followers);
            story.push(format!("# a snapshot every {every} entries, {keep} kept behind it"));
        }
        let told = workbench.now().0;
        Self {
            workbench,
            draws,
            watch: Watch::default(),
            audit: Audit::new(),
            story,
            tally: Tally::default(),
            told,
            made: 0,
            typed: BTreeMap::new(),
            topics,
            broken: BTreeSet::new(),
            may_be_forked: false,
        }
    }

    fn play(&mut self, start: Option<&Workbench>) -> Result<(), String> {
        self.pass(3 * SECOND_US)?;
        for line in self.topic_setup() {
            self.line("node1", line)?;
            self.pass(SECOND_US)?;
        }
        for _ in 0..self.draws.below(4) {
            let line = self.create(" -d");
            self.line("node1", &line)?;
            self.pass(3 * SECOND_US)?;
        }
        let inputs = 6 + self.draws.below(14);
        for _ in 0..inputs {
            self.act()?;
            // mostly things come thick and fast, sometimes they may settle
            let us = match self.draws.below(4) {
                0 => self.draws.below(25 * SECOND_US),
                1 | 2 => self.draws.below(4 * SECOND_US),
                _ => self.draws.below(SECOND_US / 10),
            };
            self.pass(us)?;
        }
        if let Some(start) = start {
            value::replays(start, &self.workbench)?;
        }
        self.heal()?;
        self.story.push("# healed".into());
        self.recover()?;
        let healed = self.workbench.now().0;
        if let Err(wrong) = self.until(HEALED_S, Self::well) {
            if !self.rescue()? {
                return Err(wrong);
            }
            self.until(HEALED_S, Self::well)?;
        }
        self.tally.healing_s += (self.workbench.now().0 - healed) / SECOND_US;
        self.probe()?;
        self.clear()
    }

    fn well(&self) -> Result<(), String> {
        settled::settled(&self.workbench)?;
        settled::idle(&self.workbench, &self.typed)
    }

    /// What those who run a real swarm must mend by hand; returns whether there was anything.
    fn rescue(&mut self) -> Result<bool, String> {
        Ok(self.restart_the_lost()? || self.promote_the_known()?)
    }

    /// A member that missed how the leader joined, and reached nobody since it started, has nobody
    /// to ask where the leader lives: it hears and cannot answer (SwarmKit `raft/transport`:
    /// `sendUnknownMessage`, `longestActive`). Starting its daemon again helps.
    fn restart_the_lost(&mut self) -> Result<bool, String> {
        let lost = settled::lost(&self.workbench);
        for name in &lost {
            self.fault(Fault::DaemonKill(name.clone()))?;
            self.fault(Fault::DaemonStart(name.clone()))?;
        }
        Ok(!lost.is_empty())
    }

    /// Nodes that were away while all managers they know were demoted find nobody to ask: their
    /// list is on their disk and nobody knocks at a worker's door (SwarmKit `node/node.go`,
    /// `remotes`). One who looks at `docker info` there makes one of those a manager again.
    fn promote_the_known(&mut self) -> Result<bool, String> {
        let managers = settled::managers(&self.workbench);
        let first = managers.first().cloned().ok_or("no manager")?;
        let mut any = false;
        for name in settled::cut_off(&self.workbench) {
            self.interrupt(name.clone());
            let format = "{{range .Swarm.RemoteManagers}}{{.Addr}} {{end}}";
            let known = self.ask(&name, &format!("docker info --format '{format}'"), true)?;
            let known: Vec<&str> = known.split_whitespace().collect();
            let ips: Vec<&str> =
                known.iter().filter_map(|at| Some(at.rsplit_once(':')?.0)).collect();
            let machines = self.workbench.view().machines.iter();
            let asked: Vec<String> =
                machines.filter(|m| ips.contains(&m.ip.as_str())).map(|m| m.name.clone()).collect();
            if asked.iter().any(|m| managers.contains(m)) {
                return Ok(false);
            }
            if let Some(one) = asked.first() {
                self.interrupt(first.clone());
                self.ask(&first, &format!("docker node promote {one}"), true)?;
                any = true;
            }
        }
        Ok(any)
    }

    fn interrupt(&mut self, machine: String) {
        if self.workbench.busy(&machine) {
            self.tell(format!("@ctrl-c {machine}"));
            self.workbench.input(WorkbenchInput::Interrupt { machine });
        }
    }

    /// Lets time pass, looking after each event.
    fn pass(&mut self, us: u64) -> Result<(), String> {
        let until = Timestamp(self.workbench.now().0 + us);
        let (mut instant, mut events) = (self.workbench.now(), 0);
        while self.workbench.step(until) {
            events = if self.workbench.now() == instant { events + 1 } else { 0 };
            instant = self.workbench.now();
            if events > MAX_EVENTS_AT_ONCE {
                return Err("the clock does not advance".to_owned());
            }
            self.tally.events += 1;
            self.look()?;
        }
        Ok(())
    }

    fn look(&mut self) -> Result<(), String> {
        // the view is kept up piece by piece; now and then it is compared with one made anew
        if self.tally.events.is_multiple_of(16) && !self.workbench.lab().view_is_current() {
            return Err("the view is not what the world looks like".to_owned());
        }
        if self.may_be_forked {
            self.watch.forget_history();
            return Ok(());
        }
        self.audit.look(self.workbench.lab())?;
        self.watch.look(self.workbench.view())
    }

    /// Passes time until `what` holds, at most so many seconds; the last reason against it is
    /// the error.
    fn until(
        &mut self,
        seconds: u64,
        what: impl Fn(&Self) -> Result<(), String>,
    ) -> Result<(), String> {
        for _ in 0..seconds {
            self.pass(SECOND_US)?;
            if what(self).is_ok() {
                return Ok(());
            }
        }
        what(self)
    }

    fn tell(&mut self, line: String) {
        let now = self.workbench.now().0;
        if now > self.told {
            self.story.push(format!("@wait {}us", now - self.told));
        }
        self.told = now;
        self.story.push(line);
    }

    fn fault(&mut self, fault: Fault) -> Result<(), String> {
        self.tell(input::verb(&fault));
        self.tally.faults += 1;
        self.workbench.input(WorkbenchInput::Fault(fault));
        self.look()
    }

    fn line(&mut self, machine: &str, line: &str) -> Result<(), String> {
        self.tell(format!("@type {machine} {line}"));
        self.tally.commands += 1;
        // what is typed at a machine that stands still waits for its thaw
        let frozen = self.workbench.view().machines.iter().any(|m| m.name == machine && m.frozen);
        let typed = self.typed.entry(machine.to_owned()).or_default();
        if !frozen && !self.workbench.busy(machine) {
            typed.clear();
        }
        typed.push(line.to_owned());
        self.workbench
            .input(WorkbenchInput::Line { machine: machine.to_owned(), line: line.to_owned() });
        self.look()
    }

    /// Everything is mended; who is well already takes no notice.
    fn heal(&mut self) -> Result<(), String> {
        self.fault(Fault::Unsplit)?;
        self.fault(Fault::RegistryOn)?;
        for name in names() {
            self.fault(Fault::Heal(name.clone()))?;
            self.fault(Fault::Thaw(name.clone()))?;
            self.fault(Fault::PowerOn(name.clone()))?;
            self.fault(Fault::DaemonStart(name))?;
        }
        Ok(())
    }

    /// A line that must succeed (or fail) soon; what it showed.
    fn ask(&mut self, machine: &str, line: &str, well: bool) -> Result<String, String> {
        self.workbench.take_lines();
        self.line(machine, line)?;
        for _ in 0..PROBE_S {
            let mut ended = self.workbench.take_lines().into_iter();
            // a command that was interrupted may end after this one was typed
            if let Some(done) = ended.find(|l| l.terminal == machine && l.line == line) {
                if (done.exit == 0) == well {
                    return Ok(done.screen);
                }
                return Err(format!("{machine}$ {line}: exit {}\n{}", done.exit, done.screen));
            }
            self.pass(SECOND_US / 2)?;
        }
        Err(format!("{machine}$ {line}: no end\n{}", self.workbench.screen(machine)))
    }

    /// A whole swarm answers everywhere.
    fn probe(&mut self) -> Result<(), String> {
        names().for_each(|name| self.interrupt(name));
        let managers = settled::managers(&self.workbench);
        let first = managers.first().cloned().ok_or("no manager")?;
        let create = "docker service create -q --name probe --replicas 3 -p 9999:80 nginx:1.25";
        self.ask(&first, create, true)?;
        for name in names() {
            let listed = self.ask(&name, "docker node ls -q", managers.contains(&name))?;
            let lines = u64::try_from(listed.lines().count()).unwrap_or(0);
            if managers.contains(&name) && lines != MACHINES {
                return Err(format!("{name} lists {lines} nodes"));
            }
            self.ask(&name, "curl -s localhost:9999", true)?;
        }
        Ok(())
    }

    /// All services are removed: nothing may be left of them.
    fn clear(&mut self) -> Result<(), String> {
        let managers = settled::managers(&self.workbench);
        let last = managers.last().cloned().ok_or("no manager")?;
        self.ask(&last, "docker service rm $(docker service ls -q)", true)?;
        self.until(PROBE_S, |world| settled::empty(&world.workbench))
    }
}

fn names() -> impl Iterator<Item = String> {
    (1..=MACHINES).map(|k| format!("node{k}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use scenarios::outcome::Outcome;

    #[test]
    fn the_transcript_of_a_seed_leads_to_the_same_lab() {
        for seed in 1..=2 {
            let mut world = SeedRun::new(Release::NEWEST, seed, Topic::of_seed(seed));
            assert_eq!(world.play(None), Ok(()));
            world.tell("# the end".to_owned());
            let played = harness::transcript::workbench_after(&world.story).unwrap();
            assert!(Outcome::of(played.lab()) == Outcome::of(world.workbench.lab()), "seed {seed}");
        }
    }
}
