//! The actions that wait for the page's [deferred code](deferred). The lab goes on meanwhile.

use crate::platform::deferred;
use crate::state::Action;
use yew::Callback;

#[derive(Default)]
pub(super) struct Waiting(Vec<Action>);

impl Waiting {
    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Gives the action back if it can run now.
    pub(super) fn admit(&mut self, action: Action, dispatch: &Callback<Action>) -> Option<Action> {
        if deferred::is_loaded() {
            return Some(action);
        }
        if !action.is_deferred() {
            // Going there once more keeps a late screen from replacing this later choice.
            if matches!(action, Action::Go(_)) && !self.is_empty() {
                self.0.push(action.clone());
            }
            return Some(action);
        }
        if self.is_empty() {
            let dispatch = dispatch.clone();
            wasm_bindgen_futures::spawn_local(async move {
                deferred::load().await;
                dispatch.emit(Action::Loaded);
            });
        }
        self.0.push(action);
        None
    }

    /// The actions that can run by now, in their order.
    pub(super) fn release(&mut self) -> Vec<Action> {
        if deferred::is_loaded() { std::mem::take(&mut self.0) } else { Vec::new() }
    }
}
