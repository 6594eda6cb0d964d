//! The panels that list what the map has folded or left out.

use super::Props;
use crate::map::Action;
use crate::map::choice::Choice;
use crate::map::services::{count, ports};
use crate::map::standing::{shelf_word, whole_state};
use crate::picture::{Card, Lane, Unit};
use crate::widgets::send;
use locale::text;
use yew::prelude::*;

fn section(title: &str, rows: Vec<Html>) -> Html {
    html! {
        <section tabindex="0"><h3 tabindex="-1">{ title }</h3>
            <ul class="listed">{ for rows }</ul></section>
    }
}

/// A name with its facts. With a choice, the name leads to that panel.
fn row(props: &Props, name: &str, choice: Option<Choice>, facts: &[&str]) -> Html {
    let facts: Vec<&str> = facts.iter().copied().filter(|fact| !fact.is_empty()).collect();
    html! {
        <li>
            if choice.is_some() {
                <button type="button" class="link"
                    onclick={send(&props.dispatch, Action::Choose(choice))}>{ name }</button>
            } else {
                <b>{ name }</b>
            }
            { " " }{ facts.join(" · ") }
        </li>
    }
}

fn unit_row(props: &Props, unit: &Unit, facts: &[&str]) -> Html {
    row(props, &unit.name, unit.task_id().map(Choice::Task), facts)
}

pub(super) fn units(props: &Props, card: Option<&Card>) -> Html {
    let mut rows = Vec::new();
    for (_, unit) in props.picture.units().filter(|(home, unit)| props.choice.holds(*home, unit)) {
        let state = whole_state(props.language, unit);
        let [networks, volumes, rules] =
            [&unit.networks, &unit.volumes, &unit.rules].map(|own| own.join(", "));
        rows.push(unit_row(props, unit, &[&state, &unit.image, &networks, &volumes, &rules]));
    }
    section(card.map_or(text!(props.language => "page.waiting-node"), |card| &card.name), rows)
}

/// Every address on a network: those of the services, of the balancers and of the tasks.
pub(super) fn network(props: &Props, lane: &Lane) -> Html {
    let (language, mut rows) = (props.language, Vec::new());
    for vip in &lane.vips {
        rows.push(row(props, &vip.service, None, &[&format!("VIP {}", vip.ip)]));
    }
    for card in &props.picture.cards {
        for own in card.balancer.iter().filter(|own| lane.is(&own.network, card)) {
            rows.push(row(
                props,
                text!(language => "page.way.balancer"),
                None,
                &[&card.name, &own.ip],
            ));
        }
    }
    for (card, unit) in props.picture.placed().filter(|(card, unit)| lane.has(card, unit)) {
        let mut addresses = unit.task.iter().flat_map(|task| &task.addresses);
        let ip = addresses.find(|own| own.network == lane.name).map_or("", |own| &own.ip);
        rows.push(unit_row(props, unit, &[&card.name, ip]));
    }
    if rows.is_empty() {
        rows.push(html! { <li>{ text!(language => "page.network-unused") }</li> });
    }
    let name = props.picture.lane_label(lane);
    section(&[text!(language => "page.network"), &name, &lane.subnet].join(" "), rows)
}

pub(super) fn inventory(props: &Props) -> Html {
    let (language, picture) = (props.language, &props.picture);
    let (mut services, mut others) = (Vec::new(), Vec::new());
    for service in &picture.services {
        let choice = Choice::Service { swarm: service.swarm, name: service.name.clone() };
        let trouble = if service.troubled { text!(language => "page.troubled") } else { "" };
        services.push(row(
            props,
            &service.name,
            Some(choice),
            &[&count(language, picture, service, true), ports(picture, service).trim(), trouble],
        ));
    }
    for lane in &picture.lanes {
        let facts = [text!(language => "page.network"), &lane.subnet];
        others.push(row(props, &picture.lane_label(lane), Some(Choice::of_lane(lane)), &facts));
    }
    for shelf in &picture.shelves {
        let name = shelf.name.as_deref().unwrap_or(text!(language => "page.none-exists"));
        others.push(row(
            props,
            name,
            None,
            &[shelf_word(language, shelf.kind), &shelf.members.join(", ")],
        ));
    }
    html! {
        <>
            if !services.is_empty() { { section(text!(language => "page.services"), services) } }
            { section(text!(language => "page.objects"), others) }
        </>
    }
}
