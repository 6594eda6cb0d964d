//! Copies files and folders to another machine with `scp` or `rsync`.
//!
//! **Left out:** the time that a copy takes and its progress bar; patterns in a remote path of
//! `scp`; and what `ssh` leaves out.

mod mirror;
pub(crate) mod rsync;

use super::ssh::{Admitted, Login, Refusal, log_in};
use super::system::{Report, System};
use super::{Start, failed};
use api::Complaint;
use lab::Machine;
use os::files::{Entry, Errno};
use os::getopt::{Args, Opt};
use os::{FileAnswer, FileAsk, options};

const OPTIONS: &[Opt] = options! {
    "-r", "-p", "-q", "-C", "-v", "-O", "-3", "-4", "-P": Value, "-i": Value, "-o": Value,
};
const USAGE: &str =
    "usage: scp [-Cpqrv] [-i identity_file] [-o ssh_option] [-P port] source ... target\n";

/// A file of a machine, and the user who reads or writes it.
#[derive(Clone)]
struct MachineFile {
    machine: Machine,
    user: os::users::User,
    path: String,
}

/// The two parts of `[USER@]HOST:PATH`.
fn remote(word: &str) -> Option<(&str, &str)> {
    word.split_once(':').filter(|(host, _)| !host.contains('/'))
}

pub(crate) fn scp(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let args = Args::new(&exec.argv[1..], OPTIONS);
    let ([sources @ .., target], None) = (&args.rest[..], args.unknown()) else {
        return failed(USAGE, 1);
    };
    if sources.is_empty() {
        return failed(USAGE, 1);
    }
    let mut said = lab::Printed::default();
    for source in sources {
        let mut place = |word| place(system, &args, &exec.cwd, word);
        match place(source).and_then(|from| Ok((from, place(target)?))) {
            Ok((from, to)) => {
                let Err(why) = copy(system, &from, to, args.has("-r")) else {
                    system.report(Report::Changed);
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

/// Reads `PATH` or `[USER@]HOST:PATH`.
fn place(
    system: &mut System<'_>,
    args: &Args,
    cwd: &str,
    word: &str,
) -> Result<MachineFile, Refusal> {
    let Some((target, path)) = remote(word) else {
        let (machine, user) = (system.machine(), system.user().clone());
        return Ok(MachineFile { machine, user, path: os::absolute(cwd, word) });
    };
    let Admitted { machine, account, .. } =
        log_in(system, &Login::new(system, target, args, cwd))?.for_program("scp")?;
    let path = path.strip_prefix('~').map_or(path, |rest| rest.trim_start_matches('/'));
    Ok(MachineFile { machine, user: account.user, path: os::absolute(&account.home, path) })
}

impl MachineFile {
    fn serve(&self, system: &mut System<'_>, ask: &FileAsk) -> Option<FileAnswer> {
        system.as_user(&self.user, |system| system.serve_files(self.machine, ask))
    }
}

fn entry(system: &mut System<'_>, file: &MachineFile) -> Result<Entry, Errno> {
    match file.serve(system, &FileAsk::Entry(file.path.clone())) {
        Some(FileAnswer::Entry(entry)) => Ok(entry),
        Some(FileAnswer::Failed(why)) => Err(why),
        _ => Err(Errno::NoEnt),
    }
}

fn copy(
    system: &mut System<'_>,
    from: &MachineFile,
    to: MachineFile,
    takes_folders: bool,
) -> Result<(), Complaint> {
    let entry = entry(system, from).map_err(|why| format!("{}: {why}", from.path))?;
    if entry.stat().dir && !takes_folders {
        return Err(format!("{}: not a regular file", from.path).into());
    }
    let is_folder = |path: &str| system.lab().files(to.machine).is_some_and(|it| it.is_dir(path));
    let last = |path: &'_ str| path.rsplit('/').next().unwrap_or_default().to_owned();
    let (path, name) = match is_folder(&to.path) {
        true => (to.path.clone(), last(&from.path)),
        false => (os::absolute(&to.path, ".."), last(&to.path)),
    };
    if !is_folder(&path) {
        return Err(format!("dest open \"{}\": No such file or directory", to.path).into());
    }
    let members = os::tar::members(&name, &entry)
        .map_err(|_| api::not_modelled(api::note!("note.host.large-copy")))?;
    let (archive, whole) = (os::tar::pack(&members), os::absolute(&path, &name));
    match to.serve(system, &FileAsk::Unpack { path, archive }) {
        Some(FileAnswer::Failed(Errno::Access)) => {
            Err(format!("dest open \"{whole}\": {}", Errno::Access).into())
        }
        Some(FileAnswer::Failed(why)) => Err(format!("{}: {why}", to.path).into()),
        _ => Ok(()),
    }
}
