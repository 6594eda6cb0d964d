//! The services in the map's head, those in trouble first. What has no room becomes a count.

use super::Action;
use super::choice::Choice;
use super::layout::{Size, to_u32};
use super::pane::use_measured;
use crate::picture::{Picture, ServiceRow, shorten};
use crate::widgets::{icon, send, service_class, yes};
use locale::{Language, say, text};
use support::Rc;
use yew::prelude::*;

/// The measures of `.legend` in the style sheet, in letters and in pixels.
const BESIDE_WORDS: usize = 5;
const WARNING: usize = 3;
const MORE: usize = 8;
const LETTER_TENTHS: u32 = 73;
const LINE: u32 = 32;
const LONGEST_NAME: usize = 20;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) picture: Rc<Picture>,
    pub(super) choice: Option<Choice>,
    /// Whether the managers' own count is shown where it differs.
    pub(super) shows_belief: bool,
    pub(super) dispatch: Callback<Action>,
}

#[component]
pub(super) fn Services(props: &Props) -> Html {
    let list = use_node_ref();
    let room = use_measured(&list);
    let (language, picture) = (props.language, &props.picture);
    let is_subject = |service: &ServiceRow| {
        picture.units().any(|(_, unit)| unit.is_subject && unit.family == service.name)
    };
    let mut all: Vec<&ServiceRow> = picture.services.iter().collect();
    all.sort_by_key(|service| (!service.troubled, !is_subject(service)));
    let names: Vec<&str> = picture.services.iter().map(|service| service.name.as_str()).collect();
    let (mut texts, mut lengths) = (Vec::new(), Vec::new());
    for service in &all {
        let name = shorten(&service.name, &names, LONGEST_NAME);
        let words = format!("{name} {}", count(language, picture, service, props.shows_belief));
        lengths
            .push(words.chars().count() + BESIDE_WORDS + usize::from(service.troubled) * WARNING);
        texts.push(words);
    }
    if let Some(first) = all.first().filter(|_| fitting(&lengths, room) == 0) {
        // The name and the replicas say more than "+1", and the panel has the rest.
        let name = shorten(&first.name, &names, LONGEST_NAME);
        let words = format!("{name} {}/{}", first.running, first.desired);
        lengths[0] -= texts[0].chars().count() - words.chars().count();
        texts[0] = words;
    }
    let (kept, mut chips) = (fitting(&lengths, room), Vec::new());
    for (k, words) in texts.iter_mut().enumerate().take(kept) {
        // Ports push no service out of sight, since the panels list them too.
        let ports = ports(picture, all[k]);
        lengths[k] += ports.len();
        if fitting(&lengths, room) == kept {
            words.push_str(&ports);
        } else {
            lengths[k] -= ports.len();
        }
        chips.push(chip(props, all[k], words));
    }
    let rest = &all[chips.len()..];
    html! {
        <ul class="legend" ref={list} aria-label={text!(language => "page.services")}>
            <>{ for chips }</>
            if let Some(first) = rest.first() {
                <li><button type="button" class={first.troubled.then_some("troubled")}
                    title={text!(language => "page.services")}
                    onclick={send(&props.dispatch, Action::Choose(Some(Choice::Inventory)))}>
                    { format!("+{}", rest.len()) }
                    if first.troubled { { warning(language) } }</button></li>
            }
        </ul>
    }
}

/// `2/3`, with what else there is to say of a service.
pub(super) fn count(
    language: Language,
    picture: &Picture,
    service: &ServiceRow,
    shows_belief: bool,
) -> String {
    let ServiceRow { running, desired, counted, update, swarm, .. } = service;
    let mut words = vec![format!("{running}/{desired}")];
    words.extend((!matches!(*update, "" | "completed")).then(|| (*update).to_owned()));
    words.extend(
        (shows_belief && counted != running)
            .then(|| say!(language => "page.counted", count = counted)),
    );
    words.extend(picture.has_several_swarms.then(|| format!("(swarm {})", swarm + 1)));
    words.join(" ")
}

/// A service's ports, each behind a space, where only colour would tell them from another's.
pub(super) fn ports(picture: &Picture, service: &ServiceRow) -> String {
    if picture.services.len() < 2 {
        return String::new();
    }
    let mut labels = vec![String::new()];
    let cards = picture.cards.iter().filter(|card| card.swarm == Some(service.swarm));
    for port in cards.flat_map(|card| &card.ports).filter(|port| port.family == service.name) {
        if !labels.contains(&port.label()) {
            labels.push(port.label());
        }
    }
    labels.join(" ")
}

fn chip(props: &Props, service: &ServiceRow, words: &str) -> Html {
    let this = Some(Choice::Service { swarm: service.swarm, name: service.name.clone() });
    html! {
        <li key={format!("{} {}", service.swarm, service.name)} data-service={service.name.clone()}>
            <button type="button" class={service.troubled.then_some("troubled")}
                aria-expanded={yes(props.choice == this)}
                onclick={send(&props.dispatch, Action::Choose(this))}>
                <span class={["sw ", service_class(service.hue)].concat()}></span>{ words }
                if service.troubled { { warning(props.language) } }
            </button>
        </li>
    }
}

fn warning(language: Language) -> Html {
    html! {
        <>{ icon("warn", 13) }<span class="vh">{ text!(language => "page.troubled") }</span></>
    }
}

/// How many chips of these lengths have room, with the count of the others behind them.
fn fitting(lengths: &[usize], room: Size) -> usize {
    let (width, lines) = (room.width * 10 / LETTER_TENTHS, (room.height / LINE).max(1));
    let fits = |kept: &usize| {
        let (mut used, mut line) = (0, 1);
        for length in lengths[..*kept].iter().chain((*kept < lengths.len()).then_some(&MORE)) {
            let length = to_u32(*length);
            if length > width {
                return false;
            }
            (used, line) =
                if used + length > width { (length, line + 1) } else { (used + length, line) };
        }
        line <= lines
    };
    (1..=lengths.len()).rfind(fits).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::scene::Scene;

    #[test]
    fn each_of_several_services_names_its_ports() {
        let mut scene = Scene::swarm(1, 2);
        scene.service("api", 1, 81);
        scene.service("web", 1, 80);
        scene.pass(40);
        let picture = scene.picture();
        let named = picture.services.iter().map(|service| ports(&picture, service));
        assert_eq!(Vec::from_iter(named), [" :81", " :80"]);
    }

    #[test]
    fn the_count_of_the_others_needs_room_too() {
        let [one, two] = [LINE, 2 * LINE].map(|height| Size { width: 292, height });
        assert_eq!(
            [fitting(&[20; 2], one), fitting(&[20; 3], one), fitting(&[20; 5], two)],
            [2, 1, 3]
        );
        assert_eq!(fitting(&[41], two), 0);
    }
}
