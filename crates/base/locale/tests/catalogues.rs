//! The catalogues against each other, and against the keys that the source names.

#![cfg(not(target_arch = "wasm32"))]
#![expect(clippy::unwrap_used, reason = "a test's helpers may stop it")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use locale::Language;
use locale::format::{placeholders, read};

/// Each key of a language, with the placeholders of its text.
fn catalogue(language: Language) -> BTreeMap<&'static str, BTreeSet<String>> {
    let texts = read(language.catalogue().unwrap());
    assert!(texts.is_ok(), "{}: line {texts:?} has no key", language.short());
    let mut keys = BTreeMap::new();
    for (key, text) in texts.unwrap() {
        let names = placeholders(&text).map(str::to_owned).collect();
        assert!(keys.insert(key, names).is_none(), "{}: `{key}` stands twice", language.short());
    }
    keys
}

/// A place where the source names a key. Only `say!` and `note!` show which values it gives.
struct Use {
    file: PathBuf,
    key: String,
    values: Option<BTreeSet<String>>,
}

fn uses() -> Vec<Use> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let mut files = vec![root.join("crates/base/locale/src/missing.rs")];
    for folder in ["crates", "web"] {
        sources(&root.join(folder), &mut files);
    }
    let mut found = Vec::new();
    for file in files {
        let source = fs::read_to_string(&file).unwrap();
        // The page's scripts call a function `say`.
        let is_script = file.extension().is_some_and(|kind| kind == "js");
        for call in if is_script { &["say("][..] } else { &["say!(", "note!(", "text!("] } {
            for (at, _) in source.match_indices(call) {
                let arguments = arguments(&source[at + call.len()..]);
                let Some(key) = arguments[0].split(['"', '\'']).nth(1) else { continue };
                let name = |value: &&str| value.split('=').next().unwrap().trim().to_owned();
                let values = arguments[1..].iter().map(name).filter(|name| !name.is_empty());
                let values = matches!(*call, "say!(" | "note!(").then(|| values.collect());
                found.push(Use { file: file.clone(), key: key.to_owned(), values });
            }
        }
    }
    found
}

fn sources(folder: &Path, files: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() && !path.ends_with("crates/base/locale") {
            sources(&path, files);
        } else if path.extension().is_some_and(|kind| kind == "rs" || kind == "js") {
            files.push(path);
        }
    }
}

/// The arguments of a call, given the source behind its opening bracket.
fn arguments(source: &str) -> Vec<&str> {
    let (mut found, mut start, mut depth) = (Vec::new(), 0, 0);
    let mut letters = source.char_indices();
    while let Some((at, letter)) = letters.next() {
        match letter {
            '"' => {
                while let Some((_, letter)) = letters.next().filter(|(_, letter)| *letter != '"') {
                    if letter == '\\' {
                        letters.next();
                    }
                }
            }
            '\'' if source[at + 1..].chars().nth(1) == Some('\'') => _ = letters.nth(1),
            '(' | '[' | '{' => depth += 1,
            ')' | ',' if depth == 0 => {
                found.push(&source[start..at]);
                start = at + 1;
                if letter == ')' {
                    break;
                }
            }
            ')' | ']' | '}' => depth -= 1,
            _ => {}
        }
    }
    found
}

#[test]
fn the_source_and_the_portuguese_catalogue_name_the_same_keys_and_placeholders() {
    let texts = catalogue(Language::Portuguese);
    let uses = uses();
    let mut wrong = Vec::new();
    for Use { file, key, values } in &uses {
        let singular = texts.get(format!("{key}.one").as_str());
        let Some(names) = texts.get(key.as_str()) else {
            wrong.push(format!("{}: pt.txt has no `{key}`", file.display()));
            continue;
        };
        let mut names = names.clone();
        names.extend(singular.into_iter().flatten().cloned());
        names.extend(singular.map(|_| "count".to_owned()));
        if let Some(values) = values.as_ref().filter(|values| **values != names) {
            wrong.push(format!("{}: `{key}` takes {names:?}, not {values:?}", file.display()));
        }
    }
    let used: BTreeSet<&str> = uses.iter().map(|it| it.key.as_str()).collect();
    let unused = texts.keys().filter(|key| !used.contains(key.trim_end_matches(".one")));
    wrong.extend(unused.map(|key| format!("pt.txt: nothing says `{key}`")));
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_translation_has_the_keys_and_placeholders_of_its_source() {
    let source = catalogue(Language::Portuguese);
    let mut wrong = Vec::new();
    for language in Language::ALL {
        let own = catalogue(*language);
        let lacking = source.keys().filter(|key| !key.ends_with(".one") && !own.contains_key(*key));
        wrong.extend(lacking.map(|key| format!("{}: `{key}` is missing", language.short())));
        for (key, names) in own {
            // A language may need a singular where Portuguese needs none, and may spell out the 1.
            let plural = key.trim_end_matches(".one");
            let fits = source.get(plural).is_some_and(|expected| {
                if key == plural { names == *expected } else { names.is_subset(expected) }
            });
            if !fits && source.get(key) != Some(&names) {
                let expected = source.get(key);
                wrong.push(format!(
                    "{}: `{key}` has {names:?}, and pt {expected:?}",
                    language.short()
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}
