//! Requests and customers as dots that run their ways once, and the fan that says the same at rest.
//!
//! The dots lie over the drawing as elements of their own, so their motion paints no map again.

use super::Drawing;
use crate::map::layout::{Line, Point};
use crate::map::shapes::{group, path};
use crate::platform::dom;
use api::Timestamp;
use lab::RequestId;
use lab::request_trace::Seen;
use lesson::story::Story;
use yew::prelude::*;

/// The dots of a loop set out so far apart, so that the eye can follow each.
const APART_MS: f64 = 450.0;
/// A request that would wait longer for its turn gets no dot.
const LONGEST_WAIT_MS: f64 = 5000.0;
/// The animations of `.runner` have ended after this time.
const LIFE_MS: f64 = 3600.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Traveller {
    Request(RequestId),
    Customer(Timestamp),
}

/// As far as a request has come.
struct Way {
    line: Line,
    is_lost: bool,
}

struct Dot {
    starts_ms: f64,
    element: Html,
}

/// The dots that are under way.
#[derive(Default)]
pub(super) struct Dots {
    running: Vec<Dot>,
    sent: Vec<Traveller>,
    /// Counts the dots, since only a new element starts an animation.
    count: u32,
}

impl Dots {
    /// Sends a dot for each traveller that is new, and draws all that run.
    pub(super) fn follow(&mut self, drawing: &Drawing<'_>) -> Html {
        let now = dom::milliseconds();
        self.running.retain(|dot| now < dot.starts_ms + LIFE_MS);
        let travellers = drawing.travellers();
        for (traveller, story) in &travellers {
            if !self.sent.contains(traveller) {
                let way = drawing.way(story);
                // The demonstration has few losses, and its fast clock would skip most of them.
                let is_urgent = way.is_lost && drawing.props.demo.is_some();
                let wait = if is_urgent { 0.0 } else { self.wait_ms(now) };
                self.send(&way, *traveller, now, wait);
            }
        }
        self.sent = travellers.iter().map(|(traveller, _)| *traveller).collect();
        self.running.iter().map(|dot| dot.element.clone()).collect()
    }

    fn wait_ms(&self, now: f64) -> f64 {
        self.running.last().map_or(0.0, |last| (last.starts_ms + APART_MS - now).max(0.0))
    }

    fn send(&mut self, way: &Way, traveller: Traveller, now: f64, wait: f64) {
        // A customer's dot must show the cluster of its time, so it does not queue.
        let longest =
            if matches!(traveller, Traveller::Customer(_)) { APART_MS } else { LONGEST_WAIT_MS };
        if wait > longest || way.line.points.len() < 2 {
            return;
        }
        self.count += 1;
        let style = format!("offset-path:path('{}');--wait:{}ms", way.line.path(), wait as u32);
        let class = if way.is_lost { "runner lost" } else { "runner" };
        let element = html! { <i key={self.count} {class} {style}></i> };
        self.running.push(Dot { starts_ms: now + wait, element });
    }
}

impl Drawing<'_> {
    /// The requests of the drawn one's command, the oldest first, or else the latest customer.
    fn travellers(&self) -> Vec<(Traveller, &Story)> {
        if self.layout.scene.story.is_none() {
            let latest = self.props.customers.last();
            return Vec::from_iter(latest.map(|own| (Traveller::Customer(own.at), &*own.story)));
        }
        let has_ended = |story: &&Story| story.seen != Seen::Waiting || failure(story).is_some();
        let ended = self.round().into_iter().filter(has_ended);
        ended.map(|story| (Traveller::Request(story.id), story)).collect()
    }

    /// The drawn request behind the earlier ones of its loop. One that is studied stands alone.
    fn round(&self) -> Vec<&Story> {
        let Some(shown) = self.props.request.as_ref().filter(|shown| shown.step.is_none()) else {
            return Vec::new();
        };
        let is_earlier = |story: &&Story| {
            !shown.is_chosen && story.occasion == shown.story.occasion && story.id < shown.story.id
        };
        let all = self.props.requests.iter().rev().map(AsRef::as_ref);
        all.filter(is_earlier).chain([&*shown.story]).collect()
    }

    fn way(&self, story: &Story) -> Way {
        let end = failure(story);
        let mut line = Line::default();
        for step in story.steps.iter().take(end.map_or(usize::MAX, |last| last + 1)) {
            match self.layout.route(story, step) {
                Some(route) => line = line.then(&route.travelled),
                // Its task has left the map, and half a way would end in the wrong place.
                None if step.from.is_some() => {
                    return Way { line: Line::default(), is_lost: false };
                }
                None => {}
            }
        }
        Way { line, is_lost: end.is_some() }
    }

    /// Whether the containers that a request has reached are still up.
    fn still_serves(&self, story: &Story) -> bool {
        let picture = self.layout.scene.picture;
        let hops = story.steps.iter().filter(|step| step.from.is_some());
        hops.filter_map(|step| step.to.party()).all(|party| {
            let unit = picture.card(party.machine).and_then(|card| card.unit(party));
            unit.is_some_and(|unit| unit.look.is_up())
        })
    }

    /// The ways of a loop's earlier requests or of the last customers, with a cross for each loss.
    pub(super) fn fan(&self) -> Html {
        let stories = match self.layout.scene.story {
            Some(_) => {
                let mut earlier = self.round();
                earlier.pop();
                earlier
            }
            None if self.is_still => self.layout.scene.customers.clone(),
            None => return html! {},
        };
        let (mut lines, mut crosses) = (String::new(), String::new());
        for story in stories {
            let Way { line, is_lost } = self.way(story);
            if !is_lost && !self.still_serves(story) {
                continue;
            }
            let routes = story.steps.iter().filter_map(|step| self.layout.route(story, step));
            lines.extend(routes.map(|route| route.travelled.path()));
            let Point { x, y } = line.end();
            if is_lost && !line.points.is_empty() {
                crosses += &format!("M{x} {y}m-4-4l8 8m0-8l-8 8");
            }
        }
        group("fan", vec![path("fan-ways", lines), path("fan-losses", crosses)])
    }
}

/// The step at which a request has failed.
fn failure(story: &Story) -> Option<usize> {
    story.steps.iter().position(|step| step.fate.is_failure())
}
