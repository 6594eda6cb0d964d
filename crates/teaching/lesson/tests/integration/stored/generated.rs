//! Generated works come back as they were written, and spoiled ones are refused with the reason.

use super::samples::samples;
use api::Release;
use lesson::Work;
use lesson::format::link::WorkError;
use lesson::work::stored::{FORMAT, StoredHead};
use lesson::work::{
    Bindings, Date, Head, Student, TimedInput, WorkMetadata, all_from_text, all_to_text,
};
use test_support::dice::Dice;

const TEXTS: [&str; 5] = ["a", "pão \"de\" queijo", "\\u0000 </script>", "🐝", "<keys>"];

fn text(dice: &mut Dice) -> String {
    dice.pick(&TEXTS).to_owned()
}

fn sometimes<T>(dice: &mut Dice, make: impl FnOnce(&mut Dice) -> T) -> Option<T> {
    dice.chance(500).then(|| make(dice))
}

fn head(dice: &mut Dice) -> Head {
    let earlier = r#"{"enxame":1,"lesson":"","head":{"seed":1},"acts":[{"t":0,"d":"k"}]}"#;
    let head = Head {
        seed: dice.below(u64::MAX),
        text: sometimes(dice, text),
        edition: sometimes(dice, |dice| dice.below(1 << 53)),
        free: sometimes(dice, |_| (1, 3)),
        are_servers: dice.chance(500),
        docker: dice.pick(&Release::ALL),
        ..Work::from_text(earlier).unwrap().head
    };
    if dice.chance(500) { head.in_this_build() } else { head }
}

fn work(dice: &mut Dice) -> Work {
    let all = Vec::from_iter(samples().into_iter().map(|sample| sample.input));
    let bindings = |dice: &mut Dice| {
        let meant = sometimes(dice, |dice| (text(dice), text(dice))).into_iter().collect();
        Bindings { quiet: dice.chance(500), meant }
    };
    let (mut inputs, mut at) = (Vec::new(), 0);
    for _ in 0..=dice.below(40) {
        at += dice.below(3_000_000);
        let (input, bindings) = (dice.pick(&all), sometimes(dice, bindings));
        inputs.push(TimedInput { at, input, bindings, continues: dice.chance(300) });
    }
    let work = Work::new(&text(dice), head(dice), inputs, at + 1, dice.below(1 << 53));
    if dice.chance(300) {
        return work;
    }
    let student = Student::new(&text(dice), &text(dice));
    let begun = Date { ms: 1_798_336_800_000, zone: -180 };
    work.with_record(WorkMetadata::of_exam(student.clone(), begun)).signed(student, 3)
}

#[test]
fn generated_works_come_back_from_a_file_and_from_browser_storage() {
    for seed in test_support::sweep::sample(100, 0..2000) {
        let mut dice = Dice::new(seed);
        let works = vec![work(&mut dice), work(&mut dice)];
        assert_eq!(all_from_text(&all_to_text(works.clone())).as_ref(), Ok(&works), "{seed}");
        let work = &works[0];
        let read = Work::from_text(&work.to_text()).unwrap();
        assert_eq!((&read, read.fingerprint()), (work, work.fingerprint()), "{seed}");

        let head = StoredHead::from_text(&StoredHead::from(work.head.clone()).to_text()).unwrap();
        let lists = work.inputs.chunks(7).map(|inputs| serde_json::to_string(inputs).unwrap());
        let stored = head.with_inputs(&Vec::from_iter(lists));
        assert_eq!(stored, Ok((work.head.clone(), work.inputs.clone())), "{seed}");
    }
}

#[test]
fn truncated_damaged_and_future_works_are_refused() {
    for seed in test_support::sweep::sample(100, 0..2000) {
        let mut dice = Dice::new(seed);
        let text = all_to_text(vec![work(&mut dice)]);
        let cut = text.floor_char_boundary(dice.index(text.len()));
        let truncated = all_from_text(&text[..cut]);
        assert!(matches!(truncated, Err(WorkError::CutShort(_))), "{seed}: {truncated:?}");

        let unknown = text.replace(r#""acts":["#, r#""acts":[{"t":0,"d":{"i":"Teleport"}},"#);
        assert!(matches!(all_from_text(&unknown), Err(WorkError::Damaged(_))), "{seed}");

        let [present, next] = [FORMAT, FORMAT + 1].map(|format| format!(r#""enxame":{format}"#));
        let in_one_work = text.replace(&format!("[{{{present}"), &format!("[{{{next}"));
        for future in [unknown.replace(&present, &next), in_one_work] {
            assert_eq!(all_from_text(&future), Err(WorkError::Newer(FORMAT + 1)), "{seed}");
        }
    }
}
