//! `sort` and what `uniq` prints.

use super::super::Ctx;
use super::Kind;
use super::settings::{Settings, known};
use os::Content;
use os::getopt::Args;
use os::options;

pub(super) fn sort_settings(ctx: &mut Ctx<'_>, words: &[String]) -> Settings {
    let options = options! {
        "-k": Value, "-t": Value, "-n" "--numeric-sort", "-r" "--reverse", "-u" "--unique",
        "-h" "--human-numeric-sort", "-f", "-V", "-b", "-d", "-s", "-R",
    };
    let args = Args::new(words, options);
    known(ctx, &args)?;
    let mut flags: String = ['n', 'r', 'u', 'f', 'h', 'V', 'R', 's', 'b']
        .into_iter()
        .filter(|c| args.has_letter(*c))
        .collect();

    let mut key = None;
    let separator = args.value("-t").and_then(|value| value.chars().next());
    for value in args.values("-k") {
        if key.is_some() || value.contains('.') {
            ctx.complain(api::without_effect(format!("sort -k {value}")));
            if key.is_some() {
                continue;
            }
        }
        let number = |text: &str| -> Option<u32> {
            let digits: String = text.chars().take_while(char::is_ascii_digit).collect();
            digits.parse().ok()
        };
        flags.extend(value.chars().filter(|c| "nrfhV".contains(*c)));
        let (first, last) = value.split_once(',').unwrap_or((value, ""));
        key = number(first).map(|n| (n, number(last).unwrap_or(u32::MAX)));
    }
    Ok((Kind::Sort { flags, key, separator, held: Content::default() }, args.rest))
}

/// A line behind what it is sorted by.
type Keyed = ((i128, String), String);

pub(super) fn sorted(
    flags: &str,
    key: Option<(u32, u32)>,
    separator: Option<char>,
    lines: Vec<String>,
) -> Vec<String> {
    let numeric = flags.contains('n') || flags.contains('h');
    // without a key of their own, lines are compared as they are, and none is copied
    let whole = key.is_none() && !numeric && !flags.contains(['f', 'R', 'b']);
    let part = |line: &String| -> String {
        let Some((from, to)) = key else {
            return if flags.contains('b') { line.trim_start() } else { line }.to_owned();
        };
        let pieces: Vec<&str> = match separator {
            Some(c) => line.split(c).collect(),
            None => line.split_whitespace().collect(),
        };
        let (from, to) = (from.max(1) as usize - 1, (to as usize).min(pieces.len()));
        pieces.get(from..to).unwrap_or_default().join(" ")
    };
    let number = |text: &str| -> i128 {
        let text = text.trim_start();
        let (sign, digits) = match text.strip_prefix('-') {
            Some(rest) => (-1, rest),
            None => (1, text),
        };
        let whole: String = digits.chars().take_while(char::is_ascii_digit).collect();
        let rest = digits.get(whole.len()..).unwrap_or("");
        let fraction: String =
            rest.strip_prefix('.').unwrap_or("").chars().take_while(char::is_ascii_digit).collect();
        let micros: String = fraction.chars().chain("000000".chars()).take(6).collect();
        let value = (whole.clone() + &micros).parse().unwrap_or(i128::MAX);
        let unit = if flags.contains('h') {
            match rest.trim_start_matches(|c: char| c == '.' || c.is_ascii_digit()).chars().next() {
                Some('K' | 'k') => 1024,
                Some('M') => 1 << 20,
                Some('G') => 1 << 30,
                _ => 1,
            }
        } else {
            1
        };
        value.saturating_mul(sign * unit)
    };
    let fold = |text: String| if flags.contains('f') { text.to_lowercase() } else { text };
    // each line's key is made once: what is sorted may be long
    let mut keyed: Vec<Keyed> = lines
        .into_iter()
        .map(|line| {
            if whole {
                return ((0, String::new()), line);
            }
            let key = fold(part(&line));
            let key = if flags.contains('R') {
                (shuffled(&key), key)
            } else if numeric {
                (number(&key), String::new())
            } else {
                (0, key)
            };
            (key, line)
        })
        .collect();
    let unique = flags.contains('u');
    let order = |((na, ta), a): &Keyed, ((nb, tb), b): &Keyed| {
        let (ta, tb) = if whole { (a, b) } else { (ta, tb) };
        let order = na.cmp(nb).then_with(|| natural(flags, ta, tb));
        let order = if flags.contains('r') { order.reverse() } else { order };
        if unique || flags.contains('s') { order } else { order.then_with(|| a.cmp(b)) }
    };
    keyed.sort_by(order);
    if unique {
        keyed.dedup_by(|a, b| order(a, b).is_eq());
    }
    keyed.into_iter().map(|(_, line)| line).collect()
}

/// `-R` sorts by a digest of each key.
fn shuffled(key: &str) -> i128 {
    let digest = support::fnv(key.as_bytes());
    i128::from(digest ^ digest >> 32)
}

/// `-V`: runs of digits compare as numbers.
fn natural(flags: &str, a: &str, b: &str) -> std::cmp::Ordering {
    if !flags.contains('V') {
        return a.cmp(b);
    }
    let key = |text: &str| -> Vec<(String, u64)> {
        let mut out = Vec::new();
        let mut rest = text;
        while !rest.is_empty() {
            let head: String = rest.chars().take_while(|c| !c.is_ascii_digit()).collect();
            rest = rest.get(head.len()..).unwrap_or("");
            let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
            rest = rest.get(digits.len()..).unwrap_or("");
            out.push((head, digits.parse().unwrap_or(0)));
        }
        out
    };
    key(a).cmp(&key(b))
}

pub(super) fn uniq_out(ctx: &mut Ctx<'_>, flags: &str, line: &str, count: u64) {
    if (flags.contains('d') && count < 2) || (flags.contains('u') && count > 1) {
        return;
    }
    if flags.contains('c') {
        ctx.print(format!("{count:>7} {line}\n"));
    } else {
        ctx.line(line);
    }
}
