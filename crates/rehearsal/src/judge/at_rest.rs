//! The findings of the deployment itself.

use super::rules::answer::{self, Guesses};
use super::rules::data::Sharing;
use super::{
    asks_socket, blind_at, finding, local_image, local_path, of_stack, open_port, readers, rules,
};
use crate::diagnosis::endpoints::{Endpoint, ProbeResult};
use crate::diagnosis::observation::{self, Status};
use crate::diagnosis::{self, peers};
use crate::read::data::{
    Data, Files, Reach, has_usual_command, is_for_logs, seems_file, watches_machine,
};
use crate::read::file::{deploy_labels, pairs};
use crate::read::setup::{Declared, Setup};
use crate::read::stated::Statement;
use crate::read::{ports, traefik};
use crate::report::cause::Cause;
use crate::report::{Code, Finding, Level, quote};
use crate::trials::baseline::{Baseline, Service};
use crate::trials::placement;
use crate::trials::proxy::{self, PROXY};
use lab::Writers;
use locale::say;

/// Why a service does not run, or gives no good answer.
pub(crate) fn trouble(setup: &Setup, baseline: &Baseline, service: &Service) -> Option<Cause> {
    let own = &setup.services[service.at];
    diagnosis::trouble::of(&baseline.observed(), service, &|host| may_exist(own, host))
}

/// Whether a real server may have a host that the lab lacks. One that the files do not name is
/// made up, or a default of the program.
fn may_exist(caller: &Declared, host: &str) -> bool {
    caller.networks().iter().any(|(_, is_external)| *is_external)
        || !caller.stack.given.text().contains(host)
}

/// The daemon's words for a Traefik that is too old. Its stand-in never asks, so its tag must tell.
fn refusal_by_tag(baseline: &Baseline, service: &Declared) -> Option<String> {
    let engine = baseline.testbed.workbench.lab().nodes().next()?.engine();
    Some(engine.api_refusal(proxy::version(service)?.fixed_api())?.message)
}

/// Whether a service's requests pass a proxy that cannot read the swarm, and has its own finding.
pub(crate) fn is_behind_blind_proxy(setup: &Setup, baseline: &Baseline, service: &Service) -> bool {
    let Some((Endpoint { is_routed: true, publisher, .. }, _)) = &service.endpoint else {
        return false;
    };
    if publisher == PROXY {
        let mut askers = setup.services.iter().filter(|other| asks_socket(other));
        return askers.any(|asker| refusal_by_tag(baseline, asker).is_some());
    }
    let Some(proxy) = baseline.services.iter().find(|other| other.full_name == *publisher) else {
        return false;
    };
    proxy.traces.api_refusal.is_some()
        || blind_at(&baseline.testbed, &setup.services[proxy.at]).is_some()
}

pub(crate) fn findings(setup: &Setup, baseline: &Baseline) -> Vec<Finding> {
    let mut all = Vec::new();
    if let [machine] = setup.machines.as_slice() {
        all.push(of_stack(setup, Cause::OneServer, say!("rehearse.one-server", machine)));
    }
    for (own, service) in setup.services.iter().zip(&baseline.services) {
        let case = Case { setup, baseline, own, service };
        let of_data: Vec<_> = service.data.iter().filter_map(|data| case.data(data)).collect();
        if let Some(mut failure) =
            trouble(setup, baseline, service).and_then(|cause| case.failure(cause))
        {
            // The second server on a folder ends because it finds the lock of the first.
            failure.is_implied |= failure.cause == Cause::Crashes
                && of_data.iter().any(|found| found.cause == Cause::SharesFiles);
            all.push(failure);
        }
        all.extend(of_data);
        all.extend(case.separate_servers());
        for (ruling, message) in readers::cut_off(setup, baseline, &baseline.testbed, service) {
            all.push(finding(own, ruling, message));
        }
        let blind = blind_at(&baseline.testbed, own);
        all.extend(
            blind.map(|machine| finding(own, Cause::OnWorker, say!("rehearse.on-worker", machine))),
        );
        all.extend(open_port::of(setup, service));
        all.extend(case.of_stand_in());
        all.extend(local_image::finding(setup, baseline, service));
        all.extend(local_path::finding(setup, baseline, service));
    }
    all
}

struct Case<'a> {
    setup: &'a Setup,
    baseline: &'a Baseline,
    own: &'a Declared,
    service: &'a Service,
}

impl Case<'_> {
    fn failure(&self, cause: Cause) -> Option<Finding> {
        let Self { setup, baseline, own, service } = *self;
        let ruling = answer::failure(cause, service.status == Status::Runs, &self.guesses());
        let mut sentences = Vec::new();
        if cause == Cause::Unreached
            && let Some(host) =
                peers::unreached(&baseline.observed(), service, &|host| may_exist(own, host))
        {
            sentences.push(say!("rehearse.unreached", host));
        }
        if cause.is_wrong_port()
            && let Some(port) = service.listened.first()
        {
            sentences.push(say!("rehearse.listens", port));
        }
        sentences.push(self.what_was_seen()?);
        if cause == Cause::Unplaced && !setup.plan.fits_nodes && setup.plan.nodes.is_empty() {
            sentences.push(say!("rehearse.unplaced.fit"));
        }
        let lab = baseline.testbed.workbench.lab();
        if let Some(note) = own.reference.as_ref().and_then(|image| lab.gone_image(image)) {
            sentences.push(note.worded(&locale::Language::reader().wording()));
        }
        if cause == Cause::NotRouted
            && let Some(proxy) = self.publisher().filter(|proxy| traefik::ignores_swarm(proxy))
        {
            sentences.push(say!("rehearse.no-swarm-provider", service = proxy.name));
        }
        if ruling == cause.in_doubt() {
            sentences.push(say!("rehearse.other-proxy"));
        }
        let is_implied = cause.may_follow_from_peer()
            && !peers::failed(&baseline.observed(), service).is_empty();
        Some(Finding { is_implied, ..finding(own, ruling, sentences.join(" ")) })
    }

    fn what_was_seen(&self) -> Option<String> {
        if let Some(said) = &self.service.traces.api_refusal {
            return Some(say!("rehearse.old-api", said));
        }
        Some(match &self.service.status {
            Status::Fails(Cause::Unplaced, why) => say!("rehearse.unplaced", why),
            Status::Fails(_, state) => {
                match quote::last_words(self.service, &self.setup.mask).as_str() {
                    "" => say!("rehearse.fails", state),
                    said => say!("rehearse.fails.said", state, said),
                }
            }
            Status::Runs | Status::Idle | Status::Slow => {
                self.bad_answer(self.service.endpoint.as_ref()?)
            }
        })
    }

    fn bad_answer(&self, (endpoint, probe): &(Endpoint, ProbeResult)) -> String {
        let url = endpoint.shown(&self.baseline.testbed);
        let seen = match probe {
            ProbeResult::Error(status) => say!("rehearse.no-answer.status", url, status),
            ProbeResult::NotRouted => say!("rehearse.no-answer.status", url, status = 404),
            ProbeResult::Refused => say!("rehearse.no-answer.refused", url),
            ProbeResult::Answered
            | ProbeResult::Guarded(_)
            | ProbeResult::NoHttp
            | ProbeResult::Moved
            | ProbeResult::Silent => {
                say!("rehearse.no-answer.silent", url)
            }
        };
        let traces = observation::traces(&self.baseline.testbed, &endpoint.publisher, true);
        let log = traces.filter(|_| endpoint.is_routed).unwrap_or_default().log;
        let failing = self.baseline.services.iter().filter(|other| other.answers_badly());
        match quote::of_proxy(&log, &self.own.key, failing.count() == 1) {
            Some(line) => {
                let said = self.setup.mask.quoted(&line);
                format!("{seen} {}", say!("rehearse.proxy-said", said))
            }
            None => seen,
        }
    }

    fn guesses(&self) -> Guesses {
        let placement = self.placement_is_guessed();
        let Some((endpoint, _)) = &self.service.endpoint else {
            return Guesses { placement, ..Guesses::default() };
        };
        let labels = deploy_labels(&self.own.body);
        Guesses {
            proxy: endpoint.publisher == PROXY,
            routing: self.label_is_guessed() || self.option_is_guessed(),
            request: !endpoint.fits_rule,
            placement,
            names_other_provider: labels.iter().any(|(key, value)| names_provider(key, value)),
            has_one_machine: self.setup.machines.len() == 1,
        }
    }

    fn label_is_guessed(&self) -> bool {
        let mut labels = self.own.written("/deploy/labels").flat_map(pairs);
        labels.any(|(key, value)| steers(key, value) && !self.setup.made_up_in(value).is_empty())
    }

    /// The declared service at whose port this one's requests enter.
    fn publisher(&self) -> Option<&Declared> {
        let (endpoint, _) = self.service.endpoint.as_ref()?;
        self.setup.services.iter().find(|other| other.full_name == endpoint.publisher)
    }

    fn option_is_guessed(&self) -> bool {
        let Some(proxy) = self.publisher() else { return false };
        proxy.written("/command").flat_map(pairs).any(|(key, value)| {
            !proxy.traits.takes_any_word(&key.to_lowercase())
                && !self.setup.made_up_in(value).is_empty()
        })
    }

    /// Whether a task may lack a node only because the lab has guessed.
    fn placement_is_guessed(&self) -> bool {
        if !self.setup.made_up_at(self.own, "/deploy/placement").is_empty() {
            return true;
        }
        // The lab gives a label to few machines, and more of the real ones may have it.
        let granted = placement::granted(self.setup);
        let asks_granted = placement::constraints(self.own)
            .any(|rule| granted.iter().any(|wish| rule.key == wish.key));
        asks_granted && !self.service.places.is_empty()
    }

    /// What the file itself shows of a service whose real program did not run.
    fn of_stand_in(&self) -> Option<Finding> {
        let own = self.own;
        own.stand_in.as_ref()?;
        if let Some(said) = refusal_by_tag(self.baseline, own) {
            // Without the socket, its unread configuration may not ask Docker at all.
            let ruling = if asks_socket(own) {
                Cause::OldApi.with_code(Code::NoAnswer)
            } else {
                Cause::OldApi.in_doubt()
            };
            return Some(finding(own, ruling, say!("rehearse.old-api", said)));
        }
        let asked = own.check.port()?;
        let targets = ports::targets(own);
        let port = targets.first().filter(|_| !targets.contains(&asked))?;
        Some(finding(own, Cause::UnknownCheck, say!("rehearse.other-port", asked, port)))
    }

    /// Whether the replicas share data that take one writer, or each have data of their own.
    fn data(&self, data: &Data) -> Option<Finding> {
        let is_bound = data.source.starts_with('/');
        // A single file of which nothing is known is mostly a setting.
        if data.writers.is_none() && is_bound && seems_file(self.own, &data.target) {
            return None;
        }
        let rival = self.rival(data);
        let machines = self.machines_with(data);
        let has_several = machines.iter().any(|machine| *machine != machines[0]);
        let ruling = rules::data::shared(&Sharing {
            writers: data.writers,
            has_rival: rival.is_some(),
            is_spread: data.reach == Reach::Machine && has_several,
            is_templated: data.is_templated(),
            is_clustered: self.own.traits.clusters,
            is_bound,
            is_for_logs: is_for_logs(&data.target),
            is_of_agent: watches_machine(self.own) && !self.service.is_balanced(),
            is_modelled: self.own.is_modelled(),
        })?;
        let mut message = if ruling.cause == Cause::SharesFiles {
            let other = &rival?.name;
            say!("rehearse.shares-files", other, source = data.shown(self.own))
        } else {
            say!("rehearse.splits", machines = machines.join(", "), folder = data.target)
        };
        if data.writers.is_none() {
            message.extend([" ", &say!("rehearse.splits.unknown")]);
        }
        Some(finding(self.own, ruling, message))
    }

    /// The question about several servers whose data may be lost, but should be the same in all.
    fn separate_servers(&self) -> Option<Finding> {
        let Self { own, service, .. } = *self;
        let count = service.places.len();
        let has_own_rule = service.data.iter().any(|data| data.writers.is_some());
        if count < 2 || has_own_rule || own.traits.clusters {
            return None;
        }
        let serves = has_usual_command(own) || !service.listened.is_empty();
        let has_state =
            own.traits.holds_keys || service.data.iter().any(|data| data.is_usually_kept);
        let ruling = Cause::Splits.at_level(Level::Unknown);
        (serves && has_state).then(|| finding(own, ruling, say!("rehearse.splits.servers", count)))
    }

    /// An earlier service, or else this one, of which another task has the very same files.
    fn rival(&self, data: &Data) -> Option<&Declared> {
        let files = files_of(self.service, data);
        for other in &self.baseline.services[..self.service.at] {
            let declared = &self.setup.services[other.at];
            let exclusive = other.data.iter().filter(|data| data.writers == Some(Writers::One));
            let mut theirs = exclusive.flat_map(|data| files_of(other, data));
            if self.writes_like(declared) && theirs.any(|theirs| files.contains(&theirs)) {
                return Some(declared);
            }
        }
        (1..files.len()).any(|at| files[..at].contains(&files[at])).then_some(self.own)
    }

    /// Different programs in one folder write different files, unless the person says so.
    fn writes_like(&self, other: &Declared) -> bool {
        let mut statements = self.own.stated.mounts.iter();
        is_same_program(other, self.own)
            || statements.any(|(statement, _)| *statement == Statement::OneWriter)
    }

    /// The machines of the tasks that should all see these files.
    fn machines_with(&self, data: &Data) -> Vec<&str> {
        let mut machines = Vec::new();
        // Two services that are tied to different nodes never see each other's files.
        if data.writers != Some(Writers::One) && self.service.has_constraints() {
            for other in self.baseline.sharers(self.service) {
                let mounts_them = other.data.iter().any(|theirs| theirs.source == data.source);
                if other.at < self.service.at && other.has_constraints() && mounts_them {
                    machines.extend(other.machines());
                }
            }
        }
        machines.extend(self.service.machines());
        machines
    }
}

fn repository(service: &Declared) -> Option<String> {
    service.reference.as_ref().map(api::Reference::familiar_name)
}

/// An unknown image may also run the backups of its database, with another command.
fn is_same_program(one: &Declared, other: &Declared) -> bool {
    let has_same_command = has_usual_command(one) && has_usual_command(other)
        || ["entrypoint", "command"].iter().all(|key| one.body.get(*key) == other.body.get(*key));
    repository(one) == repository(other) && (has_same_command || !one.is_known_by_mounts)
}

/// The files that each replica finds in a mount.
fn files_of<'a>(service: &'a Service, data: &'a Data) -> Vec<Files<'a>> {
    service.places.iter().filter_map(|(slot, machine)| data.files(machine, *slot)).collect()
}

/// Whether a label's value decides about a route. Any host or resolver is routed alike.
fn steers(key: &str, value: &str) -> bool {
    let is_host = key.ends_with(".rule") && value.contains('(');
    key.starts_with("traefik.") && !is_host && !key.ends_with("resolver")
}

/// Whether a label needs something of another provider. The lab's proxy drops middlewares.
fn names_provider(key: &str, value: &str) -> bool {
    let is_foreign = value.contains('@') && !key.ends_with(".middlewares");
    is_foreign || key.ends_with(".tls.options")
}
