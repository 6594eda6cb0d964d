//! Puts files that a person has handed in on a machine.

use super::OpenLab;
use author::archive::Unpacked;
use author::class::has_ending;
use author::intake;
use lesson::work::Deed;
use locale::say;
use shell::DeskInput;
use wire::files::{Read, Told, refused};
use wire::{News, Notice};

const fn tell(told: Told) -> News {
    News::Notice(Notice::Files(told))
}

impl OpenLab {
    /// The files that were handed in, with those inside each ZIP. A ZIP that answers an offer gives
    /// none.
    fn unpacked(&mut self, machine: &str, files: Vec<Read>) -> Vec<Unpacked> {
        let mut all = Vec::new();
        for file in files {
            let is_zip = has_ending(&file.path, "zip") && !file.in_folder();
            let inside = file.bytes.and_then(|bytes| match is_zip {
                true => intake::unzip(&bytes),
                false => Ok(vec![(file.path.clone(), Ok(bytes))]),
            });
            match inside {
                Ok(inside) if is_zip && self.supply_from_zip(machine, &inside) => {}
                Ok(inside) => all.extend(inside),
                Err(why) => self.out.push(News::Notice(refused(&file.path, &why))),
            }
        }
        all
    }

    pub(crate) fn put_files(&mut self, machine: &str, files: Vec<Read>) {
        let (files, skipped) = intake::choose(self.unpacked(machine, files));
        if let Some(paths) = skipped.listed() {
            let (each, all) = (intake::MOST_EACH / 1000, intake::MOST_ALL / 1000);
            let text = say!("files.skipped", paths, each, all, most = intake::MOST_FILES);
            self.out.push(News::Notice(Notice::Plain(text)));
        }
        let dir =
            self.desk().directory(machine).unwrap_or("/root").trim_end_matches('/').to_owned();
        let mut there = Vec::new();
        for (path, bytes) in files {
            let Ok(bytes) = bytes else { continue };
            // A folder is named once, without its files.
            let top = [&dir, "/", path.split_inclusive('/').next().unwrap_or_default()].concat();
            let (path, content) = ([&dir, "/", &path].concat(), bytes.clone());
            let input = DeskInput::PutFile { machine: machine.into(), path: path.clone(), content };
            self.act(Deed::Input(input));
            // The desk does not say when a folder of that name stands in the way.
            let lab = self.desk().lab();
            if lab.machine(machine).and_then(|m| lab.files(m)?.read(&path).ok()) == Some(bytes) {
                there.push(top);
            } else {
                self.out.push(tell(Told::NotPut(machine.into(), path)));
            }
        }
        there.dedup();
        if !there.is_empty() {
            self.out.push(tell(Told::Put(machine.into(), there.join(", "))));
        }
    }
}
