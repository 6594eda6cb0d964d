//! The browser: what only it can do, each in a few plain functions.

pub(crate) mod crash;
pub(crate) mod dom;
pub(crate) mod drop;
pub(crate) mod files;
pub(crate) mod frame;
pub(crate) mod later;
pub(crate) mod shelf;
pub(crate) mod starting;
pub(crate) mod storage;
pub(crate) mod texts;
pub(crate) mod worker;

/// A number that chance alone gives.
#[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it is below 2^32")]
pub(crate) fn random() -> u32 {
    (js_sys::Math::random() * 4_294_967_296.0) as u32
}

/// The present instant on this device's clock. The simulator's worker can ask too.
pub(crate) fn now() -> lesson::work::Date {
    let now = js_sys::Date::new_0();
    lesson::work::Date { ms: now.get_time() as i64, zone: -now.get_timezone_offset() as i32 }
}
