//! What each frame does when it is its turn.

mod leave;
mod open;
mod prepare;
mod script;
mod socket;
mod substitute;

use super::arith;
use super::array::Element;
use super::env::{Env, Var};
use super::expand::Expander;
use super::parse::parse_as;
use super::pipe::Pipe;
use super::shell::{MAIN, Shell};
use super::step::{Answer, Ask, Step};
use super::syntax::{Command, Compound, Connector, Item, List, Pipeline, RedirectKind, Word};
use super::thread::{Expansion, Fd, Fds, Frame, Job, Opening, Prepared, Thread, Wait, WordGroup};
use super::tool::test;
use api::Complaint;
use leave::end_call;
pub(crate) use leave::{Leave, leave, restore, unwind};
use os::{FileAnswer, FileAsk};
use prepare::{check_memory, prepare};
pub(crate) use script::{enter_source, push_script};
use std::collections::BTreeMap;
use support::Rc;

/// Frames that one thread may have.
const DEEPEST: usize = 2_000;
/// Of those, the [`Frame::Nested`]. Each holds its own copy of a command, which may take 8 MB.
const MAX_NESTED: usize = 32;

impl Shell {
    /// Lets a thread's top frame go on once.
    pub(crate) fn step_thread(&mut self, id: u32, thread: &mut Thread) {
        if !thread.env.caught.is_empty() && matches!(thread.frames.last(), Some(Frame::List { .. }))
        {
            let number = thread.env.caught.remove(0);
            let action =
                thread.env.traps.get(&number).and_then(|text| parse_as(text, thread.env.kind).ok());
            if let Some(list) = action {
                thread.frames.push(Frame::Status(thread.env.status));
                push_list(thread, Rc::new(list));
            }
        }
        let Some(frame) = thread.frames.pop() else { return };
        if thread.interrupted && !matches!(frame, Frame::Run(_) | Frame::Members(_)) {
            let last = script::is_spent(&frame)
                || matches!(
                    frame,
                    Frame::Negate
                        | Frame::Nested
                        | Frame::Timed(_)
                        | Frame::Lent(_)
                        | Frame::Sudo(_)
                        | Frame::Restore(_)
                        | Frame::Call { .. }
                );
            if !last {
                thread.frames.push(frame);
                unwind(thread, 130);
                return;
            }
        }
        match frame {
            Frame::List { list, at, condition } => self.list(id, thread, list, at, condition),
            Frame::Item { list, item, at } => self.item(id, thread, list, item, at),
            Frame::Negate => thread.env.status = i32::from(thread.env.status == 0),
            Frame::Nested => {}
            Frame::WaitedForAll => thread.env.status = 0,
            Frame::Timed(since) => {
                let text = super::run::times(self.now.since_us(since));
                self.write_error(thread, text.trim_end());
            }
            Frame::Status(status) => thread.env.status = status,
            // a signal that came before `wait` ends it too
            Frame::Members(members)
                if !thread.env.caught.is_empty() && self.is_of_jobs(&members) =>
            {
                thread.frames.pop_if(|next| matches!(next, Frame::WaitedForAll));
                thread.env.status = 128 + thread.env.caught.first().copied().unwrap_or(0);
            }
            Frame::Members(members) if members.iter().any(|m| self.threads.contains_key(m)) => {
                thread.wait = Wait::Threads(members.clone());
                thread.frames.push(Frame::Members(members));
            }
            Frame::Members(members) => {
                let mut failed = 0;
                thread.env.pipe_status.clear();
                for member in &members {
                    if let Some(status) = self.ended.remove(member) {
                        thread.env.status = status;
                        thread.env.pipe_status.push(status);
                        failed = if status == 0 { failed } else { status };
                    }
                }
                if thread.env.pipefail {
                    thread.env.status = failed;
                }
                let waited = |job: &Job| {
                    members.contains(&job.thread) && Some(job.number) != self.foreground
                };
                if thread.env.interactive && self.jobs.iter().any(waited) {
                    // `wait` tells what it waited for
                    self.report_jobs();
                }
            }
            Frame::Start { command, stage } => self.begin(thread, command, stage),
            Frame::Expand(expansion) => self.expand(id, thread, expansion),
            Frame::Open(opening) => self.open(id, thread, opening),
            Frame::Restore(fds) => thread.fds = fds,
            Frame::Mistake(text) => {
                self.write_error(thread, text);
                thread.env.status = 2;
                // A mistake in a file that dash has read with `.` ends the outer script too.
                if thread.env.kind == crate::Kind::Dash {
                    unwind(thread, crate::dash::FAILED);
                }
            }
            Frame::Sudo(caller) => caller.give_back(&mut thread.env),
            Frame::Lent(path) => self.take_back(path),
            Frame::For { name, mut words, body } => {
                if let Some(word) = words.pop_front() {
                    thread.env.set(&name, word);
                    thread.frames.push(Frame::For { name, words, body: Rc::clone(&body) });
                    push_list(thread, body);
                }
            }
            Frame::While { command, testing, status } => loop_(thread, command, testing, status),
            Frame::If { command, arm } => if_(thread, command, arm),
            Frame::Call { args, locals } => {
                end_call(&mut thread.env, args, locals);
                thread.env.ended(thread.env.status);
            }
            Frame::Run(run) => self.run(id, thread, run),
            Frame::Reader { text, prompt } => self.reader(thread, text, prompt),
            Frame::Foreground(job) => self.after_foreground(thread, job),
        }
    }

    fn list(&mut self, id: u32, thread: &mut Thread, list: Rc<List>, at: u32, condition: bool) {
        let Some(item) = list.get(at as usize) else { return };
        thread.frames.push(Frame::List { list: Rc::clone(&list), at: at + 1, condition });
        thread.env.line = item.line;
        if item.background {
            self.background(id, thread, item);
        } else {
            thread.frames.push(Frame::Item { list, item: at, at: 0 });
        }
    }

    fn item(&mut self, id: u32, thread: &mut Thread, list: Rc<List>, item: u32, at: u32) {
        let Some(pipelines) = list.get(item as usize).map(|item| &item.pipelines) else { return };
        let status = thread.env.status;
        let runs = |connector: &Connector| match connector {
            Connector::Always => true,
            Connector::And => status == 0,
            Connector::Or => status != 0,
        };
        let rest = pipelines.get(at as usize..).unwrap_or_default();
        if let Some((at, (_, pipeline))) = (at + 1..).zip(rest).find(|(_, (it, _))| runs(it)) {
            thread.frames.push(Frame::Item { list: Rc::clone(&list), item, at });
            self.pipeline(id, thread, pipeline);
        } else if let [(_, last)] =
            pipelines.get((at as usize).saturating_sub(1)..).unwrap_or_default()
            && status != 0
            && ends_shell(thread, last)
        {
            self.exit(id, thread, status);
        }
    }

    fn pipeline(&mut self, _id: u32, thread: &mut Thread, pipeline: &Pipeline) {
        if pipeline.timed {
            thread.frames.push(Frame::Timed(self.now));
        }
        if pipeline.negate {
            thread.frames.push(Frame::Negate);
        }
        if let [command] = pipeline.commands.as_slice() {
            thread
                .frames
                .push(Frame::Start { command: Rc::clone(command), stage: WordGroup::First });
            return;
        }
        let mut members = Vec::new();
        let mut input = thread.fds[0].clone();
        let last = pipeline.commands.len().saturating_sub(1);
        for (k, command) in pipeline.commands.iter().enumerate() {
            let [_, mut output, errors] = thread.fds.clone();
            let mut next = Fd::Null;
            if k < last {
                let pipe = self.new_id();
                self.pipes.insert(pipe, Pipe::default());
                output = Fd::PipeOut(pipe);
                next = Fd::PipeIn(pipe);
            }
            let frame = Frame::Start { command: Rc::clone(command), stage: WordGroup::First };
            members.push(self.fork(thread, [input, output, errors], frame, None));
            input = next;
        }
        thread.wait = Wait::Threads(members.clone());
        thread.frames.push(Frame::Members(members));
    }

    /// `item &`
    fn background(&mut self, id: u32, thread: &mut Thread, item: &Item) {
        let mut inner = item.clone();
        inner.background = false;
        let frame = Frame::List { list: Rc::new(vec![inner]), at: 0, condition: false };
        let number = self.jobs.last().map_or(0, |job| job.number) + 1;
        let mut fds = thread.fds.clone();
        fds[0] = Fd::Null;
        let child = self.fork(thread, fds, frame, Some(number));
        if !self.threads.contains_key(&child) {
            return;
        }
        let pid = self.new_pid();
        let text = item.text.clone();
        self.jobs.push(Job {
            number,
            thread: child,
            parent: id,
            pid,
            text,
            status: None,
            killed: false,
        });
        if thread.env.interactive && id == MAIN {
            self.steps.push(Step::Err(format!("[{number}] {pid}\n").into_bytes()));
        }
        thread.env.last_background = Some(pid);
        thread.env.status = 0;
    }

    fn expand(&mut self, id: u32, thread: &mut Thread, expansion: Box<Expansion>) {
        let Some(mut expansion) = self.substitute(id, thread, expansion) else { return };
        if let Some(ready) = expansion.ready.take() {
            let paths = match thread.answer.take() {
                Some(Answer::File(FileAnswer::Paths(paths))) => paths,
                _ => Vec::new(),
            };
            self.prepared(id, thread, &expansion, ready, paths);
            return;
        }
        let outputs = std::mem::take(&mut expansion.outputs);
        let mut expander = Expander { env: &mut thread.env, outputs, remarks: Vec::new(), made: 0 };
        let prepared = prepare(&mut expander, &expansion.command, expansion.stage);
        let Expander { remarks, made, .. } = expander;
        self.spend_on_bytes(made);
        for remark in remarks {
            self.complain(thread, remark);
        }
        match check_memory(thread, made).and(prepared) {
            Err(text) => {
                self.complain(thread, text);
                // such an error ends the whole line
                unwind(thread, thread.env.failure());
            }
            Ok(ready) => {
                let values = ready.declared.iter().chain(&ready.assigns).flat_map(|it| &it.values);
                let globs = ready.argv.iter().map(|(_, glob)| glob);
                let patterns: Vec<String> =
                    globs.chain(values.map(|value| &value.glob)).flatten().cloned().collect();
                if patterns.is_empty() {
                    self.prepared(id, thread, &expansion, ready, Vec::new());
                } else {
                    let cwd = thread.env.cwd.clone();
                    expansion.ready = Some(ready);
                    thread.frames.push(Frame::Expand(expansion));
                    self.ask(id, thread, Ask::File(FileAsk::Glob { cwd, patterns }));
                }
            }
        }
    }

    fn prepared(
        &mut self,
        id: u32,
        thread: &mut Thread,
        expansion: &Expansion,
        mut ready: Prepared,
        paths: Vec<Vec<String>>,
    ) {
        let mut paths = paths.into_iter();
        let mut matches = |text: String, glob: Option<String>| {
            glob.and_then(|_| paths.next())
                .filter(|it| !it.is_empty())
                .unwrap_or_else(|| vec![text])
        };
        let argv = ready.argv.into_iter().flat_map(|(text, glob)| matches(text, glob)).collect();
        for assignment in ready.declared.iter_mut().chain(&mut ready.assigns) {
            for Element { subscript, text, glob } in std::mem::take(&mut assignment.values) {
                let element = |text| Element { subscript: subscript.clone(), text, glob: None };
                assignment.values.extend(matches(text, glob).into_iter().map(element));
            }
        }
        let command = Rc::clone(&expansion.command);
        match (&*command, expansion.stage) {
            (Command::Compound { kind, .. }, WordGroup::Body) => {
                self.body(thread, kind, &command, argv)
            }
            (Command::Function { name, body }, _) => {
                let file = thread.env.calls.last().map(|call| call.file.clone());
                thread
                    .env
                    .functions
                    .insert(name.clone(), (Rc::clone(body), file.unwrap_or_default()));
                thread.env.status = 0;
            }
            (Command::Compound { .. } | Command::Simple(_), _) => {
                let opening = Opening {
                    command: Rc::clone(&command),
                    argv,
                    assigns: ready.assigns,
                    declared: ready.declared,
                    redirects: ready.redirects.into(),
                    fds: thread.fds.clone(),
                    asked: false,
                    status: expansion.status,
                };
                self.open(id, thread, Box::new(opening));
            }
        }
    }

    /// A compound command with its streams in place.
    fn begin_body(&mut self, thread: &mut Thread, kind: &Compound, command: &Rc<Command>) {
        match kind {
            Compound::Group(list) => push_list(thread, Rc::clone(list)),
            Compound::Subshell(list) => {
                let frame = Frame::List { list: Rc::clone(list), at: 0, condition: false };
                let child = self.fork(thread, thread.fds.clone(), frame, None);
                thread.wait = Wait::Threads(vec![child]);
                thread.frames.push(Frame::Members(vec![child]));
            }
            Compound::While { condition, .. } => {
                let command = Rc::clone(command);
                thread.frames.push(Frame::While { command, testing: true, status: 0 });
                push_condition(thread, condition);
            }
            Compound::If { arms, .. } => {
                thread.frames.push(Frame::If { command: Rc::clone(command), arm: 0 });
                if let Some((condition, _)) = arms.first() {
                    push_condition(thread, condition);
                }
            }
            Compound::For { .. }
            | Compound::Case { .. }
            | Compound::Arith(_)
            | Compound::Test(_) => {
                self.begin(thread, Rc::clone(command), WordGroup::Body);
            }
        }
    }

    /// A compound command's own words are there.
    fn body(&mut self, thread: &mut Thread, kind: &Compound, _: &Rc<Command>, argv: Vec<String>) {
        match kind {
            Compound::For { name, words, body } => {
                let words = if words.is_some() { argv } else { thread.env.args.clone() };
                thread.env.status = 0;
                let frame =
                    Frame::For { name: name.clone(), words: words.into(), body: Rc::clone(body) };
                thread.frames.push(frame);
            }
            Compound::Case { arms, .. } => {
                let mut argv = argv.into_iter();
                let subject = argv.next().unwrap_or_default();
                thread.env.status = 0;
                for (patterns, list) in arms {
                    let hit = argv
                        .by_ref()
                        .take(patterns.len())
                        .fold(false, |hit, pattern| hit | os::files::matches(&pattern, &subject));
                    if hit {
                        push_list(thread, Rc::clone(list));
                        return;
                    }
                }
            }
            Compound::Arith(_) => {
                let text = argv.into_iter().next().unwrap_or_default();
                match arith::evaluate(&text, &mut thread.env) {
                    Ok(value) => thread.env.ended(i32::from(value == 0)),
                    Err(error) => {
                        self.complain(thread, error.behind("((: "));
                        thread.env.status = 1;
                    }
                }
            }
            Compound::Test(_) => {
                // `[[` is `test` with patterns; its file tests ask the tree
                let mut words = vec!["[[".to_owned()];
                words.extend(argv);
                words.push("]]".into());
                let fds = thread.fds.clone();
                self.start_run(thread, words, Vec::new(), Vec::new(), fds);
            }
            Compound::Group(_)
            | Compound::Subshell(_)
            | Compound::While { .. }
            | Compound::If { .. } => {}
        }
    }

    /// Whether calls stand in each other so deep that this is a text without an end: then
    /// everything under way ends with bash's words for it, which it has when told of a limit
    /// (`FUNCNEST`); without one its memory overflows.
    pub(crate) fn too_deep(&mut self, thread: &mut Thread, what: &str) -> bool {
        let nested = thread.frames.iter().filter(|frame| matches!(frame, Frame::Nested)).count();
        let deep = thread.frames.len() > DEEPEST || nested >= MAX_NESTED;
        if deep {
            self.complain(thread, format!("maximum {what} nesting level exceeded"));
            unwind(thread, 1);
        }
        deep
    }

    /// A line for a thread's standard error, or a note of the lab.
    pub(crate) fn write_error(&mut self, thread: &Thread, why: impl Into<Complaint>) {
        let why = why.into();
        let line = why.line();
        if !line.is_empty() {
            self.write_now(&thread.fds[2], line);
        }
        self.steps.extend(why.note.map(|note| Step::Note(*note)));
    }

    /// Like [`Self::write_error`], with the shell's name before it.
    pub(crate) fn complain(&mut self, thread: &Thread, why: impl Into<Complaint>) {
        self.write_error(thread, why.into().behind(&thread.env.prefix()));
    }

    /// Writes without waiting for room: short texts of the shell's own.
    pub(crate) fn write_now(&mut self, fd: &Fd, bytes: Vec<u8>) {
        match fd {
            Fd::Stdout => self.steps.push(Step::Out(bytes)),
            Fd::Stderr => self.steps.push(Step::Err(bytes)),
            Fd::PipeOut(pipe) => {
                if let Some(pipe) = self.pipes.get_mut(pipe) {
                    pipe.force(&bytes);
                }
            }
            Fd::File(path) => {
                let ask = FileAsk::Write { path: path.clone(), bytes, append: true };
                let ticket = super::step::Ticket(self.new_id());
                self.steps.push(Step::Ask(ticket, Ask::File(ask)));
            }
            Fd::Stdin | Fd::PipeIn(_) | Fd::Null => {}
        }
    }

    fn after_foreground(&mut self, thread: &mut Thread, job: u32) {
        if job == 0 {
            // a line of an interactive `sh` ended
            thread.interrupted = false;
            self.prompt(Some(&thread.env));
            return;
        }
        if let Some(at) = self.jobs.iter().position(|j| j.number == job) {
            let job = self.jobs.remove(at);
            thread.env.status = job.status.unwrap_or(0);
        }
        self.foreground = None;
    }
}

fn push_list(thread: &mut Thread, list: Rc<List>) {
    thread.frames.push(Frame::List { list, at: 0, condition: false });
}

/// Whether a condition, `&&`, `||` or `!` waits for the status of what runs: `set -e` rests then.
pub(crate) fn is_tested(thread: &Thread) -> bool {
    thread.frames.iter().any(|frame| {
        matches!(frame, Frame::Negate | Frame::List { condition: true, .. })
            || matches!(frame, Frame::Item { list, item, at }
                if list.get(*item as usize).is_some_and(|it| (*at as usize) < it.pipelines.len()))
    })
}

/// Whether `set -e` ends the shell because the last pipeline of an item failed. In a loop, an `if`
/// or a group the command inside has decided that.
fn ends_shell(thread: &Thread, failed: &Pipeline) -> bool {
    let has_decided = |command: &Rc<Command>| {
        matches!(&**command, Command::Compound { kind, .. }
            if !matches!(kind, Compound::Subshell(_) | Compound::Arith(_) | Compound::Test(_)))
    };
    thread.env.errexit
        && !failed.negate
        && !matches!(failed.commands.as_slice(), [one] if has_decided(one))
        && !is_tested(thread)
}

fn push_condition(thread: &mut Thread, list: &Rc<List>) {
    thread.frames.push(Frame::List { list: Rc::clone(list), at: 0, condition: true });
}

fn loop_(thread: &mut Thread, command: Rc<Command>, testing: bool, status: i32) {
    let Command::Compound { kind: Compound::While { until, condition, again, body }, .. } =
        &*command
    else {
        return;
    };
    if !testing {
        let status = thread.env.status;
        thread.frames.push(Frame::While { command: Rc::clone(&command), testing: true, status });
        push_condition(thread, again.as_ref().unwrap_or(condition));
    } else if (thread.env.status == 0) == *until {
        thread.env.status = status;
    } else {
        thread.frames.push(Frame::While { command: Rc::clone(&command), testing: false, status });
        push_list(thread, Rc::clone(body));
    }
}

fn if_(thread: &mut Thread, command: Rc<Command>, arm: u32) {
    let Command::Compound { kind: Compound::If { arms, otherwise }, .. } = &*command else {
        return;
    };
    if thread.env.status == 0 {
        if let Some((_, body)) = arms.get(arm as usize) {
            push_list(thread, Rc::clone(body));
        }
    } else if let Some((condition, _)) = arms.get(arm as usize + 1) {
        thread.frames.push(Frame::If { command: Rc::clone(&command), arm: arm + 1 });
        push_condition(thread, condition);
    } else {
        thread.env.status = 0;
        if let Some(body) = otherwise {
            push_list(thread, Rc::clone(body));
        }
    }
}
