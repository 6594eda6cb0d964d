//! Here-documents of `RUN`, `COPY` and `ADD` (BuildKit `parser/parser.go`).

use super::Instruction;
use super::instruction::quoted_words;

/// The lines between `<<NAME` and `NAME`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Document {
    pub(crate) name: String,
    /// Its name has no quotes, so variables are filled in.
    pub(crate) expands: bool,
    /// It began with `<<-`, so tabs in front of its lines do not count.
    pub(crate) chomps: bool,
    /// As written, each line with its line break.
    pub(crate) text: String,
}

impl Document {
    /// The documents that a line begins, without their texts.
    pub(super) fn begun(line: &str) -> Vec<Self> {
        let words = quoted_words(line, '\\');
        let mut words = words.iter().map(String::as_str);
        let mut all = Vec::new();
        while let Some(word) = words.next() {
            let sign = word.trim_start_matches(|c: char| c.is_ascii_digit());
            let Some(rest) = sign.strip_prefix("<<") else { continue };
            let written = match rest.strip_prefix('-').unwrap_or(rest) {
                "" => words.next().unwrap_or_default(),
                written => written,
            };
            let name = written.replace(['"', '\''], "");
            if !name.is_empty() && !name.contains('<') {
                let (expands, chomps) = (name == written, rest.starts_with('-'));
                all.push(Self { name, expands, chomps, text: String::new() });
            }
        }
        all
    }

    /// Whether this line is its last.
    pub(super) fn ends_with(&self, line: &str) -> bool {
        self.name == if self.chomps { line.trim_start_matches('\t') } else { line }
    }

    /// The text as it counts.
    pub(crate) fn content(&self) -> String {
        match self.chomps {
            true => self.text.split_inclusive('\n').map(|l| l.trim_start_matches('\t')).collect(),
            false => self.text.clone(),
        }
    }
}

impl Instruction {
    /// The document that is the whole command of a `RUN <<EOF`.
    pub(crate) fn script(&self) -> Option<&Document> {
        let [document] = self.documents.as_slice() else { return None };
        let rest = self.arg(0).strip_prefix("<<")?.trim_start_matches(['-', ' ']);
        (rest.replace(['"', '\''], "") == document.name).then_some(document)
    }

    /// The command of a `RUN` with its documents below it, as a shell reads them.
    pub(crate) fn with_documents(&self) -> String {
        let below = self.documents.iter().flat_map(|one| ["\n", &one.text, &one.name]);
        std::iter::once(self.arg(0)).chain(below).collect()
    }
}
