//! What the page shows of a lab beside its view: the open file, Docker's error in a file, the log
//! of a clicked service, and the images of machines without a swarm.

use super::OpenLab;
use super::watcher::Watcher;
use api::{Task, TaskState};
use lesson::explanations::file_error::FileError;
use lesson::work::{TimedInput, UserInput};
use support::Rc;
use terminal::{Finished, Workbench, WorkbenchInput};
use web_common::tasks::{same_slot, tasks_of};
use wire::files::{FOR_MACHINE, Told};
use wire::{Content, FromWorker, Log, Notice, Opened, Path, Picked};

/// The most names of a folder that are listed.
const ENTRIES: usize = 500;
/// The lines of a log that are shown.
const LOG: usize = 8;

impl OpenLab {
    /// A folder as a file to download, or the notice that there is none.
    pub(crate) fn packed(&self, Path { machine, path }: &Path) -> FromWorker {
        match self.workbench().packed(machine, path) {
            Some((file, bytes)) => FromWorker::Archive(file, bytes),
            None => {
                FromWorker::Notice(Notice::Plain(locale::say!("page.folder.failed", path, machine)))
            }
        }
    }

    /// What stands at a path.
    pub(super) fn opened(&self, at: &Path) -> Opened {
        let machine =
            self.workbench().view().machine(&at.machine).filter(|it| it.powered && !it.frozen);
        let Some(files) = machine.and_then(|it| self.workbench().lab().files(it.machine)) else {
            return Opened { at: at.clone(), content: Content::Off, ..Opened::default() };
        };
        let path = terminal::absolute(
            self.workbench().directory(&at.machine).unwrap_or("/root"),
            &at.path,
        );
        let content = match files.stat(&path) {
            Ok(stat) if stat.dir => Content::Folder,
            Ok(stat) if stat.size > FOR_MACHINE as u64 => Content::Unfit,
            Ok(_) => {
                let text = files.read(&path).ok().and_then(|bytes| String::from_utf8(bytes).ok());
                text.filter(|it| !it.contains(['\0', '\x7f'])).map_or(Content::Unfit, Content::Text)
            }
            Err(_) => Content::New,
        };
        let folder =
            if content == Content::Folder { path } else { terminal::absolute(&path, "..") };
        let names = files.list(&folder).unwrap_or_default().into_iter().take(ENTRIES);
        let entry = |name: String| {
            let is_folder = files.is_dir(&terminal::absolute(&folder, &name));
            (name, is_folder)
        };
        let mut entries: Vec<_> = names.map(entry).collect();
        entries.sort_by_key(|(_, is_folder)| !is_folder);
        Opened { at: at.clone(), folder, entries, content }
    }

    /// Saves each text whose file has not changed since it was typed.
    pub(crate) fn save_edits(&mut self, mut edits: Vec<wire::Edit>, form: wire::Form) {
        edits.retain(|edit| {
            let is_safe = match self.opened(&edit.at).content {
                Content::Text(in_file) => !edit.conflicts_with(&in_file),
                content @ (Content::New | Content::Folder | Content::Unfit | Content::Off) => {
                    content == Content::New
                }
            };
            let (Path { machine, path }, text) = (edit.at.clone(), edit.text.clone());
            if is_safe {
                self.take_input(WorkbenchInput::SaveFile { machine, path, text });
            }
            holds(self.workbench(), &edit.at.machine, &edit.at.path, &edit.text)
        });
        self.out.push(FromWorker::EditsSaved(edits, form));
    }

    /// Tells the page of a file that the editor could not save.
    pub(super) fn check_saved(&mut self) {
        if let Some(UserInput::Workbench(WorkbenchInput::SaveFile { machine, path, text })) =
            self.inputs().last().map(|act| &act.input)
            && !holds(self.workbench(), machine, path, text)
        {
            self.out.push(FromWorker::Notice(Notice::Files(Told::NotPut(
                machine.clone(),
                path.clone(),
            ))));
        }
    }

    /// After a work is played, the page shows the editor or the browser if the work ended there.
    pub(super) fn last_bench(&self) -> Option<FromWorker> {
        let TimedInput { input, .. } = self.inputs().iter().rfind(|act| act.input.runs())?;
        if let UserInput::Workbench(WorkbenchInput::SaveFile { machine, path, .. }) = input {
            return Some(FromWorker::File(Path { machine: machine.clone(), path: path.clone() }));
        }
        matches!(input, UserInput::Workbench(WorkbenchInput::Browse(_)))
            .then_some(FromWorker::Browser)
    }

    /// The end of the log that tells most about a clicked task or service: its own, or else that of
    /// the task which failed last.
    pub(super) fn log(&self, picked: &Picked) -> Option<Log> {
        let view = self.workbench().view();
        let swarm = view.swarm.as_ref()?;
        let (service, own) = match picked {
            Picked::Machine(_) => return None,
            Picked::Service(name) => (swarm.service(name)?, None),
            Picked::Task(id) => {
                let task = swarm.tasks.iter().find(|task| task.id == *id)?;
                (swarm.service(&task.service_annotations.name)?, Some(task))
            }
        };
        let mut tasks = tasks_of(swarm, service);
        tasks.retain(|task| own.is_none_or(|own| same_slot(own, task)));
        let lacks = service.running < service.desired;
        let is_own = |task: &Task| own.is_some_and(|own| own.id == task.id);
        tasks.sort_by_key(|it| (!is_own(it), !(lacks && it.status.state == TaskState::Failed)));
        tasks.into_iter().find_map(|task| {
            let machine = view.machine_of(task.node_id?).filter(|it| it.powered)?;
            let engine = self.workbench().lab().at(machine.machine)?.engine();
            let log = engine.log_of(task.status.container.as_ref()?.id);
            let said =
                log.iter().filter(|line| line.note.is_some() || !line.text.trim().is_empty());
            let mut shown = Log { machine: machine.name.clone(), lines: vec![], notes: vec![] };
            for line in said.rev().take(LOG) {
                match line.note.as_deref() {
                    Some(note) => shown.notes.insert(0, note.clone()),
                    None => shown.lines.insert(0, line.text.trim().into()),
                }
            }
            (!shown.lines.is_empty() || !shown.notes.is_empty()).then_some(shown)
        })
    }

    /// The tags of each machine's images. A swarm's map has no room for them.
    pub(super) fn images(&self) -> Vec<Vec<String>> {
        let lab = self.workbench().lab();
        let nodes = lab.nodes().filter(|_| lab.view().swarm.is_none());
        let tags = |all: Vec<api::ImageSummary>| all.into_iter().flat_map(|it| it.repo_tags);
        nodes.map(|node| tags(node.engine().image_summaries()).collect()).collect()
    }
}

impl Watcher {
    /// Docker's error stands in a file until the file changes, or a command goes through.
    pub(super) fn note_file_errors(&mut self, workbench: &Workbench, finished: &[Finished]) {
        for command in finished {
            if command.failed() {
                self.annals.error =
                    FileError::of(command, workbench).map(Rc::new).or(self.annals.error.take());
            } else if let Some(error) = &self.annals.error
                && (command.changes_state
                    || !holds(workbench, &error.machine, &error.path, &error.text))
            {
                self.annals.error = None;
            }
        }
    }
}

fn holds(workbench: &Workbench, machine: &str, path: &str, text: &str) -> bool {
    let lab = workbench.lab();
    let bytes = lab.machine(machine).and_then(|it| lab.files(it)?.read(path).ok());
    bytes.is_some_and(|bytes| bytes == text.as_bytes())
}
