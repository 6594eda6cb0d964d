//! What a page shows of a lesson, ready to draw.

use crate::checks::condition::{Condition, Line, Object, Reference, Select};
use crate::checks::environment::Environment;
use crate::checks::reference::fill;
use crate::checks::subject::Subject;
use crate::explanations::explain::{self, Look, Reason, UNKNOWN};
use crate::format::ask::Ask;
use crate::format::lesson::{Lesson, Step};
use crate::format::markdown::{Block, Inline};
use crate::format::show::Show;
use crate::player::{Message, Player, State};
use crate::script::transcript::Transcript;
use locale::Language;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// A lesson as it stands.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LessonView {
    /// Its id.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Minutes, as the author thinks.
    pub minutes: u32,
    /// It is an exam: it has no help, and a step can be skipped.
    pub is_exam: bool,
    /// Whether it has `clues: no`, as an incident on call has.
    pub is_mystery: bool,
    /// Real minutes in which the steps are to be passed.
    pub limit: Option<u32>,
    /// Parts of the page that the lesson asks for.
    pub show: Vec<Show>,
    /// Blocks before the first step.
    pub intro: Vec<Block>,
    /// The text for a learner who passed all steps.
    pub closing: Vec<Block>,
    /// All steps.
    pub steps: Vec<StepView>,
    /// Index of the current step; the number of steps once all are passed.
    pub current: usize,
    /// The newest message, while its reason lasts.
    pub message: Option<Message>,
}

/// A step as it stands.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StepView {
    /// Its id.
    pub id: String,
    /// Its heading.
    pub heading: String,
    /// The step's text, with references filled in.
    pub body: Vec<Block>,
    /// Its lines; hidden ones (`as ""`) are left out.
    pub checks: Vec<CheckView>,
    /// Hints opened so far.
    pub hints: Vec<Vec<Block>>,
    /// How many hints there are.
    pub hint_count: u32,
    /// Ways through.
    pub solutions: Vec<Transcript>,
    /// Questions with the answers given.
    pub asks: Vec<(Ask, Option<String>)>,
    /// The ids of the questions whose answers are not accepted.
    pub wrong: Vec<String>,
    /// Guesses beside their outcomes, once the step is passed.
    pub comparisons: Vec<Comparison>,
    /// It has `clues no`.
    pub hides_clues: bool,
    /// The step has ended.
    pub passed: bool,
    /// It has ended because the student went on without it.
    pub skipped: bool,
    /// The sentence for a check that holds. In an incident it ends with what the repair made less
    /// safe.
    pub done: String,
}

impl StepView {
    /// The lines that the student's list has now.
    pub fn listed(&self) -> impl Iterator<Item = &CheckView> {
        self.checks.iter().filter(|check| check.is_listed)
    }
}

/// A guess beside its outcome, in the words of the question's choices.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Comparison {
    /// The question.
    pub question: String,
    /// The guess; empty if the learner passed over it.
    pub said: String,
    /// The choices that came true.
    pub happened: String,
}

/// A line as it stands.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckView {
    /// The line's place among the lines of its step.
    pub line: usize,
    /// The line is judged only after other lines are met.
    pub later: bool,
    /// The line only guards against a mishap: the learner has nothing to do for it.
    pub guard: bool,
    /// The student's list has the line now. It has what the student must do, and a guard or a wait
    /// only when that fails or is all that is left.
    pub is_listed: bool,
    /// The line judges the answer to a question.
    pub is_answer: bool,
    /// The line is an aim, such as few commands: a step passes also when it is missed.
    pub aim: bool,
    /// A sentence.
    pub text: String,
    /// ○ ◐ ● ✗
    pub state: State,
    /// The author's words while it is unmet.
    pub message: String,
    /// The present and the wanted state.
    pub fact: String,
}

impl Player {
    /// The lesson as it stands at this workbench.
    #[must_use]
    pub fn view(&self, world: &dyn Environment) -> LessonView {
        let lesson = self.lesson();
        let scene = self.scene(world, 0);
        let variables = lesson.variables();
        let look = |r: &Reference| scene.look_up(r).or_else(|| unbound(&variables, r));
        let filled = |text: &str| fill(text, &look);
        let current = self.current();
        let steps = (0..lesson.steps.len()).map(|k| self.step_view(k, world, &look)).collect();
        LessonView {
            id: lesson.id.clone(),
            title: lesson.title.clone(),
            minutes: lesson.minutes,
            is_exam: lesson.is_exam(),
            is_mystery: lesson.is_mystery,
            limit: lesson.limit,
            show: lesson.show.clone(),
            intro: lesson.intro.clone(),
            closing: lesson.closing.iter().map(|block| fill_block(block, &filled)).collect(),
            steps,
            current,
            message: self.standing(world),
        }
    }

    /// Whether a line's one condition speaks of something that no `let` has found yet. A count of 0
    /// holds then, but has earned no tick.
    fn awaits_binding(&self, line: &Line, world: &dyn Environment) -> bool {
        let [Condition::Count(Object { select: Select::Where(conditions), .. }, ..)] =
            &line.conditions[..]
        else {
            return false;
        };
        let scene = self.scene(world, 0);
        conditions.iter().any(|(_, _, value)| scene.value(value).is_none())
    }

    /// A question may give a mystery away, so one that a `then` line judges waits for that line.
    fn is_asked_yet(&self, step: usize, ask: &Ask) -> bool {
        let Some(line) = self.lesson().line_awaited_by(step, ask) else { return true };
        let has_begun =
            self.judge.lines.get(line).is_some_and(|progress| progress.started.is_some());
        step < self.current() || step == self.current() && has_begun
    }

    /// A tick that the student has not earned would look like progress, so a line that held at the
    /// start is a guard too.
    fn choose_listed(&self, checks: &mut [CheckView]) {
        let is_open = |check: &CheckView| check.state != State::Met && !check.later;
        for check in checks.iter_mut() {
            let progress = &self.judge.lines[check.line];
            if progress.held_at_start {
                check.is_listed &= is_open(check) && progress.holds_since.is_none();
            }
            check.is_listed |= check.guard && check.state == State::Broken;
        }
        let has_work = checks.iter().any(|check| check.is_listed && !check.aim && is_open(check));
        for check in checks.iter_mut().filter(|check| !has_work && !check.guard) {
            check.is_listed |= is_open(check);
        }
    }

    /// The labels of the open step's lines that the list shows with a tick, each with its place.
    pub(crate) fn ticks(&self, world: &dyn Environment) -> Vec<(usize, String)> {
        let scene = self.scene(world, 0);
        let checks = self.step_view(self.current(), world, &|it| scene.look_up(it)).checks;
        let ticked = checks.into_iter().filter(|it| it.is_listed && it.state == State::Met);
        ticked.map(|check| (check.line, check.text)).collect()
    }

    fn step_view(&self, index: usize, world: &dyn Environment, look: Look<'_>) -> StepView {
        let Some(step) = self.lesson().steps.get(index) else { return StepView::default() };
        let checks =
            labels(step, Language::of(&self.lesson().lang), look).into_iter().map(|(k, text)| {
                let (state, reason) = match index.cmp(&self.current()) {
                    std::cmp::Ordering::Less if self.harmed(index, k) => (State::Broken, None),
                    _ if self.failure(index).is_some() => (State::Pending, None),
                    _ if self.judge.missed(index, k) => (State::Broken, None),
                    std::cmp::Ordering::Less => (State::Met, None),
                    std::cmp::Ordering::Equal => self.line(k, world),
                    std::cmp::Ordering::Greater => (State::Pending, None),
                };
                let reason = reason.unwrap_or_default();
                let line = step.check.lines.get(k).filter(|_| index == self.current());
                let later = line.is_some_and(|line| self.waits_for_others(k, line));
                let is_early = line.is_some_and(|line| self.awaits_binding(line, world));
                let state = if is_early && state == State::Met { State::Pending } else { state };
                let Reason { author: message, fact } = reason;
                CheckView { later, state, message, fact, ..step.line(k, text, self.is_challenge()) }
            });
        let mut checks = Vec::from_iter(checks);
        if index == self.current() {
            self.choose_listed(&mut checks);
        }
        let filled = |text: &str| fill(text, look);
        let block = |block: &Block| fill_block(block, &filled);
        let compared = |ask: &Ask| {
            let said = self.answers().get(&ask.id).map_or("", String::as_str);
            Some(Comparison {
                happened: filled(&ask.worded(self.happened(&ask.id)?)),
                said: filled(&ask.worded(said)),
                question: filled(&ask.question),
            })
        };
        let opened = self.hints_open(&step.check.id) as usize;
        let is_wrong = |ask: &&Ask| {
            let answered = index == self.current() && self.answers().contains_key(&ask.id);
            answered && !ask.guess && self.judge.open_line_about(&ask.id).is_some()
        };
        let done = filled(&self.lesson().unsealed(&step.check.done, self.answers()));
        StepView {
            checks,
            wrong: step.asks.iter().filter(is_wrong).map(|ask| ask.id.clone()).collect(),
            hints: step
                .hints
                .iter()
                .take(opened)
                .map(|hint| hint.iter().map(block).collect())
                .collect(),
            asks: step
                .asks
                .iter()
                .filter(|ask| self.is_asked_yet(index, ask))
                .map(|ask| (fill_ask(ask, &filled), self.answers().get(&ask.id).cloned()))
                .collect(),
            passed: index < self.current(),
            skipped: self.failure(index).is_some(),
            comparisons: step.asks.iter().filter_map(compared).collect(),
            done: self.coach.review.with_remark(index, done),
            ..step.text(look)
        }
    }
}

impl Lesson {
    /// In a mystery, the `then` line before whose turn a question of a step is not shown.
    #[must_use]
    pub fn line_awaited_by(&self, step: usize, ask: &Ask) -> Option<usize> {
        let judges = |condition: &Condition| condition.subject() == Subject::Answer(&ask.id);
        let mut lines = self.steps.get(step).filter(|_| self.is_mystery)?.check.lines.iter();
        lines.position(|line| line.then && line.conditions.iter().any(judges))
    }

    /// The lesson before anything has happened: nothing judged, nothing bound. For those who have
    /// no workbench yet.
    #[must_use]
    pub fn view(&self) -> LessonView {
        let variables = self.variables();
        let challenge = self.is_challenge();
        let nothing = |r: &Reference| unbound(&variables, r);
        let filled = |text: &str| fill(text, &nothing);
        let step = |step: &Step| {
            let pending = |(line, text)| step.line(line, text, challenge);
            StepView {
                checks: labels(step, Language::of(&self.lang), &nothing)
                    .into_iter()
                    .map(pending)
                    .collect(),
                asks: step.asks.iter().map(|ask| (fill_ask(ask, &filled), None)).collect(),
                done: filled(&self.unsealed(&step.check.done, &BTreeMap::new())),
                ..step.text(&nothing)
            }
        };
        LessonView {
            intro: self.intro.clone(),
            closing: self.closing.clone(),
            steps: self.steps.iter().map(step).collect(),
            ..LessonView::of_header(self)
        }
    }
}

impl LessonView {
    /// What a lesson's header says, without any of its text.
    #[must_use]
    pub fn of_header(lesson: &Lesson) -> Self {
        Self {
            id: lesson.id.clone(),
            title: lesson.title.clone(),
            minutes: lesson.minutes,
            is_exam: lesson.is_exam(),
            is_mystery: lesson.is_mystery,
            limit: lesson.limit,
            show: lesson.show.clone(),
            ..Self::default()
        }
    }
}

impl Step {
    /// A line before it is judged. The `never` lines of a challenge are its rules, and no guards.
    fn line(&self, place: usize, text: String, is_challenge: bool) -> CheckView {
        let line = &self.check.lines[place];
        let guard = line.mode.keep || line.mode.never && !is_challenge;
        CheckView {
            line: place,
            guard,
            is_listed: !guard && !line.mode.quiet,
            is_answer: line.judges_answer(),
            aim: line.is_par(),
            text,
            ..CheckView::default()
        }
    }

    /// The part of the view that does not depend on the player.
    fn text(&self, look: Look<'_>) -> StepView {
        let fill = |text: &str| fill(text, look);
        StepView {
            id: self.check.id.clone(),
            heading: fill(&self.heading),
            body: self.body.iter().map(|b| fill_block(b, &fill)).collect(),
            hint_count: u32::try_from(self.hints.len()).unwrap_or(u32::MAX),
            solutions: self.solutions.clone(),
            hides_clues: self.check.hides_clues,
            ..StepView::default()
        }
    }
}

/// The sign for a variable that stands for nothing yet. Other braces belong to the shell.
fn unbound(variables: &BTreeSet<&str>, reference: &Reference) -> Option<String> {
    variables.contains(reference.var.as_str()).then(|| UNKNOWN.to_owned())
}

/// The lines that are shown: index and sentence.
fn labels(step: &Step, language: Language, look: Look<'_>) -> Vec<(usize, String)> {
    let all = step.check.lines.iter().map(|line| explain::label(line, language, look)).enumerate();
    all.filter(|(_, text)| !text.is_empty()).collect()
}

fn fill_ask(ask: &Ask, fill: &dyn Fn(&str) -> String) -> Ask {
    let choices = ask.choices.iter().map(|(value, text)| (value.clone(), fill(text)));
    Ask { question: fill(&ask.question), choices: choices.collect(), ..ask.clone() }
}

fn fill_block(block: &Block, fill: &dyn Fn(&str) -> String) -> Block {
    let lines = |inlines: &[Inline]| inlines.iter().map(|i| fill_inline(i, fill)).collect();
    let blocks = |list: &[Block]| list.iter().map(|b| fill_block(b, fill)).collect();
    match block {
        Block::Heading(level, i) => Block::Heading(*level, lines(i)),
        Block::Paragraph(i) => Block::Paragraph(lines(i)),
        Block::List(first, items) => Block::List(*first, items.iter().map(|i| blocks(i)).collect()),
        Block::Quote(b) => Block::Quote(blocks(b)),
        Block::Fence { info, text, at } => {
            Block::Fence { info: info.clone(), text: fill(text), at: *at }
        }
        Block::Table(head, rows) => Block::Table(
            head.iter().map(|c| lines(c)).collect(),
            rows.iter().map(|r| r.iter().map(|c| lines(c)).collect()).collect(),
        ),
        Block::Rule => Block::Rule,
        Block::Details { summary, body, at } => {
            Block::Details { summary: summary.clone(), body: blocks(body), at: *at }
        }
    }
}

fn fill_inline(inline: &Inline, fill: &dyn Fn(&str) -> String) -> Inline {
    let all = |list: &[Inline]| list.iter().map(|i| fill_inline(i, fill)).collect();
    match inline {
        // what a reference will stand for is not there yet
        Inline::Text(t) => Inline::Text(self::fill(&fill(t), &|_| Some(UNKNOWN.to_owned()))),
        Inline::Code(t) => Inline::Code(fill(t)),
        Inline::Strong(i) => Inline::Strong(all(i)),
        Inline::Emphasis(i) => Inline::Emphasis(all(i)),
        Inline::Link(url, i) => Inline::Link(url.clone(), all(i)),
        Inline::Lesson(file, i) => Inline::Lesson(file.clone(), all(i)),
        Inline::Term(i, meaning) => Inline::Term(all(i), meaning.clone()),
        Inline::Break | Inline::Figure { .. } => inline.clone(),
    }
}
