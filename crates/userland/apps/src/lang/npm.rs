//! `npm`, `yarn` and `npx`: a library is a folder in `node_modules`, with no code in it.
//!
//! A library that the lab does not know is refused on the command line. One that `package.json`
//! names is noted as installed.

use super::libraries::{Known, NODE_MODULES, NPM};
use super::read::{has, source};
use super::texts::{
    contents, end, end_as, exit, lacks_library, not_modelled, say_as, unknown_library,
};
use super::{Started, command_line, exists, numbers, save, whole};
use crate::launch::which;
use crate::program::{Cx, put};
use os::absolute;
use os::getopt::Args;
use os::{options, printed};
use serde_json::Value as Json;

/// Libraries of one command.
const MAX: usize = 500;

/// The version of the npm that comes with that Node.
pub(super) fn own_version(node: &str) -> &'static str {
    match numbers(node).0 {
        ..=14 => "6.14.18",
        15..=17 => "8.19.4",
        18..=23 => "10.8.2",
        _ => "11.6.2",
    }
}

fn known(name: &str) -> Option<&'static Known> {
    NPM.iter().find(|it| it.name == name)
}

/// The file that `require` reads from that folder; for a library, its name.
pub(super) fn resolve(cx: &Cx<'_>, folder: &str, name: &str) -> Option<String> {
    if name.starts_with(['.', '/']) {
        let path = absolute(folder, name);
        let paths =
            ["", ".js", ".json", ".ts", "/index.js", "/index.ts"].map(|end| format!("{path}{end}"));
        return paths.into_iter().find(|path| cx.files.content(path).is_ok());
    }
    let parts = if name.starts_with('@') { 2 } else { 1 };
    let library = name.split('/').take(parts).collect::<Vec<_>>().join("/");
    let above = folder.match_indices('/').map(|(at, _)| &folder[..at]).chain([folder]);
    let mut folders =
        above.map(|it| format!("{it}/node_modules")).chain([cx.env("NODE_PATH").into()]);
    let is_own = name.starts_with("node:") || NODE_MODULES.contains(&library.as_str());
    let found =
        is_own || folders.any(|it| !it.is_empty() && cx.files.exists(&format!("{it}/{library}")));
    found.then(|| name.to_owned())
}

/// A project's `package.json`.
pub(super) fn manifest(cx: &Cx<'_>, folder: &str) -> Option<Json> {
    let text = source(cx, &format!("{folder}/package.json"))?;
    Some(serde_json::from_str(&text).ok().filter(Json::is_object).unwrap_or(Json::Null))
}

pub(super) fn manager(cx: &mut Cx<'_>, name: &str, args: &[String]) -> Started {
    let options = options! {
        "--prefix" "--cwd": Value, "--omit": Value, "--only": Value, "--loglevel": Value,
        "--network-timeout": Value, "--registry": Value, "-g" "--global", "--production" "--prod",
        "-D" "--save-dev" "--dev", "--silent" "-s",
    };
    let words = command_line(args, options);
    let folder = whole(cx, words.value("--prefix").unwrap_or("."));
    let manifest = manifest(cx, &folder);
    let (command, second) = (words.operand(0), words.operand(1));
    if name == "npx" {
        let is_there = exists(cx, &format!("node_modules/.bin/{command}"))
            || which(cx.files, command, cx.place).is_some();
        if !is_there && place(cx, "/root/.npm/_npx", command, "").is_none() {
            return lacks_library(cx, printed!("npm-lacks-library", command), command, Some("@"));
        }
        return become_command(cx, &folder, words.tail.to_vec());
    }
    if manifest == Some(Json::Null) {
        return end(cx, printed!("npm-bad-manifest", folder));
    }
    match command {
        "install" | "i" | "ci" | "add" => {
            add(cx, name, &words, (&folder, manifest), words.operands(1))
        }
        "" if name == "yarn" => add(cx, name, &words, (&folder, manifest), &[]),
        "global" if second == "add" => add(cx, name, &words, (&folder, None), words.operands(2)),
        "init" => {
            let manifest = contents("", printed!("package-json", folder.rsplit('/').next()?))?;
            save(cx, &format!("{folder}/package.json"), &manifest);
            end(cx, printed!("npm-wrote", folder, manifest))
        }
        "cache" | "config" | "set" | "prune" | "audit" | "rebuild" => exit(cx, 0),
        "run" | "run-script" if !second.is_empty() => {
            run(cx, name, (&folder, manifest), second, words.behind().get(1..)?)
        }
        _ if name == "yarn" || has("start test", command) => {
            run(cx, name, (&folder, manifest), command, words.behind())
        }
        _ => not_modelled(cx),
    }
}

/// Puts a library below a folder. The number of packages that it stands for, if the lab knows it.
fn place(cx: &mut Cx<'_>, folder: &str, name: &str, range: &str) -> Option<u32> {
    let known = known(name);
    let named = range.trim_start_matches(['^', '~', '>', '=']);
    let is_version = named.starts_with(|c: char| c.is_ascii_digit());
    let version = if is_version { named } else { known.map_or("1.0.0", |it| it.version) };
    if known.is_none() && range.is_empty() {
        return None;
    }
    let manifest =
        format!("{{\"name\": {}, \"version\": {}}}\n", Json::from(name), Json::from(version));
    save(cx, &format!("{folder}/node_modules/{name}/package.json"), &manifest);
    let programs = if folder == "/usr/local/lib" { "../bin" } else { "node_modules/.bin" };
    for program in known.iter().flat_map(|it| it.programs) {
        put(
            cx.files,
            &absolute(folder, &format!("{programs}/{program}")),
            &format!("lang {program} {version}"),
        );
    }
    if known.is_none() && !name.starts_with("@types/") {
        cx.complain(unknown_library(name));
    }
    Some(known.map_or(1, |it| it.packages))
}

fn add(
    cx: &mut Cx<'_>,
    tool: &str,
    words: &Args,
    (folder, manifest): (&str, Option<Json>),
    named: &[String],
) -> Started {
    let is_global = words.has("-g") || words.operand(0) == "global";
    let lock =
        format!("{folder}/{}", if tool == "yarn" { "yarn.lock" } else { "package-lock.json" });
    if words.operand(0) == "ci" && !exists(cx, &lock) {
        return end(cx, printed!("npm-lacks-lock"));
    }
    if manifest.is_none() && named.is_empty() && tool == "npm" {
        return end_as(cx, tool, printed!("lacks-manifest", folder));
    }
    let mut manifest =
        manifest.filter(|_| !is_global).unwrap_or_else(|| Json::Object(<_>::default()));
    let for_production = words.has("--production")
        || words.value("--omit") == Some("dev")
        || words.value("--only").is_some_and(|only| only.starts_with("prod"))
        || (cx.env("NODE_ENV") == "production" && !words.has("--include"));
    let (target, mut count) = (if is_global { "/usr/local/lib" } else { folder }, 0);
    let (modules, now) = (format!("{target}/node_modules"), cx.now);
    let is_needed = !named.is_empty() || manifest["dependencies"].is_object();
    if is_needed && !cx.user().is_root() {
        let made = cx.change_as_user(|files| files.mkdir_all(&modules, now));
        if is_global || made == Err(os::Errno::Access) {
            return end(cx, printed!("npm-lacks-access", modules));
        }
    }
    for kind in
        ["dependencies", "devDependencies"].into_iter().take(2 - usize::from(for_production))
    {
        for (name, range) in manifest[kind].as_object().into_iter().flatten().take(MAX) {
            count +=
                place(cx, target, name, range.as_str().filter(|it| !it.is_empty()).unwrap_or("*"))?;
        }
    }
    let kind = if words.has("-D") { "devDependencies" } else { "dependencies" };
    for wish in named.iter().take(MAX) {
        let (name, range) =
            wish.rsplit_once('@').filter(|it| !it.0.is_empty()).unwrap_or((wish, ""));
        let Some(packages) = place(cx, target, name, range) else {
            return lacks_library(cx, printed!("npm-lacks-library", name), name, Some("@"));
        };
        count += packages;
        let range = known(name)
            .map(|it| format!("^{}", it.version))
            .filter(|_| range.is_empty())
            .unwrap_or(range.into());
        if manifest[kind].is_object() || manifest[kind].is_null() {
            manifest[kind][name] = range.into();
        }
    }
    if !is_global && !named.is_empty() {
        save(cx, &format!("{folder}/package.json"), &format!("{manifest:#}\n"));
    }
    if !is_global && !exists(cx, &lock) {
        save(cx, &lock, &contents(tool, printed!("lock"))?);
    }
    match count {
        _ if words.has("--silent") => exit(cx, 0),
        0 if tool == "npm" => end(cx, printed!("npm-has-all")),
        _ => end_as(cx, tool, printed!("installed", count, count + 1)),
    }
}

fn run(
    cx: &mut Cx<'_>,
    tool: &str,
    (folder, manifest): (&str, Option<Json>),
    name: &str,
    args: &[String],
) -> Started {
    let Some(manifest) = manifest else {
        return end_as(cx, tool, printed!("lacks-manifest", folder));
    };
    let usual =
        (name == "start" && exists(cx, &format!("{folder}/server.js"))).then_some("node server.js");
    let Some(script) = manifest["scripts"][name].as_str().or(usual) else {
        return end_as(cx, tool, printed!("lacks-script", name));
    };
    let passed =
        args.iter().skip_while(|word| tool == "npm" && *word != "--").filter(|word| *word != "--");
    let line = passed.fold(script.to_owned(), |line, word| format!("{line} {word}"));
    let project = manifest["name"].as_str().zip(manifest["version"].as_str());
    let project = project.map(|(name, version)| format!("{name}@{version} ")).unwrap_or_default();
    say_as(cx, tool, printed!("runs", project, name, line));
    become_command(cx, folder, vec!["sh".into(), "-c".into(), line])
}

/// Goes on as a command that finds the programs of the project's libraries.
fn become_command(cx: &mut Cx<'_>, folder: &str, argv: Vec<String>) -> Started {
    let mut place = cx.place.clone();
    let own =
        format!("{folder}/node_modules/.bin:/node_modules/.bin:/root/.npm/_npx/node_modules/.bin");
    for (_, path) in
        place.env.iter_mut().filter(|(name, path)| name == "PATH" && !path.starts_with(&own))
    {
        *path = format!("{own}:{path}");
    }
    // npm hands signals on, so the command ends as a child does
    (place.cwd, place.pid_one) = (folder.to_owned(), false);
    cx.next = Some((argv, place));
    None
}
