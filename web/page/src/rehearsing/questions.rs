//! What the rehearsal asks before it replaces the user's edits, or puts their file into a link.

use super::{Action, Question};
use crate::platform::location;
use crate::widgets::send;
use locale::{Language, Text, text};
use wire::rehearsing::StackLink;
use yew::prelude::*;

pub(super) fn question(
    language: Language,
    question: &Question,
    dispatch: &Callback<Action>,
) -> Html {
    let button = |name: &'static str, label: Text, action| {
        html! {
            <button type="button" class="btn s" data-reply={name}
                onclick={send(dispatch, action)}>{ label.of(language) }</button>
        }
    };
    let content = match question {
        Question::Replace(_) => html! {
            <>
                <p>{ text!(language => "page.rehearsal.replace") }</p>
                <div class="acts">
                    { button("keep", text!("page.rehearsal.replace.keep"), Action::Cancel) }
                    { button("replace", text!("page.rehearsal.replace.yes"), Action::Replace) }
                </div>
            </>
        },
        Question::Link(link) => link_contents(language, link, &button),
    };
    html! {
        <div class="note w exact-text rehearsal-question" role="group" tabindex="-1">
            { content }</div>
    }
}

fn link_contents(
    language: Language,
    StackLink { whole, secrets, redacted, values }: &StackLink,
    button: &dyn Fn(&'static str, Text, Action) -> Html,
) -> Html {
    let make = |end: &str| Action::MakeLink(location::base() + end);
    let (about_secrets, with_secrets) = match redacted {
        Some(_) => (text!("page.rehearsal.link.replaced"), text!("page.rehearsal.link.keep")),
        None => (text!("page.secret-link"), text!("page.secret-link.anyway")),
    };
    html! {
        <>
            if !secrets.is_empty() {
                <p data-secret-link="">{ about_secrets.of(language) }{ " " }
                    <code>{ secrets.join(", ") }</code></p>
            }
            <p>{ text!(language => "page.rehearsal.link.values") }</p>
            <pre tabindex="0" data-link-values="">{ values.join("\n") }</pre>
            <div class="acts">
                if let Some(end) = redacted {
                    { button("link", text!("page.rehearsal.link.make"), make(end)) }
                }
                if !secrets.is_empty() { { button("with-secrets", with_secrets, make(whole)) } }
                { button("cancel", text!("page.rehearsal.link.cancel"), Action::Cancel) }
            </div>
        </>
    }
}
