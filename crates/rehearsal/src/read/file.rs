//! One stack's files as Docker reads them, and the lines on which things stand.

use crate::read::pasted;
use crate::read::plan::Deployment;
use crate::report::Location;
use api::Release;
use compose::stack::{Host, Project};
use compose::value::{flag, maps, sub, text};
use compose::{Dict, Vars};
use serde_json::Value;
use std::collections::BTreeMap;

pub(crate) struct Stack {
    pub(crate) given: Deployment,
    /// The name under which it is deployed.
    pub(crate) name: String,
    /// The folder of its files on the first manager.
    pub(crate) folder: String,
    /// Each file before its variables are filled in.
    pub(crate) raws: Vec<Value>,
    pub(crate) project: Project,
    /// The other files that `docker stack deploy` reads, as paths from the folder.
    pub(crate) files: Vec<String>,
}

/// Notes the files that the loader reads.
struct Reader<'a> {
    folder: &'a str,
    given: &'a BTreeMap<String, String>,
    asked: Vec<String>,
}

/// A path as a folder sees it. One that has only the root in common with the folder stays absolute.
pub(crate) fn relative(folder: &str, path: &str) -> String {
    let path = compose::absolute(folder, path);
    let from = lab::os::files::parts(folder);
    let to = lab::os::files::parts(&path);
    match from.iter().zip(&to).take_while(|(a, b)| a == b).count() {
        0 => path.clone(),
        common => "../".repeat(from.len() - common) + &to[common..].join("/"),
    }
}

/// Whether a file is the one at a path, or lies in that folder. Both are [relative].
pub(crate) fn is_at(file: &str, path: &str) -> bool {
    let rest = file.strip_prefix(path.trim_end_matches('/')).filter(|_| !path.is_empty());
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

impl Host for Reader<'_> {
    type Error = api::Complaint;

    fn read(&mut self, path: &str) -> Result<Result<Vec<u8>, String>, Self::Error> {
        let path = relative(self.folder, path);
        let text = self.given.get(&path).cloned().unwrap_or_default();
        self.asked.push(path);
        Ok(Ok(text.into_bytes()))
    }

    fn warn(&mut self, _: String) {}

    fn forbidden(&self, list: &str) -> String {
        format!("Compose file contains unsupported options:\n\n{list}")
    }
}

pub(crate) fn is_external(object: &Dict) -> bool {
    flag(object, "external") || sub(object, "external").is_some()
}

/// The paths of a machine that a service mounts, each with its place in the container.
pub(crate) fn binds(service: &Dict) -> impl Iterator<Item = (&str, &str)> {
    let binds = maps(service, "volumes").filter(|mount| text(mount, "type") == "bind");
    binds.map(|mount| (text(mount, "source"), text(mount, "target")))
}

/// The entries of labels or variables as they are written, in a list or in a mapping.
pub(crate) fn pairs(written: &Value) -> Vec<(&str, &str)> {
    let listed = written.as_array().into_iter().flatten().filter_map(Value::as_str);
    let mapped = written.as_object().into_iter().flatten();
    let mapped = mapped.map(|(key, value)| (key.as_str(), value.as_str().unwrap_or_default()));
    listed.map(|entry| entry.split_once('=').unwrap_or((entry, ""))).chain(mapped).collect()
}

/// Docker's complaint, with the lab's note in the reader's language.
pub(super) fn worded(why: api::Complaint) -> String {
    let notes = Vec::from_iter(why.note.map(|note| *note));
    api::with_notes(&why.text, &notes, &locale::Language::reader().wording())
}

impl Stack {
    pub(crate) fn read(
        given: &Deployment,
        folder: &str,
        vars: &Vars,
        release: Release,
    ) -> Result<Self, String> {
        let load = |files| Self::load(files, folder.to_owned(), vars, release);
        load(given.clone()).map_err(|refusal| {
            match pasted::explanation(given, |repaired| load(repaired).err()) {
                Some(explanation) => format!("{refusal}\n{explanation}"),
                None => refusal,
            }
        })
    }

    fn load(
        given: Deployment,
        folder: String,
        vars: &Vars,
        release: Release,
    ) -> Result<Self, String> {
        let parsed = given
            .sources
            .iter()
            .map(|source| compose::stack::parse(source.text.as_bytes(), release));
        let raws: Vec<Dict> = parsed.collect::<Result<_, _>>().map_err(worded)?;
        let place =
            compose::stack::StackContext { dir: &folder, vars, interpolates: true, release };
        let mut reader = Reader { folder: &folder, given: &given.files, asked: Vec::new() };
        let project = compose::stack::load(&raws, &place, &mut reader).map_err(worded)?;
        let kept = [&project.secrets, &project.configs].into_iter().flat_map(|all| all.values());
        let kept =
            kept.filter_map(|object| object["file"].as_str()).filter(|path| !path.is_empty());
        let mut files = reader.asked;
        files.extend(kept.map(|path| relative(&folder, path)));
        files.sort();
        files.dedup();
        let name = given.name.clone().unwrap_or_else(|| name_of(&given.text(), &project));
        let raws = raws.into_iter().map(Value::Object).collect();
        Ok(Self { given, name, folder, raws, project, files })
    }

    /// A piece of its files with the variables filled in, and still in its short form.
    #[expect(clippy::expect_used, reason = "the whole file has been loaded already")]
    pub(crate) fn interpolated(&self, written: &Value, vars: &Vars, release: Release) -> Value {
        // The loader fills in an extension field, and does nothing else to it.
        const FIELD: &str = "x-piece";
        let fields = [("version", "3.8".into()), (FIELD, written.clone())];
        let file = Dict::from_iter(fields.map(|(key, value)| (key.to_owned(), value)));
        let place =
            compose::stack::StackContext { dir: &self.folder, vars, interpolates: true, release };
        let mut reader =
            Reader { folder: &self.folder, given: &self.given.files, asked: Vec::new() };
        let loaded = compose::stack::load(&[file], &place, &mut reader);
        loaded.expect("a valid piece").extras[FIELD].take()
    }

    /// The warning of `docker stack deploy` about the keys that a swarm ignores, on one line.
    pub(crate) fn ignored(&self) -> Option<String> {
        let files = Vec::from_iter(self.raws.iter().filter_map(Value::as_object).cloned());
        let warning = compose::stack::ignored(&files);
        (!warning.is_empty()).then(|| Vec::from_iter(warning.split_whitespace()).join(" "))
    }

    pub(crate) fn services(&self) -> impl Iterator<Item = (&String, &Dict)> {
        self.project.services.iter().filter_map(|(name, body)| Some((name, body.as_object()?)))
    }

    pub(crate) fn relative(&self, path: &str) -> String {
        relative(&self.folder, path)
    }

    /// The text of a file, if the person has given it.
    pub(crate) fn file(&self, path: &str) -> Option<&String> {
        self.given.files.get(&self.relative(path))
    }

    /// The given file at a path, or the given files in that folder, by their paths and texts.
    pub(crate) fn files_at(&self, path: &str) -> impl Iterator<Item = (&String, &String)> {
        let path = self.relative(path);
        self.given.files.iter().filter(move |(own, _)| is_at(own, &path))
    }

    /// Whether the person has given a file, or something in a folder.
    pub(crate) fn has(&self, path: &str) -> bool {
        self.files_at(path).next().is_some()
    }

    /// The files that Docker reads and the person has not given.
    pub(crate) fn lacking_files(&self) -> impl Iterator<Item = &String> {
        self.files.iter().filter(|path| self.file(path).is_none())
    }

    /// The bound paths that lie beside the stack file, and so may be files of its repository.
    pub(crate) fn bound_beside(&self) -> impl Iterator<Item = String> {
        let all = self
            .services()
            .flat_map(|(_, body)| binds(body))
            .map(|(source, _)| self.relative(source));
        all.filter(|path| !path.starts_with('/'))
    }

    const fn kinds(&self) -> [(&'static str, &Dict); 3] {
        let Project { networks, secrets, configs, .. } = &self.project;
        [("network", networks), ("secret", secrets), ("config", configs)]
    }

    /// Its networks, secrets and configs: Docker's noun, the name, and whether it is external.
    pub(crate) fn objects(&self) -> impl Iterator<Item = (&'static str, String, bool)> {
        let all = self
            .kinds()
            .into_iter()
            .flat_map(|(noun, all)| all.iter().map(move |entry| (noun, entry)));
        let implied = ("network", format!("{}_default", self.name), false);
        all.map(|(noun, (key, object))| {
            (noun, self.object_name(key, object), object.as_object().is_some_and(is_external))
        })
        .chain([implied])
    }

    /// The name in the swarm of a network, volume, secret or config.
    pub(crate) fn object_name(&self, key: &str, object: &Value) -> String {
        match object.as_object().is_some_and(is_external) {
            true => object["name"].as_str().unwrap_or(key).to_owned(),
            false => compose::value::scoped(&self.name, key, Some(object)),
        }
    }

    /// The `name` of a network, secret or config as the files write it, with its variables.
    pub(crate) fn written_name(&self, noun: &str, name: &str) -> Option<String> {
        let (_, objects) = self.kinds().into_iter().find(|(own, _)| *own == noun)?;
        let (key, _) =
            objects.iter().find(|(key, object)| self.object_name(key, object) == name)?;
        let mut written = self.raws.iter().rev().map(|file| &file[format!("{noun}s")][key]);
        let name =
            written.find_map(|own| own["name"].as_str().or(own["external"]["name"].as_str()));
        name.map(str::to_owned)
    }

    /// The volumes that all nodes can mount. A block device is one machine's own.
    pub(crate) fn shared_volumes(&self) -> Vec<&String> {
        let device = |name: &str| self.project.volumes[name]["driver_opts"]["device"].as_str();
        let mut all = self.unplayed_volumes();
        all.retain(|name| !device(name).is_some_and(|path| path.starts_with("/dev/")));
        all
    }

    /// The volumes with a driver or a file system that the lab does not have.
    pub(crate) fn unplayed_volumes(&self) -> Vec<&String> {
        let is_far = |volume: &Dict| {
            let kind = sub(volume, "driver_opts").map_or("", |options| text(options, "type"));
            !matches!(text(volume, "driver"), "" | "local")
                || !matches!(kind, "" | "none" | "bind" | "tmpfs")
        };
        let all = self.project.volumes.iter();
        all.filter(|(_, volume)| volume.as_object().is_some_and(is_far))
            .map(|(name, _)| name)
            .collect()
    }

    /// The folders of a machine that volumes with `o: bind` stand for.
    pub(crate) fn devices(&self) -> impl Iterator<Item = &str> {
        let devices = self
            .project
            .volumes
            .values()
            .filter_map(|volume| volume["driver_opts"]["device"].as_str());
        devices.filter(|path| path.starts_with('/'))
    }

    /// Where the deepest of these keys below a service stands. A later file counts first.
    pub(crate) fn place(&self, service: &str, keys: &[&str]) -> Location {
        let keys = [&["services", service], keys].concat();
        let all = self
            .given
            .sources
            .iter()
            .map(|source| (yaml::edit::line_of(&source.text, &keys), source));
        let best = all.max_by_key(|((depth, _), _)| *depth);
        best.map(|((_, line), source)| Location { file: source.path.clone(), line })
            .unwrap_or_default()
    }
}

/// The name that the file expects: the one before its own services and networks, as in `loja_db`.
fn name_of(text: &str, project: &Project) -> String {
    let words = text.lines().filter_map(address_in).flat_map(|address| address.split(ends_name));
    let mut undeclared = words.filter(|word| !is_declared(project, word));
    undeclared.find_map(|word| stack_before(project, word)).unwrap_or("ensaio").to_owned()
}

/// The value of a line that may name a host or a network.
fn address_in(line: &str) -> Option<&str> {
    let (_, value) = line.split_once(['=', ':'])?;
    let may_name =
        line.to_lowercase().contains("host") || line.contains("://") || line.contains(".network");
    may_name.then_some(value)
}

const fn ends_name(sign: char) -> bool {
    !sign.is_ascii_alphanumeric() && !matches!(sign, '_' | '-')
}

fn is_declared(project: &Project, name: &str) -> bool {
    let Project { services, networks, volumes, secrets, configs, .. } = project;
    let mut objects = [services, networks, volumes, secrets, configs].into_iter().flatten();
    objects.any(|(key, object)| key == name || object["name"] == name)
}

/// The stack's name in a word that ends with one of its services or networks.
fn stack_before<'a>(project: &Project, word: &'a str) -> Option<&'a str> {
    let keys = project.services.keys().chain(project.networks.keys()).map(String::as_str);
    let name = keys.chain(["default"]).find_map(|key| word.strip_suffix(key)?.strip_suffix('_'))?;
    name.starts_with(|first: char| first.is_ascii_lowercase()).then_some(name)
}

/// The labels of a service that Traefik reads in a swarm.
pub(crate) fn deploy_labels(service: &Dict) -> api::Labels {
    sub(service, "deploy")
        .map(|deploy| compose::value::labels(deploy, "labels"))
        .unwrap_or_default()
}
