//! From a command's words to a program: the search along `PATH`, marks and `#!` lines.

use super::program::{first_word, mark};
use super::small::Small;
use super::{App, Kind, StartContext, data, distribution, lang, packages, shell, web};
use os::files::{Dir, Entry, FileTree, Node, Stat, absolute};
use support::Rc;

/// Folders of programs. Distributions differ in which one holds what, so each stands for all.
const FOLDERS: [&str; 5] = ["/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

/// Scripts whose interpreter is a script again (Linux, `BINPRM_MAX_RECURSION`).
const INTERPRETERS: u32 = 4;

/// Bytes of a file that are read for its mark or its `#!` line.
const HEAD: usize = 64 * 1024;

/// Why a program could not be started (runc's words).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LaunchError {
    /// `exec: "x": executable file not found in $PATH`
    NotFound(String),
    /// `exec: "/x": stat /x: no such file or directory`
    NoFile(String),
    /// `exec: "/x": permission denied`
    Denied(String),
}

impl LaunchError {
    /// The text behind `unable to start container process: `.
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Self::NotFound(name) => {
                format!("exec: \"{name}\": executable file not found in $PATH")
            }
            Self::NoFile(path) => {
                format!("exec: \"{path}\": stat {path}: no such file or directory")
            }
            Self::Denied(path) => format!("exec: \"{path}\": permission denied"),
        }
    }
}

/// The process that starts a program.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Starter {
    Runc,
    /// A shell runs a text without `#!` as a script of its own.
    Shell,
}

/// The executable file of that name along `PATH`.
pub(crate) fn which(files: &FileTree, name: &str, place: &StartContext) -> Option<String> {
    let runs = |path: &String| files.stat(path).is_ok_and(is_program);
    folders(place).map(|folder| absolute(&place.cwd, &format!("{folder}/{name}"))).find(runs)
}

fn folders(place: &StartContext) -> impl Iterator<Item = &str> {
    place.var("PATH").split(':').filter(|folder| !folder.is_empty()).chain(FOLDERS)
}

const fn is_program(stat: Stat) -> bool {
    !stat.dir && stat.mode & 0o111 != 0
}

/// The folders of `PATH`, found once for a search of many names.
pub(crate) struct Programs {
    folders: Vec<Rc<Dir>>,
}

impl Programs {
    pub(crate) fn of(files: &FileTree, place: &StartContext) -> Self {
        let mut found = Vec::new();
        for folder in folders(place) {
            if let Ok(Entry { node: Node::Dir(dir), .. }) = files.get(&absolute(&place.cwd, folder))
            {
                found.push(dir);
            }
        }
        Self { folders: found }
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.folders.iter().filter_map(|dir| dir.get(name)).any(|entry| is_program(entry.stat()))
    }
}

/// The beginning of the file that a command names.
fn head(files: &FileTree, name: &str, place: &StartContext) -> Result<String, LaunchError> {
    let read = |path: &str| {
        let bytes = files.content(path).map(|content| content.part(0, HEAD)).unwrap_or_default();
        String::from_utf8_lossy(&bytes).into_owned()
    };
    let (last, missing): (_, fn(String) -> LaunchError) = match name.rsplit_once('/') {
        None if name == "." => return Err(LaunchError::Denied(name.to_owned())),
        None => (name, LaunchError::NotFound),
        Some((folder, last)) => {
            let path = absolute(&place.cwd, name);
            match files.stat(&path) {
                Ok(stat) if stat.dir || stat.mode & 0o111 == 0 => {
                    return Err(LaunchError::Denied(name.to_owned()));
                }
                Ok(_) => return Ok(read(&path)),
                Err(_) if FOLDERS.contains(&folder) => (last, LaunchError::NoFile),
                Err(_) => return Err(LaunchError::NoFile(name.to_owned())),
            }
        }
    };
    match which(files, last, place) {
        Some(path) => Ok(read(&path)),
        // an image with a shell has the shell's small tools, without a file for each
        None if shell::brings(files, last) && files.exists("/bin/sh") => {
            Ok(format!("\x7fELF tool {last}"))
        }
        None => match mark_in_base(files, last) {
            Some(mark) => Ok(format!("\x7fELF {mark}")),
            None => Err(missing(name.to_owned())),
        },
    }
}

/// The mark of a program that the real image has from its base.
fn mark_in_base(files: &FileTree, name: &str) -> Option<String> {
    if !sh::Base::of_image(files)?.has(name) {
        return None;
    }
    Some(match name {
        "httpd" => "web busybox-httpd".to_owned(),
        _ if name == "mount" || sh::is_tool(name) => format!("tool {name}"),
        // A stand-in has its own answer, with which health checks pass.
        _ if web::unknown::is_stand_in(files) => return None,
        _ => "packages missing".to_owned(),
    })
}

/// The program that `argv` names among these files.
pub(super) fn launch(
    files: &FileTree,
    argv: &[String],
    place: StartContext,
    starter: Starter,
) -> Result<App, LaunchError> {
    let called = argv.first().cloned().unwrap_or_default();
    let mut argv = argv.to_vec();
    let absent = |missing| head(files, web::unknown::ABSENT, &place).map_err(|_| missing);
    let mut text = head(files, &called, &place).or_else(absent)?;
    let mut failure = "exec format error";
    for _ in 0..=INTERPRETERS {
        if let Some(kind) = mark(&text).and_then(|mark| kind(mark, files, &argv, &place)) {
            return Ok(App::new(kind, place, argv));
        }
        let line = match text.strip_prefix("#!") {
            Some(rest) => rest.split('\n').next().unwrap_or_default(),
            None if starter == Starter::Shell => "/bin/sh",
            None => break,
        };
        // a carriage return belongs to the name, as for the kernel
        let words = line.split([' ', '\t']).filter(|word| !word.is_empty());
        let words: Vec<String> =
            words.skip_while(|w| w.ends_with("/env")).map(Into::into).collect();
        if let Some(script) = argv.first_mut().filter(|script| !script.contains('/')) {
            *script = which(files, script, &place).unwrap_or_default();
        }
        match head(files, words.first().map_or("", String::as_str), &place) {
            Ok(interpreter) => text = interpreter,
            Err(_) if starter == Starter::Shell => return Err(LaunchError::NotFound(called)),
            Err(_) => {
                failure = "no such file or directory";
                break;
            }
        }
        argv.splice(0..0, words);
    }
    let text = format!("exec {called}: {failure}\n");
    Ok(App::new(Kind::Small(Small::Says { text, code: 1 }), place, argv))
}

fn kind(mark: &str, files: &FileTree, argv: &[String], place: &StartContext) -> Option<Kind> {
    let (family, rest) = first_word(mark);
    let (name, about) = first_word(rest);
    Some(match family {
        "tool" => match (name, argv) {
            ("env" | "printenv", [_]) => Kind::Small(Small::Environment),
            ("su", _) => Kind::Small(Small::Su),
            ("kill", _) => Kind::Small(Small::Kill),
            ("mount", _) => Kind::Small(Small::Mount),
            ("busybox", _) => Kind::Small(Small::BusyBox),
            _ => Kind::Shell(Box::new(shell::Run::new(name, about, files, argv, place))),
        },
        "entry" => Kind::Small(Small::Entry(rest.to_owned())),
        "says" => Kind::Small(Small::Says { text: about.to_owned(), code: name.parse().ok()? }),
        "web" => Kind::Web(Rc::new(web::Web::new(name, about)?)),
        "data" => Kind::Data(Rc::new(data::Data::new(name, about)?)),
        "lang" => Kind::Lang(Rc::new(lang::Lang::new(name, about)?)),
        "packages" => Kind::Packages(Rc::new(packages::Packages::new(name, about)?)),
        "distribution" => {
            Kind::Distribution(Rc::new(distribution::Distribution::new(name, about)?))
        }
        _ => return None,
    })
}
