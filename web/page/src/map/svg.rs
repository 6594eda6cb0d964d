//! The picture of the cluster, and its machines. What runs on them stands in [`super::tasks`], what
//! joins them in [`super::network`], and a request in [`super::flow`].

use super::election::{ballots, seat};
use super::flow::flow;
use super::layout::{self, Area, HEAD, Layout};
use super::network::{balancer, lanes, ports};
use super::pane::Props;
use super::pointer::{cut_line, handlers, sides};
use super::refusal::refusal;
use super::shapes::{hatch, patterns, rect, ring, text};
use super::shelves::{labels, shelves};
use super::standing::{role_name, spoken, standing_word, trouble};
use super::succession::successions;
use super::tasks::{task_rows, waiting_tasks};
use super::{Action, Cutting, requests};
use crate::picture::{Card, Standing, squeeze};
use crate::shared::Mode;
use crate::widgets::machine_class;
use api::Availability;
use locale::{Tongue, text};
use wire::Picked;
use yew::prelude::*;

/// The map.
#[component]
pub(crate) fn Canvas(props: &Props) -> Html {
    let (picture, story) = requests::drawn(&props.picture, props.request.as_ref());
    let props = &Props { picture, ..props.clone() };
    let picture = &props.picture;
    let (width, height) = props.size;
    if width == 0 {
        return html! {};
    }
    let mut layout = layout::place(picture, story, props.size, props.mode == Mode::Browser);
    layout.customer = props.traffic.as_ref().and_then(|traffic| traffic.way.as_deref());
    let view_box = format!("0 0 {} {}", layout.width, layout.height);
    let drawn = |size: u32| (size * props.zoom / 100).to_string();
    let pointer = handlers(props);
    let scroll = (layout.height > height + 2).then_some("0");
    // A pane that is too low for what is being watched shrinks the drawing.
    let is_watched = story.is_some() || picture.is_watched();
    let style = (is_watched && props.picked.is_none() && props.cut.is_none()).then(|| {
        let share = layout.height * 100 / layout.floor;
        format!("--whole:{}px;--fitted:{share}cqh", drawn(layout.height))
    });
    html! {
        <div class="canvas" tabindex={scroll} data-cutting={props.cut.map(|_| "")}>
        <svg class="g" {style} viewBox={view_box} width={drawn(layout.width)}
            height={drawn(layout.height)} role="group"
                aria-label={text!(props.tongue => "page.map")}
            onpointerdown={pointer.down} onpointermove={pointer.moves}
            onpointerup={pointer.up} onmouseover={pointer.over}>
            { patterns() }
            <g role="list" aria-label={text!(props.tongue => "page.machines")}>
                { for picture.cards.iter().zip(&layout.cards).map(|(c, a)| card(props, &layout, c,
                    *a)) }
            </g>
            if let Some(area) = layout.waiting { { waiting_tasks(props, area) } }
            { lanes(props.tongue, &layout) }
            if !props.coming {
                { shelves(props, &layout) }
                if layout.has_client { { flow(props, &layout) } }
                { successions(&layout) }
                { ballots(props, &layout) }
            }
            if picture.cards.iter().any(|c| c.part > 0) { { sides(picture, &layout) } }
            if let Some(Cutting::Drawing(cut)) = props.cut { { cut_line(cut) } }
        </svg>
        </div>
    }
}

fn card(props: &Props, layout: &Layout<'_>, card: &Card, a: Area) -> Html {
    let tongue = props.tongue;
    let drain = card.powered && card.availability == Some(Availability::Drain);
    let is =
        |thing: &Option<Picked>| matches!(thing, Some(Picked::Machine(name)) if *name == card.name);
    let (picked, pointed) = (is(&props.picked), is(&props.pointed));
    let class = match (card.powered, card.plugged, drain, card.standing) {
        (false, ..) => "mc off",
        (_, false, ..) => "mc cut",
        (.., Standing::Manager | Standing::Leader) => "mc mgr",
        (_, _, true, _) => "mc drain",
        (.., Standing::None | Standing::Locked | Standing::Worker) => "mc",
    };
    let (onclick, _) = activate(props, Action::Pick(Some(Picked::Machine(card.name.clone()))));
    html! {
        <g role="listitem" aria-label={spoken(tongue, card)} key={card.name.clone()}
            data-machine={card.name.clone()} data-power={if card.powered { "on" } else { "off" }}
            data-role={role_name(card)} {onclick}>
            { rect(class, a, 8) }
            if drain { <g opacity=".7">{ hatch(a) }</g> }
            if picked || pointed { { rect("mc sel", a, 8) } }
            { head(props, layout, card, a) }
            if props.picture.label_lines > 0 && !layout.compact {
                { labels(props, card, layout.below_porch(a)) }
            }
            { seat(tongue, layout, card) }
            { refusal(tongue, layout, card) }
            { balancer(props, layout, card) }
            if layout::wanted(card) == 0 {
                if !layout.compact { { empty(tongue, card, layout.row(a, 0)) } }
            } else {
                { task_rows(props, layout, card, a) }
            }
            if layout.has_client { { ports(props, layout, card) } }
        </g>
    }
}

fn glyph(class: &'static str, x: u32, y: u32, hue: u8) -> Html {
    let shape = match hue {
        1 => html! { <path d="M8 1.8l5.4 3.1v6.2L8 14.2l-5.4-3.1V4.9z" /> },
        2 => html! { <circle cx="8" cy="8" r="5.8" /> },
        3 => html! { <rect x="2.8" y="2.8" width="10.4" height="10.4" rx="1" /> },
        4 => html! { <path d="M8 2.2l6.2 11H1.8z" /> },
        5 => html! { <path d="M8 1.5L14.5 8 8 14.5 1.5 8z" /> },
        _ => html! { <path d="M8 1.8l6.3 4.6-2.4 7.4H4.1L1.7 6.4z" /> },
    };
    html! {
        <g class={class} transform={format!("translate({x} {y}) scale(.875)")}>
            <g class="glyph">{ shape }</g></g>
    }
}

fn head(props: &Props, layout: &Layout<'_>, card: &Card, whole: Area) -> Html {
    let a = layout.below_porch(whole);
    let band = Area { x: a.x + 1, y: whole.y + 1, w: a.w - 2, h: a.y + HEAD - whole.y - 1 };
    let tongue = props.tongue;
    let pick = Action::Pick(Some(Picked::Machine(card.name.clone())));
    let (act, key) = activate(props, pick);
    let small = layout.compact;
    let (name_x, top) = (a.x + 30, a.y + if small { 17 } else { 19 });
    let star = card.standing == Standing::Leader;
    let is_manager = star || card.standing == Standing::Manager;
    let notes = trouble(tongue, card);
    let note = notes.first().cloned();
    let wide = a.w >= 200;
    // No room for a note beside the name: it takes the address's place.
    let letters = |text: &str| u32::try_from(text.chars().count()).unwrap_or(0);
    let beside = note.as_ref().map_or(0, |note| chip_width(note) + 12);
    let tight = a.w < 34 + letters(&card.name) * 10 + beside;
    let leader = layout::width_of(text!(tongue => "page.leader"));
    let role = if star { leader + 17 } else { layout::width_of(standing_word(tongue, card)) };
    let roomy = !small && a.w >= 44 + letters(&card.name) * 9 + role;
    let star_at = match (small, wide) {
        (false, true) => (a.right() - 29 - leader, top - 11),
        // Beside a long name there is no room: below the machine's sign there is, or on the corner.
        (false, false) if a.w < 60 + letters(&card.name) * 9 => (a.x + 11, top + 6),
        (true, _) if a.w < 54 + letters(&card.name) * 9 => (a.right() - 10, a.y - 5),
        (small, _) => (a.right() - if small { 20 } else { 26 }, top - 11),
    };
    // The plate keeps the text readable above the hatch of a drained node.
    let plate = Area {
        x: a.x + 6,
        y: a.y + 4,
        w: 27 + layout::mono(u32::try_from(card.ip.len()).unwrap_or(0)).max(60),
        h: 36,
    };
    html! {
        <g role="button" tabindex="0" onclick={act} onkeydown={key} class="hit"
            data-speaks={card.name.clone()}>
            if !small {
                { rect("mh", band, 7) }
                if card.powered && card.availability == Some(Availability::Drain) {
                    <g opacity=".7">{ hatch(band) }</g>
                    { rect("plate", plate, 5) }
                }
            }
            { glyph(machine_class(card.hue), a.x + 10, top - 11, card.hue) }
            { text(if small { "b" } else { "b t13" }, name_x, top, &card.name) }
            if !small && note.is_some() && is_manager && (tight || !wide) {
                { text("t11 sb halo", a.x + 9, top + 18, standing_word(tongue, card)) }
            } else if !(small || tight && note.is_some()) {
                { text("mn t11 i2", name_x, top + 16, &card.ip) }
            }
            if let Some(note) = note.filter(|_| !small) {
                { chip(a.right() - 8, a.y + if tight { 24 } else { 6 }, &note, wide || !star) }
                if star { { starred(a.right() - 24, if tight { a.y + 8 } else { top + 5 }) } }
                if card.standing == Standing::Manager && !tight && wide {
                    { text("t11 i2 e halo", a.right() - 9, top + 18, standing_word(tongue, card)) }
                }
            } else if star {
                { starred(star_at.0, star_at.1) }
                if wide {
                    { text("t11 sb e", a.right() - 11, top, text!(tongue => "page.leader")) }
                    { text("t11 i2 e", a.right() - 11, top + 16, text!(tongue => "page.manager")) }
                } else if roomy {
                    { text("t11 sb e", a.right() - 30, top, text!(tongue => "page.leader")) }
                }
            } else if wide || roomy {
                { text("t11 i2 e", a.right() - 11, top, standing_word(tongue, card)) }
            }
            { ring(whole) }
        </g>
    }
}

pub(super) fn starred(x: u32, y: u32) -> Html {
    html! {
        <g transform={format!("translate({x} {y}) scale(.8125)")}><path class="star"
            d="M8 1l2.1 4.5 4.9.6-3.6 3.3 1 4.9L8 11.9l-4.4 2.4 1-4.9L1 6.1l4.9-.6z" /></g>
    }
}

/// Bold letters are wider than monospaced ones.
fn chip_width(words: &str) -> u32 {
    layout::width_of(words) + 22
}

/// A note in a pill that ends at `right`.
fn chip(right: u32, y: u32, words: &str, whole: bool) -> Html {
    let words = if whole { words.to_owned() } else { squeeze(words, 12) };
    let w = chip_width(&words);
    let a = Area { x: right.saturating_sub(w), y, w, h: 18 };
    html! { <>{ rect("chipbox", a, 9) }{ text("t11 sb mid", a.middle(), y + 13, &words) }</> }
}

/// Click, Enter and the space bar do the same.
pub(super) fn activate(
    props: &Props,
    action: Action,
) -> (Callback<MouseEvent>, Callback<KeyboardEvent>) {
    let (click, press) = (props.dispatch.clone(), props.dispatch.clone());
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

/// The text in the first row of a card without any container.
fn empty(tongue: Tongue, card: &Card, a: Area) -> Html {
    let idle = matches!(card.availability, Some(Availability::Drain | Availability::Pause));
    let words = if idle && card.powered {
        text!(tongue => "page.takes-none")
    } else {
        text!(tongue => "page.nothing-here")
    };
    let y = a.y + 18;
    let plate = Area { x: a.middle() - 58, y: y - 12, w: 116, h: 20 };
    html! {
        <>
            if card.availability == Some(Availability::Drain) { { rect("plate", plate, 4) } }
            { text("t11 i2 mid", a.middle(), y + 2, words) }
        </>
    }
}
