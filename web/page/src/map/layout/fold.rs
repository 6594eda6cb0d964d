//! Which units share a tile when room is short.
//!
//! **Invariant:** every unit is in one group, and no group has both faulty and sound units.

use crate::picture::Unit;

/// The order in which names are given up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Other,
    /// The step is about it, or something is happening to it.
    Subject,
    /// The request passes it, or the learner has chosen it.
    Station,
}

/// How far folding has gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Depth {
    Unfolded,
    OthersByService,
    ByService,
    OthersByLook,
    ByLook,
    BySoundness,
    StationsToo,
}

#[derive(Clone, Debug)]
pub(super) struct Group<'a> {
    pub(super) units: Vec<&'a Unit>,
    pub(super) rank: Rank,
}

#[derive(Clone, Debug)]
pub(super) struct Folding<'a> {
    pub(super) depth: Depth,
    pub(super) groups: Vec<Group<'a>>,
}

/// Whether two units are drawn alike, but for their names and colours.
pub(crate) fn look_alike(one: &Unit, other: &Unit) -> bool {
    let both_serve = one.look.serves() && other.look.serves();
    (one.look == other.look || both_serve) && one.belief == other.belief
}

impl Depth {
    fn joins(self, one: &Group<'_>, other: &Group<'_>) -> bool {
        let (rank, one, other) = (one.rank.max(other.rank), one.units[0], other.units[0]);
        let are_twins = || {
            (one.look, one.belief, one.state) == (other.look, other.belief, other.state)
                && (&one.family, &one.version) == (&other.family, &other.version)
        };
        match self {
            Self::Unfolded => false,
            Self::OthersByService => rank == Rank::Other && are_twins(),
            Self::ByService => rank < Rank::Station && are_twins(),
            Self::OthersByLook => rank == Rank::Other && look_alike(one, other),
            Self::ByLook => rank < Rank::Station && look_alike(one, other),
            Self::BySoundness => rank < Rank::Station && one.is_faulty() == other.is_faulty(),
            Self::StationsToo => one.is_faulty() == other.is_faulty(),
        }
    }

    /// Joins the last group that has a like one before it. Gives the place of the joined group.
    fn join_last(self, groups: &mut Vec<Group<'_>>) -> Option<usize> {
        for later in (0..groups.len()).rev() {
            let is_like = |group: &Group<'_>| self.joins(group, &groups[later]);
            let Some(earlier) = groups[..later].iter().rposition(is_like) else { continue };
            let Group { units, rank } = groups.remove(later);
            let joined = &mut groups[earlier];
            joined.units.extend(units);
            joined.rank = joined.rank.max(rank);
            return Some(earlier);
        }
        None
    }
}

/// Ever shorter lists of the groups. The last one has two at most.
pub(super) fn foldings(mut groups: Vec<Group<'_>>) -> Vec<Folding<'_>> {
    use Depth::{ByLook, ByService, BySoundness, OthersByLook, OthersByService, StationsToo};
    let mut all = vec![Folding { depth: Depth::Unfolded, groups: groups.clone() }];
    for depth in [OthersByService, ByService, OthersByLook, ByLook, BySoundness, StationsToo] {
        while let Some(joined) = depth.join_last(&mut groups) {
            // A service folds as a whole: `web ×4` reads better than `web.1` and `web ×3`.
            let has_twin = groups[..joined].iter().any(|own| depth.joins(own, &groups[joined]));
            if depth > ByService || !has_twin {
                all.push(Folding { depth, groups: groups.clone() });
            }
        }
    }
    all
}
