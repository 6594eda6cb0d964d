//! The teachers' place: each of their tools, with a sentence on what it is for.

use super::Action;
use super::draft::Write;
use super::recording::Record;
use crate::shared::{Destination, DropTarget, Intent, Screen, Tool};
use crate::widgets::{chooser, send, to_home};
use locale::{Language, text};
use wire::Origin;
use yew::prelude::*;

/// The screen.
pub(crate) fn teachers(language: Language, dispatch: &Callback<Action>) -> Html {
    let page = dispatch.reform(Action::Page);
    let tool = |name: &'static str, label: &'static str, about: &'static str, action: Action| {
        html! {
            <button type="button" class="door" data-teach={name}
                onclick={send(dispatch, action)}>
                <b>{ label }</b><span>{ about }</span></button>
        }
    };
    let screen = |name: &'static str, label: &'static str, about: &'static str, screen: Screen| {
        html! {
            <a class="door" data-teach={name} href={Destination::Screen(screen).address()}>
                <b>{ label }</b><span>{ about }</span></a>
        }
    };
    html! {
        <main class="screen"><div class="column">
            <h2 tabindex="-1">{ text!(language => "page.teachers") }</h2>
            <p class="lead">{ text!(language => "page.teachers.about") }</p>
            <div class="doors">
                { tool("record", text!(language => "page.record"),
                    text!(language => "page.teachers.record"), Action::Record(Record::Open)) }
                { tool("write", text!(language => "page.write"),
                    text!(language => "page.teachers.write"),
                    Action::Write(Write::From(Origin::Last))) }
                { screen("course", text!(language => "page.build"),
                    text!(language => "page.teachers.build"), Screen::Builder) }
                { screen("class", text!(language => "page.grade-class"),
                    text!(language => "page.teachers.grade"), Screen::Class) }
                { tool("projector", text!(language => "page.projector"),
                    text!(language => "page.teachers.projector"),
                    Action::Page(Intent::Tool(Tool::Projector))) }
            </div>
            <div class="acts">
                { chooser("btn", text!(language => "page.open-file"), false,
                    DropTarget::Any(String::new()), &page) }
                { to_home(language) }
            </div>
        </div></main>
    }
}
