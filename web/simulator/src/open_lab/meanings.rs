//! The note under a line that says what its error means, and whether the coach speaks instead.

use super::tutorial;
use super::watcher::Watcher;
use lesson::explanations::common;
use lesson::explanations::waiting::INTERRUPTED;
use lesson::{Happened, Message, MessageFrom, Player, Playthrough};
use locale::Language;
use support::Rc;
use terminal::FinishedLine;
use wire::Meaning;

/// A link to an error's page, or a marked row, would solve an exam or an incident exercise.
fn is_secret(player: &Player) -> bool {
    player.hides_clues() || player.lesson().is_exam()
}

impl Watcher {
    /// Remembers what the error of a line means, if it is a known one, and which of its rows have
    /// met a check.
    pub(super) fn explain(
        &mut self,
        line: &FinishedLine,
        playthrough: &Playthrough,
        happened: &Happened,
    ) -> Option<String> {
        let (workbench, player) = (playthrough.workbench(), playthrough.player());
        let block = workbench.terminal(&line.terminal)?.blocks.last()?.id;
        // After an undo another line is that block.
        let other = |m: &Meaning| (&m.terminal, m.block) != (&line.terminal, block);
        if !self.meanings.iter().all(other) {
            Rc::make_mut(&mut self.meanings).retain(other);
        }
        let last = happened.commands.iter().rfind(|command| command.terminal == line.terminal);
        let said = self.new_message(player);
        // What is said after Ctrl+C tells why a request had no answer.
        let is_hidden = line.exit == INTERRUPTED && player.hides_request(workbench, &line.terminal);
        let is_read = (self.page >= player.current() || happened.is_repeated)
            && Language::of(&player.lesson().lang) == Language::reader();
        let in_free_lab = last.filter(|_| player.lesson().steps.is_empty());
        let text = in_free_lab.and_then(|command| tutorial::note(workbench.view(), command));
        let text = text.or_else(|| common::of_line(workbench, line, last, Language::reader()));
        let text = text.filter(|text| !is_hidden && self.note_speaks(said, is_read, text));
        let page = self.error_page(line, player).map(str::to_owned);
        let met = if is_secret(player) { &[] } else { player.evidence_of(line) }.to_vec();
        if text.is_some() || page.is_some() || !met.is_empty() {
            let (terminal, line) = (line.terminal.clone(), line.line.clone());
            let meaning = Meaning { terminal, block, line, text: text.clone(), page, met };
            Rc::make_mut(&mut self.meanings).push(meaning);
        }
        text
    }

    /// The page about an error that a line has printed.
    fn error_page(&self, line: &FinishedLine, player: &Player) -> Option<&'static str> {
        course::error_page(&line.screen).filter(|page| !is_secret(player) && *page != self.file)
    }

    /// The coach's newest message, if it was said since this was asked last.
    pub(super) fn new_message<'p>(&mut self, player: &'p Player) -> Option<&'p Message> {
        let heard = std::mem::replace(&mut self.fleeting.heard, player.last_said());
        player.messages().last().filter(|last| last.number != heard)
    }

    /// Whether the note below the command is shown in place of what the coach has `said`. An error
    /// gets one message, and the coach's wins if it is read and knows more than the error's words.
    fn note_speaks(&mut self, said: Option<&Message>, is_read: bool, note: &str) -> bool {
        let Some(said) = said else { return true };
        let knows_more = match said.from {
            MessageFrom::Precondition | MessageFrom::Rule => true,
            MessageFrom::Common => said.text != note,
            MessageFrom::Assertion | MessageFrom::Done => false,
        };
        if knows_more && is_read {
            return false;
        }
        let is_own = matches!(said.from, MessageFrom::Precondition | MessageFrom::Rule);
        self.annals.noted = (!is_own).then_some(said.number);
        true
    }
}
