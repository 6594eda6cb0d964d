//! Compose files, versions 3.0 to 3.9, as `docker stack deploy` reads them.
//!
//! Compose itself (`crate::project`) reads its files with the same YAML, schema and walks.
//!
//! | module | what it does | docker/cli |
//! |---|---|---|
//! | `scan`, `yaml` | text to values | gopkg.in/yaml.v2 |
//! | `pyyaml` | the same mistakes in the words of `docker-compose` | – |
//! | `template` | `${VARIABLES}` | `cli/compose/{interpolation,template}` |
//! | [`schema`], `validate` | what a file may hold, errors for the rest | `cli/compose/schema` |
//! | `loader`, `short` | the short ways to write things made long | `cli/compose/loader` |
//! | `merge` | several files as one | `cli/compose/loader/merge.go` |
//! | `convert` | the stack as the engine wants it | `cli/compose/convert` |
//! | `keys` | keys that have no effect here | – |
//!
//! A file stays a plain value all the way; each module changes it in place. Where Docker goes
//! through its maps in an order of chance, here it is the file's; [`crate::Env::order`] can say
//! another one.
//!
//! **Left out:** credential specs (Windows only), nesting deeper than 200, files of more than
//! 100,000 lines or 4 MB.

pub(crate) mod convert;
pub(crate) mod keys;
mod loader;
mod merge;
mod pyyaml;
mod scan;
pub mod schema;
pub(crate) mod short;
pub(crate) mod template;
pub(crate) mod validate;
pub(crate) mod yaml;

pub(crate) use loader::absolute;
pub(crate) use merge::is_empty;

use crate::script::{Flow, fail};
use serde_json::{Map, Number, Value};
use std::collections::{BTreeMap, BTreeSet};

/// A mapping of the file.
pub(crate) type Dict = Map<String, Value>;

/// The client's environment variables.
pub(crate) type Vars = BTreeMap<String, String>;

/// The surroundings that the reader of a file needs.
pub(crate) trait Host {
    /// The contents of a file of the machine, or the system's words.
    fn read(&mut self, path: &str) -> Flow<Result<Vec<u8>, String>>;
    /// A warning of the loader.
    fn warn(&mut self, text: String);
}

/// The files of a stack, laid together.
#[derive(Clone, Debug, Default)]
pub(crate) struct Project {
    pub(crate) services: Dict,
    pub(crate) networks: Dict,
    pub(crate) volumes: Dict,
    pub(crate) secrets: Dict,
    pub(crate) configs: Dict,
}

/// Where a stack's files are, and the variables they may name.
pub(crate) struct Place<'a> {
    pub(crate) dir: &'a str,
    pub(crate) vars: &'a Vars,
}

/// The most bytes of a file, and of what aliases and variables add to it.
pub(crate) const MOST_BYTES: usize = 4_000_000;

/// The lab's words for more of something than it takes; `what` is Portuguese.
pub(crate) fn too_many(most: usize, what: &str) -> String {
    api::not_modelled(&format!("mais de {most} {what}"))
}

/// Refuses a file that is too long to be read.
pub(crate) fn short_enough(bytes: &[u8]) -> Result<(), String> {
    const MOST_LINES: usize = 100_000;
    if bytes.len() > MOST_BYTES {
        return Err(too_many(MOST_BYTES, "bytes num arquivo do Compose"));
    }
    if bytes.split_inclusive(|byte| *byte == b'\n').count() > MOST_LINES {
        return Err(too_many(MOST_LINES, "linhas num arquivo do Compose"));
    }
    Ok(())
}

/// One file's text as a mapping.
pub(crate) fn parse(bytes: &[u8]) -> Flow<Dict> {
    yaml::parse(bytes).or_else(fail)
}

/// Loads parsed files; later ones are laid over earlier ones.
pub(crate) fn load(files: &[Dict], place: &Place<'_>, host: &mut dyn Host) -> Flow<Project> {
    let mut project: Option<Project> = None;
    let version = files.first().map(validate::version).unwrap_or_default();
    for file in files {
        let own = validate::version(file);
        if own != version {
            return fail(format!(
                "version mismatched between two composefiles : {version} and {own}"
            ));
        }
        let forbidden = used(file, FORBIDDEN);
        if !forbidden.is_empty() {
            let list = forbidden.join("\n\n");
            return fail(format!("Compose file contains unsupported options:\n\n{list}\n"));
        }
        let mut file = file.clone();
        template::interpolate(&mut file, place.vars).or_else(fail)?;
        validate::validate(&file, &version).or_else(fail)?;
        let next = loader::sections(file, &version, place, host)?;
        match &mut project {
            None => project = Some(next),
            Some(project) => merge::merge(project, next),
        }
    }
    Ok(project.unwrap_or_default())
}

/// The warning about options without effect, before a stack is deployed.
pub(crate) fn ignored(files: &[Dict]) -> String {
    let unsupported: BTreeSet<&str> = services(files)
        .flat_map(|service| UNSUPPORTED.iter().filter(|name| service.contains_key(**name)))
        .copied()
        .collect();
    let mut text = String::new();
    if !unsupported.is_empty() {
        let list: Vec<&str> = unsupported.into_iter().collect();
        text.push_str(&format!("Ignoring unsupported options: {}\n\n", list.join(", ")));
    }
    let mut deprecated: Vec<String> =
        files.iter().flat_map(|file| used(file, DEPRECATED)).collect();
    deprecated.sort();
    deprecated.dedup();
    if !deprecated.is_empty() {
        let list = deprecated.join("\n\n");
        text.push_str(&format!("Ignoring deprecated options:\n\n{list}\n\n"));
    }
    text
}

fn services(files: &[Dict]) -> impl Iterator<Item = &Dict> {
    files
        .iter()
        .filter_map(|file| file.get("services")?.as_object())
        .flat_map(|services| services.values().filter_map(Value::as_object))
}

/// Lines for the options of a list that some service has.
fn used(file: &Dict, list: &[(&str, &str)]) -> Vec<String> {
    list.iter()
        .filter(|(name, _)| {
            services(std::slice::from_ref(file)).any(|service| service.contains_key(*name))
        })
        .map(|(name, why)| format!("{name}: {why}"))
        .collect()
}

static UNSUPPORTED: &[&str] = &[
    "build",
    "cgroup_parent",
    "cgroupns_mode",
    "devices",
    "domainname",
    "external_links",
    "ipc",
    "links",
    "mac_address",
    "network_mode",
    "pid",
    "privileged",
    "restart",
    "security_opt",
    "shm_size",
    "userns_mode",
];

static DEPRECATED: &[(&str, &str)] = &[
    ("container_name", "Setting the container name is not supported."),
    (
        "expose",
        "Exposing ports is unnecessary - services on the same network can access each other's \
         containers on any port.",
    ),
];

const RESOURCES: &str = "Set resource limits using deploy.resources";

static FORBIDDEN: &[(&str, &str)] = &[
    ("cpu_quota", RESOURCES),
    ("cpu_shares", RESOURCES),
    ("cpuset", RESOURCES),
    ("extends", "Support for `extends` is not implemented yet."),
    ("mem_limit", RESOURCES),
    ("memswap_limit", RESOURCES),
    (
        "volume_driver",
        "Instead of setting the volume driver on the service, define a volume using the \
         top-level `volumes` option and specify the driver there.",
    ),
    (
        "volumes_from",
        "To share a volume between services, define it using the top-level `volumes` option and \
         reference it from each service that shares it using the service-level `volumes` option.",
    ),
];

/// A value as Go prints it.
pub(crate) fn go_text(value: &Value) -> String {
    match value {
        Value::Null => "<nil>".to_owned(),
        Value::Bool(value) => value.to_string(),
        Value::Number(number) => go_number(number),
        Value::String(text) => text.clone(),
        Value::Array(list) => {
            let items: Vec<String> = list.iter().map(go_text).collect();
            format!("[{}]", items.join(" "))
        }
        Value::Object(map) => {
            let mut items: Vec<String> =
                map.iter().map(|(key, value)| format!("{key}:{}", go_text(value))).collect();
            items.sort();
            format!("map[{}]", items.join(" "))
        }
    }
}

/// A number as Go prints it: floats without needless zeros, large and tiny ones with an exponent.
fn go_number(number: &Number) -> String {
    let Some(float) = number.as_f64().filter(|_| number.is_f64()) else {
        return number.to_string();
    };
    let short = format!("{float:e}");
    let Some((digits, exponent)) = short.split_once('e') else { return short };
    match exponent.parse::<i32>() {
        Ok(-4..=5) => float.to_string(),
        Ok(exponent) => {
            let sign = if exponent < 0 { '-' } else { '+' };
            format!("{digits}e{sign}{:02}", exponent.unsigned_abs())
        }
        Err(_) => short,
    }
}

/// Go's `strconv.ParseFloat`, but for infinities and its rarer ways to write numbers.
pub(crate) fn go_float(text: &str) -> Option<f64> {
    ::template::float(text).filter(|number| number.is_finite())
}

/// A file loaded and converted with nothing around it, for whoever tries many: how many services
/// it has, or what Docker says of it.
///
/// # Errors
///
/// The text that `docker stack deploy` ends with.
pub fn check(text: &[u8]) -> Result<usize, String> {
    struct Alone;
    impl Host for Alone {
        fn read(&mut self, _: &str) -> Flow<Result<Vec<u8>, String>> {
            Ok(Ok(Vec::new()))
        }
        fn warn(&mut self, _: String) {}
    }
    let run = || -> Flow<usize> {
        let files = [parse(text)?];
        let vars = Vars::from([("TAG".to_owned(), "latest".to_owned())]);
        let project = load(&files, &Place { dir: "/root", vars: &vars }, &mut Alone)?;
        drop(ignored(&files));
        for (name, service) in &project.services {
            if let Value::Object(service) = service {
                convert::service("stack", name, service, &project).or_else(fail)?;
            }
        }
        Ok(project.services.len())
    };
    run().map_err(|stop| match stop {
        crate::script::Stop::Fail { text, .. } => text,
        crate::script::Stop::Pending => String::new(),
    })
}
