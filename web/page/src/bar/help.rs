//! The help: what the page is, and its keys.

use super::Props;
use crate::state::Action;
use crate::widgets::Dropdown;
use locale::text;
use yew::prelude::*;

/// The menu.
pub(super) fn help(props: &Props) -> Html {
    let language = props.language;
    let keys = [
        ("Tab", text!(language => "page.help-tab")),
        ("Ctrl+C", text!(language => "page.help-interrupt")),
        ("↑ ↓", text!(language => "page.help-history")),
        ("Ctrl+↑ ↓", text!(language => "page.help-commands")),
        ("Ctrl+R", text!(language => "page.help-search")),
        ("Ctrl+Backspace", text!(language => "page.help-words")),
        ("Ctrl+Z", text!(language => "page.help-undo")),
        ("Ctrl+L", text!(language => "page.help-clear")),
        ("F2", text!(language => "page.help-lesson")),
        ("F4", text!(language => "page.help-columns")),
        ("Esc, Tab", text!(language => "page.help-editor")),
    ];
    let row = |(key, text): (&str, &str)| {
        html! { <><dt><kbd>{ key }</kbd></dt><dd>{ text }</dd></> }
    };
    html! {
        <Dropdown class="help" label={text!(language => "page.help")}>
            <p>{ text!(language => "page.help-about") }</p>
            <h2>{ text!(language => "page.help-title") }</h2>
            <dl>{ for keys.map(row) }</dl>
            <label class="item">
                <input type="checkbox" name="type-anywhere" checked={props.types_anywhere}
                    onchange={props.dispatch.reform(|_| Action::ToggleTypeAnywhere)} />
                { text!(language => "page.type-anywhere") }</label>
            <p>{ text!(language => "page.help-words-lab") }</p>
        </Dropdown>
    }
}
