//! The page: state, effects and clock tied together.

mod room;
mod screens;
mod split;

use crate::bar::loading;
use crate::bar::notices::Notices;
use crate::effect::Effects;
use crate::files::drop;
use crate::platform::dom::{self, Part};
use crate::platform::frame;
use crate::shared::{Effect, Intent, Screen, Tab};
use crate::state::{Action, Panes, State, reduce};
use crate::teaching::building::Building;
use crate::widgets::yes;
use crate::{
    certificate, editing, learning, map, rehearsing, storage, teaching, terminal, timeline,
};
use gloo::render::{AnimationFrame, request_animation_frame};
use lesson::work::Student;
use locale::{Tongue, text};
use room::Room;
use std::collections::VecDeque;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The root component.
pub(crate) struct App {
    state: State,
    effects: Effects,
    dispatch: Callback<Action>,
    to: Senders,
    /// The running request for the next picture; dropping it would cancel it.
    frame: Option<AnimationFrame>,
    last_ms: f64,
    /// Real time that the simulator has not been given, because it was behind.
    owed_ms: u32,
    /// The cursor goes to the prompt when the page is drawn: before that, the prompt may be
    /// another one, or hidden.
    aim: bool,
    /// It goes there once more when the simulator has answered, unless something has it by then.
    aim_again: bool,
    /// The parts of the lesson to bring into view when the simulator's answer is drawn.
    reveal: Vec<Part>,
    _drops: drop::Drops,
}

/// A callback for each feature's actions. They are made once, because a component that gets a new
/// callback is drawn again.
struct Senders {
    page: Callback<Intent>,
    terminal: Callback<terminal::Action>,
    map: Callback<map::Action>,
    editing: Callback<editing::Action>,
    learning: Callback<learning::Action>,
    time: Callback<timeline::Action>,
    teaching: Callback<teaching::Action>,
    certificate: Callback<certificate::Action>,
    rehearsing: Callback<rehearsing::Action>,
}

impl Senders {
    fn new(dispatch: &Callback<Action>) -> Self {
        Self {
            page: dispatch.reform(Action::Page),
            terminal: dispatch.reform(Action::Terminal),
            map: dispatch.reform(Action::Map),
            editing: dispatch.reform(Action::Edit),
            learning: dispatch.reform(Action::Learn),
            time: dispatch.reform(Action::Time),
            teaching: dispatch.reform(Action::Teach),
            certificate: dispatch.reform(Action::Certify),
            rehearsing: dispatch.reform(Action::Rehearse),
        }
    }
}

impl Component for App {
    type Message = Action;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let dispatch = ctx.link().callback(|action| action);
        // `web/boot.js` has fetched the language that was chosen last.
        let language = Tongue::of(&dom::root("lang").unwrap_or_default());
        language.choose();
        let kept = |name| storage::setting(name).unwrap_or_default();
        let mut state = State::default();
        state.shared.language = language;
        state.shared.student = Student::new(&kept("name"), &kept("key"));
        state.dark = dom::root("data-theme").as_deref() == Some("dark");
        state.panes = kept_panes().unwrap_or_default();
        state.learning = learning::State::kept(kept);
        state.time.wanted = (kept("time") == "true").then_some(true);
        state.teaching.building = Building::from_text(&kept(Building::SETTING));
        let (effects, mut actions) = Effects::new(dispatch.clone());
        if frame::is_held() {
            actions.push(Action::Tab(Tab::Terminal));
        }
        let drops = drop::listen(&dispatch);
        let mut app = Self {
            state,
            owed_ms: 0,
            effects,
            to: Senders::new(&dispatch),
            dispatch,
            frame: None,
            last_ms: 0.0,
            aim: true,
            aim_again: false,
            reveal: Vec::new(),
            _drops: drops,
        };
        app.apply(actions);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, action: Action) -> bool {
        let Action::Tick(ms) = action else { return self.apply(vec![action]) };
        self.owed_ms = self.owed_ms.saturating_add(ms);
        let mut actions: Vec<Action> = self.effects.watch().into_iter().collect();
        if !self.effects.is_behind() {
            actions.push(Action::Tick(std::mem::take(&mut self.owed_ms)));
        }
        self.ask_for_picture(ctx);
        self.apply(actions)
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if std::mem::take(&mut self.aim) {
            dom::focus_prompt();
            self.aim_again = true;
        }
        if !self.effects.is_answering() {
            // The answer may have brought the hint, or a prompt that can take the cursor.
            if std::mem::take(&mut self.aim_again) && !dom::has_focus() {
                dom::focus_prompt();
            }
            self.reveal.drain(..).for_each(dom::reveal);
        }
        if first {
            self.ask_for_picture(ctx);
        }
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        let (state, shared) = (&self.state, &self.state.shared);
        let tongue = shared.language;
        let seconds = shared.frame.now.0 / 1_000_000;
        let room = Room::of(state);
        html! {
            <div class="app" data-tab={shared.tab.name()} data-ready="true"
                data-writing={state.teaching.open_draft().map(|_| "true")}
                data-time={yes(state.time.is_shown(shared))}
                data-simulator={loading::name(&state.simulator, shared.frame.wait)}
                data-room={room.name()} data-folded={state.is_folded().then_some("")}
                data-projector={shared.projector.then_some("")} style={sizes(state.panes, room)}
                onclick={self.outside()} onkeydown={self.escape()}>
                if shared.screen == Screen::Lab
                    { <a class="skip" href="#prompt">{ text!(tongue => "page.skip") }</a> }
                { self.bar(seconds) }
                <Notices {tongue} notices={shared.notices.clone()} dropping={state.dropping}
                    past={shared.frame.past.then_some(shared.frame.now)}
                    simulator={state.simulator.clone()} dispatch={self.dispatch.clone()} />
                { self.screen(seconds) }
            </div>
        }
    }
}

/// The sizes that somebody gave the panes and the lines of a long output, for the style sheet.
fn sizes(panes: Panes, room: Room) -> Option<String> {
    let mut out = String::new();
    if let Room::Output(lines) = room {
        out.push_str(&format!("--lines:{lines};"));
    }
    if panes.lesson > 0 {
        out.push_str(&format!("--w-lesson:clamp(15rem,{}px,60vw);", panes.lesson));
    }
    if panes.terminals > 0 {
        let size = panes.terminals;
        let under = "var(--h-under,var(--h-time))";
        out.push_str(&format!("--r-term:clamp(10rem,calc({size}px - {under}),75vh)"));
    }
    (!out.is_empty()).then_some(out)
}

/// The sizes of the panes as they were kept.
fn kept_panes() -> Option<Panes> {
    let kept = storage::setting("panes")?;
    let (lesson, terminals) = kept.split_once(' ')?;
    Some(Panes { lesson: lesson.parse().ok()?, terminals: terminals.parse().ok()? })
}

impl App {
    /// Reduces actions and runs their effects until nothing follows. Whether something changed.
    fn apply(&mut self, actions: Vec<Action>) -> bool {
        let mut queue = VecDeque::from(actions);
        let mut changed = false;
        while let Some(action) = queue.pop_front() {
            changed |= !matches!(action, Action::Tick(_) | Action::Heard(_));
            for effect in reduce(&mut self.state, action) {
                self.aim |= matches!(effect, Effect::Focus);
                if let Effect::Reveal(part) = effect {
                    self.reveal.push(part);
                }
                queue.extend(self.effects.run(effect));
            }
        }
        changed
    }

    fn ask_for_picture(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        let last = self.last_ms;
        self.last_ms = dom::milliseconds();
        let passed = if last == 0.0 { 0.0 } else { self.last_ms - last };
        self.frame = Some(request_animation_frame(move |_| {
            // Between nothing and a few seconds.
            #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "small")]
            let ms = passed.clamp(0.0, 10_000.0) as u32;
            link.send_message(Action::Tick(ms));
        }));
    }

    /// A click beside an open list closes it.
    fn outside(&self) -> Option<Callback<MouseEvent>> {
        self.state.shared.menu?;
        let dispatch = self.dispatch.clone();
        Some(Callback::from(move |event: MouseEvent| {
            let target = event.target().and_then(|t| t.dyn_into::<Element>().ok());
            let inside = target.and_then(|t| t.closest(".hang").ok().flatten()).is_some();
            if !inside {
                dispatch.emit(Action::Page(Intent::Menu(None)));
            }
        }))
    }

    /// Escape closes an open menu. Without one, it leads from the home back to the lab.
    fn escape(&self) -> Option<Callback<KeyboardEvent>> {
        let leaves = (self.state.shared.screen == Screen::Home).then_some(Action::ToggleHome);
        let action = self.state.shared.menu.map(|_| Action::Page(Intent::Menu(None))).or(leaves)?;
        let dispatch = self.dispatch.clone();
        Some(Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                dispatch.emit(action.clone());
                dispatch.emit(Action::Type);
            }
        }))
    }
}
