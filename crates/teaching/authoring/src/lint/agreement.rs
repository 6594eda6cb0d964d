//! Sentences and commands with a gap that disagree with the check or the solution. Validation
//! reads neither, so a learner who follows them is the first to fail.

use lesson::checks::condition::{Cmp, Condition, Kind, Line, Select, Value, Where};
use lesson::checks::eval::glob;
use lesson::format::diagnostic::{Findings, distance, nearest};
use lesson::format::names::IMAGES;
use lesson::script::transcript::{Action, Entry};
use lesson::{Lesson, Position, Step};
use lesson_text::lines::{At, is_condition, lines, split_message};
use locale::say;
use std::collections::BTreeSet;

const NUMBERS: [&[&str]; 9] = [
    // The Spanish `dos` is missing, because it is a Portuguese word of another meaning.
    &["dois", "duas", "two"],
    &["três", "three", "tres"],
    &["quatro", "four", "cuatro"],
    &["cinco", "five"],
    &["seis", "six"],
    &["sete", "seven", "siete"],
    &["oito", "eight", "ocho"],
    &["nove", "nine", "nueve"],
    &["dez", "ten", "diez"],
];

/// The part of a line that the lab plays, and the part that a learner reads.
pub(super) fn parts<'a>(at: At<'_>, line: &'a str) -> (&'a str, &'a str) {
    match at {
        At::Text => ("", line),
        At::Block("check" | "feedback") if line.starts_with('#') => ("", ""),
        At::Block("check") if line.starts_with("done ") => ("", line),
        At::Block("check") => {
            let condition = split_message(line).0;
            line.split_at(condition.find(" as \"").unwrap_or(condition.len()))
        }
        At::Block("feedback" | "wrong") if line.starts_with("step ") => ("", ""),
        At::Block("feedback") if is_condition(line) => line.split_at(split_message(line).0.len()),
        At::Block("ask" | "feedback") if !line.trim_start().starts_with("when ") => ("", line),
        At::Block(_) => (line, ""),
        At::Front | At::Fence(_) => ("", ""),
    }
}

pub(super) fn look(text: &str, lesson: &Lesson, found: &mut Findings) {
    let (all, kinds) = (lines(text), super::text::kinds(lesson));
    let played: Vec<&str> = all.iter().map(|line| parts(line.1, line.2).0).collect();
    let played = played.join(" ").replace("==", "=");
    let tokens = played.split(|c: char| !c.is_alphanumeric() && !"-_.=".contains(c));
    let tokens: BTreeSet<&str> = tokens.flat_map(|token| token.split('=').chain([token])).collect();
    for &(number, at, line) in &all {
        let (place, read) = (Position::of(number), parts(at, line).1);
        // Options and feedback quote wrong values on purpose.
        let quoted = read.split('`').skip(1).step_by(2);
        for word in quoted.filter(|_| matches!(at, At::Text | At::Block("check"))) {
            let used =
                if word.starts_with("--") { tokens.contains(word) } else { played.contains(word) };
            let told = found.list().iter().any(|other| other.place == place);
            if !used
                && !told
                && let Some(meant) = in_place_of(word, &tokens)
            {
                let message = say!("advice.unused-word", word);
                found.warn(place, "W411", message, say!("advice.unused-word.similar", meant));
            }
        }
        switched(read, &kinds, place, found);
        for word in read.split([' ', '(', '`']).filter(|word| !word.contains('}')) {
            let word = word.trim_matches(|c: char| !c.is_alphanumeric());
            let Some((var, field)) = word.split_once('.') else { continue };
            let mut kinds = kinds.iter().filter(|row| row.0 == var);
            if kinds.any(|row| lesson::checks::columns::names(row.1).any(|name| name == field)) {
                let help = say!("advice.no-braces.help", reference = format!("{{{word}}}"));
                found.warn(place, "W409", say!("advice.no-braces", word), help);
            }
        }
    }
    labels(&all, found);
    for step in &lesson.steps {
        step.console.entries.iter().for_each(|entry| gap(entry, step, found));
        let span = step.place.line..step.check.place.line;
        let task = all.iter().filter(|line| line.1 == At::Text && span.contains(&line.0));
        let task: Vec<(u32, &str)> = task.map(|line| (line.0, line.2)).skip(1).collect();
        for line in &step.check.lines {
            count(line, &task, found);
            machine(line, &lesson.machines(), found);
            all_of_them(line, found);
            right_answer(line, step, found);
        }
        other_machine(step, &task, &lesson.machines(), found);
        same_rules(step, lesson, found);
    }
}

/// A sentence that has the learner switch off a task, where it means the task's machine.
fn switched(read: &str, kinds: &[(&str, Kind)], place: Position, found: &mut Findings) {
    let starts = ["ligue {", "Ligue {", "ligue o {", "ligar {", "máquina {"];
    for inner in starts.iter().filter_map(|start| read.split_once(start)?.1.split('}').next()) {
        let (var, field) = inner.split_once('.').unwrap_or((inner, ""));
        if field != "node" && kinds.contains(&(var, Kind::Task)) {
            let message = say!("advice.task-for-machine", reference = format!("{{{inner}}}"));
            found.warn(
                place,
                "W409",
                message,
                say!("advice.write-reference", reference = format!("{{{var}.node}}")),
            );
        }
    }
}

/// The file, image, label or name that the blocks use where the text has `word`.
fn in_place_of<'a>(word: &str, tokens: &BTreeSet<&'a str>) -> Option<&'a str> {
    let mut tokens = tokens.iter().copied();
    let is_file = |word: &str| matches!(word.rsplit_once('.'), Some((_, "yml" | "yaml")));
    if word.contains([' ', '{', '/', ':']) || word.contains("==") || word.ends_with('.') {
        None
    } else if is_file(word) {
        tokens.find(|token| is_file(token))
    } else if IMAGES.contains(&word) {
        tokens.find(|token| IMAGES.contains(token))
    } else if let Some((key, value)) = word.split_once('=') {
        let same =
            |token: &&str| token.split_once('=').is_some_and(|own| own.0 == key || own.1 == value);
        tokens
            .filter(same)
            .min_by_key(|token| token.len())
            .filter(|_| value.starts_with(|c: char| c.is_ascii_lowercase()))
    } else if word.contains(|c: char| c.is_ascii_digit() || c.is_ascii_uppercase())
        || lesson::explanations::typos::TABLE
            .iter()
            .any(|row| row.flag == word || row.command.contains(word))
    {
        None
    } else {
        let near = |token: &&str| distance(word, token) == 1;
        nearest(word, tokens.filter(near)).filter(|_| word.len() > 4)
    }
}

/// A command with `___` has to become a command of a solution.
fn gap(entry: &Entry, step: &Step, found: &mut Findings) {
    let Action::Command { machine, text } = &entry.action else { return };
    if !text.contains("___") || !text.starts_with("docker ") || text.contains('{') {
        return;
    }
    let commands = step.solutions.iter().flat_map(|way| &way.entries).filter_map(|other| {
        let Action::Command { machine: on, text: whole } = &other.action else { return None };
        let pattern = text.replace("___", "*");
        let has = |word: &str| whole.split_whitespace().any(|own| glob(word, own));
        let foreign = pattern.split_whitespace().filter(|word| !has(word)).count();
        let elsewhere = on != machine && !on.contains('{');
        let far = if whole.contains('{') { foreign.saturating_sub(1) } else { foreign };
        Some((far + usize::from(elsewhere), other.place.line, on, whole))
    });
    if let Some((1.., line, on, whole)) = commands.min() {
        let help = say!("advice.bad-gap.help", line, command = whole, machine = on);
        found.warn(entry.place, "W411", say!("advice.bad-gap"), help);
    }
}

/// The numbers from two on in a sentence, each with whether it counts replicas.
fn numbers(text: &str) -> Vec<(i64, bool)> {
    let text = text.to_lowercase();
    let words: Vec<&str> = super::spelling::words(&text).chain([""]).collect();
    let pairs = words.iter().zip(words.iter().skip(1)).filter_map(|(word, next)| {
        let named = (2..).zip(NUMBERS).find(|row| row.1.contains(word));
        let number = named.map(|row| row.0).or_else(|| word.parse().ok())?;
        (2..50).contains(&number).then_some((number, ["réplicas", "replicas"].contains(next)))
    });
    pairs.collect()
}

/// A label, a message or a task that names another number than the line wants.
fn count(line: &Line, task: &[(u32, &str)], found: &mut Findings) {
    let (wanted, task) = match line.conditions.as_slice() {
        [Condition::Count(object, Cmp::Eq, count)] if object.kind == Kind::Task => {
            (Some(*count), &[][..])
        }
        [
            Condition::Field {
                field, cmp: Cmp::Eq, value: Value::Word(v) | Value::Text(v), ..
            },
        ] if field == "replicas" || field == "running" => {
            (v.split_once('/').filter(|(a, b)| a == b).and_then(|(a, _)| a.parse().ok()), task)
        }
        _ => return,
    };
    let Some(wanted) = wanted.filter(|n| *n > 1 && !line.mode.never && !line.mode.keep) else {
        return;
    };
    let here = line.place.line;
    let (label, message) =
        ([(here, line.label.as_deref().unwrap_or(""))], [(here, &*line.message)]);
    for (lines, any) in [(&label[..], true), (&message[..], false), (task, false)] {
        let said = || lines.iter().flat_map(|l| numbers(l.1).into_iter().map(|n| (l.0, n)));
        if said().all(|(_, number)| number.0 != wanted)
            && let Some((at, (other, _))) = said().find(|(_, number)| any || number.1)
        {
            let message = say!("advice.other-number", said = other, line = here, wanted);
            found.warn(Position::of(at), "W411", message, say!("advice.other-number.help"));
        }
    }
}

/// A label or a message that names another machine than its line.
fn machine(line: &Line, machines: &[&str], found: &mut Findings) {
    let (condition, label) = line.source.split_once(" as \"").unwrap_or((&line.source, ""));
    let named = |text| super::spelling::words(text).filter(|word| machines.contains(word));
    // A message may also name the terminal of a command.
    let message = Some(&*line.message)
        .filter(|text| !text.contains('`') && !line.mode.keep && !line.mode.never);
    for text in [label, message.unwrap_or("")] {
        if let Some((wanted, said)) = named(condition).next().zip(named(text).next())
            && !condition.contains("!=")
            && !named(text).any(|name| condition.contains(name))
        {
            let message = say!("advice.other-machine-in-label", said, wanted);
            found.warn(line.place, "W411", message, say!("advice.other-machine-in-label.help"));
        }
    }
}

/// A step's text that names one machine, where the check wants another.
fn other_machine(step: &Step, task: &[(u32, &str)], machines: &[&str], found: &mut Findings) {
    let named = |text| super::spelling::words(text).filter(|word| machines.contains(word));
    let asked = step.check.lines.iter().filter(|line| !line.mode.keep && !line.mode.never);
    let wanted = asked.flat_map(|line| named(&line.source).map(|name| (line.place.line, name)));
    let said = task.iter().flat_map(|line| named(line.1).map(|name| (line.0, name)));
    let (wanted, said): (Vec<_>, Vec<_>) = (wanted.collect(), said.collect());
    let is_typed = |name: &str| {
        step.solutions.iter().flat_map(|way| &way.entries).any(|entry| {
            matches!(&entry.action, Action::Command { machine, text }
                if machine == name || text.contains(name))
        })
    };
    if let Some((line, meant)) = wanted.iter().find(|one| said.iter().all(|other| other.1 != one.1))
        && let Some((at, name)) =
            said.iter().rfind(|one| !is_typed(one.1) && wanted.iter().all(|other| other.1 != one.1))
    {
        let message = say!("advice.other-machine", said = name, line, wanted = meant);
        found.warn(
            Position::of(*at),
            "W411",
            message,
            say!("advice.other-machine.help", wanted = meant),
        );
    }
}

/// A label that speaks of all objects, where one object is enough for the line.
fn all_of_them(line: &Line, found: &mut Findings) {
    let label = line.label.as_deref().unwrap_or("").to_lowercase();
    let says_all = ["tudo ", "só ", "todas ", "todos ", "cada ", "as tarefas ", "as réplicas "]
        .iter()
        .any(|start| label.starts_with(start));
    let help = match line.conditions.as_slice() {
        [Condition::Field { every: false, object, .. }]
            if !matches!(object.select, Select::Name(_))
                && matches!(object.kind, Kind::Task | Kind::Node) =>
        {
            say!("advice.one-is-enough.object")
        }
        [Condition::Http { at: Where::Any, .. }] => say!("advice.one-is-enough.port"),
        _ => return,
    };
    if says_all && !line.mode.never {
        found.warn(line.place, "W411", say!("advice.one-is-enough"), help);
    }
}

/// A feedback rule that corrects the answer which the check wants.
fn right_answer(line: &Line, step: &Step, found: &mut Findings) {
    let [Condition::Answer { cmp: Cmp::Eq, .. }] = line.conditions.as_slice() else { return };
    for rule in step.feedback.iter().filter(|rule| rule.when == line.conditions) {
        let message = say!("advice.rule-for-right-answer", line = line.place.line);
        found.warn(rule.place, "W411", message, say!("advice.rule-for-right-answer.help"));
    }
}

/// A label of a node that is one letter off the one that a constraint asks for.
fn labels(all: &[(u32, At<'_>, &str)], found: &mut Findings) {
    let after = |start: &'static str| {
        let played =
            all.iter().filter(|line| matches!(line.1, At::Block("setup" | "solution" | "file")));
        played.filter_map(move |line| {
            let rest = line.2.split_once(start)?.1.replace(" == ", "=").replace("==", "=");
            Some((line.0, rest.split([' ', '"', '\'', ']']).next()?.to_lowercase()))
        })
    };
    let wanted: Vec<_> = after("node.labels.").collect();
    let mends =
        all.iter().any(|line| line.1 == At::Block("solution") && line.2.contains("--label-"));
    for (at, label) in after("--label-add ").filter(|one| wanted.iter().all(|own| own.1 != one.1)) {
        let is_near = |own: &&(u32, String)| {
            let is_word = label.rsplit('=').next().is_some_and(|value| value.len() > 3);
            is_word
                && !label.contains(|c: char| c.is_ascii_digit())
                && distance(&label, &own.1) == 1
        };
        // A lesson may plant such a label for its learner to mend.
        if let Some((line, meant)) = wanted.iter().find(is_near).filter(|_| !mends) {
            let help = say!("advice.unused-label.help", line, label = meant);
            found.warn(Position::of(at), "W411", say!("advice.unused-label", label), help);
        }
    }
}

/// Two feedback rules with one condition: the first one answers. A rule of several steps may give
/// way in one of them.
fn same_rules(step: &Step, lesson: &Lesson, found: &mut Findings) {
    let is_own = |rule| lesson.steps.iter().filter(|it| it.feedback.contains(rule)).count() == 1;
    for (k, rule) in step.feedback.iter().enumerate().filter(|(_, rule)| is_own(rule)) {
        if let Some(first) = step.feedback.iter().take(k).find(|first| first.when == rule.when) {
            let message = say!("advice.same-rules", line = first.place.line);
            found.warn(rule.place, "W409", message, say!("advice.same-rules.help"));
        }
    }
}
