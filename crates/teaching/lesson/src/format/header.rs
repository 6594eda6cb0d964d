//! The header of a lesson file: its keys and their values.

use crate::format::cluster::Cluster;
use crate::format::diagnostic::{Findings, Place, meant_or_all, nearest};
use crate::format::draw::Draw;
use crate::format::lesson::Lesson;
use crate::format::show::Show;
use api::Release;
use locale::say;
use passage::lines::is_rule;
use serde::{Deserialize, Serialize};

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

/// What a lesson is for, which decides how much of it students may read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mode {
    /// Students get the whole lesson.
    #[default]
    Practice,
    /// `exam: homework`: they get hints and feedback, but no solutions.
    Homework,
    /// `exam: yes`: they get no help, and are not told whether an answer is right.
    Exam,
}

impl Mode {
    /// The value of `exam` in a student edition. An older page refuses an unknown value, but would
    /// only warn of an unknown key.
    pub(super) const fn student_value(self) -> &'static str {
        match self {
            Self::Practice => "no",
            Self::Homework => "homework-student",
            Self::Exam => "student",
        }
    }
}

/// A `key: value` line of a header.
#[derive(Debug)]
pub struct Entry {
    /// Its line.
    pub place: Place,
    /// In lower case, unless it names a draw.
    pub key: String,
    /// All that follows the colon, and the items of a list below the line.
    written: String,
}

impl Entry {
    /// The value with its quotes, and without its comment.
    #[must_use]
    pub fn value(&self) -> &str {
        // «Aula #3» is a title, so a title's comment stands further off.
        let comment = if self.key == "title" { "  # " } else { " #" };
        self.written.split(comment).next().unwrap_or("").trim()
    }
}

/// A header as it is written.
#[derive(Debug)]
pub struct Header {
    /// The known and the unknown keys, in their order.
    pub keys: Vec<Entry>,
    /// The indented lines below `draw:`.
    pub(super) draws: Vec<Entry>,
    /// The byte at which the body starts.
    pub(super) end: usize,
}

/// Reads the header and answers where the body starts. Without a whole header there is no body.
pub(crate) fn front_matter(text: &str, lesson: &mut Lesson, found: &mut Findings) -> Option<usize> {
    let header = scan(text, found)?;
    set_keys(&header.keys, lesson, found);
    set_draws(&header.draws, lesson, found);
    Some(header.end)
}

/// Splits a header into its entries, without judging their values.
pub fn scan(text: &str, found: &mut Findings) -> Option<Header> {
    let (mut keys, mut draws): (Vec<Entry>, Vec<Entry>) = Default::default();
    let (mut at, mut top, mut last) = (0, None, 0);
    let mut stray = Vec::new();
    for (raw, number) in text.split_inclusive('\n').zip(1_u32..) {
        at += raw.len();
        let (line, place) = (raw.trim(), Place::of(number));
        let in_draw =
            raw.starts_with([' ', '\t']) && keys.last().is_some_and(|it| it.key == "draw");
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
                return Some(Header { keys, draws, end: at });
            }
            _ if line.starts_with("```") => break,
            _ if line.starts_with('#') => {}
            (.., Some(above)) if line.starts_with("- ") => {
                above.written.push_str(&line.replacen('-', ",", 1));
            }
            (_, Some((name, values)), _) if in_draw => {
                draws.push(Entry { place, key: name.trim().into(), written: values.into() });
                last = number;
            }
            (_, Some((key, value)), _) => {
                keys.push(Entry {
                    place,
                    key: key.trim().to_ascii_lowercase(),
                    written: value.into(),
                });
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

fn require(keys: &[Entry], top: Place, found: &mut Findings) {
    for (name, example) in [("id", "minha-licao"), ("cluster", "1 manager, 4 workers")] {
        if !keys.iter().any(|entry| entry.key == name && !entry.written.trim().is_empty()) {
            let near = keys.iter().find(|entry| nearest(&entry.key, [name]).is_some());
            let (message, help) = (
                say!("finding.header.missing-key", key = name),
                say!("finding.header.missing-key.help", key = name, example),
            );
            found.error(near.map_or(top, |entry| entry.place), "E003", message, help);
        }
    }
}

fn set_keys(keys: &[Entry], lesson: &mut Lesson, found: &mut Findings) {
    let mut seen = [0; KEYS.len()];
    for entry @ Entry { place, key, .. } in keys {
        for (_, line) in KEYS.iter().zip(&mut seen).filter(|(known, _)| *known == key) {
            if *line > 0 {
                let message = say!("finding.header.key-twice", key, line);
                found.warn(*place, "W407", message, say!("finding.header.key-twice.help"));
            }
            *line = place.line;
        }
        set_key(key, unquoted(entry.value()), *place, lesson, found);
    }
}

fn set_draws(draws: &[Entry], lesson: &mut Lesson, found: &mut Findings) {
    for entry @ Entry { place, key: name, .. } in draws {
        match Draw::read(name, entry.value(), *place) {
            Ok(_) if lesson.draws.iter().any(|other| other.name == *name) => {
                found.error(*place, "E127", say!("finding.draw.twice", name), "");
            }
            Ok(draw) => lesson.draws.push(draw),
            Err((message, help)) => found.error(*place, "E127", message, help),
        }
    }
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
        "exam" => match exam(value) {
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

/// The mode that a value of `exam` sets, and whether it marks a student edition.
fn exam(value: &str) -> Option<(Mode, bool)> {
    Some(match value {
        "no" | "não" | "false" => (Mode::Practice, false),
        "homework" => (Mode::Homework, false),
        "yes" | "sim" | "true" => (Mode::Exam, false),
        _ => {
            ([Mode::Homework, Mode::Exam].into_iter().find(|it| it.student_value() == value)?, true)
        }
    })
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
