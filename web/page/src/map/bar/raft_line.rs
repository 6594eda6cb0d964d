//! Raft in the bar: the quorum, and the caption of an election's latest event.

use crate::map::pane::Props;
use crate::picture::Picture;
use crate::widgets::coloured;
use lab::{SwarmView, View};
use locale::{Language, say, text};
use web_common::managers::{manager_groups, managers_up};
use yew::prelude::*;

pub(super) struct RaftLine {
    has_quorum: bool,
    term: u64,
    pub(super) quorum: String,
    pub(super) caption: String,
}

/// The line, where a lesson asks for it or something is happening to the managers.
pub(super) fn of(props: &Props) -> Option<RaftLine> {
    let (language, swarm, election) =
        (props.language, props.view.swarm.as_ref()?, &props.picture.election);
    let view = main_view(&props.view, &props.picture);
    let up = managers_up(&view);
    if up >= swarm.members && swarm.leader.is_some() && election.is_none() && !props.picture.raft {
        return None;
    }
    Some(RaftLine {
        has_quorum: up >= swarm.quorum,
        term: swarm.term,
        quorum: quorum(language, &view, swarm),
        caption: caption(props, swarm, up),
    })
}

/// The view without the machines of other swarms.
fn main_view(view: &View, picture: &Picture) -> View {
    let mut view = view.clone();
    let swarm_of = |machine| picture.card(machine).and_then(|card| card.swarm);
    view.machines.retain(|own| swarm_of(own.machine) == picture.main_swarm);
    view
}

pub(super) fn view(props: &Props) -> Option<Html> {
    let RaftLine { has_quorum, term, quorum, caption } = of(props)?;
    let (class, sign) = if has_quorum { ("c-ok", "ok") } else { ("c-err", "no") };
    Some(html! {
        <div class="foot" data-raft={if has_quorum { "quorum" } else { "lost" }}
            data-term={term.to_string()}>
            <span class="pair">{ coloured(class, sign, 12) }{ quorum }</span>
            <b data-election={props.picture.election.as_ref().map(|_| "")}>{ caption }</b>
        </div>
    })
}

fn caption(props: &Props, swarm: &SwarmView, up: u32) -> String {
    let language = props.language;
    if let Some(election) = &props.picture.election {
        return election.caption.clone();
    }
    match swarm.leader {
        _ if up < swarm.quorum => text!(language => "page.raft-lost").to_owned(),
        None => text!(language => "page.raft-electing").to_owned(),
        Some(_) if up == swarm.members => String::new(),
        Some(_) => say!(language => "page.raft-ok", count = up - swarm.quorum),
    }
}

/// Whether the managers have a majority, after the sides of a split network.
fn quorum(language: Language, view: &View, swarm: &SwarmView) -> String {
    let (up, all) = (managers_up(view), swarm.members);
    let majority = match up >= swarm.quorum {
        true => say!(language => "page.quorum-of", up, all),
        false => say!(language => "page.quorum-lost", up, all),
    };
    let side = |group: &Vec<lab::Machine>| {
        let members = view.machines.iter().filter(|machine| group.contains(&machine.machine));
        members.map(|machine| machine.name.as_str()).collect::<Vec<_>>().join(", ")
    };
    let mut groups = manager_groups(view);
    groups.sort_by_key(Vec::len);
    let split = match groups.as_slice() {
        [] | [_] => return majority,
        [alone, rest] if alone.len() == 1 && rest.len() > 1 => {
            say!(language => "page.quorum-isolated", machine = side(alone))
        }
        _ => {
            let sides = groups.iter().map(side).collect::<Vec<_>>().join(" | ");
            say!(language => "page.quorum-split", sides)
        }
    };
    format!("{split} {majority}")
}
