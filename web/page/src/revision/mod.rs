//! Revision for a test: the missed questions, and a summary of the finished lessons.
//!
//! Both follow from the kept works, which revising never changes. Only a [`Mark`] for each
//! answer is stored.

mod marks;
mod questions;
mod summary;

use crate::lessons;
use crate::shared::{Destination, Effect, Intent, Screen, Shared};
use crate::storage::Slot;
use crate::storage::revised::Mark;
use crate::widgets::{prose, to_home};
use lesson::format::markdown::Block;
use lesson::revision::{Card, Notes};
use locale::{Language, say, text};
use marks::Marks;
use support::Rc;
use wire::{Collected, Form, Packed, Purpose, ToWorker};
use yew::prelude::*;

/// The revision that is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    /// The numbers of the replayed works and of all works, until the notes are complete.
    progress: Option<(usize, usize)>,
    /// Its cards are those that were due when the screen opened.
    notes: Rc<Notes>,
    failed: Vec<String>,
    marks: Marks,
    /// One for each card.
    answers: Vec<Option<Answer>>,
}

#[derive(Clone, Debug, PartialEq)]
struct Answer {
    value: String,
    outcome: marks::Outcome,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    Open(Screen),
    /// The file of all works, and the lessons that the storage did not give out.
    Gathered {
        file: String,
        unread: Vec<Slot>,
        marks: Vec<Mark>,
    },
    Collected(Packed<Collected>),
    Answer {
        card: usize,
        value: String,
        today: i64,
    },
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Open(screen) => {
                *self = Self { progress: Some((0, 0)), ..Self::default() };
                let all = Form::All(shared.student.clone(), Purpose::Revision);
                vec![Effect::Ask(Intent::Screen(screen)), Effect::Workbench(ToWorker::Share(all))]
            }
            Action::Gathered { file, unread, marks } => {
                self.marks = Marks(marks);
                self.failed = unread.iter().map(|slot| slot.file().to_owned()).collect();
                vec![Effect::Workbench(ToWorker::Revise(file))]
            }
            Action::Collected(collected) => {
                self.take_notes(collected.unpack());
                Vec::new()
            }
            Action::Answer { card, value, today } => self.answer(card, value, today),
        }
    }

    fn take_notes(&mut self, collected: Collected) {
        match collected {
            Collected::Running { done, all } => self.progress = Some((done, all)),
            Collected::Done { mut notes, failed } => {
                notes.cards.retain(|card| self.marks.is_due(card));
                self.failed.extend(failed);
                self.answers = vec![None; notes.cards.len()];
                (self.notes, self.progress) = (Rc::new(notes), None);
            }
        }
    }

    fn answer(&mut self, place: usize, value: String, today: i64) -> Vec<Effect> {
        let Some(card) = self.notes.cards.get(place) else { return Vec::new() };
        let (outcome, mark) = self.marks.judge(card, &value, today);
        self.answers[place] = Some(Answer { value, outcome });
        Vec::from_iter(mark.map(Effect::KeepRevised))
    }
}

pub(crate) fn title(language: Language, screen: Screen) -> &'static str {
    match screen == Screen::Summary {
        true => text!(language => "page.home.summary"),
        false => text!(language => "page.home.revise"),
    }
}

/// The questions or the summary.
pub(crate) fn screen(
    context: &prose::Context,
    screen: Screen,
    state: &State,
    dispatch: &Callback<Action>,
) -> Html {
    let language = context.language;
    let is_summary = screen == Screen::Summary;
    let (status, content) = match state.progress {
        Some((_, 0)) => (say!(language => "page.revision.opening"), Html::default()),
        Some((done, all)) => {
            (say!(language => "page.revision.reading", done, all), Html::default())
        }
        None if is_summary => summary::sheet(context, &state.notes.summaries),
        None => questions::list(context, state, dispatch),
    };
    let other = if is_summary { Screen::Revision } else { Screen::Summary };
    let failed = state.failed.iter().map(|file| Slot::Lesson(file.clone()));
    let failed = Vec::from_iter(failed.map(|slot| lessons::title(language, &slot).to_owned()));
    html! {
        <main class="screen revision" key={usize::from(is_summary)}><div class="column">
            <h2 tabindex="-1">{ title(language, screen) }</h2>
            <p class="lead" role="status">{ status }</p>
            if !failed.is_empty() {
                <p class="note w" role="alert">
                    { say!(language => "page.revision.failed", lessons = failed.join("; ")) }</p>
            }
            <div class="acts">
                if is_summary { { summary::print_button(language, &state.notes.summaries) } }
                <a class="btn" data-other-sheet="" href={Destination::Screen(other).address()}>
                    { title(language, other) }</a>
                { to_home(language) }
            </div>
            { content }
        </div></main>
    }
}

/// A lesson's text without its buttons, which would act on whatever lab is open behind the screen.
fn to_read(context: &prose::Context, blocks: &[Block]) -> Html {
    let context = prose::Context { machines: Vec::new(), ..context.clone() };
    let is_button = |block: &Block| matches!(block, Block::Fence { info, .. } if info == "open");
    let shown = blocks.iter().filter(|block| !is_button(block));
    html! { <div class="prose">{ for shown.map(|it| prose::block(&context, it, None)) }</div> }
}

/// The file by which the course knows a card's lesson, in whatever language it was done.
fn lesson_file(card: &Card) -> &str {
    lessons::find(&card.file).map_or(&card.file, |lesson| lesson.file)
}
