//! How BuildKit carries a planned instruction out: its key in the cache, the mounts of a `RUN`,
//! and the layer that it leaves (BuildKit `solver/llbsolver/ops`).

use super::cache::Record;
use super::copy::{self, Builder, Sources};
use super::kit::{COMMENT, Kit};
use super::outline::Origin;
use super::plan::Operation;
use super::{Build, Current, Next, STEP_US, Wait, keys, owner};
use crate::dockerfile::{self, Instruction, Mount, MountKind};
use crate::engine::Engine;
use crate::engine::image::layers;
use crate::registry::{ImageConfig, ImageData, Layer, Step, made_up};
use api::{BuildItem, CacheKind, Complaint, ContainerId, Digest, Request, StepEnd, Timestamp};
use os::files::{Entry, FileTree};
use support::Rc;

/// The host name of each step's container.
const SANDBOX: &str = "buildkitsandbox";
const NOT_STARTED: &str = "unable to start container process";

impl Operation {
    /// The paths and patterns that it reads in the context.
    pub(super) fn context_paths(&self) -> impl Iterator<Item = &str> {
        let Instruction { name, args, .. } = &self.instruction;
        let copies = matches!(name.as_str(), "ADD" | "COPY") && self.from == Origin::Context;
        let sources = args.iter().take(if copies { args.len().saturating_sub(1) } else { 0 });
        let sources = sources.filter(|word| !word.starts_with("<<") && !api::is_url(word));
        let bound = self
            .mounts
            .iter()
            .filter(|(mount, from)| mount.kind == MountKind::Bind && *from == Origin::Context);
        sources.chain(bound.map(|(mount, _)| &mount.source)).map(String::as_str)
    }
}

impl Build {
    /// The stage's image so far.
    fn image(&mut self) -> Rc<ImageData> {
        self.stage().image.clone().unwrap_or_default()
    }

    /// Adds a row to the stage's history, and with it a record's layer.
    fn add_row(&mut self, told: String, record: Option<&Record>) {
        let mut image = ImageData::clone(&self.image());
        let below = record.map(|it| std::mem::replace(&mut image.files, it.files.clone()));
        let layer = record.and_then(|record| record.layer.clone());
        image.layers.extend(layer.map(|layer| Layer { created_by: told.clone(), ..layer }));
        let at = record.map_or(Timestamp(0), |record| record.told.created);
        let step = Step { at, created_by: told, comment: COMMENT.to_owned(), below };
        let steps = &mut image.committed.get_or_insert_default().steps;
        steps.extend((!step.created_by.is_empty()).then(|| Rc::new(step)));
        image.config.clone_from(&self.stage().config);
        self.stage().image = Some(Rc::new(image));
    }

    fn files_of(&self, kit: &Kit, origin: &Origin) -> FileTree {
        match origin == &Origin::Context {
            true => self.context.clone(),
            false => kit.image(origin).files.clone(),
        }
    }

    /// What an operation's result follows from, beside the layers below it.
    fn inputs<'o>(
        &mut self,
        kit: &Kit,
        operation: &'o Operation,
    ) -> Result<(Digest, Option<Sources<'o>>), Complaint> {
        let Operation { instruction, config, env, .. } = operation;
        let below = self.image().layers.last().map(|top| top.chain);
        let place = (below, config.working_dir.as_str());
        if matches!(instruction.name.as_str(), "ADD" | "COPY") {
            let files = self.files_of(kit, &operation.from);
            let sources = Sources::find(instruction, &files, Builder::BuildKit, &mut self.copied)?;
            let flags = [instruction.flag("chmod"), instruction.flag("unpack")];
            let key = keys::copy(place, &instruction.args, &sources.told(), flags);
            return Ok((key, Some(sources)));
        }
        let mut mounts = Vec::new();
        for (mount, origin) in &operation.mounts {
            let mut bound = String::new();
            if mount.kind == MountKind::Bind {
                let args = vec![mount.source.clone(), String::new()];
                let copy = Instruction { args, ..Instruction::default() };
                let files = self.files_of(kit, origin);
                bound = Sources::find(&copy, &files, Builder::BuildKit, &mut self.copied)?.told();
            }
            mounts.push((mount, bound));
        }
        let runs = instruction.name == "RUN";
        let command = runs.then(|| dockerfile::command(instruction, config));
        let network = instruction.flag("network");
        let run = keys::Run { user: &config.user, command, env, mounts, network };
        Ok((keys::run(place, &run), None))
    }
}

impl Engine {
    /// Carries an operation out, or begins its container.
    pub(super) fn operate(
        &mut self,
        build: &mut Build,
        kit: &mut Kit,
        operation: Box<Operation>,
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        let Operation { instruction, config, .. } = &*operation;
        kit.lines = (instruction.line != 0).then_some(instruction.lines());
        build.current = Current { instruction: instruction.clone(), ..Current::default() };
        build.stage().config.clone_from(config);
        if instruction.name == "MAINTAINER" {
            instruction.arg(0).clone_into(&mut build.stage().author);
        }
        if operation.title.is_empty() {
            build.add_row(operation.told, None);
            return Ok(Next::Later(0));
        }
        let inputs = build.inputs(kit, &operation);
        let known = inputs.as_ref().ok().filter(|_| !operation.fresh);
        let record = known.and_then(|(key, _)| self.build_cache.find(*key, now).cloned());
        self.show_bases(build, kit, record.is_none());
        if let Some(record) = record {
            build.add_row(operation.told.clone(), Some(&record));
            self.whole_step(build, operation.title.clone(), StepEnd::Cached);
            return Ok(Next::Later(STEP_US.0));
        }
        self.report(build, BuildItem::Begin(operation.title.clone()));
        let (key, sources) = inputs.map_err(|why| {
            if instruction.args.iter().any(|word| api::is_url(word)) {
                kit.lines = None;
                return why.behind("failed to load cache key: ");
            }
            if !why.text.starts_with(copy::NO_CHECKSUM) {
                return why;
            }
            self.report(build, BuildItem::End(StepEnd::Error(why.plain())));
            why.behind("failed to compute cache key: ")
        })?;
        kit.running = Some((operation.clone(), key));
        let mut files = build.image().files.clone();
        match sources {
            Some(sources) => {
                let alike = self.last_named(&build.options.tags);
                sources.copy(&mut files, &config.working_dir, &alike, &mut build.copied, now)?;
            }
            None if instruction.name == "RUN" => return sandbox(build, kit, &operation),
            None => copy::make_working_dir(&mut files, config, now)?,
        }
        self.keep_layer(build, kit, files, now)?;
        self.report(build, BuildItem::End(StepEnd::Done));
        Ok(Next::Later(STEP_US.1))
    }

    /// The image of a container that BuildKit asks for: the stage's files, and no configuration.
    pub(in crate::engine) fn sandbox_image(&self, call: u64) -> Option<Rc<ImageData>> {
        let build = self.builds.get(&owner(call)?).filter(|build| build.kit.is_some())?;
        let files = build.stage.as_ref()?.image.as_ref()?.files.clone();
        Some(Rc::new(ImageData { files, ..ImageData::default() }))
    }

    /// Fills the mounts of a container that has begun to start. Each is a tmpfs of its own.
    pub(super) fn fill_mounts(&mut self, number: u64, id: ContainerId, now: Timestamp) {
        let Some(build) = self.builds.get(&number) else { return };
        let Some(kit) = &build.kit else { return };
        for (mount, origin) in kit.running.iter().flat_map(|(operation, _)| &operation.mounts) {
            let made = |entry: Entry, usual| Entry {
                mode: mount.mode.unwrap_or(usual),
                owner: mount.owner,
                ..entry
            };
            let entry = match mount.kind {
                MountKind::Bind => build.files_of(kit, origin).get(&mount.source).ok(),
                MountKind::Cache => {
                    let kept = self.build_cache.find(keys::cache_mount(mount), now);
                    let kept = kept.and_then(|record| record.files.get("/").ok());
                    Some(kept.unwrap_or_else(|| made(Entry::dir(now), 0o755)))
                }
                MountKind::Secret => {
                    let value = kit.options.secrets.get(&mount.id);
                    value.map(|bytes| made(Entry::file(bytes.clone(), now), 0o400))
                }
                MountKind::Script => {
                    Some(made(Entry::file(mount.source.clone().into(), now), 0o755))
                }
                MountKind::Tmpfs => None,
            };
            if let (Some(entry), Some(container)) = (entry, self.containers.get_mut(&id)) {
                container.in_memory.insert(mount.target.clone(), entry);
            }
        }
    }

    /// Keeps what a container has left in its cache mounts, whether it succeeded or not.
    pub(super) fn keep_mounts(&mut self, build: &Build, now: Timestamp) {
        let running = build.kit.iter().flat_map(|kit| &kit.running);
        for (mount, _) in running.flat_map(|(operation, _)| &operation.mounts) {
            let container = build.current.container.and_then(|id| self.container(id));
            let entry = container.and_then(|container| container.in_memory.get(&mount.target));
            let Some(entry) = entry.filter(|_| mount.kind == MountKind::Cache) else { continue };
            let (key, what) = (keys::cache_mount(mount), format!("cached mount {}", mount.target));
            let mut record = Record::new(key, key, CacheKind::Mount, what);
            record.told.size = layers::changes("", None, entry).map_or(0, |all| layers::size(&all));
            if record.files.show("/", entry, now).is_ok() {
                self.build_cache.keep(record, now);
            }
        }
    }

    /// Makes these files the layer of the operation that is under way.
    pub(super) fn keep_layer(
        &mut self,
        build: &mut Build,
        kit: &mut Kit,
        mut files: FileTree,
        now: Timestamp,
    ) -> Result<(), Complaint> {
        let (Some((operation, key)), image) = (kit.running.take(), build.image()) else {
            unreachable!("a layer is kept without an operation");
        };
        for (mount, _) in operation.mounts.iter().filter(|(mount, _)| !mount.target.is_empty()) {
            forget_mount_point(&mut files, &image.files, mount, now);
        }
        let name = format!("{} {} {}", self.ticket(), self.facts.hostname, now.0);
        let size = layers::size(&layers::between(&image.files, &files)?);
        let layer = self.new_layer(&name, &image.layers, size, operation.told.clone())?;
        let below = image.layers.last().map(|top| top.chain);
        let mut record = Record::of_layer(key, layer, below, operation.title);
        (record.files, record.told.created) = (files, now);
        build.add_row(operation.told, Some(&record));
        self.build_cache.keep(record, now);
        Ok(())
    }

    /// A layer on top of others. BuildKit makes one also for a step that has changed nothing.
    fn new_layer(
        &self,
        name: &str,
        below: &[Layer],
        size: u64,
        created_by: String,
    ) -> Result<Layer, Complaint> {
        if self.disk_full {
            return Err("write /var/lib/docker/overlay2: no space left on device".into());
        }
        if below.len() >= layers::MAX_LAYERS {
            return Err("max depth exceeded".into());
        }
        let [blob, diff, chain] =
            ["blob", "diff", "chain"].map(|part| made_up(&format!("{name} {part}")));
        let chain = if below.is_empty() { diff } else { chain };
        Ok(Layer { blob, diff, chain, size, created_by })
    }

    /// The error of a `RUN` whose container was refused.
    pub(super) fn not_started(&mut self, build: &mut Build, why: &str) -> String {
        let Some((_, rest)) = why.split_once(NOT_STARTED) else { return failed(build, why) };
        let line =
            format!("runc run failed: {NOT_STARTED}{}\n", rest.trim_end_matches(": unknown"));
        self.write(build, true, line.into_bytes());
        failed(build, "exit code: 1")
    }
}

/// The error of a `RUN` that has not succeeded.
pub(super) fn failed(build: &mut Build, why: &str) -> String {
    let config = build.stage().config.clone();
    let command = dockerfile::command(&build.current.instruction, &config).join(" ");
    format!("process {} did not complete successfully: {why}", template::quote(&command))
}

/// Asks for the container of a `RUN`.
fn sandbox(build: &mut Build, kit: &Kit, operation: &Operation) -> Result<Next, Complaint> {
    let Operation { instruction, config, env, mounts, .. } = operation;
    let seen = ImageConfig { env: env.clone(), labels: api::Labels::new(), ..config.clone() };
    let mut container = build.container(&seen, dockerfile::command(instruction, config), true);
    SANDBOX.clone_into(&mut container.hostname);
    if let mode @ ("host" | "none") = instruction.flag("network") {
        mode.clone_into(&mut container.host.network_mode);
    }
    for (mount, _) in mounts {
        if mount.kind == MountKind::Secret {
            let value = match kit.options.secrets.get(&mount.id) {
                Some(value) => String::from_utf8_lossy(value),
                None if mount.required => {
                    return Err(format!("secret {}: not found", mount.id).into());
                }
                None => continue,
            };
            container.env.extend((!mount.env.is_empty()).then(|| format!("{}={value}", mount.env)));
        }
        if !mount.target.is_empty() {
            let options = if mount.writable { "rw" } else { "ro" };
            container.host.tmpfs.insert(mount.target.clone(), options.to_owned());
        }
    }
    Ok(Next::Ask(Wait::Create, Request::ContainerCreate { name: String::new(), config: container }))
}

/// Removes the empty file or folder on which a mount lay, with the folders that were made for it.
fn forget_mount_point(files: &mut FileTree, before: &FileTree, mount: &Mount, now: Timestamp) {
    let mut place = mount.target.clone();
    while !before.exists(&place) {
        let _in_use = files.remove_dir(&place, now).or_else(|_| files.remove_file(&place, now));
        place = os::absolute(&place, "..");
    }
}
