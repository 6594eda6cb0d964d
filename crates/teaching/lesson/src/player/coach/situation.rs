//! What the detectors know of an attempt, and what they can advise.

use super::comparison::Evidence;
use super::diagnosis::Diagnosis;
use super::rules::Fit;
use super::{Coach, reason};
use crate::checks::condition::{Condition, Line, Rule, Where};
use crate::checks::environment::Environment;
use crate::checks::eval::CheckContext;
use crate::explanations::common;
use crate::explanations::failure::{is_refused, is_unheard};
use crate::format::lesson::Step;
use crate::player::State;
use crate::player::judge::{Attempt, Before, Judge};
use locale::Language;
use std::cell::OnceCell;
use terminal::Finished;

/// What the coach is to do about an attempt.
pub(super) enum Advice {
    Say(Diagnosis),
    /// Say nothing until a look finds a cause, or until so much time has passed. A student who is
    /// stuck by then hears `then`.
    Wait {
        ms: u64,
        then: Option<Diagnosis>,
    },
    /// Say nothing, and ask no further detector.
    Silence,
}

/// An attempt that has just been judged.
pub(super) struct Situation<'a> {
    coach: &'a Coach,
    pub(super) judge: &'a Judge,
    pub(super) world: &'a dyn Environment,
    pub(super) step: &'a Step,
    language: Language,
    pub(super) by: Attempt<'a>,
    /// Absent for an answer and for a fault.
    pub(super) command: Option<&'a Finished>,
    /// The command, if it was refused and the step has no use for that.
    pub(super) refused: Option<&'a Finished>,
    /// The attempt has met a line.
    pub(super) is_forward: bool,
    /// The command did what the lesson expects of it.
    pub(super) is_expected: bool,
    /// The command is a line of a solution.
    pub(super) is_of_solution: bool,
    /// Finding the open line may take a request, so that is done at most once.
    open_line: OnceCell<Option<(usize, &'a Line)>>,
    contradiction: OnceCell<Option<Diagnosis>>,
}

impl<'a> Situation<'a> {
    /// There is none once the lesson is finished.
    pub(super) fn new(
        coach: &'a Coach,
        judge: &'a Judge,
        world: &'a dyn Environment,
        by: Attempt<'a>,
        before: &Before,
    ) -> Option<Self> {
        let step = judge.step()?;
        let command = judge.command_of(by).map(|done| &done.finished);
        let is_forward =
            judge.has_met_more(before) || command.is_some_and(|own| met_while_running(judge, own));
        let is_expected = command.is_some() && judge.is_expected(world);
        let refused = command.filter(|own| is_refused(own) && !is_forward && !is_expected);
        Some(Self {
            coach,
            judge,
            world,
            step,
            language: judge.language(),
            by,
            command,
            refused,
            is_forward,
            is_expected,
            is_of_solution: command.is_some() && judge.is_of_solution(world),
            open_line: OnceCell::new(),
            contradiction: OnceCell::new(),
        })
    }

    pub(super) fn scene(&self) -> CheckContext<'a> {
        self.judge.scene(self.world, 0)
    }

    pub(super) fn has_failed(&self) -> bool {
        self.command.is_some_and(Finished::failed)
    }

    pub(super) fn is_guess(&self) -> bool {
        matches!(self.by, Attempt::Answer(question) if self.judge.guesses(question))
    }

    pub(super) fn open_line(&self) -> Option<(usize, &'a Line)> {
        *self.open_line.get_or_init(|| reason::line_to_explain(self.judge, self.world))
    }

    /// Something that she has made and that contradicts a check.
    pub(super) fn contradiction(&self) -> Option<&Diagnosis> {
        let find = || {
            let (diagnosis, evidence) = self.coach.find(self.judge, self.world)?;
            (evidence == Evidence::Sure).then_some(diagnosis)
        };
        self.contradiction.get_or_init(find).as_ref()
    }

    /// The first rule of the step that is admitted and fits.
    pub(super) fn own_rule(&self, admits: impl Fn(&Rule) -> bool) -> Option<Fit> {
        self.first_fit(0, &self.step.feedback, &admits)
    }

    /// The first common rule that is admitted and fits.
    pub(super) fn common_rule(&self, admits: impl Fn(&Rule) -> bool) -> Option<Fit> {
        self.first_fit(self.step.feedback.len(), common::rules(self.language), &admits)
    }

    /// A rule's words often claim more than its condition tests. Here the lab knows better.
    fn may_speak(&self, rule: &Rule) -> bool {
        if let Attempt::Answer(question) = self.by {
            let is_taken =
                !self.is_guess() && self.is_forward && !self.judge.is_wrong(question, self.world);
            return !(is_taken
                && rule.when.iter().all(|own| matches!(own, Condition::Answer { .. })));
        }
        let is_about_form =
            rule.when.iter().all(|condition| matches!(condition, Condition::Ran { .. }));
        let is_right = || {
            let is_harmless = !self.has_failed() && self.judge.broken_lines().next().is_none();
            (self.is_of_solution || self.is_forward && is_harmless)
                && self.contradiction().is_none()
        };
        let did_nothing = self.refused.is_some_and(|own| self.is_of_solution || is_unheard(own));
        if did_nothing && takes_success_for_granted(rule) {
            return !self.refused.is_some_and(is_unheard)
                && self.judge.is_shown_wrong(rule, self.world);
        }
        !(is_about_form && is_right()) || self.judge.is_shown_wrong(rule, self.world)
    }

    fn first_fit(
        &self,
        first_number: usize,
        rules: &'a [Rule],
        admits: &dyn Fn(&Rule) -> bool,
    ) -> Option<Fit> {
        let mut admitted = (first_number..).zip(rules).filter(|(_, rule)| admits(rule));
        let may_speak = |rule: &Rule| self.may_speak(rule);
        self.coach.first_fit(&mut admitted, self.judge, self.world, self.by, &may_speak)
    }
}

/// The effect of a command may have been seen before the command ended.
fn met_while_running(judge: &Judge, command: &Finished) -> bool {
    judge
        .lines
        .iter()
        .any(|line| line.state == State::Met && line.holds_since > Some(command.started))
}

/// Whether a rule names a command, and nothing that would explain its refusal.
fn takes_success_for_granted(rule: &Rule) -> bool {
    let is_plain = |condition: &Condition| {
        let Condition::Ran { failing, on, .. } = condition else { return false };
        !failing && *on != Some(Where::Worker)
    };
    let mut of_command =
        rule.when.iter().filter(|condition| condition.explains_refusal()).peekable();
    of_command.peek().is_some() && of_command.all(is_plain)
}
