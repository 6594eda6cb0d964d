//! Makes steps of a tape. A step that is recorded again inherits what was typed for the former one.

use super::edits::Aside;
use super::retake::{self, Retake};
use super::source::Source;
use super::tape::{Mark, Tape};
use super::{Offer, OutlineStep, Recording, Take, drawn, goals, offers, recovery};
use crate::draft::changes::{Statement, Weight};
use crate::draft::sandbox::Stage;
use crate::draft::write;
use lesson::checks::condition::Line;
use lesson::format::draw::{self, Drawn};
use lesson::script::transcript::{Action, Entry};
use locale::say;

impl Recording {
    /// Adds the tape's first step at the lab's place. Says whether a check can see any of it.
    pub(super) fn add_step(&mut self, stage: &mut Stage, tape: &mut Tape, end: Mark) -> bool {
        let place = self.steps_in_lab().end;
        let former = self.take_former(place);
        let source = self.source.as_deref().map(Source::read);
        let origin = former.as_ref().and_then(|former| former.take.origin);
        let written = source.as_ref().zip(origin).map(|(source, at)| &source.lesson.steps[at]);

        let start = stage.clone();
        let retake = retake::step(stage, tape);
        let entries = retake.solution.clone();
        let conditions =
            String::from_iter(retake.statements.iter().map(|own| own.condition.as_str()));
        let lets = tape.names.lets(&(write::transcript(&entries) + &conditions));
        let offers = offers::confirmed(stage, &lets, retake);
        let is_seen = !offers.is_empty();
        let mut outline = OutlineStep { offers, ..OutlineStep::default() };
        let mut take = Take {
            lets,
            solution: write::transcript(&with_answers(&entries, written)),
            traffic: tape.traffic.take(),
            dropped_files: std::mem::take(&mut tape.dropped_files),
            end,
            ..Take::default()
        };
        if let Some(source) = &source {
            take.drawn = drawn::meant(&source.lesson, &source.section(origin));
            name_draws(&mut outline.offers, &take.drawn);
        }
        if self.is_mystery {
            let recovered = recovery::offers(&start, &take.lets, &entries);
            goals::ask_only_for(recovered, &mut outline.offers, &mut take);
        }
        if let Some(former) = former {
            let lets = [bindings(written), take.lets.clone()].concat();
            let values = source.as_ref().map_or(&[][..], |source| &source.lesson.drawn);
            let held = still_true(&former.outline.offers, start, &lets, entries, values);
            inherit(former, &held, &mut outline, &mut take);
        }
        if written.is_some_and(|step| step.solutions.len() > 1) {
            outline.remarks.push(say!("draft.remark.other-solutions"));
        }
        self.outline.steps.insert(place, outline);
        self.takes.insert(place, take);
        is_seen
    }

    /// The step that the next recorded one replaces.
    fn take_former(&mut self, place: usize) -> Option<Aside> {
        if std::mem::take(&mut self.cursor.is_redo) {
            self.cursor.later -= 1;
            return Some(self.lift(place));
        }
        let reopened = self.aside.iter().rposition(|step| step.is_reopened)?;
        Some(self.aside.remove(reopened))
    }
}

pub(super) fn name_draws(offers: &mut [Offer], values: &[Drawn]) {
    for Offer { condition, sentence, rule, .. } in offers {
        for text in [condition, sentence].into_iter().chain(rule) {
            *text = drawn::in_text(text, values);
        }
    }
}

/// The recorder sees no questions, so their answers pass from the written solution to the new one.
/// A guess stays before the commands.
fn with_answers(recorded: &[Entry], written: Option<&lesson::Step>) -> Vec<Entry> {
    let is_answer = |entry: &&Entry| matches!(entry.action, Action::Answer { .. });
    let former =
        written.and_then(|step| step.solutions.first()).map_or(&[][..], |way| &way.entries);
    let (guesses, rest) = former.split_at(former.iter().take_while(is_answer).count());
    guesses.iter().chain(recorded).chain(rest.iter().filter(is_answer)).cloned().collect()
}

fn binds(line: &Line) -> bool {
    line.conditions.iter().any(|condition| condition.binding().is_some())
}

/// The `let` lines of a written step.
pub(super) fn bindings(written: Option<&lesson::Step>) -> Vec<String> {
    let lines = written.iter().flat_map(|step| &step.check.lines).filter(|line| binds(line));
    lines.map(|line| line.source.clone()).collect()
}

/// Whether a line is about something that no recording decides: an answer, a name or a par.
pub(super) fn is_beyond_recording(condition: &str) -> bool {
    offers::parsed(condition)
        .is_some_and(|line| line.judges_answer() || line.is_par() || binds(&line))
}

/// For each former offer, whether it is ticked and the new solution makes it true as well.
fn still_true(
    former: &[Offer],
    mut start: Stage,
    lets: &[String],
    solution: Vec<Entry>,
    values: &[Drawn],
) -> Vec<bool> {
    // Each line is judged by itself, so none may wait for those above it.
    let alone = |offer: &Offer| {
        draw::filled(offer.condition.trim_start_matches("then "), values).trim_end().to_owned()
    };
    let ticked = former.iter().filter(|offer| offer.is_ticked).map(alone);
    let statements = ticked.filter(|condition| !is_beyond_recording(condition));
    let statements =
        statements.map(|condition| Statement::new(Weight::Optional, condition, String::new()));
    let retake = Retake { solution, statements: statements.collect() };
    let held = offers::confirmed(&mut start, lets, retake);
    let holds = |condition: &str| {
        is_beyond_recording(condition) || held.iter().any(|own| own.condition == condition)
    };
    former.iter().map(|offer| offer.is_ticked && holds(&alone(offer))).collect()
}

/// A former sentence keeps its tick while it holds. One that a person wrote stays in any case.
fn inherit(former: Aside, held: &[bool], outline: &mut OutlineStep, take: &mut Take) {
    let mut kept = Vec::new();
    for (mut offer, &holds) in former.outline.offers.into_iter().zip(held) {
        let is_typed = former.take.is_written(&offer);
        if let Some(same) = outline.offers.iter().position(|new| new.condition == offer.condition) {
            outline.offers.remove(same);
        } else if !holds && !is_typed {
            continue;
        } else if !holds && std::mem::take(&mut offer.is_ticked) {
            let sentence =
                if offer.sentence.is_empty() { &offer.condition } else { &offer.sentence };
            outline.remarks.push(say!("draft.remark.no-longer", sentence));
        }
        kept.push(offer);
    }
    outline.offers.splice(..0, kept);
    outline.offers.sort_by_key(|offer| !offer.is_ticked);
    outline.heading = former.outline.heading;
    outline.text = former.outline.text;
    take.id = former.take.id;
    take.origin = former.take.origin;
    take.reworded = former.take.reworded;
    take.gives_files = former.take.gives_files;
    if take.gives_files && take.dropped_files.is_empty() {
        take.dropped_files = former.take.dropped_files;
    }
}
