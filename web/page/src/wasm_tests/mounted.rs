//! The page's components in the test's document, used as a person uses them.

use super::{click, enter, eventually, new_simulator, start_afresh, texts_of};
use crate::app::App;
use crate::map::{self, Map};
use crate::picture::{Hues, Picture, hues};
use crate::platform::location;
use crate::shared::Shared;
use gloo::utils::document;
use std::cell::Cell;
use support::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlTextAreaElement};
use wire::Frame;
use yew::{AppHandle, Renderer};

thread_local! {
    /// A failed test drops nothing, so the next one takes its page from here.
    static MOUNTED: Cell<Option<AppHandle<App>>> = const { Cell::new(None) };
    static MAP: Cell<Option<AppHandle<Map>>> = const { Cell::new(None) };
}

pub(super) fn unmount() {
    if let Some(app) = MOUNTED.take() {
        app.destroy();
    }
    if let Some(map) = MAP.take() {
        map.destroy();
    }
}

/// Mounts the map alone, as wide as on a laptop, with one request.
pub(super) async fn mount_map(lab: &lab::Lab, story: &lesson::story::Story, step: Option<usize>) {
    let requests = Rc::new(vec![Rc::new(story.clone())]);
    let (view, survey) = (Rc::new(lab.view().clone()), Rc::new(wire::Survey::of(lab)));
    let frame = Frame { view, survey, requests, ..Frame::default() };
    mount_after(&frame, Some(map::Action::Show(story.id, step))).await;
}

/// Mounts the map of a frame in the place of whatever was mounted, and waits for its drawing.
pub(super) async fn mount_frame(frame: &Frame) {
    mount_after(frame, None).await;
}

async fn mount_after(frame: &Frame, action: Option<map::Action>) {
    unmount();
    read_all(".map", &[]).await;
    let hues = hues(&Hues::new(), &frame.survey);
    let picture = Rc::new(Picture::of_frame(frame, &hues));
    let mut shared = Shared { picture, frame: frame.clone(), ..Shared::default() };
    let mut state = map::State::default();
    state.reduce(&mut shared, map::Action::Size(map::Size { width: 982, height: 248 }));
    state.take_frame(&shared, frame);
    state.take_customer(&shared, &hues);
    if let Some(action) = action {
        state.reduce(&mut shared, action);
    }
    let props = state.props(&shared, yew::Callback::noop());
    MAP.set(Some(Renderer::<Map>::with_root_and_props(see("#app").await, props).render()));
    see("[data-machine]").await;
}

/// Opens the page in an empty browser, with this behind its address.
pub(super) async fn open(address: &str) {
    start_afresh().await;
    location::replace(&format!("/{address}"), &JsValue::NULL);
    mount().await;
}

/// Restarts the page and the simulator as a reload does: the storage and the address stay.
pub(super) async fn reload() {
    unmount();
    new_simulator().await;
    mount().await;
}

async fn mount() {
    MOUNTED.set(Some(Renderer::<App>::with_root(see("#app").await).render()));
    see("[data-simulator=here] #prompt").await;
}

pub(super) fn count(selector: &str) -> usize {
    texts_of(selector).len()
}

/// Waits for an element that holds a text.
pub(super) async fn read(selector: &str, text: &str) {
    let is_there = eventually(|| texts_of(selector).iter().any(|own| own.contains(text))).await;
    assert!(is_there, "no {selector} with {text:?} in {:?}", texts_of("#app"));
}

/// Waits until the elements of a selector have just these texts. On a busy machine Yew pauses
/// between two components, so the drawing may follow its caption a moment later.
pub(super) async fn read_all(selector: &str, texts: &[&str]) {
    eventually(|| texts_of(selector) == texts).await;
    assert_eq!(texts_of(selector), texts, "{selector}");
}

/// Waits for an element.
pub(super) async fn see(selector: &str) -> Element {
    read(selector, "").await;
    document().query_selector(selector).unwrap().unwrap()
}

pub(super) async fn press(selector: &str) {
    click(&see(selector).await);
}

pub(super) async fn fill(selector: &str, line: &str) {
    enter(&see(selector).await, line);
}

/// Types a line in the open terminal, and gives the text of its block when it has ended.
pub(super) async fn run(line: &str) -> String {
    const ENDED: &str = ".block[data-exit]:not([data-exit=''])";
    let before = count(ENDED);
    fill("#prompt", line).await;
    assert!(eventually(|| count(ENDED) > before).await, "no end of {line}: {:?}", texts_of(".log"));
    // On a busy machine the field is emptied a moment after the block is drawn. The next line would
    // until then count as an edit of this one, and lose the beginning that they share.
    assert!(eventually(|| !prompt_holds(line)).await, "{line} stays at the prompt");
    texts_of(ENDED).pop().unwrap()
}

fn prompt_holds(line: &str) -> bool {
    let field = document().get_element_by_id("prompt");
    field.is_some_and(|field| field.unchecked_into::<HtmlTextAreaElement>().value() == line)
}
