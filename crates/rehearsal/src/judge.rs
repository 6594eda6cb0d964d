//! Turns what the trials showed into findings, each with the lines of the file that would cure it.

use crate::baseline::{Baseline, LocalData, Service, ServiceStatus};
use crate::endpoints::ProbeResult;
use crate::file::{Reason, Stack, is_system};
use crate::proxy::{self, PROXY};
use crate::report::{Code, Finding, Tried};
use crate::stage::SECOND;
use crate::trial::{Fault, Seen, Trial};
use api::{ServiceMode, ServiceSpec, UpdateOrder};
use compose::value::text;
use locale::say;

/// Images whose servers must never share their files.
const DATABASES: [&str; 7] =
    ["postgres", "pgvector", "postgis", "timescale", "mysql", "mariadb", "mongo"];

/// Whole seconds, rounded up so that a short outage does not read as 0.
const fn seconds(us: u64) -> u64 {
    us.div_ceil(SECOND)
}

fn spec<'a>(baseline: &'a Baseline, service: &Service) -> Option<&'a ServiceSpec> {
    baseline.stage.service(&service.whole).map(|view| &*view.service.spec)
}

fn not_tested(service: &str, message: String) -> Finding {
    Finding::new(service, Code::NotTested, message)
}

/// What the deployment itself has shown, and all that the lab made up for it.
pub(crate) fn at_rest(stack: &Stack, baseline: &Baseline) -> Vec<Finding> {
    let mut all = made_up(stack);
    for service in &baseline.services {
        let name = &service.name;
        all.extend(untested(stack, service).into_iter().map(|message| not_tested(name, message)));
        all.extend(old_stand_in(stack, baseline, service));
        match &service.status {
            status if let Some(said) = &service.api_refusal => {
                let code =
                    if *status == ServiceStatus::Runs { Code::NoAnswer } else { Code::NeverStarts };
                let finding = Finding::new(name, code, say!("rehearse.old-api", said));
                all.push(finding.cure(stack.line(name, &["image"]), say!("rehearse.cure.api")));
            }
            ServiceStatus::Unplaced(why) => {
                let finding = Finding::new(name, Code::NeverStarts, say!("rehearse.unplaced", why));
                let wishes = !stack.wishes().is_empty()
                    && !stack.plan.fits_nodes
                    && why.contains("constraints");
                let finding = if wishes {
                    finding.cure(stack.line(name, CONSTRAINTS), say!("rehearse.cure.labels"))
                } else {
                    placement_cure(stack, finding, why)
                };
                all.push(finding);
            }
            ServiceStatus::Fails(state) => all.push(failing(stack, baseline, service, state)),
            ServiceStatus::Runs if service.answers_badly() => {
                all.extend(no_answer(stack, baseline, service))
            }
            ServiceStatus::Runs | ServiceStatus::Idle => {}
        }
    }
    all
}

/// A Traefik that has a stand-in never asks the daemon, so only its tag tells of a refusal.
fn old_stand_in(stack: &Stack, baseline: &Baseline, service: &Service) -> Option<Finding> {
    stack.stand_ins.get(&service.name)?;
    let spoken = proxy::version(stack.project.services[&service.name].as_object()?)?.fixed_api();
    let said = baseline.stage.desk.lab().nodes().next()?.engine().api_refusal(spoken)?.message;
    let sentences = [say!("rehearse.old-api", said), say!("rehearse.cure.api")];
    Some(not_tested(&service.name, sentences.join(" ")))
}

const CONSTRAINTS: &[&str] = &["deploy", "placement", "constraints"];

/// What the lab has put in place of the person's own surroundings.
fn made_up(stack: &Stack) -> Vec<Finding> {
    let plan = &stack.plan;
    let list = |names: Vec<String>| Some(names.join(", ")).filter(|it| !it.is_empty());
    let variables = stack.variables.iter().filter(|(name, _)| !plan.variables.contains_key(*name));
    let files = stack.files.iter().filter(|file| !plan.files.contains_key(*file));
    let wishes = stack.wishes().into_iter().filter(|_| plan.fits_nodes);
    let machines = stack.machine_names();
    let binds =
        stack.services().flat_map(|(_, it)| Stack::binds(it)).filter(|path| !is_system(path));
    let messages = [
        list(variables.map(|(name, value)| format!("{name}={value}")).collect())
            .map(|list| say!("rehearse.made-up.variables", list)),
        list(files.cloned().collect()).map(|list| say!("rehearse.made-up.files", list)),
        list(stack.external().into_iter().map(|it| it.1).collect())
            .map(|list| say!("rehearse.made-up.external", list)),
        list(
            wishes
                .map(|it| format!("{} == {}: {}", it.key, it.value, machines[it.machine]))
                .collect(),
        )
        .map(|list| say!("rehearse.made-up.nodes", list)),
        list(
            binds
                .map(str::to_owned)
                .collect::<std::collections::BTreeSet<_>>()
                .into_iter()
                .collect(),
        )
        .map(|list| say!("rehearse.made-up.folders", list)),
        list(stack.shared_volumes().into_iter().cloned().collect())
            .map(|list| say!("rehearse.made-up.volumes", list)),
        proxy::is_lacking(stack).then(|| say!("rehearse.made-up.proxy", machine = machines[0])),
        Some(say!("rehearse.always")),
    ];
    messages.into_iter().flatten().map(|message| not_tested("", message)).collect()
}

/// What the lab cannot tell about one service.
fn untested(stack: &Stack, service: &Service) -> Vec<String> {
    let image =
        stack.project.services[&service.name].as_object().map_or("", |it| text(it, "image"));
    let mut all = match stack.stand_ins.get(&service.name) {
        Some(Reason::UnknownImage) => vec![say!("rehearse.unknown-image", image)],
        Some(Reason::NoConfiguration) => vec![say!("rehearse.no-configuration")],
        Some(Reason::Doubt(said)) if said.is_empty() => vec![say!("rehearse.doubt.silent")],
        Some(Reason::Doubt(said)) => vec![say!("rehearse.doubt", said)],
        None => service
            .notes
            .iter()
            .take(3)
            .map(|note| {
                say!("rehearse.remark", line = note.worded(&locale::Tongue::reader().wording()))
            })
            .collect(),
    };
    all.extend(service.doubts.iter().cloned());
    all.extend(match (&service.status, &service.endpoint) {
        (ServiceStatus::Idle, _) => Some(say!("rehearse.idle")),
        (ServiceStatus::Runs, None | Some((_, ProbeResult::NoHttp))) => {
            Some(say!("rehearse.no-endpoint"))
        }
        (ServiceStatus::Runs, Some((_, ProbeResult::Guarded(status)))) => {
            Some(say!("rehearse.guarded", status))
        }
        _ => None,
    });
    all
}

/// The lab's words about a service's image, if the real registry refuses it.
fn gone_image(stack: &Stack, baseline: &Baseline, name: &str) -> Option<String> {
    let (_, service) = stack.services().find(|(own, _)| *own == name)?;
    let image = api::Reference::parse(compose::value::text(service, "image")).ok()?;
    let note = baseline.stage.desk.lab().gone_image(&image)?;
    Some(note.worded(&locale::Tongue::reader().wording()))
}

fn failing(stack: &Stack, baseline: &Baseline, service: &Service, state: &str) -> Finding {
    let (name, said) = (&service.name, service.last_words());
    let message = match said.as_str() {
        "" => say!("rehearse.fails", state),
        said => say!("rehearse.fails.said", state, said),
    };
    let (keys, cure): (&[&str], _) = match state {
        _ if service.is_unpulled => (&["image"], say!("rehearse.cure.image")),
        _ if state.contains("unhealthy") || state == "starting" => {
            (&["healthcheck"], say!("rehearse.cure.health"))
        }
        _ if state.contains("(137)") => {
            (&["deploy", "resources", "limits", "memory"], say!("rehearse.cure.memory"))
        }
        _ if state.contains("mount") => (&["volumes"], say!("rehearse.cure.mount")),
        "complete" => (&["command"], say!("rehearse.cure.ends")),
        _ if said.contains("in 18+") => (&["volumes"], say!("rehearse.cure.postgres")),
        _ => (&["environment"], say!("rehearse.cure.log")),
    };
    let cure = gone_image(stack, baseline, name).unwrap_or(cure);
    Finding::new(name, Code::NeverStarts, message).cure(stack.line(name, keys), cure)
}

/// The finding for a service that runs and gives no good answer.
fn no_answer(stack: &Stack, baseline: &Baseline, service: &Service) -> Option<Finding> {
    let ((endpoint, probe), name) = (service.endpoint.as_ref()?, &service.name);
    let url = endpoint.url(endpoint.only_at.as_ref().unwrap_or(&baseline.stage.machines[0]));
    // The labels are not to blame when the proxy cannot read them, and the proxy has its finding.
    if baseline.services.iter().any(|it| it.whole == endpoint.publisher && it.api_refusal.is_some())
    {
        return Some(not_tested(name, say!("rehearse.no-answer.status", url, status = 404)));
    }
    let label = proxy::label(stack, &spec(baseline, service)?.annotations.labels, "network");
    let labels = stack.line(name, &["deploy", "labels"]);
    let (message, line, cure) = match (probe, endpoint.is_routed) {
        (ProbeResult::Error(502), true) => (
            say!("rehearse.no-answer.status", url, status = 502),
            labels,
            say!("rehearse.cure.port-label"),
        ),
        (ProbeResult::Error(504) | ProbeResult::Silent, true) => (
            say!("rehearse.no-answer.silent", url),
            stack.line(name, &["networks"]),
            say!("rehearse.cure.network", label),
        ),
        (ProbeResult::Error(status), _) => (
            say!("rehearse.no-answer.status", url, status),
            stack.line(name, &["environment"]),
            say!("rehearse.cure.log"),
        ),
        (_, true) => (
            say!("rehearse.no-answer.status", url, status = 404),
            labels,
            say!("rehearse.cure.router"),
        ),
        (_, false) => (
            say!("rehearse.no-answer.refused", url),
            stack.line(name, &["ports"]),
            say!("rehearse.cure.port"),
        ),
    };
    let (proxy_log, _) = crate::baseline::log(&baseline.stage, &endpoint.publisher);
    let is_about = |line: &&String| {
        endpoint.is_routed
            && line.to_lowercase().contains("err")
            && line.contains(name.as_str())
            && !line.contains("ACME")
    };
    // Traefik does not name a service that it skips, so the line fits only a lone 404.
    let unrouted = baseline
        .services
        .iter()
        .filter(|it| matches!(it.endpoint, Some((_, ProbeResult::NotRouted))));
    let is_lone = *probe == ProbeResult::NotRouted && unrouted.count() == 1;
    let is_skip = |line: &&String| is_lone && line.contains("Skip container");
    let message = match proxy_log.iter().rfind(is_about).or_else(|| proxy_log.iter().rfind(is_skip))
    {
        Some(said) => format!("{message} {}", say!("rehearse.proxy-said", said)),
        None => message,
    };
    // The lab's own proxy may lack what the person's has.
    let is_sure = endpoint.publisher != PROXY
        || matches!(probe, ProbeResult::Error(_))
        || proxy_log
            .iter()
            .any(|it| it.contains("port is missing") || it.contains("while parsing rule"));
    Some(if is_sure {
        Finding::new(name, Code::NoAnswer, message).cure(line, cure)
    } else {
        not_tested(name, message)
    })
}

/// Adds the cure for a task that no node takes, by the reason that Docker gives.
fn placement_cure(stack: &Stack, finding: Finding, why: &str) -> Finding {
    let (keys, cure): (&[&str], _) = match why {
        _ if why.contains("insufficient resources") => {
            (&["deploy", "resources", "reservations"], say!("rehearse.cure.resources"))
        }
        _ if why.contains("host-mode port") => (&["ports"], say!("rehearse.cure.host-port")),
        _ if why.contains("max replicas") => {
            (&["deploy", "placement", "max_replicas_per_node"], say!("rehearse.cure.max-replicas"))
        }
        _ if why.contains("constraints") || finding.code == Code::NeverStarts => {
            (CONSTRAINTS, say!("rehearse.cure.constraints"))
        }
        _ => (&[], say!("rehearse.cure.machine")),
    };
    let line = stack.line(&finding.service, keys);
    finding.cure(line, cure)
}

fn title(baseline: &Baseline, fault: &Fault) -> String {
    match fault {
        Fault::Kill(at) => say!("rehearse.trial.kill", service = baseline.services[*at].name),
        Fault::Update(at) => say!("rehearse.trial.update", service = baseline.services[*at].name),
        Fault::Drain(machine) => say!("rehearse.trial.drain", machine),
        Fault::PowerOff(machine) => say!("rehearse.trial.power-off", machine),
        Fault::Reboot(machine) => {
            say!("rehearse.trial.reboot", machine)
        }
    }
}

/// What a service's users noticed, if anything.
fn noticed(trial: &Trial, service: &Service, seen: &Seen) -> Option<String> {
    let now = trial.stage.desk.now();
    match &seen.traffic {
        Some(traffic) if traffic.lost > 0 => {
            let (lost, sent, seconds) = (traffic.lost, traffic.sent, seconds(traffic.lost_us()));
            Some(match traffic.good_us(now) <= crate::traffic::PATIENCE_US + SECOND {
                true => say!("rehearse.lost.for-good", lost, sent),
                false => say!("rehearse.lost", lost, sent, seconds),
            })
        }
        _ if seen.away_us == 0 => None,
        _ if trial.stage.running(&service.whole).next().is_none() => {
            Some(say!("rehearse.away.for-good"))
        }
        _ => Some(say!("rehearse.away", seconds = seconds(seen.away_us))),
    }
}

/// Describes the deployment for the report.
pub(crate) fn told_at_rest(baseline: &Baseline) -> Tried {
    let stage = &baseline.stage;
    let line = |service: &Service| {
        let machines: Vec<&str> =
            stage.running(&service.whole).map(|(_, machine)| machine).collect();
        let (machines, endpoint) = (machines.join(", "), service.working_endpoint());
        let state = match (&service.status, endpoint) {
            (ServiceStatus::Runs, Some(endpoint)) => say!(
                "rehearse.runs.at",
                machines,
                url = endpoint.url(endpoint.only_at.as_ref().unwrap_or(&stage.machines[0]))
            ),
            (ServiceStatus::Runs, None) => say!("rehearse.runs", machines),
            (ServiceStatus::Idle | ServiceStatus::Unplaced(_) | ServiceStatus::Fails(_), _) => {
                say!("rehearse.left-out")
            }
        };
        format!("{}: {state}", service.name)
    };
    Tried {
        title: say!("rehearse.trial.deploy"),
        outcome: baseline.services.iter().map(line).collect(),
    }
}

/// Describes a trial for the report.
pub(crate) fn told(baseline: &Baseline, trial: &Trial) -> Tried {
    let line = |(service, seen): (&Service, &Seen)| {
        let moved = trial.replaced(baseline, service).filter(|(from, to)| from != to);
        let sentences = [
            noticed(trial, service, seen),
            moved.map(|(from, to)| say!("rehearse.moved", from, to)),
            trial.stage.unplaced(&service.whole).map(|_| say!("rehearse.nowhere")),
        ];
        let sentences: Vec<String> = sentences.into_iter().flatten().collect();
        (!sentences.is_empty()).then(|| format!("{}: {}", service.name, sentences.join(" ")))
    };
    let mut outcome: Vec<String> =
        baseline.services.iter().zip(&trial.seen).filter_map(line).collect();
    if outcome.is_empty() {
        let sent: u32 =
            trial.seen.iter().filter_map(|it| it.traffic.as_ref()).map(|it| it.sent).sum();
        outcome.push(if sent == 0 {
            say!("rehearse.unnoticed")
        } else {
            say!("rehearse.none-lost", sent)
        });
    }
    Tried { title: title(baseline, &trial.fault), outcome }
}

/// The findings of one trial.
pub(crate) fn findings(stack: &Stack, baseline: &Baseline, trial: &Trial) -> Vec<Finding> {
    let (mut all, title) = (Vec::new(), title(baseline, &trial.fault));
    for (at, (service, seen)) in baseline.services.iter().zip(&trial.seen).enumerate() {
        let case = Case { stack, baseline, trial, service, seen, title: &title };
        all.extend(case.data());
        if trial.fault == Fault::Kill(at) {
            all.extend(case.killed());
        } else if trial.fault == Fault::Update(at) {
            all.extend(case.updated());
        } else if trial.fault.machine().is_some() {
            all.extend(case.unplaced());
        }
    }
    all.extend(
        trial.is_cut_short.then(|| not_tested("", say!("rehearse.cut-short", trial = title))),
    );
    all
}

/// One service in one trial.
struct Case<'a> {
    stack: &'a Stack,
    baseline: &'a Baseline,
    trial: &'a Trial,
    service: &'a Service,
    seen: &'a Seen,
    title: &'a str,
}

impl Case<'_> {
    fn finding(&self, code: Code, what: &str) -> Finding {
        Finding::new(&self.service.name, code, format!("{}: {what}", self.title))
    }

    fn line(&self, keys: &[&str]) -> u32 {
        self.stack.line(&self.service.name, keys)
    }

    fn data(&self) -> Option<Finding> {
        let (from, to) = self.trial.replaced(self.baseline, self.service)?;
        let pin = || say!("rehearse.cure.pin");
        let finding = |local_data: &LocalData| {
            let (what, keys, cure) = match local_data {
                LocalData::Unnamed(folder) => (
                    say!("rehearse.data.unnamed", folder),
                    &["volumes"][..],
                    say!("rehearse.cure.volume", folder),
                ),
                _ if from == to => return None,
                LocalData::Volume(volume) => {
                    (say!("rehearse.data.volume", volume, from, to), CONSTRAINTS, pin())
                }
                LocalData::Folder(folder) => {
                    (say!("rehearse.data.folder", folder, from, to), CONSTRAINTS, pin())
                }
            };
            Some(self.finding(Code::DataLeftBehind, &what).cure(self.line(keys), cure))
        };
        self.service.local_data.iter().find_map(finding)
    }

    fn unplaced(&self) -> Option<Finding> {
        let why = self.trial.stage.unplaced(&self.service.whole)?;
        let finding = self.finding(Code::CannotMove, &say!("rehearse.cannot-move", why));
        Some(match self.service.local_data.is_empty() || !why.contains("constraints") {
            true => placement_cure(self.stack, finding, why),
            false => finding.cure(self.line(CONSTRAINTS), say!("rehearse.cure.pinned")),
        })
    }

    fn killed(&self) -> Vec<Finding> {
        let count = |stage: &crate::stage::Stage| stage.running(&self.service.whole).count();
        let (before, mut all) = (count(&self.baseline.stage), Vec::new());
        if count(&self.trial.stage) < before && !self.trial.is_cut_short {
            let finding = self.finding(Code::NotRestarted, &say!("rehearse.not-restarted"));
            all.push(
                finding
                    .cure(self.line(&["deploy", "restart_policy"]), say!("rehearse.cure.restart")),
            );
        }
        if before == 1 {
            let what = noticed(self.trial, self.service, self.seen).unwrap_or_default();
            let is_global =
                spec(self.baseline, self.service).is_some_and(|it| it.mode == ServiceMode::Global);
            let cure = match (self.service.local_data.is_empty(), is_global) {
                (false, _) => say!("rehearse.cure.one-writer"),
                (true, true) => say!("rehearse.cure.machine"),
                (true, false) => say!("rehearse.cure.replicas"),
            };
            all.push(
                self.finding(Code::SingleCopy, &what)
                    .cure(self.line(&["deploy", "replicas"]), cure),
            );
        }
        all
    }

    fn updated(&self) -> Vec<Finding> {
        let Some(spec) = spec(self.baseline, self.service) else { return Vec::new() };
        let (order, mut all) = (self.line(&["deploy", "update_config", "order"]), Vec::new());
        if let Some(why) = self.trial.stage.unplaced(&self.service.whole) {
            let finding = self.finding(Code::UpdateStuck, &say!("rehearse.stuck.unplaced", why));
            all.push(finding.cure(order, say!("rehearse.cure.stop-first")));
        } else if let Some(state) =
            self.trial.open_update(self.service).filter(|_| !self.trial.is_cut_short)
        {
            let finding =
                self.finding(Code::UpdateStuck, &say!("rehearse.stuck", state = state.as_str()));
            all.push(finding.cure(order, say!("rehearse.cure.log")));
        }
        let image =
            self.stack.project.services[&self.service.name]["image"].as_str().unwrap_or_default();
        let is_database = DATABASES.iter().any(|name| image.contains(name));
        let shares_files =
            self.service.local_data.iter().any(|it| !matches!(it, LocalData::Unnamed(_)));
        if self.seen.has_doubled && is_database && shares_files {
            let finding = self.finding(Code::TwoWriters, &say!("rehearse.two-writers"));
            all.push(finding.cure(order, say!("rehearse.cure.stop-first")));
        }
        let has_check = spec.task.container.healthcheck.is_some();
        match self.seen.traffic.as_ref().map(|traffic| traffic.lost) {
            Some(1..) => all.push(self.dropped(spec, order)),
            // The lab's programs start faster than real ones, so only a health check proves this.
            Some(0) if !has_check => {
                all.push(not_tested(&self.service.name, say!("rehearse.no-check")))
            }
            Some(0) | None => {}
        }
        all
    }

    /// The finding for an update that lost requests, with each cure that the file lacks.
    fn dropped(&self, spec: &ServiceSpec, order: u32) -> Finding {
        let what = noticed(self.trial, self.service, self.seen).unwrap_or_default();
        let endpoint = self.service.working_endpoint();
        let labels = &spec.annotations.labels;
        let label = proxy::label(self.stack, labels, "lbswarm");
        let balances =
            labels.iter().any(|(key, it)| key.eq_ignore_ascii_case(&label) && it == "true");
        let balance = match spec.endpoint.mode {
            api::EndpointMode::Vip => say!("rehearse.cure.lbswarm", label),
            api::EndpointMode::Dnsrr => say!("rehearse.cure.vip", label),
        };
        let is_host_port = endpoint.is_some_and(|it| !it.is_routed && it.only_at.is_some());
        let starts_first =
            spec.update.as_ref().is_some_and(|it| it.order == UpdateOrder::StartFirst);
        let cures = [
            is_host_port.then(|| (self.line(&["ports"]), say!("rehearse.cure.ingress"))),
            (!starts_first).then(|| (order, say!("rehearse.cure.start-first"))),
            spec.task
                .container
                .healthcheck
                .is_none()
                .then(|| (self.line(&["healthcheck"]), say!("rehearse.cure.healthcheck"))),
            (endpoint.is_some_and(|it| it.is_routed) && !balances)
                .then(|| (self.line(&["deploy", "labels"]), balance)),
        ];
        let finding = self.finding(Code::UpdateDropsRequests, &what);
        let finding = cures
            .into_iter()
            .flatten()
            .fold(finding, |finding, (line, text)| finding.cure(line, text));
        match finding.cures.is_empty() {
            true => finding.cure(self.line(&["healthcheck"]), say!("rehearse.cure.strict-check")),
            false => finding,
        }
    }
}
