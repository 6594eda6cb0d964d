//! The map's legend: each shape, drawn as on the map, beside its meaning.

use super::draw::units::sample;
use super::draw::volumes;
use super::layout::Area;
use super::shapes::{group, hatch, rect, socket, starred};
use crate::picture::Look;
use crate::widgets::Dropdown;
use lab::VolumeContents;
use locale::{Language, text};
use yew::prelude::*;

const SAMPLE: Area = Area { x: 2, y: 1, w: 48, h: 20 };

pub(super) fn legend(language: Language) -> Html {
    let task = |look| sample(look, SAMPLE);
    let machine = |class, sign: Html| html! { <>{ rect(class, SAMPLE, 6) }{ sign }</> };
    let tasks = vec![
        (task(Look::Pending), "New, Pending, Assigned"),
        (task(Look::Preparing), "Preparing"),
        (task(Look::Starting), "Ready, Starting"),
        (task(Look::Checking), "health: starting"),
        (task(Look::Running), "Running"),
        (task(Look::Healthy), "healthy"),
        (task(Look::Unhealthy), "unhealthy"),
        (task(Look::Paused), "Paused"),
        (task(Look::Stopping), text!(language => "page.leaving")),
        (task(Look::Restarting), text!(language => "page.legend-again")),
        (task(Look::Failed), "Failed, Rejected"),
        (task(Look::Done), "Shutdown, Complete"),
        (task(Look::Gone), text!(language => "page.legend-gone")),
        (group("s0", vec![rect("tk run", SAMPLE, 0)]), text!(language => "page.container-of")),
    ];
    let machines = vec![
        (machine("mc", html! {}), text!(language => "page.worker")),
        (machine("mc mgr", html! {}), text!(language => "page.manager")),
        (machine("mc mgr", starred(20, 4)), text!(language => "page.leader")),
        (machine("mc", hatch(SAMPLE)), "drain"),
        (machine("mc off", html! {}), text!(language => "page.off")),
        (machine("mc cut", html! {}), text!(language => "page.cut")),
        (rect("port", SAMPLE, 10), text!(language => "page.legend-mesh")),
        (rect("port own", SAMPLE, 0), text!(language => "page.legend-own")),
        (
            socket(language, Area { x: 20, y: 5, w: 12, h: 12 }),
            text!(language => "page.way.balancer"),
        ),
    ];
    let volume = |contents| volumes::shape(&contents, SAMPLE, SAMPLE);
    let volumes = vec![
        (volume(VolumeContents::New), text!(language => "page.legend-new")),
        (volume(VolumeContents::Written), text!(language => "page.legend-written")),
        (volume(VolumeContents::Shared(String::new())), text!(language => "page.legend-shared")),
        (volume(VolumeContents::Unknown), text!(language => "page.legend-unknown")),
    ];
    html! {
        <Dropdown class="shapes" label={text!(language => "page.legend")}>
            { column(text!(language => "page.tasks"), tasks) }
            <div>
                { column(text!(language => "page.machines"), machines) }
                { column("Volumes", volumes) }
            </div>
        </Dropdown>
    }
}

fn column(title: &'static str, rows: Vec<(Html, &'static str)>) -> Html {
    html! {
        <div><h3>{ title }</h3><ul>{ for rows.into_iter().map(|(shape, meaning)| html! {
            <li><svg class="g s1" width="52" height="22" aria-hidden="true">{ shape }</svg>
                { meaning }</li>
        }) }</ul></div>
    }
}
