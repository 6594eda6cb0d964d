//! The lines that Express's logger morgan writes, in the named formats of its version 1.10.

use super::pages::PAGE_US;
use super::running::Running;
use crate::program::Cx;
use crate::web::front::log_line;
use os::net::{HttpRequest, HttpResponse};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    Combined,
    Common,
    Dev,
    Short,
    Tiny,
}

impl Format {
    pub(super) fn named(name: &str) -> Option<Self> {
        match name {
            "combined" => Some(Self::Combined),
            "common" => Some(Self::Common),
            "dev" => Some(Self::Dev),
            "short" => Some(Self::Short),
            "tiny" => Some(Self::Tiny),
            _ => None,
        }
    }

    pub(super) fn line(
        self,
        cx: &Cx<'_>,
        server: &Running,
        request: &HttpRequest,
        response: &HttpResponse,
    ) -> String {
        let HttpRequest { method, path, from, .. } = request;
        let (status, bytes) = (response.status, response.body.len());
        // A socket of both families sees an IPv4 client under a mapped address.
        let mapped = if server.takes_ipv6 && !from.contains(':') { "::ffff:" } else { "" };
        let time = format!("{}.{:03} ms", PAGE_US / 1000, PAGE_US % 1000);
        let common = log_line(cx, request, response);
        match self {
            Self::Combined => {
                let (referrer, agent) = (header(request, "Referer"), header(request, "User-Agent"));
                format!("{mapped}{common} \"{referrer}\" \"{agent}\"")
            }
            Self::Common => format!("{mapped}{common}"),
            Self::Dev => {
                let colour = colour(status);
                format!(
                    "\x1b[0m{method} {path} \x1b[{colour}m{status}\x1b[0m {time} - {bytes}\x1b[0m"
                )
            }
            Self::Short => {
                format!("{mapped}{from} - {method} {path} HTTP/1.1 {status} {bytes} - {time}")
            }
            Self::Tiny => format!("{method} {path} {status} {bytes} - {time}"),
        }
    }
}

fn header<'a>(request: &'a HttpRequest, name: &str) -> &'a str {
    Some(request.headers.get(name)).filter(|value| !value.is_empty()).unwrap_or("-")
}

/// The terminal's number for the colour of a status.
const fn colour(status: u16) -> u8 {
    match status {
        500.. => 31,
        400.. => 33,
        300.. => 36,
        _ => 32,
    }
}
