//! The small browser: its address line, and the page as a browser draws it.

use crate::platform::later;
use crate::shared::Intent;
use crate::widgets::prose::with_code;
use crate::widgets::{icon, on_submit, send, yes};
use locale::{Language, say, text};
use support::Rc;
use terminal::Browse;
use terminal::browser::{Content, Failure, Flaw, Page};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) language: Language,
    pub(crate) page: Rc<Page>,
    /// The machine that is meant when only a port is typed.
    pub(crate) machine: String,
    pub(crate) dispatch: Callback<Intent>,
}

/// The pane.
#[component]
pub(crate) fn Browser(props: &Props) -> Html {
    let (language, page) = (props.language, &props.page);
    let field = use_node_ref();
    {
        // The address is set only when a page changes, so that a redraw keeps what is being typed.
        let field = field.clone();
        use_effect_with((page.address.clone(), page.loading), move |(address, _)| {
            field.cast::<HtmlInputElement>().iter().for_each(|field| field.set_value(address));
        });
    }
    let machine = props.machine.clone();
    let onsubmit = on_submit(&props.dispatch, move |typed| {
        let rest = typed.trim().trim_start_matches(':');
        let address = port_of(rest).map(|_| [&machine, ":", rest].concat());
        Intent::Browse(Browse::Open(address.unwrap_or(typed)))
    });
    // "Open port" offers the last page's port on the machine that is chosen now.
    let port = page.address.split(':').skip(1).find_map(port_of);
    let offer = port.map(|port| [&props.machine, ":", port].concat());
    let button = |name: &'static str, label: &'static str, browse: Browse, can: bool| {
        html! {
            <button type="button" class="btn q s i" aria-label={label} title={label}
                data-browse={name} disabled={!can}
                onclick={send(&props.dispatch, Intent::Browse(browse))}>
                { icon(name, 14) }</button>
        }
    };
    let example = say!(language => "page.browser.example", machine = props.machine);
    let (status, inside) = match &page.content {
        Content::Blank => (
            String::new(),
            html! { <p class="empty">{ text!(language => "page.browser.blank") }</p> },
        ),
        Content::Failed(failure) => {
            let why = why(language, *failure, &props.machine);
            (
                String::new(),
                html! {
                    <p class="empty" role="alert" data-browse-failed="">{ why }
                        if let Failure::Certificate(_) = failure {
                            <br /><button type="button" class="btn s" data-browse="trust"
                                onclick={send(&props.dispatch,
                                    Intent::Browse(Browse::Trust))}>
                                { text!(language => "page.browser.trust") }</button>
                        }
                    </p>
                },
            )
        }
        Content::Document { status, .. } => (
            status.to_string(),
            html! {
                <Document {language} page={page.clone()} dispatch={props.dispatch.clone()} />
            },
        ),
    };
    html! {
        <section class="browser" aria-label={text!(language => "page.browser")}
            aria-busy={yes(page.loading)}>
            <form class="line" {onsubmit}>
                { button("back", text!(language => "page.browser.back"), Browse::Back,
                    page.has_back) }
                { button("reload", text!(language => "page.reload"), Browse::Reload,
                    !page.address.is_empty()) }
                <label class="field grow"><span class="vh">
                    { text!(language => "page.address") }</span>
                    <input id="address" ref={field} required=true inputmode="url" autocomplete="off"
                        autocapitalize="off" spellcheck="false" placeholder={example}
                        autocorrect="off" data-offer={offer} /></label>
                <span class="tn small" role="status" data-page-status="">
                    { if page.loading { "…".to_owned() } else { status } }</span>
                <button type="submit" class="btn s">
                    { text!(language => "page.browser.go") }</button>
            </form>
            { inside }
            if page.stays_with_task {
                <p class="noted" data-kept="">{ text!(language => "page.browser.kept") }{ " " }
                    <button type="button" class="btn s" data-browse="reconnect"
                        onclick={send(&props.dispatch, Intent::Browse(Browse::Reconnect))}>
                        { text!(language => "page.browser.reconnect") }</button></p>
            }
        </section>
    }
}

/// The port with which a text begins, alone or before a path.
fn port_of(text: &str) -> Option<&str> {
    text.split('/').next().filter(|port| port.parse::<u16>().is_ok())
}

fn why(language: Language, failure: Failure, machine: &str) -> String {
    match failure {
        Failure::NoAddress => say!(language => "page.browser.no-address", machine),
        Failure::Outside => say!(language => "page.browser.outside", machine),
        Failure::NoTls => say!(language => "page.browser.no-tls"),
        Failure::Certificate(Flaw::SelfSigned) => say!(language => "page.browser.self-signed"),
        Failure::Certificate(Flaw::UnknownIssuer) => {
            say!(language => "page.browser.unknown-issuer")
        }
        Failure::Certificate(Flaw::OtherName) => say!(language => "page.browser.other-name"),
        Failure::Refused => say!(language => "page.browser.refused"),
        Failure::NoAnswer => say!(language => "page.no-answer"),
        Failure::Empty => say!(language => "page.empty-reply"),
        Failure::Loops => say!(language => "page.browser.loops"),
        Failure::TooLarge => say!(language => "page.browser.too-large"),
    }
}

#[derive(Properties, PartialEq)]
struct DocumentProps {
    language: Language,
    page: Rc<Page>,
    dispatch: Callback<Intent>,
}

/// The element in which `web/browser.js` draws. The style sheet shows the notes that it asks for.
#[component]
fn Document(props: &DocumentProps) -> Html {
    let language = props.language;
    let host = use_node_ref();
    let (listened, dispatch) = (host.clone(), props.dispatch.clone());
    use_effect_with((), move |()| {
        let browse = move |browse| dispatch.emit(Intent::Browse(browse));
        let listener = listened.cast::<Element>().map(|host| later::on_browse(&host, browse));
        move || drop(listener)
    });
    let drawn = host.clone();
    use_effect_with(props.page.content.clone(), move |content| {
        if let (Some(host), Content::Document { file, parts, .. }) = (drawn.cast(), content) {
            later::draw_page(&host, std::iter::once(file).chain(parts));
        }
    });
    let notes = match &props.page.content {
        Content::Document { file, .. } => file.notes.as_slice(),
        Content::Blank | Content::Failed(_) => &[],
    };
    html! {
        <>
            <div class="served" ref={host}
                data-title={text!(language => "page.browser.page")}></div>
            { for notes.iter().map(|note| html! {
                <p class="noted" data-note="">{ with_code(&note.worded(&language.wording())) }</p>
            }) }
            <p class="left-out">{ text!(language => "page.browser.left-out") }</p>
            <p class="missing">{ text!(language => "page.browser.missing") }</p>
        </>
    }
}
