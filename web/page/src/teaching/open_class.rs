//! The class that is being graded. The simulator holds its submissions and replays, and gets all of
//! the teacher's texts and decisions with each change, so no grade outlives what it was made from.

use super::building::Building;
use crate::shared::{Effect, Notice, Shared};
use grading::{Decisions, OwnFile, Role};
use locale::say;
use wire::files::{Read, refused};
use wire::{ClassInput, Counted, Export, ToWorker};

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct OpenClass {
    pub(crate) counted: Counted,
    /// The teacher's files that were chosen on the grading screen, the oldest first.
    chosen: Vec<OwnFile>,
    certificate: Option<String>,
}

#[derive(Clone, Debug)]
pub(crate) enum Grade {
    Submissions {
        files: Vec<Read>,
        is_new_class: bool,
    },
    OwnFiles(Vec<Read>),
    Decide(Decisions),
    DecisionFiles(Vec<Read>),
    /// The code of a certificate, as it was typed.
    Verify(String),
    /// The teacher's texts or decisions may have changed elsewhere.
    Refresh,
    Export(Export),
    Heard(wire::Packed<Counted>),
    Clear,
}

impl OpenClass {
    pub(super) fn reduce(
        &mut self,
        shared: &mut Shared,
        course: &Building,
        grade: Grade,
    ) -> Vec<Effect> {
        if !matches!(grade, Grade::Heard(_) | Grade::Refresh) {
            // The advice for an earlier download no longer applies.
            shared.notices.retain(|it| !matches!(it, Notice::Common(wire::Notice::Plain(_))));
        }
        let (mut effects, mut submissions) = (Vec::new(), Vec::new());
        match grade {
            Grade::Heard(_) | Grade::Refresh if self.counted == Counted::Nothing => return effects,
            Grade::Heard(counted) => {
                self.counted = counted.unpack();
                return effects;
            }
            Grade::Clear => {
                *self = Self::default();
                let nobody = ClassInput { is_new_class: true, ..ClassInput::default() };
                return vec![Effect::Workbench(ToWorker::Count(nobody))];
            }
            Grade::Export(export) => {
                let update = self.update(course, Vec::new());
                return vec![update, Effect::Workbench(ToWorker::Export(export))];
            }
            Grade::Refresh => {}
            Grade::Submissions { files, is_new_class } => {
                if is_new_class {
                    *self = Self::default();
                }
                submissions = files;
            }
            Grade::OwnFiles(files) => self.chosen.extend(files.into_iter().map(|file| OwnFile {
                text: file.text(),
                path: file.path,
                role: Role::Plain,
            })),
            Grade::Decide(decisions) => effects.push(Effect::KeepDecisions(decisions)),
            Grade::DecisionFiles(files) => {
                for file in files {
                    match file.text().and_then(|text| Decisions::from_text(&text)) {
                        Ok(decisions) => {
                            let read = say!("files.decisions.read", file = file.path);
                            shared.notices.push(Notice::plain(read));
                            effects.push(Effect::KeepDecisions(decisions));
                        }
                        Err(why) => shared.notices.push(refused(&file.path, &why).into()),
                    }
                }
            }
            Grade::Verify(code) => self.certificate = Some(code),
        }
        effects.push(self.update(course, submissions));
        effects
    }

    /// The effect adds the texts and the decisions that the browser has stored.
    fn update(&mut self, course: &Building, submissions: Vec<Read>) -> Effect {
        let is_new_class = self.counted == Counted::Nothing;
        if is_new_class {
            self.counted = Counted::Running(0, 0);
        }
        Effect::Count(ClassInput {
            is_new_class,
            submissions,
            own: course.files().chain(self.chosen.iter().cloned()).collect(),
            decisions: Decisions::default(),
            certificate: self.certificate.clone(),
        })
    }
}
