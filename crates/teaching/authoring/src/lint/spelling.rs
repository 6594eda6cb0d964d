//! Slips in commands and names that no validation plays: in the text, in hints, in commands with a
//! gap.

use super::agreement::parts;
use docker::Coverage;
use lesson::format::diagnostic::{Findings, distance};
use lesson::{Lesson, Position};
use lesson_text::lines::{At, lines};
use locale::say;
use std::collections::BTreeSet;

/// Commands that are never typed without something behind them.
const WITH_ARGUMENTS: &[&str] = &[
    "run", "create", "update", "scale", "rm", "exec", "logs", "inspect", "deploy", "join",
    "promote", "demote", "stop", "kill",
];

/// Commands that need a subcommand.
const GROUPS: [&str; 7] = ["service", "node", "stack", "swarm", "network", "secret", "config"];

/// Real words that the table of commands need not list.
const ALIASES: [&str; 7] = ["list", "remove", "up", "down", "help", "compose", "buildx"];

pub(super) fn look(text: &str, lesson: &Lesson, found: &mut Findings) {
    let (known, machines) = (&*lesson::explanations::typos::TABLE, lesson.machines());
    let played = lines(text)
        .into_iter()
        .filter(|line| matches!(line.1, At::Block(info) if info != "wrong" && info != "feedback"));
    let played: BTreeSet<&str> = played
        .flat_map(|line| parts(line.1, line.2).0.split([' ', ',', '=']))
        .filter(|word| !is_file(word))
        .flat_map(words)
        .collect();
    let end = lesson.steps.last().map_or(0, |step| step.check.place.line);
    for (number, at, line) in lines(text) {
        let read = parts(at, line).1;
        if at == At::Block("check") || at == At::Text && number < end {
            agrees(read, &played, Position::of(number), found);
        }
        let place = Position::of(number);
        let quoted = |sign| line.split(sign).skip(1).step_by(2);
        let commands: Vec<&str> = match at {
            At::Text | At::Block("check") => quoted('`').collect(),
            At::Block("console") if line.contains("___") => line.split(" $ ").skip(1).collect(),
            // A rule that expects an error may be about this very slip.
            At::Block("feedback") if is_about_command(line) && !line.contains("failing") => {
                let pattern = quoted('"').take(1).inspect(|pattern| whole(pattern, place, found));
                pattern.chain(read.split('`').skip(1).step_by(2)).collect()
            }
            At::Block("feedback" | "ask") => read.split('`').skip(1).step_by(2).collect(),
            At::Front | At::Fence(_) | At::Block(_) => continue,
        };
        if let Some((word, meant)) = commands.iter().find_map(|command| slip(command, known)) {
            let help = say!("finding.did-you-mean", meant);
            found.warn(place, "W411", say!("advice.misspelt-word", word), help);
        } else if let Some(path) = commands.iter().find_map(|command| unknown(command, known))
            // Feedback answers the commands that learners invent.
            && at != At::Block("feedback")
        {
            let help = say!("advice.unknown-command.help");
            found.warn(place, "W411", say!("advice.unknown-command", command = path), help);
        } else if let Some(flag) = commands.iter().find_map(|command| foreign_flag(command, known))
        {
            found.warn(
                place,
                "W411",
                say!("advice.unknown-option", option = flag),
                say!("advice.unknown-option.help"),
            );
        }
        if let Some(form) = commands.iter().find_map(|command| lacks_sign(command)) {
            found.warn(place, "W411", say!("advice.no-equals"), say!("advice.write", text = form));
        }
        let is_machine = |word: &&str| {
            let stem = word.trim_end_matches(|c: char| c.is_ascii_digit());
            stem != *word && ["node", "manager", "worker"].contains(&stem)
        };
        let mut named = read.split(|c: char| !c.is_alphanumeric()).filter(is_machine);
        if let Some(name) = named.find(|name| !machines.contains(name)) {
            let help = say!("finding.known-words", words = machines.join(", "));
            found.warn(place, "W411", say!("advice.unknown-machine", machine = name), help);
        }
    }
}

fn is_about_command(line: &str) -> bool {
    line.starts_with("when ran ") || line.starts_with("or ran ")
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

/// A file that is named after a service creates no service.
fn is_file(word: &str) -> bool {
    matches!(word.rsplit_once('.'), Some((_, "yml" | "yaml" | "html" | "txt" | "conf")))
}

/// A port or a name that the text asks for and no block has.
fn agrees(line: &str, played: &BTreeSet<&str>, place: Position, found: &mut Findings) {
    let ports = line.split("porta ").skip(1).filter_map(|rest| words(rest).next());
    let ports = ports.filter(|port| {
        port.parse::<u16>().is_ok_and(|port| ![80, 2377, 4789, 7946].contains(&port))
    });
    let names = ["chamado `", "chamada `", "serviço `", "rede `", "secret `", "stack `"];
    let names = names
        .iter()
        .filter_map(|start| words(line.split_once(start)?.1.split(['`', '{']).next()?).next());
    if let Some(word) = ports
        .chain(names)
        .find(|word| !word.split('_').all(|part| played.contains(part)) && !played.contains(word))
    {
        let help = say!("advice.unused-word.help");
        found.warn(place, "W411", say!("advice.unused-word", word), help);
    }
}

fn whole(pattern: &str, place: Position, found: &mut Findings) {
    let first = pattern.split([' ', '*']).next().unwrap_or("");
    if ["Docker", "run", "node", "stack", "swarm", "network", "secret"].contains(&first) {
        let help =
            say!("advice.pattern-start.help", pattern = pattern.trim_start_matches("Docker "));
        found.warn(place, "W409", say!("advice.pattern-start"), help);
    } else if pattern.contains(" .*") || pattern.starts_with('^') {
        let help = say!("advice.pattern-is-regex.help");
        found.warn(place, "W409", say!("advice.pattern-is-regex"), help);
    }
    let last = pattern.rsplit(' ').next().unwrap_or("");
    if !pattern.contains('*') && WITH_ARGUMENTS.contains(&last) {
        let help = say!("advice.pattern-is-whole.help", pattern);
        found.warn(place, "W409", say!("advice.pattern-is-whole"), help);
    }
}

/// The right form of a scale or a constraint that Docker refuses for its sign.
fn lacks_sign(command: &str) -> Option<String> {
    if let Some(rest) = command.strip_prefix("docker service scale ") {
        let (name, count) = rest.split_once([' ', ':'])?;
        return count.parse::<u32>().ok().map(|count| format!("{name}={count}"));
    }
    let value = command.split_once("--constraint")?.1.split(' ').nth(1)?;
    let is_single = value.matches(['=', '!']).count() == 1 && !command.contains('*');
    is_single.then(|| value.replace('=', "=="))
}

/// The first words of a command, if they lead to none of Docker's.
fn unknown(command: &str, known: &[Coverage]) -> Option<String> {
    let plain = |word: &&str| word.bytes().all(|b| b.is_ascii_lowercase());
    let path: Vec<&str> =
        command.strip_prefix("docker ")?.split_whitespace().take_while(plain).take(2).collect();
    let fits = |row: &Coverage| {
        !row.command.is_empty()
            && row.command.split(' ').zip(&path).all(|(own, word)| own == *word)
            && (row.command.contains(' ') || !GROUPS.contains(&row.command))
    };
    let alias = path.iter().any(|word| ALIASES.contains(word));
    (!alias && !known.iter().any(fits)).then(|| path.join(" "))
}

/// An option that Docker does not know in this command.
fn foreign_flag<'a>(command: &'a str, known: &[Coverage]) -> Option<&'a str> {
    let rest = command.strip_prefix("docker ").filter(|rest| !rest.contains(['*', '?']))?;
    let words: Vec<&str> =
        rest.split(['|', ';', '&', '$', '"', '\'']).next()?.split([' ', '=']).collect();
    let path = lesson::explanations::typos::path_of(&words)?;
    // Later options may belong to the container's program.
    let runs = ["run", "create", "exec"].iter().any(|verb| path.ends_with(verb));
    let after = words.iter().skip(path.split(' ').count());
    let pairs = after.clone().zip([&"-"].into_iter().chain(after));
    let own = pairs.take_while(|(word, before)| {
        !runs || word.starts_with('-') || before.starts_with("--") || **before == "-p"
    });
    own.map(|pair| *pair.0).find(|flag| {
        let mut rows = known.iter().filter(|row| row.command == path);
        flag.starts_with('-')
            && flag.len() > 1
            && !flag.contains('_')
            && *flag != "--help"
            && rows.all(|row| row.flag != *flag && row.short != flag.chars().nth(1))
    })
}

/// A subcommand or an option that is one letter off a real one, and that real one.
fn slip<'a>(command: &'a str, known: &'a [Coverage]) -> Option<(&'a str, &'a str)> {
    let has_gap = command.contains("___");
    let mut path = String::new();
    for word in command.strip_prefix("docker ")?.split([' ', '=']).take(20) {
        let word = word.trim_end_matches('*');
        let of = |row: &'a Coverage| match word.starts_with("--") {
            true => (row.command == path.trim_end()).then_some(&*row.flag),
            false => row.command.strip_prefix(&path)?.split(' ').next(),
        };
        let mut real = known.iter().filter_map(of);
        if real.clone().any(|real| real == word) {
            path += &if word.starts_with('-') { String::new() } else { format!("{word} ") };
        } else if (4..40).contains(&word.len())
            && let Some(meant) =
                real.find(|real| distance(word, real) == 1 || has_gap && real.starts_with(word))
            && !(command.contains(&format!("{word}*")) && meant.starts_with(word))
        {
            return Some((word, meant));
        }
    }
    None
}
