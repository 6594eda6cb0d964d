//! What all features share: the lab as it is shown, what fills the screen, and the words in which
//! a feature asks something of the other features ([`Intent`]) or of the world ([`Effect`]).

mod effect;
mod intent;
mod model;
mod notice;

pub(crate) use effect::{Effect, Gate, Keeping, Reopen, and, input, set};
pub(crate) use intent::{Aim, Intent};
pub(crate) use model::Model;
pub(crate) use notice::Notice;

use crate::picture::Picture;
use lesson::work::Student;
use locale::Tongue;
use share::Rc;
use shell::TerminalView;
use wire::Frame;

/// The part of the state that every feature may read and change.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Shared {
    pub(crate) language: Tongue,
    pub(crate) screen: Screen,
    /// Which pane a narrow screen shows.
    pub(crate) tab: Tab,
    pub(crate) mode: Mode,
    pub(crate) menu: Option<Menu>,
    /// The lines that the last command needs beyond the usual room; 0 if it needs none.
    pub(crate) long: u32,
    /// Large type, the map and one terminal.
    pub(crate) projector: bool,
    pub(crate) notices: Vec<Notice>,
    /// One sentence on the last command or the new step, for a screen reader.
    pub(crate) summary: String,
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

    /// The forms that ask for a name offer this one from now on.
    pub(crate) fn remember(&mut self, student: Student) -> Vec<Effect> {
        self.student = student.clone();
        vec![Effect::Keep("name", student.name), Effect::Keep("key", student.key)]
    }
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
    Rehearsal,
    Builder,
    Gate,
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
    Raft,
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
    /// Slow enough to see each message of raft pass.
    Messages,
}

/// Lists that hang from a button; at most one is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Menu {
    Faults,
    Models,
    Legend,
    Help,
    Share,
    Ways,
}
