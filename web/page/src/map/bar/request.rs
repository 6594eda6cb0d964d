//! A request in words: one caption at a time, and on a phone the line of its own stations.

use super::{changes, close, strip};
use crate::map::{Action, Shown, State, pane};
use crate::shared::{Intent, Mode};
use crate::widgets::{icon, send};
use lab::RequestId;
use lab::request_trace::{Asked, Occasion, Scheme, Seen};
use lesson::Switch;
use lesson::story::{CheckCommand, Step, Story};
use locale::{Language, say, text};
use terminal::Browse;
use terminal::browser::Address;
use web_sys::HtmlSelectElement;
use wire::Narration;
use yew::prelude::*;

/// A low phone's bar has room for so many letters below its buttons.
const SHORT_CAPTION: usize = 170;

/// The request in the bar.
pub(super) fn sheet(props: &pane::Props, shown: &Shown) -> Html {
    let (language, dispatch, story) = (props.language, &props.dispatch, &shown.story);
    let is_stale = shown.is_stale(&props.picture);
    let letters = story.summary.len() + story.totals.len() + story.page.len();
    let is_long = story.check_command.is_some() || letters > SHORT_CAPTION || is_stale;
    let past_mark = shown.sent_at().filter(|_| is_stale).map(|at| changes::past_mark(language, at));
    let change = later_change(props, shown);
    html! {
        <aside class="request" aria-label={text!(language => "page.request")}
            data-long={(is_long && shown.step.is_none()).then_some("")}
            data-request={format!("{}:{}", story.asked.host, story.asked.port)}>
            <div class="steer">
                // The result keeps its time when a change has taken the place of its story.
                { past_mark.clone().filter(|_| change.is_some()).unwrap_or_default() }
                { chooser(props, shown) }
                { result(story, is_stale) }
                { stepper(language, shown, dispatch) }
                <span class="grow"></span>
                if is_stale { { time_button(props, shown) } }
                { for buttons(props, story, is_stale) }
            </div>
            <div class="caption" tabindex="0">
                if let Some(change) = change {
                    { change }
                } else {
                    { told(language, shown, past_mark, dispatch) }
                }
                if is_stale && shown.is_chosen {
                    <p class="bygone">{ text!(language => "page.way.then") }</p>
                }
            </div>
            { close(language, dispatch, Action::CloseRequest) }
        </aside>
    }
}

/// The caption of a change that is newer than a request which the student is not studying. A change
/// that comes with the request may be its effect, which its own story tells.
fn later_change(props: &pane::Props, shown: &Shown) -> Option<Html> {
    let settled = shown.sent_at()?.after_us(Narration::SETTLES_US);
    let is_later = Narration::caption(&props.narration)?.since > settled;
    let is_studied = shown.is_chosen || shown.story.seen == Seen::Waiting;
    if is_later && !is_studied { changes::caption(props) } else { None }
}

impl State {
    /// The request's stations for a narrow terminal, with the line that they belong below.
    pub(crate) fn below_command(
        &self,
        language: Language,
        dispatch: &Callback<Action>,
    ) -> Option<(Occasion, Html)> {
        let shown = self.request.as_ref().filter(|shown| !shown.story.steps.is_empty())?;
        Some((shown.story.occasion?, told(language, shown, None, dispatch)))
    }
}

/// The list of the latest requests. A long loop may have pushed the shown one out of them.
fn chooser(props: &pane::Props, shown: &Shown) -> Html {
    let is_listed = props.requests.iter().any(|story| story.id == shown.story.id);
    let all = props.requests.iter().chain((!is_listed).then_some(&shown.story));
    let ids: Vec<RequestId> = all.clone().map(|story| story.id).collect();
    let present = shown.story.id;
    let onchange = props.dispatch.reform(move |event: Event| {
        let chosen = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        let id = usize::try_from(chosen).ok().and_then(|chosen| ids.get(chosen));
        Action::Show(id.copied().unwrap_or(present), None)
    });
    let option = |story: &Story| {
        let mut hops = story.steps.iter().filter(|step| step.from.is_some());
        let server = hops.find_map(|step| step.to.party());
        let end =
            server.filter(|_| !story.seen.is_failure()).map_or(&story.result, |own| &own.name);
        html! {
            <option key={story.id.0} selected={story.id == shown.story.id}>
                { format!("{} → {end}", story.address()) }</option>
        }
    };
    html! {
        <select aria-label={text!(props.language => "page.way.earlier")} {onchange}>
            { for all.map(|story| option(story)) }
        </select>
    }
}

fn result(story: &Story, is_stale: bool) -> Html {
    let class = match (story.seen, story.seen.is_failure()) {
        _ if is_stale => "pill",
        (Seen::Waiting | Seen::Status(400..500), _) => "pill w",
        (_, true) => "pill e",
        (_, false) => "pill o",
    };
    html! { <span {class} data-result="">{ &story.result }</span> }
}

/// The buttons and the arrow keys that go round: the whole way, its first step, its second…
pub(in crate::map) fn stepper(
    language: Language,
    shown: &Shown,
    dispatch: &Callback<Action>,
) -> Option<Html> {
    let (id, count) = (shown.story.id, shown.story.steps.len());
    let last = count.checked_sub(1)?;
    let back = shown.step.map_or(Some(last), |step| step.checked_sub(1));
    let on = Some(shown.step.map_or(0, |step| step + 1)).filter(|step| *step <= last);
    let keys = dispatch.clone();
    let onkeydown = move |event: KeyboardEvent| match event.key().as_str() {
        "ArrowLeft" => keys.emit(Action::Show(id, back)),
        "ArrowRight" => keys.emit(Action::Show(id, on)),
        _ => {}
    };
    let arrow = |way: &'static str, label: &'static str, step| {
        html! {
            <button type="button" class="btn s i" data-go={way} aria-label={label} title={label}
                onclick={send(dispatch, Action::Show(id, step))}>{ icon("down", 12) }</button>
        }
    };
    let place = match shown.step {
        Some(step) => format!("{} / {count}", step + 1),
        None => say!(language => "page.way.steps", count),
    };
    Some(html! {
        <span class="stepper" {onkeydown}>
            { arrow("back", text!(language => "page.way.back"), back) }
            { place }
            { arrow("on", text!(language => "page.way.on"), on) }
        </span>
    })
}

fn button(dispatch: &Callback<Action>, name: &'static str, label: &str, action: Action) -> Html {
    html! {
        <button type="button" class="btn s" data-act={name} onclick={send(dispatch, action)}>
            { label }</button>
    }
}

/// The address at which the browser and the customers find what a request has asked for.
pub(in crate::map) fn address(props: &pane::Props, story: &Story) -> Option<Address> {
    let is_secure = story.asked.scheme == Scheme::Https;
    if story.again(&props.view).is_none() && !is_secure {
        return None;
    }
    // The browser and the customers are outside, where `localhost` means another computer.
    let is_local = story.asked.host == "localhost" || story.asked.host.starts_with("127.");
    let own = story.client_at.and_then(|machine| props.picture.card(machine)).filter(|_| is_local);
    let host = own.map_or(&story.asked.host, |card| &card.name);
    let Asked { port, path, .. } = story.asked.clone();
    Some(Address { is_secure, host: host.clone(), port, path })
}

fn buttons(props: &pane::Props, story: &Story, is_stale: bool) -> Vec<Html> {
    let (language, dispatch, again) = (props.language, &props.dispatch, story.again(&props.view));
    let Some(address) = address(props, story) else { return Vec::new() };
    let open = Action::Page(Intent::Browse(Browse::Open(address.to_string())));
    // Once there is a strip, it has the switch.
    let traffic = match &props.traffic {
        None => strip::switch(props, &address, false),
        Some(traffic) if traffic.latest.address == address => Html::default(),
        Some(_) => {
            let label = text!(language => "page.traffic.here");
            button(dispatch, "traffic", label, Action::Traffic(Switch::On(address)))
        }
    };
    let has_room = props.mode == Mode::Map && !(is_stale && props.traffic.is_some());
    let Some(again) = again.filter(|_| has_room) else { return vec![traffic] };
    vec![
        button(dispatch, "one", text!(language => "page.send-1"), Action::Send(again)),
        traffic,
        button(dispatch, "page", text!(language => "page.see-page"), open),
    ]
}

/// The button that leads from the present to a stale request's time, or back.
fn time_button(props: &pane::Props, shown: &Shown) -> Html {
    let (label, action) = match shown.is_chosen {
        true => (text!(props.language => "page.way.now"), Action::CloseRequest),
        false => (text!(props.language => "page.way.review"), Action::Show(shown.story.id, None)),
    };
    button(&props.dispatch, "time", label, action)
}

/// The stations, and the caption of the chosen one or of the whole way.
fn told(
    language: Language,
    shown: &Shown,
    past_mark: Option<Html>,
    dispatch: &Callback<Action>,
) -> Html {
    let story = &shown.story;
    let station = |(k, step): (usize, &Step)| {
        let is_current = shown.step == Some(k);
        let (choose, dispatch) =
            (Action::Show(story.id, (!is_current).then_some(k)), dispatch.clone());
        // In a terminal the click would also bring up a phone's keyboard.
        let onclick = move |event: MouseEvent| {
            event.stop_propagation();
            dispatch.emit(choose.clone());
        };
        html! {
            <li class={step.fate.is_failure().then_some("died")} {onclick}
                aria-current={is_current.then_some("step")}>{ &step.title }</li>
        }
    };
    let step = shown.step.and_then(|k| story.steps.get(k));
    let (caption, totals, detail) = match step {
        Some(step) => (&step.caption, "", &step.packet),
        // A cause and its command need the whole bar, and the tasks show their own counts.
        None if story.check_command.is_some() => (&story.summary, "", &story.page),
        None => (&story.summary, story.totals.as_str(), &story.page),
    };
    let check_command =
        story.check_command.as_ref().filter(|_| step.is_none_or(|step| step.fate.is_failure()));
    html! {
        <div class="told">
            <ol class="stations">{ for story.steps.iter().enumerate().map(station) }</ol>
            <p data-caption="">
                { past_mark }{ caption }{ " " }{ totals }{ " " }
                <code class={step.map(|_| "addresses")}>{ detail }</code>{ " " }
                { check_command.map(|check_command| command(language, check_command, dispatch)) }
            </p>
        </div>
    }
}

fn command(
    language: Language,
    CheckCommand { machine, line }: &CheckCommand,
    dispatch: &Callback<Action>,
) -> Html {
    let insert = Intent::Insert { machine: machine.clone(), text: line.clone() };
    html! {
        <span class="proof">{ say!(language => "page.way.proof", machine) }{ " " }
            { button(dispatch, "proof", line, Action::Page(insert)) }</span>
    }
}
