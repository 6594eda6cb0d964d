//! The stories of the requests that the learner has just sent, or that a link names.

mod condition;

pub(super) use condition::Results;

use super::OpenLab;
use super::publish::shared;
use lab::Lab;
use lab::request_trace::{RequestTrace, Seen};
use lesson::Player;
use lesson::story::Story;
use locale::Language;
use support::Rc;
use wire::{Customer, FromWorker, Notice, Sight, Try};

/// The learner can choose among so many requests.
const MAX_TOLD: usize = 12;

/// What the last stories were made from. They are worded again only when that changes.
#[derive(Default, PartialEq)]
pub(super) struct Sources {
    traces: Vec<(Rc<RequestTrace>, Seen)>,
    /// An earlier request that ends changes the tally of the later ones.
    waiting: usize,
    hides_causes: bool,
    language: Language,
}

impl OpenLab {
    /// Shows the request of a link, or says that the work has no such request.
    pub(crate) fn recall(&mut self, sight: Sight) {
        self.screen.customer = match sight.request {
            _ if sight.at > self.workbench().now() => None,
            Some(_) => self.recall_request(sight),
            None => self.recall_customer(Try::Latest, sight),
        };
        if self.screen.customer.is_none() {
            self.out.push(FromWorker::Notice(Notice::Plain(locale::say!("page.sight-lost"))));
        }
    }

    /// The present lab knows how the request ended, unless a long loop has pushed it out.
    fn recall_request(&self, sight: Sight) -> Option<Customer> {
        let then = self.history.branch().workbench_at(sight.at)?;
        let story = [self.workbench().lab(), then.lab()].into_iter().find_map(|lab| {
            let trace = lab.watched_requests().find(|trace| Some(trace.id) == sight.request)?;
            Some(Story::of(lab, trace, self.hides_causes_of(trace), Language::reader()))
        })?;
        Some(self.recalled(Rc::new(story), then.lab(), Some(sight)))
    }

    pub(super) fn hides_causes_of(&self, trace: &RequestTrace) -> bool {
        self.player().is_some_and(|player| player.hides_causes_of(trace))
    }

    pub(super) fn recalled(&self, story: Rc<Story>, met: &Lab, sight: Option<Sight>) -> Customer {
        let view = Rc::new(met.view().clone());
        let survey = Rc::new(self.survey(met, self.screen.frame.lesson.as_deref()));
        Customer { story, view, survey, sight }
    }

    /// The newest comes first.
    pub(super) fn stories(&mut self) -> Rc<Vec<Rc<Story>>> {
        let (lab, unseen, old) =
            (self.workbench().lab(), self.watcher().fleeting.unseen, &self.screen.frame.requests);
        let fresh = lab.watched_requests().rev().filter(|trace| Some(trace.id) > unseen);
        let sources = Sources {
            waiting: fresh.clone().filter(|trace| trace.seen(lab.now()) == Seen::Waiting).count(),
            traces: fresh.take(MAX_TOLD).map(|own| (own.clone(), own.seen(lab.now()))).collect(),
            hides_causes: self.player().is_some_and(Player::hides_causes),
            language: Language::reader(),
        };
        if sources == self.screen.sources {
            return old.clone();
        }
        let mut stories = Vec::new();
        for (trace, _) in &sources.traces {
            let story = Story::of(lab, trace, self.hides_causes_of(trace), sources.language);
            stories.push(shared(old.iter().find(|old| old.id == story.id), story));
        }
        self.screen.sources = sources;
        Rc::new(stories)
    }
}
