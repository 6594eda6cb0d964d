//! Tasks, containers and their folds. The colour is the service's, and the shape is the state's.

use super::Drawing;
use super::tiles::labels;
use crate::map::choice::Choice;
use crate::map::layout::{Area, Tile, common_look, is_one_family, to_u32};
use crate::map::shapes::{group, rect, ring, sign};
use crate::map::standing::whole_state;
use crate::picture::{Card, Look, Unit};
use crate::widgets::service_class;
use wire::Picked;
use yew::prelude::*;

const QUESTION: &str = "m-2-3a2.5 2.5 0 112 3v1m0 3v.1";
const HEART: &str = "m0 4l-4-4a2.5 2.5 0 014-3a2.5 2.5 0 014 3z";

/// The class of a look's box, and its sign around a centre.
const fn shape(look: Look) -> (&'static str, &'static str) {
    match look {
        Look::Pending => ("tk pend", "m0-4a4 4 0 100 8a4 4 0 100-8"),
        Look::Preparing => ("tk pre", "m0-4v6m-3-3l3 3 3-3m-7 5h8"),
        Look::Starting => ("tk sta", "m-3-4l7 4-7 4z"),
        Look::Checking => ("tk sta", HEART),
        Look::Running => ("tk run", ""),
        Look::Healthy => ("tk run", HEART),
        Look::Unhealthy => ("tk dead", "m0 4l-4-4a2.5 2.5 0 014-3a2.5 2.5 0 014 3zm-5 1l10-10"),
        Look::Paused => ("tk dead", "m-2-4v8m4-8v8"),
        Look::Stopping => ("tk stop", "m-3-3h6v6h-6z"),
        Look::Restarting => ("tk dead again", "m4 1a4 4 0 11-1-4m1-2v3h-3"),
        Look::Failed => ("tk dead", "m-3-3l6 6m0-6l-6 6"),
        Look::Done => ("tk shut", "m-3 0h6"),
        Look::Gone => ("tk gone", "m-3-3l6 6m0-6l-6 6"),
    }
}

/// A box with its sign, for the legend.
pub(in crate::map) fn sample(look: Look, area: Area) -> Html {
    let (class, outline) = shape(look);
    html! {
        <g class={look.serves().then_some("filled")}>
            { rect(class, area, 4) }{ sign(area, outline) }</g>
    }
}

/// The colours of a mixed fold along its lower edge, each as long as its share.
fn stripes(tile: Area, units: &[&Unit]) -> Html {
    let (mut x, mut parts) = (tile.x + 4, Vec::new());
    for alike in units.chunk_by(|one, other| one.hue == other.hue) {
        let w = (tile.w - 8) * to_u32(alike.len()) / to_u32(units.len());
        let stripe = rect("stripe", Area { x, y: tile.bottom() - 3, w, h: 4 }, 1);
        parts.push(group(service_class(alike[0].hue), vec![stripe]));
        x += w;
    }
    group("", parts)
}

impl Drawing<'_> {
    pub(super) fn units(&self, card: Option<&Card>, tile: &Tile<'_>, units: &[&Unit]) -> Html {
        let (first, look) = (units[0], common_look(units));
        let (body, outline) = look.map_or(("tk sta", ""), shape);
        let outline =
            if first.belief.is_some() && first.look.serves() { QUESTION } else { outline };
        let class = [
            "hit",
            service_class(if is_one_family(units) { first.hue } else { 0 }),
            if look.is_some_and(Look::serves) { "filled" } else { "" },
            if first.belief.is_some() { "doubted" } else { "" },
            if first.is_coming() { "grows" } else { "" },
        ];
        let only = (units.len() == 1).then_some(first);
        let task = only.and_then(|only| only.task.as_ref());
        let container = only.filter(|only| only.task.is_none());
        let title: Vec<String> = units.iter().map(|unit| self.spoken(unit)).collect();
        let (onclick, onkeydown) = self.choose(Choice::of_units(card, units));
        html! {
            <g role="button" tabindex="0" class={class.join(" ")} {onclick} {onkeydown}
                data-task={task.map(|_| first.name.clone())}
                data-task-state={task.map(|task| task.state.as_str())}
                data-speaks={task.map(|task| task.id.to_string())}
                data-container={container.map(|own| own.name.clone())}
                data-container-state={container.map(|own| own.state)}
                data-folds={only.is_none().then(|| units.len().to_string())}
                data-gone={(look == Some(Look::Gone)).then_some("")}>
                // The tile may show only a part of these words.
                <title>{ title.join("\n") }</title>
                { rect(body, tile.area, if first.task.is_some() { 5 } else { 0 }) }
                if tile.steps.is_empty() && tile.signs > 0 { { sign(tile.sign(0), outline) } }
                if !is_one_family(units) { { stripes(tile.area, units) } }
                { labels(tile) }
                if units.iter().any(|unit| self.is_marked(card, unit)) {
                    { rect("hl", tile.area.grown(2), 6) }
                }
                { ring(tile.area) }
            </g>
        }
    }

    fn spoken(&self, unit: &Unit) -> String {
        let version = unit.version.as_ref().map_or("", |version| &version.label);
        let error = unit.task.as_ref().map_or("", |task| &task.error);
        [&unit.name, version, &whole_state(self.props.language, unit), error].join(" ")
    }

    fn is_marked(&self, card: Option<&Card>, unit: &Unit) -> bool {
        matches!(self.props.pointed, Some(Picked::Task(id)) if unit.task_id() == Some(id))
            || self.props.choice.as_ref().is_some_and(|choice| {
                choice.holds(card, unit)
                    || choice.lights(self.layout.scene.picture, card, unit) == Some(true)
            })
    }
}
