//! Sentences in two languages.

/// A sentence in a language, as `format!` makes it: Portuguese, English, then `Spanish => "…"`.
macro_rules! say {
    ($tongue:expr, $portuguese:literal, $english:literal $(, $other:ident => $text:literal)*) => {
        if $tongue == locale::Tongue::Portuguese {
            format!($portuguese)
        } $(else if $tongue == locale::Tongue::$other {
            format!($text)
        })* else {
            format!($english)
        }
    };
}
pub(crate) use say;
