//! What the main stack needs on a real swarm, up to the command that deploys it.
//!
//! **Invariant:** a step has names as the files write them, and never the value of a variable.

use crate::read::data::is_of_machine;
use crate::read::file::{Stack, binds};
use crate::read::setup::{Declared, Reason, Setup};
use crate::read::{env_file, folder};
use crate::trials::placement::HOSTNAME;
use compose::stack::mentions;
use locale::say;
use serde_json::Value;
use std::collections::BTreeSet;
use terminal::sh::quote;

/// The variables that every login exports.
const OF_SESSION: [&str; 3] = ["HOME", "PWD", "USER"];

/// One thing to do on a manager.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// What to do, and why.
    pub text: String,
    /// Lines for a POSIX shell.
    pub commands: Vec<String>,
}

struct Guide<'a> {
    setup: &'a Setup,
    stack: &'a Stack,
    steps: Vec<Step>,
}

pub(crate) fn all(setup: &Setup) -> Vec<Step> {
    let Some(stack) = setup.stacks.last() else { return Vec::new() };
    let mut guide = Guide { setup, stack, steps: Vec::new() };
    guide.files();
    guide.bound_paths();
    guide.volumes();
    guide.external();
    guide.nodes();
    let needs_login = guide.registries();
    guide.env_file();
    let required = guide.variables();
    guide.deploy(needs_login, &required);
    guide.steps
}

/// A list for a sentence that has it between backticks.
fn code_list<T: AsRef<str>>(names: impl IntoIterator<Item = T>) -> String {
    Vec::from_iter(names.into_iter().map(|name| name.as_ref().to_owned())).join("`, `")
}

/// Whether a text of the files is its own value, so that a command can repeat it.
fn is_literal(written: &str) -> bool {
    !written.contains('$')
}

/// The key and the value of each constraint with `==`, before variables are filled in.
fn equalities(service: &Declared) -> Vec<(&str, &str)> {
    let lists = service.written("/deploy/placement/constraints").filter_map(Value::as_array);
    let pairs = lists.flatten().filter_map(|rule| rule.as_str()?.split_once("=="));
    pairs.map(|(key, value)| (key.trim(), value.trim())).collect()
}

impl<'a> Guide<'a> {
    fn add(&mut self, text: String, commands: impl IntoIterator<Item = String>) {
        let step = Step { text, commands: commands.into_iter().collect() };
        if !self.steps.contains(&step) {
            self.steps.push(step);
        }
    }

    fn services(&self) -> impl Iterator<Item = &'a Declared> + use<'a> {
        let name = &self.stack.name;
        self.setup.services.iter().filter(move |service| service.stack.name == *name)
    }

    /// A path with `${NAME}` for the values that it has from variables.
    fn shown(&self, path: &str) -> String {
        let made_up = self.setup.variables.iter().filter(|(name, _)| self.setup.is_made_up(name));
        let mut folders = made_up.filter_map(|(name, value)| {
            let rest = path.strip_prefix(value).filter(|_| value.starts_with('/'))?;
            (rest.is_empty() || rest.starts_with('/')).then(|| format!("${{{name}}}{rest}"))
        });
        folders.next().unwrap_or_else(|| self.setup.mask.quoted(path))
    }

    fn files(&mut self) {
        let given = self.stack.given.sources.iter().chain(&self.setup.plan.env_file);
        let mut paths = Vec::from_iter(given.map(|file| file.path.clone()));
        for path in folder::named_paths(self.stack) {
            let is_needed = !path.starts_with('/') || self.stack.files.contains(&path);
            if is_needed && !paths.contains(&path) {
                paths.push(self.shown(&path));
            }
        }
        self.add(say!("rehearse.step.files", files = code_list(paths)), []);
    }

    fn bound_paths(&mut self) {
        for service in self.services() {
            let sources = binds(&service.body).map(|(source, _)| source);
            let own = sources.filter(|source| !is_of_machine(source));
            let paths = BTreeSet::from_iter(own.map(|source| match self.stack.relative(source) {
                path if path.starts_with('/') => self.shown(&path),
                path => format!("./{}", self.shown(&path)),
            }));
            if !paths.is_empty() {
                let paths = code_list(paths);
                self.add(say!("rehearse.step.paths", service = service.name, paths), []);
            }
        }
    }

    /// A fix may have added a volume, and the report of the fixed file no longer says so.
    fn volumes(&mut self) {
        let names = &self.stack.project.volumes;
        if !names.is_empty() {
            self.add(say!("rehearse.step.volumes", volumes = code_list(names.keys())), []);
        }
    }

    fn external(&mut self) {
        for (noun, name) in self.setup.external() {
            let written = self.stack.written_name(noun, &name).unwrap_or(name);
            let (name, file) = (quote(&written), say!("rehearse.step.file"));
            let (text, command) = match noun {
                "network" => (
                    say!("rehearse.step.network", name = written),
                    format!("docker network create --driver overlay {name}"),
                ),
                _ => (
                    say!("rehearse.step.object", noun, name = written, file),
                    format!("docker {noun} create {name} {file}"),
                ),
            };
            match is_literal(&written) {
                true => self.add(text, [command]),
                false => self.add(say!("rehearse.step.variable-name", noun, name = written), []),
            }
        }
    }

    fn nodes(&mut self) {
        for own in self.services() {
            let service = &own.name;
            for (key, value) in equalities(own) {
                if let Some(label) = key.strip_prefix("node.labels.") {
                    let (label, node) = (format!("{label}={value}"), say!("rehearse.step.node"));
                    let command =
                        format!("docker node update --label-add {} {node}", quote(&label));
                    let text = say!("rehearse.step.label", service, label, node);
                    self.add(text, is_literal(&label).then_some(command));
                } else if key == HOSTNAME && is_literal(value) {
                    self.add(say!("rehearse.step.hostname", service, name = value), []);
                }
            }
        }
    }

    /// Returns whether an image may be private, which is any that the lab does not know.
    fn registries(&mut self) -> bool {
        let before = self.steps.len();
        let mut hosts = Vec::new();
        for service in self.services().filter(|it| it.stand_in == Some(Reason::UnknownImage)) {
            let image = service.written("/image").filter_map(Value::as_str).last();
            let (Some(image), Some(reference)) = (image, &service.reference) else { continue };
            let has_host = is_literal(image.split(['/', ':']).next().unwrap_or(image));
            if has_host && (service.is_official() || hosts.contains(&&reference.host)) {
                continue;
            }
            hosts.extend(has_host.then_some(&reference.host));
            let command = match reference.host.as_str() {
                "docker.io" => Some("docker login".to_owned()),
                host => image.starts_with(host).then(|| format!("docker login {}", quote(host))),
            };
            self.add(say!("rehearse.step.login", image), command.filter(|_| has_host));
        }
        self.steps.len() > before
    }

    fn env_file(&mut self) {
        let Some(source) = &self.setup.plan.env_file else { return };
        let file = &source.path;
        if env_file::is_from_windows(&source.text) {
            let command = format!(r"sed -i '1s/^\xef\xbb\xbf//; s/\r$//' {}", script_path(file));
            self.add(say!("rehearse.step.windows", file), [command]);
        }
        let lines =
            Vec::from_iter(env_file::unsafe_lines(&source.text).iter().map(usize::to_string));
        if !lines.is_empty() {
            let (count, lines) = (lines.len(), lines.join(", "));
            self.add(say!("rehearse.step.quotes", file, count, lines), []);
        }
    }

    /// Returns the variables that had a value in the rehearsal, and not from the `.env` file.
    fn variables(&mut self) -> Vec<&'a str> {
        let Setup { plan, variables, .. } = self.setup;
        let read = |file| env_file::values(file, plan.docker, compose::Vars::new()).ok();
        let loaded = plan.env_file.as_ref().and_then(read).unwrap_or_default();
        let used = plan.file_variables().used;
        let mut names = Vec::new();
        for (name, value) in variables {
            let is_set = loaded.get(name).map_or(value.is_empty(), |own| own == value);
            let is_own = env_file::is_name(name) && !OF_SESSION.contains(&name.as_str());
            if !is_set && is_own && used.contains(name) {
                names.push(name.as_str());
            }
        }
        if names.is_empty() {
            return names;
        }
        let (text, prefix) = match &plan.env_file {
            Some(file) => (say!("rehearse.step.variables.file", file = file.path), ""),
            None => (say!("rehearse.step.variables"), "export "),
        };
        let text = [vec![text], self.node_variables(&names)].concat().join(" ");
        self.add(text, names.iter().map(|name| format!("{prefix}{name}=''")));
        names
    }

    /// A sentence for each of these variables that pins a service, where a guess would lose data.
    fn node_variables(&self, names: &[&str]) -> Vec<String> {
        let mut sentences = Vec::new();
        for own in self.services() {
            let pins = equalities(own).into_iter().filter(|(key, _)| *key == HOSTNAME);
            let variables = pins.flat_map(|(_, value)| mentions(value)).map(|it| it.name);
            for variable in variables.filter(|name| names.contains(name)) {
                let (service, name) = (&own.name, &own.full_name);
                sentences.push(say!("rehearse.step.pin", variable, service, name));
            }
        }
        sentences
    }

    fn deploy(&mut self, needs_login: bool, required: &[&str]) {
        let mut deploy = "docker stack deploy".to_owned();
        for source in &self.stack.given.sources {
            deploy.extend([" -c ", &quote(&source.path)]);
        }
        if needs_login {
            deploy += " --with-registry-auth";
        }
        deploy.extend([" ", &quote(&self.stack.name)]);

        let mut sentences = vec![say!("rehearse.step.deploy", name = self.stack.name)];
        if !required.is_empty() {
            // Docker would put nothing in place of a variable that is not set, and say nothing.
            let checks = Vec::from_iter(required.iter().map(|name| format!("\"${{{name}:?}}\"")));
            deploy = format!(": {} && {deploy}", checks.join(" "));
            sentences.push(say!("rehearse.step.deploy.checks"));
        }
        if let Some(file) = &self.setup.plan.env_file {
            // The subshell keeps the passwords out of the person's session.
            deploy = format!("(set -a && . {} && {deploy})", script_path(&file.path));
            sentences.push(say!("rehearse.step.deploy.env", file = file.path));
        }
        self.add(sentences.join(" "), [deploy]);
    }
}

/// A path that a shell neither looks up in `PATH` nor takes for an option.
fn script_path(path: &str) -> String {
    quote(&if path.starts_with('/') { path.to_owned() } else { format!("./{path}") })
}
