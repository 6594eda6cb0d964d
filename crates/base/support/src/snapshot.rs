//! Serialization that only tests use: they save a whole lab to compare it, or to load it again.
//!
//! A type that is serialized for no other reason derives [`Save`] and [`Load`]. With the feature
//! `snapshot` these are serde's derives. Without it they generate nothing, so users' builds are
//! faster.

#[cfg(not(feature = "snapshot"))]
pub use empty_derive::{Nothing as Load, Nothing as Save};
#[cfg(feature = "snapshot")]
pub use serde_derive::{Deserialize as Load, Serialize as Save};

/// Compiles its items only with the feature `snapshot`.
#[cfg(feature = "snapshot")]
#[macro_export]
macro_rules! if_snapshot {
    ($($item:item)*) => { $($item)* };
}

/// Compiles its items only with the feature `snapshot`.
#[cfg(not(feature = "snapshot"))]
#[macro_export]
macro_rules! if_snapshot {
    ($($item:item)*) => {};
}
