//! The first parts of a service's or a task's panel: what is wrong, and the end of the log.

use super::thing::{manager, shows};
use super::{Props, events};
use crate::picture::Unit;
use crate::picture::diagnosis::{Fact, facts};
use crate::widgets::{coloured, prose};
use locale::{say, text};
use rehearsal::diagnosis::Diagnosis;
use yew::prelude::*;

/// The cause of a service's trouble, and what to do about it.
pub(super) fn explain(props: &Props, cause: &Diagnosis) -> Html {
    html! {
        <>
            <h3>{ text!(props.language => "page.why") }</h3>
            <p class="cause" data-cause="">{ prose::with_code(&cause.sentence) }</p>
            <p>{ prose::with_code(&cause.advice) }</p>
            { cause.fix.clone().map(|line| shows(props, &cause.machine, line)) }
        </>
    }
}

/// The events behind a diagnosis. They come last, so that the log stays in sight on a phone.
pub(super) fn history(props: &Props) -> Html {
    if !props.is_followed() {
        return html! {};
    }
    html! {
        <section><details>
            <summary>{ text!(props.language => "page.why-events") }</summary>
            { events(&props.why) }
        </details></section>
    }
}

/// The facts about a service, or about the slot of one of its tasks. For a task without a fault,
/// the first fact is why it was put on its node.
pub(super) fn diagnosis(props: &Props, service: &str, task: Option<&Unit>) -> Html {
    let Some(swarm) = props.view.swarm.as_deref().filter(|_| props.is_followed()) else {
        return html! {};
    };
    let own = task.and_then(|task| swarm.tasks.iter().find(|own| Some(own.id) == task.task_id()));
    let of = |service| facts(props.language, swarm, service, own.map(AsRef::as_ref));
    let mut all = swarm.service(service).map(of).unwrap_or_default();
    if task.is_some_and(|task| !task.is_faulty()) {
        let placed = props.why.iter().find(|because| because.places).map(|it| it.text.clone());
        let command = format!("docker service ps {service}");
        all.splice(..0, placed.map(|text| Fact { text, command, grave: false, page: None }));
    }
    let row = |Fact { text, command, grave, page }: Fact| {
        let page = page.filter(|_| !props.hides_causes);
        html! {
            <li data-grave={grave.then_some("")}>
                <p class="pair">
                    if grave { { coloured("c-err", "err", 14) } }
                    <span>{ prose::sentence(&text) }</span></p>
                { shows(props, manager(&props.picture, props.picture.main_swarm), command) }
                { page.and_then(|file| prose::error_page(props.language, file)) }
            </li>
        }
    };
    html! { <ul class="diagnosis">{ for all.into_iter().map(row) }</ul> }
}

/// The last lines of the log.
pub(super) fn log(props: &Props, service: &str) -> Html {
    let language = props.language;
    if !props.is_followed() {
        return html! {};
    }
    html! {
        <section tabindex="0" class="of-log">
            if let Some(log) = &props.log {
                <h3>{ say!(language => "page.log-on", machine = log.machine) }</h3>
                <pre data-log="">
                    { api::with_notes(&log.lines.join("\n"), &log.notes, &language.wording()) }
                        </pre>
            } else {
                <h3>{ "Log" }</h3><p>{ text!(language => "page.log-empty") }</p>
            }
            { shows(props, manager(&props.picture, props.picture.main_swarm),
                format!("docker service logs --tail 20 {service}")) }
        </section>
    }
}
