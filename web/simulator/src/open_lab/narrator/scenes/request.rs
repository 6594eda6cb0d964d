//! A request's story as scenes: the client, and the machines that the request has reached.

use super::name;
use lab::View;
use lesson::story::{Fate, Spot, Step, Story};
use locale::say;
use wire::explanation::{Actor, Arrow, Chip, Explanation, Scene, Tone};

pub(super) fn explanation(story: &Story, view: &View) -> Explanation {
    let mut steps = Vec::from_iter(&story.steps);
    // A long way loses its name lookups first, and then its last hops that went well.
    while steps.len() > Explanation::MAX_SCENES {
        let inner = || (1..steps.len() - 1).filter(|at| !steps[*at].fate.is_failure());
        let lookup = inner().find(|at| steps[*at].from.is_none());
        steps.remove(lookup.or_else(|| inner().next_back()).unwrap_or(1));
    }
    let mut scenes = Vec::from_iter(steps.iter().map(|step| scene(story, view, step)));
    if scenes.len() < Explanation::MIN_SCENES {
        let sentence = say!("explain.request.begins", address = story.address());
        scenes.insert(
            0,
            Scene { at: None, sentence, actors: actors(story, view, None), arrows: Vec::new() },
        );
    }
    Explanation { title: say!("explain.title.request", address = story.address()), scenes }
}

fn scene(story: &Story, view: &View, step: &Step) -> Scene {
    let actors = actors(story, view, Some(step));
    let place = |spot: &Spot| {
        let has_spot = |actor: &Actor| match spot.machine() {
            Some(machine) => actor.machine == Some(machine),
            None => {
                actor.machine.is_none() && (*spot == Spot::Internet) == (actor.name != story.client)
            }
        };
        actors.iter().position(has_spot)
    };
    let hops = story
        .steps
        .iter()
        .filter_map(|own| Some((own, place(own.from.as_ref()?)?, place(&own.to)?)));
    let mut arrows = Vec::new();
    for (own, from, to) in hops.filter(|(_, from, to)| from != to) {
        if step.fate == Fate::Returns && own.is_answered {
            arrows.push(Arrow {
                from: to,
                to: from,
                label: say!("explain.request.answer"),
                is_lost: false,
            });
        } else if std::ptr::eq(own, step) {
            let label = match &step.network {
                Some(network) => say!("explain.request.network", network),
                None => say!("explain.request.request"),
            };
            arrows.push(Arrow { from, to, label, is_lost: matches!(step.fate, Fate::Lost(_)) });
        }
    }
    arrows.dedup();
    let sentence = if step.caption.is_empty() { &step.title } else { &step.caption }.clone();
    Scene { at: None, sentence, actors, arrows }
}

/// Each station of the way is a chip of its machine, and the one that `current` reaches stands out.
fn actors(story: &Story, view: &View, current: Option<&Step>) -> Vec<Actor> {
    let spots = || story.steps.iter().flat_map(|step| step.from.iter().chain([&step.to]));
    let mut actors = Vec::new();
    if spots().any(|spot| *spot == Spot::Client) {
        let has_result =
            current.is_some_and(|step| matches!(step.fate, Fate::Returns | Fate::Ends));
        let state = if has_result { story.result.clone() } else { String::new() };
        actors.push(Actor { name: story.client.clone(), state, ..Actor::default() });
    }
    for spot in spots() {
        let tone = match current.filter(|step| step.to == *spot) {
            Some(step) if step.fate.is_failure() => Tone::Fault,
            Some(_) => Tone::New,
            None => Tone::Plain,
        };
        let (label, state) = match spot {
            Spot::Client => continue,
            Spot::Internet => (story.asked.host.clone(), String::new()),
            Spot::Port { port, .. } => (say!("explain.request.port", port), String::new()),
            Spot::Name { name, address, .. } => {
                (format!("DNS {name}"), address.clone().unwrap_or_default())
            }
            Spot::Balancer { .. } => (say!("explain.request.balancer"), String::new()),
            Spot::Container { party, address } => (party.name.clone(), address.clone()),
        };
        let owner =
            spot.machine().map_or_else(|| say!("explain.request.internet"), |own| name(view, own));
        let place = actors.iter().position(|actor| actor.name == owner).unwrap_or_else(|| {
            actors.push(Actor { machine: spot.machine(), name: owner, ..Actor::default() });
            actors.len() - 1
        });
        let chips = &mut actors[place].chips;
        match chips.iter_mut().find(|chip| chip.name == label) {
            Some(chip) if tone != Tone::Plain => chip.tone = tone,
            Some(_) => {}
            None => chips.push(Chip { name: label, state, tone }),
        }
    }
    actors
}
