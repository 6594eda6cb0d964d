//! Lines that are for this program: which machine, answers, faults and waits as transcripts write
//! them. Everything else belongs to the machine.

use super::recording::Wish;
use super::session::find_machine;
use lesson::format::transcript::parse_verb;
use lesson::script::transcript::Verb;

/// What a line asks of the program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Own {
    /// Go to this machine's terminal.
    Machine(String),
    /// Type this there: a line of a transcript.
    Typed { machine: String, line: String },
    /// Answer a question; without an id, the first one that is open.
    Answer { id: Option<String>, value: String },
    /// A fault or a wait.
    Verb(Verb),
    /// It is no verb, and why.
    Slip(String),
    /// Go on without the step of an exam.
    Skip,
    /// Take the recovery that is offered, or else go to the start of the step.
    Back,
    /// Get back the files that a recovery has taken away.
    Recover,
    /// Print the way of the last request.
    Trace,
    /// Something about the lesson that is being recorded.
    Record(Wish),
    /// The end.
    Leave,
}

/// Reads a line; `None`: it is the machine's.
pub(super) fn read(line: &str, view: &lab::View) -> Option<Own> {
    let line = line.trim();
    if let Some((machine, line)) = line.strip_prefix("root@").and_then(|r| r.split_once(" $ ")) {
        return Some(Own::Typed { machine: machine.to_owned(), line: line.to_owned() });
    }
    if let Some(verb) = line.strip_prefix('@') {
        return Some(parse_verb(verb).map_or_else(|bad| Own::Slip(bad.to_string()), Own::Verb));
    }
    let (word, rest) = line.split_once(' ').unwrap_or((line, ""));
    let rest = rest.trim();
    match word {
        "sair" | "quit" | "salir" if rest.is_empty() => Some(Own::Leave),
        "pular" | "skip" | "saltar" if rest.is_empty() => Some(Own::Skip),
        "voltar" | "back" | "volver" if rest.is_empty() => Some(Own::Back),
        "recuperar" | "recover" if rest.is_empty() => Some(Own::Recover),
        "caminho" | "trace" | "camino" if rest.is_empty() => Some(Own::Trace),
        "gravar" | "record" | "grabar" => Some(Own::Record(Wish::read(rest))),
        "node" | "no" | "nó" | "nodo" => find_machine(view, rest).map(Own::Machine),
        "answer" | "responder" if !rest.is_empty() => Some(match rest.split_once('=') {
            Some((id, value)) => {
                Own::Answer { id: Some(id.trim().to_owned()), value: value.trim().to_owned() }
            }
            None => Own::Answer { id: None, value: rest.to_owned() },
        }),
        _ if rest.is_empty() && word.parse::<u32>().is_err() => {
            find_machine(view, word).map(Own::Machine)
        }
        _ => None,
    }
}
