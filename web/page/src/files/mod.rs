//! Sorts the files that a person hands to the page: one opens, several works are a class, a
//! course goes to its screen, and anything else goes to a machine.
//!
//! **Invariant:** nothing here reads a file or touches the desk.

use crate::action::Action;
use crate::building::Build;
use crate::state::{Notice, Screen};
use author::class::{belongs, has_ending};
use lesson::format::attached::{attach, missing_figures};
use lesson::format::bundle::file_name;
use lesson::format::course;
use lesson::format::encoding::{decode, document};
use lesson::format::saved::is_lesson;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

/// Bytes that go to a machine at once. They become part of the work, which the browser keeps.
pub(crate) const FOR_MACHINE: usize = 100_000;

/// A file that was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Read {
    /// Its name, behind those of the folders that came with it.
    pub(crate) path: String,
    pub(crate) bytes: Result<Vec<u8>, String>,
}

/// The purpose for which files were handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Aim {
    /// Their content tells. The machine is the one under the pointer; empty if there is none.
    Any(String),
    /// This machine, whatever they are.
    Machine(String),
    /// The class that is shown.
    Class,
    /// The course that is being made.
    Course,
    /// The rehearsal of a stack file.
    Rehearsal,
}

/// The stages that files pass through.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Files {
    /// The browser's files and folders are to be read.
    Handed(Aim, Vec<JsValue>),
    /// They go into the working directory of a machine's terminal.
    Put(String, Vec<Read>),
    /// They are counted: with the class so far, or as a new one.
    Count { files: Vec<Read>, new_class: bool },
}

impl Read {
    pub(crate) fn of_text(path: &str, text: &str) -> Self {
        Self { path: path.to_owned(), bytes: Ok(text.into()) }
    }

    pub(crate) fn is_course(&self) -> bool {
        file_name(&self.path) == course::FILE
    }

    pub(crate) fn text(&self) -> Result<String, String> {
        self.bytes.as_ref().map_err(String::clone).and_then(|bytes| decode(bytes))
    }

    pub(crate) fn size(&self) -> usize {
        self.bytes.as_ref().map_or(0, Vec::len)
    }

    pub(crate) fn in_folder(&self) -> bool {
        self.path.contains('/')
    }

    /// A cut work counts, a `daemon.json` does not.
    fn is_work(&self) -> bool {
        has_ending(&self.path, "json") && self.text().is_ok_and(|text| text.contains("\"enxame\":"))
    }

    /// Notepad and Word put `.txt` behind the name of a lesson.
    fn named_as_lesson(mut self) -> Self {
        if let Some(stem) = self.path.strip_suffix(".txt")
            && self.size() <= FOR_MACHINE
            && self.text().is_ok_and(|text| is_lesson(&text))
        {
            self.path = [stem.trim_end_matches(".md"), ".md"].concat();
        }
        self
    }

    /// Whether a person expects it to open. A document of Word does not, and says why. A README
    /// that is dropped on a machine is meant for that machine.
    fn shall_open(&self, on_machine: bool) -> bool {
        let is_lesson = || !on_machine || self.text().map_or(true, |text| is_lesson(&text));
        let is_document = || self.bytes.as_ref().is_ok_and(|bytes| document(bytes).is_some());
        !self.in_folder()
            && (has_ending(&self.path, "md") && is_lesson() || self.is_work() || is_document())
    }
}

/// Finds a lesson's figures among files, by their names.
pub(crate) fn figures(files: &[Read]) -> impl Fn(&str) -> Option<Vec<u8>> {
    |figure| files.iter().find(|it| file_name(&it.path) == file_name(figure))?.bytes.clone().ok()
}

/// A notice about a file that is not taken.
pub(crate) fn refused(path: &str, why: &str) -> Notice {
    Notice::Plain([path, ": ", why, "."].concat())
}

/// The action for files that were read.
pub(crate) fn sort_out(aim: Aim, files: Vec<Read>) -> Vec<Action> {
    let machine = match aim {
        Aim::Machine(machine) => return vec![Action::Files(Files::Put(machine, files))],
        Aim::Any(machine) => Some(machine),
        Aim::Course => return vec![Action::Build(Build::Files(files))],
        Aim::Class => None,
        Aim::Rehearsal => {
            let open = |file: &Read| match file.text() {
                Ok(text) => Action::Rehearse(crate::rehearsing::Rehearse::Text(text)),
                Err(why) => Action::Notice(refused(&file.path, &why)),
            };
            return files.first().map(open).into_iter().collect();
        }
    };
    let mut files: Vec<Read> = files.into_iter().map(Read::named_as_lesson).collect();
    let several = files.len() > 1 || files.iter().any(Read::in_folder);
    // An archive that is dropped beside all machines can only be a class.
    let is_beside = machine.as_ref().is_some_and(String::is_empty);
    let is_class = several && files.iter().any(Read::is_work)
        || is_beside && files.iter().any(|file| has_ending(&file.path, "zip"));
    match machine {
        Some(_) if !is_class && is_beside && files.iter().any(Read::is_course) => {
            vec![Action::Build(Build::Files(files))]
        }
        Some(machine) if !is_class => open_or_put(machine, files),
        machine => {
            files.retain(|file| !file.in_folder() || belongs(&file.path));
            let count = Files::Count { files, new_class: machine.is_some() };
            vec![Action::Screen(Screen::Class), Action::Files(count)]
        }
    }
}

fn open_or_put(machine: String, files: Vec<Read>) -> Vec<Action> {
    let (mut actions, mut others, mut opened) = (Vec::new(), Vec::new(), false);
    let (all, mut shown) = (files.clone(), Vec::new());
    for file in files {
        if !file.shall_open(!machine.is_empty()) {
            others.push(file);
            continue;
        }
        actions.push(match file.text() {
            Err(why) => Action::Notice(refused(&file.path, &why)),
            Ok(_) if opened => Action::Notice(Notice::Files(Told::OneLesson(file.path))),
            Ok(text) => {
                (opened, shown) = (true, missing_figures(&text));
                Action::Dropped { name: file.path, text: attach(&text, &figures(&all), &[]) }
            }
        });
    }
    others.retain(|file| shown.iter().all(|figure| file_name(figure) != file_name(&file.path)));
    if !others.is_empty() {
        actions.push(Action::Files(Files::Put(machine, others)));
    }
    actions
}

/// The page's messages about files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Told {
    /// These paths are on this machine.
    Put(String, String),
    /// This path could not be written on this machine.
    NotPut(String, String),
    /// This lesson came together with another one, which opened.
    OneLesson(String),
    /// With the largest of the files.
    TooLarge(String),
    TooMany,
    /// A folder holds no file.
    Empty,
    /// A folder holds nothing for the class.
    Nothing,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_txt_is_a_lesson_when_its_text_is_one() {
        let named = |text: &str| {
            Read { path: "aula.txt".into(), bytes: Ok(text.into()) }.named_as_lesson().path
        };
        assert_eq!(named("```check\nstep um\n```\n"), "aula.md");
        assert_eq!(named("\\---\ncluster: 1 manager\n\\---\n\\`\\`\\`check\n"), "aula.md");
        assert_eq!(named("Cada passo tem um bloco ```check.\n"), "aula.txt");
    }
}
