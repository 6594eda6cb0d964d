//! What the lab has made up, left out or cannot judge.

use super::{finding, of_stack};
use crate::judge::excuse;
use crate::read::data::{Reach, is_of_machine};
use crate::read::file::binds;
use crate::read::setup::{Declared, Reason, Setup};
use crate::report::Finding;
use crate::report::cause::Cause;
use crate::trials::baseline::{Baseline, Service, Status};
use crate::trials::endpoints::ProbeResult;
use crate::trials::fault::crashes;
use crate::trials::{edited, placement, proxy};
use compose::value::text;
use locale::say;
use std::collections::BTreeSet;

/// The most settings of one service that the report names as unchecked.
const MOST_NAMED: usize = 8;

fn list(names: impl IntoIterator<Item = String>) -> Option<String> {
    Some(Vec::from_iter(BTreeSet::from_iter(names)).join(", ")).filter(|list| !list.is_empty())
}

pub(crate) fn findings(setup: &Setup, baseline: &Baseline) -> Vec<Finding> {
    let mut all = Vec::new();
    for (own, service) in setup.services.iter().zip(&baseline.services) {
        let replaced = own.stand_in.as_ref().map(|reason| match reason {
            Reason::UnknownImage => {
                say!("rehearse.unknown-image", image = text(&own.body, "image"))
            }
            Reason::NoConfiguration => say!("rehearse.no-configuration"),
            Reason::Doubt { lacks, said } if said.is_empty() => say!("rehearse.doubt", lacks),
            Reason::Doubt { lacks, said } => say!("rehearse.doubt.said", lacks, said),
        });
        all.extend(replaced.map(|message| finding(own, Cause::Replaced, message)));
        all.extend(match service.status {
            Status::Runs => None,
            Status::Idle => Some(finding(own, Cause::LeftOut, say!("rehearse.idle"))),
            Status::Slow => Some(finding(own, Cause::LeftOut, say!("rehearse.slow"))),
            Status::Fails(..) => Some(finding(own, Cause::LeftOut, say!("rehearse.left-out"))),
        });
        let remarks = remarks(setup, baseline, service).into_iter();
        all.extend(remarks.map(|message| finding(own, Cause::Remark, message)));
    }
    all.extend(made_up(setup).map(|message| of_stack(setup, Cause::Remark, message)));
    all
}

/// What the lab has put in place of the person's own surroundings.
fn made_up(setup: &Setup) -> impl Iterator<Item = String> {
    let Setup { plan, stacks, services, machines, .. } = setup;
    let variables = setup.variables.iter().filter(|(name, _)| !plan.variables.contains_key(*name));
    let files = stacks
        .iter()
        .flat_map(|stack| stack.files.iter().filter(|file| stack.file(file).is_none()));
    let wishes = placement::granted(setup).into_iter();
    let bound =
        services.iter().flat_map(|own| binds(&own.body).map(|(path, _)| own.stack.relative(path)));
    let asks_hardware = |own: &&Declared| {
        edited::SIZES
            .iter()
            .any(|(pointer, key)| own.written(pointer).any(|sizes| !sizes[key].is_null()))
            || placement::rules(own).any(placement::is_foreign_platform)
    };
    let demanding =
        services.iter().filter(|_| placement::fits_hardware(setup)).filter(asks_hardware);
    let messages = [
        list(variables.map(|(name, value)| format!("{name}={value}")))
            .map(|list| say!("rehearse.made-up.variables", list)),
        list(files.cloned()).map(|list| say!("rehearse.made-up.files", list)),
        list(setup.external().into_iter().map(|(_, name)| name))
            .map(|list| say!("rehearse.made-up.external", list)),
        list(wishes.map(|wish| format!("{}: {}", wish.rule(), machines[wish.machine])))
            .map(|list| say!("rehearse.made-up.nodes", list)),
        list(demanding.map(|service| service.name.clone()))
            .map(|list| say!("rehearse.made-up.hardware", list)),
        list(plan.nodes.iter().map(|node| node.engine.clone()))
            .map(|list| say!("rehearse.made-up.engine", list, engine = plan.docker.engine())),
        list(plan.nodes.iter().filter(|node| !node.takes_tasks).map(|node| node.name.clone()))
            .map(|list| say!("rehearse.made-up.drained", list)),
        list(bound.filter(|path| !path.starts_with('/') || !is_of_machine(path)))
            .map(|list| say!("rehearse.made-up.folders", list)),
        list(stacks.iter().flat_map(|stack| stack.shared_volumes()).cloned())
            .map(|list| say!("rehearse.made-up.volumes", list)),
        proxy::is_lacking(setup)
            .then(|| say!("rehearse.made-up.proxy", machine = proxy::machine(setup))),
        Some(say!("rehearse.always")),
    ];
    messages.into_iter().flatten()
}

/// What the lab cannot tell about one service.
fn remarks(setup: &Setup, baseline: &Baseline, service: &Service) -> Vec<String> {
    let wording = locale::Tongue::reader().wording();
    let notes = service.traces.notes.iter().take(3);
    let mut all: Vec<_> =
        notes.map(|note| say!("rehearse.remark", line = note.worded(&wording))).collect();
    let mut unchecked = excuse::unchecked(setup, baseline, service, &(&service.spec).into());
    if unchecked.len() > MOST_NAMED {
        let more = unchecked.split_off(MOST_NAMED).len();
        unchecked.push(format!("+{more}"));
    }
    all.extend(
        (!unchecked.is_empty()).then(|| say!("rehearse.unchecked", list = unchecked.join(", "))),
    );
    let unknown = |is_mounted: bool| {
        let own = service.data.iter().filter(|data| data.writers.is_none());
        list(
            own.filter(|data| (data.reach != Reach::Container) == is_mounted)
                .map(|data| format!("`{}`", data.target)),
        )
    };
    all.extend(unknown(true).map(|list| say!("rehearse.unknown-data", list)));
    all.extend(unknown(false).map(|list| say!("rehearse.empty-volume", list)));
    all.extend(crashes(service).is_none().then(|| say!("rehearse.many-attempts")));
    all.extend(match (&service.status, &service.endpoint) {
        (Status::Runs, None | Some((_, ProbeResult::NoHttp))) => Some(say!("rehearse.no-endpoint")),
        (Status::Runs, Some((_, ProbeResult::Guarded(status)))) => {
            Some(say!("rehearse.guarded", status))
        }
        (Status::Runs, Some((_, ProbeResult::Moved))) => Some(say!("rehearse.upgraded")),
        _ => None,
    });
    all
}
