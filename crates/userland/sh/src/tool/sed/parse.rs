//! A script of `sed`, read from text. Blocks and labels become jumps, so nothing nests.

use super::{Act, Address, Case, Command, Piece, Verb};
use crate::tool::escape::Escapes;
use crate::tool::regex::{Regex, Syntax};
use api::Complaint;
use std::collections::BTreeMap;

/// Characters of a script, and those that its empty expressions repeat.
const MAX_CHARS: usize = 1 << 20;

/// The commands that take no argument.
const PLAIN: [(char, Act); 14] = [
    ('d', Act::Delete),
    ('D', Act::DeleteFirst),
    ('p', Act::Print),
    ('P', Act::PrintFirst),
    ('l', Act::List),
    ('=', Act::Number),
    ('n', Act::Next),
    ('N', Act::AppendNext),
    ('h', Act::Hold),
    ('H', Act::AppendToHold),
    ('g', Act::Get),
    ('G', Act::AppendHeld),
    ('x', Act::Exchange),
    ('z', Act::Clear),
];

type Read<T> = Result<T, Complaint>;

/// The error is a whole message.
pub(super) fn script(text: &str, extended: bool) -> Read<Vec<Command>> {
    let mut parser = Parser { chars: text.chars().collect(), extended, ..Parser::default() };
    let read = parser.commands();
    read.map_err(|why| why.behind(&format!("sed: -e expression #1, char {}: ", parser.at)))?;
    for (place, label) in parser.jumps {
        let end = label.is_empty().then_some(u32::MAX);
        let target = end.or_else(|| parser.labels.get(&label).copied());
        let target =
            target.ok_or_else(|| format!("sed: can't find label for jump to `{label}'"))?;
        if let Some(Command { verb: Verb::Branch { to, .. }, .. }) = parser.out.get_mut(place) {
            *to = target;
        }
    }
    Ok(parser.out)
}

#[derive(Default)]
struct Parser {
    chars: Vec<char>,
    at: usize,
    extended: bool,
    out: Vec<Command>,
    labels: BTreeMap<String, u32>,
    /// The place of each branch, and its label.
    jumps: Vec<(usize, String)>,
    /// The last expression, which an empty one stands for.
    pattern: (String, bool),
    repeated: usize,
}

impl Parser {
    fn peek(&self) -> Option<char> {
        self.chars.get(self.at).copied()
    }

    fn next(&mut self) -> Option<char> {
        self.peek().inspect(|_| self.at += 1)
    }

    fn eat(&mut self, c: char) -> bool {
        self.peek() == Some(c) && self.next().is_some()
    }

    fn take_while(&mut self, fits: impl Fn(char) -> bool) -> String {
        std::iter::from_fn(|| self.peek().filter(|c| fits(*c)).and_then(|_| self.next())).collect()
    }

    fn blanks(&mut self) {
        self.take_while(|c| c.is_whitespace() && c != '\n');
    }

    fn number(&mut self) -> Option<u64> {
        let digits = self.take_while(|c| c.is_ascii_digit());
        (!digits.is_empty()).then(|| digits.parse().unwrap_or(u64::MAX))
    }

    fn label(&mut self) -> String {
        self.blanks();
        self.take_while(|c| c != ';' && c != '}' && !c.is_whitespace())
    }

    fn commands(&mut self) -> Read<()> {
        let mut blocks = Vec::new();
        loop {
            self.take_while(|c| c == ';' || c.is_whitespace());
            if self.chars.len() + self.repeated > MAX_CHARS {
                return api::lacking(api::note!("note.sh.script", most = "1 MiB"));
            }
            let here = self.out.len() as u32;
            if self.peek().is_none() {
                self.at = 0;
                return if blocks.is_empty() { Ok(()) } else { Err("unmatched `{'".into()) };
            } else if self.eat('#') {
                self.take_while(|c| c != '\n');
            } else if self.eat(':') {
                let label = Some(self.label()).filter(|label| !label.is_empty());
                self.labels.insert(label.ok_or("\":\" lacks a label")?, here);
            } else if self.eat('}') {
                let opening: usize = blocks.pop().ok_or("unexpected `}'")?;
                self.out.get_mut(opening).into_iter().for_each(|it| it.verb = Verb::Block(here));
            } else {
                let command = self.command()?;
                self.blanks();
                if matches!(command.verb, Verb::Block(_)) {
                    blocks.push(self.out.len());
                } else if !matches!(self.peek(), None | Some(';' | '\n' | '#' | '}')) {
                    self.at += 1;
                    return Err("extra characters after command".into());
                }
                self.out.push(command);
            }
        }
    }

    fn command(&mut self) -> Read<Command> {
        let (from, mut to) = (self.address()?, None);
        self.blanks();
        if from.is_some() && self.eat(',') {
            self.blanks();
            let end =
                if self.eat('+') { self.number().map(Address::More) } else { self.address()? };
            to = Some(end.ok_or("unexpected `,'")?);
        }
        let negated = self.take_while(|c| " \t!".contains(c)).contains('!');
        let letter = self.next().filter(|c| *c != '\n').ok_or("missing command")?;
        // the range `0,/x/` is open before the first line
        let since = (from == Some(Address::Line(0))).then_some(0);
        if since.is_some() && !matches!(to, Some(Address::Match(_))) {
            return Err("invalid usage of line address 0".into());
        }
        Ok(Command { from, to, negated, verb: self.verb(letter)?, since })
    }

    fn verb(&mut self, letter: char) -> Read<Verb> {
        if let Some((_, act)) = PLAIN.iter().find(|(own, _)| *own == letter) {
            return Ok(Verb::Plain(*act));
        }
        Ok(match letter {
            's' => self.substitute()?,
            'y' => self.translate()?,
            '{' => Verb::Block(0),
            'a' => Verb::Append(self.text()?),
            'i' => Verb::Insert(self.text()?),
            'c' => Verb::Change(self.text()?),
            'q' | 'Q' => {
                self.blanks();
                Verb::Quit {
                    status: (self.number().unwrap_or(0) % 256) as i32,
                    print: letter == 'q',
                }
            }
            'b' | 't' | 'T' => {
                let label = self.label();
                self.jumps.push((self.out.len(), label));
                Verb::Branch { to: 0, if_replaced: (letter != 'b').then_some(letter == 't') }
            }
            'r' | 'R' | 'w' | 'W' | 'e' | 'F' => {
                return api::lacking(api::note!("note.sed.command", letter));
            }
            other => return Err(format!("unknown command: `{other}'").into()),
        })
    }

    /// The text of `a`, `i` or `c`. A backslash before it keeps its blanks.
    fn text(&mut self) -> Read<String> {
        self.blanks();
        self.peek().ok_or("expected \\ after `a', `c' or `i'")?;
        if self.eat('\\') {
            self.eat('\n');
        }
        let mut text = String::new();
        while self.peek().is_some_and(|c| c != '\n') {
            text.extend(self.one());
        }
        Ok(text)
    }

    /// The next character, or the one that an escape stands for.
    fn one(&mut self) -> Option<char> {
        if let Some((c, used)) = Escapes::Sed.read(self.chars.get(self.at..)?) {
            self.at += used;
            return Some(c);
        }
        self.eat('\\');
        self.next()
    }

    fn address(&mut self) -> Read<Option<Address>> {
        if let Some(first) = self.number() {
            let step = self.eat('~').then(|| self.number().unwrap_or(0));
            return Ok(Some(step.map_or(Address::Line(first), |step| Address::Every(first, step))));
        }
        if self.eat('$') {
            return Ok(Some(Address::Last));
        }
        if !self.eat('\\') && self.peek() != Some('/') {
            return Ok(None);
        }
        let text = self.next().and_then(|mark| self.pattern(mark));
        let (text, fold) = (text.ok_or("unterminated address regex")?, self.eat('I'));
        Ok(Some(Address::Match(self.regex(text, fold)?)))
    }

    fn regex(&mut self, text: String, fold: bool) -> Read<Regex> {
        if !text.is_empty() {
            self.pattern = (text, fold);
        } else if self.pattern.0.is_empty() {
            return Err("no previous regular expression".into());
        } else {
            self.repeated += self.pattern.0.len();
        }
        Regex::of(Syntax::Sed { extended: self.extended }, &self.pattern.0, self.pattern.1)
    }

    /// An expression up to `mark`, which stands for itself behind a backslash or in brackets.
    fn pattern(&mut self, mark: char) -> Option<String> {
        let mut out = String::new();
        loop {
            match self.next().filter(|c| *c != '\n')? {
                c if c == mark => return Some(out),
                '\\' if self.eat(mark) => out.push(mark),
                '\\' => out.extend(['\\', self.next()?]),
                '[' => {
                    let start = self.at - 1;
                    self.eat('^');
                    self.eat(']');
                    while !self.eat(']') {
                        if self.next()? == '[' && self.eat(':') {
                            self.take_while(|c| c.is_ascii_alphabetic() || c == ':');
                            self.eat(']');
                        }
                    }
                    out.extend(self.chars.get(start..self.at)?);
                }
                c => out.push(c),
            }
        }
    }

    fn translate(&mut self) -> Read<Verb> {
        let open = "unterminated `y' command";
        let (mark, mut sets) = (self.next().ok_or(open)?, [Vec::new(), Vec::new()]);
        for set in &mut sets {
            while !self.eat(mark) {
                set.push(self.one().ok_or(open)?);
            }
        }
        let [from, to] = sets;
        if from.len() != to.len() {
            return Err("strings for `y' command are different lengths".into());
        }
        Ok(Verb::Translate(from.into_iter().zip(to).collect()))
    }

    fn replacement(&mut self, mark: char) -> Option<Vec<Piece>> {
        let mut pieces = Vec::new();
        while !self.eat(mark) {
            let (piece, length) = match self.chars.get(self.at..)? {
                ['\n', ..] => return None,
                ['&', ..] => (Piece::Group(0), 1),
                ['\\', c, ..] if *c == mark => (Piece::Char(mark), 2),
                ['\\', digit @ '0'..='9', ..] => (Piece::Group(*digit as u8 - b'0'), 2),
                ['\\', 'U', ..] => (Piece::Case(Some(Case::Upper)), 2),
                ['\\', 'L', ..] => (Piece::Case(Some(Case::Lower)), 2),
                ['\\', 'E', ..] => (Piece::Case(None), 2),
                ['\\', 'u', ..] => (Piece::NextCase(Case::Upper), 2),
                ['\\', 'l', ..] => (Piece::NextCase(Case::Lower), 2),
                _ => (Piece::Char(self.one()?), 0),
            };
            self.at += length;
            pieces.push(piece);
        }
        Some(pieces)
    }

    fn substitute(&mut self) -> Read<Verb> {
        let open = "unterminated `s' command";
        let mark = self.next().ok_or(open)?;
        let pattern = self.pattern(mark).ok_or(open)?;
        let with = self.replacement(mark).ok_or(open)?;
        let (mut nth, mut all, mut print, mut fold) = (1, false, false, false);
        loop {
            self.blanks();
            nth = self.number().unwrap_or(nth);
            if matches!(self.peek(), None | Some(';' | '\n' | '#' | '}')) {
                break;
            }
            match self.next() {
                Some('g') => all = true,
                Some('p') => print = true,
                Some('i' | 'I') => fold = true,
                Some(flag @ ('w' | 'e' | 'm' | 'M')) => {
                    return api::lacking(api::note!("note.sed.flag", flag));
                }
                _ => return Err("unknown option to `s'".into()),
            }
        }
        if nth == 0 {
            return Err("number option to `s' command may not be zero".into());
        }
        let regex = self.regex(pattern, fold)?;
        for piece in &with {
            if let Piece::Group(number) = piece
                && u32::from(*number) > regex.groups()
            {
                return Err(format!("invalid reference \\{number} on `s' command's RHS").into());
            }
        }
        Ok(Verb::Substitute { regex, with, nth, all, print })
    }
}
