//! A machine or a task that was clicked: its state, the command that shows it, why it is so, what
//! can be broken.

use super::side::close;
use super::standing::trouble;
use super::{clock, icon, machine_icon, prose, send, service_class};
use crate::action::Action;
use crate::picture::{Card, Picture, Standing, TaskBox, word};
use crate::state::{Because, Picked};
use crate::text::{Words, fill};
use api::TaskState;
use lab::Fault;
use share::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) words: &'static Words,
    pub(crate) picture: Rc<Picture>,
    pub(crate) picked: Picked,
    pub(crate) why: Rc<Vec<Because>>,
    pub(crate) dispatch: Callback<Action>,
}

/// A machine or a task: its state, the command that shows it, why it is so, what can be broken.
#[component]
pub(crate) fn ThingSide(props: &Props) -> Html {
    let w = props.words;
    let inside = match &props.picked {
        Picked::Machine(name) => {
            props.picture.cards.iter().find(|c| c.name == *name).map(|c| machine(props, c))
        }
        Picked::Task(id) => props.picture.task(*id).map(|(card, t)| task(props, card, t)),
    };
    // The question about a task is why it has its node.
    let of_task = matches!(props.picked, Picked::Task(_));
    let first = |because: &&Because| of_task && because.places;
    let why = props.why.iter().filter(first).chain(props.why.iter().filter(|b| !first(b)));
    html! {
        <aside class="side" aria-label={w.why} data-picked="">
            { inside.unwrap_or_default() }
            <section tabindex="0">
                <h3>{ w.why }</h3>
                if props.why.is_empty() { <p>{ w.why_none }</p> }
                <ol class="trace">{ for why.map(|because| html! {
                    <li><span class="mono c-3">{ clock(because.at.0 / 1_000_000) }</span>
                        <span>{ prose::sentence(&because.text) }</span></li>
                }) }</ol>
            </section>
            { close(w, &props.dispatch, Action::Pick(None)) }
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
fn shows(props: &Props, machine: &str, line: String) -> Html {
    let text = Action::Insert { machine: machine.to_owned(), text: line.clone() };
    html! {
        <div class="cmd" title={props.words.docker_command}><code>{ &line }</code>
            <button type="button" aria-label={fill(props.words.to_prompt, &[machine, &line])}
                onclick={send::<MouseEvent>(&props.dispatch, text)}>{ icon("enter", 14) }</button>
        </div>
    }
}

/// A machine where swarm commands work, or the first one.
fn manager(picture: &Picture) -> &str {
    let manages = |c: &&Card| matches!(c.standing, Standing::Leader | Standing::Manager);
    let leads = picture.cards.iter().find(|c| c.standing == Standing::Leader);
    let any = leads.or_else(|| picture.cards.iter().find(manages)).or(picture.cards.first());
    any.map_or("", |c| &c.name)
}

fn machine(props: &Props, card: &Card) -> Html {
    let w = props.words;
    let notes = trouble(w, card);
    let role = match card.standing {
        Standing::None => w.no_swarm,
        Standing::Locked => w.locked,
        Standing::Worker => w.worker,
        Standing::Manager => w.manager,
        Standing::Leader => w.leader,
    };
    let line = match card.standing {
        Standing::None | Standing::Locked => "docker info".to_owned(),
        Standing::Worker | Standing::Manager | Standing::Leader => {
            format!("docker node ps {}", card.name)
        }
    };
    let on =
        if card.standing == Standing::None { card.name.as_str() } else { manager(&props.picture) };
    html! {
        <>
            <section data-picked-machine={card.name.clone()}>
                { title(machine_icon(card.hue, 16), &card.name) }
                <dl class="facts">
                    { fact(w.address, &card.ip) }
                    { fact(w.role, role) }
                    { fact(w.state, &if notes.is_empty() { w.on.to_owned() } else {
                        notes.join(", ") }) }
                    if !card.labels.is_empty() { { fact("Labels", &card.labels.join(", ")) } }
                </dl>
                { shows(props, on, line) }
            </section>
            <section>
                <h3>{ w.what_to_break }</h3>
                <div class="acts">{ for breakable(w, card).into_iter()
                    .chain(sides(w, &props.picture, card))
                    .map(|(label, fault)| (label.to_owned(), fault))
                    .chain(lab::SWARM_PORTS.map(|port| toggle_port(w, card, port)))
                    .map(|(label, fault)| html! {
                    <button type="button" class="btn s" data-fault={label.clone()}
                        onclick={send::<MouseEvent>(&props.dispatch, Action::Fault(fault))}>{
                            label }</button>
                }) }</div>
            </section>
        </>
    }
}

/// The faults that a machine can get or lose in its present state.
fn breakable(w: &'static Words, card: &Card) -> Vec<(&'static str, Fault)> {
    let name = || card.name.clone();
    if !card.powered {
        return vec![(w.power_on, Fault::PowerOn(name()))];
    }
    let mut out = vec![(w.power_off, Fault::PowerOff(name()))];
    if card.frozen {
        out.push((w.thaw, Fault::Thaw(name())));
    } else {
        out.push((w.freeze, Fault::Freeze(name())));
    }
    if card.plugged && card.slow_ms == 0 {
        out.push((w.cut_cable, Fault::Cut(name())));
        out.push((w.slow_cable, Fault::Slow(name(), 200)));
    } else {
        out.push((w.mend_cable, Fault::Heal(name())));
    }
    if card.daemon {
        out.push((w.stop_docker, Fault::DaemonStop(name())));
        out.push((w.kill_docker, Fault::DaemonKill(name())));
    } else {
        out.push((w.start_docker, Fault::DaemonStart(name())));
    }
    out
}

/// Closes an open port, or opens a closed one.
fn toggle_port(w: &'static Words, card: &Card, port: u16) -> (String, Fault) {
    let (label, fault) = if card.closed.contains(&port) {
        (w.more().open_port, Fault::Open(card.name.clone(), port))
    } else {
        (w.more().close_port, Fault::Close(card.name.clone(), port))
    };
    (fill(label, &[&port.to_string()]), fault)
}

/// The network in two: a machine changes its side.
fn sides(w: &'static Words, picture: &Picture, card: &Card) -> Option<(&'static str, Fault)> {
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
    (!alone).then(|| (w.more().other_side, fault))
}

fn task(props: &Props, card: Option<&Card>, task: &TaskBox) -> Html {
    let w = props.words;
    let state = format!("{} ({} {})", word(task.state), w.desired, word(task.desired));
    let mark = html! { <span class={["sw ", service_class(task.hue)].concat()}></span> };
    let kill = Fault::KillContainer { service: task.service.clone(), slot: task.slot };
    html! {
        <>
        <section tabindex="0" data-picked-task={task.name.clone()}>
            { title(mark, &task.name) }
            <dl class="facts">
                { fact("ID", task.id.short()) }
                { fact(w.state, &state) }
                if task.is_ghost() { { fact(w.gone, w.still_counted) } }
                { fact(w.node, card.map_or(w.waiting_node, |c| &c.name)) }
                if let Some(id) = task.container { { fact(w.container, &id.short()) } }
                if !task.error.is_empty() { { fact(w.error, &task.error) } }
                { fact(w.image, &task.image) }
            </dl>
        </section>
        <section>
            { shows(props, manager(&props.picture), format!("docker service ps {}", task.service)) }
            if task.state == TaskState::Running && !task.gone {
                <div class="acts"><button type="button" class="btn s" data-fault="kill"
                    onclick={send::<MouseEvent>(&props.dispatch, Action::Fault(kill))}>
                    { w.kill_task }</button></div>
            }
        </section>
        </>
    }
}
