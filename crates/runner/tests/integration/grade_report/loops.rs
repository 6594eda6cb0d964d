//! A loop costs no step that a replay has proved, and holds up no class.

use super::*;

const ECHO: &str = "while true; do echo oi; done";
const CURL: &str = "while true; do curl -s node1; done";

/// A work that runs a loop so many times between its two steps, each time for so many seconds.
fn with_loops(typed: &str, times: u64, seconds: u64) -> Work {
    let mut inputs = vec![line(1, FIRST), line(2, "docker run -d -p 80:80 nginx")];
    let mut now = 30;
    for _ in 0..times {
        inputs.extend([line(now, typed), interrupt(now + seconds)]);
        now += seconds + 1;
    }
    inputs.push(line(now, SECOND));
    work(LESSON, &inputs, now + 1).signed("Ana", 2)
}

#[test]
fn steps_behind_loops_count_as_far_as_the_allowance_goes() {
    let cases = [
        (with_loops(ECHO, 2, 21), 2),
        (with_loops(ECHO, 1, 60), 2),
        (with_loops(ECHO, 1, HOUR), 1),
        (with_loops(ECHO, 500, 5), 1),
    ];
    let mut cases = test_support::sweep::sample(1, cases);
    if test_support::sweep::Sweep::asked().tier == test_support::sweep::Tier::All {
        // These requests are more events than the budget of any sample has.
        cases.push((with_loops(CURL, 1, 300), 2));
    }
    for (work, passed) in cases {
        let row = row(work);
        assert_eq!((row.passed(), row.given_up_at().is_some()), (passed, passed == 1));
        assert_eq!(row.remarks.is_empty(), passed == 2, "{:?}", row.remarks);
    }
}

#[test]
fn a_long_loop_behind_the_last_step_is_given_up_soon() {
    let row = row(kept_work("loop-after-lesson.json"));
    assert_eq!(row.passed(), 1);
    assert!(row.given_up_at().unwrap() < 120);
}

#[test]
fn an_endless_loop_is_given_up_soon_and_leaves_the_steps_before_it() {
    for (second, passed, words) in [("ls", 1, "concluídos até ali"), (SECOND, 2, "não muda a nota")]
    {
        let mut work = work(LESSON, &[line(1, FIRST), line(2, second), line(3, ECHO)], WEEK);
        work.seen = 1;
        let report = super::report(LESSON, &[work]);
        let row = &report.rows[0];
        assert_eq!((row.passed(), report.has_certificates()), (passed, passed == 2));
        assert!(matches!(&row.remarks[..], [only] if only.contains(words)), "{:?}", row.remarks);
        assert!(row.given_up_at().unwrap() < 15);
        let journal = &row.journal()[passed];
        assert_eq!(journal.commands.last().unwrap().line, ECHO);
        assert_eq!(journal.open_checks, []);
    }
}
