//! What the page is made of: each feature's component, with its part of the state.

use super::App;
use crate::bar::TopBar;
use crate::bar::split::splits;
use crate::browser::Browser;
use crate::certificate::CertificateScreen;
use crate::editing::FilesPane;
use crate::home::Home;
use crate::learning::{Coach, Forming, LessonPane, countdown, gate};
use crate::map::{Map, Player};
use crate::platform::{deferred, frame};
use crate::rehearsing::rehearsal;
use crate::shared::{Destination, Mode, Screen, Tab};
use crate::state::State;
use crate::teaching::hand_out::HandOutDialog;
use crate::teaching::writer::writer_pane;
use crate::teaching::{builder, class_pane, recorder_pane, teachers};
use crate::terminal::Terminals;
use crate::timeline::Timeline;
use crate::widgets::prose;
use crate::{lessons, revision};
use lesson::format::markdown::plain_blocks;
use lesson::work::Student;
use locale::text;
use yew::prelude::*;

impl App {
    pub(super) fn screen(&self, seconds: u64) -> Html {
        let (State { shared, learning, teaching, .. }, to) = (&self.state, &self.to);
        let language = shared.language;
        match shared.screen {
            Screen::Lab => self.panes(seconds),
            Screen::Home => html! {
                <Home {language} file={self.file()} title={self.title()} dispatch={&to.page}
                    solved_incidents={learning.on_call.solved()}
                    progress={learning.progress.clone()}
                    kept={self.state.home.clone()} student={shared.student.clone()}
                    lab={Destination::Lab(self.effects.slot())}
                    is_used={self.effects.has_work()} />
            },
            Screen::Teachers => deferred::run(|| teachers(language, &to.teaching)),
            Screen::Rehearsal => {
                deferred::run(|| rehearsal(language, &self.state.rehearsing, &to.rehearsing))
            }
            Screen::Builder => {
                deferred::run(|| builder(language, &teaching.building, &to.teaching))
            }
            Screen::Gate => gate(language, &learning.gate, &self.student_for_forms(), &to.learning),
            Screen::Class => {
                deferred::run(|| class_pane(language, &teaching.class.counted, &to.teaching))
            }
            Screen::Certificate => deferred::run(|| self.certificate()),
            screen @ (Screen::Revision | Screen::Summary) => deferred::run(|| {
                revision::screen(&self.prose(), screen, &self.state.revision, &to.revision)
            }),
        }
    }

    fn certificate(&self) -> Html {
        html! {
            <CertificateScreen context={self.prose()} name={self.state.shared.student.name.clone()}
                certificate={self.state.certificate.clone()} dispatch={&self.to.certificate} />
        }
    }

    pub(super) fn hand_out_dialog(&self) -> Option<Html> {
        let (language, dialog) = (self.state.shared.language, self.state.teaching.dialog.as_ref()?);
        let (dialog, dispatch) = (dialog.clone(), &self.to.teaching);
        Some(deferred::run(|| html! { <HandOutDialog {language} {dialog} {dispatch} /> }))
    }

    pub(super) fn player(&self) -> Option<Html> {
        let (language, playlist) = (self.state.shared.language, self.state.map.playlist.clone()?);
        Some(deferred::run(|| html! { <Player {language} {playlist} dispatch={&self.to.map} /> }))
    }

    /// The editor or the browser, where the map's pane has one.
    fn bench(&self) -> Html {
        let State { shared, editing, terminal, .. } = &self.state;
        let (language, frame) = (shared.language, &shared.frame);
        match shared.mode {
            Mode::Files => html! {
                <FilesPane {language} machines={self.prose().machines} editing={editing.clone()}
                    opened={frame.opened.clone()} error={frame.error.clone()}
                    stacks={frame.stacks.clone()} dispatch={&self.to.editing} />
            },
            Mode::Browser => html! {
                <Browser {language} page={frame.page.clone()} machine={terminal.open.clone()}
                    dispatch={&self.to.page} />
            },
            Mode::Map | Mode::Table => html! {},
        }
    }

    /// The open lesson's file; empty in a free lab.
    fn file(&self) -> String {
        self.state
            .shared
            .frame
            .lesson
            .as_ref()
            .map(|lesson| lesson.file.clone())
            .unwrap_or_default()
    }

    fn title(&self) -> String {
        let free = text!(self.state.shared.language => "page.free-lab");
        self.state.shared.frame.lesson.as_ref().map_or(free, |lesson| &lesson.view.title).to_owned()
    }

    /// The name of the browser's tab, and of this view in its history.
    pub(super) fn page_title(&self) -> String {
        let language = self.state.shared.language;
        let title = match self.state.shared.screen {
            Screen::Lab if self.state.shared.frame.terminals.is_empty() => "",
            Screen::Lab => return self.title(),
            Screen::Home => &lessons::course().title,
            Screen::Teachers => text!(language => "page.teachers"),
            Screen::Class => text!(language => "page.grade-class"),
            Screen::Certificate => text!(language => "page.my-certificate"),
            screen @ (Screen::Revision | Screen::Summary) => revision::title(language, screen),
            Screen::Rehearsal => text!(language => "page.rehearsal"),
            Screen::Builder => text!(language => "page.build"),
            Screen::Gate => &self.state.learning.gate.title,
        };
        title.to_owned()
    }

    /// The lab: lesson, map, terminals and timeline.
    fn panes(&self, seconds: u64) -> Html {
        let (State { shared, map, terminal, .. }, to) = (&self.state, &self.to);
        let (language, frame, menu) = (shared.language, &shared.frame, shared.menu);
        let map_props = map.props(shared, to.map.clone());
        let wait = frame.lesson.as_ref().map(|it| countdown(language, it, seconds, &to.learning));
        html! {
            // A role that moved with the open pane would make the browser build that pane anew for
            // a screen reader, which then misses the focus.
            // Orca also follows a `select` that changes by itself, unless a plain block holds both
            // that and its cursor. Any ARIA attribute keeps such a block in the browser's tree.
            <main key="lab" class="all-panes"><div class="all-panes" aria-busy="false">
                { self.tabs() }{ self.folded_bars() }
                <div class="guide">
                    { self.lesson() }
                    <Coach context={self.prose()} lesson={frame.lesson.clone()} {seconds}
                        edits={self.state.shows_editor()} can_explain={frame.can_explain}
                        is_asked_for={self.state.window.shows_step} replayed={frame.playing}
                        is_small={self.state.window.small.is_some()}
                        hang={frame.hang.clone()} undone={frame.undone.clone()}
                        dispatch={&to.learning} />
                </div>
                // An absent row keeps its place, or Yew would rebuild the lesson with its focus.
                { self.glance().unwrap_or_default() }
                <Map bench={self.bench()} speed={self.state.time.speed} ..map_props />
                <Terminals {language} picture={shared.picture.clone()} release={frame.view.release}
                    terminals={frame.terminals.clone()} meanings={frame.meanings.clone()}
                    open={terminal.open.clone()} beside={terminal.shown_beside(shared)}
                    signs={map.signs.clone()} {menu} tools={shared.tools.clone()}
                    way={map.below_command(language, &to.map)}
                    countdown={wait.unwrap_or_default()} undone={frame.undone.clone()}
                    can_split={terminal.can_split(shared)} error={frame.error.clone()}
                    sought={self.sought()} here={shared.tab == Tab::Terminal}
                    dispatch={&to.terminal} />
                <Timeline {language} marks={frame.marks.clone()} now={frame.shown_now()}
                    end={frame.shown_end()} past={frame.past} others={frame.others.clone()}
                    is_asked_for={self.state.time.is_asked_for()} save={self.state.save} {menu}
                    dispatch={&to.time} />
                { splits(language, self.state.panes, &self.dispatch) }
            </div></main>
        }
    }

    /// The words of the step and of its checklist. They may name a column of a table.
    fn sought(&self) -> String {
        let step = self.state.shared.frame.lesson.as_ref().and_then(|lesson| lesson.step());
        let Some(step) = step else { return String::new() };
        let checks = step.checks.iter().flat_map(|line| [" ", &line.text]);
        plain_blocks(&step.body) + &checks.collect::<String>()
    }

    fn lesson(&self) -> Html {
        let State { shared, learning, teaching, .. } = &self.state;
        if let Some(draft) = teaching.open_draft() {
            return deferred::run(|| writer_pane(shared.language, draft, &self.to.teaching));
        }
        if let Some(recorder) = teaching.open_recorder() {
            return deferred::run(|| recorder_pane(&self.prose(), recorder, &self.to.teaching));
        }
        let forming = Forming::of(&shared.frame.view).filter(|_| shared.frame.lesson.is_none());
        html! {
            <LessonPane context={self.prose()} lesson={shared.frame.lesson.clone()}
                solved={learning.solved.clone()} progress={learning.progress.clone()}
                source={teaching.source()} {forming} diagnoses={shared.frame.diagnoses.clone()}
                second_guesses={learning.second_guesses.clone()}
                stacks={shared.frame.stacks.clone()}
                folded={self.state.is_folded()} student={shared.student.clone()}
                dispatch={&self.to.learning} />
        }
    }

    fn prose(&self) -> prose::Context {
        prose::Context {
            held: false,
            language: self.state.shared.language,
            machines: self.state.shared.picture.cards.iter().map(|c| c.name.clone()).collect(),
            dispatch: self.to.page.clone(),
        }
    }

    /// At an exam's entrance, the last student's name and ID would open that student's attempt.
    fn student_for_forms(&self) -> Student {
        let shared = &self.state.shared;
        let is_hidden = shared.screen == Screen::Gate && frame::can_be_shared();
        if is_hidden { Student::default() } else { shared.student.clone() }
    }

    /// Whose work the screen shows. The home says that itself, and a platform knows it.
    pub(super) fn student_to_show(&self) -> Option<Student> {
        let is_shown = frame::can_be_shared() && self.state.shared.screen != Screen::Home;
        Some(self.student_for_forms()).filter(|student| is_shown && !student.identity().is_empty())
    }

    pub(super) fn bar(&self, seconds: u64) -> Html {
        let State { shared, time, simulator, .. } = &self.state;
        html! {
            <TopBar language={shared.language} clock={time.clone()} {seconds}
                time={time.is_shown(shared)} menu={shared.menu} title={self.title()}
                file={self.file()} screen={shared.screen} projector={shared.projector}
                undo={shared.frame.undo} redo={shared.frame.redo} simulator={simulator.clone()}
                wait={shared.frame.wait} stuck={shared.stuck} playing={shared.frame.playing}
                held={frame::is_held()} student={self.student_for_forms()}
                shows_student={self.student_to_show().is_some()}
                tools={shared.tools.clone()} lab={Destination::Lab(self.effects.slot())}
                types_anywhere={self.state.types_anywhere}
                shareable={self.state.shareable()} dispatch={&self.dispatch} />
        }
    }
}
