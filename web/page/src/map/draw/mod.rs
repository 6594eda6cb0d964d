//! Draws a [`Layout`] as SVG. Where things stand and what they say is decided there.

mod card;
mod dots;
mod election;
mod flow;
mod network;
mod packet;
mod pointer;
mod slide;
mod succession;
pub(super) mod tiles;
pub(super) mod units;
pub(super) mod volumes;

use super::choice::Choice;
use super::layout::{Layout, Scene, Size, Slide};
use super::pane::Props;
use super::shapes::arrow_heads;
use super::{Action, Cutting, requests};
use crate::picture::Picture;
use crate::platform::{dom, on_map};
use crate::shared::Menu;
use dots::Dots;
use lesson::story::Story;
use locale::text;
use yew::prelude::*;

/// A layout, with what its drawing needs of the page.
struct Drawing<'a> {
    props: &'a Props,
    layout: Layout<'a>,
    /// No dots run, so lines must say where the customers go.
    is_still: bool,
}

#[component]
pub(super) fn Canvas(props: &Props) -> Html {
    let step = props.request.as_ref().and_then(|shown| shown.step);
    let dots = use_mut_ref(Dots::default);
    let (picture, story) = requests::drawn(&props.picture, props.request.as_ref());
    let scene = scene(props, &picture, story);
    let occasion = (props.choice.clone(), step, props.stage, props.here);
    use_effect_with((scene.in_focus(), occasion), |(machines, _)| {
        for machine in machines {
            on_map::reveal_card(*machine);
        }
        dom::reveal_chosen();
    });
    if props.stage.width == 0 {
        return html! {};
    }
    let slide = props.is_projected.then(|| Slide::of(props.stage, picture.cards.len()));
    let stage = slide.map_or(props.stage, |slide| slide.stage);
    let drawing = Drawing { props, layout: scene.place(stage), is_still: dom::wants_stillness() };
    let (size, top, content) = match &slide {
        Some(slide) => (slide.size, slide.top, drawing.slide(slide, true)),
        None => (drawing.layout.grid.size, 0, drawing.map()),
    };
    let drawn = |length: u32| (length * props.zoom / 100).to_string();
    let pointer = pointer::handlers(props);
    let dots = dots.borrow_mut().follow(&drawing);
    html! {
        <div class="canvas" tabindex={(size.height > props.stage.height).then_some("0")}
            data-crash-loop={drawing.layout.scene.picture.has_crash_loop().then_some("")}
            data-cutting={props.cut.map(|_| "")}
            data-looks-back={drawing.looks_back().then_some("")}>
            <svg class="g" viewBox={view_box(size)} width={drawn(size.width)}
                height={drawn(size.height)} role="group"
                aria-label={text!(props.language => "page.map")}
                onpointerdown={pointer.down} onpointermove={pointer.moves}
                onpointerup={pointer.up} onmouseover={pointer.over}>{ content }</svg>
            <div class="runners"
                style={format!("transform:scale({}%) translateY({top}px)", props.zoom)}>
                { dots }</div>
        </div>
    }
}

/// While the share menu is open, `web/picture.js` finds the slide here.
pub(super) fn slide_to_save(props: &Props) -> Option<Html> {
    props.menu.filter(|menu| *menu == Menu::Share)?;
    let props = &Props { pointed: None, ..props.clone() };
    let (picture, story) = requests::drawn(&props.picture, props.request.as_ref());
    let slide = Slide::to_save(picture.cards.len());
    let layout = scene(props, &picture, story).place(slide.stage);
    let content = Drawing { props, layout, is_still: true }.slide(&slide, false);
    Some(html! {
        <div hidden=true data-to-save="">
            <svg class="g" viewBox={view_box(slide.size)}>{ content }</svg></div>
    })
}

fn view_box(Size { width, height }: Size) -> String {
    format!("0 0 {width} {height}")
}

fn scene<'a>(props: &'a Props, picture: &'a Picture, story: Option<&'a Story>) -> Scene<'a> {
    let mut scene = Scene::of(picture, props.language);
    scene.story = story;
    scene.step = props.request.as_ref().and_then(|shown| shown.step);
    scene.customers = props.customers.iter().map(|caller| &*caller.story).collect();
    scene.choice = props.choice.as_ref();
    scene
}

impl Drawing<'_> {
    fn looks_back(&self) -> bool {
        self.props.request.as_ref().is_some_and(|shown| shown.looks_back(&self.props.picture))
    }

    fn map(&self) -> Html {
        let Self { props, layout, .. } = self;
        html! {
            <>
                { arrow_heads() }
                { self.pipes() }
                <g role="list" aria-label={text!(props.language => "page.machines")}>
                    { for layout.cards.iter().map(|card| self.card(card)) }</g>
                <g>{ for layout.tiles.iter().map(|tile| self.tile(None, tile)) }</g>
                { self.walls() }
                { self.successions() }
                { self.fan() }
                { self.flow() }
                { election::ballots(layout) }
                { self.packet().unwrap_or_default() }
                if let Some(Cutting::Drawing(cut)) = props.cut { { pointer::cut_line(cut) } }
            </>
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
