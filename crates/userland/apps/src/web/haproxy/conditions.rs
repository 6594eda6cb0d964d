//! HAProxy's ACLs, and the conditions behind `if` and `unless`.

use os::net::{HttpRequest, Range};
use std::collections::BTreeSet;

/// The part of a request that a test looks at.
#[derive(Clone, Copy)]
enum Sample<'a> {
    Path,
    Url,
    Method,
    Source,
    Header(&'a str),
}

#[derive(Clone, Copy)]
enum Match {
    Whole,
    Beginning,
    End,
    Part,
    Domain,
    Folder,
    Found,
}

impl Match {
    fn named(word: &str) -> Option<Self> {
        Some(match word {
            "str" => Self::Whole,
            "beg" => Self::Beginning,
            "end" => Self::End,
            "sub" => Self::Part,
            "dom" => Self::Domain,
            "dir" => Self::Folder,
            "found" => Self::Found,
            _ => return None,
        })
    }

    fn holds(self, text: &str, pattern: &str) -> bool {
        match self {
            Self::Whole => text == pattern,
            Self::Beginning => text.starts_with(pattern),
            Self::End => text.ends_with(pattern),
            Self::Part => text.contains(pattern),
            Self::Domain => has_between(text, pattern, &['/', '?', '.', ':']),
            Self::Folder => has_between(text, pattern, &['/', '?']),
            Self::Found => !text.is_empty(),
        }
    }
}

/// Whether a text has the pattern with a delimiter, or its own end, on each side.
fn has_between(text: &str, pattern: &str, delimiters: &[char]) -> bool {
    text.match_indices(pattern.trim_matches(delimiters)).any(|(start, found)| {
        let (before, behind) = (&text[..start], &text[start + found.len()..]);
        (before.is_empty() || before.ends_with(delimiters))
            && (behind.is_empty() || behind.starts_with(delimiters))
    })
}

/// A test such as `path_beg /api` or `hdr(host) -i example.com`.
struct Test<'a> {
    sample: Sample<'a>,
    method: Match,
    ignores_case: bool,
    patterns: &'a [String],
}

impl<'a> Test<'a> {
    /// `None` means that the lab lacks this test.
    fn read(words: &'a [String]) -> Option<Self> {
        let (expression, patterns) = words.split_first()?;
        let (fetch, argument) = match expression.split_once('(') {
            Some((fetch, rest)) => (fetch, rest.strip_suffix(')')?),
            None => (expression.as_str(), ""),
        };
        let (fetch, method) = fetch.split_once('_').unwrap_or((fetch, "str"));
        let sample = match fetch {
            "path" => Sample::Path,
            "url" => Sample::Url,
            "method" => Sample::Method,
            "src" => Sample::Source,
            "hdr" | "req.hdr" if !argument.contains(',') => Sample::Header(argument),
            _ => return None,
        };
        let mut test =
            Self { sample, method: Match::named(method)?, ignores_case: false, patterns };
        while let Some(flag) = test.patterns.first().filter(|word| word.starts_with('-')) {
            test.patterns.split_off_first();
            match flag.as_str() {
                "-i" => test.ignores_case = true,
                "-m" => test.method = Match::named(test.patterns.split_off_first()?)?,
                "--" => break,
                _ => return None,
            }
        }
        Some(test)
    }

    fn holds(&self, request: &HttpRequest) -> bool {
        let text = match self.sample {
            Sample::Path => request.path.split('?').next().unwrap_or_default(),
            Sample::Url => &request.path,
            Sample::Method => &request.method,
            Sample::Header(name) => request.headers.get(name),
            Sample::Source => {
                let mut ranges = self.patterns.iter().flat_map(|pattern| Range::read(pattern));
                return ranges.any(|range| range.has(&request.from));
            }
        };
        if matches!(self.method, Match::Found) {
            return self.method.holds(text, "");
        }
        let text = self.folded(text);
        self.patterns.iter().any(|pattern| self.method.holds(&text, &self.folded(pattern)))
    }

    /// The pattern that a request meets. Without a request it is the first one.
    fn pattern(&self, request: Option<&HttpRequest>) -> Option<&'a str> {
        let mut singles = self.patterns.chunks(1).map(|patterns| Self { patterns, ..*self });
        let met = singles.find(|test| request.is_none_or(|request| test.holds(request)))?;
        met.patterns.first().map(String::as_str)
    }

    fn folded(&self, text: &str) -> String {
        if self.ignores_case { text.to_ascii_lowercase() } else { text.to_owned() }
    }
}

pub(super) fn is_modelled(test: &[String]) -> bool {
    Test::read(test).is_some()
}

/// A test that the lab lacks never holds.
pub(super) fn holds(test: &[String], request: &HttpRequest) -> bool {
    Test::read(test).is_some_and(|test| test.holds(request))
}

pub(super) fn wanted_host<'a>(
    test: &'a [String],
    request: Option<&HttpRequest>,
) -> Option<&'a str> {
    let test = Test::read(test)?;
    let is_host = matches!(test.sample, Sample::Header(name) if name.eq_ignore_ascii_case("host"));
    test.pattern(request).filter(|_| is_host)
}

pub(super) fn wanted_path<'a>(
    test: &'a [String],
    request: Option<&HttpRequest>,
) -> Option<&'a str> {
    let test = Test::read(test)?;
    test.pattern(request).filter(|_| matches!(test.sample, Sample::Path | Sample::Url))
}

/// Whether one of HAProxy's own ACLs holds, if the lab has it.
fn built_in(name: &str, request: &HttpRequest) -> Option<bool> {
    Some(match name {
        "TRUE" | "HTTP" => true,
        "FALSE" => false,
        "LOCALHOST" => request.from.starts_with("127."),
        "METH_GET" => matches!(request.method.as_str(), "GET" | "HEAD"),
        _ => name.strip_prefix("METH_")? == request.method,
    })
}

pub(super) fn is_built_in(name: &str) -> bool {
    built_in(name, &HttpRequest::default()).is_some()
}

#[derive(Clone, Copy)]
pub(super) enum Term<'a> {
    Acl(&'a str),
    /// The words between braces.
    Test(&'a [String]),
}

struct Factor<'a> {
    term: Term<'a>,
    is_negated: bool,
}

impl Factor<'_> {
    fn holds(&self, met: &BTreeSet<&str>, request: &HttpRequest) -> bool {
        let is_met = match self.term {
            Term::Acl(name) => met.contains(name) || built_in(name, request) == Some(true),
            Term::Test(words) => holds(words, request),
        };
        is_met != self.is_negated
    }
}

pub(super) struct Condition<'a> {
    /// The condition holds if all factors of one alternative do.
    alternatives: Vec<Vec<Factor<'a>>>,
    is_negated: bool,
}

impl<'a> Condition<'a> {
    /// Reads the condition at the end of a rule. A rule without one always applies.
    pub(super) fn read(rule: &'a [String]) -> Result<Self, &'static str> {
        let start = rule.iter().position(|word| word == "if" || word == "unless");
        let mut words = &rule[start.unwrap_or(rule.len())..];
        let is_unless = words.split_off_first().is_some_and(|word| word == "unless");
        let (mut alternatives, mut factors, mut is_negated) = (Vec::new(), Vec::new(), false);
        while let Some(word) = words.split_off_first() {
            let name = word.trim_start_matches('!');
            is_negated ^= (word.len() - name.len()) % 2 == 1;
            let term = match name {
                "" => continue,
                _ if name == "||" || name.eq_ignore_ascii_case("or") => {
                    alternatives.push(std::mem::take(&mut factors));
                    continue;
                }
                "{" => {
                    let end = words.iter().position(|word| word == "}");
                    let (test, rest) =
                        words.split_at(end.ok_or("missing closing '}' in condition")?);
                    words = &rest[1..];
                    Term::Test(test)
                }
                _ => Term::Acl(name),
            };
            factors.push(Factor { term, is_negated: std::mem::take(&mut is_negated) });
        }
        if start.is_none() || !factors.is_empty() {
            alternatives.push(factors);
        }
        Ok(Self { alternatives, is_negated: is_unless })
    }

    pub(super) fn terms(&self) -> impl Iterator<Item = Term<'a>> {
        self.alternatives.iter().flatten().map(|factor| factor.term)
    }

    /// For each alternative, the terms that must hold. `unless` demands none.
    pub(super) fn demands(&self) -> impl Iterator<Item = Vec<Term<'a>>> {
        self.alternatives.iter().filter(|_| !self.is_negated).map(|factors| {
            factors.iter().filter(|factor| !factor.is_negated).map(|factor| factor.term).collect()
        })
    }

    /// `met` has the declared ACLs that hold for the request.
    pub(super) fn holds(&self, met: &BTreeSet<&str>, request: &HttpRequest) -> bool {
        let mut alternatives = self.alternatives.iter();
        alternatives.any(|all| all.iter().all(|factor| factor.holds(met, request)))
            != self.is_negated
    }
}
