//! The stories of the requests that the learner has just sent.

use super::OpenLab;
use super::publish::shared;
use lab::tracing::{RequestTrace, Seen};
use lesson::Player;
use lesson::story::Story;
use locale::Tongue;
use share::Rc;

/// The learner can choose among so many requests.
const MOST_TOLD: usize = 12;

/// What the last stories were made from. They are worded again only when that changes.
#[derive(Default, PartialEq)]
pub(super) struct Sources {
    traces: Vec<(Rc<RequestTrace>, Seen)>,
    /// An earlier request that ends changes the tally of the later ones.
    waiting: usize,
    hides_causes: bool,
    tongue: Tongue,
}

impl OpenLab {
    /// The newest comes first.
    pub(super) fn stories(&mut self) -> Rc<Vec<Rc<Story>>> {
        let (lab, unseen, old) =
            (self.desk().lab(), self.watcher().fleeting.unseen, &self.screen.frame.requests);
        let fresh = lab.watched_requests().rev().filter(|trace| Some(trace.id) > unseen);
        let sources = Sources {
            waiting: fresh.clone().filter(|trace| trace.seen(lab.now()) == Seen::Waiting).count(),
            traces: fresh.take(MOST_TOLD).map(|own| (own.clone(), own.seen(lab.now()))).collect(),
            hides_causes: self.player().is_some_and(Player::hides_causes),
            tongue: Tongue::reader(),
        };
        if sources == self.screen.sources {
            return old.clone();
        }
        let mut stories = Vec::new();
        for (trace, _) in &sources.traces {
            let story = Story::of(lab, trace, sources.hides_causes, sources.tongue);
            stories.push(shared(old.iter().find(|old| old.id == story.id), story));
        }
        self.screen.sources = sources;
        Rc::new(stories)
    }
}
