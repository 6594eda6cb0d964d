//! One student with two tabs of one lesson.

use super::lab::{self, STEPS, at_once};
use super::scenes::{FILE, attempt, empty_browser, exam};
use super::{hand_in, student};
use crate::storage::{Attempts, Journal, Open, Seat, Slot, tab};

fn steps_in(slot: Option<Slot>) -> u32 {
    Journal::of(&slot.unwrap()).passed()
}

/// The steps with which the lesson opens in a new tab.
fn steps_in_new_tab() -> u32 {
    steps_in(Attempts::of(FILE).current())
}

/// The same after a reload of this tab, while only the other one is open and tidies.
fn steps_after_reload(seat: Seat, own: &Open, other: &Open) -> u32 {
    tab::remember(own);
    at_once(seat.tidy(&|slot| slot == other.slot()));
    steps_in(tab::attempt(seat, FILE))
}

#[test]
fn a_forgotten_tab_changes_nothing_after_a_finish_an_undo_or_a_restart() {
    let finish: fn(&mut Open) = |_| {};
    let restart: fn(&mut Open) = |open| {
        open.leave();
        *open = attempt(Seat::present(), FILE, 2, 0);
    };
    for (last_move, steps) in [(finish, STEPS), (lab::undo, STEPS - 1), (restart, 0)] {
        let seat = empty_browser();
        let mut forgotten = attempt(seat, FILE, 1, 1);
        let mut used = lab::open(seat, forgotten.slot());
        lab::solve(&mut used, STEPS - 1);
        last_move(&mut used);
        lab::run(&mut forgotten, "ls");
        assert_eq!(steps_after_reload(seat, &used, &forgotten), steps);
        assert_eq!(steps_after_reload(seat, &forgotten, &used), 1);
        let mut reloaded = lab::open(seat, &tab::attempt(seat, FILE).unwrap());
        lab::run(&mut reloaded, "pwd");
        assert_eq!(steps_in_new_tab(), steps);
    }
}

#[test]
fn a_tab_that_was_only_opened_overtakes_none() {
    let seat = empty_browser();
    let mut first = attempt(seat, FILE, 1, 1);
    lab::open(seat, first.slot());
    lab::run(&mut first, "ls");
    assert_eq!(Attempts::of(FILE).current().as_ref(), Some(first.slot()));
}

#[test]
fn an_overtaken_tab_leads_again_once_it_is_further() {
    let seat = empty_browser();
    let mut first = attempt(seat, FILE, 1, 0);
    let mut second = lab::open(seat, first.slot());
    lab::solve(&mut second, 2);
    for expected in [2, 2, STEPS] {
        lab::solve(&mut first, 1);
        assert_eq!(steps_in_new_tab(), expected);
    }
}

#[test]
fn a_forgotten_tab_does_not_replace_the_exam_that_is_handed_in() {
    let seat = empty_browser();
    let mut forgotten = exam(seat, 0, 10);
    lab::solve(&mut forgotten, 1);
    lab::solve(&mut lab::open(seat, forgotten.slot()), STEPS - 1);
    lab::run(&mut forgotten, "ls");
    let [work] = hand_in(seat, &student(0), None).try_into().unwrap();
    assert_eq!(work.passed, Some(STEPS));
}
