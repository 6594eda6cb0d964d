//! Finds the programs that a lesson's shell lines call, without running them.
//!
//! It follows substitutions, wrappers such as `sudo`, `sh -c` and the scripts in `file` blocks.
//! What a variable or a substitution expands to is unknown.

use lesson::Lesson;
use std::collections::{BTreeMap, BTreeSet};
use terminal::sh::syntax::{Command, Compound, List, Part, Redirect, RedirectKind, Word};
use terminal::sh::{self, Mode, ParseError};

/// The directory in which each machine's shell starts.
const HOME: &str = "/root";
/// Stands in a word for an expansion, so that the word matches no program or path by accident.
const EXPANSION: &str = "…";

/// One simple command, or the redirections of a compound one.
pub(super) struct Call {
    /// `None` if only the run will tell: behind `ssh`, or on a machine such as `{leader}`.
    pub(super) machine: Option<String>,
    pub(super) directory: String,
    pub(super) words: Vec<String>,
    /// The targets of `>`.
    pub(super) outputs: Vec<String>,
}

/// Reads a lesson's lines in the order in which they are typed.
pub(super) struct Scanner<'a> {
    lesson: &'a Lesson,
    machines: Vec<&'a str>,
    machine: Option<String>,
    directories: BTreeMap<Option<String>, String>,
    functions: BTreeSet<String>,
    /// The `file` blocks that the current line has run. A script may call itself.
    scripts: BTreeSet<usize>,
    calls: Vec<Call>,
}

impl<'a> Scanner<'a> {
    pub(super) fn new(lesson: &'a Lesson) -> Self {
        Self {
            lesson,
            machines: lesson.machines(),
            machine: None,
            directories: BTreeMap::new(),
            functions: BTreeSet::new(),
            scripts: BTreeSet::new(),
            calls: Vec::new(),
        }
    }

    pub(super) fn scan(&mut self, machine: &str, line: &str) -> Result<Vec<Call>, ParseError> {
        self.machine = self.machines.contains(&machine).then(|| machine.to_owned());
        self.functions.clear();
        self.scripts.clear();
        self.calls.clear();
        self.list(&sh::parse(line)?)?;
        Ok(std::mem::take(&mut self.calls))
    }

    fn directory(&self) -> &str {
        self.directories.get(&self.machine).map_or(HOME, String::as_str)
    }

    fn list(&mut self, list: &List) -> Result<(), ParseError> {
        let pipelines = list.iter().flat_map(|item| &item.pipelines);
        let mut commands = pipelines.flat_map(|(_, pipeline)| &pipeline.commands);
        commands.try_for_each(|command| self.command(command))
    }

    /// Reads commands whose `cd` does not outlast them.
    fn subshell(&mut self, list: &List) -> Result<(), ParseError> {
        let directories = self.directories.clone();
        let result = self.list(list);
        self.directories = directories;
        result
    }

    fn command(&mut self, command: &Command) -> Result<(), ParseError> {
        match command {
            Command::Simple(simple) => {
                let assigns = simple.assigns.iter().chain(&simple.declared);
                self.substitutions(assigns.flat_map(|it| &it.values).map(|(_, value)| value))?;
                self.substitutions(&simple.words)?;
                let outputs = self.outputs(&simple.redirects)?;
                self.call(&simple.words.iter().map(text).collect::<Vec<_>>(), outputs)
            }
            Command::Compound { kind, redirects } => {
                let outputs = self.outputs(redirects)?;
                self.call(&[], outputs)?;
                self.compound(kind)
            }
            Command::Function { name, body } => {
                self.functions.insert(name.clone());
                self.command(body)
            }
        }
    }

    fn compound(&mut self, compound: &Compound) -> Result<(), ParseError> {
        match compound {
            Compound::Group(body) => self.list(body),
            Compound::Subshell(body) => self.subshell(body),
            Compound::For { words, body, .. } => {
                self.substitutions(words.iter().flatten())?;
                self.list(body)
            }
            Compound::While { condition, body, .. } => {
                self.list(condition)?;
                self.list(body)
            }
            Compound::If { arms, otherwise } => {
                let lists = arms.iter().flat_map(|(condition, body)| [condition, body]);
                lists.chain(otherwise).try_for_each(|list| self.list(list))
            }
            Compound::Case { word, arms } => {
                self.substitutions([word])?;
                arms.iter().try_for_each(|(_, body)| self.list(body))
            }
            Compound::Arith(word) => self.substitutions([word]),
            Compound::Test(words) => self.substitutions(words),
        }
    }

    fn substitutions<'w>(
        &mut self,
        words: impl IntoIterator<Item = &'w Word>,
    ) -> Result<(), ParseError> {
        for part in words.into_iter().flat_map(|word| &word.0) {
            if let Part::Command { list, .. } | Part::Process { list, .. } = part {
                self.subshell(list)?;
            }
        }
        Ok(())
    }

    fn outputs(&mut self, redirects: &[Redirect]) -> Result<Vec<String>, ParseError> {
        self.substitutions(redirects.iter().map(|redirect| &redirect.target))?;
        let writes = redirects.iter().filter(|redirect| redirect.kind == RedirectKind::Write);
        Ok(writes.map(|redirect| text(&redirect.target)).collect())
    }

    fn call(&mut self, words: &[String], outputs: Vec<String>) -> Result<(), ParseError> {
        let is_function = words.first().is_some_and(|name| self.functions.contains(name));
        let words = if is_function { &[] } else { words };
        let (machine, directory) = (self.machine.clone(), self.directory().to_owned());
        self.calls.push(Call { machine, directory, words: words.to_vec(), outputs });
        let Some((program, arguments)) = words.split_first() else { return Ok(()) };
        match file_name(program) {
            "cd" => {
                let path = arguments.last().map_or(HOME, String::as_str);
                let directory = terminal::absolute(self.directory(), path);
                self.directories.insert(self.machine.clone(), directory);
                Ok(())
            }
            "sudo" | "env" | "exec" | "nohup" | "timeout" | "xargs" => {
                self.call(wrapped(arguments), Vec::new())
            }
            "eval" => self.list(&sh::parse(&arguments.join(" "))?),
            "watch" => self.subshell(&sh::parse(&wrapped(arguments).join(" "))?),
            "ssh" => {
                let remote = sh::parse(&wrapped(arguments).join(" "))?;
                let machine = self.machine.take();
                let result = self.subshell(&remote);
                self.machine = machine;
                result
            }
            "sh" | "bash" | "dash" => match sh::invoked(words, false) {
                (_, Some(path)) => self.script(&path),
                (Mode::Script { text, .. }, None) => self.subshell(&sh::parse(&text)?),
                (Mode::Lines | Mode::Stdin { .. } | Mode::Program(_), None) => Ok(()),
            },
            "source" | "." => arguments.first().map_or(Ok(()), |path| self.script(path)),
            _ if host::is_program(program) => Ok(()),
            _ => self.script(program),
        }
    }

    /// Reads the `file` blocks of this name. The directory is ignored, since `PATH` may supply it.
    fn script(&mut self, path: &str) -> Result<(), ParseError> {
        for (index, (_, file, content)) in self.lesson.files.iter().enumerate() {
            if file_name(file) == file_name(path) && is_shell(content) && self.scripts.insert(index)
            {
                self.subshell(&sh::parse(content)?)?;
            }
        }
        Ok(())
    }
}

/// The command among a wrapper's arguments. It starts at the first program that the lab knows,
/// which skips the wrapper's options and their values.
fn wrapped(arguments: &[String]) -> &[String] {
    let starts_command = |word: &String| {
        let name = word.split_whitespace().next().unwrap_or_default();
        name.starts_with("./") || host::is_program(file_name(name)) || is_lab_word(name)
    };
    &arguments[arguments.iter().position(starts_command).unwrap_or(arguments.len())..]
}

/// Whether the lab's terminal takes this word for itself, which it does in any letter case.
pub(super) fn is_lab_word(word: &str) -> bool {
    !terminal::spellings(&word.to_lowercase()).is_empty()
}

/// A script without a `#!` line is run by the shell too.
fn is_shell(script: &str) -> bool {
    let Some(interpreter) = script.lines().next().and_then(|line| line.strip_prefix("#!")) else {
        return true;
    };
    interpreter.split_whitespace().any(|word| matches!(file_name(word), "sh" | "bash" | "dash"))
}

pub(super) fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// A word without its quotes.
fn text(word: &Word) -> String {
    let parts = word.0.iter().map(|part| match part {
        Part::Text(text) | Part::Quoted(text) => text.as_str(),
        Part::Home => HOME,
        Part::Remark(_) => "",
        Part::Param { .. }
        | Part::Command { .. }
        | Part::Process { .. }
        | Part::Arith { .. }
        | Part::Refused(_) => EXPANSION,
    });
    parts.collect()
}
