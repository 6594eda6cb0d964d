//! FILES: stack files and Compose files, from their bytes to checked values.
//!
//! | module | what it does |
//! |---|---|
//! | [`schema`] | what a file may hold, and each program's words for the rest |
//! | [`stack`] | files as `docker stack deploy` loads them |
//! | [`project`] | files as `docker-compose` and `docker compose` load them |
//! | [`value`] | the entries of a loaded file, and values as Python prints them |
//! | [`syntax`], [`env_file`] | ports, sizes, command lines and variables, which flags share |
//!
//! A file stays a plain value all the way; each module changes it in place.
//!
//! **Invariant:** this crate knows no command and no daemon. Its caller reads the files.
//!
//! **Left out:** nesting deeper than 200, and files of more than 100,000 lines or 4 MB.

#![allow(
    clippy::wildcard_enum_match_arm,
    reason = "a place in a file takes one or two kinds of values; all others are treated alike"
)]

pub mod env_file;
pub mod project;
pub mod schema;
pub mod stack;
pub mod syntax;
pub mod value;

use serde_json::{Map, Value};
use std::collections::BTreeMap;
pub use yaml::MAX_BYTES;
use yaml::short_enough;

/// A mapping of the file.
pub type Dict = Map<String, Value>;

/// The client's environment variables.
pub type Vars = BTreeMap<String, String>;

/// A path from a folder, without `.` and `..`.
#[must_use]
pub fn absolute(dir: &str, path: &str) -> String {
    let whole = if path.starts_with('/') { path.to_owned() } else { format!("{dir}/{path}") };
    if path.starts_with('/') {
        return whole;
    }
    let mut parts: Vec<&str> = Vec::new();
    for part in whole.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            part => parts.push(part),
        }
    }
    format!("/{}", parts.join("/"))
}
