//! The teachers' place: each of their tools, with a sentence on what it is for.

use super::Action;
use super::building::Build;
use super::draft::Write;
use crate::shared::{Aim, Intent, Screen};
use crate::widgets::{chooser, send};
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
    html! {
        <main class="screen"><div class="column">
            <h2 tabindex="-1">{ text!(tongue => "page.teachers") }</h2>
            <p class="lead">{ text!(tongue => "page.teachers.about") }</p>
            <div class="doors">
                { tool("write", text!(tongue => "page.write"),
                    text!(tongue => "page.teachers.write"),
                    Action::Write(Write::From(Origin::Last))) }
                { tool("course", text!(tongue => "page.build"),
                    text!(tongue => "page.teachers.build"), Action::Build(Build::Open)) }
                { tool("class", text!(tongue => "files.grade"),
                    text!(tongue => "page.teachers.grade"),
                    Action::Page(Intent::Screen(Screen::Class))) }
                { tool("projector", text!(tongue => "page.projector"),
                    text!(tongue => "page.teachers.projector"),
                    Action::Page(Intent::ToggleProjector)) }
            </div>
            <div class="acts">
                { chooser("btn", text!(tongue => "page.open-file"), false, Aim::Any(String::new()),
                    &page) }
                <button type="button" class="btn"
                    onclick={send(&page, Intent::Screen(Screen::Home))}>
                    { text!(tongue => "page.home.all") }</button>
            </div>
        </div></main>
    }
}
