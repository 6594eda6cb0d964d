//! An exam is taken once, in however many files it comes.

use super::{File, Sitting, answered, as_exam, asked, class_of, count, file, sheet_rows};
use grading::Class;
use lesson::work::{Student, Work};

fn sitting(number: u32, steps: usize) -> Work {
    Sitting { text: &as_exam(), steps, ..Sitting::new(number) }.by("Ana", "26")
}

fn class(files: &[File]) -> Class {
    class_of(&[("prova.md", &as_exam())], files)
}

#[test]
fn sittings_that_do_not_continue_each_other_are_a_question() {
    let files = [file("a.json", &sitting(1, 1)), file("b.json", &sitting(2, 2))];
    let open = count(&mut class(&files));
    assert_eq!((asked(&open), sheet_rows(&open)), (1, vec![]));
    for (chosen, row) in [("(a.json)", "26,Ana,5.0"), ("(b.json)", "26,Ana,10.0")] {
        let report = answered(class(&files), &[chosen]);
        assert_eq!(sheet_rows(&report), [row]);
        assert!(report.lines()[0].row.decision.is_some());
    }
}

#[test]
fn a_later_file_of_one_sitting_asks_nothing() {
    let report =
        count(&mut class(&[file("b.json", &sitting(1, 2)), file("a.json", &sitting(1, 1))]));
    assert_eq!((asked(&report), sheet_rows(&report)), (0, vec!["26,Ana,10.0".into()]));
}

#[test]
fn the_time_runs_from_the_earliest_sitting() {
    let mut first = sitting(1, 1);
    first.record.begun.iter_mut().for_each(|date| date.ms -= 3 * 3_600_000);
    let report =
        answered(class(&[file("a.json", &first), file("b.json", &sitting(2, 2))]), &["(b.json)"]);
    assert_eq!(report.lines()[0].row.remarks, ["2 passos concluídos até 175 min depois do limite"]);
}

#[test]
fn an_exam_that_was_drawn_for_another_id_is_a_question() {
    let corrected = file("a.json", &sitting(1, 2).signed(Student::new("Ana", "62"), 2));
    let class = || class(std::slice::from_ref(&corrected));
    assert_eq!(count(&mut class()).withheld(), 1);
    for (answer, row) in [("own", "62,Ana,10.0"), ("copied", "62,Ana,0.0")] {
        assert_eq!(sheet_rows(&answered(class(), &[answer])), [row]);
    }
}
