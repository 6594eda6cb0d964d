//! The prompt's field is as high as its text, and its cursor stays in sight.
//!
//! Two unseen copies of the text lie behind the field and wrap as it does. The whole one gives the
//! field its height, and the other one ends in the cursor's row.

use crate::platform::dom;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A field in a box that scrolls once the text has too many rows.
pub(super) fn boxed(field: Html) -> Html {
    html! { <div class="typed"><i /><i />{ field }</div> }
}

/// Follows the field's present text and cursor.
pub(super) fn fit(field: &HtmlTextAreaElement) -> Option<()> {
    let frame = field.parent_element()?;
    let (whole, head) = (frame.first_element_child()?, field.previous_element_sibling()?);
    let text = field.value();
    let (_, end) = dom::selection(field);
    let before: String = text.chars().take(dom::characters_before(&text, end) as usize).collect();
    let mut has_changed = false;
    for (copy, text) in [(&whole, &text), (&head, &before)] {
        // WebKit would not follow an attribute that the style sheet shows with `attr()`.
        if copy.text_content().as_ref() != Some(text) {
            // Removing a node would make Chromium undo letter by letter.
            match copy.first_child() {
                Some(node) => node.set_node_value(Some(text)),
                None => copy.set_text_content(Some(text)),
            }
            has_changed = true;
        }
    }
    // Measuring makes the browser lay the page out, which would delay the answer after an Enter.
    if has_changed && !text.is_empty() {
        frame.set_scroll_top(head.client_height() - frame.client_height());
    }
    Some(())
}

/// Whether the text takes more than one row. The label before it always takes one.
pub(super) fn wraps(field: &HtmlTextAreaElement) -> bool {
    let label = field.parent_element().and_then(|frame| frame.previous_element_sibling());
    label.is_some_and(|label| field.client_height() > label.client_height() + 4)
}
