//! Compares an attempt that led nowhere with the step's solutions. A small difference is the likely
//! mistake, whether or not a rule foresaw it.

pub(crate) mod deed;
mod meant;
mod pair;

use crate::checks::eval::{Scene, bare};
use crate::coaching::source::MessageFrom;
use crate::format::lesson::{Lesson, Step};
use crate::format::transcript::Action;
use locale::{Tongue, say, text};
use serde::{Deserialize, Serialize};
use shell::Finished;

/// The difference, as a sentence behind the next message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Contrast {
    sentence: String,
    /// A message with all of these words says the same.
    words: Vec<String>,
    pub(crate) weight: Weight,
}

/// How surely a difference is the mistake.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Weight {
    /// Worth telling where only the open line speaks.
    Possible,
    /// The step's text asks for something else. A rule of the step knows better.
    Likely,
    /// Worth telling behind any message.
    Sure,
    /// A slip of the hand: telling it gives nothing away.
    Slip,
}

impl Contrast {
    fn new(weight: Weight, words: &[&str], sentence: String) -> Self {
        Self { sentence, words: words.iter().map(|word| (*word).to_owned()).collect(), weight }
    }

    pub(crate) fn is_said_in(&self, message: &str) -> bool {
        self.words.iter().all(|word| message.contains(word))
    }

    /// The sentence to put behind a message that does not say the same.
    pub(crate) fn remark(&self, message: &str, from: MessageFrom) -> Option<String> {
        let is_news = !self.is_said_in(message);
        let adds = from == MessageFrom::Common && self.weight >= Weight::Likely
            || from == MessageFrom::Rule && self.weight >= Weight::Sure;
        (from == MessageFrom::Assertion || adds && is_news).then(|| format!(" {}", self.sentence))
    }

    pub(crate) fn of(last: &Finished, step: &Step, scene: &Scene<'_>) -> Option<Self> {
        pair::contrast(last, step, scene)
    }

    /// A file of the lesson that was looked for on another machine.
    pub(crate) fn of_file(last: &Finished, lesson: &Lesson) -> Option<Self> {
        let (machine, name) = lesson.files.iter().find_map(|(machine, path, _)| {
            let name = path.rsplit('/').next()?;
            let is_missed = last.stderr.contains(name) && last.stderr.contains("o such file");
            (is_missed && *machine != last.machine).then_some((machine, name))
        })?;
        let sentence =
            say!(Tongue::of(&lesson.lang) => "coach.contrast.file-elsewhere", file = name, machine);
        Some(Self::new(Weight::Slip, &[machine], sentence))
    }

    /// A typed answer that is another kind of thing than the solution's.
    pub(crate) fn of_answer(
        question: &str,
        given: &str,
        step: &Step,
        scene: &Scene<'_>,
    ) -> Option<Self> {
        step.asks.iter().find(|ask| ask.id == question && ask.choices.is_empty() && !ask.guess)?;
        let meant = step.solutions.first()?.entries.iter().find_map(|entry| {
            let Action::Answer { id, value } = &entry.action else { return None };
            (id == question).then(|| scene.fill(value))
        })?;
        let is_machine = |word: &str| scene.world.view().machines.iter().any(|m| m.name == word);
        let is_number = |word: &str| word.parse::<u16>().is_ok();
        let (given, tongue) = (bare(given).to_ascii_lowercase(), scene.tongue);
        let sentence = if is_machine(&meant) && !is_machine(&given) {
            say!(tongue => "coach.contrast.answer-a-machine")
        } else if is_number(&meant) && !is_number(&given) {
            say!(tongue => "coach.contrast.answer-a-number")
        } else {
            return None;
        };
        Some(Self::new(Weight::Slip, &[text!("coach.contrast.answer-stem").of(tongue)], sentence))
    }
}
