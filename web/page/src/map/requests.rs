//! Web requests that are made on the map, and their replies.

use super::State;
use crate::picture::Picture;
use crate::shared::{Effect, Intent, Mode, Shared, Tab, set};
use lab::{HttpOutcome, HttpReply};
use share::Rc;
use shell::DeskInput;
use wire::Order;

fn ask(host: &str, port: u16) -> DeskInput {
    DeskInput::Request { host: host.to_owned(), port, path: "/".into(), from: None }
}

/// Requests of one burst.
const BURST: u32 = 100;

/// A request that was made and what came of it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Shown {
    pub(crate) host: String,
    pub(crate) port: u16,
    /// Absent while it is on its way.
    pub(crate) reply: Option<Rc<HttpReply>>,
    /// The cluster as the request met it.
    pub(crate) picture: Rc<Picture>,
}

impl Shown {
    /// Whether the cluster has changed since the reply.
    pub(crate) fn is_stale(&self, now: &Picture) -> bool {
        self.reply.is_some() && !self.picture.routes_like(now)
    }
}

/// A hundred requests to one port.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Burst {
    pub(crate) host: String,
    pub(crate) port: u16,
    pub(crate) sent: u32,
    /// (label, service hue, answers), in the order of first answer.
    pub(crate) answers: Vec<(String, u8, u32)>,
    pub(crate) failed: u32,
}

impl Burst {
    /// Replies so far.
    pub(crate) fn seen(&self) -> u32 {
        self.answers.iter().map(|a| a.2).sum::<u32>() + self.failed
    }
}

impl State {
    pub(super) fn request(&mut self, shared: &mut Shared, host: String, port: u16) -> Vec<Effect> {
        let input = ask(&host, port);
        self.burst = None;
        self.picked = None;
        self.request = Some(Shown { host, port, reply: None, picture: shared.picture.clone() });
        if shared.tab == Tab::Terminal {
            shared.tab = Tab::Map;
        }
        vec![Effect::Ask(Intent::Mode(Mode::Map)), Effect::Desk(Order::Input(input))]
    }

    pub(super) fn burst(&mut self, host: String, port: u16) -> Vec<Effect> {
        let input = ask(&host, port);
        self.burst = Some(Burst { host, port, sent: BURST, ..Burst::default() });
        vec![Effect::Desk(Order::Repeat(BURST, input))]
    }

    pub(crate) fn close_request(&mut self) -> Vec<Effect> {
        self.request = None;
        set(&mut self.burst, None)
    }

    pub(crate) fn take_replies(
        &mut self,
        shared: &mut Shared,
        replies: Vec<HttpReply>,
    ) -> Vec<Effect> {
        for reply in replies {
            let who = label(&shared.picture, &reply);
            if let Some(burst) = &mut self.burst
                && burst.host == reply.host
                && burst.port == reply.port
                && burst.seen() < burst.sent
            {
                count(burst, who);
            } else {
                self.burst.take_if(|burst| burst.seen() >= burst.sent);
            }
            let (host, port, picture) = (reply.host.clone(), reply.port, shared.picture.clone());
            self.request = Some(Shown { host, port, reply: Some(Rc::new(reply)), picture });
        }
        Vec::new()
    }
}

/// The answering task as a label: `.1 node3`, or the container's short id.
fn label(picture: &Picture, reply: &HttpReply) -> Option<(String, u8)> {
    let HttpOutcome::Ok { machine, task, container, .. } = &reply.outcome else { return None };
    let card = picture.cards.get(machine.0 as usize);
    let on = card.map_or("", |c| c.name.as_str());
    let found = task.and_then(|id| picture.task(id)).map(|(_, t)| (t.short.clone(), t.hue));
    let (who, hue) = found.unwrap_or_else(|| (container.short(), 0));
    Some((format!("{who} {on}"), hue))
}

fn count(burst: &mut Burst, who: Option<(String, u8)>) {
    let Some((label, hue)) = who else {
        burst.failed += 1;
        return;
    };
    match burst.answers.iter_mut().find(|a| a.0 == label) {
        Some(answer) => answer.2 += 1,
        None => burst.answers.push((label, hue, 1)),
    }
}
