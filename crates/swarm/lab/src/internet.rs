//! What is outside the machines: hosts that everybody knows, because tutorials begin with
//! `ping docker.com`. They answer pings, some tell a machine its public address, and GitHub has
//! what a person has fetched. All else is refused: nothing leaves the lab.

use crate::lab::Lab;
use crate::request::{Target, WebRequest};
use crate::request_trace::{Cause, FailureSite, Network, Station};
use crate::{HttpOutcome, Machine, RequestId};
use os::HttpResponse;
use os::tls::{Certificate, Issuer};
use sim::Host;

/// Name and address.
const HOSTS: &[(&str, &str)] = &[
    ("docker.com", "141.193.213.20"),
    ("www.docker.com", "141.193.213.20"),
    ("hub.docker.com", "44.219.3.189"),
    ("docs.docker.com", "3.165.82.42"),
    ("google.com", "142.250.78.142"),
    ("www.google.com", "142.250.78.100"),
    ("google.com.br", "142.250.79.3"),
    ("www.google.com.br", "142.250.79.3"),
    ("github.com", "140.82.112.3"),
    ("www.github.com", "140.82.112.3"),
    (os::github::RAW_HOST, "185.199.108.133"),
    ("example.com", "93.184.215.14"),
    ("www.example.com", "93.184.215.14"),
    ("uol.com.br", "200.147.3.157"),
    ("www.uol.com.br", "200.147.35.149"),
    ("dns.google", "8.8.8.8"),
    ("dns.google", "8.8.4.4"),
    ("one.one.one.one", "1.1.1.1"),
];

/// Sites that answer with the caller's address, from memory: the name, the pages that do so, and
/// what follows the address.
const MIRRORS: &[(&str, &[&str], &str)] = &[
    ("api.ipify.org", &["/"], ""),
    ("api64.ipify.org", &["/"], ""),
    ("checkip.amazonaws.com", &["/"], "\n"),
    ("icanhazip.com", &["/"], "\n"),
    ("ident.me", &["/"], ""),
    ("ifconfig.co", &["/", "/ip"], "\n"),
    ("ifconfig.io", &["/", "/ip"], "\n"),
    ("ifconfig.me", &["/", "/ip"], ""),
    ("ipecho.net", &["/plain"], ""),
    ("ipinfo.io", &["/ip"], ""),
    ("ipv4.icanhazip.com", &["/"], "\n"),
];

/// The address of all those sites, from a range that is kept for examples.
const MIRRORS_AT: &str = "198.51.100.80";

/// There and back, microseconds.
const ROUND_TRIP_US: u64 = 18_300;

impl Lab {
    /// The address of a host outside, by its name or address.
    #[must_use]
    pub fn outside(host: &str) -> Option<&'static str> {
        let is_it = |(name, ip): &(&str, &str)| {
            if node::is_ipv4(host) { *ip == host } else { name.eq_ignore_ascii_case(host) }
        };
        let mirrors = MIRRORS.iter().map(|(name, ..)| (*name, MIRRORS_AT));
        HOSTS.iter().copied().chain(mirrors).find(is_it).map(|(_, ip)| ip)
    }

    /// Gives a request from a machine, or from one of its containers, the answer of a host outside.
    pub(crate) fn answer_outside(
        &mut self,
        id: RequestId,
        from: Machine,
        request: &mut WebRequest,
    ) {
        self.traces.add_leg(id, request.leg(Station::Outside, Network::Cable, request.port));
        let is_tls = request.port == 443;
        let answer = self
            .answer_of_mirror(from, request)
            .or_else(|| self.answer_of_github(&request.host, &request.http));
        let Some(response) = answer.filter(|_| is_tls || request.port == 80) else {
            request.target = Target::Back(HttpOutcome::Refused);
            return self.traces.fail(id, FailureSite::AtStation, Cause::LeavesTheLab);
        };
        let names = vec![request.host.to_ascii_lowercase()];
        let certificate = is_tls.then_some(Certificate { names, issuer: Issuer::LetsEncrypt });
        request.response = Some(HttpResponse { certificate, ..response });
        request.target = Target::Back(HttpOutcome::Outside);
    }

    fn answer_of_mirror(&self, from: Machine, request: &WebRequest) -> Option<HttpResponse> {
        let (name, pages, end) =
            MIRRORS.iter().find(|(name, ..)| name.eq_ignore_ascii_case(&request.host))?;
        let path = request.http.path.as_str();
        let (status, body, notes) = match pages.contains(&path) {
            true => (200, [&self.config_of(from)?.ip, *end].concat().into_bytes(), Vec::new()),
            false => (501, Vec::new(), vec![api::not_modelled([name, path].concat())]),
        };
        let content_type = "text/plain".to_owned();
        Some(HttpResponse { status, content_type, body, notes, ..HttpResponse::default() })
    }

    /// How long a ping to a host outside takes from a machine, if its cable is there.
    #[must_use]
    pub fn outside_us(&self, from: Machine, host: &str) -> Option<u64> {
        let host = Self::outside(host).filter(|_| !self.net.is_cut(Host(from.0)))?;
        let further = host.bytes().map(u64::from).sum::<u64>() * 7;
        Some(ROUND_TRIP_US + further + 2 * self.net.slowness(Host(from.0)).0)
    }
}
