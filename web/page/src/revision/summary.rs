//! The takeaways and the commands of the finished lessons, as one sheet to print.

use crate::lessons::{self, course};
use crate::platform::dom;
use crate::widgets::prose;
use lesson::revision::Summary;
use locale::{Language, say, text};
use yew::prelude::*;

/// The sentence above the sheet, and the sheet.
pub(super) fn sheet(context: &prose::Context, summaries: &[Summary]) -> (String, Html) {
    let language = context.language;
    if summaries.is_empty() {
        return (say!(language => "page.revision.no-summary"), Html::default());
    }
    let mut ordered = Vec::from_iter(summaries);
    ordered.sort_by_cached_key(|summary| {
        let file = lessons::find(&summary.file)?.file;
        course().lessons().position(|own| own == file)
    });
    let section = |summary: &Summary| {
        html! {
            <section class="prose" data-summary={summary.file.clone()}>
                <h3>{ &summary.title }</h3>
                { super::to_read(context, &summary.takeaway) }
                <ul class="commands">{ for summary.commands.iter().map(|line| html! {
                    <li><code>{ prose::words(line) }</code></li>
                }) }</ul>
            </section>
        }
    };
    let sheet = html! {
        <article class="summary">
            <p class="c-2">{ &course().title }</p>{ for ordered.into_iter().map(section) }</article>
    };
    (say!(language => "page.revision.summary", count = summaries.len()), sheet)
}

pub(super) fn print_button(language: Language, summaries: &[Summary]) -> Html {
    html! {
        <button type="button" class="btn p" data-print="" disabled={summaries.is_empty()}
            onclick={|_| dom::print()}>{ text!(language => "page.certificate.print") }</button>
    }
}
