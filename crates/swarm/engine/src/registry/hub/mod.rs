//! The public registries: Docker Hub's official images, and those that courses and public stacks
//! use (`images.txt`). An image is made when somebody asks for it, and its digests of its name.
//! The images of a student's first commands are apart ([`recorded()`]): they need no table.
//! A lab has the registries of its release's [`day`].
//!
//! Names, versions and variants of official images follow docker-library/official-images. The
//! other rows, and all sizes and stars, are from memory.
//!
//! **Left out:** layers that images share, other platforms, tags above 37 characters. A tag that
//! looks like a version is there even if it was never published, and a repository has `latest`
//! unless a day says otherwise. Bitnami's images have the programs and files of the official ones.

pub(super) mod cache;
mod day;
mod files;
mod make;
mod recorded;
mod row;
mod stand_in;
mod tag;
#[cfg(test)]
mod tests;
mod typo;

pub(crate) use files::DEBIAN_GROUPS;

pub(super) use day::{Gone, Lacks, limit};
pub(super) use recorded::{moved_on, recorded};
pub(super) use stand_in::StandIns;
pub use typo::meant;

use super::{ImageData, Reference, made_up};
use api::Release;
use apps::program::first_word;
use make::{Recipe, blank};
use row::rows;
use tag::{TaggedImage, seal, unseal};

/// The image that runs in place of one that the lab does not know.
pub const STAND_IN: &str = "enxame/stand-in";

const FIRST: &str = include_str!("first.txt");

/// A repository of Docker Hub that a search has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Hit {
    pub(crate) name: String,
    pub(crate) description: String,
    pub(crate) stars: u32,
    pub(crate) official: bool,
}

/// The host in a repository's name; none for Docker Hub.
fn host(name: &str) -> Option<&str> {
    name.split_once('/').map(|(first, _)| first).filter(|first| first.contains('.'))
}

/// Whether a public registry answers under that name.
#[must_use]
pub fn has_host(wanted: &str) -> bool {
    wanted == "docker.io" || rows().any(|row| row.names().any(|name| host(name) == Some(wanted)))
}

/// The repositories of Docker Hub with `term` in their names or descriptions, most stars first.
pub(crate) fn search(release: Release, term: &str) -> Vec<Hit> {
    let term = term.to_ascii_lowercase();
    let mut hits: Vec<Hit> = Vec::new();
    let is_there = |name: &str| {
        let gone = Reference::parse(name).ok().and_then(|it| Gone::of(release, &it));
        day::has(release, name) && gone.is_none_or(|gone| gone.lacks != Lacks::Repository)
    };
    for row in rows() {
        for (at, name) in row.names().enumerate().filter(|(_, name)| host(name).is_none()) {
            let (stars, description) = first_word(if at == 0 { row.field("about") } else { "" });
            let fits = name.contains(&term) || description.to_ascii_lowercase().contains(&term);
            if fits && is_there(name) {
                let stars = stars.parse().unwrap_or_else(|_| made_up(name).0[0].into());
                let (official, description) = (!name.contains('/'), description.to_owned());
                let place = hits.partition_point(|hit| hit.stars >= stars);
                hits.insert(place, Hit { name: name.to_owned(), description, stars, official });
            }
        }
    }
    hits
}

/// A repository's name with `library/`, or with its host unless that is Docker Hub.
fn full_name(Reference { host, path, .. }: &Reference) -> String {
    if host == "docker.io" { path.clone() } else { format!("{host}/{path}") }
}

/// The row of a [`full_name`], and the name as the table writes it.
fn row_of(release: Release, full: &str) -> Option<(row::Row, &str)> {
    let name = full.strip_prefix("library/").filter(|rest| !rest.contains('/')).unwrap_or(full);
    let row = rows().find(|row| row.names().any(|known| known == name))?;
    day::has(release, name).then_some((row, name))
}

/// The image that `reference` names; `None` inside: the repository is there, no such image.
pub(crate) fn find(release: Release, reference: &Reference) -> Option<Option<ImageData>> {
    let full = full_name(reference);
    let (row, name) = row_of(release, &full)?;
    Some(image(release, &row, name, &full, reference))
}

/// The full tag that a short one means on a later day: `1.31.4` for `nginx:1`.
pub(super) fn full_tag(release: Release, reference: &Reference) -> Option<String> {
    let tag = reference.tag.as_deref().filter(|_| reference.digest.is_none())?;
    let full = full_name(reference);
    let (row, name) = row_of(release, &full).filter(|_| day::is_dated(release))?;
    TaggedImage::of(release, &row, name, tag).map(|tagged| tagged.tag())
}

/// `full`: the repository's name with `library/`.
fn image(
    release: Release,
    row: &row::Row,
    name: &str,
    full: &str,
    reference: &Reference,
) -> Option<ImageData> {
    let line = FIRST.lines().map(first_word).find(|(repository, _)| *repository == name);
    let groups = || line.into_iter().flat_map(|(_, groups)| groups.split(' '));
    let heads = || groups().filter_map(|group| group.split(',').next());
    let tag = match reference.digest {
        Some(digest) => {
            let first = heads().find(|tag| blank(&format!("{full}:{tag}"), 0).manifest == digest);
            first.map(str::to_owned).or_else(|| unseal(name, digest))?
        }
        None => reference.tag.clone().unwrap_or_else(|| "latest".to_owned()),
    };
    let named = groups().zip(heads()).find(|(group, _)| group.split(',').any(|it| it == tag));
    // The short tags of the first release have moved on since.
    let named = named.map(|(_, head)| head).filter(|_| !day::is_dated(release));
    let tagged = TaggedImage::of(release, row, name, named.unwrap_or(&tag))?;
    let first = named.or_else(|| {
        heads().find(|it| TaggedImage::of(release, row, name, it).as_ref() == Some(&tagged))
    });
    let tag = first.map_or_else(|| tagged.tag(), str::to_owned);
    let recipe = Recipe { row, name, tagged };
    let mut image = blank(&format!("{full}:{tag}"), recipe.megabytes(first.is_some()));
    if first.is_none() {
        image.manifest = seal(name, &tag)?;
    }
    reference.digest.is_none_or(|digest| digest == image.manifest).then(|| recipe.fill(image))
}
