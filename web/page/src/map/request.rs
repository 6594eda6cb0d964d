//! A request that was made: the page it brought, its way in words, a hundred of them.

use super::side::close;
use super::{Action, Burst, Shown};
use crate::picture::TaskBox;
use crate::picture::stations::stations;
use crate::shared::Intent;
use crate::widgets::{icon, send, service_class};
use api::TaskState;
use lab::{Hop, HttpOutcome, HttpReply};
use locale::{Tongue, say, text};
use shell::Browse;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tongue: Tongue,
    /// The cluster has changed since the reply.
    pub(crate) stale: bool,
    pub(crate) shown: Shown,
    pub(crate) burst: Option<Burst>,
    /// The small browser shows the page, so only the way is told here.
    pub(crate) beside_page: bool,
    pub(crate) dispatch: Callback<Action>,
}

/// The page that a request brought, its way in words, a hundred requests.
#[component]
pub(crate) fn RequestSide(props: &Props) -> Html {
    let (tongue, shown) = (props.tongue, &props.shown);
    let address = format!("{}:{}", shown.host, shown.port);
    let (host, port) = (shown.host.clone(), shown.port);
    let one = Action::Request { host: host.clone(), port };
    let path = shown.reply.as_ref().map_or("", |reply| &reply.url_path);
    let open = Action::Page(Intent::Browse(Browse::Open([&address, path].concat())));
    let many = Action::Burst { host, port };
    html! {
        <aside class={classes!("side", "request", props.beside_page.then_some("way-only"))}
            aria-label={text!(tongue => "page.request")}
            data-request={address.clone()}>
            <section class="page">
                <div class="ad">
                    <span class="grow">
                        { ["http://", &address, path.trim_end_matches('/')].concat() }</span>
                    { status(shown.reply.as_deref()) }
                </div>
                { content(props) }
            </section>
            <section tabindex="0">
                if props.stale { <p class="c-warn">{ text!(tongue => "page.stale-request") }</p> }
                if let Some(burst) = &props.burst {
                    { bars(tongue, burst) }
                } else if let Some(reply) = &shown.reply {
                    { way(props, reply) }
                }
            </section>
            <section>
                <div class="acts">
                    <button type="button" class="btn s" data-send="1"
                        onclick={send(&props.dispatch, one)}>
                            { text!(tongue => "page.send-1") }</button>
                    <button type="button" class="btn s" data-send="100"
                        onclick={send(&props.dispatch, many)}>
                            { text!(tongue => "page.send-100") }</button>
                    <button type="button" class="btn s" data-see-page=""
                        onclick={send(&props.dispatch, open)}>
                        { text!(tongue => "page.see-page") }</button>
                </div>
            </section>
            { close(tongue, &props.dispatch, Action::CloseRequest) }
        </aside>
    }
}

fn status(reply: Option<&HttpReply>) -> Html {
    match reply.map(|r| &r.outcome) {
        None => html! {},
        Some(HttpOutcome::Ok { status, .. }) => {
            let class = if *status < 400 { "pill o" } else { "pill e" };
            html! { <span class={class} data-http-status={status.to_string()}>{ *status }</span> }
        }
        Some(_) => html! {
            <span class="pill e" data-http-status="none">{ icon("err", 12) }</span>
        },
    }
}

/// The page as the client sees it, as text, or the reason why there is none.
fn content(props: &Props) -> Html {
    let (tongue, shown) = (props.tongue, &props.shown);
    let Some(reply) = &shown.reply else { return html! { <p>{ "…" }</p> } };
    let port = shown.port.to_string();
    let words = match &reply.outcome {
        HttpOutcome::Ok { body, machine, task, container, .. } => {
            let card = props.shown.picture.cards.get(machine.0 as usize);
            let on = card.map_or("", |c| c.name.as_str());
            let found =
                task.and_then(|id| props.shown.picture.task(id)).map(|(_, t)| t.name.clone());
            let who = found.unwrap_or_else(|| container.short());
            return html! {
                <>
                    <pre class="answer" tabindex="0" data-answer-page="">{ readable(body) }</pre>
                    { for reply.response.iter().flat_map(|it| &it.notes).map(|note| html! {
                        <p data-note="">{ note.worded(&tongue.wording()) }</p>
                    }) }
                    <p data-answered-by={on.to_owned()}>
                        { say!(tongue => "page.answered-by", task = who, machine = on) }</p>
                </>
            };
        }
        HttpOutcome::Refused => say!(tongue => "page.refused", port, host = shown.host),
        HttpOutcome::NoAnswer => text!(tongue => "page.no-answer").to_owned(),
        HttpOutcome::Empty => text!(tongue => "page.empty-reply").to_owned(),
        HttpOutcome::UnknownHost | HttpOutcome::Outside => {
            say!(tongue => "page.unknown-host", host = shown.host)
        }
        HttpOutcome::Unreachable => say!(tongue => "page.unreachable", host = shown.host),
    };
    html! { <p class="c-err" data-answer-page="">{ words }</p> }
}

/// The text of a page: its tags are dropped, it is never made part of this one.
fn readable(body: &[u8]) -> String {
    let text = String::from_utf8_lossy(body);
    if !text.contains('<') {
        return text.trim_end().to_owned();
    }
    let mut out = String::new();
    let mut rest: &str = &text;
    while let Some((before, after)) = rest.split_once('<') {
        out.push_str(before);
        let hidden = ["style", "script", "head"].into_iter().find(|t| after.starts_with(t));
        let tail = hidden.and_then(|t| after.split_once(&format!("</{t}")).map(|(_, tail)| tail));
        rest = tail.unwrap_or(after).split_once('>').map_or("", |(_, rest)| rest);
    }
    out.push_str(rest);
    let lines: Vec<&str> = out.lines().map(str::trim).filter(|l| !l.is_empty()).collect();
    lines.join("\n")
}

/// The numbered stations in words.
fn way(props: &Props, reply: &HttpReply) -> Html {
    let tongue = props.tongue;
    let name =
        |m: lab::Machine| props.shown.picture.cards.get(m.0 as usize).map_or("", |c| &c.name);
    let went = stations(reply);
    let mut lines = Vec::new();
    for hop in &reply.path {
        match hop {
            Hop::From(_) => {}
            Hop::Port { machine, port } => {
                let address = format!("{}:{port}", name(*machine));
                let mut line = say!(tongue => "page.hop-client", address);
                let here = went.end.is_some() && went.end == went.entry;
                let tasks =
                    props.shown.picture.cards.get(machine.0 as usize).map(|c| c.tasks.as_slice());
                if went.service.is_some() && !here && tasks.is_some_and(|t| !runs(t, reply, props))
                {
                    line.push(' ');
                    line.push_str(&say!(tongue => "page.hop-no-task", machine = name(*machine)));
                }
                lines.push(line);
            }
            Hop::Ingress { machine, vip, service } => {
                let known = props.shown.picture.services.iter().find(|s| s.id == *service);
                let known = known.and_then(|s| s.vip.as_deref()).unwrap_or_default();
                let vip = if vip.is_empty() { known } else { vip };
                lines.push(say!(tongue => "page.hop-ingress", machine = name(*machine), vip));
            }
            Hop::Task { machine, .. } if went.service.is_none() => {
                lines.push(say!(tongue => "page.hop-local", machine = name(*machine)));
            }
            Hop::Task { machine, task, .. } => {
                let found = props.shown.picture.task(*task).map(|(_, t)| t.name.clone());
                let entry = went
                    .entry
                    .and_then(|k| props.shown.picture.cards.get(k))
                    .map_or("", |c| &c.name);
                let who = found.unwrap_or_else(|| task.short().to_owned());
                lines.push(
                    say!(tongue => "page.hop-ring", entry, task = who, machine = name(*machine)),
                );
            }
            Hop::Container { machine, .. } => {
                lines.push(say!(tongue => "page.hop-local", machine = name(*machine)))
            }
        }
    }
    html! { <ol class="path">{ for lines.into_iter().map(|l| html! { <li><span>{ l }</span></li>
    }) }</ol> }
}

/// Whether one of these tasks belongs to the service that was asked.
fn runs(tasks: &[TaskBox], reply: &HttpReply, props: &Props) -> bool {
    let service = stations(reply).service;
    let name = props.shown.picture.services.iter().find(|s| Some(s.id) == service).map(|s| &s.name);
    tasks.iter().any(|t| Some(&t.service) == name && t.state == TaskState::Running)
}

fn bars(tongue: Tongue, burst: &Burst) -> Html {
    let most = burst.answers.iter().map(|a| a.2).chain([burst.failed, 1]).max().unwrap_or(1);
    let address = format!("{}:{}", burst.host, burst.port);
    let spoken: Vec<String> = burst.answers.iter().map(|a| format!("{}: {}", a.0, a.2)).collect();
    let bar = |label: &str, hue: u8, count: u32| {
        html! {
            <>
                <span class="mono">{ label }</span>
                <span class={["bk ", service_class(hue)].concat()}>
                    <i style={format!("width:{}%", count * 100 / most)}></i></span>
                <span class="v">{ count }</span>
            </>
        }
    };
    html! {
        <>
            <h3>{ say!(tongue => "page.requests-to", count = burst.seen(), address) }</h3>
            <div class="bars" role="img" aria-label={spoken.join(", ")}
                data-burst={burst.seen().to_string()}>
                { for burst.answers.iter().map(|(l, hue, n)| bar(l, *hue, *n)) }
                { bar(text!(tongue => "page.failures"), 0, burst.failed) }
            </div>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_read_without_its_tags() {
        let page = b"<html><head><title>x</title></head><body><h1>Ola</h1>\n<p>do 62a1</p></body>";
        assert_eq!(readable(page), "Ola\ndo 62a1");
        assert_eq!(readable(b"plain\n"), "plain");
    }
}
