//! The help: what the page is, and its keys.

use super::Props;
use crate::state::Action;
use crate::widgets::Dropdown;
use locale::text;
use yew::prelude::*;

/// The menu.
pub(super) fn help(props: &Props) -> Html {
    let tongue = props.tongue;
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
    let row = |(key, text): (&str, &str)| {
        html! { <><dt><kbd>{ key }</kbd></dt><dd>{ text }</dd></> }
    };
    html! {
        <Dropdown class="help" label={text!(tongue => "page.help")}>
            <p>{ text!(tongue => "page.help-about") }</p>
            <h2>{ text!(tongue => "page.help-title") }</h2>
            <dl>{ for keys.map(row) }</dl>
            <label class="item">
                <input type="checkbox" name="type-anywhere" checked={props.types_anywhere}
                    onchange={props.dispatch.reform(|_| Action::ToggleTypeAnywhere)} />
                { text!(tongue => "page.type-anywhere") }</label>
            <p>{ text!(tongue => "page.help-words-lab") }</p>
        </Dropdown>
    }
}
