//! Tools without files or network: `echo`, `date`, `seq`, `sleep`, `cd`, `hostname` …

mod envsubst;
mod machine;
mod printf;
mod source;
mod which;

use super::{Ctx, Event, Flow};
use crate::arith::{self, Mistake};
use crate::env::Kind;
use crate::quote;
use crate::step::{Answer, Ask, FOREVER};
pub(super) use envsubst::envsubst;
use os::date::Civil;
use os::{FileAnswer, FileAsk};
use printf::printf_tool;
pub(crate) use printf::{printf, unescape};

/// What `yes` and `seq` write at once, and the pause after that. Real ones are a thousand times as
/// fast, but no terminal shows it, and whoever reads it here has to do real work for each line.
const FLOOD_LINES: usize = 256;
const FLOOD_BYTES: usize = 4_096;
const FLOOD_US: u64 = 20_000;
/// Of `yes` fewer lines will do: they go on for ever, often into a file that others then read.
const YES_LINES: usize = 64;

/// Words of `expr`, which also bound the depth of its brackets.
const MAX_EXPR_WORDS: usize = 200;

/// One of these tools under way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Misc {
    /// Says what it has to say at once.
    Plain,
    Sleep,
    /// With the next number, once it has begun.
    Seq(Option<i64>),
    /// Asks who and where it is.
    Facts,
    Cd,
    Read,
    Mapfile,
    Source,
    Which,
    Yes,
}

impl Misc {
    pub(crate) fn find(name: &str) -> Option<Self> {
        Some(match name {
            "echo" | "printf" | "expr" | "true" | "false" | "date" | "env" | "printenv" | "pwd"
            | "history" | "clear" | "reset" | "basename" | "dirname" | "sync" | "tty" | "arch" => {
                Self::Plain
            }
            "which" | "type" | "command" | "hash" => Self::Which,
            "sleep" => Self::Sleep,
            "seq" => Self::Seq(None),
            "hostname" | "uname" | "nproc" | "free" | "ps" | "uptime" => Self::Facts,
            "cd" => Self::Cd,
            "read" => Self::Read,
            "mapfile" | "readarray" => Self::Mapfile,
            "source" | "." => Self::Source,
            "yes" => Self::Yes,
            _ => return None,
        })
    }

    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        if event == Event::Interrupt {
            return Flow::Exit(130);
        }
        match self {
            Self::Plain => plain(ctx),
            Self::Sleep => match event {
                Event::Start => sleep(ctx),
                _ => Flow::Exit(0),
            },
            Self::Seq(next) => seq(ctx, next),
            Self::Facts => match event {
                Event::Answer(Answer::Facts(facts)) => machine::tell(ctx, &facts),
                Event::Answer(Answer::File(answer)) => machine::renamed(ctx, &answer),
                _ => Flow::Ask(Ask::Facts),
            },
            Self::Which => which::which(ctx, event),
            Self::Cd => cd(ctx, event),
            Self::Read => crate::builtin::read::read(ctx, event),
            Self::Mapfile => crate::builtin::read::mapfile(ctx, event),
            Self::Source => source::source(ctx, event),
            Self::Yes => {
                let args = ctx.args();
                let text = if args.is_empty() { "y".to_owned() } else { args.join(" ") };
                let times = (FLOOD_BYTES / (text.len() + 1) + 1).min(YES_LINES);
                ctx.print(format!("{text}\n").repeat(times));
                Flow::Ask(Ask::Sleep(FLOOD_US))
            }
        }
    }
}

fn plain(ctx: &mut Ctx<'_>) -> Flow {
    let words = ctx.args();
    match ctx.name() {
        "echo" => echo(ctx, &words),
        "printf" => return printf_tool(ctx, &words),
        "expr" => return expr(ctx, &words),
        "false" => return Flow::Exit(1),
        "date" => return date(ctx, &words),
        "env" => return env(ctx, &words),
        "printenv" => {
            let vars = ctx.env.exported();
            if words.is_empty() {
                for (name, value) in vars {
                    ctx.print(format!("{name}={value}\n"));
                }
            }
            for name in &words {
                match ctx.env.exported().get(name) {
                    Some(value) => ctx.line(value),
                    None => return Flow::Exit(1),
                }
            }
        }
        "pwd" => {
            let cwd = ctx.env.cwd.clone();
            ctx.line(&cwd);
        }
        "arch" => ctx.print("x86_64\n"),
        "tty" => return tty(ctx, &words),
        "history" if words.iter().any(|word| word.starts_with('-')) => {
            ctx.complain(api::without_effect(ctx.words.join(" ")));
        }
        "history" => history(ctx, &words),
        "clear" | "reset" => return Flow::Clear,
        "basename" => match words.as_slice() {
            [] => return ctx.missing(),
            [path, rest @ ..] => {
                let name = path.trim_end_matches('/').rsplit('/').next().unwrap_or("");
                let name = rest.first().and_then(|s| name.strip_suffix(s.as_str())).unwrap_or(name);
                ctx.print(format!("{}\n", if name.is_empty() { "/" } else { name }));
            }
        },
        "dirname" => match words.first() {
            None => return ctx.missing(),
            Some(path) => {
                let path = path.trim_end_matches('/');
                let dir = match path.rfind('/') {
                    Some(0) => "/",
                    Some(at) => path.get(..at).unwrap_or("."),
                    None => ".",
                };
                ctx.line(dir);
            }
        },
        _ => {}
    }
    Flow::Exit(0)
}

fn tty(ctx: &mut Ctx<'_>, words: &[String]) -> Flow {
    if !words.iter().any(|word| word == "-s") {
        ctx.line(if ctx.terminals.stdin { "/dev/pts/0" } else { "not a tty" });
    }
    Flow::Exit(i32::from(!ctx.terminals.stdin))
}

fn echo(ctx: &mut Ctx<'_>, words: &[String]) {
    // That of dash always reads escapes, and prints `-e` like any other word.
    let (mut newline, mut escapes) = (true, ctx.is_of_dash);
    let mut rest = words;
    while let Some((first, more)) = rest.split_first() {
        let flags = first.strip_prefix('-').unwrap_or("");
        let is_text = ctx.is_of_dash && (flags != "n" || !newline);
        if is_text || flags.is_empty() || !flags.chars().all(|c| "neE".contains(c)) {
            break;
        }
        for c in flags.chars() {
            match c {
                'n' => newline = false,
                'e' => escapes = true,
                _ => escapes = false,
            }
        }
        rest = more;
    }
    let mut text = rest.join(" ");
    if escapes {
        let (done, ends) = unescape(&text);
        text = done;
        newline &= !ends;
    }
    ctx.print(text);
    if newline {
        ctx.print("\n");
    }
}

/// Integers and comparisons; patterns and lengths are left out.
fn expr(ctx: &mut Ctx<'_>, words: &[String]) -> Flow {
    let value = match words {
        [] => return ctx.missing(),
        [one] => one.clone(),
        [a, op, b] if matches!(op.as_str(), "=" | "==" | "!=") => {
            i32::from((a == b) != (op == "!=")).to_string()
        }
        words => {
            let known = |w: &String| {
                w.parse::<i64>().is_ok()
                    || "+ - * / % ( ) < <= > >= | &".split(' ').any(|operator| operator == w)
            };
            let is_text =
                |w: &&String| matches!(w.as_str(), ":" | "length" | "substr" | "index" | "match");
            if let Some(operator) = words.iter().find(is_text) {
                ctx.fail(api::not_modelled(operator));
                return Flow::Exit(2);
            }
            if words.len() > MAX_EXPR_WORDS {
                ctx.fail(api::not_modelled(api::note!("note.sh.words", most = MAX_EXPR_WORDS)));
                return Flow::Exit(2);
            }
            if !words.iter().all(known) {
                ctx.complain("expr: non-integer argument");
                return Flow::Exit(2);
            }
            match arith::of_numbers(&words.join(" "), ctx.env) {
                Ok(n) => n.to_string(),
                Err(mistake) => {
                    ctx.complain(match mistake {
                        Mistake::DivisionByZero => "expr: division by zero",
                        Mistake::Other => "expr: syntax error",
                    });
                    return Flow::Exit(2);
                }
            }
        }
    };
    ctx.line(&value);
    Flow::Exit(i32::from(matches!(value.as_str(), "" | "0")))
}

fn seq(ctx: &mut Ctx<'_>, next: &mut Option<i64>) -> Flow {
    let words = &ctx.args();
    let (args, values) = {
        // a negative number is no option
        let mut values = Vec::new();
        let mut rest = Vec::new();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match word.as_str() {
                "-s" => values.push(('s', words.next().cloned().unwrap_or_default())),
                "-w" => values.push(('w', String::new())),
                other => match other.strip_prefix("-s") {
                    Some(text) => values.push(('s', text.to_owned())),
                    None if other.starts_with("-f") || other.starts_with("--") => {
                        return ctx.fail(api::not_modelled(other));
                    }
                    None => rest.push(other.to_owned()),
                },
            }
        }
        (rest, values)
    };
    let mut numbers = Vec::new();
    for arg in &args {
        let (digits, exponent) = arg.split_once(['e', 'E']).unwrap_or((arg, "0"));
        let factor = exponent.parse().ok().and_then(|exponent| 10_i64.checked_pow(exponent));
        match digits.parse::<i64>().ok().zip(factor).and_then(|(n, factor)| n.checked_mul(factor)) {
            Some(n) => numbers.push(n),
            None if arg.contains(|c: char| c.is_ascii_digit())
                && digits.chars().all(|c| "0123456789.-".contains(c)) =>
            {
                return ctx.fail(api::not_modelled(arg));
            }
            None => {
                let text = format!("invalid floating point argument: '{arg}'");
                return ctx.fail(text);
            }
        }
    }
    let (first, step, last) = match numbers.as_slice() {
        [last] => (1, 1, *last),
        [first, last] => (*first, 1, *last),
        [first, step, last] => (*first, *step, *last),
        [] => return ctx.missing(),
        _ => return ctx.fail("extra operand"),
    };
    if step == 0 {
        return ctx.fail("invalid Zero increment value: '0'");
    }
    let separator = values.iter().find(|(c, _)| *c == 's').map_or("\n", |(_, s)| s.as_str());
    let width = if values.iter().any(|(c, _)| *c == 'w') {
        first.to_string().len().max(last.to_string().len())
    } else {
        0
    };
    let within = |n: i64| if step > 0 { n <= last } else { n >= last };
    let mut n = next.unwrap_or(first);
    for _ in 0..FLOOD_LINES {
        if !within(n) || ctx.out.len() > FLOOD_BYTES {
            break;
        }
        let before = if n == first { "" } else { separator };
        ctx.print(format!("{before}{n:0width$}"));
        match n.checked_add(step) {
            Some(following) => n = following,
            None => return Flow::Exit(0),
        }
    }
    if within(n) {
        *next = Some(n);
        return Flow::Ask(Ask::Sleep(FLOOD_US));
    }
    if within(first) {
        ctx.print("\n");
    }
    Flow::Exit(0)
}

fn date(ctx: &mut Ctx<'_>, words: &[String]) -> Flow {
    let now = Civil::at(ctx.now);
    let mut format = "%a %b %e %H:%M:%S %Z %Y".to_owned();
    for word in words {
        match word.as_str() {
            "-u" | "--utc" => {}
            "-I" => format = "%F".into(),
            "-Is" | "-Iseconds" | "--iso-8601=seconds" => format = "%FT%T+00:00".into(),
            "-R" => format = "%a, %d %b %Y %T %z".into(),
            other => match other.strip_prefix('+') {
                Some(text) => format = text.to_owned(),
                None if other.starts_with('-') => {
                    return ctx.fail(api::not_modelled(other));
                }
                None => {
                    let text = format!("invalid date '{other}'");
                    return ctx.fail(text);
                }
            },
        }
    }
    ctx.print(format!("{}\n", now.format(&format)));
    Flow::Exit(0)
}

fn env(ctx: &mut Ctx<'_>, words: &[String]) -> Flow {
    if let Some(option) = words.first().filter(|word| word.starts_with('-')) {
        return ctx.fail(api::not_modelled(option));
    }
    if !words.is_empty() {
        let text: Vec<String> = words
            .iter()
            .map(|word| match word.split_once('=') {
                Some((name, value)) if !name.is_empty() => format!("{name}={}", quote(value)),
                _ => quote(word),
            })
            .collect();
        return Flow::Eval(text.join(" "));
    }
    for (name, value) in ctx.env.exported() {
        ctx.print(format!("{name}={value}\n"));
    }
    Flow::Exit(0)
}

fn history(ctx: &mut Ctx<'_>, words: &[String]) {
    let count = words.first().and_then(|n| n.parse::<usize>().ok()).unwrap_or(usize::MAX);
    let skip = ctx.history.len().saturating_sub(count);
    let lines: Vec<String> = ctx
        .history
        .iter()
        .enumerate()
        .skip(skip)
        .map(|(k, line)| format!("{:>5}  {line}\n", k + 1))
        .collect();
    ctx.print(lines.concat());
}

/// The microseconds of a time as `sleep` takes it, such as `5`, `0.5` or `1m`.
#[must_use]
pub fn duration_us(text: &str) -> Option<u64> {
    let (number, unit) = match text.find(|c: char| c.is_ascii_alphabetic()) {
        Some(at) => text.split_at(at),
        None => (text, "s"),
    };
    let factor: u64 = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3600,
        "d" => 86_400,
        _ => return None,
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits = |t: &str| t.chars().all(|c| c.is_ascii_digit());
    if !digits(whole) || !digits(fraction) || (whole.is_empty() && fraction.is_empty()) {
        return None;
    }
    let micros: String = fraction.chars().chain("000000".chars()).take(6).collect();
    let seconds = if whole.is_empty() { 0 } else { whole.parse().unwrap_or(FOREVER) };
    let us = seconds.saturating_mul(1_000_000).saturating_add(micros.parse().ok()?);
    Some(us.saturating_mul(factor))
}

fn sleep(ctx: &mut Ctx<'_>) -> Flow {
    let words = ctx.args();
    if words.is_empty() {
        ctx.complain("sleep: missing operand\nTry 'sleep --help' for more information.");
        return Flow::Exit(1);
    }
    let mut total = 0_u64;
    for word in &words {
        if matches!(word.as_str(), "infinity" | "inf") {
            total = FOREVER;
            continue;
        }
        match duration_us(word) {
            Some(us) => total = total.saturating_add(us),
            None => {
                ctx.complain(format!(
                    "sleep: invalid time interval '{word}'\nTry 'sleep --help' for more \
                        information."
                ));
                return Flow::Exit(1);
            }
        }
    }
    Flow::Ask(Ask::Sleep(total))
}

fn cd(ctx: &mut Ctx<'_>, event: Event) -> Flow {
    let words = ctx.args();
    let target = match words.iter().find(|w| !matches!(w.as_str(), "--" | "-L" | "-P")) {
        None => ctx.env.home().to_owned(),
        Some(word) if word == "-" => ctx.env.old_cwd.clone(),
        Some(word) => word.clone(),
    };
    let prefix = ctx.env.prefix();
    let what = if ctx.env.kind == Kind::Ash { "can't cd to " } else { "" };
    match event {
        Event::Answer(Answer::File(FileAnswer::Stat(stat))) if stat.dir => {
            let new = ctx.path(&target);
            if words.first().is_some_and(|w| w == "-") {
                ctx.line(&new);
            }
            let old = std::mem::replace(&mut ctx.env.cwd, new.clone());
            ctx.env.old_cwd.clone_from(&old);
            ctx.env.export("PWD", new);
            ctx.env.export("OLDPWD", old);
            Flow::Exit(0)
        }
        Event::Answer(Answer::File(_)) if ctx.is_of_dash => {
            ctx.complain(format!("{prefix}cd: can't cd to {target}"));
            Flow::Exit(ctx.env.failure())
        }
        Event::Answer(Answer::File(FileAnswer::Stat(_))) => {
            ctx.complain(format!("{prefix}cd: {what}{target}: Not a directory"));
            Flow::Exit(1)
        }
        Event::Answer(Answer::File(FileAnswer::Failed(error))) => {
            ctx.complain(format!("{prefix}cd: {what}{target}: {error}"));
            Flow::Exit(1)
        }
        _ if words.len() > 1 && words.iter().all(|w| !w.starts_with('-')) => {
            ctx.complain(format!("{prefix}cd: too many arguments"));
            Flow::Exit(1)
        }
        _ => Flow::Ask(Ask::File(FileAsk::Stat(ctx.path(&target)))),
    }
}
