//! The panel of a machine, a service or a task that was clicked: what is wrong with it, its state,
//! its log and its history, and what can be broken.

use super::trouble::{diagnosis, explain, history, log};
use super::{Props, decisions};
use crate::map::Action;
use crate::map::standing::{condition, contents_words, notes, standing_word, whole_state};
use crate::picture::{Card, Picture, ServiceRow, Standing, TaskFacts, Unit, Volume, word};
use crate::shared::Intent;
use crate::widgets::{icon, machine_icon, prose, send, service_class};
use api::TaskState;
use lab::Fault;
use locale::{Language, say, text};
use yew::prelude::*;

fn title(mark: Html, name: &str) -> Html {
    html! { <div class="side-h">{ mark }<h3 class="grow" tabindex="-1">{ name }</h3></div> }
}

fn fact(name: &str, value: &str) -> Html {
    html! { <><dt>{ name }</dt><dd>{ value }</dd></> }
}

/// A fact that is a list. An empty one is left out.
fn listed(name: &str, values: &[String]) -> Option<Html> {
    (!values.is_empty()).then(|| fact(name, &values.join(", ")))
}

/// The docker command that shows something, ready for the prompt of a manager.
pub(super) fn shows(props: &Props, machine: &str, line: String) -> Html {
    let text = Action::Page(Intent::Insert { machine: machine.to_owned(), text: line.clone() });
    html! {
        <div class="cmd" title={text!(props.language => "page.docker-command")}><code>
            { prose::words(&line) }</code>
            <button type="button"
                aria-label={say!(props.language => "page.to-prompt", machine, line)}
                onclick={send(&props.dispatch, text)}>{ icon("enter", 14) }</button>
        </div>
    }
}

/// A machine where the commands of a swarm work, or the first one.
pub(super) fn manager(picture: &Picture, swarm: Option<usize>) -> &str {
    let mut managers = picture.cards.iter().filter(|c| c.swarm == swarm && c.standing.manages());
    let leads = managers.clone().find(|c| c.standing == Standing::Leader);
    let any = leads.or_else(|| managers.next()).or(picture.cards.first());
    any.map_or("", |c| &c.name)
}

fn addresses(all: &[crate::picture::Address]) -> Html {
    all.iter().map(|address| fact(&address.network, &address.ip)).collect()
}

fn volume(language: Language, volume: &Volume) -> String {
    let name = volume.short_name();
    contents_words(language, &volume.contents)
        .map_or_else(|| name.to_owned(), |contents| format!("{name} ({contents})"))
}

pub(super) fn machine(props: &Props, card: &Card) -> Html {
    let language = props.language;
    let is_troubled = !notes(language, &props.picture, card).is_empty();
    let (on, line) = match card.standing {
        Standing::None | Standing::Locked | Standing::Removed => {
            (card.name.as_str(), "docker info".to_owned())
        }
        Standing::Worker | Standing::Manager | Standing::Leader => {
            (manager(&props.picture, card.swarm), format!("docker node ps {}", card.name))
        }
    };
    let published: Vec<String> =
        card.ports.iter().map(|port| format!("{} {}", port.label(), port.family)).collect();
    let volumes = Vec::from_iter(card.volumes.iter().map(|own| volume(language, own)));
    let named = breakable(language, card).into_iter().chain(sides(language, &props.picture, card));
    let ports = lab::SWARM_PORTS.map(|port| toggle_port(language, card, port));
    let all = named.map(|(label, fault)| (label.to_owned(), fault)).chain(ports);
    let mut faults = all.map(|(label, fault)| fault_button(props, label, fault));
    let power = faults.next();
    html! {
        <>
            <section data-picked-machine={card.name.clone()}>
                { title(machine_icon(card.hue, 16), &card.name) }
                <dl class="facts">
                    { fact(text!(language => "page.address"), &card.ip) }
                    { addresses(&card.balancer) }
                    { fact(text!(language => "page.role"), standing_word(language, card)) }
                    { fact(text!(language => "page.state"),
                        &condition(language, &props.picture, card)) }
                    { listed(text!(language => "page.ports"), &published) }
                    { listed("Volumes", &volumes) }
                    { listed("Labels", &card.labels) }
                </dl>
                { shows(props, on, line) }
            </section>
            <section>
                <h3>{ text!(language => "page.what-to-break") }</h3>
            <div class="acts">{ power }</div>
                <details open={props.shows_all_faults || is_troubled}>
                    <summary>{ text!(language => "page.other-faults") }</summary>
                    <div class="acts">{ for faults }</div>
                </details>
            </section>
        </>
    }
}

fn fault_button(props: &Props, label: String, fault: Fault) -> Html {
    html! {
        <button type="button" class="btn s" data-fault={label.clone()}
            onclick={send(&props.dispatch, Action::Fault(fault))}>{ label }</button>
    }
}

/// The faults that a machine can get or lose in its present state. Its power comes first.
fn breakable(language: Language, card: &Card) -> Vec<(&'static str, Fault)> {
    let name = || card.name.clone();
    if !card.powered {
        return vec![(text!(language => "page.power-on"), Fault::PowerOn(name()))];
    }
    let mut out = vec![(text!(language => "page.power-off"), Fault::PowerOff(name()))];
    if card.frozen {
        out.push((text!(language => "page.thaw"), Fault::Thaw(name())));
    } else {
        out.push((text!(language => "page.freeze"), Fault::Freeze(name())));
    }
    if card.plugged && card.slow_ms == 0 {
        out.push((text!(language => "page.cut-cable"), Fault::Cut(name())));
        out.push((text!(language => "page.slow-cable"), Fault::Slow(name(), 200)));
    } else {
        out.push((text!(language => "page.mend-cable"), Fault::Heal(name())));
    }
    if card.daemon {
        out.push((text!(language => "page.stop-docker"), Fault::DaemonStop(name())));
        out.push((text!(language => "page.kill-docker"), Fault::DaemonKill(name())));
    } else {
        out.push((text!(language => "page.start-docker"), Fault::DaemonStart(name())));
    }
    out
}

/// Closes an open port, or opens a closed one.
fn toggle_port(language: Language, card: &Card, port: u16) -> (String, Fault) {
    if card.closed.contains(&port) {
        (say!(language => "page.reopen-port", port), Fault::Open(card.name.clone(), port))
    } else {
        (say!(language => "page.close-port", port), Fault::Close(card.name.clone(), port))
    }
}

/// The network in two: a machine changes its side.
fn sides(language: Language, picture: &Picture, card: &Card) -> Option<(&'static str, Fault)> {
    let names = |side: &dyn Fn(&Card) -> bool| -> Vec<String> {
        picture.cards.iter().filter(|c| side(c)).map(|c| c.name.clone()).collect()
    };
    let alone = picture.cards.len() < 2;
    let apart = names(&|c| (c.part == 1) != (c.name == card.name));
    let fault = if apart.is_empty() || apart.len() == picture.cards.len() {
        Fault::Unsplit
    } else {
        Fault::Split(vec![apart])
    };
    (!alone).then(|| (text!(language => "page.other-side"), fault))
}

pub(super) fn service(props: &Props, row: &ServiceRow) -> Html {
    let language = props.language;
    let mark = html! { <span class={["sw ", service_class(row.hue)].concat()}></span> };
    let cause = props.cause(&row.name);
    html! {
        <>
            <section tabindex="0" data-picked-service={row.name.clone()}>
                { title(mark, &row.name) }
                { cause.map(|cause| explain(props, cause)) }
                { diagnosis(props, &row.name, None) }
                if cause.is_none() { { decisions(props) } }
                <dl class="facts">
                    { fact(text!(language => "page.image"), &row.image) }
                    { listed(text!(language => "page.reaches"), &reached(props, row)) }
                </dl>
            </section>
            { log(props, &row.name) }
            if cause.is_some() { { history(props) } }
        </>
    }
}

/// The other services and containers that the chosen service lights.
fn reached(Props { picture, choice, .. }: &Props, service: &ServiceRow) -> Vec<String> {
    let mut names = Vec::new();
    for (card, unit) in picture.units().filter(|(_, unit)| unit.family != service.name) {
        if !names.contains(&unit.family) && choice.lights(picture, card, unit) == Some(true) {
            names.push(unit.family.clone());
        }
    }
    names
}

pub(super) fn task(props: &Props, card: Option<&Card>, unit: &Unit, task: &TaskFacts) -> Html {
    let language = props.language;
    let state = format!(
        "{} ({} {})",
        word(task.state),
        text!(language => "page.desired"),
        word(task.desired)
    );
    let mark = html! { <span class={["sw ", service_class(unit.hue)].concat()}></span> };
    let cause = props.cause(&unit.family);
    let kill = Fault::KillContainer { service: unit.family.clone(), slot: unit.slot };
    html! {
        <>
        <section tabindex="0" data-picked-task={unit.name.clone()}>
            { title(mark, &unit.name) }
            { cause.map(|cause| explain(props, cause)) }
            { diagnosis(props, &unit.family, Some(unit)) }
            if task.state == TaskState::Running && unit.look.is_up() && props.is_followed() {
                <div class="acts"><button type="button" class="btn s" data-fault="kill"
                    onclick={send(&props.dispatch, Action::Fault(kill))}>
                    { text!(language => "page.kill-task") }</button></div>
            }
            if cause.is_none() { { decisions(props) } }
            <dl class="facts">
                { fact("ID", task.id.short()) }
                { fact(text!(language => "page.state"), &state) }
                if whole_state(language, unit) != unit.state {
                    { fact(text!(language => "page.on-machine"), &whole_state(language, unit)) }
                }
                { fact(text!(language => "page.node"),
                    card.map_or(text!(language => "page.waiting-node"), |c| &c.name)) }
                if let Some(id) = unit.container
                    { { fact(text!(language => "page.container"), &id.short()) } }
                if !task.error.is_empty() {
                    { fact(text!(language => "page.error"), &task.error) }
                }
                { fact(text!(language => "page.image"), &unit.image) }
                { addresses(&task.addresses) }
                { listed("Volumes", &unit.volumes) }
                { listed(text!(language => "page.rules"), &unit.rules) }
            </dl>
        </section>
        { log(props, &unit.family) }
        if cause.is_some() { { history(props) } }
        </>
    }
}
