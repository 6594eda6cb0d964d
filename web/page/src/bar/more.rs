//! The one menu for what a lesson does not show: its tools, the language and the theme.

use super::Props;
use super::split::steppers;
use crate::platform::dom;
use crate::shared::{Intent, LabCommand, Mode, Screen, Tool};
use crate::state::{Action, Border};
use crate::widgets::{Dropdown, icon, send, yes};
use locale::{Language, text};
use wire::Form;
use yew::prelude::*;

/// The menu. An item's class says on which screens the style sheet shows it.
pub(super) fn menu(props: &Props) -> Html {
    let language = props.language;
    let item = |class: &'static str, name: &'static str, label: &'static str, action: Action| {
        html! {
            <button type="button" class={["item ", class].concat()} data-item={name}
                onclick={send(&props.dispatch, action)}>{ icon(name, 14) }{ label }</button>
        }
    };
    let tool =
        |class, name, label, tool| item(class, name, label, Action::Page(Intent::Tool(tool)));
    let view = |name, label, mode| tool("of-map", name, label, Tool::View(mode));
    html! {
        <Dropdown class="more">
            if props.screen == Screen::Lab {
                { view("file", text!(language => "page.files"), Mode::Files) }
                { view("web", text!(language => "page.browser"), Mode::Browser) }
                { view("table", text!(language => "page.table"), Mode::Table) }
                { tool("of-map", "bolt", text!(language => "page.faults"), Tool::Faults) }
                { tool("of-map", "legend", text!(language => "page.legend"), Tool::Legend) }
                <hr class="of-map" />
                { tool("", "plus", text!(language => "page.more.add-machine"), Tool::AddMachine) }
                { tool("", "tool", text!(language => "page.more.models"), Tool::Models) }
                { tool("", "clock", text!(language => "page.show-time"), Tool::Clock) }
                if !props.held {
                    { tool("wide", "screen", text!(language => "page.projector"), Tool::Projector) }
                }
                <hr />
                if !props.file.is_empty() {
                    { item("", "start", text!(language => "page.restart"),
                        Action::labs(LabCommand::Restart)) }
                }
                if props.undo {
                    { item("narrow", "undo", text!(language => "page.undo"),
                        Action::Page(Intent::Undo)) }
                }
                if props.redo {
                    { item("narrow", "redo", text!(language => "page.redo"), Action::Redo) }
                }
                { item("", "warn", text!(language => "page.report"),
                    Action::Page(Intent::Share(Form::Report))) }
                <hr class="wide" />
                { steppers(language, Border::Lesson, &props.dispatch) }
                { steppers(language, Border::Terminals, &props.dispatch) }
                <hr />
            }
            { item("", "theme", text!(language => "page.theme"), Action::ToggleTheme) }
            { languages(props) }
        </Dropdown>
    }
}

/// A button for each language that the page holds. A one-file edition may hold a single one.
fn languages(props: &Props) -> Html {
    let button = |language: &Language| {
        html! {
            <button type="button" aria-pressed={yes(props.language == *language)}
                lang={language.tag()}
                onclick={send(&props.dispatch, Action::Page(Intent::Language(*language)))}>
                { language.name() }</button>
        }
    };
    let offered = dom::root("data-languages").unwrap_or_default();
    let is_offered = |language: &&Language| offered.split(' ').any(|tag| tag == language.tag());
    html! {
        <div class="seg" role="group" aria-label={text!(props.language => "page.language")}>
            { for Language::ALL.iter().filter(is_offered).map(button) }</div>
    }
}
