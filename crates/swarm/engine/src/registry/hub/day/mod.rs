//! The days of the public registries. `images.txt` alone is the first day, and each later day says
//! what has changed. A release keeps its day for ever, so that its works replay.
//!
//! No day can be added, because each belongs to a variant of `api::Release`, which is public and
//! exhaustive. An image that a day wrongly lacks is a correction (`docs/dev/kept-work.md`), and
//! changes that day's figure in the test `each_day_keeps_its_answers`.
//!
//! A later day's file has these tables:
//!
//! - `VERSIONS` has newer versions with `latest` first, and words such as `lts`. They come from the
//!   `Tags:` lines in `library/` of docker-library/official-images.
//! - `GONE` has the repositories and tags that are refused, and what people use instead.
//! - `ADDED` has the new names in `images.txt`, which must be at hosts that it has already.
//! - `LIMIT` is Docker Hub's limit on pulls.
//! - `EVERYDAY` has all of nginx, Redis and Alpine that a first command gets without the tables.

mod september_2026;

use crate::registry::Reference;
use api::{Note, Release, note};

/// The later days, newest first, each with the first release that has it.
static DAYS: [(Release, &Day); 1] = [(Release::V29_7, &september_2026::DAY)];

/// The everyday images of a release. They are no field of [`Day`], because the first answer would
/// then have to load all of it.
pub(super) const fn everyday(release: Release) -> &'static [Everyday] {
    match release {
        Release::V20_10 | Release::V29 => &[],
        Release::V29_7 => september_2026::EVERYDAY,
    }
}

/// Docker Hub's limit on pulls in a release. The first pull needs it too.
pub(in crate::registry) const fn limit(release: Release) -> Option<Limit> {
    match release {
        Release::V20_10 | Release::V29 => None,
        Release::V29_7 => Some(september_2026::LIMIT),
    }
}

/// The most pulls within some hours.
pub(in crate::registry) struct Limit {
    /// From one address.
    pub(in crate::registry) anonymous: usize,
    /// Of one free account.
    pub(in crate::registry) logged_in: usize,
    pub(in crate::registry) hours: u64,
}

/// What has changed since the day before.
struct Day {
    /// The names of `images.txt` that earlier days lack.
    added: &'static [&'static str],
    versions: &'static [Versions],
    /// The first entry that covers an image counts.
    gone: &'static [Gone],
}

fn until(release: Release) -> impl Iterator<Item = &'static Day> {
    DAYS.iter().filter(move |(since, _)| *since <= release).map(|(_, day)| *day)
}

/// Whether a release has one of the later days.
pub(super) fn is_dated(release: Release) -> bool {
    until(release).next().is_some()
}

/// Whether a name of `images.txt` was there on the day of a release.
pub(super) fn has(release: Release, name: &str) -> bool {
    !DAYS.iter().any(|(since, day)| *since > release && day.added.contains(&name))
}

/// An image of a student's first commands whose tags have moved on from the recorded one.
pub(super) struct Everyday {
    pub(super) software: Software,
    pub(super) version: &'static str,
    /// Its distribution, with the version.
    pub(super) on: (&'static str, &'static str),
    /// The tag that people type, and the full one to which the table leads all others.
    pub(super) tags: &'static [&'static str],
}

#[derive(Clone, Copy)]
pub(super) enum Software {
    Alpine,
    Nginx,
    Redis,
}

/// The versions that some repositories have beside those of their row.
pub(super) struct Versions {
    names: &'static [&'static str],
    /// The first is `latest`. A short tag means the first that begins with it.
    pub(super) newest: &'static [&'static str],
    /// Words such as `stable` and `lts`, each with its version.
    pub(super) words: &'static [(&'static str, &'static str)],
    /// New words of variants, such as `alpine`.
    pub(super) variants: &'static [&'static str],
}

/// A row of a day. Its source is for the reader, and is not kept in the program.
const fn versions(
    names: &'static [&'static str],
    newest: &'static [&'static str],
    _source: &str,
) -> Versions {
    Versions { names, newest, words: &[], variants: &[] }
}

impl Versions {
    const fn and(self, words: &'static [(&'static str, &'static str)]) -> Self {
        Self { words, ..self }
    }

    /// What the days of a release say of a name of `images.txt`, newest first.
    pub(super) fn of(release: Release, name: &str) -> impl Iterator<Item = &'static Self> {
        until(release).flat_map(|day| day.versions).filter(move |it| it.names.contains(&name))
    }
}

/// Images that people ask for, and that the real registries refuse.
pub(in crate::registry) struct Gone {
    /// Repositories with `library/` or their host, or the owner or host of many.
    names: &'static [&'static str],
    pub(in crate::registry) lacks: Lacks,
    instead: Instead,
    #[expect(dead_code, reason = "the source is for the reader")]
    source: &'static str,
}

#[derive(Clone, Copy, PartialEq)]
pub(in crate::registry) enum Lacks {
    Repository,
    /// The repository is there, and empty.
    EveryTag,
    /// The tags that begin with a number.
    Versions,
    /// All tags but those of one exact version (`17.0.2`, `8u342`) or of a preview (`27-ea`).
    ShortTags,
    Latest,
}

/// What people use now.
enum Instead {
    /// The repository of the same last name under another owner.
    Under(&'static str),
    Image(&'static str),
    /// A tag with a version.
    Version,
}

impl Lacks {
    fn covers(self, reference: &Reference) -> bool {
        let tag = reference.tag.as_deref().unwrap_or("latest");
        let is_version = tag.starts_with(|c: char| c.is_ascii_digit());
        match self {
            Self::Repository => true,
            // A manifest outlives its tags.
            _ if reference.digest.is_some() => false,
            Self::EveryTag => true,
            Self::Versions => is_version,
            Self::ShortTags => {
                let mut words = tag.split('-');
                let version = words.next().unwrap_or_default();
                let is_exact = version.contains('u') || version.split('.').count() > 2;
                !(is_version && (is_exact || matches!(words.next(), Some("ea" | "rc"))))
            }
            Self::Latest => tag == "latest",
        }
    }
}

impl Gone {
    /// The entry that covers an image on the day of a release.
    pub(in crate::registry) fn of(
        release: Release,
        reference: &Reference,
    ) -> Option<&'static Self> {
        let full = super::full_name(reference);
        let owner = full.split('/').next().unwrap_or_default();
        until(release).flat_map(|day| day.gone).find(|gone| {
            gone.names.iter().any(|name| *name == full || *name == owner)
                && gone.lacks.covers(reference)
        })
    }

    /// The note that tells this refusal from that of an image which the lab does not know.
    pub(in crate::registry) fn note(&self, reference: &Reference) -> Note {
        let last = reference.path.rsplit('/').next().unwrap_or_default();
        let advice = match self.instead {
            Instead::Under(owner) => {
                note!("note.image.successor", name = format!("{owner}/{last}"))
            }
            Instead::Image(name) => note!("note.image.successor", name),
            Instead::Version => note!("note.image.needs-version"),
        };
        Note::gone_image(&reference.familiar(), advice)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Catalog, FetchReply};

    #[test]
    fn every_version_of_a_day_is_pulled_by_its_tag_and_by_its_digest() {
        for (release, day) in DAYS {
            let catalog = Catalog::hub(release);
            let pull = |name: String| {
                let reply = catalog.fetch(&Reference::parse(&name).unwrap());
                let FetchReply::Found { image, .. } = reply else { panic!("no {name}") };
                image.manifest
            };
            for name in day.added {
                pull((*name).to_owned());
            }
            for row in day.versions {
                let words = row.words.iter().map(|(word, _)| word);
                for tag in row.newest.iter().chain(words) {
                    for name in row.names {
                        let digest = pull(format!("{name}:{tag}"));
                        assert_eq!(pull(format!("{name}@sha256:{digest}")), digest);
                    }
                }
            }
        }
    }
}
