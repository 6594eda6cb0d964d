//! What is said after an attempt: at most one message, in the format's order.
//!
//! It judges no line anew and passes no step.

use super::{Answered, FORGOTTEN_MS, Ground, MessageFrom, Player, RECENT, State, Whole, after};
use crate::checks::capture::{Words, fits, opened};
use crate::checks::claim::{Claim, Cmp, Kind, Line, Loss, Rule, Value, Wanted};
use crate::checks::errors::{self, wordings};
use crate::checks::eval::{Done, Scene, glob};
use crate::checks::reference::fill;
use crate::checks::subject::Subject;
use crate::checks::trial::grounds;
use crate::checks::world::World;
use crate::coaching::common;
use crate::coaching::contrast::{Contrast, Weight};
use crate::coaching::explain::{self, Reason};
use crate::coaching::failure::failure;
use crate::coaching::misread::misread;
use crate::coaching::slip::{missing, slip, unknown_flag};
use crate::coaching::waiting::{INTERRUPTED, unanswered};
use crate::format::exam::Exam;
use crate::format::lesson::Step;
use locale::say;
use shell::Finished;
use std::borrow::Cow;
use std::cell::Cell;

/// The effects of a change come within this time.
const SOON_MS: u64 = 15_000;

/// The kind of an attempt.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Attempt<'a> {
    /// The command that ended last.
    Command,
    /// The answer to that question.
    Answer(&'a str),
    /// Something was broken or mended.
    Fault,
}

/// A command without its arguments.
fn command(words: &[String]) -> String {
    let length = if words.first().is_some_and(|word| word == "docker") { 2 } else { 1 };
    words.iter().take(length).map(String::as_str).collect::<Vec<_>>().join(" ")
}

impl Player {
    /// A command that fails or changes something, or one that a `when ran` rule names.
    pub(super) fn is_attempt(&self, world: &dyn World) -> bool {
        let Some(last) = self.done.last() else { return false };
        let f = &last.finished;
        let machine =
            shell::is_fault(&f.words) || f.words.first().is_some_and(|w| w == "systemctl");
        if f.failed() || f.changes_state || f.changed_files || machine {
            return true;
        }
        let scene = self.scene(world, 0);
        let names = |rule: &Rule| {
            // one about an error has heard of the failure already
            !rule.when.iter().any(|claim| claim.subject() == Subject::Error)
                && rule
                    .when
                    .iter()
                    .any(|claim| claim.properties().is_of_any_command || ran(claim, last, &scene))
                && self.holds(rule, world, Attempt::Command).is_some()
        };
        self.step().is_some_and(|step| step.feedback.iter().any(names))
            || (!f.words.iter().any(|word| word == "--help") && self.looked_elsewhere(world))
    }

    /// A common rule names this command, which only looked, and fits.
    fn looked_elsewhere(&self, world: &dyn World) -> bool {
        let named = |rule: &&Rule| matches!(rule.when.first(), Some(Claim::Ran { .. }));
        let mut rules = common::rules(self.scene(world, 0).tongue).iter().filter(named);
        self.waits_for_a_look(world)
            && rules.any(|rule| self.holds(rule, world, Attempt::Command).is_some())
    }

    /// After an attempt: at most one message, in the format's order.
    pub(super) fn attempt(&mut self, world: &dyn World, by: Attempt<'_>, met_before: &[bool]) {
        self.attempts += 1;
        self.last_attempt = Some(world.now());
        self.later = None;
        self.judge_lines(world);
        if self.is_silent {
            // The look that comes with a late explanation may find what the view does not show.
            self.later = Some(after(world, SOON_MS));
            return;
        }
        let last = self.done.last().filter(|_| by == Attempt::Command).cloned();
        let command = last.as_ref().map(|done| command(&done.finished.words)).unwrap_or_default();
        let before = self.answered.take_if(|before| {
            last.as_ref().is_some_and(|done| {
                before.typed == done.finished.typed && before.terminal == done.finished.terminal
            })
        });
        // a loop has many commands and is one line
        let again = before.as_ref().is_some_and(|before| before.command == command);
        let typed = last.as_ref().map_or(world.now(), |done| done.finished.typed);
        let failed = last.as_ref().is_some_and(|done| done.finished.failed());
        let ground = self.ground.replace(Ground::of_attempt(typed, failed));
        self.contrast = None;
        if let Some(done) = &last {
            self.compare(&done.finished, world);
            self.contrast.take_if(|c| self.challenge && !failed && c.weight < Weight::Slip);
        } else if let Attempt::Answer(id) = by {
            let asked = self.step().zip(self.answers.get(id));
            self.contrast = asked.and_then(|(step, given)| {
                Contrast::of_answer(id, given, step, &self.scene(world, 0))
            });
        }
        let answer = if again { None } else { self.answer_to(world, by, met_before) };
        // An exam says what is still missing, and never how to get there.
        let is_exam = self.lesson.exam == Some(Exam::Student);
        let answer = answer.filter(|(from, _)| !is_exam || *from == MessageFrom::Assertion);
        if let Some((from, text)) = answer {
            self.say(from, text);
            if let Some(before) = before {
                self.messages.retain(|message| message.number != before.number);
            }
            self.answered = last.map(|done| Answered {
                terminal: done.finished.terminal.clone(),
                typed: done.finished.typed,
                command,
                number: self.last_said(),
            });
        } else {
            // The same line keeps its message. Another line may have mended the reason.
            let under_way = self.later.is_some();
            let lasts = |old: &Ground| old.attempt.is_none() && !(old.line.is_some() && under_way);
            let repeated = self.ground.take().filter(|new| new.line.is_some());
            self.ground = repeated.or(ground.filter(|old| before.is_some() || lasts(old)));
            self.answered = before.or(self.answered.take());
        }
        self.had = Some(Whole::of(world));
    }

    pub(super) fn compare(&mut self, command: &Finished, world: &dyn World) {
        // A drill judges what a command does, however it differs from the solution.
        let has_drill = |step: &Step| step.check.lines.iter().any(|line| line.drill.is_some());
        if self.lesson.is_mystery || self.step().is_some_and(has_drill) || self.is_expected(world) {
            return;
        }
        self.contrast = Contrast::of_file(command, &self.lesson)
            .or_else(|| Contrast::of(command, self.step()?, &self.scene(world, 0)));
    }

    /// Says a rule about the cluster that came true only after the attempt. Whether there is one.
    pub(super) fn late_rule(&mut self, world: &dyn World) -> bool {
        let lesson = share::Rc::clone(&self.lesson);
        let Some(step) = lesson.steps.get(self.current).filter(|_| self.attempts > 0) else {
            return false;
        };
        let shown: Vec<usize> = self.shown.iter().map(|(rule, _)| *rule).collect();
        let new = step.feedback.iter().enumerate().filter(|(rule, _)| !shown.contains(rule));
        let text = self.rule(new, world, Attempt::Fault);
        text.map(|text| self.say(MessageFrom::Rule, text)).is_some()
    }

    fn answer_to(
        &mut self,
        world: &dyn World,
        by: Attempt<'_>,
        met_before: &[bool],
    ) -> Option<(MessageFrom, String)> {
        let common = common::rules(self.scene(world, 0).tongue);
        let needs = |rule: &Rule| matches!(rule.when.as_slice(), [Claim::Lost(Loss::Needed(_))]);
        let own = self.step().map_or(0, |step| step.feedback.len());
        let first = common.iter().enumerate().filter(|(_, rule)| needs(rule));
        let first = first.map(|(k, rule)| (own + k, rule));
        if let Some(text) = self.rule(first, world, by) {
            return Some((MessageFrom::Precondition, text));
        }
        let lesson = share::Rc::clone(&self.lesson);
        let step = lesson.steps.get(self.current)?;
        let last = self.done.last().filter(|_| by == Attempt::Command);
        let last = last.map(|done| done.finished.clone());
        let tongue = self.scene(world, 0).tongue;
        let plain = |last| misread(last, tongue).or_else(|| common::gone_image(last, tongue));
        if let Some(text) = last.as_ref().and_then(plain) {
            return Some((MessageFrom::Common, text));
        }
        // its effect may have been seen before it ended
        let began = last.as_ref().map(|last| last.started);
        let nothing_new = !self.lines.iter().enumerate().any(|(k, line)| {
            let since = || began.is_some_and(|began| line.holds_since.is_some_and(|t| t > began));
            line.state == State::Met && (met_before.get(k) == Some(&false) || since())
        });
        // what was accepted wrote a name or an ID, even if it ended badly
        let refused = last.as_ref().filter(|last| last.failed() && last.stdout.trim().is_empty());
        let is_expected = last.is_some() && self.is_expected(world);
        let refused = refused.filter(|_| !is_expected);
        // a failure is told first, and only then what else there is to say
        if let Some(last) = refused.filter(|_| nothing_new)
            && let Some(told) = self.of_refusal(last, step, world, by)
        {
            return Some(told);
        }
        if !nothing_new {
            // A command that brought the step forward may differ from the solution, and rightly.
            self.contrast.take_if(|contrast| contrast.weight < Weight::Slip || last.is_none());
        }
        if let Some(text) = self.rule(step.feedback.iter().enumerate(), world, by) {
            let failure = refused.filter(|_| nothing_new).and_then(|last| failure(last, tongue));
            return Some((MessageFrom::Rule, failure.unwrap_or_default() + &text));
        }
        if !nothing_new || is_expected {
            // what is under way may still come to nothing, and something may have been forgotten
            let guess = matches!(by, Attempt::Answer(id) if self.guesses(id));
            let patience = self.first_unmet(world).map(|(ms, _)| ms.unwrap_or(FORGOTTEN_MS));
            self.later = patience.filter(|_| !guess).map(|ms| after(world, ms));
            return None;
        }
        let is_no_clue = |(_, rule): &(usize, &Rule)| {
            !lesson.is_mystery || rule.when.iter().any(Claim::explains_refusal)
        };
        if let Some(text) = self.rule((own..).zip(common).filter(is_no_clue), world, by) {
            return Some((MessageFrom::Common, text));
        }
        if let Some(text) = last.as_ref().and_then(|last| self.elsewhere(last, world)) {
            return Some((MessageFrom::Common, text));
        }
        if matches!(by, Attempt::Answer(id) if self.guesses(id)) {
            return None;
        }
        if let Attempt::Answer(id) = by
            && let Some(reason) = self.of_question(id, world)
        {
            return Some((MessageFrom::Assertion, reason.text()));
        }
        self.of_open_line(last.as_ref(), refused, by, world)
    }

    /// Why a command was refused: what the rules say of it, or its words.
    fn of_refusal(
        &mut self,
        last: &Finished,
        step: &Step,
        world: &dyn World,
        by: Attempt<'_>,
    ) -> Option<(MessageFrom, String)> {
        let (tongue, release) = (self.scene(world, 0).tongue, self.lesson.release);
        let errs = |rule: &Rule| rule.when.iter().any(|c| c.subject() == Subject::Error);
        let about = |rule: &Rule| rule.when.iter().any(Claim::explains_refusal);
        let own = || step.feedback.iter().enumerate();
        let common = || (step.feedback.len()..).zip(common::rules(tongue));
        if last.exit == INTERRUPTED
            && !self.lesson.is_mystery
            && let Some(desk) = world.desk()
            && !self.hides_request(desk, &last.terminal)
            && let Some(why) = unanswered(desk, &last.terminal, &last.text(), tongue)
        {
            let own = self.rule(own(), world, by).map(|text| (MessageFrom::Rule, text));
            return own.or(Some((MessageFrom::Common, why)));
        }
        let missing = missing(last, tongue);
        // a name that nothing has is what went wrong, whatever the command was for
        let no_service = |kind| errors::missing(kind, api::Noun::Service).is_some();
        if missing.is_some() || last.kinds.iter().any(no_service) {
            if let Some(text) = self.rule(own().filter(|(_, rule)| errs(rule)), world, by) {
                return Some((MessageFrom::Rule, text));
            }
            let other = || self.rule(common().filter(|(_, rule)| errs(rule)), world, by);
            if let Some(text) = missing.or_else(other) {
                return Some((MessageFrom::Common, text));
            }
        }
        // a misspelt option says nothing of what the command would have done
        let option = unknown_flag(&last.kinds);
        let names = |rule: &Rule| {
            option.is_none_or(|option| {
                let typed = |claim: &Claim| {
                    matches!(claim, Claim::Ran { glob: Value::Text(text), .. }
                    if text.contains(option))
                };
                errs(rule) || rule.when.iter().any(typed)
            })
        };
        let told = own().filter(|(_, rule)| about(rule) && names(rule));
        if let Some(text) = self.rule(told, world, by) {
            // A rule for any unknown option knows less than Docker's table of options.
            let vague = option.is_some_and(|option| !foresees(step, option));
            let more = slip(last, release, tongue).filter(|_| vague);
            let text = more.map_or_else(|| text.clone(), |more| format!("{text} {more}"));
            return Some((MessageFrom::Rule, text));
        }
        let other = || self.rule(common().filter(|(_, rule)| about(rule)), world, by);
        slip(last, release, tongue).or_else(other).map(|text| (MessageFrom::Common, text))
    }

    /// The message of the first open line, now or when its patience is over.
    fn of_open_line(
        &mut self,
        last: Option<&Finished>,
        refused: Option<&Finished>,
        by: Attempt<'_>,
        world: &dyn World,
    ) -> Option<(MessageFrom, String)> {
        let (patience_ms, reason) = self.first_unmet(world)?;
        if let Some(failure) = refused.and_then(|last| failure(last, self.scene(world, 0).tongue)) {
            let text = failure + &reason.text();
            return Some((MessageFrom::Assertion, text.trim_end().to_owned()));
        }
        let failed = last.is_some_and(Finished::failed);
        let fault = by == Attempt::Fault || last.is_some_and(|last| shell::is_fault(&last.words));
        let changed = last.is_some_and(|last| last.changes_state);
        let patience_ms = match (patience_ms, world.desk().is_some_and(|desk| desk.lab().quiet())) {
            // what failed brings nothing, however long one waits
            _ if failed => 0,
            (Some(patience_ms), false) => patience_ms,
            // nothing is under way but what beats all the time, and that may still bring it
            (Some(patience_ms), true) if fault => patience_ms,
            (Some(patience_ms), true) if changed => patience_ms.min(SOON_MS),
            (None, _) if fault => SOON_MS,
            (Some(_) | None, _) => 0,
        };
        if patience_ms > 0 {
            self.later = Some(after(world, patience_ms));
            return None;
        }
        let text = reason.text();
        // what holds already only has to go on, and then there may be more to do
        let holds =
            self.open_line(world).and_then(|(k, _)| self.lines.get(k)?.holds_since).is_some();
        if !failed && (holds || text.is_empty()) {
            self.later = Some(after(world, FORGOTTEN_MS));
            return None;
        }
        self.ground = Some(Ground::of_line(self.open_line(world).map(|(line, _)| line)));
        let again = || self.messages.last().is_some_and(|message| message.text == text);
        (!text.is_empty() && (failed || !again())).then_some((MessageFrom::Assertion, text))
    }

    /// The right command on a machine that is not the one meant.
    fn elsewhere(&self, last: &Finished, world: &dyn World) -> Option<String> {
        let step = self.step()?;
        let scene = self.scene(world, 0);
        let done = self.done.last()?;
        let open = step.check.lines.iter().enumerate().filter(|(k, l)| !self.counts_as_met(*k, l));
        let wanted = open.filter(|(_, line)| !line.mode.never);
        wanted.flat_map(|(_, line)| &line.claims).find_map(|claim| {
            let Claim::Ran { glob: Value::Text(pattern), on: Some(on), failing } = claim else {
                return None;
            };
            let pattern = scene.fill(pattern);
            let meant = scene.ran(done, &pattern, None, *failing, false)
                && !scene.ran(done, &pattern, Some(on), *failing, false);
            let place = explain::meant(on, scene.tongue, &|r| scene.look_up(r));
            let machine = &last.machine;
            meant.then(|| say!(scene.tongue => "coach.wrong-machine", machine, place))
        })
    }

    /// The message of the first of `rules` that holds and was not shown in the last two attempts.
    fn rule<'r>(
        &mut self,
        mut rules: impl Iterator<Item = (usize, &'r Rule)>,
        world: &dyn World,
        by: Attempt<'_>,
    ) -> Option<String> {
        let lately = self.shown.iter().rev().take_while(|(_, at)| self.attempts - at <= 2);
        let recent = |k: usize| lately.clone().any(|(rule, _)| *rule == k);
        let (shown, rule, words, text) = rules.find_map(|(k, rule)| {
            let words = self.holds(rule, world, by)?;
            let scene = Scene { words: &words, ..self.scene(world, 0) };
            let text = filled(rule, &scene)?;
            // of another object it says something new
            let said =
                || self.messages.iter().rev().take(RECENT).any(|message| message.text == text);
            (!recent(k) || !said()).then_some((k, rule, words, text))
        })?;
        self.shown.push((shown, self.attempts));
        self.ground.get_or_insert_default().take_rule(rule, words);
        Some(text)
    }

    /// Whether a rule holds, and what its placeholders stand for. In a `when`, a `ran`, `output`,
    /// `error`, `answer` or a lost majority is about the attempt just made.
    pub(super) fn holds(&self, rule: &Rule, world: &dyn World, by: Attempt<'_>) -> Option<Words> {
        let last = self.done.last().filter(|_| by == Attempt::Command);
        let machine = last.map(|done| ("machine".to_owned(), done.finished.machine.clone()));
        let mut words: Words = machine.into_iter().collect();
        for claim in &rule.when {
            let scene = Scene { words: &words, ..self.scene(world, 0) };
            let judged = || scene.judge(claim) == Some(true);
            let more = match claim {
                Claim::Ran { glob: Value::Text(pattern), .. } => {
                    last.filter(|done| ran(claim, done, &scene)).and_then(|done| {
                        let pattern = scene.fill(pattern);
                        let line = done.finished.canonical.as_deref();
                        let typed = done.finished.text();
                        fits(&pattern, &typed).or_else(|| fits(&pattern, line?))
                    })
                }
                Claim::Error(Cmp::Glob, Value::Text(pattern)) => last.and_then(|done| {
                    let pattern = scene.fill(pattern);
                    errors(&done.finished).find_map(|text| fits(&pattern, &text))
                }),
                Claim::ErrorIs(name, glob) => {
                    last.and_then(|done| scene.error_is(&done.finished, name, glob.as_deref()))
                }
                Claim::Output { .. }
                | Claim::Error(..)
                | Claim::Ran { .. }
                | Claim::Visited(_)
                | Claim::Shown(_) => {
                    let just = Scene { done: last.map_or(&[], std::slice::from_ref), ..scene };
                    (just.judge(claim) == Some(true)).then(Words::new)
                }
                Claim::Answer { id, .. } => {
                    (by == Attempt::Answer(id) && judged()).then(Words::new)
                }
                Claim::Lost(Loss::Needed(kind)) => {
                    self.lost_object(*kind, world).map(|name| vec![("object".to_owned(), name)])
                }
                Claim::Lost(Loss::Quorum) => {
                    (self.had?.quorum && !Whole::of(world).quorum).then(Words::new)
                }
                Claim::Lost(Loss::Leader) => {
                    (self.had?.leader && !Whole::of(world).leader).then(Words::new)
                }
                Claim::Asked(wanted) => self.asks(wanted, &scene).then(Words::new),
                Claim::Let { .. }
                | Claim::Exists(_)
                | Claim::Count(..)
                | Claim::Field { .. }
                | Claim::Changed(..)
                | Claim::Http { .. }
                | Claim::Try { .. }
                | Claim::Follows { .. }
                | Claim::Rehearsal { .. }
                | Claim::Commands(_)
                | Claim::After(_)
                | Claim::Lost(Loss::Object(_)) => judged().then(Words::new),
            };
            words.extend(more?);
        }
        Some(words)
    }

    /// Whether the step still waits for something.
    fn asks(&self, wanted: &Wanted, scene: &Scene<'_>) -> bool {
        match wanted {
            Wanted::Kind(wanted) => self.open_line(scene.world).is_some_and(|(_, line)| {
                line.claims
                    .iter()
                    .filter_map(Claim::kind)
                    .any(|kind| kind == *wanted || (kind, *wanted) == (Kind::Task, Kind::Service))
            }),
            Wanted::Line(pattern) => {
                let pattern = scene.fill(pattern);
                let lines = self.step().map_or(&[][..], |step| &step.check.lines);
                let mut open =
                    lines.iter().enumerate().filter(|(k, line)| !self.counts_as_met(*k, line));
                // The commands in a trial are not asked of the learner.
                let is_tried = |line: &Line| {
                    line.is_trial() || line.claims.iter().any(|own| own.subject() == Subject::Trial)
                };
                open.any(|(_, line)| !is_tried(line) && glob(&pattern, &line.source))
            }
        }
    }

    /// The first line still unmet. A question that stands open hides nothing that was done, nor
    /// does a line that holds and waits for time or for its turn, nor a trial that has not run.
    pub(super) fn open_line(&self, world: &dyn World) -> Option<(usize, &Line)> {
        let scene = self.scene(world, 0);
        let lines = &self.step()?.check.lines;
        let mut open = lines.iter().enumerate().filter(|(k, l)| !self.counts_as_met(*k, l));
        let first = open.clone().next()?;
        // a request is made only once all else holds
        let waits = |k: usize, line: &Line| {
            matches!(line.claims.as_slice(), [claim] if claim.is_told_last())
                || self.lines.get(k).is_some_and(|progress| progress.holds_since.is_some())
                || (self.waits_for_others(k, line)
                    && (line.is_trial()
                        || line.claims.iter().any(|claim| scene.judge(claim) == Some(true))))
        };
        // The message of a line that was not judged yet would be false if the line holds.
        let holds_unjudged = |k: usize, line: &Line| {
            let [claim] = line.claims.as_slice() else { return false };
            claim.properties().is_judged_before_told
                && self.waits_for_others(k, line)
                && !line.is_trial()
                && scene.judge(claim) == Some(true)
        };
        let urgent = open.clone().find(|(k, line)| !waits(*k, line));
        Some(urgent.or_else(|| open.find(|(k, line)| !holds_unjudged(*k, line))).unwrap_or(first))
    }

    /// Whether any answer to a question will do: what it asks about comes after it.
    #[must_use]
    pub fn guesses(&self, question: &str) -> bool {
        self.step().is_some_and(|step| step.asks.iter().any(|ask| ask.id == question && ask.guess))
    }

    /// Why an answer is not the one that is asked for.
    fn of_question(&self, question: &str, world: &dyn World) -> Option<Reason> {
        let (index, line) = self.open_line_about(question)?;
        // A right answer may only be waiting for its line's turn.
        if line.then && !self.is_wrong(question, world) {
            return None;
        }
        let reason = self.reason(index, line, &self.scene(world, 0));
        (!reason.author.is_empty()).then_some(reason)
    }

    /// The first unmet line that judges the answer to a question.
    pub(super) fn open_line_about(&self, question: &str) -> Option<(usize, &Line)> {
        let asks = |claim: &Claim| claim.subject() == Subject::Answer(question);
        let mut lines = self.step()?.check.lines.iter().enumerate();
        lines.find(|(k, line)| !self.counts_as_met(*k, line) && line.claims.iter().any(asks))
    }

    /// The first line still unmet: its patience in milliseconds, and why it is unmet.
    pub(super) fn first_unmet(&self, world: &dyn World) -> Option<(Option<u64>, Reason)> {
        let (index, line) = self.open_line(world)?;
        Some((line.mode.within_ms, self.reason(index, line, &self.scene(world, 0))))
    }

    pub(super) fn reason(&self, index: usize, line: &Line, scene: &Scene<'_>) -> Reason {
        let holds = self.lines.get(index).is_some_and(|p| p.holds_since.is_some());
        if holds && line.mode.stable_ms.is_some() {
            let fact = say!(scene.tongue => "coach.must-stay");
            return Reason { author: String::new(), fact };
        }
        let reason = explain::reason(line, scene);
        // What the lab sees of a task would name the cause that an exam asks for.
        let is_exam = self.lesson.exam == Some(Exam::Student);
        if is_exam || self.lesson.is_mystery && !reason.author.is_empty() {
            return Reason { fact: String::new(), ..reason };
        }
        match self.lines.get(index).and_then(|progress| progress.tried.as_ref()) {
            Some((then, tried)) if *then == grounds(line, &self.scene(scene.world, 0)) => {
                Reason { fact: tried.told(scene.tongue), ..reason }
            }
            _ if line.is_trial() => Reason { fact: String::new(), ..reason },
            _ => reason,
        }
    }
}

/// Whether a command is the one that a `ran` of a rule names, with any status. A placeholder fits
/// what `*` does.
fn ran(claim: &Claim, done: &Done, scene: &Scene<'_>) -> bool {
    let Claim::Ran { glob: Value::Text(pattern), on, failing } = claim else { return false };
    let pattern = opened(&scene.fill(pattern));
    scene.ran(done, &pattern, on.as_ref(), *failing, false)
}

/// A command's lines on standard error; some commands write them to the screen when they fail.
fn errors(finished: &Finished) -> impl Iterator<Item = Cow<'_, str>> {
    let screen = finished.failed().then_some(finished.screen.as_str());
    let texts = std::iter::once(finished.stderr.as_str()).chain(screen);
    texts
        .map(str::trim_end)
        .filter(|text| !text.is_empty())
        .flat_map(|text| wordings(text, &finished.kinds))
        .chain(crate::checks::notes::noted_error(finished).map(Cow::Owned))
}

/// Whether a rule of the step names this wrong option.
fn foresees(step: &Step, option: &str) -> bool {
    step.feedback.iter().flat_map(|rule| &rule.when).any(|claim| {
        matches!(claim, Claim::Ran { glob: Value::Text(text), .. }
            | Claim::Error(_, Value::Text(text)) if text.contains(&format!("--{option}")))
    })
}

/// A rule's message; none while one of its placeholders stands for nothing.
fn filled(rule: &Rule, scene: &Scene<'_>) -> Option<String> {
    let whole = Cell::new(true);
    let text = fill(&rule.text, &|reference| {
        let value = scene.look_up(reference);
        if value.is_none() {
            whole.set(false);
        }
        value
    });
    whole.get().then_some(text)
}
