//! What the linter says of a lesson file: a place, a code, a sentence, a way out.

use crate::position::Position;

use locale::say;
use serde::{Deserialize, Serialize};
use std::fmt;
pub use strsim::osa_distance as distance;

/// How bad a finding is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Severity {
    /// The lesson works; something looks like a slip.
    Warning,
    /// The lesson cannot be played.
    Error,
}

/// The code of a kind of finding.
pub type Code = &'static str;

/// Reads a code, for the page that hears of findings from its worker. The four bytes are never
/// freed.
fn code<'de, D: serde::Deserializer<'de>>(from: D) -> Result<Code, D::Error> {
    Ok(String::deserialize(from)?.leak())
}

/// One finding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnostic {
    /// The file as the caller named it.
    pub file: String,
    /// Where in it.
    pub place: Position,
    /// How bad.
    pub severity: Severity,
    /// `E…` or `W…`, stable.
    #[serde(deserialize_with = "code")]
    pub code: Code,
    /// The mistake, in the reader's language.
    pub message: String,
    /// The way out; may be empty.
    pub help: String,
}

impl fmt::Display for Diagnostic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Position { line, column } = self.place;
        write!(f, "{}:{line}:{column}: {} {}", self.file, self.code, self.message)?;
        if self.help.is_empty() {
            Ok(())
        } else {
            write!(f, "  {}", say!("finding.help", help = self.help))
        }
    }
}

/// Findings of one file as they are made.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    file: String,
    list: Vec<Diagnostic>,
}

impl Findings {
    /// No finding yet, for the file of this name.
    pub fn new(file: &str) -> Self {
        Self { file: file.to_owned(), list: Vec::new() }
    }

    /// Notes a mistake that keeps the lesson from being played.
    pub fn error(
        &mut self,
        place: Position,
        code: &'static str,
        message: impl Into<String>,
        help: impl Into<String>,
    ) {
        self.add(Severity::Error, place, code, message.into(), help.into());
    }

    /// Notes something that looks like a slip.
    pub fn warn(
        &mut self,
        place: Position,
        code: &'static str,
        message: impl Into<String>,
        help: impl Into<String>,
    ) {
        self.add(Severity::Warning, place, code, message.into(), help.into());
    }

    fn add(
        &mut self,
        severity: Severity,
        place: Position,
        code: &'static str,
        message: String,
        help: String,
    ) {
        let file = self.file.clone();
        self.list.push(Diagnostic { file, place, severity, code, message, help });
    }

    /// The findings in the order in which they were made.
    pub fn list(&self) -> &[Diagnostic] {
        &self.list
    }

    /// Whether a finding is worse than a warning.
    pub fn has_errors(&self) -> bool {
        self.list.iter().any(|found| found.severity == Severity::Error)
    }

    /// In file order.
    pub fn finish(mut self) -> Vec<Diagnostic> {
        self.list.sort_by_key(|d| (d.place, d.code));
        self.list.dedup();
        self.list
    }
}

/// A question whether the nearest of `known` was meant; nothing if none is near enough.
pub(crate) fn did_you_mean<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    nearest(word, known).map(|meant| say!("finding.did-you-mean", meant)).unwrap_or_default()
}

/// The same, or else the list of the known words.
pub fn meant_or_all(word: &str, known: &[&str]) -> String {
    let meant = did_you_mean(word, known.iter().copied());
    if meant.is_empty() && !known.is_empty() {
        say!("finding.known-words", words = known.join(", "))
    } else {
        meant
    }
}

/// Words of the format, each with what a teacher may write for it in another language or from
/// memory.
const OTHERWISE: &[(&str, &[&str])] = &[
    ("step", &["passo"]),
    ("done", &["feito", "pronto"]),
    ("when", &["quando", "if", "se"]),
    ("never", &["nunca"]),
    ("then", &["depois"]),
    ("every", &["todos", "all"]),
    ("any", &["qualquer"]),
    ("or", &["ou"]),
    ("and", &["e"]),
    ("as", &["como"]),
    ("on", &["em"]),
    ("ran", &["rodou"]),
    ("answer", &["resposta"]),
    ("manager", &["gerente"]),
    ("worker", &["trabalhador"]),
    ("leader", &["líder"]),
    ("refused", &["recusado"]),
    ("failing", &["failed", "fails"]),
    ("service", &["serviço"]),
    ("node", &["nó", "no"]),
    ("task", &["tarefa"]),
    ("network", &["rede"]),
    ("secret", &["segredo"]),
    ("machine", &["máquina"]),
    ("file", &["arquivo"]),
    ("ports", &["portas", "porta"]),
    ("title", &["título"]),
    ("lang", &["idioma", "language"]),
    ("solution", &["solução", "solucao"]),
    ("hint", &["dica", "dicas"]),
    ("during", &["durante"]),
    ("draw", &["sorteio", "sortear"]),
    ("exam", &["prova"]),
    ("limit", &["limite"]),
    ("wrong", &["errado"]),
    ("ask", &["pergunta", "question", "quiz"]),
    ("poweroff", &["desligar", "shutdown", "stop"]),
    ("poweron", &["ligar", "start"]),
    ("cut", &["cortar"]),
    ("heal", &["religar"]),
    ("freeze", &["congelar"]),
    ("thaw", &["descongelar"]),
    ("wait", &["esperar", "espera", "sleep"]),
    ("networks", &["redes"]),
    ("labels", &["rótulos", "rotulos"]),
    ("seed", &["semente"]),
    ("close", &["fechar"]),
    ("open", &["abrir"]),
    ("traffic", &["trafego", "tráfego", "tráfico"]),
];

/// The known word that was probably meant.
pub fn nearest<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let word = word.to_ascii_lowercase();
    let other = OTHERWISE.iter().find(|(_, spelt)| spelt.contains(&&*word)).map(|(own, _)| *own);
    let far = |k: &str| if other == Some(k) { 0 } else { distance(&word, &k.to_ascii_lowercase()) };
    // Counting is cheaper than the distance, and a damaged file has thousands of unknown words.
    let length = word.chars().count();
    let may_be = |k: &&str| {
        let foreign = || k.chars().filter(|c| !word.contains(c.to_ascii_lowercase())).count();
        other == Some(k) || (k.chars().count().abs_diff(length) <= 2 && foreign() <= 2)
    };
    let (far, meant) = known.into_iter().filter(may_be).map(|k| (far(k), k)).min()?;
    (far <= 2 && far * 2 < length.max(meant.len())).then_some(meant)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_word_is_offered() {
        assert_eq!(did_you_mean("servce", ["service", "secret"]), "você quis dizer «service»?");
        assert_eq!(did_you_mean("xyzzy", ["service", "secret"]), "");
        assert_eq!(nearest("dcoekr", ["docker"]), Some("docker"));
    }
}
