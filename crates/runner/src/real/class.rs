//! A lesson under way on real machines: its preparation, its lines, its waits.

use super::faults::{self, Fault};
use super::hosts::Host;
use super::link::{self, Heard};
use super::site::{Site, conditions};
use super::survey::objects;
use super::{Options, Plan, files, skips, typing};
use anyhow::{Context, Result, ensure};
use lesson::Player;
use lesson::checks::environment::Environment;
use lesson::script::transcript::{Action, Verb};
use locale::say;
use std::collections::BTreeMap;
use std::io::Write;
use std::sync::mpsc::Receiver;
use std::time::{Duration, Instant};
use terminal::Finished;

/// The pause between two looks.
const PAUSE: Duration = Duration::from_secs(1);
/// A swarm whose tasks keep failing never comes to rest.
const SETTLE_MS: u64 = 60_000;
/// The time that a machine has to start its daemon.
const BOOT_MS: u64 = 180_000;
/// The seconds for a request to an ingress network that is known not to work.
const VAIN_S: u64 = 5;

/// `--reset`. The daemon removes the containers of tasks by itself, at the same time.
const RESET: &str = "docker swarm leave --force || true
for c in $(docker ps -aq); do docker rm -f $c || true; done
docker network prune -f";

/// The first state of a shell. Lessons keep their files in `/root`, wherever a login begins.
const HOME: &str = "cd /root 2>/dev/null";

/// The machines and the player that judges them.
pub(crate) struct Class {
    pub(crate) site: Site,
    pub(crate) player: Player,
    /// The lines that the person types.
    pub(crate) keys: Receiver<String>,
    /// The state of each machine's shell.
    shells: BTreeMap<String, String>,
    /// The player does not see the preparation.
    begun: bool,
}

impl Class {
    /// Asks for consent, then prepares the machines for the first step: files, swarm, `setup`.
    /// `log` gets the commands and their output.
    pub(crate) fn prepare(
        plan: &Plan<'_>,
        text: &str,
        options: &Options,
        log: &mut dyn Write,
    ) -> Result<Self> {
        plan.confirm(options)?;
        writeln!(log, "{}", say!("enxame.real.preparing"))?;
        let lesson = plan.lesson;
        let mut class = Self {
            site: Site::open(lesson, text, options)?,
            player: Player::new(support::Rc::new(lesson.clone())),
            keys: link::lines(std::io::stdin()),
            shells: BTreeMap::new(),
            begun: false,
        };
        class.validate_machines()?;
        let uploads = files::validate(plan, &class.site.hosts, options.reset)?;
        if options.reset {
            class.reset()?;
        }
        files::write(&uploads, &class.site.hosts)?;
        for entry in &plan.setup {
            let Some(line) = class.carry_out(&entry.action, log)? else { continue };
            // A failure that the lesson shows below its command is meant.
            ensure!(
                !line.failed() || !entry.expected.is_empty(),
                say!(
                    "enxame.real.setup-failed",
                    machine = line.machine,
                    line = line.line,
                    output = line.screen
                )
            );
            class.wait(SETTLE_MS, |class| {
                lesson.cluster.managers == 0 || !class.site.swarm.is_empty()
            });
        }
        class.settle();
        class.begun = true;
        class.player.observe(&class.site, &[]);
        Ok(class)
    }

    /// Refuses machines without Docker, and those in use unless `--reset` is given.
    fn validate_machines(&self) -> Result<()> {
        for (host, seen) in self.site.hosts.0.iter().zip(&self.site.seen) {
            let answers = seen.fresh.contains(&"containers");
            ensure!(answers, say!("enxame.real.no-docker", machine = host.name));
        }
        let used = self.in_use().join(", ");
        ensure!(used.is_empty() || self.site.options.reset, say!("enxame.real.in-use", used));
        Ok(())
    }

    fn reset(&mut self) -> Result<()> {
        for host in self.site.hosts.0.iter().rev() {
            let Host { target, name, .. } = host;
            writeln!(std::io::stderr(), "{}", say!("enxame.real.resetting", target, name))?;
            host.must(RESET)?;
        }
        self.look(&[]);
        self.wait(SETTLE_MS, |class| class.in_use().is_empty());
        self.site.mesh.clear();
        let used = self.in_use().join(", ");
        ensure!(used.is_empty(), say!("enxame.real.reset-failed", used));
        Ok(())
    }

    fn in_use(&self) -> Vec<&str> {
        let used = self.site.hosts.0.iter().zip(&self.site.seen).filter(|(_, seen)| {
            seen.state() != "inactive" || !objects(&seen.answers, "containers").is_empty()
        });
        used.map(|(host, _)| host.name.as_str()).collect()
    }

    /// Looks at the machines, and lets the player judge them with the commands that have ended.
    pub(crate) fn look(&mut self, finished: &[Finished]) {
        self.site.look();
        if self.begun {
            self.player.observe(&self.site, finished);
        }
    }

    /// Keeps looking until something holds, for so many milliseconds at most.
    pub(crate) fn wait(&mut self, ms: u64, holds: impl Fn(&Self) -> bool) {
        let until = Instant::now() + Duration::from_millis(ms);
        while !holds(self) && Instant::now() < until {
            std::thread::sleep(PAUSE.min(until.saturating_duration_since(Instant::now())));
            self.look(&[]);
        }
    }

    /// Waits until no task is on its way.
    pub(crate) fn settle(&mut self) {
        // The managers need a moment to make the tasks of the last command.
        self.wait(2000, |class| objects(&class.site.swarm, "services").is_empty());
        self.wait(SETTLE_MS, |class| !class.site.busy());
    }

    /// A text with its references filled in.
    pub(crate) fn fill(&self, text: &str) -> String {
        self.player.fill(text, &self.site)
    }

    /// Does what a transcript says; a typed line comes back with its output and status.
    pub(crate) fn carry_out(
        &mut self,
        action: &Action,
        out: &mut dyn Write,
    ) -> Result<Option<Finished>> {
        match action {
            Action::Command { machine, text } => {
                let (machine, line) = (self.fill(machine), self.fill(text));
                writeln!(out, "root@{machine} $ {line}")?;
                return self.type_line(&machine, &line, out).map(Some);
            }
            Action::Answer { id, value } => self.player.answer(id, &self.fill(value), &self.site),
            Action::Verb(verb) => self.verb(verb)?,
        }
        Ok(None)
    }

    fn verb(&mut self, verb: &Verb) -> Result<()> {
        let on =
            |verb, machine| Fault { verb, machine: Some(self.fill(machine)), value: String::new() };
        let fault = match verb {
            Verb::PowerOff(machine) => on("poweroff", machine),
            Verb::PowerOn(machine) => on("poweron", machine),
            Verb::Freeze(machine) => on("freeze", machine),
            Verb::Thaw(machine) => on("thaw", machine),
            Verb::Cut(machine) => on("cut", machine),
            Verb::Heal(machine) => on("heal", machine),
            Verb::Close(machine, port) => Fault { value: port.to_string(), ..on("close", machine) },
            Verb::Open(machine, port) => Fault { value: port.to_string(), ..on("open", machine) },
            Verb::Fill(machine) => on("fill", machine),
            Verb::Slow { machine, ms } => Fault { value: ms.to_string(), ..on("slow", machine) },
            Verb::PullFail(image) => {
                Fault { verb: "pullfail", machine: None, value: image.clone() }
            }
            Verb::Split(groups) => {
                Fault { verb: "split", machine: None, value: self.groups(groups)? }
            }
            Verb::Kill { service, slot } => {
                faults::kill(&self.site, &format!("{}.{slot}", self.fill(service)))?;
                self.count_fault();
                return Ok(());
            }
            Verb::Wait { ms } => {
                self.wait(*ms, |_| false);
                return Ok(());
            }
            Verb::Settle => {
                self.settle();
                return Ok(());
            }
            // The machine is one of the class from the start.
            Verb::Add(_) => return Ok(()),
            // The line before has ended, or was interrupted when its time was up.
            Verb::CtrlC | Verb::CtrlD => return Ok(()),
        };
        self.cause(&fault)?;
        self.count_fault();
        Ok(())
    }

    fn count_fault(&mut self) {
        self.site.faults += 1;
        self.look(&[]);
    }

    /// The groups of a split as `a,b/c`, with the names that `{machine}` stands for.
    fn groups(&self, groups: &[Vec<String>]) -> Result<String> {
        let target = |name: &String| Ok(self.site.hosts.find(name)?.1.target.as_str());
        let group =
            |all: &Vec<String>| Ok(all.iter().map(target).collect::<Result<Vec<_>>>()?.join(","));
        Ok(groups.iter().map(group).collect::<Result<Vec<_>>>()?.join("/"))
    }

    fn cause(&mut self, fault: &Fault<'_>) -> Result<()> {
        fault.cause(&mut self.site, &self.keys)?;
        if let ("poweron", Some(machine)) = (fault.verb, &fault.machine) {
            self.shells.remove(machine);
            let (at, _) = self.site.hosts.find(machine)?;
            let up = |class: &Self| {
                class.site.seen.get(at).is_some_and(|s| s.cut || s.daemon == Some(true))
            };
            self.wait(BOOT_MS, up);
            ensure!(up(self), say!("enxame.real.docker-not-back", machine));
        }
        Ok(())
    }

    /// Types a line, and shows its output as it comes. The player watches meanwhile.
    pub(crate) fn type_line(
        &mut self,
        machine: &str,
        line: &str,
        out: &mut dyn Write,
    ) -> Result<Finished> {
        let mut whole = typing::begun(machine, line, self.site.clock());
        if let Some(fault) = Fault::typed(&whole.words) {
            ensure!(Fault::is_whole_line(&whole.words), say!("enxame.real.one-fault-a-line", line));
            self.cause(&fault)?;
            self.look(std::slice::from_ref(&whole));
            return Ok(whole);
        }
        let job = self.start(machine, line)?;
        loop {
            match job.listen().with_context(|| machine.to_owned())? {
                Heard::Line(text) => {
                    let last = text.strip_suffix(typing::NOTES);
                    if last != Some("") {
                        let shown = self.site.hosts.inward(last.unwrap_or(&text)) + "\n";
                        out.write_all(shown.as_bytes())?;
                        whole.screen.push_str(&shown);
                    }
                    if last.is_some() {
                        break;
                    }
                }
                Heard::Nothing => {}
                Heard::End => break,
            }
            let looked = self.site.view().now.max(whole.started);
            if self.begun && Duration::from_micros(self.site.clock().since_us(looked)) > PAUSE {
                self.look(&[]);
            }
        }
        whole.ended = self.site.clock();
        whole.screen.truncate(whole.screen.trim_end().len());
        let (state, commands) = typing::read(&job.output()?, &mut whole, &self.site.hosts);
        self.shells.insert(machine.to_owned(), state);
        self.look(&commands);
        Ok(whole)
    }

    /// Whether a line asks an ingress network that is known not to work.
    pub(super) fn is_vain(&self, line: &str) -> bool {
        self.site.options.skip_ingress && skips::asks_ingress(line, &self.site.mesh)
    }

    fn start(&self, machine: &str, line: &str) -> Result<link::Job> {
        let (at, host) = self.site.hosts.find(machine)?;
        ensure!(
            self.site.seen.get(at).is_some_and(|seen| !seen.off),
            say!("enxame.real.machine-off", machine)
        );
        let seconds = if self.is_vain(line) { VAIN_S } else { self.site.options.timeout };
        let state = self.shells.get(machine).map_or(HOME, String::as_str);
        let programs = typing::programs(conditions(self.player.lesson()));
        let script = typing::script(&self.site.hosts.outward(line), state, &programs, seconds);
        host.start(&script, seconds + 30)
    }
}
