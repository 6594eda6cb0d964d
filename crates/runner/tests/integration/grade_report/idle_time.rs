//! The time behind the last input is played only as far as it can change a grade.

use super::*;
use grading::Role;

#[test]
fn a_finished_lesson_that_was_left_open_keeps_its_grade() {
    let mut work = kept_work("left-open.json");
    let resize = WorkbenchInput::Resize { machine: "node1".into(), columns: 90, rows: 30 };
    work.inputs.push(act(149 * HOUR, UserInput::Workbench(resize)));
    assert_unremarked(&row(work), 1);
}

#[test]
fn idle_time_passes_no_step_and_is_noted() {
    let unsigned = work(LESSON, &[line(1, FIRST)], WEEK);
    for work in [unsigned.clone().signed("Ana", 1), unsigned] {
        let row = row(work);
        assert_unremarked(&row, 1);
        assert!(row.notes[0].contains("ficou aberto"), "{:?}", row.notes);
    }
}

#[test]
fn idle_time_before_an_act_is_played() {
    let inputs = [line(1, FIRST), line(2 * HOUR, SECOND)];
    assert_unremarked(&row(work(LESSON, &inputs, WEEK).signed("Ana", 2)), 2);
}

#[test]
fn a_step_passes_by_waiting_only_if_the_student_waited() {
    let stable = LESSON.replace("volume dois exists", "stable 900s volume dois exists");
    let late = format!("sleep 4000; {SECOND}");
    for (text, last) in [(&*stable, SECOND), (LESSON, &*late)] {
        let until = |seconds| work(text, &[line(1, FIRST), line(2, last)], seconds);
        assert_unremarked(&row(until(WEEK)), 2);
        assert_unremarked(&row(until(WEEK).signed("Ana", 2)), 2);
        assert_eq!(row(until(600).signed("Ana", 2)).passed(), 1);
    }
}

#[test]
fn the_files_count_does_not_end_the_wait_in_a_corrected_text() {
    let faulty = LESSON.replace("volume dois exists", "volume tres exists");
    let inputs = [line(1, FIRST), line(2, &format!("sleep 4000; {SECOND}"))];
    let work = work(&faulty, &inputs, WEEK).signed("Ana", 1);
    let mut class = Class::default();
    let current = OwnFile { role: Role::Current, ..OwnFile::new("2.md", LESSON) };
    class.set_own_files(vec![OwnFile::new("1.md", &faulty), current]);
    class.add("a.json", Ok(work.to_text().as_bytes()));
    assert_eq!(class.report(&|_| None).rows[0].passed(), 2);
}

#[test]
fn terminals_are_compared_unless_they_may_still_change() {
    let with_other_end = |last| {
        let mut work = work(LESSON, &[line(1, FIRST), line(2, last)], WEEK).signed("Ana", 1);
        work.seen = 1;
        row(work)
    };
    assert!(with_other_end("ls").remarks[0].contains("os terminais terminam"));
    assert_unremarked(&with_other_end("sleep 9000; echo oi"), 1);
}
