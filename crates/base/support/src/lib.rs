//! Shared and cached values, which make a copy of a lab cheap.
//!
//! The model shares what does not change: a task is one allocation in the store of every manager,
//! in raft's log and at its agent. [`Rc`] is the standard one for all of them. Within a [`scope`]
//! serde writes each allocation once, and outside of one it writes the value.
//!
//! [`Fnv`], the one hash that is not cryptographic, and the count of [`effort`] are here because
//! every crate may name this one.
//!
//! **Invariant:** it knows no type of the model, and no format: a number and a value are told
//! apart by an enum's variant.
//!
//! **Left out:** weak references and cycles.

mod derived;
pub mod effort;
mod fnv;
mod rc;
pub mod scope;

pub use derived::Derived;
pub use fnv::{Fnv, fnv, fnv32};
pub use rc::Rc;

/// The most bytes that a text may grow to when it is unpacked or its values are filled in.
pub const MAX_EXPANDED: usize = 8 << 20;
