//! `rsync`: its command line, its two ends and its errors, in the words of a real 3.5.0.
//!
//! **Left out:** its daemon; listing a source; `**` in patterns; bars of progress; the protocol's
//! own bytes in the summary; the places in rsync's source that its errors name.

use super::mirror::Mirror;
use super::{MachineFile, entry, place, remote};
use crate::ssh::{self, Refusal};
use crate::system::{Report, System};
use crate::{Start, complaining, done, failed, lacking};
use lab::Printed;
use os::files::{Entry, Errno, FileTree};
use os::getopt::{Args, Opt};
use os::{FileAnswer, FileAsk, options};

/// Those from `-z` on change nothing where files have no links and a copy takes no time.
const OPTIONS: &[Opt] = options! {
    "-a" "--archive", "-r" "--recursive", "-p" "--perms", "-t" "--times", "-o" "--owner",
    "-v" "--verbose", "-q" "--quiet", "-P" "--progress", "-n" "--dry-run", "-u" "--update",
    "-c" "--checksum", "-e" "--rsh": Value, "--exclude": Value, "--include": Value, "--mkpath",
    "--delete" "--delete-after" "--delete-before" "--delete-during", "--ignore-existing",
    "-V" "--version",
    "-z" "--compress", "-h" "--human-readable", "-g" "--group", "-l" "--links", "-L", "-D", "-H",
    "-A", "-X", "-S", "-W", "--partial", "--inplace", "--numeric-ids", "--bwlimit": Value,
    "--timeout": Value,
};

/// The ways in which rsync fails, with their exit states.
#[derive(Clone, Copy)]
enum Code {
    Usage = 1,
    Selection = 3,
    FileIo = 11,
    Partial = 23,
}

impl Code {
    /// An error, and below it the line with which rsync ends.
    fn told(self, why: &str) -> String {
        let meaning = match self {
            Self::Usage => "syntax or usage error",
            Self::Selection => "errors selecting input/output files, dirs",
            Self::FileIo => "error in file IO",
            Self::Partial => "some files/attrs were not transferred (see previous errors)",
        };
        format!("{why}\nrsync error: {meaning} (code {})\n", self as i32)
    }

    fn end(self, why: &str) -> Start {
        failed(self.told(why), self as i32)
    }
}

/// A file or a folder to send.
struct Source {
    /// It is empty if only the folder's contents are meant.
    name: String,
    entry: Entry,
}

/// The sources of a command line, and the complaints about those that are missing.
#[derive(Default)]
struct Sources {
    found: Vec<Source>,
    missing: Vec<String>,
}

fn not_connected(mut refusal: Refusal) -> Start {
    refusal.text += "rsync: connection unexpectedly closed (0 bytes received so far)\n\
                     rsync error: unexplained error (code 255)\n";
    refusal.into()
}

fn is_recursive(args: &Args) -> bool {
    args.has("-a") || args.has("-r")
}

/// The answer to a command line that leads to no transfer.
fn answer_without_transfer(args: &Args) -> Option<Start> {
    let has_two_stars = || args.given.iter().find(|option| option.text().contains("**"));
    if let Some(option) = args.unknown().or_else(has_two_stars) {
        return Some(lacking(&format!("rsync {}", option.word)));
    }
    if args.has("-V") {
        return Some(done("rsync  version 3.5.0  protocol version 32\n"));
    }
    if args.has("--delete") && !is_recursive(args) {
        let why = "rsync: --delete does not work without --recursive (-r) or --dirs (-d).";
        return Some(Code::Usage.end(why));
    }
    let names_daemon = args.rest.iter().any(|word| word.contains("::") || word.contains("://"));
    match &args.rest[..] {
        [] => Some(Code::Usage.end("Usage: rsync [OPTION]... SRC [SRC]... DEST")),
        [first, .., last] if remote(first).is_some() && remote(last).is_some() => {
            Some(Code::Usage.end("The source and destination cannot both be remote."))
        }
        [_, _, ..] if !names_daemon => None,
        words => Some(lacking(&format!("rsync {}", words.join(" ")))),
    }
}

pub(crate) fn rsync(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let args = Args::new(&exec.argv[1..], OPTIONS);
    if let Some(answer) = answer_without_transfer(&args) {
        return answer;
    }
    let shell = args.value("-e").unwrap_or("ssh").replace("~/", &(system.home() + "/"));
    let login =
        Args::new(&Vec::from_iter(shell.split_whitespace().map(str::to_owned)), ssh::OPTIONS);
    if login.rest != ["ssh"] {
        return lacking(&format!("rsync -e '{shell}'"));
    }
    let places = args.rest.iter().map(|word| place(system, &login, &exec.cwd, word));
    let mut places = match places.collect::<Result<Vec<_>, _>>() {
        Ok(places) => places,
        Err(refusal) => return not_connected(refusal),
    };
    let to = places.remove(places.len() - 1);
    let mut sources = Sources::default();
    for (word, place) in args.rest.iter().zip(places) {
        find_sources(system, word, place, &mut sources);
    }
    // The same large folder can be named a thousand times.
    if sources.found.iter().map(|source| source.entry.weight().files).sum::<u64>()
        > os::files::MAX.files
    {
        return complaining(api::not_modelled(api::note!("note.host.large-copy")).into(), 1);
    }
    system.report(Report::Changed);
    transfer(system, &args, sources, &to)
}

/// Adds what a word names. The other machine's shell expands the patterns of a remote one.
fn find_sources(system: &mut System<'_>, word: &str, file: MachineFile, sources: &mut Sources) {
    let mut paths = vec![file.path.clone()];
    let glob = FileAsk::Glob { cwd: "/".to_owned(), patterns: paths.clone() };
    if remote(word).is_some()
        && let Some(FileAnswer::Paths(found)) = file.serve(system, &glob)
    {
        paths = found.into_iter().find(|list| !list.is_empty()).unwrap_or(paths);
    }
    let means_contents = matches!(word.rsplit(['/', ':']).next(), Some("" | "." | ".."));
    for path in paths {
        let name = if means_contents { "" } else { path.rsplit('/').next().unwrap_or_default() };
        let call = if means_contents { "change_dir" } else { "link_stat" };
        let complaint = |why| format!("rsync: [sender] {call} \"{path}\" failed: {why}");
        match entry(system, &MachineFile { path: path.clone(), ..file.clone() }) {
            Ok(entry) if means_contents && !entry.stat().dir => {
                sources.missing.push(complaint(Errno::NotDir))
            }
            Ok(entry) => sources.found.push(Source { name: name.to_owned(), entry }),
            Err(why) => sources.missing.push(complaint(why)),
        }
    }
}

fn transfer(system: &mut System<'_>, args: &Args, mut sources: Sources, to: &MachineFile) -> Start {
    let mut said = Printed::default();
    for Source { name, .. } in
        sources.found.extract_if(.., |source| source.entry.stat().dir && !is_recursive(args))
    {
        said.out += &format!("skipping directory {}\n", if name.is_empty() { "." } else { &name });
    }
    if !sources.missing.is_empty() {
        said.err = Code::Partial.told(&sources.missing.join("\n"));
        said.status = Code::Partial as i32;
    }
    if sources.found.is_empty() {
        return Start::Done(said);
    }
    if args.has("--delete")
        && sources.found.len() > 1
        && sources.found.iter().any(|source| source.name.is_empty())
    {
        return lacking("rsync --delete A/ B/");
    }
    match write_destination(system, args, &sources.found, to) {
        Ok(report) => Start::Done(Printed { out: said.out + &report, ..said }),
        Err((code, why)) => code.end(&why),
    }
}

/// Gives what `-v` prints.
fn write_destination(
    system: &mut System<'_>,
    args: &Args,
    sources: &[Source],
    to: &MachineFile,
) -> Result<String, (Code, String)> {
    let (now, typed) = (system.lab().now(), args.rest.last().map_or("", String::as_str));
    let is_one_file = matches!(sources, [one] if !one.entry.stat().dir) && !typed.ends_with('/');
    let there = entry(system, to).ok();
    let into_folder = there.as_ref().map_or(!is_one_file, |there| there.stat().dir);
    if !into_folder && !is_one_file {
        let why = "ERROR: destination must be a directory when copying more than 1 file";
        return Err((Code::Selection, why.to_owned()));
    }
    let above = os::absolute(&to.path, "..");
    if let Err(why) = entry(system, &MachineFile { path: above.clone(), ..to.clone() })
        && !args.has("--mkpath")
    {
        let (code, call, path) = match into_folder {
            true => (Code::FileIo, "mkdir", &to.path),
            false => (Code::Selection, "change_dir#3", &above),
        };
        return Err((code, format!("rsync: [Receiver] {call} \"{path}\" failed: {why}")));
    }
    let unwritten = |why: Errno| {
        (Code::FileIo, format!("rsync: [receiver] write failed on \"{}\": {why}", to.path))
    };

    let created =
        (into_folder && there.is_none()).then(|| remote(typed).map_or(typed, |(_, path)| path));
    let mut tree = FileTree::new();
    tree.mkdir_all(if into_folder { &to.path } else { &above }, now).map_err(unwritten)?;
    if let Some(there) = &there {
        tree.show(&to.path, there, now).map_err(unwritten)?;
    }
    let mut mirror = Mirror {
        args,
        now,
        tree,
        deleted: String::new(),
        sent: String::new(),
        sent_bytes: 0,
        total_bytes: 0,
    };
    for Source { name, entry } in sources {
        let path = os::absolute(&to.path, if into_folder { name } else { "" });
        mirror.send(entry, name, &path).map_err(unwritten)?;
    }
    if let Ok(entry) = mirror.tree.get(&to.path)
        && !args.has("-n")
    {
        let make_way = FileAsk::Unpack { path: above, archive: os::tar::pack(&[]) };
        for ask in [make_way, FileAsk::Put { path: to.path.clone(), entry }] {
            if let Some(FileAnswer::Failed(why)) = to.serve(system, &ask) {
                return Err(unwritten(why));
            }
        }
    }
    Ok(report(&mirror, created))
}

/// `created` is the destination as it was typed, if that folder is new.
fn report(mirror: &Mirror<'_>, created: Option<&str>) -> String {
    let Mirror { args, sent_bytes, total_bytes, .. } = *mirror;
    let mut text = String::new();
    if args.has("-q") || !args.has("-v") && !args.has("-P") {
        return text;
    }
    let receives = remote(&args.rest[0]).is_some();
    if is_recursive(args) {
        text +=
            &format!("{} incremental file list\n", if receives { "receiving" } else { "sending" });
    }
    if let Some(folder) = created {
        text += &format!("created directory {}\n", folder.trim_end_matches('/'));
    }
    text.extend([&*mirror.deleted, &mirror.sent]);
    if args.has("-v") {
        let (sent, received) = if receives { (0, sent_bytes) } else { (sent_bytes, 0) };
        let dry = if args.has("-n") { " (DRY RUN)" } else { "" };
        text += &format!(
            "\nsent {sent} bytes  received {received} bytes\ntotal size is {total_bytes}{dry}\n"
        );
    }
    text
}
