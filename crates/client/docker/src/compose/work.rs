//! Requests side by side: stages that wait for other stages, each with jobs that run at once.
//!
//! A command plans all its requests ahead. It can, because it names the containers itself.

use super::board::{BUSY, Board, DONE, FAILED, WARNED};
use super::life::{REMOVE, STOP};
use super::watch::Watch;
use super::{LABEL, Run, bare};
use crate::process::{Call, Input, Step};
use crate::pull::Pull;
use crate::script::{Cx, Flow, Got, confused, error_text, fail};
use crate::sub::{Io, Sub, answer_of};
use api::{ContainerStatusWord as Status, ContainerSummary, Item, Request, Response};
use compose::project::Program::{self, Plugin, Standalone};
use std::collections::BTreeSet;

/// How often a container is looked at while something waits for it.
const POLL_MS: u64 = 500;

/// The status of a work that a signal has ended.
pub(super) const INTERRUPTED: i32 = -1;

/// Like [`INTERRUPTED`], for SIGTERM, which only 5.5 tells from Ctrl+C.
pub(super) const TERMINATED: i32 = -2;

/// The words for a deed: that of `docker-compose`, and the plugin's for its beginning and its end.
pub(super) type Verb = [&'static str; 3];

/// Requests one after the other, with their line of progress.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Job {
    /// Empty for a job that shows nothing.
    pub(super) label: String,
    pub(super) name: String,
    busy: String,
    pub(super) done: String,
    /// What 5.5 shows behind `done`.
    pub(super) details: String,
    /// Those that are not answered yet.
    asks: Vec<Request>,
    /// A pull, or a push.
    pub(super) pull: Option<Pull>,
    /// The layers of that stream are shown.
    pub(super) layers: bool,
    /// A condition of `depends_on`: the job looks at its container until it holds.
    until: String,
    /// The service of that container.
    service: String,
    /// A refusal is a warning only.
    pub(super) soft: bool,
    call: Option<Call>,
    error: Option<String>,
}

impl Job {
    /// Requests that show nothing.
    pub(super) fn silent(asks: Vec<Request>) -> Self {
        Self { asks, ..Self::default() }
    }

    fn is_over(&self) -> bool {
        self.asks.is_empty() && self.pull.is_none()
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum State {
    #[default]
    Waits,
    Runs,
    Done,
    Failed,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Stage {
    /// Whom an error is told of.
    owner: String,
    /// How many of the stages before it are not done yet.
    awaited: u32,
    /// One of the stages before it has failed.
    doomed: bool,
    /// The stages that wait for it.
    followers: Vec<u32>,
    /// Said when it begins.
    says: String,
    jobs: Vec<Job>,
    state: State,
}

/// Stages under way, and the logs that are shown meanwhile.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Work {
    board: Board,
    stages: Vec<Stage>,
    /// The stages that run, or whose waiting is over. An answer is of no concern to the others.
    active: BTreeSet<u32>,
    pub(super) watch: Option<Watch>,
    /// All lines are shown from the beginning, and no error before the end.
    pub(super) upfront: bool,
    /// A signal ends the work with [`INTERRUPTED`], and the command goes on.
    pub(super) catches: bool,
    /// Rounds of waiting that are left; without it there is no end to them.
    pub(super) patience: Option<u64>,
    sleeping: bool,
    /// It is a part of a longer work, which draws its block over this one's.
    part: bool,
}

/// How a work has ended.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Outcome {
    code: i32,
    /// The first error of each stage, with the stage's owner.
    errors: Vec<(String, String)>,
    /// The board of a part.
    board: Option<Board>,
}

impl Run<'_> {
    /// A work under the heading of 2.21 or that of 5.5.
    pub(super) fn work(&self, [of_2, of_5]: [&str; 2]) -> Work {
        let mut work = Work::default();
        work.board.voice = self.voice;
        self.voice.release.pick(of_2, of_5).clone_into(&mut work.board.title);
        work.board.shows_starts = self.command == "start" || self.flags.bool("detach");
        work
    }

    /// Does jobs side by side ahead of a work, in whose block 5.5 shows them. Gives their errors.
    pub(super) fn ahead(
        &self,
        cx: &mut Cx<'_>,
        of: &mut Work,
        jobs: Vec<Job>,
    ) -> Flow<Vec<String>> {
        let mut part = Work { board: of.board.clone(), part: true, ..Work::default() };
        for job in jobs {
            part.stage("", Vec::new(), vec![job]);
        }
        let Outcome { errors, board, .. } = outcome(cx, part)?;
        of.board = board.unwrap_or_default();
        Ok(errors.into_iter().map(|(_, why)| why).collect())
    }

    /// A job on an object; `kind` is the plugin's word before its name, with a blank.
    pub(super) fn job(&self, verb: Verb, kind: &str, name: &str, asks: Vec<Request>) -> Job {
        let [standalone, busy, done] = verb;
        Job {
            label: self.voice.pick(format!("{standalone} {name}"), format!("{kind}{name}")),
            name: name.to_owned(),
            busy: self.voice.pick("", busy).to_owned(),
            done: self.voice.pick("done", done).to_owned(),
            ..Job::silent(asks)
        }
    }

    /// A job on a container.
    pub(super) fn on(&self, verb: Verb, name: &str, asks: Vec<Request>) -> Job {
        self.job(verb, "Container ", name, asks)
    }

    /// A job that waits until a container meets a condition.
    pub(super) fn awaiting(&self, service: &str, name: &str, condition: &str) -> Job {
        let done = if condition.ends_with("successfully") { "Exited" } else { "Healthy" };
        let job = self.on(["", "Waiting", done], name, vec![super::inspect(name)]);
        let label = self.voice.pick(String::new(), job.label.clone());
        Job { label, until: condition.to_owned(), service: service.to_owned(), ..job }
    }

    /// Does a work. Gives its status and its errors; `docker-compose` has told them by then.
    pub(super) fn attempt(&self, cx: &mut Cx<'_>, work: Work) -> Flow<(i32, Vec<String>)> {
        let Outcome { code, errors: all, .. } = outcome(cx, work)?;
        let mut errors = Vec::new();
        for (owner, why) in all {
            // these two commands end with the error itself
            if self.voice.is(Standalone) && !matches!(self.command, "create" | "scale") {
                cx.err_line(format!("\nERROR: for {owner}  {why}"));
            }
            errors.push(why);
        }
        Ok((code, errors))
    }

    /// Does a work whose errors end the plugin, while `docker-compose` goes on.
    pub(super) fn finish(&self, cx: &mut Cx<'_>, work: Work) -> Flow<i32> {
        let (code, errors) = self.attempt(cx, work)?;
        errors.first().filter(|_| self.voice.is(Plugin)).map_or(Ok(code), fail)
    }
}

fn outcome(cx: &mut Cx<'_>, work: Work) -> Flow<Outcome> {
    match cx.run(|| Sub::Compose(Box::new(work)))? {
        Got::Composed(outcome) => Ok(*outcome),
        _ => confused(),
    }
}

impl Work {
    /// Adds a stage, and gives its number.
    pub(super) fn stage(&mut self, owner: &str, after: Vec<u32>, jobs: Vec<Job>) -> u32 {
        let (number, mut awaited) = (self.count(), 0);
        for before in after {
            if let Some(before) = self.stages.get_mut(before as usize) {
                before.followers.push(number);
                awaited += 1;
            }
        }
        if awaited == 0 {
            self.active.insert(number);
        }
        self.stages.push(Stage { owner: owner.to_owned(), awaited, jobs, ..Stage::default() });
        number
    }

    pub(super) fn count(&self) -> u32 {
        u32::try_from(self.stages.len()).unwrap_or(u32::MAX)
    }

    /// The stage that was added last says a line when it begins.
    pub(super) fn says(&mut self, line: &str) {
        if let Some(stage) = self.stages.last_mut() {
            stage.says = format!("{}{line}\n", stage.says);
        }
    }

    /// Gives more jobs to the stage that was added last.
    pub(super) fn extend(&mut self, jobs: Vec<Job>) {
        if let Some(stage) = self.stages.last_mut() {
            stage.jobs.extend(jobs);
        }
    }

    /// Takes the heading away, so that 5.5 prints a line for each event.
    pub(super) fn headless(mut self) -> Self {
        if self.board.voice.is_5() {
            self.board.title.clear();
        }
        self
    }

    /// Takes the lines of progress away.
    pub(super) fn hush(&mut self) {
        self.stages.iter_mut().flat_map(|stage| &mut stage.jobs).for_each(|job| job.label.clear());
    }

    fn jobs(&self) -> impl Iterator<Item = &Job> {
        self.stages.iter().flat_map(|stage| &stage.jobs)
    }

    pub(crate) const fn catches(&self) -> bool {
        self.catches
    }

    pub(crate) fn open_calls(&self) -> Vec<Call> {
        let pulls = self.jobs().flat_map(|job| &job.pull).flat_map(Pull::open_calls);
        let watched = self.watch.iter().flat_map(Watch::open_calls);
        self.jobs().filter_map(|job| job.call).chain(pulls).chain(watched).collect()
    }

    pub(crate) fn start(&mut self, io: &mut Io<'_>) -> Option<Got> {
        if self.upfront {
            self.board.add(self.jobs().map(|job| job.label.clone()).collect(), io);
        }
        if let Some(watch) = &mut self.watch {
            watch.start(io);
        }
        self.advance(io)
    }

    pub(crate) fn resume(&mut self, input: &Input, io: &mut Io<'_>) -> Option<Got> {
        match input {
            Input::Terminate if self.board.voice.is_5() => return self.end(TERMINATED, io),
            Input::Interrupt | Input::Terminate => return self.end(INTERRUPTED, io),
            Input::Timer => {
                self.sleeping = false;
                self.patience = self.patience.map(|rounds| rounds.saturating_sub(1));
            }
            _ => {}
        }
        if let Some(code) = self.watch.as_mut().and_then(|watch| watch.resume(input, io)) {
            return self.end(code, io);
        }
        let (answer, voice) = (answer_of(input), self.board.voice);
        for at in &self.active {
            let Some(stage) = self.stages.get_mut(*at as usize) else { continue };
            for job in stage.jobs.iter_mut().filter(|job| !job.is_over()) {
                if let (Input::Item(call, Item::Pull(item)), Some(pull)) = (input, &job.pull)
                    && job.layers
                    && pull.open_calls().contains(call)
                {
                    self.board.layer(&job.label, item, io);
                }
                let outcome = match (&mut job.pull, &answer) {
                    (Some(pull), _) => match pull.resume(input, io) {
                        Some(Got::End(0, _)) => Ok(()),
                        Some(Got::End(_, why)) => {
                            let why = io.tell_kinds(why);
                            Err(voice.pick(bare(&why), &why).to_owned())
                        }
                        _ => continue,
                    },
                    (None, Some((call, answer))) if job.call == Some(*call) => {
                        job.call = None;
                        match answer {
                            Ok(Response::Container(container)) => {
                                match judge(&container.summary, job, voice.program) {
                                    Some(outcome) => outcome,
                                    None if self.patience == Some(0) => Err(String::new()),
                                    None => continue,
                                }
                            }
                            Ok(_) => Ok(()),
                            Err(error) if voice.is(Standalone) => {
                                let why = io.tell_kinds(error.clone().into());
                                Err(refused(job, &stage.owner, &why, &self.board, io))
                            }
                            Err(error) => Err(io.tell_kinds(error_text(error))),
                        }
                    }
                    (None, _) => {
                        if job.call.is_none() && matches!(input, Input::Timer) {
                            job.call = job.asks.first().map(|request| io.ask(request.clone()));
                        }
                        continue;
                    }
                };
                let outcome = match outcome {
                    Err(why) if voice.is_5() => Err(failed(job, why, &mut self.board, io)),
                    outcome => outcome,
                };
                job.pull = None;
                job.asks
                    .drain(..if outcome.is_ok() { job.asks.len().min(1) } else { job.asks.len() });
                match outcome {
                    Ok(()) => {
                        // 5.5 tells where a container has stopped and its removal begins.
                        if voice.is_5() && job.busy == STOP[1] && !job.asks.is_empty() {
                            self.board.set(&job.label, DONE, STOP[2], io);
                            self.board.set(&job.label, BUSY, REMOVE[1], io);
                        }
                        go_on(job, &mut self.board, io);
                    }
                    // `pull` fails in the end even for an image that could be built.
                    Err(why) if voice.is_5() => {
                        job.error = (!job.soft || self.board.title == "pull").then_some(why);
                    }
                    Err(why) if job.soft => {
                        self.board.set(&job.label, WARNED, voice.pick("done", warning(&why)), io);
                    }
                    Err(why) => {
                        self.board.set(&job.label, FAILED, voice.pick("error", "Error"), io);
                        job.error = Some(why);
                    }
                }
            }
        }
        self.advance(io)
    }

    /// Ends the stages whose jobs are over and begins those that may, until nothing changes.
    fn advance(&mut self, io: &mut Io<'_>) -> Option<Got> {
        loop {
            let mut ended = Vec::from_iter(self.active.iter().copied());
            ended.retain(|at| self.ends(*at, io));
            if ended.is_empty() {
                break;
            }
            ended.into_iter().for_each(|at| self.release(at));
        }
        self.board.draw(io);
        let running = self.active.iter().filter_map(|at| self.stages.get(*at as usize));
        let resting = |job: &Job| !job.asks.is_empty() && job.call.is_none();
        if !self.sleeping && running.flat_map(|stage| &stage.jobs).any(resting) {
            self.sleeping = true;
            io.steps.push(Step::Sleep(POLL_MS));
        }
        let over = self.active.is_empty()
            && (self.watch.as_ref().is_none_or(Watch::is_over)
                || self.jobs().any(|job| job.error.is_some()));
        if over { self.end(0, io) } else { None }
    }

    /// Begins an active stage if it still waits, and gives whether it has come to its end.
    fn ends(&mut self, at: u32, io: &mut Io<'_>) -> bool {
        let Some(stage) = self.stages.get_mut(at as usize) else { return true };
        if stage.doomed {
            stage.state = State::Failed;
            return true;
        }
        if stage.state == State::Waits {
            stage.state = State::Runs;
            io.err(&stage.says);
            self.board.add(stage.jobs.iter().map(|job| job.label.clone()).collect(), io);
            for job in &mut stage.jobs {
                self.board.tell(&job.label, BUSY, [&job.busy, &job.details], io);
                go_on(job, &mut self.board, io);
            }
        }
        if !stage.jobs.iter().all(Job::is_over) {
            return false;
        }
        stage.state = State::Done;
        for (job, why) in stage.jobs.iter().filter_map(|job| Some((job, job.error.as_ref()?))) {
            stage.state = State::Failed;
            if self.board.voice.is(Standalone) && !self.upfront && !job.label.is_empty() {
                io.err(format!("\nERROR: for {}  {why}\n", job.name));
            }
        }
        true
    }

    /// Tells the followers of a stage how it has ended.
    fn release(&mut self, at: u32) {
        self.active.remove(&at);
        let Some(stage) = self.stages.get_mut(at as usize) else { return };
        let failed = stage.state == State::Failed;
        for next in std::mem::take(&mut stage.followers) {
            let Some(follower) = self.stages.get_mut(next as usize) else { continue };
            follower.awaited -= 1;
            follower.doomed |= failed;
            if follower.state == State::Waits && (failed || follower.awaited == 0) {
                self.active.insert(next);
            }
        }
    }

    fn end(&self, code: i32, io: &mut Io<'_>) -> Option<Got> {
        io.steps.extend(self.open_calls().into_iter().map(Step::Cancel));
        if !self.part {
            // the next block of lines is drawn below this one
            io.steps.push(Step::Err(Vec::new()));
        }
        let error = |stage: &Stage| {
            let why = stage.jobs.iter().find_map(|job| job.error.clone())?;
            Some((stage.owner.clone(), why))
        };
        let errors = self.stages.iter().filter_map(error).collect();
        let board = self.part.then(|| self.board.clone());
        Some(Got::Composed(Box::new(Outcome { code, errors, board })))
    }
}

/// Sends a job's next request, or shows that it is done.
fn go_on(job: &mut Job, board: &mut Board, io: &mut Io<'_>) {
    match (&mut job.pull, job.asks.first()) {
        (Some(pull), _) => drop(pull.start(io)),
        (None, Some(request)) => job.call = Some(io.ask(request.clone())),
        (None, None) => board.tell(&job.label, DONE, [&job.done, &job.details], io),
    }
}

/// A refusal in the words of `docker-compose`.
fn refused(job: &Job, service: &str, why: &str, board: &Board, io: &mut Io<'_>) -> String {
    match job.asks.first() {
        Some(Request::ContainerCreate { .. }) => {
            format!("Cannot create container for service {service}: {why}")
        }
        Some(Request::ContainerStart { .. }) => {
            // The real program also searches the daemon's text here.
            if why.contains("driver failed programming external connectivity") {
                let text = "Host is already in use by another container\n";
                io.err(board.voice.logged("WARNING", text));
            }
            format!("Cannot start service {service}: {why}")
        }
        _ => why.to_owned(),
    }
}

/// Shows a failure as 5.5 does, and gives the words that the command ends with.
fn failed(job: &Job, why: String, board: &mut Board, io: &mut Io<'_>) -> String {
    let (label, sign) = (&job.label, if job.soft { WARNED } else { FAILED });
    match job.asks.first() {
        None if job.busy == "Pushing" => {
            board.set(label, sign, bare(&why), io);
            return bare(&why).to_owned();
        }
        None if job.soft => board.set(label, sign, bare(&why), io),
        None => board.tell(label, sign, ["Error", bare(&why)], io),
        Some(_) if job.soft => board.set(label, sign, warning(&why), io),
        Some(Request::ContainerCreate { config, .. }) => {
            let own = |key: &str| config.labels.get(&format!("{LABEL}{key}"));
            match own("service").zip(own("container-number")).filter(|_| job.busy == "Creating") {
                Some((service, n)) => board.set(&format!("service:{service}:{n}"), sign, &why, io),
                None => board.set(label, sign, &why, io),
            }
        }
        Some(Request::NetworkCreate { .. }) => {
            board.tell(label, sign, ["Error", &why], io);
            return format!("failed to create network {}: {why}", job.name);
        }
        Some(Request::ContainerInspect { .. }) if job.until == "service_healthy" => {
            board.tell(
                label,
                sign,
                ["Error", &format!("dependency {} failed to start", job.service)],
                io,
            );
        }
        Some(Request::ContainerInspect { .. }) if job.until.ends_with("successfully") => {
            board.tell(label, sign, ["Error", &why], io);
        }
        Some(Request::ContainerKill { .. } | Request::ContainerStop { .. }) => {
            board.tell(label, sign, ["Error", &format!("Error while {}", job.busy)], io);
        }
        // The row stays as it was, with its spinner.
        Some(_) => {}
    }
    why
}

/// The plugin's word for a removal or a pull that may fail.
fn warning(why: &str) -> &'static str {
    let has = |words: &[&str]| words.iter().any(|word| why.contains(word));
    if has(&["active endpoints", "in use", "conflict"]) {
        "Resource is still in use"
    } else if has(&["No such", "no such"]) {
        "No resource found to remove"
    } else {
        "Warning"
    }
}

/// Whether a container meets a job's condition or never will; nothing while that is open.
fn judge(container: &ContainerSummary, job: &Job, program: Program) -> Option<Result<(), String>> {
    let (state, name, id) = (&container.state, &job.name, container.id.short());
    let (exited, code) = (state.status == Status::Exited, state.exit_code);
    let service = container.labels.get("com.docker.compose.service").map_or("", String::as_str);
    let health = state.health.as_ref().map(|health| health.status.as_str());
    let (of_standalone, of_plugin) = match (job.until.as_str(), health) {
        ("service_completed_successfully", _) if !exited => return None,
        ("service_completed_successfully", _) if code != 0 => (
            format!("Container \"{id}\" exited with code {code}."),
            format!("service \"{service}\" didn't complete successfully: exit {code}"),
        ),
        ("service_completed_successfully", _) => return Some(Ok(())),
        // `docker-compose` looks at running containers only
        _ if exited && program == Standalone => return Some(Ok(())),
        _ if exited => (String::new(), format!("container {name} exited ({code})")),
        (_, Some("healthy")) => return Some(Ok(())),
        (_, Some("unhealthy")) => {
            (format!("Container \"{id}\" is unhealthy."), format!("container {name} is unhealthy"))
        }
        ("service_healthy", None) => (
            format!("Service \"{service}\" is missing a healthcheck configuration"),
            format!("container {name} has no healthcheck configured"),
        ),
        (_, None) if state.status == Status::Running => return Some(Ok(())),
        _ => return None,
    };
    let dependency =
        if job.until == "service_healthy" { "dependency failed to start: " } else { "" };
    Some(Err(program.pick(of_standalone, format!("{dependency}{of_plugin}"))))
}
