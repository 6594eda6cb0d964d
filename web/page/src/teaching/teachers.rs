//! The teachers' place: each of their tools, with a sentence on what it is for.

use super::Action;
use super::draft::Write;
use super::recording::Record;
use crate::shared::{DropTarget, Intent, Place, Screen, Tool};
use crate::widgets::{chooser, send, to_home};
use locale::{Tongue, text};
use wire::Origin;
use yew::prelude::*;

/// The screen.
pub(crate) fn teachers(tongue: Tongue, dispatch: &Callback<Action>) -> Html {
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
            <a class="door" data-teach={name} href={Place::Screen(screen).address()}>
                <b>{ label }</b><span>{ about }</span></a>
        }
    };
    html! {
        <main class="screen"><div class="column">
            <h2 tabindex="-1">{ text!(tongue => "page.teachers") }</h2>
            <p class="lead">{ text!(tongue => "page.teachers.about") }</p>
            <div class="doors">
                { tool("record", text!(tongue => "page.record"),
                    text!(tongue => "page.teachers.record"), Action::Record(Record::Open)) }
                { tool("write", text!(tongue => "page.write"),
                    text!(tongue => "page.teachers.write"),
                    Action::Write(Write::From(Origin::Last))) }
                { screen("course", text!(tongue => "page.build"),
                    text!(tongue => "page.teachers.build"), Screen::Builder) }
                { screen("class", text!(tongue => "files.grade"),
                    text!(tongue => "page.teachers.grade"), Screen::Class) }
                { tool("projector", text!(tongue => "page.projector"),
                    text!(tongue => "page.teachers.projector"),
                    Action::Page(Intent::Tool(Tool::Projector))) }
            </div>
            <div class="acts">
                { chooser("btn", text!(tongue => "page.open-file"), false,
                    DropTarget::Any(String::new()), &page) }
                { to_home(tongue) }
            </div>
        </div></main>
    }
}
