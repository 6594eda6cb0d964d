//! Tasks and containers on the map: state by shape, what ended before behind its successor.

use super::Action;
use super::layout::{self, Area, BOX, Layout, WAITING_LABEL, fit, width_of};
use super::marks::{container_mark, task_mark};
use super::pane::Props;
use super::shapes::{rect, ring, text};
use super::svg::activate;
use crate::picture::versions::Version;
use crate::picture::{Card, TaskBox, word};
use crate::widgets::service_class;
use api::TaskState;
use lesson::story::Spot;
use locale::{Tongue, say, text};
use wire::Picked;
use wire::tasks::{Shape, shape};
use yew::prelude::*;

/// The tasks and containers of a machine: boxes row by row, and marks where the rows end.
pub(super) fn task_rows(props: &Props, layout: &Layout<'_>, card: &Card, a: Area) -> Html {
    let tongue = props.tongue;
    let places = layout.places(card, a);
    let tasks = card
        .tasks
        .iter()
        .zip(&places)
        .enumerate()
        .map(|(k, (own, at))| placed(props, own, *at, address(layout, card, k)));
    let container = |(own, (k, at)): (_, (usize, &Area))| match at.h {
        BOX => local(tongue, own, *at, address(layout, card, k)),
        _ => container_mark(own, *at),
    };
    html! {
        <>
            <g role="list" aria-label={say!(tongue => "page.tasks-on", machine = card.name)}>
                { for tasks }</g>
            { for card.containers.iter().zip(places.iter().enumerate().skip(card.tasks.len()))
                .map(container) }
            if places.len() == 1 && layout.rows > 1 && !layout.compact {
                { behind(tongue, card, layout.row(a, 1)) }
            }
        </>
    }
}

/// The address that a task or container shows while a request is drawn: the one that was called,
/// or else its only one. A caller that has used none of its addresses has an empty one.
fn address<'a>(layout: &Layout<'a>, card: &'a Card, position: usize) -> Option<&'a str> {
    for step in &layout.story?.steps {
        if let Spot::Container { party, address } = &step.to
            && card.position(party) == Some(position)
        {
            return Some(address);
        }
    }
    let [only] = card.tasks.get(position)?.addresses.as_slice() else { return None };
    Some(&only.ip)
}

fn placed(props: &Props, own: &TaskBox, at: Area, address: Option<&str>) -> Html {
    if at.h == BOX { task(props, own, at, address) } else { task_mark(props, own, at) }
}

/// The ended tasks of the slot, in words, where there is room.
fn behind(tongue: Tongue, card: &Card, at: Area) -> Html {
    let Some(task) = card.tasks.first().filter(|t| !t.behind.is_empty()) else { return html! {} };
    let mut counts: Vec<(TaskState, usize)> = Vec::new();
    for state in &task.behind {
        match counts.iter_mut().find(|(s, _)| s == state) {
            Some((_, n)) => *n += 1,
            None => counts.push((*state, 1)),
        }
    }
    let list: Vec<String> = counts.iter().map(|(s, n)| format!("{n} {}", word(*s))).collect();
    let whole = say!(tongue => "page.behind", states = list.join(", "));
    let short = || say!(tongue => "page.earlier-tasks", count = task.behind.len());
    text(
        "t11 i2",
        at.x,
        at.y + 14,
        &if counts.len() == 1 || width_of(&whole) <= at.w { whole } else { short() },
    )
}

fn task(props: &Props, task: &TaskBox, row: Area, address: Option<&str>) -> Html {
    // The task before it stands behind, a little up and to the right.
    let a = Area { w: row.w - if task.behind.is_empty() { 0 } else { 3 }, ..row };
    let state = match (task.gone, task.leaves()) {
        (true, _) => text!(props.tongue => "page.gone"),
        (false, true) => text!(props.tongue => "page.leaving"),
        (false, false) => word(task.state),
    };
    let on = task.shape() == Shape::Running;
    let version = task.version.as_ref();
    let tag = version.map_or("", |version| &version.label);
    // A filled box says Running by itself where its name or version needs the room.
    let tagged = version.map_or(0, Version::tag_width);
    let free = a.w.saturating_sub(34 + tagged);
    let note = address.filter(|_| on).unwrap_or(state);
    let stated = width_of(&task.inner) + width_of(note) <= free;
    let room = free - if stated { width_of(note) } else { 0 };
    // An address or a state without room beside the name stands below it.
    let below = if on { address } else { Some(state) };
    let below = below.filter(|words| !stated && width_of(words) * 9 / 10 <= free + 4);
    let baseline = a.y + if below.is_some() { 11 } else { 17 };
    let cramped = room < 54 && width_of(&task.inner) > room;
    let name = fit(if cramped { &task.short } else { &task.inner }, room + 1);
    let this = Some(Picked::Task(task.id));
    let picked = props.picked == this || props.pointed == this;
    let belief = if task.is_ghost() { text!(props.tongue => "page.still-counted") } else { "" };
    let label = [task.name.as_str(), tag, state, belief, task.error.as_str()].join(" ");
    let (act, key) = activate(props, Action::Pick(Some(Picked::Task(task.id))));
    html! {
        <g role="listitem" key={task.id.to_string()} class={task.is_faded.then_some("faded")}>
            <g role="button" tabindex="0" class={["hit ", service_class(task.hue)].concat()}
                onclick={act} onkeydown={key} data-task={task.name.clone()}
                data-task-state={task.state.as_str()} data-gone={task.gone.then_some("")}
                data-speaks={task.id.to_string()}>
                // The box may show only a part of these words.
                <title>{ label }</title>
                { for task.behind.first().map(|state| dead(a, *state)) }
                { body(task.shape(), task.hue, task.state == TaskState::Complete, a) }
                { text(if on { "mn t11 sb on" } else { "mn t11 sb" }, a.x + 25, baseline, &name) }
                if let Some(words) = below {
                    { text(if on { "mn t10 on" } else { "t10 i2" }, a.x + 25, a.y + 23, words) }
                }
                if stated {
                    { text(if on { "t11 e on" } else { "t11 e i2" }, a.right() - 7 - tagged,
                        a.y + 17, note) }
                }
                { version.map(|version| version.tag(a)) }
                if picked { { rect("hl", a, 4) } }
                { ring(a) }
            </g>
        </g>
    }
}

/// An ended task behind its successor: its outline says how it ended.
fn dead(a: Area, state: TaskState) -> Html {
    let back = Area { x: a.x + 3, y: a.y - 3, ..a };
    if shape(state) == Shape::Failed {
        return html! { <path class="tk dead" d={cut_corners(back)} /> };
    }
    rect("tk shut", back, 0)
}

fn cut_corners(a: Area) -> String {
    let (w, h) = (a.w - 10, a.h - 10);
    format!("M{} {}h{w}l5 5v{h}l-5 5h-{w}l-5-5v-{h}z", a.x + 5, a.y)
}

/// A task's box by its state.
pub(super) fn body(shape: Shape, hue: u8, complete: bool, a: Area) -> Html {
    let sign = |class: &'static str, color: &'static str, d: &'static str| {
        html! {
            <g class={color} transform={format!("translate({} {})", a.x + 14, a.y + 13)}>
                <path class={class} d={d} /></g>
        }
    };
    match shape {
        Shape::Gone => html! { <>
        { rect("tk gone", a, 4) }
        { sign("tg", "c-3", "M-3.5-4.5L4.5 0l-8 4.5z") }</> },
        Shape::Running => html! { <>
        { rect("tk run", a, 4) }
        { sign("tg ff", "ink-on", "M-3.5-4.5L4.5 0l-8 4.5z") }</> },
        Shape::Starting => html! { <>
        { rect("tk sta", a, 4) }
        { rect("half", Area { w: a.w / 2, ..a }, 4) }
        { sign("tg", "ink", "M0-4.5a4.5 4.5 0 100 9a4.5 4.5 0 100-9M0-4.5v9") }</> },
        Shape::Preparing => html! { <>
        { rect("tk pre", a, 4) }
        <rect x={(a.x + 1).to_string()} y={(a.y + 1).to_string()} width="24" height="24"
            fill={format!("url(#h{hue})")} />
        { sign("tg", "ink", "M0-4.5V3M-3.2 0L0 3.2 3.2 0M-4 5.2h8") }</> },
        Shape::Pending => html! { <>
        { rect("tk pend", a, 4) }
        { sign("tg", "ink", "M0-4.5a4.5 4.5 0 100 9a4.5 4.5 0 100-9") }</> },
        Shape::Failed => html! { <>
        <path class="tk dead" d={cut_corners(a)} />
        { sign("tg", "c-err", "M-3.5-3.5l7 7M3.5-3.5l-7 7") }</> },
        Shape::Done => html! { <>
        { rect("tk shut", a, 0) }
        { sign("tg", "c-3", if complete {
            "M-4 .5l3 3 5.5-6.5" } else { "M-3-3h6v6h-6z" }) }</> },
    }
}

fn local(
    tongue: Tongue,
    container: &crate::picture::ContainerBox,
    a: Area,
    address: Option<&str>,
) -> Html {
    let port = container.port.map(|port| format!("Up :{port}"));
    let note = if container.running { port.as_deref().unwrap_or("Up") } else { container.state };
    // A station leaves room for its number, and its name comes before its address.
    let indent = if address.is_some() { 25 } else { 8 };
    let fits = |address: &str| indent + width_of(&container.name) + width_of(address) + 12 <= a.w;
    let note = address.map_or(note, |address| if fits(address) { address } else { "" });
    let room = a.w.saturating_sub(indent + 10 + width_of(note));
    let label = [text!(tongue => "page.container-of"), ": ", &container.name, " ", container.state]
        .concat();
    let (name_class, note_class) =
        if container.running { ("mn t11 sb on", "mn t11 e on") } else { ("mn t11", "mn t11 e i2") };
    html! {
        <g role="img" aria-label={label} data-container={container.name.clone()}
            data-container-state={container.state}>
            { rect(if container.running { "local" } else { "local ended" }, a, 4) }
            { text(name_class, a.x + indent, a.y + 17, &fit(&container.name, room)) }
            { text(note_class, a.right() - 6, a.y + 17, note) }
        </g>
    }
}

/// Tasks that no node was found for.
pub(super) fn waiting_tasks(props: &Props, area: Area) -> Html {
    const EACH: u32 = 158;
    let (tongue, tasks) = (props.tongue, &props.picture.waiting);
    let room = Area { x: area.x + WAITING_LABEL, w: area.w - WAITING_LABEL, ..area };
    let boxed = |k: u32| Area { x: room.x + k * EACH, w: EACH - 8, h: BOX, ..room };
    let places: Vec<Area> = match tasks.len() <= (room.w / EACH) as usize {
        true => (0..room.w / EACH).map(boxed).collect(),
        false => layout::marks(room, tasks.len()).collect(),
    };
    html! {
        <g role="list" aria-label={text!(tongue => "page.waiting-node")}>
            { text("t11 i2 halo", area.x, area.y + 17, text!(tongue => "page.waiting-node")) }
            <>{ for tasks.iter().zip(places).map(|(own, at)| placed(props, own, at, None)) }</>
        </g>
    }
}
