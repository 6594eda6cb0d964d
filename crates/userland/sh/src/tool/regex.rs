//! Regular expressions of `grep`, `sed` and `awk`: POSIX basic and extended syntax, and what is
//! usual of Perl's (`grep -P`): `\d`, `\K`, looking ahead and behind, reluctant repetition.
//!
//! **Left out:** equivalence classes, leftmost-longest among alternatives (the first that fits
//! wins).

mod parse;

use super::fuel::Fuel;
use api::Complaint;
pub(super) use parse::named;
use std::cell::Cell;

/// Whose expressions are read. Only POSIX's have no escapes such as `\r`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Syntax {
    Posix { extended: bool },
    Sed { extended: bool },
    Awk,
    Perl,
}

/// A compiled expression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Regex {
    alternatives: Vec<Vec<Node>>,
    groups: u32,
    ignore_case: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Node {
    Char(char),
    Any,
    Class {
        ranges: Vec<(char, char)>,
        negated: bool,
    },
    Start,
    End,
    /// `\b`, or `\B` when false.
    Boundary(bool),
    Group(u32, Vec<Vec<Node>>),
    /// `\1`: what that group matched.
    Again(u32),
    /// `\K`, also the end of `(?<=…)`: the match begins here.
    Keep,
    /// `(?=…)`, or `(?!…)` when false.
    Ahead(bool, Vec<Vec<Node>>),
    Repeat {
        node: Box<Node>,
        min: u32,
        max: u32,
    },
    /// `*?`: one character, as few times as will do.
    Few {
        node: Box<Node>,
        min: u32,
        max: u32,
    },
}

/// Where the whole and each group matched, in bytes.
pub(crate) type Spans = Vec<Option<(usize, usize)>>;

/// The text of each group of a match, by its number.
type Groups<'g, 't> = dyn Fn(usize) -> &'t str + 'g;

impl Regex {
    /// Compiles a basic or an extended expression.
    ///
    /// # Errors
    /// grep's texts.
    pub fn new(text: &str, extended: bool, ignore_case: bool) -> Result<Self, Complaint> {
        Self::of(Syntax::Posix { extended }, text, ignore_case)
    }

    /// The same in any syntax.
    pub(crate) fn of(syntax: Syntax, text: &str, ignore_case: bool) -> Result<Self, Complaint> {
        parse::parse(text, syntax, ignore_case)
    }

    /// Number of groups.
    pub(crate) const fn groups(&self) -> u32 {
        self.groups
    }

    /// A plain text to look for.
    pub(crate) fn literal(text: &str, ignore_case: bool) -> Self {
        let nodes = text.chars().map(Node::Char).collect();
        Self { alternatives: vec![nodes], groups: 0, ignore_case }
    }

    /// One expression out of several, any of which may match.
    pub(crate) fn any(list: Vec<Self>) -> Self {
        let ignore_case = list.iter().any(|r| r.ignore_case);
        let groups = list.iter().map(|r| r.groups).max().unwrap_or(0);
        Self {
            alternatives: list.into_iter().flat_map(|r| r.alternatives).collect(),
            groups,
            ignore_case,
        }
    }

    /// The first match from byte `from` on. A search that is too long or too deep spends all fuel.
    pub(crate) fn find_at(&self, text: &str, from: usize, fuel: &Fuel) -> Option<Spans> {
        let matcher = Matcher { text, ignore_case: self.ignore_case, fuel, depth: Cell::new(0) };
        let mut spans: Spans = vec![None; self.groups as usize + 1];
        // what begins with `^` or `.*` and fails at one place fails at all later ones
        let once = self.alternatives.iter().all(|nodes| match nodes.first() {
            Some(Node::Repeat { node, max: u32::MAX, .. }) => **node == Node::Any,
            first => first == Some(&Node::Start),
        });
        let mut start = from;
        while start <= text.len() && fuel.spend(spans.len() / 8) {
            let mut end = None;
            let found = self.alternatives.iter().any(|nodes| {
                matcher.run(nodes, start, &mut spans, &mut |at, _| {
                    end = Some(at);
                    true
                })
            });
            if found && let (Some(end), Some(whole)) = (end, spans.first_mut()) {
                *whole = Some((whole.map_or(start, |(kept, _)| kept), end));
                return Some(spans);
            }
            if once {
                break;
            }
            spans.fill(None);
            start = after(text, start);
        }
        None
    }

    /// Whether any part of the text matches. A search that takes too long finds nothing.
    #[must_use]
    pub fn is_match(&self, text: &str) -> bool {
        self.find_at(text, 0, &Fuel::default()).is_some()
    }

    /// Compiles an expression in the syntax that Perl and Go share.
    pub fn perl(text: &str) -> Result<Self, Complaint> {
        Self::of(Syntax::Perl, text, false)
    }

    /// The text with its first match replaced, if it has one. As in Go, `$1` and `${1}` of the
    /// replacement are groups.
    #[must_use]
    pub fn replaced(&self, text: &str, replacement: &str) -> Option<String> {
        let spans = self.find_at(text, 0, &Fuel::default())?;
        let (from, to) = (*spans.first()?)?;
        let mut pieces = replacement.split('$');
        let mut new = [&text[..from], pieces.next()?].concat();
        for piece in pieces {
            let bare =
                piece.split_at(piece.find(|c: char| !c.is_alphanumeric()).unwrap_or(piece.len()));
            let (name, rest) =
                piece.strip_prefix('{').and_then(|it| it.split_once('}')).unwrap_or(bare);
            let span = name.parse::<usize>().ok().and_then(|group| *spans.get(group)?);
            new.extend([span.map_or("", |(from, to)| &text[from..to]), rest]);
        }
        Some(new + &text[to..])
    }

    /// Replaces the `nth` match (from 1), or all from it on, and counts them. `with` adds what
    /// stands for a match to the result; it is given the text of each group.
    pub(crate) fn replace<'t>(
        &self,
        text: &'t str,
        (nth, all): (u64, bool),
        fuel: &Fuel,
        with: &dyn Fn(&mut String, &Groups<'_, 't>),
    ) -> (String, u64) {
        let piece = |(from, to): (usize, usize)| text.get(from..to).unwrap_or_default();
        let (mut out, mut copied, mut at) = (String::new(), 0, 0);
        let (mut seen, mut done, mut last_end) = (0, 0, None);
        while (all || done == 0)
            && let Some(spans) = self.find_at(text, at, fuel)
            && let Some(Some((start, end))) = spans.first().copied()
        {
            at = if end > start { end } else { after(text, end) };
            // an empty match right behind a match does not count
            if last_end.replace(end) == Some(end) {
                continue;
            }
            seen += 1;
            if seen >= nth {
                out.push_str(piece((copied, start)));
                with(&mut out, &|k| spans.get(k).copied().flatten().map_or("", piece));
                (copied, done) = (end, done + 1);
            }
        }
        if done > 0 && fuel.copy(text.len()) {
            out.push_str(piece((copied, text.len())));
        }
        (out, done)
    }
}

/// Where the character after the one at `at` begins; past the end of the text, one further.
pub(crate) fn after(text: &str, at: usize) -> usize {
    at + text.get(at..).and_then(|rest| rest.chars().next()).map_or(1, char::len_utf8)
}

/// Each repetition of a group takes room on the stack.
const MAX_DEPTH: u32 = 1_500;

struct Matcher<'a> {
    text: &'a str,
    ignore_case: bool,
    fuel: &'a Fuel,
    depth: Cell<u32>,
}

type Then<'c> = &'c mut dyn FnMut(usize, &mut Spans) -> bool;

impl Matcher<'_> {
    fn run(&self, nodes: &[Node], at: usize, spans: &mut Spans, then: Then<'_>) -> bool {
        let depth = self.depth.get();
        if !self.fuel.spend(if depth == MAX_DEPTH { usize::MAX } else { 1 }) {
            return false;
        }
        self.depth.set(depth + 1);
        let hit = self.run_here(nodes, at, spans, then);
        self.depth.set(depth);
        hit
    }

    fn run_here(&self, nodes: &[Node], at: usize, spans: &mut Spans, then: Then<'_>) -> bool {
        let (mut nodes, mut at) = (nodes, at);
        // single characters leave no choice, and so need no room on the stack
        while let [node @ (Node::Char(_) | Node::Any | Node::Class { .. }), rest @ ..] = nodes {
            let Some(end) = self.one(node, at) else { return false };
            (nodes, at) = (rest, end);
        }
        let Some((node, rest)) = nodes.split_first() else { return then(at, spans) };
        match node {
            Node::Start => at == 0 && self.run(rest, at, spans, then),
            Node::End => at == self.text.len() && self.run(rest, at, spans, then),
            Node::Boundary(wanted) => {
                self.boundary(at) == *wanted && self.run(rest, at, spans, then)
            }
            Node::Char(_) | Node::Any | Node::Class { .. } => false,
            Node::Again(number) => {
                let span = spans.get(*number as usize).copied().flatten();
                let Some(old) = span.and_then(|(a, b)| self.text.get(a..b)) else { return false };
                let same =
                    |new: &str| new == old || self.ignore_case && new.eq_ignore_ascii_case(old);
                self.fuel.copy(old.len())
                    && self.text.get(at..at + old.len()).is_some_and(same)
                    && self.run(rest, at + old.len(), spans, then)
            }
            Node::Group(number, alternatives) => alternatives.iter().any(|inner| {
                if !self.fuel.spend(2 + spans.len()) {
                    return false;
                }
                let kept = spans.clone();
                let hit = self.run(inner, at, spans, &mut |end, spans| {
                    let old = spans.get(*number as usize).copied().flatten();
                    if let Some(span) = spans.get_mut(*number as usize) {
                        *span = Some((at, end));
                    }
                    let hit = self.run(rest, end, spans, then);
                    if !hit && let Some(span) = spans.get_mut(*number as usize) {
                        *span = old;
                    }
                    hit
                });
                if !hit {
                    *spans = kept;
                }
                hit
            }),
            Node::Keep => {
                let old = spans.first().copied().flatten();
                if let Some(whole) = spans.first_mut() {
                    *whole = Some((at, at));
                }
                let hit = self.run(rest, at, spans, then);
                if !hit && let Some(whole) = spans.first_mut() {
                    *whole = old;
                }
                hit
            }
            Node::Ahead(wanted, alternatives) => {
                self.fuel.spend(spans.len());
                let mut aside = spans.clone();
                let mut found =
                    |inner: &Vec<Node>| self.run(inner, at, &mut aside, &mut |_, _| true);
                alternatives.iter().any(&mut found) == *wanted && self.run(rest, at, spans, then)
            }
            Node::Few { node, min, max } => {
                let (mut count, mut end) = (0, at);
                loop {
                    if count >= *min && self.run(rest, end, spans, then) {
                        return true;
                    }
                    let Some(next) = self.one(node, end).filter(|_| count < *max) else {
                        return false;
                    };
                    (count, end) = (count + 1, next);
                }
            }
            Node::Repeat { node, min, max } => {
                if matches!(**node, Node::Char(_) | Node::Any | Node::Class { .. }) {
                    self.repeat_one(node, (*min, *max), rest, at, spans, then)
                } else {
                    self.repeat(node, (*min, *max), rest, at, spans, then)
                }
            }
        }
    }

    /// Single characters: counted first, so that long lines need no deep recursion.
    fn repeat_one(
        &self,
        node: &Node,
        (min, max): (u32, u32),
        rest: &[Node],
        at: usize,
        spans: &mut Spans,
        then: Then<'_>,
    ) -> bool {
        let (mut count, mut end) = (0, at);
        while count < max
            && let Some(next) = self.one(node, end)
        {
            end = next;
            count += 1;
        }
        loop {
            if count < min {
                return false;
            }
            if self.run(rest, end, spans, then) {
                return true;
            }
            if count == 0 {
                return false;
            }
            count -= 1;
            end -= self.before(end).map_or(1, char::len_utf8);
        }
    }

    fn repeat(
        &self,
        node: &Node,
        (min, max): (u32, u32),
        rest: &[Node],
        at: usize,
        spans: &mut Spans,
        then: Then<'_>,
    ) -> bool {
        if max > 0 {
            let left = (min.saturating_sub(1), if max == u32::MAX { max } else { max - 1 });
            let hit = self.run(std::slice::from_ref(node), at, spans, &mut |end, spans| {
                if end == at {
                    // what matches nothing does so as often as is needed
                    return min > 0 && self.run(rest, at, spans, then);
                }
                self.repeat(node, left, rest, end, spans, then)
            });
            if hit {
                return true;
            }
        }
        min == 0 && self.run(rest, at, spans, then)
    }

    /// The character that ends at `at`.
    fn before(&self, at: usize) -> Option<char> {
        self.text.get(..at)?.chars().next_back()
    }

    /// Where the character at `at` ends, if it is one that `node` means.
    fn one(&self, node: &Node, at: usize) -> Option<usize> {
        let c = self.text.get(at..)?.chars().next()?;
        let steps = if let Node::Class { ranges, .. } = node { 1 + ranges.len() / 8 } else { 1 };
        if !self.fuel.spend(steps) {
            return None;
        }
        let fold = |c: char| if self.ignore_case { c.to_ascii_lowercase() } else { c };
        let hit = match node {
            Node::Char(wanted) => fold(c) == fold(*wanted),
            Node::Any => true,
            Node::Class { ranges, negated } => {
                let inside = |c: char| ranges.iter().any(|(a, b)| (*a..=*b).contains(&c));
                let hit = inside(c)
                    || (self.ignore_case
                        && (inside(c.to_ascii_lowercase()) || inside(c.to_ascii_uppercase())));
                hit != *negated
            }
            _ => false,
        };
        hit.then_some(at + c.len_utf8())
    }

    fn boundary(&self, at: usize) -> bool {
        let next = self.text.get(at..).and_then(|rest| rest.chars().next());
        self.before(at).is_some_and(is_word) != next.is_some_and(is_word)
    }
}

/// Letters, digits and `_` make words.
pub(crate) fn is_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}
