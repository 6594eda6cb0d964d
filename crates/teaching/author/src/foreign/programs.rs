//! The programs that a line of a page starts, as the shell's parser finds them.

use shell::sh;
use shell::sh::syntax::{Command, Compound, List, Part, RedirectKind, Simple, Word};

/// Stands for a part of a word whose value only a running shell knows.
const UNKNOWN: &str = "$";
/// Programs that start the program which follows their options.
const WRAPPERS: [&str; 6] = ["sudo", "watch", "xargs", "nohup", "env", "timeout"];

/// One simple command of a line.
#[derive(Debug, Default)]
pub(crate) struct Program {
    /// The program and its arguments, without quotes.
    pub(crate) words: Vec<String>,
    /// The file behind `<`.
    pub(crate) stdin: Option<String>,
    /// It stands behind a `|`.
    pub(crate) is_piped: bool,
}

impl Program {
    pub(crate) fn name(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    /// The arguments that are not options.
    pub(crate) fn operands(&self) -> Vec<&str> {
        let arguments = self.words.iter().skip(1).map(String::as_str);
        arguments.filter(|word| !word.starts_with('-')).collect()
    }
}

/// All programs of a line, also those in loops and in `$(…)`. `None` after a syntax error.
pub(crate) fn programs(line: &str) -> Option<Vec<Program>> {
    let mut found = Vec::new();
    add_list(&sh::parse(&without_placeholders(line)).ok()?, &mut found);
    Some(found)
}

/// The shell would read the brackets of `<container id>` as redirections.
fn without_placeholders(line: &str) -> String {
    let mut pieces = line.split('<');
    let mut out = pieces.next().unwrap_or_default().to_owned();
    let is_name = |name: &str| {
        name.starts_with(char::is_alphabetic) && !name.ends_with(' ') && !name.contains('\n')
    };
    for piece in pieces {
        match piece.split_once('>').filter(|(name, _)| is_name(name) && !out.ends_with('<')) {
            Some((_, rest)) => out.extend(["${placeholder}", rest]),
            None => out.extend(["<", piece]),
        }
    }
    out
}

fn add_list(list: &List, found: &mut Vec<Program>) {
    for (_, pipeline) in list.iter().flat_map(|item| &item.pipelines) {
        for (position, command) in pipeline.commands.iter().enumerate() {
            add_command(command, position > 0, found);
        }
    }
}

fn add_command(command: &Command, is_piped: bool, found: &mut Vec<Program>) {
    match command {
        Command::Simple(simple) => add_simple(simple, is_piped, found),
        Command::Function { body, .. } => add_command(body, false, found),
        Command::Compound { kind, .. } => {
            bodies(kind).into_iter().for_each(|body| add_list(body, found));
        }
    }
}

fn bodies(compound: &Compound) -> Vec<&List> {
    match compound {
        Compound::Group(body) | Compound::Subshell(body) | Compound::For { body, .. } => vec![body],
        Compound::While { condition, body, .. } => vec![condition, body],
        Compound::If { arms, otherwise } => {
            let arms = arms.iter().flat_map(|(condition, body)| [condition, body]);
            arms.chain(otherwise).map(|body| &**body).collect()
        }
        Compound::Case { arms, .. } => arms.iter().map(|(_, body)| &**body).collect(),
        Compound::Arith(_) | Compound::Test(_) => Vec::new(),
    }
}

fn add_simple(simple: &Simple, is_piped: bool, found: &mut Vec<Program>) {
    let assigned = simple.assigns.iter().flat_map(|assign| &assign.values).map(|(_, word)| word);
    for part in assigned.chain(&simple.words).flat_map(|word| &word.0) {
        if let Part::Command { list, .. } | Part::Process { list, .. } = part {
            add_list(list, found);
        }
    }
    let words = unwrapped(simple.words.iter().map(text).collect());
    let read = simple.redirects.iter().find(|redirect| redirect.kind == RedirectKind::Read);
    if !words.is_empty() {
        found.push(Program { words, stdin: read.map(|read| text(&read.target)), is_piped });
    }
}

fn unwrapped(mut words: Vec<String>) -> Vec<String> {
    if words.first().is_some_and(|first| WRAPPERS.contains(&first.as_str())) {
        let is_program = |word: &String| {
            word.starts_with(|c: char| c.is_alphabetic() || matches!(c, '.' | '/'))
                && !word.contains('=')
                && !WRAPPERS.contains(&word.as_str())
        };
        words.drain(..words.iter().position(is_program).unwrap_or(0));
    }
    // `watch` takes its command as one word too.
    match words.as_slice() {
        [command] => command.split_whitespace().map(str::to_owned).collect(),
        _ => words,
    }
}

/// A word without its quotes. The working directory becomes `.`.
fn text(word: &Word) -> String {
    let parts = word.0.iter().map(|part| match part {
        Part::Text(text) | Part::Quoted(text) => text,
        Part::Home => "~",
        Part::Param { param, .. } if param.name == "PWD" => ".",
        Part::Command { list, .. } if list.iter().map(|item| item.text.trim()).eq(["pwd"]) => ".",
        Part::Param { .. }
        | Part::Command { .. }
        | Part::Process { .. }
        | Part::Arith { .. }
        | Part::Refused(_) => UNKNOWN,
        Part::Remark(_) => "",
    });
    parts.collect()
}
