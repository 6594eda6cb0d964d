//! `ufw`, in the words of version 0.36.
//!
//! **Left out:** its questions, which count as answered with yes; rules for what goes out or is
//! routed, and for one interface or one address of the machine; its log.

use super::system::{Change, System};
use super::{Start, done, failed, noted};
use api::Protocol;
use lab::{Ufw, UfwAction, UfwRule};
use os::net::Range;

/// The most rules of a machine.
const MAX_RULES: usize = 200;

const ACTIONS: [(&str, UfwAction); 4] = [
    ("allow", UfwAction::Allow),
    ("limit", UfwAction::Limit),
    ("deny", UfwAction::Deny),
    ("reject", UfwAction::Reject),
];

/// Names of `/etc/services` and of applications, with their ports.
const NAMES: [(&str, &str); 7] = [
    ("ssh", "22/tcp"),
    ("http", "80/tcp"),
    ("https", "443"),
    ("nfs", "2049"),
    ("mysql", "3306/tcp"),
    ("postgresql", "5432/tcp"),
    ("OpenSSH", "22/tcp"),
];

/// Why a line is not carried out.
enum Refusal {
    /// ufw's own words.
    Error(String),
    /// The lab takes the line, and it changes nothing.
    NoEffect,
    Lacking,
}

fn error<T>(why: &str) -> Result<T, Refusal> {
    Err(Refusal::Error(why.to_owned()))
}

pub(crate) fn ufw(system: &mut System<'_>, args: &[&str]) -> Start {
    let words: Vec<&str> =
        args.iter().copied().filter(|it| !matches!(*it, "--force" | "-f")).collect();
    let mut ufw = system.lab().ufw(system.machine()).cloned().unwrap_or_default();
    let line = format!("ufw {}", words.join(" "));
    match carry_out(&mut ufw, &words) {
        Ok(text) => {
            system.change(Change::SetFirewall(ufw));
            done(text + "\n")
        }
        Err(Refusal::Error(why)) => failed(format!("ERROR: {why}\n"), 1),
        Err(Refusal::NoEffect) => noted(api::without_effect(&line)),
        Err(Refusal::Lacking) => super::lacking(&line),
    }
}

fn carry_out(ufw: &mut Ufw, words: &[&str]) -> Result<String, Refusal> {
    Ok(match words {
        [] => return error("not enough args"),
        ["enable"] => {
            ufw.is_active = true;
            "Firewall is active and enabled on system startup".to_owned()
        }
        ["disable"] => {
            ufw.is_active = false;
            "Firewall stopped and disabled on system startup".to_owned()
        }
        ["reload"] if ufw.is_active => "Firewall reloaded".to_owned(),
        ["reload"] => "Firewall not enabled (skipping reload)".to_owned(),
        ["reset"] => {
            *ufw = Ufw::default();
            "Backing up 'user.rules' to '/etc/ufw/user.rules.old'".to_owned()
        }
        ["version" | "--version"] => "ufw 0.36.2".to_owned(),
        ["app", "list"] => "Available applications:\n  OpenSSH".to_owned(),
        ["status", form @ ..] => status(ufw, form.first().copied().unwrap_or_default()),
        ["default", policy @ ("allow" | "deny" | "reject"), way @ ..] => {
            let way = way.first().copied().unwrap_or("incoming");
            match (way, *policy) {
                ("incoming", _) => ufw.policy = action(policy)?.verdict(),
                ("outgoing", "allow") => {}
                _ => return Err(Refusal::NoEffect),
            }
            format!(
                "Default {way} policy changed to '{policy}'\n\
                 (be sure to update your rules accordingly)"
            )
        }
        ["logging", ..] => return Err(Refusal::NoEffect),
        ["delete", number] if let Ok(number) = number.parse::<usize>() => {
            if !(1..=ufw.rules.len()).contains(&number) {
                let is_twin = (1..=rows(ufw).count()).contains(&number);
                return if is_twin {
                    Err(Refusal::NoEffect)
                } else {
                    error(&format!("Could not find rule '{number}'"))
                };
            }
            ufw.rules.remove(number - 1);
            if ufw.is_active { "Rule deleted" } else { "Rules updated" }.to_owned()
        }
        ["delete", rest @ ..] => {
            let rule = rule(rest)?;
            let at =
                ufw.rules.iter().position(|it| is_alike(it, &rule) && it.action == rule.action);
            match at.map(|at| ufw.rules.remove(at)) {
                Some(_) => changed(ufw, &rule, "Rule deleted"),
                None => twice(&rule, "Could not delete non-existent rule"),
            }
        }
        ["insert", place, rest @ ..] => match place.parse::<usize>() {
            Ok(place) if (1..=ufw.rules.len()).contains(&place) => {
                add(ufw, rule(rest)?, Some(place - 1))?
            }
            _ => return error(&format!("Invalid position '{place}'")),
        },
        ["route" | "show" | "app" | "prepend", ..] => return Err(Refusal::Lacking),
        _ => add(ufw, rule(words)?, None)?,
    })
}

fn is_alike(one: &UfwRule, other: &UfwRule) -> bool {
    (&one.ports, one.protocol, &one.from) == (&other.ports, other.protocol, &other.from)
}

/// A line, and the same for IPv6 if the rule names no address.
fn twice(rule: &UfwRule, line: &str) -> String {
    if rule.from.is_some() { line.to_owned() } else { format!("{line}\n{line} (v6)") }
}

fn changed(ufw: &Ufw, rule: &UfwRule, line: &str) -> String {
    twice(rule, if ufw.is_active { line } else { "Rules updated" })
}

fn add(ufw: &mut Ufw, rule: UfwRule, place: Option<usize>) -> Result<String, Refusal> {
    let text = match ufw.rules.iter().position(|it| is_alike(it, &rule)) {
        Some(at) if ufw.rules[at] == rule => twice(&rule, "Skipping adding existing rule"),
        Some(at) => {
            ufw.rules[at] = rule.clone();
            changed(ufw, &rule, "Rule updated")
        }
        None if ufw.rules.len() == MAX_RULES => return Err(Refusal::Lacking),
        None => {
            ufw.rules.insert(place.unwrap_or(ufw.rules.len()), rule.clone());
            changed(ufw, &rule, if place.is_some() { "Rule inserted" } else { "Rule added" })
        }
    };
    Ok(text)
}

fn action(word: &str) -> Result<UfwAction, Refusal> {
    let found = ACTIONS.iter().find(|(name, _)| *name == word);
    found.map_or_else(|| error("Invalid syntax"), |(_, action)| Ok(*action))
}

/// Reads `allow 80/tcp`, or `allow from 10.0.0.0/8 to any port 2377 proto tcp`.
fn rule(words: &[&str]) -> Result<UfwRule, Refusal> {
    let action = action(words.first().unwrap_or(&""))?;
    let (ports, profile, comment) = Default::default();
    let mut rule = UfwRule { action, ports, protocol: None, from: None, profile, comment };
    let mut rest = &words[1..];
    if rest.is_empty() {
        return error("Wrong number of arguments");
    }
    loop {
        rest = match rest {
            [] => break,
            ["out", ..] => return Err(Refusal::NoEffect),
            // That is the sender's port.
            ["from", _, "port", ..] => return Err(Refusal::Lacking),
            ["in" | "log", more @ ..] | ["from" | "to", "any", more @ ..] => more,
            ["on" | "to", _, ..] => return Err(Refusal::Lacking),
            ["from", sender, more @ ..] => {
                let range = Range::read(sender).or_else(|_| error("Bad source address"))?;
                rule.from = Some(((*sender).to_owned(), range));
                more
            }
            ["proto", name, more @ ..] => {
                rule.protocol = Some(protocol(name)?);
                more
            }
            ["comment", text, more @ ..] => {
                rule.comment = (*text).to_owned();
                more
            }
            ["port" | "app", ports, more @ ..] | [ports, more @ ..] => {
                read_ports(&mut rule, ports)?;
                more
            }
        };
    }
    let are_several = rule.ports.len() > 1 || rule.ports.iter().any(|(first, last)| first != last);
    if are_several && rule.protocol.is_none() {
        return error("Must specify 'tcp' or 'udp' with multiple ports");
    }
    Ok(rule)
}

fn protocol(name: &str) -> Result<Protocol, Refusal> {
    match name {
        "tcp" => Ok(Protocol::Tcp),
        "udp" => Ok(Protocol::Udp),
        "esp" | "ah" | "gre" | "vrrp" => Err(Refusal::NoEffect),
        _ => error(&format!("Unsupported protocol '{name}'")),
    }
}

fn read_ports(rule: &mut UfwRule, text: &str) -> Result<(), Refusal> {
    if !rule.ports.is_empty() {
        return error("Wrong number of arguments");
    }
    let named = NAMES.iter().find(|(name, _)| name.eq_ignore_ascii_case(text));
    if named.is_none() && text.starts_with(char::is_alphabetic) {
        return error(&format!("Could not find a profile matching '{text}'"));
    }
    let profile = named.filter(|(name, _)| name.starts_with(char::is_uppercase));
    rule.profile = profile.map(|(name, _)| (*name).to_owned()).unwrap_or_default();
    let text = named.map_or(text, |(_, ports)| ports);
    let (ports, name) = text.split_once('/').map_or((text, None), |(ports, it)| (ports, Some(it)));
    rule.protocol = name.map(protocol).transpose()?.or(rule.protocol);
    for range in ports.split(',') {
        let (first, last) = range.split_once(':').unwrap_or((range, range));
        let ends = crate::port_number(first).zip(crate::port_number(last));
        rule.ports.push(ends.map_or_else(|| error("Bad port"), Ok)?);
    }
    Ok(())
}

/// The rules as `status` lists them, each with the mark of IPv6 or none.
fn rows(ufw: &Ufw) -> impl Iterator<Item = (&UfwRule, &'static str)> {
    let twins = ufw.rules.iter().filter(|rule| rule.from.is_none()).map(|rule| (rule, " (v6)"));
    ufw.rules.iter().map(|rule| (rule, "")).chain(twins)
}

fn target(rule: &UfwRule) -> String {
    let range = |(first, last): &(u16, u16)| {
        if first == last { first.to_string() } else { format!("{first}:{last}") }
    };
    let ports = rule.ports.iter().map(range).collect::<Vec<_>>().join(",");
    let protocol = rule.protocol.map(|it| if it == Protocol::Udp { "/udp" } else { "/tcp" });
    match (rule.profile.as_str(), ports.as_str()) {
        ("", "") => format!("Anywhere{}", protocol.unwrap_or_default()),
        ("", _) => ports + protocol.unwrap_or_default(),
        (profile, _) => profile.to_owned(),
    }
}

fn status(ufw: &Ufw, form: &str) -> String {
    if !ufw.is_active {
        return "Status: inactive".to_owned();
    }
    let mut text = "Status: active".to_owned();
    if form == "verbose" {
        let policy = ACTIONS.iter().find(|(_, action)| action.verdict() == ufw.policy);
        let policy = policy.map_or("", |(name, _)| name);
        text += &format!(
            "\nLogging: on (low)\nDefault: {policy} (incoming), allow (outgoing), deny (routed)\n\
             New profiles: skip"
        );
    }
    if ufw.rules.is_empty() {
        return text;
    }
    let indent = if form == "numbered" { "     " } else { "" };
    text += &format!(
        "\n\n{indent}{:27}{:12}From\n{indent}{:27}{:12}----\n",
        "To", "Action", "--", "------"
    );
    for (number, (rule, six)) in (1..).zip(rows(ufw)) {
        let number = if form == "numbered" { format!("[{number:2}] ") } else { String::new() };
        let name = ACTIONS.iter().find(|(_, action)| *action == rule.action).map_or("", |it| it.0);
        let action = name.to_uppercase() + if form.is_empty() { "" } else { " IN" };
        let from = rule.from.as_ref().map_or("Anywhere", |(sender, _)| sender).to_owned() + six;
        let comment = if rule.comment.is_empty() { "" } else { " # " };
        text += &format!(
            "{number}{:26} {action:12}{from:26}{comment}{}\n",
            target(rule) + six,
            rule.comment
        );
    }
    text
}
