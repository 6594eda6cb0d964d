//! The style sheets and pictures that a document names.

/// The most parts that are asked for.
const MAX: usize = 16;

/// Their addresses, each once and as the document writes it.
pub(super) fn named(html: &[u8]) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for tag in String::from_utf8_lossy(html).split('<').skip(1) {
        let tag = tag.split('>').next().unwrap_or_default();
        let (element, rest) = tag.split_once(char::is_whitespace).unwrap_or((tag, ""));
        let is_style =
            || value(rest, "rel").is_some_and(|it| it.eq_ignore_ascii_case("stylesheet"));
        let name = match element.to_ascii_lowercase().as_str() {
            "img" => value(rest, "src"),
            "link" if is_style() => value(rest, "href"),
            _ => None,
        };
        let name = name.filter(|name| !name.is_empty()).map(|name| name.replace("&amp;", "&"));
        names.extend(name.filter(|name| !names.contains(name) && names.len() < MAX));
    }
    names
}

/// The value of one of a tag's attributes.
fn value<'t>(mut attributes: &'t str, wanted: &str) -> Option<&'t str> {
    loop {
        let (before, rest) = attributes.split_once('=')?;
        let rest = rest.trim_start();
        let value;
        (value, attributes) = match rest.chars().next()? {
            quote @ ('"' | '\'') => rest.get(1..)?.split_once(quote)?,
            _ => rest.split_once(char::is_whitespace).unwrap_or((rest, "")),
        };
        if before.split_whitespace().last()?.eq_ignore_ascii_case(wanted) {
            return Some(value);
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn pictures_and_style_sheets_are_found_however_they_are_quoted() {
        let html = br#"<LINK href='a.css' rel=stylesheet><link rel=icon href=i.png>
            <img alt="src=no" hidden src = "b.png?x=1&amp;y=2"><img src=c.svg><img src=c.svg>
            <script src=d.js></script><img src=">"#;
        assert_eq!(super::named(html), ["a.css", "b.png?x=1&y=2", "c.svg"]);
    }
}
