//! What the player tells only to this crate. `tests/integration/coach` has what students see.

use super::Player;
use super::script::ready_workbench;
use crate::format::lesson::Lesson;
use support::Rc;
use terminal::{Workbench, WorkbenchInput};

const LESSON: &str = "---\nid: x\ntitle: X\ncluster: 1 machine\n---\n\n## A\n\n\
    ```ask\nid q\nQual?\n```\n\n```check\nstep a\nfile[path == /root/a] exists -> Falta a.\n\
    file[path == /root/b] exists -> Falta b.\nanswer q ~ \"*\"\n```\n\n\
    ```feedback\nwhen file[path == /root/c] exists -> Sobra c.\n```\n\n\
    ```solution\nroot@node1 $ touch a b\n```\n";

fn begin() -> (Workbench, Player) {
    let lesson = Lesson::parse("x.md", LESSON).unwrap();
    let workbench = ready_workbench(&lesson, 1);
    let mut player = Player::new(Rc::new(lesson));
    player.observe(&workbench, &[]);
    (workbench, player)
}

fn type_line(workbench: &mut Workbench, player: &mut Player, line: &str) {
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: line.into() });
    workbench.advance(api::SECOND_US);
    let finished = workbench.take_finished();
    player.observe(workbench, &finished);
}

#[test]
fn attempts_are_in_vain_until_a_line_is_met_for_the_first_time() {
    for has_advice in [true, false] {
        let (mut workbench, mut player) = begin();
        if !has_advice {
            player.stop_advising();
        }
        for (line, vain) in [
            ("ls", 0),
            ("touch x", 1),
            ("for i in 1 2; do touch $i; false; done", 2),
            ("touch a; touch y", 0),
            ("rm a", 1),
            ("touch a", 2),
        ] {
            type_line(&mut workbench, &mut player, line);
            assert_eq!(player.vain_attempts(), vain, "{line}");
        }
        player.answer("q", "um", &workbench);
        player.answer("q", "dois", &workbench);
        assert_eq!(player.vain_attempts(), 0);
    }
}

#[test]
fn only_a_message_about_the_step_explains_a_line() {
    let (mut workbench, mut player) = begin();
    for (line, explained) in [
        ("false", Some(0)),
        ("touch a", None),
        ("touch c", None),
        ("docker nodes ls", None),
        ("echo 'open", None),
    ] {
        type_line(&mut workbench, &mut player, line);
        assert_eq!(player.explained_line(), explained, "{line}");
    }
}
