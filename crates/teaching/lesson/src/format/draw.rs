//! Values that are drawn for each learner: the `draw:` of a header, and the text that results.
//!
//! A value is put into the text before that is read, so it can stand wherever a word can. Every
//! line keeps its number.
//!
//! **Invariant:** a seed gives the same values in every release, as a work holds only its seed.

use crate::Position;
use crate::checks::capture;
use crate::format::diagnostic::{Findings, meant_or_all};
use crate::format::lesson::FREE;
use lesson_text::header::list;
use lesson_text::lines::{At, Placed, lines, runs};
use locale::say;
use support::MAX_EXPANDED;

/// A name with its drawn value.
pub type Drawn = (String, String);

/// One line below `draw:`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draw {
    /// The name that stands between braces in the text.
    pub name: String,
    /// Where the line stands.
    pub place: Position,
    /// The values that it may take.
    pub among: Among,
    /// An `if` line asks for it, so each of its values makes another lesson.
    pub is_setup: bool,
}

/// The values of a draw.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Among {
    /// `[a, b]`. A word may hold earlier draws.
    Words(Vec<String>),
    /// `1..9`, with both ends.
    Numbers(u32, u32),
}

impl Draw {
    /// Reads `NAME: VALUES`.
    pub(super) fn read(
        name: &str,
        values: &str,
        place: Position,
    ) -> Result<Self, (String, String)> {
        let is_plain = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
        let is_taken = FREE.iter().chain(&capture::NAMES).chain(&["machine"]).any(|it| *it == name);
        if is_taken || !name.starts_with(char::is_alphabetic) || !name.chars().all(is_plain) {
            return Err((say!("finding.draw.bad-name", name), say!("finding.draw.bad-name.help")));
        }
        let words: Vec<String> = list(values).map(str::to_owned).collect();
        let range = words.first().filter(|_| words.len() == 1).and_then(|it| it.split_once(".."));
        let among = match range.map(|(from, to)| (from.trim().parse(), to.trim().parse())) {
            Some((Ok(from), Ok(to))) if from <= to => Among::Numbers(from, to),
            None if !words.is_empty() => Among::Words(words),
            Some(_) | None => {
                let help = say!("finding.draw.bad-values.help");
                return Err((say!("finding.draw.bad-values", name), help));
            }
        };
        Ok(Self { name: name.to_owned(), place, among, is_setup: false })
    }

    /// How many values there are.
    #[must_use]
    pub fn count(&self) -> u64 {
        match &self.among {
            Among::Words(words) => words.len() as u64,
            Among::Numbers(from, to) => u64::from(to - from) + 1,
        }
    }

    /// Which of its values a seed gives.
    fn index(&self, seed: u64) -> u64 {
        mixed(mixed(seed) ^ support::fnv(self.name.as_bytes())) % self.count()
    }

    fn value(&self, index: u64) -> String {
        match &self.among {
            Among::Words(words) => (0..).zip(words).find(|it| it.0 == index).map(|it| it.1.clone()),
            Among::Numbers(from, _) => Some((u64::from(*from) + index).to_string()),
        }
        .unwrap_or_default()
    }
}

/// The finalizer of SplitMix64: seeds that are neighbours must give unrelated values.
pub(super) const fn mixed(mut bits: u64) -> u64 {
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

/// The values that a seed gives.
#[must_use]
pub fn values(draws: &[Draw], seed: u64) -> Vec<Drawn> {
    draws.iter().fold(Vec::new(), |mut drawn, draw| {
        let value = put(&draw.value(draw.index(seed)), &drawn);
        drawn.push((draw.name.clone(), value));
        drawn
    })
}

/// Values as a person reads them: `nome = loja, porta = 8080`.
#[must_use]
pub fn worded(drawn: &[Drawn]) -> String {
    drawn.iter().map(|(name, value)| format!("{name} = {value}")).collect::<Vec<_>>().join(", ")
}

/// A draw that an `if` line asks for has so many values at most, since each is proven.
const MAX_SETUPS: u64 = 40;

/// Seeds from 1 on that together give each value of some draws.
pub fn covering<'d>(draws: impl Iterator<Item = &'d Draw>) -> Vec<u64> {
    let all = draws.flat_map(|draw| (0..draw.count().min(MAX_SETUPS)).map(move |k| (draw, k)));
    let mut left: Vec<(&Draw, u64)> = all.collect();
    let adds = |seed: &u64| {
        let before = left.len();
        left.retain(|(draw, index)| draw.index(*seed) != *index);
        *seed == 1 || left.len() < before
    };
    (1..=50 * MAX_SETUPS).filter(adds).collect()
}

/// A line with the values in place of their names. `${name}` belongs to the shell.
pub(super) fn put(line: &str, drawn: &[Drawn]) -> String {
    let mut pieces = line.split('{');
    let mut out = pieces.next().unwrap_or("").to_owned();
    for piece in pieces {
        let known = piece
            .split_once('}')
            .filter(|_| !out.ends_with('$'))
            .and_then(|(name, rest)| Some((&drawn.iter().find(|it| it.0 == name)?.1, rest)));
        match known {
            // Values that hold each other must not grow without end.
            Some((value, rest)) if out.len() < 1 << 14 => out.extend([value, rest]),
            Some(_) | None => out.extend(["{", piece]),
        }
    }
    out
}

/// The first line of a block: `if NAME == VALUE`, or with `!=`.
struct Guard<'t> {
    place: Position,
    name: &'t str,
    value: &'t str,
    is_equal: bool,
}

fn condition<'t>(run: &[Placed<'t>]) -> Option<Guard<'t>> {
    let (number, _, line) = run.get(1)?;
    condition_in(line, *number)
}

/// Whether the first line of a block gives it only to those who drew some value.
pub(super) fn is_condition(line: &str) -> bool {
    condition_in(line, 0).is_some()
}

fn condition_in(line: &str, number: u32) -> Option<Guard<'_>> {
    let rest = line.trim().strip_prefix("if ")?;
    let (name, value) = rest.split_once("==").or_else(|| rest.split_once("!="))?;
    let (name, value) = (name.trim(), value.trim().trim_matches('"'));
    let condition =
        Guard { place: Position::of(number), name, value, is_equal: rest.contains("==") };
    (!name.contains(' ')).then_some(condition)
}

/// The text for one learner: values in place of their names, and only the blocks whose `if` holds.
/// Beyond [`MAX_EXPANDED`] the names stay.
#[must_use]
pub fn filled(text: &str, drawn: &[Drawn]) -> String {
    let mut out = String::new();
    for run in runs(&lines(text)) {
        let holds = condition(run).and_then(|it| {
            let (_, value) = drawn.iter().find(|(name, _)| name == it.name)?;
            Some((value == it.value) == it.is_equal)
        });
        for (k, (_, at, line)) in run.iter().enumerate() {
            // The fence takes the place of the `if` line, so the lines below keep their numbers.
            let line = match (holds, k) {
                (Some(false), _) | (Some(true), 0) => "",
                (Some(true), 1) => run.first().map_or("", |fence| fence.2),
                (Some(true) | None, _) => line,
            };
            let stays = *at == At::Front || out.len() > MAX_EXPANDED;
            out += &if stays { line.to_owned() } else { put(line, drawn) };
            out.push('\n');
        }
    }
    out
}

/// Marks the draws that choose a setup, and names `if` lines and draws that can do nothing.
pub(super) fn lint(text: &str, draws: &mut [Draw], found: &mut Findings) {
    for Guard { place, name, value, .. } in runs(&lines(text)).filter_map(condition) {
        let Some(draw) = draws.iter_mut().find(|draw| draw.name == name) else {
            let names: Vec<&str> = draws.iter().map(|draw| draw.name.as_str()).collect();
            let help = meant_or_all(name, &names);
            found.error(place, "E127", say!("finding.draw.unknown", name), help);
            continue;
        };
        draw.is_setup = true;
        let all: Vec<String> = (0..draw.count().min(MAX_SETUPS)).map(|k| draw.value(k)).collect();
        if draw.count() > MAX_SETUPS {
            let message = say!("finding.draw.too-many", name, most = MAX_SETUPS);
            found.error(place, "E127", message, "");
        } else if all.iter().all(|own| own != value) {
            let help = meant_or_all(value, &all.iter().map(String::as_str).collect::<Vec<_>>());
            found.error(place, "E127", say!("finding.draw.no-such-value", name, value), help);
        }
    }
    for Draw { name, place, is_setup, .. } in draws {
        let reference = format!("{{{name}}}");
        if !*is_setup && !text.contains(&reference) {
            let help = say!("finding.draw.unused.help", reference);
            found.warn(*place, "W407", say!("finding.draw.unused", name), help);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn draws() -> Vec<Draw> {
        let all = [("n", "10..99"), ("nome", "[loja-{n}, site-{n}]"), ("caso", "[a, b, c]")];
        all.map(|(name, values)| Draw::read(name, values, Position::of(1)).unwrap()).into()
    }

    #[test]
    fn a_seed_gives_the_values_that_kept_work_was_done_with() {
        assert_eq!(worded(&values(&draws(), 1)), "n = 17, nome = loja-17, caso = a");
        assert_eq!(worded(&values(&draws(), 4_000_000_000)), "n = 52, nome = site-52, caso = a");
    }

    #[test]
    fn covering_seeds_give_every_value() {
        let draws = draws();
        let of = |seed: &u64| values(&draws, *seed).remove(2).1;
        let mut all: Vec<String> = covering(draws.iter().skip(2)).iter().map(of).collect();
        all.sort();
        assert_eq!(all, ["a", "b", "c"]);
    }

    #[test]
    fn a_block_stays_only_where_its_condition_holds_and_lines_keep_their_numbers() {
        let text =
            "{x} ${x} {y}\n```file\nif x == 1\nnode1:/{x}\n```\n```setup\nif x != 1\nls\n```\n";
        let filled = filled(text, &[("x".into(), "1".into())]);
        assert_eq!(filled, "1 ${x} {y}\n\n```file\nnode1:/1\n```\n\n\n\n\n");
    }

    #[test]
    fn values_that_are_no_list_and_no_range_are_refused() {
        for (name, values) in [("n", "9..1"), ("n", "a..b"), ("n", ""), ("image", "[a]")] {
            assert!(Draw::read(name, values, Position::of(1)).is_err(), "{name}: {values}");
        }
    }
}
