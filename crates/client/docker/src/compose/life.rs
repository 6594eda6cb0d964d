//! Commands for containers that exist: `start`, `stop`, `restart`, `kill`, `pause`, `rm`, `down`.

use super::plan::{Planned, Plans};
use super::work::{Job, Verb, Work};
use super::{Member, Run, Voice, names};
use crate::flags::Parsed;
use crate::script::{Cx, Flow, confused, exit, fail};
use api::{Request, Response};
use compose::project::Program::{Plugin, Standalone};
use compose::project::model::Service;
use std::collections::BTreeSet;

pub(super) const START: Verb = ["Starting", "Starting", "Started"];
pub(super) const STOP: Verb = ["Stopping", "Stopping", "Stopped"];
pub(super) const REMOVE: Verb = ["Removing", "Removing", "Removed"];

pub(super) fn starting(container: &str) -> Request {
    Request::ContainerStart { container: container.to_owned() }
}

pub(super) fn removal(container: &str, volumes: bool) -> Request {
    Request::ContainerRemove { container: container.to_owned(), force: true, volumes }
}

fn unload(image: &str) -> Request {
    Request::ImageRemove { image: image.to_owned(), force: false, no_prune: false }
}

/// The value of `--rmi`.
pub(super) fn images_to_remove(voice: Voice, flags: &Parsed) -> Flow<&str> {
    match flags.str("rmi") {
        which @ ("" | "all" | "local") => Ok(which),
        which => fail(voice.pick(
            "--rmi flag must be one of: all, local".to_owned(),
            format!("invalid value for --rmi: \"{which}\""),
        )),
    }
}

/// Reads the answer to a question that has been asked.
pub(super) fn agreed(cx: &mut Cx<'_>) -> Flow<bool> {
    Ok(matches!(cx.stdin_line(true)?.trim().to_lowercase().as_str(), "y" | "yes"))
}

impl Run<'_> {
    pub(super) fn stopping(&self, member: &Member) -> Request {
        Request::ContainerStop {
            container: member.id(),
            timeout_s: self.flags.i64("timeout"),
            signal: String::new(),
        }
    }

    /// Jobs side by side, whose lines are shown at once.
    fn at_once(&self, titles: [&str; 2], jobs: Vec<Job>) -> Work {
        let mut work = self.work(titles);
        work.upfront = true;
        for job in jobs {
            work.stage(&job.name.clone(), Vec::new(), vec![job]);
        }
        work
    }

    /// Stops containers, each after those that need it. `removes`: the plugin's `down`.
    pub(super) fn stops(&self, members: &[Member], removes: bool) -> Work {
        let mut work = self.work(if removes { ["Running", "down"] } else { ["Stopping", "stop"] });
        work.upfront = self.voice.is(Standalone);
        let mut members: Vec<&Member> =
            members.iter().filter(|m| m.running() || self.voice.is(Plugin)).collect();
        if self.voice.is_5() {
            // A stage waits for earlier ones only, so those that depend on others come first.
            let services = &self.project.services;
            members.sort_by_cached_key(|m| {
                services.iter().rev().position(|it| it.name == m.service())
            });
        }
        for member in &members {
            let needs = |other: &Member| {
                let service = self.project.service(other.service());
                service.is_some_and(|service| service.needs.contains_key(member.service()))
            };
            let after = (0..).zip(&members).filter(|(_, other)| needs(other)).map(|(at, _)| at);
            let mut asks = vec![self.stopping(member)];
            asks.extend(removes.then(|| removal(&member.id(), self.flags.bool("volumes"))));
            let verb = if removes { [STOP[0], STOP[1], REMOVE[2]] } else { STOP };
            work.stage(member.name(), after.collect(), vec![self.on(verb, member.name(), asks)]);
        }
        work
    }

    pub(super) fn stop(&self, cx: &mut Cx<'_>, services: &[String], one_off: bool) -> Flow<i32> {
        let work = self.stops(&self.members(cx, services, one_off)?, false);
        self.finish(cx, work)
    }

    /// `docker-compose` has nothing to do.
    fn none_to(&self, cx: &mut Cx<'_>, verb: &str) -> Flow {
        cx.err_line(self.voice.logged("ERROR", &format!("No containers to {verb}")));
        self.voice.leave(1)
    }

    /// `restart`, `kill`, `pause` and `unpause`.
    pub(super) fn to_each(&self, cx: &mut Cx<'_>, command: &str) -> Flow {
        let mut members = self.members(cx, &self.flags.args, false)?;
        members.retain(|member| command == "restart" || member.running());
        if command == "pause" {
            members.reverse();
        }
        let verb = match command {
            "restart" => ["Restarting", "Restarting", "Started"],
            "kill" => ["Killing", "Killing", "Killed"],
            "pause" => ["Pausing", "", "Paused"],
            _ => ["Unpausing", "", "Unpaused"],
        };
        let job = |member: &Member| {
            let (container, timeout_s) = (member.id(), self.flags.i64("timeout"));
            let signal = self.flags.get("signal").unwrap_or("SIGKILL").to_owned();
            let request = match command {
                "restart" => {
                    Request::ContainerRestart { container, timeout_s, signal: String::new() }
                }
                "kill" => Request::ContainerKill { container, signal },
                "pause" => Request::ContainerPause { container },
                _ => Request::ContainerUnpause { container },
            };
            self.on(verb, member.name(), vec![request])
        };
        match (members.is_empty(), self.voice.program, command == "kill") {
            (true, Standalone, false) => self.none_to(cx, command),
            (true, Plugin, true) => {
                exit(0, self.voice.release.pick("no container to kill", "No container to kill"))
            }
            _ => {
                let work = self.at_once([verb[0], command], members.iter().map(job).collect());
                // A second Ctrl+C in `up` kills without a heading.
                self.finish(cx, if self.command == "up" { work.headless() } else { work }).map(drop)
            }
        }
    }

    pub(super) fn start(&self, cx: &mut Cx<'_>) -> Flow {
        let program = self.voice.program;
        let services = self.chosen(&self.flags.args, program == Plugin)?;
        let members = self.members(cx, &[], false)?;
        let (mut work, mut plans) = (self.work(["Running", "start"]), Plans::new());
        work.upfront = program == Standalone;
        for service in &services {
            let own = members.iter().filter(|member| member.service() == service.name);
            let containers: Vec<_> = own.map(|m| (m.name().to_owned(), m.running())).collect();
            let mut plan = Planned { containers, ..Planned::default() };
            if program == Standalone {
                // its lines are those of services
                let resting = plan.containers.iter().filter(|(_, running)| !running);
                let mut job =
                    self.on(START, &service.name, resting.map(|(n, _)| starting(n)).collect());
                if plan.containers.is_empty() {
                    "failed".clone_into(&mut job.done);
                }
                let after = self.needed(&mut work, service, &plans, true);
                plan.stage = work.stage(&service.name, after, vec![job]);
            } else if plan.containers.is_empty() && service.scale() > 0 {
                return fail(format!("service \"{}\" has no container to start", service.name));
            }
            plans.insert(service.name.clone(), plan);
        }
        if program == Plugin {
            self.plan_starts(&mut work, &services, &mut plans);
            self.plan_wait(&mut work, &services, &plans);
            return self.bring_up(cx, work).map(drop);
        }
        let (_, errors) = self.attempt(cx, work)?;
        let tried = plans.values().filter(|plan| !plan.containers.is_empty()).count();
        if errors.len() >= tried { self.none_to(cx, "start") } else { Ok(()) }
    }

    fn removes(&self, members: &[Member]) -> Work {
        let volumes = self.flags.bool("volumes");
        let job = |m: &Member| self.on(REMOVE, m.name(), vec![removal(&m.id(), volumes)]);
        self.at_once(["Removing", "remove"], members.iter().map(job).collect())
    }

    pub(super) fn remove(&self, cx: &mut Cx<'_>) -> Flow {
        let (flags, program) = (self.flags, self.voice.program);
        if flags.bool("stop") {
            self.stop(cx, &flags.args, true)?;
        }
        let mut members = self.members(cx, &flags.args, program == Standalone)?;
        members.retain(|member| !member.running());
        if members.is_empty() {
            self.voice.inform(cx, "No stopped containers");
            return Ok(());
        }
        if self.voice.is_5() {
            members.sort_by(|a, b| a.name().cmp(b.name()));
        }
        let going = format!("Going to remove {}", names(&members));
        if flags.bool("force") {
            cx.line(going);
        } else {
            cx.out(match self.voice.program {
                Standalone => format!("{going}\nAre you sure? [yN] "),
                Plugin if self.voice.is_5() && !cx.env.stdin_tty => going,
                Plugin => format!("? {going} (y/N) "),
            });
            if !agreed(cx)? {
                return Ok(());
            }
        }
        self.finish(cx, self.removes(&members)).map(drop)
    }

    /// The named services with all that depend on them, or all that profiles switch on.
    fn with_dependents(&self, names: &[String]) -> Flow<Vec<&Service>> {
        let mut gone = self.chosen(names, false)?;
        // a service comes after the services that it depends on
        for service in self.project.services.iter().filter(|it| !names.contains(&it.name)) {
            if !names.is_empty()
                && service.is_enabled(&self.project.profiles)
                && gone.iter().any(|other| service.needs.contains_key(&other.name))
            {
                gone.push(service);
            }
        }
        Ok(gone)
    }

    /// The plugin's `down`, which removes the images of these services too.
    fn down_at_once(&self, cx: &mut Cx<'_>, unloaded: &[&Service]) -> Flow {
        let (flags, of_5) = (self.flags, self.voice.is_5());
        let mut members = self.members(cx, &[], flags.bool("remove-orphans") && !of_5)?;
        let services = self.with_dependents(&flags.args)?;
        members.retain(|member| services.iter().any(|service| service.name == member.service()));
        let mut work = self.stops(&members, true);
        if flags.bool("remove-orphans") {
            self.orphans(cx, &mut work)?;
        }
        let mut images: BTreeSet<String> = unloaded.iter().map(|it| self.image(it)).collect();
        if of_5 {
            let there = unloaded.iter().zip(self.image_ids(cx, unloaded)?);
            let there = there.filter(|(_, id)| id.is_some()).map(|(it, _)| self.image(it));
            // Without a file, the containers tell which images the services have.
            let blind = self.project.files.is_empty() && flags.str("rmi") == "all";
            let used = members.iter().filter(|_| blind).map(|it| it.0.config.image.clone());
            images =
                there.chain(used).map(|image| super::images::tagged(&image, "latest")).collect();
        }
        let job = |image: &String| self.job(REMOVE, "Image ", image, vec![unload(image)]);
        let mut jobs: Vec<Job> = images.iter().map(job).collect();
        if of_5 && flags.changed("rmi") {
            let prune = Request::ImagePrune { filters: super::of_project(&self.project.name) };
            jobs.push(self.job(REMOVE, "", "Dangling images", vec![prune]));
        }
        self.plan_down(cx, &mut work, jobs)?;
        self.finish(cx, work).map(drop)
    }

    pub(super) fn down(&self, cx: &mut Cx<'_>) -> Flow {
        let which = images_to_remove(self.voice, self.flags)?;
        let services = self.project.services.iter();
        let services = services
            .filter(|s| which == "all" || (which == "local" && !s.spec.contains_key("image")));
        if self.voice.is(Plugin) {
            return self.down_at_once(cx, &services.collect::<Vec<_>>());
        }
        self.stop(cx, &[], true)?;
        self.orphans(cx, &mut Work::default())?;
        let work = self.removes(&self.members(cx, &[], true)?);
        self.finish(cx, work)?;
        self.take_down(cx)?;
        for service in services {
            let image = self.image(service);
            cx.err_line(format!("Removing image {image}"));
            match cx.try_ask(unload(&image))? {
                Ok(_) => {}
                Err(error) if error.is_not_found() => {
                    self.voice.warn(cx, &format!("Image {image} not found."))
                }
                Err(error) => cx.err_line(self.voice.logged(
                    "ERROR",
                    &format!(
                        "Failed to remove image for service {}: 409 Client Error for \
                     http+docker://localhost/v1.41/images/{image}?force=False&noprune=False: \
                     Conflict (\"{}\")",
                        service.name, error.message
                    ),
                )),
            }
        }
        Ok(())
    }

    /// The plugin's `wait`, which ends with the status of the last container.
    pub(super) fn wait(&self, cx: &mut Cx<'_>) -> Flow {
        let mut status = None;
        for member in self.members(cx, &self.flags.args, true)?.iter().filter(|m| m.running()) {
            let request = Request::ContainerWait {
                container: member.id(),
                condition: "not-running".to_owned(),
            };
            let Response::Exit { code, .. } = cx.ask(request)? else { return confused() };
            cx.line(format!("container \"{}\" exited with status code {code}", member.id()));
            status = Some(code);
        }
        let Some(code) = status else {
            return fail(format!("no containers for project \"{}\"", self.project.name));
        };
        if self.flags.bool("down-project") {
            Run { flags: &Parsed::default(), ..*self }.down(cx)?;
        }
        self.voice.leave(code)
    }
}
