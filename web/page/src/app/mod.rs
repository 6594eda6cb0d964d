//! The page: state, effects and clock tied together.

mod clock;
mod history;
mod screens;
mod small;
mod voice;
mod waiting;
mod welcome;

pub(crate) use welcome::Welcome;

use crate::bar::loading;
use crate::bar::notices::Notices;
use crate::effect::Effects;
use crate::files::drop;
use crate::platform::dom::{self, Part};
use crate::platform::{focus, frame, viewport};
use crate::shared::{Destination, Effect, Intent, Screen, Tab};
use crate::state::layout::Bars;
use crate::state::{Action, Panes, State, TYPE_ANYWHERE, reduce};
use crate::teaching::building::Building;
use crate::widgets::{send, yes};
use crate::{
    certificate, editing, learning, map, rehearsing, revision, storage, teaching, terminal,
    timeline,
};
use clock::Clock;
use gloo::events::EventListener;
use history::History;
use lesson::work::Student;
use locale::{Language, text};
use std::collections::VecDeque;
use support::Rc;
use voice::Voice;
use waiting::Waiting;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The page of one student.
pub(crate) struct App {
    state: State,
    effects: Effects,
    dispatch: Callback<Action>,
    to: Senders,
    clock: Clock,
    history: History,
    waiting: Waiting,
    /// Real time that the simulator has not been given, because it was behind.
    owed_ms: u32,
    /// The cursor goes to the prompt when the page is drawn: before that, the prompt may be
    /// another one, or hidden.
    aim: bool,
    /// It goes there once more when the simulator has answered, unless something has it by then.
    aim_again: bool,
    /// The parts of the lesson to bring into view when the simulator's answer is drawn.
    reveal: Vec<Part>,
    focus: focus::Keeper,
    is_own_device: bool,
    /// The bars of a small screen as they were drawn last.
    bars: Option<Bars>,
    _drops: drop::Drops,
    _viewport: Vec<EventListener>,
    _inputs: Vec<EventListener>,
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
    revision: Callback<revision::Action>,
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
            revision: dispatch.reform(Action::Revise),
            rehearsing: dispatch.reform(Action::Rehearse),
        }
    }
}

impl Component for App {
    type Message = Action;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let dispatch = ctx.link().callback(|action| action);
        let language = language();
        let is_own_device = storage::Seat::sit_down().owns_device();
        let kept = |name| storage::setting(name).unwrap_or_default();
        let mut state = State::default();
        state.shared.language = language;
        state.shared.student = Student::new(&kept("name"), &kept("key"));
        state.dark = dom::root("data-theme").as_deref() == Some("dark");
        state.types_anywhere = kept(TYPE_ANYWHERE) != "false";
        state.panes = kept_panes().unwrap_or_default();
        state.time.wanted = (kept("time") == "true").then_some(true);
        state.teaching.building = Building::from_text(&kept(Building::SETTING));
        state.rehearsing = rehearsing::State::kept(storage::stack());
        let (effects, mut actions) = Effects::new(dispatch.clone());
        // The route belongs to the course, which has only now been chosen.
        state.learning = learning::State::kept(kept);
        if frame::is_held() {
            actions.push(Action::Tab(Tab::Terminal));
        }
        actions.push(Action::Viewport(viewport::small()));
        let mut resizes =
            viewport::listen(&dispatch.reform(|()| Action::Viewport(viewport::small())));
        resizes.extend(viewport::listen_for_cursor(&dispatch.reform(Action::TypesIn), Tab::named));
        let drops = drop::listen(&dispatch);
        let inputs = clock::listen_for_person(&dispatch);
        let mut app = Self {
            state,
            owed_ms: 0,
            effects,
            to: Senders::new(&dispatch),
            history: History::new(dispatch.clone(), &actions),
            dispatch,
            clock: Clock::default(),
            waiting: Waiting::default(),
            aim: true,
            aim_again: false,
            reveal: Vec::new(),
            focus: focus::Keeper::default(),
            is_own_device,
            bars: None,
            _drops: drops,
            _viewport: resizes,
            _inputs: inputs,
        };
        app.apply(actions);
        app
    }

    fn update(&mut self, _ctx: &Context<Self>, action: Action) -> bool {
        if matches!(action, Action::Attend) && !self.state.absence.stands() {
            // Every key comes this way, and nothing on the page changes.
            reduce(&mut self.state, action);
            return false;
        }
        self.focus.look();
        if matches!(action, Action::Viewport(small) if small == self.state.window.small) {
            return false;
        }
        if matches!(action, Action::TypesIn(tab) if tab == self.state.shared.tab) {
            return false;
        }
        let tick = if let Action::Tick(ms) = action {
            self.owed_ms = self.owed_ms.saturating_add(ms);
            Action::Tick(self.owed_ms)
        } else if matches!(action, Action::Rested(_)) {
            action
        } else {
            return self.apply(vec![action]);
        };
        let mut actions = Vec::from_iter(self.effects.watch());
        if !self.effects.is_behind() {
            self.owed_ms = 0;
            actions.push(tick);
        }
        self.clock.wind(&self.dispatch);
        self.apply(actions)
    }

    fn rendered(&mut self, _ctx: &Context<Self>, first: bool) {
        let bars = self.state.window.layout(&self.state.shared).map(|layout| layout.bars);
        if std::mem::replace(&mut self.bars, bars) != bars && bars == Some(Bars::Folded) {
            dom::find(".ask:focus-within").iter().for_each(dom::reveal_end);
        }
        if std::mem::take(&mut self.aim) {
            dom::focus_prompt();
            self.aim_again = true;
        }
        if !self.effects.is_answering() {
            // The answer may have brought the hint, or a prompt that can take the cursor.
            if std::mem::take(&mut self.aim_again) && !dom::has_focus() {
                dom::focus_prompt();
            }
            if self.bars == Some(Bars::Folded) && self.reveal.contains(&Part::Result) {
                dom::lower_keyboard();
            }
            // A rescued focus would scroll away from the place that Back restores.
            if self.reveal.iter().any(|part| matches!(part, Part::Scrolled(_))) {
                self.focus = focus::Keeper::default();
            }
            let begins_step = self.reveal.contains(&Part::Title);
            self.reveal.drain(..).for_each(dom::reveal);
            if begins_step {
                learning::follow_due();
            }
            self.focus.rescue();
        }
        self.history.entitle(self.page_title());
        if first {
            self.clock.wind(&self.dispatch);
        }
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        let (state, shared) = (&self.state, &self.state.shared);
        let language = shared.language;
        let seconds = shared.frame.now.0 / 1_000_000;
        let layout = state.window.layout(shared);
        let shows_name_row = !shared.projector && !self.is_own_device;
        html! {
            <div class="app" data-tab={shared.tab.name()} data-ready="true"
                data-writing={state.teaching.open_draft().map(|_| "true")}
                data-time={yes(state.time.is_shown(shared))}
                data-simulator={loading::name(&state.simulator, shared.frame.wait)}
                data-activity={layout.map(|layout| layout.activity.name())}
                data-bars={layout.map(|layout| layout.bars.name())}
                data-shows-step={state.window.shows_step.then_some("")}
                data-lesson-open={shared.frame.lesson.as_ref().map(|_| "")}
                data-folded={state.is_folded().then_some("")}
                data-projector={shared.projector.then_some("")}
                data-type-anywhere={yes(state.types_anywhere)}
                style={sizes(state)}
                onclick={self.click()} onkeydown={self.escape()}>
                if shared.screen == Screen::Lab {
                    <button type="button" class="skip"
                        onclick={send(&self.dispatch, Action::Tab(Tab::Terminal))}>
                        { text!(language => "page.skip") }</button>
                }
                { self.bar(seconds) }
                <Notices {language} notices={shared.notices.clone()} dropping={state.dropping}
                    student={self.student_to_show().filter(|_| shows_name_row)}
                    past={shared.frame.past.then_some(shared.frame.now)}
                    stands={state.absence.stands() && shared.screen == Screen::Lab}
                    simulator={state.simulator.clone()} dispatch={self.dispatch.clone()} />
                { self.screen(seconds) }
                { self.hand_out_dialog().unwrap_or_default() }
                { self.player().unwrap_or_default() }
                if self.waiting.is_awaited() || self.effects.is_fetching() {
                    <p class="downloading" role="status">
                        { text!(language => "page.downloading") }</p>
                }
                <Voice spoken={shared.spoken.clone()} />
            </div>
        }
    }
}

/// Speaks the language that was chosen last, which `web/boot.js` has fetched.
fn language() -> Language {
    let language = Language::of(&dom::root("lang").unwrap_or_default());
    language.choose();
    language
}

/// The sizes that somebody gave the panes, and a small window's, for the style sheet.
fn sizes(State { panes, window, .. }: &State) -> Option<String> {
    let mut out = String::new();
    if let Some(small) = window.small {
        out.push_str(&format!("--h-visible:{}px;--top-visible:{}px;", small.height, small.top));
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
        let mut queue = VecDeque::from(self.waiting.release(self.state.shared.screen));
        queue.extend(actions);
        let (mut changed, mut stirs) = (false, false);
        let shared = &self.state.shared;
        let before = (shared.picture.clone(), shared.frame.terminals.clone());
        let spoken = shared.sentences_spoken();
        let stood = self.state.absence.stands();
        while let Some(action) = queue.pop_front() {
            let Some(action) = self.waiting.admit(action, &self.dispatch) else {
                changed = true;
                continue;
            };
            let is_time = matches!(action, Action::Tick(_) | Action::Rested(_) | Action::Heard(_));
            changed |= !is_time;
            // The simulator sends a frame for each tick, and only its parts tell what is new.
            stirs |= !is_time && !matches!(action, Action::Frame(_));
            for effect in reduce(&mut self.state, action) {
                self.aim |= matches!(effect, Effect::Focus);
                if let Effect::Reveal(part) = effect {
                    // WebKit would scroll to a screen's heading after the place was restored.
                    let is_restored = matches!(part, Part::Scrolled(_));
                    self.reveal.retain(|earlier| !(is_restored && *earlier == Part::Screen));
                    self.reveal.push(part);
                }
                queue.extend(self.effects.run(effect));
            }
            if queue.is_empty() {
                queue.extend(self.effects.list_works(self.state.shared.screen == Screen::Home));
            }
        }
        changed |= self.state.absence.stands() != stood;
        if self.state.shared.sentences_spoken() != spoken {
            self.state.shared.join_spoken(spoken);
            changed = true;
        }
        let shared = &self.state.shared;
        // Behind another screen nobody sees the lab move, and a teacher's tool needs the processor.
        let is_seen = shared.screen == Screen::Lab;
        let has_new_picture = is_seen && !Rc::ptr_eq(&before.0, &shared.picture);
        stirs = is_seen && (stirs || before.1 != shared.frame.terminals)
            || clock::is_lively(&self.state);
        if has_new_picture && !stirs && shared.picture.has_crash_loop() {
            self.clock.stir_slowly(&self.dispatch);
        } else if has_new_picture || stirs {
            self.clock.stir(&self.dispatch);
        }
        // Until the waiting actions have run, a reload needs the address that led to them.
        if changed && !self.waiting.is_awaited() {
            self.history.name(self.place(), self.effects.coming().is_some());
        }
        changed
    }

    fn place(&self) -> Destination {
        match self.state.shared.screen {
            Screen::Lab => Destination::Lab(self.effects.slot()),
            Screen::Gate => Destination::Lab(self.state.learning.gate.slot.clone()),
            screen @ (Screen::Home
            | Screen::Teachers
            | Screen::Class
            | Screen::Certificate
            | Screen::Revision
            | Screen::Summary
            | Screen::Rehearsal
            | Screen::Builder) => Destination::Screen(screen),
        }
    }

    /// A click on a link to a view goes there, and a click beside an open menu closes it.
    fn click(&self) -> Callback<MouseEvent> {
        let (dispatch, has_menu) = (self.dispatch.clone(), self.state.shared.menu.is_some());
        Callback::from(move |event: MouseEvent| {
            let target = event.target().and_then(|t| t.dyn_into::<Element>().ok());
            if has_menu && target.and_then(|t| t.closest(".hang").ok().flatten()).is_none() {
                dispatch.emit(Action::Page(Intent::Menu(None)));
            }
            history::followed(&event).into_iter().for_each(|to| dispatch.emit(Action::Go(to)));
        })
    }

    /// Escape closes an open menu. Without one, it leads from the home back to the lab.
    fn escape(&self) -> Option<Callback<KeyboardEvent>> {
        let is_home = self.state.shared.screen == Screen::Home;
        let has_menu = self.state.shared.menu.is_some();
        let leaves = is_home.then(|| Action::Go(Destination::Lab(self.effects.slot())));
        let action = self.state.shared.menu.map(|_| Action::Page(Intent::Menu(None))).or(leaves)?;
        let dispatch = self.dispatch.clone();
        Some(Callback::from(move |event: KeyboardEvent| {
            if event.key() != "Escape" {
                return;
            }
            // The menu's button can be found only while the menu is open.
            if dom::find(".hang .menu:focus-within").is_some() {
                dom::reveal(Part::Menu);
            }
            dispatch.emit(action.clone());
            if !has_menu {
                dispatch.emit(Action::Type);
            }
        }))
    }
}
