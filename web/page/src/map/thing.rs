//! The panel of a machine, a service or a task that was clicked: what is wrong with it, its state,
//! its log and its history, and what can be broken.

use super::side::close;
use super::standing::trouble;
use super::trouble::{diagnosis, log};
use super::{Action, Same};
use crate::picture::{Card, Picture, ServiceRow, Standing, TaskBox, word};
use crate::shared::Intent;
use crate::widgets::{clock, icon, machine_icon, prose, send, service_class};
use api::TaskState;
use lab::{Fault, View};
use locale::{Tongue, say, text};
use share::Rc;
use wire::{Because, Log, Picked};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
    pub(crate) picture: Rc<Picture>,
    pub(crate) picked: Picked,
    pub(crate) why: Rc<Vec<Because>>,
    pub(crate) view: Same<View>,
    pub(crate) log: Option<Rc<Log>>,
    pub(crate) hides_causes: bool,
    pub(crate) shows_all_faults: bool,
    pub(crate) dispatch: Callback<Action>,
}

/// The panel.
#[component]
pub(crate) fn ThingSide(props: &Props) -> Html {
    let tongue = props.tongue;
    let inside = match &props.picked {
        Picked::Machine(name) => {
            props.picture.cards.iter().find(|c| c.name == *name).map(|c| machine(props, c))
        }
        Picked::Service(name) => {
            props.picture.services.iter().find(|s| s.name == *name).map(|s| service(props, s))
        }
        Picked::Task(id) => props.picture.task(*id).map(|(card, t)| task(props, card, t)),
    };
    html! {
        <aside class="side" aria-label={text!(tongue => "page.why")} data-picked="">
            { inside.unwrap_or_default() }
            <section tabindex="0">
                <h3>{ text!(tongue => "page.why") }</h3>
                if props.why.is_empty() { <p>{ text!(tongue => "page.why-none") }</p> }
                <ol class="trace">{ for props.why.iter().map(|because| html! {
                    <li><span class="mono c-3">{ clock(because.at.0 / 1_000_000) }</span>
                        <span>{ prose::sentence(&because.text) }</span></li>
                }) }</ol>
            </section>
            { close(tongue, &props.dispatch, Action::Pick(None)) }
        </aside>
    }
}

fn title(mark: Html, name: &str) -> Html {
    html! { <div class="side-h">{ mark }<h3 class="grow">{ name }</h3></div> }
}

fn fact(name: &str, value: &str) -> Html {
    html! { <><dt>{ name }</dt><dd>{ value }</dd></> }
}

/// The docker command that shows something, ready for the prompt of a manager.
pub(super) fn shows(props: &Props, machine: &str, line: String) -> Html {
    let text = Action::Page(Intent::Insert { machine: machine.to_owned(), text: line.clone() });
    html! {
        <div class="cmd" title={text!(props.tongue => "page.docker-command")}><code>
            { prose::words(&line) }</code>
            <button type="button" aria-label={say!(props.tongue => "page.to-prompt", machine, line)}
                onclick={send(&props.dispatch, text)}>{ icon("enter", 14) }</button>
        </div>
    }
}

/// A machine where swarm commands work, or the first one.
pub(super) fn manager(picture: &Picture) -> &str {
    let manages = |c: &&Card| matches!(c.standing, Standing::Leader | Standing::Manager);
    let leads = picture.cards.iter().find(|c| c.standing == Standing::Leader);
    let any = leads.or_else(|| picture.cards.iter().find(manages)).or(picture.cards.first());
    any.map_or("", |c| &c.name)
}

fn addresses(all: &[crate::picture::Address]) -> Html {
    all.iter().map(|address| fact(&address.network, &address.ip)).collect()
}

fn machine(props: &Props, card: &Card) -> Html {
    let tongue = props.tongue;
    let notes = trouble(tongue, card);
    let role = match card.standing {
        Standing::None => text!(tongue => "page.no-swarm"),
        Standing::Locked => text!(tongue => "page.locked"),
        Standing::Worker => text!(tongue => "page.worker"),
        Standing::Manager => text!(tongue => "page.manager"),
        Standing::Leader => text!(tongue => "page.leader"),
    };
    let line = match card.standing {
        Standing::None | Standing::Locked => "docker info".to_owned(),
        Standing::Worker | Standing::Manager | Standing::Leader => {
            format!("docker node ps {}", card.name)
        }
    };
    let on =
        if card.standing == Standing::None { card.name.as_str() } else { manager(&props.picture) };
    let named = breakable(tongue, card).into_iter().chain(sides(tongue, &props.picture, card));
    let ports = lab::SWARM_PORTS.map(|port| toggle_port(tongue, card, port));
    let all = named.map(|(label, fault)| (label.to_owned(), fault)).chain(ports);
    let mut faults = all.map(|(label, fault)| fault_button(props, label, fault));
    let power = faults.next();
    html! {
        <>
            <section data-picked-machine={card.name.clone()}>
                { title(machine_icon(card.hue, 16), &card.name) }
                <dl class="facts">
                    { fact(text!(tongue => "page.address"), &card.ip) }
                    { addresses(&card.balancer) }
                    { fact(text!(tongue => "page.role"), role) }
                    { fact(text!(tongue => "page.state"), &if notes.is_empty()
                        { text!(tongue => "page.on").to_owned() } else {
                        notes.join(", ") }) }
                    if !card.labels.is_empty() { { fact("Labels", &card.labels.join(", ")) } }
                </dl>
                { shows(props, on, line) }
            </section>
            <section>
                <h3>{ text!(tongue => "page.what-to-break") }</h3>
            <div class="acts">{ power }</div>
                <details open={props.shows_all_faults || !notes.is_empty()}>
                    <summary>{ text!(tongue => "page.other-faults") }</summary>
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
fn breakable(tongue: Tongue, card: &Card) -> Vec<(&'static str, Fault)> {
    let name = || card.name.clone();
    if !card.powered {
        return vec![(text!(tongue => "page.power-on"), Fault::PowerOn(name()))];
    }
    let mut out = vec![(text!(tongue => "page.power-off"), Fault::PowerOff(name()))];
    if card.frozen {
        out.push((text!(tongue => "page.thaw"), Fault::Thaw(name())));
    } else {
        out.push((text!(tongue => "page.freeze"), Fault::Freeze(name())));
    }
    if card.plugged && card.slow_ms == 0 {
        out.push((text!(tongue => "page.cut-cable"), Fault::Cut(name())));
        out.push((text!(tongue => "page.slow-cable"), Fault::Slow(name(), 200)));
    } else {
        out.push((text!(tongue => "page.mend-cable"), Fault::Heal(name())));
    }
    if card.daemon {
        out.push((text!(tongue => "page.stop-docker"), Fault::DaemonStop(name())));
        out.push((text!(tongue => "page.kill-docker"), Fault::DaemonKill(name())));
    } else {
        out.push((text!(tongue => "page.start-docker"), Fault::DaemonStart(name())));
    }
    out
}

/// Closes an open port, or opens a closed one.
fn toggle_port(tongue: Tongue, card: &Card, port: u16) -> (String, Fault) {
    if card.closed.contains(&port) {
        (say!(tongue => "page.reopen-port", port), Fault::Open(card.name.clone(), port))
    } else {
        (say!(tongue => "page.close-port", port), Fault::Close(card.name.clone(), port))
    }
}

/// The network in two: a machine changes its side.
fn sides(tongue: Tongue, picture: &Picture, card: &Card) -> Option<(&'static str, Fault)> {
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
    (!alone).then(|| (text!(tongue => "page.other-side"), fault))
}

fn service(props: &Props, row: &ServiceRow) -> Html {
    let tongue = props.tongue;
    let mark = html! { <span class={["sw ", service_class(row.hue)].concat()}></span> };
    html! {
        <>
            <section tabindex="0" data-picked-service={row.name.clone()}>
                { title(mark, &row.name) }
                { diagnosis(props, &row.name, None) }
                <dl class="facts">{ fact(text!(tongue => "page.image"), &row.image) }</dl>
            </section>
            { log(props, &row.name) }
        </>
    }
}

fn task(props: &Props, card: Option<&Card>, task: &TaskBox) -> Html {
    let tongue = props.tongue;
    let state = format!(
        "{} ({} {})",
        word(task.state),
        text!(tongue => "page.desired"),
        word(task.desired)
    );
    let mark = html! { <span class={["sw ", service_class(task.hue)].concat()}></span> };
    let kill = Fault::KillContainer { service: task.service.clone(), slot: task.slot };
    html! {
        <>
        <section tabindex="0" data-picked-task={task.name.clone()}>
            { title(mark, &task.name) }
            { diagnosis(props, &task.service, Some(task)) }
            <dl class="facts">
                { fact("ID", task.id.short()) }
                { fact(text!(tongue => "page.state"), &state) }
                if task.is_ghost() { { fact(text!(tongue => "page.gone"),
                    text!(tongue => "page.still-counted")) } }
                { fact(text!(tongue => "page.node"),
                    card.map_or(text!(tongue => "page.waiting-node"), |c| &c.name)) }
                if let Some(id) = task.container
                    { { fact(text!(tongue => "page.container"), &id.short()) } }
                if !task.error.is_empty() {
                    { fact(text!(tongue => "page.error"), &task.error) }
                }
                { fact(text!(tongue => "page.image"), &task.image) }
                { addresses(&task.addresses) }
            </dl>
            if task.state == TaskState::Running && !task.gone {
                <div class="acts"><button type="button" class="btn s" data-fault="kill"
                    onclick={send(&props.dispatch, Action::Fault(kill))}>
                    { text!(tongue => "page.kill-task") }</button></div>
            }
        </section>
        { log(props, &task.service) }
        </>
    }
}
