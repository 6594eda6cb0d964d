//! The learner's own certificate. It is made as a teacher makes it: all kept work goes into one
//! file, and that file is counted.

use crate::action::{Effect, Form, show_screen};
use crate::state::{Counted, Screen, State};
use crate::wire::Order;
use yew::AttrValue;

/// The certificate that is shown.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Certificate {
    /// The learner's name; empty until one is given.
    pub(crate) name: String,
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
            let name = match certificate.name.as_str() {
                "" => locale::text!(state.language => "page.your-name"),
                name => name,
            };
            let gather = Effect::Desk(Order::Share(Form::Certificate(name.to_owned())));
            show_screen(state, Screen::Certificate).into_iter().chain([gather]).collect()
        }
        Certify::Name(name) => {
            name.trim().clone_into(&mut certificate.name);
            let keep = Effect::Keep("name", certificate.name.clone());
            follow(state, Certify::Open).into_iter().chain([keep]).collect()
        }
        Certify::Gathered(file) => {
            certificate.proof = file.clone().into();
            vec![Effect::Desk(Order::Certify(file))]
        }
        Certify::Counted(counted) => {
            certificate.counted = counted;
            Vec::new()
        }
    }
}
