//! The part of a recording that its teacher sees and edits: her words, and the ticked sentences.

use serde::{Deserialize, Serialize};

/// A recorded lesson, as its teacher sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outline {
    /// The lesson's title; it may be empty.
    pub title: String,
    /// The Markdown before the first step.
    pub intro: String,
    /// What could not be recorded of the preparation.
    pub remarks: Vec<String>,
    /// The steps that have ended.
    pub steps: Vec<OutlineStep>,
}

/// A recorded step, as its teacher sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutlineStep {
    /// Without a heading, the first ticked sentence is taken.
    pub heading: String,
    /// The Markdown that asks for the step.
    pub text: String,
    /// What the step can check. Without a tick it stays out of the lesson.
    pub offers: Vec<Offer>,
    /// The recorder has begun this step by itself, because it undoes a change of the one before.
    pub was_cut_off: bool,
    /// What could not be recorded, or goes otherwise when it is played again.
    pub remarks: Vec<String>,
}

/// Something that has come true in a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    /// The check line, without its label.
    #[serde(rename = "claim")]
    pub condition: String,
    /// What the teacher ticks, and the student then reads.
    pub sentence: String,
    /// A rule of `feedback` that comes with the line.
    pub rule: Option<String>,
    /// Whether the lesson checks it.
    pub is_ticked: bool,
}

/// A text that the teacher writes. Steps are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Field {
    Title,
    Intro,
    Heading(usize),
    Text(usize),
}

/// A change of an outline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Edit {
    /// A field gets this text.
    Write(Field, String),
    /// A sentence gets its tick, or loses it.
    Toggle { step: usize, offer: usize },
}

impl Outline {
    /// Makes a change. A step that was taken back meanwhile needs none.
    pub fn edit(&mut self, edit: Edit) {
        match edit {
            Edit::Write(field, text) => {
                if let Some(place) = self.field(field) {
                    *place = text;
                }
            }
            Edit::Toggle { step, offer } => {
                if let Some(offer) =
                    self.steps.get_mut(step).and_then(|own| own.offers.get_mut(offer))
                {
                    offer.is_ticked = !offer.is_ticked;
                }
            }
        }
    }

    fn field(&mut self, field: Field) -> Option<&mut String> {
        Some(match field {
            Field::Title => &mut self.title,
            Field::Intro => &mut self.intro,
            Field::Heading(step) => &mut self.steps.get_mut(step)?.heading,
            Field::Text(step) => &mut self.steps.get_mut(step)?.text,
        })
    }
}

impl OutlineStep {
    /// The sentences that the lesson checks.
    pub fn ticked(&self) -> impl Iterator<Item = &Offer> {
        self.offers.iter().filter(|offer| offer.is_ticked)
    }
}
