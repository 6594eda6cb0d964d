//! Puts uploaded files on a machine.

use super::OpenLab;
use authoring::file_import::{self, Handed};
use grading::has_ending;
use lesson::work::UserInput;
use locale::say;
use terminal::WorkbenchInput;
use wire::files::{Read, Told, refused};
use wire::{FromWorker, Notice};

const fn tell(told: Told) -> FromWorker {
    FromWorker::Notice(Notice::Files(told))
}

impl OpenLab {
    /// The files that were handed in, with those inside each ZIP. A ZIP that answers an offer gives
    /// none.
    fn unpacked(&mut self, machine: &str, files: Vec<Read>) -> Vec<Handed> {
        let mut all = Vec::new();
        for file in files {
            let is_zip = has_ending(&file.path, "zip") && !file.in_folder();
            let inside = file.bytes.and_then(|bytes| match is_zip {
                true => Handed::all_in_zip(&bytes),
                false => Ok(vec![Handed::new(&file.path, Ok(bytes))]),
            });
            match inside {
                Ok(inside) if inside.is_empty() => self.out.push(tell(Told::Empty)),
                Ok(inside) if is_zip && self.supply_from_zip(machine, &inside) => {}
                Ok(inside) => all.extend(inside),
                Err(why) => self.out.push(FromWorker::Notice(refused(&file.path, &why))),
            }
        }
        all
    }

    /// This notice stays until it is closed, unlike that about the files which have come.
    pub(super) fn tell_of_omissions(&mut self, told: Option<String>) {
        self.out.extend(told.map(Notice::Plain).map(FromWorker::Notice));
    }

    pub(crate) fn put_files(&mut self, machine: &str, files: Vec<Read>) {
        let (files, omissions) = file_import::choose_with_reasons(self.unpacked(machine, files));
        self.tell_of_omissions(omissions.told());
        let dir =
            self.workbench().directory(machine).unwrap_or("/root").trim_end_matches('/').to_owned();
        let (mut there, mut backups) = (Vec::new(), Vec::new());
        for Handed { path, bytes, .. } in files {
            let Ok(bytes) = bytes else { continue };
            // A folder is named once, without its files.
            let top = [&dir, "/", path.split_inclusive('/').next().unwrap_or_default()].concat();
            let (path, content) = ([&dir, "/", &path].concat(), bytes.clone());
            backups.extend(self.back_up(machine, &path, &content));
            let input =
                WorkbenchInput::PutFile { machine: machine.into(), path: path.clone(), content };
            self.act(UserInput::Workbench(input));
            // The workbench does not say when a folder of that name stands in the way.
            if self.content(machine, &path) == Some(bytes) {
                there.push(top);
            } else {
                self.out.push(tell(Told::NotPut(machine.into(), path)));
            }
        }
        there.dedup();
        if !there.is_empty() {
            self.out.push(tell(Told::Put(machine.into(), there.join(", "))));
        }
        if !backups.is_empty() {
            let told = say!("files.backed-up", paths = backups.join(", "));
            self.out.push(FromWorker::Notice(Notice::Plain(told)));
        }
    }

    fn content(&self, machine: &str, path: &str) -> Option<Vec<u8>> {
        let lab = self.workbench().lab();
        lab.files(lab.machine(machine)?)?.read(path).ok()
    }

    /// Copies a file that is about to get other content, because undo skips uploads. Gives the
    /// copy's path.
    fn back_up(&mut self, machine: &str, path: &str, new: &[u8]) -> Option<String> {
        let content = self.content(machine, path).filter(|old| old != new)?;
        let mut path = format!("{path}~");
        while self.content(machine, &path).is_some_and(|other| other != content) {
            path.push('~');
        }
        let input =
            WorkbenchInput::PutFile { machine: machine.into(), path: path.clone(), content };
        self.act(UserInput::Workbench(input));
        Some(path)
    }
}
