//! `docker service scale`: scale one or multiple replicated services.
//!
//! Docker: `cli/command/service/scale.go`.

use super::options;
use crate::command::usage_error;
use crate::prelude::*;
use crate::values;
use crate::wording::swarm as wording;
use api::ServiceMode;

static FLAGS: &[Flag] = &[short(
    'd',
    "detach",
    Kind::Bool,
    "Exit immediately instead of waiting for the service to converge",
)];

pub(crate) const COMMAND: Command = Command {
    path: "service scale",
    usage: "SERVICE=REPLICAS [SERVICE=REPLICAS...]",
    short: "Scale one or multiple replicated services",
    args: Args::AtLeast(1),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    if let Some(word) = parsed.args.iter().find(|word| !word.contains('=')) {
        let why = format!("Invalid scale specifier '{word}'.");
        return usage_error(&COMMAND, &wording::sentence(cx.release(), &why));
    }
    let mut parts = cx.each(&parsed.args, |cx, word| {
        let (name, replicas) = word.split_once('=').unwrap_or((word, ""));
        let scaled = match values::parse_uint(replicas) {
            Err(why) => Err(format!("invalid replicas value {replicas}: {why}").into()),
            Ok(replicas) => scale(cx, name, replicas)?,
        };
        Ok(scaled.map(|()| None).map_err(|why| why.after(&format!("{name}: "))))
    })?;
    if !parsed.bool("detach") {
        let name = |word: &String| word.split('=').next().unwrap_or_default().to_owned();
        let scaled = parsed.args.iter().zip(&parts).filter(|(_, part)| part.is_ok());
        let scaled: Vec<String> = scaled.map(|(word, _)| name(word)).collect();
        parts.extend(cx.each(&scaled, |cx, name| options::converge_as_part(cx, name, false))?);
    }
    objects::end_parts(parts)
}

/// `runServiceScale`: all "scaled to" lines come before the first display.
fn scale(cx: &mut Cx<'_>, name: &str, wanted: u64) -> Flow<Result<(), Message>> {
    let service = match options::try_find(cx, name)? {
        Ok(service) => service,
        Err(why) => return Ok(Err(why)),
    };
    let mut spec = (*service.spec).clone();
    match &mut spec.mode {
        ServiceMode::Replicated { replicas } => *replicas = wanted,
        ServiceMode::ReplicatedJob { total_completions, .. } => *total_completions = wanted,
        ServiceMode::Global | ServiceMode::GlobalJob => {
            let why = "scale can only be used with replicated or replicated-job mode";
            return Ok(Err(why.into()));
        }
    }
    let request = Request::ServiceUpdate {
        service: service.id,
        version: service.meta.version,
        spec: Box::new(spec),
        rollback: String::new(),
        query_registry: false,
    };
    match cx.try_ask(request)? {
        Ok(response) => options::warn(cx, &response),
        Err(error) => return Ok(Err(error_text(&error))),
    }
    cx.line(format!("{name} scaled to {wanted}"));
    Ok(Ok(()))
}
