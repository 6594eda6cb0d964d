//! From words to fields: parameters, command outputs, arithmetic, splitting, patterns.
//!
//! Command substitutions are found beforehand ([`substitutions`]) and run by the frames; their
//! outputs come in here in the same order, so that nothing in expansion has to wait.

mod param;
mod pattern;

use super::arith;
use super::array::{OVERHEAD, no_memory};
use super::env::Env;
use super::syntax::{List, ParamOp, Part, Word};
use api::Complaint;
use std::collections::VecDeque;
use support::Rc;

/// A character and whether it was quoted: quoted ones are no pattern and do not split.
type Glyph = (char, bool);

/// A field before patterns are looked up.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Field {
    glyphs: Vec<Glyph>,
    /// Even an empty field stays if it was quoted.
    quoted: bool,
}

impl Field {
    pub(crate) fn text(&self) -> String {
        self.glyphs.iter().map(|(c, _)| *c).collect()
    }

    fn is_pattern(&self) -> bool {
        self.glyphs.iter().any(|(c, quoted)| !quoted && matches!(c, '*' | '?' | '['))
    }

    /// The pattern for a look-up, quoted characters made plain; `None` if it is no pattern.
    pub(crate) fn glob(&self) -> Option<String> {
        self.is_pattern().then(|| self.pattern())
    }

    /// As a regular expression, in which quoted characters stand for themselves.
    pub(crate) fn regular_expression(&self) -> String {
        let mut out = String::new();
        for (c, quoted) in &self.glyphs {
            if *quoted && r".[]\()*+?{}|^$".contains(*c) {
                out.push('\\');
            }
            out.push(*c);
        }
        out
    }

    /// As a pattern, whether it has pattern characters or not.
    pub(crate) fn pattern(&self) -> String {
        let mut out = String::new();
        for (c, quoted) in &self.glyphs {
            if *quoted && matches!(c, '*' | '?' | '[') {
                out.extend(['[', *c, ']']);
            } else {
                out.push(*c);
            }
        }
        out
    }
}

/// Commands that run before a word is expanded.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Substitution {
    pub(crate) list: Rc<List>,
    /// `<( )`: the word gets the name of a file that holds their output.
    pub(crate) as_file: bool,
}

/// All `$( )` and `<( )` in these words, in the order in which expansion needs their output.
pub(crate) fn substitutions<'a>(words: impl IntoIterator<Item = &'a Word>) -> Vec<Substitution> {
    let mut out = Vec::new();
    for word in words {
        find(word, &mut out);
    }
    out
}

fn find(word: &Word, out: &mut Vec<Substitution>) {
    for part in &word.0 {
        match part {
            Part::Command { list, .. } | Part::Process { list, reads: false } => {
                let as_file = matches!(part, Part::Process { .. });
                out.push(Substitution { list: Rc::clone(list), as_file });
            }
            Part::Arith { word, .. } => find(word, out),
            Part::Param { param, .. } => {
                for word in param.subscript.iter().chain(operands(&param.op).into_iter().flatten())
                {
                    find(word, out);
                }
            }
            Part::Text(_)
            | Part::Quoted(_)
            | Part::Home
            | Part::Process { reads: true, .. }
            | Part::Refused(_)
            | Part::Remark(_) => {}
        }
    }
}

const fn operands(op: &ParamOp) -> [Option<&Word>; 2] {
    match op {
        ParamOp::Plain | ParamOp::Length | ParamOp::Case { .. } => [None, None],
        ParamOp::Default { word, .. }
        | ParamOp::Assign { word, .. }
        | ParamOp::Alternative { word, .. }
        | ParamOp::Error { word, .. }
        | ParamOp::Prefix { word, .. }
        | ParamOp::Suffix { word, .. } => [Some(word), None],
        ParamOp::Replace { pattern, with, .. } => [Some(pattern), Some(with)],
        ParamOp::Slice { offset, length } => [Some(offset), length.as_ref()],
    }
}

/// The bytes that the words of one command may come to.
const MAX_MADE: usize = 8 << 20;

/// Expands words in an environment; errors are bash's texts without `bash: `.
pub(crate) struct Expander<'a> {
    pub(crate) env: &'a mut Env,
    pub(crate) outputs: VecDeque<String>,
    /// What is said although the expansion goes on.
    pub(crate) remarks: Vec<Complaint>,
    /// Bytes that values have come to.
    pub(crate) made: usize,
}

type Expanded<T> = Result<T, Complaint>;

impl Expander<'_> {
    /// All fields of all words.
    pub(crate) fn fields(&mut self, words: &[Word]) -> Expanded<Vec<Field>> {
        let mut out = Vec::new();
        for word in words {
            let mut builder = Builder::default();
            self.word(word, &mut builder)?;
            out.extend(builder.finish());
        }
        Ok(out)
    }

    /// One text, not split: assignments, `case`, here-documents, redirection targets.
    pub(crate) fn text(&mut self, word: &Word) -> Expanded<String> {
        Ok(self.field(word)?.text())
    }

    /// Like [`Self::text`], with the quoting remembered for patterns.
    pub(crate) fn field(&mut self, word: &Word) -> Expanded<Field> {
        let mut builder = Builder { whole: true, ..Builder::default() };
        self.word(word, &mut builder)?;
        Ok(Field { glyphs: builder.current.glyphs, quoted: true })
    }

    fn word(&mut self, word: &Word, out: &mut Builder) -> Expanded<()> {
        for part in &word.0 {
            match part {
                Part::Text(text) => out.text(text, false),
                Part::Quoted(text) => out.text(text, true),
                Part::Home => {
                    let home = self.env.home().to_owned();
                    out.text(&home, true);
                }
                Part::Command { quoted, .. } => {
                    let output = self.outputs.pop_front().unwrap_or_default();
                    let output = output.trim_end_matches('\n').to_owned();
                    self.value(&output, *quoted, out)?;
                }
                Part::Arith { word, quoted } => {
                    let value = self.number(word)?.to_string();
                    self.value(&value, *quoted, out)?;
                }
                Part::Param { param, quoted } => self.param(param, *quoted, out)?,
                Part::Process { reads: false, .. } => {
                    out.text(&self.outputs.pop_front().unwrap_or_default(), true);
                }
                Part::Process { reads: true, .. } => {
                    let instead = api::note!("note.sh.redirect");
                    return Err(
                        api::not_modelled_but(api::note!("note.sh.as-argument"), instead).into()
                    );
                }
                Part::Refused(why) => return Err(why.clone()),
                Part::Remark(note) => self.remarks.push(note.clone().into()),
            }
        }
        Ok(())
    }

    fn value(&mut self, text: &str, quoted: bool, out: &mut Builder) -> Expanded<()> {
        let before = out.done.len();
        if quoted || out.whole {
            out.text(text, quoted);
        } else {
            out.split(text, self.env.get("IFS").unwrap_or(" \t\n"));
        }
        self.count(text.len() + (out.done.len() - before) * OVERHEAD)
    }

    fn count(&mut self, bytes: usize) -> Expanded<()> {
        self.made += bytes;
        if self.made > MAX_MADE { Err(no_memory(self.made).into()) } else { Ok(()) }
    }

    fn number(&mut self, word: &Word) -> Expanded<i64> {
        let text = self.text(word)?;
        arith::evaluate(&text, self.env)
    }
}

/// Collects the fields of one word.
#[derive(Default)]
struct Builder {
    done: Vec<Field>,
    current: Field,
    /// Something of the current field is there.
    open: bool,
    /// No splitting: everything is one field.
    whole: bool,
    /// The word holds a `"$@"` without values: its quotes make no empty field.
    hollow: bool,
}

impl Builder {
    fn text(&mut self, text: &str, quoted: bool) {
        self.current.glyphs.extend(text.chars().map(|c| (c, quoted)));
        self.current.quoted |= quoted;
        self.open |= quoted || !text.is_empty();
    }

    /// Ends the current field.
    fn cut(&mut self) {
        if self.open {
            self.done.push(std::mem::take(&mut self.current));
        }
        self.open = false;
    }

    fn split(&mut self, text: &str, separators: &str) {
        // blanks before another separator belong to it
        let mut after_blank = false;
        for c in text.chars() {
            if !separators.contains(c) {
                self.current.glyphs.push((c, false));
                (self.open, after_blank) = (true, false);
                continue;
            }
            let blank = matches!(c, ' ' | '\t' | '\n');
            self.open |= !blank && !after_blank;
            after_blank = blank && (self.open || after_blank);
            self.cut();
        }
    }

    fn finish(mut self) -> Vec<Field> {
        self.open &= !self.hollow || !self.current.glyphs.is_empty();
        self.cut();
        self.done
    }
}
