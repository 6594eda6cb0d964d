//! Judges the conditions of a `when` rule, some of which are about the attempt just made.

use super::{Attempt, Judge};
use crate::checks::capture::{Words, fits, opened};
use crate::checks::condition::{Cmp, Condition, Kind, Line, Loss, Rule, Value, Wanted};
use crate::checks::environment::Environment;
use crate::checks::errors::wordings;
use crate::checks::eval::{CheckContext, EndedCommand, glob};
use crate::checks::facts::facts;
use crate::checks::subject::Subject;
use std::borrow::Cow;
use terminal::Finished;

/// Losses that a swarm can suffer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Whole {
    pub(crate) quorum: bool,
    pub(crate) leader: bool,
}

impl Whole {
    pub(crate) fn of(world: &dyn Environment) -> Self {
        let swarm = facts(Kind::Swarm, world).unwrap_or_default();
        let field = |name| swarm.first()?.field(name);
        Self { quorum: field("quorum").as_deref() == Some("ok"), leader: field("leader").is_some() }
    }
}

impl Judge {
    /// Whether a rule holds, and what its placeholders stand for. In a `when`, a `ran`, `output`,
    /// `error`, `answer` or a lost majority is about the attempt just made.
    pub(crate) fn holds(
        &self,
        rule: &Rule,
        world: &dyn Environment,
        by: Attempt<'_>,
    ) -> Option<Words> {
        let last = self.done.last().filter(|_| by == Attempt::Command);
        let machine = last.map(|done| ("machine".to_owned(), done.finished.machine.clone()));
        let mut words: Words = machine.into_iter().collect();
        for condition in &rule.when {
            let scene = CheckContext { words: &words, ..self.scene(world, 0) };
            let judged = || scene.judge(condition) == Some(true);
            let more = match condition {
                Condition::Ran { glob: Value::Text(pattern), .. } => {
                    last.filter(|done| ran(condition, done, &scene)).and_then(|done| {
                        let pattern = scene.fill(pattern);
                        let line = done.finished.canonical.as_deref();
                        let typed = done.finished.text();
                        fits(&pattern, &typed).or_else(|| fits(&pattern, line?))
                    })
                }
                Condition::Error(Cmp::Glob, Value::Text(pattern)) => last.and_then(|done| {
                    let pattern = scene.fill(pattern);
                    errors(&done.finished).find_map(|text| fits(&pattern, &text))
                }),
                Condition::ErrorIs(name, glob) => {
                    last.and_then(|done| scene.error_is(&done.finished, name, glob.as_deref()))
                }
                Condition::Output { .. }
                | Condition::Error(..)
                | Condition::Ran { .. }
                | Condition::Visited(_)
                | Condition::Shown(_) => {
                    let just =
                        CheckContext { done: last.map_or(&[], std::slice::from_ref), ..scene };
                    (just.judge(condition) == Some(true)).then(Words::new)
                }
                Condition::Answer { id, .. } => {
                    (by == Attempt::Answer(id) && judged()).then(Words::new)
                }
                Condition::Lost(Loss::Needed(kind)) => {
                    self.lost_object(*kind, world).map(|name| vec![("object".to_owned(), name)])
                }
                Condition::Lost(Loss::Quorum) => {
                    (self.had?.quorum && !Whole::of(world).quorum).then(Words::new)
                }
                Condition::Lost(Loss::Leader) => {
                    (self.had?.leader && !Whole::of(world).leader).then(Words::new)
                }
                Condition::Asked(wanted) => self.asks(wanted, &scene).then(Words::new),
                Condition::Let { .. }
                | Condition::Exists(_)
                | Condition::Count(..)
                | Condition::Field { .. }
                | Condition::Changed(..)
                | Condition::Http { .. }
                | Condition::Try { .. }
                | Condition::Follows { .. }
                | Condition::Rehearsal { .. }
                | Condition::Commands(_)
                | Condition::After(_)
                | Condition::Lost(Loss::Object(_)) => judged().then(Words::new),
            };
            words.extend(more?);
        }
        Some(words)
    }

    /// Whether the step still waits for something.
    fn asks(&self, wanted: &Wanted, scene: &CheckContext<'_>) -> bool {
        match wanted {
            Wanted::Kind(wanted) => self.open_line(scene.world).is_some_and(|(_, line)| {
                line.conditions
                    .iter()
                    .filter_map(Condition::kind)
                    .any(|kind| kind == *wanted || (kind, *wanted) == (Kind::Task, Kind::Service))
            }),
            Wanted::Line(pattern) => {
                let pattern = scene.fill(pattern);
                // The commands in a trial are not asked of the learner.
                let is_tried = |line: &Line| {
                    line.is_trial()
                        || line.conditions.iter().any(|own| own.subject() == Subject::Trial)
                };
                self.open_lines().any(|(_, line)| !is_tried(line) && glob(&pattern, &line.source))
            }
        }
    }
}

/// Whether a command is the one that a `ran` of a rule names, with any status. A placeholder fits
/// what `*` does.
pub(super) fn ran(condition: &Condition, done: &EndedCommand, scene: &CheckContext<'_>) -> bool {
    let Condition::Ran { glob: Value::Text(pattern), on, failing } = condition else {
        return false;
    };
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
