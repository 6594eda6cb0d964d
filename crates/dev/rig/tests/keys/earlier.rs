//! Earlier work keeps the meaning of its keys, and only work that needs the new one has form 6.

use crate::MACHINE;
use crate::editors::file;
use lesson::work::{Build, Deed, Head, all_to_text, replay};
use lesson::{History, Playthrough, Work};
use shell::{DeskInput, Key};

/// Keys, and what they make of the file `abc def|b|` in version 1.1 and today.
const CASES: [(&str, &str, &str); 10] = [
    ("vi a<Enter>cwxyz<Escape>ZZ", "bc def|b|", "xyz def|b|"),
    ("vi a<Enter>yyp:wq<Enter>", "abc def|b|", "abc def|abc def|b|"),
    ("vi a<Enter>$ixy<Escape>ZZ", "abc defxy|b|", "abc dexyf|b|"),
    ("vi a<Enter>Ax<Enter>y<Escape>jdd:wq<Enter>", "abc defx|y|", "abc defx|y|"),
    ("nano a<Enter><Ctrl-K><Ctrl-U><Ctrl-U><Ctrl-S>", "abc def|b|", "abc def|abc def|b|"),
    ("nano a<Enter><Ctrl-K>x<Home><Ctrl-U><Ctrl-S><Ctrl-X>", "abc def|xb|", "abc def|xb|"),
    ("sudo ech<Tab>o x > a<Enter>", "x|", "o x|"),
    ("sudo sed -i 1d /roo<Tab>a<Enter>", "b|", "b|"),
    ("echo x \\<Enter>y >> a<Enter><Up><Enter>", "abc def|b|x y|x y|", "abc def|b|x y|x y|"),
    // Earlier pages took the line breaks out of a recalled command, with keys.
    ("echo > a 'x<Enter>y'<Enter><Up><Left><Left><Backspace><Enter>", "xy|", "xy|"),
];

fn head(build: Option<Build>) -> Head {
    Head { build, ..Head::free(7, (0, 1), api::Release::NEWEST) }
}

/// A work with more keys, in which letters are texts, as the page sends them.
fn continued(work: &Work, keys: &str) -> Work {
    let (start, _) = Playthrough::before(work, &work.head.free_lab());
    let mut history = History::new(start);
    history.reopen(work).unwrap();
    for key in rig::transcript::keys(keys) {
        let machine = MACHINE.to_owned();
        let input = if let Key::Char(letter) = key {
            DeskInput::Text { machine, text: letter.into() }
        } else {
            DeskInput::Key { machine, key }
        };
        history.act(Deed::Input(input));
        history.wait(10_000);
    }
    let mut work = history.playthrough().work("", work.head.clone());
    // The saved texts would hide what the keys do.
    work.acts.retain(|act| !matches!(act.deed, Deed::Own(_)));
    work
}

fn typed(build: Option<Build>, keys: &str) -> Work {
    let empty = Work::new("", head(build), Vec::new(), 0, 0);
    let begun = continued(&empty, "printf 'abc def\\nb\\n' > a<Enter>");
    continued(&Work::from_text(&begun.to_text()).unwrap(), keys)
}

/// Opens a work from its file, its link, and the link's acts alone, as a browser stores them.
fn assert_opens(work: &Work, text: &str, form: u32, keys: &str) {
    let link = Work::from_link(&work.to_link()).unwrap();
    let stored = Work::new("", link.head.clone(), link.acts.clone(), link.now, 0);
    for opened in [Work::from_text(&work.to_text()).unwrap(), link, stored] {
        let played = replay(&opened, &work.head.free_lab(), &mut |_, _| {}).unwrap();
        assert_eq!(file(&played.desk), text, "{keys}");
        assert_eq!(played.desk.now(), api::Timestamp(work.now), "{keys}");
        for written in [opened.to_text(), all_to_text(vec![opened])] {
            assert!(written.starts_with(&format!("{{\"enxame\":{form},")), "{keys}: {written}");
        }
    }
}

#[test]
fn earlier_work_keeps_its_keys_and_its_form_when_it_is_continued() {
    for version in [None, Some("1.0.0"), Some("1.1.0")] {
        let build = version.map(|version| Build { version: version.into(), commit: None });
        for (keys, former, _) in CASES {
            assert_opens(&typed(build.clone(), keys), former, 4, keys);
        }
    }
}

#[test]
fn new_work_has_form_6_only_if_the_former_keys_would_misplay_it() {
    for (keys, former, present) in CASES {
        let mut work = typed(Some(Build::this()), keys);
        let form = if former == present { 4 } else { 6 };
        assert_opens(&work, present, form, keys);
        work.head.build = None;
        assert_opens(&work, present, form, keys);
    }
}
