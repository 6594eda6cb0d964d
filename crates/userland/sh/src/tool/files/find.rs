//! `find`: tests that must all hold, each perhaps negated, and `-o` between such rows.
//!
//! **Left out:** brackets, `-exec`, `-newer`, fractions, and the tests of owners and of other times
//! than the last modification. Each says so.

use super::Job;
use api::Complaint;
use os::files::{Stat, matches};
use std::cmp::Ordering;

/// Tests of one command.
const MAX_TESTS: usize = 40;

const MINUTE_US: u64 = 60_000_000;
const DAY_US: u64 = 24 * 60 * MINUTE_US;

/// The letters of `-size`, with their bytes. Without a letter it counts blocks.
const UNITS: [(char, u64); 6] =
    [('c', 1), ('w', 2), ('b', BLOCK_BYTES), ('k', 1 << 10), ('M', 1 << 20), ('G', 1 << 30)];
const BLOCK_BYTES: u64 = 512;

/// `+3` is more than three, `-3` is less, and `3` is exactly three.
#[derive(Clone, Copy)]
struct Amount(Ordering, u64);

impl Amount {
    fn read(test: &str, text: &str) -> Result<Self, Complaint> {
        let (side, digits) = match text.split_at_checked(1) {
            Some(("+", digits)) => (Ordering::Greater, digits),
            Some(("-", digits)) => (Ordering::Less, digits),
            _ => (Ordering::Equal, text),
        };
        match digits.parse() {
            Ok(number) => Ok(Self(side, number)),
            Err(_) if digits.contains('.') => api::lacking(format!("{test} {text}")),
            Err(_) => Err(format!("invalid argument `{text}' to `{test}'").into()),
        }
    }

    fn fits(self, number: u64) -> bool {
        number.cmp(&self.1) == self.0
    }
}

enum Test<'a> {
    Name(&'a str),
    /// In lower case.
    AnyCase(String),
    Path(&'a str),
    /// A letter such as `f` or `d`.
    Type(&'a str),
    Empty,
    MinutesOld(Amount),
    DaysOld(Amount),
    /// In units of so many bytes, rounded up.
    Size(Amount, u64),
    /// It writes the path and this end.
    Print(char),
    Delete,
}

/// Tests, each with the answer that it must give.
type Row<'a> = Vec<(Test<'a>, bool)>;

/// The rows, and the least and the greatest depth.
fn read<'a>(words: &'a [String]) -> Result<(Vec<Row<'a>>, [usize; 2]), Complaint> {
    let (mut rows, mut row, mut depths) = (Vec::new(), Row::new(), [0, usize::MAX]);
    let (mut words, mut wanted) = (words.iter().map(String::as_str), true);
    if words.len() > 2 * MAX_TESTS {
        return api::lacking(api::note!("note.sh.tests", most = MAX_TESTS));
    }
    while let Some(word) = words.next() {
        let mut value = || words.next().ok_or_else(|| format!("missing argument to `{word}'"));
        let test = match word {
            "-name" => Test::Name(value()?),
            "-iname" => Test::AnyCase(value()?.to_lowercase()),
            "-path" | "-wholename" => Test::Path(value()?),
            "-type" => Test::Type(value()?),
            "-empty" => Test::Empty,
            "-mmin" => Test::MinutesOld(Amount::read(word, value()?)?),
            "-mtime" => Test::DaysOld(Amount::read(word, value()?)?),
            "-size" => {
                let text = value()?;
                let split =
                    |&(letter, unit): &(char, u64)| Some((text.strip_suffix(letter)?, unit));
                let (number, unit) = UNITS.iter().find_map(split).unwrap_or((text, BLOCK_BYTES));
                Test::Size(Amount::read(word, number)?, unit)
            }
            "-print" => Test::Print('\n'),
            "-print0" => Test::Print('\0'),
            "-delete" => Test::Delete,
            _ => {
                let depth = |text: &str| {
                    text.parse().map_err(|_| format!("invalid argument `{text}' to `{word}'"))
                };
                match word {
                    "-mindepth" => depths[0] = depth(value()?)?,
                    "-maxdepth" => depths[1] = depth(value()?)?,
                    "!" | "-not" => wanted = !wanted,
                    "-o" | "-or" => rows.push(std::mem::take(&mut row)),
                    "-a" | "-and" => {}
                    _ if word.starts_with(['-', '(']) => return api::lacking(word),
                    _ => return Err(format!("paths must precede expression: `{word}'").into()),
                }
                continue;
            }
        };
        row.push((test, std::mem::replace(&mut wanted, true)));
    }
    rows.push(row);
    if !rows.iter().flatten().any(|(test, _)| matches!(test, Test::Print(_) | Test::Delete)) {
        rows.iter_mut().for_each(|row| row.push((Test::Print('\n'), true)));
    }
    Ok((rows, depths))
}

impl Job<'_> {
    pub(super) fn find(&mut self, words: &[String]) {
        let count = words.iter().take_while(|word| !word.starts_with(['-', '!', '('])).count();
        let (starts, rest) = words.split_at(count);
        let (rows, [least, most]) = match read(rest) {
            Ok(read) => read,
            Err(why) => return self.error(why),
        };
        for start in starts.iter().map(String::as_str).chain(starts.is_empty().then_some(".")) {
            let whole = self.path(start);
            if let Err(error) = self.tree.stat(&whole) {
                self.error(format!("‘{start}’: {error}"));
                continue;
            }
            let mut all = self.walk(&whole);
            // a directory can go only after what is in it
            if rows.iter().flatten().any(|(test, _)| matches!(test, Test::Delete)) {
                all.reverse();
            }
            all.retain(|(below, _)| (least..=most).contains(&below.matches('/').count()));
            for (below, stat) in all {
                let head = if below.is_empty() { start } else { start.trim_end_matches('/') };
                let path = format!("{head}{below}");
                for row in &rows {
                    if row.iter().all(|(test, wanted)| self.holds(test, &path, &stat) == *wanted) {
                        break;
                    }
                }
            }
        }
    }

    fn holds(&mut self, test: &Test<'_>, path: &str, stat: &Stat) -> bool {
        let name = path.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        let age_us = self.now.0.saturating_sub(stat.modified.0);
        let mut fits = |pattern: &str, text: &str| {
            self.spend((pattern.len() + text.len()) as u64) && matches(pattern, text)
        };
        match test {
            Test::Name(pattern) => fits(pattern, name),
            Test::AnyCase(pattern) => fits(pattern, &name.to_lowercase()),
            Test::Path(pattern) => fits(pattern, path),
            Test::Type(letters) => letters.contains(if stat.dir { 'd' } else { 'f' }),
            Test::Empty => {
                self.stat_of(path).is_ok_and(|it| it.entries == 0 && (it.dir || it.size == 0))
            }
            // For GNU's find, an age of half a minute is both `-mmin -1` and `-mmin 1`.
            Test::MinutesOld(amount) => {
                amount.fits(age_us / MINUTE_US + u64::from(amount.0 != Ordering::Less))
            }
            Test::DaysOld(amount) => amount.fits(age_us / DAY_US),
            Test::Size(amount, unit) => amount.fits(stat.size.div_ceil(*unit)),
            Test::Print(end) => {
                self.out.extend(path.chars().chain([*end]));
                true
            }
            Test::Delete if path == "." => true,
            Test::Delete => {
                let remove =
                    if stat.dir { os::FileTree::remove_dir } else { os::FileTree::remove_file };
                let whole = self.path(path);
                let done = remove(self.tree, &whole, self.now);
                self.changed |= done.is_ok();
                done.map_err(|error| self.error(format!("cannot delete ‘{path}’: {error}"))).is_ok()
            }
        }
    }
}
