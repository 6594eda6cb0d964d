//! The made-up variables, secrets, files and folders that a service's program reads.

use crate::read::data::{is_of_machine, is_within, seems_file};
use crate::read::file::{binds, pairs};
use crate::read::setup::{Declared, Setup};
use compose::Dict;
use compose::value::{maps, text, words};
use lab::Writers;
use serde_json::Value;

/// The keys below a service that say how its programs are started, as JSON pointers.
const STARTERS: [&str; 5] =
    ["/command", "/entrypoint", "/healthcheck/test", "/user", "/working_dir"];

/// What a made-up input can do to the program that reads it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Effect {
    /// It is a first password or the like. Only a client that has another one notices.
    Credential,
    /// It is an empty folder that a server starts without, such as that of its pages.
    Content,
    /// It is a word that the program may refuse.
    Word,
    /// It is a whole file or a number, which can also change the program's port.
    Anything,
}

pub(crate) struct Input {
    pub(crate) name: String,
    pub(crate) effect: Effect,
}

/// A secret or a config whose contents are made up.
pub(crate) struct Object<'a> {
    pub(crate) name: &'a str,
    pub(crate) target: &'a str,
}

pub(crate) fn made_up(setup: &Setup, service: &Declared) -> Vec<Input> {
    let commands = commands(service);
    // A given file can name a secret, and a template can name any variable.
    let mut scripts = commands.clone() + &given_files(service);
    let mut all = in_environment(setup, service, &scripts);

    let mut names = named_in(setup, service, &commands);
    for secret in made_up_secrets(service) {
        if secret.target.starts_with('/') || scripts.contains(secret.target) {
            names.push(secret.name.to_owned());
        }
    }
    names.retain(|name| all.iter().all(|input| input.name != *name));
    all.extend(names.into_iter().map(|name| by_value(setup, name)));

    scripts.extend(service.written("/environment").map(ToString::to_string));
    all.extend(mounted(service, &scripts));
    all.extend(lacking_lists(service).map(|name| Input { name, effect: Effect::Anything }));
    all
}

/// The paths under `env_file` that the person has not given.
pub(crate) fn lacking_lists(service: &Declared) -> impl Iterator<Item = String> {
    words(&service.body, "env_file").into_iter().filter(|path| service.stack.file(path).is_none())
}

/// The files and folders that the person has not given for the inputs with these names.
pub(crate) fn missing_files(service: &Declared, names: &[String]) -> Vec<String> {
    let Declared { body, stack, .. } = service;
    let mut paths = Vec::from_iter(lacking_lists(service));
    for (source, target) in binds(body) {
        let path = stack.relative(source);
        if !stack.has(source) && (!path.starts_with('/') || seems_file(service, target)) {
            paths.push(path);
        }
    }
    paths.retain(|path| names.contains(path));
    for (name, object) in stack.project.configs.iter().chain(&stack.project.secrets) {
        let path = object["file"].as_str().filter(|path| !path.is_empty() && !stack.has(path));
        paths.extend(path.filter(|_| names.contains(name)).map(|path| stack.relative(path)));
    }
    paths
}

pub(crate) fn made_up_configs(service: &Declared) -> Vec<Object<'_>> {
    made_up_objects(service, "configs", &service.stack.project.configs)
}

fn made_up_secrets(service: &Declared) -> Vec<Object<'_>> {
    made_up_objects(service, "secrets", &service.stack.project.secrets)
}

fn made_up_objects<'a>(service: &'a Declared, key: &str, declared: &Dict) -> Vec<Object<'a>> {
    let mut all = Vec::new();
    for used in maps(&service.body, key) {
        let name = text(used, "source");
        let target = text(used, "target");
        let path = declared.get(name).and_then(|object| object["file"].as_str());
        if path.and_then(|path| service.stack.file(path)).is_none() {
            all.push(Object { name, target: if target.is_empty() { name } else { target } });
        }
    }
    all
}

/// A service's commands as they are written, without the options that take any word.
fn commands(service: &Declared) -> String {
    let written = STARTERS.iter().flat_map(|pointer| service.written(pointer));
    let parts = written
        .flat_map(|value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice));
    let parts = parts.filter_map(Value::as_str).filter(|part| !takes_any_word(service, part));
    parts.flat_map(|part| [part, "\n"]).collect()
}

fn takes_any_word(service: &Declared, option: &str) -> bool {
    let Some((key, value)) = option.split_once('=') else { return false };
    service.traits.takes_any_word(&key.to_lowercase()) && !value.contains(" -")
}

/// The texts of a service's configs and bound files that the person has given.
pub(crate) fn given_files(service: &Declared) -> String {
    let Declared { body, stack, .. } = service;
    let configs = maps(body, "configs")
        .filter_map(|used| stack.project.configs.get(text(used, "source"))?["file"].as_str());
    let paths = configs.chain(binds(body).map(|(source, _)| source));
    paths.flat_map(|path| stack.files_at(path)).map(|(_, text)| text.as_str()).collect()
}

/// The made-up secrets and variables that a text names.
fn named_in(setup: &Setup, service: &Declared, text: &str) -> Vec<String> {
    let mut secrets = made_up_secrets(service);
    secrets.retain(|secret| text.contains(&lab::os::absolute("/run/secrets", secret.target)));
    secrets.iter().map(|secret| secret.name.to_owned()).chain(setup.made_up_in(text)).collect()
}

fn by_value(setup: &Setup, name: String) -> Input {
    let is_number = setup.variables.get(&name).is_some_and(|value| value.parse::<u16>().is_ok());
    Input { name, effect: if is_number { Effect::Anything } else { Effect::Word } }
}

fn in_environment(setup: &Setup, service: &Declared, scripts: &str) -> Vec<Input> {
    let mut all = Vec::new();
    for (key, value) in service.written("/environment").flat_map(pairs) {
        if !service.traits.reads(key) && !scripts.contains(key) {
            continue;
        }
        let filled = service.body.get("environment").and_then(|variables| variables.get(key));
        let mut names = named_in(setup, service, value);
        if value.is_empty() && setup.is_made_up(key) {
            names.push(key.to_owned());
        }
        if filled.is_some_and(Value::is_null) {
            // Its value comes from the shell that deploys.
            all.push(Input { name: key.to_owned(), effect: Effect::Anything });
        } else if service.traits.takes_any_word(key) {
            all.extend(names.into_iter().map(|name| Input { name, effect: Effect::Credential }));
        } else {
            all.extend(names.into_iter().map(|name| by_value(setup, name)));
        }
    }
    all
}

/// Whether the person fills a bound path. A server fills an empty folder for its data by itself.
pub(crate) fn is_supplied(service: &Declared, source: &str, target: &str) -> bool {
    let is_for_data = service.traits.kept.iter().any(|kept| is_within(&kept.place, target));
    !is_for_data && !is_of_machine(source)
}

fn mounted(service: &Declared, scripts: &str) -> Vec<Input> {
    let mut all = Vec::new();
    for (source, target) in binds(&service.body) {
        if is_supplied(service, source, target) && !service.stack.has(source) {
            let effect = effect_at(service, target, scripts);
            all.push(Input { name: service.stack.relative(source), effect });
        }
    }
    for Object { name, target } in made_up_configs(service) {
        all.push(Input { name: name.to_owned(), effect: effect_at(service, target, scripts) });
    }
    all
}

/// Whether a command or a configuration names a place, other than as the folder of its pages.
fn may_load_from(scripts: &str, target: &str) -> bool {
    let statements = scripts.split([';', '{', '\n']).filter(|statement| statement.contains(target));
    let mut keywords = statements.filter_map(|statement| statement.split_whitespace().next());
    keywords.any(|keyword| !matches!(keyword, "root" | "alias" | "DocumentRoot"))
}

/// What an empty file or folder at this place can do to the service.
fn effect_at(service: &Declared, target: &str, scripts: &str) -> Effect {
    let is_known_server = service.has_model() && service.exposes_port();
    if !is_known_server || may_load_from(scripts, target) {
        return Effect::Anything;
    }
    // A database starts without its first scripts and its settings, unlike a web server.
    let is_database = service.traits.kept.iter().any(|kept| kept.writers == Writers::One);
    if !is_database && service.traits.is_disposable(target) {
        Effect::Anything
    } else {
        Effect::Content
    }
}
