//! Everything on the map as tables: the same facts for those who do not see it.

use super::standing::{condition, contents_words, standing_word, whole_state};
use super::{Action, Choice};
use crate::picture::{Card, Picture, Port, ServiceRow, Unit, Volume, word};
use crate::widgets::{machine_icon, send, service_class};
use locale::{Language, text};
use support::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct Props {
    language: Language,
    picture: Rc<Picture>,
    dispatch: Callback<Action>,
}

/// The cluster as tables, in the place of the map.
pub(crate) fn tables(
    language: Language,
    picture: &Rc<Picture>,
    dispatch: &Callback<Action>,
) -> Html {
    html! { <Table {language} picture={picture.clone()} dispatch={dispatch.clone()} /> }
}

/// The tables.
#[component]
fn Table(props: &Props) -> Html {
    let (language, picture) = (props.language, &props.picture);
    let (mut tasks, containers): (Vec<_>, Vec<_>) =
        picture.units().partition(|(_, unit)| unit.task.is_some());
    tasks.sort_by_key(|(card, task)| card.is_some() && !task.is_faulty());
    let mut volumes = Vec::new();
    for card in &picture.cards {
        volumes.extend(card.volumes.iter().map(|own| volume(language, card, own)));
    }
    html! {
        <div class="tables" tabindex="0" role="region" aria-label={text!(language => "page.table")}
            data-tables="">
            if !picture.services.is_empty() {
                { table(text!(language => "page.services"), &[text!(language => "page.name"),
                    text!(language => "page.replicas"), text!(language => "page.image"), "VIP",
                        text!(language => "page.ports")],
                    picture.services.iter().map(|row| service(props, row)).collect()) }
            }
            if !tasks.is_empty() {
                { table(text!(language => "page.tasks"), &[text!(language => "page.name"),
                    text!(language => "page.state"), text!(language => "page.desired"),
                        text!(language => "page.node"), text!(language => "page.error")],
                    tasks.iter().filter_map(|(c, t)| task(props, *c, t)).collect()) }
            }
            { table(text!(language => "page.machines"), &[text!(language => "page.name"),
                text!(language => "page.address"), text!(language => "page.role"),
                    text!(language => "page.state"), text!(language => "page.ports")],
                picture.cards.iter().map(|c| machine(props, c)).collect()) }
            if !volumes.is_empty() {
                { table("Volumes", &[text!(language => "page.machine"),
                    text!(language => "page.name"),
                    text!(language => "page.volume.contents"),
                        text!(language => "page.volume.users")],
                    volumes) }
            }
            if !containers.is_empty() {
                { table(text!(language => "page.containers"), &[text!(language => "page.machine"),
                    text!(language => "page.name"), text!(language => "page.image"),
                        text!(language => "page.state")],
                    containers.iter().map(|(card, unit)| html! {
                        <tr><td>{ card.map_or("", |card| &card.name) }</td>
                            <td class="mono">{ &unit.name }</td>
                            <td class="mono">{ &unit.image }</td>
                            <td>{ whole_state(language, unit) }</td></tr>
                    }).collect()) }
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
    let language = props.language;
    let ports: Vec<String> = card.ports.iter().map(Port::label).collect();
    let pick = Action::Choose(Some(Choice::Machine(card.name.clone())));
    html! {
        <tr data-row-machine={card.name.clone()}>
            <td><button type="button" class="link \
                pair" onclick={send(&props.dispatch, pick)}>
                { machine_icon(card.hue, 12) }{ &card.name }</button></td>
            <td class="mono">{ &card.ip }</td>
            <td>{ standing_word(language, card) }</td>
            <td>{ condition(language, &props.picture, card) }</td>
            <td class="mono">{ ports.join(" ") }</td>
        </tr>
    }
}

fn volume(language: Language, card: &Card, volume: &Volume) -> Html {
    let contents = contents_words(language, &volume.contents).unwrap_or_default();
    let cells = [card.name.as_str(), volume.short_name(), &contents, &volume.users.join(", ")];
    html! { <tr data-row-volume="">{ for cells.map(|cell| html! { <td>{ cell }</td> }) }</tr> }
}

fn service(props: &Props, row: &ServiceRow) -> Html {
    let ports: Vec<String> =
        row.ports.iter().map(|(from, to, kind)| format!("{from}→{to}/{}", kind.as_str())).collect();
    let pick = Action::Choose(Some(Choice::Service { swarm: row.swarm, name: row.name.clone() }));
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

fn task(props: &Props, card: Option<&Card>, unit: &Unit) -> Option<Html> {
    let task = unit.task.as_ref()?;
    let pick = Action::Choose(Some(Choice::Task(task.id)));
    Some(html! {
        <tr data-row-task={unit.name.clone()}>
            <td><button type="button" class="link \
                pair" onclick={send(&props.dispatch, pick)}>
                <span class={["sw ", service_class(unit.hue)].concat()}></span>{ &unit.name
                    }</button></td>
            <td>{ whole_state(props.language, unit) }</td>
            <td>{ word(task.desired) }</td>
            <td>{ card.map_or(text!(props.language => "page.waiting-node"), |c| &c.name) }</td>
            <td>{ &task.error }</td>
        </tr>
    })
}
