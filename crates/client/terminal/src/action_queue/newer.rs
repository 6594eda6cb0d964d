//! The note under a line that only a later Docker would take.

use super::Workbench;
use crate::session::At;
use api::{ImageWork, Release, Request, Words};

/// Versions of stack files that only 29 reads.
const NEWER_FILES: [&str; 4] = ["3.10", "3.11", "3.12", "3.13"];

impl Workbench {
    /// Looks at the words of a command that has ended, and at its complaint.
    pub(super) fn note_newer_line(&mut self, at: At, words: &[String], stderr: &str) {
        self.note_newer(at, |release| {
            let refused = stderr.trim_end().strip_prefix("unsupported Compose file version: ");
            let file = match refused {
                // The client calls a file without a version 1.0.
                Some("1.0") => Some(api::note!("note.docker.no-version").into()),
                Some(it) if NEWER_FILES.contains(&it) => Some(format!("version {it}").into()),
                _ => None,
            };
            docker::only_newer(words, release).map(Words::from).or(file)
        });
    }

    /// Looks at the Dockerfile of a build on its way to the daemon.
    pub(super) fn note_newer_build(&mut self, at: At, request: &Request) {
        let Request::ImageWork(work) = request else { return };
        let ImageWork::Build(build) = &**work else { return };
        self.note_newer(at, |_| {
            let members = os::tar::unpack(&build.context).ok()?;
            let (_, file) = members.iter().find(|(path, _)| *path == build.dockerfile)?;
            let os::files::Node::File(content) = &file.node else { return None };
            lab::only_buildkit(&content.to_vec()).map(Words::from)
        });
    }

    fn note_newer(&mut self, at: At, find: impl FnOnce(Release) -> Option<Words>) {
        let (release, now) = (self.lab.config().release, self.now());
        if release < Release::V29
            && let Some(what) = find(release)
            && let Some(terminal) = self.terminals.get_mut(&at.terminal)
        {
            terminal.note_newer(what, now);
        }
    }
}
