//! The lesson file: its header, its Markdown, its blocks and their grammars, read into values.

pub mod ask;
pub mod cluster;
pub mod course;
pub mod diagnostic;
pub mod encoding;
pub mod grammar;
pub mod header;
pub mod lesson;
pub mod lines;
pub mod markdown;
pub mod names;
pub mod open;
pub mod outline;
pub mod saved;
pub(crate) mod show;
pub mod token;
pub mod transcript;
