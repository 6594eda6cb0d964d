//! A corrected check helps the students whom it stopped, once the teacher has named the version.

use super::moodle::on_disk;
use super::{LESSON, Sitting, answered, asked, class_of, count, enxame, file, sheet_rows};
use grading::{Change, Class};
use lesson::work::{self, Work};

/// The first step refuses `pwd`, which is the right answer.
fn too_strict() -> String {
    LESSON.replace("ran \"pwd\"", "ran \"pwd -P\"")
}

fn by_ana(text: &str) -> Work {
    Sitting { text, ..Sitting::new(1) }.by("Ana", "")
}

fn with_versions(work: &Work, versions: &[(&str, &str)]) -> Class {
    class_of(versions, &[file("a.json", work)])
}

#[test]
fn work_counts_in_its_own_version_or_in_the_current_one_if_that_is_better() {
    let strict = &too_strict();
    for (done_in, current, grade) in [
        (strict.as_str(), "nenhuma", None),
        (strict, "(nova.md)", Some("10.0")),
        (strict, "(antiga.md)", Some("0.0")),
        (LESSON, "nenhuma", Some("10.0")),
        (LESSON, "(antiga.md)", Some("10.0")),
    ] {
        let mut versions = [("antiga.md", strict.as_str()), ("nova.md", LESSON)];
        for _ in ["in order", "reversed"] {
            let report = answered(with_versions(&by_ana(done_in), &versions), &[current]);
            let expected = Vec::from_iter(grade.map(|grade| format!(",Ana,{grade}")));
            assert_eq!((sheet_rows(&report), asked(&report)), (expected, 1 - grade.iter().count()));
            versions.reverse();
        }
    }
}

#[test]
fn a_version_that_the_teacher_lacks_is_shown_and_asked_about() {
    let strict = &too_strict();
    let class = || with_versions(&by_ana(LESSON), &[("a.md", strict)]);
    let report = count(&mut class());
    let changes = [Change::Removed("ran \"pwd -P\"".into()), Change::Added("ran \"pwd\"".into())];
    assert_eq!(report.questions[0].changes[1..], changes);
    assert!(report.rows[0].is_withheld && sheet_rows(&report).is_empty());
    assert_eq!(sheet_rows(&answered(class(), &["not-mine"])), [",Ana,0.0"]);
    assert_eq!(sheet_rows(&answered(class(), &["mine"])), [",Ana,10.0"]);
}

#[test]
fn a_correction_of_prose_asks_nothing_and_adds_no_replay() {
    let reworded = &LESSON.replace("## Um\n", "## Primeiro\n\nOnde você está?\n");
    let work = Sitting { steps: 1, ..Sitting::new(1) }.by("Ana", "");
    for versions in [&[("1.md", LESSON), ("2.md", reworded)][..], &[("2.md", reworded)]] {
        let mut class = with_versions(&work, versions);
        let report = count(&mut class);
        assert_eq!((sheet_rows(&report), class.progress()), (vec![",Ana,5.0".into()], (1, 1)));
    }
}

#[test]
fn a_student_who_did_both_versions_has_one_line_with_the_better_grade() {
    let strict = &too_strict();
    let both = ("a.json".into(), work::all_to_text(vec![by_ana(strict), by_ana(LESSON)]).into());
    let report = answered(class_of(&[("1.md", strict), ("2.md", LESSON)], &[both]), &["(1.md)"]);
    assert_eq!((sheet_rows(&report), report.lines().len()), (vec![",Ana,10.0".into()], 1));
    assert_eq!(report.students[0].total, Some((2, 2)));
}

#[test]
fn an_exam_counts_in_its_own_version() {
    let [strict, wide] =
        [&too_strict(), LESSON].map(|text| text.replace("limit:", "exam: yes\nlimit:"));
    let report = count(&mut with_versions(&by_ana(&strict), &[("1.md", &strict), ("2.md", &wide)]));
    assert_eq!((sheet_rows(&report), report.questions), (vec![",Ana,0.0".into()], vec![]));
}

#[test]
fn the_program_withholds_a_grade_until_it_gets_the_answer_that_it_printed() {
    let strict = too_strict();
    let work = file("a.json", &by_ana(&strict).signed("Ana", 0));
    let folder = &on_disk("current", vec![work, ("lessons/antiga.md".into(), strict.into())]);
    let line = "grade --moodle --max 100 a.json";
    let (status, sheet, told) = enxame(folder, line);
    assert_eq!((status, &*sheet), (Some(1), ""), "{told}");
    let offer = told.lines().find(|it| it.contains("--answer") && it.contains("aula.md")).unwrap();
    let answer = Vec::from_iter(offer.split_whitespace().take(2)).join(" ");
    for option in [&*answer, "--current lessons/aula.md"] {
        let (status, sheet, told) = enxame(folder, &format!("{line} {option}"));
        assert!(status == Some(0) && sheet.ends_with(",Ana,100.0\r\n"), "{sheet}{told}");
    }
    let (_, row, _) = enxame(folder, "grade --json a.json");
    assert!(row.contains("\"passed\":null") && row.contains("\"counts\":false"), "{row}");
}
