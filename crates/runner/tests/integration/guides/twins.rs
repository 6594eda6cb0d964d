//! Each page of the manual exists in Portuguese and in English, and the English one names the text
//! that it translates.

use super::page::{Page, files_below};
use locale::Language;

/// The one English page that stands outside `docs/en`.
const NOTES: &str = "docs/release-notes.md";

/// The pages that need a twin. Each language writes its own index, and slides are not pages.
fn pages(language: Language) -> Vec<Page> {
    let mut files = files_below(&format!("docs/{}", language.short()), ".md");
    files.retain(|file| !file.ends_with("/README.md") && !file.contains("/slides/"));
    files.extend((language == Language::English).then(|| NOTES.to_owned()));
    files.into_iter().map(|file| Page::read(file, language)).collect()
}

/// How the translation of a page begins, up to the stamp.
fn mark(original: &Page) -> String {
    format!("<!-- translates: {}@", original.file)
}

fn faults(portuguese: &[Page], english: &[Page]) -> Vec<String> {
    let mut faults = Vec::new();
    for original in portuguese {
        let (file, mark) = (&original.file, mark(original));
        let now = lesson_text::stamp(&original.written().concat());
        match english.iter().find(|page| page.text.starts_with(&mark)) {
            None => faults.push(format!("no page of docs/en begins with {mark}{now} -->")),
            Some(page) if !page.text[mark.len()..].starts_with(&now) => {
                faults.push(format!("{}: compare it with {file}, then write @{now}", page.file));
            }
            Some(_) => {}
        }
    }
    for page in english {
        if !portuguese.iter().any(|original| page.text.starts_with(&mark(original))) {
            faults.push(format!("{} translates no page of docs/pt", page.file));
        }
    }
    faults
}

#[test]
fn each_page_has_a_twin_of_todays_text() {
    let faults = faults(&pages(Language::Portuguese), &pages(Language::English));
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn a_lone_page_and_an_outdated_translation_are_faults() {
    let original = |text: &str| {
        [Page { file: "a.md".into(), text: text.into(), language: Language::Portuguese }]
    };
    let text = format!("<!-- translates: a.md@{} -->", lesson_text::stamp("Oi"));
    let translation = [Page { file: "b.md".into(), text, language: Language::English }];
    assert_eq!(faults(&original("Oi"), &translation).len(), 0);
    assert_eq!(faults(&original("Olá"), &translation).len(), 1);
    assert_eq!(faults(&original("Oi"), &[]).len(), 1);
    assert_eq!(faults(&[], &translation).len(), 1);
}
