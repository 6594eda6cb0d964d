//! A work counts in that one of the teacher's versions in which it was done.

use crate::{File, LESSON, Sitting, counted, file, remarks, second_version, sheet_rows};
use author::archive::pack;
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

fn assert_rows_in_both_orders(files: &[File], expected: &[&str]) {
    let reversed = Vec::from_iter(files.iter().rev().cloned());
    let paths = Vec::from_iter(files.iter().map(|(path, _)| path));
    assert_eq!(sheet_rows(&counted(files)), expected, "{paths:?}");
    assert_eq!(sheet_rows(&counted(&reversed)), expected, "{paths:?} reversed");
}

#[test]
fn a_version_is_found_wherever_the_teacher_has_put_it() {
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
            assert_rows_in_both_orders(&files, &[",Ana,10.0", ",Bia,10.0"]);
        }
    }
}

#[test]
fn a_text_that_the_teacher_lacks_counts_in_her_nearest_version() {
    let second = &second_version();
    let files = [
        lesson("aula.md", second),
        lesson("antiga.md", LESSON),
        file("a.json", &finished(&LESSON.replace("Dois", "Dios"), 1, "Ana")),
        file("b.json", &finished(&second.replace("hostname", "ls"), 2, "Bia")),
    ];
    assert_rows_in_both_orders(&files, &[",Ana,10.0", ",Bia,6.7"]);
}

#[test]
fn an_eased_text_is_no_version_wherever_its_student_has_put_it() {
    let eased = &LESSON.replace("hostname", "ls");
    let work = &finished(eased, 1, "Ana");
    for handed in [
        vec![file("t/Ana/a.json", work), lesson("t/Ana/aula.md", eased)],
        vec![file("t/Ana/a.json", work), lesson("t/Ana/mais/aula.md", eased)],
        vec![zip("t/x.zip", &[file("a.json", work), lesson("mais/aula.md", eased)])],
    ] {
        let mut files = [handed, vec![lesson("minha.md", LESSON)]].concat();
        assert_rows_in_both_orders(&files, &[",Ana,5.0"]);
        assert!(counted(&files).rows[0].notes[0].contains("pode ter vindo de um aluno"));
        files.push(file("t/b.json", &finished(LESSON, 2, "Bia")));
        assert_rows_in_both_orders(&files, &[",Ana,5.0", ",Bia,10.0"]);
        assert_rows_in_both_orders(&[zip("turma.zip", &files)], &[",Ana,5.0", ",Bia,10.0"]);
    }
}

#[test]
fn a_file_that_is_given_again_with_other_rules_replaces_itself() {
    let work = file("t/a.json", &Sitting { minutes: 17, ..Sitting::new(1) }.by("Ana", ""));
    let longer = &LESSON.replace("limit: 10", "limit: 50");
    for (path, is_late) in [("t/aula.md", false), ("aula.md", false), ("noite/aula.md", true)] {
        let report = counted(&[lesson(path, longer), lesson("t/aula.md", LESSON), work.clone()]);
        assert_eq!(remarks(&report)[0].contains("7 min depois"), is_late, "{path}");
    }
}

#[test]
fn a_version_for_practice_gives_no_grade_in_the_exam() {
    let exam = &LESSON.replace("limit:", "exam: yes\nlimit:");
    let report = counted(&[
        lesson("prova.md", exam),
        lesson("treino.md", LESSON),
        file("a.json", &finished(LESSON, 1, "Ana")),
        file("b.json", &finished(exam, 2, "Bia")),
    ]);
    let sheet = "ID number,Nome,Aula (prova.md),Aula (treino.md)\r\n,Ana,,10.0\r\n,Bia,10.0,\r\n";
    assert_eq!(report.moodle(), format!("\u{feff}{sheet}"));
}

#[test]
fn a_student_who_did_both_versions_has_the_better_grade_in_the_total_too() {
    let (short, _) = LESSON.split_once("## Dois").unwrap();
    let text = &second_version();
    let works = vec![finished(short, 1, "Ana"), Sitting { text, ..Sitting::new(2) }.by("Ana", "")];
    let both = ("a.json".into(), lesson::work::all_to_text(works).into());
    let report = counted(&[lesson("a.md", short), lesson("b.md", text), both]);
    assert_eq!(sheet_rows(&report), [",Ana,10.0"]);
    assert_eq!([report.totals[0].passed, report.totals[0].steps], [1, 1]);
}
