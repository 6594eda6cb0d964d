//! A build's context: a folder, standard input or a repository, as the archive that the daemon gets
//! (docker/cli `image/build/context.go`).

use super::ignore::Ignore;
use crate::prelude::*;
use api::{BuildKitOptions, BuildOptions, BuildSource, Timestamp};
use compose::absolute;
use os::files::{Entry, Node};
use os::tar;

const DOCKERFILE: &str = "Dockerfile";
const IGNORE: &str = ".dockerignore";
/// The name of a Dockerfile that comes from outside the context.
const GUEST: &str = ".dockerfile.0";
const DIRECTORY: &str = "is a directory";
const BOTH_FROM_STDIN: &str =
    "invalid argument: can't use stdin for both build context and dockerfile";

type Members = Vec<(String, Entry)>;

fn unprepared<T>(why: impl Into<Message>) -> Flow<T> {
    fail(why.into().after("unable to prepare context: "))
}

fn no_dockerfile<T>(path: &str, why: &str) -> Flow<T> {
    unprepared(format!("unable to evaluate symlinks in Dockerfile path: lstat {path}: {why}"))
}

fn file(name: &str, bytes: Vec<u8>) -> (String, Entry) {
    (name.to_owned(), Entry::file(bytes, Timestamp(0)))
}

fn is_archive(bytes: &[u8]) -> bool {
    os::gzip::is_gzip(bytes) || bytes.get(257..262) == Some(b"ustar")
}

/// The contents of the member at this path, if it is a file.
fn content(members: &Members, wanted: &str) -> Option<Vec<u8>> {
    members.iter().find_map(|(path, entry)| match &entry.node {
        Node::File(content) if path.trim_start_matches("./") == wanted => Some(content.to_vec()),
        Node::File(_) | Node::Dir(_) => None,
    })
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
        return unprepared(format!(
            "unable to 'git clone' to temporary context directory: error fetching: fatal: unable \
             to access '{scheme}{address}/': this lab has no network outside\n: exit status 128"
        ));
    };
    let root =
        files.get(folder).or_else(|why| unprepared(format!("{folder}: {}", why.go_text())))?;
    tar::members("", &root).or_else(|why| unprepared(why.go_text()))
}

/// The files of a folder of the machine.
fn folder(cx: &mut Cx<'_>, source: &str, place: &str) -> Flow<Members> {
    match cx.read_file(place)? {
        Err(why) if why == DIRECTORY => {}
        Err(_) => return unprepared(format!("path {source:?} not found")),
        Ok(_) if crate::buildx::answers(cx) => {
            return unprepared(format!("path {source:?} not found"));
        }
        Ok(_) => return unprepared(format!("context must be a directory: {place}")),
    }
    let packed = cx.read_tree(place, "")?.or_else(unprepared)?;
    tar::unpack(&packed).or_else(|why| unprepared(why.go_text()))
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
            return fail(BOTH_FROM_STDIN);
        }
        let mut context = cx.stdin_all()?;
        if !is_archive(&context) {
            context = tar::pack(&[file(DOCKERFILE, context)]);
            DOCKERFILE.clone_into(&mut dockerfile);
        }
        return Ok(BuildOptions { context, dockerfile, ..BuildOptions::default() });
    }
    let (place, git) = (absolute(&cx.env.cwd, source), is_git(source));
    if api::is_url(source) && !git {
        let why = api::no_download(source);
        return unprepared(why.behind(&format!("unable to download remote context {source}: ")));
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
    let patterns = content(&members, IGNORE);
    let patterns = String::from_utf8_lossy(&patterns.unwrap_or_default()).into_owned();
    let mut ignored = vec![dockerfile.clone(), IGNORE.to_owned()];
    let ignore = Ignore::read(&patterns);
    let applied = ignore.and_then(|ignore| ignore.apply(&mut members, &ignored).map(|()| ignore));
    let ignore = applied.or_else(|why| fail(why.behind("error checking context: ")))?;
    ignored.retain(|path| path == GUEST || ignore.hides(path));
    Ok(BuildOptions {
        context: tar::pack(&members),
        dockerfile,
        ignored,
        ..BuildOptions::default()
    })
}

/// Like [`prepare`], for BuildKit. It gets the Dockerfile beside the context, and tells itself
/// what is wrong with that or with `.dockerignore`, each behind its step.
pub(super) fn for_buildkit(cx: &mut Cx<'_>, source: &str, wish: &str) -> Flow<BuildOptions> {
    let mut path = if matches!(wish, "" | "-") { DOCKERFILE } else { wish }.to_owned();
    let folder_at = |path| BuildSource::Folder { path, ignore: Ok(0) };
    let mut given = None;
    let (mut members, mut origin) = if source == "-" {
        if wish == "-" {
            return fail(BOTH_FROM_STDIN);
        }
        let bytes = cx.stdin_all()?;
        if is_archive(&bytes) {
            (tar::unpack(&bytes).or_else(|why| fail(why.go_text()))?, BuildSource::Archive)
        } else if wish.is_empty() {
            let empty = || "no local sources enabled".to_owned();
            given = Some(Some(bytes).filter(|text| !text.is_empty()).ok_or_else(empty));
            (Members::new(), folder_at(String::new()))
        } else {
            return fail(
                "ambiguous Dockerfile source: both stdin and flag correspond to Dockerfiles",
            );
        }
    } else if is_git(source) {
        (repository(source)?, BuildSource::Git(source.to_owned()))
    } else if api::is_url(source) {
        let why = api::no_download(source);
        return fail(why.behind("failed to solve: failed to load cache key: "));
    } else {
        let place = absolute(&cx.env.cwd, source);
        (folder(cx, source, &place)?, folder_at(place))
    };
    let is_here = matches!(origin, BuildSource::Folder { .. }) && !matches!(wish, "" | "-");
    let read = |cx: &mut Cx<'_>, members: &Members, path: &str| match is_here {
        true => cx.read_file(path),
        false => Ok(content(members, path).ok_or_else(|| "no such file or directory".to_owned())),
    };
    let has = |name| content(&members, name).is_some();
    if wish.is_empty() && !has(DOCKERFILE) && has("dockerfile") {
        path.make_ascii_lowercase();
    }
    let name = path.rsplit('/').next().unwrap_or_default().to_owned();
    if let Some((above, _)) =
        path.rsplit_once('/').filter(|(above, _)| is_here && !above.is_empty())
        && let Err(why) = cx.read_file(above)?
        && why != DIRECTORY
    {
        return fail(format!("resolve : lstat {above}: {why}"));
    }
    let definition = match given {
        Some(definition) => definition,
        None if wish == "-" => Ok(cx.stdin_all()?),
        None => read(cx, &members, &path)?.map_err(|why| format!("open {name}: {why}")),
    };
    let own = read(cx, &members, &format!("{path}{IGNORE}"))?.ok();
    let patterns = own.or_else(|| content(&members, IGNORE)).unwrap_or_default();
    let applied = Ignore::read(&String::from_utf8_lossy(&patterns))
        .and_then(|ignore| ignore.for_buildkit().apply(&mut members, &[]));
    match &mut origin {
        BuildSource::Folder { ignore, .. } => *ignore = applied.map(|()| patterns.len() as u64),
        BuildSource::Archive | BuildSource::Git(_) => applied?,
    }
    let buildkit = Some(BuildKitOptions {
        definition,
        source: origin,
        secrets: std::collections::BTreeMap::new(),
        uncached_stages: Vec::new(),
        check: false,
        attests: true,
    });
    Ok(BuildOptions {
        context: tar::pack(&members),
        dockerfile: name,
        buildkit,
        ..Default::default()
    })
}
