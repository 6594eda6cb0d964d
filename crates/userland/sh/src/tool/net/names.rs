//! `nslookup`, `getent`, `dig` and `host`: one question to the network each.
//!
//! **Left out:** records other than A and PTR.

use super::super::{Ctx, Event, Flow};
use crate::step::{Answer, Ask};
use os::net::{NetAnswer, NetRequest};

#[rustfmt::skip] // one name a line would fill half a page
const RECORD_TYPES: [&str; 14] = [
    "A", "AAAA", "ANY", "AXFR", "CAA", "CNAME", "DNSKEY", "DS", "MX", "NS", "PTR", "SOA", "SRV",
    "TXT",
];

/// What a command line asks.
#[derive(Default)]
struct Query {
    name: Option<String>,
    server: Option<String>,
    /// In capitals.
    record: Option<String>,
}

impl Query {
    fn read(tool: &str, words: Vec<String>) -> Self {
        let (mut query, mut operands) = (Self::default(), Vec::new());
        let mut words = words.into_iter();
        while let Some(word) = words.next() {
            let capitals = word.to_ascii_uppercase();
            let is_type = RECORD_TYPES.contains(&capitals.as_str());
            match capitals.split_once('=') {
                Some(("-TYPE" | "-Q" | "-QUERY" | "-QUERYTYPE", record)) => {
                    query.record = Some(record.to_owned());
                }
                _ if word == "-t" => query.record = words.next().map(|it| it.to_ascii_uppercase()),
                _ if word.starts_with(['-', '+']) => {}
                _ if let Some(server) = word.strip_prefix('@') => {
                    query.server = Some(server.into())
                }
                _ if tool == "dig" && is_type => query.record = Some(capitals),
                _ => operands.push(word),
            }
        }
        let mut operands = operands.into_iter().skip(usize::from(tool == "getent"));
        query.name = operands.next();
        if matches!(tool, "nslookup" | "host") {
            query.server = operands.next();
        }
        query
    }
}

/// `nslookup`, `dig`, `host`, `getent`.
pub(super) fn lookup(ctx: &mut Ctx<'_>, event: Event) -> Flow {
    let Query { name, server, record } = Query::read(ctx.name(), ctx.args());
    let Some(name) = name else {
        let usage = format!("Usage: {} [HOST]", ctx.name());
        ctx.complain(usage);
        return Flow::Exit(1);
    };
    let is_reverse = is_address(&name) && ctx.name() != "getent";
    if let Some(record) = record.as_ref().filter(|it| *it != if is_reverse { "PTR" } else { "A" }) {
        ctx.complain(api::not_modelled(api::note!("note.net.dns-record", record)));
        return Flow::Exit(1);
    }
    let Event::Answer(Answer::Net(answer)) = event else {
        return Flow::Ask(Ask::Net(match server {
            _ if is_reverse => NetRequest::Reverse { addr: name },
            Some(server) => NetRequest::DnsAt { server, name },
            None => NetRequest::Dns { name },
        }));
    };
    match ctx.name() {
        "getent" => getent_tell(ctx, &name, ctx.words.get(1).map_or("", String::as_str), answer),
        "dig" => dig_tell(ctx, &name, answer),
        "host" => host_tell(ctx, &name, answer),
        _ => nslookup_tell(ctx, &name, answer, record.is_none()),
    }
}

pub(super) fn is_address(name: &str) -> bool {
    name.split('.').count() == 4 && name.chars().all(|c| c.is_ascii_digit() || c == '.')
}

/// The name under which an address is asked for.
fn zone(addr: &str) -> String {
    let mut parts: Vec<&str> = addr.split('.').collect();
    parts.reverse();
    format!("{}.in-addr.arpa", parts.join("."))
}

/// Without a type, `nslookup` also asks for AAAA records.
fn nslookup_tell(ctx: &mut Ctx<'_>, name: &str, answer: NetAnswer, asks_twice: bool) -> Flow {
    let server = match &answer {
        NetAnswer::Addresses { server, .. }
        | NetAnswer::Name { server, .. }
        | NetAnswer::UnknownName { server } => server.clone(),
        _ => {
            ctx.print(";; connection timed out; no servers could be reached\n\n");
            return Flow::Exit(1);
        }
    };
    ctx.print(format!("Server:\t\t{server}\nAddress:\t{server}:53\n\n"));
    match answer {
        NetAnswer::Addresses { addrs, .. } => {
            ctx.print("Non-authoritative answer:\n");
            for addr in addrs {
                ctx.print(format!("Name:\t{name}\nAddress: {addr}\n"));
            }
            ctx.print(if asks_twice { "\nNon-authoritative answer:\n\n" } else { "\n" });
            Flow::Exit(0)
        }
        NetAnswer::Name { name: found, .. } => {
            let zone = zone(name);
            ctx.print(format!("Non-authoritative answer:\n{zone}\tname = {found}\n\n"));
            Flow::Exit(0)
        }
        _ if is_address(name) => {
            ctx.print(format!("** server can't find {}: NXDOMAIN\n\n", zone(name)));
            Flow::Exit(1)
        }
        _ => {
            let line = format!("** server can't find {name}: NXDOMAIN\n\n");
            ctx.print(line.repeat(1 + usize::from(asks_twice)));
            Flow::Exit(1)
        }
    }
}

fn getent_tell(ctx: &mut Ctx<'_>, name: &str, base: &str, answer: NetAnswer) -> Flow {
    let NetAnswer::Addresses { addrs, .. } = answer else { return Flow::Exit(2) };
    for (k, addr) in addrs.iter().enumerate() {
        if base.starts_with("ahosts") {
            let label = if k == 0 { format!("STREAM {name}") } else { "STREAM".into() };
            ctx.print(format!("{addr:<15} {label}\n{addr:<15} DGRAM\n{addr:<15} RAW\n"));
        } else {
            ctx.print(format!("{addr:<15} {name}\n"));
        }
    }
    Flow::Exit(0)
}

fn dig_tell(ctx: &mut Ctx<'_>, name: &str, answer: NetAnswer) -> Flow {
    let short = ctx.words.iter().any(|w| w == "+short");
    let addrs = match answer {
        NetAnswer::Addresses { addrs, .. } => addrs,
        NetAnswer::Name { name, .. } => vec![format!("{name}.")],
        NetAnswer::UnknownName { .. } => Vec::new(),
        _ => {
            ctx.print(";; connection timed out; no servers could be reached\n");
            return Flow::Exit(9);
        }
    };
    if short {
        for addr in addrs {
            ctx.line(&addr);
        }
        return Flow::Exit(0);
    }
    let status = if addrs.is_empty() { "NXDOMAIN" } else { "NOERROR" };
    ctx.print(format!(
        ";; ->>HEADER<<- opcode: QUERY, status: {status}\n\n;; QUESTION \
            SECTION:\n;{name}.\t\t\tIN\tA\n"
    ));
    if !addrs.is_empty() {
        ctx.print("\n;; ANSWER SECTION:\n");
        for addr in addrs {
            ctx.print(format!("{name}.\t\t600\tIN\tA\t{addr}\n"));
        }
    }
    Flow::Exit(0)
}

fn host_tell(ctx: &mut Ctx<'_>, name: &str, answer: NetAnswer) -> Flow {
    match answer {
        NetAnswer::Addresses { addrs, .. } => {
            for addr in addrs {
                ctx.print(format!("{name} has address {addr}\n"));
            }
            Flow::Exit(0)
        }
        NetAnswer::Name { name: found, .. } => {
            ctx.print(format!("{name} domain name pointer {found}.\n"));
            Flow::Exit(0)
        }
        NetAnswer::UnknownName { .. } => {
            ctx.print(format!("Host {name} not found: 3(NXDOMAIN)\n"));
            Flow::Exit(1)
        }
        _ => {
            ctx.print(";; connection timed out; no servers could be reached\n");
            Flow::Exit(1)
        }
    }
}
