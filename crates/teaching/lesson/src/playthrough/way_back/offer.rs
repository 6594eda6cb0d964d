//! A way back as it is offered, in the lesson's language.

use crate::coaching::why::fault_done;
use crate::player::Player;
use crate::playthrough::trail::{Doing, Move};
use crate::script::transcript::Action;
use locale::{Tongue, say};
use std::ops::Range;

/// A button names a longer command by its beginning.
const LONGEST_NAME: usize = 56;

/// The kind of a way back.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Way {
    /// After these commands, three at most, a copy of the lab has ended the lesson.
    Repair(Vec<Action>),
    /// A copy has ended the lesson from before the damage.
    Return,
    /// The lab could not try the solutions, and offers the last state that it knows to be good.
    Unknown,
}

/// What the lab offers when the solutions no longer end the lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
    pub(super) fn new(way: Way, blocked: Option<usize>, culprit: &Move, player: &Player) -> Self {
        let tongue = Tongue::of(&player.lesson().lang);
        let open = player.current();
        let deed = named(&culprit.doing, tongue);
        let trouble = match blocked {
            Some(step) if step == open => say!(tongue => "way-back.blocked", deed),
            Some(step) => say!(tongue => "way-back.blocked-later", deed, step = step + 1),
            None => say!(tongue => "way-back.unknown"),
        };
        let (lost, advice) = match &way {
            Way::Repair(commands) => {
                (open..open, say!(tongue => "way-back.repair", count = commands.len()))
            }
            Way::Return | Way::Unknown => (culprit.step..open, price(culprit.step..open, tongue)),
        };
        Self {
            way,
            blocked,
            culprit: culprit.line().map(str::to_owned),
            lost,
            text: format!("{trouble} {advice}"),
            button: say!(tongue => "way-back.button", deed),
        }
    }

    /// The commands that the learner is to type. Where there are none, the way is to go back.
    #[must_use]
    pub fn repair(&self) -> &[Action] {
        if let Way::Repair(commands) = &self.way { commands } else { &[] }
    }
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

/// A move as it can stand behind "before" and "after".
fn named(doing: &Doing, tongue: Tongue) -> String {
    match doing {
        Doing::Line { text, .. } => {
            let first = text.trim().lines().next().unwrap_or_default();
            let short = first.chars().take_while(|sign| *sign != '`').take(LONGEST_NAME);
            let short = String::from_iter(short);
            if short == text.trim() { format!("`{short}`") } else { format!("`{short}…`") }
        }
        // The timeline marks a fault with the same words.
        Doing::Fault(fault) => format!("“{}”", fault_done(fault).trim_end_matches('.')),
        Doing::Save { path } => say!(tongue => "way-back.deed.save", path),
        Doing::Answer => say!(tongue => "way-back.deed.answer"),
        Doing::Other => say!(tongue => "way-back.deed.other"),
    }
}
