//! The brief trail from a task to its successor on another machine. Swarm moves no container, so
//! nothing travels along it.

use super::Drawing;
use crate::map::shapes::{group, path};
use crate::picture::{Card, Unit};
use crate::widgets::service_class;
use yew::prelude::*;

/// More lines could not be told apart.
const MAX_LINES: usize = 3;

impl Drawing<'_> {
    /// A request's way needs the gutters for itself.
    pub(super) fn successions(&self) -> Html {
        let units =
            self.layout.scene.picture.placed().filter(|_| self.layout.scene.story.is_none());
        let lines = units.filter_map(|(card, unit)| self.succession(card, unit));
        group("heirs", lines.take(MAX_LINES).collect())
    }

    fn succession(&self, card: &Card, unit: &Unit) -> Option<Html> {
        let former = unit.task.as_ref()?.follows?;
        let old = self.layout.find(&|home, own| {
            own.task_id() == Some(former) && home.card.number != card.number && own.belief.is_none()
        })?;
        let new = self.layout.find(&|_, own| own.task_id() == unit.task_id())?;
        let line = self.layout.line_between(old, new, None);
        // Only a new element starts the fading.
        let (key, class) = (format!("{former} {}", card.number), service_class(unit.hue));
        Some(html! { <g {key} {class}>{ path("heir", line.path()) }</g> })
    }
}
