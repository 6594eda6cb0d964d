//! `docker container rm`, `docker rm`: remove one or more containers.
//!
//! Docker: `cli/command/container/rm.go`.

use crate::prelude::*;

static FLAGS: &[Flag] = &[
    short('f', "force", Kind::Bool, "Force the removal of a running container (uses SIGKILL)"),
    short('l', "link", Kind::Bool, "Remove the specified link"),
    short('v', "volumes", Kind::Bool, "Remove anonymous volumes associated with the container"),
];

pub(crate) const COMMAND: Command = Command {
    path: "container rm",
    usage: "[OPTIONS] CONTAINER [CONTAINER...]",
    short: "Remove one or more containers",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "rm", aliases: &[], ..COMMAND };

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if parsed.bool("link") {
        // A link is named `CONTAINER/ALIAS`.
        if parsed.args.iter().any(|name| name.trim_start_matches('/').contains('/')) {
            return fail(api::not_modelled("docker rm --link"));
        }
        let name = cx.release().pick("name", "link name");
        let why = format!("Conflict, cannot remove the default {name} of the container");
        return fail(format!("Error response from daemon: {why}"));
    }
    let (force, volumes) = (parsed.bool("force"), parsed.bool("volumes"));
    let request = |name: &String| Request::ContainerRemove {
        container: name.trim_start_matches('/').to_owned(),
        force,
        volumes,
    };
    let answers = cx.ask_all(parsed.args.iter().map(request).collect())?;
    let mut errors = Vec::new();
    for (name, answer) in parsed.args.iter().zip(answers) {
        match answer {
            Ok(_) => cx.line(name),
            // forced, it is well when there is nothing to remove
            Err(error) if force && error.is_not_found() => {
                cx.complain(not_found_text(cx.release(), &error, Noun::Container, name));
            }
            Err(error) => errors.push(not_found_text(cx.release(), &error, Noun::Container, name)),
        }
    }
    objects::end_with(errors)
}
