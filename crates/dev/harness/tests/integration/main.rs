//! The tests of the whole simulator that are written in Rust.

#[path = "../common/mod.rs"]
mod common;

mod client;
mod customers;
mod hostile;
mod ingress;
mod keys;
mod pace;
mod quirks;
mod survey;
mod traces;
mod values;
mod workbench;
