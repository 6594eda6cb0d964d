//! The known repository whose name a person has probably mistyped.

use super::row::rows;
use super::{Reference, day};
use api::Release;
use strsim::osa_distance;

/// Shorter names are a letter away from the names that people give their own images.
const MIN_LENGTH: usize = 5;
/// From this length on, an official name is recognised through two slips.
const LONG: usize = 8;

/// The same reference with the nearest known name, if the lab does not know its own.
#[must_use]
pub fn meant(release: Release, reference: &Reference) -> Option<String> {
    let typed = reference.familiar_name();
    let near = rows().flat_map(|row| row.names()).filter(|name| is_near(&typed, name));
    let name =
        near.filter(|name| day::has(release, name)).min_by_key(|it| osa_distance(&typed, it));
    let tag = reference.tag.iter().flat_map(|tag| [":", tag]);
    Some([name.filter(|name| *name != typed)?].into_iter().chain(tag).collect())
}

fn is_near(typed: &str, known: &str) -> bool {
    if typed.len().abs_diff(known.len()) > 2 {
        return false;
    }
    let distance = osa_distance(typed, known);
    if known.contains('/') {
        // One other letter may name another edition, as in `portainer-ce` and `portainer-ee`.
        let is_edition = typed.len() == known.len() && strsim::hamming(typed, known) == Ok(1);
        return distance <= 1 && !is_edition;
    }
    // `mongodb` and `nodejs` are the products' names.
    let is_longer = known.len() >= MIN_LENGTH - 1
        && typed.strip_prefix(known).is_some_and(|rest| rest.chars().all(char::is_alphabetic));
    let slips = usize::from(known.len() >= MIN_LENGTH) + usize::from(known.len() >= LONG);
    is_longer || distance <= slips && typed.chars().next() == known.chars().next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slip_finds_its_image_and_an_own_name_finds_none() {
        let meant = |name: &str| meant(Release::NEWEST, &Reference::parse(name).unwrap());
        for (typed, wanted) in [
            ("ngnix:1.27", "nginx:1.27"),
            ("postgress:16", "postgres:16"),
            ("postgresql", "postgres"),
            ("mongodb:7", "mongo:7"),
            ("reddis", "redis"),
            ("wordpres", "wordpress"),
            ("treafik:v3.6", "traefik:v3.6"),
            ("grafana/grafna", "grafana/grafana"),
        ] {
            assert_eq!(meant(typed).as_deref(), Some(wanted));
        }
        let own = "nginx api app web site loja host note front backend worker nginx2/api ana/nginx";
        for name in own.split(' ') {
            assert_eq!(meant(name), None, "{name}");
        }
    }
}
