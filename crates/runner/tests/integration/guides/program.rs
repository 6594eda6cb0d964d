//! The page on `enxame` has the commands and options of the program's own help.

use super::common::program;
use super::page::Page;
use locale::Language;

/// The options of every command, which the page explains once.
const COMMON_OPTIONS: [&str; 2] = ["--lang <TAG>", "-h, --help"];

/// Words that clap writes into a help, and common ones of any English sentence.
const ENGLISH: &str =
    "Usage Arguments Options Commands Print default possible Possible values see The the and with";

/// The short help, in which each option takes one line.
fn help(command: Option<&str>, language: Language) -> String {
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
    let help = help(None, Language::English);
    let names = help.lines().filter_map(entry).map(|(name, _)| name);
    names.filter(|name| !name.starts_with('-') && *name != "help").map(str::to_owned).collect()
}

/// A paragraph of a help as Markdown.
fn markdown(paragraph: &str) -> String {
    if let Some(usage) = paragraph.strip_prefix("Usage: ").or(paragraph.strip_prefix("Uso: ")) {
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

fn section(command: &str, language: Language) -> String {
    let mut section = format!("\n## {command}\n");
    section.extend(help(Some(command), language).trim_end().split("\n\n").map(markdown));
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

#[test]
fn no_help_in_another_language_has_an_english_line() {
    let mut calls = ["", "-h", "--help", "help", "help help"].map(str::to_owned).to_vec();
    for command in commands() {
        calls.extend([format!("{command} -h"), format!("help {command}")]);
    }
    let printed = |call: &str, language: &str| {
        let arguments = call.split_whitespace();
        let output = program().env("ENXAME_LANG", language).args(arguments).output().unwrap();
        assert_eq!(output.status.code(), Some(if call.is_empty() { 2 } else { 0 }), "{call}");
        String::from_utf8(if call.is_empty() { output.stderr } else { output.stdout }).unwrap()
    };
    for call in &calls {
        let english = printed(call, "en");
        let entries: Vec<_> = english.lines().filter_map(entry).collect();
        for language in ["pt", "es"] {
            let help = printed(call, language);
            assert!(help.contains("Uso: enxame"), "{call}: {help}");
            for line in help.lines() {
                let mut words = line.split([' ', '[', ']', '(', ')', ':']);
                let has_english = words.any(|word| ENGLISH.split(' ').any(|it| it == word));
                let is_untranslated = entry(line).is_some_and(|it| entries.contains(&it));
                assert!(!has_english && !is_untranslated, "{language}, `{call}`: {line}");
            }
        }
    }
}
