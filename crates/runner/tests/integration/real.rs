//! `check --on` and `play --on`, on the mock machines of `tests/lessons/real/at`.
#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

use crate::common;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;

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
        symlink(mock, room.join("bin").join(program)).unwrap();
    }
    fs::write(room.join("l.md"), lesson).unwrap();
    room
}

/// The arguments that put the lesson on the mock machines.
const ON_MOCKS: [&str; 4] =
    ["l.md", "--on=bin/at {machine}", "--machine=node1=sala-1", "--machine=node2=sala-2"];
/// A stand-in for `ssh` that records the connection and runs nothing.
const ON_NOTHING: &str = "--on=echo {machine} >>connected; false";

/// Runs a command in the room, asserts its status and pieces of what it prints, and returns that.
fn run(command: &mut Command, room: &Path, input: &str, status: i32, pieces: &[&str]) -> String {
    fs::write(room.join("input"), input).unwrap();
    let output = command
        // The tools in the mock would word their errors in the system's language.
        .env("LC_ALL", "C")
        // The mock is made of the system's shell and tools, wherever the caller's `PATH` leads.
        .env("PATH", format!("{}:/usr/bin:/bin", std::env::var("PATH").unwrap_or_default()))
        .current_dir(room)
        .stdin(fs::File::open(room.join("input")).unwrap())
        .output()
        .unwrap();
    let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(status), "{said}");
    assert!(pieces.iter().all(|piece| said.contains(piece)), "{pieces:?}\n{said}");
    said
}

/// Runs the program on the mock machines, with consent.
fn expect(room: &Path, args: &[&str], input: &str, status: i32, pieces: &[&str]) {
    run(common::program().args(args).args(ON_MOCKS).arg("--yes"), room, input, status, pieces);
}

/// Asserts that the program stops without connecting, and returns what it prints.
fn expect_refusal(room: &Path, args: &[&str], pieces: &[&str]) -> String {
    let said = run(common::program().args(args).arg(ON_NOTHING), room, "s\n", 2, pieces);
    assert!(!room.join("connected").exists(), "{said}");
    said
}

/// The lesson with one more setup command, on line 10.
fn with_setup(command: &str) -> String {
    LESSON.replace("192.168.0.13\n", &format!("192.168.0.13\nroot@node1 $ {command}\n"))
}

fn file_block(path: &str, content: &str) -> String {
    format!("\n```file\nnode1:{path}\n{content}\n```\n")
}

/// A scratch directory. The mock machines share this computer's files, and the build directory may
/// be in `/root` or `/tmp`, so a test of those two rules has to choose the parent.
struct Scratch(String);

impl Scratch {
    fn new(parent: &str, name: &str) -> Self {
        let path = format!("{parent}/enxame-real-{name}-{}", std::process::id());
        fs::create_dir(&path).unwrap();
        Self(path)
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
fn lines_are_translated_and_a_swarm_is_destroyed_only_on_request() {
    let room = room("proof", LESSON);
    expect(&room, &["check", PLUG], "", 0, &["1 de 1 passos validados"]);
    assert!(room.join("sala-2/off").exists());
    expect(&room, &["check", PLUG], "", 2, &["em node1. Nada foi alterado"]);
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

#[test]
fn a_setup_that_needs_the_simulator_is_refused_before_connecting() {
    let script = file_block("/root/dns.sh", "./dns.sh\ndominio a.com node1");
    for (command, reason) in [
        ("dominio a.com node1", "«dominio» só existe"),
        ("true && Domain a.com node1", "«Domain» só existe"),
        ("for i in 1 2; do if true; then 'overnight'; fi; done", "«overnight» só existe"),
        ("A=$(standin a nginx | cat)", "«standin» só existe"),
        ("sudo -u deploy bash -ec 'cd; madrugada'", "«madrugada» só existe"),
        ("ssh -p 22 node2 'undo'", "«undo» só existe"),
        ("bash dns.sh", "«dominio» só existe"),
        ("echo senha | docker login -u lucia --password-stdin", "uma conta que só existe"),
        ("docker --debug login -u $EU -p x ghcr.io", "uma conta que só existe"),
        ("desligar node2;ls", "uma linha só"),
        ("desligar node1 node2", "uma linha só"),
        ("ls; fechar node2 2377", "uma linha só"),
        ("dominio a.com node1; fi", "sintaxe de shell"),
    ] {
        let room = room("lab-only", &(with_setup(command) + &script));
        for mode in ["check", "play"] {
            expect_refusal(&room, &[mode, "l.md", "--yes", "--reset"], &["l.md:10: ", reason]);
        }
    }
    let args = ["check", "antes-de-abrir-ao-publico", "--yes", "--reset"];
    expect_refusal(&room("built-in", ""), &args, &["«dominio» só existe"]);
}

#[test]
fn a_lab_word_that_is_not_run_is_no_reason_to_refuse() {
    for command in [
        "echo dominio 'x; madrugada' # overnight",
        "cat > a.txt <<EOF\ndomain a.com\nEOF",
        "sudo systemctl restart docker",
        "step() { echo $1; }; step 1",
        "docker login -u ana -p x node1:5000",
        "docker login -u ana -p x https://192.168.0.13:5000/v2",
        "fechar node2 2377",
    ] {
        let room = room("not-lab-only", &with_setup(command));
        expect_refusal(&room, &["check", "l.md"], &["acrescente --yes"]);
    }
}

#[test]
fn solutions_count_only_when_they_would_be_typed() {
    let room = room("solutions", &LESSON.replace("ALVO=node1", "madrugada"));
    expect_refusal(&room, &["check", "l.md", "--yes"], &["l.md:26: «madrugada»"]);
    let said = expect_refusal(&room, &["play", "l.md"], &["acrescente --yes"]);
    assert!(!said.contains("madrugada"), "{said}");
}

#[test]
fn without_a_terminal_the_plan_is_listed_and_needs_yes() {
    let lesson = with_setup("ls \u{1b}[2K\n@cut node2") + &file_block("/root/a.yml", "a");
    let room = room("plan", &lesson);
    let pieces = [
        "  node2: echo sala-2 >>connected",
        "--reset vai APAGAR",
        "  node1:/root/a.yml\n",
        "  root@node1 $ ls \\u{1b}[2K\n  @cut node2\n",
        "  root@node1 $ desligar node2\n",
        "  poweroff: touch {machine}/off\n",
        "acrescente --yes",
    ];
    expect_refusal(&room, &["check", "l.md", "--reset", PLUG, "--machine=node2=sala-2"], &pieces);
    let args = ["play", "erro-timeout-before-node-joined"];
    expect_refusal(&room, &args, &["root@node1 $ ufw --force enable", "acrescente --yes"]);
}

#[test]
fn the_plan_shows_what_scripts_and_files_hold() {
    let files = file_block("/etc/ssh/sshd_config.d/lab.conf", "PermitRootLogin yes")
        + &file_block("/root/prepare", "ufw --force enable\ndocker volume prune -af");
    let room = room("contents", &(with_setup("cat prepare | sh") + &files));
    let pieces = ["lab.conf\n  > PermitRootLogin yes\n", "enable\n  > docker volume prune -af\n"];
    expect_refusal(&room, &["play", "l.md"], &pieces);
}

#[test]
fn a_terminal_is_asked_and_only_yes_continues() {
    let program = env!("CARGO_BIN_EXE_enxame");
    let line = format!("'{program}' --lang=pt check '{PLUG}' '{}'", ON_MOCKS.join("' '"));
    for (answer, status, piece) in
        [("\n", 2, "cancelado"), ("sair\n", 2, "cancelado"), ("S\n", 0, "1 de 1 passos")]
    {
        let room = room("terminal", LESSON);
        let mut terminal = Command::new("script");
        terminal.args(["--quiet", "--return", "--command", &line, "/dev/null"]);
        run(&mut terminal, &room, answer, status, &["Continuar? [s/N]", piece]);
        assert_eq!(room.join("sala-1/typed").exists(), status == 0);
    }
}

#[test]
fn a_machine_name_is_no_command_for_this_computer() {
    let room = room("name", &with_setup("true\n@add a>injected"));
    expect_refusal(&room, &["check", "l.md", "--yes"], &["não serve como nome de máquina"]);
}

#[test]
fn no_file_outside_root_and_tmp_is_overwritten() {
    let scratch = [Scratch::new("/tmp", "protected"), Scratch::new("/var/tmp", "protected")];
    let [Scratch(inside), Scratch(outside)] = &scratch;
    let config = format!("{outside}/config");
    fs::write(&config, "mine").unwrap();
    symlink(&config, format!("{inside}/link")).unwrap();
    symlink(outside, format!("{inside}/directory")).unwrap();
    let paths = [
        config.clone(),
        format!("{inside}/new/../../..{config}"),
        format!("{inside}/link"),
        format!("{inside}/directory/config"),
    ];
    let commands = [
        format!("echo x > {config}"),
        format!("{{ echo x; }} > {inside}/link"),
        format!("cd {outside} && echo x | tee config"),
        format!("sed -Ei s/mine/x/ {config}"),
        format!("cp {inside}/other/config {outside}"),
    ];
    let blocks = paths.map(|path| LESSON.to_owned() + &file_block(&path, "x"));
    for lesson in blocks.into_iter().chain(commands.map(|command| with_setup(&command))) {
        let room = room("protected", &lesson);
        expect(&room, &["check", PLUG, "--reset"], "", 2, &["fica fora de /root e /tmp"]);
        assert_eq!(fs::read_to_string(&config).unwrap(), "mine", "{lesson}");
        assert!(!room.join("sala-1/typed").exists(), "--reset must not have run: {lesson}");
    }
}

#[test]
fn new_files_are_written_anywhere_and_reset_replaces_those_in_tmp() {
    let scratch = [Scratch::new("/tmp", "replaced"), Scratch::new("/var/tmp", "replaced")];
    let [Scratch(inside), Scratch(outside)] = &scratch;
    let [old, twin, new] =
        [format!("{inside}/old"), format!("{inside}/twin"), format!("{outside}/bin/new")];
    fs::write(&old, "mine").unwrap();
    fs::hard_link(&old, &twin).unwrap();
    let lesson = with_setup("ls >/dev/null") + &file_block(&new, "b") + &file_block(&old, "a");
    let room = room("replaced", &lesson);
    expect(&room, &["check", PLUG], "", 2, &["/old já existe no node1"]);
    assert!(!Path::new(&new).exists());
    expect(&room, &["check", PLUG, "--reset"], "", 0, &["1 de 1"]);
    let contents = [old, twin, new].map(|path| fs::read_to_string(path).unwrap());
    assert_eq!(contents, ["a\n", "mine", "b\n"]);
}

#[test]
fn the_output_of_the_setup_is_shown_also_when_it_fails() {
    for mode in ["play", "check"] {
        let lesson = with_setup("echo $((6 * 7))a\nroot@node1 $ docker oops now");
        let pieces = ["\n42a\n", "a preparação falhou", "unknown command: now"];
        expect(&room("setup-output", &lesson), &[mode], "", 2, &pieces);
    }
    expect(&room("setup-output", &with_setup("echo $((6 * 7))a")), &["play"], "", 0, &["\n42a\n"]);
}
