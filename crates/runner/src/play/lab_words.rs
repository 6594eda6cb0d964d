//! Carries out the lab's own words, such as `hint` and `undo`, for a terminal and for a pipe alike.

use super::notes::Notes;
use super::prose::{Row, Style, rows, said};
use super::recovery::{left_files, typed_solution};
use super::session::Session;
use lesson::playthrough::NextAction;
use lesson::work::UserInput;
use lesson::{History, LabWord};
use locale::{Text, say, text};

pub(super) const HELP: Text = text!("enxame.play.keys");
const NO_STEP: Text = text!("enxame.play.no-step");

/// The answer to the words that were typed.
#[derive(Default)]
pub(super) struct Reply {
    pub(super) rows: Vec<Row>,
    /// Whether the lab is at another point of its history.
    pub(super) has_jumped: bool,
}

/// Carries out the words that were typed since the last call.
pub(super) fn obey(session: &mut Session, notes: &mut Notes, width: usize) -> Reply {
    let words = session.take_words();
    let mut obeying = Obeying { session, notes, width, reply: Reply::default() };
    for word in words {
        let rows = obeying.answer(word);
        obeying.reply.rows.extend(rows);
    }
    obeying.reply
}

/// Takes the recovery that is offered, or else goes to the start of the step. A recovery that was
/// not shown yet is only shown, since the student must first read its cost.
pub(super) fn go_back(session: &mut Session, notes: &mut Notes, width: usize) -> Reply {
    let history = &mut session.history;
    history.search_at_once();
    if history.guidance().action == Some(NextAction::AskForRecovery) {
        history.ask_for_help();
        history.search_at_once();
        return Reply { rows: notes.news_of(session, width), has_jumped: false };
    }
    if history.recovery().is_some_and(|offer| offer.repair().is_empty()) {
        history.go_back();
    } else {
        history.back_to_step();
    }
    let files = left_files(history);
    let mut rows = Obeying { session, notes, width, reply: Reply::default() }.after_jump();
    if let Some(files) = files {
        rows.extend(said("·", &say!("enxame.play.left-files", files), width, Style::Note));
    }
    Reply { rows, has_jumped: true }
}

/// Gets back the files that a recovery has taken away, and says which.
pub(super) fn recover(session: &mut Session) -> String {
    let Some(files) = left_files(&session.history) else {
        return say!("enxame.play.nothing-to-recover");
    };
    session.history.recover_files();
    say!("enxame.play.recovered", files)
}

struct Obeying<'a> {
    session: &'a mut Session,
    notes: &'a mut Notes,
    width: usize,
    reply: Reply,
}

impl Obeying<'_> {
    fn answer(&mut self, word: LabWord) -> Vec<Row> {
        match word {
            LabWord::Help => self.note(HELP),
            LabWord::Hint => self.hint(),
            LabWord::Step => self.step(),
            LabWord::Solution => self.solution(),
            LabWord::Undo => self.jump(History::undo, text!("enxame.play.nothing-to-undo")),
            LabWord::Redo => self.jump(History::redo, text!("enxame.play.nothing-to-redo")),
            LabWord::Restart => {
                self.session.history.restart();
                self.after_jump()
            }
            LabWord::Share => self.note(text!("enxame.play.only-in-the-page")),
        }
    }

    fn note(&self, text: Text) -> Vec<Row> {
        said("·", text.read(), self.width, Style::Note)
    }

    fn hint(&mut self) -> Vec<Row> {
        self.session.act(UserInput::Hint);
        self.notes.recovery.forget_offer();
        match self.session.step().and_then(|mut step| step.hints.pop()) {
            Some(hint) => rows(&hint, self.width),
            None => self.note(text!("enxame.play.no-hints")),
        }
    }

    fn step(&mut self) -> Vec<Row> {
        let Some(step) = self.session.step() else { return self.note(NO_STEP) };
        self.notes.step(&step, self.width)
    }

    /// The lines are neither wrapped nor indented, so that they can be pasted.
    fn solution(&mut self) -> Vec<Row> {
        self.session.history.note_solution();
        self.session.history.search_at_once();
        self.notes.recovery.forget_offer();
        let player = self.session.player();
        let Some(first) = player.step().and_then(|step| step.solutions.first()) else {
            return self.note(NO_STEP);
        };
        let (mut rows, way) = match self.session.history.solution() {
            Some(way) if way == first => (Vec::new(), first),
            Some(rest) => (self.note(text!("page.solution-rest")), rest),
            None => (self.note(text!("page.solution-fails")), first),
        };
        let text = typed_solution(way, self.session.history.playthrough());
        rows.extend(text.lines().map(|line| Row::new(line, Style::Note)));
        rows
    }

    fn jump(&mut self, go: fn(&mut History) -> bool, refusal: Text) -> Vec<Row> {
        let unfinished = self.unfinished_commands();
        if !go(&mut self.session.history) {
            return self.note(refusal);
        }
        // A command of several lines goes whole, or its rest would swallow what is typed next.
        while self.unfinished_commands() > unfinished && go(&mut self.session.history) {}
        self.after_jump()
    }

    fn unfinished_commands(&self) -> usize {
        let workbench = self.session.workbench();
        workbench
            .view()
            .machines
            .iter()
            .filter_map(|machine| workbench.unfinished(&machine.name))
            .count()
    }

    fn after_jump(&mut self) -> Vec<Row> {
        self.reply.has_jumped = true;
        self.session.return_to_prompt();
        *self.notes = Notes::default();
        self.notes.beginning(self.session.player(), self.session.workbench(), self.width)
    }
}
