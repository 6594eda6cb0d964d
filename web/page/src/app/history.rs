//! The address and the title follow what the page shows, and the page follows links, Back and
//! Forward.
//!
//! So a link is an ordinary anchor with the address of a `Destination`, and no feature touches the
//! history. A page in a frame replaces its address instead of adding one.

use crate::platform::dom::{self, Part};
use crate::platform::{frame, location, offline};
use crate::shared::{Destination, Notice};
use crate::state::Action;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use lesson::work::{LESSON_LINK, LINK};
use locale::Language;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, MouseEvent};
use yew::Callback;

/// The page's part in the browser's history.
pub(super) struct History {
    /// The place that the address was made for.
    named: Option<Destination>,
    /// The language that it was made in, since a lesson has a page in each.
    language: Language,
    /// That place may still turn out to be another one, which then takes its entry.
    is_unsettled: bool,
    /// This build cannot open the page's link, so the place that opens instead leaves the address.
    keeps_link: bool,
    title: Option<String>,
    _moves: EventListener,
}

impl History {
    /// `opening` has the actions that came of the page's first address.
    pub(super) fn new(dispatch: Callback<Action>, opening: &[Action]) -> Self {
        let keeps_link = opening.iter().any(may_need_newer_build);
        if keeps_link {
            offline::await_build_for_link();
        }
        let moves = EventListener::new(&window(), "popstate", move |_| {
            let address = location::whole();
            // `web/boot.js` loads the page anew for a link that was put behind the address.
            let Some(place) = Destination::of(&address).filter(|_| !address.contains('#')) else {
                return;
            };
            let left_at = window().history().and_then(|it| it.state()).ok();
            dispatch.emit(Action::Go(place));
            if let Some(top) = left_at.and_then(|state| state.as_f64()) {
                dispatch.emit(Action::Reveal(Part::Scrolled(top as i32)));
            }
        });
        Self {
            named: None,
            language: Language::reader(),
            is_unsettled: true,
            keeps_link,
            title: None,
            _moves: moves,
        }
    }

    /// Lets the address name a place, which `is_coming` or is there. A lab in a course's frame
    /// keeps the address that the course gave it.
    pub(super) fn name(&mut self, place: Destination, is_coming: bool) {
        let was_unsettled = std::mem::replace(&mut self.is_unsettled, is_coming);
        let had_language = std::mem::replace(&mut self.language, Language::reader());
        if std::mem::take(&mut self.keeps_link) {
            self.named = Some(place);
            return;
        }
        let is_same = self.named.as_ref() == Some(&place);
        // What a link brings is kept only once its lab has opened. Until then a reload needs it.
        let needs_link = is_coming && location::asked(&[LINK, LESSON_LINK]).is_some();
        if is_same && had_language == self.language || frame::is_held() || needs_link {
            return;
        }
        let (now, address) = (location::whole(), place.address());
        // After Back or Forward the address has moved first.
        if is_same || was_unsettled || Destination::of(&now) != self.named {
            location::replace(&address, &JsValue::NULL);
        } else {
            let screen = document().query_selector(".screen").ok().flatten();
            location::replace(&now, &screen.map(|screen| screen.scroll_top()).into());
            location::push(&address);
        }
        (self.named, self.title) = (Some(place), None);
    }

    pub(super) fn entitle(&mut self, title: String) {
        if self.title.as_ref() != Some(&title) {
            dom::set_title(self.title.insert(title));
        }
    }
}

const fn may_need_newer_build(action: &Action) -> bool {
    matches!(action, Action::Notice(Notice::UnknownLesson { .. } | Notice::BadWork { newer: true }))
}

/// The place that a click leads to inside the page. A click that asks for another tab, and a link
/// to elsewhere, are left to the browser.
pub(super) fn followed(click: &MouseEvent) -> Option<Destination> {
    let is_plain = !(click.ctrl_key() || click.meta_key() || click.shift_key() || click.alt_key());
    let target: Element = click.target()?.dyn_into().ok()?;
    let link = target.closest("a:not([target])").ok()?.filter(|_| is_plain)?;
    Destination::of(&link.get_attribute("href")?).inspect(|_| click.prevent_default())
}
