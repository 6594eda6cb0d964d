//! From text to [`super::syntax`].
//!
//! One pass over the characters; here-documents are cut out of the text when their `<<` is met,
//! so that everything behind can be read as if they were not there.

mod outline;
mod param;
mod simple;
mod word;

pub use outline::{Call, Outline};

use super::braces;
use super::env::Kind;
use super::syntax::{
    Command, Compound, Connector, Item, List, Part, Pipeline, Redirect, RedirectKind, Simple, Word,
};
use std::collections::BTreeMap;
use support::Rc;

/// Why a text is no list of commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseError {
    /// More lines may complete it.
    Incomplete,
    /// A token that cannot stand there; `newline` for a line's end.
    Unexpected(String),
    /// What dash calls bad, such as a `function name`.
    Bad(&'static str),
    /// Sound bash that the lab lacks.
    NotModelled(api::Words),
}

type Parsed<T> = Result<T, ParseError>;

/// Reads a whole text as bash does.
///
/// # Errors
/// When it is incomplete or no shell text.
pub fn parse(text: &str) -> Parsed<List> {
    parse_as(text, Kind::Bash)
}

/// A text without the comments that bash finds in it, up to its first mistake.
#[must_use]
pub fn without_comments(text: &str) -> String {
    let mut parser = Parser::new(text, Kind::Bash);
    let _ = parser.whole();
    let (mut out, mut from) = (String::new(), 0);
    for (start, end) in parser.comments {
        out.extend(&parser.text[from.min(start)..start]);
        out.truncate(out.trim_end_matches([' ', '\t']).len());
        from = end;
    }
    out.extend(&parser.text[from..]);
    out
}

/// Reads a whole text as that shell does.
pub(crate) fn parse_as(text: &str, kind: Kind) -> Parsed<List> {
    Parser::new(text, kind).whole()
}

/// Reads a script. A shell runs the lines before a mistake, so those come with the mistake and
/// the number of its line.
pub(crate) fn parse_script(text: &str, kind: Kind) -> (List, Option<(ParseError, u32)>) {
    let mut parser = Parser::new(text, kind);
    let (mut list, mut complete) = (Vec::new(), 0);
    let error = match parser.items(&[], &mut list, &mut complete) {
        Ok(()) if parser.peek().is_none() => return (list, None),
        Ok(()) => parser.unexpected(),
        Err(error) => error,
    };
    list.truncate(complete);
    (list, Some((error, parser.line())))
}

struct Parser {
    text: Vec<char>,
    at: usize,
    /// Where a here-document starts (right behind a line's end) → where the text goes on.
    skips: BTreeMap<usize, usize>,
    /// Where a comment starts → where it ends.
    comments: BTreeMap<usize, usize>,
    /// How many constructs are open.
    depth: u32,
    /// Only bash has arrays, and dash has little more than POSIX asks for.
    kind: Kind,
    /// Characters that brace expansion may still make.
    room: usize,
    /// The number of the line in which the place `counted` stands.
    line: u32,
    counted: usize,
    /// Filled only for [`Outline::of`].
    outline: Option<Outline>,
}

/// Constructs inside each other. Whatever walks, copies or drops the tree goes as deep.
const MAX_DEPTH: u32 = 64;

/// What brace expansion may make of one text, in characters.
const BRACES_ROOM: usize = 1 << 20;

const CLOSING: &[&str] = &["then", "else", "elif", "fi", "do", "done", "esac", "}"];

const fn is_name_start(c: char) -> bool {
    c.is_ascii_alphabetic() || c == '_'
}

const fn is_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Characters that end an unquoted word.
const fn is_meta(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\n' | '|' | '&' | ';' | '(' | ')' | '<' | '>')
}

/// The name of the limit of nested constructs, for the error.
pub(crate) fn deeper_than(most: u32) -> api::Note {
    api::note!("note.sh.deep", most)
}

/// A command that fails when its turn comes, because the lab lacks `what`.
fn lacking(what: &str) -> Command {
    let words = vec![Word(vec![Part::Refused(api::not_modelled(what).into())])];
    Command::Simple(Simple { words, ..Simple::default() })
}

impl Parser {
    fn new(text: &str, kind: Kind) -> Self {
        let text = text.chars().collect();
        Self {
            text,
            at: 0,
            skips: BTreeMap::new(),
            comments: BTreeMap::new(),
            depth: 0,
            kind,
            room: BRACES_ROOM,
            line: 1,
            counted: 0,
            outline: None,
        }
    }

    fn is_dash(&self) -> bool {
        self.kind == Kind::Dash
    }

    /// The words that `{a,b}` and `{1..3}` make of one.
    fn with_braces(&mut self, word: Word) -> Vec<Word> {
        if self.is_dash() { vec![word] } else { braces::expand(word, &mut self.room) }
    }

    /// The number of the present line.
    fn line(&mut self) -> u32 {
        let new = self.text.get(self.counted..self.at.min(self.text.len())).unwrap_or_default();
        self.line += new.iter().map(|c| u32::from(*c == '\n')).sum::<u32>();
        self.counted += new.len();
        self.line
    }

    fn whole(&mut self) -> Parsed<List> {
        let list = self.list(&[])?;
        match self.peek() {
            None => Ok(list),
            Some(_) => Err(self.unexpected()),
        }
    }

    /// Reads a text that was cut out of this one, within the same limits.
    fn inner<T>(&mut self, text: &str, read: fn(&mut Self) -> Parsed<T>) -> Parsed<T> {
        let mut inner = Self {
            line: self.line(),
            depth: self.depth,
            room: self.room,
            outline: self.outline.as_ref().map(|_| Outline::default()),
            ..Self::new(text, self.kind)
        };
        let found = read(&mut inner);
        self.room = inner.room;
        self.adopt(inner.outline);
        found
    }

    fn peek(&self) -> Option<char> {
        self.text.get(self.at).copied()
    }

    fn peek_at(&self, ahead: usize) -> Option<char> {
        self.text.get(self.at + ahead).copied()
    }

    fn starts(&self, what: &str) -> bool {
        what.chars().enumerate().all(|(k, c)| self.peek_at(k) == Some(c))
    }

    fn eat(&mut self, what: &str) -> bool {
        let found = self.starts(what);
        if found {
            self.at += what.chars().count();
        }
        found
    }

    /// Blanks, joined lines and comments.
    fn blanks(&mut self) {
        loop {
            match self.peek() {
                Some(' ' | '\t') => self.at += 1,
                Some('\\') if self.peek_at(1) == Some('\n') => self.at += 2,
                Some('#')
                    if self.at == 0 || self.text.get(self.at - 1).is_some_and(|c| is_meta(*c)) =>
                {
                    let start = self.at;
                    while self.peek().is_some_and(|c| c != '\n') {
                        self.at += 1;
                    }
                    self.comments.insert(start, self.at);
                }
                _ => return,
            }
        }
    }

    /// Takes a line's end, and the here-documents behind it.
    fn newline(&mut self) -> bool {
        if self.peek() != Some('\n') {
            return false;
        }
        self.at += 1;
        if let Some(to) = self.skips.remove(&self.at) {
            self.at = to;
        }
        true
    }

    fn lines(&mut self) {
        loop {
            self.blanks();
            if !self.newline() {
                return;
            }
        }
    }

    fn unexpected(&self) -> ParseError {
        let token = match self.peek() {
            None => return ParseError::Incomplete,
            Some('\n') => "newline".to_owned(),
            Some(c @ ('|' | '&' | ';')) if self.peek_at(1) == Some(c) => format!("{c}{c}"),
            Some(c) if is_meta(c) => c.to_string(),
            Some(_) => self.text.iter().skip(self.at).take_while(|c| !is_meta(**c)).collect(),
        };
        ParseError::Unexpected(token)
    }

    /// The unquoted word that comes next, left where it is.
    fn next_word(&self) -> String {
        self.text.iter().skip(self.at).take_while(|c| !is_meta(**c)).collect()
    }

    fn expect_word(&mut self, word: &str) -> Parsed<()> {
        self.lines();
        if self.peek().is_none() {
            return Err(ParseError::Incomplete);
        }
        if self.next_word() != word {
            return Err(self.unexpected());
        }
        self.at += word.chars().count();
        Ok(())
    }

    /// Commands up to a closing parenthesis, `;;`, the end, or one of `stop` in command position.
    fn list(&mut self, stop: &[&str]) -> Parsed<List> {
        self.deeper()?;
        let mut list = Vec::new();
        self.items(stop, &mut list, &mut 0)?;
        self.depth -= 1;
        Ok(list)
    }

    /// One construct inside another; nobody means so many, and each takes room on the stack.
    fn deeper(&mut self) -> Parsed<()> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(ParseError::NotModelled(deeper_than(MAX_DEPTH).into()));
        }
        Ok(())
    }

    /// Adds items to `out`. The lines of the first `complete` ones have ended.
    fn items(&mut self, stop: &[&str], out: &mut List, complete: &mut usize) -> Parsed<()> {
        loop {
            self.blanks();
            if self.newline() {
                *complete = out.len();
            }
            self.lines();
            match self.peek() {
                None | Some(')') => return Ok(()),
                Some(';') if self.ends_arm() => return Ok(()),
                Some(_) => {}
            }
            let word = self.next_word();
            if CLOSING.contains(&word.as_str()) {
                return if stop.contains(&word.as_str()) { Ok(()) } else { Err(self.unexpected()) };
            }
            let item = self.item()?;
            let background = item.background;
            out.push(item);
            self.blanks();
            match self.peek() {
                Some(';') if !self.ends_arm() && !background => self.at += 1,
                Some(';') if background && !self.ends_arm() => return Err(self.unexpected()),
                Some(';' | '\n' | ')') | None => {}
                // `&` separates as `;` does
                Some(_) if background => {}
                // a closing word may follow a compound command directly: `{ (a) }`
                Some(_) if CLOSING.contains(&self.next_word().as_str()) => {}
                Some(_) => return Err(self.unexpected()),
            }
        }
    }

    fn ends_arm(&self) -> bool {
        self.starts(";;") || self.starts(";&") && !self.is_dash()
    }

    /// A list that must not be empty, up to one of `stop`.
    fn body(&mut self, stop: &[&str]) -> Parsed<Rc<List>> {
        let list = self.list(stop)?;
        if list.is_empty() {
            return Err(self.unexpected());
        }
        if self.peek().is_none() {
            return Err(ParseError::Incomplete);
        }
        Ok(Rc::new(list))
    }

    fn item(&mut self) -> Parsed<Item> {
        let (start, line) = (self.at, self.line());
        let mut pipelines = vec![(Connector::Always, self.pipeline()?)];
        loop {
            self.blanks();
            let connector = if self.eat("&&") {
                Connector::And
            } else if self.eat("||") {
                Connector::Or
            } else {
                break;
            };
            self.lines();
            pipelines.push((connector, self.pipeline()?));
        }
        let text: String = self.text.get(start..self.at).unwrap_or_default().iter().collect();
        let background = self.peek() == Some('&');
        if background {
            self.at += 1;
        }
        Ok(Item { pipelines, background, line, text: text.trim().to_owned() })
    }

    fn pipeline(&mut self) -> Parsed<Pipeline> {
        self.blanks();
        let (mut negate, mut timed) = (false, false);
        loop {
            let word = self.next_word();
            match word.as_str() {
                "!" => negate = !negate,
                "time" if self.times_commands() => timed = true,
                _ => break,
            }
            self.at += word.len();
            self.blanks();
        }
        let mut commands = Vec::new();
        loop {
            let (first_call, command) = (self.next_call(), self.command()?);
            if let (Command::Simple(_), Some(call)) = (&command, self.call(first_call)) {
                call.is_piped = !commands.is_empty();
            }
            commands.push(Rc::new(command));
            self.blanks();
            if self.peek() != Some('|') || self.starts("||") {
                return Ok(Pipeline { negate, timed, commands });
            }
            self.at += 1;
            if !self.is_dash() && self.eat("&") {
                self.pipe_errors(&mut commands);
            }
            self.lines();
        }
    }

    /// Whether commands follow the word `time`; alone, or with options, it is a command itself.
    fn times_commands(&self) -> bool {
        let mut rest = self.text.iter().skip(self.at + "time".len());
        let next = rest.find(|c| !matches!(**c, ' ' | '\t'));
        next.is_some_and(|c| *c == '(' || *c != '-' && !is_meta(*c))
    }

    /// `|&`: the last command's errors go into the pipe too.
    fn pipe_errors(&self, commands: &mut [Rc<Command>]) {
        let both = Redirect {
            fd: Some(2),
            kind: RedirectKind::Duplicate,
            target: Word(vec![Part::Text("1".into())]),
        };
        if let Some(last) = commands.last_mut() {
            match Rc::make_mut(last) {
                Command::Simple(simple) => simple.redirects.push(both),
                Command::Compound { redirects, .. } => redirects.push(both),
                Command::Function { .. } => {}
            }
        }
    }

    fn command(&mut self) -> Parsed<Command> {
        self.blanks();
        if self.starts_arithmetic() && !self.is_dash() {
            self.at += 2;
            let word = self.arithmetic()?;
            return self.compound(Compound::Arith(word));
        }
        if self.eat("(") {
            let list = self.list(&[])?;
            if list.is_empty() || self.peek() != Some(')') {
                return Err(self.unexpected());
            }
            self.at += 1;
            return self.compound(Compound::Subshell(Rc::new(list)));
        }
        let word = self.next_word();
        let len = word.chars().count();
        match word.as_str() {
            "{" => {
                self.at += len;
                let list = self.body(&["}"])?;
                self.expect_word("}")?;
                self.compound(Compound::Group(list))
            }
            "if" => {
                self.at += len;
                let kind = self.if_()?;
                self.compound(kind)
            }
            "while" | "until" => {
                self.at += len;
                let until = word == "until";
                let mark =
                    if until { |_: &mut Call| () } else { |it: &mut Call| it.is_in_while = true };
                let (condition, body) =
                    self.marking(mark, |it| Ok((it.body(&["do"])?, it.do_done()?)))?;
                self.compound(Compound::While { until, condition, again: None, body })
            }
            "for" => {
                self.at += len;
                let kind = self.for_()?;
                self.compound(kind)
            }
            "case" => {
                self.at += len;
                self.case()
            }
            "select" if self.kind == Kind::Bash => {
                self.at += len;
                let kind = self.for_()?;
                self.compound(kind).map(|_| lacking("select"))
            }
            "coproc" if self.kind == Kind::Bash => Err(ParseError::NotModelled(word.into())),
            "[[" if !self.is_dash() => {
                self.at += len;
                let kind = self.double_bracket()?;
                self.compound(kind)
            }
            "function" if !self.is_dash() => {
                self.at += len;
                self.blanks();
                let name = self.next_word();
                self.at += name.chars().count();
                self.blanks();
                let _ = self.eat("()") || self.eat("( )");
                self.function(name)
            }
            closing if CLOSING.contains(&closing) => Err(self.unexpected()),
            _ => self.simple(),
        }
    }

    fn function(&mut self, name: String) -> Parsed<Command> {
        if self.is_dash() && !name.chars().all(is_name) {
            return Err(ParseError::Bad("function name"));
        }
        self.lines();
        self.deeper()?;
        let body = self.command()?;
        self.depth -= 1;
        match body {
            body @ Command::Compound { .. } => Ok(Command::Function { name, body: Rc::new(body) }),
            Command::Simple(_) | Command::Function { .. } => Err(self.unexpected()),
        }
    }

    fn compound(&mut self, kind: Compound) -> Parsed<Command> {
        let mut redirects = Vec::new();
        loop {
            self.blanks();
            let Some(redirect) = self.redirect()? else { break };
            self.note_redirect(self.next_call().saturating_sub(1), &redirect);
            redirects.push(redirect);
        }
        Ok(Command::Compound { kind, redirects })
    }

    fn do_done(&mut self) -> Parsed<Rc<List>> {
        self.lines();
        let (open, close) = if self.next_word() == "{" { ("{", "}") } else { ("do", "done") };
        self.expect_word(open)?;
        let body = self.body(&[close])?;
        self.expect_word(close)?;
        Ok(body)
    }

    fn if_(&mut self) -> Parsed<Compound> {
        let mut arms = Vec::new();
        let mut otherwise = None;
        loop {
            let condition = self.body(&["then"])?;
            self.expect_word("then")?;
            let body = self.body(&["elif", "else", "fi"])?;
            arms.push((condition, body));
            let word = self.next_word();
            self.at += word.chars().count();
            match word.as_str() {
                "elif" => continue,
                "else" => {
                    otherwise = Some(self.body(&["fi"])?);
                    self.expect_word("fi")?;
                }
                _ => {}
            }
            return Ok(Compound::If { arms, otherwise });
        }
    }

    /// `for ((i=0; i<3; i++))`: a `while` whose condition also counts on, but the first time.
    fn for_arithmetic(&mut self) -> Parsed<Compound> {
        let (mut pieces, mut depth) = (vec![String::new()], 0_u32);
        loop {
            let c = self.peek().ok_or(ParseError::Incomplete)?;
            self.at += 1;
            match c {
                ')' if depth == 0 && self.eat(")") => break,
                ')' if depth == 0 => return Err(ParseError::Unexpected(")".into())),
                ';' if depth == 0 => {
                    pieces.push(String::new());
                    continue;
                }
                '(' => depth += 1,
                ')' => depth -= 1,
                _ => {}
            }
            if let Some(piece) = pieces.last_mut() {
                piece.push(c);
            }
        }
        let [first, test, next] = pieces.as_slice() else {
            return Err(ParseError::Unexpected("((".into()));
        };
        let mut arithmetic = |text: &str| match text.trim() {
            "" => self.inner("((1))", Self::whole),
            text => self.inner(&format!("(({text}))"), Self::whole),
        };
        let (mut all, condition) = (arithmetic(first)?, arithmetic(test)?);
        let mut again = arithmetic(next)?;
        again.extend(condition.iter().cloned());
        let (condition, again) = (Rc::new(condition), Some(Rc::new(again)));
        self.blanks();
        self.eat(";");
        let kind = Compound::While { until: false, condition, again, body: self.do_done()? };
        let command = Command::Compound { kind, redirects: Vec::new() };
        let pipeline = Pipeline { negate: false, timed: false, commands: vec![Rc::new(command)] };
        let pipelines = vec![(Connector::Always, pipeline)];
        all.push(Item { pipelines, background: false, line: self.line, text: String::new() });
        Ok(Compound::Group(Rc::new(all)))
    }

    fn for_(&mut self) -> Parsed<Compound> {
        self.blanks();
        if self.eat("((") {
            if self.is_dash() {
                return Err(ParseError::Bad("for loop variable"));
            }
            return self.for_arithmetic();
        }
        let name = self.next_word();
        if name.is_empty() || !name.chars().all(is_name) {
            return Err(self.unexpected());
        }
        self.at += name.chars().count();
        self.lines();
        let mut words = None;
        if self.next_word() == "in" {
            self.at += 2;
            let mut list = Vec::new();
            loop {
                self.blanks();
                match self.word()? {
                    Some(word) => list.extend(self.with_braces(word)),
                    None => break,
                }
            }
            words = Some(list);
        }
        self.blanks();
        match self.peek() {
            Some(';') => self.at += 1,
            Some('\n') => {}
            None => return Err(ParseError::Incomplete),
            Some(_) if words.is_none() => {}
            Some(_) => return Err(self.unexpected()),
        }
        let body = self.do_done()?;
        Ok(Compound::For { name, words, body })
    }

    fn case(&mut self) -> Parsed<Command> {
        self.blanks();
        let word = self.word()?.ok_or_else(|| self.unexpected())?;
        self.expect_word("in")?;
        let (mut arms, mut goes_on) = (Vec::new(), None);
        loop {
            self.lines();
            if self.peek().is_none() {
                return Err(ParseError::Incomplete);
            }
            if self.next_word() == "esac" {
                self.at += 4;
                let command = self.compound(Compound::Case { word, arms })?;
                return Ok(goes_on.map_or(command, lacking));
            }
            self.eat("(");
            let mut patterns = Vec::new();
            loop {
                self.blanks();
                patterns.push(self.word()?.ok_or_else(|| self.unexpected())?);
                self.blanks();
                if !self.eat("|") {
                    break;
                }
            }
            if !self.eat(")") {
                return Err(self.unexpected());
            }
            let list = self.list(&["esac"])?;
            goes_on = [";;&", ";&"].into_iter().find(|end| self.eat(end)).or(goes_on);
            self.eat(";;");
            arms.push((patterns, Rc::new(list)));
        }
    }

    /// `[[ … ]]`: the words are those of `test`, with `&&`, `||`, `<`, `>` and parentheses.
    fn double_bracket(&mut self) -> Parsed<Compound> {
        let mut words = Vec::new();
        loop {
            self.lines();
            if let Some(operator) =
                ["&&", "||", "(", ")", "<", ">"].into_iter().find(|operator| self.starts(operator))
            {
                self.at += operator.len();
                words.push(Word(vec![Part::Text(operator.to_owned())]));
                continue;
            }
            let word = self.word()?.ok_or_else(|| self.unexpected())?;
            if word.plain() == Some("]]") {
                return Ok(Compound::Test(words));
            }
            let is_match = word.plain() == Some("=~");
            words.push(word);
            if is_match {
                self.blanks();
                words.push(self.regular_expression()?);
            }
        }
    }
}
