//! A program's questions about the files of its container.

use crate::engine::nfs::{Program, RETRY_US};
use crate::engine::volume::mount_table;
use crate::engine::{Engine, Job, Key};
use api::{ContainerId, Timestamp};
use apps::Input;
use os::users::User;
use os::{Errno, FileAnswer, FileAsk};
use sim::Streams;

/// A question that may have to wait for an NFS server.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Question {
    key: Key,
    /// A container that has started again has another process under the same key.
    pid: u32,
    /// The program's own number for the question.
    number: u64,
    ask: FileAsk,
    user: User,
    since: Timestamp,
}

impl Engine {
    /// The answer, unless it comes later.
    pub(super) fn ask_files(
        &mut self,
        key: &Key,
        number: u64,
        (ask, user): (FileAsk, User),
        now: Timestamp,
    ) -> Option<Input> {
        let id = self.container_of(key)?;
        if self.nfs.mounts.is_empty() {
            return Some(Input::File(number, self.serve_files(key, id, &ask, &user, now)));
        }
        let pid = self.process_mut(key)?.pid;
        self.ask_beside_nfs(Question { key: key.clone(), pid, number, ask, user, since: now }, now)
    }

    pub(in crate::engine) fn ask_files_again(
        &mut self,
        question: Question,
        now: Timestamp,
        rng: &mut Streams,
    ) {
        let key = question.key.clone();
        if let Some(answer) = self.ask_beside_nfs(question, now) {
            self.resume(&key, answer, now, rng);
        }
    }

    fn ask_beside_nfs(&mut self, question: Question, now: Timestamp) -> Option<Input> {
        let Question { key, pid, number, ask, user, since } = &question;
        let id = self.container_of(key)?;
        self.process_mut(key).filter(|process| process.pid == *pid)?;
        if self.awaited_server(Some(id), ask, now.since_us(*since)).is_some() {
            self.after(now, RETRY_US, Job::Files(Box::new(question)));
            return None;
        }
        let program = Program::InContainer(id, user.ids());
        let answer = self
            .within_exports(program, ask, &|engine| engine.serve_files(key, id, ask, user, now));
        Some(Input::File(*number, answer))
    }

    fn serve_files(
        &mut self,
        key: &Key,
        id: ContainerId,
        ask: &FileAsk,
        user: &User,
        now: Timestamp,
    ) -> FileAnswer {
        if let Some(answer) = self.serve_kernel_files(id, ask, now) {
            return answer;
        }
        if let FileAsk::Lock(folder) = ask {
            return self.lock(key, id, folder);
        }
        if let FileAsk::Read(path) = ask
            && mount_table::PATHS.contains(&path.as_str())
            && let Some(table) = self.mount_table(id)
        {
            return FileAnswer::Bytes(table.into_bytes().into());
        }
        let disk = self.disk_for(ask);
        let host = self.container(id).map(|container| &container.config.host);
        let groups = host.map(|host| host.group_add.clone()).unwrap_or_default();
        let served = self.change_view(id, |tree| {
            let (answer, doubt) = sh::serve_user(tree, ask, disk, (user, &groups), now);
            // An added group may be what lets the user read.
            let reading =
                sh::note_on_reading(tree, ask, &answer, user).filter(|_| groups.is_empty());
            (answer, doubt.or(reading))
        });
        let (answer, note) = served.unwrap_or_else(|error| (refusal(ask, error), None));
        if let Some(note) = note {
            self.note(key, note, now);
        }
        answer
    }
}

/// The answer to a question that a mount refuses.
pub(in crate::engine) fn refusal(ask: &FileAsk, error: Errno) -> FileAnswer {
    let FileAsk::Tool { argv, .. } = ask else { return FileAnswer::Failed(error) };
    let err = not_done(argv, error).into_bytes();
    FileAnswer::Tool { out: Vec::new(), err, notes: Vec::new(), status: 1, changed: false }
}

/// What a tool says when a mount refuses its change.
fn not_done(argv: &[String], error: Errno) -> String {
    let name = argv.first().map_or("", String::as_str);
    let path = argv.last().map_or("", String::as_str);
    match name {
        "rm" => format!("rm: cannot remove '{path}': {error}\n"),
        "dd" => {
            let path = argv.iter().find_map(|word| word.strip_prefix("of=")).unwrap_or(path);
            format!("dd: error writing '{path}': {error}\n")
        }
        "touch" if error == Errno::Access => format!("touch: cannot touch '{path}': {error}\n"),
        "chown" if error == Errno::NotPermitted => {
            format!("chown: changing ownership of '{path}': {error}\n")
        }
        "mkdir" => format!("mkdir: cannot create directory '{path}': {error}\n"),
        _ => format!("{name}: {path}: {error}\n"),
    }
}
