//! Students who take turns at one browser.

use super::lab::{self, STEPS, at_once};
use super::scenes::{FILE, attempt, empty_browser};
use super::{BROWSER, hand_in, new_tab, shown, student};
use crate::storage::exams::{self, Admission};
use crate::storage::{Journal, Open, Seat, Slot};
use authoring::identity::Label;
use lesson::work::{Date, Head, Student, TimedInput, WorkMetadata};

fn new_tab_asks() -> bool {
    new_tab();
    Seat::must_ask()
}

#[test]
fn each_new_tab_asks_from_the_first_name_until_the_last_student_has_left() {
    let seat = empty_browser();
    attempt(seat, FILE, 1, STEPS);
    assert!(!new_tab_asks(), "nobody has given a name");
    Seat::sit_down().name(&student(0));
    assert!(!Seat::must_ask(), "a reload is no new visit");
    assert!(new_tab_asks());
    Seat::unused().take();
    assert!(!Seat::must_ask() && new_tab_asks());
    at_once(seat.leave());
    assert!(!new_tab_asks());
}

#[test]
fn an_own_device_asks_again_once_somebody_else_has_used_it() {
    let seat = empty_browser();
    seat.name(&student(0));
    seat.claim_device();
    seat.take();
    assert_eq!((new_tab_asks(), Seat::sit_down()), (false, seat));
    Seat::unused().take();
    seat.take();
    assert!(new_tab_asks());
}

#[test]
fn a_full_storage_lets_its_student_in() {
    let seat = empty_browser();
    seat.name(&student(0));
    BROWSER.with_borrow_mut(|browser| browser.room = Some(browser.used()));
    assert!(new_tab_asks() && !Seat::unused().take() && seat.take() && !Seat::must_ask());
}

/// The seeds of the work that a newcomer is asked about, and whether this tab began each.
fn offered(seat: Seat) -> Vec<(u64, bool)> {
    let unsigned = seat.unsigned(None).into_iter();
    unsigned.map(|work| (work.entry.summary.head.seed, work.is_of_this_visit)).collect()
}

#[test]
fn a_newcomer_takes_his_work_along_and_leaves_hers_whole() {
    let anas = empty_browser();
    anas.name(&student(0));
    attempt(anas, FILE, 1, STEPS).leave();
    anas.name(&student(0));
    anas.set_setting("progress", "a.md 3\nb.md 2\nc.md 1\n");
    // Bruno finds her tab open, finishes her lesson anew, and undoes a step of another.
    attempt(anas, FILE, 2, STEPS);
    lab::undo(&mut attempt(anas, "b.md", 3, 2));
    at_once(anas.tidy(&|_| false));
    assert_eq!(offered(anas), [(3, true), (2, true)]);

    let brunos = Seat::unused();
    at_once(anas.move_to(brunos, anas.moves_of(&[1, 2, 3], None), None, &|_| false));
    assert_eq!((shown(anas, None), shown(brunos, None)), ([STEPS, 0], [STEPS, 2]));
    assert_eq!(anas.setting("progress").unwrap(), "c.md 1\n");
    assert_eq!(brunos.student(), None);
    for work in hand_in(brunos, &student(1), None) {
        assert_eq!(work.record.student, Some(student(1)));
    }
}

#[test]
fn a_first_name_asks_about_all_unsigned_work() {
    let seat = empty_browser();
    assert!(seat.accepts(&student(0), &seat.unsigned(None)), "there is nothing to sign");
    attempt(seat, FILE, 1, 1);
    assert!(!seat.accepts(&student(0), &seat.unsigned(None)), "two may have used one tab");
    new_tab();
    attempt(seat, "b.md", 2, 1);
    assert_eq!(offered(seat), [(2, true), (1, false)]);
    let own = Seat::unused();
    at_once(seat.move_to(own, seat.moves_of(&[2], None), None, &|_| false));
    assert_eq!((offered(seat), own.setting("open")), (vec![(1, false)], Some("b.md".into())));
}

#[test]
fn leaving_deletes_only_what_the_file_holds() {
    let seat = empty_browser();
    seat.name(&student(0));
    attempt(seat, FILE, 1, STEPS);
    let classmates = lab::with_first_step(lab::new_work("b.md", lab::text("b.md", 0), 2));
    at_once(seat.keep_to_look_at(vec![classmates]));
    assert_eq!(hand_in(seat, &student(0), None).len(), 1);
    assert!(!at_once(seat.leave()));
    let left = Vec::from_iter(seat.list(None).iter().map(|it| it.summary.slot.file().to_owned()));
    assert_eq!((left, seat.student()), (vec!["b.md".to_owned()], Some(student(0))));
}

#[test]
fn a_free_lab_from_a_link_is_handed_in_only_after_a_command_in_it() {
    let seat = empty_browser();
    let mut shared = lab::with_first_step(lab::new_work(FILE, lab::text(FILE, 0), 1));
    (shared.lesson, shared.head) = (String::new(), Head::free(1, (0, 1), Default::default()));
    let mut open = Open::in_place(Journal::at(seat, &Slot::beside(&shared)), shared.clone());
    assert_eq!(hand_in(seat, &student(0), None), []);
    let last = shared.inputs.pop().unwrap();
    open.keep_act(TimedInput { at: last.at + 1, ..last });
    assert_eq!(hand_in(seat, &student(0), None).len(), 1);
}

#[test]
fn an_exam_reopens_only_for_the_id_or_else_the_name_that_began_it() {
    let seat = empty_browser();
    let text = lab::text(FILE, 0).replacen("\ntitle:", "\nexam: yes\ntitle:", 1);
    let [bruno, ana] = [Student::new("Bruno Reis", "2026-1"), Student::new("Ana Lima", "")];
    for (seat, seed, beginner) in [(seat, 1, &bruno), (Seat::unused(), 2, &ana)] {
        seat.reserve();
        let record = WorkMetadata::of_exam(beginner.clone(), Date::default());
        Open::new_attempt(seat, lab::new_work(FILE, text.clone(), seed).with_record(record));
    }
    let admit = |name, key| exams::admit(&Label::of(&text), &Student::new(name, key));
    assert_eq!(admit("B. Reis", "20261"), Admission::Begun(seat, bruno));
    assert!(
        matches!(admit("ana lima", "7"), Admission::Begun(own, who) if own != seat && who == ana)
    );
    assert_eq!(
        [admit("Bruno Reis", ""), admit("Bruno Reis", "b@x.br")],
        [const { Admission::NeedsId }; 2]
    );
    assert_eq!([admit("Bruno Reis", "2026-2"), admit("Caio", "")], [const { Admission::New }; 2]);
}
