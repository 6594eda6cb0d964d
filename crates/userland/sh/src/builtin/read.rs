//! `read` and `mapfile`: lines of standard input become variables.

use crate::array::{Assignment, Element};
use crate::env::{Env, Kind};
use crate::tool::{Ctx, Event, Flow};
use api::Complaint;
use os::getopt::{Args, Given};
use os::options;

fn fail(ctx: &mut Ctx<'_>, why: impl Into<Complaint>) -> Flow {
    ctx.complain(why.into().behind(&ctx.env.prefix()));
    Flow::Exit(2)
}

/// Adds values at the end of an array.
fn append(env: &mut Env, name: &str, texts: Vec<String>) -> Result<(), Complaint> {
    let values = texts.into_iter().map(|text| Element { subscript: None, text, glob: None });
    env.assign(Assignment { name: name.into(), append: true, list: true, values: values.collect() })
}

pub(crate) fn read(ctx: &mut Ctx<'_>, event: Event) -> Flow {
    let options = options! {
        "-p": Value, "-n": Value, "-t": Value, "-a": Value, "-d": Value, "-u": Value,
    };
    let args = Args::new(&ctx.args(), options);
    let array = args.value("-a");
    let line = match event {
        Event::Start => {
            if array.is_some() && ctx.env.kind == Kind::Ash {
                return fail(ctx, "read: illegal option -a");
            }
            let lacks = |it: &&Given| it.is("-d") || it.is("-u") && it.text() != "0";
            if let Some(option) = args.given.iter().find(lacks) {
                return fail(ctx, api::not_modelled(format!("read {}", option.name)));
            }
            if let Some(prompt) = args.value("-p").filter(|_| ctx.stdin_tty) {
                ctx.err.extend(prompt.as_bytes());
            }
            return Flow::Line;
        }
        Event::Stdin(bytes) => bytes,
        Event::Eof | Event::Answer(_) | Event::Interrupt => Vec::new(),
    };
    let text = String::from_utf8_lossy(&line);
    let text = text.trim_end_matches('\n');
    let text = if args.has("-r") { text.to_owned() } else { text.replace('\\', "") };
    let separators = ctx.env.get("IFS").unwrap_or(" \t\n").to_owned();
    let names = if args.rest.is_empty() { vec!["REPLY".to_owned()] } else { args.rest.clone() };
    let done = if let Some(name) = array {
        let fields = fields(&text, &separators, usize::MAX);
        ctx.env.empty(name).and_then(|()| append(ctx.env, name, fields))
    } else {
        let mut fields = fields(&text, &separators, names.len()).into_iter();
        let mut next = |name: &String| Assignment::to(name, &fields.next().unwrap_or_default());
        names.iter().try_for_each(|name| ctx.env.assign(next(name)))
    };
    match done {
        Ok(()) => Flow::Exit(i32::from(!line.ends_with(b"\n"))),
        Err(why) => fail(ctx, why),
    }
}

/// The fields of a line, at most so many: the last one takes the rest.
fn fields(line: &str, separators: &str, most: usize) -> Vec<String> {
    let blank = |c: char| separators.contains(c) && c.is_whitespace();
    let (mut fields, mut rest) = (Vec::new(), line.trim_matches(blank));
    while !rest.is_empty() {
        let cut = rest.find(|c| separators.contains(c)).filter(|_| fields.len() + 1 < most);
        let (field, after) = rest.split_at(cut.unwrap_or(rest.len()));
        fields.push(field.to_owned());
        let after = after.trim_start_matches(blank);
        rest = after.strip_prefix(|c| separators.contains(c)).unwrap_or(after);
        rest = rest.trim_start_matches(blank);
    }
    fields
}

/// `mapfile [-t] [-n COUNT] [NAME]`, also called `readarray`.
pub(crate) fn mapfile(ctx: &mut Ctx<'_>, event: Event) -> Flow {
    let options = options! {
        "-n": Value, "-d": Value, "-O": Value, "-s": Value, "-u": Value, "-C": Value, "-c": Value,
    };
    let args = Args::new(&ctx.args(), options);
    let name = args.rest.first().map_or("MAPFILE", String::as_str);
    let done = match event {
        Event::Start if ctx.env.kind == Kind::Ash => {
            ctx.complain(format!("{}{}: not found", ctx.env.prefix(), ctx.name()));
            return Flow::Exit(127);
        }
        Event::Start => match args.given.iter().find(|it| it.takes().is_some() && !it.is("-n")) {
            Some(option) => api::lacking(format!("{} {}", ctx.name(), option.name)),
            None => ctx.env.empty(name),
        },
        Event::Stdin(bytes) => {
            let line = String::from_utf8_lossy(&bytes);
            let line = line.strip_suffix('\n').filter(|_| args.has("-t")).unwrap_or(&line);
            append(ctx.env, name, vec![line.to_owned()])
        }
        Event::Eof | Event::Answer(_) | Event::Interrupt => return Flow::Exit(0),
    };
    let most = args.value("-n").and_then(|count| count.parse().ok()).filter(|count| *count > 0);
    match done {
        Ok(()) if most == Some(ctx.env.array(name).end()) => Flow::Exit(0),
        Ok(()) => Flow::Line,
        Err(why) => fail(ctx, why),
    }
}
