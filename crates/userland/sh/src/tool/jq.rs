//! `jq`: reads JSON values, runs a filter on each and prints the results. Texts are jq 1.6's.
//!
//! **Left out:** colours, `input`, `label`, modules, patterns behind `as`, named groups, `match`,
//! dates, `--stream`, and most mathematics. A function that is missing says so when it is called.

mod eval;
mod functions;
mod json;
mod parse;

use super::fuel::Fuel;
use super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask};
use eval::{Machine, Stop};
use json::Style;
use os::Content;
use os::getopt::{Args, Opt};
use os::options;
use os::{FileAnswer, FileAsk};
use serde_json::{Map, Value};

/// Bytes that are held before they are a whole value.
const MAX_BYTES: usize = 4 << 20;
/// A value that is still open after so many bytes waits for the end of the input: each try reads
/// it from its beginning.
const RETRIED_BYTES: usize = 32 * 1024;
/// Work that takes no time worth a pause. More of it costs a microsecond a step, so that no loop
/// of heavy filters is free.
const FREE_STEPS: u64 = 5_000;

const HELP: &str = "Use jq --help for help with command-line options,\n\
    or see the jq manpage, or online docs  at https://stedolan.github.io/jq";
const USAGE: &str = "Usage:\tjq [options] <jq filter> [file...]\n\
    Options: -c -e -j -n -r -R -s -S --tab --indent --arg --argjson";

/// A `jq` under way. Its words are read anew at each event: their values may be floats, which no
/// state holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Jq {
    /// Input that is not yet a whole value.
    held: Content,
    /// Lines of the current file before that.
    lines: u64,
    /// Files that were read.
    done: u32,
    status: i32,
    /// For `-e`: whether the last result was true.
    last: Option<bool>,
    /// The exit status, once nothing more is read.
    end: Option<i32>,
}

/// The command line.
#[derive(Default)]
struct Options {
    flags: Args,
    style: Style,
    variables: Map<String, Value>,
    filter: String,
    files: Vec<String>,
}

impl Options {
    fn read(words: &[String]) -> Result<Self, String> {
        const FLAGS: &[Opt] = options! {
            "-c" "--compact-output", "-e" "--exit-status", "-j" "--join-output",
            "-n" "--null-input", "-r" "--raw-output", "-R" "--raw-input", "-s" "--slurp",
            "-S" "--sort-keys", "-M" "--monochrome-output" "--unbuffered", "-C" "--color-output",
            "-h" "--help", "-V" "--version",
        };
        let mut options = Self::default();
        options.style.indent = "  ".into();
        let mut words = words.iter().skip(1);
        while let Some(word) = words.next() {
            let unknown = || format!("Unknown option {word}");
            match word.strip_prefix("--") {
                Some("tab") => options.style.indent = "\t".into(),
                Some("indent") => {
                    let width = words.next().and_then(|n| n.parse().ok()).filter(|n| *n < 8);
                    let width = width.ok_or("--indent takes a number between -1 and 7")?;
                    options.style.indent = " ".repeat(width);
                }
                Some(kind @ ("arg" | "argjson")) => {
                    let (name, text) = words.next().zip(words.next()).ok_or_else(|| {
                        format!("{word} takes two parameters (e.g. {word} varname value)")
                    })?;
                    let value =
                        if kind == "arg" { Ok(text.as_str().into()) } else { json::one(text) };
                    let value = value.map_err(|_| "invalid JSON text passed to --argjson")?;
                    options.variables.insert(format!("${name}"), value);
                }
                Some(_) | None => {
                    let args = Args::new(std::slice::from_ref(word), FLAGS);
                    if args.unknown().is_some() || word == "--" {
                        return Err(unknown());
                    }
                    options.flags.given.extend(args.given);
                    options.files.extend(args.rest);
                }
            }
        }
        options.filter =
            if options.files.is_empty() { ".".into() } else { options.files.remove(0) };
        options.style.sorted = options.has('S');
        if options.has('c') {
            options.style.indent.clear();
        }
        Ok(options)
    }

    fn has(&self, letter: char) -> bool {
        self.flags.has_letter(letter)
    }
}

impl Jq {
    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        let options = match Options::read(ctx.words) {
            Ok(options) => options,
            Err(why) => {
                ctx.complain(format!("jq: {why}\n{HELP}"));
                return Flow::Exit(2);
            }
        };
        let retried = self.held.len() < RETRIED_BYTES;
        let at_end = match event {
            Event::Start if options.has('V') => {
                ctx.line("jq-1.6");
                return Flow::Exit(0);
            }
            Event::Start if options.has('h') || ctx.stdin_tty && ctx.words.len() == 1 => {
                ctx.line(USAGE);
                return Flow::Exit(if options.has('h') { 0 } else { 2 });
            }
            Event::Start => false,
            Event::Stdin(bytes) => {
                self.held.extend(&bytes);
                false
            }
            Event::Eof => true,
            Event::Answer(Answer::File(answer)) => {
                if let FileAnswer::Bytes(content) = &answer {
                    self.held.extend(&content.to_vec());
                } else if let FileAnswer::Failed(error) = answer {
                    let file = self.file(&options);
                    ctx.complain(format!("jq: error: Could not open file {file}: {error}"));
                    self.status = 2;
                }
                true
            }
            Event::Answer(_) => return self.go_on(ctx, &options),
            Event::Interrupt => return Flow::Exit(130),
        };
        if self.held.len() > MAX_BYTES {
            ctx.complain(api::not_modelled(api::note!("note.jq.value")).behind("jq: "));
            return Flow::Exit(2);
        }
        let is_last = options.has('n') || at_end && self.done as usize + 1 >= options.files.len();
        let reads = if options.has('s') { is_last } else { at_end || retried };
        let steps = self.filter(ctx, &options, reads, at_end);
        if is_last {
            let asked = options.has('e') && self.status == 0;
            let by_last = self.last.map_or(4, |last| i32::from(!last));
            self.end.get_or_insert(if asked { by_last } else { self.status });
        } else if at_end {
            (self.done, self.lines) = (self.done + 1, 0);
        }
        if steps > FREE_STEPS { Flow::Ask(Ask::Sleep(steps)) } else { self.go_on(ctx, &options) }
    }

    fn file<'a>(&self, options: &'a Options) -> &'a str {
        options.files.get(self.done as usize).map_or("-", String::as_str)
    }

    fn go_on(&self, ctx: &Ctx<'_>, options: &Options) -> Flow {
        match (self.end, self.file(options)) {
            (Some(status), _) => Flow::Exit(status),
            (None, "-" | "/dev/stdin") => Flow::Read,
            (None, file) => Flow::Ask(Ask::File(FileAsk::Read(ctx.path(file)))),
        }
    }

    /// Runs the filter on the values that are whole. The steps that it took.
    fn filter(&mut self, ctx: &mut Ctx<'_>, options: &Options, reads: bool, at_end: bool) -> u64 {
        let refuse = |why: &str| {
            let filter = &options.filter;
            format!("jq: error: {why} at <top-level>, line 1:\n{filter}\njq: 1 compile error")
        };
        let filter = match parse::parse(&options.filter) {
            Ok(filter) => filter,
            Err(why) => {
                self.fail(ctx, why.within(refuse), 3);
                return 0;
            }
        };
        let mut variables = options.variables.clone();
        let environment = ctx.env.exported().into_iter().map(|(name, text)| (name, text.into()));
        variables.insert("$ENV".into(), Value::Object(environment.collect()));
        let machine = Machine::new(variables);
        let (inputs, damage) = match (options.has('n'), reads) {
            (true, _) => (vec![(Value::Null, 0)], None),
            (false, true) => self.inputs(options, at_end),
            (false, false) => (Vec::new(), None),
        };
        for (input, line) in &inputs {
            let done = machine.run(&filter, input, &mut |value| {
                let text = match value {
                    Value::String(text) if options.has('r') || options.has('j') => text.clone(),
                    value => json::show(value, &options.style),
                };
                machine.spend(text.len() / 4)?;
                ctx.print(text + if options.has('j') { "" } else { "\n" });
                self.last = Some(json::is_true(value));
                Ok(())
            });
            let place = match self.file(options) {
                _ if options.has('n') => "<unknown>".to_owned(),
                "-" => format!("<stdin>:{line}"),
                file => format!("{file}:{line}"),
            };
            // the last input decides, but a file that was missing is remembered
            if self.status != 2 {
                self.status = if done.is_ok() { 0 } else { 5 };
            }
            match done {
                Ok(()) | Err(Stop::Break(_)) => {}
                Err(Stop::Error(Value::String(why))) => {
                    ctx.complain(format!("jq: error (at {place}): {why}"));
                }
                Err(Stop::Error(what)) => {
                    let what = json::text(&what);
                    ctx.complain(format!("jq: error (at {place}) (not a string): {what}"));
                }
                Err(Stop::Undefined(name)) => {
                    self.fail(ctx, refuse(&format!("{name} is not defined")), 3);
                    return machine.spent();
                }
                Err(Stop::Lacking(note)) => {
                    self.fail(ctx, note.behind("jq: "), 5);
                    return machine.spent();
                }
                Err(Stop::TooMuch) => {
                    self.fail(ctx, Fuel::complaint().behind("jq: "), 5);
                    return machine.spent();
                }
            }
        }
        if let Some(why) = damage {
            self.fail(ctx, format!("parse error: {why}"), 4);
        }
        machine.spent()
    }

    fn fail(&mut self, ctx: &mut Ctx<'_>, why: impl Into<api::Complaint>, status: i32) {
        ctx.complain(why);
        self.end = Some(status);
    }

    /// Takes the whole values from what is held, each with its line; and why the rest is no JSON.
    fn inputs(&mut self, options: &Options, at_end: bool) -> (Vec<(Value, u64)>, Option<String>) {
        let mut bytes = self.held.to_vec();
        let lines = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1);
        let open = bytes.split_off(if at_end { bytes.len() } else { lines });
        let text = String::from_utf8_lossy(&bytes);
        let (mut values, mut rest, mut damage) = (Vec::new(), "", None);
        if !options.has('R') {
            (rest, damage) = json::many(&text, at_end, &mut self.lines, &mut values);
        } else if options.has('s') {
            values.push((text.as_ref().into(), 0));
        } else {
            for line in text.split_terminator('\n') {
                self.lines += 1;
                values.push((line.into(), self.lines));
            }
        }
        if options.has('s') && !options.has('R') {
            let all = Value::Array(values.drain(..).map(|(value, _)| value).collect());
            values.extend(damage.is_none().then_some((all, self.lines)));
        }
        self.held = [rest.as_bytes(), &open].concat().into();
        (values, damage)
    }
}
