//! A project: its files laid together, checked, and its services in the order in which they start.

use super::Program::{Plugin, Standalone};
use super::file::File;
use super::variables::Expander;
use super::{Program, form};
use crate::value::{entries, items, maps, scoped, sub, text, word, words};
use crate::{Dict, MAX_BYTES, Vars};
use api::Complaint;
use api::Release::{self, V29};
use serde_json::{Value, json};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The longest chain of `extends`.
const DEEPEST: usize = 20;

/// A service's files of variables, each with whether it must exist.
fn env_files(spec: &Dict) -> impl Iterator<Item = (String, bool)> {
    items(spec, "env_file").map(|it| (word(it.get("path").unwrap_or(it)), it["required"] != false))
}

/// What was read for a project.
#[derive(Default)]
pub struct Sources {
    /// The files that are laid together, in order.
    pub laid: Vec<Rc<File>>,
    /// These, and the files that services extend.
    pub known: Vec<Rc<File>>,
    /// The answer for each of [`Self::paths`].
    pub read: BTreeMap<String, Rc<Result<Vec<u8>, String>>>,
}

impl Sources {
    /// The files of variables and of secrets, and the folders of builds.
    #[must_use]
    pub fn paths(&self) -> BTreeSet<String> {
        let mut paths = BTreeSet::new();
        for file in &self.known {
            for (_, spec) in entries(&file.top, "services") {
                paths.extend(env_files(spec).map(|(path, _)| path).take(super::MAX));
                paths.extend(sub(spec, "build").map(|build| text(build, "context").to_owned()));
            }
            paths.extend(entries(&file.top, "secrets").map(|(_, s)| text(s, "file").to_owned()));
        }
        paths.retain(|path| path.starts_with('/'));
        paths
    }

    pub(super) fn bytes(&self, path: &str) -> Option<&[u8]> {
        self.read.get(path)?.as_deref().ok()
    }

    fn is_missing(&self, path: &str) -> bool {
        let answer = self.read.get(path).and_then(|answer| answer.as_ref().as_ref().err());
        answer.is_some_and(|why| why != "is a directory")
    }

    /// A service of a file with what it extends. `trail` has the services that led here.
    fn extended(
        &self,
        [path, name]: [&str; 2],
        release: Release,
        trail: &mut Vec<String>,
    ) -> Result<Dict, Complaint> {
        let file = self.known.iter().find(|file| file.path == path);
        let spec = file.and_then(|file| sub(sub(&file.top, "services")?, name));
        let missing = || {
            release.pick(
                format!("Cannot extend service '{name}' in {path}: Service not found"),
                format!(
                    "cannot extend service \"{}\" in {path}: service \"{name}\" not found",
                    trail.last().and_then(|it| it.split(' ').next()).unwrap_or(name)
                ),
            )
        };
        let mut spec = spec.ok_or_else(missing)?.clone();
        let Some(extends) = spec.shift_remove("extends") else { return Ok(spec) };
        let here = format!("{name} in {path}");
        let again = trail.contains(&here);
        trail.push(here);
        if again {
            return Err(format!("Circular reference:\n  {}", trail.join("\n  extends ")).into());
        }
        if trail.len() > DEEPEST {
            return api::lacking(api::note!("note.compose.extends", most = DEEPEST));
        }
        let from = extends["file"].as_str().unwrap_or(path);
        let mut base = self.extended([from, &word(&extends["service"])], release, trail)?;
        let replaced = file.map_or(&[][..], |file| &file.replaced);
        form::forget(&mut base, replaced, &format!("services.{name}."));
        form::merge(&mut base, spec, release);
        Ok(base)
    }
}

/// A service in the form of [`form`].
pub struct Service {
    /// Its name in the file.
    pub name: String,
    /// Its keys.
    pub spec: Dict,
    /// The services that come before it, each with its condition.
    pub needs: BTreeMap<String, String>,
}

impl Service {
    fn new(name: String, spec: Dict) -> Self {
        let first = |link: &str| link.split(':').next().unwrap_or("").to_owned();
        let links = words(&spec, "links").into_iter().chain(words(&spec, "volumes_from"));
        let links = links.map(|link| first(&link)).filter(|name| name != "container");
        let shared = ["network_mode", "pid", "ipc"].into_iter();
        let shared = shared.filter_map(|key| text(&spec, key).strip_prefix("service:")).map(first);
        let mut needs: BTreeMap<_, _> = links.chain(shared).map(|n| (n, String::new())).collect();
        for (name, dependency) in entries(&spec, "depends_on") {
            needs.insert(name.clone(), text(dependency, "condition").to_owned());
        }
        Self { name, spec, needs }
    }

    /// Whether it has a `build`.
    #[must_use]
    pub fn builds(&self) -> bool {
        self.spec.contains_key("build")
    }

    /// The networks that it is on, by their names in the file, each with its settings.
    #[must_use]
    pub fn networks(&self) -> Dict {
        match sub(&self.spec, "networks").filter(|networks| !networks.is_empty()) {
            _ if self.spec.contains_key("network_mode") => Dict::new(),
            Some(networks) => networks.clone(),
            None => Dict::from_iter([("default".to_owned(), Value::Null)]),
        }
    }

    /// The services whose namespaces or volumes it shares.
    #[must_use]
    pub fn shares(&self) -> Vec<String> {
        let modes = ["network_mode", "pid", "ipc"].map(|key| text(&self.spec, key));
        let modes = modes.into_iter().filter_map(|mode| mode.strip_prefix("service:"));
        let from =
            items(&self.spec, "volumes_from").filter_map(|it| it.as_str()?.split(':').next());
        modes.chain(from).map(str::to_owned).collect()
    }

    /// Whether it names the entry `key` of a section such as `volumes`.
    #[must_use]
    pub fn uses(&self, section: &str, key: &str) -> bool {
        let names = |spec: &Dict| maps(spec, section).any(|file| text(file, "source") == key);
        match section {
            "networks" => match sub(&self.spec, section).filter(|own| !own.is_empty()) {
                Some(own) => own.contains_key(key),
                None => key == "default" && !self.spec.contains_key("network_mode"),
            },
            "volumes" => items(&self.spec, section).any(|it| form::Volume::of(it).source == key),
            _ => names(&self.spec) || sub(&self.spec, "build").is_some_and(names),
        }
    }

    /// How many containers the file asks for.
    #[must_use]
    pub fn scale(&self) -> u64 {
        let replicas = sub(&self.spec, "deploy").and_then(|deploy| deploy.get("replicas"));
        replicas.or(self.spec.get("scale")).and_then(Value::as_u64).unwrap_or(1)
    }

    /// Whether it has no profile, or one of these.
    #[must_use]
    pub fn is_enabled(&self, profiles: &[String]) -> bool {
        let own = BTreeSet::from_iter(words(&self.spec, "profiles"));
        own.is_empty() || profiles.iter().any(|profile| profile == "*" || own.contains(profile))
    }
}

/// The files of a project, laid together and checked.
#[derive(Default)]
pub struct Project {
    /// The name that labels and the names of objects carry.
    pub name: String,
    /// The folder at which relative paths begin.
    pub dir: String,
    /// Their names as a label has them; empty for a project that is known by its containers.
    pub files: String,
    /// The services, in the order in which they start.
    pub services: Vec<Service>,
    /// `version`, `networks`, `volumes`, `secrets` and `configs`.
    pub top: Dict,
    /// The client's variables, with those of `.env`.
    pub vars: Vars,
    /// Those that are switched on.
    pub profiles: Vec<String>,
    /// The release of the lab, which decides between the plugins 2.21 and 5.5.
    pub release: Release,
}

impl Project {
    /// The project of one file with nothing around it; the files that it names are empty.
    pub fn alone(text: &[u8], program: Program, release: Release) -> Result<Self, Complaint> {
        let vars = Vars::from([("TAG".to_owned(), "latest".to_owned())]);
        let expander = &mut Expander::new(program, release, vars);
        let file =
            File::parse(text, "compose.yaml", "/root/compose.yaml", "/root", expander, true)?;
        let files = vec![Rc::new(file)];
        let mut sources = Sources { laid: files.clone(), known: files, read: BTreeMap::new() };
        sources.read =
            sources.paths().into_iter().map(|path| (path, Rc::new(Ok(Vec::new())))).collect();
        let mut project = Self { name: "root".to_owned(), release, ..Self::default() };
        project.fill(program, &sources, true, &mut Vec::new())?;
        Ok(project)
    }

    /// A project without a file, of which only the services' names are known.
    #[must_use]
    pub fn of_services<'a>(name: &str, services: impl Iterator<Item = &'a str>) -> Self {
        let names: BTreeSet<&str> = services.collect();
        let services = names.iter().map(|name| Service::new((*name).to_owned(), Dict::new()));
        Self { name: name.to_owned(), services: services.collect(), ..Self::default() }
    }

    /// The service of that name.
    #[must_use]
    pub fn service(&self, name: &str) -> Option<&Service> {
        self.services.iter().find(|service| service.name == name)
    }

    /// An entry of a section such as `networks`.
    #[must_use]
    pub fn object(&self, section: &str, name: &str) -> Option<&Dict> {
        sub(sub(&self.top, section)?, name)
    }

    /// The daemon's name for such an entry.
    #[must_use]
    pub fn scoped(&self, section: &str, name: &str) -> String {
        scoped(&self.name, name, sub(&self.top, section).and_then(|all| all.get(name)))
    }

    /// The networks that services are on, in the order of their first use.
    #[must_use]
    pub fn networks(&self) -> Dict {
        self.services.iter().flat_map(Service::networks).collect()
    }

    /// Lays the files together and checks the whole. `builds`: the folders of builds must exist.
    pub fn fill(
        &mut self,
        program: Program,
        sources: &Sources,
        builds: bool,
        warnings: &mut Vec<String>,
    ) -> Result<(), Complaint> {
        let release = self.release;
        if release >= V29
            && sources.laid.iter().all(|file| file.top.keys().all(|key| key == "version"))
        {
            return Err("empty compose file".into());
        }
        let mut specs = Dict::new();
        let mut size = 0;
        let mut weigh = |spec: Dict| -> Result<Value, Complaint> {
            let spec = Value::Object(spec);
            size += spec.to_string().len();
            let fits = size <= 2 * MAX_BYTES;
            fits.then_some(spec).ok_or_else(|| {
                api::not_modelled(api::note!("note.compose.project", most = 2 * MAX_BYTES)).into()
            })
        };
        for file in &sources.laid {
            form::forget(&mut specs, &file.replaced, "services.");
            form::forget(&mut self.top, &file.replaced, "");
            for (name, _) in entries(&file.top, "services") {
                let spec =
                    weigh(sources.extended([&file.path, name], release, &mut Vec::new())?)?;
                form::merge(&mut specs, Dict::from_iter([(name.clone(), spec)]), release);
            }
            for (key, value) in &file.top {
                match (self.top.get_mut(key), value) {
                    _ if key == "services" || (key.starts_with("x-") && release < V29) => {}
                    (Some(Value::Object(old)), Value::Object(new)) => old.extend(new.clone()),
                    (Some(_), _) => {}
                    (None, value) => drop(self.top.insert(key.clone(), value.clone())),
                }
            }
        }
        if specs.len() > super::MAX {
            return api::lacking(api::note!(
                "note.compose.entries",
                most = super::MAX,
                section = "services"
            ));
        }
        if program == Standalone {
            super::checks::externals(self)?;
        }
        let mut expander = Expander::new(program, release, self.vars.clone());
        let mut files: BTreeMap<String, Dict> = BTreeMap::new();
        for (name, spec) in specs {
            let Value::Object(mut spec) = spec else { continue };
            let mut all = Dict::new();
            for (path, required) in env_files(&spec) {
                if !required && sources.bytes(&path).is_none() {
                    continue;
                }
                if !files.contains_key(&path) {
                    let missing = program.pick(
                        format!("Couldn't find env file: {path}"),
                        release.pick(
                            format!(
                                "Failed to load {path}: open {path}: no such file or directory"
                            ),
                            format!(
                                "env file {path} not found: stat {path}: no such file or directory"
                            ),
                        ),
                    );
                    let bytes = sources.bytes(&path).ok_or(missing)?;
                    files.insert(path.clone(), expander.dotenv(bytes, &path, false)?);
                }
                if let Value::Object(vars) = weigh(files.get(&path).cloned().unwrap_or_default())? {
                    all.extend(vars);
                }
            }
            self.resolve(program, &mut spec, all, &mut |text| {
                weigh(Dict::from_iter([(String::new(), text.into())])).map(drop)
            })?;
            self.services.push(Service::new(name, spec));
        }
        if release >= V29 {
            self.drop_optional_needs();
        }
        for service in &self.services {
            let context = sub(&service.spec, "build").map_or("", |build| text(build, "context"));
            if program == Standalone && builds && sources.is_missing(context) {
                return Err(format!(
                    "build path {context} either does not exist, is not accessible, or is not a \
                     valid URL."
                )
                .into());
            }
            super::checks::service(self, service, program)?;
        }
        self.order(program)?;
        let configured =
            self.services.iter().filter(|s| items(&s.spec, "configs").next().is_some());
        let configured: BTreeSet<&str> = configured.map(|service| service.name.as_str()).collect();
        if program == Standalone && !configured.is_empty() {
            warnings.push(format!(
                "Some services ({}) use the 'configs' key, which will be ignored. Compose does \
                 not support 'configs' configuration - use `docker stack deploy` to deploy to a \
                 swarm.",
                Vec::from_iter(configured).join(", ")
            ));
        }
        Ok(())
    }

    /// Forgets the dependencies with `required: false` whose services are missing or switched off.
    fn drop_optional_needs(&mut self) {
        let on = self.services.iter().filter(|service| service.is_enabled(&self.profiles));
        let on: BTreeSet<String> = on.map(|service| service.name.clone()).collect();
        for Service { spec, needs, .. } in &mut self.services {
            let optional = entries(spec, "depends_on")
                .filter(|(_, it)| it.get("required") == Some(&false.into()));
            optional
                .filter(|(name, _)| !on.contains(*name))
                .for_each(|(name, _)| drop(needs.remove(name)));
        }
    }

    /// Puts a service's own variables over those of its files. One without a value takes the
    /// client's, and so does an argument of its build.
    fn resolve(
        &self,
        program: Program,
        spec: &mut Dict,
        mut all: Dict,
        weigh: &mut dyn FnMut(&str) -> Result<(), Complaint>,
    ) -> Result<(), Complaint> {
        let from_files = spec.shift_remove("env_file").is_some();
        if from_files || spec.contains_key("environment") {
            all.extend(sub(spec, "environment").cloned().unwrap_or_default());
            if let Some(name) = all.keys().find(|name| program == Standalone && name.contains(' '))
            {
                return Err(format!(
                    "environment variable name '{name}' may not contain whitespace."
                )
                .into());
            }
            spec.insert("environment".to_owned(), all.into());
        }
        for (key, value) in spec {
            let vars = match (key.as_str(), value) {
                ("build", Value::Object(build)) => {
                    if program == Plugin {
                        build.entry("context").or_insert(json!(self.dir));
                    }
                    build.get_mut("args").and_then(Value::as_object_mut)
                }
                ("environment", Value::Object(vars)) => Some(vars),
                _ => None,
            };
            for (name, value) in vars.into_iter().flatten() {
                match self.vars.get(name).filter(|_| value.is_null()) {
                    Some(own) => *value = weigh(own).map(|()| own.as_str().into())?,
                    None if key == "build" && program == Standalone => *value = word(value).into(),
                    None if program == Plugin => form::as_text(value, Plugin),
                    None => {}
                }
            }
        }
        Ok(())
    }

    /// Sorts the services as `docker-compose` does: from the last one on, each goes before all
    /// that need it.
    fn order(&mut self, program: Program) -> Result<(), Complaint> {
        if program == Plugin {
            self.services.sort_by(|a, b| a.name.cmp(&b.name));
        }
        let mut walk = Walk {
            program,
            release: self.release,
            needed_by: BTreeMap::new(),
            trail: Vec::new(),
            left: BTreeMap::new(),
        };
        for service in &self.services {
            for name in service.needs.keys() {
                walk.needed_by.entry(name).or_default().push(&service.name);
            }
        }
        for service in self.services.iter().rev() {
            walk.visit(&service.name)?;
        }
        let left = walk.left;
        self.services.sort_by_cached_key(|service| Reverse(left.get(&service.name).copied()));
        Ok(())
    }
}

/// A walk from services to those that need them.
struct Walk<'a> {
    program: Program,
    release: Release,
    needed_by: BTreeMap<&'a str, Vec<&'a str>>,
    /// The services that led here.
    trail: Vec<&'a str>,
    /// The services that the walk has left, each with how many it had left before.
    left: BTreeMap<String, usize>,
}

impl<'a> Walk<'a> {
    fn visit(&mut self, name: &'a str) -> Result<(), Complaint> {
        if self.left.contains_key(name) {
            return Ok(());
        }
        let trail = &self.trail;
        if trail.contains(&name) {
            return Err(match trail.last() {
                _ if self.release >= V29 => {
                    // The walk goes against the dependencies, and Compose begins at the first name.
                    let mut cycle: Vec<&str> =
                        trail.iter().copied().skip_while(|it| *it != name).collect();
                    cycle.reverse();
                    let first =
                        cycle.iter().enumerate().min_by_key(|(_, it)| **it).map_or(0, |(at, _)| at);
                    cycle.rotate_left(first);
                    cycle.extend(cycle.first().copied());
                    format!("dependency cycle detected: {}", cycle.join(" -> ")).into()
                }
                _ if self.program == Plugin => {
                    format!("cycle found: {} -> {name}", trail.join(" -> ")).into()
                }
                Some(last) if *last == name => {
                    format!("A service can not depend on itself: {name}").into()
                }
                _ => format!("Circular dependency between {}", trail.join(" and ")).into(),
            });
        }
        self.trail.push(name);
        for other in self.needed_by.remove(name).unwrap_or_default() {
            self.visit(other)?;
        }
        self.trail.pop();
        self.left.insert(name.to_owned(), self.left.len());
        Ok(())
    }
}
