//! The beginning of an answer, as one line of text.

use lab::request_trace::RequestTrace;
use locale::Language;

/// The answer's words, and behind them the lab's notes about it.
pub(super) fn excerpt(trace: &RequestTrace, language: Language) -> String {
    let mut excerpt: String = readable(&trace.page).chars().take(120).collect();
    for note in &trace.notes {
        excerpt += &format!(" ({})", note.worded(&language.wording()));
    }
    excerpt
}

/// The text of a page without its tags.
fn readable(body: &[u8]) -> String {
    let text = String::from_utf8_lossy(body);
    if !text.contains('<') {
        return text.trim_end().to_owned();
    }
    let mut out = String::new();
    let mut rest: &str = &text;
    while let Some((before, after)) = rest.split_once('<') {
        out.push_str(before);
        let hidden = ["style", "script", "head"].into_iter().find(|t| after.starts_with(t));
        let tail = hidden.and_then(|t| after.split_once(&format!("</{t}")).map(|(_, tail)| tail));
        rest = tail.unwrap_or(after).split_once('>').map_or("", |(_, rest)| rest);
    }
    out.push_str(rest);
    let lines: Vec<&str> = out.lines().map(str::trim).filter(|l| !l.is_empty()).collect();
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_read_without_its_tags() {
        let page = b"<html><head><title>x</title></head><body><h1>Ola</h1>\n<p>do 62a1</p></body>";
        assert_eq!(readable(page), "Ola\ndo 62a1");
        assert_eq!(readable(b"plain\n"), "plain");
    }
}
