//! A branch as its learner remembers it: whole commands, faults and answers, and not single keys.

use super::guide::Bookmark;
use super::{Cause, Happened, Playthrough};
use crate::player::Player;
use crate::work::{TimedInput, UserInput};
use api::Timestamp;
use lab::Fault;
use os::files::Entry;
use support::Rc;
use terminal::{Finished, LabWord, Workbench, WorkbenchInput};

/// These programs change nothing, unless their output goes into a file.
const READERS: [&str; 24] = [
    "cat", "clear", "curl", "cut", "date", "df", "diff", "echo", "grep", "head", "history", "jq",
    "less", "ls", "nc", "ping", "pwd", "seq", "sleep", "sort", "tail", "uniq", "watch", "wc",
];
/// These change nothing but files, and the shell tells when they have.
const TOOLS: [&str; 24] = [
    "awk", "base64", "dig", "du", "find", "free", "getent", "hostname", "id", "more", "netstat",
    "nslookup", "printenv", "printf", "ps", "sed", "ss", "stat", "tr", "tree", "uname", "wget",
    "which", "whoami",
];
/// The shell's status for a program that does not exist.
const NOT_FOUND: i32 = 127;

/// What a learner has done in one move.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Doing {
    Line { terminal: String, text: String },
    Fault(Fault),
    Save { path: String },
    Answer,
    Other,
}

/// One thing that a learner has done, with what came of it.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Move {
    pub(super) doing: Doing,
    /// The place of its first running act among the branch's inputs.
    pub(super) place: usize,
    pub(super) at: Timestamp,
    /// What stood at the prompt before that act.
    pub(super) at_prompt: String,
    /// The step that was open.
    pub(super) step: usize,
    /// Whether a check line was met for the first time before the next move.
    pub(super) has_advanced: bool,
    /// Whether the solutions end the lesson after it, if a copy has tried that.
    pub(super) leads_on: Option<bool>,
    pub(super) has_failed: bool,
    is_running: bool,
    has_changed: bool,
    /// Whether a `never` line came true before the next move.
    precedes_harm: bool,
    /// While a line with a redirection runs, its machine's files as they were before. The shell
    /// empties the target itself, so no command reports that.
    former_files: Option<Entry>,
}

impl Move {
    /// Whether the lesson may end otherwise after it.
    pub(super) const fn matters(&self) -> bool {
        self.is_running
            || self.has_changed
            || self.has_advanced
            || self.precedes_harm
            || matches!(self.doing, Doing::Answer)
    }

    /// Whether it has left the lab as it was, though it may have met a check line.
    pub(super) fn is_look(&self) -> bool {
        let may_still_change = self.is_running && !self.line().is_some_and(line_reads);
        !self.has_changed && !may_still_change
    }

    pub(super) fn terminal(&self) -> Option<&str> {
        let Doing::Line { terminal, .. } = &self.doing else { return None };
        Some(terminal)
    }

    pub(super) fn line(&self) -> Option<&str> {
        let Doing::Line { text, .. } = &self.doing else { return None };
        Some(text)
    }

    /// Whether it is this line, blanks aside.
    pub(super) fn types(&self, line: &str) -> bool {
        self.line().is_some_and(|text| terminal::command_line::is_same(text, line))
    }
}

/// The moves of a branch, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Trail {
    pub(super) moves: Vec<Rc<Move>>,
    /// Whether the solutions end the lesson before any move, if a copy has tried that.
    pub(super) start_leads_on: Option<bool>,
    pub(super) bookmark: Bookmark,
    /// The state of the open step at the last look.
    is_step_spoilt: bool,
    lines_reached: usize,
}

impl Trail {
    pub(super) fn new(player: &Player) -> Self {
        Self { lines_reached: player.lines_reached(), ..Self::default() }
    }

    /// Whether the last line is still running.
    pub(super) fn is_running(&self) -> bool {
        self.moves.last().is_some_and(|last| last.is_running)
    }

    /// Notes a running act that is about to be carried out. Says whether the lab changes by it.
    pub(super) fn begin(&mut self, act: &TimedInput, playthrough: &Playthrough) -> bool {
        let workbench = playthrough.workbench();
        let doing = doing(&act.input, workbench);
        if let Doing::Line { terminal, text } = &doing
            && (text.trim().is_empty()
                || workbench.busy(terminal)
                || workbench.unfinished(terminal).is_some())
        {
            return false;
        }
        let is_line = matches!(doing, Doing::Line { .. });
        self.bookmark.has_strayed |= !is_line && doing != Doing::Answer;
        let redirects = matches!(&doing, Doing::Line { text, .. } if text.contains('>'));
        let terminal = act.input.terminal();
        let view = terminal.and_then(|name| workbench.terminal(name));
        self.moves.push(Rc::new(Move {
            at_prompt: view.map(|view| view.line.clone()).unwrap_or_default(),
            place: playthrough.inputs().len(),
            at: workbench.now(),
            step: playthrough.player().current(),
            has_advanced: false,
            leads_on: None,
            is_running: is_line,
            has_changed: !is_line && doing != Doing::Answer,
            has_failed: false,
            precedes_harm: false,
            former_files: terminal.filter(|_| redirects).and_then(|name| files_at(name, workbench)),
            doing,
        }));
        !is_line
    }

    /// Notes what came of the moves. Says whether the lesson may now end otherwise than before.
    pub(super) fn see(&mut self, playthrough: &Playthrough, happened: &Happened) -> bool {
        let mut is_news = false;
        for command in happened.commands.iter().filter(|command| !only_looks(command)) {
            // A loop is news with its first change and at its end, and not at each round.
            if let Some(typed) = self.last_typed_at(&command.terminal) {
                is_news |= !std::mem::replace(&mut typed.has_changed, true);
            }
        }
        for line in &happened.lines {
            let Some(typed) = self.last_typed_at(&line.terminal) else { continue };
            if std::mem::take(&mut typed.is_running) {
                typed.doing =
                    Doing::Line { terminal: line.terminal.clone(), text: line.line.clone() };
            }
            if let Some(former) = typed.former_files.take() {
                typed.has_changed |=
                    files_at(&line.terminal, playthrough.workbench()) != Some(former);
            }
            typed.has_failed = line.exit != 0;
            typed.leads_on = None;
            is_news |= typed.has_changed;
        }
        if happened.has_lesson_changed {
            is_news |= self.see_lesson(playthrough.player(), happened);
        }
        let last = self.moves.last();
        let has_advanced = last.is_some_and(|last| last.has_advanced && !last.is_running);
        self.bookmark.see(playthrough, happened, has_advanced);
        is_news
    }

    fn see_lesson(&mut self, player: &Player, happened: &Happened) -> bool {
        let has_passed = !happened.passed.is_empty();
        let has_advanced = has_passed || player.lines_reached() > self.lines_reached;
        let is_newly_spoilt = player.is_step_spoilt() && !self.is_step_spoilt;
        self.lines_reached = player.lines_reached();
        self.is_step_spoilt = player.is_step_spoilt();
        if let Some(last) = self.moves.last_mut().map(Rc::make_mut) {
            last.has_advanced |= has_advanced;
            last.precedes_harm |= is_newly_spoilt;
            // A lesson may forbid even a look, but harm that comes later is not that look's fault.
            let is_at_once = happened.cause == Cause::Act || !happened.commands.is_empty();
            last.has_changed |= is_newly_spoilt && is_at_once;
        }
        has_passed || is_newly_spoilt
    }

    fn last_typed_at(&mut self, terminal: &str) -> Option<&mut Move> {
        self.moves.iter_mut().rfind(|own| own.terminal() == Some(terminal)).map(Rc::make_mut)
    }
}

/// All files of the machine that a terminal is on. They are shared, so this copies none.
fn files_at(terminal: &str, workbench: &Workbench) -> Option<Entry> {
    let machine = workbench.lab().machine(&workbench.terminal(terminal)?.machine)?;
    workbench.lab().files(machine)?.get("/").ok()
}

fn doing(input: &UserInput, workbench: &Workbench) -> Doing {
    if let Some(terminal) = input.terminal() {
        let mut text =
            workbench.terminal(terminal).map(|view| view.line.clone()).unwrap_or_default();
        if let UserInput::Workbench(WorkbenchInput::Line { line, .. }) = input {
            text.clone_from(line);
        } else if let UserInput::Workbench(WorkbenchInput::Text { text: pasted, .. }) = input {
            text.push_str(pasted);
        }
        return Doing::Line { terminal: terminal.to_owned(), text };
    }
    match input {
        UserInput::Workbench(WorkbenchInput::Fault(fault)) => Doing::Fault(fault.clone()),
        UserInput::Workbench(WorkbenchInput::SaveFile { path, .. }) => {
            Doing::Save { path: path.clone() }
        }
        UserInput::Answer { .. } => Doing::Answer,
        UserInput::Workbench(_)
        | UserInput::Hint
        | UserInput::Skip
        | UserInput::Own(_)
        | UserInput::Traffic(_) => Doing::Other,
    }
}

/// Whether a command leaves its line a mere look. What is done on the map is a move of its own.
fn only_looks(command: &Finished) -> bool {
    let is_tool = command.words.first().is_some_and(|program| TOOLS.contains(&program.as_str()));
    let is_harmless = is_tool || reads(&command.words) || command.exit == NOT_FOUND;
    command.from_map || is_harmless && !command.changes_state && !command.changed_files
}

/// Whether a line is known to change nothing.
pub(super) fn line_reads(line: &str) -> bool {
    let commands = terminal::command_line::commands(line);
    !commands.is_empty() && commands.iter().all(|it| it.writes.is_empty() && reads(&it.words))
}

/// Whether a command with these words is known to change nothing by itself.
fn reads(words: &[String]) -> bool {
    match words.first().map_or("", String::as_str) {
        "docker" => !docker::changes_state(words),
        "git" | "systemctl" | "ufw" => words.get(1).is_some_and(|verb| verb == "status"),
        "journalctl" => !words.iter().any(|word| word.starts_with("--vacuum")),
        program => READERS.contains(&program) || LabWord::of(program).is_some(),
    }
}
