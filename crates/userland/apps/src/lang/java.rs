//! `java`, `javac`, `mvn` and `gradle`: a class or an archive is a file with its sources.

use super::read::{Language, has, source, stem};
use super::running::Running;
use super::texts::{end, end_as, exit, pass_over};
use super::{Started, command_line, exists, files_below, joined, save};
use crate::program::Cx;
use os::{options, printed};

/// The first line of a class, an archive or an assembly. It is a comment to the reader.
pub(super) const BUILT: &str = "// built in this lab from the sources below\n";

/// The sources in a file that a build has made; empty if they were too long.
pub(super) fn sources(cx: &Cx<'_>, path: &str) -> Option<String> {
    Some(source(cx, path)?.strip_prefix(BUILT)?.to_owned())
}

/// The text between `<name>` and `</name>`.
pub(super) fn tag<'a>(xml: &'a str, name: &str) -> Option<&'a str> {
    Some(xml.split_once(&format!("<{name}>"))?.1.split_once(&format!("</{name}>"))?.0.trim())
}

pub(super) fn java(cx: &mut Cx<'_>, name: &str, version: &str, args: &[String]) -> Started {
    let options = options! { "-cp" "-classpath" "--class-path": Value, "-d": Value };
    let words = command_line(args, options);
    let first = words.operand(0);
    let found = match name {
        "jshell" => return Some(Running::of_input(Language::Java, version)),
        _ if first.is_empty() => return end(cx, printed!("java-lacks-name", name)),
        "javac" => {
            for file in words.operands(0) {
                if !exists(cx, file) {
                    return end(cx, printed!("javac-lacks-file", file));
                }
                let beside = file.trim_end_matches(".java").to_owned();
                let class =
                    words.value("-d").map_or(beside, |folder| format!("{folder}/{}", stem(file)));
                save(
                    cx,
                    &format!("{class}.class"),
                    &[BUILT, &joined(cx, std::slice::from_ref(file))].concat(),
                );
            }
            return exit(cx, 0);
        }
        _ if words.has("-jar") && !exists(cx, first) => {
            return end(cx, printed!("java-lacks-archive", first));
        }
        _ if words.has("-jar") => sources(cx, first).or(Some(String::new())),
        _ if first.ends_with(".java") => source(cx, first),
        _ => words.value("-cp").unwrap_or(".").split(':').find_map(|place| {
            let classes = [first.replace('.', "/"), first.rsplit('.').next()?.to_owned()];
            let class =
                classes.iter().find_map(|class| sources(cx, &format!("{place}/{class}.class")));
            class.or_else(|| sources(cx, place))
        }),
    };
    match found {
        Some(source) => Some(
            Running::of_text(Language::Java, first, &source, words.behind()).of_version(version),
        ),
        None => end(cx, printed!("java-lacks-class", first)),
    }
}

/// The project's sources, behind the port that Spring's settings name.
fn project(cx: &Cx<'_>, folder: &str) -> String {
    let main = format!("{folder}/src/main");
    let paths = files_below(cx, &main, ".java");
    let sources = joined(cx, &paths.iter().map(|path| format!("{main}{path}")).collect::<Vec<_>>());
    let settings =
        source(cx, &format!("{main}/resources/application.properties")).unwrap_or_default();
    let port = settings.lines().find_map(|line| {
        line.strip_prefix("server.port")?.trim_matches([' ', '=']).parse::<u16>().ok()
    });
    port.filter(|_| !sources.is_empty()).map(|port| format!("$port = {port}; ")).unwrap_or_default()
        + &sources
}

pub(super) fn build(cx: &mut Cx<'_>, tool: &str, args: &[String]) -> Started {
    let options = options! {
        "-f" "--file": Value, "-x": Value, "-s": Value, "-P": Value, "-T": Value,
    };
    let words = command_line(args, options);
    let goal = |goals| words.operands(0).iter().any(|word| has(goals, word));
    let folder = os::absolute(&super::whole(cx, words.value("-f").unwrap_or("pom.xml")), "..");
    let (name, archive);
    if tool == "mvn" {
        let Some(mut pom) = source(cx, &format!("{folder}/pom.xml")) else {
            return end(cx, printed!("mvn-lacks-project", folder));
        };
        for other in ["parent", "dependencies", "plugins"] {
            if let Some(inner) = tag(&pom, other).filter(|inner| !inner.is_empty()) {
                pom = pom.replacen(inner, "", 1);
            }
        }
        let id = tag(&pom, "artifactId").unwrap_or("app");
        let usual = || format!("{id}-{}", tag(&pom, "version").unwrap_or("1.0"));
        name =
            tag(&pom, "finalName").map_or_else(usual, |it| it.replace("${project.artifactId}", id));
        archive = format!("{folder}/target/{name}.{}", tag(&pom, "packaging").unwrap_or("jar"));
    } else {
        let read = |stem: &str| source(cx, stem).or_else(|| source(cx, &format!("{stem}.kts")));
        let setting = |file: &str, key| {
            Some(
                file.lines()
                    .find(|line| line.starts_with(key))?
                    .split(['"', '\''])
                    .nth(1)?
                    .to_owned(),
            )
        };
        let Some(script) = read("build.gradle") else {
            return end(cx, printed!("gradle-lacks-project", folder));
        };
        let own = read("settings.gradle").and_then(|file| setting(&file, "rootProject.name"));
        let version = setting(&script, "version").map(|version| format!("-{version}"));
        name = own.unwrap_or_else(|| stem(&folder).to_owned()) + &version.unwrap_or_default();
        archive = format!("{folder}/build/libs/{name}.jar");
    }
    let sources = project(cx, &folder);
    if goal("spring-boot:run bootRun run") {
        return Some(Running::of_text(Language::Java, &name, &sources, &[]));
    }
    if goal("package install verify build assemble bootJar jar") {
        save(cx, &archive, &[BUILT, &sources].concat());
        return end_as(cx, tool, printed!("built", name, archive));
    }
    pass_over(cx, format!("{tool} {}", words.operands(0).join(" ")))
}
