//! `docker secret inspect`: display detailed information on one or more secrets.
//!
//! Docker: `cli/command/secret/inspect.go`.

use crate::prelude::*;
use crate::stored;

pub(crate) const COMMAND: Command = Command {
    path: "secret inspect",
    usage: "[OPTIONS] SECRET [SECRET...]",
    short: "Display detailed information on one or more secrets",
    args: Args::AtLeast(1),
    flags: stored::INSPECT_FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    stored::inspect(cx, parsed, Noun::Secret, |secret| Request::SecretInspect { secret }, pretty)
}

fn pretty(response: Response) -> Flow<String> {
    let Response::Secret(secret) = response else { return confused() };
    let labels = stored::pretty_labels(&secret.spec.annotations);
    let [created, updated] = stored::pretty_times(&secret.meta);
    Ok(format!(
        "ID:              {}\nName:              {}\n{labels}Driver:            {}\n\
         Created at:        {created}\nUpdated at:        {updated}\n",
        secret.id, secret.spec.annotations.name, secret.spec.driver
    ))
}
