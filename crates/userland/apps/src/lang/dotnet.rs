//! `dotnet`: an assembly is a file with its sources.

use super::java::{BUILT, sources, tag};
use super::read::{Language, has, source, stem};
use super::running::Running;
use super::texts::{contents, end, not_modelled, pass_over};
use super::{Started, command_line, files_below, joined, minor, save, whole};
use crate::program::{Cx, put};
use os::{options, printed};

pub(super) fn dotnet(cx: &mut Cx<'_>, version: &str, args: &[String]) -> Started {
    let options = options! {
        "-c" "--configuration": Value, "-o" "--output": Value, "-n" "--name": Value,
        "-r" "--runtime": Value, "-a" "--arch": Value, "--os": Value, "-f": Value,
        "--self-contained": Value, "--project": Value, "--urls": Value,
    };
    let words = command_line(args, options);
    let (command, output) = (words.operand(0), words.value("-o"));
    if command.ends_with(".dll") {
        return match sources(cx, command) {
            Some(source) => Some(
                Running::of_text(Language::Sharp, command, &source, words.behind())
                    .of_version(version),
            ),
            None => end(cx, printed!("dotnet-lacks-file", command)),
        };
    }
    if command == "new" && has("console web", words.operand(1)) {
        let folder = whole(cx, output.or(words.value("-n")).unwrap_or("."));
        let name = words.value("-n").unwrap_or_else(|| stem(&folder));
        let kind = if words.operand(1) == "web" { ".Web" } else { "" };
        save(
            cx,
            &format!("{folder}/{name}.csproj"),
            &contents("", printed!("csproj", kind, minor(version)))?,
        );
        let program =
            if kind.is_empty() { printed!("console-program") } else { printed!("web-program") };
        save(cx, &format!("{folder}/Program.cs"), &contents("", program)?);
        return end(cx, printed!("dotnet-made-project"));
    }
    if !has("restore build publish run test", command) {
        return not_modelled(cx);
    }
    let named = words.value("--project").unwrap_or_else(|| words.operand(1));
    let named = whole(cx, if named.ends_with(".sln") { "." } else { named });
    let Some(project) = files_below(cx, &named, "")
        .iter()
        .map(|path| format!("{named}{path}"))
        .find(|path| path.ends_with(".csproj"))
    else {
        return end(cx, printed!("dotnet-lacks-project"));
    };
    let (folder, xml) = (os::absolute(&project, ".."), source(cx, &project).unwrap_or_default());
    let name = tag(&xml, "AssemblyName").unwrap_or_else(|| stem(&project));
    let paths =
        files_below(cx, &folder, ".cs").into_iter().filter(|path| !path.starts_with("/obj/"));
    let source = joined(cx, &paths.map(|path| format!("{folder}{path}")).collect::<Vec<_>>());
    let is_release = command == "publish" && super::numbers(version).0 >= 8;
    let configuration = words.value("-c").unwrap_or(if is_release { "Release" } else { "Debug" });
    let usual = format!(
        "{folder}/bin/{configuration}/{}",
        tag(&xml, "TargetFramework").unwrap_or("net8.0")
    );
    let usual = if command == "publish" { usual + "/publish" } else { usual };
    let output = output.map_or(usual, |folder| whole(cx, folder));
    match command {
        "restore" => end(cx, printed!("dotnet-restored", project)),
        "test" => pass_over(cx, "dotnet test"),
        "run" => Some(Running::of_text(Language::Sharp, "Program.cs", &source, words.behind())),
        _ => {
            save(cx, &format!("{output}/{name}.dll"), &[BUILT, &source].concat());
            put(cx.files, &format!("{output}/{name}"), &format!("lang built.cs {source}"));
            end(cx, printed!("dotnet-built", name, output))
        }
    }
}
