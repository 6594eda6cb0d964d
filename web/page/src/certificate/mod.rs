//! The learner's own certificate. It is made as a teacher makes it: all kept work goes into one
//! file, and that file is counted.

mod screen;

pub(crate) use screen::CertificateScreen;

use crate::lessons::own_course::{self, Own};
use crate::shared::{Effect, Intent, Screen, Shared, set};
use grading::OwnFile;
use lesson::Course;
use lesson::format::course::FILE;
use lesson::work::Student;
use wire::files::Read;
use wire::{ClassInput, Counted, Form, Purpose, ToWorker};
use yew::AttrValue;

/// The certificate that is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct State {
    /// The file of works that proves it.
    pub(crate) work_file: AttrValue,
    pub(crate) counted: Counted,
}

/// The steps by which a certificate is made.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Action {
    /// It is wanted, under the name that was given last.
    Open,
    /// It is wanted under this name.
    Name(String),
    /// The file of all works is there.
    Gathered(String),
    Counted(wire::Packed<Counted>),
}

impl State {
    pub(crate) fn reduce(&mut self, shared: &mut Shared, action: Action) -> Vec<Effect> {
        match action {
            Action::Open => {
                self.counted = Counted::Running(0, 0);
                let name = match shared.student.name.as_str() {
                    "" => locale::text!(shared.language => "page.your-name"),
                    name => name,
                };
                let gather = Effect::Workbench(ToWorker::Share(Form::All(
                    name.into(),
                    Purpose::Certificate,
                )));
                vec![Effect::Ask(Intent::Screen(Screen::Certificate)), gather]
            }
            Action::Name(name) => {
                let student = Student::new(&name, &shared.student.key);
                vec![Effect::Ask(Intent::Certificate.signed_by(student))]
            }
            Action::Gathered(file) => {
                self.work_file = file.clone().into();
                vec![Effect::Workbench(ToWorker::Certify(ClassInput {
                    own: own_course::get().map(files_of).unwrap_or_default(),
                    submissions: vec![Read::of_text("enxame.json", &file)],
                    ..ClassInput::default()
                }))]
            }
            Action::Counted(counted) => set(&mut self.counted, counted.unpack()),
        }
    }
}

/// A teacher's lessons, and a course that lists them by the names under which they are kept.
fn files_of(own: &Own) -> Vec<OwnFile> {
    let heading = format!("# {0}\n\n## {0}\n", own.course.title);
    let course =
        own.course.lessons().fold(heading, |text, file| Course::listing(&text, file, file));
    let lessons = own.lessons.iter().map(|(listed, text)| OwnFile::new(listed.file, text));
    lessons.chain([OwnFile::new(FILE, &course)]).collect()
}
