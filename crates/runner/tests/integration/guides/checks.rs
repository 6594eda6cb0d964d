//! The page of check words has the parser's words, columns and kinds of errors.

use super::page::{Page, code_spans};
use authoring::reference;
use lesson::checks::errors;

#[test]
fn the_check_words_and_the_kinds_of_errors_are_the_parsers() {
    for page in Page::reference("checks", "conferencias") {
        // The tables stand directly below the page's title.
        page.assert_generated(&reference::markdown(page.language).replace("\n### ", "\n## "));
        let kinds = page.rows().flat_map(|row| code_spans(row.key)).collect();
        page.assert_lists(&kinds, &errors::names().collect());
    }
}
