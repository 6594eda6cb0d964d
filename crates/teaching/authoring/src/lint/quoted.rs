//! Commands and pieces of commands that a learner reads, held against those that a validation
//! plays.

use super::agreement::parts;
use lesson::format::diagnostic::{Findings, distance};
use lesson::script::transcript::Action;
use lesson::{Lesson, Position, Step};
use lesson_text::lines::{At, lines};
use locale::say;
use std::collections::BTreeSet;

pub(super) fn look(text: &str, lesson: &Lesson, found: &mut Findings) {
    let all = lines(text);
    let proven = all.iter().filter(|line| line.1 != At::Block("console"));
    let proven = proven.flat_map(|line| parts(line.1, line.2).0.split([' ', '"', '\'', '*']));
    let proven: BTreeSet<&str> = proven.collect();
    for &(number, at, line) in &all {
        let shown: Vec<&str> = match at {
            At::Block("console") => line.split(" $ ").skip(1).collect(),
            At::Text | At::Block("check" | "feedback") => {
                parts(at, line).1.split('`').skip(1).step_by(2).collect()
            }
            At::Front | At::Fence(_) | At::Block(_) => continue,
        };
        let Some(step) = lesson.steps.iter().rfind(|step| step.place.line <= number) else {
            continue;
        };
        let commands = step.solutions.iter().flat_map(|way| &way.entries).filter_map(|entry| {
            let Action::Command { text, .. } = &entry.action else { return None };
            Some((
                entry.place.line,
                text.split_whitespace().filter(|word| *word != "\\").collect::<Vec<_>>(),
            ))
        });
        let mut twins = commands.flat_map(|(line, meant)| {
            let pairs = shown.iter().filter_map(|piece| astray(piece, &meant, at));
            pairs.map(|pair| (line, pair)).collect::<Vec<_>>()
        });
        let place = Position::of(number);
        // A `docker` command in the text must fit this step. Other quotes may fit any step.
        let leads =
            at != At::Block("feedback") && shown.iter().all(|piece| piece.starts_with("docker "));
        let is_used = |word| if leads { uses(step, word) } else { proven.contains(word) };
        let torn = shown.iter().find_map(|piece| torn(piece, step));
        if let Some((line, text)) = torn.filter(|_| at != At::Block("console")) {
            let help = say!("advice.torn-command.help", line, command = text);
            found.warn(place, "W411", say!("advice.torn-command"), help);
        }
        if let Some((line, (word, meant))) = twins.find(|(_, pair)| !is_used(pair.0))
            && found.list().iter().all(|other| other.place != place)
        {
            let message = say!("advice.other-value", word, meant);
            found.warn(place, "W411", message, say!("advice.other-value.help", line));
        }
    }
}

/// The command of a solution that a shown one spells with other blanks, signs or order.
fn torn<'a>(shown: &str, step: &'a Step) -> Option<(u32, &'a str)> {
    let words = |text: &str| {
        let words: Vec<String> =
            text.split_whitespace().map(|word| word.replace(['"', '\''], "")).collect();
        docker::canonical(&words).map_or(words, |line| line.words)
    };
    let letters = |text: &str| {
        let mut letters: Vec<char> = text.chars().filter(|c| c.is_alphanumeric()).collect();
        letters.sort_unstable();
        letters
    };
    let twins = step.solutions.iter().flat_map(|way| &way.entries).filter_map(|entry| {
        let Action::Command { text, .. } = &entry.action else { return None };
        (!text.contains('\n') && letters(text) == letters(shown))
            .then_some((entry.place.line, text.as_str()))
    });
    let twins: Vec<_> = twins.collect();
    twins.first().copied().filter(|_| twins.iter().all(|twin| words(twin.1) != words(shown)))
}

/// Whether a solution or the check of a step has this word.
fn uses(step: &Step, word: &str) -> bool {
    let has = |text: &str| text.split([' ', '\n', '"', '\'', '*']).any(|own| own == word);
    let mut entries = step.solutions.iter().flat_map(|way| &way.entries);
    entries.any(|entry| matches!(&entry.action, Action::Command { text, .. } if has(text)))
        || step.check.lines.iter().any(|line| has(&line.source))
}

/// Whether a word is a literal value rather than a placeholder.
fn is_plain(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '/')
        && word.chars().all(|c| c.is_ascii_lowercase() || "0123456789.,:!=/-_".contains(c))
        && !["___", "nome", "valor", "name", "..."].iter().any(|gap| word.contains(gap))
}

/// The value of a shown piece that stands where a command of the solution has another one.
fn astray<'a>(piece: &'a str, meant: &[&'a str], at: At<'_>) -> Option<(&'a str, &'a str)> {
    let shown: Vec<&str> = piece.split_whitespace().collect();
    // Another subcommand is another command, and no slip.
    let (path, is_whole) = match *shown.first()? {
        "docker" => (3, true),
        "curl" => (1, true),
        // Feedback quotes wrong values on purpose.
        _ if at == At::Block("feedback") => return None,
        first if first.starts_with('-') => (1, false),
        first if first.contains([':', '=', '/']) && shown.len() == 1 => (0, false),
        _ => return None,
    };
    let mut places = meant.windows(shown.len()).filter(|_| !is_whole || meant.len() == shown.len());
    places.find_map(|place| {
        let pairs = shown.iter().copied().zip(place.iter().copied()).enumerate();
        let mut unlike = pairs.filter(|(_, (word, meant))| word != meant);
        let (k, (word, meant)) = unlike.next()?;
        let is_near =
            path > 0 || word.len() > 5 && distance(word, meant) <= 2 && !meant.contains(word);
        let is_slip = k >= path && is_near && is_plain(word) && is_plain(meant);
        (is_slip && unlike.next().is_none()).then_some((word, meant))
    })
}
