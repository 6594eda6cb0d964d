//! Reads what the person gives: stack files, variables, nodes and statements. Nothing runs yet.

pub(crate) mod data;
pub(crate) mod env_file;
pub(crate) mod file;
pub mod folder;
pub(crate) mod inputs;
pub(crate) mod nodes;
mod pasted;
pub mod plan;
pub(crate) mod ports;
pub(crate) mod setup;
pub(crate) mod stated;
pub(crate) mod traefik;
pub(crate) mod variables;
