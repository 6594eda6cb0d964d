//! A copy gives nobody a grade until the teacher has said whose the work is.

use super::moodle::on_disk;
use super::{File, LESSON, Sitting, answered, asked, class_of, count, file, graded, graded_after};
use super::{common, enxame, remarks, sheet_rows, sheets, submitted};
use grading::{Class, Decimal};
use lesson::work::{Student, Work, all_to_text};
use std::io::Write;
use std::process::Stdio;

fn other_lesson() -> String {
    LESSON.replace("id: aula", "id: redes").replace("title: Aula", "title: Redes")
}

fn all_of(student: &Student, works: &[Work]) -> Vec<u8> {
    all_to_text(works.iter().map(|work| work.clone().signed(student.clone(), 2)).collect()).into()
}

/// Eva has signed Fábio's first lesson. Both have done the second one, and Gil the first.
fn class(path: fn(&str) -> String) -> Class {
    let [eva, fabio] = [Student::new("Eva", "1"), Student::new("Fábio", "2")];
    let text = &other_lesson();
    let original = Sitting::new(2).by("Fábio", "2");
    let second =
        |number, by: &Student| Sitting { text, ..Sitting::new(number) }.by(&by.name, &by.key);
    let files: [File; 3] = [
        (path("Eva"), all_of(&eva, &[original.clone(), second(3, &eva)])),
        (path("Fábio"), all_of(&fabio, &[original, second(4, &fabio)])),
        file(&path("Gil"), &Sitting::new(5).by("Gil", "3")),
    ];
    class_of(&[("aula.md", LESSON), ("redes.md", text)], &files)
}

const PATHS: [fn(&str) -> String; 2] =
    [|name| format!("{name}.json"), |name| format!("{name}_1_assignsubmission_file/a.json")];

#[test]
fn only_the_copied_lesson_is_withheld_and_moodle_gets_no_blank() {
    for path in PATHS {
        let report = count(&mut class(path));
        assert_eq!(
            (asked(&report), report.withheld(), remarks(&report).concat()),
            (1, 2, String::new())
        );
        assert!(report.questions[0].facts[0].contains("primeiro foi Fábio"));
        assert_eq!(sheet_rows(&report), ["3,Gil,10.0", "1,Eva,10.0", "2,Fábio,10.0"]);
        assert!(sheets(&report)[1].csv.contains("Nome,Redes (0-10)\r\n"));
        let certificates = report.certificates("hoje").unwrap();
        assert_eq!(["<td>Aula<", "<td>Redes<"].map(|it| certificates.matches(it).count()), [1, 2]);
        assert!(report.csv(Decimal::Point).contains("\r\nEva,Aula,,,"));
    }
}

#[test]
fn the_answer_gives_each_grade_and_certificate() {
    for (answer, marks) in [
        ("É de Fábio", ["0,0", "10,0"]),
        ("É de Eva", ["10,0", "0,0"]),
        ("everybody", ["10,0", "10,0"]),
        ("nobody", ["0,0", "0,0"]),
    ] {
        let report = answered(class(PATHS[1]), &[answer]);
        let mark = |student: usize| &report.shown(&report.students[student].cells[0]).unwrap().mark;
        assert_eq!([mark(0), mark(1)], marks, "{answer}");
        let finished = 1 + marks.iter().filter(|mark| **mark == "10,0").count();
        assert_eq!(report.certificates("hoje").unwrap().matches("<td>Aula<").count(), finished);
        assert!(report.is_settled(), "{answer}");
    }
}

#[test]
fn a_copy_under_another_title_is_a_copy() {
    let retitled = &LESSON.replace("title: Aula", "title: Lección");
    let files = [
        file("a.json", &Sitting::new(2).by("Fábio", "2")),
        file("b.json", &Sitting { text: retitled, ..Sitting::new(2) }.by("Eva", "1")),
    ];
    let report = count(&mut class_of(&[("aula.md", LESSON)], &files));
    assert_eq!(report.withheld(), 2, "{:#?}", report.questions);
    assert!(report.open_questions().any(|it| it.sentence.contains("o mesmo trabalho")));
}

#[test]
fn a_corrected_name_or_id_is_no_copy() {
    for (first, later, answer, row) in [
        (("Ana Limaa", ""), ("Ana Lima", ""), "são a mesma pessoa", ",Ana Lima,10.0"),
        (("Ana Limaa", "26"), ("Ana Lima", "26"), "mesmo aluno", "26,Ana Lima,10.0"),
        (("Ana Lima", "62"), ("Ana Lima", "26"), "mesmo aluno", "26,Ana Lima,10.0"),
    ] {
        let work = Sitting::new(1).by(first.0, first.1);
        let corrected = work.clone().signed(Student::new(later.0, later.1), 2);
        let files = [file("a.json", &work), file("b.json", &corrected)];
        let open = graded(&files);
        assert_eq!((asked(&open), remarks(&open).concat()), (1, String::new()), "{first:?}");
        let report = graded_after(&[answer], &files);
        assert!(sheet_rows(&report) == [row] && report.is_settled(), "{:?}", sheet_rows(&report));
        assert_eq!(report.questions.len(), 1, "the answer can be changed");
    }
}

#[test]
fn a_copier_keeps_the_grade_of_an_own_attempt() {
    let original = Sitting::new(1).by("Ana", "1");
    let own = Sitting { steps: 1, ..Sitting::new(2) }.by("Bia", "2");
    let bias = ("b.json".into(), all_of(&Student::new("Bia", "2"), &[original.clone(), own]));
    let report = graded_after(&["É de Ana"], &[file("a.json", &original), bias]);
    assert_eq!(sheet_rows(&report), ["1,Ana,10.0", "2,Bia,5.0"]);
}

#[test]
fn piped_commands_at_the_same_instants_are_no_copy() {
    let folder = &on_disk("piped", Vec::new());
    for name in ["Ana", "Bia"] {
        let mut play = common::program();
        play.args(["play", "lessons/aula.md", "--name", name, "--save", &format!("{name}.json")]);
        let mut child =
            play.current_dir(folder).stdin(Stdio::piped()).stdout(Stdio::null()).spawn().unwrap();
        child.stdin.take().unwrap().write_all(b"ls\npwd\nhostname\n").unwrap();
        child.wait().unwrap();
    }
    let (status, table, messages) = enxame(folder, "grade .");
    assert!(status == Some(0) && table.matches("10,0").count() == 2, "{table}{messages}");
}

#[test]
fn ids_that_differ_only_in_punctuation_are_a_question() {
    let files = [
        file("a.json", &Sitting::new(1).by("Ana Lima", "ana.lima@example.org")),
        file(
            "b.json",
            &Sitting { steps: 1, ..Sitting::new(2) }.by("Ana Lima", "analima@example.org"),
        ),
    ];
    assert_eq!((asked(&graded(&files)), graded(&files).withheld()), (1, 2));
    let mut rows = sheet_rows(&graded_after(&["separate"], &files));
    rows.sort();
    assert_eq!(rows, ["ana.lima@example.org,Ana Lima,10.0", "analima@example.org,Ana Lima,5.0"]);
}

#[test]
fn a_copied_exam_does_not_involve_a_namesake_with_the_same_seed() {
    let text = &super::as_exam();
    let sitting = |number, key| Sitting { text, ..Sitting::new(number) }.by("Ana Lima", key);
    let original = sitting(1, "ana.lima@example.org");
    let files = [
        file("a.json", &original),
        file("b.json", &sitting(2, "analima@example.org")),
        ("c.json".to_owned(), all_of(&Student::new("Eva", "1"), &[original])),
    ];
    let choices = ["É de Ana Lima (ana.lima@", "yes", "separate"];
    let mut rows = sheet_rows(&answered(class_of(&[("aula.md", text)], &files), &choices));
    rows.sort();
    let honest = ["ana.lima@example.org,Ana Lima,10.0", "analima@example.org,Ana Lima,10.0"];
    assert_eq!(rows, ["1,Eva,0.0", honest[0], honest[1]]);
}

#[test]
fn a_classmates_file_that_was_only_saved_again_is_remarked() {
    let work = Sitting::new(1).by("Ana", "1");
    let mut saved_again = work.clone();
    saved_again.now += 9_000_000;
    let report = graded(&[file("a.json", &work), file("b.json", &saved_again)]);
    assert!(report.lines()[0].remarks[0].contains("o mesmo trabalho: a.json; b.json"));
    let weeks = [submitted("1/Ana_1", &work), submitted("2/Ana_7", &saved_again)];
    assert!(graded(&weeks).is_settled());
}
