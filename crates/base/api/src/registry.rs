//! Requests that a daemon takes to a registry.

use crate::Filters;
use serde::{Deserialize, Serialize};

/// A push, a login or a search. `auth` is `USER:PASSWORD` in base 64, and empty for nobody.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RegistryCall {
    /// *Stream* of [`crate::Item::Pull`].
    Push { image: String, all_tags: bool, auth: String },
    /// Whether the registry lets that user in; `host` is as in a [`crate::Reference`].
    Login { host: String, auth: String },
    /// Answered with [`crate::Response::Search`].
    Search { term: String, limit: i64, filters: Filters },
}
