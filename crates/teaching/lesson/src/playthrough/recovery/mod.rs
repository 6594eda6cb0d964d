//! Finds out whether the solutions can still finish the lesson, and searches for a recovery if not.
//!
//! | module | job |
//! |---|---|
//! | `schedule` | decides when to search, and how much the student needs what was found |
//! | `search` | tries the present, then earlier states, then fixes |
//! | `fix` | orders the fixes that are tried |
//! | `preparation` | brings a copy of the lab to the state that is to be tried |
//! | `probe` | plays the remaining solutions on such a copy |
//! | `repair` | derives commands from what differs between two labs |
//! | `omission` | plays the learner's later inputs without the guilty one |
//! | `offer`, `loss` | word the result and its cost |
//! | `files` | finds the files that going back takes away |
//!
//! **Invariant:** all of it runs on copies, and only in [`History::search_on`]. So it changes no
//! verdict, and a replay never pays for it.
//!
//! [`History::search_on`]: super::History::search_on

pub(super) mod files;
mod fix;
pub(super) mod loss;
pub(super) mod offer;
pub(super) mod omission;
pub(super) mod preparation;
pub(super) mod probe;
mod repair;
pub(super) mod schedule;
pub(super) mod search;
