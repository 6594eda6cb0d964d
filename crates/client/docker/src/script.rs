//! A command as straight-line code over plain data.
//!
//! A [`Process`] keeps what it was started with and a record of every answer that it has had. Each
//! resumption runs the command's function again from its first line. Questions that were answered
//! get their answers from the record, output is not given twice, and the first open question ends
//! the run. So a command reads like a blocking program, though only data waits. A long exchange,
//! such as a progress display or a stream, is a [`Sub`] with a state of its own; the record holds
//! only its result.
//!
//! **Invariant:** a command's function must take the same path for the same answers, so it may read
//! nothing but [`Cx`].

use crate::command::Command;
use crate::flags::Parsed;
use crate::message::Message;
use crate::process::{Call, DeployEvent, Env, Input, Now, Step};
use crate::sub::{Io, Sub};
use api::{ApiError, ErrorKind, Note, Noun, Release, Request, Response, Timestamp, Words};
use std::any::Any;
use std::collections::BTreeMap;
use support::{Derived, Rc};

/// A running client command.
#[derive(Clone, Debug, PartialEq)]
pub struct Process {
    argv: Vec<String>,
    env: Env,
    started: Option<Now>,
    record: Vec<Entry>,
    sub: Option<Sub>,
    calls: u32,
    stdin: Vec<u8>,
    eof: bool,
    ended: bool,
    begun: Derived<Option<Begun>>,
    kept: Derived<Kept>,
    /// Standard output of the waiting [`Sub`] is dropped.
    muted: bool,
    /// Flags and keys without effect. They are held back until it is known that the command is not
    /// refused.
    ignored: Vec<Words>,
    /// The notes that came with errors of the daemon. They follow the last words of the command.
    notes: Vec<Note>,
}

/// The results of [`Cx::once`] by the number of the call. Each comes with the counts of questions
/// and of such calls at its end, where a later run resumes.
type Kept = BTreeMap<usize, (usize, usize, std::rc::Rc<dyn Any>)>;

/// The answer to one question, and the instant at which it came.
#[derive(Clone, Debug, PartialEq)]
struct Entry {
    now: Now,
    got: Got,
}

/// The answer to a question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Got {
    /// The daemon's answers, in the order of the requests.
    Answers(Vec<Result<Response, ApiError>>),
    File(Result<Vec<u8>, String>),
    Bytes(Vec<u8>),
    Timer,
    /// A [`Sub`] has ended, with this exit code and this text for stderr.
    End(i32, Message),
    /// The result of one item of [`Cx::each`]; it replaces that item's recorded answers.
    Part(Part),
    /// A work of Compose has ended.
    Composed(Box<crate::compose::Outcome>),
}

/// The result of one item of [`Cx::each`]: the daemon's answer if the command needs it later, or
/// the text of an error that is still to be printed.
pub(crate) type Part = Result<Option<Response>, Message>;

/// Why a command's function returned early.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Stop {
    /// A question is open.
    Pending,
    /// The command is over with this status and this text on stderr (none if empty).
    Fail { code: i32, text: Message },
}

impl<T: Into<Message>> From<T> for Stop {
    fn from(text: T) -> Self {
        Self::Fail { code: 1, text: text.into() }
    }
}

/// The result of a command's functions.
pub(crate) type Flow<T = ()> = Result<T, Stop>;

/// Ends a command with status 1.
pub(crate) fn fail<T>(text: impl Into<Message>) -> Flow<T> {
    Err(Stop::Fail { code: 1, text: text.into() })
}

/// Ends a command with a status.
pub(crate) fn exit<T>(code: i32, text: impl Into<Message>) -> Flow<T> {
    Err(Stop::Fail { code, text: text.into() })
}

/// The status of an error that means that no daemon answered. Its message gets no prefix.
pub(crate) const NO_DAEMON: u16 = 0;

/// An API error as the client words it.
pub(crate) fn error_text(error: &ApiError) -> Message {
    let own = Message::from(error.clone());
    match error.status {
        NO_DAEMON => own,
        _ if error.is_in_stream() => own.after("error from daemon in stream: "),
        _ => Message::refusal(own),
    }
}

/// The client's text for a 404 of an object whose noun it knows. 29 passes on the daemon's words.
pub(crate) fn not_found_text(
    release: Release,
    error: &ApiError,
    noun: Noun,
    name: &str,
) -> Message {
    if error.is_not_found() && release == Release::V20_10 {
        return Message::no_such("Error: No", noun, name);
    }
    error_text(error)
}

/// A command's view of the world while its function runs.
pub(crate) struct Cx<'a> {
    pub(crate) argv: &'a [String],
    pub(crate) env: &'a Env,
    record: &'a [Entry],
    next: usize,
    started: Now,
    live: Now,
    steps: &'a mut Vec<Step>,
    want: Option<Sub>,
    /// The items of [`Self::each`] that ended in this run, each with the place of its first answer
    /// in the record.
    parts: Vec<(usize, Part)>,
    begun: Option<Begun>,
    kept: &'a mut Kept,
    onces: usize,
    /// While it is set, standard output is dropped.
    pub(crate) muted: bool,
    ignored: &'a mut Vec<Words>,
}

/// A command whose words have been parsed.
#[derive(Clone, Debug)]
struct Begun {
    command: &'static Command,
    parsed: Rc<Parsed>,
    /// How many questions were asked before the command's own function began.
    from: usize,
}

impl Cx<'_> {
    /// Runs a command's own function. Later runs begin right there, so that a long command line is
    /// parsed only once.
    pub(crate) fn begin(&mut self, command: &'static Command, mut parsed: Parsed) -> Flow {
        crate::settings::apply(self, command.path, &mut parsed);
        crate::format::check(&parsed)?;
        let parsed = Rc::new(parsed);
        self.begun = Some(Begun { command, parsed: Rc::clone(&parsed), from: self.next });
        command.carry_out(self, &parsed)
    }

    /// Runs `make` until it has once succeeded, and gives later runs its result. `make` must not
    /// use [`Self::each`], which shortens the record.
    pub(crate) fn once<T: 'static>(
        &mut self,
        make: impl FnOnce(&mut Self) -> Flow<T>,
    ) -> Flow<std::rc::Rc<T>> {
        let number = self.onces;
        if let Some((next, onces, value)) = self.kept.get(&number).cloned() {
            (self.next, self.onces) = (next, onces);
            return value.downcast().or_else(|_| confused());
        }
        self.onces += 1;
        let value = std::rc::Rc::new(make(self)?);
        self.kept.insert(number, (self.next, self.onces, value.clone()));
        Ok(value)
    }

    /// Runs `part` for each item in turn. Later runs skip the finished items, so the cost of an
    /// item does not grow with the list. Calls must not be nested.
    pub(crate) fn each(
        &mut self,
        things: &[String],
        mut part: impl FnMut(&mut Self, &str) -> Flow<Part>,
    ) -> Flow<Vec<Part>> {
        let (first, now) = (self.next, self.parts.len());
        let done = |entry: &&Entry| matches!(entry.got, Got::Part(_));
        let before = self.record.iter().skip(first).take_while(done).take(things.len()).count();
        self.next += before;
        for thing in things.iter().skip(before) {
            let from = self.next;
            let ended = part(self, thing)?;
            self.parts.push((from, ended));
        }
        let before = self.record.iter().skip(first).take(before);
        let before = before.filter_map(|entry| match &entry.got {
            Got::Part(part) => Some(part),
            _ => None,
        });
        let now = self.parts.iter().skip(now).map(|(_, part)| part);
        Ok(before.chain(now).cloned().collect())
    }

    /// The Docker that this client answers as.
    pub(crate) const fn release(&self) -> Release {
        self.env.release
    }

    /// The instant of the latest answer.
    pub(crate) fn now(&self) -> Timestamp {
        let at = match self.next.checked_sub(1).and_then(|k| self.record.get(k)) {
            Some(entry) => entry.now,
            None => self.started,
        };
        if self.is_live() { self.live.0 } else { at.0 }
    }

    fn is_live(&self) -> bool {
        self.next >= self.record.len()
    }

    fn step(&mut self, step: Step) {
        if self.is_live() && !(self.muted && is_output(&step)) {
            self.steps.push(step);
        }
    }

    /// Writes text to standard output.
    pub(crate) fn out(&mut self, text: impl AsRef<str>) {
        if !text.as_ref().is_empty() {
            self.step(Step::Out(text.as_ref().as_bytes().to_vec()));
        }
    }

    /// See [`Step::Needs`].
    pub(crate) fn needs(&mut self, images: Vec<String>) {
        self.step(Step::Needs(images));
    }

    /// See [`Step::Deploy`].
    pub(crate) fn deploys(&mut self, event: DeployEvent) {
        self.step(Step::Deploy(event));
    }

    /// Writes bytes to standard output.
    pub(crate) fn out_bytes(&mut self, bytes: Vec<u8>) {
        self.step(Step::Out(bytes));
    }

    /// Writes a line to standard output.
    pub(crate) fn line(&mut self, text: impl AsRef<str>) {
        self.out(format!("{}\n", text.as_ref()));
    }

    /// Writes text to standard error.
    pub(crate) fn err(&mut self, text: impl AsRef<str>) {
        if !text.as_ref().is_empty() {
            self.step(Step::Err(text.as_ref().as_bytes().to_vec()));
        }
    }

    /// Writes a line to standard error.
    pub(crate) fn err_line(&mut self, text: impl AsRef<str>) {
        self.err(format!("{}\n", text.as_ref()));
    }

    /// Writes a message to standard error as a line, and tells its kinds.
    pub(crate) fn complain(&mut self, message: Message) {
        if !message.text.is_empty() || message.note.is_none() {
            self.err_line(&message.text);
        }
        self.tell_kinds(message);
    }

    /// Tells the kinds and the note of a message whose text was written in another way.
    pub(crate) fn tell_kinds(&mut self, message: Message) {
        message.kinds.into_iter().for_each(|kind| self.step(Step::Kind(kind)));
        message.note.into_iter().for_each(|note| self.step(Step::Note(*note)));
    }

    /// Gives a note of the lab.
    pub(crate) fn note(&mut self, note: api::Note) {
        self.step(Step::Note(note));
    }

    /// Logs a warning as the client does: in short form on a terminal, with the time elsewhere.
    pub(crate) fn warning(&mut self, text: &str) {
        if self.env.stderr_tty {
            return self.err_line(format!("WARN[0000] {text:<44} "));
        }
        self.long_warning(text);
    }

    /// Logs a warning with the time.
    pub(crate) fn long_warning(&mut self, text: &str) {
        let time = crate::format::units::rfc3339_s(crate::format::units::unix_s(self.now()));
        let text = crate::values::quote(text);
        self.err_line(format!("time=\"{time}\" level=warning msg={text}"));
    }

    /// Remembers flags or keys that have no effect. The note about them comes when the command
    /// succeeds or is ended by a signal, or at [`Self::taken`].
    pub(crate) fn no_effect(&mut self, things: impl FnOnce() -> Vec<Words>) {
        if self.is_live() {
            self.ignored.extend(things());
        }
    }

    /// Gives the note of [`Self::no_effect`] now. The daemon has accepted the request, so a later
    /// failure does not mean that the flags were refused.
    pub(crate) fn taken(&mut self) {
        if self.is_live() {
            tell(self.ignored, self.steps);
        }
    }

    /// Where a name stands in the order of the client's maps; names not listed come last.
    pub(crate) fn rank(&self, name: &str) -> usize {
        self.env.order.iter().position(|other| other == name).unwrap_or(usize::MAX)
    }

    /// Asks a question. Returns its recorded answer, or [`Stop::Pending`] if there is none yet.
    pub(crate) fn run(&mut self, sub: impl FnOnce() -> Sub) -> Flow<Got> {
        let found = self.record.get(self.next).map(|entry| entry.got.clone());
        self.next += 1;
        match found {
            Some(got) => Ok(got),
            None => {
                self.want = Some(sub());
                Err(Stop::Pending)
            }
        }
    }

    /// Sends several requests at once; the answers come in the order of the requests.
    pub(crate) fn ask_all(
        &mut self,
        requests: Vec<Request>,
    ) -> Flow<Vec<Result<Response, ApiError>>> {
        match self.run(|| Sub::ask(requests))? {
            Got::Answers(answers) => Ok(answers),
            _ => confused(),
        }
    }

    /// Sends a request, and leaves a refusal to the caller.
    pub(crate) fn try_ask(&mut self, request: Request) -> Flow<Result<Response, ApiError>> {
        match self.ask_all(vec![request])?.pop() {
            Some(answer) => Ok(answer),
            None => confused(),
        }
    }

    /// Sends a request; a refusal ends the command with docker's words and status 1.
    pub(crate) fn ask(&mut self, request: Request) -> Flow<Response> {
        match self.try_ask(request)? {
            Ok(response) => Ok(response),
            Err(error) => fail(error_text(&error)),
        }
    }

    /// Like [`Self::ask`], but a 404 is worded by [`not_found_text`].
    pub(crate) fn ask_for(&mut self, noun: Noun, name: &str, request: Request) -> Flow<Response> {
        match self.try_ask(request)? {
            Ok(response) => Ok(response),
            Err(error) => fail(not_found_text(self.release(), &error, noun, name)),
        }
    }

    /// Reads a file of the machine.
    pub(crate) fn read_file(&mut self, path: &str) -> Flow<Result<Vec<u8>, String>> {
        self.read(Sub::ReadFile(path.to_owned()))
    }

    /// Reads a directory of the machine as a tar archive.
    pub(crate) fn read_tree(&mut self, path: &str, name: &str) -> Flow<Result<Vec<u8>, String>> {
        self.read(Sub::ReadTree(path.to_owned(), name.to_owned()))
    }

    fn read(&mut self, sub: Sub) -> Flow<Result<Vec<u8>, String>> {
        match self.run(|| sub)? {
            Got::File(result) => Ok(result),
            _ => confused(),
        }
    }

    /// Writes a file of the machine.
    pub(crate) fn write_file(&mut self, path: &str, bytes: Vec<u8>) -> Flow {
        match self.run(|| Sub::WriteFile(path.to_owned(), bytes))? {
            Got::File(Ok(_)) => Ok(()),
            Got::File(Err(why)) => fail(format!("open {path}: {why}")),
            _ => confused(),
        }
    }

    /// Reads standard input to its end.
    pub(crate) fn stdin_all(&mut self) -> Flow<Vec<u8>> {
        self.bytes(|| Sub::StdinAll)
    }

    /// Reads a line of standard input, without its line break. Typing is hidden unless `echo` is
    /// set.
    pub(crate) fn stdin_line(&mut self, echo: bool) -> Flow<String> {
        let bytes = self.bytes(|| Sub::StdinLine { echo })?;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    fn bytes(&mut self, sub: impl FnOnce() -> Sub) -> Flow<Vec<u8>> {
        match self.run(sub)? {
            Got::Bytes(bytes) => Ok(bytes),
            _ => confused(),
        }
    }

    /// Runs a [`Sub`] to its end. Returns its exit code and its text for stderr.
    pub(crate) fn end_of(&mut self, sub: impl FnOnce() -> Sub) -> Flow<(i32, Message)> {
        match self.run(sub)? {
            Got::End(code, text) => Ok((code, text)),
            _ => confused(),
        }
    }

    /// Asks a question that ends in `[y/N]`. Any answer but y means no.
    pub(crate) fn confirm(&mut self, question: &str) -> Flow<bool> {
        self.out(format!("{question} [y/N] "));
        let answer = self.stdin_line(true)?;
        Ok(answer.eq_ignore_ascii_case("y"))
    }
}

fn tell(ignored: &mut Vec<Words>, steps: &mut Vec<Step>) {
    if !ignored.is_empty() {
        steps.push(Step::NoEffect(std::mem::take(ignored)));
    }
}

const fn is_output(step: &Step) -> bool {
    matches!(step, Step::Out(_) | Step::Redraw(_))
}

/// Fails because an answer is of another kind than its question, which no daemon of the lab causes.
pub(crate) fn confused<T>() -> Flow<T> {
    fail("Error response from daemon: unexpected answer")
}

/// Starts a command; `argv[0]` is `docker`. Nothing happens before [`Process::resume`] gets
/// [`Input::Start`].
#[must_use]
pub fn start(argv: &[String], env: Env) -> Process {
    Process {
        argv: argv.to_vec(),
        env,
        started: None,
        record: Vec::new(),
        sub: None,
        calls: 0,
        stdin: Vec::new(),
        eof: false,
        ended: false,
        begun: Derived(None),
        kept: Derived::default(),
        muted: false,
        ignored: Vec::new(),
        notes: Vec::new(),
    }
}

impl Process {
    /// The words the command was started with.
    #[must_use]
    pub fn argv(&self) -> &[String] {
        &self.argv
    }

    /// Whether [`Step::Exit`] was given.
    #[must_use]
    pub const fn ended(&self) -> bool {
        self.ended
    }

    /// Resumes the command with an input. The caller carries out the steps in order.
    pub fn resume(&mut self, now: Now, mut input: Input) -> Vec<Step> {
        let mut steps = Vec::new();
        if self.ended {
            return steps;
        }
        if let Input::NoDaemon(call) = input {
            let address = crate::endpoint::daemon_address(&self.argv, &self.env.vars);
            let error = ApiError::of(NO_DAEMON, ErrorKind::NoDaemon { address }, self.env.release);
            input = Input::Answer(call, Err(error));
        }
        if let Input::Unreached(call, text) = input {
            input = Input::Answer(call, Err(ApiError::new(NO_DAEMON, text)));
        }
        match &input {
            Input::Start => self.started = Some(now),
            Input::Stdin(bytes) => self.stdin.extend_from_slice(bytes),
            Input::Eof => self.eof = true,
            Input::Item(_, api::Item::Note(note)) => return vec![Step::Note(note.clone())],
            Input::Answer(_, Err(ApiError { note: Some(note), .. })) => {
                self.notes.push(Note::clone(note))
            }
            Input::Resize(columns) => self.env.columns = *columns,
            Input::BrokenPipe => {
                tell(&mut self.ignored, &mut steps);
                self.quit(141, &mut steps);
                return steps;
            }
            Input::Answer(..)
            | Input::Item(..)
            | Input::NoDaemon(_)
            | Input::Unreached(..)
            | Input::File(_)
            | Input::Timer
            | Input::Interrupt
            | Input::Terminate => {}
        }
        let got = match &mut self.sub {
            None => None,
            Some(sub) => {
                let mut io = Io {
                    now: now.0,
                    env: &self.env,
                    calls: &mut self.calls,
                    stdin: &mut self.stdin,
                    eof: self.eof,
                    steps: &mut steps,
                };
                let signal = match input {
                    Input::Interrupt => Some(("SIGINT", 130)),
                    Input::Terminate => Some(("SIGTERM", 143)),
                    _ => None,
                };
                if let Some((name, status)) = signal
                    && !sub.on_signal(name, &mut io)
                {
                    let standalone = self.argv.first().is_some_and(|name| name == "docker-compose");
                    let aborted = (standalone && name == "SIGINT")
                        .then(|| crate::compose::aborted(&self.env));
                    let (mut status, text) = aborted.unwrap_or((status, String::new()));
                    // 29 takes Ctrl+C at a question for a no.
                    if matches!(sub, Sub::StdinLine { echo: true }) && name == "SIGINT" {
                        status = self.env.release.pick(status, 0);
                    }
                    tell(&mut self.ignored, &mut steps);
                    self.end(status, text.into(), &mut steps);
                    return steps;
                }
                sub.resume(&input, &mut io)
            }
        };
        steps.retain(|step| !(self.muted && is_output(step)));
        if let Some(got) = got {
            self.record.push(Entry { now, got });
            self.advance(now, &mut steps);
        } else if matches!(input, Input::Start) {
            self.advance(now, &mut steps);
        }
        steps
    }

    /// Runs the command's function until it ends or has to wait for an answer.
    fn advance(&mut self, now: Now, steps: &mut Vec<Step>) {
        loop {
            self.sub = None;
            let mut cx = Cx {
                argv: &self.argv,
                env: &self.env,
                record: &self.record,
                next: 0,
                started: self.started.unwrap_or(now),
                live: now,
                steps,
                want: None,
                parts: Vec::new(),
                begun: None,
                kept: &mut self.kept.0,
                onces: 0,
                muted: false,
                ignored: &mut self.ignored,
            };
            let result = match &self.begun.0 {
                Some(begun) => {
                    cx.next = begun.from;
                    begun.command.carry_out(&mut cx, &begun.parsed)
                }
                None => crate::command::main(&mut cx),
            };
            self.muted = cx.muted;
            let (want, parts, begun) = (cx.want, cx.parts, cx.begun);
            if begun.is_some() {
                self.begun.0 = begun;
            }
            if let Some((from, _)) = parts.first() {
                self.record.truncate(*from);
            }
            let ended = parts.into_iter().map(|(_, part)| Entry { now, got: Got::Part(part) });
            self.record.extend(ended);
            match result {
                Ok(()) => return self.end(0, Message::default(), steps),
                Err(Stop::Fail { code, text }) => return self.end(code, text, steps),
                Err(Stop::Pending) => {
                    let Some(mut sub) = want else {
                        return self.end(1, Message::default(), steps);
                    };
                    let mut io = Io {
                        now: now.0,
                        env: &self.env,
                        calls: &mut self.calls,
                        stdin: &mut self.stdin,
                        eof: self.eof,
                        steps,
                    };
                    let got = sub.start(&mut io);
                    self.sub = Some(sub);
                    match got {
                        Some(got) => self.record.push(Entry { now, got }),
                        None => return,
                    }
                }
            }
        }
    }

    fn end(&mut self, code: i32, message: Message, steps: &mut Vec<Step>) {
        if !message.text.is_empty() {
            steps.push(Step::Err(format!("{}\n", message.text).into_bytes()));
        }
        steps.extend(message.note.map(|note| Step::Note(*note)));
        steps.extend(message.kinds.into_iter().map(Step::Kind));
        if code == 0 {
            tell(&mut self.ignored, steps);
        }
        self.quit(code, steps);
    }

    fn quit(&mut self, code: i32, steps: &mut Vec<Step>) {
        steps.extend(self.notes.drain(..).map(Step::Note));
        if let Some(sub) = self.sub.take() {
            steps.extend(sub.open_calls().into_iter().map(Step::Cancel));
            if sub.is_raw() {
                steps.push(Step::Raw(false));
            }
            if sub.is_screen() {
                steps.push(Step::Screen(None));
            }
        }
        self.record.clear();
        self.kept.clear();
        self.ended = true;
        steps.push(Step::Exit(code));
    }
}

/// Gives the next number for a call of this process.
pub(crate) fn next_call(calls: &mut u32) -> Call {
    *calls += 1;
    Call(*calls)
}
