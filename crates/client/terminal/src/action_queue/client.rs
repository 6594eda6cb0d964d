//! The docker client: the steps it wants done.

#![expect(clippy::wildcard_enum_match_arm, reason = "only the client has calls")]

use super::{Action, Do, In, Timer, Workbench};
use crate::offer::AfterOffer;
use crate::session::{At, Child, Program, Reading, Target};
use api::{ApiError, ApiVersion};

impl Workbench {
    /// The version of the API that a command's variable chooses. A daemon refuses it or answers as
    /// always, so a version that is served gets a note.
    pub(super) fn chosen_api(
        &mut self,
        at: At,
        target: &Target,
        exec: &sh::Exec,
    ) -> Option<ApiVersion> {
        let text = exec.vars.get(ApiVersion::VARIABLE).filter(|it| !it.is_empty())?;
        let release = self.lab.config().release;
        // Client 29 comes down to the daemon's newest version even from a chosen one.
        let api = ApiVersion::parse(text)
            .map(|api| release.pick(api, api.min(*release.served_apis().end())));
        if text != release.api() && self.api_refusal(target, api).is_none() {
            self.note(at.terminal, vec![ApiVersion::VARIABLE.to_owned()]);
        }
        api
    }

    fn api_refusal(&self, target: &Target, api: Option<ApiVersion>) -> Option<ApiError> {
        let Target::Machine(to) = target else { return None };
        self.lab.at(*to)?.engine().api_refusal(api)
    }

    pub(super) fn docker_step(&mut self, at: At, step: Do) {
        match step {
            Do::Ask(call, request) | Do::Follow(call, request) => {
                self.note_newer_build(at, &request);
                self.note_unchecked(at, &request);
                self.offer_for_service(at, &request);
                self.note_changed_service(&request);
                let on = self.session(at.terminal, at.session).map(|s| s.machine);
                let (target, api) = match self.child_mut(at).map(|c| &c.program) {
                    Some(Program::Docker { target, api, .. }) => (target.clone(), *api),
                    _ => return,
                };
                let Some(on) = on else { return };
                if let Some(error) = self.api_refusal(&target, api) {
                    return self
                        .actions
                        .push_back(Action::Program(at, In::Answer(call, Err(error))));
                }
                let asked = match target {
                    Target::Machine(to) => self.call_daemon(at, (on, to), request),
                    Target::Nobody => None,
                    Target::Unreached(address, why) => {
                        let text =
                            docker::unreached(self.lab.config().release, &address, &request, &why);
                        let input = In::Unreached(call, text);
                        if let docker::Unreached::TimedOut(_) = why {
                            let us = self.lab.config().release.pick(66_000_000, 32_000_000);
                            return self.set_timer(us, Timer::Input(at, Box::new(input)));
                        }
                        return self.actions.push_back(Action::Program(at, input));
                    }
                };
                match asked {
                    Some(id) => {
                        self.calls.insert(id, (at, call));
                        if let Some(Child { program: Program::Docker { calls, .. }, .. }) =
                            self.child_mut(at)
                        {
                            calls.insert(call, id);
                        }
                    }
                    None => self.actions.push_back(Action::Program(at, In::NoDaemon(call))),
                }
            }
            Do::Send(call, bytes) => {
                if let Some(id) = self.call_of(at, call) {
                    self.lab.send(id, bytes);
                }
            }
            Do::Cancel(call) => {
                if let Some(id) = self.call_of(at, call) {
                    self.calls.remove(&id);
                    self.lab.cancel(id);
                }
            }
            Do::ReadFile(path) => {
                let read = match self.read_file(at, &path) {
                    os::FileAnswer::Bytes(content) => Ok(content.to_vec()),
                    other => Err(failed(&other).go_text()),
                };
                self.actions.push_back(Action::Program(at, In::File(read)));
            }
            Do::ReadTree(path, name) => {
                let read = self.read_tree(at, &path, &name);
                self.actions.push_back(Action::Program(at, In::File(read)));
            }
            Do::WriteFile(path, bytes) => {
                let wrote = match self.write_file(at, &path, bytes) {
                    os::FileAnswer::Done => Ok(Vec::new()),
                    other => Err(failed(&other).go_text()),
                };
                if let (Ok(_), Some(child)) = (&wrote, self.child_mut(at)) {
                    child.changed_files = true;
                }
                self.actions.push_back(Action::Program(at, In::File(wrote)));
            }
            Do::Sleep(ms) => self.set_timer(ms.saturating_mul(1_000), Timer::Program(at)),
            Do::Out(bytes) => self.program_writes(at, bytes, false),
            Do::Err(bytes) => self.program_writes(at, bytes, true),
            Do::Redraw(lines) => {
                // on standard output or error: the program knows that it is a terminal
                if let Some(child) = self.child_mut(at) {
                    child.display.redraw(&lines);
                    self.actions.push_back(Action::Draw(at, lines));
                }
            }
            Do::Screen(lines) => self.actions.push_back(Action::Full(at, lines)),
            Do::ReadInput => self.reads_input(at),
            Do::ReadLine { echo } => {
                if let Some(terminal) = self.terminals.get_mut(&at.terminal) {
                    terminal.reading =
                        Some(Reading { session: at.session, ticket: at.ticket, echo });
                }
            }
            Do::Raw(on) => {
                if let Some(terminal) = self.terminals.get_mut(&at.terminal) {
                    terminal.raw = on.then_some((at.session, at.ticket));
                }
            }
            Do::Note(note) => self.program_notes(at, note),
            Do::Needs(images) => self.offer_stand_ins(at, &images, AfterOffer::Repeat),
            Do::NoEffect(things) => self.note(at.terminal, things),
            Do::Kind(kind) => {
                if let Some(child) = self.child_mut(at).filter(|it| !it.kinds.contains(&kind)) {
                    child.kinds.push(kind.clone());
                }
                self.remember(kind);
            }
            Do::Deploy(event) => self.follow_deployment(at, event),
            Do::Exit(status) => self.actions.push_back(Action::End(at, status)),
        }
    }

    fn call_of(&mut self, at: At, call: docker::Call) -> Option<lab::CallId> {
        match &self.child_mut(at)?.program {
            Program::Docker { calls, .. } => calls.get(&call).copied(),
            _ => None,
        }
    }

    /// Reads a file as a program names it: on its machine, from its directory.
    fn read_file(&mut self, at: At, path: &str) -> os::FileAnswer {
        if !path.ends_with('/') {
            return self.file(at, path, os::FileAsk::Read);
        }
        let patterns = vec!["*".to_owned(), ".[!.]*".to_owned()];
        match self.file(at, path, |cwd| os::FileAsk::Glob { cwd, patterns }) {
            os::FileAnswer::Paths(lists) => {
                let names = lists.into_iter().flatten().map(|name| name + "\n");
                os::FileAnswer::Bytes(names.collect::<String>().into_bytes().into())
            }
            other => other,
        }
    }

    /// Packs a directory that a program names.
    fn read_tree(&mut self, at: At, path: &str, name: &str) -> Result<Vec<u8>, String> {
        match self.file(at, path, os::FileAsk::Entry) {
            os::FileAnswer::Entry(entry) => match os::tar::members(name, &entry) {
                Ok(members) => Ok(os::tar::pack(&members)),
                Err(damage) => {
                    let why = damage.go_text();
                    why.note.iter().for_each(|note| self.program_notes(at, (**note).clone()));
                    Err(why.plain())
                }
            },
            other => Err(failed(&other).go_text()),
        }
    }

    /// Writes a file likewise. A name that ends in a slash is a directory, given as a tar archive.
    pub(super) fn write_file(&mut self, at: At, path: &str, bytes: Vec<u8>) -> os::FileAnswer {
        if !path.ends_with('/') {
            return self.file(at, path, |path| os::FileAsk::Write { path, bytes, append: false });
        }
        self.file(at, path, |path| os::FileAsk::Unpack { path, archive: bytes })
    }

    fn file(
        &mut self,
        at: At,
        path: &str,
        ask: impl FnOnce(String) -> os::FileAsk,
    ) -> os::FileAnswer {
        let place = self.locate(at, path);
        let (user, now) = (self.user_at(at), self.now());
        let answer =
            place.and_then(|(on, path)| self.lab.serve_files_as(on, &ask(path), &user, now));
        answer.unwrap_or(os::FileAnswer::Failed(os::Errno::NoEnt))
    }

    /// The machine and the absolute path of a file that a program names.
    pub(super) fn locate(&self, at: At, path: &str) -> Option<(lab::Machine, String)> {
        let session = self.session(at.terminal, at.session)?;
        Some((session.machine, os::absolute(&session.children.get(&at.ticket)?.cwd, path)))
    }
}

/// Why a file was not read or written.
pub(super) const fn failed(answer: &os::FileAnswer) -> os::Errno {
    match answer {
        os::FileAnswer::Failed(why) => *why,
        _ => os::Errno::NoEnt,
    }
}
