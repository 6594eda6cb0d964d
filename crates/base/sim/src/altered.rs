//! Imitates a future release, with other ids and timing, to test that saved work still opens.
//!
//! Only a program built with the feature `altered` can have them. The tests of kept work do.

#[cfg(feature = "altered")]
use std::sync::atomic::{AtomicBool, Ordering};

#[cfg(feature = "altered")]
static ALTERED: AtomicBool = AtomicBool::new(false);

/// From now on all labs of this process draw more names and take other times, or no longer do.
#[cfg(feature = "altered")]
pub fn alter(on: bool) {
    ALTERED.store(on, Ordering::Relaxed);
}

/// Whether labs are altered.
#[cfg(feature = "altered")]
pub fn is_altered() -> bool {
    ALTERED.load(Ordering::Relaxed)
}

/// Whether labs are altered.
#[cfg(not(feature = "altered"))]
pub const fn is_altered() -> bool {
    false
}
