//! Going back plays the student's later inputs again, without the guilty one.

use super::rules::{after, asked, begin, enter, text};
use api::SECOND_US;
use lesson::playthrough::Way;
use lesson::playthrough::replay::replay;
use lesson::work::{Head, UserInput, seen};
use lesson::{History, Script, Work};
use terminal::{Key, WorkbenchInput};

fn press(history: &mut History, text: &str, keys: &[Key]) {
    for letter in text.chars() {
        history.act(UserInput::Workbench(WorkbenchInput::Text {
            machine: "node1".into(),
            text: letter.into(),
        }));
    }
    for key in keys {
        history
            .act(UserInput::Workbench(WorkbenchInput::Key { machine: "node1".into(), key: *key }));
        history.wait(SECOND_US);
    }
}

/// Goes back without losing a step, to a branch whose file and link lead to the same lab.
fn go_back(history: &mut History) {
    assert_eq!(asked(history), Some(Way::Return));
    assert!(history.recovery().unwrap().lost.is_empty() && history.go_back());
    assert_eq!(asked(history), None);
    let lab = history.playthrough();
    let work = lab.work("x.md", Head { seed: 1, ..Head::default() }.in_this_build());
    let lesson = lab.player().lesson();
    assert_eq!(replay(&work, lesson, &mut |_, _| {}).unwrap().inputs, work.inputs);
    for kept in [Work::from_text(&work.to_text()), Work::from_link(&work.to_link())] {
        let played = replay(&kept.unwrap(), lesson, &mut |_, _| {}).unwrap();
        assert_eq!((seen(&played.workbench), &played.passed_at[..]), (work.seen, lab.passed_at()));
    }
}

fn output(history: &mut History, line: &str) -> String {
    history.play(&mut Script::command("node1", line)).lines.remove(0).screen
}

#[test]
fn later_work_stays_and_redo_brings_the_damage_back() {
    let mut history = after(&["rm base", "echo meu > texto", "touch a.nota"]);
    history.act(UserInput::Hint);
    let left = history.playthrough().clone();
    go_back(&mut history);
    assert!(history.left_files().is_empty() && history.playthrough().record() == left.record());
    assert_eq!(history.playthrough().player().current(), 1);
    assert!(history.redo() && history.playthrough().workbench() == left.workbench());
}

#[test]
fn a_recalled_line_stays_the_line_that_it_was() {
    let mut history = after(&["echo um >> texto", "echo dois >> texto"]);
    press(&mut history, "rm base", &[Key::Enter, Key::Up, Key::Up, Key::Enter]);
    press(&mut history, "touch a.nota", &[Key::Enter]);
    go_back(&mut history);
    assert_eq!(output(&mut history, "cat base texto"), "um\ndois\ndois");
}

#[test]
fn a_guilty_editor_goes_with_its_keys_and_another_one_stays() {
    let mut history = begin(&text("").replace("cat base", "test ! -s base && cat"));
    for file in ["base", "a.nota"] {
        press(&mut history, &format!("nano {file}"), &[Key::Enter]);
        press(&mut history, "touch x", &[Key::Ctrl('o'), Key::Enter, Key::Ctrl('x')]);
    }
    go_back(&mut history);
    assert_eq!(output(&mut history, "cat *"), "touch x");
}

#[test]
fn further_damage_costs_no_step() {
    for lines in [["rm base", "touch a.nota", "mkdir b"], ["rm base", "mkdir b", "touch a.nota"]] {
        go_back(&mut after(&lines));
    }
}

#[test]
fn a_typed_id_is_that_of_the_new_branch() {
    let mut history = after(&["rm base; docker create alpine", "docker create --name meu alpine"]);
    let id = output(&mut history, "docker ps -aqf name=meu");
    enter(&mut history, &[&format!("docker rm {id} && touch a.nota")]);
    go_back(&mut history);
    assert_eq!(output(&mut history, "docker ps -aq"), "");
}
