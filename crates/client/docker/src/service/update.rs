//! `docker service update`: update a service.
//!
//! Docker: `cli/command/service/update.go`.

use super::options::{self, FileKind};
use crate::prelude::*;
use crate::service::update_spec;

pub(crate) const COMMAND: Command = Command {
    path: "service update",
    usage: "[OPTIONS] SERVICE",
    short: "Update a service",
    args: Args::Exactly(1),
    flags: super::flags::UPDATE,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    options::check_api(cx, parsed)?;
    let name = parsed.arg(0);
    let service = options::find(cx, name)?;
    let mut spec = (*service.spec).clone();
    let rollback = parsed.bool("rollback");
    if rollback {
        let alone = |flag: &&str| matches!(*flag, "rollback" | "detach" | "quiet");
        if !parsed.values.iter().all(|(flag, _)| alone(flag)) {
            return fail("other flags may not be combined with --rollback");
        }
    }
    update_spec::update(cx, parsed, &mut spec)?;
    let container = &mut spec.task_mut().container;
    for (kind, files) in
        [(FileKind::Secret, &mut container.secrets), (FileKind::Config, &mut container.configs)]
    {
        let removed = parsed.list(&format!("{}-rm", kind.word()));
        files.retain(|file| !removed.contains(&file.name));
        files.extend(options::files(cx, &parsed.list(&format!("{}-add", kind.word())), kind)?);
    }
    crate::logins::attach(cx, parsed, &mut spec);
    cx.no_effect(|| crate::port_clashes::of_service(&spec));
    let query_registry = parsed.changed("image") && !parsed.bool("no-resolve-image");
    let names_digest = spec.task.container.image.contains('@');
    let request = Request::ServiceUpdate {
        service: service.id,
        version: service.meta.version,
        spec: Box::new(spec),
        rollback: if rollback { "previous".to_owned() } else { String::new() },
        query_registry,
    };
    let response = cx.ask(request)?;
    options::warn(cx, &response);
    if query_registry && !names_digest && cx.release() >= Release::V29 {
        // Without the digest, kept works would end otherwise and could lose their grades.
        cx.note(api::note!("note.docker.update-pins"));
    }
    cx.line(name);
    options::wait(cx, parsed, name)
}

/// Words of `--args` and `--entrypoint`, checked when the flag was read.
pub(crate) fn words(parsed: &Parsed, flag: &str) -> Option<Vec<String>> {
    parsed.get(flag).and_then(|text| compose::syntax::shell_words(text).ok())
}
