//! Types the commands of a course's page, one after the other: a command is translated only when
//! the one before it has ended, because it may name what that one creates.

use super::OpenLab;
use authoring::{Quoted, Translator, Typed, opens_shell};
use lesson::work::UserInput;
use std::collections::VecDeque;
use terminal::WorkbenchInput;
use wire::FromWorker;

/// A command that only watches is interrupted for the next one after so many microseconds.
const WATCH_US: u64 = 3_000_000;
/// Any other command is left running then, and the next one is typed ahead.
const PATIENCE_US: u64 = 120_000_000;

/// The commands that were clicked and are not done.
#[derive(Default)]
pub(super) struct Course {
    translator: Translator,
    asked: VecDeque<Quoted>,
    /// The command under way, and its lines that are still to be typed.
    current: Option<Quoted>,
    lines: VecDeque<Typed>,
    /// The terminal of the last line.
    terminal: String,
    /// The terminal that the learner chose, for commands without a prompt.
    chosen: String,
    /// The last line opened a container's shell, or was typed into one.
    inside: bool,
}

impl OpenLab {
    /// Takes a message of `embed.js`; `open` is the terminal on the screen.
    pub(crate) fn quote(&mut self, message: &str, open: String) {
        let Ok(quoted) = serde_json::from_str(message) else { return };
        let course = self.course.get_or_insert_default();
        if course.terminal != open {
            course.chosen = open;
        }
        course.asked.push_back(quoted);
        self.course_on();
    }

    /// Types as many lines as can be typed at this instant.
    pub(super) fn course_on(&mut self) {
        let Some(mut course) = self.course.take() else { return };
        while self.is_ready(&course) {
            let Some((machine, text)) = self.next_line(&mut course) else { break };
            course.inside |= opens_shell(&text);
            for line in text.lines() {
                let input =
                    WorkbenchInput::Line { machine: machine.clone(), line: line.to_owned() };
                self.act(UserInput::Workbench(input));
            }
            self.out.push(FromWorker::Terminal(machine.clone()));
            course.terminal = machine;
        }
        self.course = Some(course);
    }

    fn is_ready(&mut self, course: &Course) -> bool {
        let Some((line, since)) = self.workbench().running(&course.terminal) else { return true };
        let us = self.workbench().now().since_us(since);
        let edits = terminal::command_line::commands(line)
            .iter()
            .flat_map(|command| &command.words)
            .any(|word| matches!(&**word, "nano" | "vi" | "vim"));
        if course.asked.is_empty() || edits {
            // Only the learner closes an editor: it may hold their work.
            return false;
        }
        if opens_shell(line) {
            return us > WATCH_US;
        }
        if us > WATCH_US && lesson::explanations::waiting::is_watched(line) {
            self.act(UserInput::Workbench(WorkbenchInput::Interrupt {
                machine: course.terminal.clone(),
            }));
            return false;
        }
        us > PATIENCE_US
    }

    fn next_line(&self, course: &mut Course) -> Option<Typed> {
        if let Some(line) = course.lines.pop_front() {
            return Some(line);
        }
        if let Some(done) = course.current.take() {
            course.translator.ended(&done, &self.workbench().screen(&course.terminal));
        }
        let leaves = course.asked.front()?.needs_host();
        let view = self.workbench().terminal(&course.terminal);
        course.inside &= view.is_some_and(|v| v.busy || !v.prompt.concat().contains(&v.machine));
        if course.inside {
            course.inside = !leaves;
            let text = if leaves { "exit".into() } else { course.asked.pop_front()?.run };
            return Some((course.terminal.clone(), text));
        }
        let quoted = course.asked.pop_front()?;
        if self.workbench().terminal(&course.chosen).is_none() {
            course.chosen.clone_from(&self.workbench().view().machines.first()?.name);
        }
        course.lines =
            course.translator.translate(&quoted, &course.chosen, self.workbench()).into();
        course.current = Some(quoted);
        course.lines.pop_front()
    }
}
