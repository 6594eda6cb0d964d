//! What each instruction does in a classic build (moby `builder/dockerfile/dispatchers.go`,
//! `internals.go`, `image/cache`).

use super::copy::{Builder, Sources};
use super::{Build, Next, STEP_US, Stage, Wait, removal};
use crate::dockerfile;
use crate::dockerfile::{Dockerfile, Expander, Instruction, MAX_INSTRUCTIONS};
use crate::engine::Engine;
use crate::engine::image::SCRATCH;
use crate::engine::image::layers::Making;
use crate::registry::{Committed, ImageConfig, ImageData, Reference};
use api::{Complaint, ContainerConfig, HealthConfig, Release, Request, Timestamp};
use os::files::FileTree;
use support::Rc;

pub(super) const PATH: &str = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
const NO_PLATFORM: &str = "failed to parse platform : \"\" is an invalid component of \"\": \
                           platform specifier component must match \"^[A-Za-z0-9_-]+$\": invalid \
                           argument";

/// Why the image that an instruction names cannot be had.
pub(super) fn of_source(instruction: &Instruction, why: Complaint) -> Complaint {
    match instruction.flag("from") {
        "" => why,
        from => why.behind(&format!("invalid from flag value {from}: ")),
    }
}

fn needs_buildkit(flag: &str) -> String {
    format!(
        "the --{} option requires BuildKit. Refer to https://docs.docker.com/go/buildkit/ to learn \
         how to build images with BuildKit enabled",
        flag.split('=').next().unwrap_or(flag)
    )
}

pub(super) fn check_platform(platform: &str) -> Result<(), Complaint> {
    match platform {
        "" | "linux" | "amd64" | "x86_64" | "linux/amd64" | "linux/x86_64" => Ok(()),
        other => Err(api::not_modelled_but(other, api::note!("note.build.platform")).into()),
    }
}

/// The instructions that a base image's `ONBUILD`s stand for. `count` is that of the whole build.
pub(super) fn triggers(
    texts: &[String],
    count: &mut u32,
    release: Release,
) -> Result<Vec<Instruction>, Complaint> {
    let mut all = Vec::new();
    for text in texts.iter().rev() {
        *count += 1;
        if *count as usize > MAX_INSTRUCTIONS {
            return api::lacking(api::note!("note.build.triggers"));
        }
        let mut file = Dockerfile::read(text.as_bytes(), release)?;
        let trigger = file.instructions.pop().unwrap_or_default();
        trigger.check()?;
        if trigger.name == "FROM" {
            return Err("FROM isn't allowed as an ONBUILD trigger".into());
        }
        all.insert(0, Instruction { line: 0, ..trigger });
    }
    Ok(all)
}

/// An image that an instruction names.
enum Named {
    /// Absent: `scratch`.
    Here(Option<Rc<ImageData>>),
    ToPull(Box<Request>),
}

impl Build {
    pub(super) fn stage(&mut self) -> &mut Stage {
        self.stage.get_or_insert_default()
    }

    /// The stage's image, as a container names it. Empty for `scratch`.
    fn base(&mut self) -> String {
        self.stage().image.as_ref().map(|image| format!("sha256:{}", image.id)).unwrap_or_default()
    }

    /// A command that stands for an instruction which runs nothing.
    fn no_operation(&mut self, words: &[&str]) -> Vec<String> {
        let mut command = dockerfile::shell(&self.stage().config);
        command.extend(words.iter().map(|word| (*word).to_owned()));
        command
    }

    /// Asks for the container of a step.
    fn create(&mut self, cmd: Vec<String>, runs: bool) -> Next {
        let image = self.stage().config.clone();
        let config = self.container(&image, cmd, runs);
        Next::Ask(Wait::Create, Request::ContainerCreate { name: String::new(), config })
    }

    /// The container of a step, which `runs` its command or only stands for it.
    pub(super) fn container(
        &mut self,
        config: &ImageConfig,
        cmd: Vec<String>,
        runs: bool,
    ) -> Box<ContainerConfig> {
        let base = self.base();
        let mut env = config.env.clone();
        env.extend(self.arguments.beside(&config.env, true).into_iter().filter(|_| runs));
        let unchecked = HealthConfig { test: vec!["NONE".to_owned()], ..HealthConfig::default() };
        Box::new(ContainerConfig {
            image: if base.is_empty() { SCRATCH.to_owned() } else { base },
            cmd,
            entrypoint: Some(if runs { Vec::new() } else { config.entrypoint.clone() }),
            env,
            labels: config.labels.clone(),
            working_dir: config.working_dir.clone(),
            user: config.user.clone(),
            healthcheck: Some(unchecked),
            host: self.options.host.clone(),
            ..ContainerConfig::default()
        })
    }
}

impl Engine {
    /// Begins with the current instruction, or begins again once its image is pulled.
    pub(super) fn do_instruction(
        &mut self,
        build: &mut Build,
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        let variables = match &build.stage {
            None => build.arguments.global(),
            Some(Stage { config, .. }) => {
                [config.env.clone(), build.arguments.beside(&config.env, true)].concat()
            }
        };
        let written = &build.current.instruction;
        let instruction = Expander::new(&variables, build.escape).instruction(written)?;
        match instruction.name.as_str() {
            "FROM" => return self.begin_stage(build, &instruction),
            "ADD" | "COPY" => return self.copy_step(build, &instruction, now),
            "RUN" => return self.run_step(build, &instruction),
            "ARG" => build.arguments.declare(&instruction.args, build.stage.is_some())?,
            "MAINTAINER" => instruction.arg(0).clone_into(&mut build.stage().author),
            "HEALTHCHECK" => {
                let old = build.stage().config.healthcheck.as_ref().map(|old| old.test.join(" "));
                if let Some(old) = old.filter(|old| !matches!(old.as_str(), "" | "NONE")) {
                    self.say(build, &format!("Note: overriding previous HEALTHCHECK: [{old}]"));
                }
            }
            _ => {}
        }
        let Some(stage) = &mut build.stage else {
            return Ok(Next::Later(STEP_US.0));
        };
        let told = dockerfile::apply(&instruction, &mut stage.config, &mut stage.has_cmd)?;
        let command = match instruction.name.as_str() {
            "WORKDIR" => build.no_operation(&[&format!("#(nop) {told}")]),
            _ => build.no_operation(&["#(nop) ", &told]),
        };
        Ok(self.cached(build, command.clone()).unwrap_or_else(|| build.create(command, false)))
    }

    /// A stage or an image by its name.
    fn stage_or_image(&self, build: &Build, name: &str) -> Result<Named, Complaint> {
        let stage = build.earlier.iter().find(|stage| stage.name.eq_ignore_ascii_case(name));
        if stage.is_some() || name == "scratch" {
            return Ok(Named::Here(stage.and_then(|stage| stage.image.clone())));
        }
        match self.find_image(name) {
            Ok(image) if build.current.pulled || !build.options.pull => {
                Ok(Named::Here(Some(image)))
            }
            Err(why) if build.current.pulled => Err(why.into()),
            Ok(_) | Err(_) => {
                let reference =
                    Reference::parse_as(self.release(), name).map_err(|it| it.message)?;
                let reference = reference.with_default_tag();
                if reference.familiar_name() == "scratch" {
                    return Err("'scratch' is a reserved name".into());
                }
                let auth = build.options.logins.get(&reference.host).cloned().unwrap_or_default();
                let pull =
                    Request::ImagePull { image: reference.familiar(), all_tags: false, auth };
                Ok(Named::ToPull(Box::new(pull)))
            }
        }
    }

    fn begin_stage(&mut self, build: &mut Build, from: &Instruction) -> Result<Next, Complaint> {
        check_platform(&build.options.platform)?;
        check_platform(from.flag("platform"))?;
        if from.flag("platform").is_empty()
            && !build.current.instruction.flag("platform").is_empty()
        {
            // only BuildKit sets `$BUILDPLATFORM`
            return Err(NO_PLATFORM.into());
        }
        if from.arg(0).is_empty() {
            let written = build.current.instruction.arg(0);
            return Err(format!("base name ({written}) should not be blank").into());
        }
        let image = match self.stage_or_image(build, from.arg(0))? {
            Named::Here(image) => image,
            Named::ToPull(pull) => return Ok(Next::Ask(Wait::Pull, *pull)),
        };
        let mut config = image.as_ref().map(|image| image.config.clone()).unwrap_or_default();
        if !config.env.iter().any(|entry| entry.starts_with("PATH=")) {
            config.env.push(PATH.to_owned());
        }
        let triggers = std::mem::take(&mut config.on_build);
        if !triggers.is_empty() {
            let (count, plural) = (triggers.len(), if triggers.len() > 1 { "s" } else { "" });
            self.say(build, &format!("# Executing {count} build trigger{plural}"));
        }
        build.todo.extend(
            self::triggers(&triggers, &mut build.triggers, self.release())?.into_iter().rev(),
        );
        build.arguments.begin_stage();
        let missed = build.options.no_cache;
        build.stage = Some(Stage { name: from.stage(), image, config, missed, ..Stage::default() });
        Ok(self.end_step(build, STEP_US.0))
    }

    fn run_step(&mut self, build: &mut Build, run: &Instruction) -> Result<Next, Complaint> {
        if let Some(flag) = run.flags.first() {
            return Err(needs_buildkit(flag).into());
        }
        let config = &build.stage.get_or_insert_default().config;
        let cmd = dockerfile::command(run, config);
        // other arguments make another step of the same line
        let mut command = build.arguments.beside(&config.env, false);
        if !build.arguments.beside(&config.env, true).is_empty() {
            command.insert(0, format!("|{}", command.len()));
        }
        command.extend_from_slice(&cmd);
        Ok(self.cached(build, command).unwrap_or_else(|| build.create(cmd, true)))
    }

    fn copy_step(
        &mut self,
        build: &mut Build,
        copy: &Instruction,
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        if !copy.flag("chmod").is_empty() {
            return Err(needs_buildkit("chmod").into());
        }
        if !copy.flag("exclude").is_empty() {
            return Err(needs_buildkit("exclude").into());
        }
        let (from, stages) = (copy.flag("from"), build.earlier.len());
        let named = match from.parse::<usize>() {
            _ if from.is_empty() => Ok(None),
            Ok(index) if index == stages => Err("refers to current build stage".into()),
            Ok(index) => match build.earlier.get(index) {
                Some(stage) => Ok(Some(Named::Here(stage.image.clone()))),
                None => Err("index out of bounds".into()),
            },
            Err(_) => self.stage_or_image(build, from).map(Some),
        };
        let source = match named.map_err(|why| of_source(copy, why))? {
            None => build.context.clone(),
            Some(Named::Here(image)) => image.map(|image| image.files.clone()).unwrap_or_default(),
            Some(Named::ToPull(pull)) => return Ok(Next::Ask(Wait::Pull, *pull)),
        };
        let sources = Sources::find(copy, &source, Builder::Classic, &mut build.copied)?;
        let command = build.no_operation(&[&format!("#(nop) {}", sources.told())]);
        if let Some(next) = self.cached(build, command) {
            return Ok(next);
        }
        let stage = build.stage.get_or_insert_default();
        let mut files = stage.image.as_ref().map(|image| image.files.clone()).unwrap_or_default();
        let alike = self.last_named(&build.options.tags);
        sources.copy(&mut files, &stage.config.working_dir, &alike, &mut build.copied, now)?;
        self.keep(build, files, now)?;
        Ok(self.end_step(build, STEP_US.1))
    }

    /// The files of the image that got a name last, one of `tags` if there is one. A new build
    /// copies mostly the same files.
    pub(super) fn last_named(&self, tags: &[String]) -> FileTree {
        let same = tags.iter().find_map(|tag| self.find_image(tag).ok());
        let last = || self.images.last_tagged().map(|i| Rc::clone(&i.data));
        same.or_else(last).map(|image| image.files.clone()).unwrap_or_default()
    }

    /// Ends the step if an earlier build has made the same of the same image. The newest counts.
    fn cached(&mut self, build: &mut Build, command: Vec<String>) -> Option<Next> {
        build.current.command = command;
        let (base, missed) = (build.base(), build.stage().missed);
        let made = self.images.made_by(&base, &build.current.command);
        let Some(image) = made.filter(|_| !missed) else {
            build.stage().missed = true;
            return None;
        };
        build.stage().image = Some(Rc::clone(image));
        self.say(build, " ---> Using cache");
        Some(self.end_step(build, STEP_US.0))
    }

    /// Stores the step's image.
    fn keep(
        &mut self,
        build: &mut Build,
        files: FileTree,
        now: Timestamp,
    ) -> Result<(), Complaint> {
        let how = Committed {
            container: build.current.container,
            author: build.stage().author.clone(),
            command: std::mem::take(&mut build.current.command),
            base: build.base(),
            is_built: true,
            ..Committed::default()
        };
        let stage = build.stage();
        let making = Making { config: stage.config.clone(), files, comment: String::new(), how };
        let id = self.derive(&stage.image.take().unwrap_or_default(), making, now)?;
        stage.image = self.images.get(&id).map(|image| Rc::clone(&image.data));
        Ok(())
    }

    /// The step's container has done its work: its files are the step's image.
    pub(super) fn keep_container(
        &mut self,
        build: &mut Build,
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        let id = build.current.container.filter(|id| self.containers.contains_key(id));
        let id = id.ok_or("the container of this step has been removed")?;
        let files = self.files_to_keep(id);
        let kept = build.with_kit(|build, kit| self.keep_layer(build, kit, files.clone(), now));
        kept.unwrap_or_else(|| self.keep(build, files, now))?;
        Ok(match build.options.remove || build.options.force_remove {
            true => Next::Ask(Wait::Remove, removal(id)),
            false => self.end_step(build, STEP_US.1),
        })
    }
}
