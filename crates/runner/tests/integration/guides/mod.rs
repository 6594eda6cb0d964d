//! The manual is true to the program: its lessons are proven, its reference has what the code has,
//! and its two languages follow each other. `ENXAME_BLESS=1` writes the generated tables.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

mod card;
mod checks;
mod codes;
mod examples;
mod formats;
mod page;
mod program;
mod twins;

use crate::common;
