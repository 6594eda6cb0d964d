//! A build's context: a folder, standard input or a repository, as the archive that the daemon gets
//! (docker/cli `image/build/context.go`).

use super::ignore::Ignore;
use crate::prelude::*;
use api::{BuildOptions, Timestamp};
use compose::absolute;
use os::files::{Entry, Node};
use os::tar;

const DOCKERFILE: &str = "Dockerfile";
const IGNORE: &str = ".dockerignore";
/// The name of a Dockerfile that comes from outside the context.
const GUEST: &str = ".dockerfile.0";
const DIRECTORY: &str = "is a directory";

type Members = Vec<(String, Entry)>;

fn unprepared<T>(why: &str) -> Flow<T> {
    fail(format!("unable to prepare context: {why}"))
}

fn no_dockerfile<T>(path: &str, why: &str) -> Flow<T> {
    unprepared(&format!("unable to evaluate symlinks in Dockerfile path: lstat {path}: {why}"))
}

fn file(name: &str, bytes: Vec<u8>) -> (String, Entry) {
    (name.to_owned(), Entry::file(bytes, Timestamp(0)))
}

fn is_git(source: &str) -> bool {
    let address = source.split('#').next().unwrap_or(source);
    ["git://", "github.com/", "git@"].iter().any(|start| source.starts_with(start))
        || (api::is_url(source) && address.ends_with(".git"))
}

/// The files of `ADDRESS#BRANCH:FOLDER`, if the lab has a sample for it.
fn repository(source: &str) -> Flow<Members> {
    let (address, fragment) = source.split_once('#').unwrap_or((source, ""));
    let folder = fragment.split_once(':').map_or("", |(_, folder)| folder);
    let scheme = if address.starts_with("github.com/") { "https://" } else { "" };
    let name = format!("{scheme}{}", address.trim_end_matches(".git").to_ascii_lowercase());
    let Some(files) = os::samples::repository(&name) else {
        return unprepared(&format!(
            "unable to 'git clone' to temporary context directory: error fetching: fatal: unable \
             to access '{scheme}{address}/': this lab has no network outside\n: exit status 128"
        ));
    };
    let root =
        files.get(folder).or_else(|why| unprepared(&format!("{folder}: {}", why.go_text())))?;
    tar::members("", &root).or_else(|why| unprepared(&why.go_text()))
}

/// The files of a folder of the machine.
fn folder(cx: &mut Cx<'_>, source: &str, place: &str) -> Flow<Members> {
    match cx.read_file(place)? {
        Err(why) if why == DIRECTORY => {}
        Err(_) => return unprepared(&format!("path {source:?} not found")),
        Ok(_) => return unprepared(&format!("context must be a directory: {place}")),
    }
    let packed = cx.read_tree(place)?.or_else(|why| unprepared(&why))?;
    tar::unpack(&packed).or_else(|why| unprepared(&why.go_text()))
}

/// The Dockerfile that `--file` names; nothing if that is a folder.
fn named(cx: &mut Cx<'_>, path: &str) -> Flow<Vec<u8>> {
    // the first part of the path that is not there is named
    let ends = path.match_indices('/').map(|(at, _)| at).filter(|at| *at > 0).chain([path.len()]);
    let mut text = Vec::new();
    for part in ends.filter_map(|end| path.get(..end)) {
        match cx.read_file(part)? {
            Ok(bytes) => text = bytes,
            Err(why) if why == DIRECTORY => {}
            Err(why) => return no_dockerfile(part, &why),
        }
    }
    Ok(text)
}

/// Options with the context, the Dockerfile's name in it, and what only the builder is to see.
pub(super) fn prepare(cx: &mut Cx<'_>, source: &str, wish: &str) -> Flow<BuildOptions> {
    let mut dockerfile = if wish.is_empty() { DOCKERFILE } else { wish }.to_owned();
    if source == "-" {
        if wish == "-" {
            return fail("invalid argument: can't use stdin for both build context and dockerfile");
        }
        let mut context = cx.stdin_all()?;
        if !os::gzip::is_gzip(&context) && context.get(257..262) != Some(b"ustar") {
            context = tar::pack(&[file(DOCKERFILE, context)]);
            DOCKERFILE.clone_into(&mut dockerfile);
        }
        return Ok(BuildOptions { context, dockerfile, ..BuildOptions::default() });
    }
    let (place, git) = (absolute(&cx.env.cwd, source), is_git(source));
    if api::is_url(source) && !git {
        let why = api::no_download(source);
        return unprepared(&format!("unable to download remote context {source}: {why}"));
    }
    let mut members = if git { repository(source)? } else { folder(cx, source, &place)? };
    let has = |name: &str| members.iter().any(|(path, _)| path == name);
    let mut guest = None;
    match wish {
        "-" => guest = Some(cx.stdin_all()?),
        "" if has(DOCKERFILE) => {}
        "" if has("dockerfile") => dockerfile.make_ascii_lowercase(),
        _ if git => {}
        "" => {
            let path = absolute(&place, DOCKERFILE);
            return no_dockerfile(&path, "no such file or directory");
        }
        _ => {
            let path = absolute(&cx.env.cwd, wish);
            let text = named(cx, &path)?;
            match path.strip_prefix(place.trim_end_matches('/')).and_then(|p| p.strip_prefix('/')) {
                Some(inside) => inside.clone_into(&mut dockerfile),
                None => guest = Some(text),
            }
        }
    }
    if let Some(text) = guest {
        members.push(file(GUEST, text));
        GUEST.clone_into(&mut dockerfile);
    }
    let patterns = members.iter().find_map(|(path, entry)| match &entry.node {
        Node::File(content) if path == IGNORE => Some(content.to_vec()),
        Node::File(_) | Node::Dir(_) => None,
    });
    let patterns = String::from_utf8_lossy(&patterns.unwrap_or_default()).into_owned();
    let mut ignored = vec![dockerfile.clone(), IGNORE.to_owned()];
    let ignore = Ignore::read(&patterns);
    let applied = ignore.and_then(|ignore| ignore.apply(&mut members, &ignored).map(|()| ignore));
    let ignore = applied.or_else(|why| fail(format!("error checking context: {why}")))?;
    ignored.retain(|path| path == GUEST || ignore.hides(path));
    Ok(BuildOptions {
        context: tar::pack(&members),
        dockerfile,
        ignored,
        ..BuildOptions::default()
    })
}
