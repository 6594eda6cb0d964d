//! The advisers, in the order in which they are asked about an attempt. The first advice counts.
//!
//! An adviser changes nothing. Each has a test of its name in `tests/coach/advisers.rs`.

use super::reason::{hides_request, holds_by_now, spoiling_line};
use super::situation::{Advice, Situation};
use super::{FORGOTTEN_MS, SOON_MS};
use crate::checks::claim::{Claim, Loss, Rule, Value};
use crate::checks::errors;
use crate::checks::subject::Subject;
use crate::coaching::failure::{self, failure};
use crate::coaching::misread::misread;
use crate::coaching::slip::{missing, slip, unknown_flag};
use crate::coaching::waiting::{INTERRUPTED, found_no_machine, unanswered};
use crate::coaching::{common, explain};
use crate::format::lesson::Step;
use crate::player::MessageFrom;
use crate::player::judge::Attempt;
use locale::say;

type Adviser = fn(&Situation<'_>) -> Option<Advice>;

const ADVISERS: &[Adviser] = &[
    // These matter whatever the attempt has achieved.
    lost_object,
    misread_command,
    gone_image,
    // A refusal is told before anything about the step.
    interrupted_wait,
    other_daemon,
    missing_name,
    foreseen_refusal,
    slip_of_the_hand,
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

pub(super) fn advise(situation: &Situation<'_>) -> Advice {
    ADVISERS.iter().find_map(|adviser| adviser(situation)).unwrap_or(Advice::Silence)
}

/// An object that the step needs is gone.
fn lost_object(situation: &Situation<'_>) -> Option<Advice> {
    let fit = situation.common_rule(is_about_needed_object)?;
    Some(Advice::Rule(MessageFrom::Precondition, fit))
}

/// Docker has read the command otherwise than it was meant.
fn misread_command(situation: &Situation<'_>) -> Option<Advice> {
    let text = misread(situation.command?, situation.tongue)?;
    Some(Advice::Say(MessageFrom::Common, text))
}

/// The registry no longer has the image.
fn gone_image(situation: &Situation<'_>) -> Option<Advice> {
    let text = common::gone_image(situation.command?, situation.tongue)?;
    Some(Advice::Say(MessageFrom::Common, text))
}

/// Ctrl+C, or the lack of a route, has ended a command that got no answer.
fn interrupted_wait(situation: &Situation<'_>) -> Option<Advice> {
    let command = situation.refused?;
    let desk = situation.world.desk()?;
    if command.exit != INTERRUPTED && !found_no_machine(desk, &command.terminal) {
        return None;
    }
    if situation.judge.lesson.is_mystery || hides_request(situation.judge, desk, &command.terminal)
    {
        return None;
    }
    let why = unanswered(desk, &command.terminal, &command.text(), situation.tongue)?;
    Some(match situation.own_rule(|_| true) {
        Some(fit) => Advice::Rule(MessageFrom::Rule, fit),
        None => Advice::Say(MessageFrom::Common, why),
    })
}

/// The client has spoken to another machine, of which the rules know nothing.
fn other_daemon(situation: &Situation<'_>) -> Option<Advice> {
    let text = failure::other_daemon(situation.refused?, situation.world.view(), situation.tongue)?;
    Some(Advice::Say(MessageFrom::Common, text))
}

/// A name that nothing has is what went wrong, whatever the command was for.
fn missing_name(situation: &Situation<'_>) -> Option<Advice> {
    let command = situation.refused?;
    let missing = missing(command, situation.tongue);
    let is_of_service = |kind| errors::missing(kind, api::Noun::Service).is_some();
    if missing.is_none() && !command.kinds.iter().any(is_of_service) {
        return None;
    }
    if let Some(fit) = situation.own_rule(is_about_error) {
        return Some(Advice::Rule(MessageFrom::Rule, fit));
    }
    if let Some(text) = missing {
        return Some(Advice::Say(MessageFrom::Common, text));
    }
    Some(Advice::Rule(MessageFrom::Common, situation.common_rule(is_about_error)?))
}

/// A rule of the step knows why the command was refused.
fn foreseen_refusal(situation: &Situation<'_>) -> Option<Advice> {
    let command = situation.refused?;
    let Some(option) = unknown_flag(&command.kinds) else {
        return Some(Advice::Rule(MessageFrom::Rule, situation.own_rule(explains_refusal)?));
    };
    // A misspelt option says nothing of what the command would have done.
    let mut fit = situation.own_rule(|rule| is_about_error(rule) || quotes_option(rule, option))?;
    // A rule for any unknown option knows less than Docker's table of options.
    if !foresees(situation.step, option)
        && let Some(more) = slip(command, situation.judge.lesson.release, situation.tongue)
    {
        fit.text = format!("{} {more}", fit.text);
    }
    Some(Advice::Rule(MessageFrom::Rule, fit))
}

/// The command has a mistake whose meaning is clear.
fn slip_of_the_hand(situation: &Situation<'_>) -> Option<Advice> {
    let text = slip(situation.refused?, situation.judge.lesson.release, situation.tongue)?;
    Some(Advice::Say(MessageFrom::Common, text))
}

/// Docker has told a worker to join a swarm, which the common rules would repeat.
fn told_to_join(situation: &Situation<'_>) -> Option<Advice> {
    let text = failure::told_to_join(situation.refused?, situation.world.view(), situation.tongue)?;
    Some(Advice::Say(MessageFrom::Common, text))
}

/// A common rule knows why the command was refused.
fn common_refusal(situation: &Situation<'_>) -> Option<Advice> {
    situation.refused?;
    Some(Advice::Rule(MessageFrom::Common, situation.common_rule(explains_refusal)?))
}

/// The command has made a lost object again. The rules would take it for a try at the step.
fn brought_back(situation: &Situation<'_>) -> Option<Advice> {
    if !situation.judge.has_brought_back(situation.command?) {
        return None;
    }
    Some(remind_later(situation))
}

/// Any rule of the step fits. A refusal that nobody has explained is quoted before it.
fn rule_of_the_step(situation: &Situation<'_>) -> Option<Advice> {
    let mut fit = situation.own_rule(|_| true)?;
    if let Some(failure) = situation.refused.and_then(|own| failure(own, situation.tongue)) {
        fit.text.insert_str(0, &failure);
    }
    Some(Advice::Rule(MessageFrom::Rule, fit))
}

/// The attempt was right. It may still come to nothing, and something may have been forgotten.
fn on_the_way(situation: &Situation<'_>) -> Option<Advice> {
    (situation.is_forward || situation.is_expected).then(|| remind_later(situation))
}

/// Any common rule fits. In a mystery, those about the cluster alone would be clues. No common
/// rule knows a solution's command better than its lesson does.
fn common_rule(situation: &Situation<'_>) -> Option<Advice> {
    let is_mystery = situation.judge.lesson.is_mystery;
    let is_right = situation.is_of_solution && !situation.has_failed();
    let fit = situation
        .common_rule(|rule| if explains_refusal(rule) { !is_right } else { !is_mystery })?;
    Some(Advice::Rule(MessageFrom::Common, fit))
}

/// The right command was typed on a machine that is not the one meant.
fn wrong_machine(situation: &Situation<'_>) -> Option<Advice> {
    let done = situation.judge.command_of(situation.by)?;
    let scene = situation.scene();
    let wanted = situation.judge.open_lines().filter(|(_, line)| !line.mode.never);
    for claim in wanted.flat_map(|(_, line)| &line.claims) {
        let Claim::Ran { glob: Value::Text(pattern), on: Some(on), failing } = claim else {
            continue;
        };
        let pattern = scene.fill(pattern);
        if scene.ran(done, &pattern, None, *failing, false)
            && !scene.ran(done, &pattern, Some(on), *failing, false)
        {
            let place = explain::meant(on, scene.tongue, &|reference| scene.look_up(reference));
            let machine = &done.finished.machine;
            let text = say!(scene.tongue => "coach.wrong-machine", machine, place);
            return Some(Advice::Say(MessageFrom::Common, text));
        }
    }
    None
}

/// No guess is wrong.
fn guess(situation: &Situation<'_>) -> Option<Advice> {
    situation.is_guess().then_some(Advice::Silence)
}

/// An answer is not the one that its line asks for.
fn wrong_answer(situation: &Situation<'_>) -> Option<Advice> {
    let Attempt::Answer(question) = situation.by else { return None };
    let (index, line) = situation.judge.open_line_about(question)?;
    // A right answer may only be waiting for its line's turn.
    if line.then && !situation.judge.is_wrong(question, situation.world) {
        return None;
    }
    let reason = situation.reason(index, line);
    (!reason.author.is_empty()).then(|| Advice::Say(MessageFrom::Assertion, reason.text()))
}

/// The command's own error is quoted, with what the step still needs.
fn unexplained_refusal(situation: &Situation<'_>) -> Option<Advice> {
    let failure = failure(situation.refused?, situation.tongue)?;
    let (index, line) = situation.open_line()?;
    let text = failure + &situation.reason(index, line).text();
    Some(Advice::Say(MessageFrom::Assertion, text.trim_end().to_owned()))
}

/// The attempt's effect may still come. What failed brings nothing, however long one waits.
fn patience(situation: &Situation<'_>) -> Option<Advice> {
    if situation.has_failed() {
        return None;
    }
    let (_, line) = situation.open_line()?;
    let is_fault = situation.by == Attempt::Fault
        || situation.command.is_some_and(|command| shell::is_fault(&command.words));
    let has_changed = situation.command.is_some_and(|command| command.changes_state);
    let is_quiet = situation.world.desk().is_some_and(|desk| desk.lab().quiet());
    let ms = match line.mode.within_ms {
        Some(ms) if is_fault || !is_quiet => ms,
        // Nothing is under way but what beats all the time, and that may still bring it.
        Some(ms) if has_changed => ms.min(SOON_MS),
        None if is_fault => SOON_MS,
        Some(_) | None => 0,
    };
    (ms > 0).then_some(Advice::Wait { ms })
}

/// The first open line says what it needs.
fn open_line(situation: &Situation<'_>) -> Option<Advice> {
    let (index, line) = situation.open_line()?;
    if holds_by_now(line, &situation.scene()) {
        return Some(Advice::Wait { ms: FORGOTTEN_MS });
    }
    let text = situation.reason(index, line).text();
    // What holds already only has to go on, and then there may be more to do.
    let holds = situation.judge.lines.get(index).is_some_and(|line| line.holds_since.is_some());
    if !situation.has_failed() && (holds || text.is_empty()) {
        return Some(Advice::Wait { ms: FORGOTTEN_MS });
    }
    Some(Advice::Explain { line: index, text })
}

/// The advice after a right attempt. Only a step that can no longer pass is spoken of at once.
fn remind_later(situation: &Situation<'_>) -> Advice {
    if let Some((index, line)) = spoiling_line(situation.judge) {
        return Advice::Explain { line: index, text: situation.reason(index, line).text() };
    }
    match situation.open_line() {
        Some((_, line)) if !situation.is_guess() => {
            Advice::Wait { ms: line.mode.within_ms.unwrap_or(FORGOTTEN_MS) }
        }
        Some(_) | None => Advice::Silence,
    }
}

fn is_about_needed_object(rule: &Rule) -> bool {
    matches!(rule.when.as_slice(), [Claim::Lost(Loss::Needed(_))])
}

fn is_about_error(rule: &Rule) -> bool {
    rule.when.iter().any(|claim| claim.subject() == Subject::Error)
}

fn explains_refusal(rule: &Rule) -> bool {
    rule.when.iter().any(Claim::explains_refusal)
}

fn quotes_option(rule: &Rule, option: &str) -> bool {
    rule.when.iter().any(|claim| {
        matches!(claim, Claim::Ran { glob: Value::Text(text), .. } if text.contains(option))
    })
}

/// Whether a rule of the step names this wrong option.
fn foresees(step: &Step, option: &str) -> bool {
    step.feedback.iter().flat_map(|rule| &rule.when).any(|claim| {
        matches!(claim, Claim::Ran { glob: Value::Text(text), .. }
            | Claim::Error(_, Value::Text(text)) if text.contains(&format!("--{option}")))
    })
}
