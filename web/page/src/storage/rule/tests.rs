//! The rule on small sets of attempts.

use super::Standing::{Brought, Left, Spare, UnderWay};
use super::*;
use lesson::work::Owned;
use lesson::work::{TimedInput, UserInput};
use terminal::WorkbenchInput;

const TEXT: &str = "---\nid: a\ntitle: A\n---\n## Um\n## Dois\n## Três\n";

/// Each letter is a command, and a capital one passes a step.
fn work(commands: &str) -> Work {
    let typed = |(at, letter): (u64, char)| {
        let line = WorkbenchInput::Line { machine: "node1".into(), line: letter.into() };
        TimedInput { at, input: UserInput::Workbench(line), bindings: None, continues: false }
    };
    let head = Head { text: Some(TEXT.into()), ..Head::default() };
    let mut work = Work::new("a.md", head, (0..).zip(commands.chars()).map(typed).collect(), 9, 0);
    work.passed = commands.chars().filter(char::is_ascii_uppercase).count().try_into().ok();
    work
}

/// Whether each of these stays. The last one is the latest.
fn staying(works: Vec<(Work, Standing)>) -> Vec<bool> {
    let mut all = Vec::new();
    for (taken_up_ms, (work, standing)) in (0..).zip(works) {
        all.push(Attempt::new(&Slot::default(), work, Note { taken_up_ms, ..Note::of(standing) }));
    }
    (0..all.len()).map(|place| stays(&all, place)).collect()
}

#[test]
fn the_best_the_latest_and_what_she_has_not_left_stay() {
    for (attempts, expected) in [
        (vec![("A", UnderWay), ("AB", Brought)], vec!["AB"]),
        (vec![("AB", Brought), ("AB", UnderWay)], vec!["AB"]),
        (vec![("ABC", Left), ("AB", UnderWay)], vec!["ABC", "AB"]),
        (vec![("ABC", Left), ("xA", Left), ("", UnderWay)], vec!["ABC", ""]),
        (vec![("xA", Brought), ("yA", UnderWay), ("ABC", Left)], vec!["xA", "yA", "ABC"]),
        (vec![("xABC", Brought), ("ABC", UnderWay)], vec!["ABC"]),
        (vec![("ABx", Left), ("AB", Left), ("y", UnderWay)], vec!["ABx", "y"]),
        (vec![("ABCx", Spare), ("ABC", UnderWay)], vec!["ABCx", "ABC"]),
        (vec![("x", Left), ("", UnderWay)], vec![""]),
    ] {
        let works = attempts.iter().map(|(commands, standing)| (work(commands), *standing));
        let verdicts = attempts.iter().zip(staying(works.collect()));
        let left = verdicts.filter_map(|((commands, _), stays)| stays.then_some(*commands));
        assert_eq!(Vec::from_iter(left), expected, "{attempts:?}");
    }
}

#[test]
fn finished_work_gives_way_to_no_other_lesson_no_other_text_and_no_unproved_step() {
    let [mut other_lesson, mut reworded, mut given_back] = ["xABC"; 3].map(work);
    other_lesson.head.text = Some(TEXT.replace("title: A", "title: B"));
    reworded.head.text = Some([TEXT, "Fim.\n"].concat());
    given_back.inputs[3].input = UserInput::Own(Owned::Steps(3));
    for latest in [other_lesson, reworded, given_back] {
        assert_eq!(staying(vec![(work("ABC"), Left), (latest, UnderWay)]), [true, true]);
    }
}

#[test]
fn a_link_holds_the_same_attempt_although_it_joins_keys() {
    let mut typed = work("");
    for (at, text) in (0..).zip(["l", "s", "\n", "p"]) {
        let input = UserInput::Workbench(WorkbenchInput::Text {
            machine: "node1".into(),
            text: text.into(),
        });
        typed.inputs.push(TimedInput { at, input, bindings: None, continues: true });
    }
    let linked = Work::from_link(&typed.to_link()).unwrap();
    assert!(linked.inputs.len() < typed.inputs.len());
    assert_eq!(staying(vec![(typed, UnderWay), (linked, Brought)]), [false, true]);
}
