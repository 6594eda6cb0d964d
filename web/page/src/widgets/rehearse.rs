//! The way from a stack in a free lab to its rehearsal.

use super::prose::Context;
use super::send;
use crate::shared::Intent;
use locale::text;
use wire::rehearsing::DeployedStack;
use yew::prelude::*;

pub(crate) fn button(
    class: &'static str,
    label: &str,
    stack: &DeployedStack,
    dispatch: &Callback<Intent>,
) -> Html {
    html! {
        <button type="button" {class} data-rehearse-stack={stack.name.clone()}
            onclick={send(dispatch, Intent::Rehearse(stack.name.clone()))}>{ label }</button>
    }
}

/// What a rehearsal is for, and a button for each stack.
pub(crate) fn offers(context: &Context, stacks: &[DeployedStack]) -> Html {
    let label = text!(context.language => "page.rehearse-this");
    let offer = |stack: &DeployedStack| {
        let label = if stacks.len() > 1 { &[label, ": ", &stack.name].concat() } else { label };
        button("btn p", label, stack, &context.dispatch)
    };
    html! {
        if !stacks.is_empty() {
            <div class="prose"><p>
                { text!(context.language => "page.rehearse-this.about") }</p></div>
            <div class="acts to-rehearsal">{ for stacks.iter().map(offer) }</div>
        }
    }
}
