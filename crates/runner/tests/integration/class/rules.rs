//! The teacher's file decides every rule, whatever text a student brings.

use super::{
    LESSON, Sitting, answered, as_exam, class_of, count, counted, file, graded_after, graded_in,
    remarks, submitted,
};
use grading::Edition;
use lesson::work::Student;
use std::fs;
use std::path::Path;

#[test]
fn real_exams_are_late_by_the_teachers_limit_alone() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/teacher");
    let exam = fs::read_to_string(folder.join("exam.md")).unwrap();
    let late = "1 passo concluído 7 min depois do limite";
    for (name, limit, expected) in [
        ("exam-in-class.json", "limit: 10", ""),
        ("exam-own-limit.json", "limit: 10", late),
        ("exam-reopened.json", "limit: 10", late),
        ("exam-reopened.json", "limit: 50", ""),
    ] {
        let work = (name.to_owned(), fs::read(folder.join(name)).unwrap());
        let row = &graded_in(&exam.replace("limit: 10", limit), &[work]).rows[0];
        assert_eq!([&row.mark, &row.remarks.concat()], ["10,0", expected], "{name}, {limit}");
    }
}

#[test]
fn the_limit_is_the_teachers() {
    let texts = [
        LESSON.into(),
        LESSON.replace("limit: 10", "limit: 50"),
        LESSON.replace("limit: 10\n", ""),
    ];
    for teachers in &texts {
        for text in &texts {
            let work = Sitting { text, minutes: 17, steps: 1, number: 1 }.by("Ana", "");
            let late =
                if teachers == LESSON { "1 passo concluído 7 min depois do limite" } else { "" };
            assert_eq!(remarks(&graded_in(teachers, &[file("a.json", &work)])), [late], "{text}");
        }
    }
}

#[test]
fn a_broken_text_and_renamed_steps_do_not_hide_a_delay() {
    let mut broken = Sitting { minutes: 17, ..Sitting::new(1) }.by("Ana", "");
    broken.head.text = Some(LESSON.replace("ran ", "run "));
    let text = &LESSON.replace("step ", "step meu-");
    let renamed = Sitting { text, minutes: 17, ..Sitting::new(2) }.by("Bia", "");
    let punctual = Sitting { text, ..Sitting::new(3) }.by("Caio", "");
    let files = [file("a.json", &broken), file("b.json", &renamed), file("c.json", &punctual)];
    let said = remarks(&graded_after(&["not-mine"], &files));
    assert!(said[0].contains("7 min depois") && said[1].contains("não traz as datas"), "{said:?}");
    assert_eq!(said[2], "");
}

#[test]
fn an_exam_that_was_done_as_an_ordinary_lesson_is_remarked() {
    let exam = &LESSON.replace("limit:", "exam: yes\nlimit:");
    let said = |teachers: &str, text: &str| {
        let work = Sitting { text, ..Sitting::new(1) }.by("Ana", "");
        let class = class_of(&[("minha.md", teachers)], &[file("a.json", &work)]);
        remarks(&answered(class, &["not-mine"])).concat()
    };
    assert!(said(exam, LESSON).contains("como lição comum"));
    assert_eq!([said(exam, exam), said(LESSON, exam)], ["", ""]);
}

#[test]
fn a_classmates_exam_is_late_once() {
    let text = &as_exam();
    let work = Sitting { text, minutes: 17, ..Sitting::new(1) }.by("Ana", "");
    let signed = file("a.json", &work.signed(Student::new("Bia", ""), 2));
    let report = answered(class_of(&[("minha.md", text)], &[signed]), &["own"]);
    assert_eq!(remarks(&report)[0].matches("7 min depois").count(), 1);
}

#[test]
fn a_lesson_that_a_student_handed_in_is_not_the_teachers() {
    let (text, _) = LESSON.split_once("## Dois").unwrap();
    let eased = Sitting { text, steps: 1, ..Sitting::new(1) }.by("Ana", "");
    let honest = file("turma/Bia/a.json", &Sitting::new(2).by("Bia", ""));
    for folder in ["turma/Ana_1_assignsubmission_file", "turma/Ana"] {
        let own = (format!("{folder}/aula.md"), text.into());
        let files = [own, file(&format!("{folder}/a.json"), &eased), honest.clone()];
        let report = graded_after(&["not-mine"], &files);
        assert_eq!([&report.rows[0].mark, &report.rows[1].mark], ["5,0", "10,0"]);
        assert!(report.rows.iter().all(|row| row.source.as_deref() == Some("minha.md")));
    }
    let own = ("Ana_1_assignsubmission_file/aula.md".into(), text.into());
    let alone = counted(&[own, submitted("Ana_1", &eased)]);
    assert!(alone.rows[0].is_withheld && alone.rows[0].edition == Some(Edition::Unchecked));
}

#[test]
fn a_lesson_among_the_submissions_gives_way_to_the_teachers() {
    let text = &LESSON.replace("limit: 10", "limit: 50");
    let files = [
        ("Ana/aula.md".into(), text.clone().into()),
        file("Ana/a.json", &Sitting { text, ..Sitting::new(1) }.by("Ana", "")),
        file("Bia/a.json", &Sitting::new(2).by("Bia", "")),
    ];
    let report = count(&mut class_of(&[("aula.md", LESSON)], &files));
    let editions = Vec::from_iter(report.rows.iter().map(|row| row.edition));
    assert_eq!(editions, [Some(Edition::Changed), Some(Edition::Same)]);
}
