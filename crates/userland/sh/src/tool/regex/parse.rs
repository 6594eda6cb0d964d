//! A regular expression, read from text.

use super::{Node, Regex, Syntax};
use crate::tool::escape::{Escapes, of_byte};
use api::Complaint;

/// Groups within groups, and repetitions of repetitions.
const MAX_DEPTH: u32 = 30;

pub(super) fn parse(text: &str, syntax: Syntax, ignore_case: bool) -> Result<Regex, Complaint> {
    let (extended, escapes) = match syntax {
        Syntax::Posix { extended } => (extended, None),
        Syntax::Sed { extended } => (extended, Some(Escapes::Sed)),
        Syntax::Awk => (true, Some(Escapes::Awk)),
        Syntax::Perl => (true, Some(Escapes::Perl)),
    };
    let (chars, perl) = (text.chars().collect(), syntax == Syntax::Perl);
    let mut parser = Parser { chars, at: 0, extended, perl, escapes, groups: 0, depth: 0 };
    let alternatives = parser.alternatives()?;
    if parser.at < parser.chars.len() {
        return Err("Unmatched ) or \\)".into());
    }
    Ok(Regex { alternatives, groups: parser.groups, ignore_case })
}

fn too_deep() -> Complaint {
    api::not_modelled(api::note!("note.sh.regex-deep", most = MAX_DEPTH)).into()
}

struct Parser {
    chars: Vec<char>,
    at: usize,
    extended: bool,
    perl: bool,
    escapes: Option<Escapes>,
    groups: u32,
    depth: u32,
}

impl Parser {
    fn peek(&self, ahead: usize) -> Option<char> {
        self.chars.get(self.at + ahead).copied()
    }

    /// The character that an escape such as `\r` names, if one stands here.
    fn named_char(&mut self) -> Option<char> {
        let (c, used) = self.escapes?.read(self.chars.get(self.at..)?)?;
        self.at += used;
        Some(c)
    }

    /// An operator: bare in extended syntax, behind a backslash in basic.
    fn operator(&mut self, c: char) -> bool {
        let found = if self.extended {
            self.peek(0) == Some(c)
        } else {
            self.peek(0) == Some('\\') && self.peek(1) == Some(c)
        };
        if found {
            self.at += if self.extended { 1 } else { 2 };
        }
        found
    }

    fn alternatives(&mut self) -> Result<Vec<Vec<Node>>, Complaint> {
        if self.depth > MAX_DEPTH {
            return Err(too_deep());
        }
        let mut out = vec![self.sequence()?];
        while self.operator('|') {
            out.push(self.sequence()?);
        }
        Ok(out)
    }

    fn sequence(&mut self) -> Result<Vec<Node>, Complaint> {
        let mut out: Vec<Node> = Vec::new();
        while self.at < self.chars.len() {
            let here = self.at;
            if self.operator('|') || (self.depth > 0 && self.operator(')')) {
                self.at = here;
                break;
            }
            let node = self.atom(out.is_empty())?;
            let node = self.repeated(node)?;
            out.push(node);
        }
        Ok(out)
    }

    fn repeated(&mut self, mut node: Node) -> Result<Node, Complaint> {
        // `a**` is valid, but nobody writes more
        for _ in 0..4 {
            let (min, max) = if self.peek(0) == Some('*') {
                self.at += 1;
                (0, u32::MAX)
            } else if self.operator('+') {
                (1, u32::MAX)
            } else if self.operator('?') {
                (0, 1)
            } else if self.operator('{') {
                self.bounds()?
            } else {
                return Ok(node);
            };
            let single = matches!(node, Node::Char(_) | Node::Any | Node::Class { .. });
            let node_box = Box::new(node);
            node = if self.perl && single && self.operator('?') {
                Node::Few { node: node_box, min, max }
            } else {
                Node::Repeat { node: node_box, min, max }
            };
        }
        api::lacking(api::note!("note.sh.repetition"))
    }

    fn bounds(&mut self) -> Result<(u32, u32), Complaint> {
        let mut text = String::new();
        while !self.operator('}') {
            text.push(self.peek(0).ok_or("Unmatched { or \\{")?);
            self.at += 1;
        }
        let bad = "Invalid content of \\{\\}";
        let number = |t: &str| t.parse::<u32>().map_err(|_| Complaint::from(bad));
        match text.split_once(',') {
            None => number(&text).map(|n| (n, n)),
            Some((low, "")) => Ok((number(low)?, u32::MAX)),
            Some(("", high)) => Ok((0, number(high)?)),
            Some((low, high)) => Ok((number(low)?, number(high)?)),
        }
    }

    fn atom(&mut self, first: bool) -> Result<Node, Complaint> {
        if self.perl && self.peek(0) == Some('(') && self.peek(1) == Some('?') {
            return self.special();
        }
        if self.operator('(') {
            self.groups += 1;
            let number = self.groups;
            self.depth += 1;
            let inner = self.alternatives()?;
            self.depth -= 1;
            return if self.operator(')') {
                Ok(Node::Group(number, inner))
            } else {
                Err("Unmatched ( or \\(".into())
            };
        }
        if let Some(c) = self.named_char() {
            return Ok(Node::Char(c));
        }
        let c = self.peek(0).unwrap_or('\0');
        self.at += 1;
        Ok(match c {
            '.' => Node::Any,
            '^' if self.extended || first => Node::Start,
            '$' if self.extended || self.ends_sequence() => Node::End,
            '*' if first && !self.extended => Node::Char('*'),
            '[' => self.class()?,
            '\\' => {
                let c = self.peek(0).ok_or("Trailing backslash")?;
                self.at += 1;
                let digits = vec![('0', '9')];
                match c {
                    '1'..='9' => {
                        let number = c.to_digit(10).filter(|number| *number <= self.groups);
                        Node::Again(number.ok_or("Invalid back reference")?)
                    }
                    'K' if self.perl => Node::Keep,
                    'd' | 'D' if self.perl => Node::Class { ranges: digits, negated: c == 'D' },
                    c => escape(c),
                }
            }
            c => Node::Char(c),
        })
    }

    /// `(?:…)`, `(?=…)`, `(?!…)`, `(?<=…)`
    fn special(&mut self) -> Result<Node, Complaint> {
        let rest: String = self.chars.iter().skip(self.at + 2).take(2).collect();
        let (kind, length) = match (rest.chars().next(), rest.as_str()) {
            (Some(kind @ (':' | '=' | '!')), _) => (kind, 3),
            (_, "<=") => ('<', 4),
            (_, _) => return Err("unrecognized character after (? or (?-".into()),
        };
        self.at += length;
        self.depth += 1;
        let mut inner = self.alternatives()?;
        self.depth -= 1;
        if !self.operator(')') {
            return Err("missing closing parenthesis".into());
        }
        Ok(match kind {
            '=' | '!' => Node::Ahead(kind == '=', inner),
            _ => {
                if kind == '<' {
                    inner.iter_mut().for_each(|nodes| nodes.push(Node::Keep));
                }
                // a group that nobody asks for
                Node::Group(u32::MAX, inner)
            }
        })
    }

    fn ends_sequence(&self) -> bool {
        matches!((self.peek(0), self.peek(1)), (None, _) | (Some('\\'), Some(')' | '|')))
    }

    fn class(&mut self) -> Result<Node, Complaint> {
        let open = "Unmatched [, [^, [:, [., or [=";
        let negated = self.peek(0) == Some('^');
        self.at += usize::from(negated);
        let mut ranges = Vec::new();
        let mut first = true;
        loop {
            let coded = self.named_char();
            let c = coded.or(self.peek(0)).ok_or(open)?;
            let plain = coded.is_none();
            self.at += usize::from(plain);
            if plain && c == ']' && !first {
                return Ok(Node::Class { ranges, negated });
            }
            first = false;
            if plain && c == '\\' && self.escapes == Some(Escapes::Sed) && self.peek(0) == Some(c) {
                // the second backslash of `[\\t]` begins no escape
                self.at += 1;
                ranges.push((c, c));
            } else if plain
                && c == '\\'
                && matches!(self.escapes, Some(Escapes::Perl | Escapes::Awk))
            {
                // `[\d.]`: in POSIX's syntax a backslash is a character like others here
                let c = self.peek(0).ok_or(open)?;
                self.at += 1;
                match (c, escape(c)) {
                    ('d', _) => ranges.push(('0', '9')),
                    (_, Node::Class { ranges: more, negated: false }) => ranges.extend(more),
                    (_, Node::Char(c)) => ranges.push((c, c)),
                    (c, _) => ranges.push((c, c)),
                }
            } else if plain && c == '[' && self.peek(0) == Some(':') {
                let rest: String = self.chars.iter().skip(self.at + 1).take(10).collect();
                let name = rest.split(":]").next().unwrap_or("").to_owned();
                self.at += name.chars().count() + 3;
                ranges.extend(named(&name).ok_or("Invalid character class name")?);
            } else if self.peek(0) == Some('-') && self.peek(1).is_some_and(|c| c != ']') {
                self.at += 1;
                let coded = self.named_char();
                let high = coded.or(self.peek(0)).unwrap_or(c);
                self.at += usize::from(coded.is_none());
                // `[\x80-\xff]` means all that is not ASCII
                let c = if coded.is_some() && c == of_byte(0x80) { '\u{80}' } else { c };
                if c > high {
                    return Err("Invalid range end".into());
                }
                ranges.push((c, high));
            } else {
                ranges.push((c, c));
            }
        }
    }
}

/// The ranges of a class such as `alpha`.
pub(in crate::tool) fn named(name: &str) -> Option<Vec<(char, char)>> {
    Some(match name {
        "alpha" => vec![('a', 'z'), ('A', 'Z')],
        "digit" => vec![('0', '9')],
        "alnum" => vec![('a', 'z'), ('A', 'Z'), ('0', '9')],
        "upper" => vec![('A', 'Z')],
        "lower" => vec![('a', 'z')],
        "space" => vec![(' ', ' '), ('\t', '\r')],
        "blank" => vec![(' ', ' '), ('\t', '\t')],
        "punct" => vec![('!', '/'), (':', '@'), ('[', '`'), ('{', '~')],
        "xdigit" => vec![('0', '9'), ('a', 'f'), ('A', 'F')],
        "cntrl" => vec![('\0', '\x1f'), ('\x7f', '\x7f')],
        "print" => vec![(' ', '~')],
        "graph" => vec![('!', '~')],
        _ => return None,
    })
}

fn escape(c: char) -> Node {
    let word = vec![('a', 'z'), ('A', 'Z'), ('0', '9'), ('_', '_')];
    let space = vec![(' ', ' '), ('\t', '\r')];
    match c {
        'w' => Node::Class { ranges: word, negated: false },
        'W' => Node::Class { ranges: word, negated: true },
        's' => Node::Class { ranges: space, negated: false },
        'S' => Node::Class { ranges: space, negated: true },
        'b' | '<' | '>' => Node::Boundary(true),
        'B' => Node::Boundary(false),
        c => Node::Char(c),
    }
}
