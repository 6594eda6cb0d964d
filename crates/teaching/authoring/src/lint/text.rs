//! Slips that show in a single line of the file: marks that the page does not draw, references to
//! nothing, messages and choices that are read otherwise than meant.

use lesson::checks::condition::{Condition, Kind, Reference};
use lesson::checks::reference::parse_reference;
use lesson::checks::{capture, columns};
use lesson::format::attached::is_figure;
use lesson::format::diagnostic::{Findings, meant_or_all, nearest};
use lesson::{Lesson, Position, Step};
use lesson_text::choices;
use lesson_text::lines::{At, FENCES, is_outcome, lines, split_message};
use locale::{Text, say, text};

/// Marks of other dialects of Markdown, each with its fix. `^` stands for the line's beginning.
const UNDRAWN: [(&str, Text); 11] = [
    ("![[", text!("advice.undrawn.picture")),
    ("[^", text!("advice.undrawn.footnote")),
    ("~~", text!("advice.undrawn.struck")),
    ("%%", text!("advice.undrawn.comment")),
    ("^> [!", text!("advice.undrawn.callout")),
    ("^!!! ", text!("advice.undrawn.note")),
    ("^:::", text!("advice.undrawn.note")),
    ("^???", text!("advice.undrawn.folded")),
    ("^=== \"", text!("advice.undrawn.tabs")),
    ("^- [ ]", text!("advice.undrawn.task-list")),
    ("^- [x]", text!("advice.undrawn.task-list")),
];

pub(super) fn look(text: &str, lesson: &Lesson, found: &mut Findings) {
    let kinds = kinds(lesson);
    let lines = lines(text);
    let paragraphs = lines.split(|line| line.1 != At::Text || line.2.trim().is_empty());
    for paragraph in paragraphs {
        for mark in ["`", "**"] {
            let mut odd = paragraph
                .iter()
                .filter(|line| line.2.matches(mark).count() % 2 == 1 && line.2 != "***");
            if odd.clone().count() % 2 == 1
                && let Some(line) = odd.next()
            {
                found.warn(
                    Position::of(line.0),
                    "W408",
                    say!("advice.open-mark", mark),
                    say!("advice.open-mark.help", mark),
                );
            }
        }
    }
    let choices = choices::of_file(&lines);
    // A misspelt mark would become a part of the value or of the text.
    let is_read = |number| {
        choices.get(&number).is_some_and(|it| !it.value.unwrap_or(it.text).starts_with('['))
    };
    let first_step = lesson.steps.first().map_or(0, |step| step.check.place.line);
    for (k, &(number, at, line)) in lines.iter().enumerate() {
        let (place, bare) = (Position::of(number), line.trim());
        let next = || lines.iter().skip(k + 1).map(|line| line.2.trim()).find(|l| !l.is_empty());
        match at {
            At::Front => header(bare, lesson, place, found),
            At::Text if bare.starts_with("<details") => {
                let both = [bare, next().filter(|l| l.starts_with("<summary")).unwrap_or("")];
                let title = both.concat();
                let title =
                    title.split("<summary>").nth(1).and_then(|t| t.split([' ', '<']).next());
                if let Some(title) = title.filter(|title| !title.eq_ignore_ascii_case("dica"))
                    && (nearest(title, ["dica"]).is_some() || title == "Ajuda")
                {
                    found.warn(place, "W408", say!("advice.no-hint"), say!("advice.no-hint.help"));
                }
                if !both.concat().contains("</summary>") {
                    let help = say!("advice.no-summary.help");
                    found.warn(place, "W408", say!("advice.no-summary"), help);
                }
            }
            At::Text => prose(bare, place, found),
            At::Block("check") if !bare.starts_with('#') => message(bare, place, found),
            At::Block("ask") if is_read(number) => {}
            At::Block("ask") => choice(line, place, found),
            At::Block("feedback") if is_outcome(line) && bare.contains(['"', '=']) => {
                found.warn(
                    place,
                    "W409",
                    say!("advice.indented-rule"),
                    say!("advice.indented-rule.help"),
                );
            }
            At::Block("file") if line.starts_with(['\t', '\u{a0}']) && bare.contains(':') => {
                let message = say!("advice.tab-in-file");
                found.warn(place, "W409", message, say!("advice.tab-in-file.help"));
            }
            At::Fence("setup") if number > first_step && bare.ends_with("setup") => {
                let help = say!("advice.late-setup.help");
                found.warn(place, "W409", say!("advice.late-setup"), help);
            }
            At::Fence(info) if !FENCES.contains(&info) && info != "markdown" => {
                let opens = lines.get(k + 1).filter(|line| matches!(line.1, At::Block(_)));
                let starts = ["root@", "docker ", "$ ", "id "];
                if opens.is_some_and(|line| starts.iter().any(|s| line.2.starts_with(s))) {
                    let help = say!("advice.unplayed-block.help");
                    let early = lesson.steps.first().is_some_and(|step| number < step.place.line);
                    let setup = say!("advice.unplayed-block.setup");
                    let help = if early { format!("{setup}; {help}") } else { help };
                    found.warn(place, "W401", say!("advice.unplayed-block", block = info), help);
                }
            }
            At::Fence(_) | At::Block(_) => {}
        }
        if at == At::Block("feedback") {
            placeholders(line, &kinds, place, found);
        }
        let filled = |info| FENCES.contains(&info) && !["file", "text"].contains(&info);
        if at == At::Text || matches!(at, At::Block(info) if filled(info)) {
            references(line, lesson, &kinds, place, found);
        }
    }
}

fn header(line: &str, lesson: &Lesson, place: Position, found: &mut Findings) {
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    if line.starts_with("id:") && !lesson.id.chars().all(plain) {
        let help = say!("advice.bad-id.help");
        found.warn(place, "W407", say!("advice.bad-id", id = lesson.id), help);
    }
    if line.starts_with("lang:") && lesson.lang.split('-').next().is_some_and(|tag| tag.len() > 3) {
        let message = say!("advice.bad-language", tag = lesson.lang);
        found.warn(place, "W407", message, say!("advice.bad-language.help"));
    }
}

fn prose(line: &str, place: Position, found: &mut Findings) {
    let outside: String = line.split('`').step_by(2).collect();
    let marked = ["^", &outside].concat();
    if let Some((mark, help)) = UNDRAWN.iter().find(|row| marked.contains(row.0)) {
        let message = say!("advice.undrawn", mark = mark.trim_matches(['^', ' ']));
        found.warn(place, "W408", message, help.read());
    }
    for (text, rest) in outside.split("![").skip(1).filter_map(|rest| rest.split_once("](")) {
        if !is_figure(rest.split([')', ' ']).next().unwrap_or("")) {
            let help = say!("advice.undrawn.picture");
            found.warn(place, "W408", say!("advice.foreign-figure"), help);
        } else if text.trim().is_empty() {
            found.warn(place, "W408", say!("advice.mute-figure"), say!("advice.mute-figure.help"));
        }
    }
    if outside.rsplit_once("](").is_some_and(|(_, rest)| !rest.contains(')'))
        || outside.contains("] (http")
        || outside.contains(")[http")
    {
        found.warn(place, "W408", say!("advice.bad-link"), say!("advice.bad-link.help"));
    }
    let mut tags = outside.split('<').skip(1).filter_map(|rest| rest.split_once('>'));
    let tag = tags.find_map(|(tag, _)| {
        let name = tag.split([' ', '/']).next()?;
        let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        (is_name && name.starts_with(|c: char| c.is_ascii_alphabetic())).then_some(name)
    });
    if let Some(tag) = tag.filter(|tag| !["details", "summary"].contains(tag)) {
        let help = say!("advice.html.help");
        found.warn(place, "W408", say!("advice.html", tag), help);
    }
}

fn message(line: &str, place: Position, found: &mut Findings) {
    let (condition, message) = split_message(line);
    let (slip, help) = if condition.len() == line.len() || line.starts_with("done ") {
        return;
    } else if message.trim().is_empty() {
        (say!("advice.empty-message"), say!("advice.empty-message.help"))
    } else if message.contains(" as \"") && message.ends_with('"') {
        (say!("advice.late-label"), say!("advice.late-label.help"))
    } else if condition.ends_with(|c: char| c.is_ascii_digit()) && !message.starts_with(' ') {
        (say!("advice.arrow-in-value"), say!("finding.check.trailing.value"))
    } else {
        return;
    };
    found.warn(place, "W409", slip, help);
}

fn choice(line: &str, place: Position, found: &mut Findings) {
    let bare = line.trim_start();
    let lettered = bare.get(1..3).is_some_and(|sign| [") ", ". "].contains(&sign));
    let (slip, help) = match bare.strip_prefix('-') {
        Some(rest) if rest.trim_start().starts_with('[') && !rest.starts_with(" [ ] ") => {
            (say!("advice.ticked-choice"), say!("advice.ticked-choice.help"))
        }
        Some(rest) if rest.starts_with(' ') && rest.contains(':') => return,
        None if line.starts_with("when ") => {
            (say!("advice.unindented-outcome"), say!("advice.unindented-outcome.help"))
        }
        None if !lettered => return,
        Some(_) | None => (say!("advice.bad-choice"), say!("advice.bad-choice.help")),
    };
    found.error(place, "E123", slip, help);
}

/// The variables of a lesson with the kinds of their objects.
pub(super) fn kinds(lesson: &Lesson) -> Vec<(&str, Kind)> {
    let conditions =
        lesson.steps.iter().flat_map(|step| &step.check.lines).flat_map(|l| &l.conditions);
    let bound = conditions.filter_map(Condition::binding).map(|(var, object)| (var, object.kind));
    bound.chain([("swarm", Kind::Swarm)]).collect()
}

/// A rule with a placeholder that stands for nothing is never said.
fn placeholders(line: &str, kinds: &[(&str, Kind)], place: Position, found: &mut Findings) {
    let known = || kinds.iter().map(|row| row.0).chain(free());
    // `references` reports a misspelt name.
    for var in inside(line).filter(|r| r.field.is_none()).map(|r| r.var) {
        if nearest(&var, known()).is_none() {
            let message = say!("advice.empty-placeholder", reference = format!("{{{var}}}"));
            let help = say!("advice.empty-placeholder.help", names = capture::NAMES.join(", "));
            found.warn(place, "W409", message, help);
        }
    }
}

/// Names that need no `let`.
fn free<'a>() -> impl Iterator<Item = &'a str> {
    capture::NAMES.into_iter().chain(["machine", "worker_token", "manager_token"])
}

/// The references in a line.
fn inside(line: &str) -> impl Iterator<Item = Reference> {
    line.split('{').zip(line.split('{').skip(1)).filter_map(|(before, after)| {
        // These braces belong to the shell, to curl and to Go's templates.
        let (inner, _) = after.split_once('}').filter(|(_, rest)| !rest.starts_with('}'))?;
        parse_reference(inner).filter(|_| !before.ends_with(['$', '%']))
    })
}

/// The step and the line of a variable's first `let`.
fn binding<'a>(lesson: &'a Lesson, name: &str) -> Option<(&'a Step, u32)> {
    let binds = |condition: &Condition| condition.binding().is_some_and(|(var, _)| var == name);
    lesson.steps.iter().find_map(|step| {
        let line = step.check.lines.iter().find(|line| line.conditions.iter().any(binds))?;
        Some((step, line.place.line))
    })
}

/// The fix for a field that other kinds have: the `let` may name the wrong kind.
fn other_kinds(field: &str, line: u32) -> Option<String> {
    let has = |row: &&(&str, Kind)| columns::names(row.1).any(|name| name == field);
    let words: Vec<&str> = Kind::ALL.iter().filter(has).map(|row| row.0).collect();
    (!words.is_empty())
        .then(|| say!("advice.unknown-field.of-others", field, kinds = words.join(", "), line))
}

fn references(
    line: &str,
    lesson: &Lesson,
    kinds: &[(&str, Kind)],
    place: Position,
    found: &mut Findings,
) {
    for reference in inside(line) {
        let var = reference.var.as_str();
        let field = reference.field.as_deref().filter(|field| !field.starts_with('.'));
        let bound = binding(lesson, var);
        if let Some((step, at)) = bound
            && place.line < step.place.line
            && lesson.steps.first().is_some_and(|first| first.place != step.place)
        {
            let help = say!("advice.early-reference.help", line = at);
            found.warn(place, "W409", say!("advice.early-reference", variable = var), help);
        }
        match (kinds.iter().find(|(name, _)| *name == var), field) {
            (Some((_, kind)), Some(field)) => {
                let known = columns::listed(*kind);
                let known = Vec::from_iter(known.iter().map(String::as_str));
                if !columns::has(*kind, field) {
                    let message =
                        say!("advice.unknown-field", variable = var, kind = kind.word(), field);
                    let other = bound.and_then(|(_, at)| other_kinds(field, at));
                    let known = meant_or_all(field, &known);
                    let help = other.into_iter().chain([known]).collect::<Vec<_>>().join("; ");
                    found.error(place, "E104", message, help);
                }
            }
            (None, _) if !free().any(|name| name == var) => {
                let help = match nearest(var, kinds.iter().map(|row| row.0).chain(free())) {
                    Some(meant) => say!("finding.did-you-mean", meant),
                    None if field.is_some() => {
                        let names: Vec<&str> = kinds.iter().map(|row| row.0).collect();
                        say!(
                            "advice.unknown-variable.help",
                            variables = names.join(", "),
                            variable = var
                        )
                    }
                    None => continue,
                };
                found.error(place, "E105", say!("advice.unknown-variable", variable = var), help);
            }
            (Some(_) | None, _) => {}
        }
    }
}
