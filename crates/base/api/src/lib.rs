//! NOUNS: what the swarm, the engine and the client speak about.
//!
//! Objects, specs, statuses, ids, requests, responses and their error texts, as plain data.
//! This crate must not know any behaviour beyond constructors and defaults.
//!
//! **Invariant:** nothing here decides; nothing here keeps time or draws at random.

pub mod buildkit;
pub mod container;
pub mod defaults;
pub mod dispatch;
pub mod error;
pub mod error_kind;
pub mod id;
pub mod image_work;
mod legacy;
mod log_details;
pub mod note;
pub mod object;
pub mod reference;
pub mod registry;
pub mod release;
pub mod request;
pub mod response;
pub mod spec;
pub mod task;
pub mod time;
pub mod unmodelled;
pub mod version;

pub use buildkit::*;
pub use container::*;
pub use error::{ApiError, Code};
pub use error_kind::{ErrorKind, Noun, Unbound};
pub use id::*;
pub use image_work::*;
pub use legacy::{Legacy, Quirk};
pub use log_details::LogDetails;
pub use note::{Complaint, Note, Wording, Words, with_notes};
pub use object::*;
pub use reference::{Reference, image_id, split_host};
pub use registry::*;
pub use release::{Release, Releases};
pub use request::*;
pub use response::*;
pub use spec::*;
pub use task::*;
pub use time::{EPOCH_UNIX_S, SECOND_US, Timestamp, date, days};
pub use unmodelled::{lacking, not_modelled, not_modelled_but, without_effect};
pub use version::ApiVersion;
