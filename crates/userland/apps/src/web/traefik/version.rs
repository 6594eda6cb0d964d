//! Traefik's version, and what changes with it inside a major one.

use api::ApiVersion;

/// The major, minor and patch number of a Traefik.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Version([u32; 3]);

impl Version {
    /// Reads a version or a tag. A missing number counts as the highest, as in `v3.6` or `latest`.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let mut parts = text.trim_start_matches('v').split(['.', '-']);
        Self([(); 3].map(|()| parts.next().and_then(|it| it.parse().ok()).unwrap_or(u32::MAX)))
    }

    /// The one version of Docker's API that an older Traefik speaks. Newer ones negotiate.
    #[must_use]
    pub fn fixed_api(self) -> Option<ApiVersion> {
        let [major, minor, patch] = self.0;
        crate::profile::rows::web::TRAEFIK.api(&format!("{major}.{minor}.{patch}"))
    }

    /// Whether it knows the labels `traefik.swarm.*`.
    #[must_use]
    pub fn has_swarm_labels(self) -> bool {
        self.0 >= [3, 2, 2]
    }

    /// Whether it obeys the label `server.url`.
    pub(super) fn has_url_label(self) -> bool {
        self.0 >= [3, 4, 0]
    }

    /// Whether its log says `HTTP router` of a router that is declared twice.
    pub(super) fn names_protocol(self) -> bool {
        self.0 >= [3, 7, 0]
    }
}
