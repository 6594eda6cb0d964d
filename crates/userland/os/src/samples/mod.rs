//! Sample repositories: what `git clone` gives for the addresses that tutorials name most.
//!
//! The samples are ours. They have the file names, services, ports and ways to build of their
//! models, and sources short enough for the lab to read.
//!
//! A sample is one text. `@@ PATH` begins a file, and `@@ FOLDER/ NAME` puts another sample into a
//! folder. A file that begins with `#!` is executable.
//!
//! **Left out:** history, branches and tags; pictures and the libraries of the pages.

use crate::files::{FileTree, absolute};
use api::Timestamp;

const SAMPLES: &[(&str, &str)] = &[
    ("docker/getting-started-app", include_str!("getting-started-app.txt")),
    ("docker/getting-started", include_str!("getting-started.txt")),
    ("docker/getting-started-todo-app", include_str!("getting-started-todo-app.txt")),
    ("docker/welcome-to-docker", include_str!("welcome-to-docker.txt")),
    ("dockersamples/example-voting-app", include_str!("example-voting-app.txt")),
    ("dockersamples/linux_tweet_app", include_str!("linux_tweet_app.txt")),
    ("dockersamples/node-bulletin-board", include_str!("node-bulletin-board.txt")),
    ("dockersamples/helloworld-demo-node", include_str!("helloworld-demo-node.txt")),
    ("alexellis/href-counter", include_str!("href-counter.txt")),
    ("golang/example", include_str!("golang-example.txt")),
];

/// The sources that the three samples with a list of things to do have in common.
const LIST_SERVER: &str = include_str!("list-server.txt");

/// The samples, as `owner/name`.
pub fn names() -> impl Iterator<Item = &'static str> {
    SAMPLES.iter().map(|(name, _)| *name)
}

/// The files of `https://github.com/OWNER/NAME`, in lower case, if the lab has a sample for it.
#[must_use]
pub fn repository(url: &str) -> Option<FileTree> {
    let name = url.strip_prefix("https://github.com/")?;
    let name = name.replace("docker/example-voting-app", "dockersamples/example-voting-app");
    let mut tree = FileTree::new();
    unpack(text(&name)?, "/", &mut tree);
    let readme = format!(
        "# {name}\n\nA short sample of this lab, written in the shape of the repository of that \
         name.\nIt has the same files to build, the same services and the same ports.\n"
    );
    put(&mut tree, "/README.md", &readme);
    Some(tree)
}

fn text(name: &str) -> Option<&'static str> {
    SAMPLES.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}

fn unpack(sample: &str, folder: &str, tree: &mut FileTree) {
    for file in sample.split("@@ ").skip(1) {
        let (head, content) = file.split_once('\n').unwrap_or((file, ""));
        match head.split_once(' ') {
            Some((below, other)) => {
                unpack(text(other).unwrap_or(LIST_SERVER), &absolute(folder, below), tree);
            }
            None => put(tree, &absolute(folder, head), content),
        }
    }
}

fn put(tree: &mut FileTree, path: &str, content: &str) {
    let at = Timestamp(0);
    let mode = if content.starts_with("#!") { 0o755 } else { 0o644 };
    let done = tree
        .mkdir_all(&absolute(path, ".."), at)
        .and_then(|()| tree.write(path, content.into(), at))
        .and_then(|()| tree.set_mode(path, mode, at));
    assert!(done.is_ok(), "a sample names a file as a folder");
}

/// What the installer of Docker prints, and its package list holds.
const DOCKER_IS_THERE: &str = "Docker is already installed on this machine.";

/// A file of the hosts from which tutorials install Docker, if `host` is one of them.
#[must_use]
pub fn installer(host: &str) -> Option<String> {
    match host {
        "get.docker.com" | "test.docker.com" => {
            Some(format!("#!/bin/sh\necho '{DOCKER_IS_THERE}'\ndocker --version\n"))
        }
        "download.docker.com" => Some(format!("# {DOCKER_IS_THERE}\n")),
        _ => None,
    }
}
