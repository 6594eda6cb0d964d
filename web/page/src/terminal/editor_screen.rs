//! The screen of nano or vi: the cursor takes no room, and a click, a tap or the wheel moves it.

use super::Action;
use super::edit::Edit;
use crate::platform::dom;
use shell::{CARET, Key};
use web_sys::Element;
use yew::prelude::*;

/// The pixels of the wheel for one line.
const NOTCH: f64 = 30.0;

/// The rows.
pub(super) fn editor_screen(screen: &[String], dispatch: &Callback<Action>) -> Html {
    let row = |(number, line): (u16, &String)| {
        let onclick = dispatch.reform(move |event: MouseEvent| {
            let text: Option<Element> = event.target_dyn_into();
            let column = text.and_then(|text| dom::column_at(&text, event.client_x()));
            Action::Edits(Vec::from_iter(column.map(|it| Edit::Key(Key::Click(number, it)))))
        });
        html! { <div class="row whole" {onclick}>{ for pieces(line).map(piece) }</div> }
    };
    let onwheel = dispatch.reform(|event: WheelEvent| {
        let key = if event.delta_y() < 0.0 { Key::Up } else { Key::Down };
        let lines = (event.delta_y().abs() / NOTCH).ceil().min(5.0) as usize;
        Action::Edits(vec![Edit::Key(key); lines])
    });
    html! { <div {onwheel} lang="en">{ for (0..).zip(screen).map(row) }</div> }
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
