//! The marks of `index.html`: an element with `data-trunk` names a file that the page is made of.
//!
//! They are Trunk's, which can build the page too. Here they say the same.

/// One marked element.
#[derive(Debug, PartialEq, Eq)]
pub struct Mark<'h> {
    /// The element as it is written.
    pub(super) text: &'h str,
    attributes: Vec<(&'h str, &'h str)>,
}

impl<'h> Mark<'h> {
    /// An attribute's value; empty if it has none or is missing.
    pub fn get(&self, name: &str) -> &'h str {
        self.attributes.iter().find(|(of, _)| *of == name).map_or("", |(_, value)| value)
    }

    /// Whether the mark names the program of a worker.
    pub fn is_worker(&self) -> bool {
        self.get("data-type") == "worker"
    }
}

/// All marked elements, in the page's order.
pub(super) fn marks(html: &str) -> Vec<Mark<'_>> {
    let mut found = Vec::new();
    for (at, _) in html.match_indices(" data-trunk ") {
        let Some(begin) = html.get(..at).and_then(|before| before.rfind('<')) else { continue };
        let end = if html[begin..].starts_with("<script") { "></script>" } else { ">" };
        let Some(length) = html[begin..].find(end) else { continue };
        let inner = &html[begin..begin + length];
        found.push(Mark {
            text: &html[begin..begin + length + end.len()],
            attributes: attributes(inner),
        });
    }
    found
}

/// `name="value"` and bare names behind an element's own name.
fn attributes(inner: &str) -> Vec<(&str, &str)> {
    let mut found = Vec::new();
    let mut rest = inner.split_once(' ').map_or("", |(_, rest)| rest).trim_start();
    while !rest.is_empty() {
        let end = rest.find([' ', '=']).unwrap_or(rest.len());
        let (name, after) = rest.split_at(end);
        let quoted = after.strip_prefix("=\"").and_then(|text| text.split_once('"'));
        let (value, after) = quoted.unwrap_or(("", after));
        found.push((name, value));
        rest = after.trim_start_matches([' ', '=']);
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_marked_elements_are_found_whole_and_with_their_values() {
        let html = "<head><link rel=\"icon\" href=\"i\">\
            <link data-trunk rel=\"css\" href=\"web/a b.css\">\n\
            <script data-trunk type=\"module\" src=\"boot.js\"></script></head>";
        let found = marks(html);
        assert_eq!(found.len(), 2, "{found:?}");
        assert_eq!(found[0].text, "<link data-trunk rel=\"css\" href=\"web/a b.css\">");
        assert_eq!((found[0].get("rel"), found[0].get("href")), ("css", "web/a b.css"));
        assert_eq!(found[1].text, "<script data-trunk type=\"module\" src=\"boot.js\"></script>");
        assert_eq!((found[1].get("src"), found[1].get("data-trunk")), ("boot.js", ""));
    }
}
