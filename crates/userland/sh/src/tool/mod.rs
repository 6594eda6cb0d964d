//! The small tools. Each is a value that is resumed with an [`Event`] and answers with a
//! [`Flow`]; what it writes collects in its [`Ctx`].

#![expect(
    clippy::wildcard_enum_match_arm,
    reason = "each tool names the events, answers and keys it knows; any other means nothing to it"
)]

pub(crate) mod awk;
mod escape;
pub(crate) mod files;
pub(crate) mod filter;
mod fuel;
mod jq;
mod lacking;
pub(crate) mod misc;
pub(crate) mod net;
mod openssl;
pub(crate) mod regex;
pub(crate) mod sed;
pub(crate) mod test;
mod top;
pub(crate) mod xargs;

use super::env::{Env, Kind};
use super::step::{Answer, Ask};
use api::{Complaint, Timestamp};
use os::{Content, NetAnswer};
use std::collections::BTreeSet;

/// The input with which a tool goes on.
#[derive(Clone, Debug, PartialEq)]
#[allow(clippy::large_enum_variant, reason = "an event is handed over once, and not stored")]
pub(crate) enum Event {
    Start,
    Answer(Answer),
    /// Never empty.
    Stdin(Vec<u8>),
    Eof,
    Interrupt,
}

/// A tool's next wish.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Flow {
    Ask(Ask),
    /// A question with a limit: after `us` microseconds [`Answer::Timer`] comes instead.
    Within {
        ask: Ask,
        us: u64,
    },
    /// Bytes of standard input, as they come.
    Read,
    /// One line of it.
    Line,
    /// An empty screen, then the end.
    Clear,
    /// The end, and this text runs in the shell itself.
    Eval(String),
    /// The end, also of the script or of the line.
    Abort(i32),
    Exit(i32),
}

/// The surroundings of a tool: what it reads and where it writes.
pub(crate) struct Ctx<'a> {
    pub(crate) now: Timestamp,
    pub(crate) env: &'a mut Env,
    pub(crate) words: &'a [String],
    pub(crate) out: Vec<u8>,
    pub(crate) err: Vec<u8>,
    pub(crate) notes: Vec<api::Note>,
    /// The command is dash's own, where bash's or a program of that name would do otherwise.
    pub(crate) is_of_dash: bool,
    pub(crate) stdout_tty: bool,
    pub(crate) stdin_tty: bool,
    pub(crate) terminals: crate::Terminals,
    pub(crate) base: Option<crate::Base>,
    pub(crate) columns: u32,
    pub(crate) history: &'a [String],
    /// Tools that this place does not have.
    pub(crate) lacks: &'a BTreeSet<String>,
    pub(crate) changed: bool,
}

impl Ctx<'_> {
    pub(crate) fn print(&mut self, text: impl AsRef<str>) {
        escape::write(&mut self.out, text.as_ref());
    }

    /// A whole line. Filters print millions of them: nothing is put together first.
    pub(crate) fn line(&mut self, text: &str) {
        escape::write(&mut self.out, text);
        self.out.push(b'\n');
    }

    /// A line for standard error, or a note of the lab.
    pub(crate) fn complain(&mut self, why: impl Into<Complaint>) {
        let why = why.into();
        self.err.extend(why.line());
        self.notes.extend(why.note.map(|note| *note));
    }

    pub(crate) fn name(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    pub(crate) fn args(&self) -> Vec<String> {
        self.words.iter().skip(1).cloned().collect()
    }

    /// An error of this tool: `name: text`, status 1.
    pub(crate) fn fail(&mut self, why: impl Into<Complaint>) -> Flow {
        self.complain(why.into().behind(&format!("{}: ", self.name())));
        Flow::Exit(1)
    }

    /// `name: missing operand` and where to read more.
    pub(crate) fn missing(&mut self) -> Flow {
        let text = format!("missing operand\nTry '{} --help' for more information.", self.name());
        self.fail(text)
    }

    pub(crate) fn path(&self, path: &str) -> String {
        os::files::absolute(&self.env.cwd, path)
    }
}

/// A tool under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Tool {
    /// Works on files alone: one question. With its standard input so far, if it wants that.
    Files(Content),
    Jq(Box<jq::Jq>),
    Filter(Box<filter::Filter>),
    Misc(misc::Misc),
    Net(net::Net),
    Openssl(Box<openssl::Openssl>),
    Top(top::Top),
    Xargs(xargs::Xargs),
}

/// Names of all tools.
#[rustfmt::skip] // one name a line would fill a page
pub(crate) const NAMES: &[&str] = &[
    "[", "awk", "arch", "base64", "basename", "cat", "cd", "chmod", "chown", "clear", "cp",
    "curl", "cut", "date", "df", "dig", "dirname", "du", "echo", "env", "expr", "false", "find",
    "free", "getent", "grep", "egrep", "fgrep", "gawk", "groups", "head", "history", "host",
    "hostname", "id", "ifconfig", "ip", "less", "ln", "ls", "mkdir", "mktemp", "mv", "more", "nc",
    "netstat", "nl", "nproc", "nslookup", "openssl", "ping", "printenv", "printf", "ps", "pwd",
    "read", "readlink", "realpath", "reset", "rev", "rm", "rmdir", "sed", "seq", "sha256sum",
    "sleep", "sort", "source", "ss", "stat", "sync", "tac", "tail", "tee", "test", "timeout",
    "top", "touch", "tr", "tree", "true", "type", "uname", "uniq", "uptime", "wc", "wget",
    "which", "whoami", "xargs", "yes", ".", "[[", "addgroup", "adduser", "chgrp", "cmp", "diff",
    "envsubst", "git", "groupadd", "gunzip", "gzip", "install", "jq", "md5sum", "tar", "useradd",
    "usermod", "zcat", "dd", "od", "hexdump", "xxd", "file", "dos2unix", "unix2dos", "gpasswd",
    "telnet",
];

impl Tool {
    /// The tool of a name, at its start.
    pub(crate) fn find(name: &str) -> Option<Self> {
        if files::NAMES.contains(&name) || matches!(name, "test" | "[" | "[[") {
            return Some(Self::Files(Content::default()));
        }
        filter::Filter::find(name)
            .map(|filter| Self::Filter(Box::new(filter)))
            .or_else(|| misc::Misc::find(name).map(Self::Misc))
            .or_else(|| net::Net::find(name).map(Self::Net))
            .or_else(|| (name == "jq").then(|| Self::Jq(Box::default())))
            .or_else(|| (name == "openssl").then(|| Self::Openssl(Box::default())))
            .or_else(|| (name == "top").then(|| Self::Top(top::Top::default())))
            .or_else(|| (name == "xargs").then(|| Self::Xargs(xargs::Xargs::default())))
    }

    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        if event == Event::Start
            && let Some(refusal) = lacking::check(ctx)
        {
            return refusal;
        }
        match self {
            Self::Files(input) => files_tool(ctx, input, event),
            Self::Jq(jq) => jq.resume(ctx, event),
            Self::Filter(filter) => filter.resume(ctx, event),
            Self::Misc(misc) => misc.resume(ctx, event),
            Self::Net(net) => net.resume(ctx, event),
            Self::Openssl(openssl) => openssl.resume(ctx, event),
            Self::Top(top) => top.resume(ctx, event),
            Self::Xargs(xargs) => xargs.resume(ctx, event),
        }
    }
}

/// Bytes as `/dev/urandom` gives them: the same ones at the same instant, so that replays agree.
pub(crate) fn noise(now: api::Timestamp, count: usize) -> Vec<u8> {
    let mut x = now.0 ^ 0x5555_aaaa_1234_5678;
    let draw = |_| {
        x = x.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        u8::try_from(x >> 56).unwrap_or(0)
    };
    (0..count).map(draw).collect()
}

/// GNU's complaints of a file as busybox, which images have, words them.
fn in_busybox_words(err: &str) -> String {
    let mut text = String::new();
    for line in err.lines() {
        let parts =
            [": cannot access '", ": changing permissions of '", ": changing ownership of '"];
        text += &match parts.into_iter().find_map(|part| line.split_once(part)) {
            Some((tool, rest)) => format!("{tool}: {}", rest.replacen("': ", ": ", 1)),
            None => line
                .replace(": cannot ", ": can't ")
                .replace("can't statx", "can't stat")
                .replace("mv: can't stat", "mv: can't rename")
                .replace("create regular file", "create")
                .replace("rmdir: failed to remove ", "rmdir: "),
        };
        text.push('\n');
    }
    text
}

fn files_tool(ctx: &mut Ctx<'_>, input: &mut Content, event: Event) -> Flow {
    use os::files::{Caller, FileAnswer, FileAsk};
    match event {
        Event::Start
            if ctx.name() == "git"
                && let Some(request) = files::request_of_clone(&ctx.args()) =>
        {
            Flow::Ask(Ask::Net(request))
        }
        // `git clone` gets GitHub's answer as its input, which is empty for what the lab lacks.
        Event::Answer(Answer::Net(NetAnswer::Http { response, .. })) => {
            ctx.notes = response.notes;
            input.extend(&response.body);
            files_tool(ctx, input, Event::Eof)
        }
        Event::Answer(Answer::Net(NetAnswer::Refused { .. })) => files_tool(ctx, input, Event::Eof),
        Event::Answer(Answer::Net(_)) => {
            ctx.complain(
                "fatal: unable to access 'https://github.com/': Could not resolve host: github.com",
            );
            Flow::Exit(128)
        }
        Event::Start | Event::Eof => Flow::Ask(Ask::File(FileAsk::Tool {
            argv: match ctx.name() {
                "test" | "[" | "[[" => test::with_terminals(ctx.words, ctx.terminals),
                _ => ctx.words.to_vec(),
            },
            cwd: ctx.env.cwd.clone(),
            columns: ctx.stdout_tty.then_some(ctx.columns),
            caller: Some(Box::new(Caller {
                user: ctx.env.user.name.clone(),
                dash_prefix: ctx.is_of_dash.then(|| ctx.env.prefix()),
                stdin: (event == Event::Eof).then(|| std::mem::take(input)),
            })),
        })),
        Event::Answer(Answer::File(FileAnswer::Tool { status: files::WANTS_INPUT, .. })) => {
            Flow::Read
        }
        Event::Stdin(_) if input.len() > files::MAX_INPUT => {
            ctx.fail(api::not_modelled(api::note!("note.sh.input", most = "32 MiB")))
        }
        Event::Stdin(bytes) => {
            input.extend(&bytes);
            Flow::Read
        }
        Event::Answer(Answer::File(FileAnswer::Tool { out, err, notes, status, changed })) => {
            ctx.notes = notes;
            ctx.out = out;
            ctx.err = err;
            ctx.changed = changed;
            if ctx.env.kind == Kind::Ash && !ctx.err.is_empty() {
                ctx.err = in_busybox_words(&String::from_utf8_lossy(&ctx.err)).into_bytes();
                return Flow::Exit(status.min(1));
            }
            Flow::Exit(status)
        }
        Event::Answer(Answer::File(FileAnswer::Failed(error))) => ctx.fail(error.text()),
        Event::Answer(_) => Flow::Exit(1),
        Event::Interrupt => Flow::Exit(130),
    }
}
