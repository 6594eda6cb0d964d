//! Executable transcripts: `console`, `setup`, `solution` and `wrong` blocks as lists of entries.

use crate::script::transcript::{Action, Entry, Transcript, Verb};

use crate::Position;
use crate::format::diagnostic::{Findings, meant_or_all};
use crate::format::grammar::{Lines, parse_duration_ms};
use locale::{Text, say, text};

/// The names of the verbs.
pub const VERBS: [&str; 18] = [
    "add", "wait", "settle", "poweroff", "poweron", "freeze", "thaw", "cut", "heal", "slow",
    "split", "kill", "pullfail", "fill", "close", "open", "ctrl-c", "ctrl-d",
];

/// The fix for a line that was taken for output.
pub const FORMS: Text = text!("finding.transcript.forms");

/// Why a line with `@` is no verb.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}; {help}")]
pub struct BadVerb {
    message: String,
    help: String,
}

/// Reads a transcript block.
pub fn transcript(lines: &Lines<'_>, found: &mut Findings) -> Transcript {
    let mut entries: Vec<Entry> = Vec::new();
    let mut hint = String::new();
    for (text, number) in lines.text.lines().zip(lines.first_line..) {
        let place = Position { line: number, column: lines.column + 1 };
        if let Some(more) = text.strip_prefix("> ")
            && let Some(Action::Command { text: typed, .. }) =
                entries.last_mut().filter(|e| e.expected.is_empty()).map(|e| &mut e.action)
        {
            typed.push('\n');
            typed.push_str(more);
            continue;
        }
        if let Some(note) = text.strip_prefix("# ") {
            hint = note.trim().to_owned();
            continue;
        }
        let action = match action(text) {
            Some(Ok(action)) => action,
            Some(Err(BadVerb { message, help })) => {
                found.error(place, "E110", message, help);
                continue;
            }
            None => {
                match entries.last_mut() {
                    Some(entry) => entry.expected.push(text.to_owned()),
                    None if text.trim().is_empty() => {}
                    None => found.error(
                        place,
                        "E111",
                        say!("finding.transcript.no-command"),
                        FORMS.read(),
                    ),
                }
                continue;
            }
        };
        entries.push(Entry {
            place,
            action,
            expected: Vec::new(),
            hint: std::mem::take(&mut hint),
        });
    }
    for entry in &mut entries {
        while entry.expected.last().is_some_and(|l| l.trim().is_empty()) {
            entry.expected.pop();
        }
    }
    Transcript { entries }
}

/// A command as it stands in a transcript.
#[must_use]
pub fn command(machine: &str, text: &str) -> String {
    format!("root@{machine} $ {}", text.replace('\n', "\n> "))
}

/// `None`: the line is output.
fn action(text: &str) -> Option<Result<Action, BadVerb>> {
    if let Some(rest) = text.strip_prefix("root@") {
        let (machine, command) = rest.split_once(" $ ")?;
        return Some(Ok(Action::Command { machine: machine.into(), text: command.into() }));
    }
    if let Some(verb) = text.strip_prefix('@') {
        return Some(parse_verb(verb).map(Action::Verb));
    }
    let rest = text.strip_prefix("answer ")?;
    let (id, value) = rest.split_once('=')?;
    Some(Ok(Action::Answer { id: id.trim().into(), value: value.trim().into() }))
}

/// A verb without its `@`.
///
/// # Errors
/// The mistake in the text, and its fix.
pub fn parse_verb(text: &str) -> Result<Verb, BadVerb> {
    let mut words = text.split_whitespace();
    let name = words.next().unwrap_or("");
    let args: Vec<&str> = words.collect();
    let bad = |message, help| BadVerb { message, help };
    let one = |make: fn(String) -> Verb| match args.as_slice() {
        [machine] => Ok(make((*machine).to_owned())),
        _ => Err(bad(
            say!("finding.transcript.several-names", verb = name),
            say!("finding.transcript.several-names.help", verb = name),
        )),
    };
    let port = |make: fn(String, u16) -> Verb| {
        if let [machine, port] = args.as_slice()
            && let Some(port) = host::port_number(port)
        {
            return Ok(make((*machine).to_owned(), port));
        }
        Err(bad(
            say!("finding.transcript.no-port", verb = name),
            say!("finding.transcript.no-port.help", verb = name),
        ))
    };
    let ms = |text: &str| {
        parse_duration_ms(text).ok_or_else(|| {
            bad(
                say!("finding.transcript.bad-duration", text),
                say!("finding.transcript.bad-duration.help"),
            )
        })
    };
    match (name, args.as_slice()) {
        ("wait", [duration]) => Ok(Verb::Wait { ms: ms(duration)? }),
        ("settle", []) => Ok(Verb::Settle),
        ("ctrl-c", []) => Ok(Verb::CtrlC),
        ("ctrl-d", []) => Ok(Verb::CtrlD),
        ("slow", [machine, duration]) => {
            Ok(Verb::Slow { machine: (*machine).to_owned(), ms: ms(duration)? })
        }
        ("split", [groups]) => Ok(Verb::Split(
            groups.split('|').map(|g| g.split(',').map(str::to_owned).collect()).collect(),
        )),
        ("kill", [task]) => match task.rsplit_once('.').map(|(s, n)| (s, n.parse())) {
            Some((service, Ok(slot))) => Ok(Verb::Kill { service: service.to_owned(), slot }),
            Some((_, Err(_))) | None => Err(bad(
                say!("finding.transcript.no-replica"),
                say!("finding.transcript.no-replica.help"),
            )),
        },
        ("close", _) => port(Verb::Close),
        ("open", _) => port(Verb::Open),
        ("poweroff", _) => one(Verb::PowerOff),
        ("poweron", _) => one(Verb::PowerOn),
        ("freeze", _) => one(Verb::Freeze),
        ("thaw", _) => one(Verb::Thaw),
        ("cut", _) => one(Verb::Cut),
        ("heal", _) => one(Verb::Heal),
        ("pullfail", _) => one(Verb::PullFail),
        ("add", _) => one(Verb::Add),
        ("fill", _) => one(Verb::Fill),
        _ if VERBS.contains(&name) => Err(bad(
            say!("finding.transcript.bad-verb", verb = name),
            say!("finding.transcript.bad-verb.help"),
        )),
        _ => Err(bad(
            say!("finding.transcript.unknown-verb", verb = name),
            meant_or_all(name, &VERBS),
        )),
    }
}

/// Whether `actual` is what the transcript expects: `[..]` within a line, `...` for lines.
#[must_use]
pub fn matches(expected: &[String], actual: &str) -> bool {
    let lines: Vec<&str> = actual.lines().map(str::trim_end).collect();
    lines_match(expected, &lines)
}

fn lines_match(expected: &[String], actual: &[&str]) -> bool {
    let empty = |line: &&str| line.trim().is_empty();
    let actual = actual.iter().rposition(|l| !empty(l)).and_then(|k| actual.get(..=k));
    let actual = actual.unwrap_or_default();
    let gap = |line: &String| line.trim() == "...";
    let (mut i, mut j) = (0, 0);
    // Where the last gap stands, and how far it reaches: it takes a line more when the rest fails.
    let mut back: Option<(usize, usize)> = None;
    while let Some(line) = actual.get(j) {
        match expected.get(i) {
            Some(wanted) if gap(wanted) => {
                back = Some((i, j));
                i += 1;
            }
            Some(wanted) if line_matches(wanted.trim_end(), line) => {
                i += 1;
                j += 1;
            }
            Some(_) | None => match &mut back {
                Some((at, to)) => {
                    *to += 1;
                    (i, j) = (*at + 1, *to);
                }
                None => return false,
            },
        }
    }
    expected.iter().skip(i).all(|line| gap(line) || line.trim().is_empty())
}

fn line_matches(pattern: &str, line: &str) -> bool {
    let mut parts = pattern.split("[..]");
    let Some(first) = parts.next() else { return line.is_empty() };
    let Some(mut rest) = line.strip_prefix(first) else { return false };
    let parts: Vec<&str> = parts.collect();
    let Some((last, middle)) = parts.split_last() else { return rest.is_empty() };
    for part in middle {
        match rest.split_once(part) {
            Some((_, after)) => rest = after,
            None => return false,
        }
    }
    rest.ends_with(last)
}

#[cfg(test)]
mod tests {
    use super::*;
    use locale::Language;

    #[test]
    fn each_language_shows_a_fault_as_a_line_that_causes_it() {
        let verbs = [
            "poweroff n",
            "poweron n",
            "cut n",
            "heal n",
            "freeze n",
            "thaw n",
            "close n 80",
            "open n 80",
        ];
        for verb in verbs.map(|verb| parse_verb(verb).unwrap()) {
            let fault = |language: &Language| {
                let words: Vec<_> = verb.typed(*language)?.split(' ').map(str::to_owned).collect();
                terminal::typed_fault(&words)
            };
            let all: Vec<_> = Language::ALL.iter().map(fault).collect();
            assert!(all.iter().all(|it| it.is_some() && *it == all[0]), "{all:?}");
        }
    }

    #[test]
    fn commands_verbs_answers_and_outputs() {
        let text = "root@node1 $ cat > f <<E\n> oi\n> E\nroot@node2 $ ls\nf\n\n@wait 20s\n\
                    # olhe a coluna\nanswer no = {t.node}\n@kill web.2\n@split a,b|c\n";
        let mut found = Findings::new("t.md");
        let t = transcript(&Lines { first_line: 1, column: 0, text }, &mut found);
        assert!(found.finish().is_empty());
        assert_eq!(t.entries.len(), 6);
        assert_eq!(
            t.entries[0].action,
            Action::Command { machine: "node1".into(), text: "cat > f <<E\noi\nE".into() }
        );
        assert_eq!(t.entries[1].expected, ["f"]);
        assert_eq!(t.entries[3].hint, "olhe a coluna");
    }

    #[test]
    fn wildcards_match_within_and_across_lines() {
        let expected: Vec<String> = ["a [..] c", "...", "z"].map(String::from).to_vec();
        assert!(matches(&expected, "a b c\nx\ny\nz\n"));
        assert!(!matches(&expected, "a b d\nz\n"));
        assert!(!matches(&expected, "a b c\nx\n"));
        let gaps: Vec<String> = (0..60).flat_map(|_| ["...", "x"]).map(String::from).collect();
        assert!(!matches(&gaps, &"x\ny\n".repeat(59)));
        assert!(matches(&gaps, &("x\ny\n".repeat(59) + "x")));
    }
}
