//! Answers an attempt as the advisers say, with at most one message for each typed line.

use super::advisers::advise;
use super::situation::{Advice, Situation};
use super::{Coach, FORGOTTEN_MS, Frame, Ground, SOON_MS, after};
use crate::checks::world::World;
use crate::coaching::contrast::Weight;
use crate::player::MessageFrom;
use crate::player::judge::{Attempt, Before, Judge};
use api::Timestamp;
use serde::{Deserialize, Serialize};
use shell::Finished;

/// A command of a line that a message answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Answered {
    terminal: String,
    /// When the line was typed.
    typed: Timestamp,
    /// `docker rm`, `curl`.
    command: String,
    /// The message's.
    number: u64,
}

impl Answered {
    fn is_line_of(&self, command: &Finished) -> bool {
        self.typed == command.typed && self.terminal == command.terminal
    }
}

impl Coach {
    pub(crate) fn answer(
        &mut self,
        judge: &Judge,
        world: &dyn World,
        by: Attempt<'_>,
        before: &Before,
    ) {
        if self.is_silent {
            // The look that comes with a late explanation may find what the view does not show.
            self.later = Some(after(world, SOON_MS));
            return;
        }
        let last = judge.command_of(by).map(|done| &done.finished);
        let command = last.map(|last| command(&last.words)).unwrap_or_default();
        let same_line = self.answered.take_if(|own| last.is_some_and(|last| own.is_line_of(last)));
        let typed = last.map_or(world.now(), |last| last.typed);
        let failed = last.is_some_and(Finished::failed);
        let old_ground = self.ground.replace(Ground::of_attempt(typed, failed));
        self.noticed.take_attempt(judge, world, by);
        // What was said of an earlier attempt may be true no longer.
        self.frame = Frame::default();
        // A loop has many commands and is one line.
        let is_loop = same_line.as_ref().is_some_and(|own| own.command == command);
        let answer = if is_loop { None } else { self.consult(judge, world, by, before) };
        // An exam says what is still missing, and never how to get there.
        let answer = answer.filter(|(from, _)| !judge.is_exam() || *from == MessageFrom::Assertion);
        let Some((from, text)) = answer else {
            self.restore_ground(old_ground, same_line.is_some());
            self.answered = same_line.or(self.answered.take());
            return;
        };
        self.say(judge, world, from, text);
        self.keep_warning(judge);
        if let Some(replaced) = same_line {
            self.messages.retain(|message| message.number != replaced.number);
        }
        self.answered = last.map(|last| Answered {
            terminal: last.terminal.clone(),
            typed,
            command,
            number: self.last_said(),
        });
    }

    /// Asks the advisers and follows their advice. The result is what must be said now.
    fn consult(
        &mut self,
        judge: &Judge,
        world: &dyn World,
        by: Attempt<'_>,
        before: &Before,
    ) -> Option<(MessageFrom, String)> {
        let situation = Situation::new(self, judge, world, by, before)?;
        let advice = advise(&situation);
        let has_failed = situation.has_failed();
        // A command that brought the step forward may differ from the solution, and rightly, unless
        // an adviser finds fault with the command itself.
        if situation.is_forward && !matches!(advice, Advice::Say(..)) {
            let is_own = by == Attempt::Command && !judge.is_of_solution(world);
            self.noticed.contrast.take_if(|own| is_own && own.weight < Weight::Slip);
            self.noticed.deed = None;
        }
        match advice {
            Advice::Say(from, text) => Some((from, text)),
            Advice::Rule(from, fit) => Some((from, self.take_rule(fit, judge))),
            Advice::Explain { line, text } => {
                self.ground = Some(Ground::of_line(line));
                let is_news = !text.is_empty() && (has_failed || !self.has_just_said(&text));
                is_news.then_some((MessageFrom::Assertion, text))
            }
            Advice::Wait { ms } => {
                self.later = Some(after(world, self.patience(judge, world, ms)));
                None
            }
            Advice::Silence => None,
        }
    }

    /// Nothing new was said. The same line keeps its message; another may have mended the reason.
    fn restore_ground(&mut self, old: Option<Ground>, is_same_line: bool) {
        let under_way = self.later.is_some();
        let lasts = |old: &Ground| old.attempt.is_none() && !(old.line.is_some() && under_way);
        let repeated = self.ground.take().filter(|new| new.line.is_some());
        self.ground = repeated.or(old.filter(|old| is_same_line || lasts(old)));
    }

    /// A look is no attempt, but a learner who stops after one may need a reminder.
    pub(crate) fn note_looking(
        &mut self,
        judge: &Judge,
        world: &dyn World,
        command: &Finished,
        before: &Before,
    ) {
        if judge.challenge || self.is_silent {
            return;
        }
        self.later.get_or_insert(after(world, FORGOTTEN_MS));
        if judge.met() != before.met {
            if self.noticed.deed.take().is_some() {
                // She has found the right command before the wrong one was explained.
                self.later = Some(after(world, FORGOTTEN_MS));
            }
        } else if self.noticed.is_empty() {
            if !judge.waits_for_a_look(world) {
                // She may look around, unless the look is a change that lacks its option. Her deed
                // is not worded, since the page would hold back her answer to fetch those texts.
                self.noticed.take_contrast(judge, world, command);
                self.noticed.contrast.take_if(|own| own.weight < Weight::Likely);
                return;
            }
            self.noticed.take_command(judge, world, command);
            let soon = after(world, self.patience(judge, world, FORGOTTEN_MS));
            self.later = self.later.min(Some(soon));
        }
    }
}

/// A command without its arguments.
fn command(words: &[String]) -> String {
    let length = if words.first().is_some_and(|word| word == "docker") { 2 } else { 1 };
    words.iter().take(length).map(String::as_str).collect::<Vec<_>>().join(" ")
}
