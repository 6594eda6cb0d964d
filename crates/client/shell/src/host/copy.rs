//! Copies files and folders: to another machine with `scp` or `rsync`, or out of the lab.
//!
//! **Left out:** the time that a copy takes and its progress bar; patterns in a remote path of
//! `scp`; and what `ssh` leaves out.

mod mirror;
mod rsync;

use super::ssh::{Login, Refusal};
use super::{Start, failed};
use crate::desk::Desk;
use crate::session::At;
use crate::world::Machine;
use api::Complaint;
use os::files::{Entry, Errno};
use os::getopt::{Args, Opt};
use os::{FileAnswer, FileAsk, options};

const OPTIONS: &[Opt] = options! {
    "-r", "-p", "-q", "-C", "-v", "-O", "-3", "-4", "-P": Value, "-i": Value, "-o": Value,
};
const USAGE: &str =
    "usage: scp [-Cpqrv] [-i identity_file] [-o ssh_option] [-P port] source ... target\n";

/// A file of a machine.
struct MachineFile {
    machine: Machine,
    path: String,
}

/// The two parts of `[USER@]HOST:PATH`.
fn remote(word: &str) -> Option<(&str, &str)> {
    word.split_once(':').filter(|(host, _)| !host.contains('/'))
}

impl Desk {
    pub(super) fn scp(&mut self, at: At, on: Machine, exec: &sh::Exec) -> Start {
        let args = Args::new(&exec.argv[1..], OPTIONS);
        let ([sources @ .., target], None) = (&args.rest[..], args.unknown()) else {
            return failed(USAGE, 1);
        };
        if sources.is_empty() {
            return failed(USAGE, 1);
        }
        let mut said = lab::Printed::default();
        for source in sources {
            let mut place = |word| self.place(at, on, &args, &exec.cwd, word);
            match place(source).and_then(|from| Ok((from, place(target)?))) {
                Ok((from, to)) => {
                    let Err(why) = self.copy(&from, to, args.has("-r")) else {
                        self.count_as_change(at);
                        continue;
                    };
                    said.complain(why.behind("scp: "));
                    said.status = 1;
                }
                Err(refusal) => return refusal.into(),
            }
        }
        Start::Done(said)
    }

    /// The name and the bytes of a tar archive of a running machine's folder. Unlike a zip, it
    /// keeps scripts executable.
    #[must_use]
    pub fn packed(&self, machine: &str, path: &str) -> Option<(String, Vec<u8>)> {
        let name = os::files::parts(path).pop().unwrap_or(machine);
        let runs = self.view().machine(machine).filter(|it| it.powered && !it.frozen)?;
        let members =
            os::tar::members(name, &self.lab.files(runs.machine)?.get(path).ok()?).ok()?;
        Some((format!("{name}.tar"), os::tar::pack(&members)))
    }

    /// Reads `PATH` or `[USER@]HOST:PATH`.
    fn place(
        &mut self,
        at: At,
        on: Machine,
        args: &Args,
        cwd: &str,
        word: &str,
    ) -> Result<MachineFile, Refusal> {
        let Some((target, path)) = remote(word) else {
            return Ok(MachineFile { machine: on, path: os::absolute(cwd, word) });
        };
        let machine = self.log_in(on, &Login::new(at, target, args, cwd))?;
        let path = path.strip_prefix('~').map_or(path, |rest| rest.trim_start_matches('/'));
        Ok(MachineFile { machine, path: os::absolute("/root", path) })
    }

    fn entry(&mut self, MachineFile { machine, path }: &MachineFile) -> Result<Entry, Errno> {
        match self.lab.serve_files(*machine, &FileAsk::Entry(path.clone())) {
            Some(FileAnswer::Entry(entry)) => Ok(entry),
            Some(FileAnswer::Failed(why)) => Err(why),
            _ => Err(Errno::NoEnt),
        }
    }

    fn copy(
        &mut self,
        from: &MachineFile,
        to: MachineFile,
        takes_folders: bool,
    ) -> Result<(), Complaint> {
        let entry = self.entry(from).map_err(|why| format!("{}: {why}", from.path))?;
        if entry.stat().dir && !takes_folders {
            return Err(format!("{}: not a regular file", from.path).into());
        }
        let is_folder =
            |desk: &Self, path: &str| desk.lab.files(to.machine).is_some_and(|it| it.is_dir(path));
        let last = |path: &'_ str| path.rsplit('/').next().unwrap_or_default().to_owned();
        let (path, name) = match is_folder(self, &to.path) {
            true => (to.path.clone(), last(&from.path)),
            false => (os::absolute(&to.path, ".."), last(&to.path)),
        };
        if !is_folder(self, &path) {
            return Err(format!("dest open \"{}\": No such file or directory", to.path).into());
        }
        let members = os::tar::members(&name, &entry)
            .map_err(|_| api::not_modelled(api::note!("note.host.large-copy")))?;
        let archive = os::tar::pack(&members);
        match self.lab.serve_files(to.machine, &FileAsk::Unpack { path, archive }) {
            Some(FileAnswer::Failed(why)) => Err(format!("{}: {why}", to.path).into()),
            _ => Ok(()),
        }
    }
}
