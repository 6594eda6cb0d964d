//! Tools that tell whether files are the same: `diff`, `cmp`, `md5sum`, `sha256sum`.
//!
//! **Left out:** `diff` of directories, and its options that ignore differences.

use super::Job;
use md5::Md5;
use os::date::Civil;
use os::getopt::Args;
use os::options;
use sha2::{Digest, Sha256};
use std::ops::Range;

/// Pairs of lines that are compared. What differs beyond that is one change.
const MAX_PAIRS: usize = 1 << 22;
/// Lines around a change in the unified form.
const CONTEXT: usize = 3;

/// Lines of the old text, and those that take their place in the new one.
type Change = (Range<usize>, Range<usize>);

/// The fewest changes that lead from `old` to `new`, by their longest common subsequence.
fn changes(old: &[&str], new: &[&str]) -> Vec<Change> {
    let front = old.iter().zip(new).take_while(|(a, b)| a == b).count();
    let (old, new) = (&old[front..], &new[front..]);
    let back = old.iter().rev().zip(new.iter().rev()).take_while(|(a, b)| a == b).count();
    let (rows, columns) = (old.len() - back, new.len() - back);
    if rows.saturating_mul(columns) > MAX_PAIRS {
        return vec![(front..front + rows, front..front + columns)];
    }
    let cell = |i: usize, j: usize| i * (columns + 1) + j;
    let mut common = vec![0_u16; cell(rows + 1, 1)];
    for i in (0..rows).rev() {
        for j in (0..columns).rev() {
            common[cell(i, j)] = if old[i] == new[j] {
                common[cell(i + 1, j + 1)] + 1
            } else {
                common[cell(i + 1, j)].max(common[cell(i, j + 1)])
            };
        }
    }
    let (mut all, mut i, mut j) = (Vec::new(), 0, 0);
    let same = |i, j| i < rows && j < columns && old[i] == new[j];
    while i < rows || j < columns {
        let from = (i, j);
        while (i < rows || j < columns) && !same(i, j) {
            if j == columns || i < rows && common[cell(i + 1, j)] >= common[cell(i, j + 1)] {
                i += 1;
            } else {
                j += 1;
            }
        }
        if from == (i, j) {
            (i, j) = (i + 1, j + 1);
        } else {
            all.push((front + from.0..front + i, front + from.1..front + j));
        }
    }
    all
}

fn put_lines(out: &mut String, sign: &str, lines: &[&str]) {
    for line in lines {
        let end = if line.ends_with('\n') { "" } else { "\n\\ No newline at end of file\n" };
        out.extend([sign, line, end]);
    }
}

/// What `diff` prints of two texts, without the names of the files.
pub(super) fn differences(old: &[u8], new: &[u8], unified: bool) -> String {
    let (old, new) = (String::from_utf8_lossy(old), String::from_utf8_lossy(new));
    let [old, new] = [&old, &new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    let span = |lines: &Range<usize>| match (lines.len(), unified) {
        (1, _) | (0, false) => lines.end.to_string(),
        (0, true) => format!("{},0", lines.end),
        (count, _) => format!("{},{}", lines.start + 1, if unified { count } else { lines.end }),
    };
    let mut out = String::new();
    let near = |a: &Change, b: &Change| unified && b.0.start - a.0.end <= 2 * CONTEXT;
    for hunk in changes(&old, &new).chunk_by(near) {
        let (Some(first), Some(last)) = (hunk.first(), hunk.last()) else { continue };
        if !unified {
            let (gone, come) = first;
            let verb = if gone.is_empty() {
                'a'
            } else if come.is_empty() {
                'd'
            } else {
                'c'
            };
            out += &format!("{}{verb}{}\n", span(gone), span(come));
            put_lines(&mut out, "< ", &old[gone.clone()]);
            out += if verb == 'c' { "---\n" } else { "" };
            put_lines(&mut out, "> ", &new[come.clone()]);
            continue;
        }
        let (before, after) = (first.0.start.min(CONTEXT), (old.len() - last.0.end).min(CONTEXT));
        let (mut at, end) = (first.0.start - before, last.0.end + after);
        let shown = first.1.start - before..last.1.end + after;
        out += &format!("@@ -{} +{} @@\n", span(&(at..end)), span(&shown));
        for (gone, come) in hunk {
            put_lines(&mut out, " ", &old[at..gone.start]);
            put_lines(&mut out, "-", &old[gone.clone()]);
            put_lines(&mut out, "+", &new[come.clone()]);
            at = gone.end;
        }
        put_lines(&mut out, " ", &old[at..end]);
    }
    out
}

pub(super) fn hex_sum(tool: &str, bytes: &[u8]) -> String {
    let sum =
        if tool == "md5sum" { Md5::digest(bytes).to_vec() } else { Sha256::digest(bytes).to_vec() };
    sum.iter().map(|byte| format!("{byte:02x}")).collect()
}

impl Job<'_> {
    /// The contents of a file. One that cannot be read is complained of.
    pub(super) fn readable(&mut self, file: &str) -> Option<Vec<u8>> {
        self.input(file).map_err(|error| self.error(format!("{file}: {error}"))).ok()
    }

    /// Also `cmp`.
    pub(super) fn diff(&mut self, words: &[String]) {
        let options = match self.name {
            "cmp" => options! { "-s" "--silent" "--quiet" },
            _ => options! { "-u" "--unified", "-q" "--brief" },
        };
        let args = Args::new(words, options);
        let name = self.name;
        self.status = 2;
        if let Some(option) = args.unknown() {
            return self.error(api::not_modelled(&option.name));
        }
        let [a, b] = args.rest.as_slice() else {
            let last = args.rest.last().map_or(name, String::as_str);
            self.error(format!("missing operand after '{last}'"));
            return self.error(format!("Try '{name} --help' for more information."));
        };
        let (Some(old), Some(new)) = (self.readable(a), self.readable(b)) else { return };
        self.status = i32::from(old != new);
        if old == new || args.has("-s") {
            return;
        }
        if name == "cmp" {
            let same = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
            let line = old.iter().take(same).filter(|byte| **byte == b'\n').count() + 1;
            if same == old.len().min(new.len()) {
                let short = if same == old.len() { a } else { b };
                return self.error(format!("EOF on {short} after byte {same}"));
            }
            self.out += &format!("{a} {b} differ: byte {}, line {line}\n", same + 1);
        } else if args.has("-q") {
            self.out += &format!("Files {a} and {b} differ\n");
        } else if old.contains(&0) || new.contains(&0) {
            self.out += &format!("Binary files {a} and {b} differ\n");
        } else {
            for (sign, file) in [("---", a), ("+++", b)].into_iter().filter(|_| args.has("-u")) {
                let at = self.stat_of(file).map_or(self.now, |stat| stat.modified);
                self.out += &format!("{sign} {file}\t{}\n", Civil::at(at).format("%F %T.%N %z"));
            }
            self.out += &differences(&old, &new, args.has("-u"));
        }
    }

    /// `md5sum` and `sha256sum`.
    pub(super) fn sums(&mut self, words: &[String]) {
        let options = options! {
            "-c" "--check", "-b" "--binary", "-t" "--text", "--strict", "-s" "--status" "--quiet",
        };
        let args = Args::new(words, options);
        if self.refuse(&args) {
            return;
        }
        for file in args.files() {
            let Some(bytes) = self.readable(&file) else { continue };
            if args.has("-c") {
                self.check_sums(&file, &String::from_utf8_lossy(&bytes));
            } else {
                self.out += &format!("{}  {file}\n", hex_sum(self.name, &bytes));
            }
        }
        if args.has("-s") {
            self.out.clear();
        }
    }

    fn check_sums(&mut self, file: &str, list: &str) {
        let (mut seen, mut wrong, mut size) = (false, 0, 0);
        for (sum, name) in list.lines().filter_map(|line| line.split_once(' ')) {
            let name = name.trim_start_matches([' ', '*']);
            seen = true;
            let Some(bytes) = self.readable(name) else { continue };
            size += bytes.len();
            if size > super::MAX_INPUT {
                return self.error(api::not_modelled(api::note!("note.sh.input", most = "32 MiB")));
            }
            let fits = hex_sum(self.name, &bytes).eq_ignore_ascii_case(sum);
            wrong += u32::from(!fits);
            self.out += &format!("{name}: {}\n", if fits { "OK" } else { "FAILED" });
        }
        if !seen {
            self.error(format!("{file}: no properly formatted checksum lines found"));
        } else if wrong > 0 {
            let s = if wrong > 1 { "s" } else { "" };
            self.error(format!("WARNING: {wrong} computed checksum{s} did NOT match"));
        }
    }
}
