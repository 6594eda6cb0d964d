//! Compose on one machine: `docker-compose` 1.29.2, and the plugin `docker compose` 2.21 or 5.5.
//!
//! They are one implementation: [`Voice`] says which one speaks. In a lab of 29 both names call the
//! plugin 5.5.1.
//!
//! | module | what it does |
//! |---|---|
//! | `words` | command lines, and both programs' commands, flags and help |
//! | `find` | which files the crate `compose` is to read |
//! | `config` | the project as YAML |
//! | `container`, `resources`, `images`, `plan` | what a service needs from the daemon |
//! | `up`, `attend`, `life`, `once`, `show`, `lists` | the commands |
//! | `work`, `board`, `watch` | requests side by side, their progress, the containers' logs |
//!
//! **Left out:** colours; tables folded to a narrow terminal; Python's tracebacks, of which the
//! last line is shown; `--resolve-image-digests`; the flags that `words` notes. Of the plugin:
//! `--dry-run`. Of 2.21: the layers of a pull, and BuildKit. Of 5.5: the menu below an attached
//! `up`, the commands and flags in [`LACKING`], and `buildx bake`: images are built one after
//! the other by `docker build`. More than 200 services or containers in a project, more than 100
//! files, and a file of more than 100,000 lines or 4 MB are refused.

mod attend;
mod board;
mod config;
mod container;
mod find;
mod images;
mod life;
mod lists;
mod once;
mod plan;
mod resources;
mod show;
mod up;
mod watch;
pub(crate) mod words;
mod work;

pub use find::check;
pub(crate) use work::{Outcome, Work};

use crate::flags::Parsed;
use crate::message::{FROM_DAEMON, Message, MessageKind};
use crate::process::Env;
use crate::script::{Cx, Flow, Stop, confused, exit, fail};
use api::Release::{self, V29};
use api::{
    ContainerInspect, ContainerStatusWord as Status, ErrorKind, Filters, Noun, Request, Response,
};
use compose::project::Program::{self, Plugin, Standalone};
use compose::project::model::{Project, Service};
use compose::project::variables::UNDECODABLE;

/// How long Python takes to start. A container that fails at once has ended by the next command.
const PYTHON_MS: u64 = 400;

/// How Compose's labels begin.
const LABEL: &str = "com.docker.compose.";

/// Commands and flags of the plugin that are refused, because their whole point is missing here.
#[rustfmt::skip]
const LACKING: &[&str] = &[
    "bridge", "publish", "watch", "--check", "--dry-run", "--lock-image-digests", "--models",
    "--print", "--resolve-image-digests", "--variables",
];

/// Which program speaks, and how it shows its progress.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Voice {
    program: Program,
    release: Release,
    progress: Progress,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Progress {
    /// A line for each event.
    #[default]
    Plain,
    /// The cursor may move.
    Terminal,
    Json,
    Quiet,
}

impl Voice {
    /// The program that answers in a release when `called` is typed.
    fn of(called: Program, release: Release) -> Self {
        Self { program: release.pick(called, Plugin), release, progress: Progress::Plain }
    }

    /// Whether the plugin 5.5 speaks.
    fn is_5(self) -> bool {
        self.release >= V29
    }

    /// The status of a kind of failure: only the plugin 2.21 has its own for each.
    fn status(self, of_2: i32) -> i32 {
        self.pick(1, self.release.pick(of_2, 1))
    }

    /// Takes the manner of progress from the flags before the command.
    fn showing(self, cx: &Cx<'_>, global: &Parsed) -> Flow<Self> {
        let usual = cx.env.vars.get("COMPOSE_PROGRESS").filter(|_| self.is_5());
        let asked = global.get("progress").or(usual.map(String::as_str)).unwrap_or("");
        let progress = match (asked, global.str("ansi")) {
            ("quiet" | "none", _) if self.is_5() => Progress::Quiet,
            ("json", _) if self.is_5() => Progress::Json,
            (other, _) if self.is_5() && !matches!(other, "" | "auto" | "tty" | "plain") => {
                return fail(format!("unsupported --progress value \"{other}\""));
            }
            (_, "always") if !self.is_5() => Progress::Terminal,
            ("plain", _) | (_, "never") => Progress::Plain,
            _ if cx.env.stderr_tty && !global.bool("no-ansi") => Progress::Terminal,
            _ => Progress::Plain,
        };
        Ok(Self { progress, ..self })
    }

    /// Tells how the command is getting on. The plugin does that on standard error.
    fn inform(self, cx: &mut Cx<'_>, text: &str) {
        if self.is(Standalone) { cx.line(text) } else { cx.err_line(text) }
    }

    /// Like [`Self::inform`], for why `up` stops. Off a terminal, 5.5 prints that as an event.
    fn stopping(self, cx: &mut Cx<'_>, text: &str) {
        let event = self.is_5() && self.progress != Progress::Terminal;
        self.inform(cx, &format!("{}{text}", if event { " Compose Stopping " } else { "" }));
    }

    fn is(self, program: Program) -> bool {
        self.program == program
    }

    fn pick<T>(self, standalone: T, plugin: T) -> T {
        self.program.pick(standalone, plugin)
    }

    /// `docker-compose` names the level of a message on a terminal only.
    fn logged(self, level: &str, text: &str) -> String {
        if self.is(Standalone) && self.progress == Progress::Terminal {
            format!("{level}: {text}")
        } else {
            text.to_owned()
        }
    }

    fn warn(self, cx: &mut Cx<'_>, text: &str) {
        if self.is(Standalone) {
            cx.err_line(self.logged("WARNING", text))
        } else {
            cx.warning(text)
        }
    }

    fn version(self) -> &'static str {
        self.pick("1.29.2", self.release.pick("2.21.0", "5.5.1"))
    }

    /// Ends with a container's status; `docker-compose` logs one that is not 0 as an error.
    fn leave(self, code: i32) -> Flow {
        exit(code, if self.is(Standalone) && code != 0 { code.to_string() } else { String::new() })
    }
}

/// A command under way.
struct Run<'a> {
    voice: Voice,
    command: &'a str,
    flags: &'a Parsed,
    project: &'a Project,
    /// Volumes and other objects count even if no service uses them.
    all_resources: bool,
}

/// Runs the words behind `compose`, or behind the program `docker-compose`.
pub(crate) fn main(cx: &mut Cx<'_>, words: &[String], called: Program) -> Flow {
    let voice = Voice::of(called, cx.release());
    let columns =
        if cx.env.stdin_tty && cx.env.columns > 0 { cx.env.columns as usize - 1 } else { 79 };
    let line = match words::read(words, voice, columns) {
        Ok(line) => line,
        Err(words::Instead::Help(text)) => {
            cx.out(text);
            return Ok(());
        }
        Err(words::Instead::Refusal(code, text)) => {
            return exit(code, text.map(|text| text.trim_end().to_owned()));
        }
    };
    if let Some(flag) = ["context", "host"].iter().find(|flag| line.global.changed(flag))
        && called == Plugin
    {
        return fail(Message::of(MessageKind::UnknownFlag((*flag).to_owned()), voice.release));
    }
    // Only under the name `docker-compose` does 5.5 obey `--version`.
    if voice.is_5() && called == Plugin && line.global.bool("version") {
        return words::help("", voice, columns).map(|text| cx.out(text)).or_else(fail);
    }
    if ["up", "create", "run", "build"].contains(&line.command) {
        crate::settings::apply(cx, "compose", &mut Parsed::default());
    }
    crate::format::check(&line.flags)?;
    let voice = voice.showing(cx, &line.global)?;
    match carry_out(cx, voice, &line) {
        // `docker-compose` 1.29 loses the errors of `exec`
        Err(Stop::Fail { code, .. }) if voice.is(Standalone) && line.command == "exec" => {
            exit(code, "")
        }
        Err(Stop::Fail { code, text })
            if voice.is(Standalone)
                && text.tells_of(|it| matches!(it, ErrorKind::NoDaemon { .. })) =>
        {
            exit(
                code,
                "docker.errors.DockerException: Error while fetching server API version: \
             ('Connection aborted.', FileNotFoundError(2, 'No such file or directory'))",
            )
        }
        // Python's own errors do not pass through the log.
        Err(Stop::Fail { code, text }) if text.text.starts_with(UNDECODABLE) => exit(code, text),
        Err(Stop::Fail { code, text }) if voice.is(Standalone) && !text.is_empty() => {
            exit(code, text.map(|text| voice.logged("ERROR", bare(text))))
        }
        flow => flow,
    }
}

fn carry_out(cx: &mut Cx<'_>, voice: Voice, line: &words::Line) -> Flow {
    let (global, flags) = (&line.global, &line.flags);
    if voice.is(Standalone) && global.bool("no-ansi") {
        let text = "--no-ansi option is deprecated and will be removed in future versions. Use \
                    `--ansi never` instead.";
        cx.err_line(text);
    }
    if voice.is_5() && global.bool("no-ansi") {
        cx.err_line("option '--no-ansi' is DEPRECATED ! Please use '--ansi' instead.");
    }
    let asked = |name: &&&str| match name.strip_prefix("--") {
        Some(flag) => global.bool(flag) || flags.bool(flag),
        None => **name == line.command,
    };
    if let Some(name) = LACKING.iter().find(asked) {
        return crate::command::not_modelled(&format!("compose {name}"));
    }
    cx.no_effect(|| line.without_effect.clone());
    match line.command {
        "version" => return show::version(cx, voice, flags),
        "help" => {
            return words::help(flags.arg(0), voice, 0).map(|text| cx.out(text)).or_else(fail);
        }
        "ls" => return lists::projects(cx, flags),
        _ => {}
    }
    if voice.is_5() {
        // These refusals come before the files are read, and so without their warnings.
        up::no_conflict(voice, flags)?;
        life::images_to_remove(voice, flags)?;
    }
    if voice.is(Standalone) {
        cx.run(|| crate::sub::Sub::Sleep(PYTHON_MS))?;
    }
    let project = cx.once(|cx| find::project(cx, voice, line))?;
    let all_resources = !voice.is_5() || global.bool("all-resources");
    let run = Run { voice, command: line.command, flags, project: &project, all_resources };
    if !flags.str("timeout").is_empty() && flags.i64("timeout").is_none() {
        return fail(format!("invalid timeout: {}", flags.str("timeout")));
    }
    match line.command {
        "attach" | "commit" | "export" => run.pass_on(cx),
        "build" => run.build(cx),
        "config" => run.config(cx),
        "cp" => run.copy(cx),
        "create" => run.create(cx),
        "down" => run.down(cx),
        "events" => run.events(cx),
        "exec" => run.exec(cx),
        "images" => run.images(cx),
        "logs" => run.logs(cx),
        "port" => run.port(cx),
        "ps" => run.ps(cx),
        "pull" => run.pull(cx),
        "push" => run.push(cx),
        "rm" => run.remove(cx),
        "run" => run.one_off(cx),
        "scale" if voice.is(Standalone) => run.scale(cx),
        "scale" => run.rescale(cx),
        "start" => run.start(cx),
        "stats" => run.stats(cx),
        "stop" => run.stop(cx, &flags.args, false).map(drop),
        "top" => run.top(cx),
        "up" => run.up(cx),
        "volumes" => run.volumes(cx),
        "wait" => run.wait(cx),
        verb => run.to_each(cx, verb),
    }
}

/// The status and the last words of `docker-compose` when Ctrl+C ends it.
pub(crate) fn aborted(env: &Env) -> (i32, String) {
    if env.release >= V29 {
        return (130, String::new());
    }
    let progress = if env.stderr_tty { Progress::Terminal } else { Progress::Plain };
    (1, Voice { progress, ..Voice::of(Standalone, env.release) }.logged("ERROR", "Aborting."))
}

/// A daemon's error without the words that Docker's own client puts before it.
fn bare(text: &str) -> &str {
    text.strip_prefix(FROM_DAEMON).unwrap_or(text)
}

/// Runs a command of `docker` whose errors and status go out as they are.
fn docker(cx: &mut Cx<'_>, words: &[String]) -> Flow<i32> {
    match cx.invoke(words) {
        Ok(()) => Ok(0),
        Err(Stop::Fail { code, text }) => {
            if !text.is_empty() {
                cx.complain(text);
            }
            Ok(code)
        }
        Err(Stop::Pending) => Err(Stop::Pending),
    }
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

/// The filter for what belongs to a project; without a name, to any project.
fn of_project(name: &str) -> Filters {
    let equals = if name.is_empty() { "" } else { "=" };
    Filters::from([("label".to_owned(), [format!("{LABEL}project{equals}{name}")].into())])
}

/// A container with Compose's labels.
struct Member(Box<ContainerInspect>);

impl Member {
    /// All of a project, the newest first.
    fn all(cx: &mut Cx<'_>, project: &str) -> Flow<Vec<Self>> {
        let Response::Containers(list) = cx.ask(Self::list(project))? else { return confused() };
        let inspect = list.iter().map(|container| inspect(&container.id.to_string()));
        let answers = cx.ask_all(inspect.collect())?.into_iter();
        Ok(answers
            .filter_map(|answer| match answer {
                Ok(Response::Container(container)) => Some(Self(container)),
                _ => None,
            })
            .collect())
    }

    fn list(project: &str) -> Request {
        Request::ContainerList { all: true, limit: -1, size: false, filters: of_project(project) }
    }

    fn name(&self) -> &str {
        self.0.summary.names.first().map_or("", String::as_str)
    }

    fn id(&self) -> String {
        self.0.summary.id.to_string()
    }

    fn label(&self, key: &str) -> &str {
        self.0.summary.labels.get(&format!("{LABEL}{key}")).map_or("", String::as_str)
    }

    fn service(&self) -> &str {
        self.label("service")
    }

    fn number(&self) -> u32 {
        self.label("container-number").parse().unwrap_or(0)
    }

    /// Whether `run` made it.
    fn one_off(&self) -> bool {
        self.label("oneoff") == "True"
    }

    fn status(&self) -> Status {
        self.0.summary.state.status
    }

    fn running(&self) -> bool {
        matches!(self.status(), Status::Running | Status::Paused | Status::Restarting)
    }
}

fn inspect(container: &str) -> Request {
    Request::ContainerInspect { container: container.to_owned(), size: false }
}

fn names(members: &[Member]) -> String {
    members.iter().map(Member::name).collect::<Vec<_>>().join(", ")
}

impl Run<'_> {
    fn service(&self, name: &str) -> Flow<&Service> {
        let missing = || Message::no_such(self.voice.pick("No", "no"), Noun::Service, name);
        self.project.service(name).map_or_else(|| fail(missing()), Ok)
    }

    /// The containers of these services; without names, of all that the file has.
    fn members(&self, cx: &mut Cx<'_>, services: &[String], one_off: bool) -> Flow<Vec<Member>> {
        // 5.5 looks for these commands' containers by their labels alone.
        let by_labels = self.project.files.is_empty() || find::BY_NAME.contains(&self.command);
        for name in services.iter().filter(|_| !(self.voice.is_5() && by_labels)) {
            self.service(name)?;
        }
        let mut members = Member::all(cx, &self.project.name)?;
        members.retain(|member| {
            let named = services.is_empty() || services.iter().any(|name| name == member.service());
            named && (one_off || !member.one_off()) && self.service(member.service()).is_ok()
        });
        Ok(members)
    }

    /// The running container of a service that `--index` names.
    fn indexed(&self, cx: &mut Cx<'_>, service: &str) -> Flow<Member> {
        let index = self.flags.u64("index").unwrap_or(self.voice.pick(1, 0));
        let members = self.members(cx, &owned(&[service]), false)?.into_iter();
        let fits = |member: &Member| index == 0 || u64::from(member.number()) == index;
        let found = members.filter(Member::running).filter(fits).min_by_key(Member::number);
        let missing = match index {
            _ if self.voice.is(Standalone) => format!("No container found for {service}_{index}"),
            0 => format!("service \"{service}\" is not running"),
            _ => format!("service \"{service}\" is not running container #{index}"),
        };
        found.map_or_else(|| fail(missing), Ok)
    }
}
