//! A build in BuildKit's manner: its tasks from the Dockerfile to the named image, and the steps
//! that it reports of them.
//!
//! **Left out:** steps never run side by side. `# syntax=` fetches nothing, and must name
//! `docker/dockerfile`. A second stage that is the same as another shows as `CACHED`.

use super::cache::Record;
use super::outline::{Origin, Outline, Section, Wanted, full_name};
use super::plan::{Operation, Planner};
use super::step::check_platform;
use super::{Answer, Build, Next, STEP_US, Stage, Wait, copy, keys, owner};
use crate::dockerfile::{Dockerfile, Mistake, MountKind, Style, at};
use crate::engine::Engine;
use crate::engine::image::containerd::digest_of;
use crate::registry::{ImageData, Layer, Reference, made_up};
use api::{
    BuildItem, BuildKitOptions, BuildSource, CacheKind, Complaint, Digest, ErrorKind, Item, Lines,
    Request, Response, StepEnd, Timestamp,
};
use std::collections::{BTreeMap, BTreeSet};
use support::Rc;

/// The comment of each row that BuildKit adds to a history.
pub(in crate::engine) const COMMENT: &str = "buildkit.dockerfile.v0";
/// Layers that are fetched at the same time.
const AT_ONCE: usize = 3;
/// Bytes that the transfer of a file takes beside its contents, and that of no file.
const ENVELOPE: (u64, u64) = (37, 2);
const DENIED: &str = "pull access denied, repository does not exist or may require authorization: \
                      server message: insufficient_scope: authorization failed";

/// Something that a build has to do.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Task {
    Read,
    /// A step that has nothing but its title.
    Report(String),
    Resolve(Wanted),
    Plan,
    /// The client sends the context's files at these paths.
    Transfer(Vec<String>),
    Stage {
        index: u32,
        base: Origin,
    },
    /// The step of an image that the build begins with or copies from.
    Fetch {
        name: String,
        title: String,
    },
    Download {
        name: String,
        coming: Vec<Layer>,
        waiting: Vec<Layer>,
    },
    Do(Box<Operation>),
    Export,
    Name(Digest),
}

/// An image that has been found.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Base {
    pub(super) image: Rc<ImageData>,
    /// Its name, with the digest if a registry was asked.
    pub(super) shown: String,
    /// Microseconds for a layer to arrive.
    layer_us: u64,
}

/// What a build has beside [`Build`] if BuildKit makes it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Kit {
    pub(super) options: BuildKitOptions,
    /// The next one is the last.
    pub(super) todo: Vec<Task>,
    style: Style,
    outline: Outline,
    /// The image that a registry is asked for.
    asked: Option<Wanted>,
    bases: BTreeMap<String, Base>,
    /// The stages so far by their places in the file. That of [`Build::stage`] is `index`.
    stages: Vec<(u32, Rc<ImageData>)>,
    index: u32,
    /// The steps of images that the cache has. They show as `CACHED` only if a later step needs
    /// their files, so they wait for that one. Each has its title and its image.
    unshown: Vec<(String, String)>,
    /// The operation that is under way, and its key in the cache.
    pub(super) running: Option<(Box<Operation>, Digest)>,
    /// The lines that an error would be about.
    pub(super) lines: Option<Lines>,
}

impl Kit {
    pub(super) fn new(options: BuildKitOptions) -> Self {
        Self {
            options,
            todo: vec![Task::Read],
            style: Style::default(),
            outline: Outline::default(),
            asked: None,
            bases: BTreeMap::new(),
            stages: Vec::new(),
            index: 0,
            unshown: Vec::new(),
            running: None,
            lines: None,
        }
    }

    /// The image of a stage that is built, or of a name that is resolved.
    pub(super) fn image(&self, origin: &Origin) -> Rc<ImageData> {
        let found = match origin {
            Origin::Stage(index) => self.stages.iter().find(|it| it.0 == *index).map(|it| &it.1),
            Origin::Image(written) => {
                full_name(written).ok().and_then(|name| Some(&self.bases.get(&name)?.image))
            }
            Origin::Context | Origin::Scratch => None,
        };
        found.cloned().unwrap_or_default()
    }
}

impl Engine {
    pub(super) fn report(&mut self, build: &Build, item: BuildItem) {
        self.item(build.call, Item::Build(item));
    }

    pub(super) fn part(
        &mut self,
        build: &Build,
        name: String,
        (current, total): (u64, u64),
        done: bool,
    ) {
        self.report(build, BuildItem::Part { name, current, total, done });
    }

    /// Reports a step that takes no time.
    pub(super) fn whole_step(&mut self, build: &Build, title: String, end: StepEnd) {
        self.report(build, BuildItem::Begin(title));
        self.report(build, BuildItem::End(end));
    }

    /// Reports the steps of images that have waited to learn whether their files are `needed`.
    pub(super) fn show_bases(&mut self, build: &Build, kit: &mut Kit, needed: bool) {
        for (title, image) in std::mem::take(&mut kit.unshown) {
            self.report(build, BuildItem::Begin(title));
            if self.release().has_containerd_store() {
                self.part(build, format!("resolve {image}"), (0, 0), true);
            }
            self.report(
                build,
                BuildItem::End(if needed { StepEnd::Cached } else { StepEnd::Done }),
            );
        }
    }

    /// Does a build's next task.
    pub(super) fn next_task(
        &mut self,
        build: &mut Build,
        kit: &mut Kit,
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        let Some(task) = kit.todo.pop() else { return Ok(Next::End(Response::Done)) };
        kit.lines = None;
        let next = self.do_task(build, kit, task, now);
        for warning in std::mem::take(&mut kit.style.untold) {
            self.report(build, BuildItem::Warning(Box::new(warning)));
        }
        next.map_err(|mistake| {
            kit.lines = mistake.lines.or(kit.lines);
            mistake.text
        })
    }

    fn do_task(
        &mut self,
        build: &mut Build,
        kit: &mut Kit,
        task: Task,
        now: Timestamp,
    ) -> Result<Next, Mistake> {
        match task {
            Task::Read => self.read_definition(build, kit, now)?,
            Task::Report(title) => self.whole_step(build, title, StepEnd::Done),
            Task::Resolve(wanted) => return Ok(self.resolve_base(build, kit, wanted)?),
            Task::Plan => self.make_plan(build, kit, now)?,
            Task::Transfer(paths) => {
                self.report(build, BuildItem::Begin("[internal] load build context".to_owned()));
                let mut record = self.sent(kit, "context", 0, now);
                let before = record.as_ref().map(|it| it.files.clone()).unwrap_or_default();
                let (size, new) = copy::transferred(&build.context, &before, &paths);
                if let Some(record) = &mut record {
                    (record.told.size, record.files) = (size, build.context.clone());
                }
                self.transferred(build, "context", new);
            }
            Task::Stage { index, base } => {
                self.show_bases(build, kit, true);
                kit.stages.extend(build.stage.take().and_then(|it| Some((kit.index, it.image?))));
                let image = kit.image(&base);
                let config = image.config.clone();
                build.stage = Some(Stage { image: Some(image), config, ..Stage::default() });
                kit.index = index;
            }
            Task::Fetch { name, title } => self.fetch_base(build, kit, name, title, now),
            Task::Download { name, coming, waiting } => {
                return Ok(self.download(build, kit, name, [coming, waiting], now)?);
            }
            Task::Do(operation) => return Ok(self.operate(build, kit, operation, now)?),
            Task::Export => return Ok(self.export(build, kit, now)),
            Task::Name(id) => return Ok(self.name_built(build, id, now)?),
        }
        Ok(Next::Later(STEP_US.0))
    }

    /// The record of so many bytes that the client has sent from its folder.
    fn sent(&mut self, kit: &Kit, what: &str, size: u64, now: Timestamp) -> Option<&mut Record> {
        let BuildSource::Folder { path, .. } = &kit.options.source else { return None };
        let key = keys::local_source(&self.facts.hostname, what, path);
        if !self.build_cache.has(key) {
            let description = format!("local source for {what}");
            let mut record = Record::new(key, key, CacheKind::Local, description);
            record.told.usage_count = 0;
            self.build_cache.keep(record, now);
        }
        let record = self.build_cache.find(key, now)?;
        record.told.size = size;
        Some(record)
    }

    /// Ends a step in which the client has sent so many bytes.
    fn transferred(&mut self, build: &Build, what: &str, bytes: u64) {
        self.part(build, format!("transferring {what}:"), (bytes.max(ENVELOPE.1), 0), true);
        self.report(build, BuildItem::End(StepEnd::Done));
    }

    fn read_definition(
        &mut self,
        build: &Build,
        kit: &mut Kit,
        now: Timestamp,
    ) -> Result<(), Mistake> {
        let size = kit.options.definition.as_ref().map(|text| text.len() as u64).ok();
        match &kit.options.source {
            BuildSource::Folder { .. } => {
                let name = &build.options.dockerfile;
                let title = format!("[internal] load build definition from {name}");
                self.report(build, BuildItem::Begin(title));
                self.sent(kit, "dockerfile", size.unwrap_or(0), now);
                self.transferred(build, "dockerfile", size.map_or(0, |size| size + ENVELOPE.0));
            }
            BuildSource::Archive => {
                for title in ["[internal] load remote build context", "copy /context /"] {
                    self.whole_step(build, title.to_owned(), StepEnd::Done);
                }
            }
            BuildSource::Git(address) => {
                let title = format!("[internal] load git source {address}");
                self.whole_step(build, title, StepEnd::Done);
            }
        }
        let text = match &kit.options.definition {
            Ok(text) if text.is_empty() => Err("the Dockerfile cannot be empty".to_owned()),
            Ok(text) => Ok(text),
            Err(why) => Err(format!("failed to read dockerfile: {why}")),
        };
        let file = Dockerfile::read(text?, self.release())?;
        let frontend = frontend(&file)?;
        kit.style = Style::new(&file.checks)?;
        kit.style.file(&file)?;
        check_platform(&build.options.platform)?;
        kit.outline = Outline::new(file, build.arguments.given(), &mut kit.style)?;
        let target = &build.options.target;
        let images = kit.outline.choose(target, kit.options.check && target.is_empty())?;
        kit.todo.push(Task::Plan);
        kit.todo.extend(images.into_iter().rev().map(Task::Resolve));
        kit.todo.extend(frontend.into_iter().rev().map(Task::Report));
        Ok(())
    }

    /// Finds an image on this machine, or asks its registry.
    fn resolve_base(
        &mut self,
        build: &Build,
        kit: &mut Kit,
        wanted: Wanted,
    ) -> Result<Next, Complaint> {
        let name = wanted.name.clone();
        self.report(build, BuildItem::Begin(format!("[internal] load metadata for {name}")));
        if let (Ok(image), false) = (self.find_image(&name), build.options.pull) {
            let shown = match self.release().has_containerd_store() && !name.contains('@') {
                true => format!("{name}@sha256:{}", image.id),
                false => name.clone(),
            };
            kit.bases.insert(name, Base { image, shown, layer_us: 0 });
            self.report(build, BuildItem::End(StepEnd::Done));
            return Ok(Next::Later(STEP_US.0));
        }
        (kit.lines, kit.asked) = (Some(wanted.lines), Some(wanted));
        let reference = Reference::parse(&name)?;
        let auth = build.options.logins.get(&reference.host).cloned().unwrap_or_default();
        let pull = Request::ImagePull { image: reference.familiar(), all_tags: false, auth };
        Ok(Next::Ask(Wait::Resolve, pull))
    }

    /// Ends a pull before its layers if BuildKit has asked for it, and tells whether it has.
    /// BuildKit fetches layers into its cache, so that the image is in no list.
    pub(in crate::engine) fn takes_base(
        &mut self,
        call: u64,
        image: &Rc<ImageData>,
        layer_us: u64,
    ) -> bool {
        let digest = digest_of(self.release(), image);
        let build = owner(call).and_then(|number| self.builds.get_mut(&number));
        let Some(kit) = build.and_then(|build| build.kit.as_mut()) else { return false };
        let name = kit.asked.take().map(|wanted| wanted.name).unwrap_or_default();
        let shown = match name.contains('@') {
            true => name.clone(),
            false => format!("{name}@sha256:{digest}"),
        };
        kit.bases.insert(name, Base { image: Rc::clone(image), shown, layer_us });
        self.done(call, Ok(Response::Done));
        true
    }

    /// Ends the step in which a registry was asked.
    pub(super) fn base_resolved(
        &mut self,
        build: &Build,
        answer: Answer,
    ) -> Result<Next, Complaint> {
        let asked = build.kit.as_ref().and_then(|kit| kit.asked.as_ref());
        let (Err(error), Some(Wanted { written, name, .. })) = (answer, asked) else {
            self.report(build, BuildItem::End(StepEnd::Done));
            return Ok(Next::Later(STEP_US.0));
        };
        let Reference { host, path, tag, .. } = Reference::parse(name)?;
        let host = if host == "docker.io" { "registry-1.docker.io" } else { &host };
        let tag = tag.unwrap_or_default();
        let page = format!("{host}/v2/{path}/manifests/{tag}");
        let why = match error.kind.as_deref() {
            Some(ErrorKind::RegistryUnreached { why, .. }) => {
                format!("failed to do request: Head \"https://{page}\": {why}")
            }
            Some(ErrorKind::NoCredentials { url }) => {
                let url = url.as_ref().unwrap_or(&page);
                format!("unexpected status from HEAD request to {url}: 401 Unauthorized")
            }
            Some(ErrorKind::PullDenied { .. }) => DENIED.to_owned(),
            _ if error.is_not_found() => format!("{name}: not found"),
            _ => error.message,
        };
        self.report(build, BuildItem::End(StepEnd::Error(why.clone())));
        Err(format!("{written}: failed to resolve source metadata for {name}: {why}").into())
    }

    fn make_plan(&mut self, build: &Build, kit: &mut Kit, now: Timestamp) -> Result<(), Mistake> {
        let Kit { options, outline, bases, style, .. } = kit;
        let fresh = |stage: &Section| {
            let mut named = options.uncached_stages.iter();
            build.options.no_cache || named.any(|name| stage.is_called(name))
        };
        let (given, fetched) = (build.arguments.given(), BTreeSet::new());
        let planner =
            Planner { outline, bases, given, style, fresh: &fresh, tasks: Vec::new(), fetched };
        let planned = planner.plan();
        let mut has_folder = false;
        if let BuildSource::Folder { ignore, .. } = &kit.options.source {
            self.report(build, BuildItem::Begin("[internal] load .dockerignore".to_owned()));
            let size = ignore.clone().unwrap_or(1);
            self.sent(kit, "dockerignore", size, now);
            self.transferred(build, "context", if size == 0 { 0 } else { size + ENVELOPE.0 });
            has_folder = ignore.clone().map(|_| true)?;
        }
        let mut tasks = planned?;
        if kit.options.check {
            return Ok(());
        }
        let mut paths = Vec::new();
        for task in &tasks {
            let Task::Do(operation) = task else { continue };
            paths.extend(operation.context_paths().map(str::to_owned));
            for (mount, _) in operation.mounts.iter().filter(|_| operation.fresh) {
                if mount.kind == MountKind::Cache {
                    self.build_cache.forget(keys::cache_mount(mount));
                }
            }
        }
        if has_folder && !paths.is_empty() {
            tasks.insert(0, Task::Transfer(paths));
        }
        let silent = |task: &&Task| {
            matches!(task, Task::Stage { .. })
                || matches!(task, Task::Do(it) if it.title.is_empty())
        };
        let steps = tasks.len() - tasks.iter().filter(silent).count();
        self.report(build, BuildItem::Planned(u32::try_from(steps).unwrap_or(u32::MAX)));
        kit.todo.push(Task::Export);
        kit.todo.extend(tasks.into_iter().rev());
        Ok(())
    }

    fn fetch_base(
        &mut self,
        build: &Build,
        kit: &mut Kit,
        name: String,
        title: String,
        now: Timestamp,
    ) {
        let Some(Base { image, shown, .. }) = kit.bases.get(&name).cloned() else { return };
        if image.layers.last().is_none_or(|top| self.build_cache.has_layer(top.chain)) {
            self.keep_base(&image, &name, now);
            return kit.unshown.push((title, shown));
        }
        self.report(build, BuildItem::Begin(title));
        if shown != name {
            self.part(build, format!("resolve {shown}"), (0, 0), true);
        }
        let mut waiting = image.layers.clone();
        waiting.retain(|layer| !self.has_layer(layer.chain));
        kit.todo.push(Task::Download { name, coming: Vec::new(), waiting });
    }

    /// Gives each layer of an image a record. The engine counts their bytes as the image's.
    fn keep_base(&mut self, image: &ImageData, name: &str, now: Timestamp) {
        let mut below = None;
        for layer in &image.layers {
            if self.build_cache.find(layer.chain, now).is_none()
                && !self.build_cache.has_layer(layer.chain)
            {
                let pulled = Layer { size: 0, ..layer.clone() };
                let what = format!("pulled from {name}");
                self.build_cache.keep(Record::of_layer(layer.chain, pulled, below, what), now);
            }
            below = Some(layer.chain);
        }
    }

    /// Unpacks the layers that have come, and lets the next ones come.
    fn download(
        &mut self,
        build: &Build,
        kit: &mut Kit,
        name: String,
        [arrived, mut waiting]: [Vec<Layer>; 2],
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        let Some(base) = kit.bases.get(&name) else { return Ok(Next::Later(STEP_US.0)) };
        if self.disk_full && !arrived.is_empty() {
            return Err("write /var/lib/docker/buildkit/content: no space left on device".into());
        }
        for Layer { blob, size, .. } in arrived {
            self.part(build, format!("sha256:{blob}"), (size, size), true);
            self.part(build, format!("extracting sha256:{blob}"), (0, 0), true);
        }
        if waiting.is_empty() {
            self.keep_base(&base.image, &name, now);
            self.report(build, BuildItem::End(StepEnd::Done));
            return Ok(Next::Later(STEP_US.0));
        }
        let coming: Vec<Layer> = waiting.drain(..waiting.len().min(AT_ONCE)).collect();
        for Layer { blob, size, .. } in &coming {
            self.part(build, format!("sha256:{blob}"), (0, *size), false);
        }
        let us = base.layer_us;
        kit.todo.push(Task::Download { name, coming, waiting });
        Ok(Next::Later(us))
    }
}

/// The titles of the steps in which BuildKit fetches the reader that `# syntax=` names.
fn frontend(file: &Dockerfile) -> Result<Vec<String>, Mistake> {
    let Some((written, line)) = &file.syntax else { return Ok(Vec::new()) };
    let here = at((*line, *line));
    let reference = Reference::parse(written).map_err(|why| here(why.into()))?.with_default_tag();
    if reference.familiar_name() != "docker/dockerfile" {
        return Err(here(
            api::not_modelled_but(written, api::note!("note.use", tool = "docker/dockerfile:1"))
                .into(),
        ));
    }
    let digest = Some(reference.digest.unwrap_or_else(|| made_up(&reference.to_string())));
    let resolve = format!("resolve image config for docker-image://{reference}");
    Ok(vec![resolve, format!("docker-image://{}", Reference { digest, ..reference })])
}
