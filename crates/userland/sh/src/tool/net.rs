//! Tools that use the network: `curl`, `wget`, `ping`, `nslookup`, `nc`, `ip` …

pub(crate) mod fetch;
mod ip;
mod names;
mod netcat;
mod ping;
mod sockets;
mod telnet;

use super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask, Facts, Interface};
use fetch::Fetch;
use names::lookup;
use netcat::Netcat;
use os::NetAnswer;
use ping::Ping;
use telnet::Telnet;

/// One of these tools under way.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Net {
    Fetch(Box<Fetch>),
    Ping(Box<Ping>),
    Lookup,
    Netcat(Box<Netcat>),
    Telnet(Telnet),
    /// `ip`, `ifconfig`, `ss`: told by the place's facts.
    Facts,
}

impl Net {
    pub(crate) fn find(name: &str) -> Option<Self> {
        Some(match name {
            "curl" | "wget" => Self::Fetch(Box::default()),
            "ping" => Self::Ping(Box::default()),
            "nslookup" | "dig" | "host" | "getent" => Self::Lookup,
            "nc" | "ncat" => Self::Netcat(Box::default()),
            "telnet" => Self::Telnet(Telnet::Resolving),
            "ip" | "ifconfig" | "ss" | "netstat" => Self::Facts,
            _ => return None,
        })
    }

    pub(crate) fn resume(&mut self, ctx: &mut Ctx<'_>, event: Event) -> Flow {
        match (self, event) {
            (Self::Ping(ping), event) => ping.resume(ctx, event),
            (_, Event::Interrupt) => Flow::Exit(130),
            (Self::Fetch(fetch), event) => fetch.resume(ctx, event),
            (Self::Lookup, event) => lookup(ctx, event),
            (Self::Netcat(netcat), event) => netcat.resume(ctx, event),
            (Self::Telnet(telnet), event) => telnet.resume(ctx, event),
            (Self::Facts, Event::Answer(Answer::Facts(facts))) => tell(ctx, &facts),
            (Self::Facts, _) => Flow::Ask(Ask::Facts),
        }
    }
}

/// The system's words for a connection to an address that was not made.
pub(crate) const fn connect_error(answer: &NetAnswer) -> Option<&'static str> {
    match answer {
        NetAnswer::Refused { .. } => Some("Connection refused"),
        NetAnswer::Unreachable { .. } => Some("No route to host"),
        NetAnswer::NoAnswer { .. } => Some("Connection timed out"),
        _ => None,
    }
}

/// The address to which a connection or a datagram went.
fn tried_address(answer: &NetAnswer) -> Option<&str> {
    match answer {
        NetAnswer::Reached { addr, .. }
        | NetAnswer::Refused { addr }
        | NetAnswer::Unreachable { addr }
        | NetAnswer::NoAnswer { addr } => Some(addr),
        _ => None,
    }
}

/// The note for a tool that would go on to talk over its connection.
pub(crate) fn only_connects() -> api::Note {
    api::not_modelled_but(api::note!("note.net.talk"), api::note!("note.net.only-connects"))
}

/// A text as part of an address.
pub(super) fn percent_encoded(text: &str) -> String {
    let one = |byte: u8| match byte {
        b'-' | b'_' | b'.' | b'~' | b'0'..=b'9' | b'a'..=b'z' | b'A'..=b'Z' => {
            char::from(byte).into()
        }
        _ => format!("%{byte:02X}"),
    };
    text.bytes().map(one).collect()
}

fn tell(ctx: &mut Ctx<'_>, facts: &Facts) -> Flow {
    match ctx.name() {
        "ip" => ip::ip(ctx, facts),
        "ifconfig" => {
            let words = ctx.args();
            if let Some(change) = words.get(1) {
                return ctx.fail(api::not_modelled(change));
            }
            let named = words.first().filter(|word| *word != "-a");
            for i in facts.interfaces.iter().filter(|i| named.is_none_or(|w| *w == i.name)) {
                ctx.print(ifconfig(i));
            }
            Flow::Exit(0)
        }
        _ => {
            sockets::list(ctx, facts);
            Flow::Exit(0)
        }
    }
}

fn ifconfig(i: &Interface) -> String {
    let addr = i.cidr.split('/').next().unwrap_or("");
    let kind = if i.name == "lo" { "Local Loopback" } else { "Ethernet  HWaddr " };
    let mac = if i.name == "lo" { "" } else { i.mac.as_str() };
    format!(
        "{:<9} Link encap:{kind}{}\n          inet addr:{addr}\n          {}RUNNING  MTU:1500  \
            Metric:1\n\n",
        i.name,
        mac.to_uppercase(),
        if i.up { "UP " } else { "" }
    )
}
