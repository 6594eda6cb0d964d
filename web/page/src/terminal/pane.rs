//! The terminals' pane: a tab for each machine, templates, published ports.

use super::Action;
use super::models::Models;
use super::view::{Terminal, busy_mark};
use crate::picture::Picture;
use crate::platform::dom;
use crate::shared::{Intent, Menu, Tool, Tools};
use crate::widgets::{icon, machine_icon, send, use_size, yes};
use lab::request_trace::Occasion;
use lesson::explanations::file_error::FileError;
use locale::{Language, say, text};
use support::Rc;
use terminal::{Browse, TerminalView};
use wire::Meaning;
use yew::prelude::*;

/// CSS pixels from which two terminals stand side by side: each keeps its 80 columns.
const TWO: u32 = 1240;
/// A terminal of fewer columns is a phone's, which has no map beside it.
const NARROW: u32 = 70;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) picture: Rc<Picture>,
    pub(crate) release: api::Release,
    pub(crate) terminals: Rc<Vec<(String, Rc<TerminalView>)>>,
    pub(crate) meanings: Rc<Vec<Meaning>>,
    pub(crate) open: AttrValue,
    /// Another one that stands beside it, and whether on its left; none if one is shown.
    pub(crate) beside: Option<(String, bool)>,
    /// Two would have room.
    pub(crate) can_split: bool,
    pub(crate) signs: Rc<Vec<String>>,
    /// The words of the step's checks.
    pub(crate) sought: AttrValue,
    pub(crate) error: Option<Rc<FileError>>,
    /// The line that undo has just put back at a prompt.
    pub(crate) undone: Option<String>,
    pub(crate) menu: Option<Menu>,
    pub(crate) tools: Tools,
    /// The wait that the step needs, with the button that skips it.
    pub(crate) countdown: Html,
    /// The stations of a request, with the line that has sent it.
    pub(crate) way: Option<(Occasion, Html)>,
    /// A narrow screen shows this pane.
    pub(crate) here: bool,
    pub(crate) dispatch: Callback<Action>,
}

/// The pane.
#[component]
pub(crate) fn Terminals(props: &Props) -> Html {
    let language = props.language;
    let pane = use_node_ref();
    let dispatch = props.dispatch.clone();
    let mut last = false;
    use_size(&pane, move |pane| {
        let wide = dom::size(pane).0 >= TWO;
        if wide != last {
            last = wide;
            dispatch.emit(Action::Wide(wide));
        }
    });
    use_effect_with((props.open.clone(), props.here), |_| dom::reveal_tab());
    let models_open = props.menu == Some(Menu::Models);
    let act = |action: Action| send(&props.dispatch, action);
    html! {
        <section ref={pane} class="term"
            aria-label={text!(language => "page.terminals")} data-pane="terminal">
            <div class="tabs">
                <div role="tablist" aria-label={text!(language => "page.machines")}
                    onkeydown={walk(props)}>
                    { for props.terminals.iter().enumerate().map(|(k, t)| tab(props, k, t)) }
                </div>
                if props.tools.has(Tool::AddMachine) {
                    <button type="button" class="btn q s" data-add-machine=""
                        onclick={act(Action::AddMachine)}>
                        { icon("plus", 12) }{ text!(language => "page.add-machine") }</button>
                }
                if props.tools.has(Tool::Models) {
                    <div class="hang">
                        <button type="button" class="btn q s" aria-expanded={yes(models_open)}
                            data-models="" title={text!(language => "page.word.models")}
                            onclick={act(Action::Page(Intent::Menu(Some(Menu::Models))))}>
                            { icon("tool", 13) }{ text!(language => "page.models") }
                            { icon("down", 10) }</button>
                        if models_open { <Models {language} dispatch={props.dispatch.clone()} /> }
                    </div>
                }
                if props.can_split {
                    <button type="button" class="btn q s" aria-pressed={yes(props.beside.is_some())}
                        data-split="" onclick={act(Action::Split(props.beside.is_none()))}>
                        { text!(language => "page.two-terminals") }</button>
                }
                <span class="release" data-release={props.release.name()}
                    title={say!(language => "page.docker-here", release = props.release)}>
                    { "Docker " }{ props.release.title() }</span>
                { props.countdown.clone() }
                { ports(props) }
            </div>
            <div class="panels">
                { for shown(props).into_iter().map(|machine| panel(props, machine)) }
            </div>
            <button type="button" class="skip" data-to-lesson="">
                { text!(language => "page.to-lesson") }</button>
        </section>
    }
}

/// The terminals that stand side by side, from the left.
fn shown(props: &Props) -> Vec<&str> {
    match &props.beside {
        Some((other, true)) => vec![other, &props.open],
        Some((other, false)) => vec![&props.open, other],
        None => vec![&props.open],
    }
}

/// One machine's terminal. Its key keeps the field, and the cursor in it, with its machine when
/// another one comes beside.
fn panel(props: &Props, machine: &str) -> Html {
    let Some(k) = props.terminals.iter().position(|t| t.0 == machine) else { return html! {} };
    let Some((name, view)) = props.terminals.get(k) else { return html! {} };
    let active = props.open == machine;
    let last_line = props
        .picture
        .cards
        .get(k)
        .zip(view.blocks.last())
        .map(|(card, block)| Occasion::Command { terminal: card.machine(), block: block.id });
    let way =
        props.way.as_ref().filter(|(line, _)| Some(*line) == last_line && view.columns < NARROW);
    html! {
        <div key={name.clone()} role="tabpanel" class="panel" aria-label={name.clone()}>
            <Terminal language={props.language} machine={name.clone()} hue={hue(k)}
                view={view.clone()}
                meanings={props.meanings.clone()} signs={props.signs.clone()} {active}
                sought={props.sought.clone()} way={way.map(|(_, way)| way.clone())}
                error={props.error.clone().filter(|it| it.machine == *name)}
                undone={props.undone.clone()} dispatch={props.dispatch.clone()} />
        </div>
    }
}

fn hue(k: usize) -> u8 {
    u8::try_from(k % 6).unwrap_or(0) + 1
}

fn tab(props: &Props, k: usize, (name, view): &(String, Rc<TerminalView>)) -> Html {
    let open = props.open == name.as_str();
    html! {
        <button type="button" role="tab" class="tab" key={name.clone()} aria-selected={yes(open)}
            tabindex={if open { "0" } else { "-1" }} data-machine={name.clone()}
            onclick={send(&props.dispatch, Action::Open(name.clone()))}>
            { machine_icon(hue(k), 13) }{ name }
            if view.busy { { busy_mark(props.language) } }
        </button>
    }
}

/// Left and right walk through the tabs.
fn walk(props: &Props) -> Callback<KeyboardEvent> {
    let names: Vec<String> = props.terminals.iter().map(|t| t.0.clone()).collect();
    let at = names.iter().position(|n| props.open == n.as_str()).unwrap_or(0);
    let dispatch = props.dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let count = names.len().max(1);
        let to = match event.key().as_str() {
            "ArrowRight" => (at + 1) % count,
            "ArrowLeft" => (at + count - 1) % count,
            _ => return,
        };
        if let Some(name) = names.get(to) {
            event.prevent_default();
            dispatch.emit(Action::Walk(name.clone()));
        }
    })
}

/// Like Play with Docker's OPEN PORT: the ports that answer open in the small browser, at the open
/// terminal's machine. Any other port can be typed there.
fn ports(props: &Props) -> Html {
    let language = props.language;
    let ports = props.picture.ports(&props.open);
    html! {
        <div class="end" role="group" aria-label={text!(language => "page.open-port")}>
            <button type="button" class="btn q s lab" data-open-browser=""
                title={text!(language => "page.word.open-port")}
                onclick={send(&props.dispatch, Action::Page(Intent::OpenBrowser))}>
                { text!(language => "page.open-port") }</button>
            { for ports.into_iter().map(|port| {
                let ask = Intent::Browse(Browse::Open(format!("{}:{port}", props.open)));
                let label = say!(language => "page.open-port-label", port, machine = props.open);
                html! {
                    <button type="button" class="btn s mono" data-open-port={port.to_string()}
                        aria-label={label.clone()} title={label}
                        onclick={send(&props.dispatch, Action::Page(ask))}>
                        { port }</button>
                }
            }) }
        </div>
    }
}
