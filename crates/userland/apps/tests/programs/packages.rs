//! The package managers: what they install and remove, and what they refuse.

use super::Containers;
use apps::program::put;

/// Runs lines in a container with that manager. Each has its status and some words of its output.
#[track_caller]
fn expect(manager: &str, table: &[(&str, i32, &str)]) {
    let mut world = Containers::default();
    let files = world.add("box", "", "").files("box");
    put(files, &format!("/usr/bin/{manager}"), &format!("packages {manager}"));
    for (line, status, words) in table {
        let got = world.status("box", line);
        assert!(got.1 == *status && got.0.contains(words), "{line}: {got:?}");
    }
}

#[test]
fn apt_needs_its_lists_and_a_yes() {
    expect(
        "apt-get",
        &[
            ("apt-get install -y jq", 100, "E: Unable to locate package jq"),
            ("apt-get update", 0, "Reading package lists"),
            ("apt-get install jq", 1, "Abort."),
            ("apt-get install -y jq no-such-thing", 100, "Unable to locate package no-such-thing"),
            ("jq -n 1", 127, "not found"),
            ("apt-get install -yz jq", 100, "option 'z' [from -yz] is not understood"),
            ("apt-get instal jq", 100, "E: Invalid operation instal"),
            ("apt-get -o Acquire::Retries=3 install -qq --no-install-recommends jq", 0, ""),
            ("jq -n 1+1", 0, "2"),
            ("apt-get install --yes jq", 0, "jq is already the newest version"),
            ("apt-get purge -y jq", 0, "Removing jq"),
            ("jq -n 1", 127, "not found"),
        ],
    );
}

#[test]
fn apk_removes_what_only_a_virtual_package_holds() {
    expect(
        "apk",
        &[
            ("apk add dnsutils", 1, "dnsutils (no such package)"),
            ("apk add --simulate jq && jq -n 1", 127, "Installing jq"),
            (
                "apk add --no-cache tree && apk add --virtual=.deps jq tree",
                0,
                "Installing oniguruma",
            ),
            ("apk del .deps", 0, "Purging oniguruma"),
            ("apk info -e jq", 1, ""),
            ("apk info -e tree", 0, "tree"),
        ],
    );
}

#[test]
fn dnf_has_its_own_names() {
    expect(
        "dnf",
        &[
            ("dnf install -y dnsutils", 1, "Unable to find a match: dnsutils"),
            ("dnf install bind-utils", 1, "Operation aborted."),
            ("dnf -y install bind-utils && test -x /usr/bin/dig", 0, "Complete!"),
        ],
    );
}
