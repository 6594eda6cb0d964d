//! Finds the stable part of a command's output, which a transcript can expect. Ids, times and
//! generated names differ from run to run, in whichever column they are.

/// A run of letters and figures, a run of blanks, or one other sign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Piece<'a> {
    text: &'a str,
    /// Another run would show something else here.
    passing: Passing,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Passing {
    No,
    /// An id: as long in every run.
    Id,
    /// A part of "About a minute ago".
    Time,
}

/// Longest output that is compared line by line.
const MAX_LINES: usize = 300;
/// Output longer than this is shown by its first lines.
const MAX_SHOWN: usize = 30;
/// "Whatever stands here" of the lesson format.
pub(crate) const ANY: &str = "[..]";

fn pieces(line: &str) -> Vec<Piece<'_>> {
    let mut out = Vec::new();
    let mut rest = line.trim_end();
    while let Some(first) = rest.chars().next() {
        let kind = |c: char| (c.is_alphanumeric() || c == '_', c == ' ');
        let end = match kind(first) {
            (false, false) => first.len_utf8(),
            same => rest.find(|c| kind(c) != same).unwrap_or(rest.len()),
        };
        let (text, tail) = rest.split_at(end);
        let passing = if is_id(text) { Passing::Id } else { Passing::No };
        out.push(Piece { text, passing });
        rest = tail;
    }
    times(&mut out);
    out
}

/// Docker's ids: 12, 25 or 64 small letters and figures, also the parts of a token.
fn is_id(text: &str) -> bool {
    let plain = text.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit());
    let figures = text.chars().filter(char::is_ascii_digit).count();
    text.len() >= 12 && plain && figures > 0
}

/// Marks "3 seconds ago", "About a minute", "Less than a second".
fn times(pieces: &mut [Piece<'_>]) {
    const UNITS: [&str; 7] = ["second", "minute", "hour", "day", "week", "month", "year"];
    let unit = |text: &str| UNITS.contains(&text.strip_suffix('s').unwrap_or(text));
    for at in 0..pieces.len() {
        if !pieces.get(at).is_some_and(|piece| unit(piece.text)) {
            continue;
        }
        let before = pieces.iter().take(at).rposition(|piece| {
            let text = piece.text.to_lowercase();
            let number = text.chars().all(|c| c.is_ascii_digit());
            !(number || matches!(text.as_str(), " " | "a" | "an" | "about" | "less" | "than"))
        });
        let from = before.map_or(0, |k| k + 1);
        let ago = pieces.get(at + 2).is_some_and(|piece| piece.text == "ago");
        let until = if ago { at + 2 } else { at };
        let said = pieces.get_mut(from..=until).unwrap_or_default();
        // the blank before the number belongs to what stands there in every run
        said.iter_mut().skip_while(|p| p.text == " ").for_each(|p| p.passing = Passing::Time);
    }
}

/// Places of a longest common subsequence.
fn common_places(n: usize, m: usize, same: impl Fn(usize, usize) -> bool) -> Vec<(usize, usize)> {
    let width = m + 1;
    let mut best = vec![0_u32; (n + 1) * width];
    let at = |best: &[u32], i: usize, j: usize| best.get(i * width + j).copied().unwrap_or(0);
    for i in (0..n).rev() {
        for j in (0..m).rev() {
            let longest = if same(i, j) {
                at(&best, i + 1, j + 1) + 1
            } else {
                at(&best, i + 1, j).max(at(&best, i, j + 1))
            };
            if let Some(cell) = best.get_mut(i * width + j) {
                *cell = longest;
            }
        }
    }
    let (mut i, mut j, mut out) = (0, 0, Vec::new());
    while i < n && j < m {
        if same(i, j) {
            out.push((i, j));
            (i, j) = (i + 1, j + 1);
        } else if at(&best, i + 1, j) >= at(&best, i, j + 1) {
            i += 1;
        } else {
            j += 1;
        }
    }
    out
}

type Line<'a> = Vec<Piece<'a>>;

fn lines(text: &str) -> Vec<Line<'_>> {
    let mut lines: Vec<Line<'_>> = text.lines().take(MAX_LINES).map(pieces).collect();
    while lines.last().is_some_and(Vec::is_empty) {
        lines.pop();
    }
    lines
}

fn blank(piece: &Piece<'_>) -> bool {
    piece.text.starts_with(' ')
}

fn alike(a: &Piece<'_>, b: &Piece<'_>) -> bool {
    if a.passing == Passing::No { a == b } else { a.passing == b.passing }
}

/// Words of two lines that stand for each other.
fn word_places(a: &Line<'_>, b: &Line<'_>) -> usize {
    let words = |line: &Line<'_>| -> Vec<usize> {
        let all = line.iter().enumerate();
        all.filter(|(_, piece)| !blank(piece)).map(|(k, _)| k).collect()
    };
    let (left, right) = (words(a), words(b));
    let same = |i: usize, j: usize| {
        let pair = left.get(i).and_then(|k| a.get(*k)).zip(right.get(j).and_then(|k| b.get(*k)));
        pair.is_some_and(|(a, b)| alike(a, b))
    };
    common_places(left.len(), right.len(), same).len()
}

/// Two lines say the same thing of perhaps other objects: half of the longer one is in both.
fn related(a: &Line<'_>, b: &Line<'_>) -> bool {
    let words = |line: &Line<'_>| line.iter().filter(|piece| !blank(piece)).count();
    let most = words(a).max(words(b));
    2 * word_places(a, b) >= most
}

fn line_places(a: &[Line<'_>], b: &[Line<'_>]) -> Vec<(usize, usize)> {
    common_places(a.len(), b.len(), |i, j| {
        a.get(i).zip(b.get(j)).is_some_and(|(a, b)| related(a, b))
    })
}

/// How much of what the longer one shows both show, in percent.
pub(crate) fn likeness(a: &str, b: &str) -> usize {
    let (a, b) = (lines(a), lines(b));
    match a.len().max(b.len()) {
        0 => 100,
        most => 100 * line_places(&a, &b).len() / most,
    }
}

/// Lines that both outputs match.
pub(crate) fn common(a: &str, b: &str) -> Vec<String> {
    let (a, b) = (lines(a), lines(b));
    let timed = a.iter().flatten().any(|piece| piece.passing == Passing::Time);
    let (mut i, mut j, mut out) = (0, 0, Vec::<String>::new());
    let gap = |out: &mut Vec<String>| {
        if out.last().is_none_or(|line| line != "...") {
            out.push("...".into());
        }
    };
    for (to_i, to_j) in line_places(&a, &b) {
        if (i, j) != (to_i, to_j) {
            gap(&mut out);
        }
        out.extend(a.get(to_i).zip(b.get(to_j)).map(|(a, b)| common_line(a, b, timed)));
        (i, j) = (to_i + 1, to_j + 1);
    }
    if i < a.len() || j < b.len() || a.len() == MAX_LINES {
        gap(&mut out);
    }
    if out.len() > MAX_SHOWN {
        out.truncate(MAX_SHOWN / 2);
        gap(&mut out);
    }
    out
}

/// The common part of two lines; `timed`: there are times in the columns under them, if they are
/// heads.
fn common_line(a: &Line<'_>, b: &Line<'_>, timed: bool) -> String {
    let same = |i: usize, j: usize| a.get(i).zip(b.get(j)).is_some_and(|(a, b)| alike(a, b));
    let mut out = String::new();
    let any = |out: &mut String| {
        // blanks between two of them are "whatever" too
        let before = out.trim_end().len();
        if out.get(..before).is_some_and(|text| text.ends_with(ANY)) {
            out.truncate(before);
        } else {
            out.push_str(ANY);
        }
    };
    let (mut i, mut j) = (0, 0);
    // after a time a column is as wide as it needs: its blanks differ next time
    let mut loose = false;
    for (to_i, to_j) in common_places(a.len(), b.len(), same) {
        if (i, j) != (to_i, to_j) {
            any(&mut out);
            loose = true;
        }
        (i, j) = (to_i + 1, to_j + 1);
        let Some(piece) = a.get(to_i) else { continue };
        let padding = piece.text.starts_with("  ");
        if piece.passing != Passing::No {
            any(&mut out);
            loose = piece.passing == Passing::Time;
        } else if !(loose && padding) {
            if timed && padding && SIZED.iter().any(|head| out.ends_with(head)) {
                any(&mut out);
            } else {
                out.push_str(piece.text);
            }
            loose = false;
        }
    }
    if i < a.len() || j < b.len() {
        any(&mut out);
    }
    out
}

/// Heads of columns that are as wide as a time in them.
const SIZED: [&str; 4] = ["CREATED", "STATUS", "CURRENT STATE", "UPDATED"];

/// The words of `b` in the places where `a` has an id or a name of its own: (in `a`, in `b`).
pub(crate) fn counterparts(a: &str, b: &str) -> Vec<(String, String)> {
    let (a, b) = (lines(a), lines(b));
    let mut out = Vec::new();
    for (i, j) in line_places(&a, &b) {
        let Some((a, b)) = a.get(i).zip(b.get(j)) else { continue };
        let words = |line: &Line<'_>| -> Vec<(String, Passing)> {
            let all = line.iter().filter(|piece| !blank(piece) && piece.passing != Passing::Time);
            all.map(|piece| (piece.text.to_owned(), piece.passing)).collect()
        };
        let (a, b) = (words(a), words(b));
        if a.len() == b.len() {
            let pairs = a.into_iter().zip(b).filter(|(a, b)| a.0 != b.0 && a.1 == b.1);
            out.extend(pairs.map(|(a, b)| (a.0, b.0)));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::format::transcript::matches;

    const A: &str = "ID             NAME           MODE         REPLICAS\n\
                     9q3asggjagwf   epic_almeida   replicated   1/1\n";
    const B: &str = "ID             NAME        MODE         REPLICAS\n\
                     k3v9x0q2m7ad   bold_bose   replicated   1/1\n";

    #[test]
    fn what_two_tables_share_fits_both() {
        let shown = common(A, B);
        assert_eq!(shown, ["ID             NAME[..]MODE         REPLICAS", "[..]replicated   1/1"]);
        assert!(matches(&shown, A) && matches(&shown, B));
        assert!(!matches(&shown, &A.replace("1/1", "0/1")));
    }

    #[test]
    fn times_and_their_columns_are_free() {
        let at = |time: &str, blanks: &str| {
            format!("NODE    CURRENT STATE{blanks}ERROR\nnode2   Running {time}{blanks}none\n")
        };
        let (a, b) = (at("3 seconds ago", "   "), at("5 seconds ago", "   "));
        let shown = common(&a, &b);
        assert_eq!(shown, ["NODE    CURRENT STATE[..]ERROR", "node2   Running [..]none"]);
        assert!(matches(&shown, &at("About a minute ago", "      ")), "{shown:?}");
    }

    #[test]
    fn lines_of_one_run_only_are_a_gap() {
        let shown = common("a 1\nb 2\nc 3\n", "a 1\nc 3\nzz top\n");
        assert_eq!(shown, ["a 1", "...", "c 3", "..."]);
        assert_eq!(likeness("x y\n", "x y\n"), 100);
        assert_eq!(likeness("Error response from daemon: no\n", A), 0);
    }

    #[test]
    fn ids_and_names_find_their_counterparts() {
        let found = counterparts(A, B);
        let pair = |a: &str, b: &str| (a.to_owned(), b.to_owned());
        assert_eq!(
            found,
            [pair("9q3asggjagwf", "k3v9x0q2m7ad"), pair("epic_almeida", "bold_bose")]
        );
    }
}
