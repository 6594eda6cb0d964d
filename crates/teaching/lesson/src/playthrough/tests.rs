//! The rules of a playthrough and of its history. `web/simulator` plays them at random.

use super::*;
use api::SECOND_US;
use terminal::WorkbenchInput;

/// Nothing but time passes the first step, in a lab that has no events of its own.
const LESSON: &str = "---\nid: x\ntitle: X\ncluster: 1 machine\n---\n\n## A\n\n\
    ```check\nstep a\nstable 2500ms file[path == /root/a] exists\n```\n\n\
    ```hint\nUse touch.\n```\n\n```solution\nroot@node1 $ touch a\n```\n\n## B\n\n\
    ```check\nstep b\nfile[path == /root/b] exists\n```\n\n\
    ```solution\nroot@node1 $ touch b\n```\n";

pub(super) fn start() -> Playthrough {
    Playthrough::new(&Lesson::parse("x.md", LESSON).unwrap(), 1)
}

pub(super) fn line(text: &str) -> UserInput {
    UserInput::Workbench(WorkbenchInput::Line { machine: "node1".into(), line: text.into() })
}

fn after(lines: &[&str]) -> History {
    let mut history = History::new(start());
    for text in lines {
        history.act(line(text));
        history.wait(5 * SECOND_US);
    }
    history
}

fn files(history: &History) -> String {
    let mut copy = history.playthrough().clone();
    copy.play(&mut Script::command("node1", "echo $(ls)")).lines.remove(0).screen
}

#[test]
fn the_slices_of_time_change_neither_a_verdict_nor_the_effort() {
    let mut begun = start();
    begun.act(line("touch a"));
    let mut whole = begun.clone();
    assert_eq!(whole.wait(6 * SECOND_US).passed, 0..1);
    for slices in [2, 5, 16, 375] {
        let mut sliced = begun.clone();
        for _ in 0..slices {
            sliced.wait(6 * SECOND_US / slices);
        }
        assert_eq!((sliced.passed_at(), sliced.effort()), (whole.passed_at(), whole.effort()));
        assert!(
            sliced.player() == whole.player() && sliced.workbench() == whole.workbench(),
            "{slices}"
        );
    }
}

#[test]
fn undo_takes_a_step_back_and_leaves_the_record() {
    let mut history = after(&["touch x"]);
    history.act(UserInput::Hint);
    history.act(line("touch a"));
    history.wait(5 * SECOND_US);
    let end = history.playthrough().clone();
    assert!(history.undo() && history.undo() && !history.undo());
    let undone = history.playthrough();
    assert_eq!((undone.player().current(), undone.record().step("a").hints), (0, 1));
    assert_eq!(files(&history), "");
    assert!(history.redo() && history.redo() && !history.redo());
    assert!(history.playthrough().workbench() == end.workbench());
    assert_eq!(history.playthrough().player().current(), 1);
}

#[test]
fn what_was_taken_back_stays_as_a_branch() {
    let mut history = after(&["touch a", "touch x", "touch y"]);
    history.back_to_step();
    assert_eq!((files(&history), history.playthrough().player().current()), ("a".into(), 1));
    history.play(&mut Script::command("node1", "touch z"));
    assert!(!history.can_redo() && !history.choose(1));
    for expected in ["a x y", "a z"] {
        assert!(history.choose(0));
        assert_eq!(files(&history), expected);
    }
}

#[test]
fn the_past_plays_on_to_the_present_without_its_lab_words() {
    let mut history = after(&["touch x", "hint", "touch y"]);
    let end = history.playthrough().clone();
    history.travel(end.now().before_us(12 * SECOND_US));
    assert_eq!((files(&history), history.undoable()), ("x".into(), None));
    let happened = history.wait(60 * SECOND_US);
    assert_eq!((happened.lines.len(), happened.words), (2, vec![]));
    assert!(history.present().is_none() && history.playthrough().workbench() == end.workbench());
}

#[test]
fn the_typed_words_for_undo_and_redo_are_no_commands() {
    let mut history = after(&["touch x", "touch y"]);
    let moves = [("undo", "x"), ("undo", ""), ("redo", "x"), ("redo", "x y"), ("undo", "x")];
    for (word, expected) in moves {
        let is_undo = history.play(&mut Script::command("node1", word)).words == [LabWord::Undo];
        assert!(if is_undo { history.undo() } else { history.redo() });
        assert_eq!((files(&history), history.left_branches().len()), (expected.into(), 0));
    }
    history.play(&mut Script::command("node1", "touch z"));
    history.play(&mut Script::command("node1", "redo"));
    assert!(!history.redo() && history.left_branches().len() == 1);
}

/// A request passes the first step, and a command the second.
const SITE: &str = "---\nid: x\ntitle: X\ncluster: 1 manager\n---\n\n\
    ```setup\nroot@node1 $ docker pull nginx\n```\n\n## A\n\n\
    ```check\nstep a\nhttp GET node1:80 == 200\n```\n\n\
    ```solution\nroot@node1 $ ls\n```\n\n## B\n\n\
    ```check\nstep b\nran \"echo b\"\n```\n\n```solution\nroot@node1 $ echo b\n```\n";

#[test]
fn a_resting_request_passes_soon_and_swallows_no_command_of_the_next_step() {
    let mut lab = Playthrough::new(&Lesson::parse("x.md", SITE).unwrap(), 1);
    // This service fails for ever, so the lab stays busy.
    lab.play(&mut Script::command("node1", "docker service create -d --name cai alpine false"));
    lab.play(&mut Script::command("node1", "docker service create -d -p 80:80 nginx"));
    let request = lab.player().lesson().steps[0].check.lines[0].conditions[0].clone();
    while lab.player().scene(lab.workbench(), 0).judge(&request) != Some(true) {
        assert!(lab.player().current() == 0 && lab.now() < Timestamp(60 * SECOND_US));
        lab.wait(SECOND_US / 10);
    }
    assert_eq!(lab.player().current(), 0, "the line does not rest");
    assert_eq!(lab.clone().wait(3 * SECOND_US).passed, 0..1);
    assert_eq!(lab.play(&mut Script::command("node1", "echo b")).passed, 0..2);
}

#[test]
fn a_request_is_cheap_in_an_idle_lab_and_still_sees_a_late_repair() {
    let mut lab = Playthrough::new(&Lesson::parse("x.md", SITE).unwrap(), 1);
    lab.play(&mut Script::command("node1", "docker service create -d --name cai alpine false"));
    lab.wait(300 * SECOND_US);
    let watched = lab.effort();
    lab.wait(300 * SECOND_US);
    assert!(lab.effort() - watched < watched * 2 / 3, "{} after {watched}", lab.effort());
    lab.play(&mut Script::command("node1", "docker service create -d -p 80:80 nginx"));
    lab.wait(8 * SECOND_US);
    assert_eq!(lab.player().current(), 1);
}
