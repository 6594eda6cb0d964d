//! The focus enters the panel, returns from it, and outlives any control of the map.

use super::pane::Props;
use super::{Action, Choice};
use crate::platform::on_map::{self, Foothold};
use yew::prelude::*;

#[derive(Default)]
struct Trail {
    /// Where the focus was before the pane was drawn again.
    last: Option<Foothold>,
    /// The thing from which the panel was opened.
    origin: Option<Foothold>,
    choice: Option<Choice>,
}

impl Trail {
    fn follow(&mut self, choice: Option<Choice>) {
        let last = self.last.take();
        let was_in_panel = last.as_ref().is_some_and(Foothold::is_in_panel);
        if choice.is_some() && choice != self.choice {
            if !was_in_panel {
                self.origin = last;
            }
            on_map::enter_panel();
        } else if choice.is_none() && was_in_panel {
            self.origin.take().or(last).iter().for_each(Foothold::regain);
        } else if let Some(last) = last {
            last.regain();
        }
        self.choice = choice;
    }
}

/// A browser need not tell when it removes the focused element, so this looks before each drawing.
#[hook]
pub(super) fn use_kept_focus(choice: Option<Choice>) {
    let trail = use_mut_ref(Trail::default);
    if let Some(foothold) = Foothold::now() {
        trail.borrow_mut().last = Some(foothold);
    }
    use_effect(move || trail.borrow_mut().follow(choice));
}

/// Escape closes the panel, unless a menu is open above it.
pub(super) fn escape(props: &Props) -> Option<Callback<KeyboardEvent>> {
    let dispatch = props.dispatch.clone();
    (props.choice.is_some() && props.menu.is_none()).then(|| {
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                dispatch.emit(Action::LeavePanel);
            }
        })
    })
}
