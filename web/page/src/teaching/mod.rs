//! The teachers' tools: a lesson that is being written, a course that is being made, and a class
//! that is being graded.

mod builder;
pub(crate) mod building;
mod class;
pub(crate) mod draft;
mod teachers;
pub(crate) mod writer;

pub(crate) use builder::builder;
pub(crate) use class::class_pane;
pub(crate) use teachers::teachers;

use crate::shared::{Effect, Intent, Shared, set};
use building::{Build, Building};
use draft::{Draft, Write};
use wire::files::Read;
use wire::{Counted, Export, Order, Proof};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    pub(crate) draft: Option<Draft>,
    pub(crate) building: Building,
    pub(crate) counted: Counted,
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// Something happens to the lesson that is being written.
    Write(Write),
    /// Something happens to the course that is being made.
    Build(Build),
    /// Works are counted: with the class so far, or as a new one.
    Count {
        files: Vec<Read>,
        new_class: bool,
    },
    Counted(Counted),
    Export(Export),
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Write(write) => draft::reduce(&mut self.draft, shared, write),
            Action::Build(build) => building::reduce(&mut self.building, shared, build),
            Action::Count { mut files, new_class } => {
                // The lessons of the course that is being made here are the teacher's own.
                let is_first = matches!(&self.counted, Counted::Done(it) if it.rows.is_empty());
                if !files.is_empty() && (new_class || is_first || self.counted == Counted::Nothing)
                {
                    files.extend(self.building.files());
                }
                vec![Effect::Desk(Order::Count { files, new_class })]
            }
            Action::Counted(counted) => set(&mut self.counted, counted),
            Action::Export(export) => vec![Effect::Desk(Order::Export(export))],
            Action::Page(intent) => vec![Effect::Ask(intent)],
        }
    }

    /// The draft, if its text stands in the lesson's place.
    pub(crate) fn open_draft(&self) -> Option<&Draft> {
        self.draft.as_ref().filter(|draft| draft.open)
    }

    /// The worker is ended, and with it a count or a proof that was under way.
    pub(crate) fn break_off(&mut self) {
        self.counted = Counted::Nothing;
        self.draft.iter_mut().for_each(|draft| draft.proof = Proof::None);
    }
}
