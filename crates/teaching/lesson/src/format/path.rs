//! A file's path, and its percent-encoded form in a link.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

const RESERVED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'/').remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// The path that a link names.
#[must_use]
pub fn from_link(link: &str) -> String {
    percent_decode_str(link).decode_utf8_lossy().into_owned()
}

/// The link to a path.
#[must_use]
pub fn to_link(path: &str) -> String {
    utf8_percent_encode(path, RESERVED).to_string()
}
