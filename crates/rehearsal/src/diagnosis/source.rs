//! The files from which a stack was deployed: where a value is written, and which variables had
//! none.

use super::FileLine;
use crate::read::env_file;
use crate::read::plan::Source as PlanFile;
use api::{MountKind, ServiceSpec};
use compose::Vars;
use compose::stack::{mentions, substitute};
use serde_json::Value;
use terminal::{Deployment, MachineFile, StackFile, Workbench};

pub(super) struct Source<'a> {
    pub(super) workbench: &'a Workbench,
    pub(super) deployment: &'a Deployment,
    /// The later files first, since those count. One that does not parse is left out.
    parsed: Vec<(&'a StackFile, Value)>,
}

/// A text in a stack file.
pub(super) struct Scalar<'a> {
    file: &'a StackFile,
    /// The keys that lead to it. A list adds none.
    pub(super) keys: Vec<&'a str>,
    written: &'a str,
    /// The item before it in its list.
    previous: Option<&'a str>,
    /// With its variables filled in.
    pub(super) value: String,
}

/// A variable that a file uses, and that the client did not have.
pub(super) struct Unset<'a> {
    pub(super) name: &'a str,
    pub(super) scalar: Scalar<'a>,
    /// The setting that it gives a value to, such as `POSTGRES_PASSWORD` or `requirepass`.
    pub(super) setting: Option<&'a str>,
    /// What the text would be if the variable had some value.
    pub(super) value_if_set: String,
    /// The path of the `.env` that has it.
    pub(super) env_file: Option<String>,
}

impl<'a> Source<'a> {
    pub(super) fn new(workbench: &'a Workbench, deployment: &'a Deployment) -> Self {
        let release = workbench.lab().config().release;
        let parse = |file: &'a StackFile| {
            Some((file, compose::stack::parse(file.text.as_bytes(), release).ok()?.into()))
        };
        Self {
            workbench,
            deployment,
            parsed: deployment.files.iter().rev().filter_map(parse).collect(),
        }
    }

    /// The folder from which the files name others.
    pub(super) fn folder(&self) -> &'a str {
        let first = self.deployment.files.first().and_then(|file| file.path.as_ref());
        let folder = first.and_then(|path| path.rsplit_once('/'));
        folder.map_or(&self.deployment.directory, |(folder, _)| folder)
    }

    pub(super) fn read(&self, path: &str) -> Option<String> {
        self.workbench.file_text(&self.file(path))
    }

    fn file(&self, path: &str) -> MachineFile {
        let path = compose::absolute(self.folder(), path);
        MachineFile { machine: self.deployment.machine.clone(), path }
    }

    /// Whether a stack file, or the file of a service's config, has changed since it was deployed.
    pub(super) fn is_edited(&self, spec: &ServiceSpec) -> bool {
        let files = self.deployment.files.iter();
        let stacks = files.filter_map(|file| Some((file.path.clone()?, file.text.clone())));
        let mut all = stacks.chain(self.configs(spec));
        all.any(|(path, deployed)| self.read(&path).is_some_and(|present| present != deployed))
    }

    /// The key of the config or secret that has this name in the swarm.
    pub(super) fn key_of(&self, section: &str, name: &str) -> Option<&str> {
        let scalars = self.scalars(&[section]);
        let named =
            scalars.iter().find(|own| own.keys.get(2) == Some(&"name") && own.value == name);
        let key = name.strip_prefix(&self.deployment.stack).and_then(|rest| rest.strip_prefix('_'));
        let scoped = || scalars.iter().find(|own| own.keys.get(1).copied() == key);
        named.or_else(scoped)?.keys.get(1).copied()
    }

    /// The path of each of a service's configs, with the text that the swarm has.
    fn configs(&self, spec: &ServiceSpec) -> Vec<(String, String)> {
        let kept = self.workbench.view().swarm.iter().flat_map(|swarm| &swarm.configs);
        let used = &spec.task.container.configs;
        let own = kept.filter(|config| used.iter().any(|own| own.id == config.id.to_string()));
        own.filter_map(|config| {
            let key = self.key_of("configs", &config.spec.annotations.name)?;
            let path = self.scalars(&["configs", key, "file"]).into_iter().next()?.value;
            Some((path, String::from_utf8_lossy(&config.spec.data).into_owned()))
        })
        .collect()
    }

    /// All texts below these keys.
    fn scalars(&self, keys: &[&str]) -> Vec<Scalar<'_>> {
        let mut all = Vec::new();
        for (file, root) in &self.parsed {
            self.add_scalars(file, root, &mut Vec::new(), None, &mut all);
        }
        all.retain(|scalar| scalar.keys.starts_with(keys));
        all
    }

    fn add_scalars<'s>(
        &self,
        file: &'s StackFile,
        value: &'s Value,
        keys: &mut Vec<&'s str>,
        previous: Option<&'s str>,
        all: &mut Vec<Scalar<'s>>,
    ) {
        match value {
            Value::Object(fields) => {
                for (key, field) in fields {
                    keys.push(key);
                    self.add_scalars(file, field, keys, None, all);
                    keys.pop();
                }
            }
            Value::Array(items) => {
                let earlier = [None].into_iter().chain(items.iter().map(Value::as_str));
                for (item, previous) in items.iter().zip(earlier) {
                    self.add_scalars(file, item, keys, previous, all);
                }
            }
            Value::String(written) => {
                let value = substitute(written, &self.deployment.variables).unwrap_or_default();
                all.push(Scalar { file, keys: keys.clone(), written, previous, value });
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    /// The unset variables below these keys. One with a default counts only if `.env` has it.
    pub(super) fn unset(&self, keys: &[&str]) -> Vec<Unset<'_>> {
        let env_file = self.env_file();
        let mut all = Vec::new();
        for scalar in self.scalars(keys) {
            let is_variable = scalar.keys.contains(&"environment");
            let entry = scalar.written.split_once('=').map_or(scalar.written, |(name, _)| name);
            let is_listed = scalar.keys.last() == Some(&"environment");
            let mut used = Vec::new();
            for mention in mentions(scalar.written) {
                let option = mention.before.split([' ', '=']).rfind(|word| !word.is_empty());
                let setting = match is_variable {
                    true if is_listed => Some(entry),
                    true => scalar.keys.last().copied(),
                    false => option.or(scalar.previous).and_then(|word| word.strip_prefix("--")),
                };
                used.push((mention.name, mention.has_default(), setting));
            }
            // A name without a value takes the client's.
            if is_listed && entry == scalar.written && used.is_empty() {
                used.push((entry, false, Some(entry)));
            }
            for (name, has_default, setting) in used {
                let is_set = self.deployment.variables.get(name).is_some_and(|it| !it.is_empty());
                let env_file = env_file.iter().find(|(_, variables)| variables.contains_key(name));
                if !is_set && (!has_default || env_file.is_some()) {
                    let env_file = env_file.map(|(path, _)| path.clone());
                    let scalar =
                        Scalar { keys: scalar.keys.clone(), value: scalar.value.clone(), ..scalar };
                    let mut variables = self.deployment.variables.clone();
                    variables.insert(name.to_owned(), "x".to_owned());
                    let value_if_set = substitute(scalar.written, &variables).unwrap_or_default();
                    all.push(Unset { name, scalar, setting, value_if_set, env_file });
                }
            }
        }
        all
    }

    /// The `.env` that `docker compose` would have read, with its variables that have a value.
    pub(super) fn env_file(&self) -> Option<(String, Vars)> {
        [self.folder(), &self.deployment.directory].into_iter().find_map(|folder| {
            let path = format!("{folder}/.env");
            let file = PlanFile { text: self.read(&path)?, path };
            let mut variables =
                env_file::values(&file, self.workbench.lab().config().release, Vars::new()).ok()?;
            variables.retain(|_, value| !value.is_empty());
            Some((file.path, variables))
        })
    }

    /// The line of the first text below these keys that holds a value.
    pub(super) fn line_with(&self, keys: &[&str], value: &str) -> Option<FileLine> {
        let scalars = self.scalars(keys);
        self.line_of(scalars.iter().find(|scalar| has_word(&scalar.value, value))?)
    }

    pub(super) fn line_of(&self, scalar: &Scalar<'_>) -> Option<FileLine> {
        let (_, first) = yaml::edit::line_of(&scalar.file.text, &scalar.keys);
        let start = scalar.written.lines().next().unwrap_or_default();
        let mut later = (1..).zip(scalar.file.text.lines()).skip(first as usize - 1);
        // An escape or a folded line makes the text look different in the file.
        let number = later.find(|(_, line)| line.contains(start)).map_or(first, |(at, _)| at);
        self.numbered(scalar.file.path.as_ref()?, &scalar.file.text, number)
    }

    /// The line of the last of these keys, if a file has them all.
    pub(super) fn line_of_key(&self, keys: &[&str]) -> Option<FileLine> {
        self.parsed.iter().find_map(|(file, _)| {
            let (depth, number) = yaml::edit::line_of(&file.text, keys);
            self.numbered(file.path.as_ref().filter(|_| depth == keys.len())?, &file.text, number)
        })
    }

    /// The first line with a value in the configs and the bound files of a service.
    pub(super) fn line_in_mounted(&self, spec: &ServiceSpec, value: &str) -> Option<FileLine> {
        let binds = spec.task.container.mounts.iter().filter(|own| own.kind == MountKind::Bind);
        let bound = binds.filter_map(|bind| Some((bind.source.clone(), self.read(&bind.source)?)));
        self.configs(spec).into_iter().chain(bound).find_map(|(path, text)| {
            let is_setting = |line: &str| !line.trim().starts_with('#') && has_word(line, value);
            let (number, _) = (1..).zip(text.lines()).find(|(_, line)| is_setting(line))?;
            self.numbered(&path, &text, number)
        })
    }

    fn numbered(&self, path: &str, text: &str, number: u32) -> Option<FileLine> {
        let line = text.lines().nth(number as usize - 1)?;
        Some(FileLine { file: self.file(path), number, text: line.trim().to_owned() })
    }
}

/// Whether a text has a value as a word of its own: `80` is not in `8080`.
pub(super) fn has_word(text: &str, value: &str) -> bool {
    let is_part = |sign: char| sign.is_alphanumeric() || sign == '_';
    text.match_indices(value).any(|(at, _)| {
        let runs_in = value.starts_with(is_part) && text[..at].ends_with(is_part);
        let runs_on = value.ends_with(is_part) && text[at + value.len()..].starts_with(is_part);
        !runs_in && !runs_on
    })
}
