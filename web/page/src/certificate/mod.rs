//! The learner's own certificate. It is made as a teacher makes it: all kept work goes into one
//! file, and that file is counted.

use crate::action::{Effect, Form, remember, show_screen};
use crate::files::Read;
use crate::own_course;
use crate::state::{Counted, Screen, State};
use crate::wire::Order;
use lesson::work::Student;
use yew::AttrValue;

/// The certificate that is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Certificate {
    /// The file of works that proves it.
    pub(crate) proof: AttrValue,
    pub(crate) counted: Counted,
}

/// The steps by which a certificate is made.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Certify {
    /// It is wanted, under the name that was given last.
    Open,
    /// It is wanted under this name.
    Name(String),
    /// The file of all works is there.
    Gathered(String),
    Counted(Counted),
}

/// The effects for the page.
pub(crate) fn follow(state: &mut State, certify: Certify) -> Vec<Effect> {
    let certificate = &mut state.certificate;
    match certify {
        Certify::Open => {
            certificate.counted = Counted::Running(0, 0);
            let name = match state.student.name.as_str() {
                "" => locale::text!(state.language => "page.your-name"),
                name => name,
            };
            let gather = Effect::Desk(Order::Share(Form::Certificate(name.into())));
            show_screen(state, Screen::Certificate).into_iter().chain([gather]).collect()
        }
        Certify::Name(name) => {
            let kept = remember(state, Student::new(&name, &state.student.key));
            [follow(state, Certify::Open), kept].concat()
        }
        Certify::Gathered(file) => {
            certificate.proof = file.clone().into();
            let own = own_course::get().into_iter().flat_map(|own| &own.lessons);
            let lessons = own.map(|(listed, text)| Read::of_text(listed.file, text));
            let files = lessons.chain([Read::of_text("enxame.json", &file)]);
            vec![Effect::Desk(Order::Certify(files.collect()))]
        }
        Certify::Counted(counted) => {
            certificate.counted = counted;
            Vec::new()
        }
    }
}
