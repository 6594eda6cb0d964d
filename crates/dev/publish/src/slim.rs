//! Scripts and style sheets without the bytes that only a reader needs.

/// A style sheet as it is published.
pub(crate) fn style(source: &str) -> String {
    tight(&lines(&without_comments(source)).replace('\n', " "))
}

/// A script or a style without indentation, empty lines and lines that only comment.
pub(crate) fn lines(text: &str) -> String {
    let mut kept = Vec::new();
    let mut is_in_comment = false;
    for line in text.lines().map(str::trim) {
        // A line that goes on behind its comment is a cast.
        is_in_comment |= line.starts_with("/**") && !line.contains("*/ ");
        if !is_in_comment && !line.is_empty() && !line.starts_with("//") {
            kept.push(line);
        }
        is_in_comment &= !line.ends_with("*/");
    }
    kept.join("\n")
}

/// A style sheet without `/* … */`; ours has none inside a text.
fn without_comments(style: &str) -> String {
    let mut pieces = style.split("/*");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |text, piece| text + piece.split_once("*/").map_or("", |(_, rest)| rest))
}

/// A style sheet without the blanks around its punctuation. Its texts, which all stand between
/// double quotes, stay as they are.
fn tight(style: &str) -> String {
    let blanks = [(": ", ":"), (" { ", "{"), ("; }", "}"), ("; ", ";"), (", ", ","), ("} ", "}")];
    let pieces = style.split('"').enumerate().map(|(k, piece)| {
        let own = blanks.iter().filter(|_| k % 2 == 0);
        own.fold(piece.to_owned(), |piece, (wide, narrow)| piece.replace(wide, narrow))
    });
    pieces.collect::<Vec<_>>().join("\"")
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_script_loses_its_comments_and_none_of_its_code() {
        let script = "/** One. */\n  a\n/**\n * Two.\n */\n// Three.\n\n/** @type {B} */ (b)\n * c";
        assert_eq!(super::lines(script), "a\n/** @type {B} */ (b)\n* c");
    }

    #[test]
    fn a_tight_style_keeps_its_texts() {
        let style = "a :hover, b { content: \"x: y, z\"; margin: 0 1px; }";
        assert_eq!(super::tight(style), "a :hover,b{content:\"x: y, z\";margin:0 1px}");
    }

    #[test]
    fn a_rule_on_several_lines_is_published_like_one_on_a_single_line() {
        let style = "/* Why. */\na,\n  b {\n  top: 0;\n  margin: 0\n    1px;\n}\nc { top: 0; }\n";
        assert_eq!(super::style(style), "a,b{top:0;margin:0 1px}c{top:0}");
    }
}
