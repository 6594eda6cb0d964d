//! `--help` texts from declarations (docker/cli `cli/cobra.go`, pflag `FlagUsagesWrapped`).

use crate::command::{Command, GLOBAL_FLAGS, Group};
use crate::flags::Flag;
use crate::script::{Cx, Flow};
use crate::table;
use crate::wording::{help as wording, system};
use api::{LocalNodeState, Release, Request, Response};

/// A path and its usage with one space between.
pub(crate) fn join(path: &str, usage: &str) -> String {
    if usage.is_empty() { path.to_owned() } else { format!("{path} {usage}") }
}

/// The part of a machine in a swarm, by which 29 chooses what its help lists.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    Outside,
    Worker,
    Manager,
    /// No daemon answers.
    Unknown,
}

/// The least role for which 29 lists a command or a group; none if it never does.
fn listed_from(path: &str) -> Option<Role> {
    match path {
        "completion" => None,
        "checkpoint" => Some(Role::Unknown),
        "config" | "node" | "secret" | "service" | "stack" | "volume update" => Some(Role::Manager),
        "swarm init" | "swarm join" => Some(Role::Outside),
        "swarm leave" => Some(Role::Worker),
        _ if path.starts_with("swarm ") => Some(Role::Manager),
        _ => Some(Role::Outside),
    }
}

/// Asks the daemon, if the help of `path` depends on its answer.
fn role(cx: &mut Cx<'_>, path: &str) -> Flow<Role> {
    if cx.release() == Release::V20_10
        || !matches!(path, "" | "swarm" | "volume" | "volume create" | "volume ls")
    {
        return Ok(Role::Unknown);
    }
    let Ok(Response::Info(info)) = cx.try_ask(Request::Info)? else { return Ok(Role::Unknown) };
    Ok(match info.swarm.local_node_state {
        LocalNodeState::Inactive => Role::Outside,
        _ if info.swarm.control_available => Role::Manager,
        _ => Role::Worker,
    })
}

/// What `docker --help` of 29 lists first, in its order.
const COMMON: [&str; 13] = [
    "run", "exec", "ps", "build", "bake", "pull", "push", "images", "login", "logout", "search",
    "version", "info",
];

/// The groups that 29 lists apart.
const OF_SWARMS: [&str; 6] = ["config", "node", "secret", "service", "stack", "swarm"];

/// What stands above a help text that was asked for.
fn top(release: Release) -> &'static str {
    release.pick("\n", "")
}

/// Help of a command.
pub(crate) fn command(cx: &mut Cx<'_>, command: &Command) -> Flow<String> {
    let (release, path) = (cx.release(), command.path);
    let manages = role(cx, path)? >= Role::Manager;
    let usage = join(path, command.usage);
    let about = if command.long.is_empty() { command.short } else { command.long };
    let about = wording::text(release, path, about);
    let mut text = format!("{}Usage:  docker {usage}\n\n{about}\n", top(release));
    if path.starts_with("manifest ") && release >= Release::V29 {
        text += &experimental(path);
    }
    let names = names(release, command);
    if names.len() > 1 {
        text += &format!("\nAliases:\n  {}\n", names.join(", "));
    }
    let example = wording::text(release, path, command.example);
    if !example.is_empty() {
        text += &format!("\nExamples:\n\n{example}\n");
    }
    let of_clusters = |flag: &Flag| flag.help.to_lowercase().contains("cluster volume");
    let shown = |flag: &Flag| flag.is_shown(release) && (manages || !of_clusters(flag));
    Ok(text + &options(cx, path, command.flags, shown))
}

/// The names of a command: its last words in 20.10, whole lines with the short form last in 29.
fn names(release: Release, command: &Command) -> Vec<String> {
    let words = |command: &Command| {
        let (group, name) = command.path.rsplit_once(' ').unwrap_or(("", command.path));
        let before = release.pick(String::new(), format!("{} ", join("docker", group)));
        let words = [name].into_iter().chain(wording::aliases(release, command).iter().copied());
        words.map(|word| format!("{before}{word}")).collect::<Vec<_>>()
    };
    let places = release.pick(&[][..], &["container", "image", "system", ""]);
    let others = places.iter().flat_map(|word| table::below(word));
    let twins: Vec<String> =
        others.filter(|other| other.is_twin(command)).flat_map(words).collect();
    if twins.is_empty() { words(command) } else { twins }
}

/// Help of a group.
pub(crate) fn group(cx: &mut Cx<'_>, group: &Group) -> Flow<String> {
    let role = role(cx, group.path)?;
    Ok(format!("{}{}", top(cx.release()), group_usage(cx, group, role, false)))
}

/// A group's usage below a complaint, with the flags that `--help` hides.
pub(crate) fn group_complaint(cx: &Cx<'_>, group: &Group) -> String {
    group_usage(cx, group, Role::Unknown, true)
}

fn group_usage(cx: &Cx<'_>, group: &Group, role: Role, all: bool) -> String {
    let Group { path, short, long, flags, .. } = group;
    let about = wording::text(cx.release(), path, if long.is_empty() { short } else { long });
    let release = cx.release();
    let options = options(cx, path, flags, |flag| {
        flag.is_shown(release) || all && flag.releases.has(release)
    });
    let options_word = if options.is_empty() { "" } else { " [OPTIONS]" };
    let mut text = format!("Usage:  docker {path}{options_word} COMMAND\n\n{about}\n{options}");
    if *path == "manifest" {
        text += &experimental(path);
    }
    text += &subcommands(cx.release(), path, role);
    text + &format!("\nRun 'docker {path} COMMAND --help' for more information on a command.\n")
}

fn experimental(path: &str) -> String {
    format!(
        "
EXPERIMENTAL:
  docker {path} is an experimental feature.
  Experimental features provide early access to product functionality. These
  features may change between releases without warning, or can be removed from a
  future release. Learn more about experimental features in our documentation:
  https://docs.docker.com/go/experimental/
"
    )
}

/// Help of `docker` itself.
pub(crate) fn root(cx: &mut Cx<'_>) -> Flow<String> {
    let role = role(cx, "")?;
    Ok(format!("{}{}", top(cx.release()), root_usage(cx, role)))
}

/// The usage of `docker` below a complaint. Cobra adds its own command `completion` only once the
/// flags before the first word were `good`.
pub(crate) fn complaint(cx: &Cx<'_>, good: bool) -> String {
    let text = root_usage(cx, Role::Unknown);
    text.split_inclusive('\n').filter(|line| good || !line.starts_with("  completion ")).collect()
}

fn root_usage(cx: &Cx<'_>, role: Role) -> String {
    let release = cx.release();
    let options = options(cx, "", GLOBAL_FLAGS, |flag| flag.is_shown(release));
    let commands = subcommands(release, "", role);
    let (first, second) = release.pick((&options, &commands), (&commands, &options));
    format!(
        "Usage:  docker [OPTIONS] COMMAND\n\nA self-sufficient runtime for containers\n\
         {first}{second}\nRun 'docker COMMAND --help' for more information on a command.\n\n{}\n",
        wording::guides(release)
    )
}

/// The lists of groups and commands directly below a path.
fn subcommands(release: Release, path: &str, role: Role) -> String {
    const TITLES: [&str; 4] =
        ["Common Commands", "Management Commands", "Swarm Commands", "Commands"];
    let newer = release >= Release::V29;
    let plugins = system::facts(release).plugins;
    let groups = crate::groups::GROUPS.iter().filter(|group| group.releases.has(release));
    let commands = table::all().filter(|command| command.releases.has(release));
    // a row is the place of its title, its rank below that title, its name and its summary
    let mut rows = Vec::new();
    for (full, short, is_group) in (plugins.iter().map(|(name, short, _)| (*name, *short, true)))
        .chain(groups.map(|group| (group.path, group.short, true)))
        .chain(commands.map(|command| (command.path, command.short, false)))
    {
        let (above, name) = full.rsplit_once(' ').unwrap_or(("", full));
        if above != path || newer && listed_from(full).is_none_or(|least| role < least) {
            continue;
        }
        let common = COMMON.iter().position(|word| *word == full).filter(|_| newer);
        let title = match common {
            Some(_) => 0,
            None if newer && OF_SWARMS.contains(&full) => 2,
            None if is_group || full == "checkpoint" => 1,
            None => 3,
        };
        let star = if plugins.iter().any(|(plugin, ..)| *plugin == full) { "*" } else { "" };
        let short = wording::text(release, full, short.lines().next().unwrap_or(""));
        rows.push((title, common, format!("{name}{star}"), short));
    }
    rows.sort_by(|a, b| (a.0, a.1, &a.2).cmp(&(b.0, b.1, &b.2)));
    rows.dedup_by(|a, b| a.2 == b.2);
    let mut text = String::new();
    for (place, title) in TITLES.iter().enumerate() {
        let below = rows.iter().filter(|row| row.0 == place);
        let lines: String =
            below.map(|(.., name, short)| format!("  {name:11} {short}\n")).collect();
        if !lines.is_empty() {
            text += &format!("\n{title}:\n{lines}");
        }
    }
    text
}

fn columns(cx: &Cx<'_>) -> usize {
    let columns = if cx.env.stdin_tty && cx.env.columns > 0 { cx.env.columns } else { 80 };
    usize::try_from(columns).unwrap_or(80).saturating_sub(1)
}

/// The options of `docker PATH` in the release's words.
fn options(cx: &Cx<'_>, path: &str, flags: &[Flag], shown: impl Fn(&Flag) -> bool) -> String {
    let release = cx.release();
    let title = if path.is_empty() { release.pick("Options", "Global Options") } else { "Options" };
    let line = |flag: &Flag| (left(flag), wording::text(release, path, flag.help));
    options_within(columns(cx), title, flags.iter().filter(|flag| shown(flag)).map(line).collect())
}

/// The options of a plugin, as they are declared.
pub(crate) fn plugin_options(cx: &Cx<'_>, flags: &[Flag]) -> String {
    options_at(columns(cx), cx.release(), flags)
}

/// Like [`plugin_options`], for lines that may have this length.
pub(crate) fn options_at(columns: usize, release: Release, flags: &[Flag]) -> String {
    let shown = flags.iter().filter(|flag| flag.is_shown(release));
    options_within(
        columns,
        "Options",
        shown.map(|flag| (left(flag), flag.help.to_owned())).collect(),
    )
}

fn options_within(columns: usize, title: &str, lines: Vec<(String, String)>) -> String {
    let Some(longest) = lines.iter().map(|(left, _)| left.len()).max() else {
        return String::new();
    };
    let mut text = format!("\n{title}:\n");
    for (left, help) in lines {
        let line = format!("{left:longest$}   {}", wrap(longest + 3, columns, &help));
        text += if help.is_empty() { line.trim_end() } else { &line };
        text.push('\n');
    }
    text
}

/// `  -d, --detach` or `      --name string`.
fn left(flag: &Flag) -> String {
    let short = flag.short.map_or_else(|| " ".repeat(4), |short| format!("-{short}, "));
    join(&format!("  {short}--{}", flag.long), flag.kind.word())
}

/// pflag's `wrap`: fills lines, lets the last one run over a little rather than leave an orphan.
fn wrap(indent: usize, columns: usize, help: &str) -> String {
    let pad = |indent: usize| format!("\n{}", " ".repeat(indent));
    let mut indent = indent;
    let mut text = String::new();
    if columns < indent + 24 {
        indent = 16;
        text += &pad(indent);
        if columns < indent + 24 {
            return help.replace('\n', &text);
        }
    }
    const SLOP: usize = 5;
    let width = columns - indent - SLOP;
    let (first, mut rest) = wrap_line(width, SLOP, help);
    text += &first.replace('\n', &pad(indent));
    while !rest.is_empty() {
        let (line, more) = wrap_line(width, SLOP, rest);
        text += &pad(indent);
        text += &line.replace('\n', &pad(indent));
        rest = more;
    }
    text
}

fn wrap_line(width: usize, slop: usize, text: &str) -> (&str, &str) {
    if width + slop > text.len() {
        return (text, "");
    }
    let head = text.get(..width).unwrap_or(text);
    let Some(space) = head.rfind([' ', '\t', '\n']).filter(|at| *at > 0) else {
        return (text, "");
    };
    let at = match head.rfind('\n') {
        Some(newline) if newline > 0 && newline < space => newline,
        Some(_) | None => space,
    };
    (text.get(..at).unwrap_or(""), text.get(at + 1..).unwrap_or(""))
}
