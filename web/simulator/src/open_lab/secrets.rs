//! The likely secrets in a lab's link, which holds every key that was typed and every file.

use super::OpenLab;
use api::Timestamp;
use lesson::format::encoding::decode_lossy;
use lesson::work::{Owned, TimedInput, UserInput};
use rehearsal::passwords::{Finder, Secret, is_word_of};
use std::collections::{BTreeMap, BTreeSet};
use terminal::sh::{Edited, Editor};
use terminal::{Browse, Key, LineEdit, WorkbenchInput};

/// The simulated swarm makes these tokens itself.
const LAB_TOKENS: [&str; 2] = ["SWMTKN-", "SWMKEY-"];
/// A shorter value would be given away by its first two characters.
const MIN_HINTED_LENGTH: usize = 6;

/// A command line that has run, or is running.
struct Run<'a> {
    line: &'a str,
    screen: String,
    started: Timestamp,
    ended: Timestamp,
}

/// A line as it stood when the user entered or erased it.
struct TypedLine {
    at: Timestamp,
    text: String,
    /// False after Tab or the history, whose text is not in the keys.
    is_complete: bool,
}

/// Rebuilds one terminal's lines from its keys.
#[derive(Default)]
struct Typist {
    editor: Editor,
    lines: Vec<TypedLine>,
    has_new_text: bool,
    has_unknown_text: bool,
}

impl Typist {
    fn text(&mut self, text: &str, at: Timestamp) {
        for (index, piece) in text.split(['\n', '\r']).enumerate() {
            if index > 0 {
                self.key(Key::Enter, at);
            }
            self.editor.insert(piece);
            self.has_new_text |= !piece.is_empty();
        }
    }

    fn key(&mut self, key: Key, at: Timestamp) {
        if let Key::Char(c) = key {
            return self.text(c.encode_utf8(&mut [0; 4]), at);
        }
        self.has_unknown_text |= matches!(key, Key::Tab | Key::Up | Key::Down | Key::Ctrl('r'));
        // A key may erase what the link still holds.
        if self.has_new_text || key == Key::Enter {
            self.note_line(at);
        }
        if matches!(self.editor.key(key), Edited::Enter(_) | Edited::Interrupt(_)) {
            self.has_unknown_text = false;
        }
    }

    fn edit(&mut self, edit: &LineEdit, at: Timestamp) {
        if self.has_new_text {
            self.note_line(at);
        }
        self.editor.apply(edit);
        self.has_new_text = !edit.text.is_empty();
    }

    fn replace(&mut self, text: &str, at: Timestamp) {
        self.key(Key::Ctrl('c'), at);
        self.text(text, at);
    }

    fn note_line(&mut self, at: Timestamp) {
        self.has_new_text = false;
        let text = self.editor.line();
        if !text.trim().is_empty() {
            self.lines.push(TypedLine { at, text, is_complete: !self.has_unknown_text });
        }
    }
}

impl OpenLab {
    /// The secrets in these inputs of the lab, except those that the lesson supplies.
    pub(super) fn secrets(&self, inputs: &[TimedInput]) -> Vec<Secret> {
        let mut finder = Finder::default();
        let mut typists = BTreeMap::new();
        for TimedInput { at, input, .. } in inputs {
            match input {
                UserInput::Workbench(input) => {
                    read_input(input, Timestamp(*at), &mut typists, &mut finder)
                }
                UserInput::Own(Owned::Text { file, text }) => finder.file(&file.path, text),
                UserInput::Answer { value, .. } => finder.text(value),
                UserInput::Own(Owned::Steps(_))
                | UserInput::Hint
                | UserInput::Skip
                | UserInput::Traffic(_) => {}
            }
        }
        for (terminal, mut typist) in typists {
            typist.note_line(self.workbench().now());
            read_terminal(&typist.lines, &self.runs(terminal), &mut finder);
        }
        let lesson_texts = [self.source.head.text.as_deref(), self.source.text()];
        let mut secrets = finder.finish();
        secrets.retain(|Secret { value, .. }| {
            !LAB_TOKENS.iter().any(|prefix| value.starts_with(prefix))
                && !lesson_texts.iter().flatten().any(|text| is_word_of(text, value))
        });
        secrets
    }

    /// A terminal's command lines, in the order in which they started.
    fn runs(&self, terminal: &str) -> Vec<Run<'_>> {
        let finished = self.annals().runs.iter().filter(|run| run.terminal == terminal);
        let mut runs = Vec::from_iter(finished.map(|run| Run {
            line: &run.line,
            screen: run.screen.clone(),
            started: run.started,
            ended: run.ended,
        }));
        if let Some((line, started)) = self.workbench().running(terminal) {
            let block = self.workbench().terminal(terminal).and_then(|view| view.blocks.last());
            let rows = block.into_iter().flat_map(|block| &block.lines);
            runs.push(Run {
                line,
                screen: rows.flat_map(|row| [row.text.as_str(), "\n"]).collect(),
                started,
                ended: self.workbench().now(),
            });
        }
        runs.sort_by_key(|run| run.started);
        runs
    }
}

fn read_input<'a>(
    input: &'a WorkbenchInput,
    at: Timestamp,
    typists: &mut BTreeMap<&'a str, Typist>,
    finder: &mut Finder,
) {
    match input {
        WorkbenchInput::Key { machine, key } => typists.entry(machine).or_default().key(*key, at),
        WorkbenchInput::Text { machine, text } => {
            typists.entry(machine).or_default().text(text, at)
        }
        WorkbenchInput::Edit { machine, edit } => {
            typists.entry(machine).or_default().edit(edit, at)
        }
        WorkbenchInput::Insert { machine, text } => {
            typists.entry(machine).or_default().replace(text, at);
        }
        WorkbenchInput::Line { machine, line } => {
            typists.entry(machine).or_default().replace(&format!("{line}\n"), at);
        }
        WorkbenchInput::Interrupt { machine } => {
            typists.entry(machine).or_default().replace("", at)
        }
        WorkbenchInput::PutFile { path, content, .. } => finder.file(path, &decode_lossy(content)),
        WorkbenchInput::SaveFile { path, text, .. } => finder.file(path, text),
        WorkbenchInput::Request { path: text, .. }
        | WorkbenchInput::Browse(
            Browse::Open(text) | Browse::Follow(text) | Browse::Post { form: text, .. },
        ) => finder.text(text),
        // A supplied download is a public repository.
        WorkbenchInput::Supply(_)
        | WorkbenchInput::Browse(_)
        | WorkbenchInput::Eof { .. }
        | WorkbenchInput::Fault(_)
        | WorkbenchInput::Resize { .. }
        | WorkbenchInput::Tidy
        | WorkbenchInput::AddMachine { .. } => {}
    }
}

/// Reads the commands that ran, and each other line both as a command and as the input of one.
fn read_terminal(typed: &[TypedLine], runs: &[Run<'_>], finder: &mut Finder) {
    let mut inputs = vec![Vec::new(); runs.len()];
    let command_lines = BTreeSet::from_iter(runs.iter().flat_map(|run| run.line.lines()));
    let mut begun = 0;
    for line in typed {
        begun = begun.max(runs.partition_point(|run| run.started < line.at));
        // A pasted line may be entered long before its command starts.
        if runs.get(begun).is_some_and(|next| next.line.lines().last() == Some(&line.text)) {
            begun += 1;
        }
        if command_lines.contains(line.text.as_str()) {
            continue;
        }
        finder.command(&line.text);
        let running = begun.checked_sub(1).filter(|last| line.at <= runs[*last].ended);
        if let Some(running) = running.filter(|_| line.is_complete) {
            inputs[running].push(line.text.as_str());
        }
    }
    for (run, lines) in runs.iter().zip(inputs) {
        finder.command(run.line);
        if !lines.is_empty() {
            finder.input(run.line, &run.screen, &lines);
        }
    }
}

/// One label for each secret. It shows little of the value, since the screen may be projected.
pub(crate) fn labels(secrets: &[Secret]) -> Vec<String> {
    let label = |Secret { name, value }: &Secret| {
        let shown = if value.chars().count() < MIN_HINTED_LENGTH { 0 } else { 2 };
        format!("{name}: {}•••", String::from_iter(value.chars().take(shown)))
    };
    Vec::from_iter(BTreeSet::from_iter(secrets.iter().map(label)))
}
