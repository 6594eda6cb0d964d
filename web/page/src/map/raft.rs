//! Raft: each manager by its own belief, in figures, and what works now.

use super::{Action, Same, pane};
use crate::widgets::{coloured, icon, machine_icon, send};
use api::NodeRole;
use lab::{MachineView, RaftRole, RaftView, SwarmView, View};
use locale::{Tongue, say, text};
use support::Rc;
use web_common::managers::managers_up;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct Props {
    tongue: Tongue,
    view: Same<View>,
    dispatch: Callback<Action>,
}

/// The managers' part in raft, in the place of the map.
pub(crate) fn raft_pane(props: &pane::Props) -> Html {
    html! {
        <Raft tongue={props.tongue} view={props.view.clone()} dispatch={props.dispatch.clone()} />
    }
}

/// The managers, side by side.
#[component]
fn Raft(props: &Props) -> Html {
    let tongue = props.tongue;
    let managers: Vec<(usize, &MachineView)> = props
        .view
        .machines
        .iter()
        .map(Rc::as_ref)
        .enumerate()
        // One that is off has no raft, and is a member all the same.
        .filter(|(_, m)| m.raft.is_some() || m.role == Some(NodeRole::Manager))
        .collect();
    if managers.is_empty() {
        return html! { <p class="empty">{ "Raft: " }{ text!(tongue => "page.raft-later") }</p> };
    }
    html! {
        <div class="raft" tabindex="0" role="region" aria-label="Raft">
            <ul class="managers">
                { for managers.iter().map(|(k, m)| manager(props, *k, m)) }
            </ul>
            if managers.len() > 1 {
                <p><button type="button" class="btn s" data-slow=""
                    onclick={send(&props.dispatch, Action::SlowMotion)}>
                    { icon("next", 13) }{ text!(tongue => "page.slow-motion") }</button></p>
            }
            if let Some(swarm) = &props.view.swarm {
                { works(props, swarm) }
            }
        </div>
    }
}

fn role(tongue: Tongue, machine: &MachineView, raft: &RaftView) -> (&'static str, &'static str) {
    if !machine.powered || !machine.daemon {
        return (text!(tongue => "page.raft-off"), "off");
    }
    if !machine.link.plugged {
        return (text!(tongue => "page.raft-isolated"), "cut");
    }
    match raft.role {
        RaftRole::Leader => (text!(tongue => "page.raft-leader"), "leader"),
        RaftRole::Candidate => (text!(tongue => "page.raft-candidate"), "candidate"),
        RaftRole::Follower => (text!(tongue => "page.raft-follower"), "follower"),
    }
}

/// The machine behind a raft id.
fn who(props: &Props, id: u64) -> String {
    let found =
        props.view.machines.iter().find(|m| m.raft.as_ref().is_some_and(|r| r.raft_id == id));
    found.map_or_else(|| format!("{id:x}"), |m| m.name.clone())
}

fn head(k: usize, machine: &MachineView, role: Html) -> Html {
    html! {
        <div class="rm-h">
            { machine_icon(u8::try_from(k % 6).unwrap_or(0) + 1, 16) }
            <b>{ &machine.name }</b>
            <span class="grow"></span>
            <span class="pill">{ role }</span>
        </div>
    }
}

fn manager(props: &Props, k: usize, machine: &MachineView) -> Html {
    let tongue = props.tongue;
    let Some(raft) = &machine.raft else {
        return html! {
            <li class="rm off" data-raft-machine={machine.name.clone()} data-raft-role="off">
                { head(k, machine, html! { { text!(tongue => "page.raft-off") } }) }
            </li>
        };
    };
    let (name, class) = role(tongue, machine, raft);
    let vote = match raft.voted_for {
        Some(id) if id == raft.raft_id => text!(tongue => "page.itself").to_owned(),
        Some(id) => who(props, id),
        None => "—".to_owned(),
    };
    let live = matches!(class, "follower" | "candidate");
    let timeout = raft.timeout_ticks.max(1);
    let done = raft.elapsed_ticks.min(timeout);
    let timer = say!(tongue => "page.timer", passed = done, seconds = timeout);
    html! {
        <li class={["rm ", class].concat()} data-raft-machine={machine.name.clone()}
            data-raft-role={class}>
            { head(k, machine, html! {
                <>
                    if class == "leader" { { coloured("star-ic", "star", 11) } }
                    if class == "cut" { { icon("cut", 11) } }
                    { name }
                </>
            }) }
            <dl class="facts">
                <dt>{ text!(tongue => "page.term") }</dt><dd class="mono">{ raft.term }</dd>
                <dt>{ text!(tongue => "page.vote") }</dt><dd class="mono">{ vote }</dd>
                <dt>{ text!(tongue => "page.index") }</dt>
                <dd>{ say!(tongue => "page.committed", done = raft.commit, all = raft.last_index) }
                </dd>
            </dl>
            if live {
                <div class="meter" aria-hidden="true">
                    <i style={format!("width:{}%", done * 100 / timeout)}></i></div>
                <p class="small c-2">{ timer }</p>
            }
        </li>
    }
}

fn works(props: &Props, swarm: &SwarmView) -> Html {
    let tongue = props.tongue;
    let led = managers_up(&props.view) >= swarm.quorum && swarm.leader.is_some();
    let line = |good: bool, text: &'static str| {
        let (class, name) = if good { ("c-ok", "ok") } else { ("c-err", "no") };
        html! { <li>{ coloured(class, name, 14) }<span>{ text }</span></li> }
    };
    html! {
        <div class="now-works">
            <h3>{ text!(tongue => "page.works-now") }</h3>
            <ul class="works">
                { line(true, text!(tongue => "page.works-tasks")) }
                { line(true, text!(tongue => "page.works-ports")) }
                { line(led, if led {
                    text!(tongue => "page.works-commands")
                } else {
                    text!(tongue => "page.no-commands")
                }) }
                { line(led, if led {
                    text!(tongue => "page.works-replace")
                } else {
                    text!(tongue => "page.no-replace")
                }) }
            </ul>
        </div>
    }
}
