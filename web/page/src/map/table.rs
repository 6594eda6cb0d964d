//! Everything on the map as tables: the same facts for those who do not see it.

use super::Action;
use super::standing::trouble;
use crate::picture::{Card, Picture, ServiceRow, Standing, TaskBox, word};
use crate::widgets::{machine_icon, send, service_class};
use locale::{Tongue, text};
use share::Rc;
use wire::Picked;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct Props {
    tongue: Tongue,
    picture: Rc<Picture>,
    dispatch: Callback<Action>,
}

/// The cluster as tables, in the place of the map.
pub(crate) fn tables(tongue: Tongue, picture: &Rc<Picture>, dispatch: &Callback<Action>) -> Html {
    html! { <Table {tongue} picture={picture.clone()} dispatch={dispatch.clone()} /> }
}

/// The tables.
#[component]
fn Table(props: &Props) -> Html {
    let (tongue, picture) = (props.tongue, &props.picture);
    let mut tasks: Vec<(Option<&Card>, &TaskBox)> = picture
        .cards
        .iter()
        .flat_map(|c| c.tasks.iter().map(move |t| (Some(c), t)))
        .chain(picture.waiting.iter().map(|t| (None, t)))
        .collect();
    tasks.sort_by_key(|(card, task)| card.is_some() && !task.is_faulty());
    html! {
        <div class="tables" tabindex="0" role="region" aria-label={text!(tongue => "page.table")}
            data-tables="">
            if !picture.services.is_empty() {
                { table(text!(tongue => "page.services"), &[text!(tongue => "page.name"),
                    text!(tongue => "page.replicas"), text!(tongue => "page.image"), "VIP",
                        text!(tongue => "page.ports")],
                    picture.services.iter().map(|row| service(props, row)).collect()) }
            }
            if !tasks.is_empty() {
                { table(text!(tongue => "page.tasks"), &[text!(tongue => "page.name"),
                    text!(tongue => "page.state"), text!(tongue => "page.desired"),
                        text!(tongue => "page.node"), text!(tongue => "page.error")],
                    tasks.iter().map(|(c, t)| task(props, *c, t)).collect()) }
            }
            { table(text!(tongue => "page.machines"), &[text!(tongue => "page.name"),
                text!(tongue => "page.address"), text!(tongue => "page.role"),
                    text!(tongue => "page.state"), text!(tongue => "page.ports")],
                picture.cards.iter().map(|c| machine(props, c)).collect()) }
            if picture.cards.iter().any(|c| !c.containers.is_empty()) {
                { table(text!(tongue => "page.containers"), &[text!(tongue => "page.machine"),
                    text!(tongue => "page.name"), text!(tongue => "page.image"),
                        text!(tongue => "page.state")], picture.cards.iter()
                    .flat_map(|c| c.containers.iter().map(|l| html! {
                        <tr><td>{ &c.name }</td><td class="mono">{ &l.name }</td>
                            <td class="mono">{ &l.image }</td><td>{ l.state }</td></tr>
                    })).collect()) }
            }
        </div>
    }
}

fn table(caption: &'static str, heads: &[&'static str], rows: Vec<Html>) -> Html {
    html! {
        <table class="tbl">
            <caption>{ caption }</caption>
            <thead><tr>{ for heads.iter().map(|h| html! { <th scope="col">{ *h }</th> })
                }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

fn machine(props: &Props, card: &Card) -> Html {
    let tongue = props.tongue;
    let role = match card.standing {
        Standing::None => text!(tongue => "page.no-swarm"),
        Standing::Locked => text!(tongue => "page.locked"),
        Standing::Worker => text!(tongue => "page.worker"),
        Standing::Manager => text!(tongue => "page.manager"),
        Standing::Leader => text!(tongue => "page.leader"),
    };
    let notes = trouble(tongue, card);
    let ports: Vec<String> = card.ports.iter().map(u16::to_string).collect();
    let pick = Action::Pick(Some(Picked::Machine(card.name.clone())));
    html! {
        <tr data-row-machine={card.name.clone()}>
            <td><button type="button" class="link \
                pair" onclick={send(&props.dispatch, pick)}>
                { machine_icon(card.hue, 12) }{ &card.name }</button></td>
            <td class="mono">{ &card.ip }</td>
            <td>{ role }</td>
            <td>{ if notes.is_empty() {
                text!(tongue => "page.on").to_owned()
            } else {
                notes.join(", ")
            } }</td>
            <td class="mono">{ ports.join(" ") }</td>
        </tr>
    }
}

fn service(props: &Props, row: &ServiceRow) -> Html {
    let ports: Vec<String> =
        row.ports.iter().map(|(from, to, kind)| format!("{from}→{to}/{kind}")).collect();
    let pick = Action::Pick(Some(Picked::Service(row.name.clone())));
    html! {
        <tr data-row-service={row.name.clone()}>
            <td><button type="button" class="link pair"
                onclick={send(&props.dispatch, pick)}>
                <span class={["sw ", service_class(row.hue)].concat()}></span>
                    { &row.name }</button></td>
            <td class="mono">{ format!("{}/{}", row.running, row.desired) }{ " " }{ row.update
                }</td>
            <td class="mono">{ &row.image }</td>
            <td class="mono">{ row.vip.clone().unwrap_or_default() }</td>
            <td class="mono">{ ports.join(" ") }</td>
        </tr>
    }
}

fn task(props: &Props, card: Option<&Card>, task: &TaskBox) -> Html {
    let pick = Action::Pick(Some(Picked::Task(task.id)));
    html! {
        <tr data-row-task={task.name.clone()}>
            <td><button type="button" class="link \
                pair" onclick={send(&props.dispatch, pick)}>
                <span class={["sw ", service_class(task.hue)].concat()}></span>{ &task.name
                    }</button></td>
            <td>{ word(task.state) }</td>
            <td>{ word(task.desired) }</td>
            <td>{ card.map_or(text!(props.tongue => "page.waiting-node"), |c| &c.name) }</td>
            <td>{ &task.error }</td>
        </tr>
    }
}
