//! Package managers, and the small programs that only packages bring.
//!
//! | mark | program |
//! |---|---|
//! | `packages apk`, `packages apt-get`, `packages dnf` … | that manager, also `dpkg` and `rpm` |
//! | `packages missing` | says that the lab does not have it |
//! | `packages check PROGRAM WORD TEXT` | the same, but says TEXT to a health check with WORD |
//! | `packages as` | `gosu`, `su-exec`: runs a command as a user |
//! | `packages cowsay [whale]`, `packages figlet` | the toys of tutorials |
//!
//! A package brings tools of the shell or software of the lab (`packages.txt`). A library brings
//! no file. A program that the lab cannot run is installed all the same, so that a build goes on.
//!
//! **Left out:** versions that differ between releases, or are asked for; most dependencies; other
//! repositories and package files; the time and the network that a download needs; removing what
//! an image came with. Any name that looks like a library's (`lib…`, `…-dev`) is known.

mod apk;
mod apt;
mod dnf;
mod job;
mod table;
mod toys;

use super::program::{Cx, Program, first_word, write};
use super::{Input, StartContext};
use api::Timestamp;
use job::{Job, MAX_WORDS, Stop};
use os::FileTree;
use os::getopt::Args;

use crate::Printed;
use table::{Family, Package};

/// A program without a terminal waits so long for a pipe's first bytes, microseconds.
const PIPE_US: u64 = 100_000;

/// Bytes that a program reads from its standard input.
const MAX_READ: usize = 4096;

/// Writes a package or a program into an image, whatever its distribution.
pub fn provide(name: &str, tree: &mut FileTree) {
    match Package::find(name, None).filter(|package| !package.brings().is_empty()) {
        Some(package) => package.unpack(tree),
        None => table::bring(name, "", tree),
    };
}

/// The bytes of the packages and of apt's lists that `after` has and `before` lacks. The lab's
/// files for them are nearly empty, so the sizes of containers and layers add these.
#[must_use]
pub fn added_bytes(before: &FileTree, after: &FileTree) -> u64 {
    let mut kilobytes =
        apt::kilobytes_of_lists(after).saturating_sub(apt::kilobytes_of_lists(before));
    for family in [Family::Apk, Family::Apt, Family::Dnf] {
        let old = job::added_to(before, family);
        for new in job::added_to(after, family) {
            if old.iter().all(|known| known.name != new.name) {
                kilobytes +=
                    Package::find(&new.name, Some(family)).map_or(0, |package| package.kilobytes());
            }
        }
    }
    kilobytes * 1000
}

/// Whether a command of that name, or a file at that path from `/`, is among these files.
pub fn has_program(tree: &FileTree, name: &str) -> bool {
    if name.contains('/') {
        return tree.exists(name);
    }
    let folders = "/usr/local/sbin:/usr/local/apache2/bin:/usr/local/go/bin";
    let place = StartContext {
        env: vec![("PATH".to_owned(), folders.to_owned())],
        ..StartContext::default()
    };
    super::launch::which(tree, name, &place).is_some()
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Packages {
    name: String,
    about: String,
    /// What it has read, while it waits for its standard input.
    read: Option<Vec<u8>>,
}

impl Packages {
    pub(super) fn new(name: &str, about: &str) -> Option<Self> {
        Some(Self { name: name.to_owned(), about: about.to_owned(), read: None })
    }

    pub(super) fn is_missing(&self) -> bool {
        self.name == "missing"
    }

    fn is_toy(&self) -> bool {
        matches!(self.name.as_str(), "cowsay" | "figlet")
    }

    /// Runs from the start. `input`: what it has waited for.
    fn run(&mut self, cx: &mut Cx<'_>, input: Option<&str>) {
        let args = cx.argv.get(1..).unwrap_or_default();
        let stop = match (self.name.as_str(), first_word(first_word(&self.about).1)) {
            ("check", (word, text)) if args.iter().any(|it| it == word) => {
                cx.out(format!("{text}\n"));
                Stop::Status(0)
            }
            ("missing" | "check", _) => {
                let name = cx.argv.first().map_or("", String::as_str);
                cx.complain(api::not_modelled(name));
                Stop::Status(1)
            }
            ("as", _) => return run_as(cx),
            (name, _) if self.is_toy() => match toys::run(name, &self.about, args, input) {
                Some(text) => {
                    cx.out(text);
                    Stop::Status(0)
                }
                None => Stop::Asks,
            },
            (program, _) => {
                let line = command_line(program, args);
                let mut job = Job::new(program, &line, cx.files, cx.now);
                job.root = matches!(cx.place.user.split(':').next(), Some("" | "0" | "root"));
                job.tty = cx.place.tty;
                // Enter alone is yes for apt
                let usual = |line: &str| line == "\n" && program.starts_with("apt");
                job.answer = input.map(|line| line.starts_with(['y', 'Y']) || usual(line));
                let stop = manage(&mut job, args);
                cx.steps.append(&mut job.steps);
                stop
            }
        };
        match stop {
            Stop::Status(status) => cx.exit(status),
            Stop::Asks => {
                self.read = Some(Vec::new());
                if !cx.place.stdin && !cx.place.tty {
                    cx.sleep(PIPE_US);
                }
            }
        }
    }
}

impl Program for Packages {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        let by_line = !self.is_toy();
        let enough = match (&mut self.read, &input) {
            (_, Input::Start) => return self.run(cx, None),
            (_, Input::Interrupt) => return cx.exit(130),
            (Some(read), Input::Stdin(bytes)) => {
                // a terminal's Enter is a carriage return
                let keys = bytes.iter().map(|byte| if *byte == b'\r' { b'\n' } else { *byte });
                read.extend(keys.take(MAX_READ));
                read.len() >= MAX_READ || by_line && read.contains(&b'\n')
            }
            (_, input) => matches!(input, Input::Eof | Input::Timer),
        };
        if let Some(read) = self.read.take_if(|_| enough) {
            self.run(cx, Some(&String::from_utf8_lossy(&read)));
        }
    }
}

fn family(program: &str) -> Family {
    match program {
        "apk" => Family::Apk,
        "dnf" | "yum" | "microdnf" | "rpm" => Family::Dnf,
        _ => Family::Apt,
    }
}

fn command_line(program: &str, args: &[String]) -> Args {
    let options = match (program, family(program)) {
        ("dpkg", _) => apt::DPKG_OPTIONS,
        ("rpm", _) => dnf::RPM_OPTIONS,
        (_, Family::Apk) => apk::OPTIONS,
        (_, Family::Apt) => apt::OPTIONS,
        (_, Family::Dnf) => dnf::OPTIONS,
    };
    Args::new(args, options)
}

fn manage(job: &mut Job<'_>, args: &[String]) -> Stop {
    let run = match (job.program, job.family) {
        ("dpkg", _) => apt::dpkg,
        ("rpm", _) => dnf::rpm,
        (_, Family::Apk) => apk::run,
        (_, Family::Apt) => apt::run,
        (_, Family::Dnf) => dnf::run,
    };
    let done = if args.len() > MAX_WORDS {
        job.fail(
            1,
            api::not_modelled(api::note!("note.words", name = job.program, most = MAX_WORDS)),
        )
    } else {
        run(job)
    };
    done.err().unwrap_or(Stop::Status(0))
}

impl<'a> Job<'a> {
    /// A run by root, without a terminal.
    fn new(program: &'a str, options: &'a Args, files: &'a mut FileTree, now: Timestamp) -> Self {
        let (words, steps) = (options.rest.iter().map(String::as_str).collect(), Vec::new());
        Self {
            program,
            family: family(program),
            files,
            now,
            root: true,
            tty: false,
            docker: None,
            answer: None,
            options,
            words,
            steps,
        }
    }
}

fn run_as(cx: &mut Cx<'_>) {
    match cx.args() {
        [user, command @ ..] if !command.is_empty() => {
            cx.next = Some((command.to_vec(), cx.place_for(user.clone())));
        }
        _ => cx.fail(1, format!("Usage: {} user-spec command [args]\n", cx.argv.concat())),
    }
}

/// `apt`, `apt-get` or `dpkg` on a machine. A machine has Docker, the packages whose programs it
/// `has`, and all libraries. It can get those that are `offered`, and says so of any other. Returns
/// the offered ones that it has just got too.
pub fn on_machine(
    argv: &[String],
    docker: api::Release,
    has: &dyn Fn(&str) -> bool,
    offered: &[&'static str],
) -> (Printed, Vec<&'static str>) {
    let mut files = FileTree::new();
    write(&mut files, "/etc/os-release", "ID=debian\nVERSION_CODENAME=bookworm\n");
    write(&mut files, "/var/lib/apt/lists/Packages", "");
    let (program, args) = argv.split_first().map_or(("", argv), |(it, args)| (it.as_str(), args));
    let line = command_line(program, args);
    let (verb, names) =
        line.rest.split_first().map_or(("", &[][..]), |(verb, rest)| (verb.as_str(), rest));
    let is_docker = |name: &str| name.starts_with("docker") || name.starts_with("containerd");
    let mut remarks = Vec::new();
    if matches!(verb, "remove" | "purge") {
        let notes = vec![api::without_effect(format!("{program} {verb}"))];
        return (Printed { notes, ..Printed::default() }, Vec::new());
    } else if verb == "install" && names.iter().any(|name| is_docker(name)) {
        remarks.push(api::note!("note.host.has-docker"));
    }
    let (mut there, mut lacking) = (String::new(), Vec::new());
    for name in line.rest.iter().take(MAX_WORDS).map(|word| job::bare(word)) {
        let package = Package::find(name, Some(Family::Apt)).filter(|it| !it.is_bundle());
        let brings = package.map(|package| package.brings());
        let is_there = |word: &String| word.ends_with("says,0") || has(word);
        match brings {
            _ if is_docker(name) || has(name) => there += &format!("{name}\n"),
            _ if offered.contains(&name) => {}
            Some(brings) if brings.first().is_none_or(is_there) => there += &format!("{name}\n"),
            _ if verb == "install" && name != verb => lacking.push(name),
            _ => {}
        }
    }
    if there.is_empty() {
        there += "docker-ce\ndocker-ce-cli\n";
    }
    if !lacking.is_empty() {
        let instead = api::note!("note.host.packages");
        remarks.push(api::not_modelled_but(lacking.join(", "), instead));
    }
    let mut kept = line.clone();
    kept.rest.retain(|word| !lacking.contains(&job::bare(word)));
    write(&mut files, "/var/lib/dpkg/status", &there);
    let mut job = Job::new(program, &kept, &mut files, Timestamp(0));
    (job.tty, job.docker) = (true, Some(docker));
    let stop = manage(&mut job, args);
    let mut printed = Printed::by(&job.steps);
    let installed = job.installed();
    let mut new = offered.to_vec();
    new.retain(|name| !has(name) && installed.iter().any(|own| own == name));
    // In a container these packages have no programs, and the job says so.
    if !new.is_empty() {
        printed.notes.clear();
    }
    printed.notes.extend(remarks);
    printed.status = if let Stop::Status(status) = stop { status } else { 1 };
    (printed, new)
}
