//! A recovery as it is offered, in the lesson's language.

use super::fix::Fix;
use super::loss::Loss;
use super::omission::Extent;
use super::repair::Pointer;
use crate::explanations::why::fault_done;
use crate::player::Player;
use crate::playthrough::trail::{Doing, Move};
use crate::script::transcript::Action;
use locale::{Language, say};
use std::ops::Range;
use terminal::command_line;

/// A button does not repeat a longer quotation.
const LONGEST_NAME: usize = 58;

/// The kind of a recovery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Way {
    /// After these commands, three at most, a copy of the lab has ended the lesson.
    Repair(Vec<Action>),
    /// A copy has ended the lesson from before the damage. Where the learner's later inputs work
    /// without it, going back plays them again.
    Return,
    /// The lab could not try the solutions, and offers the last state that it knows to be good.
    Unknown,
}

/// How much the student needs a recovery.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::playthrough) enum Demand {
    /// The student may be on another valid path.
    #[default]
    None,
    Stuck,
    Asked,
}

/// What the lab offers when the solutions no longer end the lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// What the learner can do.
    pub way: Way,
    /// The place of the step whose solution fails, if that is known.
    pub blocked: Option<usize>,
    /// The line that did the damage, unless it was done in another way than by typing.
    pub culprit: Option<String>,
    /// The places of the passed steps that must be done again.
    pub lost: Range<usize>,
    /// The offer and its cost in Markdown, without its commands.
    pub text: String,
    /// That text without its first sentence, which says what is wrong.
    remedy: String,
    /// Whether it knows no repair, and names none.
    pub(in crate::playthrough) only_goes_back: bool,
    /// The words of a button that goes back, in Markdown.
    pub button: String,
}

impl Recovery {
    pub(super) fn new(
        way: Way,
        blocked: Option<usize>,
        culprit: &Move,
        fix: Option<&Fix>,
        player: &Player,
    ) -> Self {
        let language = Language::of(&player.lesson().lang);
        let open = player.current();
        let input = blamed(culprit, player, language);
        let pointer = fix.and_then(|fix| fix.pointer.as_ref());
        let mut sentences = Vec::new();
        let mut lost = open..open;
        if let (Way::Repair(_), Some(fix)) = (&way, fix) {
            sentences.extend(repair_sentences(&fix.loss, language));
        } else {
            let sequel = fix.and_then(|fix| fix.sequel.as_ref());
            lost.start = sequel.map_or(culprit.step, |sequel| sequel.step.min(open));
            sentences.extend(pointer.map(|pointer| pointed(pointer, language)));
            sentences.push(price(lost.clone(), language));
            sentences
                .extend(sequel.filter(|_| lost.is_empty()).map(|own| kept(own.extent, language)));
        }
        let remedy = sentences.join(" ");
        let trouble = match (blocked, input.as_deref()) {
            (None, _) => say!(language => "way-back.unknown"),
            (Some(step), None) => say!(language => "way-back.blameless", step = step + 1),
            // The lesson has accepted that move, so only our solution is known to fail.
            (Some(step), Some(deed)) if culprit.has_advanced && culprit.step < open => {
                say!(language => "way-back.own-way", deed, step = step + 1)
            }
            (Some(step), Some(deed)) if step == open => say!(language => "way-back.blocked", deed),
            (Some(step), Some(deed)) => {
                say!(language => "way-back.blocked-later", deed, step = step + 1)
            }
        };
        Self {
            only_goes_back: way == Way::Return && pointer.is_none(),
            way,
            blocked,
            culprit: culprit.line().filter(|_| input.is_some()).map(str::to_owned),
            lost,
            text: format!("{trouble} {remedy}"),
            remedy,
            button: button(input.as_deref(), culprit, blocked.is_some(), language),
        }
    }

    /// The same offer behind a message that says what is wrong.
    pub(in crate::playthrough) fn explained(self) -> Self {
        Self { text: self.remedy.clone(), ..self }
    }

    /// The commands that the learner is to type. Where there are none, the way is to go back.
    #[must_use]
    pub fn repair(&self) -> &[Action] {
        if let Way::Repair(commands) = &self.way { commands } else { &[] }
    }
}

fn repair_sentences(Loss { ticks, objects }: &Loss, language: Language) -> Vec<String> {
    if ticks.is_empty() && objects.is_empty() {
        return vec![say!(language => "way-back.repair")];
    }
    let (names, lines) = (objects.join("`, `"), ticks.join("”, “"));
    let removed = (!objects.is_empty()).then(|| say!(language => "way-back.removes", names));
    let unticked = (!ticks.is_empty()).then(|| say!(language => "way-back.unticks", lines));
    removed.into_iter().chain(unticked).chain([say!(language => "way-back.retry")]).collect()
}

fn pointed(pointer: &Pointer, language: Language) -> String {
    match pointer {
        Pointer::Command(command) => say!(language => "way-back.mend-with", command),
        Pointer::StackFile(path) => say!(language => "way-back.mend-in-file", path),
    }
}

fn kept(extent: Extent, language: Language) -> String {
    if extent == Extent::All {
        return say!(language => "way-back.keeps-all");
    }
    say!(language => "way-back.keeps-steps")
}

fn button(input: Option<&str>, culprit: &Move, is_quoted: bool, language: Language) -> String {
    let Some(input) = input else {
        return say!(language => "way-back.button.step", step = culprit.step + 1);
    };
    if let Some(machine) = culprit.terminal().filter(|_| is_quoted)
        && input.chars().count() > LONGEST_NAME
    {
        return say!(language => "way-back.button.command", machine);
    }
    say!(language => "way-back.button", deed = input)
}

fn price(lost: Range<usize>, language: Language) -> String {
    let (first, last) = (lost.start + 1, lost.end);
    match lost.len() {
        0 => say!(language => "way-back.no-step-lost"),
        1 => say!(language => "way-back.step-lost", first),
        2 => say!(language => "way-back.two-steps-lost", first, last),
        _ => say!(language => "way-back.steps-lost", first, last),
    }
}

/// A move as it can stand behind "before" and "after". A look or an answer may end a step, and so
/// mark where the solutions begin to fail, but it has done no damage.
fn blamed(culprit: &Move, player: &Player, language: Language) -> Option<String> {
    if culprit.is_look() {
        return None;
    }
    Some(match &culprit.doing {
        Doing::Line { text, terminal } => {
            let line = quotation(text);
            // A lab word such as `desligar node2` names its machine itself.
            let is_lab_word =
                command_line::single(text).is_some_and(|it| terminal::is_fault(&it.words));
            if is_lab_word || player.lesson().machines().len() == 1 {
                return Some(line);
            }
            say!(language => "way-back.deed.line", line, machine = terminal)
        }
        // The timeline marks a fault with the same words.
        Doing::Fault(fault) => format!("“{}”", fault_done(fault).trim_end_matches('.')),
        Doing::Save { path } => say!(language => "way-back.deed.save", path),
        Doing::Answer => say!(language => "way-back.deed.answer"),
        Doing::Other => say!(language => "way-back.deed.other"),
    })
}

/// The line as code in Markdown. Of a here-document it has only the command.
fn quotation(line: &str) -> String {
    let mut line = line.trim().replace("\\\n", " ");
    // A backtick would end the quotation, so a substitution gets its other spelling.
    while line.contains('`') {
        line = line.replacen('`', "$(", 1).replacen('`', ")", 1);
    }
    let (first, rest) = line.split_once('\n').map_or((&*line, ""), |(first, _)| (first, "…"));
    format!("`{}{rest}`", Vec::from_iter(first.split_whitespace()).join(" "))
}
