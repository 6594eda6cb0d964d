//! What the daemon asks of a `--link` outside the networks that people make. On those a link is
//! only an alias, whose container may come later (moby `daemon_unix.go`, `registerLinks`).
//!
//! **Left out:** the variables that a link sets before 29.7; `docker rm --link`.

use super::endpoints::link;
use crate::engine::container::is_predefined;
use crate::engine::{Busy, Container, Engine};
use api::{ApiError, ContainerStatusWord, HostConfig};

fn legacy_links(host: &HostConfig) -> &[String] {
    let mode = host.network_mode.as_str();
    if matches!(mode, "" | "default") || is_predefined(mode) { &host.links } else { &[] }
}

impl Engine {
    /// The linked containers must exist, and neither end may use the machine's network.
    pub(in crate::engine) fn check_links(&self, host: &HostConfig) -> Result<(), ApiError> {
        for wish in legacy_links(host) {
            let (name, _) = link(wish);
            let id = self.find(name).map_err(|error| ApiError {
                status: 400,
                ..error.within(&format!("could not get container for {name}"))
            })?;
            let other_mode = self.container(id).map_or("", |other| &other.config.host.network_mode);
            if host.network_mode == "host" || other_mode == "host" {
                let why = "conflicting options: host type networking can't be used with links. \
                           This would result in undefined behavior";
                return Err(ApiError::new(400, why));
            }
        }
        Ok(())
    }

    /// The linked containers must run when a container starts. One that is starting counts, because
    /// a new daemon waits for it.
    pub(in crate::engine) fn check_links_run(&self, own: &Container) -> Result<(), ApiError> {
        for wish in legacy_links(&own.config.host) {
            let (name, alias) = link(wish);
            let Some(other) = self.find(name).ok().and_then(|id| self.container(id)) else {
                continue;
            };
            let restarts = other.state.status == ContainerStatusWord::Restarting;
            if !other.is_running() && !restarts && other.busy != Busy::Starting {
                let why = format!(
                    "Cannot link to a non running container: /{} AS /{}/{alias}",
                    other.name, own.name
                );
                return Err(ApiError::new(500, why));
            }
        }
        Ok(())
    }
}
