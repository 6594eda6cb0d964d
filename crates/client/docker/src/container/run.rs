//! `docker container run`, `docker run`: run a command in a new container.
//!
//! Docker: `cli/command/container/run.go`.

use super::config;
use super::create::{check_flags, create, reported};
use crate::attach::{Attach, start_status};
use crate::prelude::*;
use crate::script::Stop;
use crate::sub::Sub;

pub(crate) const COMMAND: Command = Command {
    path: "container run",
    usage: "[OPTIONS] IMAGE [COMMAND] [ARG...]",
    short: "Run a command in a new container",
    args: Args::AtLeast(1),
    flags: super::flags::RUN,
    interspersed: false,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "run", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let began = cx.now();
    let detach = parsed.bool("detach");
    let release = cx.release();
    check_flags(cx, "run", parsed)?;
    if detach && parsed.changed("attach") && release >= Release::V29 {
        return fail("conflicting options: cannot specify both --attach and --detach");
    }
    let config = reported(release, "run", config::config(cx, parsed, detach))?;
    if config.attach_stdin && config.tty && !cx.env.stdin_tty {
        return local::no_terminal(release);
    }
    // `more` is what the client logs besides.
    let start_failed = |why: Message, more: &str| {
        let status = start_status(&why);
        exit(status, local::report(release, "run", why, false).map(|text| [text, more].concat()))
    };
    let id = match create(cx, parsed, &config) {
        // 29 tells by the status of any error whether something is missing or forbidden.
        Err(Stop::Fail { text, .. }) if release >= Release::V29 => {
            // It looks for the daemon before all else, and says plainly that there is none.
            let is_there = cx.try_ask(Request::Version)?.is_ok();
            return if is_there { start_failed(text, "") } else { fail(text) };
        }
        created => reported(release, "run", created)?,
    };
    if !config.attach_stdout && !config.attach_stderr {
        cx.line(&id);
        let request = Request::ContainerStart { container: id };
        return match cx.try_ask(request)? {
            Ok(_) => Ok(()),
            Err(error) => start_failed(error_text(&error), ""),
        };
    }
    let auto_remove = config.host.auto_remove;
    let proxy = parsed.get("sig-proxy").is_none() || parsed.bool("sig-proxy");
    let (code, text) = cx.end_of(|| {
        let open = Request::ContainerAttach {
            container: id.clone(),
            stdin: config.attach_stdin,
            logs: false,
        };
        let condition = if auto_remove { "removed" } else { "next-exit" };
        let attach = Attach::new(&id, open).starting(auto_remove).waiting(condition).with(
            config.tty,
            config.attach_stdin,
            proxy,
        );
        Sub::Attach(Box::new(attach))
    })?;
    if text.is_empty() {
        cx.taken();
    }
    match (code, text.is_empty()) {
        (0, true) => Ok(()),
        (code, true) => exit(code, ""),
        // With --rm the client waits for the removal, which comes. 29 never complains of its wait.
        _ if auto_remove || release >= Release::V29 => start_failed(text, ""),
        _ => {
            let s = cx.now().since_us(began) / 1_000_000;
            let head = if cx.env.stderr_tty {
                format!("ERRO[{s:04}] ")
            } else {
                let time = units::rfc3339_s(units::unix_s(cx.now()));
                format!("time=\"{time}\" level=error msg=")
            };
            let quote = if cx.env.stderr_tty { "" } else { "\"" };
            let why = "error waiting for container: context canceled";
            start_failed(text, &format!("\n{head}{quote}{why}{quote}"))
        }
    }
}
