//! Packs the text of a lesson, a course or a work into the end of an address.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use locale::say;

/// Why a text is no work.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WorkError {
    /// The text ends before its JSON does; the words of the JSON reader.
    #[error("{}", say!("work.damaged", why = .0))]
    CutShort(String),
    /// Changed on its way, or never a work; the words of the reader that refused it.
    #[error("{}", say!("work.damaged", why = .0))]
    Damaged(String),
    /// Of a newer form than this program knows.
    #[error("{}", say!("work.newer", form = .0))]
    Newer(u32),
}

/// A text as the end of an address that begins so.
#[must_use]
pub fn pack(begin: &str, text: &str) -> String {
    let packed = |level| {
        let packed = miniz_oxide::deflate::compress_to_vec(text.as_bytes(), level);
        [begin, &URL_SAFE_NO_PAD.encode(packed)].concat()
    };
    // Chats do not count a sign at the end to a link: another level packs to another end.
    let is_whole = |link: &String| !link.ends_with(['-', '_']);
    (0..=9).rev().map(packed).find(is_whole).unwrap_or_else(|| packed(9))
}

/// The text that [`pack`] has put behind its beginning.
///
/// # Errors
/// See [`WorkError`].
pub fn unpack(packed: &str) -> Result<String, WorkError> {
    let damaged = |error: &dyn std::fmt::Display| WorkError::Damaged(error.to_string());
    let packed = URL_SAFE_NO_PAD.decode(packed).map_err(|e| damaged(&e))?;
    let text = miniz_oxide::inflate::decompress_to_vec_with_limit(&packed, support::MAX_EXPANDED);
    String::from_utf8(text.map_err(|e| damaged(&e))?).map_err(|e| damaged(&e))
}
