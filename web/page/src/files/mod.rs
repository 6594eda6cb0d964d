//! Sorts the files that a person hands to the page: one opens, several works are a class, a
//! course goes to its screen, and anything else goes to a machine.
//!
//! **Invariant:** only [`read`] reads a file, and nothing here touches the workbench.

pub(crate) mod drop;
pub(crate) mod read;

use crate::shared::{DropTarget, Intent, LabCommand, Notice, Screen, WorkCommand};
use crate::state::Action;
use crate::teaching::building::Build;
use crate::teaching::open_class::Grade;
use crate::teaching::recording::Record;
use crate::{rehearsing, teaching};
use authoring::file_import::is_zip_of_repository;
use grading::{has_ending, is_visible};
use lesson::format::attached::{attach, missing_figures};
use lesson::format::bundle::file_name;
use lesson::format::encoding::{document, is_binary};
use lesson::format::saved::is_lesson;
use wire::files::{FOR_MACHINE, Read, Told, figures, refused};
use wire::recording::Asked;

/// A truncated work counts, and a `daemon.json` does not.
fn is_work(file: &Read) -> bool {
    // The reason why a ZIP is no text takes a search through all of it.
    !file.bytes.as_deref().is_ok_and(is_binary)
        && file.text().is_ok_and(|text| grading::is_work(&text))
}

/// Notepad and Word put `.txt` behind the name of a lesson.
fn named_as_lesson(mut file: Read) -> Read {
    if let Some(stem) = file.path.strip_suffix(".txt")
        && file.size() <= FOR_MACHINE
        && file.text().is_ok_and(|text| is_lesson(&text))
    {
        file.path = [stem.trim_end_matches(".md"), ".md"].concat();
    }
    file
}

/// Whether a person expects it to open. A document of Word does not, and says why. A README
/// that is dropped on a machine is meant for that machine, and so is a ZIP.
fn shall_open(file: &Read, on_machine: bool) -> bool {
    let is_lesson = || !on_machine || file.text().map_or(true, |text| is_lesson(&text));
    let is_document = || file.bytes.as_ref().is_ok_and(|bytes| document(bytes).is_some());
    !file.in_folder()
        && !has_ending(&file.path, "zip")
        && (has_ending(&file.path, "md") && is_lesson() || is_work(file) || is_document())
}

/// The actions for files that were read.
pub(crate) fn sort_out(target: DropTarget, files: Vec<Read>) -> Vec<Action> {
    let is_recording = matches!(target, DropTarget::Recorder(_));
    let machine = match target {
        DropTarget::Machine(machine) => return vec![Action::Put(machine, files)],
        DropTarget::Any(machine) | DropTarget::Recorder(machine) => Some(machine),
        DropTarget::Course => return vec![to_course(files)],
        DropTarget::Class => None,
        DropTarget::OwnLessons => {
            return vec![to_class(Grade::OwnFiles(
                files.into_iter().map(named_as_lesson).collect(),
            ))];
        }
        DropTarget::Decisions => return vec![to_class(Grade::DecisionFiles(files))],
        DropTarget::Rehearsal => return vec![Action::Rehearse(rehearsing::Action::Files(files))],
    };
    let files: Vec<Read> = files.into_iter().map(named_as_lesson).collect();
    let several = files.len() > 1 || files.iter().any(Read::in_folder);
    // An archive that is dropped beside all machines is a class, unless it is a repository.
    let is_beside = machine.as_ref().is_some_and(String::is_empty);
    let is_class = several && files.iter().any(is_work)
        || is_beside
            && files.iter().any(|file| {
                has_ending(&file.path, "zip")
                    && !file.bytes.as_deref().is_ok_and(is_zip_of_repository)
            });
    match machine {
        Some(_) if !is_class && is_beside && files.iter().any(Read::is_course) => {
            vec![to_course(files)]
        }
        Some(machine) if !is_class => open_or_put(machine, files, is_recording),
        machine => {
            if files.iter().all(|file| file.in_folder() && !is_visible(&file.path)) {
                return vec![Action::Notice(wire::Notice::Files(Told::Nothing).into())];
            }
            let grade = Grade::Submissions { files, is_new_class: machine.is_some() };
            vec![Action::Page(Intent::Screen(Screen::Class)), to_class(grade)]
        }
    }
}

const fn to_class(grade: Grade) -> Action {
    Action::Teach(teaching::Action::Grade(grade))
}

fn to_course(mut files: Vec<Read>) -> Action {
    // The builder knows the course's file by its usual name, and an editor may have added capitals.
    for file in files.iter_mut().filter(|file| file.is_course()) {
        file.path.make_ascii_lowercase();
    }
    Action::Teach(teaching::Action::Build(Build::Files(files)))
}

fn open_or_put(machine: String, files: Vec<Read>, is_recording: bool) -> Vec<Action> {
    let (mut actions, mut others, mut opened) = (Vec::new(), Vec::new(), false);
    let (all, mut shown) = (files.clone(), Vec::new());
    for file in files {
        if !shall_open(&file, !machine.is_empty()) {
            others.push(file);
            continue;
        }
        actions.push(match file.text() {
            Err(why) => Action::Notice(refused(&file.path, &why).into()),
            Ok(_) if opened => Action::Notice(Notice::files(Told::OneLesson(file.path))),
            Ok(text) => {
                (opened, shown) = (true, missing_figures(&text));
                let text = attach(&text, &figures(&all), &[]);
                if is_recording && has_ending(&file.path, "md") && is_lesson(&text) {
                    let asked = Asked::File { name: file.path, text };
                    Action::Teach(teaching::Action::Record(Record::Ask(asked)))
                } else if grading::is_work(&text) {
                    Action::custody(WorkCommand::Receive(text))
                } else if all.len() > 1 && has_ending(&file.path, "md") && !is_lesson(&text) {
                    Action::labs(LabCommand::page(&file.path, text, all.clone()))
                } else {
                    Action::labs(LabCommand::dropped(&file.path, text))
                }
            }
        });
    }
    others.retain(|file| shown.iter().all(|figure| file_name(figure) != file_name(&file.path)));
    if !others.is_empty() {
        actions.push(Action::Put(machine, others));
    }
    actions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_course_page_is_imported_with_the_files_that_came_with_it() {
        let files = vec![Read::of_text("s.yml", "services:\n"), Read::of_text("p.md", "# A\n")];
        let actions = sort_out(DropTarget::Any(String::new()), files.clone());
        let Action::Page(Intent::Labs(order)) = &actions[0] else { panic!("no import") };
        assert_eq!(*order, LabCommand::page("p.md", "# A\n".to_owned(), files));
    }

    #[test]
    fn a_txt_is_a_lesson_when_its_text_is_one() {
        let named = |text: &str| named_as_lesson(Read::of_text("aula.txt", text)).path;
        assert_eq!(named("```check\nstep um\n```\n"), "aula.md");
        assert_eq!(named("\\---\ncluster: 1 manager\n\\---\n\\`\\`\\`check\n"), "aula.md");
        assert_eq!(named("Cada passo tem um bloco ```check.\n"), "aula.txt");
    }
}
