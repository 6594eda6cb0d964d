//! Whether the lab may be to blame for a service's failure.
//!
//! **Invariant:** something that the lab made up or lacks excuses only a failure that it could
//! have caused. A secret cannot move a port, and a variable that nobody reads can do nothing.

use crate::baseline::{Baseline, Service};
use crate::cause::Cause;
use crate::data::{is_of_machine, is_within};
use crate::file::{binds, pairs};
use crate::ports;
use crate::setup::{Declared, Setup};
use compose::value::{entries, maps, sub, text, words};
use lab::Usage;

/// The programs of which the lab's facts say whether an image has them.
#[rustfmt::skip]
const KNOWN_CHECKERS: [&str; 14] = [
    "curl", "wget", "nc", "ping", "bash", "false", "exit", "test", "mongo", "mongosh", "mysql",
    "mysqladmin", "pg_isready", "redis-cli",
];

/// What a made-up input can do to the program that reads it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Power {
    /// It is a first password or the like. Only a client that has another one notices.
    Credential,
    /// It is an empty folder that a server starts without, such as that of its pages.
    Content,
    /// It is a word that the program may refuse.
    Word,
    /// It is a whole file or a number, which can also change the program's port.
    Anything,
}

/// The `secrets` or `configs` of a service whose contents are made up: their names and targets.
pub(crate) fn made_up_objects<'a>(service: &'a Declared, kind: &str) -> Vec<(&'a str, &'a str)> {
    let project = &service.stack.project;
    let all = if kind == "secrets" { &project.secrets } else { &project.configs };
    let is_made_up = |name: &str| {
        all.get(name).and_then(|it| service.stack.file(it["file"].as_str()?)).is_none()
    };
    let used = maps(&service.body, kind).map(|it| (text(it, "source"), text(it, "target")));
    let used = used.map(|(name, target)| (name, if target.is_empty() { name } else { target }));
    used.filter(|it| is_made_up(it.0)).collect()
}

/// The made-up variables, secrets, files and folders that a service's program reads.
fn inputs(setup: &Setup, service: &Declared) -> Vec<(String, Power)> {
    let Declared { body, stack, nature, .. } = service;
    let secrets = made_up_objects(service, "secrets");
    let named_in = |text: &str| {
        let secrets =
            secrets.iter().filter(|it| text.contains(&lab::os::absolute("/run/secrets", it.1)));
        secrets.map(|it| it.0.to_owned()).chain(setup.made_up_in(text)).collect::<Vec<_>>()
    };
    let by_value = |name: String| {
        let is_number = setup.variables.get(&name).is_some_and(|it| it.parse::<u16>().is_ok());
        (name, if is_number { Power::Anything } else { Power::Word })
    };
    let scripts = ["/command", "/entrypoint", "/healthcheck/test", "/user", "/working_dir"];
    let written = scripts.iter().flat_map(|it| service.written(it));
    let parts =
        written.flat_map(|it| it.as_array().map_or(std::slice::from_ref(it), Vec::as_slice));
    let is_free = |part: &&str| {
        part.split_once('=').is_some_and(|(key, value)| {
            nature.takes_any_word(&key.to_lowercase()) && !value.contains(" -")
        })
    };
    let mut scripts: String = parts
        .filter_map(|it| it.as_str())
        .filter(|it| !is_free(it))
        .flat_map(|it| [it, "\n"])
        .collect();
    let mut of_scripts = named_in(&scripts);
    // A given file can name a secret, and a template can name any variable.
    let configs = maps(body, "configs")
        .filter_map(|it| stack.project.configs.get(text(it, "source"))?["file"].as_str());
    scripts
        .extend(configs.chain(binds(body).map(|it| it.0)).filter_map(|it| stack.file(it).cloned()));
    of_scripts.extend(
        secrets
            .iter()
            .filter(|it| it.1.starts_with('/') || scripts.contains(it.1))
            .map(|it| it.0.to_owned()),
    );

    let mut all = Vec::new();
    for (key, value) in service.written("/environment").flat_map(pairs) {
        if !nature.reads(key) && !scripts.contains(key) {
            continue;
        } else if sub(body, "environment").and_then(|it| it.get(key)).is_some_and(|it| it.is_null())
        {
            // Its value comes from the shell that deploys.
            all.push((key.to_owned(), Power::Anything));
        } else if nature.takes_any_word(key) {
            all.extend(named_in(value).into_iter().map(|name| (name, Power::Credential)));
        } else {
            all.extend(named_in(value).into_iter().map(by_value));
        }
    }
    of_scripts.retain(|name| all.iter().all(|it| it.0 != *name));
    all.extend(of_scripts.into_iter().map(by_value));

    scripts.extend(service.written("/environment").map(ToString::to_string));
    let is_server =
        service.has_model() && service.image.as_ref().is_some_and(|it| !it.config.ports.is_empty());
    // A database starts without its first scripts and its settings, unlike a web server.
    let is_database = nature.kept.iter().any(|it| it.writers == lab::Writers::One);
    let power_at = |target: &str| {
        let is_needed =
            !is_server || scripts.contains(target) || !is_database && nature.is_disposable(target);
        if is_needed { Power::Anything } else { Power::Content }
    };
    // A server fills an empty folder for its data by itself.
    let is_for_data = |target: &str| nature.kept.iter().any(|it| is_within(&it.place, target));
    let bound = binds(body)
        .filter(|it| !is_of_machine(it.0) && !is_for_data(it.1) && stack.file(it.0).is_none());
    all.extend(bound.map(|(source, target)| (stack.relative(source), power_at(target))));
    let configs = made_up_objects(service, "configs").into_iter();
    all.extend(configs.map(|(name, target)| (name.to_owned(), power_at(target))));
    let lists = words(body, "env_file").into_iter().filter(|it| stack.file(it).is_none());
    all.extend(lists.map(|path| (path, Power::Anything)));
    all
}

/// The service that a host name means, whether or not a network leads there.
fn peer(setup: &Setup, service: &Declared, host: &str) -> Option<usize> {
    let host = host.strip_prefix("tasks.").unwrap_or(host);
    let is_called = |it: &Declared| {
        let mut aliases = entries(&it.body, "networks").flat_map(|it| words(it.1, "aliases"));
        [&it.key, &it.whole, text(&it.body, "hostname")].contains(&host)
            || aliases.any(|it| it == host)
    };
    let called = setup.services.iter().enumerate().filter(|it| is_called(it.1));
    called.max_by_key(|it| shared_network(service, it.1).is_some()).map(|it| it.0)
}

pub(crate) fn shared_network(one: &Declared, other: &Declared) -> Option<String> {
    let others = other.networks();
    one.networks().into_iter().map(|it| it.0).find(|name| others.iter().any(|it| it.0 == *name))
}

/// The other services that a service has turned to.
pub(crate) fn peers(setup: &Setup, service: &Service) -> Vec<usize> {
    let all =
        service.traces.sought.iter().filter_map(|it| peer(setup, &setup.services[service.at], it));
    all.filter(|at| *at != service.at).collect()
}

/// A host that a service has turned to, and that none of its networks can have on any server.
pub(crate) fn unreached<'a>(setup: &Setup, service: &'a Service) -> Option<&'a String> {
    let own = &setup.services[service.at];
    let is_written = |host: &str| own.stack.given.text().contains(host);
    let is_closed = own.networks().iter().all(|it| !it.1) && !own.body.contains_key("extra_hosts");
    service.traces.sought.iter().find(|host| match peer(setup, own, host) {
        Some(at) => shared_network(own, &setup.services[at]).is_none(),
        None => is_closed && !host.contains(['.', ':']) && is_written(host),
    })
}

/// What the lab cannot judge of the way in which a service uses its image.
pub(crate) fn unchecked(
    setup: &Setup,
    baseline: &Baseline,
    service: &Service,
    usage: &Usage,
) -> Vec<String> {
    let own = &setup.services[service.at];
    let image = own.reference.iter().filter(|_| own.stand_in.is_none());
    let all = image.flat_map(|it| baseline.stage.desk.lab().unchecked(it, usage));
    all.map(|it| match it {
        api::Words::Typed(words) => words,
        api::Words::Phrase(note) => note.worded(&locale::Tongue::reader().wording()),
    })
    .collect()
}

/// Whether the lab knows that a service's health check would end as it does here.
pub(crate) fn knows_check(setup: &Setup, baseline: &Baseline, service: &Service) -> bool {
    let usage = || Usage::from(&service.spec);
    let [with, without] =
        [usage(), usage().without_check()].map(|it| unchecked(setup, baseline, service, &it));
    setup.services[service.at].stand_in.is_none() && with == without
}

/// The program of a service's health check, and whether the lab's image has it.
fn checker(service: &Declared) -> Option<(String, bool)> {
    let test = words(sub(&service.body, "healthcheck")?, "test");
    let name = test.get(1)?.split_whitespace().next()?.rsplit('/').next()?;
    Some((name.to_owned(), lab::packages::has_program(&service.image.as_ref()?.files, name)))
}

/// Whether a note of the lab tells of a gap that can show as this cause. Each hosted app says that
/// it only checks its database, which matters only to a health check that asks for another page.
fn bears_on(note: &api::Note, own: &Declared, service: &Service, cause: Cause) -> bool {
    let usual = note
        .lacks()
        .map(|it| api::not_modelled_but(it.clone(), api::note!("note.stand-in.checks")));
    let asks_page = !service.listened.is_empty()
        && checker(own).is_some_and(|it| it.1)
        && ports::asked_by_check(own).is_none_or(|it| it.path.len() > 1);
    usual.as_ref() != Some(note) || cause == Cause::Unhealthy && asks_page
}

/// What the lab made up or lacks, and could have caused this failure of a service.
#[expect(clippy::wildcard_enum_match_arm, reason = "no other cause can be the lab's fault")]
pub(crate) fn suspects(
    setup: &Setup,
    baseline: &Baseline,
    service: &Service,
    cause: Cause,
) -> Vec<String> {
    let own = &setup.services[service.at];
    let inputs = inputs(setup, own);
    let with = |powers: &[Power]| -> Vec<String> {
        inputs.iter().filter(|it| powers.contains(&it.1)).map(|it| it.0.clone()).collect()
    };
    let image = || text(&own.body, "image").to_owned();
    let unjudged = || unchecked(setup, baseline, service, &(&service.spec).into());
    let mut all = match cause {
        Cause::MissingImage => return setup.made_up_at(own, "/image"),
        Cause::OutOfMemory => return setup.made_up_at(own, "/deploy/resources/limits/memory"),
        Cause::WrongCheckPort | Cause::WrongPort | Cause::WrongPortLabel => {
            let is_target =
                |port: &String| port.parse().is_ok_and(|it| ports::targets(own).contains(&it));
            let mut all = setup.made_up_at(own, "");
            all.retain(|name| setup.variables.get(name).is_some_and(is_target));
            [all, with(&[Power::Anything]), unjudged()].concat()
        }
        Cause::Unhealthy | Cause::Rejected | Cause::Crashes | Cause::Ends | Cause::Errs => {
            let mut all =
                [with(&[Power::Word, Power::Anything]), setup.made_up_at(own, "/image")].concat();
            for host in &service.traces.sought {
                match peer(setup, own, host).map(|at| &setup.services[at]) {
                    Some(peer) if peer.is_modelled() => toggle_credentials(setup, peer, &mut all),
                    Some(_) | None => all.push(host.clone()),
                }
            }
            // The lab knows the files of official images, and those only where it plays the server.
            let lacks_program = matches!(service.traces.state.exit_code, 126 | 127);
            all.extend((lacks_program && !(own.is_official() && own.is_modelled())).then(image));
            let unsure =
                checker(own).filter(|(name, has)| !has && !KNOWN_CHECKERS.contains(&&**name));
            all.extend(unsure.filter(|_| cause == Cause::Unhealthy).map(|it| it.0));
            let is_seen = matches!(cause, Cause::Unhealthy | Cause::Errs);
            // The lab may have made up a folder where the real machine has a file.
            if is_seen && checker(own).is_none_or(|it| it.1) || cause == Cause::Rejected {
                all.extend(with(&[Power::Content]));
            }
            if is_seen && !(own.is_modelled() && knows_check(setup, baseline, service)) {
                all.extend(unjudged());
            }
            all
        }
        _ => return Vec::new(),
    };
    all.extend(service.traces.notes.iter().any(|it| bears_on(it, own, service, cause)).then(image));
    all.sort();
    all.dedup();
    all
}

/// A made-up credential that client and server both have is the same on both sides, and so no
/// suspect. One that only the server has may differ from what the client was given.
fn toggle_credentials(setup: &Setup, server: &Declared, suspects: &mut Vec<String>) {
    let before = suspects.clone();
    for (name, power) in inputs(setup, server) {
        if power == Power::Credential && before.contains(&name) {
            suspects.retain(|it| *it != name);
        } else {
            suspects.push(name);
        }
    }
}
