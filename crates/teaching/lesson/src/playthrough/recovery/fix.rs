//! The fixes to try for one kind of damage, in the order in which a teacher would advise them.

use super::loss::Loss;
use super::omission::{Extent, Sequel};
use super::repair::{Candidates, Mend, Pointer, Repair};
use crate::playthrough::trail::Move;
use std::collections::VecDeque;
use support::Rc;

/// So many later moves are suspected of a second damage.
const MAX_SUSPECTS: usize = 3;

/// Something that may make the present good.
#[derive(Clone, Debug)]
pub(super) enum Plan {
    Mend(Mend),
    TakeBack(Repair),
    Omit(Extent),
}

/// What has worked on a copy. Without a repair, the way is to go back.
#[derive(Clone, Debug, Default)]
pub(super) struct Fix {
    pub(super) repair: Repair,
    /// What is played after going back.
    pub(super) sequel: Option<Sequel>,
    /// How the learner could do without going back.
    pub(super) pointer: Option<Pointer>,
    pub(super) loss: Loss,
}

/// The plans that are left, of which the first is being tried.
pub(super) struct Plans {
    left: VecDeque<Plan>,
    pub(super) fix: Fix,
}

impl Plans {
    /// `moves` begin with the guilty one, and `open` is the learner's step.
    pub(super) fn new(repairs: Candidates, moves: &[Rc<Move>], open: usize) -> Self {
        let Candidates { begun, mends, narrow, wide, pointer } = repairs;
        let mut left = VecDeque::from_iter(begun.map(Plan::TakeBack));
        left.extend(mends.into_iter().map(Plan::Mend));
        left.extend(narrow.into_iter().map(Plan::TakeBack));
        let mut omissions = extents(moves, open).into_iter().map(Plan::Omit);
        left.extend(omissions.next());
        left.extend(wide.into_iter().map(Plan::TakeBack));
        left.extend(omissions);
        Self { left, fix: Fix { pointer, ..Fix::default() } }
    }

    pub(super) fn first(&self) -> Option<&Plan> {
        self.left.front()
    }

    pub(super) fn drop_repairs(&mut self) {
        self.left.retain(|plan| matches!(plan, Plan::Omit(_)));
    }

    pub(super) fn reject_first(&mut self) {
        self.left.pop_front();
        self.fix.sequel = None;
    }

    pub(super) fn accept_first(&mut self) {
        match self.left.pop_front() {
            Some(Plan::Mend(Mend { instead: Some(pointer), .. })) => {
                self.fix.pointer = Some(pointer);
                return self.drop_repairs();
            }
            Some(Plan::Mend(Mend { repair, .. }) | Plan::TakeBack(repair)) => {
                self.fix.repair = repair;
            }
            Some(Plan::Omit(_)) | None => {}
        }
        self.left.clear();
    }

    pub(super) const fn has_fixed(&self) -> bool {
        !self.fix.repair.is_empty() || self.fix.sequel.is_some()
    }
}

/// The ways to keep the later moves, of which the first keeps most.
fn extents(moves: &[Rc<Move>], open: usize) -> Vec<Extent> {
    let Some((guilty, later)) = moves.split_first() else { return Vec::new() };
    let later = Vec::from_iter(later.iter().filter(|own| own.matters()));
    if guilty.is_look() || later.is_empty() && guilty.step == open {
        return Vec::new();
    }
    let mut extents = vec![Extent::All];
    if guilty.step < open && later.iter().any(|own| own.step == open) {
        extents.push(Extent::PassedSteps);
    }
    let suspects =
        later.iter().filter(|own| own.step < open && !own.is_look() && !own.has_advanced);
    extents.extend(suspects.take(MAX_SUSPECTS).map(|own| Extent::PassedStepsWithout(own.place)));
    extents
}
