//! The screen of nano or vi. The cursor takes no room and stays in sight. A click, a tap or the
//! wheel moves it, and a swipe scrolls the text.

use super::Action;
use super::edit::Edit;
use crate::platform::dom;
use terminal::{CARET, Key};
use web_sys::Element;
use yew::prelude::*;

/// The pixels of the wheel for one line.
const NOTCH: f64 = 30.0;

/// The pixels of a swipe for one line, which is about a row's height.
const SWIPE_STEP: i32 = 18;

/// The pixels that stay visible on each side of the cursor.
const MARGIN: f64 = 40.0;

/// nano's rows above and below the text. vi has fewer, so its first lines of a swipe only move the
/// cursor.
const HEADER_ROWS: usize = 1;
const FOOTER_ROWS: usize = 2;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) screen: Vec<String>,
    /// The editor's message or mode, without the blanks around it.
    pub(super) status: Option<String>,
    /// Sends keys through the prompt's field, which first ends a word that is being composed.
    pub(super) press: Callback<Action>,
}

/// A finger on the screen.
struct Swipe {
    /// The height up to which its movement has become keys.
    y: i32,
    /// The key that it sent last.
    key: Option<Key>,
}

impl Swipe {
    /// The keys that make the text follow the finger to `y`. An editor scrolls only when its cursor
    /// leaves the screen, so each new direction first takes the cursor to the edge.
    fn move_to(&mut self, y: i32, screen: &[String]) -> Vec<Edit> {
        let lines = (self.y - y) / SWIPE_STEP;
        let Some(row) = screen.iter().position(|row| row.contains(CARET)).filter(|_| lines != 0)
        else {
            return Vec::new();
        };
        self.y -= lines * SWIPE_STEP;
        let (key, to_edge) = match lines > 0 {
            true => (Key::Down, screen.len().saturating_sub(row + 1 + FOOTER_ROWS)),
            false => (Key::Up, row.saturating_sub(HEADER_ROWS)),
        };
        let to_edge = if self.key.replace(key) == Some(key) { 0 } else { to_edge };
        vec![Edit::Key(key); to_edge + lines.unsigned_abs() as usize]
    }
}

#[component]
pub(super) fn EditorScreen(Props { screen, status, press }: &Props) -> Html {
    let (node, swipe) = (use_node_ref(), use_mut_ref(|| None));
    use_effect_with((node.clone(), screen.clone()), |(node, _)| {
        log_of(node).iter().for_each(follow_cursor);
    });
    use_effect_with(node.clone(), |node| {
        let log = log_of(node);
        move || log.iter().for_each(|log| log.set_scroll_left(0))
    });
    let press = press.clone();
    let send = Callback::from(move |edits: Vec<Edit>| {
        if !edits.is_empty() {
            press.emit(Action::Edits(edits));
        }
    });
    let row = |(number, line): (u16, &String)| {
        let onclick = send.reform(move |event: MouseEvent| {
            let text: Option<Element> = event.target_dyn_into();
            let column = text.and_then(|text| dom::column_at(&text, event.client_x()));
            Vec::from_iter(column.map(|it| Edit::Key(Key::Click(number, it))))
        });
        let is_message = status.as_deref() == Some(line.trim()) && !line.contains(CARET);
        let class = if is_message { "row whole message" } else { "row whole" };
        html! { <div {class} {onclick}>{ for pieces(line).map(piece) }</div> }
    };
    let onwheel = send.reform(|event: WheelEvent| {
        let key = if event.delta_y() < 0.0 { Key::Up } else { Key::Down };
        let lines = (event.delta_y().abs() / NOTCH).ceil().min(5.0) as usize;
        vec![Edit::Key(key); lines]
    });
    let onpointerdown = {
        let swipe = swipe.clone();
        move |event: PointerEvent| {
            let is_finger = event.pointer_type() == "touch" && event.is_primary();
            swipe.replace(is_finger.then(|| Swipe { y: event.client_y(), key: None }));
        }
    };
    let shown = screen.clone();
    let onpointermove = send.reform(move |event: PointerEvent| {
        let mut swipe = swipe.borrow_mut();
        let swipe = swipe.as_mut().filter(|_| event.pointer_type() == "touch");
        swipe.map(|swipe| swipe.move_to(event.client_y(), &shown)).unwrap_or_default()
    });
    html! {
        <div ref={node} class="editor-screen" lang="en" {onwheel} {onpointerdown} {onpointermove}>
            { for (0..).zip(screen).map(row) }</div>
    }
}

fn log_of(node: &NodeRef) -> Option<Element> {
    node.cast::<Element>()?.closest(".log").ok()?
}

/// Scrolls the log to the cursor. It returns to the lines' beginnings as soon as the cursor fits
/// there, and for a question without a cursor.
fn follow_cursor(log: &Element) {
    let Ok(Some(cursor)) = log.query_selector(".caret") else { return log.set_scroll_left(0) };
    let (cursor, frame) = (cursor.get_bounding_client_rect(), log.get_bounding_client_rect());
    let (x, scrolled) = (cursor.left() - frame.left(), f64::from(log.scroll_left()));
    let max_x = f64::from(log.client_width()) - MARGIN;
    let sideways = if x + scrolled <= max_x { -scrolled } else { x - x.min(max_x).max(MARGIN) };
    // An editor keeps three lines even where the log is lower.
    let down = (cursor.top() - frame.top()).min(0.0) + (cursor.bottom() - frame.bottom()).max(0.0);
    log.scroll_by_with_x_and_y(sideways, down);
}

/// A row's number, which may be empty, and the rest from the blank behind that number on.
pub(super) fn numbered(line: &str) -> (&str, &str) {
    let text = line.trim_start().trim_start_matches(|c: char| c.is_ascii_digit());
    let is_numbered = text.len() < line.trim_start().len() && text.starts_with(' ');
    line.split_at(if is_numbered { line.len() - text.len() } else { 0 })
}

/// A row in pieces with their classes: the line's number, then a comment or a key of YAML.
fn pieces(line: &str) -> impl Iterator<Item = (&'static str, &str)> {
    let (number, text) = numbered(line);
    let is_numbered = !number.is_empty();
    let bare = |text: &str| text.replace(CARET, "").trim().to_owned();
    let key = text.find(':').filter(|end| is_numbered && !bare(&text[..*end]).contains(' '));
    let (key, rest) = text.split_at(key.unwrap_or(0));
    let class = if is_numbered && bare(text).starts_with('#') { "comment" } else { "" };
    [("d", number), ("key", key), (class, rest)].into_iter()
}

fn piece((class, text): (&'static str, &str)) -> Html {
    match text.split_once(CARET) {
        Some((before, after)) => {
            html! { <span {class}>{ before }<i class="caret" />{ after }</span> }
        }
        None => html! { <span {class}>{ text }</span> },
    }
}
