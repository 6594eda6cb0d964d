//! Commands inside words: `$( )`, `<( )` and `>( )`.
//!
//! Behind `<` or `>` a process substitution is a pipe, and both sides run together. As an argument
//! it runs to its end first, and its output is a file in `/dev/fd` until the command has ended.

use super::prepare::words_of;
use crate::expand::substitutions;
use crate::pipe::Pipe;
use crate::shell::Shell;
use crate::step::{Answer, Ask, Step, Ticket};
use crate::syntax::{Command, RedirectKind};
use crate::thread::{Expansion, Fd, Frame, Opening, Thread, Wait, WordGroup};
use os::{FileAnswer, FileAsk};
use std::collections::VecDeque;
use support::Rc;

impl Shell {
    /// A command's first act: its substitutions.
    pub(super) fn begin(&mut self, thread: &mut Thread, command: Rc<Command>, stage: WordGroup) {
        let lists = substitutions(words_of(&command, stage)).into();
        thread.frames.push(Frame::Expand(Box::new(Expansion {
            command,
            stage,
            lists,
            outputs: VecDeque::new(),
            running: None,
            lending: false,
            status: None,
            ready: None,
        })));
    }

    /// Goes on with the substitutions, and gives the expansion back once all outputs are there.
    pub(super) fn substitute(
        &mut self,
        id: u32,
        thread: &mut Thread,
        mut expansion: Box<Expansion>,
    ) -> Option<Box<Expansion>> {
        if let Some((child, pipe)) = expansion.running.take() {
            let status = self.ended.remove(&child);
            let bytes = self.pipes.remove(&pipe).map(|mut p| p.read()).unwrap_or_default();
            if expansion.lists.pop_front().is_some_and(|it| it.as_file) {
                expansion.lending = true;
                thread.frames.push(Frame::Expand(expansion));
                self.ask(id, thread, Ask::File(FileAsk::Lend(bytes)));
                return None;
            }
            expansion.status = status;
            thread.env.status = status.unwrap_or(0);
            expansion.outputs.push_back(String::from_utf8_lossy(&bytes).replace('\0', ""));
        }
        if std::mem::take(&mut expansion.lending) {
            let Some(Answer::File(FileAnswer::Lent(path))) = thread.answer.take() else {
                let why = api::not_modelled(api::note!("note.sh.no-fd"));
                self.complain(thread, why);
                thread.env.ended(1);
                return None;
            };
            self.lent.push(path.clone());
            thread.frames.push(Frame::Lent(path.clone()));
            expansion.outputs.push_back(path);
        }
        let Some(next) = expansion.lists.front() else { return Some(expansion) };
        let pipe = self.new_id();
        self.pipes.insert(pipe, Pipe::unbounded());
        let [input, _, errors] = thread.fds.clone();
        let frame = Frame::List { list: Rc::clone(&next.list), at: 0, condition: false };
        let child = self.fork(thread, [input, Fd::PipeOut(pipe), errors], frame, None);
        expansion.running = Some((child, pipe));
        thread.wait = Wait::Threads(vec![child]);
        thread.frames.push(Frame::Expand(expansion));
        None
    }

    /// Starts the commands of `< <( )` or `> >( )`, if the next redirection is such a one, and
    /// gives the command's end of the pipe.
    pub(super) fn open_process(&mut self, thread: &Thread, opening: &Opening) -> Option<Fd> {
        let written = match &*opening.command {
            Command::Simple(simple) => &simple.redirects,
            Command::Compound { redirects, .. } => redirects,
            Command::Function { .. } => return None,
        };
        let redirect = written.get(written.len() - opening.redirects.len())?;
        let frame = Frame::List { list: Rc::clone(redirect.process()?), at: 0, condition: false };
        let pipe = self.new_id();
        self.pipes.insert(pipe, Pipe::default());
        let [input, output, errors] = opening.fds.clone();
        if redirect.kind == RedirectKind::Read {
            self.fork(thread, [input, Fd::PipeOut(pipe), errors], frame, None);
            return Some(Fd::PipeIn(pipe));
        }
        let reader = self.fork(thread, [Fd::PipeIn(pipe), output, errors], frame, None);
        self.readers.push((reader, pipe));
        Some(Fd::PipeOut(pipe))
    }

    /// Whether a `>( )` still works on the last of what it was given.
    pub(crate) fn is_draining(&mut self) -> bool {
        self.readers.retain(|(reader, _)| self.threads.contains_key(reader));
        self.readers.iter().any(|(_, pipe)| !self.has_writers(*pipe))
    }

    pub(super) fn take_back(&mut self, path: String) {
        self.lent.retain(|other| *other != path);
        let ticket = Ticket(self.new_id());
        self.steps.push(Step::Ask(ticket, Ask::File(FileAsk::TakeBack(path))));
    }

    /// Takes back the files of commands that were left before their end.
    pub(crate) fn take_back_unused(&mut self) {
        for path in self.lent.clone() {
            let holder = Frame::Lent(path.clone());
            if !self.threads.values().any(|thread| thread.frames.contains(&holder)) {
                self.take_back(path);
            }
        }
    }
}
