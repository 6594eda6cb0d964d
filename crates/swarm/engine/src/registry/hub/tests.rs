//! The table is whole, and tags and digests lead to the same images.

use super::*;
use crate::{Catalog, FetchReply};
use std::collections::{BTreeMap, BTreeSet};

fn pull(name: &str) -> Option<ImageData> {
    pull_in(Release::V20_10, name)
}

fn pull_in(release: Release, name: &str) -> Option<ImageData> {
    find(release, &Reference::parse(name).unwrap()).flatten()
}

fn assert_found_by_digest(name: &str, tag: &str) {
    for release in [Release::V20_10, Release::NEWEST].into_iter().filter(|it| day::has(*it, name)) {
        let image = pull_in(release, &format!("{name}:{tag}"));
        let image = image.unwrap_or_else(|| panic!("no {name}:{tag} in {release}"));
        let again = pull_in(release, &format!("{name}@sha256:{}", image.manifest));
        assert!(again == Some(image), "{name}:{tag} in {release}");
    }
}

#[test]
fn every_repository_is_there_once_and_can_start() {
    let mut seen = BTreeSet::new();
    for row in rows() {
        for name in row.names() {
            assert!(seen.insert(name), "{name}");
            assert_found_by_digest(name, "latest");
            let ImageData { config, files, .. } = pull_in(Release::NEWEST, name).unwrap();
            let program = config.entrypoint.iter().chain(&config.cmd).next();
            let path = |it: &String| match it.contains('/') {
                true => os::absolute(&config.working_dir, it),
                false => it.clone(),
            };
            let there = |it| apps::packages::has_program(&files, &path(it));
            assert!(program.is_none_or(there), "{name}");
        }
    }
}

#[test]
fn every_word_of_a_row_is_a_tag_and_its_digest_finds_it() {
    for row in rows() {
        let name = row.names().next().unwrap();
        for word in row.field("tags").split(' ') {
            assert_found_by_digest(name, word.split(['=', '*']).next().unwrap());
        }
    }
    for tag in ["1.13.7", "1.13", "1-alpine3.19-slim", "stable-bookworm", "1.19.7-alpine"] {
        assert_found_by_digest("nginx", tag);
    }
    assert_found_by_digest("minio/minio", "RELEASE.2023-09-30T07-02-29Z");
    assert_found_by_digest("java", "8u111-jdk");
}

/// The figure was taken from the table of the first release.
#[test]
fn images_of_the_first_release_keep_digests_and_layers() {
    let mut all = String::new();
    for (name, groups) in FIRST.lines().filter(|line| !line.starts_with('#')).map(first_word) {
        for tag in groups.split([' ', ',']) {
            assert_found_by_digest(name, tag);
            let image = pull(&format!("{name}:{tag}")).unwrap();
            all += &format!("{} {} {}\n", image.manifest, image.size(), image.layers.len());
        }
    }
    assert_eq!(made_up(&all).short(), "ced2646a0089");
}

#[test]
fn tags_of_one_version_are_one_image() {
    let id = |name| pull(name).unwrap().id;
    assert_eq!(id("python:3.12-slim"), id("python:3.12.13-slim"));
    assert_eq!(id("node:lts-alpine"), id("node:24-alpine"));
    assert_eq!(id("redis:7.4-alpine"), id("redis:alpine"));
    assert_ne!(id("nginx:1.13.6"), id("nginx:1.13.7"));
}

#[test]
fn a_tag_that_looks_like_no_version_is_refused() {
    let wrong = "nginx:99 nginx:9.99 nginx:2 nginx:1.99 nginx:1.0 nginx:v1 nginx:nope nginx:1. \
        nginx:1..2 nginx:1.25- nginx:1.25x nginx:99999999999 redis:3.0.99 mysql:6 mysql:alpine \
        python:4 ubuntu:alpine ubuntu:99.04 alpine:bookworm postgres:99 traefik:v9";
    for name in wrong.split(' ') {
        for release in Release::ALL {
            assert_eq!(find(release, &Reference::parse(name).unwrap()), Some(None), "{name}");
        }
    }
    assert_eq!(pull(&format!("nginx@sha256:{}", "a".repeat(64))), None);
    assert_eq!(pull(&format!("redis@sha256:{}", pull("nginx:1.13.6").unwrap().manifest)), None);
    assert_eq!(find(Release::V20_10, &Reference::parse("quay.io/nginx").unwrap()), None);
}

#[test]
fn a_search_finds_names_of_docker_hub() {
    let hits = search(Release::V20_10, "NGINX");
    assert_eq!((hits[0].name.as_str(), hits[0].official), ("nginx", true));
    assert!(hits.iter().all(|hit| host(&hit.name).is_none()));
    assert!(has_host("quay.io") && !has_host("registry.example.com"));
}

#[test]
fn hello_world_is_the_same_without_the_table() {
    let own = recorded().into_iter().find(|(names, _)| names[0].contains("hello-world"));
    assert!(own.map(|(_, image)| image) == pull("hello-world"));
}

/// What a catalog answers, without the files, which may be corrected in every release.
fn answer(catalog: &Catalog, name: &str) -> String {
    let reply = catalog.fetch(&Reference::parse(name).unwrap());
    if let FetchReply::Found { image, .. } = &reply {
        return format!("{} {} {}", image.manifest, image.size(), image.layers.len());
    }
    if matches!(reply, FetchReply::Gone { .. }) { "gone" } else { "unknown" }.to_owned()
}

/// Kept works replay on these answers. A released figure changes only when an image that its day
/// wrongly lacked is added. Anything else belongs to a later day.
#[test]
fn each_day_keeps_its_answers() {
    let figure = |release| {
        let (catalog, mut all) = (Catalog::hub(release), BTreeSet::new());
        for row in rows() {
            // `has_host` knows no day, so a new host would change an older one.
            all.extend(row.names().filter_map(host).map(str::to_owned));
            for name in row.names().filter(|name| day::has(release, name)) {
                let mut answers = BTreeMap::new();
                let newer = day::Versions::of(release, name).flat_map(|it| it.newest).copied();
                for word in row.field("tags").split(' ').chain(newer).chain(["latest"]) {
                    let tag = word.split(['=', '*', '.']).next().unwrap();
                    let ask = || answer(&catalog, &format!("{name}:{tag}"));
                    let answer = answers.entry(tag).or_insert_with(ask);
                    all.insert(format!("{name} {word} {answer}"));
                }
            }
        }
        made_up(&all.into_iter().collect::<String>()).short()
    };
    assert_eq!(Release::ALL.map(figure), ["7165152d7571", "7165152d7571", "59d4be330d87"]);
}

#[test]
fn short_tags_mean_the_versions_of_their_day() {
    let (before, now) = (&Catalog::hub(Release::V29), &Catalog::hub(Release::V29_7));
    for (name, tag, old, new) in [
        ("mysql", "8", "8.0.40", "8.4.11"),
        ("mysql", "lts", "8.4.3", "9.7.2"),
        ("mariadb", "11", "11.6.2", "11.8.8"),
        ("nginx", "latest", "1.25", "1"),
        ("nginx", "stable-alpine", "1.26-alpine", "1.30-alpine"),
        ("redis", "7-alpine", "7.4.1-alpine", "7.4.11-alpine"),
        ("alpine", "3", "3.18", "latest"),
        ("traefik", "v3", "v3.2", "3.7.11"),
        ("portainer/portainer-ce", "lts", "2.21.4", "2.45.0"),
        ("n8nio/n8n", "latest", "2.1.4", "2.38.5"),
    ] {
        let of = |catalog, tag| answer(catalog, &format!("{name}:{tag}"));
        assert_eq!(of(before, tag), of(before, old), "{name}:{tag}");
        assert_eq!(of(now, tag), of(now, new), "{name}:{tag}");
        assert_ne!(of(now, old), of(now, new), "{name}:{tag}");
        assert_ne!(of(now, old), "unknown", "{name}:{old}");
    }
}

#[test]
fn everyday_images_have_the_versions_of_the_table() {
    for release in Release::ALL {
        for (path, tags, _) in moved_on(release) {
            let typed = Reference::parse(&format!("{path}:{}", tags[0])).unwrap();
            assert_eq!(full_tag(release, &typed).unwrap(), tags[1]);
        }
    }
}

#[test]
fn an_image_is_gone_only_from_its_day_on() {
    let (before, now) = (&Catalog::hub(Release::V29), &Catalog::hub(Release::V29_7));
    let is_found = |catalog, name| !matches!(&*answer(catalog, name), "gone" | "unknown");
    let gone = "bitnami/postgresql:15 bitnami/pgbouncer minio/minio openjdk openjdk:17-jdk-slim \
        openjdk:buster openjdk:8-jre-alpine3.9 java:8 centos elasticsearch atendai/evolution-api";
    for name in gone.split(' ') {
        assert!(is_found(before, name) && answer(now, name) == "gone", "{name}");
    }
    let there = "bitnami/postgresql bitnami/minideb:bookworm bitnamilegacy/postgresql:15 centos:7 \
        quay.io/minio/minio openjdk:17.0.2-slim openjdk:8u342 openjdk:27-ea elasticsearch:8.19.1 \
        quay.io/centos/centos n8nio/n8n:1.111.0 n8nio/n8n:2.0.3 portainer/agent:2.33.5";
    for name in there.split(' ') {
        assert!(is_found(before, name) && is_found(now, name), "{name}");
    }
    for name in ["caprover/caprover:1.14.1", "bitnamilegacy/pgbouncer", "amir20/dozzle:v9.0.1"] {
        assert!(answer(before, name) == "unknown" && is_found(now, name), "{name}");
    }
    let finds = |release, name: &str| search(release, name).iter().any(|hit| hit.name == name);
    assert!(finds(Release::V29, "minio/minio") && !finds(Release::V29_7, "minio/minio"));
    assert!(!finds(Release::V29, "caprover/caprover"));
}
