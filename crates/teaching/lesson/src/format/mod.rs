//! The lesson file: its header, its Markdown, its blocks and their grammars, read into values.

pub mod ask;
pub mod attached;
pub(crate) mod blocks;
pub mod bundle;
pub mod cluster;
pub mod course;
pub mod diagnostic;
pub mod draw;
pub mod edition;
pub mod encoding;
pub mod exam;
pub mod grammar;
pub mod header;
pub mod hidden;
pub mod language;
pub mod lesson;
pub mod link;
pub mod markdown;
mod marked;
pub mod names;
pub mod open;
pub mod outline;
pub mod path;
pub mod saved;
mod scope;
mod sealed;
pub(crate) mod show;
pub mod skim;
pub mod summary;
pub mod token;
pub mod traffic;
pub mod transcript;
pub mod unicode;

pub use lesson_text::lines::FENCES;
