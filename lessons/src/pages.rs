//! The pages that stand beside the published laboratory: one for each lesson in each language.

use locale::Language;

/// The laboratory's own document. It and its translations list all other pages.
pub const INDEX: &str = "index.html";
/// The list of all pages for search engines.
pub const SITEMAP: &str = "sitemap.xml";
/// The picture that a chat shows beside a link to any page.
pub const PREVIEW: &str = "preview.png";

/// The beginning of a document that has those pages beside it.
pub const WITH_PAGES: &str = "<html data-pages";

const BEGIN: &str = "<!--pages-->";
const END: &str = "<!--/pages-->";

/// The page of a lesson's file in a language.
#[must_use]
pub fn name(file: &str, language: Language) -> String {
    language.file(&[file.trim_end_matches(".md"), ".html"].concat())
}

/// Marks a piece of a document as one that [`bare`] takes out.
#[must_use]
pub fn marked(html: &str) -> String {
    [BEGIN, html, END].concat()
}

/// The laboratory's document for a copy that has neither our pages nor our address.
#[must_use]
pub fn bare(document: &str) -> String {
    let Some((before, mut rest)) = document.split_once(WITH_PAGES) else { return document.into() };
    let mut out = [before, "<html"].concat();
    while let Some((kept, marked)) = rest.split_once(BEGIN) {
        out += kept;
        rest = marked.split_once(END).map_or(marked, |(_, after)| after);
    }
    out + rest
}
