//! The rules of routers, such as ``Host(`a`) && (Path(`/b`) || !Method(`GET`))``: read in the
//! words of each version, and held against a request.

use super::keys::Major;
use crate::routing::short_rule;
use crate::web::front::host_of;
use api::{Complaint, Labels};
use os::HttpRequest;
use os::net::Range;
use sh::Regex;

/// Brackets and negations that may lie inside each other.
const DEEPEST: u32 = 100;

/// Calls of functions, joined as in Go. `T` is one call.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Logic<T> {
    One(T),
    Not(Box<Self>),
    All(Vec<Self>),
    Any(Vec<Self>),
}

/// A rule that is ready for requests.
pub(super) type Rule = Logic<Test>;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Test {
    Host(String),
    HostPattern(Regex),
    Path(Match),
    Method(String),
    Header(String, Match),
    Query(String, Match),
    Client(Range),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Match {
    Whole(String),
    Start(String),
    Pattern(Regex),
}

/// The functions of each version, with the numbers of arguments that version 3 takes.
const FUNCTIONS: [(&str, bool, &[usize]); 14] = [
    ("Host", true, &[1]),
    ("HostHeader", true, &[]),
    ("HostRegexp", true, &[1]),
    ("Path", true, &[1]),
    ("PathPrefix", true, &[1]),
    ("PathRegexp", false, &[1]),
    ("Method", true, &[1]),
    ("Headers", true, &[]),
    ("HeadersRegexp", true, &[]),
    ("Header", false, &[2]),
    ("HeaderRegexp", false, &[2]),
    ("Query", true, &[1, 2]),
    ("QueryRegexp", false, &[1, 2]),
    ("ClientIP", true, &[1]),
];

/// A function's name and its arguments.
type Call = (String, Vec<String>);

struct Reader<'a> {
    text: &'a str,
    rest: &'a str,
}

impl Reader<'_> {
    fn eat(&mut self, sign: &str) -> bool {
        self.rest = self.rest.trim_start();
        self.rest.strip_prefix(sign).map(|rest| self.rest = rest).is_some()
    }

    /// An error at the present column.
    fn stuck(&self, why: &str) -> String {
        format!("1:{}: {why}", self.text.len() - self.rest.len() + 1)
    }

    fn expected(&self, what: &str) -> String {
        match self.rest.chars().next() {
            None => self.stuck(&format!("expected {what}, found 'EOF'")),
            Some(sign @ ('&' | '|')) => format!("{sign} is not supported"),
            Some(sign) => self.stuck(&format!("expected {what}, found '{sign}'")),
        }
    }

    fn any(&mut self, depth: u32) -> Result<Logic<Call>, Complaint> {
        let mut any = Vec::new();
        while any.is_empty() || self.eat("||") {
            let mut all = vec![self.one(depth)?];
            while self.eat("&&") {
                all.push(self.one(depth)?);
            }
            any.push(Logic::All(all));
        }
        Ok(Logic::Any(any))
    }

    fn one(&mut self, depth: u32) -> Result<Logic<Call>, Complaint> {
        if depth > DEEPEST {
            return api::lacking(api::note!("note.traefik.rule", most = DEEPEST));
        } else if self.eat("!") {
            return Ok(Logic::Not(Box::new(self.one(depth + 1)?)));
        } else if self.eat("(") {
            let inner = self.any(depth + 1)?;
            return if self.eat(")") { Ok(inner) } else { Err(self.expected("')'").into()) };
        }
        let name = self.word().ok_or_else(|| self.expected("operand"))?;
        if !self.eat("(") {
            let is_alone = self.rest.is_empty();
            return Err(if is_alone {
                undefined(&name).into()
            } else {
                self.expected("'EOF'").into()
            });
        }
        let mut args = Vec::new();
        while !self.eat(")") {
            args.push(self.text_argument()?);
            if !self.eat(",") && !self.rest.starts_with(')') {
                let before = if self.rest.is_empty() { " before newline" } else { "" };
                return Err(self.stuck(&format!("missing ','{before} in argument list")).into());
            }
        }
        Ok(Logic::One((name, args)))
    }

    fn word(&mut self) -> Option<String> {
        let is_inside = |c: char| c.is_alphanumeric() || matches!(c, '_' | '.');
        let end = self.rest.find(|c| !is_inside(c)).unwrap_or(self.rest.len());
        let word;
        (word, self.rest) = self.rest.split_at(end);
        Some(word.to_owned()).filter(|word| !word.is_empty())
    }

    fn text_argument(&mut self) -> Result<String, Complaint> {
        let (quote, kind) = match self.rest.chars().next() {
            Some('`') => ('`', "raw string"),
            Some('"') => ('"', "string"),
            Some('\'') => return Err(self.stuck("illegal rune literal").into()),
            _ => {
                return Err(self
                    .word()
                    .map_or_else(|| self.expected("operand"), |it| undefined(&it))
                    .into());
            }
        };
        let open = || self.stuck(&format!("{kind} literal not terminated"));
        let text;
        (text, self.rest) = self.rest[1..].split_once(quote).ok_or_else(open)?;
        Ok(text.to_owned())
    }
}

fn undefined(word: &str) -> String {
    format!("{word} is not defined")
}

fn parse(text: &str) -> Result<Logic<Call>, Complaint> {
    let mut reader = Reader { text, rest: text };
    let all = reader.any(0)?;
    if reader.rest.is_empty() { Ok(all) } else { Err(reader.expected("'EOF'").into()) }
}

impl<T> Logic<T> {
    fn holds_if(&self, test: &dyn Fn(&T) -> bool) -> bool {
        match self {
            Self::One(it) => test(it),
            Self::Not(inner) => !inner.holds_if(test),
            Self::All(all) => all.iter().all(|it| it.holds_if(test)),
            Self::Any(any) => any.iter().any(|it| it.holds_if(test)),
        }
    }

    /// Its calls, but those below a negation.
    fn leaves(&self) -> Vec<&T> {
        match self {
            Self::One(it) => vec![it],
            Self::Not(_) => Vec::new(),
            Self::All(all) | Self::Any(all) => all.iter().flat_map(Self::leaves).collect(),
        }
    }

    fn map<U>(
        &self,
        make: &dyn Fn(&T) -> Result<Logic<U>, Complaint>,
    ) -> Result<Logic<U>, Complaint> {
        let each = |all: &[Self]| all.iter().map(|it| it.map(make)).collect::<Result<_, _>>();
        Ok(match self {
            Self::One(it) => make(it)?,
            Self::Not(inner) => Logic::Not(Box::new(inner.map(make)?)),
            Self::All(all) => Logic::All(each(all)?),
            Self::Any(any) => Logic::Any(each(any)?),
        })
    }
}

/// The pattern of a text of version 2, in which `{name:pattern}` is a part that varies.
fn template(text: &str, usual: &str, end: &str) -> Result<Regex, Complaint> {
    let (mut pattern, mut depth, mut part) = ("^".to_owned(), 0, String::new());
    for c in text.chars() {
        depth += i32::from(c == '{') - i32::from(c == '}');
        if depth > 0 {
            part.push(c);
        } else if c == '}' {
            pattern += &format!("(?:{})", part.split_once(':').map_or(usual, |(_, own)| own));
            part.clear();
        } else {
            pattern.extend((!c.is_alphanumeric()).then_some('\\').into_iter().chain([c]));
        }
    }
    Regex::perl(&(pattern + end))
}

/// A call of version 2, which holds if one of its arguments does.
fn call_of_2(name: &str, args: &[String]) -> Result<Rule, Complaint> {
    let odd =
        || format!("mux: number of parameters must be multiple of 2, got [{}]", args.join(" "));
    let pair = |value: fn(&str) -> Result<Match, Complaint>| match args {
        [header, text] => Ok(Logic::One(Test::Header(header.clone(), value(text)?))),
        _ => Err(odd().into()),
    };
    let test = |arg: &String| -> Result<Rule, Complaint> {
        Ok(Logic::One(match name {
            "Host" | "HostHeader" => Test::Host(arg.to_lowercase()),
            "HostRegexp" => Test::HostPattern(template(arg, "[^.]+", "$")?),
            "Path" | "PathPrefix" if !arg.starts_with('/') => {
                return Err(format!("mux: path must start with a slash, got {arg:?}").into());
            }
            "Path" => Test::Path(Match::Pattern(template(arg, "[^/]+", "$")?)),
            "PathPrefix" => Test::Path(Match::Pattern(template(arg, "[^/]+", "")?)),
            "Method" => Test::Method(arg.to_uppercase()),
            _ => Test::Client(Range::read(arg)?),
        }))
    };
    match name {
        "Headers" => pair(|text| Ok(Match::Whole(text.to_owned()))),
        "HeadersRegexp" => pair(|text| Regex::perl(text).map(Match::Pattern)),
        "Query" => {
            let words: Vec<&str> = args.iter().flat_map(|arg| arg.split('=')).collect();
            let query = |pair: &[&str]| match pair {
                [key, value] => Ok(Logic::One(Test::Query(
                    (*key).to_owned(),
                    Match::Pattern(template(value, ".*", "$")?),
                ))),
                _ => Err(odd().into()),
            };
            words.chunks(2).map(query).collect::<Result<_, _>>().map(Logic::All)
        }
        _ => args.iter().map(test).collect::<Result<_, _>>().map(Logic::Any),
    }
}

/// A call of version 3.
fn call_of_3(name: &str, counts: &[usize], args: &[String]) -> Result<Test, Complaint> {
    if !counts.contains(&args.len()) {
        let (got, wanted) = (args.len(), format!("{counts:?}").replace(',', ""));
        return Err(format!(
            "unexpected number of parameters; got {got}, expected one of {wanted}"
        )
        .into());
    }
    let (first, second) = (args[0].clone(), args.get(1).cloned().unwrap_or_default());
    Ok(match name {
        "Host" => Test::Host(first.to_lowercase()),
        "HostRegexp" => Test::HostPattern(Regex::perl(&first)?),
        "Path" | "PathPrefix" if !first.starts_with('/') => {
            return Err(format!("path {first:?} does not start with a '/'").into());
        }
        "Path" => Test::Path(Match::Whole(first)),
        "PathPrefix" => Test::Path(Match::Start(first)),
        "PathRegexp" => Test::Path(Match::Pattern(Regex::perl(&first)?)),
        "Method" => Test::Method(first.to_uppercase()),
        "Header" => Test::Header(first, Match::Whole(second)),
        "HeaderRegexp" => Test::Header(first, Match::Pattern(Regex::perl(&second)?)),
        "Query" => Test::Query(first, Match::Whole(second)),
        "QueryRegexp" => Test::Query(first, Match::Pattern(Regex::perl(&second)?)),
        _ => Test::Client(Range::read(&first)?),
    })
}

impl Rule {
    /// Reads a rule that is written for version `syntax`. The error is in the words of `major`.
    pub(super) fn read(text: &str, syntax: Major, major: Major) -> Result<Self, Complaint> {
        let (is_3, says_3) = (syntax == Major::Three, major == Major::Three);
        let of_rule = |doing: &str, why: Complaint| match (says_3, doing) {
            (true, _) => {
                why.behind(&format!("error while parsing rule {text}: {doing} rule {text}: "))
            }
            (false, "parsing") => why.behind(&format!("error while parsing rule {text}: ")),
            (false, _) => why,
        };
        parse(text).map_err(|why| of_rule("parsing", why))?.map(&|(called, args)| {
            let mut own = FUNCTIONS.iter().filter(|it| if is_3 { !it.2.is_empty() } else { it.1 });
            let unknown = || of_rule("parsing", format!("unsupported function: {called}").into());
            let found = own.find(|(name, ..)| name.eq_ignore_ascii_case(called));
            let (name, _, counts) = found.ok_or_else(unknown)?;
            let made = if args.is_empty() || args.iter().any(String::is_empty) {
                let which = if args.is_empty() { "no" } else { "empty" };
                let why = format!("{which} args for matcher {name}, [{}]", args.join(" "));
                Err(("checking", why.into()))
            } else if is_3 {
                call_of_3(name, counts, args).map(Logic::One).map_err(|why| ("adding", why))
            } else {
                call_of_2(name, args).map_err(|why| ("adding", why))
            };
            made.map_err(|(doing, why)| match says_3 {
                true => {
                    of_rule("adding", why.behind(&format!("error while {doing} rule {name}: ")))
                }
                false => why,
            })
        })
    }

    /// Whether it takes a request, or would if the request had any other method.
    pub(super) fn takes(&self, request: &HttpRequest, any_method: bool) -> bool {
        let host = host_of(request);
        let (path, query) = request.path.split_once('?').unwrap_or((&request.path, ""));
        self.holds_if(&|test| match test {
            Test::Host(wanted) => host.trim_end_matches('.') == wanted.trim_end_matches('.'),
            Test::HostPattern(pattern) => pattern.is_match(&host),
            Test::Path(wanted) => wanted.fits(path),
            Test::Method(method) => any_method || request.method == *method,
            Test::Header(name, wanted) => {
                Some(request.headers.get(name)).is_some_and(|it| !it.is_empty() && wanted.fits(it))
            }
            Test::Query(name, wanted) => query.split('&').any(|pair| {
                let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
                key == name && wanted.fits(value)
            }),
            Test::Client(range) => range.has(&request.from),
        })
    }

    /// The rule's short form. A pattern is too long for that, and shows as `*`.
    pub(super) fn short(&self, port: u16, request: Option<&HttpRequest>) -> String {
        let (mut host, mut path) = (None, None);
        for test in self.demands(request) {
            match test {
                Test::Host(name) => host = Some(name.as_str()),
                Test::HostPattern(_) => host = Some("*"),
                Test::Path(Match::Whole(text) | Match::Start(text)) => path = Some(text.as_str()),
                Test::Path(Match::Pattern(_)) => path = Some("/*"),
                Test::Method(_) | Test::Header(..) | Test::Query(..) | Test::Client(_) => {}
            }
        }
        short_rule(host, path, port)
    }

    /// The tests of the alternative that takes a request. Without a request it is the first one.
    fn demands(&self, request: Option<&HttpRequest>) -> Vec<&Test> {
        match self {
            Self::One(test) => vec![test],
            Self::Not(_) => Vec::new(),
            Self::All(parts) => parts.iter().flat_map(|part| part.demands(request)).collect(),
            Self::Any(parts) => {
                let takes = |part: &&Self| request.is_none_or(|request| part.takes(request, false));
                parts.iter().find(takes).map(|part| part.demands(request)).unwrap_or_default()
            }
        }
    }

    /// The hosts that it names, which get certificates.
    pub(super) fn hosts(&self) -> Vec<String> {
        let host = |test: &Test| if let Test::Host(it) = test { Some(it.clone()) } else { None };
        self.leaves().into_iter().filter_map(host).collect()
    }
}

impl Match {
    fn fits(&self, text: &str) -> bool {
        match self {
            Self::Whole(wanted) => text == wanted,
            Self::Start(wanted) => text.starts_with(wanted),
            Self::Pattern(pattern) => pattern.is_match(text),
        }
    }
}

/// Whether labels meet a provider's `constraints`, such as ``Label(`a`, `b`)``.
pub(super) fn meets(constraints: &str, labels: &Labels) -> Result<bool, Complaint> {
    let tests =
        parse(constraints)?.map(&|(name, args)| match (name.as_str(), args.as_slice()) {
            ("Label", [key, value]) => Ok(Logic::One((key.clone(), Match::Whole(value.clone())))),
            ("LabelRegex", [key, value]) => {
                Ok(Logic::One((key.clone(), Match::Pattern(Regex::perl(value)?))))
            }
            _ => Err(format!("unsupported function: {name}").into()),
        })?;
    Ok(tests.holds_if(&|(key, wanted)| wanted.fits(labels.get(key).map_or("", String::as_str))))
}
