//! The browser inside an app. It cannot save the files that a page makes, and its storage is not
//! that of the phone's own browser.

/// Android's WebView, Instagram and Facebook name themselves so in the user agent.
const MARKS: [&str; 4] = ["; wv)", "Instagram", "FBAN", "FBAV"];

/// Whether the page is open inside an app.
pub(crate) fn is_open() -> bool {
    let agent = gloo::utils::window().navigator().user_agent().unwrap_or_default();
    MARKS.iter().any(|mark| agent.contains(mark))
}
