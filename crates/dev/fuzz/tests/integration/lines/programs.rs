//! The lab never denies a program of a real system, and finds none that only another system has.

#![allow(clippy::unwrap_used, reason = "a case that cannot be played is a failed test")]

use harness::conformance::Case;
use std::collections::BTreeSet;
use terminal::sh::{self, Base};

const IMAGES: [(&str, Base); 4] = [
    ("busybox", Base::BusyBox),
    ("alpine", Base::Alpine),
    ("debian", Base::Debian),
    ("ubuntu", Base::DebianWithProcps),
];

/// The ways in which one program starts another. The names take turns with them.
const STARTERS: [&str; 5] = ["", "env", "timeout 9", "nohup", "xargs"];

/// Programs that the lab runs, and that are no tools of its shell.
#[rustfmt::skip] // one name a line would fill half a page
const MODELLED: &[&str] = &[
    "apt", "apt-cache", "apt-get", "ash", "bash", "dash", "dockerd", "dpkg", "halt", "httpd",
    "kill", "mount", "sh", "su",
];

/// The lab's Debian has these, although the real image lacks them.
const SURPLUS: [&str; 6] = ["[[", "ash", "free", "kill", "less", "uptime"];

const DENIAL: &str = "not found|No such file";
const NOTE: &str = "não modela";

/// A sample of the programs of all systems.
fn names() -> Vec<&'static str> {
    let bases = [Base::BusyBox, Base::Alpine, Base::Machine];
    let all = bases.into_iter().flat_map(Base::programs).map(|(_, name)| name);
    // Every shell of the lab takes these two for words of its own.
    let all = all.filter(|name| !matches!(*name, "sudo" | "time"));
    test_support::sweep::sample(25, BTreeSet::from_iter(all))
}

fn is_modelled(name: &str) -> bool {
    sh::is_tool(name) || MODELLED.contains(&name)
}

fn play(steps: &str) {
    let case = Case::parse(&format!("cluster: 1 machine\ndocker: 29.7\n{steps}")).unwrap();
    let faults = case.play(1).unwrap().faults;
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn an_image_has_the_programs_of_its_base_and_no_others() {
    let mut steps = String::new();
    for (image, base) in IMAGES {
        steps += &format!("node1$ docker run -d --name {image} {image} sleep infinity\n");
        for (name, starter) in names().into_iter().zip(STARTERS.iter().cycle()) {
            let which = format!("node1$ docker exec {image} which '{name}'");
            let run = format!("node1$ docker exec {image} {starter} '{name}'");
            if base.has(name) && is_modelled(name) {
                steps += &format!("{which}\n~ bin/\n");
                steps += &format!("node1$ docker exec {image} timeout 0.1 '{name}'\n! {DENIAL}\n");
            } else if base.has(name) {
                steps += &format!("{which}\n~ bin/\n{run}\n~ {NOTE}\n! {DENIAL}\n");
            } else if !SURPLUS.contains(&name) {
                steps += &format!("{which}\n! bin/\n{run}\n~ {DENIAL}\n! {NOTE}\n");
            }
        }
    }
    play(&steps);
}

#[test]
fn a_machine_has_the_programs_of_a_debian_server_and_no_others() {
    let mut steps = String::new();
    for (name, starter) in names().into_iter().zip(STARTERS.iter().chain(&["sudo"]).cycle()) {
        if is_modelled(name) || host::is_program(name) {
            continue;
        }
        if Base::Machine.has(name) {
            steps +=
                &format!("node1$ {starter} $(which {name}) < /dev/null\n~ {NOTE}\n! {DENIAL}\n");
        } else {
            steps += &format!("node1$ {starter} '{name}' < /dev/null\n~ {DENIAL}\n! {NOTE}\n");
        }
    }
    play(&steps);
}
