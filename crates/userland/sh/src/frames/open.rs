//! Redirections, and what happens once a command's streams are there.

use crate::env::{Call, Env, Kind};
use os::Errno;

use super::socket::Socket;
use super::{
    Answer, Ask, Command, Fd, Fds, FileAnswer, FileAsk, Frame, Opening, Pipe, RedirectKind, Shell,
    Thread, WordGroup,
};

impl Shell {
    /// Opens one redirection after the other, then starts.
    pub(super) fn open(&mut self, id: u32, thread: &mut Thread, mut opening: Box<Opening>) {
        while let Some((fd, kind, target)) = opening.redirects.front().cloned() {
            let slot = usize::from(fd.unwrap_or(1));
            let socket = Socket::of(thread.env.kind, kind, &target);
            let opened = if opening.asked {
                opening.asked = false;
                match &socket {
                    Some(socket) => self.connected(thread, socket, &opening.argv),
                    None => self.opened(thread, kind, &target),
                }
            } else if let Some(socket) = socket {
                opening.asked = true;
                thread.frames.push(Frame::Open(opening));
                self.ask(id, thread, Ask::Net(socket.request()));
                return;
            } else if let Some(end) = self.open_process(thread, &opening) {
                Ok(end)
            } else {
                match self.open_now(&thread.env, &opening.fds, kind, &target) {
                    Err(text) => Err(text),
                    Ok(Some(fd)) => Ok(fd),
                    Ok(None) => {
                        let path = os::files::absolute(&thread.env.cwd, &target);
                        let ask = match kind {
                            RedirectKind::Read => FileAsk::Read(path),
                            RedirectKind::Append => {
                                FileAsk::Write { path, bytes: Vec::new(), append: true }
                            }
                            RedirectKind::Write | RedirectKind::Duplicate | RedirectKind::Text => {
                                FileAsk::Write { path, bytes: Vec::new(), append: false }
                            }
                        };
                        opening.asked = true;
                        thread.frames.push(Frame::Open(opening));
                        self.ask(id, thread, Ask::File(ask));
                        return;
                    }
                }
            };
            opening.redirects.pop_front();
            match opened {
                Ok(opened) => {
                    if fd.is_none() {
                        opening.fds[2] = opened.clone();
                    }
                    if let Some(place) = opening.fds.get_mut(slot) {
                        *place = opened;
                    } else if target != "-" {
                        let note = api::without_effect(api::note!("note.sh.descriptor", slot));
                        self.complain(thread, note);
                    }
                }
                Err(text) => {
                    let why = not_opened(thread.env.kind, kind, &target, &text);
                    self.complain(thread, why);
                    thread.env.status = thread.env.failure();
                    return;
                }
            }
        }
        self.launch(thread, *opening);
    }

    /// Targets that need no file; `None` for those that do.
    fn open_now(
        &mut self,
        env: &Env,
        fds: &Fds,
        kind: RedirectKind,
        target: &str,
    ) -> Result<Option<Fd>, String> {
        match kind {
            RedirectKind::Text => {
                let pipe = self.new_id();
                self.pipes.insert(pipe, Pipe::filled(target.as_bytes().to_vec()));
                return Ok(Some(Fd::PipeIn(pipe)));
            }
            RedirectKind::Duplicate => {
                let copy = target.parse::<usize>().ok().and_then(|n| fds.get(n)).cloned();
                return match (target, copy) {
                    ("-", _) => Ok(Some(Fd::Null)),
                    (_, Some(copy)) => Ok(Some(copy)),
                    (_, None) => Err("Bad file descriptor".into()),
                };
            }
            RedirectKind::Read | RedirectKind::Write | RedirectKind::Append => {}
        }
        let reads = kind == RedirectKind::Read;
        Ok(match (target, reads) {
            ("/dev/null", _) => Some(Fd::Null),
            ("/dev/zero" | "/dev/urandom" | "/dev/random", true) => {
                // these never end, and this is as much as a reader can want here
                let bytes = match target {
                    "/dev/zero" => vec![0; 1 << 21],
                    _ => crate::tool::noise(env.chance(self.now), 1 << 16),
                };
                let pipe = self.new_id();
                self.pipes.insert(pipe, Pipe::filled(bytes));
                Some(Fd::PipeIn(pipe))
            }
            ("/dev/stdout" | "/dev/fd/1", false) => Some(fds[1].clone()),
            ("/dev/stderr" | "/dev/fd/2", false) => Some(fds[2].clone()),
            ("/dev/tty", false) => Some(Fd::Stdout),
            ("/dev/stdin" | "/dev/tty", true) => Some(fds[0].clone()),
            ("", _) => return Err("No such file or directory".into()),
            _ => None,
        })
    }

    /// Goes on with the file tree's answer.
    fn opened(
        &mut self,
        thread: &mut Thread,
        kind: RedirectKind,
        target: &str,
    ) -> Result<Fd, String> {
        match (thread.answer.take(), kind) {
            (Some(Answer::File(FileAnswer::Failed(error))), _) => Err(error.text().to_owned()),
            (Some(Answer::File(FileAnswer::Bytes(bytes))), RedirectKind::Read) => {
                let pipe = self.new_id();
                self.pipes.insert(pipe, Pipe::filled(bytes));
                Ok(Fd::PipeIn(pipe))
            }
            _ => Ok(Fd::File(os::files::absolute(&thread.env.cwd, target))),
        }
    }

    /// Streams are open: what now?
    fn launch(&mut self, thread: &mut Thread, opening: Opening) {
        let Opening { command, argv, assigns, declared, fds, status, .. } = opening;
        if let Command::Compound { kind, .. } = &*command {
            let saved = std::mem::replace(&mut thread.fds, fds);
            if saved != thread.fds {
                thread.frames.push(Frame::Restore(saved));
            }
            self.begin_body(thread, kind, &command);
            return;
        }
        if argv.is_empty() {
            let mut status = status.unwrap_or(0);
            if let Err(why) = assigns.into_iter().try_for_each(|it| thread.env.assign(it)) {
                self.complain(thread, why);
                status = 1;
            }
            thread.env.ended(status);
            return;
        }
        let argv = crate::run::alias(&thread.env, argv);
        let function = argv.first().and_then(|name| thread.env.functions.get(name)).cloned();
        if let Some((body, file)) = function {
            if self.too_deep(thread, "function") {
                return;
            }
            let saved = std::mem::replace(&mut thread.fds, fds);
            if saved != thread.fds {
                thread.frames.push(Frame::Restore(saved));
            }
            let mut words = argv.into_iter();
            thread.env.calls.push(Call { function: words.next(), file });
            let args = Some(std::mem::replace(&mut thread.env.args, words.collect()));
            let locals = crate::run::export_for_now(&mut thread.env, assigns).into_iter().collect();
            thread.frames.push(Frame::Call { args, locals });
            thread.frames.push(Frame::Start { command: body, stage: WordGroup::First });
            return;
        }
        self.start_run(thread, argv, assigns, declared, fds);
    }
}

/// A shell's words for a redirection that has failed with the system's `text`.
fn not_opened(shell: Kind, kind: RedirectKind, target: &str, text: &str) -> String {
    let reads = kind == RedirectKind::Read;
    let is_missing = text == Errno::NoEnt.text() || !reads && text == Errno::NotDir.text();
    let verb = if reads { "open" } else { "create" };
    match shell {
        Kind::Bash => format!("{target}: {text}"),
        Kind::Ash if !is_missing => format!("can't {verb} {target}: {text}"),
        Kind::Ash if reads => format!("can't open {target}: no such file"),
        Kind::Ash => format!("can't create {target}: nonexistent directory"),
        Kind::Dash if !is_missing => format!("cannot {verb} {target}: {text}"),
        Kind::Dash if reads => format!("cannot open {target}: No such file"),
        Kind::Dash => format!("cannot create {target}: Directory nonexistent"),
    }
}
