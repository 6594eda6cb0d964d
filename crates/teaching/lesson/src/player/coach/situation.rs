//! What the advisers know of an attempt, and what they can advise.

use super::rules::Fit;
use super::{Coach, reason};
use crate::checks::claim::{Claim, Line, Rule, Where};
use crate::checks::eval::Scene;
use crate::checks::world::World;
use crate::coaching::common;
use crate::coaching::difference::{Difference, Made, Origin};
use crate::coaching::explain::Reason;
use crate::coaching::failure::{is_refused, is_unheard};
use crate::format::lesson::Step;
use crate::player::judge::{Attempt, Before, Judge};
use crate::player::{MessageFrom, State};
use locale::Tongue;
use shell::Finished;
use std::cell::OnceCell;

/// What the coach is to do about an attempt.
pub(super) enum Advice {
    /// Say this about the attempt.
    Say(MessageFrom, String),
    /// Say a rule's message, which stands while the rule holds.
    Rule(MessageFrom, Fit),
    /// Say why a line is unmet, which stands until the line holds.
    Explain { line: usize, text: String },
    /// Explain the open line only after this time.
    Wait { ms: u64 },
    /// Say nothing, and ask no further adviser.
    Silence,
}

/// An attempt that has just been judged.
pub(super) struct Situation<'a> {
    coach: &'a Coach,
    pub(super) judge: &'a Judge,
    pub(super) world: &'a dyn World,
    pub(super) step: &'a Step,
    pub(super) tongue: Tongue,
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
    is_harmless: OnceCell<bool>,
}

impl<'a> Situation<'a> {
    /// There is none once the lesson is finished.
    pub(super) fn new(
        coach: &'a Coach,
        judge: &'a Judge,
        world: &'a dyn World,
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
            tongue: judge.tongue(),
            by,
            command,
            refused,
            is_forward,
            is_expected,
            is_of_solution: command.is_some() && judge.is_of_solution(world),
            open_line: OnceCell::new(),
            is_harmless: OnceCell::new(),
        })
    }

    pub(super) fn scene(&self) -> Scene<'a> {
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

    pub(super) fn reason(&self, index: usize, line: &Line) -> Reason {
        reason::told(self.judge, index, line, &self.scene())
    }

    /// The first rule of the step that is admitted and fits.
    pub(super) fn own_rule(&self, admits: impl Fn(&Rule) -> bool) -> Option<Fit> {
        self.first_fit(0, &self.step.feedback, &admits)
    }

    /// The first common rule that is admitted and fits.
    pub(super) fn common_rule(&self, admits: impl Fn(&Rule) -> bool) -> Option<Fit> {
        self.first_fit(self.step.feedback.len(), common::rules(self.tongue), &admits)
    }

    /// A rule's words often claim more than its condition tests. Here the lab knows better.
    fn may_speak(&self, rule: &Rule) -> bool {
        if let Attempt::Answer(question) = self.by {
            let is_taken =
                !self.is_guess() && self.is_forward && !self.judge.is_wrong(question, self.world);
            return !(is_taken && rule.when.iter().all(|own| matches!(own, Claim::Answer { .. })));
        }
        let is_about_form = rule.when.iter().all(|claim| matches!(claim, Claim::Ran { .. }));
        let is_right = || {
            self.is_of_solution && !self.has_difference(|own| own.origin == Origin::Made)
                || self.is_forward && self.is_harmless()
        };
        let did_nothing = self.refused.is_some_and(|own| self.is_of_solution || is_unheard(own));
        if did_nothing && takes_success_for_granted(rule) {
            return !self.refused.is_some_and(is_unheard)
                && self.judge.is_shown_wrong(rule, self.world);
        }
        !(is_about_form && is_right()) || self.judge.is_shown_wrong(rule, self.world)
    }

    /// Whether the command went well, has broken no line, and has made nothing amiss.
    fn is_harmless(&self) -> bool {
        *self.is_harmless.get_or_init(|| self.finds_no_harm())
    }

    fn finds_no_harm(&self) -> bool {
        !self.has_failed()
            && self.judge.broken_lines().next().is_none()
            && !self.has_difference(Difference::is_hers)
    }

    /// Whether the lab differs from an open line in such a way.
    fn has_difference(&self, is_such: fn(&Difference) -> bool) -> bool {
        let made = Made { step: self.step, scene: &self.scene(), since: self.judge.began };
        self.judge.open_lines().any(|(_, line)| made.difference(line).as_ref().is_some_and(is_such))
    }

    fn first_fit(
        &self,
        first_number: usize,
        rules: &'a [Rule],
        admits: &dyn Fn(&Rule) -> bool,
    ) -> Option<Fit> {
        let mut admitted =
            (first_number..).zip(rules).filter(|(_, rule)| admits(rule) && self.may_speak(rule));
        self.coach.first_fit(&mut admitted, self.judge, self.world, self.by)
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
    let is_plain = |claim: &Claim| {
        let Claim::Ran { failing, on, .. } = claim else { return false };
        !failing && *on != Some(Where::Worker)
    };
    let mut of_command = rule.when.iter().filter(|claim| claim.explains_refusal()).peekable();
    of_command.peek().is_some() && of_command.all(is_plain)
}
