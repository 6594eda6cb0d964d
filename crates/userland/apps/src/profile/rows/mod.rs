//! The rows. An image without one has every small tool, and its server takes whatever it is given.

pub(crate) mod data;
pub(crate) mod hosted;
mod panels;
mod stand_ins;
mod systems;
mod unplayed;
pub(crate) mod web;

use super::Profile;

pub(super) fn all() -> impl Iterator<Item = &'static Profile> {
    let named = [data::ALL, hosted::ALL, web::ALL].into_iter().flatten().copied();
    named.chain(panels::ALL).chain(stand_ins::ALL).chain(systems::ALL)
}

/// Like [`all`], with the rows that only [`ImageTraits`](super::ImageTraits) reads.
pub(super) fn with_unplayed() -> impl Iterator<Item = &'static Profile> {
    all().chain(unplayed::ALL)
}

#[cfg(test)]
mod tests {
    use crate::profile::Source;

    #[test]
    fn an_image_has_one_row_and_a_source_can_be_found() {
        let mut seen = std::collections::BTreeSet::new();
        for row in super::with_unplayed() {
            assert!(row.images.iter().all(|name| seen.insert(name)), "{:?}", row.images);
            for stated in row.facts {
                let is_whole = match stated.source {
                    Source::File(repository, version, path) => {
                        repository.contains('/') && !version.is_empty() && !path.is_empty()
                    }
                    Source::Report(repository, number) => repository.contains('/') && number > 0,
                    Source::Model => true,
                };
                assert!(is_whole, "{:?}", row.images);
            }
        }
    }
}
