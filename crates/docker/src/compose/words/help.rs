//! The help texts of Compose's two programs, made from their declarations.

use super::{Command, commands};
use crate::flags::Flag;
use compose::project::Program::{self, Plugin, Standalone};
use os::texts::Texts;

const TEXTS: Texts = Texts(&[include_str!("standalone.txt")]);

/// The help of a command, or of the program itself.
pub(super) fn of(command: &Command, program: Program) -> String {
    let text = match program {
        Standalone => standalone(command),
        Plugin => plugin(command),
    };
    if !command.name.is_empty() {
        return text;
    }
    let more = "\nRun 'docker compose COMMAND --help' for more information on a command.\n";
    format!("{text}\n{}{}", list(program), program.pick("", more))
}

/// The list of a program's commands.
pub(super) fn list(program: Program) -> String {
    let width = program.pick(18, 11);
    let row = |command: &Command| format!("  {:width$} {}\n", command.name, command.short);
    format!("Commands:\n{}", commands(program).iter().map(row).collect::<String>())
}

fn plugin(command: &Command) -> String {
    let Command { name, usage, short, .. } = command;
    let path = crate::help::join("docker compose", name);
    let mut text = format!("\nUsage:  {path} {usage}\n\n{short}\n");
    if let Some(alias) = command.alias {
        text += &format!("\nAliases:\n  {path}, docker compose {alias}\n");
    }
    text + &crate::help::unwrapped_options(api::Release::V20_10, command.flags)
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
        let names = commands(Standalone).iter().map(|command| command.name);
        let names: Vec<&str> = std::iter::once("docker-compose").chain(names).collect();
        let keys: Vec<&str> = TEXTS.sections().flat_map(os::texts::Section::keys).collect();
        assert_eq!(keys, names);
    }
}
