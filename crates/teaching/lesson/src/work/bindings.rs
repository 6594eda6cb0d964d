//! What a line referred to when it was typed. Random ids, generated names and timing may differ in
//! a later release, and the same line must still do the same.

use super::{TimedInput, UserInput, in_lines};
use lab::Named;
use litemap::LiteMap;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use terminal::{Key, TerminalView, Workbench, WorkbenchInput};

/// From so many letters on a word may be a drawn name wherever it stands. Where docker expects one,
/// a single letter is enough.
const LETTERS: usize = 6;
/// Letters of an id in docker's tables.
const SHOWN: usize = 12;

/// Names are copied from so many of the last outputs that show any.
const LAST: usize = 2;

/// The sense of an input that runs something.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bindings {
    /// Whether all earlier acts had come to their end.
    pub quiet: bool,
    /// Drawn names in the line, as typed, and what has them ([`Named::what`]).
    pub meant: BTreeMap<String, String>,
}

impl Bindings {
    /// The sense of what is about to be done, if it needs one.
    pub(super) fn of(workbench: &Workbench, input: &UserInput) -> Option<Self> {
        let (terminal, text) = typed(workbench, input)?;
        let words = words(&text);
        let names = if words.is_empty() { Vec::new() } else { names(workbench, terminal) };
        let meant =
            words.into_iter().filter(|word| !is_given(workbench, word)).filter_map(|word| {
                let named = names.iter().find(|named| named.name.starts_with(word))?;
                Some((word.to_owned(), named.what.clone()))
            });
        Some(Self { quiet: is_quiet(workbench, terminal), meant: meant.collect() })
    }
}

/// Whether the lab has come as far as it was when this was done.
pub(super) fn is_met(workbench: &Workbench, act: &TimedInput) -> bool {
    let Some((terminal, _)) = typed(workbench, &act.input) else { return true };
    let Some(bindings) = &act.bindings else {
        // Form 1 does not say. Its works were done at the first release's pace.
        return lab::first_pace() || !act.input.runs() || is_quiet(workbench, terminal);
    };
    let names = if bindings.meant.is_empty() { Vec::new() } else { names(workbench, terminal) };
    let is_there = |what: &String| meant_by(what, &names).is_some();
    (!bindings.quiet || is_quiet(workbench, terminal)) && bindings.meant.values().all(is_there)
}

/// The thing that a kept meaning stands for. A service without a name of its own is called
/// otherwise in another lab, so any such service will do where that one is missing.
fn meant_by<'n>(what: &str, names: &'n [Named]) -> Option<&'n Named> {
    let unnamed = |what: &str| generated(what).map(|name| what.replace(name, ""));
    let alike = || {
        let wanted = unnamed(what)?;
        names.iter().find(|named| unnamed(&named.what).as_ref() == Some(&wanted))
    };
    names.iter().find(|named| named.what == what).or_else(alike)
}

/// The generated name of a service within a meaning, such as `task happy_bell.1`.
fn generated(what: &str) -> Option<&str> {
    pieces(what).find(|piece| lab::is_generated(piece))
}

/// For `container web 2`, the oldest container of `web`: another lab may have put fewer of its
/// replicas on this machine.
fn last_replica<'n>(what: &str, names: &'n [Named]) -> Option<&'n Named> {
    let service = |what: &str| Some(what.strip_prefix("container ")?.split(' ').next()?.to_owned());
    let wanted = service(what).filter(|name| name.parse::<u32>().is_err())?;
    names.iter().rfind(|named| service(&named.what).as_ref() == Some(&wanted))
}

/// Whether nothing is under way that a person at this terminal would wait for.
fn is_quiet(workbench: &Workbench, terminal: &str) -> bool {
    workbench.lab().quiet() && !workbench.terminal(terminal).is_some_and(is_running)
}

fn is_running(view: &TerminalView) -> bool {
    view.busy && !view.raw && view.prompt.is_empty()
}

/// For an input that was typed at a free prompt and now finds a command running: Ctrl+C, and the
/// input that puts back the line which that key erases.
pub(super) fn recovery_to_prompt(
    workbench: &Workbench,
    act: &TimedInput,
) -> Option<[UserInput; 2]> {
    let (terminal, _) =
        typed(workbench, &act.input).filter(|_| act.bindings.as_ref().is_some_and(|s| s.quiet))?;
    let view = workbench.terminal(terminal).filter(|view| is_running(view))?;
    let (machine, text) = (terminal.to_owned(), view.line.clone());
    let interrupt = WorkbenchInput::Interrupt { machine: machine.clone() };
    Some([interrupt, WorkbenchInput::Insert { machine, text }].map(UserInput::Workbench))
}

/// The same act in the lab as it is: names that were typed are those of the things that were meant.
/// What comes first puts them into the line. `former` remembers what names of format 1 stand for:
/// what was removed is not something else when its name is typed again.
pub(super) fn retold(
    workbench: &Workbench,
    act: &TimedInput,
    former: &mut Former,
) -> (Option<UserInput>, UserInput) {
    let same = (None, act.input.clone());
    let Some((terminal, text)) = typed(workbench, &act.input) else { return same };
    let words: Vec<&str> =
        words(&text).into_iter().filter(|word| !is_given(workbench, word)).collect();
    let mut new: LiteMap<&str, String> = LiteMap::new();
    match &act.bindings {
        Some(bindings) => {
            let names =
                if bindings.meant.is_empty() { Vec::new() } else { names(workbench, terminal) };
            for word in words {
                let Some(what) = bindings.meant.get(word) else {
                    new.extend(former.services.get(word).map(|name| (word, name.clone())));
                    continue;
                };
                let named = meant_by(what, &names).or_else(|| last_replica(what, &names));
                let Some(named) = named else { continue };
                new.insert(word, named.name.clone());
                if let Some((then, now)) = generated(what).zip(generated(&named.what)) {
                    former.services.insert(then.to_owned(), now.to_owned());
                }
            }
        }
        None => {
            let machine = machine(workbench, terminal);
            // Most lines hold no names of the first release: nothing is listed for those.
            let at_hand_once = OnceCell::new();
            for word in words {
                let is_it = |(typed, _): &(&String, &String)| {
                    typed.starts_with(word) || word.starts_with(typed.as_str())
                };
                let known = former.told.iter().find(is_it).map(|(_, name)| name.clone());
                let exists = |name: &str| {
                    let at_hand = || at_hand(workbench, terminal, &text);
                    at_hand_once.get_or_init(at_hand).iter().any(|named| named.name == name)
                };
                let name = || {
                    let (told, next) = (&former.told, former.next(act.at));
                    let name = workbench.lab().present_name(machine, word, told, &next, &exists);
                    name.map(str::to_owned)
                };
                if let Some(name) = known.or_else(name) {
                    former.told.insert(word.to_owned(), name.clone());
                    new.insert(word, name);
                }
            }
        }
    }
    new.retain(|word, name| !name.starts_with(*word));
    if new.is_empty() {
        return same;
    }
    let text = with_names(&text, &new);
    match act.input.clone() {
        UserInput::Workbench(WorkbenchInput::Line { machine, .. }) => {
            (None, UserInput::Workbench(WorkbenchInput::Line { machine, line: text }))
        }
        UserInput::Answer { id, .. } => (None, UserInput::Answer { id, value: text }),
        UserInput::Workbench(WorkbenchInput::Text { machine, text: own })
            if is_raw(workbench, terminal) =>
        {
            (
                None,
                UserInput::Workbench(WorkbenchInput::Text {
                    machine,
                    text: with_names(&own, &new),
                }),
            )
        }
        UserInput::Workbench(WorkbenchInput::Text { machine, .. }) => {
            let (line, more) = text.split_once('\n').unwrap_or((&text, ""));
            let first = WorkbenchInput::Insert { machine: machine.clone(), text: line.to_owned() };
            let rest = WorkbenchInput::Text { machine, text: ["\n", more].concat() };
            (Some(UserInput::Workbench(first)), UserInput::Workbench(rest))
        }
        input @ (UserInput::Workbench(_)
        | UserInput::Hint
        | UserInput::Skip
        | UserInput::Own(_)
        | UserInput::Traffic(_)) => {
            let first = WorkbenchInput::Insert { machine: terminal.to_owned(), text };
            (Some(UserInput::Workbench(first)), input)
        }
    }
}

/// Whether what is typed goes to a program as it comes: there is no line to put names into.
fn is_raw(workbench: &Workbench, terminal: &str) -> bool {
    workbench.terminal(terminal).is_some_and(|view| view.raw)
}

/// What a command can be about: names are copied from the screen, and mostly from what was printed
/// last.
fn at_hand(workbench: &Workbench, terminal: &str, command: &str) -> Vec<Named> {
    let mut names = names(workbench, terminal);
    names.retain(|named| is_meant(command, named));
    // `docker rm` alone is typed for what has stopped
    let forced = |word: &str| word == "--force" || word == "-f" || word == "-vf" || word == "-fv";
    let plain = command.starts_with("docker rm ") && !command.split_whitespace().any(forced);
    if plain && names.iter().any(|named| !runs(workbench, &named.name)) {
        names.retain(|named| !runs(workbench, &named.name));
    }
    let blocks = workbench.terminal(terminal).map_or(&[][..], |view| &view.blocks);
    let shown = blocks.iter().rev().map(|block| {
        let is_there = |named: &&Named| {
            let shown = named.name.get(..SHOWN).unwrap_or(&named.name);
            block.lines.iter().any(|line| line.text.contains(shown))
        };
        names.iter().filter(is_there).cloned().collect::<Vec<_>>()
    });
    let last: Vec<Named> = shown.filter(|names| !names.is_empty()).take(LAST).flatten().collect();
    if last.is_empty() { names } else { last }
}

fn runs(workbench: &Workbench, id: &str) -> bool {
    let mut containers = workbench.view().machines.iter().flat_map(|machine| &machine.containers);
    containers.any(|c| c.status == api::ContainerStatusWord::Running && c.id.to_string() == id)
}

/// Whether a command can be about this: some things have commands of their own.
fn is_meant(command: &str, named: &Named) -> bool {
    let is = |kind: &str| named.what.starts_with(kind);
    match command.split_whitespace().nth(1) {
        Some("service") => is("service") || is("task"),
        Some(kind @ ("network" | "volume" | "node" | "secret" | "config")) => is(kind),
        _ => !is("network") && !is("volume"),
    }
}

/// The names of a work that does not say what they meant.
#[derive(Clone, Debug, Default)]
pub(super) struct Former {
    /// Today's names of unnamed services, by their former names, which their tasks' meanings hold.
    services: BTreeMap<String, String>,
    /// Today's names, by the names that were typed in a work of format 1.
    told: BTreeMap<String, String>,
    /// All of them, with their instants.
    typed: Vec<(u64, String)>,
}

impl Former {
    /// The number of later typed names that tell what an earlier one was.
    const NEXT: usize = 6;

    pub(super) fn of(inputs: &[TimedInput]) -> Self {
        let typed = in_lines(inputs).into_iter().flat_map(|act| {
            let (UserInput::Workbench(WorkbenchInput::Text { text, .. })
            | UserInput::Workbench(WorkbenchInput::Insert { text, .. })
            | UserInput::Workbench(WorkbenchInput::Line { line: text, .. })) = act.input
            else {
                return Vec::new();
            };
            let ids = pieces(&text).filter(|piece| piece.len() >= SHOWN);
            ids.map(|id| (act.at, id.to_owned())).collect()
        });
        Self { typed: typed.collect(), ..Self::default() }
    }

    fn next(&self, at: u64) -> Vec<String> {
        let next = self.typed.iter().filter(|(then, _)| *then > at);
        next.take(Self::NEXT).map(|(_, name)| name.clone()).collect()
    }
}

/// The terminal at which an input runs something, and the whole text that it runs.
fn typed<'a>(workbench: &Workbench, input: &'a UserInput) -> Option<(&'a str, String)> {
    let with_line = |terminal, more: &str| {
        let view = workbench.terminal(terminal);
        let (line, cursor) = view.map_or(("", 0), |view| (view.line.as_str(), view.cursor));
        let cursor = line.char_indices().nth(cursor as usize).map_or(line.len(), |(at, _)| at);
        let (before, behind) = line.split_at(cursor);
        let (first, others) = more.split_at(more.find('\n').unwrap_or(more.len()));
        [before, first, behind, others].concat()
    };
    match input {
        UserInput::Workbench(WorkbenchInput::Key { machine, key: Key::Enter | Key::Tab }) => {
            Some((machine, with_line(machine, "")))
        }
        UserInput::Workbench(WorkbenchInput::Text { machine, text }) if text.contains('\n') => {
            Some((machine, with_line(machine, text)))
        }
        UserInput::Workbench(WorkbenchInput::Line { machine, line }) => {
            Some((machine, line.clone()))
        }
        UserInput::Answer { value, .. } => Some(("", value.clone())),
        UserInput::Workbench(_) if input.runs() => Some(("", String::new())),
        UserInput::Workbench(_)
        | UserInput::Hint
        | UserInput::Skip
        | UserInput::Own(_)
        | UserInput::Traffic(_) => None,
    }
}

/// The machine that a terminal is on; after `ssh` it is another one than its own.
fn machine(workbench: &Workbench, terminal: &str) -> lab::Machine {
    let name = workbench.terminal(terminal).map_or("", |view| view.machine.as_str());
    workbench.lab().machine(name).unwrap_or(lab::Machine(0))
}

fn names(workbench: &Workbench, terminal: &str) -> Vec<Named> {
    workbench.lab().drawn_names(machine(workbench, terminal))
}

/// Whether somebody chose this name: docker looks for those first.
fn is_given(workbench: &Workbench, word: &str) -> bool {
    let view = workbench.view();
    let is_service = view.swarm.as_ref().is_some_and(|swarm| swarm.service(word).is_some());
    is_service && !lab::is_generated(word) || view.machine(word).is_some()
}

const fn is_of_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter| !is_of_name(letter)).filter(|piece| !piece.is_empty())
}

/// The words of a text that may be drawn names, or begin one.
fn words(text: &str) -> BTreeSet<&str> {
    let commands = text.split(['|', ';', '&', '(', ')', '\n']);
    let references = commands.flat_map(|command| {
        let bare = |word: &str| word.trim_matches(['\'', '"']).to_owned();
        docker::references(&command.split_whitespace().map(bare).collect::<Vec<_>>())
    });
    let references: Vec<String> = references.collect();
    // `web=3`, `ID:/etc/hosts`
    let named = references.iter().filter_map(|word| word.split(['=', ':']).next());
    // A piece of `127.0.0.1:5000/app` is no id.
    let short: BTreeSet<&str> = named.collect();
    pieces(text).filter(|word| word.len() >= LETTERS || short.contains(word)).collect()
}

/// The text with other names in it: ids as long as they were typed or as docker shows them.
fn with_names(text: &str, new: &LiteMap<&str, String>) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let end = rest.find(|letter| is_of_name(letter) != is_of_name(first));
        let (piece, more) = rest.split_at(end.unwrap_or(rest.len()));
        let shown =
            |name: &'_ String| if name.contains('_') { name.len() } else { piece.len().max(SHOWN) };
        let name = new.get(piece).map(|name| name.get(..shown(name)).unwrap_or(name));
        out.push_str(name.unwrap_or(piece));
        rest = more;
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_word_is_a_name_only_where_docker_expects_one() {
        assert_eq!(words("docker run --name 5 nginx sleep 300"), BTreeSet::from(["docker"]));
        assert!(!words("docker service scale 3f=5").contains("5"));
        assert!(!words("docker push 127.0.0.1:5000/app").contains("1"));
        assert!(words("docker logs -n 5 3f").contains("3f"));
        assert!(!words("docker logs -n 5 3f").contains("5"));
        assert!(words("docker exec 3f cat add").contains("3f"));
        assert!(!words("docker exec 3f cat add").contains("add"));
        assert!(words("echo 3f5a6c7d8e9f").contains("3f5a6c7d8e9f"));
    }

    #[test]
    fn names_are_put_in_their_places() {
        let new = LiteMap::from_iter([("3f", "9a8b7c6d5e4f3a2b".to_owned())]);
        let text = "docker cp 3f:/a3f . && docker rm 3f";
        let told = "docker cp 9a8b7c6d5e4f:/a3f . && docker rm 9a8b7c6d5e4f";
        assert_eq!(with_names(text, &new), told);
    }
}
