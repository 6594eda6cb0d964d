//! The text beside a lab without a lesson: three things to try.

use crate::widgets::prose::{self, Context};
use locale::text;
use yew::prelude::*;

/// The suggestions for these machines, with or without a swarm.
pub(super) fn suggestions(context: &Context, swarm: bool) -> Html {
    let tongue = context.tongue;
    let Some(first) = context.machines.first() else { return html! {} };
    let begin = match swarm {
        true => (text!(tongue => "page.try-nodes"), "docker node ls"),
        false => (text!(tongue => "page.try-init"), "docker swarm init --advertise-addr eth0"),
    };
    let create = "docker service create --name web --replicas 3 -p 8080:80 nginx";
    let visit = ["curl ", first, ":8080"].concat();
    let all = [
        begin,
        (text!(tongue => "page.try-service"), create),
        (text!(tongue => "page.try-visit"), &visit),
    ];
    html! {
        <div class="prose" data-suggestions="">
            <p>{ text!(tongue => "page.free-lab-prose") }</p>
            { for all.into_iter().map(|(text, line)| html! {
                <><p>{ text }</p>{ prose::command(context, first, line) }</>
            }) }
            <p>{ text!(tongue => "page.free-lab-more") }</p>
        </div>
    }
}
