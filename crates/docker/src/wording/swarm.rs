//! Sentences about swarms, nodes, services, stacks, secrets and configs.

use api::Release;

/// The last line of a progress display. `service` is the id or the name that it was given.
pub(crate) fn converged(release: Release, service: &str) -> String {
    release.pick("Service converged".to_owned(), format!("Service {service} converged"))
}
