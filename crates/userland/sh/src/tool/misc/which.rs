//! `which`, `type`, `command -v` and `hash`: what a name stands for.
//!
//! A machine's programs are no files. An image's are, but for those of its base.

use crate::builtin::names::is_builtin;
use crate::step::{Answer, Ask};
use crate::tool::{Ctx, Event, Flow};
use os::getopt::Args;
use os::{FileAnswer, FileAsk};

/// Where an image's programs are found even if `PATH` does not name it.
const FOLDERS: &str = "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// The keywords that people take for commands.
const KEYWORDS_OF_BASH: [&str; 2] = ["[[", "time"];

enum Meaning {
    Keyword,
    Function,
    Builtin,
    Program(String),
}

pub(super) fn which(ctx: &mut Ctx<'_>, event: Event) -> Flow {
    let args = Args::new(&ctx.args(), &[]);
    if is_unmodelled(ctx.name(), &args) {
        ctx.complain(api::not_modelled(ctx.words.join(" ")));
        return Flow::Exit(1);
    }
    let path = format!("{}:{FOLDERS}", ctx.env.get("PATH").unwrap_or_default());
    let folders: Vec<&str> = path.split(':').filter(|folder| !folder.is_empty()).collect();
    let Event::Answer(Answer::File(FileAnswer::Paths(found))) = event else {
        let mut patterns = Vec::new();
        for name in &args.rest {
            let place = |folder| {
                if name.contains('/') { name.clone() } else { format!("{folder}/{name}") }
            };
            patterns.extend(folders.iter().map(place));
        }
        return Flow::Ask(Ask::File(FileAsk::Glob { cwd: ctx.env.cwd.clone(), patterns }));
    };
    let wants_program = ctx.name() == "which" || args.has_letter('P');
    let mut status = 0;
    for (name, files) in args.rest.iter().zip(found.chunks(folders.len())) {
        let own = if wants_program { None } else { meaning_in_shell(ctx, name) };
        let file = files.iter().flatten().next().cloned();
        let program = file.or_else(|| path_without_file(ctx, name)).map(Meaning::Program);
        if let Some(meaning) = own.or(program) {
            tell(ctx, &args, name, &meaning);
            continue;
        }
        if matches!(ctx.name(), "type" | "hash") && args.given.is_empty() {
            ctx.complain(format!("{}{}: {name}: not found", ctx.env.prefix(), ctx.name()));
        }
        status = 1;
    }
    Flow::Exit(status)
}

/// The lab keeps no table for `hash` to list, and has no other `PATH` for `command -p`.
fn is_unmodelled(tool: &str, args: &Args) -> bool {
    match tool {
        "hash" if args.given.is_empty() => args.rest.is_empty(),
        "hash" => !args.has_letter('r'),
        "command" => !args.rest.is_empty() && !args.has_letter('v') && !args.has_letter('V'),
        _ => false,
    }
}

fn meaning_in_shell(ctx: &Ctx<'_>, name: &str) -> Option<Meaning> {
    if ctx.env.kind == crate::Kind::Bash && KEYWORDS_OF_BASH.contains(&name) {
        return Some(Meaning::Keyword);
    }
    if ctx.env.functions.contains_key(name) {
        return Some(Meaning::Function);
    }
    is_builtin(ctx.env.kind, name).then_some(Meaning::Builtin)
}

/// The path of a program for which the lab keeps no file.
fn path_without_file(ctx: &Ctx<'_>, name: &str) -> Option<String> {
    if let Some((folder, program)) = name.rsplit_once('/') {
        let is_usual = FOLDERS.split(':').any(|usual| usual == folder);
        return path_without_file(ctx, program).filter(|_| is_usual).map(|_| name.to_owned());
    }
    if let Some(folder) = ctx.base.and_then(|base| base.folder_of(name)) {
        return Some(format!("{folder}/{name}"));
    }
    let is_tool = crate::tool::NAMES.contains(&name) && !ctx.lacks.contains(name);
    (is_tool && !is_builtin(crate::Kind::Bash, name)).then(|| format!("/usr/bin/{name}"))
}

fn tell(ctx: &mut Ctx<'_>, args: &Args, name: &str, meaning: &Meaning) {
    let (kind, description, path) = match meaning {
        Meaning::Keyword => ("keyword", "a shell keyword", None),
        Meaning::Function => ("function", "a function", None),
        Meaning::Builtin => ("builtin", "a shell builtin", None),
        Meaning::Program(path) => ("file", path.as_str(), Some(path.as_str())),
    };
    let sentence = format!("{name} is {description}");
    let answer = match ctx.name() {
        "hash" => None,
        "type" if args.has_letter('t') => Some(kind),
        "type" if args.has_letter('p') || args.has_letter('P') => path,
        tool if tool == "type" || args.has_letter('V') => Some(sentence.as_str()),
        _ => path.or(Some(name)),
    };
    if let Some(answer) = answer {
        ctx.line(answer);
    }
}
