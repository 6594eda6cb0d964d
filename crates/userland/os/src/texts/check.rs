//! For tests: holds the texts that code names against the files that have them.

use super::{Section, Texts, placeholder, sections};
use std::collections::BTreeSet;
use std::path::Path;

/// What is wrong between `texts` and the Rust files in and below `folder`; a test wants nothing.
///
/// `words` are the placeholders that the program fills in itself, and the keys that it looks up by
/// what a person typed.
///
/// # Errors
///
/// If the folder cannot be read.
pub fn faults(folder: &Path, texts: Texts, words: &[&str]) -> std::io::Result<Vec<String>> {
    Ok(faults_of(&sources(folder)?, texts, words))
}

fn sources(path: &Path) -> std::io::Result<String> {
    if path.is_dir() {
        std::fs::read_dir(path)?.map(|entry| sources(&entry?.path())).collect()
    } else if path.extension().is_some_and(|it| it == "rs") {
        std::fs::read_to_string(path)
    } else {
        Ok(String::new())
    }
}

fn faults_of(code: &str, texts: Texts, words: &[&str]) -> Vec<String> {
    let (mut faults, mut named) = (BTreeSet::new(), BTreeSet::new());
    let mut open: Vec<(&str, usize)> = code.split("printed!(").skip(1).filter_map(call).collect();
    let mut seen = BTreeSet::new();
    while let Some((key, given)) = open.pop() {
        named.insert(key);
        if !seen.insert((key, given)) {
            continue;
        }
        let variants: Vec<Section> =
            texts.sections().filter(|it| it.keys().any(|own| plain(own) == key)).collect();
        if variants.is_empty() {
            faults.insert(format!("no file has the text `{key}`"));
        }
        let pieces = variants.iter().flat_map(|section| section.lines.split('{').skip(1));
        for (name, _) in pieces.filter_map(placeholder) {
            match name.parse::<usize>() {
                Ok(place) if place >= given => {
                    faults.insert(format!("`{key}` has {{{place}}}, and gets {given} values"));
                }
                Err(_) if !name.starts_with('%') && !words.contains(&name) => {
                    open.push((name, given));
                }
                Ok(_) | Err(_) => {}
            }
        }
    }
    for file in texts.0 {
        let mut keys = BTreeSet::new();
        for key in sections(file).flat_map(Section::keys) {
            if !keys.insert(key) {
                faults.insert(format!("`{key}` stands twice in its file"));
            }
            if !named.contains(plain(key)) && !words.contains(&plain(key)) {
                faults.insert(format!("nothing names the text `{key}`"));
            }
        }
    }
    faults.into_iter().collect()
}

/// A key without its variant.
fn plain(key: &str) -> &str {
    key.split('.').next().unwrap_or(key)
}

/// The key and the number of values of the call whose arguments begin `code`.
fn call(code: &str) -> Option<(&str, usize)> {
    let (key, rest) = code.trim_start().strip_prefix('"')?.split_once('"')?;
    let (mut chars, mut depth, mut values, mut after_comma) = (rest.chars(), 0, 0, false);
    while let Some(c) = chars.next() {
        if c == ')' && depth == 0 {
            break;
        }
        if after_comma && !c.is_whitespace() {
            (values, after_comma) = (values + 1, false);
        }
        match c {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            ',' => after_comma = depth == 0,
            '"' | '\'' => {
                while let Some(inner) = chars.next().filter(|inner| *inner != c) {
                    if inner == '\\' {
                        chars.next();
                    }
                }
            }
            _ => {}
        }
    }
    Some((key, values))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mistakes_of_code_and_files_are_found() {
        let file = "@@ a: {0} {b} {host} {%F}\n@@ b\n@@ b.old: {1} {c}\n@@ d\n@@ e: {1}\n@@ e\n";
        let code = r#"printed!("a", f(1, ")"), ) printed!("x") printed!("e", ',', [1, 2])"#;
        let texts = Texts(Vec::leak(vec![file]));
        let expected = [
            "`b` has {1}, and gets 1 values",
            "`e` stands twice in its file",
            "no file has the text `c`",
            "no file has the text `x`",
            "nothing names the text `d`",
        ];
        assert_eq!(faults_of(code, texts, &["host"]), expected);
    }
}
