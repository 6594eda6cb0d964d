//! The map's legend: each shape, drawn as on the map, beside its meaning.

use super::map_shapes::{hatch, rect};
use super::map_svg::starred;
use super::map_tasks::body;
use crate::layout::Area;
use crate::picture::Shape;
use crate::text::Words;
use yew::prelude::*;

const SAMPLE: Area = Area { x: 2, y: 1, w: 48, h: 26 };

pub(super) fn legend(w: &'static Words) -> Html {
    let task = |shape| body(shape, 1, false, SAMPLE);
    let machine = |class, sign: Html| html! { <>{ rect(class, SAMPLE, 6) }{ sign }</> };
    let tasks = vec![
        (task(Shape::Pending), "New, Pending, Assigned"),
        (task(Shape::Preparing), "Preparing"),
        (task(Shape::Starting), w.more().legend_half),
        (task(Shape::Running), "Running"),
        (task(Shape::Failed), "Failed, Rejected"),
        (task(Shape::Done), "Shutdown, Complete"),
        (task(Shape::Gone), w.more().legend_gone),
        (rect("local", SAMPLE, 4), w.container_of),
    ];
    let machines = vec![
        (machine("mc", html! {}), w.worker),
        (machine("mc mgr", html! {}), w.manager),
        (machine("mc mgr", starred(20, 7)), w.leader),
        (machine("mc drain", hatch(SAMPLE)), "drain"),
        (machine("mc off", html! {}), w.off),
        (machine("mc cut", html! {}), w.cut),
        (rect("port", SAMPLE, 13), w.more().legend_mesh),
        (rect("port own", SAMPLE, 0), w.more().legend_own),
    ];
    html! {
        <div class="pop menu shapes" role="region" aria-label={w.legend}>
            { column(w.tasks, tasks) }{ column(w.machines, machines) }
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
