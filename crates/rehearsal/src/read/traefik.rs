//! Which of a Traefik's configuration files the lab lacks.

use crate::read::data::{is_among, is_of_machine, is_within};
use crate::read::inputs::{given_files, made_up_configs};
use crate::read::setup::{Declared, Setup};
use compose::value::{labels, maps, text, words};

/// Where Traefik looks for its settings. A file that it finds there replaces all options.
const SETTINGS: [&str; 6] = [
    "/etc/traefik/traefik.toml",
    "/etc/traefik/traefik.yaml",
    "/etc/traefik/traefik.yml",
    "/traefik.toml",
    "/traefik.yaml",
    "/traefik.yml",
];

/// Where a Traefik's configuration may come from.
#[derive(Debug, Default)]
struct Sources {
    /// Its options and variables, each with its key spelt as in `providers.file.directory`.
    options: Vec<(String, String)>,
    /// The targets of the mounts and configs whose contents the person has given.
    given: Vec<String>,
    /// The targets of the others.
    lacking: Vec<String>,
}

/// Whether the lab lacks the file with a Traefik's entry points and providers.
pub(crate) fn lacks_settings(traefik: &Declared) -> bool {
    Sources::of(traefik).lack_settings()
}

/// Whether routes depend on a file of Traefik's file provider that the lab lacks.
pub(crate) fn lacks_routing(setup: &Setup, traefik: &Declared) -> bool {
    let given = given_files(traefik);
    let texts = setup.plan.sources().map(|source| &source.text);
    if !texts.chain(setup.variables.values()).chain([&given]).any(|text| text.contains("@file")) {
        return false;
    }
    let sources = Sources::of(traefik);
    // Settings that are given may name any further file.
    let may_be_named = !given.is_empty() && !sources.lacking.is_empty();
    may_be_named || sources.lack_provided_file()
}

/// Whether neither a Traefik's options nor its given files ask it to read the swarm.
pub(crate) fn ignores_swarm(traefik: &Declared) -> bool {
    let sources = Sources::of(traefik);
    let values = [sources.values("providers.swarm"), sources.values("providers.docker.swarmmode")];
    let given = given_files(traefik).to_lowercase();
    let is_set_up = !sources.options.is_empty() || !given.is_empty();
    is_set_up && values.concat().is_empty() && !given.contains("swarm")
}

impl Sources {
    fn of(service: &Declared) -> Self {
        let mut sources = Self::default();
        let mut words = words(&service.body, "command").into_iter().peekable();
        while let Some(word) = words.next() {
            let Some(option) = word.strip_prefix("--") else { continue };
            let next = words.next_if(|word| !word.starts_with('-')).unwrap_or_default();
            let (key, value) = option.split_once('=').unwrap_or((option, &next));
            sources.options.push((key.to_lowercase(), value.to_owned()));
        }
        for (name, value) in labels(&service.body, "environment") {
            if let Some(key) = name.strip_prefix("TRAEFIK_") {
                sources.options.push((key.to_lowercase().replace('_', "."), value));
            }
        }
        for mount in maps(&service.body, "volumes") {
            let source = text(mount, "source");
            if !is_of_machine(source) {
                sources.add(text(mount, "target"), service.stack.file(source).is_some());
            }
        }
        let made_up = made_up_configs(service);
        for config in maps(&service.body, "configs") {
            let name = text(config, "source");
            let target = Some(text(config, "target")).filter(|target| !target.is_empty());
            sources.add(target.unwrap_or(name), made_up.iter().all(|object| object.name != name));
        }
        sources
    }

    fn add(&mut self, target: &str, is_given: bool) {
        let targets = if is_given { &mut self.given } else { &mut self.lacking };
        targets.push(target.to_owned());
    }

    fn values(&self, prefix: &str) -> Vec<&str> {
        let options = self.options.iter().filter(|(key, _)| key.starts_with(prefix));
        options.map(|(_, value)| value.as_str()).collect()
    }

    fn lack_settings(&self) -> bool {
        let named = self.values("configfile");
        let files = [&named[..], &SETTINGS].concat();
        if self.given.iter().any(|target| is_among(target, &files)) {
            return false;
        }
        if self.lacking.iter().any(|target| is_among(target, &files)) {
            return true;
        }
        // A file of settings would override these options, so no mounted folder should hold one.
        let has_options =
            ["providers.", "entrypoints."].iter().all(|prefix| !self.values(prefix).is_empty());
        if named.is_empty() && has_options {
            return false;
        }
        self.lacking.iter().any(|folder| files.iter().any(|file| is_within(file, folder)))
    }

    fn lack_provided_file(&self) -> bool {
        let paths =
            [self.values("providers.file.directory"), self.values("providers.file.filename")];
        paths.concat().iter().any(|path| {
            self.lacking.iter().any(|target| is_within(path, target) || is_within(target, path))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lacking(target: &str, options: &[(&str, &str)]) -> Sources {
        let options = options.iter().map(|&(key, value)| (key.into(), value.into())).collect();
        Sources { options, given: Vec::new(), lacking: vec![target.to_owned()] }
    }

    #[test]
    fn only_a_mount_that_traefik_reads_is_a_lacking_configuration() {
        let options = [("providers.file.directory", "/routes"), ("entrypoints.web.address", ":80")];
        let given = vec!["/etc/traefik/traefik.yml".to_owned()];
        for (seen, wanted) in [
            (lacking("/etc/traefik", &[]), (true, false)),
            (lacking("/etc/traefik/certs", &[]), (false, false)),
            (Sources { given, ..lacking("/etc/traefik", &[]) }, (false, false)),
            (lacking("/etc/traefik", &options), (false, false)),
            (lacking("/traefik.toml", &options), (true, false)),
            (lacking("/conf", &[("configfile", "/conf/a.yml")]), (true, false)),
            (lacking("/routes/a.yml", &options), (false, true)),
        ] {
            assert_eq!((seen.lack_settings(), seen.lack_provided_file()), wanted, "{seen:?}");
        }
    }
}
