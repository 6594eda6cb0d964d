//! `up`, `create` and `scale`, and what comes before the containers of a project.

use super::life::removal;
use super::plan::{Planned, Plans};
use super::work::{INTERRUPTED, Job, Work};
use super::{Member, Run, Voice, names};
use crate::flags::Parsed;
use crate::message::Message;
use crate::script::{Cx, Flow, fail};
use api::{LocalNodeState, Noun};
use compose::project::Program::{Plugin, Standalone};
use compose::project::model::Service;
use compose::value::words;
use std::collections::{BTreeMap, BTreeSet};

/// A flag, the flags that it excludes, and the words of `docker-compose`, 2.21 and 5.5 for that.
/// A program without words takes both flags.
#[rustfmt::skip]
const CONFLICTS: &[(&str, &[&str], [&str; 3])] = &[
    ("abort-on-container-failure", &["abort-on-container-exit"],
        ["", "", "--abort-on-container-failure cannot be combined with --abort-on-container-exit"]),
    ("wait", ATTACHING, ["", WAITING, WAITING]),
    ("wait", &["abort-on-container-failure", "watch"], ["", "", WAITING_5]),
    ("detach", ATTACHING, [DETACHED, DETACHED_2, DETACHED_5]),
    ("detach", &["abort-on-container-failure", "watch"], ["", "", DETACHED_5]),
    ("no-start", &["detach"], ["--no-start and --detach cannot be combined.", "", ""]),
    ("no-recreate", &["renew-anon-volumes"],
        ["", "", "--no-recreate and --renew-anon-volumes are incompatible"]),
    ("force-recreate", &["no-recreate"],
        ["--force-recreate and --no-recreate cannot be combined.", FORCED, FORCED]),
    ("always-recreate-deps", &["no-recreate"], ["", ALWAYS, ALWAYS]),
    ("build", &["no-build"], ["--build and --no-build can not be combined.", BUILT, BUILT]),
];
const ATTACHING: &[&str] =
    &["abort-on-container-exit", "exit-code-from", "attach", "attach-dependencies"];
const WAITING: &str =
    "--wait cannot be combined with --abort-on-container-exit, --attach or --attach-dependencies";
const WAITING_5: &str = "--wait cannot be combined with --abort-on-container-exit, \
    --abort-on-container-failure, --attach, --attach-dependencies or --watch";
const DETACHED: &str =
    "-d cannot be combined with --abort-on-container-exit or --attach-dependencies.";
const DETACHED_2: &str =
    "--detach cannot be combined with --abort-on-container-exit, --attach or --attach-dependencies";
const DETACHED_5: &str = "--detach cannot be combined with --abort-on-container-exit, \
    --abort-on-container-failure, --attach, --attach-dependencies or --watch";
const FORCED: &str = "--force-recreate and --no-recreate are incompatible";
const ALWAYS: &str = "--always-recreate-deps and --no-recreate are incompatible";
const BUILT: &str = "--build and --no-build are incompatible";

const NOTHING_TO_WATCH: &str = "none of the selected services is configured for watch, see \
                                https://docs.docker.com/compose/how-tos/file-watch/";

const SWARM: &str = "The Docker Engine you're using is running in swarm mode.\n\nCompose does not \
    use swarm mode to deploy services to multiple nodes in a swarm. All containers will be \
    scheduled on the current node.\n\nTo deploy your application across the swarm, use `docker \
    stack deploy`.\n";

/// Refuses flags that exclude each other.
pub(super) fn no_conflict(voice: Voice, flags: &Parsed) -> Flow {
    for (one, others, [standalone, of_2, of_5]) in CONFLICTS {
        let text = voice.pick(standalone, voice.release.pick(of_2, of_5));
        if flags.changed(one) && flags.any_changed(others) && !text.is_empty() {
            return fail(*text);
        }
    }
    Ok(())
}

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
                    return fail(
                        self.voice.pick(
                            format!(
                                "Service \"{off}\" was pulled in as a dependency of service \
                             \"{name}\" but is not enabled by the active profiles. You may fix \
                             this by adding a common profile to \"{off}\" and \"{name}\"."
                            )
                            .into(),
                            Message::no_such("no", Noun::Service, off),
                        ),
                    );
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
                return fail(
                    self.voice.release.pick(
                        format!("unknown service \"{name}\"").into(),
                        Message::no_such("no", Noun::Service, name)
                            .map(|it| format!("{it}: not found")),
                    ),
                );
            }
            let wrong = self.voice.pick(
                format!("Number of containers for service \"{name}\" is not a number"),
                format!("strconv.Atoi: parsing \"{count}\": invalid syntax"),
            );
            count.parse().map_or_else(|_| fail(wrong), |count| Ok((name.to_owned(), count)))
        };
        words.iter().map(one).collect()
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
        no_conflict(self.voice, self.flags)?;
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
        self.plan_wait(&mut work, &services, &plans);
        work.catches = attached && !self.voice.is_5();
        let watchable = services.iter().any(|service| service.spec.contains_key("develop"));
        match self.bring_up(cx, work)? {
            INTERRUPTED => self.interrupted(cx, None),
            _ if self.voice.is_5() && flags.bool("watch") && !watchable => fail(NOTHING_TO_WATCH),
            _ if attached => self.attend(cx, &services, plans, began),
            _ => Ok(()),
        }
    }

    /// Plans what `--wait` asks for, behind all that the work has so far.
    pub(super) fn plan_wait(&self, work: &mut Work, services: &[&Service], plans: &Plans) {
        if !self.flags.bool("wait") {
            return;
        }
        let awaited = |(name, plan): (&String, &Planned)| -> Vec<Job> {
            let mut conditions = services.iter().filter_map(|other| other.needs.get(name));
            let ends = conditions.find(|condition| condition.ends_with("successfully"));
            let condition = ends.map_or("running_or_healthy", String::as_str);
            plan.containers.iter().map(|(it, _)| self.awaiting(name, it, condition)).collect()
        };
        work.stage("", (0..work.count()).collect(), plans.iter().flat_map(awaited).collect());
        let seconds = self.flags.u64("wait-timeout").filter(|seconds| *seconds > 0);
        work.patience = seconds.map(|seconds| seconds.saturating_mul(2));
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
        let mut work = self.work([
            if self.command == "up" { "Running" } else { "Creating" },
            if self.flags.bool("no-start") { "create" } else { self.command },
        ]);
        if self.voice.is(Standalone) && self.command != "create" {
            self.provide(cx, &[])?;
            self.orphans(cx, &mut work)?;
        }
        let services = self.chosen(names, deps)?;
        // 5.5 looks for the image of `run` when the other services are up.
        let later =
            |it: &&Service| self.voice.is_5() && self.command == "run" && names.contains(&it.name);
        let now: Vec<&Service> = services.iter().copied().filter(|it| !later(it)).collect();
        self.ensure_images(cx, &now, &mut work)?;
        if self.voice.is(Plugin) {
            let jobs = self.provide(cx, &services)?;
            work.stage("", Vec::new(), jobs);
            self.orphans(cx, &mut work)?;
        }
        Ok((services, work))
    }

    /// Warns of containers whose services the file no longer has, or removes them.
    pub(super) fn orphans(&self, cx: &mut Cx<'_>, work: &mut Work) -> Flow {
        let mut orphans = Member::all(cx, &self.project.name)?;
        orphans.retain(|member| match member.one_off() {
            true => self.voice.is_5() && member.status() == api::ContainerStatusWord::Exited,
            false => self.service(member.service()).is_err(),
        });
        if self.voice.is_5() {
            orphans.sort_by(|a, b| a.name().cmp(b.name()));
        }
        let ignored = self.project.vars.get("COMPOSE_IGNORE_ORPHANS");
        if !self.flags.bool("remove-orphans") {
            if !orphans.is_empty()
                && ignored.is_none_or(|value| ["", "0", "false"].contains(&value.as_str()))
            {
                let names = names(&orphans);
                let as_list = self.voice.is(Plugin) && !self.voice.is_5();
                let names = if as_list { format!("[{}]", names.replace(',', "")) } else { names };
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
        no_conflict(self.voice, self.flags)?;
        let scales = self.scales(&self.flags.list("scale"))?;
        let (services, mut work) = self.prepare(cx, &self.flags.args, true)?;
        self.converge(cx, &mut work, &services, &scales, false)?;
        self.attempt(cx, work)?.1.first().map_or(Ok(()), fail)
    }

    /// The `scale` of 5.5, which is an `up` of the services that it names.
    pub(super) fn rescale(&self, cx: &mut Cx<'_>) -> Flow {
        let mut scales = BTreeMap::new();
        for word in &self.flags.args {
            let given = word.split_once('=').filter(|(name, n)| !name.is_empty() && !n.is_empty());
            let Some((name, count)) = given else {
                return fail(format!("invalid scale specifier: {word}"));
            };
            let Ok(count) = count.parse() else {
                return fail(format!(
                    "invalid scale specifier: can't parse replica value as int: {word}"
                ));
            };
            scales.insert(name.to_owned(), count);
        }
        let names = Vec::from_iter(scales.keys().cloned());
        let (services, mut work) = self.prepare(cx, &names, !self.flags.bool("no-deps"))?;
        let mut plans = self.converge(cx, &mut work, &services, &scales, false)?;
        self.plan_starts(&mut work, &services, &mut plans);
        self.bring_up(cx, work).map(drop)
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
            let (services, mut work) = ([self.service(name)?], self.work(["", ""]));
            self.ensure_images(cx, &services, &mut work)?;
            self.converge(cx, &mut work, &services, &scales, true)?;
            self.attempt(cx, work)?.1.first().map_or(Ok(()), fail)?;
        }
        Ok(())
    }
}
