//! The teacher of a term: her two lessons, their corrections, and the ways in which they arrive.

use super::lab::{self, at_once};
use crate::storage::arrivals::{Entrance, Move, in_version, is_untouched_lesson};
use crate::storage::{Journal, Open, Seat, Slot};
use authoring::identity::Label;
use lesson::Work;

/// The titles of her lessons.
pub(super) const LESSONS: [&str; 2] = ["a", "b"];

/// She gives every lesson's file this name.
const FILE: &str = "aula.md";

#[derive(Clone, Copy, Debug)]
pub(super) enum Way {
    LessonLink,
    File,
    /// The link to her own lab, in which she has typed nothing.
    LabLink,
}

impl Way {
    pub(super) const ALL: [Self; 3] = [Self::LessonLink, Self::File, Self::LabLink];
}

pub(super) struct Teacher {
    /// Both lessons have kept one `id`.
    pub(super) reuses_id: bool,
    pub(super) corrections: u32,
}

impl Teacher {
    pub(super) fn text(&self, lesson: &str) -> String {
        let text = lab::text(lesson, self.corrections);
        if self.reuses_id { text.replace(&format!("id: {lesson}\n"), "id: aula\n") } else { text }
    }

    /// What the page does with a lesson that arrives. A new attempt gets this seed.
    pub(super) fn hand_out(&self, lesson: &str, way: Way, seat: Seat, seed: u64) -> Open {
        let text = self.text(lesson);
        let name = match way {
            Way::LessonLink => Label::of(&text).storage_name(),
            Way::File => FILE.to_owned(),
            Way::LabLink => {
                let link = self.untouched_lab(lesson, seed);
                assert!(is_untouched_lesson(&link));
                seat.claim_work_behind(&link);
                link.lesson
            }
        };
        match seat.entrance(&name, &text) {
            Entrance::Resume(slot) => lab::open(seat, &slot),
            Entrance::Begin(file) => Open::new_attempt(seat, lab::new_work(&file, text, seed)),
        }
    }

    fn untouched_lab(&self, lesson: &str, seed: u64) -> Work {
        lab::new_work(FILE, self.text(lesson), seed)
    }

    /// Her lab as release 1.2.0 opened its link: beside the student's own work.
    pub(super) fn open_as_earlier_release(&self, lesson: &str, seat: Seat, seed: u64) -> Open {
        let link = self.untouched_lab(lesson, seed);
        let mut open = Open::in_place(Journal::at(seat, &Slot::beside(&link)), link);
        lab::wait(&mut open);
        open
    }

    /// The student opens a lab in which the teacher has done a step, and says that it is hers.
    pub(super) fn share_begun_lab(&self, lesson: &str, seat: Seat, seed: u64) {
        let link = lab::with_first_step(self.untouched_lab(lesson, seed));
        assert!(!is_untouched_lesson(&link));
        let from = Slot::beside(&link);
        at_once(seat.keep_to_look_at(vec![link]));
        let moves = vec![Move { from, file: FILE.to_owned() }];
        at_once(seat.move_to(seat, moves, None, &|_| false));
    }
}

/// Takes the offer to replay the commands of another version, if the page makes one.
pub(super) fn replayed(seat: Seat, open: &Open) -> Option<Open> {
    let former = seat.in_other_version(&open.summary()?)?;
    let work = at_once(seat.single(&former.slot, None)).unwrap();
    let work = in_version(work, &open.work.lesson, open.work.head.text.clone()?);
    let mut open = Open::new_attempt(seat, work);
    lab::wait(&mut open);
    assert!(open.work.passed >= u32::try_from(former.passed).ok());
    Some(open)
}
