//! The page on `enxame` has the commands and options of the program's own help.

use crate::common::program;
use crate::page::Page;
use locale::Tongue;

/// The options of every command, which the page explains once.
const COMMON_OPTIONS: [&str; 2] = ["--lang <TAG>", "-h, --help"];

/// The words that clap writes in English only.
const IN_PORTUGUESE: [(&str, &str); 4] = [
    ("| Arguments |", "| Argumentos |"),
    ("| Options |", "| Opções |"),
    ("[default:", "[padrão:"),
    ("[possible values:", "[valores:"),
];

/// The short help, in which each option takes one line.
fn help(command: Option<&str>, language: Tongue) -> String {
    let output = program().args(command).args(["--lang", language.short(), "-h"]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap().replace("enxame.exe", "enxame")
}

/// The name and the explanation in an indented line of a help.
fn entry(line: &str) -> Option<(&str, &str)> {
    let (name, explanation) = line.strip_prefix("  ")?.trim_start().split_once("  ")?;
    Some((name, explanation.trim()))
}

/// The commands that the program's help shows, in its order.
fn commands() -> Vec<String> {
    let help = help(None, Tongue::English);
    let names = help.lines().filter_map(entry).map(|(name, _)| name);
    names.filter(|name| !name.starts_with('-') && *name != "help").map(str::to_owned).collect()
}

/// A paragraph of a help as Markdown.
fn markdown(paragraph: &str) -> String {
    if let Some(usage) = paragraph.strip_prefix("Usage: ") {
        return format!("\n`{usage}`\n");
    }
    if paragraph.lines().all(|line| line.starts_with('`')) {
        return format!("\n- {}\n", paragraph.replace('\n', "\n- "));
    }
    let list = paragraph.split_once(":\n").filter(|(_, lines)| lines.starts_with("  "));
    let Some((heading, lines)) = list else {
        let full_stop = if paragraph.ends_with(['.', ':', '\'']) { "" } else { "." };
        return format!("\n{paragraph}{full_stop}\n");
    };
    let mut rows = String::new();
    for line in lines.lines() {
        let (name, explanation) = entry(line).ok_or(line).unwrap();
        if !COMMON_OPTIONS.contains(&name) {
            rows.push_str(&format!("| `{name}` | {} |\n", explanation.replace('|', "\\|")));
        }
    }
    if rows.is_empty() { rows } else { format!("\n| {heading} | |\n|---|---|\n{rows}") }
}

fn section(command: &str, language: Tongue) -> String {
    let mut section = format!("\n## {command}\n");
    section.extend(help(Some(command), language).trim_end().split("\n\n").map(markdown));
    if language == Tongue::Portuguese {
        for (english, portuguese) in IN_PORTUGUESE {
            section = section.replace(english, portuguese);
        }
    }
    section
}

#[test]
fn the_commands_and_options_are_those_of_the_help() {
    let commands = commands();
    for page in Page::reference("program", "programa") {
        let sections = commands.iter().map(|command| section(command, page.language));
        page.assert_generated(&sections.collect::<String>());
        let examples = page.rows().filter_map(|row| row.key.strip_prefix("`enxame "));
        let listed = examples.filter_map(|example| example.split([' ', '`']).next()).collect();
        page.assert_lists(&listed, &commands.iter().map(String::as_str).collect());
    }
}
