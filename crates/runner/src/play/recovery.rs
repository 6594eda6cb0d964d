//! Prints the next action after a mistake, or that waiting is enough.

use super::prose::{Row, Style, said};
use super::session::{Session, written};
use lesson::playthrough::{NextAction, Recovery};
use lesson::script::transcript::{Action, Transcript};
use lesson::{Forecast, History, Next, Playthrough, Script};
use locale::say;

/// What was told so far.
#[derive(Debug, Default)]
pub(super) struct Told {
    action: Option<NextAction>,
    /// The number of the coach's last message for which the lab has looked ahead.
    message: u64,
    is_search_awaited: bool,
}

impl Told {
    /// Has a standing offer told again, because the learner has asked for help.
    pub(super) fn forget_offer(&mut self) {
        self.action = None;
    }

    /// What has changed since the last call.
    pub(super) fn news(&mut self, session: &Session, width: usize) -> Vec<Row> {
        let mut rows = Vec::new();
        let guidance = session.history.guidance();
        if let Some(message) = &guidance.message
            && std::mem::replace(&mut self.message, message.number) != message.number
            && let Some(advice) = Forecast::advice_at_once(session.history.playthrough())
        {
            rows.extend(said("»", &advice, width, Style::Note));
        }
        let is_awaited = session.history.is_search_awaited();
        if !std::mem::replace(&mut self.is_search_awaited, is_awaited) && is_awaited {
            rows.extend(said("·", &say!("way-back.searching"), width, Style::Note));
        }
        // The step's text is above, so its next command is repeated only below a message.
        let line = guidance.line(session.history.playthrough());
        let is_repeated = guidance.message.is_some() || guidance.command().is_none();
        let action = guidance.action.filter(|_| is_repeated);
        if action == self.action {
            return rows;
        }
        match (&action, line) {
            (Some(NextAction::Recover(offer)), _) => rows.extend(offer_rows(offer, width)),
            (Some(NextAction::AskForRecovery), _) => {
                rows.extend(said("↩", &say!("enxame.play.ask-way-back"), width, Style::Note));
            }
            (Some(NextAction::Command(_)), Some((machine, text))) => {
                rows.push(Row::new(written(&Action::Command { machine, text }), Style::Faint));
            }
            (Some(NextAction::Command(_)) | None, _) => {}
        }
        self.action = action;
        rows
    }
}

/// The commands are neither wrapped nor indented, so that they can be pasted.
fn offer_rows(offer: &Recovery, width: usize) -> Vec<Row> {
    let mut rows = said("↩", &offer.text, width, Style::Note);
    rows.extend(offer.repair().iter().map(|action| Row::new(written(action), Style::Note)));
    if offer.repair().is_empty() {
        let how = say!("enxame.play.type-back", button = offer.button);
        rows.extend(said(" ", &how, width, Style::Note));
    }
    rows
}

/// A solution as a copy of the lab has typed it. A printed line cannot change later, so it needs
/// the tokens and the ids that the lines before it will make.
pub(super) fn typed_solution(way: &Transcript, lab: &Playthrough) -> String {
    let mut copy =
        Playthrough::trial(lab.workbench().clone(), lab.player().clone()).without_advice();
    let mut script = Script::new(way);
    let mut lines = Vec::new();
    for (place, entry) in way.entries.iter().enumerate() {
        let mut next = script.next(copy.workbench(), Some(copy.player()));
        while script.position() <= place && next != Next::Done {
            copy.follow(next);
            next = script.next(copy.workbench(), Some(copy.player()));
        }
        lines.push(copy.player().fill(&written(&entry.action), copy.workbench()));
        copy.follow(next);
    }
    lines.join("\n")
}

/// The files that going back has taken away, as `scp` would name them.
pub(super) fn left_files(history: &History) -> Option<String> {
    let files = history.left_files();
    let names = Vec::from_iter(files.iter().map(|file| format!("{}:{}", file.machine, file.path)));
    (!names.is_empty()).then(|| names.join(", "))
}
