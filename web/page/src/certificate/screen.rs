//! The learner's certificate, as a sheet to print.

use super::{Action, State};
use crate::platform::dom;
use crate::shared::Intent;
use crate::widgets::prose::{self, Context};
use crate::widgets::{icon, on_submit, send, to_home};
use lesson::format::markdown::Block;
use locale::{say, text};
use wire::Counted;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) context: Context,
    pub(crate) certificate: State,
    /// The learner's name; empty until one is given.
    pub(crate) name: String,
    pub(crate) dispatch: Callback<Action>,
}

/// The screen.
#[component]
pub(crate) fn CertificateScreen(props: &Props) -> Html {
    let (language, dispatch) = (props.context.language, &props.context.dispatch);
    let (State { work_file, counted }, name) = (&props.certificate, &props.name);
    let (sheet, status) = match counted {
        Counted::Done(report) => match report.sheets_to_print(&dom::today(language)).pop() {
            Some(sheet) if name.is_empty() => (sheet, say!(language => "page.certificate.name")),
            Some(sheet) => (sheet, say!(language => "page.certificate.ready")),
            None => (Vec::new(), say!(language => "page.certificate.none")),
        },
        Counted::Running(done, all) => {
            (Vec::new(), say!(language => "page.certificate.counting", done, all))
        }
        Counted::Nothing => Default::default(),
    };
    let is_ready = !sheet.is_empty() && !name.is_empty();
    let download = Intent::Download {
        name: text!("page.file.certificate").read().into(),
        text: work_file.to_string(),
    };
    let block = |block: &Block| {
        if let Block::Heading(level @ 1..=2, text) = block {
            let class = if *level == 1 { "what" } else { "who" };
            return html! { <p {class}>{ prose::inlines(text) }</p> };
        }
        prose::blocks(&props.context, std::slice::from_ref(block))
    };
    html! {
        <main class="screen"><div class="column">
            <h2 tabindex="-1">{ text!(language => "page.my-certificate") }</h2>
            <form class="acts" data-certify=""
                onsubmit={on_submit(&props.dispatch, Action::Name)}>
                <label class="field"><span>{ text!(language => "page.your-name") }</span>
                    <input autocomplete="name" required=true placeholder={name.clone()} /></label>
                <button type="submit" class="btn">
                    { text!(language => "page.certificate.use-name") }</button>
                <button type="button" class="btn p" data-print="" disabled={!is_ready}
                    onclick={Callback::from(|_| dom::print())}>
                    { text!(language => "page.certificate.print") }</button>
                <button type="button" class="btn" data-proof="" disabled={!is_ready}
                    onclick={send(dispatch, download)}>
                    { text!(language => "page.certificate.proof") }</button>
                { to_home(language) }
            </form>
            <p class="lead" role="status">{ status }</p>
            if !sheet.is_empty() {
                <article class="certificate">
                    { icon("mark", 48) }{ for sheet.iter().map(block) }</article>
            }
        </div></main>
    }
}
