//! `ip`: addresses, links and routes. Texts are iproute2's, in plain containers busybox's.
//!
//! **Left out:** every change, IPv6, and the other objects. Each says so.

use crate::step::{Facts, Interface};
use crate::tool::{Ctx, Flow};
use api::Complaint;
use std::net::Ipv4Addr;

const OTHER_OBJECTS: [&str; 8] =
    ["neighbour", "rule", "netns", "maddress", "tunnel", "monitor", "xfrm", "tuntap"];

/// A complaint, and the exit status.
type Done<T = ()> = Result<T, (Complaint, i32)>;

fn lacking<T>(what: &str) -> Done<T> {
    Err((api::not_modelled(what).behind("ip: ").into(), 1))
}

#[derive(Clone, Copy, Default)]
struct Style {
    one_line: bool,
    brief: bool,
    /// `-4`: nothing is said of a card's own address.
    inet: bool,
    busybox: bool,
}

/// What the words behind `show` ask for.
#[derive(Default)]
struct Selectors<'a> {
    /// A device, or for routes a destination.
    name: Option<&'a str>,
    device: Option<&'a str>,
    scope: Option<&'a str>,
    label: Option<&'a str>,
    to: Option<&'a str>,
}

impl<'a> Selectors<'a> {
    fn read(words: &[&'a str]) -> Done<Self> {
        let (mut all, mut words) = (Self::default(), words.iter().copied());
        while let Some(word) = words.next() {
            let place = match word {
                "dev" => &mut all.device,
                "scope" => &mut all.scope,
                "label" => &mut all.label,
                "to" => &mut all.to,
                // all cards are switched on, and each has one address that stays
                "up" | "primary" | "permanent" => continue,
                "type" | "master" | "table" | "proto" | "via" | "src" | "dynamic" | "secondary"
                | "match" | "root" => return lacking(word),
                name => {
                    all.name = Some(name);
                    continue;
                }
            };
            let incomplete = || ("Command line is not complete. Try option \"help\"".into(), 255);
            *place = Some(words.next().ok_or_else(incomplete)?);
        }
        match all.scope {
            None | Some("global" | "host" | "link" | "site") => Ok(all),
            Some(scope) => Err((
                format!("Error: argument \"{scope}\" is wrong: invalid \"scope\"\n").into(),
                255,
            )),
        }
    }
}

pub(super) fn ip(ctx: &mut Ctx<'_>, facts: &Facts) -> Flow {
    let Err((why, status)) = run(ctx, facts) else { return Flow::Exit(0) };
    ctx.complain(why);
    Flow::Exit(status)
}

fn run(ctx: &mut Ctx<'_>, facts: &Facts) -> Done {
    let (mut style, mut rest) =
        (Style { busybox: ctx.env.busybox, ..Style::default() }, Vec::new());
    let mut words = ctx.words.iter().skip(1).map(String::as_str);
    while let Some(word) = words.next() {
        match word.strip_prefix('-').map(|flag| flag.trim_start_matches('-')) {
            None => rest.push(word),
            Some("o" | "oneline") => style.one_line = true,
            Some("br" | "brief") => style.brief = true,
            Some("4") => style.inet = true,
            Some("f" | "family") if words.next() == Some("inet") => style.inet = true,
            Some("c" | "color") => {}
            Some(_) => return lacking(word),
        }
    }
    let Some((object, rest)) = rest.split_first() else {
        return Err(("Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }".into(), 255));
    };
    let (verb, rest) = rest.split_first().unwrap_or((&"show", &[]));
    let shows = ["show", "list", "lst"].iter().any(|whole| whole.starts_with(verb));
    match ["address", "route", "link"].into_iter().find(|whole| whole.starts_with(object)) {
        Some("route") if "get".starts_with(verb) => way_to(ctx, facts, rest),
        Some(whole) if !shows => lacking(&format!("{whole} {verb}")),
        Some("route") => routes(ctx, facts, &Selectors::read(rest)?),
        Some(whole) => cards(ctx, facts, &Selectors::read(rest)?, style, whole == "address"),
        None if OTHER_OBJECTS.iter().any(|whole| whole.starts_with(object)) => lacking(object),
        None => Err((format!("Object \"{object}\" is unknown, try \"ip help\".").into(), 1)),
    }
}

fn cards(
    ctx: &mut Ctx<'_>,
    facts: &Facts,
    wanted: &Selectors<'_>,
    style: Style,
    addresses: bool,
) -> Done {
    let device = wanted.device.or(wanted.name);
    if let Some(device) = device.filter(|name| facts.interfaces.iter().all(|i| i.name != *name)) {
        return Err((format!("Device \"{device}\" does not exist.").into(), 1));
    }
    for i in &facts.interfaces {
        let scope = if i.name == "lo" { "host" } else { "global" };
        let fits = device.is_none_or(|name| name == i.name)
            && wanted.scope.is_none_or(|own| own == scope)
            && wanted.label.is_none_or(|pattern| os::files::matches(pattern, &i.name))
            && wanted.to.is_none_or(|net| network(net, address(i)) == network(net, net));
        if !fits {
            continue;
        }
        let ((flags, state), link) = (condition(i), link(i, style.busybox));
        let broadcast = if i.broadcast.is_empty() { "" } else { " brd " };
        let line = format!("inet {}{broadcast}{} scope {scope} {}", i.cidr, i.broadcast, i.name);
        let forever = "       valid_lft forever preferred_lft forever";
        ctx.print(match (addresses, style.brief, style.one_line) {
            (true, true, _) => format!("{:<16} {state:<14} {} \n", i.name, i.cidr),
            (true, _, true) => format!("{}: {}    {line}\\{forever}\n", i.index, i.name),
            (true, ..) => {
                let link = link.split_inclusive('\n').take(if style.inet { 1 } else { 2 });
                format!("{}    {line}\n{forever}\n", link.collect::<String>())
            }
            (false, true, _) => format!("{:<16} {state:<14} {} <{flags}> \n", i.name, mac(i)),
            (false, _, true) => link.replacen('\n', "\\", 1),
            (false, ..) => link,
        });
    }
    Ok(())
}

fn routes(ctx: &mut Ctx<'_>, facts: &Facts, wanted: &Selectors<'_>) -> Done {
    if let Some(device) =
        wanted.device.filter(|name| facts.interfaces.iter().all(|i| i.name != *name))
    {
        return Err((format!("Cannot find device \"{device}\"").into(), 1));
    }
    let to = wanted
        .to
        .or(wanted.name)
        .map(|to| if matches!(to, "0/0" | "0.0.0.0/0") { "default" } else { to });
    let fits = |net: &str, device: &str, scope| {
        to.is_none_or(|to| to == net)
            && wanted.device.is_none_or(|own| own == device)
            && wanted.scope.is_none_or(|own| own == scope)
    };
    // what was asked for is not said again
    let dev = |name: &str| wanted.device.map_or_else(|| format!("dev {name} "), |_| String::new());
    let scope = wanted.scope.map_or("scope link ", |_| "");
    if let Some((via, device)) =
        facts.default_route.as_ref().filter(|it| fits("default", &it.1, "global"))
    {
        ctx.print(format!("default via {via} {}\n", dev(device)));
    }
    for i in facts.interfaces.iter().filter(|i| i.name != "lo") {
        let net = network(&i.cidr, &i.cidr).unwrap_or_default();
        let (proto, gap) = if ctx.env.busybox { ("", " ") } else { ("proto kernel ", "") };
        if fits(&net, &i.name, "link") {
            ctx.print(format!("{net} {}{proto}{scope}{gap}src {} \n", dev(&i.name), address(i)));
        }
    }
    Ok(())
}

/// `ip route get`
fn way_to(ctx: &mut Ctx<'_>, facts: &Facts, words: &[&str]) -> Done {
    let ([typed] | ["to", typed]) = words else {
        return lacking(&format!("route get {}", words.join(" ")));
    };
    // scripts write `1` for 1.0.0.0
    let zeros = ".0".repeat(3_usize.saturating_sub(typed.matches('.').count()));
    let to = format!("{typed}{zeros}");
    if to.parse::<Ipv4Addr>().is_err() {
        return Err((
            format!("Error: any valid prefix is expected rather than \"{typed}\".").into(),
            1,
        ));
    }
    let near = facts.interfaces.iter().find(|i| network(&i.cidr, &to) == network(&i.cidr, &i.cidr));
    let far = facts.default_route.as_ref().and_then(|(via, device)| {
        Some((via, facts.interfaces.iter().find(|i| i.name == *device)?))
    });
    let (way, card, cache) = match (near, far) {
        (Some(i), _) if i.name == "lo" || address(i) == to => {
            (format!("local {to} dev lo"), i, "<local> ")
        }
        (Some(i), _) => (format!("{to} dev {}", i.name), i, ""),
        (None, Some((via, i))) => (format!("{to} via {via} dev {}", i.name), i, ""),
        (None, None) => return Err(("RTNETLINK answers: Network is unreachable".into(), 2)),
    };
    ctx.print(match ctx.env.busybox {
        true => format!("{way}  src {} \n", address(card)),
        false => format!("{way} src {} uid 0 \n    cache {cache}\n", address(card)),
    });
    Ok(())
}

fn address(i: &Interface) -> &str {
    i.cidr.split('/').next().unwrap_or_default()
}

fn mac(i: &Interface) -> &str {
    if i.name == "lo" { "00:00:00:00:00:00" } else { &i.mac }
}

/// A card's flags and its state.
fn condition(i: &Interface) -> (&'static str, &'static str) {
    match (i.name.as_str(), i.up) {
        ("lo", _) => ("LOOPBACK,UP,LOWER_UP", "UNKNOWN"),
        (_, true) => ("BROADCAST,MULTICAST,UP,LOWER_UP", "UP"),
        (_, false) => ("NO-CARRIER,BROADCAST,MULTICAST,UP", "DOWN"),
    }
}

fn link(i: &Interface, busybox: bool) -> String {
    let (flags, state) = condition(i);
    // a container's interface is one end of a pair whose other end is the machine's
    let (name, flags) = match busybox && i.name != "lo" {
        true => (format!("{}@if{}", i.name, i.index + 1), format!("{flags},M-DOWN")),
        false => (i.name.clone(), flags.to_owned()),
    };
    let mtu = i.mtu;
    let mac = mac(i);
    let (kind, broadcast) =
        if i.name == "lo" { ("loopback", mac) } else { ("ether", "ff:ff:ff:ff:ff:ff") };
    let rest = match busybox {
        true if i.name == "lo" => "qlen 1000".to_owned(),
        true => String::new(),
        false => format!("state {state} group default qlen 1000"),
    };
    format!(
        "{}: {}: <{flags}> mtu {mtu} qdisc noqueue {rest}\n    link/{kind} {mac} brd {broadcast}\n",
        i.index, name
    )
}

/// The network of an address under the mask of `cidr`: `192.168.0.0/24`.
fn network(cidr: &str, address: &str) -> Option<String> {
    let bits: u32 = cidr.split_once('/').map_or("32", |(_, bits)| bits).parse().ok()?;
    let mask = u32::MAX.checked_shl(32_u32.checked_sub(bits)?).unwrap_or(0);
    let address: Ipv4Addr = address.split('/').next()?.parse().ok()?;
    Some(format!("{}/{bits}", Ipv4Addr::from_bits(address.to_bits() & mask)))
}
