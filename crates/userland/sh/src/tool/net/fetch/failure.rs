//! What `curl` and `wget` say when they get no page.

use os::NetAnswer;
use os::tls::Hello;

/// curl's exit status and words for an answer that brings no page, after `ms` milliseconds.
#[must_use]
pub fn curl_failure(
    answer: &NetAnswer,
    (host, port): (&str, u16),
    hello: Option<&Hello>,
    ms: u64,
) -> Option<(i32, String)> {
    let unconnected = || {
        format!("Failed to connect to {host} port {port} after {ms} ms: Couldn't connect to server")
    };
    match answer {
        NetAnswer::Http { response, .. } => {
            let certificate = response.certificate.as_ref();
            let refuses = hello.is_some_and(|it| !it.accepts(certificate));
            refuses.then(|| super::tls::refusal(host, certificate))
        }
        NetAnswer::UnknownName { .. } => Some((6, format!("Could not resolve host: {host}"))),
        NetAnswer::NoAnswer { .. } => Some((28, unconnected())),
        NetAnswer::EmptyReply { .. } => Some((52, "Empty reply from server".to_owned())),
        NetAnswer::Refused { .. } | NetAnswer::Unreachable { .. } => Some((7, unconnected())),
        NetAnswer::Addresses { .. } | NetAnswer::Name { .. } | NetAnswer::Reached { .. } => None,
    }
}

/// wget's words for an answer on which curl fails.
pub(super) fn wget_failure(answer: &NetAnswer, host: &str) -> String {
    let unconnected = |to: &str, why| format!("wget: can't connect to remote host ({to}): {why}");
    match answer {
        NetAnswer::Http { .. } => {
            "ssl_client: SSL_connect\nwget: error getting response: Connection reset by peer".into()
        }
        NetAnswer::UnknownName { .. } => format!("wget: bad address '{host}'"),
        NetAnswer::NoAnswer { .. } => unconnected(host, "Operation timed out"),
        NetAnswer::Refused { addr } if addr == os::net::LOOPBACK_V6 => {
            "wget: can't connect to remote host: Connection refused".into()
        }
        NetAnswer::Refused { addr } => unconnected(addr, "Connection refused"),
        NetAnswer::Unreachable { addr } => unconnected(addr, "No route to host"),
        NetAnswer::EmptyReply { .. }
        | NetAnswer::Addresses { .. }
        | NetAnswer::Name { .. }
        | NetAnswer::Reached { .. } => "wget: error getting response".into(),
    }
}

/// The note for an option or an address that asks for IPv6.
pub(super) fn no_ipv6(typed: &str) -> api::Note {
    api::not_modelled_but(format!("IPv6 ({typed})"), api::note!("note.mesh.ipv6"))
}
