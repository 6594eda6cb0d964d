//! `!!`, `!n`, `!-n`, `!word` and `!$`: history expansion as bash does it before anything else.

/// The line with its events filled in: `Ok(None)` when there are none, the error is the event
/// that was not found.
pub(crate) fn expand(line: &str, history: &[String]) -> Result<Option<String>, String> {
    let mut out = String::new();
    let mut rest = line;
    let (mut single, mut changed) = (false, false);
    while let Some(c) = rest.chars().next() {
        let tail = rest.get(c.len_utf8()..).unwrap_or("");
        let comment =
            c == '#' && !single && out.chars().next_back().is_none_or(char::is_whitespace);
        if comment || c == '\n' && out.rsplit('\n').next().is_some_and(in_document) {
            // a comment, the first line of every script, or a here-document
            out.push_str(rest);
            break;
        }
        if c == '\\' {
            let next = tail.chars().next().map_or(0, char::len_utf8);
            out.push_str(rest.get(..1 + next).unwrap_or(rest));
            rest = rest.get(1 + next..).unwrap_or("");
            continue;
        }
        if c == '\'' {
            single = !single;
        }
        // `$!`, `${!name}` and `[!a]` belong to the language
        let is_syntax = out.ends_with(['$', '[']) || out.ends_with("${");
        if c != '!'
            || single
            || is_syntax
            || tail.starts_with([' ', '\t', '\n', '=', '(', '"'])
            || tail.is_empty()
        {
            out.push(c);
            rest = tail;
            continue;
        }
        let (event, used) = event(tail, history)?;
        out.push_str(&event);
        changed = true;
        rest = tail.get(used..).unwrap_or("");
    }
    Ok(changed.then_some(out))
}

/// The line that `!…` stands for, and the length of its name.
fn event(tail: &str, history: &[String]) -> Result<(String, usize), String> {
    let last = history.last();
    if tail.starts_with('!') {
        return last.map(|l| (l.clone(), 1)).ok_or_else(|| "!!".to_owned());
    }
    if tail.starts_with('$') {
        let word = last.and_then(|l| l.split_whitespace().last()).map(str::to_owned);
        return word.map(|w| (w, 1)).ok_or_else(|| "!$".to_owned());
    }
    let end = tail
        .find(|c: char| c.is_whitespace() || matches!(c, ';' | '|' | '&' | '>' | '<' | ')' | '"'))
        .unwrap_or(tail.len());
    let name = tail.get(..end).unwrap_or("");
    let digits = name.len()
        - name.trim_start_matches('-').trim_start_matches(|c: char| c.is_ascii_digit()).len();
    if let Ok(n) = name.get(..digits).unwrap_or("").parse::<i64>() {
        let count = i64::try_from(history.len()).unwrap_or(0);
        let at = if n < 0 { count + n } else { n - 1 };
        let found = usize::try_from(at).ok().and_then(|at| history.get(at));
        return found
            .map(|line| (line.clone(), digits))
            .ok_or_else(|| format!("!{}", name.get(..digits).unwrap_or("")));
    }
    let found = history.iter().rev().find(|line| line.starts_with(name));
    found.map(|line| (line.clone(), name.len())).ok_or_else(|| format!("!{name}"))
}

/// Whether a text breaks off within a here-document: its lines are taken as they are.
pub(crate) fn in_document(text: &str) -> bool {
    awaited_end(text).is_some()
}

/// The word that would end that here-document.
pub(crate) fn awaited_end(text: &str) -> Option<&str> {
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        let Some((_, end)) = line.split_once("<<").filter(|(_, end)| !end.starts_with('<')) else {
            continue;
        };
        let end = end.trim_start_matches('-').split_whitespace().next().unwrap_or("");
        let end = end.trim_matches(['\'', '"', '\\', ';']);
        if !lines.by_ref().any(|line| line.trim_start_matches('\t') == end) {
            return Some(end);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{expand, in_document};

    #[test]
    fn the_lines_of_a_here_document_are_known() {
        assert!(in_document("cat > f <<'EOF'") && in_document("cat <<A; cat <<B\nx\nA x"));
        assert!(!in_document("cat <<EOF\nx\nEOF\nfor i in 1; do"));
        assert!(!in_document("cat <<< x |") && !in_document("for i in 1; do"));
    }

    #[test]
    fn events_are_filled_in() {
        let history: Vec<String> =
            ["docker ps", "echo a b", "docker node ls"].iter().map(|s| (*s).to_owned()).collect();
        let ok = |line: &str| expand(line, &history).unwrap();
        assert_eq!(ok("sudo !!"), Some("sudo docker node ls".into()));
        assert_eq!(ok("!1 -a"), Some("docker ps -a".into()));
        assert_eq!(ok("!-2; ls"), Some("echo a b; ls".into()));
        assert_eq!(ok("!echo"), Some("echo a b".into()));
        assert_eq!(ok("cat !$"), Some("cat ls".into()));
        assert_eq!(ok("echo '!!' \\! a!= ! x!"), None);
        assert_eq!(ok("echo ${!a[@]} $!; ls [!a]*"), None);
        assert_eq!(ok("#!/bin/bash"), None);
        assert_eq!(ok("cat <<EOF\n<!DOCTYPE html>\nEOF"), None);
        assert_eq!(expand("a#!nope", &history), Err("!nope".into()));
        assert_eq!(expand("!99", &history), Err("!99".into()));
    }
}
