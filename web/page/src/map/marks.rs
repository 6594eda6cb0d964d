//! Tasks and containers as small marks, where a card has no room for their names.

use super::Action;
use super::layout::Area;
use super::pane::Props;
use super::shapes::{path, rect};
use super::svg::activate;
use crate::picture::{ContainerBox, TaskBox, word};
use crate::widgets::service_class;
use wire::Picked;
use wire::tasks::Shape;
use yew::prelude::*;

/// The mark of a task. Only those with a fault are stops of the keyboard: the table has them all.
pub(super) fn task_mark(props: &Props, task: &TaskBox, at: Area) -> Html {
    let class = match task.shape() {
        Shape::Gone => "q gone",
        _ if task.is_faulty() => "q fail",
        Shape::Running => "q run",
        Shape::Starting | Shape::Preparing => "q pre",
        Shape::Pending => "q pend",
        Shape::Failed | Shape::Done => "q done",
    };
    let this = Some(Picked::Task(task.id));
    let is_marked = props.picked == this || props.pointed == this;
    let (onclick, onkeydown) = activate(props, Action::Pick(this));
    html! {
        <g role="listitem" key={task.id.to_string()} class={task.is_faded.then_some("faded")}>
            <g role="button"
                class={["hit ", service_class(task.hue)].concat()} {onclick} {onkeydown}
                tabindex={if task.is_faulty() { "0" } else { "-1" }} data-task={task.name.clone()}
                data-task-state={task.state.as_str()} data-speaks={task.id.to_string()}>
                <title>{ [&task.name, word(task.state), &task.error].join(" ") }</title>
                { rect(class, at, 2) }
                if class == "q fail" {
                    { cross(at) }
                } else if let Some(version) = task.version.as_ref().filter(|_| at.h >= 12) {
                    { path(version.class(), version.outline(at.middle(), at.waist())) }
                }
                if is_marked { { rect("hl", at, 2) } }
            </g>
        </g>
    }
}

/// A fault is told by its shape too, for those who do not see its colour.
fn cross(at: Area) -> Html {
    let (inset, side) = (at.w / 4, at.w - at.w / 4 * 2);
    let d = format!("M{} {}l{side} {side}m0-{side}l-{side} {side}", at.x + inset, at.y + inset);
    html! { <path class="cross" {d} /> }
}

/// The mark of a container that no task stands for.
pub(super) fn container_mark(container: &ContainerBox, at: Area) -> Html {
    html! {
        <g role="img" data-container={container.name.clone()}
            data-container-state={container.state}>
            <title>{ [&container.name, container.state].join(" ") }</title>
            { rect(if container.running { "local" } else { "local ended" }, at, 2) }
        </g>
    }
}
