//! The learner in a lesson: its pane, the coach, an exam's gate, and how far the course was taken.

mod checks;
mod coach;
mod diagnoses;
mod due;
mod ending;
mod free_lab;
mod gate;
mod incident;
mod on_call;
mod pane;
mod preface;
mod recovery;
mod result;
mod solution;
mod speech;

pub(crate) use coach::{Coach, countdown};
pub(crate) use due::follow as follow_due;
pub(crate) use free_lab::Forming;
pub(crate) use gate::gate;
pub(crate) use pane::LessonPane;

use crate::lessons;
use crate::lessons::progress::Progress;
use crate::platform::dom::Part;
use crate::shared::{Effect, Gate, Intent, LabCommand, Screen, Shared, Tab, WorkCommand, and, set};
use crate::storage::{Help, Slot};
use api::Timestamp;
use lesson::Ask;
use lesson::work::Student;
use on_call::OnCall;
use support::Rc;
use wire::{Frame, LessonShown, ToWorker};
use yew::Callback;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    /// Steps whose solution is open.
    pub(crate) solved: Vec<String>,
    /// The ids of the missed guesses that were answered again at a lesson's end, each with its
    /// answer. They are no part of the work.
    pub(crate) second_guesses: Vec<(String, String)>,
    /// Whether a person folded the column of a free lab away, or opened it.
    pub(crate) folded: Option<bool>,
    /// The exam that waits for its student's name.
    pub(crate) gate: Gate,
    pub(crate) progress: Rc<Progress>,
    pub(crate) on_call: OnCall,
    /// A lesson's file and a passed step of it, which is to be shown once that lesson is replayed.
    pub(crate) wanted_step: Option<(String, usize)>,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// The step's text comes into view.
    Step,
    /// So does a part of the lesson's pane.
    Reveal(Part),
    /// Whether the column of a free lab is folded away.
    Fold(bool),
    /// Time hurries to an instant.
    Skip(Timestamp),
    StepStart,
    /// The recovery that is offered is taken.
    GoBack,
    AskWayBack,
    RecoverFiles,
    Hint,
    Solution(String),
    /// The step's solution is typed before the learner's eyes, or no longer.
    ShowMe,
    Answer {
        id: String,
        value: String,
    },
    /// An exam asks who its student is.
    Gate(Gate),
    BeginExam(Student),
    SkipStep,
    /// The kept attempts have passed these steps.
    Ready(Progress),
}

const PROGRESS: &str = "progress";
const ON_CALL: &str = "on-call";

/// The setting that keeps the chosen route. A teacher's course has other routes than ours.
fn route_setting() -> &'static str {
    if lessons::own_course::get().is_some() { "own-route" } else { "route" }
}

impl State {
    /// The state that the browser's settings hold.
    pub(crate) fn kept(setting: impl Fn(&'static str) -> String) -> Self {
        let progress = Progress::from_text(&setting(PROGRESS));
        let progress = Rc::new(progress.on_route(setting(route_setting()).parse().ok()));
        Self { progress, on_call: OnCall::from_text(&setting(ON_CALL)), ..Self::default() }
    }

    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Step => reveal(shared, Part::Title),
            Action::Reveal(part) => reveal(shared, part),
            Action::Fold(folded) => and(set(&mut self.folded, Some(folded)), Effect::Focus),
            Action::Skip(to) => {
                vec![
                    Effect::Ask(Intent::Resume),
                    Effect::Workbench(ToWorker::Skip(to)),
                    Effect::Focus,
                ]
            }
            Action::StepStart => vec![Effect::Workbench(ToWorker::StepStart), Effect::Focus],
            Action::GoBack => vec![Effect::Workbench(ToWorker::GoBack), Effect::Focus],
            Action::AskWayBack => vec![Effect::Workbench(ToWorker::AskWayBack), Effect::Focus],
            Action::RecoverFiles => vec![Effect::Workbench(ToWorker::RecoverFiles), Effect::Focus],
            Action::Hint => {
                let mut effects =
                    and(reveal(shared, Part::Hint), Effect::Workbench(ToWorker::Hint));
                effects.extend(keep_help(shared, Help::HINT));
                effects
            }
            Action::Solution(step) => self.toggle_solution(shared, step),
            Action::ShowMe => {
                vec![Effect::Ask(Intent::Resume), Effect::Workbench(ToWorker::ShowMe)]
            }
            Action::Answer { id, value } if shows_ending(&shared.frame) => {
                self.second_guesses.push((id, value));
                Vec::new()
            }
            Action::Answer { id, value } => answer(id, value),
            Action::Gate(gate) => {
                and(set(&mut self.gate, gate), Effect::Ask(Intent::Screen(Screen::Gate)))
            }
            Action::BeginExam(student) => {
                let enter = WorkCommand::EnterExam(self.gate.clone().into(), student);
                vec![Effect::Ask(Intent::WorkCommand(enter))]
            }
            Action::SkipStep => {
                vec![Effect::Workbench(ToWorker::SkipStep), Effect::Workbench(ToWorker::TurnPage)]
            }
            Action::Ready(ready) => {
                Vec::from_iter(self.progress.with_all(&ready).and_then(|all| self.advance(all)))
            }
        }
    }

    /// Whether the column beside a free lab is folded away. A large lab needs its room.
    pub(crate) fn is_folded(&self, shared: &Shared) -> bool {
        let is_large = shared.picture.cards.len() > 6;
        shared.frame.lesson.is_none() && self.folded.unwrap_or(is_large)
    }

    /// Follows a new frame, which has replaced `before`.
    pub(crate) fn take_frame(&mut self, shared: &mut Shared, before: &Frame) -> Vec<Effect> {
        speech::follow(shared, before);
        if lesson_page(before) != lesson_page(&shared.frame) {
            self.second_guesses.clear();
        }
        let mut effects = follow_step(shared, before);
        effects.extend(self.note_incident(shared));
        effects.extend(self.show_wanted_step(shared));
        let Some(lesson) = &shared.frame.lesson else { return effects };
        if let Some(further) = self.progress.with(lesson) {
            effects.extend(self.advance(further));
            // Whoever has come by a link to a route's own lesson has chosen no route.
            let route = lessons::find(&lesson.file).and_then(lessons::only_route);
            let route = route.filter(|_| self.progress.route().is_none());
            effects.extend(route.map(|place| self.take_route(place)));
        }
        if shows_ending(&shared.frame) && !shows_ending(before) {
            effects.push(Effect::CountWorks);
        }
        effects
    }

    pub(crate) fn show_wanted_step(&mut self, shared: &mut Shared) -> Vec<Effect> {
        let frame = &shared.frame;
        let is_ready = frame.playing.is_none() && !frame.preview;
        let Some(lesson) = frame.lesson.as_ref().filter(|_| is_ready) else { return Vec::new() };
        match self.wanted_step.take_if(|(file, _)| *file == lesson.file) {
            Some((_, step)) => reveal(shared, Part::PassedStep(step)),
            None => Vec::new(),
        }
    }

    fn toggle_solution(&mut self, shared: &mut Shared, step: String) -> Vec<Effect> {
        let mut effects = reveal(shared, Part::Solution);
        if let Some(at) = self.solved.iter().position(|s| *s == step) {
            self.solved.remove(at);
        } else {
            self.solved.push(step);
            effects.push(Effect::Workbench(ToWorker::Solution));
            effects.extend(keep_help(shared, Help::SOLUTION));
            effects.extend(self.note_incident(shared));
        }
        effects
    }

    pub(crate) fn take_route(&mut self, place: usize) -> Effect {
        self.progress = Rc::new((*self.progress).clone().on_route(Some(place)));
        Effect::Keep(route_setting(), place.to_string())
    }

    pub(crate) fn draw_incident(
        &mut self,
        shared: &Shared,
        level: u32,
        random: u32,
    ) -> Vec<Effect> {
        let open = shared.frame.lesson.as_ref().map_or("", |lesson| &lesson.file);
        let Some(incident) = self.on_call.draw(open, level, random) else { return Vec::new() };
        let anew = LabCommand::Anew(Slot::Lesson(incident.to_owned()));
        vec![Effect::Ask(Intent::Labs(anew)), Effect::Keep(ON_CALL, self.on_call.to_text())]
    }

    /// Keeps how the open incident on call has gone, once that is decided.
    fn note_incident(&mut self, shared: &Shared) -> Option<Effect> {
        self.on_call = self.on_call.with(shared.frame.lesson.as_ref()?, !self.solved.is_empty())?;
        Some(Effect::Keep(ON_CALL, self.on_call.to_text()))
    }

    /// Only further steps are stored. Writing the same ones again would tick a lesson that another
    /// student has just taken along.
    fn advance(&mut self, progress: Progress) -> Option<Effect> {
        let text = std::mem::replace(&mut self.progress, Rc::new(progress)).to_text();
        Some(self.progress.to_text())
            .filter(|new| *new != text)
            .map(|new| Effect::Keep(PROGRESS, new))
    }
}

fn answers_to(ask: &Ask, dispatch: &Callback<Action>) -> Callback<String> {
    let id = ask.id.clone();
    dispatch.reform(move |value| Action::Answer { id: id.clone(), value })
}

fn lesson_page(frame: &Frame) -> Option<(&str, usize)> {
    frame.lesson.as_ref().map(|shown| (shown.file.as_str(), shown.page))
}

fn shows_ending(frame: &Frame) -> bool {
    frame.lesson.as_ref().is_some_and(|shown| shown.page > 0 && shown.step().is_none())
}

/// A word that is typed behind the last step brings no help.
fn keep_help(shared: &Shared, help: Help) -> Option<Effect> {
    let view = &shared.frame.lesson.as_ref()?.view;
    (view.current < view.steps.len()).then_some(Effect::KeepHelp(help))
}

fn reveal(shared: &mut Shared, part: Part) -> Vec<Effect> {
    if shared.frame.lesson.is_some() {
        shared.tab = Tab::Lesson;
    }
    vec![Effect::Reveal(part)]
}

/// The button that passes over a guess goes away, so the cursor needs another place.
fn answer(id: String, value: String) -> Vec<Effect> {
    let focus = value.is_empty().then_some(Effect::Focus);
    std::iter::once(Effect::Workbench(ToWorker::Answer { id, value })).chain(focus).collect()
}

/// A new step begins at its title, and a step that ends shows its result.
fn follow_step(shared: &Shared, before: &Frame) -> Vec<Effect> {
    let (Some(old), Some(new)) = (&before.lesson, &shared.frame.lesson) else {
        return Vec::new();
    };
    if (&old.file, old.page) != (&new.file, new.page) {
        let ends = old.file == new.file && !old.view.steps.is_empty() && new.step().is_none();
        return [Part::Title]
            .into_iter()
            .chain(ends.then_some(Part::End))
            .map(Effect::Reveal)
            .collect();
    }
    // An offer takes room from the pane, in which the help that was just asked for must stay seen.
    if old.offer.is_none() && new.offer.is_some() {
        return vec![Effect::Reveal(Part::Hint), Effect::Reveal(Part::Solution)];
    }
    let ends = old.view.current == old.page && new.view.current > new.page;
    let part = if ends { Some(Part::Result) } else { next_question(old, new) };
    Vec::from_iter(part.map(Effect::Reveal))
}

/// What follows once a question has got its right answer.
fn next_question(old: &LessonShown, new: &LessonShown) -> Option<Part> {
    let (before, step) = (old.step()?, new.step()?);
    let is_open = |(ask, given): &(Ask, Option<_>)| given.is_none() || step.wrong.contains(&ask.id);
    step.asks.iter().find(|it| !is_open(it) && !before.asks.contains(it))?;
    Some(Part::AfterAnswer(step.asks.iter().position(is_open)))
}
