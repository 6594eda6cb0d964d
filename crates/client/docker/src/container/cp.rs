//! `docker container cp`, `docker cp`:
//! copy files/folders between a container and the local filesystem.
//!
//! Docker: `cli/command/container/cp.go`.
//!
//! **Left out:** tar streams (`-`); the mode of a file that is copied over one of the machine.

use crate::prelude::*;
use api::COPIED;
use os::files::Entry;
use os::tar;

static FLAGS: &[Flag] = &[
    short('a', "archive", Kind::Bool, "Archive mode (copy all uid/gid information)")
        .noted(effect::ANY),
    short('L', "follow-link", Kind::Bool, "Always follow symbol link in SRC_PATH").unseen(),
    short(
        'q',
        "quiet",
        Kind::Bool,
        "Suppress progress output during copy. Progress output is automatically suppressed if no \
         terminal is attached",
    )
    .since(Release::V29),
];

pub(crate) const COMMAND: Command = Command {
    path: "container cp",
    usage: "[OPTIONS] CONTAINER:SRC_PATH DEST_PATH|-\n\tdocker cp [OPTIONS] SRC_PATH|- \
            CONTAINER:DEST_PATH",
    short: "Copy files/folders between a container and the local filesystem",
    long: "Copy files/folders between a container and the local filesystem\n\nUse '-' as the \
           source to read a tar archive from stdin\nand extract it to a directory destination \
           in a container.\nUse '-' as the destination to stream a tar archive of a\ncontainer \
           source to stdout.",
    args: Args::Exactly(2),
    flags: FLAGS,
    start,
    ..COMMAND_DEFAULTS
};

pub(crate) const LEGACY: Command = Command { path: "cp", aliases: &[], ..COMMAND };

/// A side of the copy: a place in a container or on the machine.
fn split(text: &str) -> (Option<&str>, &str) {
    match text.split_once(':') {
        Some((container, path)) if !container.is_empty() && !text.starts_with(['/', '.']) => {
            (Some(container), path)
        }
        Some(_) | None => (None, text),
    }
}

fn base(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or(path)
}

fn start(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let (from, to) = (split(parsed.arg(0)), split(parsed.arg(1)));
    if parsed.args.iter().any(|arg| arg == "-") {
        return fail(api::not_modelled("docker cp -"));
    }
    let quiet = if parsed.changed("quiet") { parsed.bool("quiet") } else { !cx.env.stdout_tty };
    let told = cx.release().pick(false, !quiet);
    match (from, to) {
        ((Some(_), _), (Some(_), _)) => fail("copying between containers is not supported"),
        ((None, _), (None, _)) => fail("must specify at least one container source"),
        ((Some(container), path), (None, target)) => copy_out(cx, container, path, target, told),
        ((None, path), (Some(container), target)) => copy_in(cx, path, container, target, told),
    }
}

/// `/x/.` is what is in `/x`: it has no name of its own.
fn name_of(path: &str) -> &str {
    if path == "." || path.ends_with("/.") { "" } else { base(path) }
}

/// Docker's name for a missing container or a missing place in it.
const PLACE: Noun = Noun::ContainerPath;

type Members = Vec<(String, Entry)>;

/// The bytes of the files among the members, and those of their tar archive.
fn sizes(members: &Members) -> (u64, u64) {
    let add =
        |(content, packed), size| (content + size, packed + 512 + u64::next_multiple_of(size, 512));
    members.iter().map(|(_, entry)| entry.weight().bytes).fold((0, 1024), add)
}

fn unpack(archive: &[u8]) -> Flow<Members> {
    tar::unpack(archive).or_else(|why| fail(why.go_text()))
}

fn is_directory(members: &Members) -> bool {
    members.first().is_some_and(|(_, entry)| entry.stat().dir)
}

/// `told` asks for a last line about the sizes.
fn copy_out(cx: &mut Cx<'_>, container: &str, path: &str, target: &str, told: bool) -> Flow {
    const DIRECTORY: &str = "is a directory";
    let trimmed = match target.trim_end_matches('/') {
        "" => target,
        trimmed => trimmed,
    };
    if let Some((parent, _)) = trimmed.rsplit_once('/')
        && !parent.is_empty()
        && cx.read_file(parent)?.is_err_and(|why| why != DIRECTORY)
    {
        let parent = compose::absolute(&cx.env.cwd, parent);
        return fail(format!("invalid output path: directory {parent:?} does not exist"));
    }
    let request =
        Request::ContainerReadFile { container: container.to_owned(), path: path.to_owned() };
    let reference = format!("{container}:{path}");
    let Response::Bytes(archive) = cx.ask_for(PLACE, &reference, request)? else {
        return confused();
    };
    let members = unpack(&archive)?;
    let directory = is_directory(&members);
    // moby `pkg/archive/copy.go`, `PrepareArchiveCopy`
    let into = match cx.read_file(trimmed)? {
        Err(why) if why == DIRECTORY => format!("{trimmed}/{}", name_of(path)),
        Ok(_) if directory => return fail("cannot copy directory"),
        Ok(_) if trimmed != target => {
            let place = compose::absolute(&cx.env.cwd, target);
            return fail(format!("stat {place}/: not a directory"));
        }
        Err(_) if trimmed != target && !directory && !trimmed.is_empty() => {
            return fail("no such directory");
        }
        Ok(_) | Err(_) => trimmed.to_owned(),
    };
    let (content, packed) = sizes(&members);
    let into = compose::absolute(&cx.env.cwd, &into);
    let (folder, name) = into.rsplit_once('/').unwrap_or_default();
    let renamed = |(member, entry): (String, Entry)| (member.replacen(COPIED, name, 1), entry);
    // a command is played again at each answer, so all files go in one question
    cx.write_file(
        &format!("{folder}/"),
        tar::pack(&Vec::from_iter(members.into_iter().map(renamed))),
    )?;
    if told {
        let slash = if trimmed == target { "" } else { "/" };
        let place = compose::absolute(&cx.env.cwd, target) + slash;
        cx.err_line(local::copied(if directory { packed } else { content }, packed, &place));
    }
    Ok(())
}

fn copy_in(cx: &mut Cx<'_>, path: &str, container: &str, target: &str, told: bool) -> Flow {
    let source = compose::absolute(&cx.env.cwd, path);
    if let Some(why) = cx.read_file(&source)?.err().filter(|why| why != "is a directory") {
        return fail(format!("lstat {source}: {why}"));
    }
    let archive = cx.read_tree(&source, COPIED)?.or_else(fail)?;
    let members = unpack(&archive)?;
    if path.ends_with('/') && !is_directory(&members) {
        return fail("not a directory");
    }
    let (content, packed) = sizes(&members);
    let request = Request::ContainerWriteFiles {
        container: container.to_owned(),
        path: target.to_owned(),
        name: name_of(path).to_owned(),
        archive,
    };
    // the client puts things into the directory above
    let above = target.trim_end_matches('/').rsplit_once('/').map_or("", |(above, _)| above);
    let above = if above.is_empty() { "/" } else { above };
    let answer = cx.try_ask(request)?;
    // The client says so once it has sent the files, also if the daemon then misses the place.
    if told && answer.as_ref().err().is_none_or(ApiError::is_not_found) {
        cx.err_line(local::copied(content, packed, &format!("{container}:{target}")));
    }
    match answer {
        Ok(_) => Ok(()),
        // what docker's client finds out itself
        Err(error) if error.status == 400 => fail(error.message),
        Err(error) => {
            fail(not_found_text(cx.release(), &error, PLACE, &format!("{container}:{above}")))
        }
    }
}
