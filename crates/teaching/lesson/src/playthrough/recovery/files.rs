//! The files that a learner has edited on a branch that they leave.

use crate::work::Owned;
use os::files::FileTree;
use terminal::{MachineFile, Workbench};

/// People keep their files below these folders.
const PERSONAL: [&str; 6] = ["/root", "/home", "/etc", "/srv", "/opt", "/tmp"];
/// Programs keep their own files in folders with these names.
const OF_PROGRAMS: [&str; 3] = ["/.docker/", "/.git/", "/.ssh/"];

/// A file with the text that it had on the branch that was left.
#[derive(Clone, Debug)]
pub(in crate::playthrough) struct LeftFile {
    pub(in crate::playthrough) file: MachineFile,
    pub(in crate::playthrough) text: String,
    /// Its text after going back. Once the learner has written another one, that must stay.
    pub(in crate::playthrough) earlier: Option<String>,
}

/// The personal texts of one workbench that the machines of an earlier one lack.
pub(in crate::playthrough) fn edited(left: &Workbench, earlier: &Workbench) -> Vec<LeftFile> {
    let mut edited = Vec::new();
    for machine in &earlier.view().machines {
        let Some(disk) = left.lab().files(machine.machine) else { continue };
        for path in personal_paths(disk) {
            let file = MachineFile { machine: machine.name.clone(), path };
            if let Some(Owned::Text { file, text }) = Owned::text_of(file, left)
                && earlier.file_text(&file).as_ref() != Some(&text)
            {
                edited.push(LeftFile { earlier: earlier.file_text(&file), file, text });
            }
        }
    }
    // To recover an emptied file would only repeat the damage.
    edited.retain(|left| !left.text.is_empty() || left.earlier.is_none());
    edited
}

fn personal_paths(disk: &FileTree) -> Vec<String> {
    let mut paths = Vec::new();
    for folder in PERSONAL {
        let files = disk.walk(folder).into_iter().filter(|(_, stat)| !stat.dir);
        paths.extend(files.map(|(below, _)| format!("{folder}{below}")));
    }
    paths.retain(|path| !OF_PROGRAMS.iter().any(|folder| path.contains(folder)));
    paths
}
