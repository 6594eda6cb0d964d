//! `telnet` as a test of a port, in the words of GNU inetutils 2.4 or of BusyBox.
//!
//! **Left out:** the session, options and telnet's own prompt.

use super::names::is_address;
use super::{connect_error, only_connects, tried_address};
use crate::step::{Answer, Ask};
use crate::tool::{Ctx, Event, Flow};
use os::{NetAnswer, NetRequest};

const USUAL_PORT: u16 = 23;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Telnet {
    Resolving,
    /// A name from `/etc/hosts` shows its address only with the connection's outcome.
    Connecting {
        has_told_address: bool,
    },
}

fn destination(words: &[String]) -> Option<(&str, u16)> {
    match words {
        [host] if !host.starts_with('-') => Some((host, USUAL_PORT)),
        [host, port] => Some((host, port.parse().ok()?)),
        _ => None,
    }
}

impl Telnet {
    pub(super) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        let words = ctx.args();
        let Some((host, port)) = destination(&words) else {
            let instead = api::note!("note.available", names = "`telnet HOST PORT`");
            let what = api::note!("note.use-of", name = "telnet");
            return ctx.fail(api::not_modelled_but(what, instead));
        };
        let address = match (&*self, event) {
            (Self::Connecting { has_told_address }, Event::Answer(Answer::Net(answer))) => {
                tell_address(ctx, tried_address(&answer).filter(|_| !has_told_address));
                return tell_outcome(ctx, host, port, &answer);
            }
            (_, Event::Start) if is_address(host) => Some(host.to_owned()),
            (_, Event::Start) => return Flow::Ask(Ask::Net(NetRequest::Dns { name: host.into() })),
            (_, Event::Answer(Answer::Net(NetAnswer::Addresses { addrs, .. }))) => {
                addrs.into_iter().next()
            }
            _ => None,
        };
        tell_address(ctx, address.as_deref());
        *self = Self::Connecting { has_told_address: address.is_some() };
        Flow::Ask(Ask::Net(NetRequest::Connect { host: host.to_owned(), port, trace: None }))
    }
}

fn tell_address(ctx: &mut Ctx<'_>, address: Option<&str>) {
    if let Some(address) = address.filter(|_| !ctx.env.busybox) {
        ctx.print(format!("Trying {address}...\n"));
    }
}

fn tell_outcome(ctx: &mut Ctx<'_>, host: &str, port: u16, answer: &NetAnswer) -> Flow {
    let is_busybox = ctx.env.busybox;
    match (tried_address(answer), connect_error(answer)) {
        (None, _) if is_busybox => ctx.fail(format!("bad address '{host}'")),
        (None, _) => {
            ctx.complain(format!(
                "Server lookup failure:  {host}:{port}, Name or service not known"
            ));
            Flow::Exit(1)
        }
        (Some(address), Some(error)) if is_busybox => {
            ctx.fail(format!("can't connect to remote host ({address}): {error}"))
        }
        (Some(_), Some(error)) => ctx.fail(format!("Unable to connect to remote host: {error}")),
        (Some(_), None) => {
            let escape = if is_busybox { "" } else { ".\nEscape character is '^]'." };
            ctx.print(format!("Connected to {host}{escape}\n"));
            ctx.complain(only_connects());
            Flow::Exit(0)
        }
    }
}
