//! `docker build` (moby `builder/dockerfile`), in the classic manner or in BuildKit's.
//!
//! | module | what it does |
//! |---|---|
//! | here | a build from its request to its end, and the requests that it makes itself |
//! | `copy` | `COPY` and `ADD` |
//! | `arguments` | `ARG` and `--build-arg` |
//! | `step` | classic: what each instruction does; each step leaves an image |
//! | `outline`, `plan` | BuildKit: the stages that are needed, and their operations |
//! | `kit`, `operation` | BuildKit: its tasks and the steps that it reports; one operation |
//! | `cache`, `keys` | BuildKit: what steps have left, and the hashes that name it |
//!
//! A build pulls, and makes, starts and removes containers, through the same requests as a
//! person, with numbers of its own ([`BUILD_CALLS`]). Each answer gives it its next turn.
//!
//! **Left out:** `--squash`, `--cache-from`, other platforms, `ADD` of an address. A layer's size
//! is that of the lab's files, in which a program has a few bytes.

mod arguments;
pub(super) mod cache;
mod copy;
mod export;
mod keys;
pub(super) mod kit;
mod operation;
mod outline;
mod plan;
mod step;

use super::{Engine, Job};
use crate::dockerfile::{Dockerfile, Instruction};
use crate::registry::{ImageConfig, ImageData, Reference};
use api::{
    ApiError, BuildItem, BuildOptions, Complaint, ContainerId, Item, PullItem, Release, Request,
    Response, StepEnd, Timestamp,
};
use arguments::Arguments;
use kit::Kit;
use os::files::{Errno, FileTree};
use sim::Streams;
use support::Rc;

/// Numbers of a build's own calls have this bit set, beside twice the build's number.
pub(super) const BUILD_CALLS: u64 = 1 << 62;
/// Set in the number of the call that brings a container's output.
const OUTPUT: u64 = 1;
/// Microseconds between two steps, and for one that has stored an image (ours).
const STEP_US: (u64, u64) = (2_000, 60_000);
/// Bytes of output that `--quiet` keeps for the case of a failure.
const MAX_HELD: usize = 256 << 10;

/// What a build's own request came to.
pub(super) type Answer = Result<Response, ApiError>;

/// What a build waits for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Wait {
    /// The time for its next instruction.
    #[default]
    Turn,
    Pull,
    /// A registry tells BuildKit of an image.
    Resolve,
    Create,
    Start,
    Exit,
    Remove,
}

/// What a build does next.
enum Next {
    Ask(Wait, Request),
    /// The next instruction, after so many microseconds.
    Later(u64),
    End(Response),
}

/// The instruction that a build is at.
#[derive(Clone, Debug, Default, PartialEq)]
struct Current {
    instruction: Instruction,
    /// The image that it names has been pulled for it.
    pulled: bool,
    /// What the history and the cache know it by.
    command: Vec<String>,
    container: Option<ContainerId>,
    /// The exit status and text with which the build ends once the container is gone.
    failure: Option<(i32, String)>,
}

/// A stage, as far as it is built.
#[derive(Clone, Debug, Default, PartialEq)]
struct Stage {
    name: String,
    /// Absent: `scratch`.
    image: Option<Rc<ImageData>>,
    config: ImageConfig,
    author: String,
    has_cmd: bool,
    /// A step was not in the cache, so no later one is sought there.
    missed: bool,
}

/// A build under way.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Build {
    /// The client's call.
    call: u64,
    /// Without the context's bytes.
    options: BuildOptions,
    context: FileTree,
    escape: char,
    /// The next one is the last. Triggers of a base image have no line.
    todo: Vec<Instruction>,
    /// The last step shown, and how many there are.
    shown: (u32, u32),
    /// Triggers that base images have brought.
    triggers: u32,
    /// Bytes that `COPY` and `ADD` have looked at.
    copied: u64,
    arguments: Arguments,
    earlier: Vec<Stage>,
    /// Absent before the first `FROM`.
    stage: Option<Stage>,
    current: Current,
    wait: Wait,
    /// Output that `--quiet` holds back.
    held: Vec<u8>,
    /// Absent for the classic builder.
    kit: Option<Box<Kit>>,
}

/// The build that a call of its own belongs to.
pub(super) const fn owner(call: u64) -> Option<u64> {
    if call >> 62 == 1 { Some((call ^ BUILD_CALLS) >> 1) } else { None }
}

const fn call_of(build: u64) -> u64 {
    BUILD_CALLS | build << 1
}

/// The classic builder's Dockerfile, which is among the context's files.
fn definition(
    context: &mut FileTree,
    options: &BuildOptions,
    release: Release,
    now: Timestamp,
) -> Result<Dockerfile, Complaint> {
    for tag in &options.tags {
        if Reference::parse_as(release, tag).map_err(|it| it.message)?.digest.is_some() {
            return Err("build tag cannot contain a digest".into());
        }
    }
    let name = &options.dockerfile;
    let small = name == "Dockerfile" && !context.exists(name);
    let text = match context.read(if small { "dockerfile" } else { name }) {
        Ok(text) if text.is_empty() => {
            return Err(format!("the Dockerfile ({name}) cannot be empty").into());
        }
        Ok(text) => text,
        Err(Errno::IsDir) => {
            let path = format!("/var/lib/docker/tmp/docker-builder/{name}");
            return Err(format!(
                "unexpected error reading Dockerfile: read {path}: is a directory"
            )
            .into());
        }
        Err(_) => return Err(format!("Cannot locate specified Dockerfile: {name}").into()),
    };
    for path in &options.ignored {
        let _absent = context.remove_file(path, now);
    }
    let file = Dockerfile::read(&text, release);
    let file = file.map_err(|why| why.text.behind("failed to parse Dockerfile: "))?;
    file.check()?;
    Ok(file)
}

/// The instructions up to the end of the target's stage, and one for each `--label`.
fn plan(mut all: Vec<Instruction>, options: &BuildOptions) -> Result<Vec<Instruction>, Complaint> {
    let target = &options.target;
    if !target.is_empty() {
        let is_from = |instruction: &Instruction| instruction.name == "FROM";
        let first = all.iter().position(|i| is_from(i) && i.stage().eq_ignore_ascii_case(target));
        let first =
            first.ok_or_else(|| format!("failed to reach build target {target} in Dockerfile"))?;
        let rest = all.iter().skip(first + 1).take_while(|i| !is_from(i)).count();
        all.truncate(first + 1 + rest);
    }
    all.extend(options.labels.iter().map(|(key, value)| Instruction::label(key, value)));
    all.reverse();
    Ok(all)
}

impl Engine {
    /// Begins a build, or refuses it before its first step.
    pub(super) fn build(
        &mut self,
        call: u64,
        mut options: BuildOptions,
        now: Timestamp,
    ) -> Result<(), Complaint> {
        let mut context = super::image::archive::unpack(
            self.release(),
            &std::mem::take(&mut options.context),
            now,
        )?;
        let kit = options.buildkit.take().map(|asked| Box::new(Kit::new(asked)));
        let (mut file, mut todo) = (Dockerfile::default(), Vec::new());
        if kit.is_none() {
            file = definition(&mut context, &options, self.release(), now)?;
            todo = plan(file.instructions, &options)?;
        }
        let mut build = Build {
            call,
            arguments: Arguments::new(std::mem::take(&mut options.arguments)),
            options,
            context,
            escape: file.escape,
            shown: (0, u32::try_from(todo.len()).unwrap_or(u32::MAX)),
            todo,
            kit,
            ..Build::default()
        };
        self.write(&mut build, true, file.warnings.into_bytes());
        let number = self.ticket();
        self.builds.insert(number, build);
        self.after(now, STEP_US.0, Job::Build { number, answer: None });
        Ok(())
    }

    /// Output for the client. What programs write to standard error is red.
    fn write(&mut self, build: &mut Build, stderr: bool, mut bytes: Vec<u8>) {
        if bytes.is_empty() {
            return;
        }
        if build.kit.is_some() {
            return self.item(build.call, Item::Output { stderr, bytes });
        }
        if stderr {
            bytes = [b"\x1b[91m", bytes.as_slice(), b"\x1b[0m"].concat();
        }
        if build.options.quiet {
            build.held.extend(bytes);
            if build.held.len() > 2 * MAX_HELD {
                build.held.drain(..build.held.len() - MAX_HELD);
            }
        } else {
            self.item(build.call, Item::Output { stderr: false, bytes });
        }
    }

    /// A line of the classic builder.
    fn say(&mut self, build: &mut Build, line: &str) {
        if build.kit.is_none() {
            self.write(build, false, format!("{line}\n").into_bytes());
        }
    }

    /// A piece of a stream that a build has asked for goes on to its client.
    pub(super) fn build_item(&mut self, number: u64, item: Item) {
        let Some(mut build) = self.builds.remove(&number) else {
            return;
        };
        match item {
            Item::Output { stderr, bytes } => self.write(&mut build, stderr, bytes),
            Item::Pull(PullItem::Line(line)) if build.options.quiet => self.say(&mut build, &line),
            Item::Pull(PullItem::Layer { id, status, .. }) if build.options.quiet => {
                self.say(&mut build, &format!("{id}: {status}"));
            }
            Item::Pull(_) | Item::Note(_) => self.item(build.call, item),
            Item::Log(_) | Item::Event(_) | Item::Stats(_) | Item::Build(_) => {}
        }
        self.builds.insert(number, build);
    }

    /// The answer to a build's own call is its next turn, which is due at once.
    pub(super) fn build_answered(&mut self, call: u64, answer: Answer) {
        if let (Some(number), 0) = (owner(call), call & OUTPUT) {
            self.schedule(Timestamp(0), Job::Build { number, answer: Some(Box::new(answer)) });
        }
    }

    /// The client has gone: its build ends, with the container and the pull that it waits for.
    pub(super) fn cancel_build(&mut self, call: u64, now: Timestamp) {
        let found = self.builds.iter().find(|(_, build)| build.call == call);
        let Some(number) = found.map(|(number, _)| *number) else {
            return;
        };
        self.cancel(call_of(number), now);
        self.cancel(call_of(number) | OUTPUT, now);
        if let Some(id) = self.builds.remove(&number).and_then(|build| build.current.container) {
            self.schedule(now, Job::BuildLeft { id });
        }
    }

    /// Removes the container of a build that was given up.
    pub(super) fn build_left(&mut self, id: ContainerId, now: Timestamp, rng: &mut Streams) {
        self.handle(BUILD_CALLS | OUTPUT, removal(id), now, rng);
    }

    /// Lets a build go on until it waits again.
    pub(super) fn build_turn(
        &mut self,
        number: u64,
        answer: Option<Box<Answer>>,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let Some(mut build) = self.builds.remove(&number) else {
            // the container came after its build had been given up
            if let Some(Ok(Response::Created { id, .. })) = answer.as_deref()
                && let Some(id) = ContainerId::parse(id)
            {
                self.build_left(id, now, rng);
            }
            return;
        };
        let next = match answer {
            None => build
                .with_kit(|build, kit| self.next_task(build, kit, now))
                .unwrap_or_else(|| self.begin_step(&mut build, now)),
            Some(answer) => self.go_on(&mut build, *answer, now),
        };
        match next.unwrap_or_else(|why| {
            let why = self.tell_note(build.call, why);
            build.fail(1, why)
        }) {
            Next::Ask(wait, request) => {
                let container = build.current.container.filter(|_| wait == Wait::Start);
                build.wait = wait;
                self.builds.insert(number, build);
                if let Some(id) = container {
                    let container = id.to_string();
                    let attach = Request::ContainerAttach { container, stdin: false, logs: false };
                    self.handle(call_of(number) | OUTPUT, attach, now, rng);
                }
                self.handle(call_of(number), request, now, rng);
                if let Some(id) = container {
                    self.fill_mounts(number, id, now);
                }
            }
            Next::Later(us) => {
                self.builds.insert(number, build);
                self.after(now, us, Job::Build { number, answer: None });
            }
            Next::End(response) => {
                if let Some(lines) = build.kit.as_ref().and_then(|kit| kit.lines) {
                    self.report(&build, BuildItem::Blame(lines));
                }
                self.streams.remove(&(call_of(number) | OUTPUT));
                self.done(build.call, Ok(response));
            }
        }
    }

    /// What follows the answer that a build has waited for.
    fn go_on(
        &mut self,
        build: &mut Build,
        answer: Answer,
        now: Timestamp,
    ) -> Result<Next, Complaint> {
        let container = build.current.container.map(|id| id.to_string()).unwrap_or_default();
        let by_kit = build.kit.is_some();
        if build.wait == Wait::Exit {
            self.keep_mounts(build, now);
        }
        match (build.wait, answer) {
            (Wait::Resolve, answer) => self.base_resolved(build, answer),
            (Wait::Create | Wait::Start, Err(why)) if by_kit => {
                Err(self.not_started(build, &why.message).into())
            }
            (Wait::Remove, removed) => {
                let id = build.current.container.take().map(|id| id.short()).unwrap_or_default();
                let line = match removed {
                    Ok(_) => {
                        let removed = self.release().pick("Removing", " ---> Removed");
                        format!("{removed} intermediate container {id}")
                    }
                    Err(why) => {
                        format!("Error removing intermediate container {id}: {}", why.message)
                    }
                };
                self.say(build, &line);
                Ok(match build.current.failure.take() {
                    Some((code, why)) => build.fail(code, why),
                    None => self.end_step(build, STEP_US.1),
                })
            }
            (Wait::Pull, Err(why)) => Err(step::of_source(&build.current.instruction, why.into())),
            (_, Err(why)) => Err(why.into()),
            (Wait::Create, Ok(Response::Created { id, warnings })) => {
                for warning in warnings {
                    self.say(build, &format!(" ---> [Warning] {warning}"));
                }
                build.current.container = ContainerId::parse(&id);
                self.say(build, &format!(" ---> Running in {}", id.get(..12).unwrap_or(&id)));
                match build.current.instruction.name == "RUN" {
                    true => Ok(Next::Ask(Wait::Start, Request::ContainerStart { container: id })),
                    false => self.keep_container(build, now),
                }
            }
            (Wait::Start, Ok(_)) => {
                let condition = "not-running".to_owned();
                Ok(Next::Ask(Wait::Exit, Request::ContainerWait { container, condition }))
            }
            (Wait::Exit, Ok(Response::Exit { code: 0, .. })) => self.keep_container(build, now),
            (Wait::Exit, Ok(Response::Exit { code, .. })) if by_kit => {
                Err(operation::failed(build, &format!("exit code: {code}")).into())
            }
            (Wait::Exit, Ok(Response::Exit { code, .. })) => {
                let config = build.stage.as_ref().map(|stage| stage.config.clone());
                let words = crate::dockerfile::command(
                    &build.current.instruction,
                    &config.unwrap_or_default(),
                );
                let why =
                    format!("The command '{}' returned a non-zero code: {code}", words.join(" "));
                Ok(build.fail(code, why))
            }
            (Wait::Pull, Ok(_)) => {
                build.current.pulled = true;
                self.do_instruction(build, now)
            }
            (Wait::Turn | Wait::Create | Wait::Exit, Ok(_)) => {
                unreachable!("a build got an answer to what it has not asked")
            }
        }
    }

    /// Shows the next instruction and begins with it.
    fn begin_step(&mut self, build: &mut Build, now: Timestamp) -> Result<Next, Complaint> {
        let Some(instruction) = build.todo.pop() else {
            return self.finish(build, now);
        };
        if instruction.name == "FROM" {
            build.earlier.extend(build.stage.take());
            let name = instruction.stage();
            if !name.is_empty() && build.earlier.iter().any(|stage| stage.name == name) {
                return Err(format!("{name} stage name already used").into());
            }
        }
        if instruction.line != 0 {
            build.shown.0 += 1;
            let (step, all) = build.shown;
            self.say(build, &format!("Step {step}/{all} : {}", instruction.text));
        }
        build.current = Current { instruction, ..Current::default() };
        self.do_instruction(build, now)
    }

    /// Shows the image that a step has led to. Triggers are a part of their `FROM`.
    fn end_step(&mut self, build: &mut Build, us: u64) -> Next {
        if build.kit.is_some() {
            self.report(build, BuildItem::End(StepEnd::Done));
        } else if let Some(stage) = &build.stage
            && build.todo.last().is_none_or(|next| next.line != 0)
        {
            let id = stage.image.as_ref().map(|image| image.id.short()).unwrap_or_default();
            self.say(build, &format!(" ---> {id}"));
        }
        Next::Later(us)
    }

    fn finish(&mut self, build: &mut Build, now: Timestamp) -> Result<Next, Complaint> {
        let unused = build.arguments.unused().join(" ");
        if !unused.is_empty() {
            self.say(
                build,
                &format!("[Warning] One or more build-args [{unused}] were not consumed"),
            );
        }
        let image = build.stage.take().and_then(|stage| stage.image);
        let id = image.ok_or("No image was generated. Is your Dockerfile empty?")?.id;
        self.find_image(&id.to_string()).map_err(|why| why.message)?;
        self.say(build, &format!("Successfully built {}", id.short()));
        let mut given = Vec::new();
        for tag in std::mem::take(&mut build.options.tags) {
            let tag = Reference::parse(&tag)?.with_default_tag();
            if !given.contains(&tag) {
                let name = self.name_image(id, &tag, now);
                self.say(build, &format!("Successfully tagged {name}"));
                given.push(tag);
            }
        }
        Ok(Next::End(Response::Created { id: format!("sha256:{id}"), warnings: Vec::new() }))
    }
}

fn removal(id: ContainerId) -> Request {
    Request::ContainerRemove { container: id.to_string(), force: true, volumes: true }
}

impl Build {
    /// Lends BuildKit's part beside the build, if it has one.
    fn with_kit<R>(&mut self, work: impl FnOnce(&mut Self, &mut Kit) -> R) -> Option<R> {
        let mut kit = self.kit.take()?;
        let result = work(self, &mut kit);
        self.kit = Some(kit);
        Some(result)
    }

    /// Ends the build. The container of its last step stays, unless `--force-rm` was given.
    fn fail(&mut self, code: i32, why: String) -> Next {
        if let (Some(id), true) = (self.current.container, self.options.force_remove) {
            self.current.failure = Some((code, why));
            return Next::Ask(Wait::Remove, removal(id));
        }
        let error = String::from_utf8_lossy(&self.held).into_owned() + &why;
        Next::End(Response::Exit { code, error })
    }
}
