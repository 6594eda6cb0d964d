//! Records of what ended: commands of the shell's own, requests of the map.

use super::{HttpOutcome, HttpReply, Machine, Timestamp, Workbench};
use crate::display::Display;
use crate::finished::{Finished, FinishedLine};
use crate::session::At;

impl Workbench {
    /// The line that runs in a session, a command of which has ended, and when it was typed.
    pub(super) fn line_of(&mut self, terminal: Machine, session: u32) -> (String, Timestamp) {
        let Some(terminal) = self.terminals.get_mut(&terminal) else { return Default::default() };
        let mut session = session;
        loop {
            let mut running = terminal.running.iter_mut().rev();
            if let Some(running) = running.find(|r| r.session == session) {
                running.ran = true;
                return (running.line.clone(), running.started);
            }
            match terminal.sessions.get(&session).and_then(|s| s.parent) {
                Some((outer, _)) => session = outer,
                None => return Default::default(),
            }
        }
    }

    /// A command of the shell's own ended.
    pub(super) fn ran(&mut self, terminal: Machine, session: u32, ran: sh::Ran) {
        let Some(on) = self.session(terminal, session).map(|s| s.machine) else { return };
        let mut display = Display::default();
        display.feed(&ran.stdout, false);
        display.feed(&ran.stderr, true);
        self.finished_count += 1;
        let canonical = crate::finished::curl_canonical(&ran.words, |host| {
            let found = if matches!(host, "localhost" | "127.0.0.1") {
                Some(on)
            } else {
                self.lab.resolve(host)
            };
            found.map(|m| self.name(m))
        });
        let (line, typed) = self.line_of(terminal, session);
        let screen = display.text();
        self.finished.push(Finished {
            number: self.finished_count,
            machine: self.name(on),
            terminal: self.name(terminal),
            line,
            canonical,
            exit: ran.status,
            stdout: String::from_utf8_lossy(&ran.stdout).into_owned(),
            stderr: String::from_utf8_lossy(&ran.stderr).into_owned(),
            kinds: self.kinds_in(&screen),
            notes: ran.notes,
            screen,
            typed,
            started: ran.started,
            ended: self.now(),
            changes_state: false,
            changed_files: ran.changed_files,
            from_map: false,
            words: ran.words,
        });
    }

    /// A line that ended badly without any command: the shell did not understand it, or could not
    /// open a file.
    pub(super) fn refused(&mut self, line: &FinishedLine) {
        self.finished_count += 1;
        self.finished.push(Finished {
            number: self.finished_count,
            machine: line.machine.clone(),
            terminal: line.terminal.clone(),
            line: line.line.clone(),
            words: Vec::new(),
            canonical: None,
            exit: line.exit,
            stdout: String::new(),
            stderr: line.screen.clone(),
            screen: line.screen.clone(),
            kinds: Vec::new(),
            notes: line.notes.clone(),
            typed: line.started,
            started: line.started,
            ended: line.ended,
            changes_state: false,
            changed_files: false,
            from_map: false,
        });
    }

    /// A request made on the map or in the browser counts like the same request from `curl`.
    pub(crate) fn map_request(
        &mut self,
        reply: &HttpReply,
        hello: Option<&os::tls::Hello>,
        started: Timestamp,
        from: Option<Machine>,
    ) {
        let HttpReply { host: named, port, url_path: path, .. } = reply;
        let host = self.lab.resolve(named).map_or_else(|| named.clone(), |it| self.name(it));
        let url = match (hello, port) {
            (Some(_), 443) => format!("https://{named}{path}"),
            (Some(_), _) => format!("https://{named}:{port}{path}"),
            (None, 80) => format!("http://{named}{path}"),
            (None, _) => format!("http://{named}:{port}{path}"),
        };
        let answer = host::machine::net_answer(reply, false);
        let failure = sh::curl_failure(&answer, (named, *port), hello, reply.took_us / 1000);
        let (exit, body, stderr) = match (failure, &reply.outcome) {
            (Some((code, why)), _) => (code, String::new(), format!("curl: ({code}) {why}\n")),
            (None, HttpOutcome::Ok { body, .. }) => {
                (0, String::from_utf8_lossy(body).into_owned(), String::new())
            }
            (None, _) => Default::default(),
        };
        let canonical = format!("curl http://{host}:{port}{path}");
        let machine = from.map(|m| self.name(m)).unwrap_or_else(|| host.clone());
        self.finished_count += 1;
        self.finished.push(Finished {
            number: self.finished_count,
            terminal: machine.clone(),
            machine,
            line: String::new(),
            words: vec!["curl".into(), url],
            canonical: Some(canonical),
            exit,
            screen: [&*body, &stderr].concat().trim_end().to_owned(),
            notes: reply.response.iter().flat_map(|it| it.notes.clone()).collect(),
            stdout: body,
            stderr,
            kinds: Vec::new(),
            typed: started,
            started,
            ended: self.now(),
            changes_state: false,
            changed_files: false,
            from_map: true,
        });
    }

    /// Notes that nano or vi has saved a file.
    pub(super) fn note_saved(&mut self, at: At, path: &str) {
        let Some((machine, path)) = self.locate(at, path) else { return };
        let file = crate::MachineFile { machine: self.name(machine), path };
        if !self.saved.contains(&file) {
            self.saved.push(file);
        }
    }

    /// Writes a file for the page's editor, and records that as a run of nano.
    pub(crate) fn save_file(&mut self, machine: &str, path: &str, text: String) {
        let runs = self.view().machine(machine).filter(|it| it.powered && !it.frozen);
        let Some(on) = runs.map(|it| it.machine) else { return };
        let (now, path) = (self.now(), os::absolute("/", path));
        let folder = path.rsplit_once('/').map_or("", |(folder, _)| folder);
        // Without its folder the file cannot be written, and that is the failure which counts.
        let _made = self.lab.files_mut(on).map(|tree| tree.mkdir_all(folder, now));
        let write = os::FileAsk::Write { path: path.clone(), bytes: text.into(), append: false };
        let saved = matches!(self.lab.serve_files(on, &write), Some(os::FileAnswer::Done));
        self.finished_count += 1;
        self.finished.push(Finished {
            number: self.finished_count,
            terminal: machine.to_owned(),
            machine: machine.to_owned(),
            words: vec!["nano".into(), path],
            exit: i32::from(!saved),
            typed: now,
            started: now,
            ended: now,
            changed_files: saved,
            from_map: true,
            ..Finished::default()
        });
    }
}
