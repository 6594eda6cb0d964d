//! The check lines that stay unjudged on real machines, or by the teacher's options.

use super::Options;
use super::survey::{Answers, objects, text};
use super::tables::ingress_ports;
use super::typing::pattern;
use lesson::checks::condition::{Condition, Line};
use lesson::checks::subject::Subject;
use locale::text;

/// Why a line is skipped while the mesh has these ports.
pub(super) fn reason(line: &Line, mesh: &[String], options: &Options) -> Option<&'static str> {
    if options.skip.contains(&line.place.line) {
        return Some("--skip");
    }
    // What only a workbench can show must be skipped here, or its line is reported as false.
    if line.is_trial() || line.conditions.iter().any(Condition::needs_workbench) {
        return Some(text!("enxame.real.skipped.only-lab").read());
    }
    let needs = |condition: &Condition| match condition.subject() {
        Subject::Request(port) | Subject::Visit(port) => mesh.contains(&port.to_string()),
        Subject::Command(_) => pattern(condition).is_some_and(|glob| asks_ingress(glob, mesh)),
        Subject::Object(_)
        | Subject::Sight
        | Subject::Trial
        | Subject::Error
        | Subject::Answer(_)
        | Subject::Loss
        | Subject::Progress => false,
    };
    (options.skip_ingress && line.conditions.iter().any(needs))
        .then_some(text!("enxame.real.skipped.ingress").read())
}

/// Whether a line or a glob makes a request to a port of the mesh, or to one that it leaves open.
pub(super) fn asks_ingress(line: &str, mesh: &[String]) -> bool {
    let Some((_, rest)) = line.split_once("curl").or(line.split_once("wget")) else { return false };
    let named =
        rest.split(':').skip(1).filter_map(|s| s.split(|c: char| !c.is_ascii_digit()).next());
    let named: Vec<&str> = named.filter(|port| !port.is_empty()).collect();
    mesh.iter().any(|port| named.is_empty() || named.contains(&port.as_str()))
}

/// The ports that the services publish through the mesh.
pub(super) fn ports(swarm: &Answers) -> impl Iterator<Item = String> {
    objects(swarm, "services").iter().flat_map(ingress_ports).map(|p| text(p, "/PublishedPort"))
}
