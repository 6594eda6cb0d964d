//! The bars that only a small screen has: the panes' tabs, the row of machines above the terminal,
//! and the line above a keyboard.

use super::App;
use crate::map;
use crate::platform::dom;
use crate::shared::{Intent, Mode, Tab, Tool};
use crate::state::layout::{Activity, Bars, Layout};
use crate::state::{Action, State};
use crate::widgets::{icon, send, yes};
use lesson::StepView;
use locale::text;
use wire::Narration;
use yew::prelude::*;

impl App {
    pub(super) fn tabs(&self) -> Html {
        let shared = &self.state.shared;
        let language = shared.language;
        // Only a free lab lists its diagnoses in that pane.
        let problems = if shared.frame.lesson.is_none() { shared.frame.diagnoses.len() } else { 0 };
        let tab = |tab: Tab, icon_name: &'static str, label: &'static str| {
            html! {
                <button type="button" role="tab" class="tab" data-open-tab={tab.name()}
                    aria-selected={yes(shared.tab == tab)}
                    onclick={send(&self.dispatch, Action::Tab(tab))}>
                    { icon(icon_name, 14) }{ label }
                    if tab == Tab::Lesson && problems > 0 {
                        <b class="c-err" data-problems="">{ icon("warn", 12) }{ problems }</b>
                    }
                </button>
            }
        };
        html! {
            <nav class="tabs panes" aria-label={text!(language => "page.panes")}><div role="tablist"
                aria-label={text!(language => "page.panes")}>
                { tab(Tab::Lesson, "book", text!(language => "page.lesson")) }
                // The editor stands without the row of views, which would lead back to the map.
                if shared.mode == Mode::Files {
                    <button type="button" role="tab" class="tab" aria-selected="false"
                        onclick={send(&self.to.page, Intent::Tool(Tool::View(Mode::Map)))}>
                        { icon("map", 14) }{ text!(language => "page.map") }</button>
                }
                { match shared.mode {
                    Mode::Files => tab(Tab::Map, "file", text!(language => "page.files")),
                    Mode::Browser => tab(Tab::Map, "web", text!(language => "page.browser")),
                    Mode::Map | Mode::Table => {
                        tab(Tab::Map, "map", text!(language => "page.map"))
                    }
                } }
                { tab(Tab::Terminal, "enter", text!(language => "page.terminal")) }
            </div></nav>
        }
    }

    /// The map in one row, so that a command's effect is seen from the terminal.
    pub(super) fn glance(&self) -> Option<Html> {
        let State { shared, window, .. } = &self.state;
        let Layout { activity: Activity::Typing, bars: Bars::Whole } = window.layout(shared)?
        else {
            return None;
        };
        Some(html! {
            <button type="button" class="glance" data-glance=""
                onclick={send(&self.to.page, Intent::Tool(Tool::View(Mode::Map)))}>
                <span class="vh">{ text!(shared.language => "page.map") }</span>
                { map::machines_in_a_row(shared.language, &shared.picture) }
                <span class="latest">{ Narration::caption(&shared.frame.narration)
                    .map(|change| map::change_text(shared.language, change)) }</span>
            </button>
        })
    }

    /// The one line into which the bars fold. It names the machine, and opens the step.
    pub(super) fn folded_bars(&self) -> Option<Html> {
        let State { shared, window, terminal, editing, .. } = &self.state;
        let Layout { activity, bars: Bars::Folded } = window.layout(shared)? else {
            return None;
        };
        let machine = match activity {
            Activity::Typing => Some(&terminal.open),
            Activity::Editing => editing.at.as_ref().map(|file| &file.machine),
            Activity::Reading | Activity::Browsing | Activity::Watching => None,
        };
        let step = shared.frame.lesson.as_ref().and_then(|lesson| lesson.step());
        Some(html! {
            <nav class="one-line" aria-label={text!(shared.language => "page.panes")}
                onmousedown={dom::keep_cursor}>
                <b>{ machine }</b>
                if let Some(step) = step {
                    <button type="button" class="btn q" aria-expanded={yes(window.shows_step)}
                        data-show-step=""
                        onclick={send(&self.dispatch, Action::ShowStep(!window.shows_step))}>
                        { icon("down", 12) }<span class="cut-text">{ &step.heading }</span>
                        { progress(step) }</button>
                }
                <button type="button" class="btn s" data-lower-keyboard=""
                    onclick={|_| dom::lower_keyboard()}>
                    { text!(shared.language => "page.lower-keyboard") }</button>
            </nav>
        })
    }
}

fn progress(step: &StepView) -> Html {
    let met = step.listed().filter(|check| check.state == lesson::State::Met).count();
    html! { <span class="tn">{ met }{ "/" }{ step.listed().count() }</span> }
}
