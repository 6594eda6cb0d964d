//! What a lesson takes from beside its file: figures, and terms of its course's glossary.
//!
//! A lesson travels as one text, in links, in works and in the browser's storage. So what it takes
//! is put into a comment on its last line, which Markdown does not show.

use crate::format::course::{Course, Term};
use crate::format::language::language_of;
use crate::format::markdown::Mention;
use crate::format::skim::mentions;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use locale::Language;
use serde::{Deserialize, Serialize};

/// The beginning of that comment.
const MARK: &str = "<!-- enxame-anexos ";

/// The most bytes of one figure. Each work of the lesson carries it.
pub const MAX_BYTES: usize = 100_000;

/// The beginnings of the two kinds of address that a figure may have. In an `img` element neither
/// runs a script nor fetches anything.
const PNG: &str = "data:image/png;base64,";
const SVG: &str = "data:image/svg+xml;base64,";

/// Figures and terms, each behind the name by which the lesson's text asks for it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attached {
    figures: Vec<(String, String)>,
    terms: Vec<(String, String)>,
    /// The language of the lesson, whose glossary defines its other terms.
    #[serde(skip)]
    language: Language,
}

impl Attached {
    /// The `data:` address of a figure, or the definition of a term. A term that no course of the
    /// lesson's own has defined is looked up in ours.
    #[must_use]
    pub fn get(&self, mention: &Mention) -> Option<String> {
        match mention {
            Mention::Figure(_) => {
                let is_picture = |it: &&str| it.starts_with(PNG) || it.starts_with(SVG);
                self.own(mention).filter(is_picture).map(str::to_owned)
            }
            Mention::Term(word) => {
                let ours =
                    |language| Some(Term::find(&Course::ours(language).glossary, word)?.into());
                let own = self.own(mention).map(str::to_owned);
                own.or_else(|| ours(self.language)).or_else(|| ours(Language::default()))
            }
        }
    }

    fn own(&self, mention: &Mention) -> Option<&str> {
        let (all, wanted) = match mention {
            Mention::Figure(file) => (&self.figures, file),
            Mention::Term(word) => (&self.terms, word),
        };
        all.iter().find(|(name, _)| name == wanted).map(|(_, value)| value.as_str())
    }

    fn add(&mut self, mention: Mention, value: String) {
        let (all, name) = match mention {
            Mention::Figure(file) => (&mut self.figures, file),
            Mention::Term(word) => (&mut self.terms, word),
        };
        all.retain(|(other, _)| *other != name);
        all.push((name, value));
    }
}

/// The text as its author wrote it, and what is attached to it.
#[must_use]
pub fn split(text: &str) -> (&str, Attached) {
    let parts = text.rsplit_once(MARK).and_then(|(own, rest)| {
        Some((own, serde_json::from_str(rest.trim_end().strip_suffix("-->")?).ok()?))
    });
    let (own, attached) = parts.unwrap_or((text, Attached::default()));
    (own, Attached { language: language_of(own), ..attached })
}

/// A text with the part of `attached` that it mentions.
#[must_use]
pub fn joined(text: &str, attached: &Attached) -> String {
    let mut used = Attached::default();
    for mention in mentions(text) {
        if let Some(value) = attached.own(&mention) {
            used.add(mention, value.to_owned());
        }
    }
    if used == Attached::default() {
        return text.to_owned();
    }
    // No `-->` within may end the comment.
    let json = serde_json::to_string(&used).unwrap_or_default().replace('>', "\\u003e");
    let end = if text.ends_with('\n') { "" } else { "\n" };
    format!("{text}{end}{MARK}{json}-->\n")
}

/// A lesson with the figures and terms that it mentions. `beside` reads a file by the name that the
/// lesson gives it. What is not at hand stays as it was attached before.
#[must_use]
pub fn attach(text: &str, beside: &dyn Fn(&str) -> Option<Vec<u8>>, glossary: &[Term]) -> String {
    let (text, mut attached) = split(text);
    for mention in mentions(text) {
        let value = match &mention {
            Mention::Figure(file) => beside(file).as_deref().and_then(address),
            Mention::Term(word) => Term::find(glossary, word).map(str::to_owned),
        };
        if let Some(value) = value {
            attached.add(mention, value);
        }
    }
    joined(text, &attached)
}

/// The files of the figures that a lesson shows and does not hold.
#[must_use]
pub fn missing_figures(text: &str) -> Vec<String> {
    let (text, attached) = split(text);
    let lacking = mentions(text).into_iter().filter(|it| attached.own(it).is_none());
    let file = |it| if let Mention::Figure(file) = it { Some(file) } else { None };
    lacking.filter_map(file).collect()
}

/// Whether a name is that of a figure's file beside the lesson, or in a folder below it.
#[must_use]
pub fn is_figure(file: &str) -> bool {
    let name = file.to_ascii_lowercase();
    let leaves = name.starts_with('/') || name.contains([':', '\\']) || name.contains("..");
    !leaves && matches!(name.rsplit_once('.'), Some((_, "svg" | "png")))
}

/// The `data:` address of a PNG or an SVG that is small enough.
fn address(bytes: &[u8]) -> Option<String> {
    let is_svg = || bytes.windows(4).any(|four| four == b"<svg");
    let kind = if bytes.starts_with(b"\x89PNG") { PNG } else { is_svg().then_some(SVG)? };
    (bytes.len() <= MAX_BYTES).then(|| [kind, &STANDARD.encode(bytes)].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_takes_along_what_it_mentions_and_stays_the_same_text() {
        let text = "![A](a.svg) ![B](b.png) ![C](../c.svg) [[pão]]\n";
        let term = |word: &str| Term { words: vec![word.into()], meaning: "a --> b".into() };
        let beside = |file: &str| Some(if file == "b.png" { "x" } else { "<svg/>" }.into());
        let whole = attach(text, &beside, &[term("Pão"), term("sal")]);
        let (own, attached) = split(&whole);
        assert_eq!((own, whole.matches("-->").count()), (text, 1));
        assert_eq!(attached.terms, [("pão".into(), "a --> b".into())]);
        assert_eq!(missing_figures(&whole), ["b.png"]);
        assert_eq!(attach(&whole, &|_| None, &[]), whole);
    }

    #[test]
    fn a_figure_never_leads_outside() {
        let figures = vec![("a.svg".into(), "https://example.com/a.svg".into())];
        let attached = Attached { figures, ..Attached::default() };
        assert_eq!(attached.get(&Mention::Figure("a.svg".into())), None);
    }
}
