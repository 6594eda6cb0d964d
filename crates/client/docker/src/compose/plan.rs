//! Plans how the containers that a project has become those that it asks for.
//!
//! `docker-compose` creates and starts one service after the other. The plugin creates all
//! containers first, and starts them then.

use super::container::{creation, inherit};
use super::life::{REMOVE, START, STOP, removal, starting};
use super::work::{Job, Verb, Work};
use super::{LABEL, Member, Run};
use crate::script::{Cx, Flow, fail};
use api::{ContainerConfig, Request};
use compose::project::MAX;
use compose::project::Program::{Plugin, Standalone};
use compose::project::model::Service;

use compose::value::{items, text};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const CREATE: Verb = ["Creating", "Creating", "Created"];
const RECREATE: Verb = ["Recreating", "Recreate", "Recreated"];

/// The most bytes of settings that the containers of one command have together.
const MAX_SETTINGS: usize = 500_000;

/// What has been planned for a service.
#[derive(Default)]
pub(super) struct Planned {
    /// The stage with which it is done.
    pub(super) stage: u32,
    /// Its containers, each with whether it ran before and goes on running.
    pub(super) containers: Vec<(String, bool)>,
    /// Its containers are new ones.
    pub(super) renewed: bool,
}

/// By the names of services.
pub(super) type Plans = BTreeMap<String, Planned>;

impl Run<'_> {
    pub(super) fn discard(&self, member: &Member) -> Job {
        let asks = vec![self.stopping(member), removal(&member.id(), false)];
        self.on(["Stopping and removing", STOP[1], REMOVE[2]], member.name(), asks)
    }

    /// Plans the containers of services. `starts`: each job starts its container too.
    pub(super) fn converge(
        &self,
        cx: &mut Cx<'_>,
        work: &mut Work,
        services: &[&Service],
        scales: &BTreeMap<String, u64>,
        starts: bool,
    ) -> Flow<Plans> {
        let (flags, program) = (self.flags, self.voice.program);
        let scale =
            |service: &Service| scales.get(&service.name).copied().unwrap_or(service.scale());
        if services.iter().fold(0_u64, |sum, service| sum.saturating_add(scale(service)))
            > MAX as u64
        {
            return fail(api::not_modelled(api::note!("note.compose.containers", most = MAX)));
        }
        let size = |service: &&Service| {
            serde_json::Value::from(service.spec.clone()).to_string().len() as u64
                * scale(service).max(1)
        };
        if services.iter().map(size).sum::<u64>() > MAX_SETTINGS as u64 {
            return fail(api::not_modelled(api::note!("note.compose.config", most = MAX_SETTINGS)));
        }
        let images = self.image_ids(cx, services)?;
        let hashes = self.hashes(services, &images);
        let all = self.members(cx, &[], false)?;
        let first: Vec<u32> = (0..work.count()).collect();
        let mut plans = Plans::new();
        for ((service, hash), image) in services.iter().zip(hashes).zip(images) {
            let (name, count) = (&service.name, usize::try_from(scale(service)).unwrap_or(MAX));
            let mut config = self.configure(cx, service)?;
            config.labels.insert(format!("{LABEL}config-hash"), hash.clone());
            if let Some(id) = image.filter(|_| self.voice.is_5()) {
                config.labels.insert(format!("{LABEL}image"), format!("sha256:{id}"));
            }
            let mut mine: Vec<&Member> = all.iter().rev().filter(|m| m.service() == name).collect();
            mine.sort_by_key(|member| member.number());
            // a container whose replacement did not start is still there, under another name
            let mut numbers = BTreeSet::new();
            let (mut mine, mut surplus): (Vec<&Member>, Vec<&Member>) =
                mine.into_iter().partition(|member| numbers.insert(member.number()));
            surplus.extend(mine.split_off(count.min(mine.len())));

            // 5.5 follows only a service whose namespaces or volumes this one shares.
            let followed = |need: &&String| !self.voice.is_5() || service.shares().contains(need);
            let renewed = service
                .needs
                .keys()
                .filter(followed)
                .any(|n| plans.get(n).is_some_and(|p| p.renewed));
            let named = flags.args.is_empty() || flags.args.contains(name);
            let stopped = mine.iter().any(|member| !member.running());
            let recreates = !flags.bool("no-recreate")
                && (self.voice.is_5() || !matches!(self.command, "run" | "scale"))
                && (mine.iter().any(|member| member.label("config-hash") != hash)
                    || ((flags.bool("force-recreate") || flags.bool("renew-anon-volumes"))
                        && (program == Standalone || named))
                    || (flags.bool("always-recreate-deps") && self.voice.pick(renewed, !named))
                    || (renewed && (stopped || program == Plugin)));

            // `docker-compose create` takes one service after the other
            let in_turn = program == Standalone && self.command == "create";
            let mut after = if in_turn { (0..work.count()).collect() } else { first.clone() };
            after.extend(self.needed(work, service, &plans, starts));
            let discards = surplus.iter().map(|member| self.discard(member)).collect();
            let mut stage = work.stage(name, after, discards);
            self.scale_warnings(work, service, count)?;
            if program == Standalone
                && !recreates
                && !stopped
                && surplus.is_empty()
                && mine.len() == count
                && self.command != "run"
            {
                mine.iter()
                    .for_each(|member| work.says(&format!("{} is up-to-date", member.name())));
            }
            let mut plan = Planned { renewed: mine.is_empty() || recreates, ..Planned::default() };
            let mut jobs = Vec::new();
            for member in &mine {
                let kept = member.name();
                if recreates {
                    plan.containers.push((self.name(service, member.number()), false));
                    jobs.push(self.replace(service, member, &config, starts));
                    continue;
                }
                plan.containers.push((kept.to_owned(), member.running()));
                if starts && !member.running() {
                    jobs.push(self.on(START, kept, vec![starting(kept)]));
                } else if program == Plugin && (member.running() || !self.voice.is_5()) {
                    let done = if member.running() { "Running" } else { "Created" };
                    jobs.push(self.on(["", "", done], kept, Vec::new()));
                }
            }
            if surplus.is_empty() {
                work.extend(jobs);
            } else {
                stage = work.stage(name, vec![stage], jobs);
            }
            let last = mine.last().map_or(0, |member| member.number());
            let mut jobs = Vec::new();
            for number in (1..).map(|k| last.saturating_add(k)).take(count - mine.len()) {
                let name = self.name(service, number);
                jobs.push(self.on(
                    CREATE,
                    &name,
                    self.making(service, number, config.clone(), starts),
                ));
                plan.containers.push((name, false));
            }
            if !jobs.is_empty() {
                // Compose asks for the containers once more, so what is up to date is told first.
                // Nobody reads the answer, so the question here is one whose cost does not grow.
                let asks = vec![Request::Version];
                stage = work.stage(name, vec![stage], vec![Job::silent(asks)]);
                stage = work.stage(name, vec![stage], jobs);
            }
            plans.insert(name.clone(), Planned { stage, ..plan });
        }
        Ok(plans)
    }

    fn making(
        &self,
        service: &Service,
        number: u32,
        mut config: ContainerConfig,
        starts: bool,
    ) -> Vec<Request> {
        config.labels.insert(format!("{LABEL}container-number"), number.to_string());
        let name = &self.name(service, number);
        for endpoint in config.endpoints.values_mut().filter(|_| self.voice.is_5()) {
            endpoint.aliases.insert(0, name.clone());
        }
        let mut asks = creation(name, config);
        asks.extend(self.injections(service, name));
        asks.extend(starts.then(|| starting(name)));
        asks
    }

    /// The old container keeps its volumes, under another name, until the new one is there.
    fn replace(
        &self,
        service: &Service,
        old: &Member,
        config: &ContainerConfig,
        starts: bool,
    ) -> Job {
        let short = old.0.summary.id.short();
        let mut config = config.clone();
        if !self.flags.bool("renew-anon-volumes") {
            inherit(&mut config, old);
        }
        let mut asks = vec![self.stopping(old)];
        if !old.name().starts_with(&short) {
            let name = format!("{short}_{}", old.name());
            asks.push(Request::ContainerRename { container: old.id(), name });
        }
        asks.extend(self.making(service, old.number(), config, starts));
        asks.push(removal(&old.id(), false));
        self.on(RECREATE, old.name(), asks)
    }

    fn scale_warnings(&self, work: &mut Work, service: &Service, count: usize) -> Flow {
        let (name, own) = (&service.name, text(&service.spec, "container_name"));
        if count > 1 && !own.is_empty() {
            let text = format!(
                "The \"{name}\" service is using the custom container name \"{own}\". Docker \
                 requires each container to have a unique name. Remove the custom name to scale \
                 the service."
            );
            if self.voice.is(Plugin) {
                let text = self.voice.release.pick(text.as_str(), text.trim_end_matches('.'));
                return fail(format!("WARNING: {text}"));
            }
            work.says(&self.voice.logged("WARNING", &text));
        }
        let published = items(&service.spec, "ports").any(|port| port.get("published").is_some());
        if count > 1 && published && self.voice.is(Standalone) {
            work.says(&self.voice.logged("WARNING", &format!(
                "The \"{name}\" service specifies a port on the host. If multiple containers for \
                 this service are created on a single host, the port will clash."
            )));
        }
        Ok(())
    }

    /// The stages that a service waits for. `conditions`: also for those of its `depends_on`.
    pub(super) fn needed(
        &self,
        work: &mut Work,
        service: &Service,
        plans: &Plans,
        conditions: bool,
    ) -> Vec<u32> {
        let (mut after, mut jobs) = (Vec::new(), Vec::new());
        for (name, condition) in &service.needs {
            let Some(plan) = plans.get(name) else { continue };
            after.push(plan.stage);
            if conditions && !matches!(condition.as_str(), "" | "service_started") {
                jobs.extend(
                    plan.containers.iter().map(|(it, _)| self.awaiting(name, it, condition)),
                );
            }
        }
        if jobs.is_empty() { after } else { vec![work.stage(&service.name, after, jobs)] }
    }

    /// Plans the starts of the plugin, behind all that the work has so far.
    pub(super) fn plan_starts(&self, work: &mut Work, services: &[&Service], plans: &mut Plans) {
        let first = work.stage("", (0..work.count()).collect(), Vec::new());
        for service in services {
            let mut after = self.needed(work, service, plans, true);
            after.push(first);
            let Some(plan) = plans.get_mut(&service.name) else { continue };
            let resting = plan.containers.iter().filter(|(_, running)| !running);
            let jobs = resting.map(|(name, _)| self.on(START, name, vec![starting(name)]));
            plan.stage = work.stage(&service.name, after, jobs.collect());
        }
    }
}
