//! Raft: each manager by its own belief, in figures, and what works now.

use super::{Action, Same, pane};
use crate::widgets::{coloured, icon, machine_icon, send};
use api::NodeRole;
use lab::{MachineView, RaftRole, RaftView, SwarmView, View};
use locale::{Language, say, text};
use support::Rc;
use web_common::managers::managers_up;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct Props {
    language: Language,
    view: Same<View>,
    dispatch: Callback<Action>,
}

/// The managers' part in raft, in the place of the map.
pub(crate) fn raft_pane(props: &pane::Props) -> Html {
    html! {
        <Raft language={props.language} view={props.view.clone()}
            dispatch={props.dispatch.clone()} />
    }
}

/// The managers, side by side.
#[component]
fn Raft(props: &Props) -> Html {
    let language = props.language;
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
        return html! { <p class="empty">{ "Raft: " }{ text!(language => "page.raft-later") }</p> };
    }
    html! {
        <div class="raft" tabindex="0" role="region" aria-label="Raft">
            <ul class="managers">
                { for managers.iter().map(|(k, m)| manager(props, *k, m)) }
            </ul>
            if managers.len() > 1 {
                <p><button type="button" class="btn s" data-slow=""
                    onclick={send(&props.dispatch, Action::SlowMotion)}>
                    { icon("next", 13) }{ text!(language => "page.slow-motion") }</button></p>
            }
            if let Some(swarm) = &props.view.swarm {
                { works(props, swarm) }
            }
        </div>
    }
}

fn role(
    language: Language,
    machine: &MachineView,
    raft: &RaftView,
) -> (&'static str, &'static str) {
    if !machine.powered || !machine.daemon {
        return (text!(language => "page.raft-off"), "off");
    }
    if !machine.link.plugged {
        return (text!(language => "page.raft-isolated"), "cut");
    }
    match raft.role {
        RaftRole::Leader => (text!(language => "page.raft-leader"), "leader"),
        RaftRole::Candidate => (text!(language => "page.raft-candidate"), "candidate"),
        RaftRole::Follower => (text!(language => "page.raft-follower"), "follower"),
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
    let language = props.language;
    let Some(raft) = &machine.raft else {
        return html! {
            <li class="rm off" data-raft-machine={machine.name.clone()} data-raft-role="off">
                { head(k, machine, html! { { text!(language => "page.raft-off") } }) }
            </li>
        };
    };
    let (name, class) = role(language, machine, raft);
    let vote = match raft.voted_for {
        Some(id) if id == raft.raft_id => text!(language => "page.itself").to_owned(),
        Some(id) => who(props, id),
        None => "—".to_owned(),
    };
    let live = matches!(class, "follower" | "candidate");
    let timeout = raft.timeout_ticks.max(1);
    let done = raft.elapsed_ticks.min(timeout);
    let timer = say!(language => "page.timer", passed = done, seconds = timeout);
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
                <dt>{ text!(language => "page.term") }</dt><dd class="mono">{ raft.term }</dd>
                <dt>{ text!(language => "page.vote") }</dt><dd class="mono">{ vote }</dd>
                <dt>{ text!(language => "page.index") }</dt>
                <dd>{ say!(language => "page.committed", done = raft.commit,
                    all = raft.last_index) }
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
    let language = props.language;
    let led = managers_up(&props.view) >= swarm.quorum && swarm.leader.is_some();
    let line = |good: bool, text: &'static str| {
        let (class, name) = if good { ("c-ok", "ok") } else { ("c-err", "no") };
        html! { <li>{ coloured(class, name, 14) }<span>{ text }</span></li> }
    };
    html! {
        <div class="now-works">
            <h3>{ text!(language => "page.works-now") }</h3>
            <ul class="works">
                { line(true, text!(language => "page.works-tasks")) }
                { line(true, text!(language => "page.works-ports")) }
                { line(led, if led {
                    text!(language => "page.works-commands")
                } else {
                    text!(language => "page.no-commands")
                }) }
                { line(led, if led {
                    text!(language => "page.works-replace")
                } else {
                    text!(language => "page.no-replace")
                }) }
            </ul>
        </div>
    }
}
