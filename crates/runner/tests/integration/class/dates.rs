//! The date of a step that ends more than once, as it does after undo or a new start.

use lesson::Lesson;
use lesson::format::edition::for_students;
use lesson::playthrough::replay::replay;
use lesson::work::{Date, Head, Owned, TimedInput, UserInput, Work, WorkMetadata};

const EXAM: &str = "---\nid: p\ntitle: P\ncluster: 1 machine\nexam: yes\n---\n## Um\n\n\
    ```ask\nid cor\nQual é a cor?\n- azul: Azul.\n- verde: Verde.\n```\n\n\
    ```check\nstep um\nanswer cor == azul\n```\n";

fn answer(value: &str) -> UserInput {
    UserInput::Answer { id: "cor".into(), value: value.into() }
}

/// Ends the step with each input in turn, and gives the place of the one that has dated it.
fn dated_by(mut record: WorkMetadata, inputs: &[UserInput]) -> Option<i64> {
    let lesson = Lesson::parse("p.md", &for_students(EXAM)).unwrap();
    for (ms, input) in (0..).zip(inputs) {
        let act =
            TimedInput { at: 1_000_000, input: input.clone(), bindings: None, continues: false };
        let work = Work::new("p.md", Head::default(), vec![act], 2_000_000, 0);
        let player = replay(&work, &lesson, &mut |_, _| {}).unwrap().player;
        assert!(player.finished());
        record.note_ended(0..1, &player, Date { ms, zone: 0 });
        record = Work::from_text(&work.with_record(record).to_text()).unwrap().record;
    }
    record.step("um").ended.map(|date| date.ms)
}

#[test]
fn the_first_completion_keeps_its_date() {
    assert_eq!(
        dated_by(WorkMetadata::default(), &[answer("azul"), UserInput::Skip, answer("azul")]),
        Some(0)
    );
    let earlier_builds = r#"{"steps": [{"id": "um", "ended": {"ms": -7, "zone": 0}}]}"#;
    assert_eq!(
        dated_by(serde_json::from_str(earlier_builds).unwrap(), &[answer("azul")]),
        Some(-7)
    );
}

#[test]
fn neither_a_skip_nor_another_answer_reserves_a_date() {
    for first in [UserInput::Skip, UserInput::Own(Owned::Steps(1)), answer("verde")] {
        assert_eq!(dated_by(WorkMetadata::default(), &[first, answer("azul")]), Some(1));
    }
}
