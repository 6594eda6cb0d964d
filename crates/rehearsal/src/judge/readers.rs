//! Looks for a task that reads a local volume on another machine than the service that writes it.

use super::rules::data::Reading;
use super::rules::{self, Ruling};
use crate::read::data::{LocalFolder, local_folders, watches_machine};
use crate::read::setup::Setup;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::testbed::Testbed;
use locale::say;

/// The ruling and the sentence for each such mount of a service, as its tasks lie in `testbed`.
pub(super) fn cut_off(
    setup: &Setup,
    baseline: &Baseline,
    testbed: &Testbed,
    reader: &Service,
) -> Vec<(Ruling, String)> {
    let own = &setup.services[reader.at];
    let mut all = Vec::new();
    for folder in local_folders(own).into_iter().filter(|folder| !folder.is_writable) {
        let writers = writers_of(setup, baseline, &folder);
        let written_on =
            Vec::from_iter(writers.iter().flat_map(|writer| machines(testbed, writer)));
        let read_on = machines(testbed, reader);
        let Some(machine) = read_on.iter().find(|machine| !written_on.contains(machine)) else {
            continue;
        };
        let is_bound = folder.source.starts_with('/');
        let reading = Reading {
            has_writer: !written_on.is_empty(),
            meets_every_writer: written_on.iter().all(|machine| read_on.contains(machine)),
            is_asked: reader.endpoint.is_some() || own.exposes_port() && !watches_machine(own),
            is_bound,
        };
        let Some(ruling) = rules::data::read_elsewhere(&reading) else { continue };
        let names = Vec::from_iter(writers.iter().map(|writer| &*setup.services[writer.at].name));
        let source = if is_bound { own.stack.relative(&folder.source) } else { folder.source };
        all.push((
            ruling,
            say!("rehearse.splits.reader", machine, source, writer = names.join(", ")),
        ));
    }
    all
}

fn writers_of<'a>(setup: &Setup, baseline: &'a Baseline, folder: &LocalFolder) -> Vec<&'a Service> {
    let writable = LocalFolder { source: folder.source.clone(), is_writable: true };
    let all = baseline.services.iter();
    all.filter(|service| local_folders(&setup.services[service.at]).contains(&writable)).collect()
}

/// The machines on which a service runs, or else those on which it ran, as a job did.
fn machines<'a>(testbed: &'a Testbed, service: &'a Service) -> Vec<&'a str> {
    let running = Vec::from_iter(testbed.running(&service.full_name).map(|(_, machine)| machine));
    if !running.is_empty() {
        return running;
    }
    let former = testbed.tasks(&service.full_name).filter_map(|task| testbed.machine_of(task));
    former.map(|machine| machine.name.as_str()).collect()
}
