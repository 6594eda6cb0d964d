//! The catalogues of texts: what each language lacks, and the files that the page fetches.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow};
use locale::{Language, Part};
use serde_json::Value;

use crate::common::root;
use crate::languages;

/// The catalogues' folder beside the page.
pub const FOLDER: &str = "texts";

/// The script that runs in a course's page, and has a copy of its texts.
const EMBED: &str = "web/embed.js";

/// `cargo xtask texts`
pub fn command() -> Result<()> {
    for language in Language::ALL {
        let lacking = lacking(*language)?;
        println!("# {}.txt lacks {} texts", language.short(), lacking.len());
        print!("{}", written(&lacking));
    }
    let script = fs::read_to_string(root().join(EMBED))?;
    Ok(fs::write(root().join(EMBED), with_texts(&script)?)?)
}

/// The text of [`EMBED`] with the catalogues' present texts.
fn with_texts(script: &str) -> Result<String> {
    const BEGIN: &str = "  const TEXTS = {\n";
    let script = script.replace("\r\n", "\n");
    let (before, rest) = script.split_once(BEGIN).context("embed.js has no TEXTS")?;
    let (_, after) = rest.split_once("\n  };").context("TEXTS in embed.js has no end")?;
    let mut table = String::new();
    for language in Language::ALL {
        let own = texts(*language)?.into_iter().filter(|(key, _)| key.starts_with("embed."));
        let rows: String =
            own.map(|(key, text)| format!("      \"{key}\": {},\n", Value::from(text))).collect();
        if !rows.is_empty() {
            table += &format!("    \"{}\": {{\n{rows}    }},\n", language.short());
        }
    }
    Ok(format!("{before}{BEGIN}{table}  }};{after}"))
}

/// Whether only the native program says a text, so that no page carries it. `tidy` holds that.
pub fn is_native(key: &str) -> bool {
    const OF_LIBRARIES: [&str; 2] = ["enxame.error.no-code", "enxame.site.lacks"];
    key.starts_with("enxame.") && !OF_LIBRARIES.contains(&key)
}

/// Writes each language beside the page, with Portuguese in its gaps. Each [`Part`] has a file.
pub fn write(page: &Path) -> Result<()> {
    fs::create_dir_all(page.join(FOLDER))?;
    let course = languages::course()?;
    for language in Language::ALL {
        let all = texts(*language)?.into_iter().chain(lacking(*language)?);
        let all = all.filter(|(key, _)| !is_native(key)).map(|(key, text)| (key.to_owned(), text));
        let mut files = Part::ALL.map(|_| String::new());
        let others = repeated(*language)?;
        for (key, text) in all.chain(languages::entries(&course, *language)) {
            let file = &mut files[Part::of(&key) as usize];
            file.push_str(&locale::format::line(&key, &text));
            // A note compresses best beside its translations.
            let is_translation = |other: &str| other.split_once('.').is_some_and(|it| it.1 == key);
            for (other, text) in others.iter().filter(|(other, _)| is_translation(other)) {
                file.push_str(&locale::format::line(other, text));
            }
        }
        for (part, text) in Part::ALL.into_iter().zip(files) {
            fs::write(page.join(part.file(*language)), text)?;
        }
    }
    Ok(())
}

/// The texts of other languages that a reader's catalogue repeats.
fn repeated(reader: Language) -> Result<Vec<(String, String)>> {
    let mut repeated = Vec::new();
    for other in Language::ALL.iter().filter(|other| **other != reader) {
        for (key, text) in texts(*other)? {
            repeated.extend(locale::repeated_key(*other, key).map(|key| (key, text)));
        }
    }
    Ok(repeated)
}

/// A key that stands in a program, though the catalogue's parts that are at hand there lack its
/// text. The findings are no such keys: the page reads a lesson's header, but has the simulator say
/// its errors. Nor are the recorder's, since its pane opens only after the page has fetched them.
pub fn later_key_in(program: &[u8], at_hand: &[Part]) -> Result<Option<&'static str>> {
    let program = String::from_utf8_lossy(program);
    let mut keys = texts(Language::default())?.into_iter().map(|(key, _)| key);
    let is_allowed = |key: &str| key.starts_with("finding.") || key.starts_with("page.record.");
    let is_later = |key: &str| !at_hand.contains(&Part::of(key)) && !is_allowed(key);
    Ok(keys.find(|key| is_later(key) && program.contains(key)))
}

fn texts(language: Language) -> Result<Vec<(&'static str, String)>> {
    let read = locale::format::read(language.catalogue().context("no catalogue")?);
    read.map_err(|line| anyhow!("line {line} of {}.txt has no key", language.short()))
}

/// The Portuguese texts that a language has not translated.
fn lacking(language: Language) -> Result<Vec<(&'static str, String)>> {
    let own = texts(language)?;
    let mut source = texts(Language::default())?;
    source.retain(|(key, _)| own.iter().all(|(has, _)| *has != key.trim_end_matches(".one")));
    Ok(source)
}

fn written(texts: &[(&str, String)]) -> String {
    texts.iter().map(|(key, text)| locale::format::line(key, text)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn embed_js_has_the_texts_of_the_catalogues() {
        let script = fs::read_to_string(root().join(EMBED)).unwrap().replace("\r\n", "\n");
        assert!(with_texts(&script).unwrap() == script, "run `cargo xtask texts`");
    }

    #[test]
    fn every_reader_has_the_notes_in_the_languages_of_the_rules() {
        let sources = |reader| {
            let notes = repeated(reader).unwrap();
            let tags = notes.iter().filter_map(|(key, _)| key.strip_suffix(".note.offer.image"));
            Vec::from_iter(tags).join(" ")
        };
        let readers = [Language::Portuguese, Language::English, Language::Spanish];
        assert_eq!(readers.map(sources), ["en", "pt", "pt en"]);
    }

    #[test]
    fn each_language_of_the_page_has_each_of_its_texts_once() {
        let folder = std::env::temp_dir().join(format!("enxame-texts-{}", std::process::id()));
        write(&folder).unwrap();
        for language in Language::ALL {
            let read = |part: Part| fs::read_to_string(folder.join(part.file(*language))).unwrap();
            let file = Part::ALL.map(read).concat();
            let has = locale::format::read(&file).unwrap();
            let plural = texts(Language::default()).unwrap().into_iter().map(|(key, _)| key);
            for key in plural.filter(|key| !key.ends_with(".one")) {
                assert_eq!(
                    has.iter().filter(|(own, _)| *own == key).count(),
                    usize::from(!is_native(key)),
                    "{key}"
                );
            }
        }
        fs::remove_dir_all(&folder).unwrap();
    }
}
