//! The stand-in for an image that the lab does not know. It listens on every port, and its page
//! names its image and its host, so that balancing and updates can be seen.

use super::page::Page;
use crate::launch::{Starter, launch};
use crate::program::{Cx, Program, put};
use crate::{Input, Reaction, StartContext};
use os::FileTree;

/// The entry point of a stand-in.
const SERVER: &str = "/stand-in";
/// What runs in the place of any program that only the real image has.
pub(crate) const ABSENT: &str = "/usr/lib/stand-in";

/// What a stand-in does when it starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Behaviour {
    /// It answers requests.
    Serves,
    /// It ends with an error, as a broken release does.
    Fails,
}

/// Makes the files of the general stand-in those of one image.
pub fn install(tree: &mut FileTree, image: &str, behaviour: Behaviour) {
    let name = match behaviour {
        Behaviour::Serves => "unknown",
        Behaviour::Fails => "failing",
    };
    put(tree, SERVER, &format!("web {name} {image}"));
    put(tree, ABSENT, "web absent");
}

/// Whether these are the files of a stand-in.
#[must_use]
pub fn is_stand_in(files: &FileTree) -> bool {
    files.exists(ABSENT)
}

fn is_shell(program: &str) -> bool {
    matches!(program.rsplit('/').next(), Some("sh" | "ash" | "bash"))
}

/// The words of a stand-in's first process. An entry point that is a script or a program of the
/// real image cannot run, so the server runs in its place.
#[must_use]
pub fn first_process(files: &FileTree, argv: Vec<String>, place: &StartContext) -> Vec<String> {
    let mut own = files.clone();
    own.set_read_only(false);
    let _removed = own.remove_file(ABSENT, api::Timestamp(0));
    let runs_script = matches!(&argv[..], [program, _, ..] if is_shell(program));
    let launched = launch(&own, &argv, place.clone(), Starter::Runc);
    if runs_script || !launched.is_ok_and(|app| app.is_modelled()) {
        return [vec![SERVER.to_owned()], argv].concat();
    }
    argv
}

/// A running program of a stand-in.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Unknown {
    Server(Page),
    /// With the name of its image.
    Failing(String),
    /// It ends well, so that the real image's health check passes.
    Absent,
}

impl Unknown {
    pub(super) fn server(image: &str) -> Self {
        Self::Server(Page::of_unknown(image))
    }
}

impl Program for Unknown {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match self {
            Self::Server(_) if cx.place.stdin && matches!(cx.args(), [only] if is_shell(only)) => {
                cx.exec(cx.args().to_vec())
            }
            Self::Server(page) => page.resume(cx, input),
            Self::Failing(image) => {
                cx.complain(api::note!("note.stand-in.fails", image = &*image));
                cx.exit(1);
            }
            Self::Absent => {
                cx.complain(api::not_modelled_but(&cx.argv[0], api::note!("note.stand-in.absent")));
                cx.exit(0);
            }
        }
    }

    fn listens(&self, _port: u16) -> bool {
        matches!(self, Self::Server(_))
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        crate::program::ends_in_order(number)
    }
}
