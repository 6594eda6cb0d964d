//! The actions that wait for the page's [deferred code](deferred). The lab goes on meanwhile.

use crate::platform::deferred;
use crate::shared::{Intent, Screen};
use crate::state::Action;
use yew::Callback;

#[derive(Default)]
pub(super) struct Waiting {
    actions: Vec<Action>,
    /// The student has gone elsewhere since the last of them.
    is_superseded: bool,
}

impl Waiting {
    pub(super) const fn is_empty(&self) -> bool {
        self.actions.is_empty()
    }

    /// Whether the student still waits for what was asked.
    pub(super) const fn is_awaited(&self) -> bool {
        !self.is_empty() && !self.is_superseded
    }

    /// Gives the action back if it can run now.
    pub(super) fn admit(&mut self, action: Action, dispatch: &Callback<Action>) -> Option<Action> {
        if deferred::is_loaded() {
            return Some(action);
        }
        if !action.is_deferred() {
            self.is_superseded |= action.is_navigation();
            return Some(action);
        }
        if self.is_empty() {
            let dispatch = dispatch.clone();
            wasm_bindgen_futures::spawn_local(async move {
                deferred::load().await;
                dispatch.emit(Action::Loaded);
            });
        }
        self.actions.push(action);
        self.is_superseded = false;
        None
    }

    /// The actions that can run by now, in their order. They may hold a dropped file, so none is
    /// discarded. After a later choice, the last one returns to the `shown` screen.
    pub(super) fn release(&mut self, shown: Screen) -> Vec<Action> {
        if !deferred::is_loaded() || self.is_empty() {
            return Vec::new();
        }
        let Self { mut actions, is_superseded } = std::mem::take(self);
        actions.extend(is_superseded.then_some(Action::Page(Intent::Screen(shown))));
        actions
    }
}
