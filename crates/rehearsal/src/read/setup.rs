//! A plan as the rehearsal knows it: its stacks, and each service with what its image's row says.

use crate::read::file::Stack;
use crate::read::plan::{MAX_BYTES, Plan};
use crate::read::stated::Stated;
use crate::read::{data, variables};
use crate::report::mask::Mask;
use api::Reference;
use compose::value::{labels, sub, text, words};
use compose::{Dict, Vars};
use lab::registry::ImageData;
use lab::{HealthCheck, ImageTraits, Lab};
use locale::say;
use serde_json::Value;
use support::Rc;

/// The folder in which a rehearsal puts the files that it deploys.
pub const HOME: &str = "/ensaio/";

/// The most services of a plan. Each costs up to eight trials.
const MAX_SERVICES: usize = 60;

/// The version of an image whose tag names none.
const NEWEST: &str = "9999";

/// Why a service runs as a stand-in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reason {
    UnknownImage,
    /// It is a Traefik whose configuration is in a file that the lab lacks.
    NoConfiguration,
    /// It failed, and what the lab `lacks` may be the cause. `said` is the end of its log.
    Doubt {
        lacks: String,
        said: String,
        /// The paths among those gaps, which the person can supply.
        missing: Vec<String>,
    },
}

/// A service as the files declare it.
pub(crate) struct Declared {
    /// Its name in the report: `key` in the main stack, and `full_name` in any other.
    pub(crate) name: String,
    /// Its name in the file.
    pub(crate) key: String,
    /// Its name in the swarm.
    pub(crate) full_name: String,
    pub(crate) stack: Rc<Stack>,
    /// What all files say of it, in the long forms.
    pub(crate) body: Dict,
    pub(crate) check: HealthCheck,
    pub(crate) stated: Stated,
    pub(crate) reference: Option<Reference>,
    /// A made-up variable is part of its image's name, so the real version may be another.
    pub(crate) is_version_open: bool,
    pub(crate) image: Option<Rc<ImageData>>,
    pub(crate) traits: ImageTraits,
    /// Its image is unknown, and `traits` come from the data directories that it mounts.
    pub(crate) is_known_by_mounts: bool,
    pub(crate) stand_in: Option<Reason>,
}

pub(crate) struct Setup {
    pub(crate) plan: Plan,
    pub(crate) stacks: Vec<Rc<Stack>>,
    pub(crate) services: Vec<Declared>,
    /// All variables, the made-up ones among them.
    pub(crate) variables: Vars,
    /// The machines, managers first.
    pub(crate) machines: Vec<String>,
    pub(crate) mask: Mask,
}

impl Setup {
    pub(crate) fn read(plan: Plan) -> Result<Self, String> {
        let mask = Mask::of_variables(&plan.variables);
        let mut setup = Self::load(plan).map_err(|refusal| mask.quoted(&refusal))?;
        // The passwords of an exercise are the lesson's own.
        if !setup.plan.is_exercise {
            setup.mask = Mask::of(&setup);
        }
        Ok(setup)
    }

    fn load(plan: Plan) -> Result<Self, String> {
        let too_large = || say!("rehearse.too-large", bytes = MAX_BYTES, services = MAX_SERVICES);
        if plan.sources().any(|source| source.text.len() > MAX_BYTES) {
            return Err(too_large());
        }
        let mut variables: Vars = plan.file_variables().open.into_iter().collect();
        variables.extend(plan.variables.clone());
        let mut stacks = Vec::<Rc<Stack>>::new();
        let mut services = Vec::new();
        for (number, given) in (1..).zip(&plan.stacks) {
            // The folder lies deep enough for paths such as `../../configs`.
            let folder = format!("{HOME}{number}/projeto/stack");
            let stack = Stack::read(given, &folder, &variables, plan.docker);
            let stack = Rc::new(stack.map_err(|why| with_invented(why, &plan, &variables))?);
            if stack.project.services.is_empty() {
                return Err(say!("rehearse.no-services"));
            } else if stacks.iter().any(|other| other.name == stack.name) {
                return Err(say!("rehearse.stack-twice", name = stack.name));
            }
            for (key, body) in stack.services() {
                let full_name = format!("{}_{key}", stack.name);
                let name = if number == plan.stacks.len() { key } else { &full_name }.clone();
                let stated = match plan.is_exercise {
                    true => Stated::default(),
                    false => Stated::read(&stack, key, &name)?,
                };
                services.push(Declared {
                    name,
                    key: key.clone(),
                    full_name,
                    stack: stack.clone(),
                    body: body.clone(),
                    check: health_check(body),
                    stated,
                    reference: Reference::parse(text(body, "image")).ok(),
                    is_version_open: false,
                    image: None,
                    traits: ImageTraits::default(),
                    is_known_by_mounts: false,
                    stand_in: None,
                });
            }
            stacks.push(stack);
        }
        if services.len() > MAX_SERVICES {
            return Err(too_large());
        }
        let (managers, in_all) = plan.shape;
        let machines = match plan.nodes.as_slice() {
            [] => lab::machine_names(managers, in_all),
            nodes => nodes.iter().map(|node| node.name.clone()).collect(),
        };
        let mut setup = Self { plan, stacks, services, variables, machines, mask: Mask::default() };
        for at in 0..setup.services.len() {
            setup.services[at].is_version_open =
                !setup.made_up_at(&setup.services[at], "/image").is_empty();
        }
        Ok(setup)
    }

    pub(crate) fn managers(&self) -> &[String] {
        let (managers, _) = self.plan.shape;
        &self.machines[..managers as usize]
    }

    /// What must exist before and no earlier stack creates, as Docker's noun and name.
    pub(crate) fn external(&self) -> Vec<(&'static str, String)> {
        let mut made = vec![("network", "host".to_owned()), ("network", "bridge".to_owned())];
        let mut lacking = Vec::new();
        for (noun, name, is_external) in self.stacks.iter().flat_map(|stack| stack.objects()) {
            if is_external && !made.contains(&(noun, name.clone())) {
                lacking.push((noun, name.clone()));
            }
            made.push((noun, name));
        }
        lacking.sort();
        lacking
    }

    pub(crate) fn is_made_up(&self, variable: &str) -> bool {
        self.variables.contains_key(variable) && !self.plan.variables.contains_key(variable)
    }

    /// The made-up variables that a piece of a file names.
    pub(crate) fn made_up_in(&self, text: &str) -> Vec<String> {
        variables::open_in(text).filter(|name| self.is_made_up(name)).map(str::to_owned).collect()
    }

    /// Like [`Self::made_up_in`], for what stands at a JSON pointer below a service.
    pub(crate) fn made_up_at(&self, service: &Declared, pointer: &str) -> Vec<String> {
        service.written(pointer).flat_map(|value| self.made_up_in(&format!("{value:#}"))).collect()
    }
}

/// Docker's refusal, and the made-up variables whose values it names.
fn with_invented(refusal: String, plan: &Plan, variables: &Vars) -> String {
    let mut names = Vec::from_iter(variables.keys().map(String::as_str));
    names.retain(|name| {
        !plan.variables.contains_key(*name)
            && refusal.split([' ', '"']).any(|word| word == variables[*name])
    });
    if names.is_empty() {
        return refusal;
    }
    format!("{refusal}\n{}", say!("rehearse.refused-invented", list = names.join("`, `")))
}

fn health_check(service: &Dict) -> HealthCheck {
    let Some(check) = sub(service, "healthcheck") else { return HealthCheck::default() };
    HealthCheck::parse(&words(check, "test"))
}

impl Declared {
    /// Finds its image and that image's row. An image that the lab does not know gets a stand-in.
    pub(crate) fn look_up(&mut self, lab: &Lab) {
        let Some(reference) = &self.reference else { return };
        self.image = lab.image(reference);
        // The lab knows the tags of official images, so one that it lacks among those does not
        // exist. Nor does an image that is gone.
        let is_known = |image: &Reference| lab.has_image(image) || lab.gone_image(image).is_some();
        let knows_tags =
            self.is_official() && reference.digest.is_none() && is_known(&reference.name_only());
        self.stand_in = (!knows_tags && !is_known(reference)).then_some(Reason::UnknownImage);
        // Neither a digest nor a mirror changes what an image keeps.
        let official = reference
            .path
            .rsplit_once("library/")
            .and_then(|(_, name)| Reference::parse(name).ok());
        let plain = official.unwrap_or_else(|| reference.name_only());
        let reference = &Reference { tag: reference.tag.clone(), ..plain };
        self.image = self.image.take().or_else(|| lab.image(reference));

        let image = self.image.as_deref();
        let tag = reference.tag.as_deref().map(|tag| tag.trim_start_matches('v'));
        let version =
            image.and_then(|image| image.origin.as_ref()).map(|origin| origin.version.as_str());
        let version = version.or(tag.filter(|tag| tag.starts_with(|c: char| c.is_ascii_digit())));
        let usual = image
            .iter()
            .flat_map(|image| &image.config.env)
            .filter_map(|entry| entry.split_once('='));
        let usual = usual.map(|(name, value)| (name.to_owned(), value.to_owned()));
        let env: Vec<_> = labels(&self.body, "environment").into_iter().chain(usual).collect();
        // A script that starts the server has the server's options among its words.
        let line = [words(&self.body, "entrypoint"), words(&self.body, "command")].concat();
        let args: Vec<_> =
            line.iter().flat_map(|word| word.split([' ', '\n'])).map(String::from).collect();
        let row = |name: &str, version: &str| ImageTraits::of(name, version, &args, env.clone());
        self.traits = row(&reference.familiar_name(), version.unwrap_or(NEWEST));
        if self.image.is_none() && self.traits.kept.is_empty() {
            let known = data::known::traits(&self.body, |name| row(name, NEWEST));
            self.is_known_by_mounts = !known.kept.is_empty();
            self.traits.needs_hostname |= known.needs_hostname;
            self.traits.kept = known.kept;
        }
    }

    /// Whether its image declares a port, as that of a server does.
    pub(crate) fn exposes_port(&self) -> bool {
        self.image.as_ref().is_some_and(|image| !image.config.ports.is_empty())
    }

    pub(crate) fn is_official(&self) -> bool {
        self.reference.as_ref().is_some_and(|image| image.path.starts_with("library/"))
    }

    /// Whether the lab has a model of its program, and not only a page that stands for it.
    pub(crate) fn has_model(&self) -> bool {
        self.image
            .as_ref()
            .is_some_and(|image| image.origin.as_ref().is_none_or(|origin| !origin.is_stand_in))
    }

    /// Whether that model runs in this rehearsal.
    pub(crate) fn is_modelled(&self) -> bool {
        self.stand_in.is_none() && self.has_model()
    }

    /// What each file has at a JSON pointer below the service, before variables are filled in.
    pub(crate) fn written(&self, pointer: &str) -> impl Iterator<Item = &Value> {
        self.stack.raws.iter().filter_map(move |file| file["services"][&self.key].pointer(pointer))
    }

    /// What the files together say under `deploy`.
    pub(crate) fn deploy(&self) -> &Value {
        self.body.get("deploy").unwrap_or(&Value::Null)
    }

    pub(crate) fn shared_network(&self, other: &Self) -> Option<String> {
        let others = other.networks();
        let mut own = self.networks().into_iter().map(|(name, _)| name);
        own.find(|name| others.iter().any(|(other, _)| other == name))
    }

    /// Its networks by their names in the swarm, each with whether it is external.
    pub(crate) fn networks(&self) -> Vec<(String, bool)> {
        let own = sub(&self.body, "networks").filter(|networks| !networks.is_empty());
        let keys =
            own.map_or(vec!["default"], |networks| networks.keys().map(String::as_str).collect());
        let network = |key| {
            let object = self.stack.project.networks.get(key).unwrap_or(&Value::Null);
            let is_external = object.as_object().is_some_and(crate::read::file::is_external);
            (self.stack.object_name(key, object), is_external)
        };
        keys.into_iter().map(network).collect()
    }
}
