//! The row of keys for touch: those that a phone's keyboard lacks, and one that runs the command.

use super::Action;
use super::edit::Edit;
use super::field::Field;
use super::view::Props;
use crate::widgets::icon;
use locale::text;
use terminal::Key;
use yew::prelude::*;

/// The row under a terminal; an editor that fills the screen has keys of its own.
pub(super) fn keys(props: &Props, field: &Field) -> Html {
    let language = props.language;
    let button = |class: &'static str, label: Html, name: &'static str, action: Action| {
        let field = field.clone();
        let press = Callback::from(move |_: MouseEvent| field.press(action.clone()));
        html! {
            <button type="button" {class} tabindex="-1" aria-label={name}
                onclick={press}>{ label }</button>
        }
    };
    let key = |label: &'static str, name: &'static str, key: Key| {
        button("", html! { { label } }, name, Action::Edits(vec![Edit::Key(key)]))
    };
    let text = |text: &'static str| {
        let field = field.clone();
        html! {
            <button type="button" tabindex="-1" aria-label={text}
                onclick={move |_| field.insert(text)}>{ text }</button>
        }
    };
    let edits = props.view.edits();
    let run = Action::Edits(vec![Edit::Key(Key::Enter)]);
    html! {
        <div class={if props.view.raw { "chips many" } else { "chips" }} role="group"
            aria-label={text!(language => "page.keys")}>
            if edits {
                { key("Esc", "Esc", Key::Escape) }
                { key("←", text!(language => "page.key-left"), Key::Left) }
                { key("↑", text!(language => "page.key-above"), Key::Up) }
                { key("↓", text!(language => "page.key-below"), Key::Down) }
                { key("→", text!(language => "page.key-right"), Key::Right) }
                // nano's own screen writes Ctrl so.
                { button("", html! { "^C" }, "^C", Action::Interrupt) }
                { key("^O", text!(language => "page.key-save"), Key::Ctrl('o')) }
                { key("^X", text!(language => "page.key-end"), Key::Ctrl('x')) }
            } else {
                { key("Tab", "Tab", Key::Tab) }
                { key("↑", text!(language => "page.key-up"), Key::Up) }
                { key("↓", text!(language => "page.key-down"), Key::Down) }
                { button("", html! { "Ctrl+C" }, "Ctrl+C", Action::Interrupt) }
                { text("-") }{ text("|") }{ text("/") }
            }
            // Some keyboards send no Backspace for text that the field does not hold.
            if props.view.raw { { key("⌫", text!(language => "page.key-delete"), Key::Backspace) } }
            { button("go", icon("enter", 16), text!(language => "page.key-run"), run) }
        </div>
    }
}
