//! A way back as it is offered, in the lesson's language.

use super::cure::Cure;
use super::omission::Extent;
use super::quotation::quotation;
use super::repair::Pointer;
use crate::coaching::why::fault_done;
use crate::player::Player;
use crate::playthrough::trail::{Doing, Move};
use crate::script::transcript::Action;
use locale::{Tongue, say};
use std::ops::Range;
use terminal::command_line;

/// A button does not repeat a longer quotation.
const LONGEST_NAME: usize = 58;

/// The kind of a way back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Way {
    /// After these commands, three at most, a copy of the lab has ended the lesson.
    Repair(Vec<Action>),
    /// A copy has ended the lesson from before the damage. Where the learner's later acts work
    /// without it, going back plays them again.
    Return,
    /// The lab could not try the solutions, and offers the last state that it knows to be good.
    Unknown,
}

/// What the lab offers when the solutions no longer end the lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WayBack {
    /// What the learner can do.
    pub way: Way,
    /// The place of the step whose solution fails, if that is known.
    pub blocked: Option<usize>,
    /// The line that did the damage, unless it was done in another way than by typing.
    pub culprit: Option<String>,
    /// The places of the passed steps that must be done again.
    pub lost: Range<usize>,
    /// The offer in Markdown, without its commands.
    pub text: String,
    /// The words of a button that goes back, in Markdown.
    pub button: String,
}

impl WayBack {
    pub(super) fn new(
        way: Way,
        blocked: Option<usize>,
        culprit: &Move,
        cure: Option<&Cure>,
        player: &Player,
    ) -> Self {
        let tongue = Tongue::of(&player.lesson().lang);
        let open = player.current();
        let deed = blamed(culprit, player, tongue);
        let mut sentences = vec![trouble(deed.as_deref(), blocked, open, tongue)];
        let mut lost = open..open;
        if let Way::Repair(commands) = &way {
            sentences.push(say!(tongue => "way-back.repair", count = commands.len()));
        } else {
            let pointer = cure.and_then(|cure| cure.pointer.as_ref());
            let sequel = cure.and_then(|cure| cure.sequel.as_ref());
            lost.start = sequel.map_or(culprit.step, |sequel| sequel.step.min(open));
            sentences.extend(pointer.map(|pointer| pointed(pointer, tongue)));
            sentences.push(price(lost.clone(), tongue));
            sentences
                .extend(sequel.filter(|_| lost.is_empty()).map(|own| kept(own.extent, tongue)));
        }
        Self {
            way,
            blocked,
            culprit: culprit.line().filter(|_| deed.is_some()).map(str::to_owned),
            lost,
            text: sentences.join(" "),
            button: button(deed.as_deref(), culprit, blocked.is_some(), tongue),
        }
    }

    /// The commands that the learner is to type. Where there are none, the way is to go back.
    #[must_use]
    pub fn repair(&self) -> &[Action] {
        if let Way::Repair(commands) = &self.way { commands } else { &[] }
    }
}

fn trouble(deed: Option<&str>, blocked: Option<usize>, open: usize, tongue: Tongue) -> String {
    let Some(step) = blocked else { return say!(tongue => "way-back.unknown") };
    match deed {
        Some(deed) if step == open => say!(tongue => "way-back.blocked", deed),
        Some(deed) => say!(tongue => "way-back.blocked-later", deed, step = step + 1),
        None => say!(tongue => "way-back.blameless", step = step + 1),
    }
}

fn pointed(pointer: &Pointer, tongue: Tongue) -> String {
    match pointer {
        Pointer::Command(command) => say!(tongue => "way-back.mend-with", command),
        Pointer::StackFile(path) => say!(tongue => "way-back.mend-in-file", path),
    }
}

fn kept(extent: Extent, tongue: Tongue) -> String {
    if extent == Extent::All {
        return say!(tongue => "way-back.keeps-all");
    }
    say!(tongue => "way-back.keeps-steps")
}

fn button(deed: Option<&str>, culprit: &Move, is_quoted: bool, tongue: Tongue) -> String {
    let Some(deed) = deed else {
        return say!(tongue => "way-back.button.step", step = culprit.step + 1);
    };
    if let Some(machine) = culprit.terminal().filter(|_| is_quoted)
        && deed.chars().count() > LONGEST_NAME
    {
        return say!(tongue => "way-back.button.command", machine);
    }
    say!(tongue => "way-back.button", deed)
}

fn price(lost: Range<usize>, tongue: Tongue) -> String {
    let (first, last) = (lost.start + 1, lost.end);
    match lost.len() {
        0 => say!(tongue => "way-back.no-step-lost"),
        1 => say!(tongue => "way-back.step-lost", first),
        2 => say!(tongue => "way-back.two-steps-lost", first, last),
        _ => say!(tongue => "way-back.steps-lost", first, last),
    }
}

/// A move as it can stand behind "before" and "after". A look or an answer may end a step, and so
/// mark where the solutions begin to fail, but it has done no damage.
fn blamed(culprit: &Move, player: &Player, tongue: Tongue) -> Option<String> {
    if culprit.is_look() {
        return None;
    }
    Some(match &culprit.doing {
        Doing::Line { text, terminal } => {
            let line = quotation(text, &player.lesson().steps[culprit.step].solutions);
            // A lab word such as `desligar node2` names its machine itself.
            let is_lab_word =
                command_line::single(text).is_some_and(|it| terminal::is_fault(&it.words));
            if is_lab_word || player.lesson().machines().len() == 1 {
                return Some(line);
            }
            say!(tongue => "way-back.deed.line", line, machine = terminal)
        }
        // The timeline marks a fault with the same words.
        Doing::Fault(fault) => format!("“{}”", fault_done(fault).trim_end_matches('.')),
        Doing::Save { path } => say!(tongue => "way-back.deed.save", path),
        Doing::Answer => say!(tongue => "way-back.deed.answer"),
        Doing::Other => say!(tongue => "way-back.deed.other"),
    })
}
