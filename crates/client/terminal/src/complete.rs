//! Tab: commands, flags, names of the lab's objects, files.

use crate::lab_commands;
use crate::workbench::Workbench;
use lab::Machine;

/// The programs that run the rest of their line, each with its options that take a value.
const RUNNERS: [(&str, [&str; 2]); 2] =
    [("sudo", ["-u", "--user"]), ("watch", ["-n", "--interval"])];

/// The word before the cursor, and what it may become.
struct Completion {
    current: String,
    choices: Vec<String>,
}

impl Completion {
    /// What Tab puts in the place of the word, if it adds anything.
    fn text(&self) -> Option<String> {
        let common = common_prefix(&self.choices);
        if self.choices.len() != 1 {
            return (common.len() > self.current.len()).then_some(common);
        }
        Some(if common.ends_with(['/', '=']) { common } else { common + " " })
    }
}

impl Workbench {
    /// Completes the word before the cursor; a second Tab lists the choices.
    pub(crate) fn complete(&mut self, machine: Machine, again: bool) {
        let Some(completion) = self.completion(machine) else { return };
        let Some(terminal) = self.terminals.get_mut(&machine) else { return };
        terminal.tabbed = true;
        if let Some(text) = completion.text() {
            let from = terminal.editor.cursor().saturating_sub(length(&completion.current));
            terminal.editor.replace(from, &text);
        } else if again && completion.choices.len() > 1 {
            terminal.view.choices = completion.choices.iter().map(|c| shown(c)).collect();
            terminal.touch();
        }
    }

    fn completion(&self, machine: Machine) -> Option<Completion> {
        let editor = &self.terminals.get(&machine)?.editor;
        let line: String = editor.line().chars().take(editor.cursor() as usize).collect();
        let words = match self.lab.config().legacy.has(api::Quirk::FormerKeys) {
            true => split(&line),
            false => innermost(&split(&in_one_line(&line))).to_vec(),
        };
        let current = words.last().cloned().unwrap_or_default();
        let mut choices = self.choices(machine, &words);
        choices.retain(|choice| choice.starts_with(&current));
        choices.sort();
        choices.dedup();
        Some(Completion { current, choices })
    }

    fn choices(&self, machine: Machine, words: &[String]) -> Vec<String> {
        let place = self.terminals.get(&machine).map_or(machine, |t| t.place());
        let current = words.last().map_or("", String::as_str);
        let names =
            |list: &[&str]| -> Vec<String> { list.iter().map(|s| (*s).to_owned()).collect() };
        match words {
            [] | [_] if !current.contains('/') => {
                let mut all = names(&sh::names());
                all.extend(names(host::NAMES));
                all.extend(names(&lab_commands::names()));
                all.retain(|name| name.chars().next().is_some_and(|c| c.is_ascii_alphabetic()));
                // `dock` and Tab give `docker ` with its blank
                all.retain(|name| name != "docker-compose" || current.starts_with("docker-"));
                all
            }
            [command, ..] if command == "docker" || command == "docker-compose" => {
                self.docker_choices(place, words)
            }
            [command, ..] if lab_commands::find(&[command.clone(), String::new()]).is_some() => {
                self.machine_names()
            }
            [command, ..] if command == "ssh" || command == "ping" => self.machine_names(),
            [command, ..] if command == "curl" => {
                let mut all = self.machine_names();
                all.extend(self.files(place, machine, current));
                all
            }
            [command, verb] if command == "systemctl" => {
                let _ = verb;
                names(&["restart", "start", "status", "stop", "is-active"])
            }
            [command, _, _] if command == "systemctl" => names(&["docker"]),
            _ => self.files(place, machine, current),
        }
    }

    pub(crate) fn machine_names(&self) -> Vec<String> {
        self.lab.machines().map(|(_, name)| name.to_owned()).collect()
    }

    /// The working directory of a terminal's innermost shell.
    pub(crate) fn cwd_of(&self, terminal: Machine) -> &str {
        let session = self.terminals.get(&terminal).and_then(|t| t.top());
        session.and_then(|(_, s)| s.shell.env()).map_or("/root", |env| env.cwd())
    }

    /// Files whose path starts like this.
    pub(crate) fn files(&self, place: Machine, terminal: Machine, current: &str) -> Vec<String> {
        let cwd = self.cwd_of(terminal);
        let (dir, _) = match current.rfind('/') {
            Some(at) => current.split_at(at + 1),
            None => ("", current),
        };
        let real = dir.strip_prefix("~/").map_or(dir.to_owned(), |rest| format!("/root/{rest}"));
        let whole = os::absolute(cwd, if real.is_empty() { "." } else { &real });
        let Some(tree) = self.lab.files(place) else { return Vec::new() };
        let hidden = current.rsplit('/').next().is_some_and(|last| last.starts_with('.'));
        tree.list(&whole)
            .unwrap_or_default()
            .into_iter()
            .filter(|name| hidden || !name.starts_with('.'))
            .map(|name| {
                let slash = if tree.is_dir(&format!("{whole}/{name}")) { "/" } else { "" };
                format!("{dir}{name}{slash}")
            })
            .collect()
    }
}

/// The words of the command before the cursor; the last one may be empty.
fn split(line: &str) -> Vec<String> {
    let start = line.rfind(['|', ';', '&', '(']).map_or(0, |at| at + 1);
    let mut words: Vec<String> =
        line.get(start..).unwrap_or("").split_whitespace().map(str::to_owned).collect();
    if line.ends_with([' ', '\t']) || words.is_empty() {
        words.push(String::new());
    }
    words
}

/// In a recalled text a line break ends a command, unless a backslash stands before it.
fn in_one_line(text: &str) -> String {
    text.replace("\\\n", " ").replace('\n', ";")
}

/// The command behind `sudo`, `watch` and their options. The last word is still being typed.
fn innermost(mut words: &[String]) -> &[String] {
    let mut with_value: &[&str] = &[];
    while let [first, _, more @ ..] = words {
        if let Some((_, options)) = RUNNERS.iter().find(|(name, _)| name == first) {
            with_value = options;
        } else if with_value.contains(&first.as_str()) && !more.is_empty() {
            words = &words[1..];
        } else if with_value.is_empty() || !first.starts_with('-') {
            break;
        }
        words = &words[1..];
    }
    words
}

fn length(text: &str) -> u32 {
    u32::try_from(text.chars().count()).unwrap_or(0)
}

fn common_prefix(choices: &[String]) -> String {
    let mut common: String = choices.first().cloned().unwrap_or_default();
    for choice in choices {
        while !choice.starts_with(&common) {
            common.pop();
        }
    }
    common
}

/// As listed: of a path only the last part.
fn shown(choice: &str) -> String {
    let plain = choice.trim_end_matches('/');
    let from = plain.rfind('/').map_or(0, |at| at + 1);
    choice.get(from..).unwrap_or(choice).to_owned()
}
