//! What all features share: the lab as it is shown, what fills the screen, and the words in which
//! a feature asks something of the other features ([`Intent`]) or of the world ([`Effect`]).

mod destination;
mod effect;
mod intent;
mod model;
mod notice;
mod tools;
mod work_command;

pub(crate) use destination::Destination;
pub(crate) use effect::{Effect, Gate, LabCommand, Reopen, and, input, set, slot_of_file};
pub(crate) use intent::{DropTarget, Intent};
pub(crate) use model::Model;
pub(crate) use notice::{HandIn, Handover, Notice};
pub(crate) use tools::{Tool, Tools};
pub(crate) use work_command::{Arrival, Newcomer, ONLY_LOOK, Whose, WorkCommand};

use crate::picture::Picture;
use lesson::work::Student;
use locale::Language;
use support::Rc;
use terminal::TerminalView;
use wire::Frame;

/// So many paragraphs are remembered, because several may be made before the page is drawn again.
pub(crate) const SPOKEN: usize = 10;

/// The part of the state that every feature may read and change.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Shared {
    pub(crate) language: Language,
    pub(crate) screen: Screen,
    /// Which pane a narrow screen shows.
    pub(crate) tab: Tab,
    pub(crate) mode: Mode,
    pub(crate) menu: Option<Menu>,
    /// The tools that have a button of their own in this lab.
    pub(crate) tools: Tools,
    /// Large type, the map and one terminal.
    pub(crate) projector: bool,
    pub(crate) notices: Vec<Notice>,
    /// The last sentences for a screen reader, each with its running number.
    pub(crate) spoken: Vec<(usize, String)>,
    /// The name and the key that were given last.
    pub(crate) student: Student,
    /// The simulator has been computing for seconds without a word.
    pub(crate) stuck: bool,
    pub(crate) frame: Frame,
    pub(crate) picture: Rc<Picture>,
}

impl Shared {
    /// A machine's terminal.
    pub(crate) fn terminal_of(&self, machine: &str) -> Option<&Rc<TerminalView>> {
        self.frame.terminals.iter().find(|(name, _)| name == machine).map(|(_, t)| t)
    }

    pub(crate) fn sentences_spoken(&self) -> usize {
        self.spoken.last().map_or(0, |(number, _)| number + 1)
    }

    /// A screen reader says a sentence once, even if it has just said the same one.
    pub(crate) fn announce(&mut self, sentence: String) {
        let number = self.sentences_spoken();
        self.spoken.push((number, sentence));
    }

    /// Makes one paragraph of the sentences from a running number on. Orca says paragraphs that
    /// come together in any order.
    pub(crate) fn join_spoken(&mut self, first: usize) {
        let earlier = self.spoken.partition_point(|(number, _)| *number < first);
        let paragraph = joined(self.spoken.drain(earlier..).map(|(_, sentence)| sentence));
        self.spoken.retain(|(old, _)| old + SPOKEN > first);
        self.spoken.push((first, paragraph));
    }
}

/// Sentences, with a full stop where a voice would otherwise make no pause.
pub(crate) fn joined(parts: impl IntoIterator<Item = String>) -> String {
    let mut all = String::new();
    for part in parts.into_iter().filter(|part| !part.is_empty()) {
        if !all.is_empty() {
            all += if all.ends_with(char::is_alphanumeric) { ". " } else { " " };
        }
        all += &part;
    }
    all
}

/// What fills the page below its bar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Screen {
    #[default]
    Lab,
    Home,
    Teachers,
    Class,
    Certificate,
    Revision,
    Summary,
    Rehearsal,
    Builder,
    Gate,
}

impl Screen {
    /// Whether its view is [deferred code](crate::platform::deferred).
    pub(crate) const fn is_deferred(self) -> bool {
        !matches!(self, Self::Lab | Self::Home | Self::Gate)
    }
}

/// What the menu Share can act on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Shareable {
    /// The screen shows a lesson that a class could get.
    pub(crate) lesson: bool,
    /// It shows a lab as its student sees it.
    pub(crate) lab: bool,
    pub(crate) map: bool,
}

/// Panes of a narrow screen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tab {
    #[default]
    Lesson,
    Map,
    Terminal,
}

impl Tab {
    /// The pane with this name in `data-pane`.
    pub(crate) fn named(name: &str) -> Option<Self> {
        [Self::Lesson, Self::Map, Self::Terminal].into_iter().find(|tab| tab.name() == name)
    }

    /// Its name in `data-tab`, which the style sheet reads.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Lesson => "lesson",
            Self::Map => "map",
            Self::Terminal => "terminal",
        }
    }
}

/// The content of the map's pane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Mode {
    #[default]
    Map,
    Table,
    Files,
    Browser,
}

/// How fast simulated time runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Speed {
    /// As quick as the lab allows without hiding anything (the simulator's `pace.rs`).
    #[default]
    Auto,
    /// Chosen, and it stays.
    Times(u32),
}

/// Lists that hang from a button; at most one is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Menu {
    Faults,
    Models,
    Legend,
    Help,
    Share,
    More,
    Ways,
}
