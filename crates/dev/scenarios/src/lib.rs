//! What tests and benchmarks play on the simulation. It uses no files and no real clock, so it also
//! runs in wasm. Nothing here is part of the page.

pub mod audit;
pub mod bench;
pub mod cases;
pub mod history;
pub mod outcome;
pub mod seeded;
pub mod selftest;
pub mod workload;
