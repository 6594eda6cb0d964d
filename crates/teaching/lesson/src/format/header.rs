//! The header of a lesson file: its keys and their values.

use crate::format::diagnostic::{Findings, meant_or_all, nearest};
use crate::format::draw::Draw;
use crate::format::lesson::Lesson;
use crate::format::show::Show;
use crate::{Cluster, Position};
use api::Release;
use lesson_text::header::{Entry, Header, HeaderError, Mode, list, unquoted};
use locale::say;

/// Keys that note-taking programs and site generators add.
const FOREIGN: [&str; 9] = [
    "tags",
    "aliases",
    "cssclasses",
    "created",
    "updated",
    "date",
    "author",
    "description",
    "publish",
];

/// Reads the header and answers where the body starts. Without a whole header there is no body.
pub(crate) fn front_matter(text: &str, lesson: &mut Lesson, found: &mut Findings) -> Option<usize> {
    let header = Header::read(text).inspect_err(|error| report(*error, text, found)).ok()?;
    if header.stray.is_empty() {
        require(&header, found);
    }
    for line in &header.stray {
        let help = say!("finding.header.no-colon.help");
        found.error(Position::of(*line), "E002", say!("finding.header.no-colon"), help);
    }
    set_keys(&header.keys, lesson, found);
    set_draws(&header.draws, lesson, found);
    Some(header.end)
}

fn report(error: HeaderError, text: &str, found: &mut Findings) {
    if let HeaderError::Open { last } = error {
        let end = (last + 1).min(u32::try_from(text.lines().count()).unwrap_or(last));
        let help = say!("finding.header.open.help");
        return found.error(Position::of(end), "E001", say!("finding.header.open"), help);
    }
    let help = match text.trim_start().starts_with("```") {
        true => say!("finding.header.missing.fence"),
        false => say!("finding.header.missing.help"),
    };
    found.error(Position::of(1), "E001", say!("finding.header.missing"), help);
}

fn require(header: &Header, found: &mut Findings) {
    for (name, example) in [("id", "minha-licao"), ("cluster", "1 manager, 4 workers")] {
        if header.entry(name).is_none_or(|entry| entry.value().is_empty()) {
            let near = header.keys.iter().find(|entry| nearest(&entry.key, [name]).is_some());
            let (message, help) = (
                say!("finding.header.missing-key", key = name),
                say!("finding.header.missing-key.help", key = name, example),
            );
            found.error(
                Position::of(near.map_or(header.top, |entry| entry.line)),
                "E003",
                message,
                help,
            );
        }
    }
}

fn set_keys(keys: &[Entry], lesson: &mut Lesson, found: &mut Findings) {
    let mut seen = [0; KEYS.len()];
    for entry @ Entry { key, .. } in keys {
        let place = Position::of(entry.line);
        for (_, line) in KEYS.iter().zip(&mut seen).filter(|(known, _)| *known == key) {
            if *line > 0 {
                let message = say!("finding.header.key-twice", key, line);
                found.warn(place, "W407", message, say!("finding.header.key-twice.help"));
            }
            *line = place.line;
        }
        set_key(key, unquoted(entry.value()), place, lesson, found);
    }
}

fn set_draws(draws: &[Entry], lesson: &mut Lesson, found: &mut Findings) {
    for entry @ Entry { key: name, .. } in draws {
        let place = Position::of(entry.line);
        match Draw::read(name, entry.value(), place) {
            Ok(_) if lesson.draws.iter().any(|other| other.name == *name) => {
                found.error(place, "E127", say!("finding.draw.twice", name), "");
            }
            Ok(draw) => lesson.draws.push(draw),
            Err((message, help)) => found.error(place, "E127", message, help),
        }
    }
}

/// The keys that a header may have.
pub const KEYS: [&str; 18] = [
    "id",
    "title",
    "lang",
    "cluster",
    "docker",
    "seed",
    "draw",
    "exam",
    "limit",
    "clues",
    "requires",
    "minutes",
    "show",
    "translates",
    "formerly",
    "sequence",
    "level",
    "renames",
];

fn set_key(key: &str, value: &str, place: Position, lesson: &mut Lesson, found: &mut Findings) {
    match key {
        "id" => value.clone_into(&mut lesson.id),
        "title" => value.clone_into(&mut lesson.title),
        "lang" => value.clone_into(&mut lesson.lang),
        "cluster" => match Cluster::read(value) {
            Ok(cluster) => (lesson.cluster, lesson.cluster_line) = (cluster, place.line),
            Err(help) => found.error(
                place,
                "E004",
                say!("finding.header.bad-cluster", cluster = value),
                help,
            ),
        },
        "docker" => match Release::named(value) {
            Some(release) => lesson.release = release,
            None => found.error(
                place,
                "E004",
                say!("finding.header.bad-docker", docker = value),
                say!("finding.header.bad-docker.help"),
            ),
        },
        "seed" if ["livre", "free", "libre"].contains(&value) => lesson.seed = None,
        "seed" => match value.parse() {
            Ok(seed) => lesson.seed = Some(seed),
            Err(_) => found.error(
                place,
                "E004",
                say!("finding.header.bad-seed"),
                say!("finding.header.bad-seed.help"),
            ),
        },
        "requires" => lesson.requires = list(value).map(str::to_owned).collect(),
        "show" => lesson.show = list(value).filter_map(|word| part(word, place, found)).collect(),
        "draw" if value.is_empty() => {}
        "draw" => {
            found.error(
                place,
                "E127",
                say!("finding.draw.inline"),
                say!("finding.draw.inline.help"),
            );
        }
        "exam" => match Mode::read(value) {
            Some(setting) => (lesson.mode, lesson.is_student_edition) = setting,
            None => found.error(place, "E004", say!("finding.header.bad-exam"), ""),
        },
        "clues" => match value {
            "no" | "não" | "false" => lesson.is_mystery = true,
            "yes" | "sim" | "true" => lesson.is_mystery = false,
            _ => found.error(place, "E004", say!("finding.header.bad-clues"), ""),
        },
        "minutes" | "limit" => match value.parse() {
            Ok(minutes) if key == "limit" => lesson.limit = Some(minutes),
            Ok(minutes) => lesson.minutes = minutes,
            Err(_) => found.error(
                place,
                "E004",
                say!("finding.header.bad-minutes", key),
                say!("finding.header.bad-minutes.help", key),
            ),
        },
        // These keys speak of other files: `translation` and the course read them.
        "translates" | "renames" | "formerly" | "sequence" | "level" => {}
        _ if FOREIGN.contains(&key) => {}
        _ => {
            let help = meant_or_all(key, &KEYS);
            found.warn(place, "W402", say!("finding.header.unknown-key", key), help);
        }
    }
}

fn part(word: &str, place: Position, found: &mut Findings) -> Option<Show> {
    let part = Show::ALL.into_iter().find(|(name, _)| *name == word);
    if part.is_none() {
        let help = say!("finding.known-words", words = Show::ALL.map(|(name, _)| name).join(", "));
        found.warn(place, "W402", say!("finding.header.unknown-part", part = word), help);
    }
    part.map(|(_, part)| part)
}
