//! `up`, `create` and `scale`, and the terminal that stays attached to a project.

use super::life::removal;
use super::plan::{Planned, Plans};
use super::work::{INTERRUPTED, Job, Work};
use super::{Member, Run, names};
use crate::script::{Cx, Flow, exit, fail};
use api::{LocalNodeState, Timestamp};
use compose::project::Program::{Plugin, Standalone};
use compose::project::model::Service;
use compose::value::words;
use std::collections::{BTreeMap, BTreeSet};

/// Flags that exclude each other, and the words of both programs for that.
const CONFLICTS: &[[&str; 4]] = &[
    ["detach", "abort-on-container-exit", DETACHED, ATTACHED],
    ["detach", "exit-code-from", DETACHED, ATTACHED],
    ["detach", "attach-dependencies", DETACHED, ATTACHED],
    ["no-start", "detach", "--no-start and --detach cannot be combined.", ""],
    [
        "force-recreate",
        "no-recreate",
        "--force-recreate and --no-recreate cannot be combined.",
        "--force-recreate and --no-recreate are incompatible",
    ],
    [
        "build",
        "no-build",
        "--build and --no-build can not be combined.",
        "--build and --no-build are incompatible",
    ],
];
const DETACHED: &str =
    "-d cannot be combined with --abort-on-container-exit or --attach-dependencies.";
const ATTACHED: &str = "--detach cannot be combined with --abort-on-container-exit, --attach or \
                        --attach-dependencies";

const SWARM: &str = "The Docker Engine you're using is running in swarm mode.\n\nCompose does not \
    use swarm mode to deploy services to multiple nodes in a swarm. All containers will be \
    scheduled on the current node.\n\nTo deploy your application across the swarm, use `docker \
    stack deploy`.\n";

impl Run<'_> {
    /// The named services, or all that profiles switch on; `deps`: with those that they need.
    pub(super) fn chosen(&self, names: &[String], deps: bool) -> Flow<Vec<&Service>> {
        let project = self.project;
        let mut wanted = BTreeSet::new();
        for name in names {
            wanted.insert(&self.service(name)?.name);
        }
        let mut profiles = project.profiles.clone();
        let named = project.services.iter().filter(|service| wanted.contains(&service.name));
        profiles.extend(named.flat_map(|service| words(&service.spec, "profiles")));
        // a service comes after the services that it depends on
        for service in project.services.iter().rev() {
            if names.is_empty() && service.is_enabled(&project.profiles) {
                wanted.insert(&service.name);
            }
            if deps && wanted.contains(&service.name) {
                let mut needed = service.needs.keys().filter_map(|name| project.service(name));
                if let Some(off) = needed.find(|needed| !needed.is_enabled(&profiles)) {
                    let (name, off) = (&service.name, &off.name);
                    return fail(self.voice.pick(
                        format!(
                            "Service \"{off}\" was pulled in as a dependency of service \
                             \"{name}\" but is not enabled by the active profiles. You may fix \
                             this by adding a common profile to \"{off}\" and \"{name}\"."
                        ),
                        format!("no such service: {off}"),
                    ));
                }
                wanted.extend(service.needs.keys());
            }
        }
        Ok(project.services.iter().filter(|service| wanted.contains(&service.name)).collect())
    }

    /// Words such as `web=3`.
    fn scales(&self, words: &[String]) -> Flow<BTreeMap<String, u64>> {
        let one = |word: &String| {
            let Some((name, count)) = word.split_once('=') else {
                return fail(self.voice.pick(
                    "Arguments to scale should be in the form service=num".to_owned(),
                    format!("invalid --scale option \"{word}\". Should be SERVICE=NUM"),
                ));
            };
            if self.voice.is(Plugin) && self.service(name).is_err() {
                return fail(format!("unknown service \"{name}\""));
            }
            let wrong = self.voice.pick(
                format!("Number of containers for service \"{name}\" is not a number"),
                format!("strconv.Atoi: parsing \"{count}\": invalid syntax"),
            );
            count.parse().map_or_else(|_| fail(wrong), |count| Ok((name.to_owned(), count)))
        };
        words.iter().map(one).collect()
    }

    fn no_conflict(&self) -> Flow {
        for [one, other, standalone, plugin] in CONFLICTS {
            let text = self.voice.pick(standalone, plugin);
            if self.flags.changed(one) && self.flags.changed(other) && !text.is_empty() {
                return fail(*text);
            }
        }
        Ok(())
    }

    pub(super) fn up(&self, cx: &mut Cx<'_>) -> Flow {
        let (flags, program) = (self.flags, self.voice.program);
        if program == Standalone
            && flags.changed("exit-code-from")
            && !flags.bool("abort-on-container-exit")
        {
            self.voice.warn(cx, "using --exit-code-from implies --abort-on-container-exit");
        }
        if let Some(name) = flags.get("exit-code-from") {
            self.service(name)?;
        }
        self.no_conflict()?;
        let scales = self.scales(&flags.list("scale"))?;
        if program == Standalone
            && crate::objects::info(cx)?.swarm.local_node_state == LocalNodeState::Active
        {
            self.voice.warn(cx, SWARM);
        }
        let starts = !flags.bool("no-start");
        let attached = starts && !flags.bool("detach") && !flags.bool("wait");
        let (services, mut work) = self.prepare(cx, &flags.args, !flags.bool("no-deps"))?;
        if services.is_empty() && program == Plugin {
            return fail("no service selected");
        }
        let began = cx.now();
        let mut plans =
            self.converge(cx, &mut work, &services, &scales, starts && program == Standalone)?;
        if starts && !attached && program == Plugin {
            self.plan_starts(&mut work, &services, &mut plans);
        }
        if flags.bool("wait") {
            let awaited = |(name, plan): (&String, &Planned)| -> Vec<Job> {
                let mut conditions = services.iter().filter_map(|other| other.needs.get(name));
                let ends = conditions.find(|condition| condition.ends_with("successfully"));
                let condition = ends.map_or("running_or_healthy", String::as_str);
                plan.containers.iter().map(|(name, _)| self.awaiting(name, condition)).collect()
            };
            work.stage("", (0..work.count()).collect(), plans.iter().flat_map(awaited).collect());
            work.patience =
                flags.u64("wait-timeout").filter(|s| *s > 0).map(|s| s.saturating_mul(2));
        }
        work.catches = attached;
        match self.bring_up(cx, work)? {
            INTERRUPTED => self.interrupted(cx),
            _ if attached => self.attend(cx, &services, plans, began),
            _ => Ok(()),
        }
    }

    /// Shows the logs until all containers have ended. The plugin starts them meanwhile.
    fn attend(
        &self,
        cx: &mut Cx<'_>,
        services: &[&Service],
        mut plans: Plans,
        began: Timestamp,
    ) -> Flow {
        let (flags, program) = (self.flags, self.voice.program);
        let only = [flags.args.clone(), flags.list("attach")].concat();
        let all = only.is_empty() || flags.bool("attach-dependencies");
        let shown =
            services.iter().filter(|service| service.spec.get("attach") != Some(&false.into()));
        let mut shown: Vec<String> = shown.map(|service| service.name.clone()).collect();
        shown
            .retain(|name| (all || only.contains(name)) && !flags.list("no-attach").contains(name));
        let containers =
            shown.iter().filter_map(|name| plans.get(name)).flat_map(|p| &p.containers);
        let mut names: Vec<&str> = containers.clone().map(|(name, _)| name.as_str()).collect();
        if program == Plugin {
            names.sort_unstable();
        }
        cx.line(format!("Attaching to {}", names.join(", ")));
        let mut watch = self.watch(shown.clone(), &names);
        watch.aborts = flags.any_changed(&["abort-on-container-exit", "exit-code-from"]);
        let aborts = watch.aborts;
        for (name, ran) in containers.filter(|(_, ran)| program == Standalone || *ran) {
            // `docker-compose` shows the whole log of a container that was running
            watch.add(name, (program == Plugin || !ran).then_some(began));
        }
        let mut work = self.work("");
        if program == Plugin {
            self.plan_starts(&mut work, services, &mut plans);
            work.hush();
        }
        (work.watch, work.catches) = (Some(watch), true);
        let mut code = self.bring_up(cx, work)?;
        cx.taken();
        if code == INTERRUPTED {
            return self.interrupted(cx);
        }
        if !aborts {
            return Ok(());
        }
        cx.line("Aborting on container exit...");
        self.stop(cx, &flags.args, false)?;
        if let Some(name) = flags.get("exit-code-from") {
            let members = self.members(cx, &super::owned(&[name]), false)?;
            code = members.first().map_or(code, |member| member.0.summary.state.exit_code);
        }
        self.voice.leave(code)
    }

    /// Ctrl+C stops the containers, and a second one kills them.
    fn interrupted(&self, cx: &mut Cx<'_>) -> Flow {
        cx.taken();
        cx.line("Gracefully stopping... (press Ctrl+C again to force)");
        let mut work = self.stops(&self.members(cx, &self.flags.args, false)?, false);
        work.catches = true;
        let forced = self.finish(cx, work)? == INTERRUPTED;
        if forced {
            self.to_each(cx, "kill")?;
        }
        if self.voice.is(Standalone) {
            self.voice.leave(if forced { 2 } else { 0 })
        } else {
            exit(130, "canceled")
        }
    }

    /// Does a work whose errors end the command.
    pub(super) fn bring_up(&self, cx: &mut Cx<'_>, work: Work) -> Flow<i32> {
        let (code, errors) = self.attempt(cx, work)?;
        match errors.first().map(String::as_str) {
            None => Ok(code),
            Some(_) if self.voice.is(Standalone) => {
                fail("Encountered errors while bringing up the project.")
            }
            Some("") => {
                fail(format!("application not healthy after {}s", self.flags.str("wait-timeout")))
            }
            Some(why) => fail(why),
        }
    }

    /// Networks, volumes, orphans and images: what comes before the containers of these services.
    pub(super) fn prepare(
        &self,
        cx: &mut Cx<'_>,
        names: &[String],
        deps: bool,
    ) -> Flow<(Vec<&Service>, Work)> {
        let mut work = self.work(if matches!(self.command, "up") { "Running" } else { "Creating" });
        if self.voice.is(Standalone) && self.command != "create" {
            self.provide(cx)?;
            self.orphans(cx, &mut work)?;
        }
        let services = self.chosen(names, deps)?;
        self.ensure_images(cx, &services)?;
        if self.voice.is(Plugin) {
            let jobs = self.provide(cx)?;
            work.stage("", Vec::new(), jobs);
            self.orphans(cx, &mut work)?;
        }
        Ok((services, work))
    }

    /// Warns of containers whose services the file no longer has, or removes them.
    pub(super) fn orphans(&self, cx: &mut Cx<'_>, work: &mut Work) -> Flow {
        let mut orphans = Member::all(cx, &self.project.name)?;
        orphans.retain(|member| !member.one_off() && self.service(member.service()).is_err());
        let ignored = self.project.vars.get("COMPOSE_IGNORE_ORPHANS");
        if !self.flags.bool("remove-orphans") {
            if !orphans.is_empty()
                && ignored.is_none_or(|value| ["", "0", "false"].contains(&value.as_str()))
            {
                let names = names(&orphans);
                let names = self.voice.pick(names.clone(), format!("[{}]", names.replace(',', "")));
                self.voice.warn(cx, &format!(
                    "Found orphan containers ({names}) for this project. If you removed or renamed \
                     this service in your compose file, you can run this command with the \
                     --remove-orphans flag to clean it up."
                ));
            }
            return Ok(());
        }
        for orphan in &orphans {
            if self.voice.is(Standalone) {
                cx.err_line(format!("Removing orphan container \"{}\"", orphan.name()));
                cx.ask(removal(&orphan.id(), false))?;
            } else {
                work.stage("", Vec::new(), vec![self.discard(orphan)]);
            }
        }
        Ok(())
    }

    pub(super) fn create(&self, cx: &mut Cx<'_>) -> Flow {
        if self.voice.is(Standalone) {
            let text = "The create command is deprecated. Use the up command with the --no-start \
                        flag instead.";
            self.voice.warn(cx, text);
        }
        self.no_conflict()?;
        let scales = self.scales(&self.flags.list("scale"))?;
        let (services, mut work) = self.prepare(cx, &self.flags.args, true)?;
        self.converge(cx, &mut work, &services, &scales, false)?;
        self.attempt(cx, work)?.1.first().map_or(Ok(()), fail)
    }

    pub(super) fn scale(&self, cx: &mut Cx<'_>) -> Flow {
        let text =
            "The scale command is deprecated. Use the up command with the --scale flag instead.";
        self.voice.warn(cx, text);
        let scales = self.scales(&self.flags.args)?;
        for (name, count) in &scales {
            let members = self.members(cx, std::slice::from_ref(name), false)?;
            if members.iter().filter(|member| member.running()).count() as u64 == *count {
                cx.err_line("Desired container number already achieved");
                continue;
            }
            let (services, mut work) = ([self.service(name)?], self.work(""));
            self.ensure_images(cx, &services)?;
            self.converge(cx, &mut work, &services, &scales, true)?;
            self.attempt(cx, work)?.1.first().map_or(Ok(()), fail)?;
        }
        Ok(())
    }
}
