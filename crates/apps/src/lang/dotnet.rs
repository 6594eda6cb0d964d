//! `dotnet`: an assembly is a file with its sources.

use super::java::{BUILT, sources, tag};
use super::read::{Language, has, source, stem};
use super::running::Running;
use super::words::{Words, end, not_modelled, text};
use super::{Started, files_below, joined, minor, save, whole};
use crate::program::{Cx, put};

pub(super) fn dotnet(cx: &mut Cx<'_>, version: &str, args: &[String]) -> Started {
    let words = Words::new(
        args,
        "-c --configuration -o --output -n --name -r --runtime -a --arch --os -f \
        --self-contained --project --urls",
    );
    let (command, output) = (words.operand(0), words.option("-o --output"));
    if command.ends_with(".dll") {
        return match sources(cx, command) {
            Some(source) => Some(
                Running::of_text(Language::Sharp, command, &source, words.behind())
                    .of_version(version),
            ),
            None => end(cx, "dotnet lacks file", &[command]),
        };
    }
    if command == "new" && has("console web", words.operand(1)) {
        let folder = whole(cx, output.or(words.option("-n --name")).unwrap_or("."));
        let name = words.option("-n --name").unwrap_or_else(|| stem(&folder));
        let kind = if words.operand(1) == "web" { ".Web" } else { "" };
        save(cx, &format!("{folder}/{name}.csproj"), &text("csproj", &[kind, minor(version)])?);
        save(cx, &format!("{folder}/Program.cs"), &text(&format!("Program{kind}.cs"), &[])?);
        return end(cx, "dotnet made project", &[]);
    }
    if !has("restore build publish run test", command) {
        return not_modelled(cx);
    }
    let named = words.option("--project").unwrap_or_else(|| words.operand(1));
    let named = whole(cx, if named.ends_with(".sln") { "." } else { named });
    let Some(project) = files_below(cx, &named, "")
        .iter()
        .map(|path| format!("{named}{path}"))
        .find(|path| path.ends_with(".csproj"))
    else {
        return end(cx, "dotnet lacks project", &[]);
    };
    let (folder, xml) = (os::absolute(&project, ".."), source(cx, &project).unwrap_or_default());
    let name = tag(&xml, "AssemblyName").unwrap_or_else(|| stem(&project));
    let paths =
        files_below(cx, &folder, ".cs").into_iter().filter(|path| !path.starts_with("/obj/"));
    let source = joined(cx, &paths.map(|path| format!("{folder}{path}")).collect::<Vec<_>>());
    let is_release = command == "publish" && super::numbers(version).0 >= 8;
    let configuration =
        words.option("-c --configuration").unwrap_or(if is_release { "Release" } else { "Debug" });
    let usual = format!(
        "{folder}/bin/{configuration}/{}",
        tag(&xml, "TargetFramework").unwrap_or("net8.0")
    );
    let usual = if command == "publish" { usual + "/publish" } else { usual };
    let output = output.map_or(usual, |folder| whole(cx, folder));
    match command {
        "restore" => end(cx, "dotnet restored", &[&project]),
        "test" => end(cx, "passed over", &["dotnet test"]),
        "run" => Some(Running::of_text(Language::Sharp, "Program.cs", &source, words.behind())),
        _ => {
            save(cx, &format!("{output}/{name}.dll"), &[BUILT, &source].concat());
            put(cx.files, &format!("{output}/{name}"), &format!("lang built.cs {source}"));
            end(cx, "dotnet built", &[name, &output])
        }
    }
}
