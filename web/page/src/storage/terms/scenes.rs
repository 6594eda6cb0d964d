//! Single scenes of a term that the generated ones do not judge: room, records, exams and names.

use super::lab::{self, STEPS, at_once};
use super::{BROWSER, Browser, hand_in, shown, student};
use crate::storage::arrivals::{Move, Unmoved};
use crate::storage::part::Part;
use crate::storage::portfolio::Owner;
use crate::storage::{Attempts, Journal, Open, Seat, Slot};
use lesson::Work;
use lesson::work::{Date, Student, WorkMetadata};

pub(super) const FILE: &str = "a.md";

pub(super) fn empty_browser() -> Seat {
    BROWSER.take();
    Seat::sit_down()
}

pub(super) fn attempt(seat: Seat, file: &str, seed: u64, steps: u32) -> Open {
    let mut open = Open::new_attempt(seat, lab::new_work(file, lab::text(file, 0), seed));
    lab::solve(&mut open, steps);
    open
}

fn take_in(seat: Seat, works: &[Work]) {
    assert_eq!(at_once(seat.store_as_attempts(works.to_vec(), &|_| false)), 0);
}

/// Ana's file with one finished lesson.
fn anas_file() -> Vec<Work> {
    let seat = empty_browser();
    attempt(seat, FILE, 1, STEPS);
    hand_in(seat, &student(0), None)
}

fn copies_of_text() -> usize {
    BROWSER
        .with_borrow(|browser| browser.small.values().filter(|item| item.contains("Crie")).count())
}

#[test]
fn a_file_of_58_works_that_is_dropped_ten_times_takes_the_room_of_one() {
    let [work] = anas_file().try_into().unwrap();
    let mut works = vec![work; 58];
    for (number, work) in works.iter_mut().enumerate() {
        work.lesson = format!("{number}.md");
    }
    let seat = empty_browser();
    take_in(seat, &works);
    let once = BROWSER.with_borrow(Browser::clone);
    (1..10).for_each(|_| take_in(seat, &works));
    let tenfold = BROWSER.with_borrow(Browser::clone);
    assert_eq!(
        (seat.slots().len(), tenfold.small, tenfold.database),
        (58, once.small, once.database)
    );
}

#[test]
fn attempts_share_a_text_and_the_last_one_inherits_it() {
    let seat = empty_browser();
    for (seed, steps, kept) in [(1, STEPS, 1), (2, 1, 2), (3, 2, 2), (4, STEPS, 1)] {
        attempt(seat, FILE, seed, steps).leave();
        at_once(seat.tidy(&|_| false));
        assert_eq!((seat.slots().len(), copies_of_text()), (kept, 1));
    }
    let [work] = hand_in(seat, &student(0), None).try_into().unwrap();
    assert_eq!((work.head.seed, work.head.text), (4, Some(lab::text(FILE, 0))));
}

#[test]
fn deleting_the_holder_of_a_text_in_a_full_storage_leaves_it_to_the_other_attempt() {
    let seat = empty_browser();
    let first = attempt(seat, FILE, 1, 1);
    attempt(seat, FILE, 2, STEPS);
    BROWSER.with_borrow_mut(|browser| browser.room = Some(browser.used()));
    Attempts::of(FILE).delete(first.slot());
    let [work] = hand_in(seat, &student(0), None).try_into().unwrap();
    assert_eq!((work.head.seed, work.head.text), (2, Some(lab::text(FILE, 0))));
}

#[test]
fn an_opened_solution_outlasts_its_attempt_and_finds_only_its_own_student() {
    let has_solution = |seat: Seat, seed| {
        attempt(seat, FILE, seed, 1);
        hand_in(seat, &student(0), None).iter().all(|work| work.record.step("p0").solution)
    };
    let seat = empty_browser();
    seat.name(&student(0));
    let mut first = attempt(seat, FILE, 1, 1);
    first.keep_record(serde_json::from_str(r#"{"steps":[{"id":"p0","solution":true}]}"#).unwrap());
    Attempts::of(FILE).delete(first.slot());
    assert!(has_solution(seat, 2));
    for (who, expected) in [(1, false), (0, true)] {
        at_once(Seat::present().leave());
        let rest = format!("{:?}", BROWSER.with_borrow(Browser::clone));
        assert!(["Ana", "Bruno", "docker"].iter().all(|word| !rest.contains(word)), "{rest}");
        let next = Seat::sit_down();
        next.name(&student(who));
        assert_eq!(has_solution(next, 3), expected);
    }
}

pub(super) fn exam(seat: Seat, who: usize, begun_ms: i64) -> Open {
    let text = lab::text(FILE, 0).replace("cluster:", "exam: student\ncluster:");
    let record = WorkMetadata::of_exam(student(who), Date { ms: begun_ms, zone: 0 });
    Open::new_attempt(seat, lab::new_work(FILE, text, who as u64).with_record(record))
}

#[test]
fn an_exams_time_runs_from_its_students_first_start() {
    let begun = |open: Open| open.work.record.begun.unwrap().ms;
    let seat = empty_browser();
    Attempts::of(FILE).delete(exam(seat, 0, 10).slot());
    assert_eq!([begun(exam(seat, 1, 20)), begun(exam(seat, 0, 30))], [20, 10]);
    at_once(seat.leave());
    assert_eq!(begun(exam(Seat::sit_down(), 0, 40)), 10);
}

#[test]
fn an_exam_hands_in_its_latest_attempt_unless_she_chooses_another() {
    let seat = empty_browser();
    let handed_in = || {
        at_once(seat.tidy(&|_| false));
        Vec::from_iter(hand_in(seat, &student(0), None).iter().filter_map(|work| work.passed))
    };
    let mut first = exam(seat, 0, 10);
    lab::solve(&mut first, STEPS);
    first.leave();
    let mut second = exam(seat, 0, 20);
    assert_eq!(handed_in(), [STEPS], "an attempt without a command is none");
    lab::run(&mut second, "ls");
    lab::solve(&mut second, 1);
    Attempts::of(FILE).mark_opened(first.slot());
    assert_eq!(handed_in(), [1], "looking at an attempt does not choose it");
    seat.choose(&first.summary().unwrap());
    assert_eq!((handed_in(), shown(seat, None)), (vec![STEPS], [STEPS, 0]));
    lab::run(&mut exam(seat, 0, 30), "pwd");
    assert_eq!(handed_in(), [0]);
}

#[test]
fn the_page_asks_whose_a_file_is_only_where_it_cannot_tell() {
    let file = anas_file();
    assert_eq!(Seat::present().owner_of(&file), Owner::At(Seat::present()), "it was made here");
    for (name, key, has_work, is_taken) in [
        ("", "", false, true),
        ("", "", true, false),
        ("ana lima", "1001", true, true),
        ("Ana", "", true, false),
        ("Ana Lima", "1002", true, false),
        ("Bruno Reis", "1001", false, false),
    ] {
        let seat = empty_browser();
        seat.name(&Student::new(name, key));
        attempt(seat, "b.md", 2, has_work.into());
        let expected = if is_taken { Owner::At(seat) } else { Owner::Unknown };
        assert_eq!(seat.owner_of(&file), expected, "{name} {key}");
    }
}

#[test]
fn an_answer_holds_and_a_taken_work_says_who_began_it() {
    let file = anas_file();
    let seat = empty_browser();
    seat.name(&student(1));
    at_once(seat.keep_to_look_at(file.clone()));
    assert_eq!((seat.owner_of(&file), shown(seat, None)), (Owner::Stranger, [0, 0]));

    empty_browser().name(&student(1));
    take_in(seat, &file);
    assert_eq!(seat.owner_of(&file), Owner::At(seat));
    let [copy] = hand_in(seat, &student(1), None).try_into().unwrap();
    assert_eq!((copy.name, copy.record), (Some(student(1).name), file[0].record.clone()));
}

#[test]
fn another_name_is_questioned_and_does_not_hide_who_did_the_work() {
    let seat = empty_browser();
    seat.name(&Student::new("Ana", ""));
    attempt(seat, FILE, 1, STEPS);
    assert!(seat.may_be_named(&"ana".into()));
    assert!(!seat.may_be_named(&student(0)) && !seat.may_be_named(&student(1)));
    seat.name(&student(1));
    assert_eq!(hand_in(seat, &student(1), None)[0].record.student, Some("Ana".into()));
}

#[test]
fn an_unreadable_lab_holds_up_no_other_move() {
    let seat = empty_browser();
    let [broken, whole] = [FILE, "b.md"].map(|file| attempt(seat, file, 1, STEPS).slot().clone());
    let piece = Journal::of(&broken).key(Part::Piece(0));
    BROWSER.with_borrow_mut(|browser| browser.small.insert(piece, "?".into()));
    let moves = [&broken, &whole].map(|from| Move { from: from.clone(), file: from.file().into() });
    let other = Seat::unused();
    let unmoved = at_once(seat.move_to(other, moves.into(), None, &|_| false));
    assert_eq!(unmoved, Unmoved { unreadable: 1, without_room: 0 });
    assert_eq!((seat.slots(), shown(other, None)), (vec![broken], [0, STEPS]));
}

#[test]
fn a_course_finds_the_lesson_that_was_begun_by_its_link_and_no_other() {
    let seat = empty_browser();
    attempt(seat, FILE, 1, 1);
    let in_course = "redes--aula.md";
    let corrected = &lab::text(FILE, 1);
    let namesake = lab::text("b.md", 0).replace("id: b", "id: a");
    assert_eq!(seat.loose_name_of(in_course, corrected).as_deref(), Some(FILE));
    assert_eq!(seat.loose_name_of(in_course, &namesake), None);
}

#[test]
fn a_course_does_not_open_another_lesson_that_had_the_same_file() {
    let (seat, in_course) = (empty_browser(), "redes--aula.md");
    lab::solve(&mut Open::new_attempt(seat, lab::new_work(in_course, lab::text(FILE, 0), 1)), 1);
    let retitled = lab::text(FILE, 1).replace("title: a", "title: c");
    assert_eq!(seat.loose_name_of(in_course, &retitled), None);
    let name = seat.loose_name_of(in_course, &lab::text("b.md", 0)).unwrap();
    assert!(Slot::Lesson(name).is_loose());
}

#[test]
fn a_copied_homework_neither_replaces_the_first_nor_counts_its_steps() {
    let first = lab::text(FILE, 0);
    let retitled = (first.replace("title: a", "title: c"), None);
    for (second, offered) in [retitled, (first.replace("Crie.", "Monte."), Some(1))] {
        for steps in [1, STEPS] {
            let seat = empty_browser();
            attempt(seat, FILE, 1, STEPS).leave();
            let mut open = Open::new_attempt(seat, lab::new_work(FILE, second.clone(), 2));
            let former = seat.in_other_version(&open.summary().unwrap());
            assert_eq!(former.map(|former| former.head.seed), offered);
            lab::solve(&mut open, steps);
            at_once(seat.tidy(&|_| false));
            let lessons = at_once(seat.gather(&student(0), None)).contents.lessons;
            let counting = lessons.iter().map(|it| (it.head.seed, it.passed));
            assert_eq!(Vec::from_iter(counting), [(1, STEPS as usize), (2, steps as usize)]);
        }
    }
}
