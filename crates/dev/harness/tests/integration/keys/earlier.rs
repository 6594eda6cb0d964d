//! Earlier work keeps the meaning of its keys, also when it is continued and saved again.

use super::MACHINE;
use super::editors::file;
use lesson::playthrough::replay::replay;
use lesson::work::{Head, UserInput};
use lesson::{History, Playthrough, Work};
use terminal::{Key, WorkbenchInput};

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

/// A work of format 6, with these fields in its header and these inputs.
fn earlier(build: &str, inputs: &str) -> Work {
    let head = format!(r#""seed":7,"free":[0,1],"plain_editors":false{build}"#);
    Work::from_text(&format!(r#"{{"enxame":6,"lesson":"","head":{{{head}}},"acts":[{inputs}]}}"#))
        .unwrap()
}

fn build(version: &str) -> String {
    format!(r#","build":{{"version":"{version}","commit":null}}"#)
}

/// A work with more keys, in which letters are texts, as the page sends them.
fn continued(work: &Work, keys: &str) -> Work {
    let (start, _) = Playthrough::before(work, &work.head.free_lab());
    let mut history = History::new(start);
    history.reopen(work).unwrap();
    for key in harness::transcript::keys(keys) {
        let machine = MACHINE.to_owned();
        let input = if let Key::Char(letter) = key {
            WorkbenchInput::Text { machine, text: letter.into() }
        } else {
            WorkbenchInput::Key { machine, key }
        };
        history.act(UserInput::Workbench(input));
        history.wait(10_000);
    }
    let mut work = history.playthrough().work("", work.head.clone());
    // The saved texts would hide what the keys do.
    work.inputs.retain(|act| !matches!(act.input, UserInput::Own(_)));
    work
}

/// Types each case into a work that was saved again, and opens it from its file and its link.
fn assert_keys(empty: &Work, are_former: bool) {
    let begun = continued(empty, "printf 'abc def\\nb\\n' > a<Enter>");
    for (keys, former, present) in CASES {
        let work = continued(&Work::from_text(&begun.to_text()).unwrap(), keys);
        for opened in [Work::from_text(&work.to_text()), Work::from_link(&work.to_link())] {
            let played = replay(&opened.unwrap(), &work.head.free_lab(), &mut |_, _| {}).unwrap();
            assert_eq!(
                file(&played.workbench),
                if are_former { former } else { present },
                "{keys}"
            );
            assert_eq!(played.workbench.now(), api::Timestamp(work.now), "{keys}");
        }
    }
}

#[test]
fn work_from_before_1_2_keeps_its_keys_when_it_is_continued() {
    for build in [String::new(), build("1.0.0"), build("1.1.0")] {
        assert_keys(&earlier(&build, ""), true);
    }
}

#[test]
fn later_work_has_the_present_keys_even_without_a_build() {
    let marked = r#"{"t":0,"d":"h","s":{"m":{"<keys>":"1.2"}}}"#;
    let new = Work::new("", Head::free(7, (0, 1), api::Release::NEWEST), Vec::new(), 0, 0);
    for work in [earlier(&build("1.2.0"), ""), earlier("", marked), new] {
        assert_keys(&work, false);
    }
}
