//! Says where a request died, and when steady traffic begins and ceases to lose requests.

use crate::map::{Caller, Shown};
use crate::shared::Shared;
use api::{SECOND_US, Timestamp};
use lab::request_trace::{Occasion, Seen};
use lesson::story::Story;
use locale::say;
use support::Rc;
use wire::Frame;

/// One command's requests get so many different sentences.
const MAX_SENTENCES: usize = 3;
/// Traffic is well again after so long without a loss.
const CALM_US: u64 = 10 * SECOND_US;
/// After each recovery it must be calm so many times longer, or a crash loop would talk forever.
const DISTRUST: u64 = 6;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Requests {
    occasion: Option<Occasion>,
    said: Vec<String>,
}

/// A terminal or the browser tells a good answer itself. That to a click is only on the map.
fn is_news(story: &Story) -> bool {
    if story.seen == Seen::Waiting {
        return story.steps.iter().any(|step| step.fate.is_failure());
    }
    story.seen.is_failure() || matches!(story.occasion, Some(Occasion::Map(_)))
}

impl Requests {
    pub(super) fn follow(
        &mut self,
        frame: &Frame,
        before: &Frame,
        shown: Option<&Shown>,
        sentences: &mut Vec<String>,
    ) {
        let Some(shown) = shown else { return };
        if shown.is_chosen || Rc::ptr_eq(&frame.requests, &before.requests) {
            return;
        }
        if self.occasion != shown.story.occasion {
            *self = Self { occasion: shown.story.occasion, said: Vec::new() };
        }
        for story in frame.requests.iter().rev().filter(|story| story.occasion == self.occasion) {
            let has_room = self.said.len() < MAX_SENTENCES;
            if has_room && is_news(story) && !self.said.contains(&story.summary) {
                self.said.push(story.summary.clone());
                sentences.push(story.summary.clone());
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Losses {
    /// No loss up to this instant is news.
    known_until: Timestamp,
    is_losing: bool,
    calm_us: u64,
}

impl Losses {
    pub(super) const fn new(now: Timestamp) -> Self {
        Self { known_until: now, is_losing: false, calm_us: CALM_US }
    }

    pub(super) const fn listen_anew(&mut self) {
        self.calm_us = CALM_US;
    }

    pub(super) fn follow(
        &mut self,
        Shared { frame, language, .. }: &Shared,
        customers: &[Caller],
        sentences: &mut Vec<String>,
    ) {
        let Some(traffic) = frame.traffic.as_ref().filter(|traffic| traffic.is_on) else {
            *self = Self::new(frame.now);
            return;
        };
        let visits = &traffic.latest.visits;
        let Some(last) = visits.last() else { return };
        let mut fresh = visits.iter().rev().take_while(|visit| visit.at > self.known_until);
        if let Some(lost) = fresh.find(|visit| visit.is_lost()) {
            self.known_until = lost.at;
            if !std::mem::replace(&mut self.is_losing, true) {
                sentences.push(say!(*language => "page.event.losses"));
                let drawn = customers.iter().find(|caller| caller.at == lost.at);
                sentences.extend(drawn.map(|caller| caller.story.summary.clone()));
            }
        } else if self.is_losing && last.at.since_us(self.known_until) >= self.calm_us {
            (self.is_losing, self.calm_us) = (false, self.calm_us * DISTRUST);
            sentences.push(say!(*language => "page.event.served"));
        }
    }
}
