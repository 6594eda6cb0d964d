//! The mistakes that nginx sees in one directive's arguments. The messages are those of 1.22.1.

use super::config::Directive;
use super::directives::Context;
use super::route::target;
use crate::web::findings::Findings;

const PROTOCOLS: [&str; 6] = ["sslv2", "sslv3", "tlsv1", "tlsv1.1", "tlsv1.2", "tlsv1.3"];
const LEVELS: [&str; 7] = ["emerg", "alert", "crit", "error", "warn", "notice", "info"];

/// Refuses the first value that is not valid.
fn check_each(values: &[&str], is_valid: fn(&str) -> bool) -> Result<(), String> {
    match values.iter().find(|value| !is_valid(value)) {
        Some(value) => Err(format!("invalid value \"{value}\"")),
        None => Ok(()),
    }
}

fn invalid(parameter: &str) -> Result<(), String> {
    Err(format!("invalid parameter \"{parameter}\""))
}

fn is_port(text: &str) -> bool {
    text.parse::<u16>().is_ok_and(|port| port > 0)
}

fn is_status(text: &str) -> bool {
    text.parse::<u16>().is_ok_and(|status| status < 1_000)
}

fn is_url(text: &str) -> bool {
    ["http://", "https://", "$scheme"].iter().any(|start| text.starts_with(start))
}

/// Checks a directive that has the right place and number of arguments.
pub(super) fn check(
    directive: &Directive,
    context: Context,
    findings: &mut Findings,
) -> Result<(), String> {
    let args: Vec<&str> = directive.args.iter().map(String::as_str).collect();
    match (directive.name.as_str(), args.as_slice()) {
        ("listen", [address, options @ ..]) => listen(address, options, findings),
        ("server", [address, options @ ..]) if context == Context::Upstream => {
            options.iter().try_for_each(|option| server_option(option, findings))?;
            upstream_address(address, address, findings)
        }
        ("proxy_pass", [url]) => proxy_pass(url, findings),
        ("location", [modifier, _]) if !matches!(*modifier, "=" | "^~" | "~" | "~*") => {
            Err(format!("invalid location modifier \"{modifier}\""))
        }
        ("return", [url]) if is_url(url) => Ok(()),
        ("return", [code, ..]) if !is_status(code) => {
            Err(format!("invalid return code \"{code}\""))
        }
        ("try_files", [.., last]) if !last.strip_prefix('=').is_none_or(is_status) => {
            Err(format!("invalid code \"{last}\""))
        }
        ("set", [name, _]) if !name.starts_with('$') => {
            Err(format!("invalid variable name \"{name}\""))
        }
        ("if", [first, ..]) if !first.starts_with('(') => {
            Err(format!("invalid condition \"{first}\""))
        }
        ("proxy_http_version", all) => {
            check_each(all, |version| matches!(version, "1.0" | "1.1" | "2"))
        }
        ("ssl_protocols", all) => {
            check_each(all, |name| PROTOCOLS.contains(&name.to_ascii_lowercase().as_str()))
        }
        ("error_page", [codes @ .., _]) => {
            check_each(codes, |code| is_status(code) || code.starts_with('='))
        }
        ("error_log", [_, level, ..]) if !LEVELS.contains(level) && !level.starts_with("debug") => {
            Err(format!("invalid log level \"{level}\""))
        }
        ("add_header", [_, _, last]) if *last != "always" => invalid(last),
        ("proxy_redirect", [word]) if !matches!(*word, "off" | "default") => invalid(word),
        ("rewrite", [_, _, flag])
            if !matches!(*flag, "last" | "break" | "redirect" | "permanent") =>
        {
            invalid(flag)
        }
        ("allow" | "deny", [clients]) if !are_clients(clients) => invalid(clients),
        ("resolver", words) => {
            for address in words.iter().filter(|word| !word.contains('=')) {
                findings.name_server("resolver", address);
            }
            Ok(())
        }
        ("server_name", names) => {
            names.iter().for_each(|name| server_name(name, &directive.at, findings));
            Ok(())
        }
        _ => Ok(()),
    }
}

fn are_clients(text: &str) -> bool {
    text == "all" || text.contains(':') || os::net::Range::read(text).is_ok()
}

fn server_name(name: &str, at: &str, findings: &mut Findings) {
    if name.starts_with(['~', '.', '$']) {
        findings.without_effect(&format!("server_name {name}"));
    } else if name.contains('/') {
        findings.warning(&format!("server name \"{name}\" has suspicious symbols in {at}"));
    }
}

fn listen(address: &str, options: &[&str], findings: &mut Findings) -> Result<(), String> {
    let port = match address.rsplit_once(':') {
        _ if address.starts_with("unix:") || address.ends_with(']') => None,
        Some((_, port)) => Some(port),
        None => address.parse::<u64>().is_ok().then_some(address),
    };
    if port.is_some_and(|ports| !ports.split('-').all(is_port)) {
        return Err(format!("invalid port in \"{address}\" of the \"listen\" directive"));
    }
    // No host has such a name. It is a variable that nothing has filled in.
    if address.starts_with('$') {
        return Err(format!("host not found in \"{address}\" of the \"listen\" directive"));
    }
    findings.listener("listen", address);
    for option in options {
        match option.split_inclusive('=').next().unwrap_or_default() {
            "quic" | "proxy_protocol" | "spdy" => {
                findings.without_effect(&format!("listen … {option}"));
            }
            "default_server" | "default" | "bind" | "fastopen=" | "backlog=" | "rcvbuf="
            | "sndbuf=" | "accept_filter=" | "deferred" | "ipv6only=" | "reuseport"
            | "multipath" | "ssl" | "http2" | "so_keepalive=" => {}
            _ => return invalid(option),
        }
    }
    Ok(())
}

fn server_option(option: &str, findings: &mut Findings) -> Result<(), String> {
    match option.split_once('=') {
        None if matches!(option, "backup" | "down" | "resolve") => {}
        None if option == "drain" => findings.unchecked(option),
        Some(("weight", weight)) if weight.parse::<u64>().is_ok_and(|weight| weight > 0) => {}
        Some((name @ ("max_conns" | "max_fails" | "fail_timeout"), _)) => {
            findings.without_effect(name);
        }
        Some((name @ ("route" | "service"), _)) => findings.unchecked(name),
        _ => return invalid(option),
    }
    Ok(())
}

/// Checks `HOST[:PORT]`. The message quotes `written`, which may also have a path.
fn upstream_address(address: &str, written: &str, findings: &mut Findings) -> Result<(), String> {
    if address.starts_with("unix:") || address.starts_with('[') {
        findings.without_effect(written);
        return Ok(());
    }
    let why = match address.split_once(':').unwrap_or((address, "80")) {
        _ if address.contains('/') => "invalid host",
        (_, port) if !is_port(port) => "invalid port",
        ("", _) => "no host",
        _ => return Ok(()),
    };
    Err(format!("{why} in upstream \"{written}\""))
}

fn proxy_pass(url: &str, findings: &mut Findings) -> Result<(), String> {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    let scheme = scheme.to_ascii_lowercase();
    if url.contains('$') {
        return Ok(());
    }
    if scheme != "http" && scheme != "https" {
        return Err("invalid URL prefix".to_owned());
    }
    let (address, _) = target(url);
    upstream_address(address.split('?').next().unwrap_or_default(), rest, findings)
}
