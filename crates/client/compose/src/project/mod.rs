//! A project's files as Compose's two programs load them.
//!
//! | module | what it does |
//! |---|---|
//! | [`mod@file`] | one file: read, held against the schema, its short forms made long |
//! | [`variables`] | `.env` files and `${VARIABLES}` |
//! | [`form`] | the one form of a service, and how two are laid together |
//! | [`model`] | the project: its files laid together, its services in their order |
//! | [`checks`] | what can be wrong with a project whose files are each valid |
//! | `strict` | what only Compose 5 finds wrong with a file, beside the schema |
//! | [`config`] | a project as Compose 5 prints it |

pub mod checks;
pub mod config;
pub mod file;
pub mod form;
pub mod model;
mod strict;
pub mod variables;

use serde::{Deserialize, Serialize};

/// The most services of a project, and the most containers that one command makes.
pub const MAX: usize = 200;

/// One of the two programs that are called Compose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Program {
    /// `docker compose`, written in Go: 2.21.0 or 5.5.1, by the release of the lab.
    #[default]
    Plugin,
    /// `docker-compose` 1.29.2, written in Python.
    Standalone,
}

impl Program {
    /// Chooses between what `docker-compose` does and what the plugin does.
    pub fn pick<T>(self, standalone: T, plugin: T) -> T {
        match self {
            Self::Standalone => standalone,
            Self::Plugin => plugin,
        }
    }
}
