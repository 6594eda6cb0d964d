//! The map's legend: each shape, drawn as on the map, beside its meaning.

use super::layout::Area;
use super::shapes::{hatch, rect};
use super::svg::starred;
use super::tasks::body;
use locale::{Tongue, text};
use wire::tasks::Shape;
use yew::prelude::*;

const SAMPLE: Area = Area { x: 2, y: 1, w: 48, h: 26 };

pub(super) fn legend(tongue: Tongue) -> Html {
    let task = |shape| body(shape, 1, false, SAMPLE);
    let machine = |class, sign: Html| html! { <>{ rect(class, SAMPLE, 6) }{ sign }</> };
    let tasks = vec![
        (task(Shape::Pending), "New, Pending, Assigned"),
        (task(Shape::Preparing), "Preparing"),
        (task(Shape::Starting), text!(tongue => "page.legend-half")),
        (task(Shape::Running), "Running"),
        (task(Shape::Failed), "Failed, Rejected"),
        (task(Shape::Done), "Shutdown, Complete"),
        (task(Shape::Gone), text!(tongue => "page.legend-gone")),
        (rect("local", SAMPLE, 4), text!(tongue => "page.container-of")),
    ];
    let machines = vec![
        (machine("mc", html! {}), text!(tongue => "page.worker")),
        (machine("mc mgr", html! {}), text!(tongue => "page.manager")),
        (machine("mc mgr", starred(20, 7)), text!(tongue => "page.leader")),
        (machine("mc drain", hatch(SAMPLE)), "drain"),
        (machine("mc off", html! {}), text!(tongue => "page.off")),
        (machine("mc cut", html! {}), text!(tongue => "page.cut")),
        (rect("port", SAMPLE, 13), text!(tongue => "page.legend-mesh")),
        (rect("port own", SAMPLE, 0), text!(tongue => "page.legend-own")),
    ];
    html! {
        <div class="pop menu shapes" role="region" aria-label={text!(tongue => "page.legend")}>
            { column(text!(tongue => "page.tasks"), tasks) }
                { column(text!(tongue => "page.machines"), machines) }
        </div>
    }
}

fn column(title: &'static str, rows: Vec<(Html, &'static str)>) -> Html {
    html! {
        <div><h3>{ title }</h3><ul>{ for rows.into_iter().map(|(shape, meaning)| html! {
            <li><svg class="g s1" width="52" height="28" aria-hidden="true">{ shape }</svg>
                { meaning }</li>
        }) }</ul></div>
    }
}
