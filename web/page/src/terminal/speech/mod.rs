//! When a screen reader hears a terminal: at a command's end, and whenever output has come to rest.
//!
//! **Invariant:** a line is said at most once, and a stream gets a word only after its last one has
//! had time to be spoken.

mod editor;
mod news;
mod wording;

use super::edit::Edit;
use super::lines::as_block;
use crate::shared::{Shared, joined};
use litemap::LiteMap;
use locale::{Language, say};
use support::Rc;
use terminal::{Block, Key, TerminalView};
use wire::{Ended, Frame};

/// Output rests when it has not changed for so long.
const REST_MS: u32 = 300;
/// Output that never rests is said after so long. A stream also pauses so long after its words.
const STREAM_MS: u32 = 3000;
/// A stream keeps silent for so long after a key.
const TYPING_MS: u32 = 3000;
/// The time that is allowed for speaking one letter.
const LETTER_MS: u32 = 50;
/// Of the commands of one paste, so many of the last are said.
const MAX_ENDS: usize = 4;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Speech {
    /// Each terminal as it was when its output was last said.
    said: LiteMap<String, Rc<TerminalView>>,
    /// The open terminal as it was at the last look.
    seen: Rc<TerminalView>,
    /// Real time since it has changed.
    quiet_ms: u32,
    /// Real time since it has first differed from what was said, if it does.
    unsaid_ms: Option<u32>,
    /// The time for which a stream has yet to keep silent.
    pause_ms: u32,
    last_key: LastKey,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum LastKey {
    /// It has been answered.
    #[default]
    Answered,
    /// It wrote or entered something. Her screen reader has said that, so its echo is left out.
    Wrote,
    /// It asked for a line of the history. Her screen reader reads that in the prompt's field, but
    /// a container's shell prints it.
    Recalled,
    /// The recalled line wraps. NVDA reads only the cursor's row of it.
    RecalledRows,
    Completed,
}

impl Speech {
    pub(super) fn hear_key(&mut self, edit: &Edit) {
        (self.last_key, self.pause_ms) = match edit {
            Edit::Key(Key::Tab) => (LastKey::Completed, 0),
            Edit::Key(Key::Up | Key::Down | Key::Ctrl('p')) => (LastKey::Recalled, 0),
            Edit::Key(Key::Enter) => (LastKey::Wrote, 0),
            Edit::Key(_) | Edit::Change(_) | Edit::Text(_) | Edit::Line(_) => {
                (LastKey::Wrote, TYPING_MS)
            }
        };
        (self.quiet_ms, self.unsaid_ms) = (0, Some(0));
    }

    pub(super) fn hear_wrapped(&mut self) {
        if self.last_key == LastKey::Recalled {
            self.last_key = LastKey::RecalledRows;
        }
    }

    /// Follows a new frame, which has replaced `before`.
    pub(super) fn take_frame(&self, shared: &mut Shared, before: &Frame) {
        if let Some(ended) = &shared.frame.ended {
            for sentence in self.ends(shared, ended, before) {
                shared.announce(sentence);
            }
        }
    }

    /// Real time has passed.
    pub(super) fn pass(&mut self, shared: &mut Shared, open: &str, ms: u32) {
        self.pause_ms = self.pause_ms.saturating_sub(ms);
        self.quiet_ms = self.quiet_ms.saturating_add(ms);
        let Some(view) = shared.terminal_of(open).cloned() else { return };
        if !Rc::ptr_eq(&view, &self.seen) {
            if view.off && (!self.seen.off || self.seen.machine != view.machine) {
                shared.announce(say!(shared.language => "page.machine-off", machine = open));
            }
            self.seen = view.clone();
            self.quiet_ms = 0;
            self.unsaid_ms.get_or_insert(0);
        }
        let Some(unsaid_ms) = &mut self.unsaid_ms else { return };
        *unsaid_ms = unsaid_ms.saturating_add(ms);
        let is_answer = view.edits() || view.searches();
        let is_due = self.quiet_ms >= REST_MS || !is_answer && *unsaid_ms >= STREAM_MS;
        if !is_due || self.pause_ms > 0 && !is_answer || shared.frame.playing.is_some() {
            return;
        }
        self.unsaid_ms = None;
        let before = self.said.insert(open.to_owned(), view.clone()).unwrap_or_default();
        let words = match view.edits() {
            true => editor::changes(shared.language, &before, &view),
            false => self.changes(shared.language, &before, &view),
        };
        self.last_key = LastKey::Answered;
        if !words.is_empty() {
            self.pause_ms = STREAM_MS + LETTER_MS * words.len() as u32;
            shared.announce(words);
        }
    }

    /// A sentence for each command that has ended since the frame `before`.
    fn ends(&self, shared: &Shared, ended: &Ended, before: &Frame) -> Vec<String> {
        let (language, line) = (shared.language, &ended.line);
        let Some(view) = shared.terminal_of(&line.terminal) else { return Vec::new() };
        let said = self.said.get(&line.terminal).cloned().unwrap_or_default();
        let known = before.terminals.iter().find(|(name, _)| *name == line.terminal);
        let known =
            known.and_then(|(_, view)| view.blocks.iter().rfind(|old| old.status.is_some()));
        let mut sentences = Vec::new();
        for block in &view.blocks[view.blocks.len().saturating_sub(MAX_ENDS)..] {
            let is_new = known.is_none_or(|known| known.id < block.id);
            let Some(status) = block.status.filter(|_| is_new) else { continue };
            // A command that has cleared the screen has lost its own line there.
            let command = if block.command.is_empty() { &line.line } else { &block.command };
            let answer = self.output(language, &said, block);
            sentences.push(joined([wording::end(language, command, status), answer]));
        }
        let last = sentences.pop().unwrap_or_else(|| wording::end(language, &line.line, line.exit));
        let meaning = ended.meaning.as_deref().unwrap_or_default();
        sentences.push(joined([last, meaning.replace('`', "").replace("**", "")]));
        sentences
    }

    /// What a block holds that was not said with the terminal `said`.
    fn output(&self, language: Language, said: &TerminalView, block: &Block) -> String {
        let is_same = |old: &&Rc<Block>| (old.id, old.started) == (block.id, block.started);
        let before = said.blocks.iter().rfind(is_same).cloned().unwrap_or_default();
        wording::answer(language, &news::printed(&before, block, self.last_key == LastKey::Wrote))
    }

    fn changes(&self, language: Language, before: &TerminalView, now: &TerminalView) -> String {
        if let Some(screen) = &now.screen {
            let is_same = before.blocks.last() == now.blocks.last();
            let old = before.screen.as_deref().filter(|_| is_same).unwrap_or_default();
            return wording::redrawn(language, &as_block(old).lines, &as_block(screen).lines);
        }
        // A command with a status was said at its end, or belongs to work that was played again.
        let running = now.blocks.last().filter(|block| block.status.is_none());
        let output = running.map(|block| self.output(language, before, block));
        joined([output.unwrap_or_default(), self.prompt(language, before, now)])
    }

    /// Completions, a line that was found, or a prompt that asks for more.
    fn prompt(&self, language: Language, before: &TerminalView, now: &TerminalView) -> String {
        let completes = self.last_key == LastKey::Completed;
        if completes && !now.choices.is_empty() {
            return wording::choices(language, &now.choices);
        }
        if now.searches() && now.prompt != before.prompt {
            return now.prompt.last().cloned().unwrap_or_default() + &now.line;
        }
        if completes || self.last_key == LastKey::RecalledRows {
            return now.line.clone();
        }
        if now.prompt != before.prompt && now.prompt.last().is_some_and(|mark| mark == "> ") {
            return say!(language => "page.heard.goes-on");
        }
        if now.machine != before.machine && !before.machine.is_empty() {
            return now.prompt.join(" ");
        }
        String::new()
    }
}
