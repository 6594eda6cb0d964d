//! `go` and `gcc`: the program that they make is a mark with its source.

use super::read::{Language, source, stem};
use super::running::Running;
use super::texts::{end, exit, not_modelled, pass_over, refuse, unknown_library};
use super::{Started, command_line, exists, joined, numbers, save, whole};
use crate::program::{Cx, put};
use os::{options, printed};

pub(super) fn go(cx: &mut Cx<'_>, version: &str, args: &[String]) -> Started {
    let options = options! {
        "-o": Value, "-ldflags" "--ldflags": Value, "-tags": Value, "-installsuffix": Value,
        "-gcflags": Value, "-mod": Value,
    };
    let words = command_line(args, options);
    let (command, target) = (words.operand(0), words.operand(1));
    let programs =
        format!("{}/bin", Some(cx.env("GOPATH")).filter(|it| !it.is_empty()).unwrap_or("/root/go"));
    let cwd = cx.place.cwd.clone();
    let above = cwd.match_indices('/').map(|(at, _)| &cwd[..at]).chain([cwd.as_str()]);
    let module = above.rev().find_map(|folder| source(cx, &format!("{folder}/go.mod")));
    let is_remote =
        target.split_once('/').is_some_and(|(host, _)| host.len() > 2 && host.contains('.'));
    match command {
        "mod" if target == "init" => {
            let name =
                Some(words.operand(2)).filter(|it| !it.is_empty()).unwrap_or_else(|| stem(&cwd));
            save(cx, "go.mod", &format!("module {name}\n\ngo {version}\n"));
            return end(cx, printed!("go-made-module", name));
        }
        "mod" if module.is_none() => return end(cx, printed!("go-lacks-module")),
        "get" | "install" if is_remote => return fetch(cx, command, target, &programs),
        "mod" | "clean" => return exit(cx, 0),
        "get" if words.has("-d") || module.is_some() => return exit(cx, 0),
        "test" | "vet" | "fmt" | "generate" => {
            return pass_over(cx, format!("go {command}"));
        }
        "build" | "run" | "install" | "get" => {}
        _ => return not_modelled(cx),
    }
    let named = words.operands(1).iter().take_while(|word| word.ends_with(".go"));
    let mut files: Vec<String> = named.cloned().collect();
    let folder = whole(cx, target.trim_end_matches("..."));
    let mut name = stem(files.first().unwrap_or(&folder)).to_owned();
    if let Some(missing) = files.iter().find(|file| !exists(cx, file)) {
        return end(cx, printed!("go-lacks-file", missing));
    }
    if files.is_empty() {
        if module.is_none() && numbers(version) >= (1, 16) && cx.env("GO111MODULE") != "off" {
            return end(cx, printed!("go-lacks-module"));
        }
        files = cx.files.glob("/", &format!("{folder}/*.go"));
        files.retain(|file| !file.ends_with("_test.go"));
        if let Some(path) =
            module.as_deref().and_then(|it| it.split_whitespace().nth(1)).filter(|_| folder == cwd)
        {
            path.rsplit('/').next()?.clone_into(&mut name);
        }
    }
    if files.is_empty() {
        return end(cx, printed!("go-lacks-sources", folder));
    }
    if let Some(error) = files.iter().find_map(|file| missing_package(cx, file)) {
        return end(cx, error);
    }
    let source = joined(cx, &files);
    let output = match (command, words.value("-o")) {
        ("run", _) => {
            let given = words.behind().iter().skip(1).skip_while(|word| word.ends_with(".go"));
            return Some(Running::of_text(
                Language::Go,
                "main.go",
                &source,
                &given.cloned().collect::<Vec<_>>(),
            ));
        }
        (_, Some(path)) if path.ends_with('/') || cx.files.is_dir(&whole(cx, path)) => {
            format!("{path}/{name}")
        }
        (_, Some(path)) => path.to_owned(),
        ("build", None) => name,
        (_, None) => format!("{programs}/{name}"),
    };
    make(cx, &output, "built.go", &source)
}

/// Go's error for a file that does not begin with its package's name.
fn missing_package(cx: &Cx<'_>, file: &str) -> Option<os::texts::Text> {
    let text = source(cx, file)?;
    let code = behind_comments(&text);
    let word = code.split(|sign: char| !sign.is_alphanumeric() && sign != '_').next()?;
    let found = match word {
        "package" => return None,
        "import" | "func" | "var" | "const" | "type" => format!("'{word}'"),
        "" => format!("'{}'", code.chars().next().map_or("EOF".to_owned(), String::from)),
        name => name.to_owned(),
    };
    let before = text.strip_suffix(code)?;
    let line = before.split('\n').count();
    let column = before.rsplit('\n').next()?.len() + 1;
    let file = file.strip_prefix(&format!("{}/", cx.place.cwd)).unwrap_or(file);
    Some(printed!("go-lacks-package", file, line, column, found))
}

fn behind_comments(text: &str) -> &str {
    let mut rest = text.trim_start_matches('\u{feff}');
    loop {
        rest = rest.trim_start();
        let end = match rest.get(..2) {
            Some("//") => "\n",
            Some("/*") => "*/",
            _ => return rest,
        };
        rest = rest.split_once(end).map_or("", |(_, behind)| behind);
    }
}

/// `go get` and `go install` of an address: a program among the samples, or else a library.
fn fetch(cx: &mut Cx<'_>, command: &str, address: &str, programs: &str) -> Started {
    let path = address.split('@').next()?.trim_end_matches("/...");
    let mut parts = path.splitn(4, '/');
    let repository = parts.by_ref().take(3).collect::<Vec<_>>().join("/");
    let sample = os::samples::repository(&format!("https://{repository}")).and_then(|tree| {
        tree.read(tree.glob("/", &format!("/{}/*.go", parts.next().unwrap_or(""))).first()?).ok()
    });
    match sample {
        Some(source) => make(
            cx,
            &format!("{programs}/{}", stem(path)),
            "built.go",
            &String::from_utf8_lossy(&source),
        ),
        None if command == "get" => {
            cx.complain(unknown_library(path));
            exit(cx, 0)
        }
        None => refuse(
            cx,
            api::not_modelled_but(format!("go: {path}"), api::note!("note.lang.no-network")),
        ),
    }
}

pub(super) fn gcc(cx: &mut Cx<'_>, args: &[String]) -> Started {
    let words = command_line(args, options! { "-o": Value, "-I": Value, "-L": Value, "-x": Value });
    let files = words.operands(0);
    if let Some(missing) = files.iter().find(|file| !exists(cx, file)) {
        return end(cx, printed!("gcc-lacks-file", missing));
    }
    let Some(first) = files.first() else { return end(cx, printed!("gcc-lacks-name")) };
    let source = joined(cx, files);
    if words.has("-c") {
        save(cx, words.value("-o").unwrap_or(&format!("{}.o", stem(first))), &source);
        return exit(cx, 0);
    }
    if !source.is_empty()
        && !source.split(|c: char| !c.is_alphanumeric()).any(|word| word == "main")
    {
        return end(cx, printed!("gcc-lacks-main"));
    }
    make(cx, words.value("-o").unwrap_or("a.out"), "built.c", &source)
}

fn make(cx: &mut Cx<'_>, path: &str, name: &str, source: &str) -> Started {
    put(cx.files, &whole(cx, path), &format!("lang {name} {source}"));
    exit(cx, 0)
}
