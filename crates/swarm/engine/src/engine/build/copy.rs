//! `COPY` and `ADD`: which files are meant, their checksum, and where they go (moby
//! `builder/dockerfile/copy.go`, `pkg/tarsum`).

use crate::dockerfile::Instruction;
use crate::engine::image::layers;
use crate::engine::image::layers::{HEADER, Members};
use crate::registry::ImageConfig;
use api::{Complaint, Digest, Timestamp};
use os::files::{Entry, Errno, FileTree, Node, absolute, matches};
use sha2::{Digest as _, Sha256};
use std::collections::BTreeMap;

/// Bytes that the copies of one build look at. The page stands still meanwhile.
const MAX_COPIED: u64 = 64 << 20;
pub(super) const NO_URL: &str = "source can't be a URL for COPY";
pub(super) const NO_CHECKSUM: &str = "failed to calculate checksum";

/// Whose rules a copy follows. BuildKit refuses less, and has words of its own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Builder {
    Classic,
    BuildKit,
}

/// Counts work against [`MAX_COPIED`].
fn charge(copied: &mut u64, bytes: u64) -> Result<(), Complaint> {
    *copied += bytes;
    match *copied > MAX_COPIED {
        true => api::lacking(api::note!("note.build.copies")),
        false => Ok(()),
    }
}

fn weight(members: &Members) -> u64 {
    let paths: usize = members.iter().map(|(path, _)| 2 * HEADER + 8 * path.len()).sum();
    paths as u64 + layers::size(members)
}

fn sum(parts: &[&[u8]]) -> String {
    let mut hash = Sha256::new();
    parts.iter().for_each(|part| hash.update(part));
    Digest(hash.finalize().into()).to_string()
}

/// The checksum of a file's name, attributes and contents; its time does not count. The client
/// sends a context without owners.
fn checksum((path, entry): &(String, Entry), of_image: bool) -> String {
    let (slash, bits, kind, bytes) = match &entry.node {
        Node::File(content) => ("", 0o100_000, 0, content.to_vec()),
        Node::Dir(_) => ("/", 0o040_000, 5, Vec::new()),
    };
    let (mode, size) = (bits | entry.mode, bytes.len());
    let ((uid, gid), root) = if of_image { (entry.owner, "root") } else { ((0, 0), "") };
    let header = format!(
        "name{path}{slash}mode{mode}uid{uid}gid{gid}size{size}typeflag{kind}linknameuname{root}\
         gname{root}devmajor0devminor0"
    );
    sum(&[header.as_bytes(), &bytes])
}

/// Paths that a pattern means. A `*` also takes names that begin with a dot.
fn matching(tree: &FileTree, pattern: &str, copied: &mut u64) -> Result<Vec<String>, Complaint> {
    let mut found = vec![String::new()];
    for part in pattern.split('/') {
        let mut next = Vec::new();
        for dir in &found {
            for name in tree.list(dir).unwrap_or_default() {
                charge(copied, (64 + dir.len() + part.len() * name.len()) as u64)?;
                if matches(part, &name) {
                    next.push(if dir.is_empty() { name } else { format!("{dir}/{name}") });
                }
            }
        }
        found = next;
    }
    Ok(found)
}

fn leaves_the_root(path: &str) -> bool {
    // no path goes back into a folder of this name
    !absolute("/\0", path.trim_start_matches('/')).starts_with("/\0")
}

/// The number of a user or a group.
fn number(files: &FileTree, name: &str, [id, kind, list]: [&str; 3]) -> Result<u32, String> {
    let text = files.read(list).unwrap_or_default();
    let text = String::from_utf8_lossy(&text);
    let entry = text.lines().find(|line| line.split(':').next() == Some(name));
    name.parse().ok().or_else(|| entry?.split(':').nth(2)?.parse().ok()).ok_or_else(|| {
        format!(
            "unable to convert uid/gid chown string to host mapping: can't find {id} for {kind} \
             {name}: no such {kind}: {name}"
        )
    })
}

/// The numbers of `user` or `user:group`. BuildKit takes root for a name that it does not find.
fn owner_named(files: &FileTree, wish: &str, builder: Builder) -> Result<(u32, u32), Complaint> {
    let (user, group) = wish.split_once(':').unwrap_or((wish, wish));
    let user = number(files, user, ["uid", "user", "/etc/passwd"]);
    let group = number(files, group, ["gid", "group", "/etc/group"]);
    match builder {
        Builder::Classic => Ok((user?, group?)),
        Builder::BuildKit => Ok((user.unwrap_or(0), group.unwrap_or(0))),
    }
}

/// BuildKit's words for a source that is not there. They name its worker and a record.
fn not_found(path: &str) -> String {
    let hex = sum(&[path.as_bytes()]);
    let [a, b, c, d, e, record] =
        [0..8, 8..12, 12..16, 16..20, 20..32, 32..57].map(|at| hex.get(at).unwrap_or_default());
    let path = template::quote(&format!("/{path}"));
    format!("{NO_CHECKSUM} of ref {a}-{b}-{c}-{d}-{e}::{record}: {path}: not found")
}

/// Bytes of the files that these paths mean in a context, and bytes that BuildKit's client sends
/// for them: their names, and the contents that differ from those of the time `before`.
pub(super) fn transferred(context: &FileTree, before: &FileTree, paths: &[String]) -> (u64, u64) {
    let (mut all, mut work) = (BTreeMap::new(), 0);
    for path in paths {
        if work > MAX_COPIED {
            break;
        }
        let args = vec![path.clone(), String::new()];
        let copy = Instruction { args, ..Instruction::default() };
        // A path that is not there is the error of its own step.
        if let Ok(sources) = Sources::find(&copy, context, Builder::BuildKit, &mut work) {
            all.extend(sources.found.into_iter().flat_map(|source| source.members));
        }
    }
    let (mut size, mut sent) = (0, 0);
    for path in all.keys() {
        let content = context.content(path).ok();
        let bytes = content.map_or(0, |content| content.len() as u64);
        size += bytes;
        sent +=
            21 + path.len() as u64 + if content == before.content(path).ok() { 0 } else { bytes };
    }
    (size, sent)
}

/// BuildKit's `WORKDIR`: the folders that are new belong to the stage's user.
pub(super) fn make_working_dir(
    files: &mut FileTree,
    config: &ImageConfig,
    now: Timestamp,
) -> Result<(), Complaint> {
    let owner = owner_named(files, &config.user, Builder::BuildKit)?;
    let dir = absolute("/", &config.working_dir);
    make_owned(files, &dir, owner, now).map_err(|why| no_folder(&dir, why).into())
}

fn no_folder(dir: &str, why: Errno) -> String {
    let why = if why == Errno::Exist { Errno::NotDir } else { why };
    format!("mkdir {dir}: {}", why.go_text())
}

/// A file or a directory to copy.
struct Source {
    /// From the root of its tree.
    path: String,
    entry: Entry,
    /// The entry itself and all that is in it.
    members: Members,
    checksum: String,
}

/// What an instruction copies.
pub(super) struct Sources<'i> {
    instruction: &'i Instruction,
    found: Vec<Source>,
    destination: &'i str,
    builder: Builder,
}

impl<'i> Sources<'i> {
    /// Finds the sources of an expanded instruction in a context or an image.
    pub(super) fn find(
        instruction: &'i Instruction,
        tree: &FileTree,
        builder: Builder,
        copied: &mut u64,
    ) -> Result<Self, Complaint> {
        let Instruction { name, args, documents, .. } = instruction;
        let last = args.len().saturating_sub(1);
        let destination = instruction.arg(last);
        let mut all = Self { instruction, found: Vec::new(), destination, builder };
        let words = args.iter().take(last);
        let words = words.filter(|word| documents.is_empty() || !word.starts_with("<<"));
        if builder == Builder::BuildKit {
            for word in words {
                all.add(word, tree, copied)?;
            }
            for document in documents {
                let entry = Entry::file(document.content().into_bytes(), Timestamp(0));
                all.take(document.name.clone(), entry, copied)?;
            }
            return Ok(all);
        }
        for word in words {
            all.add(word, tree, copied).map_err(|why| why.behind(&format!("{name} failed: ")))?;
        }
        // only a slash at its end makes the destination a directory: `.` is none
        match all.found.len() {
            0 => Err(format!("{name} failed: no source files were specified").into()),
            2.. if !all.destination.ends_with('/') => Err(format!(
                "When using {name} with more than one source file, the destination must be a \
                 directory and end with a /"
            )
            .into()),
            _ => Ok(all),
        }
    }

    fn add(&mut self, word: &str, tree: &FileTree, copied: &mut u64) -> Result<(), Complaint> {
        let of_image = !self.instruction.flag("from").is_empty();
        if api::is_url(word) {
            let adds = self.instruction.name == "ADD";
            return Err(if adds { api::no_download(word) } else { NO_URL.into() });
        }
        let word = word.strip_prefix('/').unwrap_or(word);
        let word = word.strip_prefix("./").unwrap_or(word);
        if !of_image && self.builder == Builder::Classic && leaves_the_root(word) {
            return Err(format!("forbidden path outside the build context: {word} ()").into());
        }
        let above = word.find(['*', '?', '[']).and_then(|at| word.get(..at)).map(|it| split(it).0);
        if let Some(above) =
            above.filter(|it| self.builder == Builder::BuildKit && !tree.exists(it))
        {
            return Err(format!("lstat {}: no such file or directory", absolute("/", above)).into());
        }
        let paths = match above.is_some() {
            true => matching(tree, word, copied)?,
            false => vec![os::files::parts(word).join("/")],
        };
        for path in paths {
            let entry = tree.get(&path).map_err(|_| {
                if self.builder == Builder::BuildKit {
                    return not_found(&path);
                }
                let hint = "file not found in build context or excluded by .dockerignore: ";
                format!("{}stat {word}: file does not exist", if of_image { "" } else { hint })
            })?;
            self.take(path, entry, copied)?;
        }
        Ok(())
    }

    fn take(&mut self, path: String, entry: Entry, copied: &mut u64) -> Result<(), Complaint> {
        let of_image = !self.instruction.flag("from").is_empty();
        let members = layers::changes(&path, None, &entry)?;
        charge(copied, weight(&members))?;
        let mut sums: Vec<_> = members.iter().map(|one| checksum(one, of_image)).collect();
        sums.sort();
        let checksum = match entry.node {
            Node::File(_) => format!("file:{}", sums.concat()),
            Node::Dir(_) => format!("dir:{}", sum(&[sums.join(",").as_bytes()])),
        };
        self.found.push(Source { path, entry, members, checksum });
        Ok(())
    }

    /// The step as the history and the cache know it.
    pub(super) fn told(&self) -> String {
        let sums: Vec<&str> = self.found.iter().map(|source| source.checksum.as_str()).collect();
        let what = match sums.as_slice() {
            [one] => (*one).to_owned(),
            _ => format!("multi:{}", sum(&[sums.join(",").as_bytes()])),
        };
        let owner = self.instruction.flag("chown");
        let flag = if owner.is_empty() { "" } else { "--chown=" };
        format!("{} {flag}{owner}{what} in {} ", self.instruction.name, self.destination)
    }

    /// Whose the copies are; absent if they stay their owners'.
    fn owner(&self, files: &FileTree) -> Result<Option<(u32, u32)>, Complaint> {
        let wish = self.instruction.flag("chown");
        if wish.is_empty() {
            return Ok(self.instruction.flag("from").is_empty().then_some((0, 0)));
        }
        owner_named(files, wish, self.builder).map(Some)
    }

    /// Copies into `files`. A file that `alike` has at the same place shares its memory.
    pub(super) fn copy(
        self,
        files: &mut FileTree,
        working_dir: &str,
        alike: &FileTree,
        copied: &mut u64,
        now: Timestamp,
    ) -> Result<(), Complaint> {
        let owner = self.owner(files)?;
        let (by_kit, mode) = (self.builder == Builder::BuildKit, self.instruction.flag("chmod"));
        let unpacks = self.instruction.name == "ADD" && self.instruction.flag("unpack") != "false";
        let to = absolute(working_dir, self.destination);
        for Source { path, entry, mut members, .. } in self.found {
            let (mut dir, mut owner) = (to.clone(), owner);
            let packed = match &entry.node {
                Node::File(content) if unpacks => {
                    os::tar::unpack(&content.to_vec()).ok().filter(|all| !all.is_empty())
                }
                Node::File(_) | Node::Dir(_) => None,
            };
            let mut what = "failed to copy directory";
            let (mut inner, whole) = (path.len(), matches!(entry.node, Node::Dir(_)));
            if let Some(packed) = packed {
                charge(copied, weight(&packed))?;
                (members, owner, inner) = (packed, None, 0);
            } else if matches!(entry.node, Node::File(_)) {
                what = "failed to create new directory";
                let into = self.destination.ends_with('/') || files.is_dir(&to);
                let (above, name) = split(if into { &path } else { &to });
                dir = if into { dir } else { above.to_owned() };
                (members, inner) = (vec![(name.to_owned(), entry)], 0);
            }
            let failed = |why: Errno| {
                let root = format!("/var/lib/docker/overlay2/{}/merged", sum(&[dir.as_bytes()]));
                match (by_kit, why) {
                    (true, Errno::Exist | Errno::NotDir) if whole => {
                        format!("cannot copy to non-directory: {root}{dir}")
                    }
                    (true, _) => no_folder(&dir, why),
                    (false, _) => {
                        format!(
                            "failed to copy files: {what}: mkdir {root}{dir}: {}",
                            why.go_text()
                        )
                    }
                }
            };
            charge(copied, (dir.len() * (dir.len() / 2 + 8 * members.len())) as u64)?;
            make_owned(files, &dir, owner.unwrap_or_default(), now).map_err(failed)?;
            for (path, mut entry) in members {
                let path = path.get(inner..).unwrap_or_default().to_owned();
                entry.owner = owner.unwrap_or(entry.owner);
                entry.mode = changed_mode(&entry, mode);
                if !self.instruction.documents.is_empty() {
                    entry.modified = now;
                }
                if let (Node::File(own), Ok(Entry { node: Node::File(other), .. })) =
                    (&mut entry.node, alike.get(&format!("{dir}/{path}")))
                    && *own == other
                {
                    *own = other;
                }
                os::tar::extract(files, &dir, &(path, entry), now).map_err(failed)?;
            }
        }
        Ok(())
    }
}

/// An entry's mode after `--chmod`, whose `X` is for folders and for what is a program already.
fn changed_mode(entry: &Entry, wish: &str) -> u32 {
    let plain = matches!(entry.node, Node::File(_)) && entry.mode & 0o111 == 0;
    let wish = if plain { wish.replace('X', "") } else { wish.to_owned() };
    sh::new_mode(entry.mode, &wish).unwrap_or(entry.mode)
}

fn split(path: &str) -> (&str, &str) {
    path.rsplit_once('/').unwrap_or(("", path))
}

/// Makes a directory with its parents. Those that are new are the owner's.
fn make_owned(
    files: &mut FileTree,
    dir: &str,
    owner: (u32, u32),
    now: Timestamp,
) -> Result<(), Errno> {
    if files.is_dir(dir) {
        return Ok(());
    }
    let mut first = dir;
    while !files.exists(split(first).0) {
        first = split(first).0;
    }
    files.mkdir_all(dir, now)?;
    let mut ends = dir.match_indices('/').map(|(at, _)| at).chain([dir.len()]);
    ends.try_for_each(|end| match dir.get(..end) {
        Some(new) if end >= first.len() && owner != (0, 0) => files.set_owner(new, owner, now),
        Some(_) | None => Ok(()),
    })
}
