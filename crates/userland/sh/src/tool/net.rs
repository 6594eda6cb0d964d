//! Tools that use the network: `curl`, `wget`, `ping`, `nslookup`, `nc`, `ip` …

pub(crate) mod fetch;
mod ip;
mod names;
mod ping;

use super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask, Facts, Interface, Listener};
use fetch::Fetch;
use names::{connect, lookup};
use os::NetAnswer;
use os::getopt::Args;
use os::options;
use ping::Ping;
use serde::{Deserialize, Serialize};

/// One of these tools under way.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Net {
    Fetch(Box<Fetch>),
    Ping(Box<Ping>),
    Lookup,
    Connect,
    /// `ip`, `ifconfig`, `ss`: told by the place's facts.
    Facts,
}

impl Net {
    pub(crate) fn find(name: &str) -> Option<Self> {
        Some(match name {
            "curl" | "wget" => Self::Fetch(Box::default()),
            "ping" => Self::Ping(Box::default()),
            "nslookup" | "dig" | "host" | "getent" => Self::Lookup,
            "nc" | "ncat" | "telnet" => Self::Connect,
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
            (Self::Connect, event) => connect(ctx, event),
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
            listeners(ctx, facts);
            Flow::Exit(0)
        }
    }
}

/// `ss` and `netstat`: only what listens; connections are over before anybody could look.
fn listeners(ctx: &mut Ctx<'_>, facts: &Facts) {
    let options = options! { "-t" "--tcp", "-u" "--udp", "-l" "--listening", "-n" "--numeric" };
    let args = Args::new(&ctx.args(), options);
    let has = |letter| args.has_letter(letter);
    let both = has('t') == has('u');
    let wanted = facts.listening.iter().filter(|l| both || l.udp == has('u'));
    let netstat = ctx.name() == "netstat";
    let columns = if netstat {
        ctx.line("Active Internet connections (only servers)");
        (
            "Proto Recv-Q Send-Q Local Address           Foreign Address         State",
            "PID/Program name",
        )
    } else {
        ("Netid State  Recv-Q Send-Q Local Address:Port  Peer Address:Port", "Process")
    };
    let process = if has('p') { columns.1 } else { "" };
    let gap = if netstat { 6 } else { 0 };
    ctx.line(format!("{} {:gap$}{process}", columns.0, "").trim_end());
    for Listener { port, udp, is_loopback_only, program: (pid, name) } in wanted {
        let protocol = if *udp { "udp" } else { "tcp" };
        let line = if netstat {
            let state = if *udp { "" } else { "LISTEN" };
            let program = if has('p') { format!("{pid}/{name}") } else { String::new() };
            let (family, own, peer) = match is_loopback_only {
                true => (' ', format!("127.0.0.1:{port}"), "0.0.0.0:*"),
                false => ('6', format!(":::{port}"), ":::*"),
            };
            format!("{protocol}{family}       0      0 {own:<23} {peer:<23} {state:<11} {program}")
        } else {
            let state = if *udp { "UNCONN" } else { "LISTEN" };
            let users = format!("users:((\"{name}\",pid={pid},fd=7))");
            let program = if has('p') { users } else { String::new() };
            let (host, peer) =
                if *is_loopback_only { ("127.0.0.1", "0.0.0.0:*") } else { ("*", "*:*") };
            let own = format!("{host}:{port:<5}");
            format!("{protocol}   {state} 0      4096   {own:>19} {peer:>14}     {program}")
        };
        ctx.line(line.trim_end());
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
