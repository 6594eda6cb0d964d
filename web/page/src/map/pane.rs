//! The map's pane: its head, the stage with the editor or the browser, and the bar below them.

use super::bar::bar;
use super::draw::{Canvas, slide_to_save};
use super::focus::{escape, use_kept_focus};
use super::legend::legend;
use super::panel::panel;
use super::services::Services;
use super::table::tables;
use super::{Action, Caller, Choice, Cutting, Same, Shown, Size, Stroke, player, projector};
use crate::picture::Picture;
use crate::platform::dom;
use crate::shared::{Intent, Menu, Mode, Shared, Speed, Tab, Tool, Tools};
use crate::widgets::{Dropdown, icon, machine_icon, send, to_come, use_size, yes};
use lab::{Fault, View};
use lesson::story::Story;
use locale::{Language, say, text};
use rehearsal::diagnosis::Diagnosis;
use support::Rc;
use web_common::steps;
use wire::{Because, Demo, Log, Narration, Picked, Traffic};
use yew::prelude::*;

/// A phone has room for so many machines in a row.
const PHONE_ROW: usize = 3;
/// A laptop has room for so many beside the small browser.
const ROW_BESIDE_BROWSER: usize = 7;

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) picture: Rc<Picture>,
    pub(crate) view: Same<View>,
    pub(crate) mode: Mode,
    pub(crate) tools: Tools,
    /// In the map's own pixels, which are drawn at so many percent.
    pub(crate) stage: Size,
    pub(crate) zoom: u32,
    /// The editor or the browser.
    pub(crate) bench: Html,
    pub(crate) log: Option<Rc<Log>>,
    pub(crate) menu: Option<Menu>,
    pub(crate) choice: Option<Choice>,
    pub(crate) request: Option<Shown>,
    pub(crate) requests: Same<Vec<Rc<Story>>>,
    pub(crate) traffic: Option<Same<Traffic>>,
    /// The bar has room for the strips from the start, so that they do not move the map.
    pub(crate) expects_traffic: bool,
    pub(crate) customers: Same<Vec<Caller>>,
    pub(crate) demo: Option<Demo>,
    /// The machine and the command that follow the demonstration.
    pub(crate) first_command: Option<(String, String)>,
    /// A phone shows the map in the lesson's tab too.
    pub(crate) leads: bool,
    /// The map is drawn as a slide.
    pub(crate) is_projected: bool,
    /// It is empty while no slide is drawn.
    pub(crate) title: String,
    pub(crate) why: Rc<Vec<Because>>,
    pub(crate) diagnoses: Rc<Vec<Diagnosis>>,
    pub(crate) narration: Rc<Vec<Narration>>,
    pub(crate) pointed: Option<Picked>,
    pub(crate) cut: Option<Cutting>,
    pub(crate) speed: Speed,
    pub(crate) can_explain: bool,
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
        let has_slide = shared.projector || shared.menu == Some(Menu::Share);
        let step = frame.demo.as_ref().and_then(|_| frame.lesson.as_ref()?.step());
        Props {
            language: shared.language,
            picture: shared.picture.clone(),
            view: Same(frame.view.clone()),
            mode: shared.mode,
            tools: shared.tools.clone(),
            stage: self.stage(shared),
            zoom: self.zoom(shared),
            bench: Html::default(),
            log: frame.log.clone(),
            menu: shared.menu,
            choice: self.choice.clone(),
            request: self.request.clone(),
            requests: Same(frame.requests.clone()),
            traffic: frame.traffic.clone().map(Same),
            expects_traffic: frame.lesson.as_ref().is_some_and(|lesson| lesson.has_traffic),
            // Visitors play no part in a vote, and would be the brightest things on the map.
            customers: Same(if shared.picture.is_electing() {
                Rc::default()
            } else {
                self.customers.clone()
            }),
            demo: frame.demo.clone(),
            first_command: step.and_then(|step| steps::first_command_in(&step.body)),
            leads: frame.demo.is_some() && shared.mode == Mode::Map && !self.has_left_demo,
            is_projected: self.is_projected(shared),
            title: if has_slide { projector::title(frame) } else { String::new() },
            why: frame.why.clone(),
            diagnoses: frame.diagnoses.clone(),
            narration: frame.narration.clone(),
            pointed: self.pointed.clone(),
            cut: self.cut,
            speed: Speed::default(),
            can_explain: frame.can_explain,
            coming: frame.preview,
            here: shared.tab == Tab::Map || shared.projector && shared.tab == Tab::Lesson,
            dispatch,
        }
    }
}

impl Props {
    /// The properties without those that change with every heartbeat.
    fn still(&self, no_view: &Same<View>) -> Self {
        let (why, narration, bench, log) = Default::default();
        Self { view: no_view.clone(), why, narration, bench, log, ..self.clone() }
    }
}

/// An element's size in CSS pixels. While it is hidden, it keeps the last one.
#[hook]
pub(super) fn use_measured(node: &NodeRef) -> Size {
    let size = use_state_eq(Size::default);
    let setter = size.setter();
    use_size(node, move |element| {
        let (width, height) = dom::size(element);
        if width > 0 {
            setter.set(Size { width, height });
        }
    });
    *size
}

/// The pane, and beside it the panel.
#[component]
pub(crate) fn Map(props: &Props) -> Html {
    let language = props.language;
    let (stage, no_view) = (use_node_ref(), use_state(Same::<View>::default));
    let dispatch = props.dispatch.clone();
    let size = use_measured(&stage);
    use_effect_with(size, move |size| dispatch.emit(Action::Size(*size)));
    let still = props.still(&no_view);
    use_kept_focus(props.choice.clone());
    let (machines, services) = (props.picture.cards.len(), props.picture.services.len());
    let label = say!(language => "page.map-label", machines, services);
    let rows = if machines > ROW_BESIDE_BROWSER { 2 } else { 1 };
    let has_bar = props.mode != Mode::Files && !props.is_projected;
    // The demonstration fits the usual bar, so its end does not move the map.
    let has_strips = props.expects_traffic || props.traffic.is_some() && props.demo.is_none();
    let inside = match props.mode {
        Mode::Files => html! {},
        Mode::Map if props.is_projected => html! { <Canvas ..props.clone() /> },
        Mode::Map | Mode::Browser => html! { <Canvas ..still.clone() /> },
        Mode::Table if props.coming => to_come(language),
        Mode::Table => tables(language, &props.picture, &props.dispatch),
    };
    html! {
        <>
            <section class="map"
                aria-label={text!(language => "page.map")} data-pane="map" onkeydown={escape(props)}
                data-leads={props.leads.then_some("")}
                data-strips={has_strips.then_some("")}
                data-crowded={(machines > PHONE_ROW).then_some("")}>
                { if props.is_projected { projector::tools(props) } else { head(props) } }
                <div class="bench" data-rows={rows.to_string()}
                    style={format!("--columns:{}", machines.div_ceil(rows))}>
                    { props.bench.clone() }
                    <div class="mapwrap" ref={stage}>
                        <figure aria-label={label}>{ inside }</figure></div>
                </div>
                // An absent part keeps its place, or Yew would replace the measured element.
                { if has_bar { bar(props, still) } else { Html::default() } }
            </section>
            { panel(props).unwrap_or_default() }
            { slide_to_save(props).unwrap_or_default() }
        </>
    }
}

fn head(props: &Props) -> Html {
    let language = props.language;
    let ask = |intent| send(&props.dispatch, Action::Page(intent));
    let has = |mode| props.tools.has(Tool::View(mode));
    let mode = |mode: Mode, label: &'static str, id: &'static str| {
        if mode != Mode::Map && !has(mode) {
            return html! {};
        }
        html! {
            <button type="button" aria-pressed={yes(props.mode == mode)} data-mode={id}
                onclick={ask(Intent::Mode(mode))}>{ label }</button>
        }
    };
    let faults_open = props.menu == Some(Menu::Faults);
    let legend_open = props.menu == Some(Menu::Legend);
    html! {
        <div class="ph mapbar">
            <h2 class="vh">{ match props.mode {
                Mode::Files => text!(language => "page.files"),
                Mode::Browser => text!(language => "page.browser"),
                Mode::Map | Mode::Table => text!(language => "page.map"),
            } }</h2>
            <Services {language} shows_belief={props.demo.is_none()}
                picture={props.picture.clone()} choice={props.choice.clone()}
                dispatch={props.dispatch.clone()} />
            if props.can_explain { { player::button(language, &props.dispatch) } }
            if props.tools.has(Tool::Faults) {
                <div class="hang wide">
                    <button type="button" class="btn q s" aria-expanded={yes(faults_open)}
                        data-faults="" title={text!(language => "page.word.faults")}
                        onclick={ask(Intent::Menu(Some(Menu::Faults)))}>
                        { icon("bolt", 14) }{ text!(language => "page.faults") }{ icon("down", 10) }
                    </button>
                    if faults_open { { faults(props) } }
                </div>
            }
            if props.tools.has(Tool::Legend) {
                <div class="hang wide">
                    <button type="button" class="btn q s i" aria-expanded={yes(legend_open)}
                        aria-label={text!(language => "page.legend")}
                        title={text!(language => "page.legend")}
                        onclick={ask(Intent::Menu(Some(Menu::Legend)))}>
                        { icon("legend", 14) }</button>
                    if legend_open { { legend(language) } }
                </div>
            }
            if [Mode::Table, Mode::Files, Mode::Browser].into_iter().any(has) {
                <div class="seg sm" role="group" aria-label={text!(language => "page.view-as")}>
                    { mode(Mode::Map, text!(language => "page.map"), "map") }
                    { mode(Mode::Table, text!(language => "page.table"), "table") }
                    { mode(Mode::Files, text!(language => "page.files"), "files") }
                    { mode(Mode::Browser, text!(language => "page.browser"), "browser") }
                </div>
            }
        </div>
    }
}

/// Faults that concern no single machine, and the machines to choose from.
fn faults(props: &Props) -> Html {
    let language = props.language;
    let act = |action: Action| send(&props.dispatch, action);
    html! {
        <Dropdown>
            <p>{ text!(language => "page.what-to-break") }</p>
            { for props.picture.cards.iter().map(|c| html! {
                <button type="button" class="item"
                    onclick={act(Action::Choose(Some(Choice::Machine(c.name.clone()))))}>
                    { machine_icon(c.hue, 13) }{ c.name.clone() }{ "…" }</button>
            }) }
            <hr />
            if props.picture.cards.len() > 1 {
                <button type="button" class="item" data-cut=""
                    onclick={act(Action::Cut(Stroke::Prepare))}>
                    { text!(language => "page.split") }</button>
            }
            <button type="button" class="item" onclick={act(Action::Fault(Fault::RegistryOff))}>
                { text!(language => "page.registry-off") }</button>
            <button type="button" class="item" onclick={act(Action::Fault(Fault::RegistryOn))}>
                { text!(language => "page.registry-on") }</button>
            if props.picture.cards.iter().any(|c| c.part > 0) {
                <button type="button" class="item" onclick={act(Action::Fault(Fault::Unsplit))}>
                    { text!(language => "page.one-network") }</button>
            }
        </Dropdown>
    }
}
