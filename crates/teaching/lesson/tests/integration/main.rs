//! The tests of lessons, through the crate's public items.

mod coach;
mod player;
mod rehearsal;
mod releases;
mod revision;
mod stored;
