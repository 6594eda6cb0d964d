//! Makes elements without `html!`, which writes several times as much code for each of them.

use locale::{Language, say};
use yew::prelude::*;
use yew::virtual_dom::VTag;

pub(super) fn tag(
    name: &'static str,
    attributes: &[(&'static str, &str)],
    children: Vec<Html>,
) -> Html {
    let mut tag = VTag::new(name);
    for (name, value) in attributes {
        tag.add_attribute(name, (*value).to_owned());
    }
    tag.add_children(children);
    tag.into()
}

pub(super) fn text(name: &'static str, text: &str) -> Html {
    with(name, &[], text)
}

pub(super) fn with(name: &'static str, attributes: &[(&'static str, &str)], text: &str) -> Html {
    tag(name, attributes, vec![text.to_owned().into()])
}

pub(super) fn of(language: Language, some: usize, all: usize) -> String {
    say!(language => "files.some-of-all", some, all)
}

/// A table that scrolls sideways where it has no room.
pub(super) fn table(label: &str, rows: Vec<Html>) -> Html {
    let table = tag("table", &[("class", "tbl")], vec![tag("tbody", &[], rows)]);
    tag("div", &[("role", "group"), ("aria-label", label), SCROLLS], vec![table])
}

pub(super) fn tr(cells: Vec<Html>) -> Html {
    tag("tr", &[], cells)
}

/// Some browsers let the keyboard scroll a box only if it is a stop of Tab.
pub(super) const SCROLLS: (&str, &str) = ("tabindex", "0");

/// What opens behind a click on its summary.
pub(super) fn folded(name: &str, summary: &str, mut content: Vec<Html>) -> Html {
    content.insert(0, text("summary", summary));
    tag("details", &[("data-part", name)], content)
}
