//! Shared values that a save writes once, and derived ones that it leaves out.
//!
//! The model shares what does not change: a task is one allocation in the store of every manager,
//! in raft's log and at its agent. [`Rc`] is the standard one for all of them, and within a
//! [`scope`] serde sees each allocation once: whoever meets it again writes its number, and after
//! a load it is shared again as it was.
//!
//! What only follows from the rest of a value is [`Derived`]: no save holds it at all.
//!
//! Outside of a scope, and within [`plainly`], an [`Rc`] is written as the value it holds.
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
pub mod entries;
mod fnv;
mod rc;
pub mod scope;
pub mod snapshot;

pub use derived::Derived;
pub use fnv::{Fnv, fnv, fnv32};
pub use rc::Rc;
pub use scope::plainly;
