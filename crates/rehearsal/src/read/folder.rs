//! A stack among other files: tells it from them, and finds the ones that it uses.

use crate::passwords::Finder;
use crate::read::data::{is_of_machine, seems_file};
use crate::read::file::{Stack, binds, is_at, relative};
use crate::read::inputs::is_supplied;
use crate::read::plan::{Plan, Source};
use crate::read::setup::Setup;
use api::Release;
use compose::value::{maps, text};
use lab::Lab;
use std::collections::{BTreeMap, BTreeSet};

/// The words in the name of an `.env` file that only shows the form.
const SAMPLES: [&str; 6] = ["example", "exemplo", "ejemplo", "sample", "template", "dist"];

/// The last part of a path.
#[must_use]
pub fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// A file's path as the folder of a stack file sees it. Both paths begin in the same folder.
#[must_use]
pub fn beside(stack: &str, path: &str) -> String {
    let folder = stack.trim_end_matches(|c| c != '/');
    relative(&format!("/files/{folder}"), &format!("/files/{path}"))
}

/// Whether a file has services as Compose writes them. One with a syntax error still counts.
#[must_use]
pub fn is_stack(file: &Source) -> bool {
    let name = file.path.to_lowercase();
    match compose::stack::parse(file.text.as_bytes(), Release::NEWEST) {
        Ok(parsed) => parsed.get("services").is_some_and(|it| it.is_object() || it.is_null()),
        Err(_) => {
            [".yml", ".yaml", ".txt"].iter().any(|ending| name.ends_with(ending))
                && file.text.lines().any(|line| line.starts_with("services:"))
        }
    }
}

/// The index of the file that is most likely meant for `docker stack deploy`.
#[must_use]
pub fn main_stack(files: &[Source]) -> Option<usize> {
    let stacks = files.iter().enumerate().filter(|(_, file)| is_stack(file));
    let best = stacks.min_by_key(|(_, Source { path, .. })| {
        let name = file_name(path).to_lowercase();
        let is_for_swarm = name.contains("stack") || name.contains("swarm");
        (!is_for_swarm, path.matches('/').count(), name.len())
    });
    best.map(|(at, _)| at)
}

fn is_env_file(path: &str) -> bool {
    let words = Vec::from_iter(file_name(path).split('.'));
    words.contains(&"env") && !words.iter().any(|word| SAMPLES.contains(word))
}

/// The files that a stack reads and the paths that it mounts, from its folder.
pub(crate) fn named_paths(stack: &Stack) -> BTreeSet<String> {
    let bound = stack.services().flat_map(|(_, body)| binds(body));
    let own = bound.filter(|(path, _)| !is_of_machine(path)).map(|(path, _)| stack.relative(path));
    own.chain(stack.files.iter().cloned()).filter(|path| !path.is_empty()).collect()
}

/// The files that the stacks read or mount, and that were not given.
pub(crate) fn missing(setup: &Setup) -> Vec<String> {
    let mut all: BTreeSet<_> =
        setup.stacks.iter().flat_map(|stack| stack.lacking_files()).cloned().collect();
    for service in &setup.services {
        for (source, target) in binds(&service.body) {
            if seems_file(service, target) && !is_of_machine(source) && !service.stack.has(source) {
                all.insert(service.stack.relative(source));
            }
        }
    }
    all.into_iter().collect()
}

/// Where the stack expects a file. A file picker gives no folders, so a name may have to do.
fn place_of(file: &Source, files: &[Source], named: &BTreeSet<String>) -> Option<String> {
    if named.iter().any(|path| is_at(&file.path, path)) {
        return Some(file.path.clone());
    }
    let mut namesakes = named.iter().filter(|path| file_name(path) == file.path);
    let path = namesakes.next().filter(|_| namesakes.next().is_none())?;
    files.iter().all(|other| other.path != *path).then(|| path.clone())
}

impl Plan {
    /// Gives the main stack its `.env` and the files that it names, and returns the paths of the
    /// others. The plan's own variables count before those of the file.
    ///
    /// # Errors
    /// Docker's words for a file that it refuses.
    pub fn take_folder(&mut self, files: &[Source]) -> Result<Vec<String>, String> {
        let own = self.variables.clone();
        if let Some(file) = self.env_file_among(files)? {
            self.take_env_file(file, BTreeMap::new())?;
            self.variables.extend(own);
        }
        let named = self.named_paths()?;
        let mut unused = Vec::new();
        for file in files {
            match (place_of(file, files, &named), self.stacks.last_mut()) {
                (Some(path), Some(stack)) => _ = stack.files.insert(path, file.text.clone()),
                _ if self.env_file.as_ref() == Some(file) => {}
                _ => unused.push(file.path.clone()),
            }
        }
        Ok(unused)
    }

    /// The paths at which the main stack expects files of the person's. `lab` knows the images,
    /// and so the folders that a server fills with its own data.
    #[must_use]
    pub fn supplied_paths(&self, lab: &Lab) -> BTreeSet<String> {
        let Ok(Setup { stacks, mut services, .. }) = Setup::read(self.clone()) else {
            return BTreeSet::new();
        };
        let mut paths = stacks.last().map(|stack| named_paths(stack)).unwrap_or_default();
        for service in &mut services {
            service.look_up(lab);
            for (source, target) in binds(&service.body) {
                if !is_supplied(service, source, target) {
                    paths.remove(&service.stack.relative(source));
                }
            }
        }
        paths
    }

    /// `.env`, or else the only file of its kind that is not meant for a service.
    fn env_file_among<'a>(&self, files: &'a [Source]) -> Result<Option<&'a Source>, String> {
        if let Some(file) = files.iter().find(|file| file.path == ".env") {
            return Ok(Some(file));
        }
        let named = self.named_paths()?;
        let mut likely = files.iter().filter(|file| {
            let is_beside = !file.path.contains('/');
            is_beside && is_env_file(&file.path) && place_of(file, files, &named).is_none()
        });
        Ok(likely.next().filter(|_| likely.next().is_none()))
    }

    fn named_paths(&self) -> Result<BTreeSet<String>, String> {
        let setup = Setup::read(self.clone())?;
        Ok(setup.stacks.last().map(|stack| named_paths(stack)).unwrap_or_default())
    }
}

/// The main stack's files, and its configs and mounted files unless they may hold a secret or lie
/// outside its folder.
pub(crate) fn shareable(setup: &Setup) -> Vec<Source> {
    let Some(stack) = setup.stacks.last() else { return Vec::new() };
    let configs = stack.project.configs.values().filter_map(|config| config["file"].as_str());
    let mounts = stack.services().flat_map(|(_, body)| maps(body, "volumes"));
    let bound = mounts.filter(|mount| {
        text(mount, "type") == "bind" && !text(mount, "target").starts_with("/run/secrets")
    });
    let paths = configs.chain(bound.map(|mount| text(mount, "source")));
    let public: BTreeMap<_, _> = paths.flat_map(|path| stack.files_at(path)).collect();
    let secrets = stack.project.secrets.values().filter_map(|secret| secret["file"].as_str());
    let secrets = Vec::from_iter(secrets.map(|path| stack.relative(path)));

    let mut all = stack.given.sources.clone();
    for (path, text) in public {
        let is_inside = !path.starts_with('/') && !path.starts_with("../");
        let is_private = secrets.contains(path) || is_env_file(path) || has_secret(path, text);
        if is_inside && !is_private && all.iter().all(|file| file.path != *path) {
            all.push(Source { path: path.clone(), text: text.clone() });
        }
    }
    all
}

fn has_secret(path: &str, text: &str) -> bool {
    let mut finder = Finder::default();
    finder.file(path, text);
    !finder.finish().is_empty()
}
