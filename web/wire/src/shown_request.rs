//! The request that the map shows, as a link carries it behind the work.

use api::Timestamp;
use lab::RequestId;
use serde::{Deserialize, Serialize};

/// An earlier version of the page ignores whatever stands behind an `&`.
const AT: &str = "&at=";
const REQUEST: &str = "&request=";
const STEP: &str = "&step=";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sight {
    /// The instant of the cluster that the request has met.
    pub at: Timestamp,
    /// Without one of the learner's, it is the customer of that instant.
    pub request: Option<RequestId>,
    /// The step that is shown, from 0.
    pub step: Option<usize>,
}

impl Sight {
    pub fn to_link(self) -> String {
        let Timestamp(at) = self.at;
        let request = self.request.map(|RequestId(number)| format!("{REQUEST}{number}"));
        let step = self.step.map(|step| format!("{STEP}{}", step + 1));
        format!("{AT}{at}{}{}", request.unwrap_or_default(), step.unwrap_or_default())
    }

    pub fn of_link(link: &str) -> Option<Self> {
        let number = |key: &str| link.split(key).nth(1)?.split('&').next()?.parse::<u64>().ok();
        let step = number(STEP).and_then(|step| usize::try_from(step.checked_sub(1)?).ok());
        Some(Self { at: Timestamp(number(AT)?), request: number(REQUEST).map(RequestId), step })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sight_survives_what_other_sites_put_behind_it() {
        for (request, step) in [(Some(RequestId(3)), Some(0)), (None, None)] {
            let sight = Sight { at: Timestamp(7), request, step };
            assert_eq!(Sight::of_link(&format!("#v1.x{}&fbclid=y", sight.to_link())), Some(sight));
        }
        assert_eq!(["#v1.x", "#v1.x&at=y"].map(Sight::of_link), [None; 2]);
    }
}
