//! The player: one scene at a time, with a large sentence and only what takes part in it.

use super::Action;
use crate::picture::sign_of;
use crate::shared::Intent;
use crate::widgets::{coloured, icon, machine_icon, send};
use locale::{Language, text};
use support::Rc;
use web_sys::{HtmlDialogElement, HtmlSelectElement};
use wire::explanation::{Actor, Arrow, Chip, Playlist, Scene, Tone};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) playlist: Rc<Playlist>,
    pub(crate) dispatch: Callback<Action>,
}

/// The button that opens the player from the map.
pub(super) fn button(language: Language, dispatch: &Callback<Action>) -> Html {
    html! {
        <button type="button" class="btn s" data-explain="" aria-haspopup="dialog"
            onclick={send(dispatch, Action::Page(Intent::Explain))}>
            { icon("play", 10) }{ text!(language => "page.explain") }</button>
    }
}

/// The browser keeps the focus inside the dialog, and closes it on Escape.
#[component]
pub(crate) fn Player(Props { language, playlist, dispatch }: &Props) -> Html {
    let (language, node) = (*language, use_node_ref());
    use_effect_with(node.clone(), |node| {
        if let Some(element) = node.cast::<HtmlDialogElement>() {
            let _ = element.show_modal();
        }
    });
    let position = use_state(|| (playlist.first, 0));
    let (chosen, place) = *position;
    let Some(explanation) = playlist.explanations.get(chosen) else { return html! {} };
    let (scene, last) = (&explanation.scenes[place], explanation.scenes.len() - 1);
    let go = Callback::from(move |to| position.set(to));
    let (back, on) = ((chosen, place.saturating_sub(1)), (chosen, last.min(place + 1)));
    let turn = go.clone();
    let onkeydown = move |event: KeyboardEvent| {
        let is_choosing = event.target_dyn_into::<HtmlSelectElement>().is_some();
        match event.key().as_str() {
            "ArrowLeft" | "PageUp" if !is_choosing => turn.emit(back),
            "ArrowRight" | "PageDown" if !is_choosing => turn.emit(on),
            _ => {}
        }
    };
    let onchange = go.reform(|event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        (usize::try_from(chosen).unwrap_or(0), 0)
    });
    // A disabled button would drop the focus.
    let step = |way: &'static str, label: &'static str, to: (usize, usize)| {
        let class = classes!("btn", (way == "on" && place < last).then_some("p"));
        html! {
            <button type="button" {class} data-go={way}
                autofocus={way == "on"} aria-disabled={(to.1 == place).then_some("true")}
                onclick={go.reform(move |_| to)}>{ label }</button>
        }
    };
    let close = text!(language => "page.close");
    html! {
        <dialog ref={node} class="pop player" aria-label={text!(language => "page.explain")}
            aria-describedby="player-sentence" {onkeydown}
            onclose={dispatch.reform(|_| Action::Play(None))}>
            <form method="dialog" class="line">
                if playlist.explanations.len() > 1 {
                    <select class="grow" aria-label={text!(language => "page.explain.other")}
                        {onchange}>
                        { for playlist.explanations.iter().enumerate().map(|(at, own)| html! {
                            <option selected={at == chosen}>{ &own.title }</option>
                        }) }
                    </select>
                } else {
                    <h2 class="grow">{ &explanation.title }</h2>
                }
                <button class="btn q i" aria-label={close} title={close} data-close="">
                    { icon("x", 14) }</button>
            </form>
            <p id="player-sentence" aria-live="polite">{ &scene.sentence }</p>
            { picture(scene) }
            <div class="stepper">
                { step("back", text!(language => "page.explain.back"), back) }
                <span data-scene={place.to_string()}>
                    { format!("{} / {}", place + 1, last + 1) }</span>
                { step("on", text!(language => "page.explain.on"), on) }
            </div>
        </dialog>
    }
}

const fn class_of(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "is-plain",
        Tone::Leader => "is-leader",
        Tone::Running => "is-running",
        Tone::New => "is-new",
        Tone::Waiting => "is-waiting",
        Tone::Stopped => "is-stopped",
        Tone::Fault => "is-fault",
    }
}

/// `web/style/player.css` places the actors in a row, or on a phone in a column.
fn picture(scene: &Scene) -> Html {
    let count = scene.actors.len();
    let longest = scene.arrows.iter().map(|arrow| arrow.from.abs_diff(arrow.to)).max().unwrap_or(1);
    // Each label stands at the end of its arrow that no other arrow shares.
    let converges =
        |arrow: &Arrow| scene.arrows.iter().filter(|other| other.to == arrow.to).count() > 1;
    let arrow = |arrow: &Arrow| {
        let Arrow { from, to, label, is_lost } = arrow;
        let style =
            format!("--first:{};--span:{};--longest:{longest}", from.min(to), from.abs_diff(*to));
        let labels_end = (from < to) != converges(arrow);
        let class = classes!(
            "talk",
            (from > to).then_some("backwards"),
            labels_end.then_some("labels-end"),
            is_lost.then_some("lost")
        );
        html! { <div {class} {style}><span>{ label }</span></div> }
    };
    html! {
        <div class="scene" style={format!("--count:{count}")}>
            <div class="messages" aria-hidden="true">{ for scene.arrows.iter().map(arrow) }</div>
            <ul class="actors">{ for (0..count).map(|place| actor(scene, place)) }</ul>
        </div>
    }
}

fn actor(scene: &Scene, place: usize) -> Html {
    let Actor { machine, name, state, detail, tone, chips } = &scene.actors[place];
    let chip = |Chip { name, state, tone }: &Chip| {
        html! { <li class={class_of(*tone)}><b>{ name }</b>{ " " }{ state }</li> }
    };
    // A phone has no room for labels on the arrows, and a screen reader does not see those.
    let received = scene.arrows.iter().filter(|arrow| arrow.to == place).map(|arrow| {
        html! {
            <p class={classes!("received", arrow.is_lost.then_some("lost"))}>
                { if arrow.is_lost { "✕ " } else { "" } }{ &scene.actors[arrow.from].name }{ ": " }
                <q>{ &arrow.label }</q></p>
        }
    });
    html! {
        <li class={class_of(*tone)}>
            <h3>{ machine.map(|machine| machine_icon(sign_of(machine), 16)) }{ name }</h3>
            <strong>
                if *tone == Tone::Leader { { coloured("star-ic", "star", 16) } }
                { state }
            </strong>
            <small>{ detail }</small>
            if !chips.is_empty() { <ul class="held">{ for chips.iter().map(chip) }</ul> }
            { for received }
        </li>
    }
}
