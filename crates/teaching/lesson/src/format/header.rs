//! The header of a lesson file: its keys and their values.

use crate::format::cluster::Cluster;
use crate::format::diagnostic::{Findings, Place, meant_or_all, nearest};
use crate::format::draw::Draw;
use crate::format::exam::Exam;
use crate::format::homework;
use crate::format::lesson::Lesson;
use crate::format::saved::as_meant;
use crate::format::show::Show;
use api::Release;
use locale::say;
use passage::lines::{At, is_rule, lines};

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
    let mut keys: Vec<(Place, String, String)> = Vec::new();
    // The indented lines below `draw:`.
    let mut draws: Vec<(Place, String, String)> = Vec::new();
    let (mut at, mut top, mut last) = (0, None, 0);
    let mut stray = Vec::new();
    for (raw, number) in text.split_inclusive('\n').zip(1_u32..) {
        at += raw.len();
        let (line, place) = (raw.trim(), Place::of(number));
        let in_draw = raw.starts_with([' ', '\t']) && keys.last().is_some_and(|it| it.1 == "draw");
        let above = if in_draw { draws.last_mut() } else { keys.last_mut() };
        match (top, line.split_once(':'), above) {
            _ if line.is_empty() => {}
            (None, ..) if is_rule(line) => (top, last) = (Some(place), number),
            (None, ..) => break,
            (Some(top), ..) if is_rule(line) => {
                if stray.is_empty() {
                    require(&keys, top, found);
                }
                for place in stray {
                    let help = say!("finding.header.no-colon.help");
                    found.error(place, "E002", say!("finding.header.no-colon"), help);
                }
                set_keys(&keys, lesson, found);
                set_draws(&draws, lesson, found);
                return Some(at);
            }
            _ if line.starts_with("```") => break,
            _ if line.starts_with('#') => {}
            (.., Some((_, _, list))) if line.starts_with("- ") => {
                list.push_str(&line.replacen('-', ",", 1));
            }
            (_, Some((name, values)), _) if in_draw => {
                draws.push((place, name.trim().to_owned(), values.to_owned()));
                last = number;
            }
            (_, Some((key, value)), _) => {
                keys.push((place, key.trim().to_ascii_lowercase(), value.to_owned()));
                last = if stray.is_empty() && !key.contains(' ') { number } else { last };
            }
            (_, None, _) => stray.push(place),
        }
    }
    if top.is_some() {
        let end = (last + 1).min(u32::try_from(text.lines().count()).unwrap_or(last));
        found.error(
            Place::of(end),
            "E001",
            say!("finding.header.open"),
            say!("finding.header.open.help"),
        );
    } else {
        let help = match text.trim_start().starts_with("```") {
            true => say!("finding.header.missing.fence"),
            false => say!("finding.header.missing.help"),
        };
        found.error(Place::of(1), "E001", say!("finding.header.missing"), help);
    }
    None
}

fn require(keys: &[(Place, String, String)], top: Place, found: &mut Findings) {
    for (name, example) in [("id", "minha-licao"), ("cluster", "1 manager, 4 workers")] {
        if !keys.iter().any(|(_, key, value)| key == name && !value.trim().is_empty()) {
            let near = keys.iter().find(|(_, key, _)| nearest(key, [name]).is_some());
            let (message, help) = (
                say!("finding.header.missing-key", key = name),
                say!("finding.header.missing-key.help", key = name, example),
            );
            found.error(near.map_or(top, |key| key.0), "E003", message, help);
        }
    }
}

fn set_keys(keys: &[(Place, String, String)], lesson: &mut Lesson, found: &mut Findings) {
    let mut seen = [0; KEYS.len()];
    for (place, key, value) in keys {
        for (_, line) in KEYS.iter().zip(&mut seen).filter(|(known, _)| *known == key) {
            if *line > 0 {
                let message = say!("finding.header.key-twice", key, line);
                found.warn(*place, "W407", message, say!("finding.header.key-twice.help"));
            }
            *line = place.line;
        }
        // «Aula #3» is a title, so a title's comment stands further off.
        let comment = if key == "title" { "  # " } else { " #" };
        set_key(key, unquoted(value.split(comment).next().unwrap_or("")), *place, lesson, found);
    }
}

fn set_draws(draws: &[(Place, String, String)], lesson: &mut Lesson, found: &mut Findings) {
    for (place, name, values) in draws {
        match Draw::read(name, values.split(" #").next().unwrap_or(""), *place) {
            Ok(_) if lesson.draws.iter().any(|other| other.name == *name) => {
                found.error(*place, "E127", say!("finding.draw.twice", name), "");
            }
            Ok(draw) => lesson.draws.push(draw),
            Err((message, help)) => found.error(*place, "E127", message, help),
        }
    }
}

/// The value of the header's `exam`. [`Lesson`] has no field for the values of a homework.
pub(super) fn exam_value(text: &str) -> String {
    let text = as_meant(text);
    let header = lines(&text).into_iter().filter(|(_, at, _)| *at == At::Front);
    let mut keys = header.filter_map(|(.., line)| line.split_once(':'));
    let (_, value) =
        keys.rfind(|(key, _)| key.trim().eq_ignore_ascii_case("exam")).unwrap_or_default();
    unquoted(value.split(" #").next().unwrap_or_default()).to_owned()
}

fn unquoted(value: &str) -> &str {
    let value = value.trim();
    let inner = value.strip_prefix(['"', '\'', '“', '‘']);
    inner.and_then(|inner| inner.strip_suffix(['"', '\'', '”', '’'])).unwrap_or(value)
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

fn set_key(key: &str, value: &str, place: Place, lesson: &mut Lesson, found: &mut Findings) {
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
        "exam" => match value {
            "yes" | "sim" | "true" => lesson.exam = Some(Exam::Full),
            "student" => lesson.exam = Some(Exam::Student),
            "no" | "não" | "false" | homework::FULL | homework::STUDENT => lesson.exam = None,
            _ => found.error(place, "E004", say!("finding.header.bad-exam"), ""),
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

/// The words of `[a, b]`.
pub(super) fn list(value: &str) -> impl Iterator<Item = &str> {
    value.split(['[', ',', ']']).map(unquoted).filter(|word| !word.is_empty())
}

fn part(word: &str, place: Place, found: &mut Findings) -> Option<Show> {
    let part = Show::ALL.into_iter().find(|(name, _)| *name == word);
    if part.is_none() {
        let help = say!("finding.known-words", words = Show::ALL.map(|(name, _)| name).join(", "));
        found.warn(place, "W402", say!("finding.header.unknown-part", part = word), help);
    }
    part.map(|(_, part)| part)
}
