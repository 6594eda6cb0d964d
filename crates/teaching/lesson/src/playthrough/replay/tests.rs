//! A work whose first step no longer passes. Here that follows from a command that the lab refuses,
//! as it would after a correction of the model.

use super::*;
use crate::work::{Bindings, Head, Owned, UserInput, seen, settled};
use terminal::WorkbenchInput;

const LESSON: &str = "---\nid: x\ntitle: X\ncluster: 1 machine\nseed: 1\n---\n\
    ## A\nA.\n```check\nstep a\nvolume va exists\n```\n\
    ```solution\nroot@node1 $ docker volume create va\n```\n\
    ## B\nB.\n```check\nstep b\nvolume vb exists\n```\n\
    ```solution\nroot@node1 $ docker volume create vb\n```\n\
    ## C\nC.\n```check\nstep c\nvolume vc exists\n```\n\
    ```solution\nroot@node1 $ docker volume create vc\n```\n";
const REFUSED: &str = "docker volume create --once-accepted va";

fn line(line: &str) -> UserInput {
    UserInput::Workbench(WorkbenchInput::Line { machine: "node1".into(), line: line.into() })
}

fn file(path: &str) -> MachineFile {
    MachineFile { machine: "node1".into(), path: path.into() }
}

fn saved(path: &str, text: &str) -> UserInput {
    UserInput::Own(Owned::Text { file: file(path), text: text.into() })
}

fn work(inputs: Vec<UserInput>, passed: u32) -> Work {
    let instants = (1_000_000..).step_by(1_000_000);
    let inputs = instants.zip(inputs).map(|(at, input)| TimedInput {
        at,
        input,
        bindings: None,
        continues: false,
    });
    let head = Head { text: Some(LESSON.into()), ..Head::default() };
    Work::new("x.md", head, inputs.collect(), 30_000_000, 0).signed("", passed)
}

fn play(work: &Work) -> Played {
    replay(work, &lesson_of(work, &|_| None).unwrap(), &mut |_, _| {}).unwrap()
}

fn owed(work: &Work) -> Vec<Owned> {
    let played = play(work);
    work.owed(&played.workbench, &played.player)
}

#[test]
fn the_learner_goes_on_at_their_step_with_their_files_and_that_replays() {
    let mut inputs = vec![
        line(REFUSED),
        saved("/root/a.yml", "first"),
        saved("/root/a.yml", "last"),
        saved("/root/b.yml", "mine"),
        line("rm a.yml; echo other > b.yml; docker volume create vb"),
    ];
    inputs.extend(owed(&work(inputs.clone(), 2)).into_iter().map(UserInput::Own));
    let Played { workbench, player, inputs: played, .. } = play(&work(inputs.clone(), 2));
    assert_eq!((player.current(), settled(&played)), (2, played.len()));
    for (path, text) in [("a.yml", "last"), ("b.yml", "mine"), ("b.yml~", "other\n")] {
        assert_eq!(workbench.file_text(&file(&format!("/root/{path}"))).unwrap(), text);
    }

    inputs.push(line("docker volume create vc"));
    let finished = Work::from_link(&work(inputs, 3).to_link()).unwrap();
    assert_eq!(owed(&finished), []);
    let player = play(&finished).player;
    assert!(player.finished());
    assert_eq!([0, 1, 2].map(|step| player.was_carried(step)), [true, false, false]);
}

#[test]
fn a_replay_that_ends_alike_is_owed_nothing_and_a_removed_file_stays_removed() {
    let inputs = vec![saved("/root/a.yml", "mine"), line("rm a.yml; docker volume create va")];
    assert_eq!(owed(&work(inputs, 1)), []);
}

#[test]
fn no_count_carries_beyond_the_lesson_or_into_another_edition() {
    let mut work = work(vec![line(REFUSED)], u32::MAX);
    assert_eq!(owed(&work), [Owned::Steps(3)]);
    work.head.edition = Some(1);
    assert_eq!(owed(&work), []);
}

#[test]
fn the_record_tells_an_earlier_links_step_only_if_its_terminals_differ() {
    let mut work = work(vec![line(REFUSED)], 0);
    work.passed = None;
    let played = play(&work);
    work.record.note_ended(0..2, &played.player, Default::default());
    work.seen = seen(&played.workbench);
    assert_eq!(owed(&work), []);
    work.seen += 1;
    assert_eq!(owed(&work), [Owned::Steps(2)]);
}

#[test]
fn a_command_that_had_ended_and_now_goes_on_does_not_swallow_the_rest() {
    let typed = |(seconds, text): (u64, &str)| TimedInput {
        at: seconds * 1_000_000,
        bindings: text.ends_with('\n').then(|| Bindings { quiet: true, ..Bindings::default() }),
        input: UserInput::Workbench(WorkbenchInput::Text {
            machine: "node1".into(),
            text: text.into(),
        }),
        continues: false,
    };
    let inputs = [(5, "tail -f /etc/hostname\n"), (6, "echo de"), (7, "pois\n")].map(typed);
    let work = Work::new("", Head::default(), inputs.into(), 9_000_000, 0);
    let lesson = crate::Lesson::free(0, 1);
    let play = |work: &Work| replay(work, &lesson, &mut |_, _| {}).unwrap();
    let played = play(&work);
    assert_eq!(played.workbench.screen("node1"), "depois");
    let kept = Work::new("", Head::default(), played.inputs, played.workbench.now().0, 0);
    assert_eq!(play(&kept).inputs, kept.inputs);
}
