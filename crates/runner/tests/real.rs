//! `check --on` and `play --on`, on the mock machines of `tests/lessons/real/at`.
#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

mod common;

use std::fs;
use std::path::{Path, PathBuf};

const LESSON: &str = include_str!("drene.md");
const PLUG: &str = "--fault=poweroff=touch {machine}/off";

/// A folder with two machines and a lesson.
fn room(name: &str, lesson: &str) -> PathBuf {
    let room = Path::new(env!("CARGO_TARGET_TMPDIR")).join("real").join(name);
    let _ = fs::remove_dir_all(&room);
    for folder in ["bin", "sala-1", "sala-2"] {
        fs::create_dir_all(room.join(folder)).unwrap();
    }
    let mock = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/lessons/real/at");
    for program in ["at", "docker", "curl", "uname", "ip"] {
        std::os::unix::fs::symlink(mock, room.join("bin").join(program)).unwrap();
    }
    fs::write(room.join("l.md"), lesson).unwrap();
    room
}

/// Runs the program, and asserts its status and pieces of what it prints.
fn expect(room: &Path, args: &[&str], input: &str, status: i32, pieces: &[&str]) {
    fs::write(room.join("input"), input).unwrap();
    let output = common::program()
        // The tools in the mock would word their errors in the system's language.
        .env("LC_ALL", "C")
        // The mock is made of the system's shell and tools, wherever the caller's `PATH` leads.
        .env("PATH", format!("{}:/usr/bin:/bin", std::env::var("PATH").unwrap_or_default()))
        .args(args)
        .args(["l.md", "--on=bin/at {machine}", "--machine=node1=sala-1", "--machine=node2=sala-2"])
        .current_dir(room)
        .stdin(fs::File::open(room.join("input")).unwrap())
        .output()
        .unwrap();
    let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(status), "{said}");
    assert!(pieces.iter().all(|piece| said.contains(piece)), "{said}");
}

#[test]
fn lines_are_translated_and_a_swarm_is_destroyed_only_on_request() {
    let room = room("proof", LESSON);
    expect(&room, &["check", PLUG], "", 0, &["1 de 1 passos validados"]);
    assert!(room.join("sala-2/off").exists());
    expect(&room, &["check", PLUG], "", 2, &["em: node1. Nada foi alterado"]);
    assert_eq!(
        fs::read_to_string(room.join("sala-1/typed")).unwrap(),
        "swarm init --advertise-addr 10.9.0.1\nnode update --availability drain sala-1\n"
    );
    expect(&room, &["check", PLUG, "--reset"], "", 0, &["esvaziando sala-2 (node2)", "1 de 1"]);
}

#[test]
fn a_fault_without_a_command_waits_for_a_person() {
    expect(&room("person", LESSON), &["check"], "\n", 0, &["energia da máquina sala-2"]);
    expect(&room("nobody", LESSON), &["check"], "", 1, &["l.md:28:", "--fault poweroff="]);
}

#[test]
fn an_unmet_line_is_named_with_the_command_that_failed() {
    let lesson = LESSON.replace("update --availability drain $ALVO | wc -l", "updat");
    expect(&room("unmet", &lesson), &["check", PLUG], "", 1, &["l.md:16:", "falhou no node1: unk"]);
}

#[test]
fn lines_that_are_not_judged_are_named() {
    let lesson = LESSON.replace("5 minutes", "9 minutes");
    let pieces = ["l.md:20:", "1 linha não conferida"];
    expect(&room("skip", &lesson), &["check", PLUG, "--skip=20"], "", 0, &pieces);
    let lesson = LESSON.replace("docker swarm init", "echo");
    expect(&room("mute", &lesson), &["check", PLUG], "", 1, &["não foi possível conferir"]);
}

#[test]
fn a_person_plays() {
    let typed = "docker node update \\\n--availability drain node1\nnode 2\n@poweroff node2\n";
    expect(&room("play", LESSON), &["play", PLUG], typed, 0, &["root@node2 $", "1 de 1 passos"]);
}
