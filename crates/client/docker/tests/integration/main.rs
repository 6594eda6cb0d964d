//! The tests of the client's help and of its flags in each release.

mod help;
mod releases;
