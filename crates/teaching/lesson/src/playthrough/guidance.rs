//! Decides what the student is told next. The page, `enxame play` and `enxame attempts` show this
//! result, and choose nothing themselves.
//!
//! | the coach's message | the next action |
//! |---|---|
//! | names no command | the recovery that is offered, or else the text's verified command |
//! | names a command | that command, with one button for a recovery that names another |
//! | any, once the student asks for help | the recovery, and the message keeps only its cause |

use super::Playthrough;
use super::guide::commands;
use super::recovery::offer::{Demand, Recovery};
use super::trail::{Trail, line_reads};
use crate::player::{Message, Player};
use crate::script::transcript::Action;
use terminal::command_line;

/// At most one message, and at most one next action.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Guidance {
    /// The coach's message about the last mistake.
    pub message: Option<Message>,
    /// There is none where the message itself says what to do, and where there is doubt.
    pub action: Option<NextAction>,
}

/// What the student is to do.
#[derive(Clone, Debug, PartialEq)]
pub enum NextAction {
    /// Type the command at this place among those of the step's text. Their number means that none
    /// is left, so the text's words or a question come next.
    Command(usize),
    /// The solutions no longer pass the step. One button asks for the recovery, and costs no hint.
    AskForRecovery,
    /// Take this way out of a dead end. Its text continues the message.
    Recover(Recovery),
}

impl Guidance {
    /// The place of the highlighted command.
    #[must_use]
    pub const fn command(&self) -> Option<usize> {
        if let Some(NextAction::Command(place)) = self.action { Some(place) } else { None }
    }

    /// The machine and the line of the highlighted command, if one is left in the text.
    #[must_use]
    pub fn line(&self, present: &Playthrough) -> Option<(String, String)> {
        let (machine, line) = commands(present.player().step()?).nth(self.command()?)?;
        let fill = |text| present.player().fill(text, present.workbench());
        Some((fill(machine), fill(line)))
    }

    /// The recovery that is shown.
    #[must_use]
    pub const fn recovery(&self) -> Option<&Recovery> {
        if let Some(NextAction::Recover(offer)) = &self.action { Some(offer) } else { None }
    }

    pub(super) fn decide(
        message: Option<Message>,
        offer: Option<(Recovery, Demand)>,
        due: Option<usize>,
        present: &Playthrough,
        trail: &Trail,
    ) -> Self {
        let player = present.player();
        let advice = advice(message.as_ref().map_or("", |it| &it.text), player.current(), trail);
        let highlight = highlight(&advice, due, present).map(NextAction::Command);
        let Some((offer, demand)) = offer else { return Self { message, action: highlight } };
        let is_other = |advice: &&str| !line_reads(advice) && !is_in_repair(advice, &offer);
        let other = advice.iter().copied().find(is_other);
        let is_blocked = offer.blocked == Some(player.current());
        let action = match demand {
            Demand::None if message.is_none() || !is_blocked => highlight,
            // The student may prefer to find the repair, or be on a way of their own.
            Demand::None if !offer.only_goes_back || !player.has_named_cause() => {
                Some(NextAction::AskForRecovery)
            }
            Demand::None | Demand::Stuck if other.is_some() => Some(NextAction::AskForRecovery),
            Demand::None | Demand::Stuck | Demand::Asked => {
                let message = message.clone().and_then(|message| cause(message, other, player));
                let offer = if message.is_some() && is_blocked { offer.explained() } else { offer };
                return Self { message, action: Some(NextAction::Recover(offer)) };
            }
        };
        Self { message, action }
    }
}

/// The commands that a message writes as code. It only quotes those that were typed in this step.
fn advice<'m>(message: &'m str, step: usize, trail: &Trail) -> Vec<&'m str> {
    let moves = trail.moves.iter().rev().take_while(|own| own.step == step);
    let is_quoted = |code| moves.clone().filter_map(|own| own.line()).any(|it| names(code, it));
    let code = message.split('`').skip(1).step_by(2);
    code.filter(|code| is_command(code) && !is_quoted(code)).collect()
}

fn is_command(code: &str) -> bool {
    let (program, rest) = code.split_once(' ').unwrap_or((code, ""));
    let is_program = ["docker", "systemctl"].contains(&program)
        || terminal::sh::names().binary_search(&program).is_ok();
    is_program && !rest.is_empty() || terminal::is_fault(&[program.to_owned(), rest.to_owned()])
}

/// Whether a line has the command of some advice, with all of its words but those such as `NOME`.
fn names(advice: &str, line: &str) -> bool {
    let is_gap = |word: &&String| word.chars().all(|sign| sign.is_uppercase() || sign == '…');
    let Some(advised) = command_line::commands(advice).into_iter().next() else { return false };
    command_line::commands(line).iter().any(|call| {
        advised.words.iter().filter(|word| !is_gap(word)).all(|word| call.words.contains(word))
    })
}

fn is_in_repair(advice: &str, offer: &Recovery) -> bool {
    let mut repair = offer.repair().iter();
    repair.any(|action| matches!(action, Action::Command { text, .. } if names(advice, text)))
}

/// The due command, unless the message asks for another one first. A command of the text that only
/// looks does no harm out of its turn, so it can be highlighted instead.
fn highlight(advice: &[&str], due: Option<usize>, present: &Playthrough) -> Option<usize> {
    let player = present.player();
    let lines = commands(player.step()?).map(|(_, line)| player.fill(line, present.workbench()));
    let lines = Vec::from_iter(lines);
    for advised in advice {
        if due.and_then(|due| lines.get(due)).is_some_and(|line| names(advised, line)) {
            return due;
        }
        if !line_reads(advised) {
            return None;
        }
        if let Some(look) = lines.iter().position(|line| line_reads(line) && names(advised, line)) {
            return Some(look);
        }
    }
    due
}

/// A message without its sentences from the one with `other` on, which is a repair that no copy has
/// tried. A check's fixed text is no cause, unless its line is red.
fn cause(mut message: Message, other: Option<&str>, player: &Player) -> Option<Message> {
    if let Some((before, _)) = other.and_then(|code| message.text.split_once(&format!("`{code}`")))
    {
        message.text.truncate(before.rfind(". ")? + 1);
    }
    (player.has_named_cause() || player.has_broken_line()).then_some(message)
}
