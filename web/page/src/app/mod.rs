//! The page: state, effects and clock tied together.

use crate::action::{Action, Effect, Part, reduce};
use crate::building::Building;
use crate::components::browser::Browser;
use crate::components::builder::builder;
use crate::components::certificate::CertificateScreen;
use crate::components::class::class_pane;
use crate::components::coach::Coach;
use crate::components::files_pane::FilesPane;
use crate::components::gate::gate;
use crate::components::home::Home;
use crate::components::lesson_pane::LessonPane;
use crate::components::loading;
use crate::components::map::Map;
use crate::components::notices::Notices;
use crate::components::prose::Context as ProseContext;
use crate::components::rehearsal::rehearsal;
use crate::components::split::splits;
use crate::components::teachers::teachers;
use crate::components::terminals::Terminals;
use crate::components::timeline::Timeline;
use crate::components::topbar::TopBar;
use crate::components::writer::writer_pane;
use crate::components::{icon, send, yes};
use crate::draft::Draft;
use crate::effect::Effects;
use crate::on_call::OnCall;
use crate::platform::{dom, drop, frame, storage};
use crate::progress::Progress;
use crate::room::Room;
use crate::state::{Mode, Panes, Screen, State, Tab};
use gloo::render::{AnimationFrame, request_animation_frame};
use lesson::format::markdown::plain_blocks;
use lesson::work::Student;
use locale::{Tongue, text};
use share::Rc;
use std::collections::VecDeque;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The root component.
pub(crate) struct App {
    state: State,
    effects: Effects,
    dispatch: Callback<Action>,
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

impl Component for App {
    type Message = Action;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let dispatch = ctx.link().callback(|action| action);
        // `web/boot.js` has fetched the language that was chosen last.
        let language = Tongue::of(&dom::root("lang").unwrap_or_default());
        language.choose();
        let kept = |name| storage::setting(name).unwrap_or_default();
        let state = State {
            language,
            dark: dom::root("data-theme").as_deref() == Some("dark"),
            progress: Rc::new(Progress::from_text(&kept("progress"))),
            on_call: OnCall::from_text(&kept("on-call")),
            panes: kept_panes().unwrap_or_default(),
            time: storage::setting("time").filter(|shown| shown == "true").map(|_| true),
            student: Student::new(&kept("name"), &kept("key")),
            building: Building::from_text(&kept(Building::SETTING)),
            ..State::default()
        };
        let (effects, mut actions) = Effects::new(dispatch.clone());
        if frame::is_held() {
            actions.push(Action::Tab(Tab::Terminal));
        }
        let drops = drop::listen(&dispatch);
        let mut app = Self {
            state,
            owed_ms: 0,
            effects,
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
        let state = &self.state;
        let tongue = state.language;
        let seconds = state.frame.now.0 / 1_000_000;
        let room = Room::of(state);
        html! {
            <div class="app" data-tab={state.tab.name()} data-ready="true"
                data-writing={self.draft().map(|_| "true")} data-time={yes(state.shows_time())}
                data-simulator={loading::name(&state.simulator, state.frame.wait)}
                data-room={room.name()} data-folded={state.is_folded().then_some("")}
                data-projector={state.projector.then_some("")} style={sizes(state.panes, room)}
                onclick={self.outside()} onkeydown={self.escape()}>
                if state.screen == Screen::Lab
                    { <a class="skip" href="#prompt">{ text!(tongue => "page.skip") }</a> }
                { self.bar(seconds) }
                <Notices {tongue} notices={state.notices.clone()} dropping={state.dropping}
                    past={state.frame.past.then_some(state.frame.now)}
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
            let (state, effects) = reduce(std::mem::take(&mut self.state), action);
            self.state = state;
            for effect in effects {
                self.aim |= effect == Effect::Focus;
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
        self.state.menu?;
        let dispatch = self.dispatch.clone();
        Some(Callback::from(move |event: MouseEvent| {
            let target = event.target().and_then(|t| t.dyn_into::<Element>().ok());
            let inside = target.and_then(|t| t.closest(".hang").ok().flatten()).is_some();
            if !inside {
                dispatch.emit(Action::Menu(None));
            }
        }))
    }

    /// Escape closes an open menu. Without one, it leads from the home back to the lab.
    fn escape(&self) -> Option<Callback<KeyboardEvent>> {
        let leaves = (self.state.screen == Screen::Home).then_some(Action::ToggleHome);
        let action = self.state.menu.map(|_| Action::Menu(None)).or(leaves)?;
        let dispatch = self.dispatch.clone();
        Some(Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                dispatch.emit(action.clone());
                dispatch.emit(Action::Type);
            }
        }))
    }

    /// The text of a lesson being written, if it is what the page shows.
    fn draft(&self) -> Option<&Draft> {
        self.state.draft.as_ref().filter(|draft| draft.open)
    }

    fn screen(&self, seconds: u64) -> Html {
        let (state, dispatch) = (&self.state, self.dispatch.clone());
        let tongue = state.language;
        match state.screen {
            Screen::Lab => self.panes(seconds),
            Screen::Home => html! {
                <Home {tongue} file={self.file()} title={self.title()} {dispatch}
                    nights={state.on_call.score()}
                    progress={state.progress.clone()} free_labs={state.free_labs.clone()}
                    kept={state.kept_lessons.clone()} student={state.student.clone()} />
            },
            Screen::Teachers => teachers(tongue, &dispatch),
            Screen::Rehearsal => rehearsal(tongue, &state.rehearsing, &dispatch),
            Screen::Builder => builder(tongue, &state.building, &dispatch),
            Screen::Gate => gate(tongue, &state.gate, &state.student, &dispatch),
            Screen::Class => class_pane(tongue, &state.counted, &dispatch),
            Screen::Certificate => html! {
                <CertificateScreen context={self.prose()} certificate={state.certificate.clone()}
                    name={state.student.name.clone()} />
            },
        }
    }

    /// The editor or the browser, where the map's pane has one.
    fn bench(&self) -> Html {
        let (state, dispatch) = (&self.state, self.dispatch.clone());
        let tongue = state.language;
        match state.mode {
            Mode::Files => html! {
                <FilesPane {tongue} machines={self.prose().machines} editing={state.editing.clone()}
                    opened={state.frame.opened.clone()}
                    error={state.frame.error.clone()} {dispatch} />
            },
            Mode::Browser => html! {
                <Browser {tongue} page={state.frame.page.clone()} machine={state.terminal.clone()}
                    {dispatch} />
            },
            Mode::Map | Mode::Raft | Mode::Table => html! {},
        }
    }

    /// The open lesson's file; empty in a free lab.
    fn file(&self) -> String {
        self.state.frame.lesson.as_ref().map(|lesson| lesson.file.clone()).unwrap_or_default()
    }

    fn title(&self) -> String {
        let free = text!(self.state.language => "page.free-lab");
        self.state.frame.lesson.as_ref().map_or(free, |lesson| &lesson.view.title).to_owned()
    }

    /// The lab: lesson, map, terminals and timeline.
    fn panes(&self, seconds: u64) -> Html {
        let state = &self.state;
        let tongue = state.language;
        let coach = html! {
            <Coach context={self.prose()} lesson={state.frame.lesson.clone()} {seconds}
                hang={state.frame.hang.clone()} undone={state.frame.undone.clone()} />
        };
        html! {
            <>
                { self.tabs() }
                { self.lesson() }
                <Map {tongue} picture={state.picture.clone()} view={state.frame.view.clone()}
                    mode={state.mode} size={state.map_room()} zoom={state.zoom()}
                    menu={state.menu} bench={self.bench()} log={state.frame.log.clone()}
                    coming={state.frame.preview}
                    here={state.tab == Tab::Map || state.projector && state.tab == Tab::Lesson}
                    picked={state.picked.clone()} request={state.request.clone()}
                    burst={state.burst.clone()} why={state.frame.why.clone()}
                    pointed={state.pointed.clone()} cut={state.cut} speed={state.speed}
                    flights={state.frame.flights.clone()}
                    dispatch={self.dispatch.clone()} />
                <Terminals {tongue} picture={state.picture.clone()}
                    release={state.frame.view.release}
                    terminals={state.frame.terminals.clone()}
                    meanings={state.frame.meanings.clone()} open={state.terminal.clone()}
                    beside={state.shown_beside()} signs={state.signs.clone()}
                    menu={state.menu} summary={state.summary.clone()} {coach}
                    can_split={state.wide && !state.projector && !state.beside.is_empty()}
                    error={state.frame.error.clone()} sought={self.sought()}
                    here={state.tab == Tab::Terminal}
                    dispatch={self.dispatch.clone()} />
                <Timeline {tongue} marks={state.frame.marks.clone()} now={state.frame.shown_now()}
                    end={state.frame.shown_end()} past={state.frame.past}
                    others={state.frame.others.clone()} save={state.save}
                    menu={state.menu}
                    dispatch={self.dispatch.clone()} />
                { splits(tongue, state.panes, &self.dispatch) }
            </>
        }
    }

    /// The words of the step and of its checklist. They may name a column of a table.
    fn sought(&self) -> String {
        let step = self.state.frame.lesson.as_ref().and_then(|lesson| lesson.step());
        let Some(step) = step else { return String::new() };
        let checks = step.checks.iter().flat_map(|line| [" ", &line.text]);
        plain_blocks(&step.body) + &checks.collect::<String>()
    }

    fn lesson(&self) -> Html {
        let state = &self.state;
        let here = state.tab == Tab::Lesson;
        if let Some(draft) = self.draft() {
            return writer_pane(state.language, draft, here, &self.dispatch);
        }
        html! {
            <LessonPane context={self.prose()} lesson={state.frame.lesson.clone()}
                solved={state.solved.clone()} progress={state.progress.clone()}
                writing={state.draft.is_some()} swarm={state.picture.swarm} {here}
                folded={state.is_folded()} student={state.student.clone()} />
        }
    }

    fn prose(&self) -> ProseContext {
        ProseContext {
            held: false,
            tongue: self.state.language,
            machines: self.state.picture.cards.iter().map(|c| c.name.clone()).collect(),
            dispatch: self.dispatch.clone(),
        }
    }

    fn bar(&self, seconds: u64) -> Html {
        let state = &self.state;
        let tongue = state.language;
        html! {
            <TopBar {tongue} paused={state.paused} speed={state.speed}
                {seconds} time={state.shows_time()} menu={state.menu} title={self.title()}
                file={self.file()} screen={state.screen} projector={state.projector}
                undo={state.frame.undo} redo={state.frame.redo}
                simulator={state.simulator.clone()} wait={state.frame.wait} stuck={state.stuck}
                playing={state.frame.playing} held={frame::is_held()}
                student={state.student.clone()}
                dispatch={self.dispatch.clone()} />
        }
    }

    /// The panes' tabs of a narrow screen.
    fn tabs(&self) -> Html {
        let tongue = self.state.language;
        let tab = |tab: Tab, icon_name: &'static str, label: &'static str| {
            html! {
                <button type="button" role="tab" class="tab" aria-selected={yes(self.state.tab ==
                    tab)}
                    data-open-tab={tab.name()}
                    onclick={send::<MouseEvent>(&self.dispatch, Action::Tab(tab))}>
                    { icon(icon_name, 14) }{ label }</button>
            }
        };
        html! {
            <nav class="tabs panes" aria-label={text!(tongue => "page.panes")}><div role="tablist"
                aria-label={text!(tongue => "page.panes")}>
                { tab(Tab::Lesson, "book", text!(tongue => "page.lesson")) }
                { match self.state.mode {
                    Mode::Files => tab(Tab::Map, "file", text!(tongue => "page.files")),
                    Mode::Browser => tab(Tab::Map, "web", text!(tongue => "page.browser")),
                    Mode::Map | Mode::Raft | Mode::Table => {
                        tab(Tab::Map, "map", text!(tongue => "page.map"))
                    }
                } }
                { tab(Tab::Terminal, "enter", text!(tongue => "page.terminal")) }
            </div></nav>
        }
    }
}
