//! `nc` as a test of ports. Its words and its test of UDP are those of OpenBSD's netcat 1.219.
//!
//! **Left out:** listening, data, the names of ports, and the words of other netcats.

use super::{connect_error, only_connects, tried_address};
use crate::step::{Answer, Ask};
use crate::tool::{Ctx, Event, Flow, misc};
use os::getopt::Args;
use os::{NetAnswer, NetRequest, options};
use std::collections::VecDeque;
use std::ops::RangeInclusive;

/// Without `-w`, a UDP port that has not refused for so long counts as open.
const UDP_TEST_US: u64 = 3_000_000;
/// The ports of one scan.
const MAX_PORTS: usize = 1_024;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Netcat {
    host: String,
    /// The host as messages name it, with its address once that is known.
    shown: String,
    port: u16,
    later_ports: VecDeque<u16>,
    wait_us: Option<u64>,
    is_udp: bool,
    is_verbose: bool,
    only_scans: bool,
    has_succeeded: bool,
}

/// Reads `80` or `80-90`.
fn port_range(word: &str) -> Option<RangeInclusive<u16>> {
    let (first, last) = word.split_once('-').unwrap_or((word, word));
    let (first, last): (u16, u16) = (first.parse().ok()?, last.parse().ok()?);
    Some(first.min(last)..=first.max(last))
}

impl Netcat {
    pub(super) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        match event {
            Event::Start => self.start(ctx),
            Event::Answer(Answer::Net(answer)) => self.answered(ctx, &answer),
            _ if self.is_udp => self.succeed(ctx),
            _ => self.fail(ctx, "timed out: Operation now in progress"),
        }
    }

    fn start(&mut self, ctx: &mut Ctx<'_>) -> Flow {
        let options = options! {
            "-w": Value, "-i": Value, "-p": Value, "-q": Value, "-s": Value, "-u" "--udp",
            "-l" "--listen", "-v" "--verbose", "-z",
        };
        let args = Args::new(&ctx.args(), options);
        if let Some(option) = ["-l", "-U", "-e", "-x", "-6"].into_iter().find(|own| args.has(own)) {
            return ctx.fail(api::not_modelled(option));
        }
        let ranges: Option<Vec<_>> = args.operands(1).iter().map(|word| port_range(word)).collect();
        self.later_ports = ranges.into_iter().flatten().flatten().take(MAX_PORTS + 1).collect();
        if self.later_ports.is_empty() {
            ctx.complain(format!("usage: {} [-uvz] [-w timeout] [destination] [port]", ctx.name()));
            return Flow::Exit(1);
        }
        if self.later_ports.len() > MAX_PORTS {
            return ctx.fail(api::not_modelled(api::note!("note.net.scan", most = MAX_PORTS)));
        }
        args.operand(0).clone_into(&mut self.host);
        self.shown.clone_from(&self.host);
        self.wait_us = args.value("-w").and_then(misc::duration_us);
        self.is_udp = args.has("-u");
        self.is_verbose = args.has("-v");
        self.only_scans = args.has("-z");
        self.next_port()
    }

    fn next_port(&mut self) -> Flow {
        let Some(port) = self.later_ports.pop_front() else {
            return Flow::Exit(i32::from(!self.has_succeeded));
        };
        self.port = port;
        if self.is_udp {
            return Flow::Ask(Ask::Net(NetRequest::datagram(&self.host, port)));
        }
        let ask = Ask::Net(NetRequest::Connect { host: self.host.clone(), port, trace: None });
        match self.wait_us {
            Some(us) => Flow::Within { ask, us },
            None => Flow::Ask(ask),
        }
    }

    fn answered(&mut self, ctx: &mut Ctx<'_>, answer: &NetAnswer) -> Flow {
        let (host, port) = (&self.host, self.port);
        let Some(address) = tried_address(answer) else {
            return ctx.fail(format!(
                "getaddrinfo for host \"{host}\" port {port}: Name or service not known"
            ));
        };
        if address != host {
            self.shown = format!("{host} ({address})");
        }
        if self.is_udp {
            return self.test_udp(ctx, answer);
        }
        match connect_error(answer) {
            Some(error) => self.fail(ctx, &format!("failed: {error}")),
            None => self.succeed(ctx),
        }
    }

    /// Only `-v` waits for a refusal, and then fails without a word.
    fn test_udp(&mut self, ctx: &mut Ctx<'_>, answer: &NetAnswer) -> Flow {
        if !self.is_verbose {
            return self.succeed(ctx);
        }
        if matches!(answer, NetAnswer::Refused { .. }) {
            return self.next_port();
        }
        if matches!(answer, NetAnswer::Reached { .. }) {
            let really = api::note!("note.net.udp-really");
            ctx.complain(api::not_modelled_but(api::note!("note.net.udp"), really));
        }
        Flow::Ask(Ask::Sleep(self.wait_us.unwrap_or(UDP_TEST_US)))
    }

    fn succeed(&mut self, ctx: &mut Ctx<'_>) -> Flow {
        let Self { shown, port, .. } = &*self;
        if self.is_verbose {
            let protocol = if self.is_udp { "udp" } else { "tcp" };
            ctx.complain(format!("Connection to {shown} {port} port [{protocol}/*] succeeded!"));
        }
        if !self.only_scans {
            ctx.complain(only_connects());
        }
        self.has_succeeded = true;
        self.next_port()
    }

    fn fail(&mut self, ctx: &mut Ctx<'_>, outcome: &str) -> Flow {
        let Self { shown, port, .. } = &*self;
        if self.is_verbose {
            ctx.complain(format!("nc: connect to {shown} port {port} (tcp) {outcome}"));
        }
        self.next_port()
    }
}
