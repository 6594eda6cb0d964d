//! A registry of images as a program (`registry:2`), and `htpasswd` for its users.
//!
//! | module | what it is |
//! |---|---|
//! | `server` | the program `registry`: configuration, log, who may come in |
//! | `v2`, `store` | its HTTP API and its files; Docker Hub keeps what is pushed with the same |
//! | `htpasswd` | users and their passwords |
//!
//! The files hold manifests, configurations and links as a real registry's do. A layer is a line
//! of text: the image behind a configuration is with the engine's `Catalog`.

mod htpasswd;
mod server;
mod store;
mod v2;

pub use store::{Store, blobs_of, digest, repository};
pub use v2::{Api, Code, MANIFEST, Route, indented, refusal, tag_list};

use super::program::{Cx, Program, put, write};
use super::{App, Input, Kind, Reaction, StartContext};
use os::{FileTree, HttpOutcome};

/// A registry answers after so long.
const ANSWER_US: u64 = 2_000;

const ENTRY: &str = "#!/bin/sh\nset -e\ncase \"$1\" in\n    \
    *.yaml|*.yml) set -- registry serve \"$@\" ;;\n    \
    serve|garbage-collect|help|-*) set -- registry \"$@\" ;;\nesac\nexec \"$@\"\n";
const CONFIGURATION: &str = "version: 0.1\nlog:\n  fields:\n    service: registry\nstorage:\n  \
    cache:\n    blobdescriptor: inmemory\n  filesystem:\n    rootdirectory: /var/lib/registry\n\
    http:\n  addr: :5000\n  headers:\n    X-Content-Type-Options: [nosniff]\n";

/// A program of this family.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Distribution {
    Registry(Box<server::Server>),
    Htpasswd(htpasswd::Htpasswd),
}

/// What tells one certificate from another.
pub fn fingerprint(certificate: &[u8]) -> String {
    v2::sha256(certificate.trim_ascii()).to_string()
}

/// Runs `htpasswd -b` among a machine's files: its output, its errors and its status.
pub fn htpasswd_on_machine(
    argv: &[String],
    hostname: String,
    cwd: String,
    files: &mut FileTree,
    now: api::Timestamp,
) -> crate::Printed {
    let kind = Kind::Distribution(support::Rc::new(Distribution::Htpasswd(Default::default())));
    let mut app =
        App::new(kind, StartContext { hostname, cwd, ..StartContext::default() }, argv.to_vec());
    crate::Printed::by(&app.resume(now, Input::Start, files))
}

pub(super) fn install(software: &str, version: &str, tree: &mut FileTree) -> bool {
    match software {
        "registry" => {
            let whole = if version.matches('.').count() == 2 { version } else { "2.8.3" };
            put(tree, "/bin/registry", &format!("distribution registry {whole}"));
            write(tree, "/etc/docker/registry/config.yml", CONFIGURATION);
            write(tree, "/entrypoint.sh", ENTRY);
            let _set = tree.set_mode("/entrypoint.sh", 0o755, api::Timestamp(0));
            // later images have lost it, and many tutorials have not noticed
            if version.starts_with("2.6") || version == "2.7.0" {
                install("htpasswd", "", tree);
            }
        }
        "htpasswd" => put(tree, "/usr/bin/htpasswd", "distribution htpasswd"),
        _ => return false,
    }
    true
}

impl Distribution {
    pub(super) fn new(name: &str, about: &str) -> Option<Self> {
        match name {
            "registry" => Some(Self::Registry(Box::new(server::Server::new(about)))),
            "htpasswd" => Some(Self::Htpasswd(htpasswd::Htpasswd::default())),
            _ => None,
        }
    }
}

impl Program for Distribution {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match (self, input) {
            (Self::Htpasswd(htpasswd), input) => htpasswd.resume(cx, &input),
            (Self::Registry(server), Input::Start) => server.start(cx),
            (Self::Registry(server), Input::Request(number, _, request)) => {
                let response = server.serve(cx, &request);
                cx.reply(number, HttpOutcome::Answer { response, after_us: ANSWER_US });
            }
            (Self::Registry(_), _) => {}
        }
    }

    fn ports(&self) -> Vec<u16> {
        match self {
            Self::Registry(server) => server.port.into_iter().collect(),
            Self::Htpasswd(_) => Vec::new(),
        }
    }

    /// Go ends a first process that has no handler with status 2.
    fn signal(&self, number: i32) -> Option<Reaction> {
        let ends = matches!(self, Self::Registry(_)) && matches!(number, 1..=3 | 15);
        ends.then_some(Reaction::Ends(2))
    }
}
