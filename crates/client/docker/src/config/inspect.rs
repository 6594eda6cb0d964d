//! `docker config inspect`: display detailed information on one or more configs.
//!
//! Docker: `cli/command/config/inspect.go`.

use crate::prelude::*;
use crate::stored;

pub(crate) const COMMAND: Command = Command {
    path: "config inspect",
    usage: "[OPTIONS] CONFIG [CONFIG...]",
    short: "Display detailed information on one or more configs",
    args: Args::AtLeast(1),
    flags: stored::INSPECT_FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    stored::inspect(cx, parsed, Noun::Config, |config| Request::ConfigInspect { config }, pretty)
}

fn pretty(response: Response) -> Flow<String> {
    let Response::Config(config) = response else { return confused() };
    let labels = stored::pretty_labels(&config.spec.annotations);
    let [created, updated] = stored::pretty_times(&config.meta);
    Ok(format!(
        "ID:\t\t\t{}\nName:\t\t\t{}\n{labels}Created at:            \t{created}\n\
         Updated at:            \t{updated}\nData:\n{}\n",
        config.id,
        config.spec.annotations.name,
        String::from_utf8_lossy(&config.spec.data)
    ))
}
