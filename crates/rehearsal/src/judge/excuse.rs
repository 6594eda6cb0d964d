//! Collects what the lab made up or lacks for a failing service. `rules::blame` says which of
//! those gaps could have caused the failure.

use super::peers;
use super::rules::blame::{self, Checker, Failure, Gap};
use crate::read::inputs::{self, Effect, Input};
use crate::read::setup::{Declared, Setup};
use crate::read::{data, ports};
use crate::report::cause::Cause;
use crate::trials::baseline::{Baseline, Service};
use crate::trials::{control, proxy};
use compose::value::text;
use lab::Usage;

/// The programs of which the lab's facts say whether an image has them.
#[rustfmt::skip]
const KNOWN_CHECKERS: [&str; 14] = [
    "curl", "wget", "nc", "ping", "bash", "false", "exit", "test", "mongo", "mongosh", "mysql",
    "mysqladmin", "pg_isready", "redis-cli",
];

/// What the lab cannot judge of the way in which a service uses its image.
pub(crate) fn unchecked(
    setup: &Setup,
    baseline: &Baseline,
    service: &Service,
    usage: &Usage,
) -> Vec<String> {
    let own = &setup.services[service.at];
    let image = own.reference.iter().filter(|_| own.stand_in.is_none());
    let all = image.flat_map(|image| baseline.testbed.desk.lab().unchecked(image, usage));
    all.map(|setting| match setting {
        api::Words::Typed(words) => words,
        api::Words::Phrase(note) => note.worded(&locale::Tongue::reader().wording()),
    })
    .collect()
}

/// Whether the lab knows that a service's health check would end as it does here.
pub(crate) fn knows_check(setup: &Setup, baseline: &Baseline, service: &Service) -> bool {
    let with = unchecked(setup, baseline, service, &Usage::from(&service.spec));
    let without = unchecked(setup, baseline, service, &Usage::from(&service.spec).without_check());
    setup.services[service.at].stand_in.is_none() && with == without
}

fn checker(service: &Declared) -> Checker {
    let (Some(program), Some(image)) = (&service.check.program, &service.image) else {
        return Checker::None;
    };
    if lab::packages::has_program(&image.files, program) {
        Checker::Present
    } else if KNOWN_CHECKERS.contains(&program.as_str()) {
        Checker::Missing
    } else {
        Checker::Unknown
    }
}

/// The names of what the lab made up or lacks, and could have caused this failure of a service.
pub(crate) fn suspects(
    setup: &Setup,
    baseline: &Baseline,
    service: &Service,
    cause: Cause,
) -> Vec<String> {
    let own = &setup.services[service.at];
    let asks_page = own.check.asked.as_ref().is_none_or(|asked| asked.path.len() > 1);
    let failure = Failure {
        cause,
        checker: checker(own),
        check_asks_page: asks_page && !service.listened.is_empty(),
        check_is_played: own.is_modelled() && knows_check(setup, baseline, service),
        lacks_program: matches!(service.traces.state.exit_code, 126 | 127),
        may_open_port: may_open_port(own, service),
        is_inevitable: is_inevitable(setup, baseline, service, cause),
    };
    let mut names = Vec::new();
    for (gap, name) in gaps(setup, baseline, service) {
        if blame::could_cause(gap, &failure) {
            names.push(name);
        }
    }
    if blame::could_cause(Gap::Peer, &failure) {
        for host in &service.traces.sought {
            add_peer(setup, own, host, &mut names);
        }
    }
    names.sort();
    names.dedup();
    names
}

/// Whether a service's settings name a port on which it is expected and did not listen. Traefik
/// also opens ports that nobody has named.
fn may_open_port(own: &Declared, service: &Service) -> bool {
    if proxy::version(own).is_some() {
        return true;
    }
    let container = &service.spec.task.container;
    let words = [&container.command[..], &container.args, &container.env].concat();
    let settings = format!("{} {}", words.join(" "), inputs::given_files(own));
    let numbers = settings.split(|sign: char| !sign.is_ascii_digit());
    let named: Vec<u16> = numbers.filter_map(|number| number.parse().ok()).collect();
    let mut expected = ports::targets(own).into_iter().chain(own.check.port());
    expected.any(|port| named.contains(&port) && !service.listened.contains(&port))
}

fn is_inevitable(setup: &Setup, baseline: &Baseline, service: &Service, cause: Cause) -> bool {
    let own = &setup.services[service.at];
    if cause == Cause::Unhealthy {
        // A script of the person's own may install the program, and `test` is the shell's.
        let may_run = !data::has_usual_command(own) || own.check.program.as_deref() == Some("test");
        return checker(own) == Checker::Missing && !may_run && !own.check.has_fallback;
    }
    let has_suspect = !inputs::made_up(setup, own).is_empty()
        || service.traces.notes.iter().any(api::Note::is_without_effect);
    cause == Cause::Crashes && has_suspect && control::crashes_regardless(setup, baseline, service)
}

/// All that the lab made up or lacks for the service itself, each with its name in the report.
fn gaps(setup: &Setup, baseline: &Baseline, service: &Service) -> Vec<(Gap, String)> {
    let own = &setup.services[service.at];
    let image = text(&own.body, "image");
    let mut all = Vec::new();
    for Input { name, effect } in inputs::made_up(setup, own) {
        all.push((Gap::Input(effect), name));
    }
    for (gap, names) in [
        (Gap::ImageName, setup.made_up_at(own, "/image")),
        (Gap::MemoryLimit, setup.made_up_at(own, "/deploy/resources/limits/memory")),
        (Gap::TargetPort, made_up_ports(setup, own)),
        (Gap::Setting, unchecked(setup, baseline, service, &Usage::from(&service.spec))),
        (Gap::CheckProgram, Vec::from_iter(own.check.program.clone())),
    ] {
        all.extend(names.into_iter().map(|name| (gap, name)));
    }
    // The lab knows the files of official images, and those only where it plays the server.
    if !own.is_official() || !own.is_modelled() {
        all.push((Gap::ImageFiles, image.to_owned()));
    }
    all.extend(service.traces.notes.iter().map(|note| (gap_of(note), image.to_owned())));
    all
}

fn made_up_ports(setup: &Setup, service: &Declared) -> Vec<String> {
    let targets = ports::targets(service);
    let mut names = setup.made_up_at(service, "");
    names.retain(|name| {
        let port = setup.variables.get(name).and_then(|value| value.parse().ok());
        port.is_some_and(|port| targets.contains(&port))
    });
    names
}

fn gap_of(note: &api::Note) -> Gap {
    if note.is_without_effect() {
        return Gap::IgnoredSetting;
    }
    // Each hosted app notes that it only checks its database.
    let instead = api::note!("note.stand-in.checks");
    let usual = note.lacks().map(|app| api::not_modelled_but(app.clone(), instead));
    if usual.as_ref() == Some(note) { Gap::Pages } else { Gap::Feature }
}

/// Adds a host that the lab does not play, or what it made up for one that it plays. A credential
/// that client and server both have is the same on both sides, and so stops being a suspect.
fn add_peer(setup: &Setup, client: &Declared, host: &str, suspects: &mut Vec<String>) {
    let server = peers::named(setup, client, host).map(|at| &setup.services[at]);
    let Some(server) = server.filter(|server| server.is_modelled()) else {
        suspects.push(host.to_owned());
        return;
    };
    let of_client = suspects.clone();
    for Input { name, effect } in inputs::made_up(setup, server) {
        if effect == Effect::Credential && of_client.contains(&name) {
            suspects.retain(|suspect| *suspect != name);
        } else {
            suspects.push(name);
        }
    }
}
