//! A project's networks and volumes: made before its containers, removed after them.
//!
//! `docker-compose` says a line and does each at once. The plugin adds a job to its work.
//!
//! **Left out:** of a network or a volume that exists, only the driver is compared with the file.

use super::work::{Job, Work};
use super::{Run, of_project};
use crate::keys;
use crate::script::{Cx, Flow, confused, error_text, fail};
use api::{Annotations, IpamConfig, Labels, NetworkSpec, Request, Response};
use compose::Dict;
use compose::project::Program::{Plugin, Standalone};
use compose::project::model::Service;
use compose::value::{entries, flag, maps, sub, text, word};

fn texts(object: &Dict, key: &str) -> Labels {
    sub(object, key)
        .into_iter()
        .flatten()
        .map(|(name, value)| (name.clone(), word(value)))
        .collect()
}

/// A network or a volume of the project.
struct Resource {
    /// `Network` or `Volume`.
    kind: &'static str,
    /// Its name in the file, and at the daemon.
    key: String,
    name: String,
    object: Dict,
}

impl Resource {
    fn is_network(&self) -> bool {
        self.kind == "Network"
    }
}

impl Run<'_> {
    /// Whether an entry of a section such as `volumes` matters to a command for these services.
    pub(super) fn counts(&self, section: &str, key: &str, of: &[&Service]) -> bool {
        self.all_resources || of.iter().any(|service| service.uses(section, key))
    }

    /// The networks and volumes of the project. For 5.5 those that these services use.
    fn resources(&self, with_volumes: bool, of: &[&Service]) -> Vec<Resource> {
        let project = self.project;
        let one = |kind: &'static str, section: &str, key: &str| Resource {
            kind,
            key: key.to_owned(),
            name: project.scoped(section, key),
            object: project.object(section, key).cloned().unwrap_or_default(),
        };
        let networks = project.networks();
        let networks = networks.keys().map(|key| one("Network", "networks", key));
        let volumes = entries(&project.top, "volumes").filter(|_| with_volumes);
        let all = networks.chain(volumes.map(|(key, _)| one("Volume", "volumes", key)));
        let section = |it: &Resource| if it.is_network() { "networks" } else { "volumes" };
        all.filter(|it| self.counts(section(it), &it.key, of)).collect()
    }

    /// Makes those that are missing. Gives the plugin's jobs.
    pub(super) fn provide(&self, cx: &mut Cx<'_>, of: &[&Service]) -> Flow<Vec<Job>> {
        let resources = self.resources(true, of);
        let inspect = |resource: &Resource| match (resource.is_network(), resource.name.clone()) {
            (true, network) => {
                Request::NetworkInspect { network, scope: String::new(), verbose: false }
            }
            (false, volume) => Request::VolumeInspect { volume },
        };
        let answers = cx.ask_all(resources.iter().map(inspect).collect())?;
        let mut jobs = Vec::new();
        for (resource, answer) in resources.iter().zip(answers) {
            let Resource { kind, name, object, .. } = resource;
            let (driver, small) = (text(object, "driver"), kind.to_lowercase());
            let external = flag(object, "external");
            if resource.is_network() && !external {
                cx.no_effect(|| keys::without_effect(keys::NETWORK, object));
            }
            match answer {
                Ok(Response::Network(network))
                    if self.voice.is(Standalone)
                        && !external
                        && !driver.is_empty()
                        && driver != network.driver =>
                {
                    return fail(format!(
                        "Network \"{name}\" needs to be recreated - driver has changed"
                    ));
                }
                Ok(_) => continue,
                Err(error) if !error.is_not_found() => return fail(error_text(&error)),
                // a worker learns of an overlay network when a container joins it
                Err(_) if external && driver == "overlay" => continue,
                Err(_) if external => {
                    let missing = "declared as external, but could not be found";
                    return fail(match (self.voice.program, resource.is_network()) {
                        (Standalone, network) => format!(
                            "{kind} {name} {missing}. Please create the {small} manually using \
                             `docker {small} create {}{name}` and try again.",
                            if network { "" } else { "--name=" }
                        ),
                        (Plugin, true) => format!("network {name} {missing}"),
                        (Plugin, false) => format!("external volume \"{name}\" not found"),
                    });
                }
                Err(_) => {}
            }
            let request = self.creation_of(resource);
            if self.voice.is(Plugin) {
                let plain = resource.is_network() || self.voice.is_5();
                let name = if plain { name.clone() } else { format!("\"{name}\"") };
                jobs.push(self.job(super::plan::CREATE, &format!("{kind} "), &name, vec![request]));
                continue;
            }
            let with = match (resource.is_network(), driver) {
                (true, "") => "the default driver".to_owned(),
                (true, driver) => format!("driver \"{driver}\""),
                (false, "") => "default driver".to_owned(),
                (false, driver) => format!("{driver} driver"),
            };
            cx.err_line(format!("Creating {small} \"{name}\" with {with}"));
            match cx.try_ask(request)? {
                Ok(_) => {}
                Err(error) if error.is_not_found() && !resource.is_network() => {
                    return fail(format!(
                        "Volume {} specifies nonexistent driver {driver}",
                        resource.key
                    ));
                }
                Err(error) => return fail(error_text(&error)),
            }
        }
        Ok(jobs)
    }

    fn creation_of(&self, resource: &Resource) -> Request {
        let Resource { kind, key, name, object } = resource;
        let mut labels = texts(object, "labels");
        labels.extend(self.labels(&[(&kind.to_lowercase(), key)]));
        if self.voice.is_5() {
            let hash = super::container::digest(&format!(
                "{name}{}",
                serde_json::Value::from(object.clone())
            ));
            labels.extend(self.labels(&[("config-hash", &hash)]));
        }
        let (name, options) = (name.clone(), texts(object, "driver_opts"));
        let or =
            |given: &str, usual: &str| (if given.is_empty() { usual } else { given }).to_owned();
        let driver = text(object, "driver");
        if !resource.is_network() {
            return Request::VolumeCreate { name, driver: or(driver, "local"), options, labels };
        }
        let ipam = sub(object, "ipam").cloned().unwrap_or_default();
        let pool = |pool: &Dict| {
            let [subnet, range, gateway] =
                ["subnet", "ip_range", "gateway"].map(|key| text(pool, key).to_owned());
            IpamConfig { subnet, range, gateway }
        };
        let spec = NetworkSpec {
            annotations: Annotations { name, labels },
            driver: or(driver, "bridge"),
            driver_options: options,
            ipv6: flag(object, "enable_ipv6"),
            internal: flag(object, "internal"),
            attachable: self.voice.is(Standalone) || flag(object, "attachable"),
            ingress: false,
            ipam_driver: or(text(&ipam, "driver"), "default"),
            ipam: maps(&ipam, "config").map(pool).collect(),
        };
        Request::NetworkCreate { spec, scope: String::new(), check_duplicate: true }
    }

    /// Removes the networks, and with `--volumes` the volumes, as `docker-compose` does.
    pub(super) fn take_down(&self, cx: &mut Cx<'_>) -> Flow {
        for Resource { kind, name, object, .. } in self.resources(self.flags.bool("volumes"), &[]) {
            if flag(&object, "external") {
                cx.err_line(format!("{kind} {name} is external, skipping"));
                continue;
            }
            cx.err_line(format!("Removing {} {name}", kind.to_lowercase()));
            match cx.try_ask(removal(kind, &name))? {
                Ok(_) => {}
                Err(error) if error.is_not_found() => {
                    self.voice.warn(cx, &format!("{kind} {name} not found."));
                }
                Err(error) => return fail(error_text(&error)),
            }
        }
        Ok(())
    }

    /// Plans the removal of networks and volumes as the plugin does it: by labels, in a last stage.
    pub(super) fn plan_down(&self, cx: &mut Cx<'_>, work: &mut Work, mut jobs: Vec<Job>) -> Flow {
        let filters = of_project(&self.project.name);
        let lists = vec![
            Request::VolumeList { filters: filters.clone() },
            Request::NetworkList { filters },
        ];
        // 5.5 leaves alone what the file no longer names.
        let any = !self.voice.is_5() || self.project.files.is_empty();
        let named = self.resources(true, &self.chosen(&[], false)?);
        for answer in cx.ask_all(lists)? {
            let (kind, names): (_, Vec<String>) = match answer {
                Ok(Response::Volumes(_)) if !self.flags.bool("volumes") => continue,
                Ok(Response::Volumes(all)) => ("Volume", all.into_iter().map(|v| v.name).collect()),
                Ok(Response::Networks(all)) => {
                    ("Network", all.into_iter().map(|n| n.name).collect())
                }
                Ok(_) => return confused(),
                Err(error) => return fail(error_text(&error)),
            };
            let job = |name: &String| {
                self.job(super::life::REMOVE, &format!("{kind} "), name, vec![removal(kind, name)])
            };
            let known =
                |name: &&String| any || named.iter().any(|it| it.name == **name && it.kind == kind);
            jobs.extend(names.iter().filter(known).map(job));
        }
        if jobs.is_empty() && work.count() == 0 && any {
            let name = &self.project.name;
            let text = format!("Warning: No resource found to remove for project \"{name}\".");
            if self.voice.is_5() { cx.warning(&text) } else { cx.err_line(text) }
        }
        jobs.iter_mut().for_each(|job| job.soft = true);
        work.stage("", (0..work.count()).collect(), jobs);
        Ok(())
    }
}

fn removal(kind: &str, name: &str) -> Request {
    match kind {
        "Network" => Request::NetworkRemove { network: name.to_owned() },
        _ => Request::VolumeRemove { volume: name.to_owned(), force: false },
    }
}
