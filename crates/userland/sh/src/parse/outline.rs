//! The simple commands of a text with their places in it, for those who inspect or edit a line
//! without running it. The parser notes them as it goes, so they agree with what the shell runs.

use super::{Kind, ParseError, Parsed, Parser};
use crate::syntax::{List, ParamOp, Part, Redirect, RedirectKind, Word};
use std::ops::Range;

/// What the parser has found in a text, up to its first mistake.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    /// In the order in which they begin.
    pub calls: Vec<Call>,
    /// The mistake.
    pub error: Option<ParseError>,
    /// The text ends before its last quotation does.
    pub ends_in_quotes: bool,
}

/// A simple command that starts a program.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Call {
    /// The program and its arguments, without quotes and unexpanded. A variable is written
    /// `${NAME}`, and a substitution `$(…)`.
    pub words: Vec<String>,
    /// The bytes of each word in the text. They are empty within backticks and here-documents.
    pub spans: Vec<Range<usize>>,
    /// The files behind `<`.
    pub reads: Vec<String>,
    /// The files behind `>` and `>>`. Those of a loop or a group count for its last command.
    pub writes: Vec<String>,
    /// It stands behind a `|`.
    pub is_piped: bool,
    /// It stands in a substitution.
    pub is_nested: bool,
    /// It stands in a `while` loop.
    pub is_in_while: bool,
}

impl Call {
    /// Its first word.
    #[must_use]
    pub fn program(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    /// Its words as its text has them, with their quotes.
    #[must_use]
    pub fn written<'t>(&self, text: &'t str) -> Vec<&'t str> {
        self.spans.iter().map(|span| &text[span.clone()]).collect()
    }

    /// Drops the words before the one at this index.
    pub fn start_at(&mut self, index: usize) {
        self.words.drain(..index);
        self.spans.drain(..index);
    }
}

impl Outline {
    /// Reads a text as bash does.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let mut parser = Parser { outline: Some(Self::default()), ..Parser::new(text, Kind::Bash) };
        let error = parser.whole().err();
        let mut outline = Self { error, ..parser.outline.unwrap_or_default() };
        outline.calls.retain(|call| !call.words.is_empty());
        // The parser counts characters.
        let bytes = Vec::from_iter(text.char_indices().map(|(at, _)| at));
        let byte = |at: usize| bytes.get(at).copied().unwrap_or(text.len());
        for span in outline.calls.iter_mut().flat_map(|call| &mut call.spans) {
            *span = byte(span.start)..byte(span.end);
        }
        outline
    }
}

impl Parser {
    /// The index that the next call will have.
    pub(super) fn next_call(&self) -> usize {
        self.outline.as_ref().map_or(0, |outline| outline.calls.len())
    }

    pub(super) fn begin_call(&mut self) -> usize {
        let index = self.next_call();
        if let Some(outline) = &mut self.outline {
            outline.calls.push(Call::default());
        }
        index
    }

    pub(super) fn call(&mut self, index: usize) -> Option<&mut Call> {
        self.outline.as_mut()?.calls.get_mut(index)
    }

    pub(super) fn note_word(&mut self, index: usize, word: &Word, span: Range<usize>) {
        let Some(call) = self.call(index) else { return };
        call.words.push(text(word));
        call.spans.push(span);
    }

    pub(super) fn note_redirect(&mut self, index: usize, redirect: &Redirect) {
        let Some(call) = self.call(index) else { return };
        match redirect.kind {
            RedirectKind::Read => call.reads.push(text(&redirect.target)),
            RedirectKind::Write | RedirectKind::Append => call.writes.push(text(&redirect.target)),
            RedirectKind::Duplicate | RedirectKind::Text => {}
        }
    }

    /// Reads a construct, and marks the calls in it even if it is incomplete.
    pub(super) fn marking<T>(
        &mut self,
        mark: fn(&mut Call),
        read: impl FnOnce(&mut Self) -> Parsed<T>,
    ) -> Parsed<T> {
        let first = self.next_call();
        let found = read(self);
        if let Some(outline) = &mut self.outline {
            outline.calls[first..].iter_mut().for_each(mark);
        }
        found
    }

    /// Takes the calls of a text that was cut out of this one.
    pub(super) fn adopt(&mut self, inner: Option<Outline>) {
        let Some((outline, inner)) = self.outline.as_mut().zip(inner) else { return };
        for mut call in inner.calls {
            call.spans.fill(0..0);
            outline.calls.push(Call { is_nested: true, ..call });
        }
    }

    pub(super) fn open_quote(&mut self) -> ParseError {
        if let Some(outline) = &mut self.outline {
            outline.ends_in_quotes = true;
        }
        ParseError::Incomplete
    }
}

fn text(word: &Word) -> String {
    let commands = |list: &List| Vec::from_iter(list.iter().map(|item| &*item.text)).join("; ");
    let parts = word.0.iter().map(|part| match part {
        Part::Text(text) | Part::Quoted(text) => text.clone(),
        Part::Home => "~".to_owned(),
        Part::Param { param, .. } if param.op == ParamOp::Plain => format!("${{{}}}", param.name),
        Part::Command { list, .. } | Part::Process { list, .. } => format!("$({})", commands(list)),
        Part::Param { .. } | Part::Arith { .. } | Part::Refused(_) => "${…}".to_owned(),
        Part::Remark(_) => String::new(),
    });
    parts.collect()
}
