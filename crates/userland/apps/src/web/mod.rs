//! Web servers and proxies.
//!
//! | mark | program |
//! |---|---|
//! | `web page PORTS\|LOG\|PAGE` | any server: it writes LOG, and has PAGE at `/` of each port |
//! | `web worker LOG` | writes LOG and runs until it is killed |
//! | `web one-page PORTS\|LOG\|PAGE` | like those two, and says that it is a stand-in |
//! | `web known REPOSITORY VERSION PORTS\|LOG\|PAGE` | a stand-in that obeys its image's profile |
//! | `web any` | the stand-in of rehearsals: it listens on every port |
//! | `web unknown IMAGE`, `web failing IMAGE`, `web absent` | the stand-in for one image |
//! | `web hosted NAME VERSION` | an app that needs a database |
//! | `web flask GREETING`, `web visualizer [PAGE]` | the images of the course |
//! | `web voting vote`, and likewise `result` and `worker` | the voting app |
//! | `web nginx VERSION`, and likewise `httpd`, `haproxy`, `traefik`, `whoami` | these servers |
//! | `web busybox-httpd` | BusyBox's `httpd` |
//! | `web stand-in NAME ABOUT` | what the recordings' images hold in place of a server |
//!
//! PORTS are apart by blanks. `{host}`, `{from}` and `{to}` of a PAGE are filled in.

mod busybox_httpd;
pub(super) mod effort;
mod findings;
pub(super) mod front;
mod haproxy;
mod hosted;
mod html;
mod httpd;
mod names;
mod nginx;
pub(super) mod page;
mod stand_in;
pub(super) mod traefik;
pub mod unknown;
mod visualizer;
mod voting;
mod whoami;

use super::profile::Profile;
use super::program::{Cx, Program, put, write};
use super::{Input, Reaction};
use crate::routing::Routing;
use busybox_httpd::BusyBoxHttpd;
use front::Front;
use os::{FileTree, HttpRequest};
use support::Rc;
use unknown::Unknown;

/// A running web server.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Web {
    Page(page::Page),
    Front(Rc<Front>),
    Hosted(hosted::Hosted),
    StandIn(stand_in::StandIn),
    Unknown(Unknown),
    Visualizer(visualizer::Visualizer),
    Voting(voting::Site),
    VoteWorker(voting::Worker),
    BusyBoxHttpd(BusyBoxHttpd),
}

impl Web {
    pub(super) fn new(name: &str, about: &str) -> Option<Self> {
        match (name, about) {
            ("stand-in", _) => stand_in::StandIn::new(about).map(Self::StandIn),
            ("unknown", image) => Some(Self::Unknown(Unknown::server(image))),
            ("failing", image) => Some(Self::Unknown(Unknown::Failing(image.to_owned()))),
            ("absent", _) => Some(Self::Unknown(Unknown::Absent)),
            ("busybox-httpd", _) => Some(Self::BusyBoxHttpd(BusyBoxHttpd::default())),
            ("hosted", _) => hosted::Hosted::new(about).map(Self::Hosted),
            ("visualizer", _) => visualizer::Visualizer::new(about).map(Self::Visualizer),
            ("voting", "worker") => Some(Self::VoteWorker(voting::Worker::default())),
            ("voting", _) => voting::Site::new(about).map(Self::Voting),
            _ => page::Page::new(name, about)
                .map(Self::Page)
                .or_else(|| Front::new(name, about).map(Self::Front)),
        }
    }

    fn program(&self) -> &dyn Program {
        match self {
            Self::Page(it) => it,
            Self::Hosted(it) => it,
            Self::StandIn(it) => it,
            Self::Unknown(program) => program,
            Self::Visualizer(it) => it,
            Self::Voting(it) => it,
            Self::VoteWorker(it) => it,
            Self::BusyBoxHttpd(server) => server,
            Self::Front(it) => &**it,
        }
    }
}

impl Program for Web {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match self {
            Self::Page(it) => it.resume(cx, input),
            Self::Hosted(it) => it.resume(cx, input),
            Self::StandIn(it) => it.resume(cx, input),
            Self::Unknown(program) => program.resume(cx, input),
            Self::Visualizer(it) => it.resume(cx, input),
            Self::Voting(it) => it.resume(cx, input),
            Self::VoteWorker(it) => it.resume(cx, input),
            Self::BusyBoxHttpd(server) => server.resume(cx, input),
            Self::Front(it) => super::own(it).resume(cx, input),
        }
    }

    fn profile(&self, cx: &Cx<'_>) -> Option<(&'static Profile, String)> {
        self.program().profile(cx)
    }

    fn is_loopback_only(&self, port: u16) -> bool {
        self.program().is_loopback_only(port)
    }

    fn takes_ipv6(&self, port: u16) -> bool {
        self.program().takes_ipv6(port)
    }

    fn ports(&self) -> Vec<u16> {
        self.program().ports()
    }

    fn listens(&self, port: u16) -> bool {
        self.program().listens(port)
    }

    fn omits_files(&self) -> bool {
        matches!(self, Self::Page(_) | Self::Hosted(_) | Self::StandIn(_) | Self::Unknown(_))
    }

    fn routings(&self) -> Vec<Routing> {
        self.program().routings()
    }

    fn routing(&self, port: u16, request: &HttpRequest) -> Option<Routing> {
        self.program().routing(port, request)
    }

    fn megabytes(&self) -> u32 {
        self.program().megabytes()
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        self.program().signal(number)
    }

    fn command_lines(&self, argv: &[String]) -> Vec<String> {
        self.program().command_lines(argv)
    }
}

/// Docker's sample apps: the software, its program and the mark of that.
const SAMPLES: [(&str, &str, &str); 4] = [
    ("voting-vote", "gunicorn", "web voting vote"),
    ("voting-result", "node", "web voting result"),
    ("voting-worker", "worker", "web voting worker"),
    ("visualizer", "node", "web visualizer <title>Visualizer</title>"),
];

/// Software, with the entry point and command of its image:
///
/// - `nginx`: `/docker-entrypoint.sh`, `nginx -g 'daemon off;'`
/// - `httpd`: none, `httpd-foreground`
/// - `haproxy`: `docker-entrypoint.sh`, `haproxy -f /usr/local/etc/haproxy/haproxy.cfg`
/// - `traefik`: `/entrypoint.sh`, `traefik`
/// - `whoami`: `/whoami`, none
///
/// The programs of [`SAMPLES`] have no entry point.
pub(super) fn install(software: &str, version: &str, tree: &mut FileTree) -> bool {
    if let Some((_, program, mark)) = SAMPLES.iter().find(|(name, ..)| *name == software) {
        put(tree, &format!("/usr/local/bin/{program}"), mark);
        return true;
    }
    let (program, entry, server) = match software {
        "nginx" => {
            nginx::write_files(tree);
            ("/usr/sbin/nginx", "/docker-entrypoint.sh", "")
        }
        "httpd" => {
            write(tree, &format!("{}/index.html", httpd::PAGES), httpd::WELCOME);
            put(tree, "/usr/local/bin/httpd", &format!("web httpd {version}"));
            super::install("htpasswd", version, tree);
            ("/usr/local/bin/httpd-foreground", "", "")
        }
        "haproxy" => ("/usr/local/sbin/haproxy", "/usr/local/bin/docker-entrypoint.sh", software),
        "traefik" => ("/usr/local/bin/traefik", "/entrypoint.sh", software),
        "whoami" => ("/whoami", "", ""),
        "stand-in" => {
            put(tree, "/stand-in", "web any");
            return true;
        }
        _ => return hosted::install(software, version, tree),
    };
    put(tree, program, &format!("web {software} {version}"));
    if !entry.is_empty() {
        put(tree, entry, &format!("entry {server}"));
    }
    true
}
