//! The views that have an address.
//!
//! One of our lessons is its page, such as `NAME.html` or `NAME.en.html`. Every other view is a
//! query behind the page's own address, which needs nothing of a host.

use super::Screen;
use crate::lessons::{self, own_course};
use crate::platform::location;
use crate::storage::Slot;
use locale::Language;

/// Where a link leads, and where Back returns to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Destination {
    Lab(Slot),
    /// The free lab that was open last.
    FreeLab,
    Screen(Screen),
}

/// The places with a query of their own.
const QUERIES: [(&str, Destination); 9] = [
    ("lab=livre", Destination::FreeLab),
    ("stack=", Destination::Screen(Screen::Rehearsal)),
    ("tela=curso", Destination::Screen(Screen::Home)),
    ("tela=professores", Destination::Screen(Screen::Teachers)),
    ("tela=turma", Destination::Screen(Screen::Class)),
    ("tela=montar-curso", Destination::Screen(Screen::Builder)),
    ("tela=certificado", Destination::Screen(Screen::Certificate)),
    ("tela=revisar", Destination::Screen(Screen::Revision)),
    ("tela=resumo", Destination::Screen(Screen::Summary)),
];

impl Destination {
    /// The learner's own work in a lesson, which is named with or without `.md`.
    pub(crate) fn lesson(name: &str) -> Self {
        let file = [name.trim_end_matches(".md"), ".md"].concat();
        Self::Lab(Slot::from_key(lessons::meant(&file)))
    }

    pub(crate) fn address(&self) -> String {
        let base = location::base();
        let query = |key: &str, value: &str| {
            let value = String::from(js_sys::encode_uri_component(value));
            [&base, key, &value.replace("%20", "+").replace("%2C", ",")].concat()
        };
        match self {
            Self::Lab(Slot::Lesson(file)) if lessons::find(file).is_some() => {
                let page = course::pages::name(file, Language::reader());
                match has_page(file) {
                    true => [location::folder_and_name(&base).0, &page].concat(),
                    false => {
                        query("?licao=", own_course::name_in_course(file).trim_end_matches(".md"))
                    }
                }
            }
            // Whoever gets this address gets the same machines.
            Self::Lab(slot @ Slot::Linked(name)) if slot.is_shape() => query("?cluster=", name),
            Self::Lab(slot) => query("?lab=", &slot.key()),
            Self::FreeLab | Self::Screen(_) => {
                let own = QUERIES.into_iter().find(|(_, place)| place == self);
                [base.as_str(), "?", own.map_or("", |(query, _)| query)].concat()
            }
        }
    }

    /// The place of an address that [`Self::address`] has made. Other sites may have added to it.
    pub(crate) fn of(address: &str) -> Option<Self> {
        let of_part = |part: &str| {
            let own = QUERIES.into_iter().find(|(query, _)| *query == part);
            own.map(|(_, place)| place).or_else(|| match part.split_once('=')? {
                ("licao", name) => Some(Self::lesson(name)),
                ("cluster", shape) => Some(Self::Lab(Slot::Linked(shape.to_owned()))),
                ("lab", key) => Some(Self::Lab(Slot::from_key(key))),
                _ => None,
            })
        };
        location::query(address)[1..].split('&').find_map(of_part).or_else(|| {
            // Some hosts take `.html` off an address.
            let name = location::folder_and_name(address).1.trim_end_matches(".html");
            // `web/boot.js` has taken the language from the name.
            let file = Language::of_file(&[name, ".md"].concat()).0;
            (location::has_lesson_pages() && lessons::known(&file)).then(|| Self::lesson(&file))
        })
    }
}

/// A translation's name and a former name have no page, and a teacher's copy of the site has none.
fn has_page(file: &str) -> bool {
    let is_todays = lessons::find(file).is_some_and(|lesson| {
        lesson.file == file && lesson.languages.contains(&Language::reader())
    });
    is_todays && own_course::get().is_none() && location::has_lesson_pages()
}
