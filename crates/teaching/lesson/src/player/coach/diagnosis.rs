//! What the coach has found, without words, and what a lesson's mode lets it tell.

use super::reason::{self, is_secret};
use super::rules::Fit;
use crate::MessageFrom;
use crate::checks::environment::Environment;
use crate::player::judge::Judge;
use api::Note;

/// One cause, and at most one fix.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Diagnosis {
    pub(super) kind: Kind,
    pub(super) cause: Part,
    pub(super) fix: Option<Part>,
    /// The check line until whose end the message stands. Without one it answers an attempt.
    pub(super) line: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// An object that the step needs is gone.
    Loss,
    /// A rule of the step applies.
    Rule,
    /// The command or its error shows the mistake.
    Error,
    /// The solution's line shows why a command was refused.
    Typo,
    /// The state of the lab explains a failure.
    State,
    /// The student's own change explains a failed request.
    Symptom,
    /// Something that she has done explains an open line.
    Finding,
    /// An answer is not even the kind of thing that is asked for.
    Form,
    /// Only the command's own error, or only what is still open.
    Plain,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Part {
    Phrase(Note),
    Rule(Fit),
    /// What the check line at this place asks for, and what it sees.
    Line(usize),
}

impl Kind {
    /// The one filter. An exam says only what is missing, and an incident exercise names no cause
    /// that lies in the lab.
    pub(super) fn may_be_told(self, judge: &Judge) -> bool {
        match self {
            Self::Plain | Self::Form => true,
            Self::Loss | Self::Rule | Self::Error => !judge.is_exam(),
            Self::Typo | Self::State => !judge.is_exam() && !judge.hides_clues(),
            Self::Symptom => !reason::hides_causes(judge),
            Self::Finding => !is_secret(judge),
        }
    }

    pub(super) const fn source(self) -> MessageFrom {
        match self {
            Self::Loss => MessageFrom::Precondition,
            Self::Rule => MessageFrom::Rule,
            Self::Error | Self::Typo | Self::State | Self::Symptom => MessageFrom::Common,
            Self::Finding | Self::Form | Self::Plain => MessageFrom::Assertion,
        }
    }
}

impl Diagnosis {
    pub(super) const fn phrase(kind: Kind, phrase: Note) -> Self {
        Self { kind, cause: Part::Phrase(phrase), fix: None, line: None }
    }

    pub(super) const fn rule(kind: Kind, fit: Fit) -> Self {
        Self { kind, cause: Part::Rule(fit), fix: None, line: None }
    }

    pub(super) const fn open_line(line: usize) -> Self {
        Self { kind: Kind::Plain, cause: Part::Line(line), fix: None, line: Some(line) }
    }

    /// A finding, followed by the label of the line that it explains.
    pub(super) fn finding(phrase: Note, line: usize) -> Self {
        let (cause, fix) = (Part::Phrase(phrase), Some(Part::Line(line)));
        Self { kind: Kind::Finding, cause, fix, line: Some(line) }
    }

    /// What is left to say while an earlier cause stands. A check's fixed text would replace that
    /// cause with less.
    pub(super) fn without_fixed_text(self) -> Option<Self> {
        if self.kind != Kind::Plain {
            return Some(self);
        }
        let is_fixed = |part: &Part| matches!(part, Part::Line(_));
        let fix = self.fix.clone().filter(|fix| !is_fixed(fix));
        (!is_fixed(&self.cause)).then_some(Self { fix, ..self })
    }

    pub(super) fn parts(&self) -> impl Iterator<Item = &Part> {
        [&self.cause].into_iter().chain(&self.fix)
    }

    /// The message, with its lines as they are at this instant.
    pub(super) fn worded(&self, judge: &Judge, world: &dyn Environment) -> String {
        let mut sentences = Vec::new();
        for part in self.parts() {
            sentences.push(match part {
                Part::Phrase(phrase) => phrase.worded(&judge.language().wording()),
                Part::Rule(fit) => fit.text.clone(),
                // The line's fixed text knows less than a finding, and may contradict it.
                Part::Line(line) if self.kind == Kind::Finding => reason::item(judge, *line, world),
                Part::Line(line) => reason::told(judge, *line, world).text(),
            });
        }
        sentences.join(" ").trim().to_owned()
    }
}

impl Part {
    /// See [`Message::diagnosis`](crate::Message::diagnosis).
    pub(super) fn name(&self, judge: &Judge) -> String {
        match self {
            Self::Phrase(phrase) => phrase.key().trim_start_matches("coach.").to_owned(),
            Self::Rule(fit) => fit.name(judge),
            Self::Line(_) => "line".to_owned(),
        }
    }
}
