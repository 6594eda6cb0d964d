//! The condition under which a request's result still describes the lab.
//!
//! The newest result holds while the same request, sent to a copy of the lab, gets it again. That
//! needs no knowledge of the cause, so it also works where a lesson hides causes. Any other result
//! holds only until something happens in the lab.

use crate::open_lab::OpenLab;
use api::{SECOND_US, Timestamp};
use lab::os::HttpRequest;
use lab::os::tls::Hello;
use lab::request_trace::{Asked, Occasion, RequestTrace, Scheme, Seen, Station};
use lab::{Lab, Origin, RequestId};
use wire::Mark;

/// A repeated request without an answer after so long counts as unanswered.
const PATIENCE_US: u64 = 3 * SECOND_US;
/// The pause between two repetitions is this fraction of the time for which nothing has happened.
const BACKOFF_DIVISOR: u64 = 8;
const MAX_PAUSE_US: u64 = 30 * SECOND_US;

/// What is known about the results of the student's requests.
#[derive(Default)]
pub(in crate::open_lab) struct Results {
    last_past: Option<RequestId>,
    newest: Option<Watch>,
}

struct Watch {
    id: RequestId,
    since: Timestamp,
    /// The lab that the request met. It is absent if the request cannot be repeated.
    met: Option<Lab>,
    activity: Activity,
    /// When the activity last changed, if it has.
    changed_at: Option<Timestamp>,
    next_check: Timestamp,
}

/// It changes with each command, fault and saved file, and when a service's task does.
#[derive(PartialEq)]
struct Activity {
    later_marks: usize,
    machine_changes: u64,
    last_task_update: Option<Timestamp>,
}

impl Activity {
    fn of(lab: &Lab, marks: &[Mark], since: Timestamp) -> Self {
        let tasks = lab.view().swarm.iter().flat_map(|store| &store.tasks);
        let of_services = tasks.filter(|task| task.service_id.is_some());
        Self {
            // The request's own line has its mark only when it ends, with the time of its start.
            later_marks: marks.iter().filter(|mark| mark.at >= since).count(),
            machine_changes: lab.machine_changes(),
            last_task_update: of_services.map(|task| task.meta.updated_at).max(),
        }
    }
}

impl Watch {
    fn new(id: RequestId, lab: &Lab, marks: &[Mark]) -> Self {
        let since = lab.now();
        Self {
            id,
            since,
            met: Some(lab.scratch_copy()),
            activity: Activity::of(lab, marks, since),
            changed_at: None,
            next_check: since.after_us(SECOND_US),
        }
    }

    fn follow(&mut self, lab: &Lab, marks: &[Mark]) {
        let activity = Activity::of(lab, marks, self.since);
        if activity != self.activity {
            (self.activity, self.changed_at) = (activity, Some(lab.now()));
            self.next_check = self.next_check.min(lab.now().after_us(SECOND_US));
        }
    }

    fn holds(&mut self, trace: &RequestTrace, lab: &Lab) -> bool {
        let (now, seen) = (lab.now(), trace.seen(lab.now()));
        if seen == Seen::Waiting {
            return true;
        }
        let Some(met) = &self.met else { return self.changed_at.is_none() };
        if now < self.next_check {
            return true;
        }
        let calm_us = now.since_us(self.changed_at.unwrap_or(self.since));
        self.next_check = now.after_us((calm_us / BACKOFF_DIVISOR).clamp(SECOND_US, MAX_PAUSE_US));
        if repeat(trace, lab) == Some(seen) {
            return true;
        }
        if repeat(trace, met) == Some(seen) {
            return false;
        }
        // The repetition differs by itself: it reaches another replica, or lacks `curl -k`.
        self.met = None;
        self.changed_at.is_none()
    }
}

/// The result of the same request on a copy of a lab, if its trace is enough to send it again.
fn repeat(trace: &RequestTrace, lab: &Lab) -> Option<Seen> {
    let Asked { scheme, host, port, path, is_plain } = &trace.asked;
    let tls = (*scheme == Scheme::Https).then(|| Hello::new(host, true));
    let origin = match trace.caller {
        _ if !is_plain && tls.is_none() => return None,
        Station::Outside => Origin::Outside,
        Station::Machine(machine) => Origin::Machine(machine),
        Station::Port(_) | Station::Balancer(_) | Station::Container(_) => return None,
    };
    let request =
        HttpRequest { tls, patience_us: Some(PATIENCE_US), ..HttpRequest::get(host, *port, path) };
    let mut copy = lab.scratch_copy();
    let id = copy.request_with(origin, host, *port, request);
    copy.watch_request(id, Occasion::Map(lab.now()));
    let deadline = lab.now().after_us(PATIENCE_US);
    while copy.request_trace(id)?.seen(copy.now()) == Seen::Waiting && copy.step(deadline) {}
    Some(copy.request_trace(id)?.seen(deadline))
}

impl Results {
    fn follow(&mut self, trace: &RequestTrace, lab: &Lab, marks: &[Mark], may_repeat: bool) {
        if let Some(watch) = &mut self.newest {
            watch.follow(lab, marks);
            if watch.changed_at.is_some() {
                let older = trace.id.0.checked_sub(1).map(RequestId);
                self.last_past = self.last_past.max(older);
            }
        }
        if self.last_past == Some(trace.id) {
            return;
        }
        self.newest.take_if(|watch| watch.id != trace.id);
        let watch = self.newest.get_or_insert_with(|| Watch::new(trace.id, lab, marks));
        if may_repeat && !watch.holds(trace, lab) {
            (self.last_past, self.newest) = (Some(trace.id), None);
        }
    }
}

impl OpenLab {
    /// Evaluates the conditions again. A result that has once been past stays so.
    pub(in crate::open_lab) fn last_past_request(&mut self) -> Option<RequestId> {
        // An undo forgets the requests, and later ones get their numbers.
        let Some((newest, _)) = self.screen.sources.traces.first() else {
            self.screen.results = Results::default();
            return None;
        };
        let (lab, watcher) = (self.history.playthrough().workbench().lab(), self.history.witness());
        // A command's output does not wait for a repetition.
        let may_repeat = watcher.fleeting.ended.is_none();
        self.screen.results.follow(newest, lab, &watcher.annals.marks, may_repeat);
        self.screen.results.last_past
    }
}
