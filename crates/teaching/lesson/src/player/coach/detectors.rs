//! The detectors, in the order of their rank. The first advice that may be told counts.
//!
//! A detector changes nothing. Each has a test in `tests/integration/coach/detectors.rs`.

use super::command;
use super::diagnosis::{Diagnosis, Kind, Part};
use super::reason::{self, hides_request, holds_by_now, spoiling_line};
use super::rules::Fit;
use super::situation::{Advice, Situation};
use super::timer::{AT_ONCE_MS, FORGOTTEN_MS, STUCK_MS};
use crate::checks::condition::{Condition, Loss, Rule, Value};
use crate::checks::errors;
use crate::checks::subject::Subject;
use crate::explanations::failure::{self, failure};
use crate::explanations::file_error::FileError;
use crate::explanations::misread::misread;
use crate::explanations::typos::{missing, slip, unknown_flag};
use crate::explanations::waiting::{INTERRUPTED, found_no_machine, unanswered};
use crate::explanations::{common, explain};
use crate::format::lesson::Step;
use crate::player::State;
use crate::player::judge::Attempt;
use api::{Note, note};

type Detector = fn(&Situation<'_>) -> Option<Advice>;

/// After so many attempts without progress a student counts as stuck.
const VAIN_ATTEMPTS: usize = 2;

const DETECTORS: &[Detector] = &[
    // These matter whatever the attempt has achieved.
    lost_object,
    misread_command,
    gone_image,
    // A refusal is explained, and a specific cause comes before a generic text.
    interrupted_wait,
    other_daemon,
    missing_name,
    foreseen_refusal,
    slip_of_the_hand,
    typo,
    own_change,
    told_to_join,
    common_refusal,
    // The attempt may have been a right one.
    brought_back,
    rule_of_the_step,
    on_the_way,
    // The attempt has led nowhere.
    common_rule,
    wrong_machine,
    guess,
    wrong_answer,
    // Nobody knows the mistake, so the open line speaks.
    unexplained_refusal,
    patience,
    open_line,
];

pub(super) fn detect(situation: &Situation<'_>) -> Advice {
    let is_allowed = |advice: &Advice| match advice {
        Advice::Say(diagnosis) => diagnosis.kind.may_be_told(situation.judge),
        Advice::Wait { .. } | Advice::Silence => true,
    };
    let mut all = DETECTORS.iter().filter_map(|detector| detector(situation));
    all.find(is_allowed).unwrap_or(Advice::Silence)
}

fn phrase(kind: Kind, found: Option<Note>) -> Option<Advice> {
    Some(Advice::Say(Diagnosis::phrase(kind, found?)))
}

fn rule(kind: Kind, found: Option<Fit>) -> Option<Advice> {
    Some(Advice::Say(Diagnosis::rule(kind, found?)))
}

/// An object that the step needs is gone.
fn lost_object(situation: &Situation<'_>) -> Option<Advice> {
    rule(Kind::Loss, situation.common_rule(is_about_needed_object))
}

/// Docker has read the command otherwise than it was meant.
fn misread_command(situation: &Situation<'_>) -> Option<Advice> {
    phrase(Kind::Error, misread(situation.command?))
}

/// The registry no longer has the image.
fn gone_image(situation: &Situation<'_>) -> Option<Advice> {
    phrase(Kind::Error, common::gone_image(situation.command?))
}

/// Ctrl+C, or the lack of a route, has ended a command that got no answer.
fn interrupted_wait(situation: &Situation<'_>) -> Option<Advice> {
    let (command, workbench) = situation.refused.zip(situation.world.workbench())?;
    let has_waited = command.exit == INTERRUPTED || found_no_machine(workbench, &command.terminal);
    let is_hidden = !Kind::State.may_be_told(situation.judge)
        || hides_request(situation.judge, workbench, &command.terminal);
    if !has_waited || is_hidden {
        return None;
    }
    let why = unanswered(workbench, &command.terminal, &command.text())?;
    rule(Kind::Rule, situation.own_rule(|_| true)).or_else(|| phrase(Kind::State, Some(why)))
}

/// The client has spoken to another machine, of which the rules know nothing.
fn other_daemon(situation: &Situation<'_>) -> Option<Advice> {
    phrase(Kind::Error, failure::other_daemon(situation.refused?, situation.world.view()))
}

/// A name that nothing has is what went wrong, whatever the command was for.
fn missing_name(situation: &Situation<'_>) -> Option<Advice> {
    let command = situation.refused?;
    let missing = missing(command);
    let is_of_service = |kind| errors::missing(kind, api::Noun::Service).is_some();
    if missing.is_none() && !command.kinds.iter().any(is_of_service) {
        return None;
    }
    rule(Kind::Rule, situation.own_rule(is_about_error))
        .or_else(|| typo(situation).filter(|_| Kind::Typo.may_be_told(situation.judge)))
        .or_else(|| phrase(Kind::Error, missing))
        .or_else(|| rule(Kind::Error, situation.common_rule(is_about_error)))
}

/// A rule of the step knows why the command was refused.
fn foreseen_refusal(situation: &Situation<'_>) -> Option<Advice> {
    let command = situation.refused?;
    let Some(option) = unknown_flag(&command.kinds) else {
        return rule(Kind::Rule, situation.own_rule(explains_refusal));
    };
    // A rule for any unknown option knows less than Docker's table of options.
    if !foresees(situation.step, option) && slip(command, situation.judge.lesson.release).is_some()
    {
        return None;
    }
    // A misspelt option says nothing of what the command would have done.
    rule(Kind::Rule, situation.own_rule(|rule| is_about_error(rule) || quotes_option(rule, option)))
}

/// The command has a mistake whose meaning is clear.
fn slip_of_the_hand(situation: &Situation<'_>) -> Option<Advice> {
    phrase(Kind::Error, slip(situation.refused?, situation.judge.lesson.release))
}

/// A command with an error is the solution's but for a letter, an order or the terminal.
fn typo(situation: &Situation<'_>) -> Option<Advice> {
    let command = situation.command.filter(|_| !situation.is_forward && !situation.is_expected)?;
    if !command.failed() && situation.common_rule(is_about_error).is_none() {
        return None;
    }
    phrase(Kind::Typo, command::typo(command, situation.judge, situation.world))
}

/// A request or a wait has failed, and something that she has made contradicts a check.
fn own_change(situation: &Situation<'_>) -> Option<Advice> {
    let done = situation.judge.command_of(situation.by)?;
    let is_symptom = !done.sent.is_empty() || done.finished.exit == INTERRUPTED;
    if !is_symptom || !done.finished.failed() || situation.is_forward || situation.is_expected {
        return None;
    }
    let own = situation.own_rule(|_| true).filter(|_| situation.refused.is_none());
    let found = Diagnosis { kind: Kind::Symptom, ..situation.contradiction()?.clone() };
    rule(Kind::Rule, own).or(Some(Advice::Say(found)))
}

/// Docker has told a worker to join a swarm, which the common rules would repeat.
fn told_to_join(situation: &Situation<'_>) -> Option<Advice> {
    phrase(Kind::Error, failure::told_to_join(situation.refused?, situation.world.view()))
}

/// A common rule knows why the command was refused.
fn common_refusal(situation: &Situation<'_>) -> Option<Advice> {
    situation.refused?;
    rule(Kind::Error, situation.common_rule(explains_refusal))
}

/// The command has made a lost object again. The rules would take it for a try at the step.
fn brought_back(situation: &Situation<'_>) -> Option<Advice> {
    situation.judge.has_brought_back(situation.command?).then(|| remind_later(situation))
}

/// Any rule of the step fits. A refusal that nobody has explained is its cause.
fn rule_of_the_step(situation: &Situation<'_>) -> Option<Advice> {
    let fit = situation.own_rule(|_| true)?;
    let Some(error) = situation.refused.and_then(failure) else {
        return rule(Kind::Rule, Some(fit));
    };
    let fix = Some(Part::Rule(fit));
    Some(Advice::Say(Diagnosis { fix, ..Diagnosis::phrase(Kind::Rule, error) }))
}

/// The attempt was right. It may still come to nothing, and something may have been forgotten.
fn on_the_way(situation: &Situation<'_>) -> Option<Advice> {
    (situation.is_forward || situation.is_expected).then(|| remind_later(situation))
}

/// A common rule fits. One that only guesses from an accepted command waits until she is stuck,
/// since the command may be a part of another right way.
fn common_rule(situation: &Situation<'_>) -> Option<Advice> {
    let is_right = situation.is_of_solution && !situation.has_failed();
    let may_tell_state = Kind::State.may_be_told(situation.judge);
    let fit = situation
        .common_rule(|rule| if explains_refusal(rule) { !is_right } else { may_tell_state })?;
    let has_evidence = situation.has_failed() || situation.judge.broken_lines().next().is_some();
    if has_evidence || is_about_error(&fit.rule) || !explains_refusal(&fit.rule) {
        return rule(Kind::Error, Some(fit));
    }
    let then = Some(Diagnosis::rule(Kind::Error, fit));
    Some(Advice::Wait { ms: until_stuck_ms(situation), then })
}

/// The right command was typed on a machine that is not the one that a check names.
fn wrong_machine(situation: &Situation<'_>) -> Option<Advice> {
    let done = situation.judge.command_of(situation.by)?;
    let scene = situation.scene();
    let wanted = situation.judge.open_lines().filter(|(_, line)| !line.mode.never);
    for condition in wanted.flat_map(|(_, line)| &line.conditions) {
        let Condition::Ran { glob: Value::Text(pattern), on: Some(on), failing } = condition else {
            continue;
        };
        let pattern = scene.fill(pattern);
        if scene.ran(done, &pattern, None, *failing, false)
            && !scene.ran(done, &pattern, Some(on), *failing, false)
        {
            let place = explain::meant(on, scene.language, &|reference| scene.look_up(reference));
            let machine = &done.finished.machine;
            return phrase(Kind::Error, Some(note!("coach.wrong-machine", machine, place)));
        }
    }
    None
}

/// No guess is wrong.
fn guess(situation: &Situation<'_>) -> Option<Advice> {
    situation.is_guess().then_some(Advice::Silence)
}

/// An answer is not the one that its line asks for, or comes before the checks above that line.
fn wrong_answer(situation: &Situation<'_>) -> Option<Advice> {
    let Attempt::Answer(question) = situation.by else { return None };
    let (index, line) = situation.judge.open_line_about(question)?;
    if let Some((earlier, _)) = situation.judge.open_line_before(question) {
        return Some(Advice::Say(Diagnosis::open_line(earlier)));
    }
    let is_wrong = situation.judge.is_wrong(question, situation.world);
    // A right answer may only be waiting for its line's turn.
    if line.then && !is_wrong {
        return None;
    }
    let form = command::form_of_answer(question, situation.judge, situation.world);
    let has_words = !reason::told(situation.judge, index, situation.world).author.is_empty();
    let plain = Diagnosis { line: None, ..Diagnosis::open_line(index) };
    let is_typed = situation.step.asks.iter().any(|it| it.id == question && it.choices.is_empty());
    let misread = (is_wrong && is_typed).then(|| note!("coach.wrong-answer"));
    phrase(Kind::Form, form.filter(|_| is_wrong))
        .or(has_words.then_some(Advice::Say(plain)))
        .or_else(|| phrase(Kind::Plain, misread))
}

/// The command's own error is quoted, with its line in a file or what the step still needs.
fn unexplained_refusal(situation: &Situation<'_>) -> Option<Advice> {
    let command = situation.refused?;
    let error = failure(command)?;
    let fix = Some(
        match situation.world.workbench().and_then(|workbench| FileError::of(command, workbench)) {
            Some(FileError { line, path, .. }) => {
                Part::Phrase(note!("coach.compare.line-of-file", line, file = path))
            }
            None => Part::Line(situation.open_line()?.0),
        },
    );
    Some(Advice::Say(Diagnosis { fix, ..Diagnosis::phrase(Kind::Plain, error) }))
}

/// An accepted command hears nothing at first. Its effect may still come, or its next command.
fn patience(situation: &Situation<'_>) -> Option<Advice> {
    if situation.has_failed() {
        return None;
    }
    let (index, line) = situation.open_line()?;
    let is_answer = matches!(situation.by, Attempt::Answer(_));
    let is_fault = situation.by == Attempt::Fault
        || situation.command.is_some_and(|command| terminal::is_fault(&command.words));
    let progress = situation.judge.lines.get(index);
    let has_broken = progress.is_some_and(|progress| progress.state == State::Broken);
    let is_quiet = situation.world.workbench().is_some_and(|workbench| workbench.lab().quiet());
    // What holds already only has to go on, and then there may be more to do.
    let holds = progress.is_some_and(|progress| progress.holds_since.is_some());
    let ms = match line.mode.within_ms {
        Some(ms) if is_fault || !is_quiet => ms,
        _ if is_fault => STUCK_MS,
        _ if holds || holds_by_now(line, &situation.scene()) => FORGOTTEN_MS,
        _ if is_answer || has_broken || spoiling_line(situation.judge).is_some() => return None,
        within => within.unwrap_or(STUCK_MS).min(until_stuck_ms(situation)),
    };
    let command = situation.command;
    let then = command.and_then(|own| command::of_accepted(own, situation.judge, situation.world));
    Some(Advice::Wait { ms, then })
}

/// The first open line says what it needs.
fn open_line(situation: &Situation<'_>) -> Option<Advice> {
    let (index, line) = situation.open_line()?;
    if holds_by_now(line, &situation.scene()) {
        return Some(Advice::Wait { ms: FORGOTTEN_MS, then: None });
    }
    Some(Advice::Say(Diagnosis::open_line(index)))
}

fn until_stuck_ms(situation: &Situation<'_>) -> u64 {
    if situation.judge.vain_attempts() >= VAIN_ATTEMPTS { AT_ONCE_MS } else { STUCK_MS }
}

/// The advice after a right attempt. Only a step that can no longer pass is spoken of at once.
fn remind_later(situation: &Situation<'_>) -> Advice {
    if let Some((index, _)) = spoiling_line(situation.judge) {
        return Advice::Say(Diagnosis::open_line(index));
    }
    match situation.open_line() {
        Some((_, line)) if !situation.is_guess() => {
            Advice::Wait { ms: line.mode.within_ms.unwrap_or(FORGOTTEN_MS), then: None }
        }
        Some(_) | None => Advice::Silence,
    }
}

fn is_about_needed_object(rule: &Rule) -> bool {
    matches!(rule.when.as_slice(), [Condition::Lost(Loss::Needed(_))])
}

fn is_about_error(rule: &Rule) -> bool {
    rule.when.iter().any(|condition| condition.subject() == Subject::Error)
}

fn explains_refusal(rule: &Rule) -> bool {
    rule.when.iter().any(Condition::explains_refusal)
}

fn quotes_option(rule: &Rule, option: &str) -> bool {
    rule.when.iter().any(|condition| {
        matches!(condition, Condition::Ran { glob: Value::Text(text), .. } if text.contains(option))
    })
}

/// Whether a rule of the step names this wrong option.
fn foresees(step: &Step, option: &str) -> bool {
    step.feedback.iter().flat_map(|rule| &rule.when).any(|condition| {
        matches!(condition, Condition::Ran { glob: Value::Text(text), .. }
            | Condition::Error(_, Value::Text(text)) if text.contains(&format!("--{option}")))
    })
}
