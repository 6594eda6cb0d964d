//! Sets a typed command beside the solutions' lines. A difference is no evidence by itself, so it
//! is told only of a command with an error, or to a student who is stuck.

mod meant;
mod typo;

use super::diagnosis::Diagnosis;
use super::reason::line_to_explain;
use crate::checks::environment::Environment;
use crate::checks::eval::bare;
use crate::player::judge::Judge;
use crate::script::transcript::Action;
use api::{Note, note};
use terminal::Finished;
use typo::Pair;

/// A longer command is quoted by its name alone.
const MAX_QUOTED_BYTES: usize = 60;

pub(super) fn quoted(words: &[String]) -> String {
    let line = words.join(" ");
    if line.len() <= MAX_QUOTED_BYTES { line } else { terminal::command_line::name(words) }
}

/// Why a command has an error, if a line of a solution is nearly the same.
pub(super) fn typo(last: &Finished, judge: &Judge, world: &dyn Environment) -> Option<Note> {
    let scene = judge.scene(world, 0);
    file_elsewhere(last, judge)
        .or_else(|| answer_at_prompt(last, judge, world))
        .or_else(|| Pair::new(last, judge, &scene)?.typo())
}

/// A machine's name or a number alone is no command, and the step has a question to type into.
fn answer_at_prompt(last: &Finished, judge: &Judge, world: &dyn Environment) -> Option<Note> {
    let [word] = last.words.as_slice() else { return None };
    judge.step()?.asks.iter().find(|ask| ask.choices.is_empty())?;
    let is_value = world.view().machine(word).is_some() || word.parse::<u32>().is_ok();
    is_value.then(|| note!("coach.contrast.answer-at-prompt", word))
}

/// An accepted command is a solution's, but on another machine or outside its container.
pub(super) fn of_accepted(
    last: &Finished,
    judge: &Judge,
    world: &dyn Environment,
) -> Option<Diagnosis> {
    let scene = judge.scene(world, 0);
    let phrase = Pair::new(last, judge, &scene)?.misplaced()?;
    Some(Diagnosis::finding(phrase, line_to_explain(judge, world)?.0))
}

/// A file of the lesson that was looked for on another machine.
fn file_elsewhere(last: &Finished, judge: &Judge) -> Option<Note> {
    judge.lesson.files.iter().find_map(|(machine, path, _)| {
        let file = path.rsplit('/').next()?;
        let is_missed = last.stderr.contains(file) && last.stderr.contains("o such file");
        (is_missed && *machine != last.machine)
            .then(|| note!("coach.contrast.file-elsewhere", file, machine))
    })
}

/// A typed answer that is another kind of thing than the solution's.
pub(super) fn form_of_answer(
    question: &str,
    judge: &Judge,
    world: &dyn Environment,
) -> Option<Note> {
    let step = judge.step()?;
    step.asks.iter().find(|ask| ask.id == question && ask.choices.is_empty() && !ask.guess)?;
    let meant = step.solutions.first()?.entries.iter().find_map(|entry| {
        let Action::Answer { id, value } = &entry.action else { return None };
        (id == question).then(|| judge.scene(world, 0).fill(value))
    })?;
    let given = bare(judge.answers.get(question)?).to_ascii_lowercase();
    let is_machine = |word: &str| world.view().machine(word).is_some();
    let is_number = |word: &str| word.parse::<u16>().is_ok();
    if is_machine(&meant) && !is_machine(&given) {
        return Some(note!("coach.contrast.answer-a-machine"));
    }
    (is_number(&meant) && !is_number(&given)).then(|| note!("coach.contrast.answer-a-number"))
}
