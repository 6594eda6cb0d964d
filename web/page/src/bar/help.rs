//! The help: what the page is, the words on its screen, and its keys.

use super::Props;
use locale::text;
use yew::prelude::*;

/// The menu.
pub(super) fn help(props: &Props) -> Html {
    let tongue = props.tongue;
    let words = [
        (text!(tongue => "page.open-port"), text!(tongue => "page.word.open-port")),
        ("ingress", text!(tongue => "page.word.ingress")),
        ("VIP", text!(tongue => "page.word.vip")),
        ("Raft", text!(tongue => "page.word.raft")),
        (text!(tongue => "page.faults"), text!(tongue => "page.word.faults")),
        (text!(tongue => "page.models"), text!(tongue => "page.word.models")),
    ];
    let keys = [
        ("Tab", text!(tongue => "page.help-tab")),
        ("Ctrl+C", text!(tongue => "page.help-interrupt")),
        ("↑ ↓", text!(tongue => "page.help-history")),
        ("Ctrl+↑ ↓", text!(tongue => "page.help-commands")),
        ("Ctrl+R", text!(tongue => "page.help-search")),
        ("Ctrl+Backspace", text!(tongue => "page.help-words")),
        ("Ctrl+Z", text!(tongue => "page.help-undo")),
        ("Ctrl+L", text!(tongue => "page.help-clear")),
        ("F2", text!(tongue => "page.help-lesson")),
        ("F4", text!(tongue => "page.help-columns")),
        ("Esc, Tab", text!(tongue => "page.help-editor")),
    ];
    let row = |term: Html, text: &'static str| html! { <><dt>{ term }</dt><dd>{ text }</dd></> };
    html! {
        <div class="pop menu help" role="region" aria-label={text!(tongue => "page.help")}
            tabindex="0">
            <p>{ text!(tongue => "page.help-about") }</p>
            <h2>{ text!(tongue => "page.help-screen") }</h2>
            <dl>{ for words.map(|(word, text)| row(html! { <b>{ word }</b> }, text)) }</dl>
            <h2>{ text!(tongue => "page.help-title") }</h2>
            <dl>{ for keys.map(|(key, text)| row(html! { <kbd>{ key }</kbd> }, text)) }</dl>
            <p>{ text!(tongue => "page.help-words-lab") }</p>
        </div>
    }
}
