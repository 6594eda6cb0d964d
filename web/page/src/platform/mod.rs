//! The browser: what only it can do, each in a few plain functions.

pub(crate) mod article;
pub(crate) mod crash;
pub(crate) mod deferred;
pub(crate) mod dom;
pub(crate) mod focus;
pub(crate) mod frame;
pub(crate) mod later;
pub(crate) mod live_preview;
pub(crate) mod location;
pub(crate) mod offline;
pub(crate) mod on_map;
pub(crate) mod report;
pub(crate) mod texts;
pub(crate) mod viewport;
pub(crate) mod web_view;
pub(crate) mod worker;

/// A number that chance alone gives.
#[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it is below 2^32")]
pub(crate) fn random() -> u32 {
    (js_sys::Math::random() * 4_294_967_296.0) as u32
}
