//! The words with which a teacher records a lesson in the terminal, such as `record step`.

use super::session::Session;
use anyhow::{Context, Result, ensure};
use authoring::recorder::{OutlineStep, Recording};
use locale::say;

/// What a line that begins with `record` asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Wish {
    /// The lesson starts here, with this title.
    Start(String),
    /// The step ends here, with this heading.
    Step(String),
    /// Exactly the sentences with these numbers are to be ticked.
    Tick(String),
    /// One more paragraph for the last step, or else for the introduction.
    Text(String),
    /// The last step goes on.
    Back,
    Help,
}

impl Wish {
    /// Reads the words behind `record`.
    pub(super) fn read(words: &str) -> Self {
        let (word, rest) = words.split_once(' ').unwrap_or((words, ""));
        let rest = rest.trim().to_owned();
        match word {
            "start" | "inicio" | "início" => Self::Start(rest),
            "step" | "passo" | "paso" => Self::Step(rest),
            "tick" | "marcar" => Self::Tick(rest),
            "text" | "texto" => Self::Text(rest),
            "back" | "voltar" | "volver" => Self::Back,
            _ => Self::Help,
        }
    }
}

/// Carries a wish out, and gives the lines of the answer.
pub(super) fn carry_out(session: &mut Session, wish: Wish) -> Vec<String> {
    let answer = match wish {
        Wish::Start(title) => start(session, title),
        Wish::Step(heading) => end_step(session, heading),
        Wish::Tick(numbers) => started(session).and_then(|recording| tick(recording, &numbers)),
        Wish::Text(text) => started(session).map(|recording| add_text(recording, &text)),
        Wish::Back => started(session).map(|recording| {
            recording.reopen_step();
            vec![next_step(recording)]
        }),
        Wish::Help => Ok(say!("enxame.record.words").lines().map(str::to_owned).collect()),
    };
    answer.unwrap_or_else(|refusal| vec![refusal.to_string()])
}

fn started(session: &mut Session) -> Result<&mut Recording> {
    session.recording.as_mut().with_context(|| say!("enxame.record.not-started"))
}

fn next_step(recording: &Recording) -> String {
    say!("enxame.record.next", number = recording.outline.steps.len() + 1)
}

fn start(session: &mut Session, title: String) -> Result<Vec<String>> {
    let is_empty = session.recording.as_ref().is_none_or(|own| own.outline.steps.is_empty());
    ensure!(is_empty, say!("enxame.record.started"));
    let mut recording = Recording::start(&session.work(), session.player().lesson())?;
    recording.outline.title = title;
    let mut lines = recording.outline.remarks.clone();
    lines.push(next_step(&recording));
    session.recording = Some(recording);
    Ok(lines)
}

/// Without a `record start`, the lesson starts where the lab did.
fn end_step(session: &mut Session, heading: String) -> Result<Vec<String>> {
    let work = session.work();
    let lesson = session.history.playthrough().player().lesson();
    let recording =
        session.recording.get_or_insert_with(|| Recording::from_beginning(&work, lesson));
    let known = recording.outline.steps.len();
    recording.end_step(&work, lesson)?;
    // A reopened step has its heading already.
    if !heading.is_empty() {
        recording.outline.steps[known].heading = heading;
    }
    let mut lines = listed(recording);
    lines.push(say!("enxame.record.ended"));
    Ok(lines)
}

fn tick(recording: &mut Recording, numbers: &str) -> Result<Vec<String>> {
    let first = recording.first_of_last_steps();
    let steps = recording.outline.steps[first..].iter_mut();
    let offers = Vec::from_iter(steps.flat_map(|step| &mut step.offers));
    ensure!(!offers.is_empty(), say!("enxame.record.next", number = 1));
    let mut chosen = Vec::new();
    for word in numbers.split([' ', ',']).filter(|word| !word.is_empty()) {
        let number = word.parse().ok().filter(|number| (1..=offers.len()).contains(number));
        chosen.push(
            number.with_context(|| say!("enxame.record.no-number", word, last = offers.len()))?,
        );
    }
    // Without numbers the sentences are only shown again.
    for (number, offer) in (1..).zip(offers).filter(|_| !chosen.is_empty()) {
        offer.is_ticked = chosen.contains(&number);
    }
    Ok(listed(recording))
}

fn add_text(recording: &mut Recording, paragraph: &str) -> Vec<String> {
    let outline = &mut recording.outline;
    let text = outline.steps.last_mut().map_or(&mut outline.intro, |step| &mut step.text);
    *text = format!("{text}\n\n{paragraph}").trim().to_owned();
    let last = recording.overview().steps.pop().unwrap_or_default();
    let warnings = last.unnamed.iter().map(|own| say!("page.record.unnamed", value = own.value));
    warnings.chain([next_step(recording)]).collect()
}

/// The steps that have ended last, with one row of numbers for all their sentences.
fn listed(recording: &Recording) -> Vec<String> {
    let mut lines = Vec::new();
    let mut numbers = 1..;
    for (number, step) in (1..).zip(&recording.outline.steps).skip(recording.first_of_last_steps())
    {
        let OutlineStep { offers, remarks, was_cut_off, .. } = step;
        lines.push(say!("page.record.step", number));
        lines.extend(was_cut_off.then(|| say!("page.record.cut")));
        lines.extend_from_slice(remarks);
        for (offer, number) in offers.iter().zip(&mut numbers) {
            let mark = if offer.is_ticked { 'x' } else { ' ' };
            lines.push(format!("{number:>3} [{mark}] {}", offer.sentence));
        }
    }
    lines
}
