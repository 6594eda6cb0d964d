//! `docker stack`: one file a command.

pub(crate) mod config;
pub(crate) mod convert;
pub(crate) mod deploy;
mod files;
pub(crate) mod ls;
pub(crate) mod ps;
pub(crate) mod rm;
pub(crate) mod services;

use crate::flags::hidden;
use crate::prelude::*;

/// The label that names a stack.
pub const NAMESPACE: &str = "com.docker.stack.namespace";

const ORCHESTRATOR: Flag =
    flag("orchestrator", Kind::Str, "Orchestrator to use (swarm|kubernetes|all)")
        .until(Release::V20_10);

/// What is left of [`ORCHESTRATOR`] since Kubernetes was taken out of the client.
const NO_ORCHESTRATOR: Flag =
    hidden("orchestrator", Kind::Str, "Orchestrator to use (swarm|all)").since(Release::V29);

/// Whether a command ends without waiting, which stacks do unless they get `--detach=false`.
fn detaches(parsed: &Parsed) -> bool {
    !parsed.changed("detach") || parsed.bool("detach")
}

/// Filters that keep a stack's own.
pub(crate) fn filters(parsed: &Parsed, stack: &str) -> api::Filters {
    let mut filters = parsed.filters();
    filters.entry("label".to_owned()).or_default().insert(format!("{NAMESPACE}={stack}"));
    filters
}

/// `--orchestrator` and the shape of a stack's name.
pub(crate) fn check(cx: &mut Cx<'_>, parsed: &Parsed, names: &[String]) -> Flow {
    match parsed.get("orchestrator") {
        Some(_) if cx.release() >= Release::V29 => {}
        None | Some("" | "swarm") => {}
        Some("all") if parsed.get("compose-file").is_some() => {
            return fail("no orchestrator specified: use either \"kubernetes\" or \"swarm\"");
        }
        Some("kubernetes" | "all") => {
            return fail(
                "unable to load configuration file: stat /root/.kube/config: no such file or \
                 directory",
            );
        }
        Some(other) => {
            return fail(format!(
                "specified orchestrator {} is invalid, please use either kubernetes, swarm or all",
                crate::values::quote(other)
            ));
        }
    }
    for name in names {
        if name.trim_matches(['\'', '"', ' ']).is_empty() {
            return fail(format!("invalid stack name: {}", crate::values::quote(name)));
        }
    }
    Ok(())
}
