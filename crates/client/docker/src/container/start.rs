//! `docker container start`, `docker start`: start one or more stopped containers.
//!
//! Docker: `cli/command/container/start.go`.

use crate::attach::Attach;
use crate::flags::hidden;
use crate::prelude::*;
use crate::sub::Sub;

static FLAGS: &[Flag] = &[
    short('a', "attach", Kind::Bool, "Attach STDOUT/STDERR and forward signals"),
    hidden("checkpoint", Kind::Str, "Restore from this checkpoint").unseen().since(Release::V29),
    hidden("checkpoint-dir", Kind::Str, "Use a custom checkpoint storage directory")
        .unseen()
        .since(Release::V29),
    flag("detach-keys", Kind::Str, "Override the key sequence for detaching a container")
        .noted(effect::DETACH_KEYS),
    short('i', "interactive", Kind::Bool, "Attach container's STDIN"),
];

pub(crate) const COMMAND: Command = Command {
    path: "container start",
    usage: "[OPTIONS] CONTAINER [CONTAINER...]",
    short: "Start one or more stopped containers",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "start", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    local::refuse_foreign(parsed)?;
    if parsed.any_changed(&["attach", "interactive"]) {
        return attached(cx, parsed);
    }
    let parts = cx.each(&parsed.args, |cx, name| {
        let answer = cx.try_ask(Request::ContainerStart { container: name.to_owned() })?;
        match &answer {
            Ok(_) => cx.line(name),
            Err(error) => cx.complain(error_text(error)),
        }
        Ok(answer.map(|_| None).map_err(|_| name.into()))
    })?;
    let failed: Vec<String> = parts.into_iter().filter_map(|part| Some(part.err()?.text)).collect();
    if failed.is_empty() {
        return Ok(());
    }
    let why = format!("failed to start containers: {}", failed.join(", "));
    fail(local::plain(cx.release(), "Error: ", &why))
}

fn attached(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let [name] = parsed.args.as_slice() else {
        return fail("you cannot start and attach multiple containers at once");
    };
    let container = super::find(cx, name)?;
    let stdin = parsed.bool("interactive") && container.config.open_stdin;
    let tty = container.config.tty;
    let auto_remove = container.config.host.auto_remove;
    let (code, text) = cx.end_of(|| {
        let open = Request::ContainerAttach { container: name.clone(), stdin, logs: false };
        let condition = if auto_remove { "removed" } else { "next-exit" };
        let attach =
            Attach::new(name, open).starting(auto_remove).waiting(condition).with(tty, stdin, true);
        Sub::Attach(Box::new(attach))
    })?;
    if text.is_empty() {
        cx.taken();
    }
    match (code, text.is_empty()) {
        (0, true) => Ok(()),
        (code, true) => exit(code, ""),
        _ => fail(text),
    }
}
