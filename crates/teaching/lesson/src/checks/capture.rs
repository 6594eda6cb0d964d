//! Globs with placeholders: `{object}`, `{count}`, `{image}` and `{reason}` stand for a piece of
//! the text that is looked for, and the rule's message shows it.

use crate::checks::eval::glob;

/// Names that a glob may hold, beside the lesson's own variables.
pub const NAMES: [&str; 4] = ["object", "count", "image", "reason"];

/// Placeholders and their texts.
pub(crate) type Words = Vec<(String, String)>;

/// A piece of a glob: what it begins with, and the plain text after that.
struct Piece<'p> {
    gap: Gap<'p>,
    plain: &'p str,
}

enum Gap<'p> {
    /// The glob's beginning.
    None,
    /// `*`
    Any,
    /// `{name}`
    Name(&'p str),
}

/// Whether `pattern` fits `text`, without case, and what its placeholders stand for. Without any
/// it is a glob over the whole text; with some, over one of its lines.
pub(crate) fn fits(pattern: &str, text: &str) -> Option<Words> {
    let pieces = pieces(pattern);
    if pieces.iter().all(|piece| !matches!(piece.gap, Gap::Name(_))) {
        return glob(&pattern.to_lowercase(), &text.to_lowercase()).then(Words::new);
    }
    text.lines().find_map(|line| on_line(&pieces, line))
}

/// The glob with `*` in place of its placeholders.
pub(crate) fn opened(pattern: &str) -> String {
    NAMES.iter().fold(pattern.to_owned(), |text, name| text.replace(&format!("{{{name}}}"), "*"))
}

fn pieces(pattern: &str) -> Vec<Piece<'_>> {
    let mut pieces = Vec::new();
    let (mut gap, mut from, mut at) = (Gap::None, 0, 0);
    while let Some(rest) = pattern.get(at..).filter(|rest| !rest.is_empty()) {
        let name = || {
            let (name, _) = rest.strip_prefix('{')?.split_once('}')?;
            NAMES.contains(&name).then_some(name)
        };
        let (next, long) = match (rest.strip_prefix('*'), name()) {
            (Some(_), _) => (Gap::Any, 1),
            (None, Some(name)) => (Gap::Name(name), name.len() + 2),
            (None, None) => {
                at += rest.chars().next().map_or(1, char::len_utf8);
                continue;
            }
        };
        let plain = pattern.get(from..at).unwrap_or_default();
        pieces.push(Piece { gap: std::mem::replace(&mut gap, next), plain });
        at += long;
        from = at;
    }
    pieces.push(Piece { gap, plain: pattern.get(from..).unwrap_or_default() });
    pieces
}

/// Each piece takes as little as it can; a placeholder that no text follows takes a word.
fn on_line(pieces: &[Piece<'_>], line: &str) -> Option<Words> {
    // the same length, so that places in one are places in the other
    let lower = line.to_ascii_lowercase();
    let (mut words, mut at) = (Words::new(), 0);
    for (k, Piece { gap, plain }) in pieces.iter().enumerate() {
        let (rest, plain) = (lower.get(at..)?, plain.to_ascii_lowercase());
        let last = k + 1 == pieces.len();
        let long = match gap {
            Gap::None => rest.starts_with(&plain).then_some(0)?,
            Gap::Any if last => rest.ends_with(&plain).then_some(rest.len() - plain.len())?,
            Gap::Name(_) if plain.is_empty() => rest.find([' ', ',']).unwrap_or(rest.len()),
            Gap::Any | Gap::Name(_) => rest.find(&plain)?,
        };
        if let Gap::Name(name) = gap {
            let word = line.get(at..at + long).filter(|word| !word.is_empty())?;
            if *name == "count" && !word.bytes().all(|b| b.is_ascii_digit()) {
                return None;
            }
            // two names for one thing say nothing: in `-p 80:80` no port is in the other's place
            if words.iter().any(|(_, other)| other == word) {
                return None;
            }
            words.push(((*name).to_owned(), word.to_owned()));
        }
        at += long + plain.len();
    }
    (at == line.len()).then_some(words)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(pattern: &str, text: &str) -> Option<Vec<String>> {
        Some(fits(pattern, text)?.into_iter().map(|(_, word)| word).collect())
    }

    #[test]
    fn placeholders_stand_for_what_is_between_the_words() {
        let text = "x\nError: port '80' is already in use by service 'Web' (abc) as an ingress";
        let pattern = "*Port '{count}' is already in use by service '{object}' (*";
        assert_eq!(found(pattern, text).unwrap(), ["80", "Web"]);
        let pattern = "*no such node: {object}*";
        assert_eq!(found(pattern, "Error: No such node: n9, or so").unwrap(), ["n9"]);
        assert_eq!(found(pattern, "No such\nnode: n9"), None);
        assert_eq!(
            found("*{object} must be a mapping*", "a.b must be a mapping").unwrap(),
            ["a.b"]
        );
        assert_eq!(found("*: {object}", "Error: x"), Some(vec!["x".into()]));
        assert_eq!(found("*: {object}", "Error: x y"), None);
    }

    #[test]
    fn two_placeholders_are_two_things() {
        let pattern = "docker * --publish={object}:{count} *";
        let line = |ports| format!("docker service create --publish={ports} nginx");
        assert_eq!(found(pattern, &line("80:5000")).unwrap(), ["80", "5000"]);
        assert_eq!(found(pattern, &line("80:80")), None);
    }

    #[test]
    fn without_placeholders_it_is_a_glob_over_all_lines() {
        assert_eq!(found("*one*two?", "ONE\ntwo!"), Some(Vec::new()));
        assert_eq!(found("one", "one two"), None);
        assert_eq!(found("*{svc}*", "a {svc} b"), Some(Vec::new()));
    }
}
