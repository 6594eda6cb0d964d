//! "Testar minha stack": the person's file and answers, and what the simulator has made of them.
//!
//! **Invariant:** the file goes only to the simulator and to its tab's own storage. It leaves the
//! tab in a link that the person asks for, and in no other way.

mod screen;

pub(crate) use screen::rehearsal;

use crate::shared::{Effect, Intent, Keeping, Mode, Screen, Shared, Speed, Tab};
use rehearsal::Needs;
use wire::Order;
use wire::rehearsing::{Asked, Form, Stand, Told};

/// The screen's state.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct State {
    pub(crate) form: Form,
    pub(crate) needs: Needs,
    pub(crate) stand: Stand,
}

impl Default for State {
    fn default() -> Self {
        // The page shows the offer of labels, so there it can begin as taken.
        let form = Form {
            text: String::new(),
            shape: (1, 3),
            variables: Vec::new(),
            creates_external: true,
            fits_nodes: true,
        };
        Self { form, needs: Needs::default(), stand: Stand::default() }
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
    Stop,
    /// The file gets this cured text, and is rehearsed again.
    Cure(String),
    Replay(usize),
    Link,
    /// The file, its variables and its report leave the tab, which a browser can restore.
    Clear,
    Heard(Told),
    Page(Intent),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        let Self { form, needs, stand } = self;
        let ask = |asked| Effect::Desk(Order::Rehearse(asked));
        let show = Effect::Ask(Intent::Screen(Screen::Rehearsal));
        let mut effects = Vec::new();
        match action {
            // The simulator has not yet read what has outlasted a reload.
            Action::Open if stand.status.is_empty() && !form.text.is_empty() => {
                return vec![
                    show,
                    ask(Asked::Needs(form.clone())),
                    ask(Asked::Restore(stand.kept.clone())),
                ];
            }
            Action::Open => return vec![show],
            Action::Text(text) => {
                form.text = text;
                effects = vec![show, ask(Asked::Needs(form.clone()))];
            }
            Action::Cure(text) => {
                effects = self.reduce(shared, Action::Text(text));
                effects.append(&mut self.reduce(shared, Action::Start));
                return effects;
            }
            Action::Fetch(address) => {
                shared.notices.clear();
                return vec![Effect::Labs(Keeping::FetchStack(address))];
            }
            Action::Clear => {
                (form.text, form.variables, *needs) = Default::default();
            }
            Action::Shape(shape) => form.shape = shape,
            Action::Variable(name, value) => {
                form.variables.retain(|it| it.0 != name);
                if !value.is_empty() {
                    form.variables.push((name, value));
                }
            }
            Action::CreatesExternal(creates) => form.creates_external = creates,
            Action::FitsNodes(fits) => form.fits_nodes = fits,
            Action::Start => {
                stand.progress = Some((0, 1));
                return vec![ask(Asked::Next(form.clone()))];
            }
            Action::Stop => return vec![ask(Asked::Stop(form.clone()))],
            Action::Replay(trial) => return vec![ask(Asked::Replay(form.clone(), trial))],
            Action::Link => return vec![ask(Asked::Link(form.text.clone()))],
            Action::Heard(Told::Needs(read)) => {
                *needs = read.clone().unwrap_or_default();
                if let (Err(why), false) = (read, form.text.trim().is_empty()) {
                    stand.status = why;
                }
                return effects;
            }
            Action::Heard(Told::Stand(own, new)) if own == *form && stand.progress.is_some() => {
                if new.kept != stand.kept {
                    effects.push(Effect::KeepStack(form.text.clone(), new.kept.clone()));
                }
                if new.progress.is_some() {
                    effects.push(ask(Asked::Next(own)));
                }
                *stand = new;
                return effects;
            }
            Action::Heard(Told::Restored(own, old))
                if !stand.kept.is_empty() && stand.progress.is_none() =>
            {
                (*form, *stand) = (own, old);
                return effects;
            }
            // The person has stopped that rehearsal, or has changed the form since.
            Action::Heard(Told::Stand(..) | Told::Restored(..)) => return effects,
            Action::Heard(Told::Replay(trial, work)) => {
                (shared.mode, shared.tab) = (Mode::Map, Tab::Map);
                let open = Intent::Labs(Keeping::OpenWork(work));
                // Opening a lab removes the notices and the speed of the one before it.
                let intents = [open, Intent::Trial(trial), Intent::Speed(Speed::Times(1))];
                return intents.map(Effect::Ask).into();
            }
            Action::Page(intent) => return vec![Effect::Ask(intent)],
        }
        // A report must never stand beside another form than its own.
        *stand = Stand::default();
        effects.push(Effect::KeepStack(form.text.clone(), String::new()));
        effects
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_of_the_form_ends_the_rehearsal_and_takes_its_report_away() {
        let (mut state, mut shared) = (State::default(), Shared::default());
        let (first, next) = (state.form.clone(), state.reduce(&mut shared, Action::Start));
        let told = |progress| {
            let stand = Stand { status: "old".into(), progress, ..Stand::default() };
            Action::Heard(Told::Stand(first.clone(), stand))
        };
        assert_eq!(state.reduce(&mut shared, told(Some((1, 9)))), next);
        state.reduce(&mut shared, Action::Shape((3, 3)));
        assert_eq!(state.reduce(&mut shared, told(Some((2, 9)))), []);
        assert_eq!(state.stand, Stand::default());
        state.reduce(&mut shared, Action::Start);
        state.reduce(&mut shared, told(None));
        assert_eq!((state.stand.status.as_str(), state.stand.progress), ("", Some((0, 1))));
    }
}
