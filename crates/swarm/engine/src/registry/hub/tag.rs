//! The tags that a repository has: any that looks like a version of its own, with its variants.

use super::day::{self, Versions};
use super::files::codename_version;
use super::row::Row;
use crate::registry::made_up;
use api::{Digest, Release};

/// The last number of a version may be so much higher than the table's.
const MORE_PATCHES: u32 = 25;

/// The highest second and third number of a version where the table does not tell.
const ANY_MINOR: u32 = 130;
const ANY_PATCH: u32 = 2100;

/// The characters of a tag.
const LETTERS: &[u8] = b"0123456789abcdefghijklmnopqrstuvwxyz.-_ABCDEFGHIJKLMNOPQRSTUVWXYZ";

/// Bytes of a manifest's digest that are a hash. The others hold the tag.
const SALT: usize = 4;

/// Words of a tag that mean a version and no variant.
const CHANNELS: [&str; 5] = ["latest", "stable", "mainline", "lts", "current"];

/// The image that a tag means.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct TaggedImage<'a> {
    /// In full and without `v`: `1.27.3`.
    pub(super) version: &'a str,
    /// `fpm`, `alpine3.19`
    pub(super) variants: Vec<&'a str>,
}

/// A word of a tag without the number at its end: `alpine` of `alpine3.19`.
pub(super) fn stem(word: &str) -> &str {
    word.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.' || c == '_')
}

/// A word that begins with a digit, or with `v` and a digit, without that `v`.
fn as_version(word: &str) -> Option<&str> {
    let bare = word.strip_prefix('v').unwrap_or(word);
    bare.starts_with(|c: char| c.is_ascii_digit()).then_some(bare)
}

/// The numbers of a version. An ending such as `u111`, `_8` or `rc1` is none of them.
fn numbers(version: &str) -> Option<Vec<u32>> {
    let end = version.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(version.len());
    let (dotted, ending) = version.split_at(end);
    let usual = matches!(stem(ending), "" | "u" | "a" | "b" | "rc" | "beta" | "Final");
    let dotted = if ending.is_empty() { dotted } else { dotted.trim_end_matches('.') };
    let all: Option<Vec<u32>> = dotted.split('.').map(|number| number.parse().ok()).collect();
    all.filter(|all| usual && all.len() <= 4)
}

/// The full version that `typed` means among the `listed` ones.
fn complete<'a>(typed: &'a str, listed: &[&'a str]) -> Option<&'a str> {
    let wanted = numbers(typed)?;
    let known: Vec<Vec<u32>> = listed.iter().filter_map(|version| numbers(version)).collect();
    let plain = stem(typed).is_empty();
    if let Some(at) = known.iter().position(|it| plain && it.starts_with(&wanted)) {
        return listed.get(at).copied();
    }
    let number = |of: &[u32], at: usize| of.get(at).copied().unwrap_or(0);
    let [major, minor, patch] = [0, 1, 2].map(|at| number(&wanted, at));
    let newest = known.iter().filter(|it| number(it, 0) == major).max();
    let series = known.iter().find(|it| it.starts_with(&[major, minor]));
    let lesser_fit = match (series, newest) {
        (Some(it), _) if it.len() > 2 => patch <= number(it, 2) + MORE_PATCHES,
        (_, Some(it)) if it.len() > 2 => minor <= number(it, 1),
        (_, Some(it)) => minor <= number(it, 1) + MORE_PATCHES,
        (_, None) => minor <= ANY_MINOR,
    };
    let major_fits = match known.as_slice() {
        [only] => major <= number(only, 0),
        _ => newest.is_some(),
    };
    // people tag their own builds `nginx:1.0`; a row with several series tells where they begin
    let below = |it: &&Vec<u32>| number(it, 0) <= major;
    let too_old = known.iter().filter(below).count() > 1
        && known.iter().filter(below).all(|it| number(it, 0) == major && number(it, 1) > minor);
    (major_fits && lesser_fit && !too_old && patch <= ANY_PATCH).then_some(typed)
}

/// Like [`complete`], on a later day, which has `newer` versions, and on which a short tag
/// means the newest.
fn complete_later<'a>(typed: &'a str, newer: &[&'a str], listed: &[&'a str]) -> Option<&'a str> {
    let mut sorted: Vec<&str> = Vec::new();
    for version in listed {
        sorted.insert(sorted.partition_point(|it| numbers(it) >= numbers(version)), version);
    }
    // Where a row's one version stands for all earlier ones, so does the day's.
    let latest = newer.get(..1).filter(|_| listed.len() == 1).unwrap_or_default();
    [&[newer, &sorted].concat(), listed, latest].into_iter().find_map(|it| complete(typed, it))
}

impl<'a> TaggedImage<'a> {
    /// What a tag means in the repository `name` of a row, on the day of a release.
    pub(super) fn of(release: Release, row: &Row, name: &str, tag: &'a str) -> Option<Self> {
        let days = || Versions::of(release, name);
        let newer: Vec<&str> = days().flat_map(|day| day.newest).copied().collect();
        let known = || row.field("tags").split(' ');
        let listed: Vec<&str> =
            known().filter(|it| !it.ends_with('*')).filter_map(as_version).collect();
        if known().any(|word| word.strip_suffix('*').is_some_and(|start| tag.starts_with(start))) {
            return Some(Self { version: tag, variants: Vec::new() });
        }
        let mut words = tag.split('-').peekable();
        let takes_v = known().any(|word| word.starts_with('v') && as_version(word).is_some());
        let first = words.next_if(|word| as_version(word).is_some_and(|it| takes_v || it == *word));
        let mut version = first.and_then(as_version);
        let on_debian = !matches!(row.field("on").split(' ').next(), Some("alpine=" | "scratch"));
        let mut variants = Vec::new();
        for word in words {
            let meant = known().find_map(|it| it.strip_prefix(word)?.strip_prefix('='));
            let moved = days().flat_map(|day| day.words).find(|(it, _)| *it == word);
            let meant = moved.map(|(_, version)| *version).or(meant);
            let is_known = known().any(|it| it == word || it == stem(word))
                || days().any(|day| day.variants.contains(&word))
                || word == "latest"
                || stem(word).is_empty() && !word.is_empty()
                || on_debian && codename_version(word).is_some();
            match meant {
                Some(meant) => version = version.or(Some(meant)),
                None if !is_known => return None,
                None if CHANNELS.contains(&word) => {}
                None => variants.push(word),
            }
        }
        let version = match version {
            Some(typed) if day::is_dated(release) => complete_later(typed, &newer, &listed)?,
            Some(typed) => complete(typed, &listed)?,
            None => newer.first().or(listed.first())?,
        };
        Some(Self { version, variants })
    }

    /// The one tag that stands for all tags of this image.
    pub(super) fn tag(&self) -> String {
        [&[self.version], self.variants.as_slice()].concat().join("-")
    }
}

/// Hides the bytes behind the salt, or shows them again.
fn veil(name: &str, mut digest: Digest) -> Digest {
    let [a, b, c, d, ..] = digest.0;
    let veil = made_up(&format!("{name} {}", u32::from_be_bytes([a, b, c, d])));
    digest.0.iter_mut().zip(veil.0).skip(SALT).for_each(|(byte, over)| *byte ^= over);
    digest
}

/// The digest of a manifest. It holds the tag as a large number, because a pull by digest names
/// no tag, and a repository has too many to try them all. `None` for a tag above 37 characters.
pub(super) fn seal(name: &str, tag: &str) -> Option<Digest> {
    let mut digest = made_up(&format!("{name}:{tag} manifest"));
    digest.0[SALT..].fill(0);
    for letter in tag.bytes().rev() {
        let mut carry = 1 + LETTERS.iter().position(|it| *it == letter)?;
        for byte in &mut digest.0[SALT..] {
            carry += usize::from(*byte) * (LETTERS.len() + 1);
            *byte = carry.to_le_bytes()[0];
            carry >>= 8;
        }
        if carry > 0 {
            return None;
        }
    }
    Some(veil(name, digest))
}

/// The tag from which [`seal`] made that digest.
pub(super) fn unseal(name: &str, digest: Digest) -> Option<String> {
    let mut number = veil(name, digest).0;
    let mut tag = String::new();
    while number[SALT..].iter().any(|byte| *byte != 0) {
        let mut rest = 0;
        for byte in number[SALT..].iter_mut().rev() {
            let part = rest << 8 | usize::from(*byte);
            *byte = (part / (LETTERS.len() + 1)).to_le_bytes()[0];
            rest = part % (LETTERS.len() + 1);
        }
        tag.push(char::from(*LETTERS.get(rest.checked_sub(1)?)?));
    }
    (seal(name, &tag) == Some(digest)).then_some(tag)
}
