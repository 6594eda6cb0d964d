//! One lesson is one column and one person is one row, and two are two.

use crate::moodle::on_disk;
use crate::{File, LESSON, Sitting, common, counted, file, graded, remarks, sheet_rows};
use lesson::work::Work;

/// Another lesson with the id, the step ids and the commands of [`LESSON`].
fn with_same_id() -> String {
    LESSON.replace("Aula", "Redes").replace("## Um", "## Olhe").replace("## Dois", "## Pergunte")
}

#[test]
fn two_lessons_with_one_id_have_a_column_each_whichever_texts_are_given() {
    let other = &with_same_id();
    let ana = file("a.json", &Sitting::new(1).by("Ana", ""));
    let bia = file("b.json", &Sitting { text: other, steps: 1, ..Sitting::new(2) }.by("Bia", ""));
    let [first, second]: [File; 2] = [LESSON, other].map(|text| ("aula.md".into(), text.into()));
    for texts in [vec![], vec![first.clone()], vec![second.clone()], vec![second, first]] {
        let report = counted(&[texts, vec![ana.clone(), bia.clone()]].concat());
        assert_eq!(report.moodle_lessons(), ["Aula", "Redes"]);
        assert_eq!(sheet_rows(&report), [",Ana,10.0,", ",Bia,,5.0"]);
        assert_eq!(remarks(&report), ["", ""]);
        assert!(report.rows[0].notes.concat().contains("id «aula»"));
    }
}

#[test]
fn the_folder_of_lessons_gives_no_text_to_another_lesson_of_that_name() {
    let text = &with_same_id();
    let folder = on_disk(
        "same-id",
        vec![file("a.json", &Sitting { text, ..Sitting::new(1) }.by("Ana", ""))],
    );
    let mut program = common::program();
    let ran = program.args(["grade", "--moodle", "--lessons", ".", "a.json"]).current_dir(folder);
    let sheet = String::from_utf8(ran.output().unwrap().stdout).unwrap();
    assert_eq!(sheet, "\u{feff}ID number,Nome,Redes\r\n,Ana,10.0\r\n");
}

#[test]
fn a_number_and_an_email_are_one_students_and_two_numbers_are_not() {
    let signed = |number, key| {
        let work = Sitting { steps: number as usize, ..Sitting::new(number) }.by("Ana Lima", key);
        file(&format!("{number}.json"), &work)
    };
    let one = graded(&[signed(1, "1001"), signed(2, "ana@escola.example")]);
    assert_eq!(sheet_rows(&one), ["ana@escola.example,Ana Lima,10.0"]);
    assert!(remarks(&one).iter().all(|said| said.contains("1001, ana@escola.example")));
    let two = graded(&[signed(1, "1001"), signed(2, "1002")]);
    assert_eq!(sheet_rows(&two), ["1001,Ana Lima,5.0", "1002,Ana Lima,10.0"]);
    assert_eq!(remarks(&two), ["", ""]);
}

/// A work that was done behind a link to the teacher's lab, with her seed and her date.
fn behind_teachers_link(number: u32, name: &str) -> Work {
    let mut work = Sitting::new(number).by(name, "");
    work.head.seed = 7;
    work.acts[1].at += u64::from(number) * 100_000;
    work.record.begun = Sitting::new(7).by("", "").record.begun;
    work
}

#[test]
fn a_shared_seed_accuses_and_joins_nobody_unless_the_commands_are_shared_too() {
    let [ana, lima] = [behind_teachers_link(1, "Ana"), behind_teachers_link(2, "Ana Lima")];
    let honest = graded(&[file("a.json", &ana), file("b.json", &lima)]);
    assert_eq!((remarks(&honest), honest.totals.len()), (vec![String::new(); 2], 2));
    let copied = graded(&[file("a.json", &ana), file("b.json", &ana.signed("Bia", 2))]);
    assert!(remarks(&copied)[1].contains("a.json"));
}

#[test]
fn a_sheet_warns_of_its_blanks_and_that_of_one_lesson_has_none() {
    let text = &with_same_id().replace("id: aula", "id: redes");
    let files = vec![
        file("a.json", &Sitting::new(1).by("Ana", "1")),
        file("b.json", &Sitting::new(2).by("Bia", "2")),
        file("c.json", &Sitting { text, ..Sitting::new(3) }.by("Bia", "2")),
    ];
    let folder = on_disk("blanks", files);
    let grade = |options: &[&str]| {
        let mut program = common::program();
        let ran = program.args(["grade", "--moodle", "."]).args(options).current_dir(&folder);
        let ran = ran.output().unwrap();
        [ran.stdout, ran.stderr].map(|bytes| String::from_utf8(bytes).unwrap())
    };
    let [_, told] = grade(&[]);
    assert!(told.contains("em branco de: Ana."), "{told}");
    for name in ["redes", "Redes"] {
        let [sheet, told] = grade(&["--only", name]);
        assert_eq!(sheet, "\u{feff}ID number,Nome,Redes\r\n2,Bia,10.0\r\n");
        assert!(!told.contains("em branco"), "{told}");
    }
    let [sheet, told] = grade(&["--only", "nada"]);
    assert!(sheet.is_empty() && told.contains("Aula; Redes"), "{told}");
}
