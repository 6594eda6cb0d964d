//! The seeds of each fuzzer that the tests play.

mod lines;
mod readers;
mod seeds;
mod works;
