//! Follows a build of BuildKit and the pushes behind it, and keeps what is known of each step
//! (BuildKit `util/progress/progressui`).

use super::display::{self, Source};
use crate::message::Message;
use crate::process::{Call, Input, Step};
use crate::script::{Got, error_text};
use crate::sub::{Io, answer_of};
use api::{
    ApiError, BuildItem, BuildOptions, BuildWarning, Item, Lines, PullItem, Request, Response,
    StepEnd, Timestamp,
};

/// Milliseconds between two pictures on a terminal.
const TICK_MS: u64 = 150;
/// Lines of a step's output that are repeated when it fails, in a pipe and on a terminal.
const MAX_LINES: (usize, usize) = (10, 1_000);
/// Bytes after which a line of output is broken.
const LONGEST_LINE: usize = 4_096;

/// How a build is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Manner {
    /// One block that is drawn again and again.
    Terminal,
    /// Numbered lines.
    Plain,
    /// Nothing but errors, and with `id` the image's id.
    Quiet { id: bool },
}

/// A line of the display: a step, or a part of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) name: String,
    pub(super) began: Timestamp,
    pub(super) ended: Option<(Timestamp, StepEnd)>,
    /// Bytes so far and in all.
    pub(super) bytes: (u64, u64),
    pub(super) parts: Vec<Row>,
}

impl Row {
    fn new(name: String, began: Timestamp) -> Self {
        Self { name, began, ended: None, bytes: (0, 0), parts: Vec::new() }
    }

    /// Microseconds that it has taken.
    pub(super) fn took(&self, now: Timestamp) -> u64 {
        self.ended.as_ref().map_or(now, |(at, _)| *at).0.saturating_sub(self.began.0)
    }
}

/// A build under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Progress {
    manner: Manner,
    /// The requests that are still to be sent, the next one last. One with a title is one step.
    requests: Vec<(String, Request)>,
    call: Option<Call>,
    pub(super) source: Source,
    /// The Dockerfile is only checked.
    pub(super) check: bool,
    /// Warnings are shown at length.
    pub(super) debug: bool,
    pub(super) steps: Vec<Row>,
    /// How many steps there will be, as far as that is known.
    pub(super) planned: u32,
    pub(super) warnings: Vec<BuildWarning>,
    /// The last step's output: each line with the microsecond of the step at which it came.
    pub(super) log: Vec<(u64, String)>,
    /// Output that waits for the end of its line.
    partial: Vec<u8>,
    blame: Option<Lines>,
    /// The image's id.
    id: String,
    /// The exit status and the error, once all is over.
    end: Option<(i32, Message)>,
}

impl Progress {
    pub(super) fn new(manner: Manner, options: &BuildOptions, debug: bool) -> Self {
        let kit = options.buildkit.as_ref();
        let text = kit.and_then(|kit| kit.definition.as_deref().ok()).unwrap_or_default();
        let text = String::from_utf8_lossy(text).into_owned();
        Self {
            manner,
            requests: Vec::new(),
            call: None,
            source: Source { name: options.dockerfile.clone(), text },
            check: kit.is_some_and(|kit| kit.check),
            debug,
            steps: Vec::new(),
            planned: 0,
            warnings: Vec::new(),
            log: Vec::new(),
            partial: Vec::new(),
            blame: None,
            id: String::new(),
            end: None,
        }
    }

    /// Adds a request that is sent before those that are there.
    pub(super) fn before(&mut self, title: String, request: Request) {
        self.requests.push((title, request));
    }

    pub(crate) fn start(&mut self, io: &mut Io<'_>) -> Option<Got> {
        self.ask_next(io);
        if self.manner == Manner::Terminal {
            io.steps.push(Step::Sleep(TICK_MS));
        }
        None
    }

    pub(crate) fn open_calls(&self) -> Vec<Call> {
        self.call.into_iter().collect()
    }

    pub(crate) fn resume(&mut self, input: &Input, io: &mut Io<'_>) -> Option<Got> {
        match input {
            Input::Item(call, item) if Some(*call) == self.call => self.hear(item, io),
            Input::Timer if self.end.is_none() && self.manner == Manner::Terminal => {
                io.steps.push(Step::Redraw(display::block(self, io.now, io.env.columns, false)));
                io.steps.push(Step::Sleep(TICK_MS));
            }
            Input::Interrupt | Input::Terminate => {
                io.steps.extend(self.call.take().map(Step::Cancel));
                self.end_step(StepEnd::Canceled, io);
                let why = "failed to build: failed to solve: Canceled: context canceled";
                self.end.get_or_insert_with(|| (130, why.into()));
            }
            _ => match answer_of(input) {
                Some((call, answer)) if Some(call) == self.call => self.answered(answer, io),
                Some(_) | None => {}
            },
        }
        // A terminal ends with its tick, so that no timer is left for the rest of the command.
        let waits = self.manner == Manner::Terminal && !matches!(input, Input::Timer);
        let (code, why) = self.end.clone().filter(|_| !waits)?;
        Some(self.finish(code, why, io))
    }

    fn ask_next(&mut self, io: &mut Io<'_>) {
        self.call = self.requests.pop().map(|(title, request)| {
            if !title.is_empty() {
                self.begin_step(title, io);
            }
            io.follow(request)
        });
        if self.call.is_none() {
            self.end = Some((0, Message::default()));
        }
    }

    fn answered(&mut self, answer: Result<Response, ApiError>, io: &mut Io<'_>) {
        self.call = None;
        let solving = if self.id.is_empty() { "failed to solve: " } else { "" };
        let why = match answer {
            Err(error) if self.steps.is_empty() => {
                self.end = Some((1, error_text(&error)));
                return;
            }
            Err(ApiError { message: why, .. }) | Ok(Response::Exit { code: 1.., error: why }) => {
                why
            }
            Ok(response) => {
                if let Response::Created { id, .. } = response {
                    self.id = id;
                }
                self.end_step(StepEnd::Done, io);
                return self.ask_next(io);
            }
        };
        self.end = Some((1, format!("failed to build: {solving}{why}").into()));
        self.end_step(StepEnd::Error(why), io);
    }

    fn hear(&mut self, item: &Item, io: &mut Io<'_>) {
        match item {
            Item::Build(BuildItem::Planned(more)) => {
                self.planned = u32::try_from(self.steps.len()).unwrap_or(0).saturating_add(*more);
            }
            Item::Build(BuildItem::Begin(title)) => self.begin_step(title.clone(), io),
            Item::Build(BuildItem::Part { name, current, total, done }) => {
                self.part(name, (*current, *total), *done, io);
            }
            Item::Build(BuildItem::End(end)) => self.end_step(end.clone(), io),
            Item::Build(BuildItem::Warning(warning)) => self.warnings.push((**warning).clone()),
            Item::Build(BuildItem::Blame(lines)) => self.blame = Some(*lines),
            Item::Pull(PullItem::Layer { id, status, .. }) => {
                let done = ["Pushed", "Layer already exists", "Mounted"];
                let done = done.iter().any(|word| status.starts_with(word));
                self.part(&format!("pushing layer {id}"), (0, 0), done, io);
            }
            Item::Output { bytes, .. } => {
                for byte in bytes {
                    if *byte != b'\n' {
                        self.partial.push(*byte);
                    }
                    if *byte == b'\n' || self.partial.len() >= LONGEST_LINE {
                        self.end_line(io);
                    }
                }
            }
            _ => {}
        }
    }

    /// Writes a line about the last step, if the manner is plain.
    fn plain(&self, text: &str, io: &mut Io<'_>) {
        if self.manner == Manner::Plain {
            io.err(format!("#{} {text}\n", self.steps.len()));
        }
    }

    fn begin_step(&mut self, title: String, io: &mut Io<'_>) {
        if self.steps.is_empty() {
            self.plain("building with \"default\" instance using docker driver", io);
        }
        if self.manner == Manner::Plain {
            io.err(format!("\n#{} {title}\n", self.steps.len() + 1));
        }
        self.log.clear();
        self.steps.push(Row::new(title, io.now));
    }

    fn part(&mut self, name: &str, bytes: (u64, u64), done: bool, io: &mut Io<'_>) {
        let Some(step) = self.steps.last_mut() else { return };
        if !step.parts.iter().any(|part| part.name == name) {
            step.parts.push(Row::new(name.to_owned(), io.now));
        }
        let open = |part: &&mut Row| part.name == name && part.ended.is_none();
        let Some(part) = step.parts.iter_mut().find(open) else { return };
        (part.bytes, part.ended) = (bytes, done.then_some((io.now, StepEnd::Done)));
        if done {
            let line = display::plain_part(part, io.now);
            self.plain(&line, io);
        }
    }

    fn end_line(&mut self, io: &mut Io<'_>) {
        let text = String::from_utf8_lossy(&std::mem::take(&mut self.partial)).into_owned();
        let line = (self.steps.last().map_or(0, |step| step.took(io.now)), text);
        self.plain(&display::logged(&line), io);
        let most = if self.manner == Manner::Terminal { MAX_LINES.1 } else { MAX_LINES.0 };
        if self.log.len() >= most {
            self.log.remove(0);
        }
        self.log.push(line);
    }

    /// Ends the last step, if it is still open.
    fn end_step(&mut self, end: StepEnd, io: &mut Io<'_>) {
        if !self.partial.is_empty() {
            self.end_line(io);
        }
        let Some(step) = self.steps.last_mut().filter(|step| step.ended.is_none()) else { return };
        let line = match &end {
            StepEnd::Done => format!("DONE {}", display::seconds(step.took(io.now))),
            StepEnd::Cached => "CACHED".to_owned(),
            StepEnd::Canceled => "CANCELED".to_owned(),
            StepEnd::Error(why) => format!("ERROR: {why}"),
        };
        step.ended = Some((io.now, end));
        self.plain(&line, io);
    }

    /// Shows the last picture and what stands below it.
    fn finish(&self, code: i32, why: Message, io: &mut Io<'_>) -> Got {
        if self.manner == Manner::Terminal && !self.steps.is_empty() {
            io.steps.push(Step::Redraw(display::block(self, io.now, io.env.columns, true)));
            io.steps.push(Step::Err(Vec::new()));
        }
        if !matches!(self.manner, Manner::Quiet { .. }) {
            io.err(display::failed_step(self));
            if !self.check {
                io.err(display::warnings(self));
            }
        }
        if self.check && (code == 0 || !self.warnings.is_empty()) {
            io.out(display::checked(self));
        }
        if code == 0 {
            let fails = self.check && !self.warnings.is_empty();
            return Got::End(i32::from(fails), self.id.as_str().into());
        }
        let excerpt = self.blame.map(|lines| self.source.excerpt(lines)).unwrap_or_default();
        Got::End(code, why.after(&format!("{excerpt}ERROR: ")))
    }
}
