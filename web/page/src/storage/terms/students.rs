//! Students who take turns at one browser.

use super::lab::{STEPS, at_once};
use super::scenes::{FILE, attempt, empty_browser};
use super::{BROWSER, student};
use crate::storage::Seat;

fn new_tab() {
    BROWSER.with_borrow_mut(|browser| browser.of_tab.clear());
}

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
