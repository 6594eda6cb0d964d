//! Tar archives: ustar, with GNU's long names. The long names of pax are read too.
//!
//! An archive is a list of members, each a path and an [`Entry`]. A directory is one member; what
//! it holds are others ([`members`]).
//!
//! **Left out:** devices. A link to an earlier file becomes a copy; other links are passed over.

use crate::files::{Entry, Errno, FileTree, Node, absolute};
use crate::gzip;
pub use crate::gzip::{Damage, MAX_BYTES};
use api::{EPOCH_UNIX_S, Timestamp};
use std::ops::Range;

const BLOCK: usize = 512;
const NAME: Range<usize> = 0..100;
const CHECKSUM: Range<usize> = 148..156;
/// Links that are looked up: each is a search through the members before it.
const MAX_LINKS: usize = 200;

/// An entry and everything in it, parents first. With an empty `path` only what is in it.
pub fn members(path: &str, entry: &Entry) -> Result<Vec<(String, Entry)>, Damage> {
    let (mut all, mut open, mut size) = (Vec::new(), vec![(path.to_owned(), entry)], 0);
    while let Some((path, entry)) = open.pop() {
        size += BLOCK + path.len();
        match &entry.node {
            Node::File(content) => size += content.len(),
            Node::Dir(entries) => {
                let slash = if path.is_empty() || path.ends_with('/') { "" } else { "/" };
                for (name, below) in entries.iter().rev() {
                    open.push((format!("{path}{slash}{name}"), below));
                }
            }
        }
        if size > MAX_BYTES {
            return Err(Damage::Large);
        }
        if !path.is_empty() {
            all.push((path, entry.clone()));
        }
    }
    Ok(all)
}

/// The archive of exactly these members.
#[must_use]
pub fn pack(members: &[(String, Entry)]) -> Vec<u8> {
    let mut out = Vec::new();
    for (path, entry) in members {
        let (kind, name, bytes) = match &entry.node {
            Node::File(content) => ('0', path.clone(), content.to_vec()),
            Node::Dir(_) => ('5', format!("{}/", path.trim_end_matches('/')), Vec::new()),
        };
        if name.len() > NAME.end {
            write(&mut out, "././@LongLink", 'L', entry, format!("{name}\0").as_bytes());
        }
        write(&mut out, &name, kind, entry, &bytes);
    }
    out.resize(out.len() + 2 * BLOCK, 0);
    out
}

fn write(out: &mut Vec<u8>, name: &str, kind: char, entry: &Entry, bytes: &[u8]) {
    let mut header = name.as_bytes().to_vec();
    header.resize(NAME.end, 0);
    for number in [entry.mode, entry.owner.0, entry.owner.1] {
        header.extend(format!("{:07o}\0", number & 0o777_7777).bytes());
    }
    let seconds = (EPOCH_UNIX_S + entry.modified.0 / 1_000_000) & 0o777_7777_7777;
    header.extend(format!("{:011o}\0{seconds:011o}\0        {kind}", bytes.len()).bytes());
    header.resize(257, 0);
    header.extend(b"ustar\x0000");
    header.resize(BLOCK, 0);
    let sum = format!("{:06o}\0 ", checksum(&header));
    header.iter_mut().skip(CHECKSUM.start).zip(sum.bytes()).for_each(|(old, new)| *old = new);
    out.extend(header);
    out.extend(bytes);
    out.resize(out.len().next_multiple_of(BLOCK), 0);
}

fn checksum(header: &[u8]) -> u64 {
    let counted = |(at, byte): (usize, &u8)| if CHECKSUM.contains(&at) { b' ' } else { *byte };
    header.iter().enumerate().map(counted).map(u64::from).sum()
}

fn text(bytes: &[u8], field: Range<usize>) -> String {
    let field = bytes.get(field).unwrap_or_default();
    String::from_utf8_lossy(field.split(|byte| *byte == 0).next().unwrap_or_default()).into_owned()
}

fn number(header: &[u8], field: Range<usize>) -> u64 {
    u64::from_str_radix(text(header, field).trim(), 8).unwrap_or(0)
}

/// The members of an archive, which may be gzipped. Paths are as written, without a last slash.
pub fn unpack(bytes: &[u8]) -> Result<Vec<(String, Entry)>, Damage> {
    let plain = gzip::is_gzip(bytes).then(|| gzip::decompress(bytes)).transpose()?;
    let mut rest = plain.as_deref().unwrap_or(bytes);
    let (mut all, mut long, mut links) = (Vec::<(String, Entry)>::new(), None, 0);
    while !rest.is_empty() {
        let (header, after) = rest.split_at_checked(BLOCK).ok_or(Damage::Short)?;
        if header.iter().all(|byte| *byte == 0) {
            break;
        }
        if number(header, CHECKSUM) != checksum(header) {
            return Err(Damage::Format);
        }
        let size = usize::try_from(number(header, 124..136)).unwrap_or(usize::MAX);
        let body = after.get(..size).ok_or(Damage::Short)?;
        rest = after.get(size.next_multiple_of(BLOCK)..).unwrap_or_default();
        let path = long.take().unwrap_or_else(|| name(header));
        match header.get(156) {
            Some(b'L') => long = Some(text(body, 0..size)),
            Some(b'x') => {
                let records = text(body, 0..size);
                long = records.lines().find_map(|line| Some(line.split_once(" path=")?.1.into()));
            }
            Some(kind @ (b'1' | b'2')) if links < MAX_LINKS => {
                links += 1;
                let from = if *kind == b'1' { String::new() } else { format!("{path}/..") };
                let target = absolute(&from, &text(header, 157..257));
                let same = |name: &str| target.get(1..) == Some(name.trim_start_matches("./"));
                let found = all.iter().find(|(name, _)| same(name));
                all.extend(found.map(|(_, entry)| (path, entry.clone())));
            }
            Some(kind @ (0 | b'0' | b'5')) => {
                let body = (*kind != b'5').then_some(body);
                all.push((path.trim_end_matches('/').to_owned(), entry(header, body)));
            }
            _ => {}
        }
    }
    Ok(all)
}

fn name(header: &[u8]) -> String {
    let (prefix, name) = (text(header, 345..500), text(header, NAME));
    // GNU's own format keeps other things in the place of the prefix
    let split = !prefix.is_empty() && text(header, 257..263) == "ustar";
    if split { format!("{prefix}/{name}") } else { name }
}

fn entry(header: &[u8], body: Option<&[u8]>) -> Entry {
    let at = Timestamp(number(header, 136..148).saturating_sub(EPOCH_UNIX_S) * 1_000_000);
    let entry = body.map_or_else(|| Entry::dir(at), |body| Entry::file(body.to_vec(), at));
    let small = |from| u32::try_from(number(header, from..from + 8)).unwrap_or(0);
    Entry { mode: small(100) & 0o7777, owner: (small(108), small(116)), ..entry }
}

/// Puts a member below `dir`, which no `..` leaves. A directory that is there keeps its contents.
pub fn extract(
    tree: &mut FileTree,
    dir: &str,
    (path, entry): &(String, Entry),
    now: Timestamp,
) -> Result<(), Errno> {
    let to = absolute("/", &format!("{dir}{}", absolute("/", path)));
    if tree.is_dir(&to) {
        return if matches!(entry.node, Node::Dir(_)) { Ok(()) } else { Err(Errno::Exist) };
    }
    tree.mkdir_all(&absolute(&to, ".."), now)?;
    tree.put(&to, entry.clone(), now)
}
