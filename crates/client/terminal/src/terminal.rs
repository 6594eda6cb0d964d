//! One terminal: its stack of sessions, the line being typed, the blocks above it.

use crate::block::{Block, TerminalView};
use crate::display::Display;
use crate::session::{Reading, Session};
use api::{Note, Timestamp, Words};
use lab::Machine;
use litemap::LiteMap;
use std::collections::VecDeque;
use support::Rc;

/// Most blocks kept.
const MAX_BLOCKS: usize = 500;

/// Most things that one note names.
const MAX_NOTED: usize = 64;

/// A terminal on a machine.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Terminal {
    pub(crate) machine: Machine,
    pub(crate) sessions: LiteMap<u32, Session>,
    /// Sessions that have the terminal, the innermost last.
    pub(crate) stack: Vec<u32>,
    pub(crate) next_session: u32,
    /// Scripts start no program before this instant, because there were too many.
    pub(crate) crowded_until: Timestamp,
    pub(crate) editor: sh::Editor,
    /// Editors of the other machines reached from here, with their histories.
    pub(crate) editors: LiteMap<Machine, sh::Editor>,
    /// Lines typed ahead.
    pub(crate) ahead: VecDeque<String>,
    /// The line that runs: its block.
    pub(crate) running: Vec<Running>,
    pub(crate) display: Display,
    pub(crate) reading: Option<Reading>,
    /// The program that takes keys as they are.
    pub(crate) raw: Option<(u32, sh::Ticket)>,
    /// The program that fills the screen.
    pub(crate) full: Option<(u32, sh::Ticket)>,
    /// Tab was the key before.
    pub(crate) tabbed: bool,
    pub(crate) view: TerminalView,
    pub(crate) next_block: u64,
    /// Power was off when last looked at.
    pub(crate) off: bool,
}

/// A line under way in one session of the stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Running {
    pub(crate) session: u32,
    pub(crate) line: String,
    pub(crate) machine: Machine,
    pub(crate) started: Timestamp,
    /// A command of it has ended.
    pub(crate) ran: bool,
}

impl Terminal {
    pub(crate) fn new(machine: Machine) -> Self {
        let view = TerminalView { columns: 120, rows: 30, ..TerminalView::default() };
        Self {
            machine,
            sessions: LiteMap::new(),
            stack: Vec::new(),
            next_session: 0,
            crowded_until: Timestamp(0),
            editor: sh::Editor::default(),
            editors: LiteMap::new(),
            ahead: VecDeque::new(),
            running: Vec::new(),
            display: Display::default(),
            reading: None,
            raw: None,
            full: None,
            tabbed: false,
            view,
            next_block: 0,
            off: false,
        }
    }

    /// The session that has the terminal.
    pub(crate) fn top(&self) -> Option<(u32, &Session)> {
        let id = *self.stack.last()?;
        Some((id, self.sessions.get(&id)?))
    }

    pub(crate) fn top_mut(&mut self) -> Option<&mut Session> {
        let id = *self.stack.last()?;
        self.sessions.get_mut(&id)
    }

    /// A foreground command runs.
    pub(crate) fn busy(&self) -> bool {
        self.top().is_some_and(|(_, session)| session.shell.busy())
    }

    /// Something reads typed lines: a program that asked, or the shell's own standard input.
    pub(crate) fn reads(&self) -> bool {
        self.reading.is_some()
            || self.top().is_some_and(|(_, session)| {
                session.shell.wants_stdin()
                    || session.children.values().any(|child| child.reads_lines)
            })
            || self.reading_script().is_some()
    }

    /// A script (`sh -c …`) that waits for what is typed.
    pub(crate) fn reading_script(&self) -> Option<u32> {
        let reads = |session: &Session| !session.interactive && session.shell.wants_stdin();
        self.sessions.iter().find(|(_, session)| reads(session)).map(|(id, _)| *id)
    }

    /// The machine that lines go to.
    pub(crate) fn place(&self) -> Machine {
        self.top().map_or(self.machine, |(_, session)| session.machine)
    }

    /// Gives the line to the editor of the machine that has the terminal now.
    pub(crate) fn switch_editor(&mut self, from: Machine) {
        let to = self.place();
        if from != to {
            let new = self.editors.remove(&to).unwrap_or_default();
            let old = std::mem::replace(&mut self.editor, new);
            self.editors.insert(from, old);
        }
    }

    pub(crate) fn touch(&mut self) {
        self.view.revision += 1;
    }

    /// Opens a block for a command line.
    pub(crate) fn open_block(&mut self, prompt: Vec<String>, command: String, now: Timestamp) {
        self.next_block += 1;
        let block = Block {
            id: self.next_block,
            revision: 1,
            prompt,
            command,
            started: now,
            ..Block::default()
        };
        self.view.blocks.push(Rc::new(block));
        if self.view.blocks.len() > MAX_BLOCKS {
            self.view.blocks.remove(0);
            self.view.dropped += 1;
        }
        self.display = Display::default();
        self.touch();
    }

    /// Puts what the display shows into the last block.
    pub(crate) fn sync_block(&mut self) {
        let Some(block) = self.view.blocks.last_mut() else { return };
        let block = Rc::make_mut(block);
        self.display.copy_into(&mut block.lines, &mut block.dropped);
        block.revision += 1;
        self.touch();
    }

    /// The last block's command has ended.
    pub(crate) fn close_block(&mut self, status: Option<i32>, now: Timestamp) {
        if let Some(block) = self.view.blocks.last_mut() {
            let block = Rc::make_mut(block);
            block.status = status;
            block.ended = Some(now);
            block.revision += 1;
        }
        self.touch();
    }

    /// Shows bytes: in the running command's block, else in a block of their own.
    pub(crate) fn show(&mut self, bytes: &[u8], stderr: bool, now: Timestamp) {
        if bytes.is_empty() {
            return;
        }
        self.reach_block(now);
        self.display.feed(bytes, stderr);
        self.sync_block();
    }

    /// Like [`Self::show`], for a note of the lab.
    pub(crate) fn show_note(&mut self, note: Note, now: Timestamp) {
        self.reach_block(now);
        self.display.note(note);
        self.sync_block();
    }

    /// Adds things that have no effect to the note of the block in which output would appear.
    pub(crate) fn note(&mut self, things: Vec<Words>, now: Timestamp) {
        self.annotate(now, |block| add_new(&mut block.without_effect, things));
    }

    /// Like [`Self::note`], for what an image was given and the lab cannot judge.
    pub(crate) fn note_unchecked(&mut self, thing: Words, now: Timestamp) {
        self.annotate(now, |block| add_new(&mut block.unchecked, vec![thing]));
    }

    /// Like [`Self::note`], for a thing that only a later Docker knows.
    pub(crate) fn note_newer(&mut self, what: Words, now: Timestamp) {
        self.annotate(now, |block| block.only_newer = block.only_newer.take().or(Some(what)));
    }

    pub(crate) fn annotate(&mut self, now: Timestamp, change: impl FnOnce(&mut Block)) {
        self.reach_block(now);
        let Some(block) = self.view.blocks.last_mut().map(Rc::make_mut) else { return };
        change(block);
        block.revision += 1;
        self.touch();
    }

    /// The notes of the last block.
    pub(crate) fn last_notes(&self) -> Vec<Note> {
        self.view.blocks.last().map(|block| block.notes()).unwrap_or_default()
    }

    /// Gives a running command a new block if it has emptied the screen, its own block too.
    pub(crate) fn replace_cleared_block(&mut self, now: Timestamp) {
        if self.busy() && self.view.blocks.is_empty() {
            self.open_block(Vec::new(), String::new(), now);
        }
    }

    /// Makes the last block the one that takes what a program has to say now.
    fn reach_block(&mut self, now: Timestamp) {
        let finished = self.view.blocks.last().is_none_or(|block| block.ended.is_some());
        if self.busy() {
            self.replace_cleared_block(now);
        } else if finished {
            let own = self
                .view
                .blocks
                .last()
                .is_some_and(|b| b.prompt.is_empty() && b.command.is_empty());
            if !own {
                self.open_block(Vec::new(), String::new(), now);
                self.close_block(None, now);
            }
        }
    }
}

/// Adds the things that a note's list lacks, while it has room.
fn add_new(list: &mut Vec<Words>, things: Vec<Words>) {
    for thing in things {
        if list.len() < MAX_NOTED && !list.contains(&thing) {
            list.push(thing);
        }
    }
}
