//! The lab's own commands, which belong neither to Docker nor to the shell.
//!
//! These words are part of the lab's state, so they do not depend on the reader's language: every
//! spelling works for everybody. They answer with notes.

use api::{Note, note};
use host::port_number;
use lab::Fault;
use serde::{Deserialize, Serialize};

/// A lab word that is meant for the lesson, and not for a machine. The workbench's owner carries it
/// out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LabWord {
    /// List what can be typed.
    Help,
    /// Open one more hint.
    Hint,
    /// Show the open step from its start.
    Step,
    /// Take the last command back.
    Undo,
    /// Bring back what was taken back last.
    Redo,
    /// Go back to the lab's start.
    Restart,
    /// Show the solution of the open step.
    Solution,
    /// Offer the work as a link.
    Share,
}

impl LabWord {
    /// The word with this spelling, in any language.
    #[must_use]
    pub fn of(spelling: &str) -> Option<Self> {
        let spelling = spelling.to_lowercase();
        let (_, meaning) = WORDS.iter().find(|(all, _)| all.contains(&spelling.as_str()))?;
        let Meaning::Lesson(word) = meaning else { return None };
        Some(*word)
    }
}

/// What a lab word does.
#[derive(Clone, Copy)]
enum Meaning {
    /// It takes a machine.
    Machine(fn(String) -> Fault),
    /// It takes a machine and a port.
    Port(fn(String, u16) -> Fault),
    /// It reads its own arguments.
    World(OutsideWord),
    /// It goes to the lesson or the page, under its first spelling.
    Lesson(LabWord),
}

/// A word that changes what lies around the machines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OutsideWord {
    /// The names of the public DNS.
    Domain,
    /// The images that have a stand-in.
    StandIn,
    /// The night, in which cron runs its jobs.
    Night,
}

/// Each word with all its spellings.
const WORDS: &[(&[&str], Meaning)] = &[
    (&["desligar", "turnoff", "apagar"], Meaning::Machine(Fault::PowerOff)),
    (&["ligar", "turnon", "encender"], Meaning::Machine(Fault::PowerOn)),
    (&["congelar", "freeze"], Meaning::Machine(Fault::Freeze)),
    (&["descongelar", "thaw"], Meaning::Machine(Fault::Thaw)),
    (&["cortar", "unplug", "desconectar"], Meaning::Machine(Fault::Cut)),
    (&["religar", "replug", "reconectar"], Meaning::Machine(Fault::Heal)),
    (&["fechar", "closeport", "cerrar"], Meaning::Port(Fault::Close)),
    (&["abrir", "openport"], Meaning::Port(Fault::Open)),
    (&["dominio", "domínio", "domain"], Meaning::World(OutsideWord::Domain)),
    (&["substituir", "standin", "sustituir"], Meaning::World(OutsideWord::StandIn)),
    (&["madrugada", "overnight"], Meaning::World(OutsideWord::Night)),
    (&["ajuda", "helpme", "ayuda"], Meaning::Lesson(LabWord::Help)),
    (&["dica", "hint", "pista"], Meaning::Lesson(LabWord::Hint)),
    (&["passo", "step", "paso"], Meaning::Lesson(LabWord::Step)),
    (&["desfazer", "undo", "deshacer"], Meaning::Lesson(LabWord::Undo)),
    (&["refazer", "redo", "rehacer"], Meaning::Lesson(LabWord::Redo)),
    (&["reiniciar", "restart"], Meaning::Lesson(LabWord::Restart)),
    (
        &["solucao", "solução", "solution", "solucion", "solución"],
        Meaning::Lesson(LabWord::Solution),
    ),
    (&["compartilhar", "share", "compartir"], Meaning::Lesson(LabWord::Share)),
];

/// What a typed lab word asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Word {
    /// Something happens to a machine.
    Fault(Fault),
    /// Something around the machines changes.
    World(OutsideWord),
    /// A word for the lesson or the page, under this name.
    Lesson(&'static str),
    /// The machine's name or the port is missing.
    Usage(Note),
}

/// The note for a machine that the lab does not have.
pub(crate) fn unknown_machine(name: &str) -> Note {
    note!("note.word.unknown-machine", name)
}

/// The note for a word that asks for what is already the case.
pub(crate) fn already_so() -> Note {
    note!("note.word.already-so")
}

/// All words that can be typed, for completion.
pub(crate) fn names() -> Vec<&'static str> {
    let all = WORDS.iter().flat_map(|(spellings, _)| spellings.iter().copied());
    all.filter(|spelling| spelling.is_ascii()).collect()
}

/// All spellings of a lab word, given any of them; none for another word.
#[must_use]
pub fn spellings(word: &str) -> &'static [&'static str] {
    WORDS.iter().map(|(all, _)| *all).find(|all| all.contains(&word)).unwrap_or_default()
}

/// The first spelling of a word for the lesson or the page, given any of its spellings.
#[must_use]
pub fn lesson_word(spelling: &str) -> Option<&'static str> {
    let Word::Lesson(word) = find(&[spelling.to_owned()])? else { return None };
    Some(word)
}

/// Whether these words break or mend something of a machine.
#[must_use]
pub fn is_fault(argv: &[String]) -> bool {
    typed_fault(argv).is_some()
}

/// The fault that these words ask for.
#[must_use]
pub fn typed_fault(argv: &[String]) -> Option<Fault> {
    let Word::Fault(fault) = find(argv)? else { return None };
    Some(fault)
}

/// The lab opens and closes a port for both protocols, so it takes `4789/udp` as `4789`.
fn port_with_any_protocol(text: &str) -> Option<u16> {
    port_number(text.strip_suffix("/udp").or_else(|| text.strip_suffix("/tcp")).unwrap_or(text))
}

/// The meaning of a typed line, if it is a lab word.
pub(crate) fn find(argv: &[String]) -> Option<Word> {
    let (name, args) = argv.split_first()?;
    let word = name.to_lowercase();
    let (spellings, meaning) = WORDS.iter().find(|(all, _)| all.contains(&word.as_str()))?;
    Some(match (meaning, args) {
        (Meaning::Lesson(_), _) => Word::Lesson(spellings.first()?),
        (Meaning::World(world), _) => Word::World(*world),
        (Meaning::Machine(_) | Meaning::Port(_), _)
            if args.is_empty() || args.iter().any(|arg| arg == "--help") =>
        {
            Word::Usage(note!("note.word.no-machine", word))
        }
        (Meaning::Machine(fault), _) => Word::Fault(fault(args.first()?.clone())),
        (Meaning::Port(fault), _) => {
            let (machine, rest) = args.split_first()?;
            let port = if let [port] = rest { port_with_any_protocol(port) } else { None };
            match port {
                Some(port) => Word::Fault(fault(machine.clone(), port)),
                None => Word::Usage(note!("note.word.no-port", word)),
            }
        }
    })
}
