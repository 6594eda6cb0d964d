//! The map's pane: its bar, the picture in one of three forms, the editor or the browser,
//! what was clicked, the traffic, and Raft in one line.

use super::legend::legend;
use super::raft::raft_pane;
use super::raft_line::raft_line;
use super::side::side_sheet;
use super::strip::strips;
use super::table::tables;
use super::{Action, Cutting, Same, Shown, Stroke, svg};
use crate::picture::{Picture, ServiceRow};
use crate::platform::dom;
use crate::shared::{Intent, Menu, Mode, Shared, Speed, Tab, Tool, Tools};
use crate::widgets::{icon, machine_icon, send, service_class, to_come, use_size, yes};
use lab::{Fault, View};
use lesson::story::Story;
use locale::{Tongue, say, text};
use share::Rc;
use wire::{Because, Flights, Log, Picked, Traffic};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
    pub(crate) picture: Rc<Picture>,
    pub(crate) view: Same<View>,
    pub(crate) mode: Mode,
    pub(crate) tools: Tools,
    /// In the map's own pixels, which are drawn at so many percent.
    pub(crate) size: (u32, u32),
    pub(crate) zoom: u32,
    /// The editor or the browser.
    pub(crate) bench: Html,
    pub(crate) log: Option<Rc<Log>>,
    pub(crate) menu: Option<Menu>,
    pub(crate) picked: Option<Picked>,
    pub(crate) request: Option<Shown>,
    pub(crate) requests: Same<Vec<Rc<Story>>>,
    pub(crate) traffic: Option<Same<Traffic>>,
    pub(crate) why: Rc<Vec<Because>>,
    pub(crate) pointed: Option<Picked>,
    pub(crate) cut: Option<Cutting>,
    pub(crate) flights: Rc<Flights>,
    pub(crate) speed: Speed,
    pub(crate) is_review: bool,
    /// The lab is still to begin.
    pub(crate) coming: bool,
    /// A narrow screen shows this pane.
    pub(crate) here: bool,
    pub(crate) dispatch: Callback<Action>,
}

impl super::State {
    /// The pane's properties, but for the bench and the speed, which other features have.
    pub(crate) fn props(&self, shared: &Shared, dispatch: Callback<Action>) -> Props {
        let frame = &shared.frame;
        Props {
            tongue: shared.language,
            picture: shared.picture.clone(),
            view: Same(frame.view.clone()),
            mode: shared.mode,
            tools: shared.tools.clone(),
            size: self.room(shared),
            zoom: self.zoom(shared),
            bench: Html::default(),
            log: frame.log.clone(),
            menu: shared.menu,
            picked: self.picked.clone(),
            request: self.request.clone(),
            requests: Same(frame.requests.clone()),
            traffic: frame.traffic.clone().map(Same),
            why: frame.why.clone(),
            pointed: self.pointed.clone(),
            cut: self.cut,
            flights: frame.flights.clone(),
            speed: Speed::default(),
            is_review: frame.is_review,
            coming: frame.preview,
            here: shared.tab == Tab::Map || shared.projector && shared.tab == Tab::Lesson,
            dispatch,
        }
    }
}

/// The pane.
#[component]
pub(crate) fn Map(props: &Props) -> Html {
    let tongue = props.tongue;
    let (pane, no_view) = (use_node_ref(), use_state(Same::<View>::default));
    let dispatch = props.dispatch.clone();
    let mut last = (0, 0);
    use_size(&pane, move |pane| {
        let size = dom::size(pane);
        if size != last && size.0 > 0 {
            last = size;
            dispatch.emit(Action::Size(size.0, size.1));
        }
    });
    let side = side_sheet(props);
    let label = say!(tongue => "page.map-label", machines = props.picture.cards.len(), services =
        props.picture.services.len());
    let inside = match props.mode {
        Mode::Files => html! {},
        Mode::Map | Mode::Browser => {
            // The view changes with every heartbeat, the picture only when there is news.
            let still = Props {
                view: (*no_view).clone(),
                why: Rc::default(),
                bench: Html::default(),
                log: None,
                ..props.clone()
            };
            html! { <svg::Canvas ..still /> }
        }
        Mode::Raft | Mode::Table if props.coming => to_come(tongue),
        Mode::Raft => raft_pane(props),
        Mode::Table => tables(tongue, &props.picture, &props.dispatch),
    };
    html! {
        <section class="map" role={props.here.then_some("main")}
            aria-label={text!(tongue => "page.map")} data-pane="map">
            { bar(props) }
            if props.mode != Mode::Files { { services(props) } }
            <div class="bench">
                { props.bench.clone() }
                <div class="mapwrap" ref={pane}>
                    <figure aria-label={label}>{ inside }</figure>
                    { side }
                </div>
            </div>
            // Each keeps its place when it is absent, or Yew would replace the measured element.
            { strips(props).unwrap_or_default() }
            { raft_line(props).unwrap_or_default() }
        </section>
    }
}

fn bar(props: &Props) -> Html {
    let tongue = props.tongue;
    let ask = |intent| send(&props.dispatch, Action::Page(intent));
    let has = |mode| props.tools.has(Tool::View(mode));
    let mode = |mode: Mode, icon_name: &'static str, label: &'static str, id: &'static str| {
        if mode != Mode::Map && !has(mode) {
            return html! {};
        }
        html! {
            <button type="button" aria-pressed={yes(props.mode == mode)} data-mode={id}
                title={(mode == Mode::Raft).then(|| text!(tongue => "page.word.raft"))}
                onclick={ask(Intent::Mode(mode))}>
                if !icon_name.is_empty() { { icon(icon_name, 13) } }{ label }</button>
        }
    };
    let faults_open = props.menu == Some(Menu::Faults);
    let legend_open = props.menu == Some(Menu::Legend);
    html! {
        <div class="ph mapbar">
            <h2>{ match props.mode {
                Mode::Files => text!(tongue => "page.files"),
                Mode::Browser => text!(tongue => "page.browser"),
                Mode::Map | Mode::Raft | Mode::Table => text!(tongue => "page.map"),
            } }</h2>
            <span class="grow"></span>
            if props.tools.has(Tool::Faults) {
                <div class="hang wide">
                    <button type="button" class="btn q s" aria-expanded={yes(faults_open)}
                        data-faults="" title={text!(tongue => "page.word.faults")}
                        onclick={ask(Intent::Menu(Some(Menu::Faults)))}>
                        { icon("bolt", 14) }{ text!(tongue => "page.faults") }{ icon("down", 10) }
                    </button>
                    if faults_open { { faults(props) } }
                </div>
            }
            if props.tools.has(Tool::Legend) {
                <div class="hang wide">
                    <button type="button" class="btn q s" aria-expanded={yes(legend_open)}
                        onclick={ask(Intent::Menu(Some(Menu::Legend)))}>
                        { icon("legend", 14) }{ text!(tongue => "page.legend") }</button>
                    if legend_open { { legend(tongue) } }
                </div>
            }
            if [Mode::Raft, Mode::Table, Mode::Files, Mode::Browser].into_iter().any(has) {
                <div class="seg sm" role="group" aria-label={text!(tongue => "page.view-as")}>
                    { mode(Mode::Map, "map", text!(tongue => "page.map"), "map") }
                    if props.picture.swarm || props.mode == Mode::Raft {
                        { mode(Mode::Raft, "", "Raft", "raft") }
                    }
                    { mode(Mode::Table, "table", text!(tongue => "page.table"), "table") }
                    { mode(Mode::Files, "file", text!(tongue => "page.files"), "files") }
                    { mode(Mode::Browser, "web", text!(tongue => "page.browser"), "browser") }
                </div>
            }
        </div>
    }
}

/// The services with their counts, those in trouble first. A click opens a service's panel.
fn services(props: &Props) -> Html {
    let tongue = props.tongue;
    let chip = |service: &ServiceRow| {
        let ServiceRow { name, running, desired, counted, update, .. } = service;
        let this = Some(Picked::Service(name.clone()));
        html! {
            <li key={name.clone()} data-service={name.clone()}>
                <button type="button" class={service.troubled.then_some("troubled")}
                    aria-expanded={yes(props.picked == this)}
                    onclick={send(&props.dispatch, Action::Pick(this))}>
                    <span class={["sw ", service_class(service.hue)].concat()}></span>
                    <span class="mono">{ name }</span>{ format!(" {running}/{desired} ") }
                    if service.troubled {
                        { icon("warn", 13) }
                        <span class="vh">{ text!(tongue => "page.troubled") }</span>
                    }
                    if !matches!(*update, "" | "completed") { <b>{ *update }</b> }
                    if counted != running {
                        <i>{ say!(tongue => "page.counted", count = counted) }</i>
                    }
                </button>
            </li>
        }
    };
    let mut all: Vec<&ServiceRow> = props.picture.services.iter().collect();
    all.sort_by_key(|service| !service.troubled);
    html! {
        if !all.is_empty() {
            <ul class="legend" aria-label={text!(tongue => "page.services")}>
                { for all.into_iter().map(chip) }</ul>
        }
    }
}

/// Faults that concern no single machine, and the machines to choose from.
fn faults(props: &Props) -> Html {
    let tongue = props.tongue;
    let act = |action: Action| send(&props.dispatch, action);
    html! {
        <div class="pop menu">
            <p>{ text!(tongue => "page.what-to-break") }</p>
            { for props.picture.cards.iter().map(|c| html! {
                <button type="button" class="item"
                    onclick={act(Action::Pick(Some(Picked::Machine(c.name.clone()))))}>
                    { machine_icon(c.hue, 13) }{ c.name.clone() }{ "…" }</button>
            }) }
            <hr />
            if props.picture.cards.len() > 1 {
                <button type="button" class="item" data-cut=""
                    onclick={act(Action::Cut(Stroke::Prepare))}>
                    { text!(tongue => "page.split") }</button>
            }
            <button type="button" class="item" onclick={act(Action::Fault(Fault::RegistryOff))}>
                { text!(tongue => "page.registry-off") }</button>
            <button type="button" class="item" onclick={act(Action::Fault(Fault::RegistryOn))}>
                { text!(tongue => "page.registry-on") }</button>
            if props.picture.cards.iter().any(|c| c.part > 0) {
                <button type="button" class="item" onclick={act(Action::Fault(Fault::Unsplit))}>
                    { text!(tongue => "page.one-network") }</button>
            }
        </div>
    }
}
