//! The panel of what was clicked. It stands outside the stage, so it covers nothing on the map.

mod lists;
mod thing;
mod trouble;

use super::bar::{changes, close_button};
use super::choice::Choice;
use super::focus::escape;
use super::{Action, Same, pane};
use crate::picture::Picture;
use crate::widgets::{clock, prose};
use lab::View;
use locale::{Language, text};
use rehearsal::diagnosis::Diagnosis;
use support::Rc;
use wire::{Because, Log, Narration};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct Props {
    language: Language,
    picture: Rc<Picture>,
    choice: Choice,
    why: Rc<Vec<Because>>,
    diagnoses: Rc<Vec<Diagnosis>>,
    narration: Rc<Vec<Narration>>,
    view: Same<View>,
    log: Option<Rc<Log>>,
    hides_causes: bool,
    shows_all_faults: bool,
    dispatch: Callback<Action>,
}

impl Props {
    fn cause(&self, service: &str) -> Option<&Diagnosis> {
        self.diagnoses.iter().find(|diagnosis| diagnosis.subject == service)
    }

    /// Whether the view, the log and the decisions are about the chosen thing.
    fn is_followed(&self) -> bool {
        self.choice.picked(&self.picture).is_some()
    }
}

pub(super) fn panel(props: &pane::Props) -> Option<Html> {
    let (language, choice) = (props.language, props.choice.clone()?);
    // A click that comes from a key counts no press of a mouse's button.
    let close = props.dispatch.reform(|click: MouseEvent| match click.detail() {
        0 => Action::LeavePanel,
        _ => Action::Choose(None),
    });
    Some(html! {
        <aside class="side" aria-label={text!(language => "page.details")} data-picked=""
            onkeydown={escape(props)}>
            <Panel {language} {choice} picture={props.picture.clone()}
                hides_causes={props.tools.hides_causes} shows_all_faults={props.tools.is_all}
                why={props.why.clone()} view={props.view.clone()} log={props.log.clone()}
                diagnoses={props.diagnoses.clone()}
                narration={props.narration.clone()} dispatch={props.dispatch.clone()} />
            { close_button(language, close) }
        </aside>
    })
}

#[component]
fn Panel(props: &Props) -> Html {
    html! { <div class="sections">{ sections(props).unwrap_or_default() }</div> }
}

fn sections(props: &Props) -> Option<Html> {
    let Props { picture, choice, .. } = props;
    Some(match choice {
        Choice::Machine(name) => {
            let card = picture.cards.iter().find(|card| card.name == *name)?;
            html! { <>{ thing::machine(props, card) }{ decisions(props) }</> }
        }
        Choice::Service { swarm, name } => thing::service(props, picture.service(*swarm, name)?),
        Choice::Task(id) => {
            let (card, unit) = picture.task(*id)?;
            thing::task(props, card, unit, unit.task.as_ref()?)
        }
        Choice::Network { .. } => {
            lists::network(props, picture.lanes.iter().find(|lane| choice.is_on(picture, lane))?)
        }
        Choice::Units { machine, .. } => {
            lists::units(props, machine.and_then(|own| picture.card(own)))
        }
        Choice::Inventory => lists::inventory(props),
        Choice::Changes => {
            changes::list(props.language, &props.narration, picture, &props.dispatch)
        }
    })
}

fn decisions(props: &Props) -> Html {
    let Props { language, why, .. } = props;
    if !props.is_followed() {
        return html! {};
    }
    html! {
        <section tabindex="0">
            <h3>{ text!(*language => "page.why") }</h3>
            if why.is_empty() { <p>{ text!(*language => "page.why-none") }</p> }
            { events(why) }
        </section>
    }
}

fn events(why: &[Because]) -> Html {
    html! {
        <ol class="trace">{ for why.iter().map(|because| html! {
            <li><span class="mono c-3">{ clock(because.at.0 / 1_000_000) }</span>
                <span>{ prose::sentence(&because.text) }</span></li>
        }) }</ol>
    }
}
