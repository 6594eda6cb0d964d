//! The text beside a lab without a lesson: the lines that form a swarm, and then things to try.

use crate::widgets::prose::{self, Context};
use api::{LocalNodeState, NodeRole};
use lab::View;
use locale::{say, text};
use yew::prelude::*;

/// How far the machines are on their way to one swarm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Forming {
    Init { machine: String },
    Join { machine: String, line: String },
    Formed { manager: String },
}

impl Forming {
    /// None while no line would work, as in a swarm without a leader.
    pub(crate) fn of(view: &View) -> Option<Self> {
        let up = || view.machines.iter().filter(|machine| machine.powered && machine.daemon);
        let outside = up().find(|machine| machine.swarm == LocalNodeState::Inactive);
        let Some(swarm) = &view.swarm else {
            // Until the simulator has come, only the machines' roles are known.
            return Some(match up().find(|machine| machine.role == Some(NodeRole::Manager)) {
                Some(manager) => Self::Formed { manager: manager.name.clone() },
                None => Self::Init { machine: outside?.name.clone() },
            });
        };
        let leader = up().find(|machine| Some(machine.machine) == swarm.leader)?;
        let Some(outside) = outside else {
            return Some(Self::Formed { manager: leader.name.clone() });
        };
        let token = &swarm.cluster.as_ref()?.worker_token;
        let address = &swarm.node(leader.node_id?)?.manager_status.as_ref()?.addr;
        let line = format!("docker swarm join --token {token} {address}");
        Some(Self::Join { machine: outside.name.clone(), line })
    }
}

pub(super) fn suggestions(context: &Context, forming: Option<&Forming>) -> Html {
    html! {
        <div class="prose" data-suggestions="">
            { for forming.map(|forming| ideas(context, forming)).unwrap_or_default() }
            <p>{ text!(context.language => "page.free-lab-more") }</p>
        </div>
    }
}

fn ideas(context: &Context, forming: &Forming) -> Vec<Html> {
    const INIT: &str = "docker swarm init --advertise-addr eth0";
    const CREATE: &str = "docker service create --name web --replicas 3 -p 8080:80 nginx";
    let language = context.language;
    let idea = |text: &str, machine: &str, line: &str| {
        html! { <><p>{ text }</p>{ prose::command(context, machine, line) }</> }
    };
    match forming {
        Forming::Init { machine } => vec![idea(text!(language => "page.try-init"), machine, INIT)],
        Forming::Join { machine, line } => {
            vec![idea(&say!(language => "page.try-join", machine), machine, line)]
        }
        Forming::Formed { manager } => vec![
            html! { <p>{ text!(language => "page.free-lab-prose") }</p> },
            idea(text!(language => "page.try-nodes"), manager, "docker node ls"),
            idea(text!(language => "page.try-service"), manager, CREATE),
            idea(text!(language => "page.try-visit"), manager, &format!("curl {manager}:8080")),
        ],
    }
}
