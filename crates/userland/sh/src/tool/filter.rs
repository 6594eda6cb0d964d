//! Tools that read files or standard input and write what they make of it.

mod cat;
mod columns;
mod count;
mod ends;
mod grep;
mod kind;
mod settings;
mod sort;

use super::awk::Awk;
use super::files::MAX_INPUT;
use super::fuel::Fuel;
use super::misc::envsubst;
use super::sed::Sed;
use super::{Ctx, Event, Flow, escape};
use crate::step::{Answer, Ask};
use cat::Shown;
use columns::cut;

use count::{base64, count, wc_table};
use grep::Grep;
use kind::Kind;
use os::Content;
use os::files::Errno;
use os::{FileAnswer, FileAsk};
use sort::{sorted, uniq_out};
use std::collections::VecDeque;

/// What a filter takes of its input at once, and the pause after that. A real one is faster,
/// but the page does the work here, and must still take Ctrl+C meanwhile.
const PIECE: usize = 16 * 1024;
const PIECE_US: u64 = 5_000;
/// Bytes behind one line of `base64`.
const BASE64_LINE: usize = 57;

/// A filter under way.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Filter {
    kind: Kind,
    /// Files still to read; `-` is standard input.
    files: VecDeque<String>,
    /// More than one file: headers and prefixes.
    many: bool,
    current: String,
    /// What was read of that one, and how many bytes of it have been looked at; empty when all
    /// have.
    contents: (Content, u64),
    /// A piece of a line whose end has not come.
    partial: Content,
    status: i32,
    state: State,
    /// Everything is read; only writes are left.
    ending: bool,
    /// Written when the current file is done (`sed -i`, `tee`).
    writes: VecDeque<(String, Vec<u8>, bool)>,
    /// The files of `tail -f`, each with the bytes that have been seen of it.
    followed: Vec<(String, u64)>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    #[default]
    Fresh,
    /// The file that `-f` names is asked for.
    Script,
    Reading,
    Writing,
    /// `tail -f` looks at that one of its files.
    Following(u32),
}

#[rustfmt::skip] // one name a line would fill a page
const NAMES: &[&str] = &[
    "cat", "head", "tail", "grep", "egrep", "fgrep", "wc", "sort", "uniq", "cut", "tr", "sed",
    "awk", "gawk", "tee", "nl", "rev", "tac", "base64", "envsubst", "less", "more",
];

impl Filter {
    pub(crate) fn find(name: &str) -> Option<Self> {
        NAMES
            .contains(&name)
            .then(|| Self { kind: Kind::Named(name.to_owned()), ..Self::default() })
    }

    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        let flow = match event {
            Event::Start => match settings::script_file(ctx) {
                Some(file) => {
                    (self.state, self.current) = (State::Script, file);
                    Some(Flow::Ask(Ask::File(FileAsk::Read(ctx.path(&self.current)))))
                }
                None => self.begin(ctx, None),
            },
            Event::Answer(Answer::File(answer)) if self.state == State::Script => match answer {
                FileAnswer::Bytes(script) => self.begin(ctx, Some(escape::text(&script.to_vec()))),
                FileAnswer::Failed(error) => {
                    self.complain(ctx, error);
                    Some(Flow::Exit(self.status))
                }
                _ => Some(Flow::Exit(1)),
            },
            Event::Answer(answer) if matches!(self.state, State::Following(_)) => {
                Some(self.follow(ctx, answer))
            }
            Event::Stdin(bytes) => {
                self.contents = (bytes.into(), 0);
                self.piece(ctx)
            }
            Event::Eof => self.file_ends(ctx),
            Event::Answer(Answer::File(answer)) if self.state == State::Writing => {
                if let FileAnswer::Failed(error) = answer {
                    let text = format!("{}: {}: {error}", ctx.name(), self.current);
                    ctx.complain(text);
                    self.status = 1;
                    if matches!(self.kind, Kind::Sed(_)) {
                        // the file stays as it is if its copy could not be made
                        self.writes.clear();
                    }
                }
                self.next(ctx)
            }
            Event::Answer(Answer::File(FileAnswer::Bytes(content))) => {
                for (_, seen) in self.followed.iter_mut().filter(|it| it.0 == self.current) {
                    *seen = content.len() as u64;
                }
                if let Kind::Sed(sed) = &self.kind
                    && !sed.backup.is_empty()
                {
                    let copy = [&*self.current, &sed.backup].concat();
                    self.writes.push_back((copy, content.to_vec(), false));
                }
                self.contents = (content, 0);
                self.piece(ctx)
            }
            Event::Answer(Answer::File(FileAnswer::Failed(Errno::IsDir))) if self.recursive() => {
                let dir = if self.current.is_empty() { "." } else { &self.current };
                let argv = ["find", dir, "-type", "f"].map(str::to_owned).to_vec();
                let cwd = ctx.env.cwd.clone();
                Some(Flow::Ask(Ask::File(FileAsk::Tool { argv, cwd, columns: None, caller: None })))
            }
            Event::Answer(Answer::File(FileAnswer::Tool { out, err, notes, status, .. })) => {
                ctx.notes.extend(notes);
                ctx.err.extend(err);
                self.status = self.status.max(2 * status);
                let found = String::from_utf8_lossy(&out).into_owned();
                // without a directory's name, files of this one have none either
                let strip = if self.current.is_empty() { "./" } else { "" };
                let wanted = |file: &&str| matches!(&self.kind, Kind::Grep(it) if it.takes(file));
                for file in found.lines().rev().filter(wanted) {
                    self.files.push_front(file.strip_prefix(strip).unwrap_or(file).to_owned());
                }
                self.next(ctx)
            }
            Event::Answer(Answer::File(FileAnswer::Failed(error))) => {
                self.complain(ctx, error);
                self.next(ctx)
            }
            Event::Answer(Answer::Timer) if self.contents.0.is_empty() => self.zeros(ctx),
            Event::Answer(Answer::Timer) => self.piece(ctx),
            Event::Answer(_) => Some(Flow::Exit(1)),
            Event::Interrupt => Some(Flow::Exit(130)),
        };
        flow.unwrap_or(Flow::Read)
    }

    /// `grep -r`
    fn recursive(&self) -> bool {
        matches!(&self.kind, Kind::Grep(grep) if grep.recursive)
    }

    fn begin(&mut self, ctx: &mut Ctx<'_>, script: Option<String>) -> Option<Flow> {
        if let Err(status) = self.settings(ctx, script) {
            return Some(Flow::Exit(status));
        }
        if let Kind::Awk(awk) = &mut self.kind
            && let Some(status) = awk.begin(ctx)
        {
            return Some(Flow::Exit(status));
        }
        self.next(ctx)
    }

    /// On to the next file, or to the end. `None`: standard input is read.
    fn next(&mut self, ctx: &mut Ctx<'_>) -> Option<Flow> {
        if let Some((path, bytes, append)) = self.writes.pop_front() {
            self.state = State::Writing;
            self.current = path.clone();
            ctx.changed = true;
            let path = ctx.path(&path);
            return Some(Flow::Ask(Ask::File(match self.kind {
                Kind::Sed(_) if !append => FileAsk::Replace { path, bytes },
                _ => FileAsk::Write { path, bytes, append },
            })));
        }
        if self.ending {
            return Some(Flow::Exit(self.status));
        }
        while let (Kind::Awk(awk), Some(word)) = (&mut self.kind, self.files.front())
            && awk.assigns(word)
        {
            self.files.pop_front();
        }
        let Some(file) = self.files.pop_front() else { return Some(self.finish(ctx)) };
        self.current = file.clone();
        self.state = State::Reading;
        self.file_begins(ctx);
        match file.as_str() {
            "-" | "/dev/stdin" => None,
            "/dev/null" => self.file_ends(ctx),
            "/dev/zero" | "/dev/urandom" | "/dev/random" => self.zeros(ctx),
            _ => Some(Flow::Ask(Ask::File(FileAsk::Read(ctx.path(&file))))),
        }
    }

    /// The next part of what was read.
    fn piece(&mut self, ctx: &mut Ctx<'_>) -> Option<Flow> {
        let (contents, from) = std::mem::take(&mut self.contents);
        let from = usize::try_from(from).unwrap_or(contents.len());
        let mut piece = contents.part(from, PIECE);
        if from + piece.len() < contents.len()
            && let Some(end) = piece.iter().rposition(|b| *b == b'\n')
        {
            piece.truncate(end + 1);
        }
        let to = from + piece.len();
        let enough = self.bytes(ctx, &piece);
        if enough.is_some() {
            return enough;
        }
        if to == contents.len() {
            let more = matches!(self.current.as_str(), "-" | "/dev/stdin");
            return if more { None } else { self.file_ends(ctx) };
        }
        self.contents = (contents, to as u64);
        Some(Flow::Ask(Ask::Sleep(PIECE_US)))
    }

    /// An endless file, a piece at a time; each piece costs a moment.
    fn zeros(&mut self, ctx: &mut Ctx<'_>) -> Option<Flow> {
        let piece: Vec<u8> = if self.current == "/dev/zero" {
            vec![0; 65_536]
        } else {
            super::noise(ctx.env.chance(ctx.now), 1_024)
        };
        self.bytes(ctx, &piece).or(Some(Flow::Ask(Ask::Sleep(20_000))))
    }

    fn complain(&mut self, ctx: &mut Ctx<'_>, error: Errno) {
        let (name, file) = (ctx.name().to_owned(), self.current.clone());
        let text = match (name.as_str(), error) {
            ("cat" | "tail", _) if ctx.env.kind == crate::Kind::Ash => {
                format!("can't open '{file}': {error}")
            }
            _ if ctx.env.kind == crate::Kind::Ash => format!("{file}: {error}"),
            ("head" | "tail", Errno::IsDir) => format!("error reading '{file}': {error}"),
            ("head" | "tail", _) => format!("cannot open '{file}' for reading: {error}"),
            ("sort", Errno::IsDir) => format!("read failed: {file}: {error}"),
            ("sort", _) => format!("cannot read: {file}: {error}"),
            ("sed", Errno::IsDir) => format!("couldn't edit {file}: not a regular file"),
            ("sed", _) => format!("can't read {file}: {error}"),
            ("awk", _) => format!("cannot open \"{file}\" ({error})"),
            _ => format!("{file}: {error}"),
        };
        // `tail -F` waits for a file that is missing
        if !ctx.words.iter().any(|word| word == "-F") {
            self.followed.retain(|(own, _)| *own != file);
        }
        // The shell's note stands for the error, since a real machine may have the file.
        let is_noted =
            error == Errno::NoEnt && crate::system_files::note_about(&ctx.path(&file)).is_some();
        if !is_noted && !matches!(&self.kind, Kind::Grep(grep) if grep.no_messages) {
            ctx.complain(format!("{name}: {text}"));
        }
        let grave = matches!(name.as_str(), "grep" | "egrep" | "fgrep" | "sort" | "sed" | "awk");
        self.status = if grave { 2 } else { 1 };
    }

    /// Bytes of the current file. `Some` when the filter wants no more.
    fn bytes(&mut self, ctx: &mut Ctx<'_>, bytes: &[u8]) -> Option<Flow> {
        if self.kind.held().max(self.partial.len()) > MAX_INPUT {
            return Some(ctx.fail(api::not_modelled(api::note!("note.sh.held"))));
        }
        match &mut self.kind {
            Kind::Sed(sed) => sed.fuel = Fuel::default(),
            Kind::Awk(awk) => awk.fuel = Fuel::default(),
            Kind::Grep(grep) => grep.fuel = Fuel::default(),
            _ => {}
        }
        match &mut self.kind {
            Kind::Cat => ctx.out.extend(bytes),
            Kind::Shown(shown) => shown.write(&mut ctx.out, bytes),
            Kind::Head { lines: None, left, .. } => {
                let take = usize::try_from(*left).unwrap_or(usize::MAX).min(bytes.len());
                ctx.out.extend(bytes.get(..take).unwrap_or_default());
                *left -= take as u64;
                if *left == 0 {
                    return self.enough(ctx);
                }
            }
            Kind::Tail { held, .. } | Kind::Envsubst(held) => held.extend(bytes),
            Kind::Base64 { decode, held } => {
                held.extend(bytes);
                // whole lines go on at once: the input may have no end
                let lines = held.len() / BASE64_LINE * BASE64_LINE;
                if !*decode && lines > 0 {
                    base64(ctx, false, &held.part(0, lines));
                    *held = held.part(lines, usize::MAX).into();
                }
            }
            Kind::Tee { held, .. } => {
                ctx.out.extend(bytes);
                held.extend(bytes);
            }
            Kind::Wc { now, .. } => count(now, bytes, &mut self.partial),
            Kind::Tr { .. } => self.translate(ctx, bytes),
            _ => {
                let mut rest = bytes;
                while let Some(end) = rest.iter().position(|b| *b == b'\n') {
                    let (line, tail) = rest.split_at(end);
                    rest = tail.get(1..).unwrap_or_default();
                    let mut whole = std::mem::take(&mut self.partial).to_vec();
                    whole.extend(line);
                    if let Some(flow) = self.line(ctx, &escape::text(&whole), true) {
                        return Some(flow);
                    }
                }
                self.partial.extend(rest);
            }
        }
        None
    }

    /// The filter has what it wants of this file: the next one, or the end.
    fn enough(&mut self, ctx: &mut Ctx<'_>) -> Option<Flow> {
        self.partial = Content::default();
        if self.files.is_empty() {
            return Some(self.finish(ctx));
        }
        self.next(ctx).or(Some(Flow::Read))
    }

    fn file_ends(&mut self, ctx: &mut Ctx<'_>) -> Option<Flow> {
        if !matches!(self.kind, Kind::Wc { .. } | Kind::Tr { .. }) && !self.partial.is_empty() {
            let line = std::mem::take(&mut self.partial).to_vec();
            if let Some(flow) = self.line(ctx, &escape::text(&line), false) {
                return Some(flow);
            }
        }
        let name = self.current.clone();
        match &mut self.kind {
            Kind::Tail { .. } => self.tail(ctx),
            Kind::Wc { now, rows, .. } => {
                rows.push((name, std::mem::take(now)));
                self.partial = Content::default();
            }
            Kind::Grep(grep) => grep.file_ends(ctx, &name, self.many),
            Kind::Sed(sed) => {
                if let Some(text) = sed.file_ends(ctx) {
                    self.writes.push_back((name, text, false));
                }
                if sed.is_over() {
                    self.files.clear();
                }
            }
            _ => {}
        }
        self.next(ctx)
    }

    fn file_begins(&mut self, ctx: &mut Ctx<'_>) {
        let shown = if self.current == "-" { "standard input" } else { &self.current };
        let many = self.many;
        let mut header = |headed: &mut bool, quiet: bool| {
            if many && !quiet {
                let gap = if *headed { "\n" } else { "" };
                ctx.out.extend(format!("{gap}==> {shown} <==\n").into_bytes());
                *headed = true;
            }
        };
        match &mut self.kind {
            Kind::Head { lines, bytes, left, quiet, headed } => {
                *left = lines.unwrap_or(*bytes);
                header(headed, *quiet);
            }
            Kind::Tail { quiet, headed, .. } => header(headed, *quiet),
            Kind::Grep(grep) => grep.n = 0,
            Kind::Awk(awk) => awk.file_begins(&self.current),
            _ => {}
        }
    }

    /// All files are read.
    fn finish(&mut self, ctx: &mut Ctx<'_>) -> Flow {
        if let Some(flow) = self.begin_to_follow() {
            return flow;
        }
        let mut status = self.status;
        match std::mem::take(&mut self.kind) {
            Kind::Grep(grep) => {
                status = match (status, grep.any) {
                    (2, true) if grep.quiet => 0,
                    (2, _) => 2,
                    (_, any) => i32::from(!any),
                };
            }
            Kind::Wc { lines, words, bytes, chars, rows, .. } => {
                ctx.print(wc_table([lines, words, chars, bytes], rows, self.many));
            }
            Kind::Sort { flags, key, separator, held } => {
                for line in sorted(&flags, key, separator, lines(&held)) {
                    ctx.line(&line);
                }
            }
            Kind::Uniq { flags, last: Some(last), count } => uniq_out(ctx, &flags, &last, count),
            Kind::Tac(held) => {
                for line in lines(&held).iter().rev() {
                    ctx.line(line);
                }
            }
            Kind::Envsubst(held) => {
                status = envsubst(ctx, &String::from_utf8_lossy(&held.to_vec()))
            }
            Kind::Awk(mut awk) => status = awk.end(ctx),
            Kind::Sed(mut sed) => {
                sed.flush(ctx, true);
                status = status.max(sed.status);
            }
            Kind::Tee { files, append, held } => {
                for file in files {
                    self.writes.push_back((file, held.to_vec(), append));
                }
            }
            Kind::Base64 { decode, held } => status = base64(ctx, decode, &held.to_vec()),
            _ => {}
        }
        self.status = status;
        if self.writes.is_empty() {
            return Flow::Exit(status);
        }
        self.ending = true;
        self.next(ctx).unwrap_or(Flow::Exit(status))
    }

    /// One line; the last of a file may not have `ended`. `Some` when nothing more is wanted.
    fn line(&mut self, ctx: &mut Ctx<'_>, line: &str, ended: bool) -> Option<Flow> {
        match &mut self.kind {
            Kind::Head { left, .. } => {
                if *left > 0 {
                    *left -= 1;
                    if ended { ctx.line(line) } else { ctx.print(line) }
                }
                if *left == 0 {
                    return self.enough(ctx);
                }
            }
            Kind::Grep(grep) => {
                let enough = grep.line(ctx, line, &self.current, self.many);
                if grep.fuel.is_spent() {
                    ctx.fail(Fuel::complaint());
                    return Some(Flow::Exit(2));
                }
                let quiet = grep.quiet;
                return match (enough, quiet) {
                    (false, _) => None,
                    (true, true) => Some(Flow::Exit(0)),
                    (true, false) => {
                        grep.file_ends(ctx, &self.current, self.many);
                        self.enough(ctx)
                    }
                };
            }
            Kind::Sort { held, .. } | Kind::Tac(held) => {
                held.extend(line.as_bytes());
                held.extend(b"\n");
            }
            Kind::Uniq { flags, last, count } => {
                let fold = |t: &str| {
                    if flags.contains('i') { t.to_lowercase() } else { t.to_owned() }
                };
                match last {
                    Some(old) if fold(old) == fold(line) => *count += 1,
                    _ => {
                        if let Some(old) = last.replace(line.to_owned()) {
                            uniq_out(ctx, flags, &old, *count);
                        }
                        *count = 1;
                    }
                }
            }
            Kind::Cut { fields, chars, delimiter, only, out } => {
                if let Some(text) = cut(line, fields, *chars, *delimiter, *only, out.as_deref()) {
                    ctx.line(&text);
                }
            }
            Kind::Rev => {
                let text: String = line.chars().rev().collect();
                ctx.line(&text);
            }
            Kind::Sed(sed) => {
                sed.line(ctx, line, ended);
                return sed.is_over().then(|| self.file_ends(ctx)).flatten();
            }
            Kind::Awk(awk) => return awk.line(ctx, line).then(|| self.finish(ctx)),
            _ => {}
        }
        None
    }
}

/// Lines that were held back until the last one was there.
fn lines(held: &Content) -> Vec<String> {
    escape::text(&held.to_vec()).split_terminator('\n').map(str::to_owned).collect()
}
