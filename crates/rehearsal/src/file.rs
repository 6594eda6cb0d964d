//! A stack file as the rehearsal knows it: what it declares, on which lines, and the text that the
//! lab deploys in its place when it cannot run the file as it is.

use crate::plan::{self, MOST_BYTES, Plan};
use compose::stack::{Host, Place, Project};
use compose::value::{flag, items, maps, sub, text, words};
use compose::{Dict, Vars};
use locale::say;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The folder of the stack file on the first manager.
pub(crate) const HOME: &str = "/root";

/// The most services of a file. Each costs two trials.
const MOST_SERVICES: usize = 60;

/// Folders of a machine that hold no data of a stack.
const SYSTEM: [&str; 11] = [
    "/var/run",
    "/run",
    "/proc",
    "/sys",
    "/dev",
    "/etc",
    "/var/lib/docker",
    "/var/log",
    "/tmp",
    "/usr",
    "/lib",
];

/// Why a service runs as a stand-in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    UnknownImage,
    /// It is a Traefik whose configuration is in a file that the lab lacks.
    NoConfiguration,
    /// It failed with these words, which may be the lab's fault.
    Doubt(String),
}

/// A label or a host name that a constraint asks of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Wish {
    pub(crate) key: String,
    pub(crate) value: String,
    /// The machine that the lab would give it to, by its place.
    pub(crate) machine: usize,
}

pub(crate) struct Stack {
    pub(crate) plan: Plan,
    /// The name under which it is deployed.
    pub(crate) name: String,
    /// The file before its variables are filled in.
    raw: Dict,
    pub(crate) project: Project,
    /// All variables, the made-up ones among them.
    pub(crate) variables: Vars,
    pub(crate) files: Vec<String>,
    pub(crate) stand_ins: BTreeMap<String, Reason>,
}

/// Notes the files that the loader reads.
struct Reader<'a> {
    given: &'a BTreeMap<String, String>,
    asked: Vec<String>,
}

/// A path as the stack file's folder sees it.
fn relative(path: &str) -> String {
    path.strip_prefix(HOME).and_then(|rest| rest.strip_prefix('/')).unwrap_or(path).to_owned()
}

impl Host for Reader<'_> {
    type Error = api::Complaint;

    fn read(&mut self, path: &str) -> Result<Result<Vec<u8>, String>, Self::Error> {
        self.asked.push(relative(path));
        Ok(Ok(self.given.get(&relative(path)).cloned().unwrap_or_default().into_bytes()))
    }

    fn warn(&mut self, _: String) {}

    fn forbidden(&self, list: &str) -> String {
        format!("Compose file contains unsupported options:\n\n{list}")
    }
}

/// Whether a path is one of a machine's own.
pub(crate) fn is_system(path: &str) -> bool {
    path == "/"
        || SYSTEM.iter().any(|it| {
            path.strip_prefix(it).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        })
}

/// Whether the last part of a path looks like the name of a file.
pub(crate) fn is_file_like(path: &str) -> bool {
    let end =
        path.rsplit('/').next().and_then(|name| name.trim_start_matches('.').rsplit_once('.'));
    end.is_some_and(|(_, end)| (2..=6).contains(&end.len())) || path.ends_with("file")
}

fn is_external(object: &Dict) -> bool {
    flag(object, "external") || sub(object, "external").is_some()
}

impl Stack {
    pub(crate) fn read(plan: Plan) -> Result<Self, String> {
        if plan.text.len() > MOST_BYTES {
            return Err(say!("rehearse.too-large", bytes = MOST_BYTES, services = MOST_SERVICES));
        }
        let worded = |why: api::Complaint| {
            let notes = Vec::from_iter(why.note.map(|note| *note));
            api::with_notes(&why.text, &notes, &locale::Tongue::reader().wording())
        };
        let raw = compose::stack::parse(plan.text.as_bytes(), plan.docker).map_err(worded)?;
        let mut variables: Vars = plan::variables(&plan.text).into_iter().collect();
        variables.extend(plan.variables.clone());
        let place = Place { dir: HOME, vars: &variables, interpolates: true, release: plan.docker };
        let mut reader = Reader { given: &plan.files, asked: Vec::new() };
        let project = compose::stack::load(std::slice::from_ref(&raw), &place, &mut reader)
            .map_err(worded)?;
        match project.services.len() {
            0 => return Err(say!("rehearse.no-services")),
            1..=MOST_SERVICES => {}
            _ => {
                return Err(say!(
                    "rehearse.too-large",
                    bytes = MOST_BYTES,
                    services = MOST_SERVICES
                ));
            }
        }
        let kept = [&project.secrets, &project.configs].into_iter().flat_map(|all| all.values());
        let kept = kept.filter_map(|it| it["file"].as_str()).filter(|path| !path.is_empty());
        let mut files = reader.asked;
        files.extend(kept.map(|path| relative(&compose::absolute(HOME, path))));
        files.sort();
        files.dedup();
        let name = name_of(&plan.text, &project);
        Ok(Self { plan, name, raw, project, variables, files, stand_ins: BTreeMap::new() })
    }

    pub(crate) fn services(&self) -> impl Iterator<Item = (&String, &Dict)> {
        self.project.services.iter().filter_map(|(name, it)| Some((name, it.as_object()?)))
    }

    /// A service's name in the swarm.
    pub(crate) fn whole(&self, service: &str) -> String {
        format!("{}_{service}", self.name)
    }

    /// What must exist before, as Docker's noun and name.
    pub(crate) fn external(&self) -> Vec<(&'static str, String)> {
        let Project { networks, secrets, configs, .. } = &self.project;
        let kinds = [("network", networks), ("secret", secrets), ("config", configs)];
        let all = kinds.into_iter().flat_map(|(noun, all)| all.iter().map(move |it| (noun, it)));
        let external = all.filter(|(_, (_, it))| it.as_object().is_some_and(is_external));
        let named =
            external.map(|(noun, (key, it))| (noun, it["name"].as_str().unwrap_or(key).to_owned()));
        let mut named: Vec<_> = named.filter(|it| !matches!(&*it.1, "host" | "bridge")).collect();
        named.sort();
        named.dedup();
        named
    }

    /// Whether a service shares a network with other stacks.
    pub(crate) fn looks_outside(&self, service: &Dict) -> bool {
        let mut own = sub(service, "networks")
            .into_iter()
            .flat_map(Dict::keys)
            .map(String::as_str)
            .chain(["default"]);
        own.any(|name| sub(&self.project.networks, name).is_some_and(is_external))
    }

    /// The labels and host names that the constraints ask for and the lab's nodes lack. Each
    /// service gets one machine for all of its wishes, and different wishes get different machines.
    pub(crate) fn wishes(&self) -> Vec<Wish> {
        let (managers, machines) = (self.plan.shape.0 as usize, self.plan.shape.1 as usize);
        let names = self.machine_names();
        let mut all: Vec<Wish> = Vec::new();
        for (_, service) in self.services() {
            let own = constraints(service);
            let role =
                |name: &str| own.iter().any(|(key, value)| key == "node.role" && value == name);
            let first = if role("worker") { managers.min(machines - 1) } else { 0 };
            let count = if role("manager") { managers } else { machines - first };
            let is_lacking = |(key, value): &&(String, String)| {
                key.starts_with("node.labels.") || key == "node.hostname" && !names.contains(value)
            };
            let wished: Vec<_> = own.iter().filter(is_lacking).collect();
            let given = |(key, value): &(String, String)| {
                all.iter().find(|it| (&it.key, &it.value) == (key, value)).map(|it| it.machine)
            };
            let fits = |machine: &usize| (first..first + count).contains(machine);
            let machine = wished
                .iter()
                .find_map(|it| given(it))
                .filter(fits)
                .unwrap_or(first + all.len() % count.max(1));
            let new: Vec<_> =
                wished.into_iter().filter(|it| given(it) != Some(machine)).cloned().collect();
            all.extend(new.into_iter().map(|(key, value)| Wish { key, value, machine }));
        }
        all
    }

    pub(crate) fn machine_names(&self) -> Vec<String> {
        lab::machine_names(self.plan.shape.0, self.plan.shape.1)
    }

    /// The folders and files of a machine that a service mounts, but those of the system.
    pub(crate) fn binds(service: &Dict) -> impl Iterator<Item = &str> {
        let binds = maps(service, "volumes").filter(|it| text(it, "type") == "bind");
        binds.map(|it| text(it, "source"))
    }

    /// The volumes that a driver or its options put outside of a node's own disk.
    pub(crate) fn shared_volumes(&self) -> Vec<&String> {
        let is_far = |volume: &Dict| {
            let kind = sub(volume, "driver_opts").map_or("", |options| text(options, "type"));
            !matches!(text(volume, "driver"), "" | "local")
                || !matches!(kind, "" | "none" | "bind" | "tmpfs")
        };
        let all = self.project.volumes.iter();
        all.filter(|(_, it)| it.as_object().is_some_and(is_far)).map(|(name, _)| name).collect()
    }

    /// The folders of a machine that volumes with `o: bind` stand for.
    pub(crate) fn devices(&self) -> impl Iterator<Item = &str> {
        let devices =
            self.project.volumes.values().filter_map(|it| it["driver_opts"]["device"].as_str());
        devices.filter(|path| path.starts_with('/'))
    }

    /// Whether the person has given all configs of a service.
    fn has_configs(&self, service: &Dict) -> bool {
        maps(service, "configs").all(|used| {
            let file =
                self.project.configs.get(text(used, "source")).and_then(|it| it["file"].as_str());
            file.is_some_and(|path| {
                self.plan.files.contains_key(&relative(&compose::absolute(HOME, path)))
            })
        })
    }

    /// Whether a service mounts a file of settings that the lab does not have.
    pub(crate) fn lacks_configuration(&self, name: &str) -> bool {
        let Some(service) = sub(&self.project.services, name) else { return false };
        let is_settings = |mount: &Dict| {
            let target = text(mount, "target").trim_end_matches('/');
            target == "/etc/traefik"
                || [".yml", ".yaml", ".toml"].iter().any(|end| target.ends_with(end))
        };
        let reads_files = words(service, "command").iter().any(|it| it.contains("providers.file"));
        !self.has_configs(service)
            || maps(service, "volumes").any(is_settings)
            || reads_files && Self::binds(service).any(|it| !is_system(it))
    }

    /// Whether something that a service reads was made up by the lab.
    pub(crate) fn is_guessed(&self, name: &str, service: &Dict) -> bool {
        let raw = self.raw["services"][name].to_string();
        let is_made_up = |variable: &&String| !self.plan.variables.contains_key(*variable);
        let lacks_files = self.files.iter().any(|file| !self.plan.files.contains_key(file));
        self.variables.keys().filter(is_made_up).any(|variable| raw.contains(variable.as_str()))
            || lacks_files && raw.contains("env_file")
            || !self.has_configs(service)
            || items(service, "secrets").count() > 0
                && (lacks_files || self.external().iter().any(|it| it.0 == "secret"))
            || Self::binds(service)
                .any(|path| !is_system(path) || path.starts_with("/etc/") && !path.contains("time"))
    }

    /// The line of the deepest of these keys below a service that the file has. It counts from 1.
    pub(crate) fn line(&self, service: &str, keys: &[&str]) -> u32 {
        let mut wanted = ["services", service].into_iter().chain(keys.iter().copied()).peekable();
        let (mut found, mut outer, mut own) = (1, None, None);
        for (number, line) in (1..).zip(self.plan.text.lines()) {
            let bare = line.trim_start();
            let indent = Some(line.len() - bare.len());
            if bare.is_empty() || bare.starts_with('#') || bare.starts_with("---") {
                continue;
            } else if indent <= outer || wanted.peek().is_none() {
                break;
            }
            let key = bare.split(':').next().unwrap_or_default().trim_matches(['"', '\'', ' ']);
            if *own.get_or_insert(indent) == indent && wanted.next_if_eq(&key).is_some() {
                (found, outer, own) = (number, indent, None);
            }
        }
        found
    }

    /// The text that the lab deploys, if it is not the person's own.
    pub(crate) fn edited(&self, lab_has_proxy: bool) -> Option<String> {
        let mut file = Value::Object(self.raw.clone());
        for name in self.shared_volumes() {
            file["volumes"][name] = json!({});
        }
        let (names, wishes) = (self.machine_names(), self.wishes());
        for (name, service) in self.services() {
            let own = &mut file["services"][name];
            if self.stand_ins.contains_key(name) {
                make_stand_in(own);
            }
            if lab_has_proxy {
                drop_middlewares(own);
            }
            let rules =
                own.pointer_mut("/deploy/placement/constraints").and_then(Value::as_array_mut);
            for (rule, written) in rules.into_iter().flatten().zip(placement_rules(service)) {
                let is_it = |wish: &&Wish| {
                    wish.key == "node.hostname"
                        && equality(&written) == Some((wish.key.clone(), wish.value.clone()))
                };
                if let Some(wish) = wishes.iter().find(is_it).filter(|_| self.plan.fits_nodes) {
                    *rule = format!("node.hostname == {}", names[wish.machine]).into();
                }
            }
            // The lab has no server that takes logs.
            if !matches!(
                sub(service, "logging").map_or("", |it| text(it, "driver")),
                "" | "json-file" | "local"
            ) {
                own["logging"] = json!({});
            }
        }
        (file.as_object() != Some(&self.raw))
            .then(|| yaml::write::sorted(&file, yaml::Dialect::Plugin))
    }
}

fn placement_rules(service: &Dict) -> Vec<String> {
    let placement = sub(service, "deploy").and_then(|deploy| sub(deploy, "placement"));
    placement.map(|it| words(it, "constraints")).unwrap_or_default()
}

fn equality(rule: &str) -> Option<(String, String)> {
    rule.split_once("==").map(|(key, value)| (key.trim().to_owned(), value.trim().to_owned()))
}

/// A service's constraints of the form `key == value`.
fn constraints(service: &Dict) -> Vec<(String, String)> {
    placement_rules(service).iter().filter_map(|rule| equality(rule)).collect()
}

/// Lets a service run the lab's stand-in. Its health check keeps its times, and passes.
fn make_stand_in(service: &mut Value) {
    service["image"] = lab::registry::STAND_IN.into();
    if let Some(test) = service.pointer_mut("/healthcheck/test") {
        *test = "true".into();
    }
    if let Some(fields) = service.as_object_mut() {
        fields.retain(|key, _| {
            !matches!(key.as_str(), "command" | "entrypoint" | "user" | "working_dir")
        });
    }
}

/// Takes from a service's routers what only the person's own proxy has.
fn drop_middlewares(service: &mut Value) {
    let is_kept = |label: &str| {
        let key = label.split('=').next().unwrap_or_default().trim().to_lowercase();
        !key.starts_with("traefik.http.routers.") || !key.ends_with(".middlewares")
    };
    match service.pointer_mut("/deploy/labels") {
        Some(Value::Array(labels)) => labels.retain(|it| it.as_str().is_none_or(is_kept)),
        Some(Value::Object(labels)) => labels.retain(|key, _| is_kept(key)),
        _ => {}
    }
}

/// The name that the file expects: the one before its own services and networks, as in `loja_db`.
fn name_of(text: &str, project: &Project) -> String {
    let keys = || {
        project
            .services
            .keys()
            .chain(project.networks.keys())
            .map(String::as_str)
            .chain(["default"])
    };
    let is_declared = |word: &str| {
        let all = [
            &project.services,
            &project.networks,
            &project.volumes,
            &project.secrets,
            &project.configs,
        ];
        all.into_iter().any(|all| all.iter().any(|(key, it)| key == word || it["name"] == word))
    };
    let lines = text.lines().filter(|line| {
        line.to_lowercase().contains("host") || line.contains("://") || line.contains(".network")
    });
    let values = lines.filter_map(|line| line.split_once(['=', ':'])).map(|(_, value)| value);
    let words = values.flat_map(|value| {
        value.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '-'))
    });
    let mut before = words
        .filter(|word| !is_declared(word))
        .filter_map(|word| keys().find_map(|key| word.strip_suffix(key)?.strip_suffix('_')));
    before
        .find(|name| name.starts_with(|c: char| c.is_ascii_lowercase()))
        .unwrap_or("ensaio")
        .to_owned()
}

/// The labels of a service that Traefik reads in a swarm.
pub(crate) fn deploy_labels(service: &Dict) -> api::Labels {
    sub(service, "deploy")
        .map(|deploy| compose::value::labels(deploy, "labels"))
        .unwrap_or_default()
}
