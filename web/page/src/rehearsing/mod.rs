//! "Ensaiar a stack": the person's file and answers, and what the simulator has made of them.
//!
//! **Invariant:** the file goes only to the simulator. It leaves the tab in a link that the person
//! asks for, and in no other way.

use crate::action::{Effect, Keeping, another_lab, show_screen};
use crate::state::{Mode, Notice, Screen, Speed, State, Tab};
use crate::wire::Order;
use rehearsal::{Needs, Plan};
use serde::{Deserialize, Serialize};
use share::Rc;

/// The beginning of a link that holds a stack file.
pub(crate) const LINK: &str = "#s1.";

/// The screen's state.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Rehearsing {
    pub(crate) plan: Plan,
    pub(crate) needs: Needs,
    pub(crate) stand: Stand,
}

impl Default for Rehearsing {
    fn default() -> Self {
        // The page shows the offer of labels, so there it can begin as taken.
        let plan = Plan { fits_nodes: true, ..Plan::new(String::new(), (1, 3)) };
        Self { plan, needs: Needs::default(), stand: Stand::Waiting }
    }
}

/// How far a rehearsal is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Stand {
    Waiting,
    /// Docker's words for the file.
    Refused(String),
    /// So many trials of so many are done.
    Running(usize, usize),
    Done(Rc<Vec<Section>>),
}

/// A part of the report, in the reader's language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Section {
    pub(crate) title: String,
    pub(crate) entries: Vec<Entry>,
}

/// A finding or a trial.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Entry {
    /// The code of a finding; empty for a trial.
    pub(crate) code: String,
    pub(crate) title: String,
    pub(crate) sentences: Vec<String>,
    /// Lines of the file, each with what to write there.
    pub(crate) cures: Vec<(u32, String)>,
    /// The trial that shows it.
    pub(crate) replay: Option<usize>,
}

/// What a person does on the screen, and what the simulator tells it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Rehearse {
    /// A file was dropped, linked or typed.
    Text(String),
    /// The file at this address is to be fetched.
    Fetch(String),
    Shape((u32, u32)),
    Variable(String, String),
    CreatesExternal(bool),
    FitsNodes(bool),
    Start,
    Replay(usize),
    Link,
    Heard(Told),
}

/// What the simulator is asked.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Asked {
    Needs(Plan),
    Start(Plan),
    /// The next piece of the rehearsal that is under way.
    Next,
    Replay(usize),
    Link(String),
}

/// What the simulator answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Told {
    Needs(Result<Needs, String>),
    Stand(Stand),
    /// The title of a trial, and the text of a work that shows it.
    Replay(String, String),
}

pub(crate) fn follow(state: &mut State, action: Rehearse) -> Vec<Effect> {
    let Rehearsing { plan, needs, stand } = &mut state.rehearsing;
    let ask = |asked| Effect::Desk(Order::Rehearse(asked));
    match action {
        Rehearse::Text(text) => {
            (plan.text, *stand) = (text, Stand::Waiting);
            let asked = ask(Asked::Needs(plan.clone()));
            return show_screen(state, Screen::Rehearsal).into_iter().chain([asked]).collect();
        }
        Rehearse::Fetch(address) => {
            state.notices.clear();
            return vec![Effect::Labs(Keeping::FetchStack(address))];
        }
        Rehearse::Shape(shape) => plan.shape = shape,
        Rehearse::Variable(name, value) if value.is_empty() => drop(plan.variables.remove(&name)),
        Rehearse::Variable(name, value) => drop(plan.variables.insert(name, value)),
        Rehearse::CreatesExternal(creates) => plan.creates_external = creates,
        Rehearse::FitsNodes(fits) => plan.fits_nodes = fits,
        Rehearse::Start => {
            *stand = Stand::Running(0, 0);
            return vec![ask(Asked::Start(plan.clone()))];
        }
        Rehearse::Replay(trial) => return vec![ask(Asked::Replay(trial))],
        Rehearse::Link => return vec![ask(Asked::Link(plan.text.clone()))],
        Rehearse::Heard(Told::Needs(read)) => {
            *needs = read.clone().unwrap_or_default();
            if let (Err(why), false) = (read, plan.text.trim().is_empty()) {
                *stand = Stand::Refused(why);
            }
            return Vec::new();
        }
        // A change of the plan has ended the rehearsal of which this tells.
        Rehearse::Heard(Told::Stand(_)) if !matches!(stand, Stand::Running(..)) => {
            return Vec::new();
        }
        Rehearse::Heard(Told::Stand(new)) => {
            *stand = new;
            return matches!(stand, Stand::Running(..))
                .then(|| ask(Asked::Next))
                .into_iter()
                .collect();
        }
        Rehearse::Heard(Told::Replay(trial, work)) => {
            let effects = another_lab(state, Keeping::OpenWork(work));
            (state.paused, state.speed, state.mode) = (false, Speed::Times(1), Mode::Map);
            state.tab = Tab::Map;
            state.notices.retain(|notice| !matches!(notice, Notice::Trial(_)));
            state.notices.push(Notice::Trial(trial));
            return effects;
        }
    }
    // A report must never stand beside another plan than its own.
    *stand = Stand::Waiting;
    Vec::new()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_of_the_plan_ends_the_rehearsal_and_takes_its_report_away() {
        let mut state = State::default();
        follow(&mut state, Rehearse::Start);
        let running = Rehearse::Heard(Told::Stand(Stand::Running(1, 9)));
        assert_eq!(
            follow(&mut state, running.clone()),
            [Effect::Desk(Order::Rehearse(Asked::Next))]
        );
        follow(&mut state, Rehearse::Shape((3, 3)));
        assert_eq!(follow(&mut state, running), []);
        follow(&mut state, Rehearse::Heard(Told::Stand(Stand::Done(Rc::default()))));
        assert_eq!(state.rehearsing.stand, Stand::Waiting);
    }
}
