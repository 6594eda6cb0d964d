//! A teacher's drafts outlast any number of replacements, a second tab and a full storage.

use crate::storage::device::BROWSER;
use crate::storage::drafts::{Draft, Writer, current, former};

fn draft(text: &str) -> Draft {
    Draft { file: "aula.md".into(), text: text.into() }
}

fn former_texts() -> Vec<String> {
    former().into_iter().map(|draft| draft.text).collect()
}

#[test]
fn a_draft_outlasts_many_replacements_and_reloads() {
    let mut writer = Writer::default();
    writer.replace(draft("template"));
    writer.edit(draft("min"));
    writer.edit(draft("mine"));
    for text in ["template", "imported", "template", "recorded"] {
        writer.replace(draft(text));
        writer = Writer::default();
    }
    assert_eq!(former_texts(), ["template", "imported", "mine"]);
    writer.replace(draft("mine"));
    assert_eq!(current(), Some(draft("mine")));
    assert_eq!(former_texts(), ["recorded", "template", "imported"]);
    writer.edit(draft(""));
    writer.replace(draft("imported"));
    assert_eq!(former_texts(), ["recorded", "template"]);
}

#[test]
fn the_two_drafts_of_release_1_3_are_kept() {
    BROWSER.with_borrow_mut(|browser| {
        browser.small.insert("enxame.draft".into(), "aula.md\nlast".into());
        browser.small.insert("enxame.former-draft".into(), "aula.md\nbefore".into());
    });
    assert_eq!(current(), Some(draft("last")));
    Writer::default().replace(draft("template"));
    assert_eq!(former_texts(), ["last", "before"]);
}

#[test]
fn typing_in_one_tab_keeps_the_draft_of_another() {
    let (mut first, mut second) = (Writer::default(), Writer::default());
    first.replace(draft("first"));
    second.replace(draft("second"));
    assert!(first.edit(draft("first!")).has_replaced);
    assert!(!first.edit(draft("first!!")).has_replaced);
    assert_eq!(former_texts(), ["second", "first"]);
}

#[test]
fn a_replaced_draft_without_room_is_handed_back() {
    let mut writer = Writer::default();
    writer.replace(draft("mine"));
    BROWSER.with_borrow_mut(|browser| browser.room = Some(browser.used()));
    assert!(!writer.edit(draft("mine, longer")).is_kept);
    assert_eq!(writer.replace(draft("new")).unkept, [draft("mine, longer")]);
    assert_eq!(writer.edit(draft("new!")).unkept, []);
}
