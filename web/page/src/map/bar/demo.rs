//! The first lesson's demonstration in the bar: one sentence, the customers, and the next action.

use super::strip::Outcomes;
use crate::map::Action;
use crate::map::pane::Props;
use crate::shared::{Intent, Speed};
use crate::widgets::{icon, send};
use locale::{Language, say, text};
use wire::{Demo, DemoStage};
use yew::prelude::*;

pub(super) fn view(props: &Props, demo: &Demo, still: Props) -> Html {
    let language = props.language;
    let is_fast = demo.stage.is_repairing() && props.speed == Speed::Auto;
    let speed = is_fast.then(|| say!(language => "page.demo.speed", times = Demo::SPEED));
    let stage = match demo.stage {
        DemoStage::Calm => "calm",
        DemoStage::Failing => "failing",
        DemoStage::Moving { .. } => "moving",
        DemoStage::Recovered { .. } => "recovered",
    };
    let is_flowing = props.traffic.as_ref().is_some_and(|traffic| traffic.is_on);
    html! {
        <div class="stagebar demo" data-demo={stage} data-flowing={is_flowing.then_some("")}>
            <p data-caption="">{ sentence(language, demo) }</p>
            <Outcomes ..still />
            <div class="next">
                { next_action(props, demo) }
                if let Some(speed) = speed { <small class="c-2">{ speed }</small> }
            </div>
            <button type="button" class="btn q" data-leave-demo=""
                onclick={send(&props.dispatch, Action::LeaveDemo)}>
                { text!(language => "page.demo.to-lesson") }</button>
        </div>
    }
}

fn sentence(language: Language, Demo { machine, copies, stage }: &Demo) -> String {
    match stage {
        DemoStage::Calm => say!(language => "page.demo.calm", copies),
        DemoStage::Failing => say!(language => "page.demo.failing", machine),
        DemoStage::Moving { to } => say!(language => "page.demo.moving", machine, to),
        DemoStage::Recovered { seconds } => {
            say!(language => "page.demo.recovered", seconds, copies)
        }
    }
}

fn next_action(props: &Props, demo: &Demo) -> Option<Html> {
    let (action, label) = match demo.stage {
        DemoStage::Calm => {
            let label = say!(props.language => "page.demo.power-off", machine = demo.machine);
            (Action::StartDemo, html! { <>{ icon("bolt", 14) }{ label }</> })
        }
        DemoStage::Failing | DemoStage::Moving { .. } => return None,
        DemoStage::Recovered { .. } => {
            let (machine, text) = props.first_command.clone()?;
            let label = say!(props.language => "page.demo.look");
            (
                Action::Page(Intent::Run { machine, text }),
                html! { <>{ label }{ icon("enter", 14) }</> },
            )
        }
    };
    Some(html! {
        <button type="button" class="btn p" data-demo-action=""
            onclick={send(&props.dispatch, action)}>{ label }</button>
    })
}
