//! Languages, their package managers and compilers, and the apps written in them.
//!
//! No source is executed: [`read`] finds what a teaching app prints and answers. A compiler puts
//! the source into the file that it makes, so that file works wherever it is copied.
//!
//! | mark | program |
//! |---|---|
//! | `lang NAME VERSION` | a program of a language's image, or one that a library brings |
//! | `lang built.go SOURCE`, also `.c`, `.cs` | what `go`, `gcc` and `dotnet` make |
//!
//! **Left out:** the prompts of interpreters, tests and linters, errors of compilers, ranges of
//! versions, the true sizes of libraries and programs, the buffering of Python's output, FastCGI.

mod compilers;
mod dotnet;
mod install;
mod java;
mod libraries;
mod make;
mod morgan;
mod node;
mod npm;
mod pages;
mod pip;
mod python;
mod read;
mod running;
mod scripts;
mod texts;

pub(super) use install::install;

use super::launch::which;
use super::program::{Cx, Program, mark};
use super::{Input, Reaction};
use os::getopt::{Args, Opt, Style};
use os::printed;
use read::{Language, has, source};
use running::Running;
use texts::{TEXTS, end_as, pass_over};

/// A tool that has done its work ends; a server or a script goes on.
type Started = Option<Running>;

/// A running program of a language.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Lang {
    name: String,
    about: String,
    running: Option<Running>,
}

impl Lang {
    pub(super) fn new(name: &str, about: &str) -> Option<Self> {
        (!name.is_empty()).then(|| Self { name: name.into(), about: about.into(), running: None })
    }

    fn start(&self, cx: &mut Cx<'_>) -> Started {
        let (name, about) = (self.name.as_str(), self.about.as_str());
        let args = cx.argv.get(1..).unwrap_or_default();

        let asks_version =
            args.first().is_some_and(|it| has("--version -version -v -V version", it));
        if asks_version && TEXTS.variant("version", &[name]).is_some() {
            return end_as(
                cx,
                name,
                printed!("version", about, minor(about), npm::own_version(about)),
            );
        }
        match name {
            "python" => python::python(cx, about, args),
            "pip" => pip::pip(cx, about, args),
            "flask" | "gunicorn" | "uvicorn" | "fastapi" => python::server(cx, name, args),
            "node" | "nodemon" | "ts-node" | "tsx" | "pm2-runtime" => {
                node::node(cx, name, about, args)
            }
            "npm" | "yarn" | "npx" => npm::manager(cx, name, args),
            "streamlit" => python::streamlit(args),
            "serve" | "http-server" | "vite" | "react-scripts" | "vue-cli-service" | "ng"
            | "next" | "webpack" | "tsc" => node::tool(cx, name, about, args),
            "php" | "php-fpm" | "apache2-foreground" => scripts::php(cx, name, about, args),
            "ruby" | "irb" | "bundle" | "gem" => scripts::ruby(cx, name, about, args),
            "go" => compilers::go(cx, about, args),
            "gcc" => compilers::gcc(cx, args),
            "make" => make::make(cx, args),
            "built.go" => Some(Running::of_text(Language::Go, "main.go", about, args)),
            "built.c" => Some(Running::of_text(Language::C, "main.c", about, args)),
            "built.cs" => Some(Running::of_text(Language::Sharp, "Program.cs", about, args)),
            "java" | "javac" | "jshell" => java::java(cx, name, about, args),
            "mvn" | "gradle" => java::build(cx, name, args),
            "dotnet" => dotnet::dotnet(cx, about, args),
            _ => pass_over(cx, name),
        }
    }
}

impl Program for Lang {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        if input == Input::Start {
            self.running = self.start(cx);
            self.about.clear();
        }
        if let Some(running) = &mut self.running {
            running.resume(cx, input);
        }
    }

    fn ports(&self) -> Vec<u16> {
        self.running.as_ref().and_then(Running::port).into_iter().collect()
    }

    fn is_loopback_only(&self, _: u16) -> bool {
        self.running.as_ref().is_some_and(Running::is_loopback_only)
    }

    fn takes_ipv6(&self, _: u16) -> bool {
        self.running.as_ref().is_some_and(|it| it.takes_ipv6)
    }

    fn signal(&self, number: i32) -> Option<Reaction> {
        self.running.as_ref()?.signal(number)
    }
}

/// Reads a command line. The programs of languages have many options such as `-jar` and `-Wall`.
fn command_line(args: &[String], options: &[Opt]) -> Args {
    Args::read(args, options, Style::Whole)
}

/// `3.12` of `3.12.7`.
fn minor(version: &str) -> &str {
    version.match_indices('.').nth(1).map_or(version, |(at, _)| &version[..at])
}

/// The first two numbers of a version.
fn numbers(version: &str) -> (u32, u32) {
    let mut numbers = version.split('.').map(|number| number.parse().unwrap_or(0));
    (numbers.next().unwrap_or(0), numbers.next().unwrap_or(0))
}

/// The version of the interpreter that `PATH` leads to.
fn version_of(cx: &Cx<'_>, program: &str) -> Option<String> {
    let file = source(cx, &which(cx.files, program, cx.place)?)?;
    Some(mark(&file)?.split(' ').nth(2)?.to_owned())
}

/// A path named from the working directory, from `/`.
fn whole(cx: &Cx<'_>, path: &str) -> String {
    os::absolute(&cx.place.cwd, path)
}

fn exists(cx: &Cx<'_>, path: &str) -> bool {
    cx.files.exists(&whole(cx, path))
}

/// Writes a file, with the folders above it. A file in the way stays.
fn save(cx: &mut Cx<'_>, path: &str, text: &str) {
    let path = whole(cx, path);
    let _made = cx.files.mkdir_all(&os::absolute(&path, ".."), cx.now);
    let _written = cx.files.write(&path, text.into(), cx.now);
}

/// The files below a folder whose names end so, from that folder on.
fn files_below(cx: &Cx<'_>, folder: &str, ending: &str) -> Vec<String> {
    let found = cx.files.walk(&whole(cx, folder)).into_iter();
    found.filter(|(path, stat)| !stat.dir && path.ends_with(ending)).map(|(path, _)| path).collect()
}

/// Sources as one text; empty if that is too long to be read.
fn joined(cx: &Cx<'_>, paths: &[String]) -> String {
    let mut all = String::new();
    for path in paths {
        match source(cx, path).filter(|text| all.len() + text.len() + 100 < read::LONGEST) {
            Some(text) => all.extend([&text, "\n"]),
            None => return String::new(),
        }
    }
    all
}

/// The container's first address.
fn own_address(cx: &Cx<'_>) -> String {
    let hosts = source(cx, "/etc/hosts").unwrap_or_default();
    let own = hosts.lines().find(|line| line.split_whitespace().any(|it| it == cx.place.hostname));
    own.and_then(|line| line.split_whitespace().next()).unwrap_or("127.0.0.1").to_owned()
}
