//! Picks the `when` rule that speaks, and keeps a rule from repeating itself.

use super::{Coach, RECENT};
use crate::checks::capture::Words;
use crate::checks::claim::Rule;
use crate::checks::eval::Scene;
use crate::checks::reference::fill;
use crate::checks::subject::Subject;
use crate::checks::world::World;
use crate::player::judge::{Attempt, Judge};
use std::cell::Cell;

/// A rule that holds, with its message.
pub(super) struct Fit {
    /// The rules of the step are counted first, and then the common ones.
    number: usize,
    rule: Rule,
    words: Words,
    pub(super) text: String,
}

impl Coach {
    /// The first of these numbered rules that holds and was not shown in the last two attempts.
    pub(super) fn first_fit(
        &self,
        rules: &mut dyn Iterator<Item = (usize, &Rule)>,
        judge: &Judge,
        world: &dyn World,
        by: Attempt<'_>,
    ) -> Option<Fit> {
        for (number, rule) in rules {
            let Some(words) = judge.holds(rule, world, by) else { continue };
            let scene = Scene { words: &words, ..judge.scene(world, 0) };
            let Some(text) = filled(rule, &scene) else { continue };
            let fit = Fit { number, rule: rule.clone(), words, text };
            if !self.would_repeat(&fit, judge) {
                return Some(fit);
            }
            // The rules below count on this one to have taken its error away from them.
            if rule.when.iter().any(|claim| claim.subject() == Subject::Error) {
                break;
            }
        }
        None
    }

    /// The text counts too, because of another object the same rule says something new.
    fn would_repeat(&self, fit: &Fit, judge: &Judge) -> bool {
        let mut lately = self.shown.iter().rev().take_while(|(_, at)| judge.attempts - at <= 2);
        lately.any(|(number, _)| *number == fit.number)
            && self.messages.iter().rev().take(RECENT).any(|message| message.text == fit.text)
    }

    /// Makes a rule the reason for the next message, and gives its text.
    pub(super) fn take_rule(&mut self, fit: Fit, judge: &Judge) -> String {
        self.shown.push((fit.number, judge.attempts));
        self.ground.get_or_insert_default().take_rule(&fit.rule, fit.words);
        fit.text
    }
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
