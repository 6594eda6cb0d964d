//! A work counts in that one of the teacher's versions in which it was done.

use super::{File, LESSON, Sitting, answered, asked, class_of, count, file};
use super::{remarks, second_version, sheet_rows, sheets};
use authoring::archive::pack;
use lesson::work::Work;

fn lesson(path: &str, text: &str) -> File {
    (path.into(), text.into())
}

fn zip(path: &str, files: &[File]) -> File {
    (path.into(), pack(files).unwrap())
}

fn finished(text: &str, number: u32, name: &str) -> Work {
    Sitting { text, steps: text.matches("```check").count(), ..Sitting::new(number) }.by(name, "")
}

fn assert_rows_in_both_orders(own: &[(&str, &str)], files: &[File], said: &[&str], rows: &[&str]) {
    let reversed = Vec::from_iter(files.iter().rev().cloned());
    let paths = Vec::from_iter(files.iter().map(|(path, _)| path));
    for files in [files, &reversed] {
        assert_eq!(sheet_rows(&answered(class_of(own, files), said)), rows, "{paths:?}");
    }
}

#[test]
fn a_version_among_the_submissions_grades_once_it_is_confirmed() {
    for header in ["limit:", "exam: yes\nlimit:"] {
        let first = &LESSON.replace("limit:", header);
        let second = &second_version().replace("limit:", header).replace("Aula", "Aula nova");
        let ana = file("ana.json", &finished(first, 1, "Ana"));
        let bia = file("bia.json", &finished(second, 2, "Bia"));
        let named = file("bia.json", &finished(second, 2, "Bia").without_text());
        let [one, two] = [first, second].map(|text| lesson("aula.md", text));
        for files in [
            vec![one.clone(), two.clone(), ana.clone(), bia.clone()],
            vec![one.clone(), lesson("b/x.md", second), ana.clone(), named],
            vec![one.clone(), zip("l.zip", &[lesson("x.md", second)]), ana.clone(), bia.clone()],
            vec![zip("a.zip", &[one, ana]), zip("b.zip", &[two, bia])],
        ] {
            assert_rows_in_both_orders(&[], &files, &[], &[]);
            let said = ["mine", "«Aula nova»"];
            assert_rows_in_both_orders(&[], &files, &said, &[",Ana,10.0", ",Bia,10.0"]);
        }
    }
}

#[test]
fn an_eased_text_raises_no_grade_wherever_its_student_has_put_it() {
    let eased = &LESSON.replace("hostname", "ls");
    let work = &finished(eased, 1, "Ana");
    let own = &[("minha.md", LESSON)];
    for mut files in [
        vec![file("a.json", work)],
        vec![file("a.json", work), lesson("aula.md", eased)],
        vec![file("t/Ana/a.json", work), lesson("t/Ana/mais/aula.md", eased)],
        vec![zip("t/x.zip", &[file("a.json", work), lesson("mais/aula.md", eased)])],
    ] {
        files.push(file("t/b.json", &finished(LESSON, 2, "Bia")));
        for files in [files.clone(), vec![zip("turma.zip", &files)]] {
            let report = count(&mut class_of(own, &files));
            let marks = Vec::from_iter(report.lines().iter().map(|line| line.row.mark.clone()));
            assert_eq!((asked(&report), marks), (1, vec![String::new(), "10,0".into()]));
            assert_rows_in_both_orders(own, &files, &["not-mine"], &[",Ana,5.0", ",Bia,10.0"]);
        }
    }
}

#[test]
fn a_file_that_is_given_again_with_more_time_replaces_itself() {
    let work = file("t/a.json", &Sitting { minutes: 17, ..Sitting::new(1) }.by("Ana", ""));
    let longer = &LESSON.replace("limit: 10", "limit: 50");
    for (path, is_late) in [("aula.md", false), ("noite.md", true)] {
        let own = [("aula.md", LESSON), (path, longer)];
        let report = count(&mut class_of(&own, std::slice::from_ref(&work)));
        assert_eq!(remarks(&report)[0].contains("7 min depois"), is_late, "{path}");
    }
}

#[test]
fn a_version_for_practice_gives_no_grade_in_the_exam() {
    let exam = &LESSON.replace("limit:", "exam: yes\nlimit:");
    let files =
        [file("a.json", &finished(LESSON, 1, "Ana")), file("b.json", &finished(exam, 2, "Bia"))];
    let report = count(&mut class_of(&[("prova.md", exam), ("treino.md", LESSON)], &files));
    let expected = ["Aula (prova.md) (0-10)\r\n,Bia", "Aula (treino.md) (0-10)\r\n,Ana"];
    let expected = expected.map(|middle| format!("\u{feff}ID number,Nome,{middle},10.0\r\n"));
    assert_eq!(Vec::from_iter(sheets(&report).into_iter().map(|sheet| sheet.csv)), expected);
}
