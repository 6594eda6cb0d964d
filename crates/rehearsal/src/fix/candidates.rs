//! The changes that may fix each cause, the smallest first. None of them is trusted.

use super::draft::Draft;
use super::pin::pinned;
use crate::read::data::{Data, Reach, is_within};
use crate::read::file::{deploy_labels, pairs};
use crate::read::ports;
use crate::read::setup::{Declared, Reason, Setup};
use crate::report::Fix;
use crate::report::cause::{
    ATTEMPTS, CHECK, CONDITION, CONSTRAINTS, Cause, DELAY, Keys, LABELS, ORDER, REPLICAS,
    ROLLBACK_ORDER, VOLUMES,
};
use crate::trials::baseline::{Baseline, Service};
use crate::trials::proxy;
use api::{EndpointMode, FailureAction, RestartCondition, ServiceMode, UpdateOrder};
use compose::stack::mentions;
use lab::Writers;
use locale::say;
use serde_json::{Value, json};

#[expect(clippy::wildcard_enum_match_arm, reason = "only a person can mend the other causes")]
pub(super) fn of(setup: &Setup, baseline: &Baseline, at: usize, cause: Cause) -> Vec<Fix> {
    let case = Case { setup, own: &setup.services[at], service: &baseline.services[at] };
    let drafts = match cause {
        Cause::Unmounted
        | Cause::Moves
        | Cause::Splits
        | Cause::SharesFiles
        | Cause::Overlaps
        | Cause::RollbackOverlaps => {
            let Some(loose) = case.one_home() else { return Vec::new() };
            let tied = pinned(setup, baseline, case.service, &loose);
            [vec![loose], tied].concat()
        }
        Cause::PortMoves => pinned(setup, baseline, case.service, &case.draft()),
        Cause::OnWorker => {
            let draft = case.draft().push(CONSTRAINTS, "node.role == manager".to_owned());
            vec![draft.say(say!("rehearse.cure.manager"))]
        }
        // A stand-in runs in place of any image, so it would pass with any tag.
        Cause::OldApi if case.own.stand_in.is_none() => Vec::from_iter(case.newer_traefik()),
        Cause::Crashes => Vec::from_iter(case.remounted()),
        Cause::WrongCheckPort | Cause::WrongPort | Cause::WrongPortLabel => {
            case.service.listened.iter().filter_map(|port| case.at_port(cause, *port)).collect()
        }
        Cause::Unhealthy | Cause::Unwatched => case.checked(&case.draft()),
        Cause::LabelsOutside => vec![case.labels_moved()],
        Cause::NotRouted => Vec::from_iter(case.routed()),
        Cause::WrongNetwork => Vec::from_iter(case.network_named()),
        Cause::NoRestart | Cause::CleanExit | Cause::UnknownExit | Cause::Attempts => {
            vec![case.always_restarted()]
        }
        Cause::LongDelay => vec![case.draft().set(DELAY, "5s").say(say!("rehearse.cure.delay"))],
        Cause::NoRoom => vec![stop_first(case.draft(), ORDER)],
        Cause::Unguarded | Cause::LateHalt => case.with_checks(case.guarded(case.draft())),
        // An explicit `stop-first` may mean that two tasks must never run together.
        Cause::UsualPause if case.own.deploy()["update_config"]["order"].is_string() => Vec::new(),
        Cause::Gap | Cause::UsualPause => {
            let plain = case.seamless();
            [case.with_checks(plain.clone()), case.with_checks(case.guarded(plain))].concat()
        }
        _ => Vec::new(),
    };
    drafts.into_iter().filter_map(|draft| draft.finish(setup.plan.docker)).collect()
}

fn stop_first(draft: Draft<'_>, keys: Keys) -> Draft<'_> {
    draft.set(keys, "stop-first").say(say!("rehearse.cure.stop-first"))
}

struct Case<'a> {
    setup: &'a Setup,
    own: &'a Declared,
    service: &'a Service,
}

impl<'a> Case<'a> {
    fn draft(&self) -> Draft<'a> {
        Draft::new(self.own)
    }

    /// Gives a service's data a volume, and no more writers than they take.
    fn one_home(&self) -> Option<Draft<'a>> {
        // A volume of which nothing is known may be a cache, which must keep its replicas.
        self.kept_data().next()?;
        let draft = self.with_volumes()?;
        let draft = self.with_one_replica(draft)?;
        Some(self.without_overlap(draft))
    }

    fn kept_data(&self) -> impl Iterator<Item = &Data> {
        self.service.data.iter().filter(|data| data.writers.is_some())
    }

    fn unmounted_data(&self) -> impl Iterator<Item = &Data> {
        self.kept_data().filter(|data| data.reach == Reach::Container)
    }

    fn with_volumes(&self) -> Option<Draft<'a>> {
        let is_excused = matches!(self.own.stand_in, Some(Reason::Doubt { .. }));
        let mut draft = self.draft();
        for (data, name) in self.unmounted_data().zip(self.free_volume_names()) {
            // The real server failed here, perhaps for its mounts, and a stand-in would hide that.
            if is_excused && self.own.body.contains_key("volumes") {
                return None;
            }
            let folder = self.own.traits.writable_volume.unwrap_or(&data.target);
            if !is_within(&data.target, folder) {
                return None;
            }
            draft = draft.volume(&name, folder).remind(say!("rehearse.cure.volume", folder));
        }
        Some(draft)
    }

    fn free_volume_names(&self) -> impl Iterator<Item = String> {
        let Declared { key, stack, .. } = self.own;
        let numbered = (2..).map(move |number| format!("{key}-data-{number}"));
        let names = [format!("{key}-data")].into_iter().chain(numbered);
        names.filter(|name| !stack.project.volumes.contains_key(name))
    }

    fn with_one_replica(&self, draft: Draft<'a>) -> Option<Draft<'a>> {
        if self.service.places.len() < 2 {
            return Some(draft);
        }
        // Replicas that have data of their own on purpose must all stay. An unknown image may form
        // a cluster too.
        let may_cluster = self.own.traits.clusters || self.own.is_known_by_mounts;
        if may_cluster || self.kept_data().any(Data::is_templated) {
            return None;
        }
        let draft = draft.set(REPLICAS, 1).remind(say!("rehearse.cure.one-replica"));
        if self.service.spec.mode != ServiceMode::Global {
            return Some(draft);
        }
        Some(draft.set(&["deploy", "mode"], "replicated").say(say!("rehearse.cure.mode")))
    }

    /// Keeps an old and a new task from running together on data that take one writer.
    fn without_overlap(&self, mut draft: Draft<'a>) -> Draft<'a> {
        if !self.kept_data().any(|data| data.writers == Some(Writers::One)) {
            return draft;
        }
        let spec = &self.service.spec;
        for (keys, config) in [(ORDER, &spec.update), (ROLLBACK_ORDER, &spec.rollback)] {
            if config.as_ref().is_some_and(|config| config.order == UpdateOrder::StartFirst) {
                draft = stop_first(draft, keys);
            }
        }
        draft
    }

    /// The nearest Traefik that negotiates the API. Another major version would read other options.
    fn newer_traefik(&self) -> Option<Draft<'a>> {
        proxy::version(self.own)?;
        let reference = self.own.reference.as_ref()?;
        let tag = match reference.tag.as_ref()?.trim_start_matches('v').split('.').next()? {
            "2" => "v2.11",
            "3" => "v3.6",
            _ => return None,
        };
        let image = format!("{}:{tag}", reference.familiar_name());
        Some(self.draft().say(say!("rehearse.cure.image", image)).set(&["image"], image))
    }

    /// Moves a mount that lies beside the server's data up to the volume that the image declares.
    fn remounted(&self) -> Option<Draft<'a>> {
        let folder = &self.unmounted_data().next()?.target;
        let mut mounted = self.service.data.iter().filter(|data| data.reach != Reach::Container);
        let old = &mounted.find(|data| is_within(&data.target, folder))?.target;
        let draft = self
            .draft()
            .reword(VOLUMES, &|text| text.replace(&format!(":{old}"), &format!(":{folder}")));
        Some(
            retargeted(draft, "volumes", &json!(old), &json!(folder))
                .remind(say!("rehearse.cure.mount", folder)),
        )
    }

    /// Names the port on which the program listens, where the file has another.
    fn at_port(&self, cause: Cause, port: u16) -> Option<Draft<'a>> {
        let draft = self.draft().say(say!("rehearse.cure.port", port));
        if cause == Cause::WrongCheckPort {
            let old = &self.own.check.asked.as_ref()?.written;
            let new = format!("{}:{port}", old.split(':').next()?);
            Some(draft.reword(CHECK, &|text| text.replace(old, &new)))
        } else if cause == Cause::WrongPortLabel {
            let [(key, _)] = ports::labelled(self.own).try_into().ok()?;
            Some(draft.label(&key, &port.to_string()))
        } else {
            let [old] = ports::side(self.own, "target").try_into().ok()?;
            let short = |text: &str| {
                text.strip_suffix(&format!(":{old}"))
                    .map_or(text.to_owned(), |outer| format!("{outer}:{port}"))
            };
            Some(retargeted(draft.reword(&["ports"], &short), "ports", &old.into(), &port.into()))
        }
    }

    /// The draft with each health check that the image may be able to run.
    fn checked(&self, draft: &Draft<'a>) -> Vec<Draft<'a>> {
        let Some(url) = self.page_to_check() else { return Vec::new() };
        vec![
            self.with_test(draft.clone(), json!(["CMD", "curl", "-fsS", url])),
            self.with_test(draft.clone(), json!(["CMD", "wget", "-q", "-O", "/dev/null", url])),
        ]
    }

    /// A check that asks for a page and nothing else is the only kind that is replaced.
    fn page_to_check(&self) -> Option<String> {
        let Self { own, service, .. } = *self;
        if own.stand_in.is_some() {
            return None;
        }
        if let Some(asked) = &own.check.asked {
            let url = format!("http://127.0.0.1:{}{}", asked.port, asked.path);
            // The new check would write the value of a variable into the file.
            let mut written = own.written("/healthcheck/test").map(Value::to_string);
            let has_variable = written.any(|test| mentions(&test).next().is_some());
            return (own.check.only_asks && !has_variable).then_some(url);
        }
        if !service.works() || service.has_check() {
            return None;
        }
        let port = ports::targets(own).into_iter().find(|port| service.listened.contains(port))?;
        Some(format!("http://127.0.0.1:{port}/"))
    }

    fn with_test(&self, draft: Draft<'a>, test: Value) -> Draft<'a> {
        let draft = draft.say(say!("rehearse.cure.check"));
        if self.service.has_check() {
            return draft.set(CHECK, test);
        }
        draft.set(&["healthcheck"], json!({"test": test, "interval": "10s", "retries": 6}))
    }

    /// The draft as it is, and then with a health check if the service has none.
    fn with_checks(&self, draft: Draft<'a>) -> Vec<Draft<'a>> {
        let checked = if self.service.has_check() { Vec::new() } else { self.checked(&draft) };
        [vec![draft], checked].concat()
    }

    fn labels_moved(&self) -> Draft<'a> {
        let mut draft = self.draft().remove(&["labels"]).say(say!("rehearse.cure.labels"));
        for written in self.own.written("/labels") {
            // Other programs may read the container's labels, so those must stay.
            let has_others = pairs(written).iter().any(|(key, _)| !key.starts_with("traefik."));
            if has_others || !deploy_labels(&self.own.body).is_empty() {
                return self.labels_copied(written);
            }
            draft = draft.set(LABELS, written.clone());
        }
        draft
    }

    fn labels_copied(&self, written: &Value) -> Draft<'a> {
        let loaded = compose::value::labels(&self.own.body, "labels");
        let mut draft = self.draft().say(say!("rehearse.cure.labels"));
        for (key, text) in pairs(written) {
            if key.starts_with("traefik.") {
                // A number or a boolean has a text only once it is loaded.
                let value = loaded.get(key).filter(|_| text.is_empty());
                draft = draft.label(key, value.map_or(text, String::as_str));
            }
        }
        draft
    }

    /// Adds the labels that a router in a swarm cannot do without.
    fn routed(&self) -> Option<Draft<'a>> {
        let mut draft = self.draft().say(say!("rehearse.cure.route"));
        if deploy_labels(&self.own.body).get("traefik.enable").is_none_or(|value| value != "true") {
            draft = draft.label("traefik.enable", "true");
        }
        if ports::labelled(self.own).is_empty() {
            // A stand-in answers on any port, so it would prove a wrong one.
            let port = self.service.listened.first().filter(|_| self.own.stand_in.is_none())?;
            let name = proxy::routers(self.own).pop()?.name;
            draft = draft.label(
                &format!("traefik.http.services.{name}.loadbalancer.server.port"),
                &port.to_string(),
            );
        }
        Some(draft)
    }

    fn network_named(&self) -> Option<Draft<'a>> {
        let network = proxy::own(self.setup).find_map(|proxy| self.own.shared_network(proxy))?;
        let network = self.own.stack.written_name("network", &network).unwrap_or(network);
        let label = proxy::label(self.setup, &deploy_labels(&self.own.body), "network");
        Some(self.draft().label(&label, &network).say(say!("rehearse.cure.network", network)))
    }

    fn always_restarted(&self) -> Draft<'a> {
        let mut draft = self.draft();
        let policy = self.service.spec.task.restart.as_ref();
        if policy.is_some_and(|policy| policy.condition != RestartCondition::Any) {
            draft = draft.set(CONDITION, "any");
        }
        draft.remove(ATTEMPTS).say(say!("rehearse.cure.restart"))
    }

    /// Lets an update go one task at a time, and come back from a failure.
    fn guarded(&self, mut draft: Draft<'a>) -> Draft<'a> {
        let update = self.service.update();
        if update.parallelism != 1 {
            draft = draft.set(&["deploy", "update_config", "parallelism"], 1);
        }
        if update.failure_action != FailureAction::Rollback {
            draft = draft.set(&["deploy", "update_config", "failure_action"], "rollback");
        }
        if update.monitor_ns.is_some_and(|ns| (1..api::defaults::MONITOR_NS).contains(&ns)) {
            draft = draft.set(&["deploy", "update_config", "monitor"], "30s");
        }
        draft
            .remove(&["deploy", "update_config", "max_failure_ratio"])
            .say(say!("rehearse.cure.rollback"))
    }

    /// Whether the report asks for a volume that two tasks must then never share.
    fn lacks_exclusive_volume(&self) -> bool {
        let takes_one = self.own.traits.kept.iter().any(|kept| kept.writers == Writers::One);
        let mut all = self.service.data.iter();
        all.any(|data| data.writers == Some(Writers::One) || data.is_usually_kept && takes_one)
    }

    /// Keeps a task within reach during all of an update.
    fn seamless(&self) -> Draft<'a> {
        let mut draft = self.draft();
        let service = self.service;
        let update = service.update();

        let has_volume = service.data.iter().any(|data| data.reach != Reach::Container);
        if update.order != UpdateOrder::StartFirst && !has_volume && !self.lacks_exclusive_volume()
        {
            draft = draft.set(ORDER, "start-first").say(say!("rehearse.cure.start-first"));
        }
        if service.working_endpoint().is_some_and(|endpoint| endpoint.is_routed) {
            if service.spec.endpoint.mode == EndpointMode::Dnsrr {
                draft =
                    draft.set(&["deploy", "endpoint_mode"], "vip").say(say!("rehearse.cure.vip"));
            }
            let labels = deploy_labels(&self.own.body);
            let label = proxy::label(self.setup, &labels, "lbswarm");
            // Sticky sessions need Traefik to choose the task itself.
            let is_sticky =
                labels.keys().any(|key| key.to_lowercase().contains(".loadbalancer.sticky"));
            if labels.get(&label).is_none_or(|value| value != "true") && !is_sticky {
                draft = draft.label(&label, "true").say(say!("rehearse.cure.lbswarm", label));
            }
        }
        if !self.own.is_modelled() && !service.has_check() {
            draft = draft.say(say!("rehearse.cure.needs-check"));
        }
        draft
    }
}

/// Changes the `target` of the ports or volumes that are written in the long form.
fn retargeted<'a>(draft: Draft<'a>, list: &str, old: &Value, new: &Value) -> Draft<'a> {
    draft.each(&[list], |items| {
        let targets =
            items.as_array_mut().into_iter().flatten().filter_map(|item| item.get_mut("target"));
        targets.filter(|target| *target == old).for_each(|target| target.clone_from(new));
    })
}
