//! One lesson is one column and one person is one row, and two are two.

use super::moodle::on_disk;
use super::{LESSON, Sitting, answered, asked, class_of, count, enxame, file, graded};
use super::{graded_after, remarks, sheet_rows, titles};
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
    let [first, second] = [LESSON, other].map(|text| ("aula.md", text));
    for own in [&[][..], &[first], &[second], &[second, first]] {
        let class = || class_of(own, &[ana.clone(), bia.clone()]);
        // No answer can change a finished work in the teacher's only text.
        let certain = if own == [first] { vec![",Ana,10.0"] } else { vec![] };
        assert_eq!(sheet_rows(&count(&mut class())), certain);
        let report = answered(class(), &["mine", "separate"]);
        assert_eq!(titles(&report), ["Aula", "Redes"]);
        assert_eq!(sheet_rows(&report), [",Ana,10.0", ",Bia,5.0"]);
        assert_eq!(remarks(&report), ["", ""]);
    }
}

#[test]
fn one_name_with_two_ids_and_two_names_with_one_id_are_asked_about() {
    let signed = |number, name, key| {
        let work = Sitting { steps: number as usize, ..Sitting::new(number) }.by(name, key);
        file(&format!("{number}.json"), &work)
    };
    for (name, key) in [("Ana Lima", "1002"), ("Ana Lima", "a@escola.example"), ("Ana", "1001")] {
        let files = [signed(1, "Ana Lima", "1001"), signed(2, name, key)];
        let open = graded(&files);
        assert!(asked(&open) == 1 && open.rows.iter().all(|row| row.is_withheld), "{name} {key}");
        let [one, two] =
            ["mesmo aluno", "separate"].map(|it| sheet_rows(&graded_after(&[it], &files)));
        assert!(matches!(&one[..], [only] if only.ends_with(",Ana Lima,10.0")), "{one:?}");
        assert_eq!(two.len(), 2, "{two:?}");
    }
    let similar = graded(&[signed(1, "Ana Lima", ""), signed(2, "Ana C. Lima", "")]);
    assert_eq!(sheet_rows(&similar), [",Ana C. Lima,10.0", ",Ana Lima,5.0"]);
}

/// A work that was done behind a link to the teacher's lab, with her seed and her date.
fn behind_teachers_link(number: u32, name: &str) -> Work {
    let mut work = Sitting::new(number).by(name, "");
    work.head.seed = 7;
    work.inputs[1].at += u64::from(number) * 100_000;
    work.record.begun = Sitting::new(7).by("", "").record.begun;
    work
}

#[test]
fn a_shared_seed_accuses_and_joins_nobody_unless_the_commands_are_shared_too() {
    let [ana, lima] = [behind_teachers_link(1, "Ana"), behind_teachers_link(2, "Ana Lima")];
    let honest = graded(&[file("a.json", &ana), file("b.json", &lima)]);
    assert_eq!((remarks(&honest), honest.students.len()), (vec![String::new(); 2], 2));
    let copied = graded(&[file("a.json", &ana), file("b.json", &ana.signed("Bia", 2))]);
    assert_eq!((asked(&copied), &copied.rows[1].like[..]), (1, &["a.json".to_owned()][..]));
}

#[test]
fn a_lesson_that_a_student_skipped_gets_a_sheet_without_that_student() {
    let text = &with_same_id().replace("id: aula", "id: redes");
    let files = vec![
        file("a.json", &Sitting::new(1).by("Ana", "1")),
        file("b.json", &Sitting::new(2).by("Bia", "2")),
        file("c.json", &Sitting { text, ..Sitting::new(3) }.by("Bia", "2")),
    ];
    let own = ("lessons/redes.md".into(), text.clone().into());
    let folder = &on_disk("blanks", [files, vec![own]].concat());
    let grade = |options: &str| enxame(folder, &format!("grade --moodle --max 2,5 {options}"));
    grade(". -o notas.csv");
    let read = |file| std::fs::read_to_string(folder.join(file)).unwrap();
    assert!(read("notas-matricula.csv").ends_with("Aula (0-2.5)\r\n1,Ana,2.5\r\n2,Bia,2.5\r\n"));
    let second = "\u{feff}ID number,Nome,Redes (0-2.5)\r\n2,Bia,2.5\r\n";
    assert_eq!(read("notas-redes-matricula.csv"), second);
    for name in ["redes", "Redes"] {
        let (status, sheet, told) = grade(&format!(". --only {name}"));
        assert_eq!((status, &*sheet), (Some(0), second), "{told}");
    }
    let (_, sheet, told) = grade(". --only nada");
    assert!(sheet.is_empty() && told.contains("Aula; Redes"), "{told}");
    assert_eq!(enxame(folder, "grade --moodle .").0, Some(2), "the maximum has no default");
}
