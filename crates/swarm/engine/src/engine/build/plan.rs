//! BuildKit's plan: before anything runs, it works out every instruction of the stages that are
//! needed, with its title and the configuration behind it (`dockerfile2llb/convert.go`).

use super::arguments::Variables;
use super::kit::{Base, Task};
use super::outline::{Origin, Outline, Section, full_name};
use super::step::{PATH, triggers};
use crate::dockerfile::{
    self, Expander, Instruction, Mistake, Mount, MountKind, Reading, Seen, Style, at,
};
use crate::registry::ImageConfig;
use api::{Complaint, Labels, Release};
use std::collections::{BTreeMap, BTreeSet};

/// The folder from which a here-document with `#!` is run.
const SCRIPTS: &str = "/dev/pipes";
const MAX_MOUNTS: usize = 20;

/// An instruction that is ready to be carried out.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Operation {
    /// With its variables filled in.
    pub(super) instruction: Instruction,
    /// Empty if it changes no file, and so is no step.
    pub(super) title: String,
    /// Its row of the history; empty if it leaves none.
    pub(super) told: String,
    /// The configuration behind it.
    pub(super) config: ImageConfig,
    /// The variables of a `RUN`, the stage's arguments among them.
    pub(super) env: Vec<String>,
    /// Where a `COPY` reads.
    pub(super) from: Origin,
    pub(super) mounts: Vec<(Mount, Origin)>,
    /// The cache is not asked.
    pub(super) fresh: bool,
}

/// A stage, as far as it is planned. A stage that begins with another inherits all of it.
#[derive(Clone, Default)]
struct Planned {
    config: ImageConfig,
    variables: Variables,
    seen: Seen,
}

/// What a plan is made of, and the plan so far.
pub(super) struct Planner<'p> {
    pub(super) outline: &'p Outline,
    pub(super) bases: &'p BTreeMap<String, Base>,
    pub(super) given: &'p Labels,
    pub(super) style: &'p mut Style,
    /// Whether the cache is not to be asked for a stage.
    pub(super) fresh: &'p dyn Fn(&Section) -> bool,
    pub(super) tasks: Vec<Task>,
    /// The images that have their step.
    pub(super) fetched: BTreeSet<String>,
}

fn is_step(instruction: &Instruction) -> bool {
    matches!(instruction.name.as_str(), "ADD" | "COPY" | "RUN" | "WORKDIR")
}

/// The path and the text of the here-document that a `RUN` starts as a program.
fn program(run: &Instruction) -> Option<(String, String)> {
    let script = run.script().filter(|_| run.name == "RUN")?;
    let content = script.content();
    content.starts_with("#!").then(|| (format!("{SCRIPTS}/{}", script.name), content))
}

impl Planner<'_> {
    /// The tasks of the needed stages, in their order.
    pub(super) fn plan(mut self) -> Result<Vec<Task>, Mistake> {
        let (mut planned, mut count) = (BTreeMap::new(), 0);
        for (index, section) in (0..).zip(&self.outline.stages).filter(|(_, it)| it.needed) {
            let mut stage = match &section.base {
                Origin::Stage(earlier) => planned.get(earlier).cloned().unwrap_or_default(),
                Origin::Image(written) => Planned::of(self.base(written)?.1.image.config.clone()),
                Origin::Context | Origin::Scratch => {
                    Planned::of(ImageConfig { working_dir: "/".to_owned(), ..Default::default() })
                }
            };
            stage.seen.begin_stage();
            let texts = std::mem::take(&mut stage.config.on_build);
            let triggers = triggers(&texts, &mut count, Release::V29);
            self.stage(index, section, &triggers.map_err(at(section.from.lines()))?, &mut stage)?;
            planned.insert(index, stage);
        }
        self.style.verdict()?;
        Ok(self.tasks)
    }

    fn base(&self, written: &str) -> Result<(String, &Base), Complaint> {
        let name = full_name(written)?;
        let missing = || api::not_modelled(api::note!("note.build.trigger-copy"));
        let base = self.bases.get(&name).ok_or_else(missing)?;
        Ok((name, base))
    }

    /// Gives an image its step, unless it has one.
    fn fetch(&mut self, origin: &Origin, prefix: &str) -> Result<(), Complaint> {
        let Origin::Image(written) = origin else { return Ok(()) };
        let (name, base) = self.base(written)?;
        let title = format!("{prefix}FROM {}", base.shown);
        if self.fetched.insert(name.clone()) {
            self.tasks.push(Task::Fetch { name, title });
        }
        Ok(())
    }

    fn stage(
        &mut self,
        index: u32,
        section: &Section,
        triggers: &[Instruction],
        stage: &mut Planned,
    ) -> Result<(), Mistake> {
        let name = if self.outline.has_many() { self.outline.name(index) + " " } else { "".into() };
        let prefix = |step: usize, all: usize| {
            let width = all.to_string().len();
            format!("[{name}{step:width$}/{all}] ")
        };
        let steps = |all: &[Instruction]| all.iter().filter(|one| is_step(one)).count();
        let mut step = usize::from(matches!(section.base, Origin::Image(_)));
        let own = step + steps(&section.instructions);
        self.tasks.push(Task::Stage { index, base: section.base.clone() });
        self.fetch(&section.base, &prefix(step, own))?;
        let (all, mut has_cmd) = (own + steps(triggers), false);
        for written in triggers.iter().chain(&section.instructions) {
            let here = at(written.lines());
            let mut operation = self.operation(written, stage, &mut has_cmd).map_err(here)?;
            let lines = written.lines();
            operation.from = self.outline.origin(written.flag("from"), index, lines)?;
            self.fetch(&operation.from, "").map_err(here)?;
            for (mount, origin) in &mut operation.mounts {
                *origin = self.outline.origin(&mount.from, index, lines)?;
                self.fetch(origin, "").map_err(here)?;
            }
            // The root is always there, so `WORKDIR /` counts among the steps and is none.
            if is_step(written) && operation.told != "WORKDIR /" {
                step += 1;
                let trigger = if written.line == 0 { "ONBUILD " } else { "" };
                let text = title(written, &operation, &stage.variables, self.outline.escape);
                operation.title = format!("{}{trigger}{text}", prefix(step, all));
            }
            operation.fresh = (self.fresh)(section) && written.name != "WORKDIR";
            let inline = match written.name.as_str() {
                "ADD" | "COPY" => written.documents.len(),
                _ => usize::from(program(written).is_some()),
            };
            let preparing = || Task::Report("[internal] preparing inline document".to_owned());
            self.tasks.extend((0..inline).map(|_| preparing()));
            self.tasks.push(Task::Do(Box::new(operation)));
        }
        Ok(())
    }

    /// Works an instruction out, and changes the stage as it will.
    fn operation(
        &mut self,
        written: &Instruction,
        stage: &mut Planned,
        has_cmd: &mut bool,
    ) -> Result<Operation, Complaint> {
        let Planned { config, variables, seen } = stage;
        let mut expander = Expander::new(&variables.env, self.outline.escape);
        let instruction = expander.instruction(written);
        self.style.unset(written.lines(), &expander.unset, [&variables.env, &variables.declared]);
        let mut instruction = instruction?;
        self.style.instruction(&instruction, seen, !config.shell.is_empty());
        if instruction.name == "HEALTHCHECK" {
            // Unlike the classic builder, BuildKit keeps nothing of an earlier check.
            config.healthcheck = None;
        }
        let told = dockerfile::apply(&instruction, config, has_cmd)?;
        let mut told = dockerfile::told_by_buildkit(&instruction).unwrap_or(told);
        let mut operation = Operation::default();
        match instruction.name.as_str() {
            "ARG" => {
                let globals = Some(&self.outline.globals);
                told = variables.declare(&instruction.args, self.given, globals)?;
            }
            "ENV" => {
                for [name, value] in instruction.args.as_chunks().0 {
                    variables.set(name, value)?;
                }
            }
            "ONBUILD" => told.clear(),
            "ADD" | "COPY" => check_copy(&instruction)?,
            "RUN" => {
                if let Some(script) = instruction.script() {
                    let path = program(&instruction).map(|(path, _)| path);
                    instruction.args = vec![path.unwrap_or_else(|| script.content())];
                } else if !instruction.listed {
                    instruction.args = vec![instruction.with_documents()];
                }
                for mount in instruction.values("mount") {
                    if operation.mounts.len() == MAX_MOUNTS {
                        return api::lacking(api::note!("note.build.mounts"));
                    }
                    let mount = Mount::read(mount, &config.working_dir)?;
                    operation.mounts.push((mount, Origin::Context));
                }
                let script = program(written).map(Mount::script);
                operation.mounts.extend(script.map(|mount| (mount, Origin::Context)));
                let command = dockerfile::command(&instruction, config).join(" ");
                told = format!("RUN {}{command} # buildkit", variables.told());
                operation.env.clone_from(&variables.env);
            }
            _ => {}
        }
        Ok(Operation { instruction, told, config: config.clone(), ..operation })
    }
}

impl Planned {
    fn of(mut config: ImageConfig) -> Self {
        if !config.env.iter().any(|entry| entry.starts_with("PATH=")) {
            config.env.push(PATH.to_owned());
        }
        let variables = Variables { env: config.env.clone(), declared: Vec::new() };
        Self { config, variables, seen: Seen::default() }
    }
}

/// Refuses a `COPY` or an `ADD` that no files could make right.
fn check_copy(copy: &Instruction) -> Result<(), Complaint> {
    let mode = copy.flag("chmod");
    if copy.name == "COPY" && copy.args.iter().any(|word| api::is_url(word)) {
        Err(super::copy::NO_URL.into())
    } else if copy.args.last().is_some_and(|word| word.starts_with("<<")) {
        Err(format!("{} cannot accept a heredoc as a destination", copy.name).into())
    } else if let Some(open) =
        copy.args.iter().rev().skip(1).find(|it| it.rfind('[') > it.rfind(']'))
    {
        Err(format!("invalid includepatterns: [{open}]: syntax error in pattern").into())
    } else if !copy.flag("exclude").is_empty() {
        Err(api::not_modelled_but(
            format!("{} --exclude", copy.name),
            api::note!("note.build.use-ignore"),
        )
        .into())
    } else if !copy.flag("checksum").is_empty() && !api::is_url(copy.arg(0)) {
        Err("checksum requires HTTP(S) or Git sources".into())
    } else if !mode.is_empty() && sh::new_mode(0, mode).is_none() {
        let how = "it should be octal string and between 0 and 07777";
        Err(format!("invalid chmod parameter: '{mode}'. {how}").into())
    } else {
        Ok(())
    }
}

/// An instruction as its step shows it: with the values of its variables, and stars for secrets.
fn title(written: &Instruction, operation: &Operation, known: &Variables, escape: char) -> String {
    let mounts = operation.mounts.iter().map(|(mount, _)| mount);
    let secrets = mounts.filter(|mount| mount.kind == MountKind::Secret && !mount.env.is_empty());
    let stars = secrets.map(|secret| format!("{}=****", secret.env));
    let env: Vec<String> = known.env.iter().cloned().chain(stars).collect();
    let rest = written.text.get(written.keyword().len()..).unwrap_or_default();
    let reading = if written.name == "RUN" { Reading::Command } else { Reading::Word };
    let rest = Expander::new(&env, escape).text(rest, reading).unwrap_or_else(|_| rest.to_owned());
    let summary = written.script().filter(|_| written.name == "RUN").map(|script| {
        let mut lines = script.text.trim().lines();
        let first = lines.next().unwrap_or_default();
        format!(" ({first}{})", if lines.next().is_some() { "..." } else { "" })
    });
    format!("{}{rest}{}", written.name, summary.unwrap_or_default())
}
