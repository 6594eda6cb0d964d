//! What the lab has made up, left out or cannot judge.

use super::{finding, of_stack, real_test};
use crate::diagnosis::endpoints::ProbeResult;
use crate::diagnosis::limits;
use crate::diagnosis::observation::Status;
use crate::fix::reminders;
use crate::read::data::{Data, Reach, is_of_machine, is_within};
use crate::read::file::binds;
use crate::read::setup::{Declared, Reason, Setup};
use crate::report::Finding;
use crate::report::cause::Cause;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::fault::crashes;
use crate::trials::{edited, placement, proxy};
use compose::value::text;
use locale::say;
use std::collections::BTreeSet;

/// The most settings of one service that the report names as unchecked.
const MAX_NAMED: usize = 8;

/// The most notes of one service's log that the report repeats.
const MAX_NOTES: usize = 3;

fn list(names: impl IntoIterator<Item = String>) -> Option<String> {
    Some(Vec::from_iter(BTreeSet::from_iter(names)).join(", ")).filter(|list| !list.is_empty())
}

pub(crate) fn findings(setup: &Setup, baseline: &Baseline) -> Vec<Finding> {
    let mut all = Vec::new();
    for (own, service) in setup.services.iter().zip(&baseline.services) {
        if let Some(message) = why_replaced(own) {
            let request = request_for_stand_in(own);
            all.push(Finding { request, ..finding(own, Cause::Replaced, message) });
        }
        if let Some(message) = why_left_out(&service.status) {
            let request = (service.status == Status::Slow).then(|| real_test(own));
            all.push(Finding { request, ..finding(own, Cause::LeftOut, message) });
        }
        for text in reminders::of(own) {
            all.push(finding(own, Cause::Reminder, say!("rehearse.reminder", text)));
        }
        for message in remarks(setup, baseline, service) {
            all.push(finding(own, Cause::Remark, message));
        }
    }
    for message in [made_up_inputs(setup), made_up_nodes(setup), made_up_storage(setup)].concat() {
        all.push(of_stack(setup, Cause::Remark, message));
    }
    for warning in setup.stacks.iter().filter_map(|stack| stack.ignored()) {
        all.push(of_stack(setup, Cause::Remark, say!("rehearse.ignored", warning)));
    }
    if proxy::is_lacking(setup) {
        let message = say!("rehearse.made-up.proxy", machine = proxy::machine(setup));
        all.push(of_stack(setup, Cause::Remark, message));
    }
    all.push(of_stack(setup, Cause::Remark, say!("rehearse.always")));
    all
}

fn why_replaced(service: &Declared) -> Option<String> {
    let image = text(&service.body, "image");
    let Some(reason) = &service.stand_in else {
        let is_one_page = service.image.is_some() && !service.has_model();
        return is_one_page.then(|| say!("rehearse.one-page", image));
    };
    Some(match reason {
        Reason::UnknownImage => say!("rehearse.unknown-image", image),
        Reason::NoConfiguration => say!("rehearse.no-configuration"),
        Reason::Doubt { missing, .. } if !missing.is_empty() => {
            say!("rehearse.doubt.missing", files = missing.join("`, `"))
        }
        Reason::Doubt { lacks, said, .. } if said.is_empty() => say!("rehearse.doubt", lacks),
        Reason::Doubt { lacks, said, .. } => say!("rehearse.doubt.said", lacks, said),
    })
}

/// Nobody expects the lab to run the person's own program, so that stand-in asks for nothing.
fn request_for_stand_in(service: &Declared) -> Option<String> {
    Some(match service.stand_in.as_ref()? {
        Reason::UnknownImage => return None,
        Reason::NoConfiguration => say!("rehearse.request.configuration", service = service.name),
        Reason::Doubt { missing, .. } if missing.is_empty() => {
            say!("rehearse.request.failed", service = service.name)
        }
        Reason::Doubt { missing, .. } => {
            say!("rehearse.request.files", list = missing.join("`, `"))
        }
    })
}

fn why_left_out(status: &Status) -> Option<String> {
    match status {
        Status::Runs => None,
        Status::Idle => Some(say!("rehearse.idle")),
        Status::Slow => Some(say!("rehearse.slow")),
        Status::Fails(..) => Some(say!("rehearse.left-out")),
    }
}

fn made_up_inputs(setup: &Setup) -> Vec<String> {
    let mut all = Vec::new();
    let variables = setup.variables.iter().filter(|(name, _)| setup.is_made_up(name));
    if let Some(list) = list(variables.map(|(name, value)| format!("{name}={value}"))) {
        all.push(say!("rehearse.made-up.variables", list));
        all.extend(setup.plan.unread_env_file.iter().map(|file| say!("rehearse.env-file", file)));
    }
    if let Some(list) = list(setup.stacks.iter().flat_map(|stack| stack.lacking_files()).cloned()) {
        all.push(say!("rehearse.made-up.files", list = setup.mask.quoted(&list)));
    }
    if let Some(list) = list(setup.external().into_iter().map(|(_, name)| name)) {
        all.push(say!("rehearse.made-up.external", list = setup.mask.quoted(&list)));
    }
    all
}

fn made_up_nodes(setup: &Setup) -> Vec<String> {
    let Setup { plan, services, machines, .. } = setup;
    let mut all = Vec::new();
    let wishes = placement::granted(setup).into_iter();
    let granted = wishes.map(|wish| format!("{}: {}", wish.rule(), machines[wish.machine]));
    if let Some(list) = list(granted) {
        all.push(say!("rehearse.made-up.nodes", list = setup.mask.quoted(&list)));
    }
    let demanding = services.iter().filter(|service| asks_for_hardware(service));
    if placement::fits_hardware(setup)
        && let Some(list) = list(demanding.map(|service| service.name.clone()))
    {
        all.push(say!("rehearse.made-up.hardware", list));
    }
    if let Some(list) = list(plan.nodes.iter().map(|node| node.engine.clone())) {
        all.push(say!("rehearse.made-up.engine", list, engine = plan.docker.engine()));
    }
    let drained = plan.nodes.iter().filter(|node| !node.takes_tasks);
    if let Some(list) = list(drained.map(|node| node.name.clone())) {
        all.push(say!("rehearse.made-up.drained", list));
    }
    all
}

fn asks_for_hardware(service: &Declared) -> bool {
    for (pointer, key) in edited::SIZES {
        if service.written(pointer).any(|sizes| !sizes[key].is_null()) {
            return true;
        }
    }
    placement::rules(service).any(placement::is_foreign_platform)
}

fn made_up_storage(setup: &Setup) -> Vec<String> {
    let mut all = Vec::new();
    if let Some(list) = list(setup.services.iter().flat_map(own_paths)) {
        all.push(say!("rehearse.made-up.folders", list = setup.mask.quoted(&list)));
    }
    let shared = setup.stacks.iter().flat_map(|stack| stack.shared_volumes());
    if let Some(list) = list(shared.cloned()) {
        all.push(say!("rehearse.made-up.volumes", list));
    }
    all
}

/// The paths that a service binds and that not every machine has.
fn own_paths(service: &Declared) -> impl Iterator<Item = String> {
    let paths = binds(&service.body).map(|(path, _)| service.stack.relative(path));
    paths.filter(|path| !path.starts_with('/') || !is_of_machine(path))
}

/// What the lab cannot tell about one service.
fn remarks(setup: &Setup, baseline: &Baseline, service: &Service) -> Vec<String> {
    let wording = locale::Language::reader().wording();
    let mut all = Vec::new();
    for note in service.traces.notes.iter().take(MAX_NOTES) {
        all.push(say!("rehearse.remark", line = setup.mask.quoted(&note.worded(&wording))));
    }
    all.extend(unchecked_settings(setup, baseline, service));
    let unknown = service.data.iter().filter(|data| data.writers.is_none());
    let (mut unmounted, mounted): (Vec<_>, Vec<_>) =
        unknown.partition(|data| data.reach == Reach::Container);
    // A volume below the image's own keeps what the program writes there.
    let lasting = || service.data.iter().filter(|data| data.reach != Reach::Container);
    unmounted.retain(|outer| !lasting().any(|inner| is_within(&inner.target, &outer.target)));
    if let Some(list) = folders(&mounted) {
        all.push(say!("rehearse.unknown-data", list));
    }
    if let Some(list) = folders(&unmounted) {
        all.push(say!("rehearse.empty-volume", list));
    }
    if crashes(service).is_none() {
        all.push(say!("rehearse.many-attempts"));
    }
    all.extend(why_no_traffic(service));
    all
}

fn unchecked_settings(setup: &Setup, baseline: &Baseline, service: &Service) -> Option<String> {
    let lab = baseline.testbed.workbench.lab();
    let mut settings = limits::unchecked(lab, &service.spec, &(&service.spec).into());
    if settings.is_empty() || setup.services[service.at].stand_in.is_some() {
        return None;
    }
    if settings.len() > MAX_NAMED {
        let more = settings.split_off(MAX_NAMED).len();
        settings.push(format!("+{more}"));
    }
    Some(say!("rehearse.unchecked", list = setup.mask.quoted(&settings.join(", "))))
}

fn folders(mounts: &[&Data]) -> Option<String> {
    list(mounts.iter().map(|data| format!("`{}`", data.target)))
}

/// Why a service that runs gets no requests during the trials.
fn why_no_traffic(service: &Service) -> Option<String> {
    if service.status != Status::Runs {
        return None;
    }
    match &service.endpoint {
        None | Some((_, ProbeResult::NoHttp)) => Some(say!("rehearse.no-endpoint")),
        Some((_, ProbeResult::Guarded(status))) => Some(say!("rehearse.guarded", status)),
        Some((_, ProbeResult::Moved)) => Some(say!("rehearse.upgraded")),
        Some(_) => None,
    }
}
