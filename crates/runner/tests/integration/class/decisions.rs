//! The teacher has the last word on a grade, until the student's work changes.

use super::moodle::on_disk;
use super::{File, LESSON, Sitting, answered, asked, class_of, count, enxame, file, graded};
use super::{sheet_rows, submitted};
use grading::{Class, Decimal, Decisions, Report, Ruling};
use serde_json::{Value, json};

fn attempts() -> Vec<File> {
    vec![
        file("a.json", &Sitting::new(1).by("Ana", "1")),
        file("b.json", &Sitting { steps: 1, ..Sitting::new(2) }.by("Ana", "1")),
    ]
}

fn with(decisions: &Decisions, files: &[File]) -> Class {
    let mut class = class_of(&[("aula.md", LESSON)], files);
    class.set_decisions(Decisions::from_text(&decisions.to_text()).unwrap());
    class
}

fn typed(report: &Report, student: usize, mark: &str) -> Decisions {
    report.students[student].cells[0].decide(Ruling::typed(mark, "=prova oral").unwrap())
}

#[test]
fn each_decision_gives_its_grade_is_marked_and_can_be_undone() {
    let (files, before) = (attempts(), graded(&attempts()));
    let [best, worse] = [0, 1].map(|place| before.rows[place].attempt.as_str());
    for (ruling, rows, words) in [
        (Ruling::Chosen(worse.into()), vec!["1,Ana,5.0"], "você escolheu"),
        (Ruling::Automatic.leaving_out(best), vec!["1,Ana,5.0"], "1 tentativa de fora"),
        (Ruling::Automatic.leaving_out(best).leaving_out(worse), vec![], "2 tentativas de fora"),
        (Ruling::typed("7,5", "prova oral").unwrap(), vec!["1,Ana,7.5"], "7,5 (prova oral)"),
    ] {
        let mut decisions = before.students[0].cells[0].decide(ruling);
        let report = count(&mut with(&decisions, &files));
        assert_eq!(sheet_rows(&report), rows);
        assert!(
            report.csv(Decimal::Comma).contains(words) && !report.has_certificates(),
            "{words}"
        );
        decisions.merge(report.students[0].cells[0].decide(Ruling::Automatic));
        assert_eq!(
            count(&mut with(&decisions, &files)).csv(Decimal::Comma),
            before.csv(Decimal::Comma)
        );
    }
}

#[test]
fn changed_work_asks_again_and_a_file_that_was_only_saved_again_does_not() {
    let begun = Sitting { steps: 1, ..Sitting::new(1) }.by("Ana", "1");
    let decisions = typed(&graded(&[submitted("Ana_1", &begun)]), 0, "6");
    let mut idle = begun.clone();
    idle.now += 60_000_000;
    assert_eq!(
        sheet_rows(&count(&mut with(&decisions, &[submitted("Ana_8", &idle)]))),
        ["1,Ana,6.0"]
    );

    for later in [Sitting::new(1).by("Ana", "1"), Sitting::new(2).by("Ana Lima", "1")] {
        let class = || with(&decisions, &[file("novo.json", &later)]);
        let open = count(&mut class());
        assert_eq!((asked(&open), sheet_rows(&open)), (1, vec![]));
        for (answer, grade) in [("keep", ",6.0"), ("drop", ",10.0")] {
            assert!(sheet_rows(&answered(class(), &[answer]))[0].ends_with(grade));
        }
    }
}

#[test]
fn a_decision_stays_with_its_student_among_namesakes() {
    let namesakes = [("Ana_1", 1), ("Ana_2", 2)]
        .map(|(folder, number)| submitted(folder, &Sitting::new(number).by("Ana", "")));
    let report = count(&mut with(&typed(&graded(&namesakes), 0, "3"), &namesakes));
    let mut marks = Vec::from_iter(report.lines().iter().map(|line| line.row.mark.clone()));
    marks.sort();
    assert_eq!(marks, ["10,0", "3,0"]);
}

#[test]
fn a_student_without_an_attempt_can_get_a_grade() {
    let empty = ("Bia_2_assignsubmission_file/a.json".into(), Vec::new());
    let files = [submitted("Ana_1", &Sitting::new(1).by("Ana", "1")), empty];
    let report = count(&mut with(&typed(&graded(&files), 1, "5"), &files));
    assert_eq!(sheet_rows(&report), ["1,Ana,10.0", ",Bia,5.0"]);
    assert_eq!(report.students[1].total, Some((1, 2)));
}

#[test]
fn a_student_cannot_hand_in_decisions() {
    let mut files = attempts();
    files.push(("decisoes.json".into(), typed(&graded(&files), 0, "3").to_text().into()));
    assert_eq!(sheet_rows(&graded(&files)), ["1,Ana,10.0"]);
}

#[test]
fn the_program_makes_reads_and_undoes_decisions() {
    let folder = &on_disk("decisions", attempts());
    let run = |options: &str| enxame(folder, &format!("grade . --decisions d.json {options}"));
    let counted = || {
        let (status, rows, messages) = run("--json");
        assert_eq!(status, Some(0), "{messages}");
        let mut rows = rows.lines().map(|row| serde_json::from_str::<Value>(row).unwrap());
        let row = rows.find(|row| row["counts"] == true).unwrap();
        json!([row["grade"], row["decision"]["kind"], row["decision"]["reason"], row["error"]])
    };
    assert_eq!(run("--json").0, Some(2), "the file's name may be mistyped");
    let (_, shown, _) = run("--student ana --set 7,5 --reason oral");
    assert_eq!(counted(), json!([7.5, "typed", "oral", null]));
    let worse = shown
        .lines()
        .find(|line| line.contains("b.json"))
        .unwrap()
        .split([' ', ','])
        .nth(3)
        .unwrap();
    run(&format!("--student 1 --choose {worse}"));
    assert_eq!(counted(), json!([5.0, "chosen", null, null]));
    for wrong in [
        "--student ana --set 11 --reason x",
        "--student ana --choose x",
        "--student ana --set 1",
        "--undo",
    ] {
        assert_eq!(run(wrong).0, Some(2), "{wrong}");
    }
    run("--student ana --undo");
    assert_eq!(counted(), json!([10.0, null, null, null]));

    let (status, _, messages) =
        enxame(folder, "grade b.json --decisions a.json --student ana --undo");
    assert!(status == Some(2) && messages.contains("não é um arquivo de decisões"), "{messages}");
}
