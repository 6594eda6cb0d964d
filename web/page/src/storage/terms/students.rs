//! Students who take turns at one browser.

use super::lab::{self, STEPS, at_once};
use super::scenes::{FILE, attempt, empty_browser};
use super::{BROWSER, hand_in, new_tab, shown, student};
use crate::storage::Seat;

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
fn a_first_name_asks_about_the_work_of_earlier_visits() {
    let seat = empty_browser();
    attempt(seat, FILE, 1, 1);
    assert!(seat.accepts(&student(0), &seat.unsigned(None)));
    new_tab();
    attempt(seat, "b.md", 2, 1);
    assert!(!seat.accepts(&student(1), &seat.unsigned(None)));
    assert_eq!(offered(seat), [(2, true), (1, false)]);
}
