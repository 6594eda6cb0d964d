//! The help texts of Compose's two programs, made from their declarations.

use super::{Command, commands};
use crate::compose::Voice;
use crate::flags::Flag;
use crate::wording::compose as wording;
use api::Release;
use compose::project::Program::{Plugin, Standalone};
use os::texts::Texts;

const TEXTS: Texts = Texts(&[include_str!("standalone.txt")]);

/// The help of a command, or of the program itself.
pub(super) fn of(command: &Command, voice: Voice, columns: usize) -> String {
    let text = match voice.program {
        Standalone => standalone(command),
        Plugin => plugin(command, voice.release, columns),
    };
    if !command.name.is_empty() {
        return text;
    }
    let more = "\nRun 'docker compose COMMAND --help' for more information on a command.\n";
    format!("{text}\n{}{}", list(voice), voice.pick("", more))
}

/// The list of a program's commands.
pub(super) fn list(voice: Voice) -> String {
    let width = voice.pick(18, voice.release.pick(11, 23));
    let mut all = Vec::from_iter(commands(voice));
    all.sort_by_key(|command| command.name);
    let (groups, plain): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| it.name == "bridge");
    let rows = |commands: Vec<&Command>| -> String {
        let row = |Command { name, short, .. }: &Command| {
            format!("  {name:width$} {}\n", wording::text(voice.release, name, "", short))
        };
        commands.into_iter().map(row).collect()
    };
    match groups.is_empty() {
        true => format!("Commands:\n{}", rows(plain)),
        false => format!("Management Commands:\n{}\nCommands:\n{}", rows(groups), rows(plain)),
    }
}

/// The flags that a release's help shows, as it shows them.
pub(super) fn flags(command: &Command, release: Release) -> Vec<Flag> {
    let shown = command.flags.iter().filter(|flag| !flag.hidden && flag.releases.has(release));
    let mut shown: Vec<Flag> = shown.copied().collect();
    if release >= Release::V29 {
        shown.iter_mut().for_each(|flag| *flag = wording::shown_by_5(command.name, *flag));
        shown.sort_by_key(|flag| flag.long);
    }
    shown
}

fn plugin(command: &Command, release: Release, columns: usize) -> String {
    let Command { name, usage, short, .. } = command;
    let path = crate::help::join("docker compose", name);
    let short = wording::text(release, name, "", short);
    let mut text = format!("{}Usage:  {path} {usage}\n\n{short}\n", release.pick("\n", ""));
    match (release, command.alias) {
        (Release::V20_10, Some(alias)) => {
            text += &format!("\nAliases:\n  {path}, docker compose {alias}\n");
        }
        (Release::V29 | Release::V29_7, _) if *name == "rm" => text += wording::MORE_OF_RM,
        _ => {}
    }
    let columns = release.pick(usize::MAX, columns);
    text + &crate::help::options_at(columns, release, &flags(command, release))
}

fn standalone(command: &Command) -> String {
    let key = if command.name.is_empty() { "docker-compose" } else { command.name };
    let mut text = TEXTS.find(key).map_or(key, |section| section.lines).to_owned();
    if !command.flags.is_empty() {
        text += "\nOptions:\n";
    }
    let (indent, column) = command.margins;
    for flag in command.flags {
        let mut left = " ".repeat(indent) + &names(flag);
        for line in flag.help.split('\n') {
            text += format!("{:column$}{line}", std::mem::take(&mut left)).trim_end();
            text.push('\n');
        }
    }
    text
}

/// A flag as docopt has it: `-f, --file FILE`, `--index=index` or `-T`.
fn names(flag: &Flag) -> String {
    let short = flag.short.map(|short| format!("-{short}"));
    let long = (!flag.hidden).then(|| format!("--{}", flag.long));
    let names = short.into_iter().chain(long).collect::<Vec<_>>().join(", ");
    match flag.kind.word() {
        value if value.starts_with('=') => names + value,
        value => crate::help::join(&names, value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_command_has_a_text_and_each_text_a_command() {
        let names = commands(Voice::of(Standalone, Release::V20_10)).map(|command| command.name);
        let names: Vec<&str> = std::iter::once("docker-compose").chain(names).collect();
        let keys: Vec<&str> = TEXTS.sections().flat_map(os::texts::Section::keys).collect();
        assert_eq!(keys, names);
    }
}
