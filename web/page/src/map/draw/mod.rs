//! Draws a [`Layout`] as SVG. Where things stand and what they say is decided there.

mod card;
mod election;
mod flow;
mod network;
mod pointer;
mod succession;
mod tiles;
pub(super) mod units;

use super::choice::Choice;
use super::layout::{Layout, Scene};
use super::pane::Props;
use super::shapes::patterns;
use super::{Action, Cutting, requests};
use crate::platform::dom;
use locale::text;
use yew::prelude::*;

/// A layout, with what its drawing needs of the page.
struct Drawing<'a> {
    props: &'a Props,
    layout: Layout<'a>,
}

#[component]
pub(super) fn Canvas(props: &Props) -> Html {
    use_effect_with(props.choice.clone(), |_| dom::reveal_chosen());
    if props.stage.width == 0 {
        return html! {};
    }
    let (picture, story) = requests::drawn(&props.picture, props.request.as_ref());
    let mut scene = Scene::of(&picture, props.tongue);
    scene.story = story;
    scene.step = props.request.as_ref().and_then(|shown| shown.step);
    scene.customer = props.traffic.as_ref().and_then(|traffic| traffic.way.as_deref());
    scene.choice = props.choice.as_ref();
    Drawing { props, layout: scene.place(props.stage) }.view()
}

impl Drawing<'_> {
    fn view(&self) -> Html {
        let (Self { props, layout }, size) = (self, self.layout.grid.size);
        let drawn = |length: u32| (length * props.zoom / 100).to_string();
        let pointer = pointer::handlers(props);
        let is_past = props.request.as_ref().is_some_and(|shown| shown.looks_back(&props.picture));
        html! {
            <div class="canvas" tabindex={(size.height > props.stage.height).then_some("0")}
                data-cutting={props.cut.map(|_| "")} data-looks-back={is_past.then_some("")}>
                <svg class="g" viewBox={format!("0 0 {} {}", size.width, size.height)}
                    width={drawn(size.width)} height={drawn(size.height)} role="group"
                    aria-label={text!(props.tongue => "page.map")}
                    onpointerdown={pointer.down} onpointermove={pointer.moves}
                    onpointerup={pointer.up} onmouseover={pointer.over}>
                    { patterns() }
                    { self.pipes() }
                    <g role="list" aria-label={text!(props.tongue => "page.machines")}>
                        { for layout.cards.iter().map(|card| self.card(card)) }</g>
                    <g>{ for layout.tiles.iter().map(|tile| self.tile(None, tile)) }</g>
                    { self.walls() }
                    { self.successions() }
                    { self.flow() }
                    { election::ballots(props, layout) }
                    if let Some(Cutting::Drawing(cut)) = props.cut { { pointer::cut_line(cut) } }
                </svg>
            </div>
        }
    }

    /// Click, Enter and the space bar do the same.
    fn activate(&self, action: Action) -> (Callback<MouseEvent>, Callback<KeyboardEvent>) {
        let (click, press) = (self.props.dispatch.clone(), self.props.dispatch.clone());
        let again = action.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            event.stop_propagation();
            click.emit(action.clone());
        });
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                press.emit(again.clone());
            }
        });
        (onclick, onkeydown)
    }

    fn choose(&self, choice: Choice) -> (Callback<MouseEvent>, Callback<KeyboardEvent>) {
        self.activate(Action::Choose(Some(choice)))
    }
}
