//! Seeds without topics that once failed, because the model was wrong or because the fuzzer asked
//! for more than a real swarm gives.

use super::{SeedRun, run_world};
use api::Release;
use rayon::prelude::*;

/// Each seed that failed, in a lab of 20.10, with what went wrong.
const FAILED: [(u64, &str); 23] = [
    (63, "a start under way kept a daemon from ending"),
    (1_431, "an update of a global service reached a paused node (asked too much)"),
    (1_524, "a member behind could not answer a leader of whom it had not heard"),
    (1_771, "the scheduler forgot a pending task, as Docker does (asked too much)"),
    (2_536, "a leader that could not hand over waited for a dropped proposal for ever"),
    (3_523, "a manager demoted and promoted while away stayed outside raft"),
    (5_618, "an update that gave up without a status (asked too much)"),
    (9_799, "as 3523, with five managers"),
    (12_233, "as 1524, after a snapshot"),
    (18_447, "a candidate that did not know the leader stayed one"),
    (22_058, "the end of an interrupted command was taken for that of the next one"),
    (23_293, "as 2536, after the leader stood still"),
    (23_366, "a new leader that found nothing to update (asked too much)"),
    (37_056, "a worker of whose managers none was left had nobody to ask (asked too much)"),
    (39_652, "a machine whose daemon did not answer yet was taken for well"),
    (45_753, "a member that missed its leader's join had nobody to ask (asked too much)"),
    (63_649, "a client of an update that gave up without a status waits on (asked too much)"),
    (99_870, "as 63649"),
    (312_050, "a worker was promoted while cut off from all it knew (asked too much)"),
    (314_595, "a second line was typed behind a client that rightly waits (asked too much)"),
    (357_018, "an update without a status waited for room (asked too much)"),
    (363_804, "requests to join that a frozen manager held came at once, and each added a member"),
    (365_629, "as 357018, for a task that no node took in time"),
];

#[test]
fn the_seeds_that_failed_pass() {
    FAILED.into_par_iter().for_each(|(seed, fault)| {
        let result = run_world(SeedRun::new(Release::V20_10, seed, Vec::new()), seed, false);
        assert_eq!(result.err(), None, "{fault}");
    });
}
