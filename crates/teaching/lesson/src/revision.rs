//! Collects from a work what its student can revise: the missed questions of the passed steps, and
//! the takeaway and the commands of a finished lesson.
//!
//! A guess is judged by what then happened in the lab, so the work is replayed.

use crate::format::markdown::{Block, Inline};
use crate::playthrough::guide;
use crate::playthrough::replay::{Played, Replay, ReplayError};
use crate::work::{Date, UserInput, WorkMetadata};
use crate::{Ask, Lesson, LessonView, Step, Work};
use lesson_text::header::Mode;
use serde::{Deserialize, Serialize};
use terminal::command_line;

/// What a student can revise.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Notes {
    /// The missed questions, the oldest first.
    pub cards: Vec<Card>,
    /// One for each finished lesson.
    pub summaries: Vec<Summary>,
}

/// A question that the student has missed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Card {
    /// The lesson's file.
    pub file: String,
    /// The lesson's title.
    pub title: String,
    /// The place of the step in the lesson.
    pub step: usize,
    /// The step's heading.
    pub heading: String,
    /// The step's text, in the first step behind the lesson's introduction. The question knows its
    /// place in it.
    pub context: Vec<Block>,
    /// It always has choices.
    pub ask: Ask,
    /// The values of the right choices, joined by `+`.
    pub right: String,
    /// The step's conclusion.
    pub explanation: String,
    /// When the step was passed. The oldest works have no dates.
    pub date: Option<Date>,
}

/// A finished lesson in short.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Summary {
    /// The lesson's file.
    pub file: String,
    /// The lesson's title.
    pub title: String,
    /// The part of its closing text that is to be remembered.
    pub takeaway: Vec<Block>,
    /// The commands that it teaches, each once.
    pub commands: Vec<String>,
}

impl Notes {
    /// Adds the notes of another work.
    pub fn append(&mut self, mut other: Self) {
        self.summaries.append(&mut other.summaries);
        for card in other.cards {
            let ms = |card: &Card| card.date.map(|date| date.ms);
            self.cards.insert(self.cards.partition_point(|own| ms(own) <= ms(&card)), card);
        }
    }
}

impl Card {
    /// Several choices may have come true, although the question takes only one.
    #[must_use]
    pub fn accepts(&self, answer: &str) -> bool {
        answer == self.right || !self.ask.several && self.right.split('+').any(|it| it == answer)
    }
}

/// A work that is being replayed for its notes.
#[derive(Debug)]
pub struct Collector {
    replay: Replay,
    file: String,
    record: WorkMetadata,
    /// The number of passed steps at which the replay stops.
    passed: usize,
    /// The ids and the values of the answers that a check has refused.
    refused: Vec<(String, String)>,
}

impl Collector {
    /// There is none for an exam or a homework, whose questions must not be shown again.
    ///
    /// # Errors
    /// When the lesson's setup has no end.
    pub fn new(work: &Work, lesson: &Lesson) -> Result<Option<Self>, ReplayError> {
        let passed = work.passed.map_or(lesson.steps.len(), |passed| passed as usize);
        if lesson.mode != Mode::Practice || passed == 0 || course::is_incident(&work.lesson) {
            return Ok(None);
        }
        let (file, record) = (work.lesson.clone(), work.record.clone());
        let replay = Replay::new(work, lesson)?;
        Ok(Some(Self { replay, file, record, passed, refused: Vec::new() }))
    }

    /// Plays one event or one input, and gives the notes after the last one.
    ///
    /// # Errors
    /// When the work does not end in reasonable time.
    pub fn step(&mut self) -> Result<Option<Notes>, ReplayError> {
        let known = self.replay.played.inputs.len();
        let has_more = self.replay.step(&mut |_, _| {})?;
        let Played { inputs, player, workbench, .. } = &self.replay.played;
        if let Some(UserInput::Answer { id, value }) = inputs.get(known).map(|it| &it.input)
            && player.is_wrong(id, workbench)
        {
            self.refused.push((id.clone(), value.clone()));
        }
        if has_more && player.current() < self.passed {
            return Ok(None);
        }
        let view = player.view(workbench);
        let mut notes = Notes::default();
        for (place, step) in view.steps.iter().enumerate().take(view.current) {
            let cards = step
                .asks
                .iter()
                .filter_map(|(ask, given)| self.card(&view, place, ask, given.as_deref()?));
            notes.cards.extend(cards);
        }
        notes.summaries.extend(player.finished().then(|| self.summary(view)));
        Ok(Some(notes))
    }

    /// A typed answer and a diagnosis are read from the lab, and cannot be given without it.
    fn card(&self, view: &LessonView, place: usize, ask: &Ask, given: &str) -> Option<Card> {
        let (step, intro) = (&view.steps[place], if place == 0 { &view.intro[..] } else { &[] });
        let player = &self.replay.played.player;
        let is_diagnosis = !ask.guess && (step.hides_clues || player.lesson().is_mystery);
        if ask.choices.is_empty() || given.is_empty() || is_diagnosis {
            return None;
        }
        let card = Card {
            file: self.file.clone(),
            title: view.title.clone(),
            step: place,
            heading: step.heading.clone(),
            context: [intro, &step.body].concat(),
            ask: Ask { guess: false, after: intro.len() + ask.after, ..ask.clone() },
            right: if ask.guess { player.happened(&ask.id)? } else { given }.to_owned(),
            explanation: step.done.clone(),
            date: self.record.step(&step.id).ended.or(self.record.last),
        };
        let earlier = self.refused.iter().filter(|(id, _)| *id == ask.id).map(|it| it.1.as_str());
        earlier.chain([given]).any(|answer| !card.accepts(answer)).then_some(card)
    }

    fn summary(&self, view: LessonView) -> Summary {
        let Played { player, workbench, lines, .. } = &self.replay.played;
        // A lesson also shows commands that are meant to be refused.
        let was_refused = |line: &str| {
            let mut runs = lines.iter().filter(|run| command_line::is_same(line, &run.line));
            runs.clone().next().is_some() && runs.all(|run| run.exit != 0)
        };
        let mut commands: Vec<String> = Vec::new();
        for line in player.lesson().steps.iter().flat_map(taught_commands) {
            let line = player.fill(line, workbench);
            let is_listed = commands.iter().any(|own| command_line::is_same(own, &line));
            if !is_listed && !has_lab_word(&line) && !was_refused(&line) {
                commands.push(line);
            }
        }
        let takeaway = takeaway(&view.closing).to_vec();
        Summary { file: self.file.clone(), title: view.title, takeaway, commands }
    }
}

/// The commands of a step's text. Where the text leaves one to the student, the solution has it.
fn taught_commands(step: &Step) -> impl Iterator<Item = &str> {
    let shown =
        guide::commands(step).map(|(_, line)| line).filter(|line| !line.contains(guide::GAP));
    let solved = step.solutions.iter().take(1).flat_map(|solution| &solution.entries);
    let solved = solved.filter_map(guide::command).map(|(_, line)| line);
    shown.chain(solved.filter(|line| line.starts_with("docker ")))
}

/// The lab's own words, such as `desligar`, exist on no real machine.
fn has_lab_word(line: &str) -> bool {
    let commands = command_line::commands(line);
    let mut programs = commands.iter().filter_map(|command| command.words.first());
    programs.any(|program| !terminal::spellings(program).is_empty())
}

/// The first part of a closing text that has a label, such as **Para guardar**, or else all of it.
fn takeaway(closing: &[Block]) -> &[Block] {
    let has_label = |block: &Block| {
        let Block::Paragraph(words) = block else { return false };
        matches!(words.first(), Some(Inline::Strong(_)))
    };
    let Some(start) = closing.iter().position(has_label) else { return closing };
    let rest = closing[start + 1..].iter().take_while(|block| !has_label(block)).count();
    &closing[start..=start + rest]
}
