//! "Ensaiar a stack": the person's file and answers, and what the simulator has made of them.
//!
//! **Invariant:** the file goes only to the simulator and to its tab's own storage. It leaves the
//! tab in a link that the person asks for, and in no other way.

mod screen;

pub(crate) use screen::rehearsal;

use crate::shared::{Effect, Intent, Keeping, Mode, Notice, Screen, Shared, Speed, Tab};
use rehearsal::{Needs, Plan};
use wire::Order;
use wire::rehearsing::{Asked, Stand, Told};

/// The screen's state.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct State {
    pub(crate) plan: Plan,
    pub(crate) needs: Needs,
    pub(crate) stand: Stand,
}

impl Default for State {
    fn default() -> Self {
        // The page shows the offer of labels, so there it can begin as taken.
        let plan = Plan { fits_nodes: true, ..Plan::new(String::new(), (1, 3)) };
        Self { plan, needs: Needs::default(), stand: Stand::Waiting }
    }
}

/// What a person does on the screen, and what the simulator tells it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
    /// The screen is wanted, as it was left.
    Open,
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
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        let Self { plan, needs, stand } = self;
        let ask = |asked| Effect::Desk(Order::Rehearse(asked));
        let show = Effect::Ask(Intent::Screen(Screen::Rehearsal));
        match action {
            // The simulator has not yet read a text that has outlasted a reload.
            Action::Open if *stand == Stand::Waiting && !plan.text.is_empty() => {
                return vec![show, ask(Asked::Needs(plan.clone()))];
            }
            Action::Open => return vec![show],
            Action::Text(text) => {
                (plan.text, *stand) = (text.clone(), Stand::Waiting);
                return vec![show, ask(Asked::Needs(plan.clone())), Effect::KeepStack(text)];
            }
            Action::Fetch(address) => {
                shared.notices.clear();
                return vec![Effect::Labs(Keeping::FetchStack(address))];
            }
            Action::Shape(shape) => plan.shape = shape,
            Action::Variable(name, value) if value.is_empty() => drop(plan.variables.remove(&name)),
            Action::Variable(name, value) => drop(plan.variables.insert(name, value)),
            Action::CreatesExternal(creates) => plan.creates_external = creates,
            Action::FitsNodes(fits) => plan.fits_nodes = fits,
            Action::Start => {
                *stand = Stand::Running(0, 0);
                return vec![ask(Asked::Start(plan.clone()))];
            }
            Action::Replay(trial) => return vec![ask(Asked::Replay(trial))],
            Action::Link => return vec![ask(Asked::Link(plan.text.clone()))],
            Action::Heard(Told::Needs(read)) => {
                *needs = read.clone().unwrap_or_default();
                if let (Err(why), false) = (read, plan.text.trim().is_empty()) {
                    *stand = Stand::Refused(why);
                }
                return Vec::new();
            }
            // A change of the plan has ended the rehearsal of which this tells.
            Action::Heard(Told::Stand(_)) if !matches!(stand, Stand::Running(..)) => {
                return Vec::new();
            }
            Action::Heard(Told::Stand(new)) => {
                *stand = new;
                return matches!(stand, Stand::Running(..))
                    .then(|| ask(Asked::Next))
                    .into_iter()
                    .collect();
            }
            Action::Heard(Told::Replay(trial, work)) => {
                (shared.mode, shared.tab) = (Mode::Map, Tab::Map);
                shared.notices.retain(|notice| !matches!(notice, Notice::Trial(_)));
                shared.notices.push(Notice::Trial(trial));
                let open = Intent::Labs(Keeping::OpenWork(work));
                return vec![Effect::Ask(open), Effect::Ask(Intent::Speed(Speed::Times(1)))];
            }
            Action::Page(intent) => return vec![Effect::Ask(intent)],
        }
        // A report must never stand beside another plan than its own.
        *stand = Stand::Waiting;
        Vec::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use share::Rc;

    #[test]
    fn a_change_of_the_plan_ends_the_rehearsal_and_takes_its_report_away() {
        let (mut state, mut shared) = (State::default(), Shared::default());
        state.reduce(&mut shared, Action::Start);
        let running = Action::Heard(Told::Stand(Stand::Running(1, 9)));
        assert_eq!(
            state.reduce(&mut shared, running.clone()),
            [Effect::Desk(Order::Rehearse(Asked::Next))]
        );
        state.reduce(&mut shared, Action::Shape((3, 3)));
        assert_eq!(state.reduce(&mut shared, running), []);
        state.reduce(&mut shared, Action::Heard(Told::Stand(Stand::Done(Rc::default()))));
        assert_eq!(state.stand, Stand::Waiting);
    }
}
