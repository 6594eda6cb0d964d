//! `node`, `nodemon`, and the programs of libraries that build or serve a front end.
//!
//! A build copies the pages and the static files. Components are not rendered.

use super::read::{Address, Language::Node, source};
use super::running::Running;
use super::texts::{end, end_as, exit, pass_over, refuse, say};
use super::{Started, command_line, exists, files_below, npm, save, version_of, whole};
use crate::program::Cx;
use os::{options, printed};

pub(super) fn node(cx: &mut Cx<'_>, name: &str, about: &str, args: &[String]) -> Started {
    let shared = options! {
        "-r" "--require": Value, "-w": Value, "--ext": Value, "--ignore": Value, "--exec": Value,
        "-i": Value,
    };
    let own = match name {
        "nodemon" => options! { "-e": Value, "--watch": Value },
        _ => options! { "-e" "--eval", "-p" "--print" },
    };
    let args =
        args.strip_prefix(&["start".to_owned()]).filter(|_| name == "pm2-runtime").unwrap_or(args);
    let words = command_line(args, &[shared, own].concat());
    let own = command_line(args.get(..args.len() - words.tail.len())?, own);
    let version = if name == "node" { Some(about.to_owned()) } else { version_of(cx, "node") };
    let Some(version) = version else { return end(cx, printed!("lacks-interpreter", "node")) };
    let first = words.operand(0);
    if name == "node" && (own.has("-e") || own.has("-p")) {
        let source =
            if own.has("-p") { format!("console.log({first})") } else { format!("{first}\n") };
        return Some(
            Running::of_text(Node, "[eval]", &source, words.behind()).of_version(&version),
        );
    }
    if name == "node" && (first.is_empty() || first == "-") {
        return Some(Running::of_input(Node, &version));
    }
    let named = whole(cx, first);
    let main = npm::manifest(cx, &named)
        .and_then(|it| npm::resolve(cx, &named, &format!("./{}", it["main"].as_str()?)));
    let path = main.or_else(|| npm::resolve(cx, "/", &named));
    if name == "nodemon" {
        say(cx, printed!("nodemon-starts", about, words.tail.join(" ")));
    }
    let Some(path) = path else { return end(cx, printed!("node-lacks-file", named, version)) };
    let mut script = Running::of_file(Node, &version, &path, words.behind());
    if name == "nodemon" {
        name.clone_into(&mut script.watcher);
    }
    Some(script)
}

pub(super) fn tool(cx: &mut Cx<'_>, name: &str, version: &str, args: &[String]) -> Started {
    let options = options! {
        "-l" "--listen" "-p" "--port": Value, "-a": Value, "--mode": Value, "--config": Value,
        "--output-path": Value, "-s" "--single",
    };
    let words = command_line(args, options);
    let mut address = Address::parse(words.value("-l").unwrap_or(""));
    let root = match (name, words.operand(0)) {
        ("tsc", _) => return compile(cx),
        ("vite", "build") => return bundle(cx, name, version, "index.html", "dist"),
        ("react-scripts", "build") => {
            return bundle(cx, name, version, "public/index.html", "build");
        }
        ("vue-cli-service", "build") | ("webpack", "" | "build") => {
            return bundle(cx, name, version, "public/index.html", "dist");
        }
        ("ng", "build") => {
            let project = npm::manifest(cx, ".").unwrap_or_default();
            let is_new = super::numbers(version).0 >= 17;
            let folder = format!(
                "dist/{}/{}",
                project["name"].as_str().unwrap_or("app"),
                if is_new { "browser" } else { "" }
            );
            return bundle(
                cx,
                name,
                version,
                "src/index.html",
                words.value("--output-path").unwrap_or(&folder),
            );
        }
        ("next", "build") => {
            save(cx, ".next/BUILD_ID", version);
            return pass_over(cx, "next build");
        }
        ("next", "" | "dev" | "start") => return Some(Running::default().serving(name, &address)),
        ("react-scripts", "start") => "public",
        ("react-scripts" | "vue-cli-service" | "ng" | "next" | "webpack", other) => {
            return pass_over(cx, format!("{name} {other}"));
        }
        ("vite", "preview") => "dist",
        ("vite", _) => ".",
        ("http-server", "") if exists(cx, "public") => "public",
        (_, folder) => folder,
    };
    if name != "vite" {
        address.port = address.port.or_else(|| cx.env("PORT").parse().ok());
    } else if words.has("--host") || config(cx, "vite.config").contains("host:") {
        address.host = Some("0.0.0.0".to_owned());
    }
    if root == "dist" && name == "vite" {
        address.port = address.port.or(Some(4173));
    }
    let mut server = Running::of_file(Node, version, "", &[]).serving(name, &address);
    server.root = whole(cx, root);
    server.one_page = name == "vite" || name == "react-scripts" || words.has("-s");
    Some(server)
}

fn config(cx: &Cx<'_>, stem: &str) -> String {
    ["js", "ts", "json"]
        .iter()
        .find_map(|end| source(cx, &format!("{stem}.{end}")))
        .unwrap_or_default()
}

/// Makes a folder of the files in `public` and of the page.
fn bundle(cx: &mut Cx<'_>, tool: &str, version: &str, page: &str, folder: &str) -> Started {
    let Some(page) = source(cx, page) else {
        if !matches!(tool, "vite" | "react-scripts") {
            let what = api::note!("note.lang.no-page", page);
            return refuse(cx, api::not_modelled_but(what, api::note!("note.lang.create")));
        }
        return end_as(cx, tool, printed!("lacks-page", whole(cx, "public"), page));
    };
    let folder = &whole(cx, folder);
    let _made = cx.files.mkdir_all(folder, cx.now);
    if let Ok(public) = cx.files.get(&whole(cx, "public")) {
        let _copied = cx.files.put(folder, public, cx.now);
    }
    save(cx, &format!("{folder}/index.html"), &page.replace("%PUBLIC_URL%", ""));
    end_as(cx, tool, printed!("bundled", version))
}

/// `tsc`: the reader passes over types, so a source is its own result.
fn compile(cx: &mut Cx<'_>) -> Started {
    let config = config(cx, "tsconfig");
    let setting = config
        .lines()
        .filter(|line| !line.trim().starts_with("//"))
        .find_map(|line| line.split_once("\"outDir\"")?.1.split('"').nth(1));
    let folder = if exists(cx, "src") { "src" } else { "." };
    for path in files_below(cx, folder, ".ts")
        .iter()
        .filter(|path| !path.contains("/node_modules/"))
        .take(200)
    {
        if let Some(text) =
            source(cx, &format!("{folder}{path}")).filter(|_| !config.contains("\"noEmit\": true"))
        {
            save(
                cx,
                &format!("{}{}js", setting.unwrap_or(folder), path.strip_suffix("ts")?),
                &text,
            );
        }
    }
    exit(cx, 0)
}
