//! Drives the built page in a real browser, as a person would.
//!
//! [`Journey`] is one person with one fresh browser: it opens the page, reads, types, clicks.
//! Journeys are few: what a browser is not needed for is tested without one.
//!
//! Must not know the simulator: a journey sees only what stands on the page.
//!
//! **Invariant:** nothing waits a fixed time; a journey waits for what it wants to see.

#![allow(clippy::disallowed_types, reason = "a real browser is waited for by a real clock")]

mod device;
mod habits;
mod http;
mod journey;
pub mod kept;
pub mod key;
mod listening;
pub mod live_preview;
mod marionette;
pub mod measure;
pub mod scorm;
mod shown;
mod soft_keyboard;
mod webdriver;
mod webkit;

pub use device::Cut;
pub use journey::Journey;
pub use shown::Speed;
pub use webdriver::Browser;
