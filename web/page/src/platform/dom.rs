//! Measuring, selecting, focusing, downloading.

use gloo::events::{EventListener, EventListenerOptions};
use js_sys::Array;
use wasm_bindgen::prelude::*;
use web_sys::{
    Blob, BlobPropertyBag, ClipboardEvent, Element, HtmlAnchorElement, HtmlDocument, HtmlElement,
    HtmlInputElement, HtmlTextAreaElement, KeyboardEvent, ResizeObserver, Url,
};

/// The selector of the open terminal's log. The runner of wasm tests reads its results from
/// `#output`, so the log has another id there.
pub(crate) const OPEN_LOG: &str = if cfg!(test) { "#terminal-log" } else { "#output" };

/// Watches an element's size while it lives.
pub(crate) struct Resize {
    observer: ResizeObserver,
    _call: Closure<dyn FnMut()>,
}

impl Drop for Resize {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// Calls at once and whenever the element's size changes.
pub(crate) fn on_resize(element: &Element, call: impl FnMut() + 'static) -> Option<Resize> {
    let call = Closure::<dyn FnMut()>::new(call);
    let observer = ResizeObserver::new(call.as_ref().unchecked_ref()).ok()?;
    observer.observe(element);
    Some(Resize { observer, _call: call })
}

/// How many characters fit into a terminal: columns and rows. Needs its `.probe` of ten letters.
pub(crate) fn characters(log: &Element) -> Option<(u32, u32)> {
    let probe = log.query_selector(".probe").ok()??;
    let letter = probe.get_bounding_client_rect();
    let pane = log.parent_element()?;
    if letter.width() < 1.0 || pane.client_width() < 60 {
        return None;
    }
    // The rows' padding left and right, and a scroll bar whether it shows or not: the width must
    // not depend on how much has been printed.
    let width = f64::from(pane.client_width()) - 58.0;
    let columns = (width * 10.0 / letter.width()).max(20.0);
    // Below the log stand the prompt and the keys; what Tab offers comes and goes. The prompt
    // counts with its label's one row, however long the line is.
    let mut height = pane.client_height();
    let mut below = log.next_element_sibling();
    while let Some(element) = below {
        if element.class_name() != "choices" {
            height -=
                element.query_selector("label").ok()?.as_ref().unwrap_or(&element).client_height();
        }
        below = element.next_element_sibling();
    }
    let rows = (f64::from(height) / letter.height().max(8.0)).max(4.0);
    // Both are small and positive here.
    #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "whole characters")]
    Some((columns as u32, rows as u32))
}

/// An element's inner size in whole CSS pixels.
pub(crate) fn size(element: &Element) -> (u32, u32) {
    let whole = |n: i32| u32::try_from(n).unwrap_or(0);
    (whole(element.client_width()), whole(element.client_height()))
}

/// Where a field's selection starts and ends, in UTF-16 units.
pub(crate) fn selection(field: &HtmlTextAreaElement) -> (u32, u32) {
    let at = |place: Result<Option<u32>, JsValue>| place.ok().flatten().unwrap_or(0);
    (at(field.selection_start()), at(field.selection_end()))
}

/// UTF-16 units before the character number `cursor`.
pub(crate) fn utf16(line: &str, cursor: u32) -> u32 {
    let before = line.chars().take(cursor as usize);
    before.map(|c| u32::try_from(c.len_utf16()).unwrap_or(1)).sum()
}

/// Characters before a place given in UTF-16 units.
pub(crate) fn characters_before(line: &str, units: u32) -> u32 {
    let mut left = units as usize;
    let mut count = 0;
    for c in line.chars() {
        if left < c.len_utf16() {
            break;
        }
        left -= c.len_utf16();
        count += 1;
    }
    count
}

/// Whether some text of the page is selected.
pub(crate) fn page_selection() -> bool {
    let selection = gloo::utils::window().get_selection().ok().flatten();
    selection.is_some_and(|s| !s.is_collapsed())
}

/// The text of a paste.
pub(crate) fn pasted(event: &web_sys::Event) -> Option<String> {
    let event: &ClipboardEvent = event.dyn_ref()?;
    event.clipboard_data()?.get_data("text").ok()
}

/// The first element of the page that fits a selector.
pub(crate) fn find(css: &str) -> Option<Element> {
    gloo::utils::document().query_selector(css).ok()?
}

pub(super) fn matches_media(query: &str) -> bool {
    gloo::utils::window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}

pub(super) fn is_touch() -> bool {
    matches_media("(pointer: coarse)")
}

/// Puts the focus into the open prompt. On a touch screen that would raise a keyboard which nobody
/// has asked for, so the log takes the focus, and `web/keys.js` passes a real keyboard's keys on.
pub(crate) fn focus_prompt() {
    let would_raise = is_touch() && find("[data-terminal-input]:focus").is_none();
    focus(find(if would_raise { OPEN_LOG } else { "#prompt" }));
}

/// A phone's keyboard goes with the cursor.
pub(crate) fn lower_keyboard() {
    if let Some(field) = find(":focus").and_then(|field| field.dyn_into::<HtmlElement>().ok()) {
        let _ = field.blur();
    }
}

/// A press on a button leaves the cursor in its field, so that a phone's keyboard stays.
pub(crate) fn keep_cursor(press: web_sys::MouseEvent) {
    let target = press.target().and_then(|target| target.dyn_into::<Element>().ok());
    if target.is_some_and(|target| matches!(target.closest("button"), Ok(Some(_)))) {
        press.prevent_default();
    }
}

/// Whether a field or a button has the focus.
pub(crate) fn has_focus() -> bool {
    matches!(gloo::utils::document().query_selector(":focus"), Ok(Some(_)))
}

/// Brings the tab of the open terminal into view, where the tabs have no room.
pub(crate) fn reveal_tab() {
    let tab = gloo::utils::document().query_selector(".term [aria-selected=true]").ok().flatten();
    let Some(tab) = tab else { return };
    let left = |element: &Element| element.get_bounding_client_rect().left();
    if let Ok(Some(row)) = tab.closest(".tabs") {
        row.scroll_by_with_x_and_y(left(&tab) - left(&row) - 60.0, 0.0);
    }
}

/// Whether the reader has asked for less motion.
pub(crate) fn wants_stillness() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

/// Scrolls the map to what is chosen on it, or to the step that is shown.
pub(crate) fn reveal_chosen() {
    if let Ok(Some(chosen)) = gloo::utils::document().query_selector(".canvas :is(.hl, .here)") {
        let top = |element: &Element| element.get_bounding_client_rect().top();
        if let Ok(Some(stage)) = chosen.closest("figure") {
            stage.scroll_by_with_x_and_y(0.0, (top(&chosen) - 8.0 - top(&stage)).min(0.0));
        }
        reveal_end(&chosen);
    }
}

/// Scrolls the lesson or the map just so far that the end of one of its elements is in sight.
pub(crate) fn reveal_end(element: &Element) {
    let bottom = |element: &Element| element.get_bounding_client_rect().bottom();
    if let Ok(Some(pane)) = element.closest(".body, .mapwrap figure") {
        pane.scroll_by_with_x_and_y(0.0, (bottom(element) + 8.0 - bottom(&pane)).max(0.0));
    }
}

/// Parts of the page that come into view by themselves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Title,
    /// The lesson's text, where it was being read.
    Lesson,
    Hint,
    Solution,
    /// The question at this place in the open step.
    Question(usize),
    /// What follows a right answer: the question at this place, or else the prompt.
    AfterAnswer(Option<usize>),
    /// The result of a finished step.
    Result,
    /// The heading of the step that is open.
    Step,
    /// The step at this place, among those that the lesson's pane has folded.
    PassedStep(usize),
    /// The heading behind the last step.
    End,
    /// The heading of the screen that has taken the lab's place.
    Screen,
    /// The progress of a rehearsal, above its report.
    Rehearsal,
    RehearsalQuestion,
    /// The recorder's answer, and the step that it is about.
    Recorded,
    /// The address line of the small browser.
    Address,
    /// The question among the notices.
    Asked,
    /// The button of the open menu.
    Menu,
    /// The button of what the map's pane shows.
    View,
    /// The tab of the open terminal.
    Machine,
    /// The switch beside the traffic's strip.
    Traffic,
    /// The place so many pixels down a screen, where a person has left it.
    Scrolled(i32),
}

/// Brings a part of the page into view.
pub(crate) fn reveal(part: Part) {
    // At a large zoom the whole page scrolls in the pane's place.
    let page = find("[data-bars=scrolling]").and(find(":root"));
    let pane = page.clone().or_else(|| find(".lesson .body"));
    let (css, share) = match part {
        Part::Title => return pane.iter().for_each(|pane| pane.set_scroll_top(0)),
        Part::Lesson => return focus(find(".lesson .body")),
        Part::Screen => return focus(find(".screen h2, .class h2")),
        Part::Rehearsal => return focus(find("[data-rehearsal]")),
        Part::RehearsalQuestion => return focus(find(".rehearsal-question")),
        Part::Address => return offer_address(),
        Part::Asked => return focus(find(".banner:last-child .say-what > [tabindex]")),
        Part::Menu => return focus(find(".hang > [aria-expanded=true]")),
        Part::View => return focus(find(".mapbar [aria-pressed=true]")),
        Part::Machine => return focus(find(".term [aria-selected=true]")),
        Part::Traffic => return focus(find(".traffic [role=switch]")),
        Part::Scrolled(top) => return find(".screen").iter().for_each(|it| it.set_scroll_top(top)),
        Part::End => return focus(find("[data-lesson-finished] h2")),
        // Someone who answered the last question goes on from there. A prompt keeps its cursor, and
        // so does a choice, since choosing must not move the focus (WCAG 3.2.2).
        Part::Result if find(":focus:not(.guide *), .choice :focus").is_some() => match page {
            Some(_) => (".result", 0.0),
            None => return,
        },
        Part::Result => return focus(find("[data-continue]")),
        Part::Recorded => {
            // The button that was pressed has lost the focus while it was disabled.
            focus(find(".recorder [role=status]").filter(|_| find(":focus:enabled").is_none()));
            (".take.now", 0.0)
        }
        Part::AfterAnswer(_) if find(".ask .line :focus").is_none() => return,
        Part::AfterAnswer(None) => return focus_prompt(),
        Part::Question(place) | Part::AfterAnswer(Some(place)) => return reveal_question(place),
        Part::PassedStep(place) => return reveal_passed_step(place),
        Part::Step => (".step.now", 0.0),
        Part::Hint => ("[data-hint]:last-child", 0.5),
        Part::Solution => ("[data-solution]", 0.5),
    };
    if let Some((element, pane)) = find(css).zip(pane) {
        let top = pane.get_bounding_client_rect().top().max(0.0);
        let below = element.get_bounding_client_rect().top() - top;
        pane.scroll_by_with_x_and_y(0.0, below - f64::from(pane.client_height()) * share);
    }
}

fn reveal_passed_step(place: usize) {
    let Some(steps) = find("[data-steps-done]") else { return };
    let _ = steps.set_attribute("open", "");
    let heading = find(&format!("[data-steps-done] > .old:nth-of-type({}) > h3", place + 1));
    heading.iter().for_each(Element::scroll_into_view);
    focus(heading);
}

fn reveal_question(place: usize) {
    let css = format!(".now .ask:nth-of-type({})", place + 1);
    find(&css).iter().for_each(enter_question);
}

/// Brings a question into view, and puts the focus on its first control.
pub(crate) fn enter_question(question: &Element) {
    focus(question.query_selector("input, textarea, [data-show-choices]").ok().flatten());
    reveal_end(question);
}

/// Puts the focus into the prompt of the terminal that was clicked. The row of keys works without a
/// phone's keyboard and does not bring it.
pub(crate) fn focus_terminal(click: &web_sys::Event) {
    let target = click.target().and_then(|target| target.dyn_into::<Element>().ok());
    if target.is_some_and(|target| matches!(target.closest("button"), Ok(None))) {
        focus(field_at(click));
    }
}

/// Scrolls the terminal that was clicked to the beginning of its last answer.
pub(crate) fn show_answer(click: &web_sys::Event) {
    let button = click.target().and_then(|target| target.dyn_into::<Element>().ok());
    if let Some(log) = button.and_then(|button| button.closest(".log").ok()?)
        && let Ok(Some(block)) = log.query_selector(".block:not(:has(~ .block))")
    {
        let top = |element: &Element| element.get_bounding_client_rect().top();
        log.scroll_by_with_x_and_y(0.0, top(&block) - top(&log));
    }
}

/// Scrolls a log so that its last answer shows the first row that has met a check, and its table
/// from the heading on if both fit. Gives the new `scrollTop`. Any other answer is left alone.
pub(crate) fn rest_at_answer(log: &Element) -> Option<i32> {
    /// The button that leads to the end covers so many pixels of the log's foot.
    const FOOT: f64 = 44.0;
    let block = log.query_selector(".block:not(:has(~ .block))").ok()??;
    let first = block.query_selector(".tabular .head, .met").ok()??;
    // A heading that sticks to the log's edge would not tell where its table begins.
    log.set_scroll_top(-log.scroll_height());
    let place = |css| Some(block.query_selector(css).ok()??.get_bounding_client_rect());
    let mut top = first.get_bounding_client_rect().top();
    if let Some(met) = place(".met") {
        let below_heading = met.top() - place(".head").map_or(0.0, |head| head.height());
        let is_too_low = met.bottom() - top > f64::from(log.client_height()) - FOOT;
        top = if is_too_low { below_heading } else { top.min(below_heading) };
    }
    log.scroll_by_with_x_and_y(0.0, top - log.get_bounding_client_rect().top());
    Some(log.scroll_top())
}

/// Fills the small browser's address line with its `data-offer`, which typing then replaces.
fn offer_address() {
    let Some(field) = find("#address") else { return };
    let input: &HtmlInputElement = field.unchecked_ref();
    input.set_value(&field.get_attribute("data-offer").unwrap_or_default());
    input.select();
    focus(Some(field));
}

pub(super) fn focus(field: Option<Element>) {
    if let Some(field) = field.and_then(|field| field.dyn_into::<HtmlElement>().ok()) {
        // A field that is not shown cannot have it.
        let _ = field.focus();
    }
}

/// The prompt of the terminal in which something happens.
fn field_at(event: &web_sys::Event) -> Option<Element> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let terminal = target.closest("[data-terminal]").ok()??;
    terminal.query_selector("[data-terminal-input]").ok()?
}

fn text_area(id: &str) -> Option<HtmlTextAreaElement> {
    gloo::utils::document().get_element_by_id(id)?.dyn_into().ok()
}

/// Puts the focus into a field of several lines, with the cursor behind so many UTF-16 units.
pub(crate) fn put_cursor(id: &str, units: u32) {
    let Some(field) = text_area(id) else { return };
    // A browser brings the cursor into sight when the focus comes.
    let _ = field.blur();
    let _ = field.set_selection_range(units, units);
    let _ = field.focus();
}

/// Like [`put_cursor`], when the page has been drawn.
pub(crate) fn put_cursor_soon(id: &'static str, units: u32) {
    gloo_timers::callback::Timeout::new(0, move || put_cursor(id, units)).forget();
}

/// The column of a terminal's row that lies at a distance from the window's left edge.
pub(crate) fn column_at(inside: &Element, x: i32) -> Option<u16> {
    let text = inside.closest(".row").ok()??.first_element_child()?.get_bounding_client_rect();
    let letters = inside.closest(".log").ok()??.query_selector(".probe").ok()??;
    let letter = letters.get_bounding_client_rect().width() / 10.0;
    Some(((f64::from(x) - text.left()) / letter).round() as u16)
}

/// Today's date, as it is written in a language.
pub(crate) fn today(language: locale::Language) -> String {
    js_sys::Date::new_0().to_locale_date_string(language.tag(), &JsValue::UNDEFINED).into()
}

/// The content of a `meta` element of the document.
pub(crate) fn meta(name: &str) -> Option<String> {
    let element = gloo::utils::document().query_selector(&format!("meta[name={name}]")).ok()??;
    element.get_attribute("content")
}

/// Opens the browser's window for printing.
pub(crate) fn print() {
    // A browser that refuses says so itself.
    let _ = gloo::utils::window().print();
}

/// Sets an attribute of the document's root.
pub(crate) fn set_root(name: &str, value: &str) {
    if let Some(root) = gloo::utils::document().document_element() {
        // The names are ours and valid.
        let _ = root.set_attribute(name, value);
    }
}

/// Says whether the page still owes the answer to something that a person did. Programs that drive
/// the page wait for that.
pub(crate) fn set_busy(busy: bool) {
    if let Some(root) = gloo::utils::document().document_element() {
        let _ = root.toggle_attribute_with_force("data-unanswered", busy);
    }
}

/// Loads the page anew.
pub(crate) fn reload() {
    // A browser that refuses leaves the page as it is.
    let _ = gloo::utils::window().location().reload();
}

/// An attribute of the document's root.
pub(crate) fn root(name: &str) -> Option<String> {
    gloo::utils::document().document_element()?.get_attribute(name)
}

/// Names the page after what is open.
pub(crate) fn set_title(name: &str) {
    let title = if name.is_empty() { "Enxame".to_owned() } else { [name, " – Enxame"].concat() };
    gloo::utils::document().set_title(&title);
}

/// Opens an address in a tab that knows nothing of this one.
pub(crate) fn open_tab(address: &str) {
    // A browser that refuses says so itself.
    let _ =
        gloo::utils::window().open_with_url_and_target_and_features(address, "_blank", "noopener");
}

/// Puts a text where a paste takes it from. Plain http has no `navigator.clipboard`: there the text
/// goes into a copy that the page itself asks for.
pub(crate) fn copy(text: &str) {
    let navigator = gloo::utils::window().navigator();
    let clipboard = js_sys::Reflect::get(&navigator, &"clipboard".into());
    if let Ok(clipboard) = clipboard.and_then(JsCast::dyn_into::<web_sys::Clipboard>) {
        // Whether it went well is seen when it is pasted.
        let _ = clipboard.write_text(text);
        return;
    }
    let (document, text) = (gloo::utils::document(), text.to_owned());
    let options = EventListenerOptions::enable_prevent_default();
    let _fills = EventListener::new_with_options(&document, "copy", options, move |event| {
        if let Some(data) = event.dyn_ref().and_then(ClipboardEvent::clipboard_data) {
            let _ = data.set_data("text/plain", &text);
            event.prevent_default();
        }
    });
    let _ = document.unchecked_into::<HtmlDocument>().exec_command("copy");
}

/// Offers bytes as a file.
pub(crate) fn download(name: &str, bytes: &[u8]) -> Result<(), JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(match name.rsplit('.').next() {
        Some("zip") => "application/zip",
        Some("tar") => "application/x-tar",
        // A browser would add `.txt` to the name of a text, and a Dockerfile has no ending.
        _ => "application/octet-stream",
    });
    let parts = Array::of1(&js_sys::Uint8Array::from(bytes));
    let blob = Blob::new_with_u8_array_sequence_and_options(&parts, &options)?;
    let address = Url::create_object_url_with_blob(&blob)?;
    let link: HtmlAnchorElement = gloo::utils::document().create_element("a")?.unchecked_into();
    link.set_href(&address);
    link.set_download(name);
    link.click();
    Url::revoke_object_url(&address)
}

/// Milliseconds of the browser's own clock, for budgets of a frame only.
pub(crate) fn milliseconds() -> f64 {
    gloo::utils::window().performance().map_or(0.0, |p| p.now())
}

/// Whether a key opens the browser's search.
pub(crate) fn searches(key: &KeyboardEvent) -> bool {
    let with = key.ctrl_key() || key.meta_key();
    key.key() == "F3" || (with && key.key() == "f")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_outside_the_basic_plane_take_two_units() {
        assert_eq!(utf16("a😀b", 2), 3);
        assert_eq!(characters_before("a😀b", 3), 2);
        assert_eq!(characters_before("ção", 2), 2);
    }
}
