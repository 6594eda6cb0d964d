//! From a source to tokens, which look alike in all languages.
//!
//! A block stands in braces, also where the source has indentation or `end`. A statement ends with
//! `;`. A text with holes becomes a sum with the mark `~`. The page around PHP becomes `echo`.

use super::Language::{self, Go, Java, Node, Php, Python, Ruby, Sharp};

/// Texts within the holes of texts.
const DEEPEST: u32 = 6;

/// Bytes of a name.
const LONGEST_WORD: usize = 200;

const LONG_MARKS: &str =
    "=== !== ... => == != <= >= && || ?? ?. := += -= *= /= .= ++ -- -> :: << >> ** //";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Word,
    Text,
    Number,
    Mark,
}

pub(super) struct Token {
    pub(super) kind: Kind,
    pub(super) text: String,
    pub(super) line: u32,
    /// The place of the closing bracket; of any other token its own place.
    pub(super) end: usize,
}

struct Scanner<'a> {
    language: Language,
    rest: &'a str,
    line: u32,
    tokens: &'a mut Vec<Token>,
    open: Vec<usize>,
    /// Indentation of the heads of Python's open blocks.
    heads: Vec<usize>,
    /// Indentation of the present statement, if it is the head of a block.
    head: Option<usize>,
    /// Blanks since the line began; `None` behind its first token.
    fresh: Option<usize>,
    broken: bool,
}

/// Adds the tokens of a source as one block. False if its brackets or quotes make no sense.
pub(super) fn scan(language: Language, source: &str, tokens: &mut Vec<Token>) -> bool {
    let mut scanner = Scanner {
        language,
        rest: source,
        line: 1,
        tokens,
        open: Vec::new(),
        heads: Vec::new(),
        head: None,
        fresh: Some(0),
        broken: false,
    };
    scanner.mark("{");
    if language == Php {
        scanner.page();
    }
    while !scanner.rest.is_empty() && !scanner.broken {
        scanner.token(0);
    }
    for _ in 0..=scanner.heads.len() {
        scanner.marks("; }");
    }
    !scanner.broken && scanner.open.is_empty()
}

const fn is_letter(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '$') || !c.is_ascii()
}

impl<'a> Scanner<'a> {
    fn push(&mut self, kind: Kind, text: &str) {
        let end = self.tokens.len();
        self.tokens.push(Token { kind, text: text.to_owned(), line: self.line, end });
    }

    fn mark(&mut self, mark: &str) {
        let here = self.tokens.len();
        if matches!(mark, "(" | "[" | "{") {
            self.open.push(here);
        } else if matches!(mark, ")" | "]" | "}") {
            match self.open.pop().and_then(|at| self.tokens.get_mut(at)) {
                Some(first)
                    if matches!((&*first.text, mark), ("(", ")") | ("[", "]") | ("{", "}")) =>
                {
                    first.end = here;
                }
                _ => self.broken = true,
            }
        }
        self.push(if mark.starts_with(is_letter) { Kind::Word } else { Kind::Mark }, mark);
    }

    fn marks(&mut self, marks: &str) {
        marks.split(' ').for_each(|mark| self.mark(mark));
    }

    fn take(&mut self, bytes: usize) -> &'a str {
        let (taken, rest) = self.rest.split_at_checked(bytes).unwrap_or((self.rest, ""));
        self.line += taken.bytes().map(|byte| u32::from(byte == b'\n')).sum::<u32>();
        self.rest = rest;
        taken
    }

    fn eat(&mut self, prefix: &str) -> bool {
        self.rest.starts_with(prefix) && !self.take(prefix.len()).is_empty()
    }

    fn until(&mut self, end: &str) -> &'a str {
        self.take(self.rest.find(end).unwrap_or(self.rest.len()))
    }

    fn letters(&mut self) -> &'a str {
        self.take(self.rest.find(|c| !is_letter(c)).unwrap_or(self.rest.len()))
    }

    fn last_is(&self, mark: &str) -> bool {
        self.tokens.last().is_some_and(|last| last.kind != Kind::Text && last.text == mark)
    }

    /// Whether the last token may be the last of a value.
    fn after_value(&self) -> bool {
        self.tokens.last().is_some_and(|last| {
            last.kind != Kind::Mark || matches!(&*last.text, ")" | "]" | "}" | "++" | "--")
        })
    }

    fn page(&mut self) {
        let page = self.until("<?");
        self.marks("; echo");
        self.push(Kind::Text, page);
        self.mark(";");
        if self.eat("<?=") {
            self.mark("echo");
        } else if !self.eat("<?php") {
            self.eat("<?");
        }
    }

    fn token(&mut self, depth: u32) {
        let Some(first) = self.rest.chars().next() else { return };
        let slashes = !matches!(self.language, Python | Ruby);
        if self.eat("\n") {
            self.fresh = Some(0);
        } else if first.is_whitespace() || first == '\u{feff}' {
            self.take(first.len_utf8());
            self.fresh = self.fresh.map(|blanks| blanks + 1);
        } else if first == '#' || (slashes && self.rest.starts_with("//")) {
            self.until("\n");
        } else if slashes && self.eat("/*") {
            self.until("*/");
            self.eat("*/");
        } else if !(self.eat("\\\n") || self.eat("\\\r\n")) {
            if let Some(blanks) = self.fresh.take() {
                self.begin_line(blanks, first);
            }
            match first {
                '"' | '\'' | '`' => self.text("", depth),
                '0'..='9' => {
                    let end = self.rest.find(|c| !is_letter(c) && c != '.');
                    let number = self.take(end.unwrap_or(self.rest.len()));
                    self.broken |= number.len() > LONGEST_WORD;
                    self.push(Kind::Number, &number.replace('_', ""));
                }
                _ if is_letter(first) => self.word(depth),
                _ => self.sign(first),
            }
        }
    }

    /// Ends the statement before, where the language does it with a line's end.
    fn begin_line(&mut self, blanks: usize, first: char) {
        let word = self.rest.split(|c| !is_letter(c)).next().unwrap_or("");
        let inner = self.open.last().and_then(|at| self.tokens.get(*at));
        let in_block = inner.is_some_and(|token| token.text == "{");
        if self.language == Python {
            if self.open.len() > self.heads.len() + 1 {
                return;
            }
            self.mark(";");
            while self.heads.pop_if(|head| *head >= blanks).is_some() {
                self.mark("}");
            }
            let heads = "if elif else for while try except finally with def class async match case";
            self.head = heads.split(' ').any(|head| head == word).then_some(blanks);
        } else if self.head.take().is_some() {
            self.marks("; {");
        } else if self.after_value()
            && (self.language == Go || (in_block && matches!(self.language, Node | Ruby)))
            && !".?:+{|&=,".contains(first)
        {
            self.mark(";");
        }
        if self.language == Ruby {
            if matches!(word, "else" | "elsif" | "rescue" | "ensure") {
                self.mark("}");
            }
            let heads =
                "if unless elsif else while until case begin rescue ensure def class module";
            self.head = heads.split(' ').any(|head| head == word).then_some(blanks);
        }
    }

    fn word(&mut self, depth: u32) {
        let word = self.letters();
        self.broken |= word.len() > LONGEST_WORD;
        let is_prefix = matches!(word, "f" | "b" | "r" | "u" | "rf" | "fr" | "$");
        if is_prefix && self.rest.starts_with(['"', '\'']) {
            return self.text(word, depth);
        }
        let same = match (self.language, word) {
            _ if self.last_is(".") => word,
            (Python | Ruby, "def") | (Go, "func") => "function",
            (Python, "elif") | (Ruby, "elsif") | (Php, "elseif") => "else if",
            (Python, "except") | (Ruby, "rescue") => "catch",
            (Python | Ruby, "raise") => "throw",
            (Python | Ruby | Php, "and") => "&&",
            (Python | Ruby | Php, "or") => "||",
            (Python, "not") if self.last_is("==") => {
                self.tokens.pop();
                "!="
            }
            (Python, "is") => "==",
            (Ruby, "begin") => "try",
            (Ruby, "do") => "{",
            (Ruby, "end") => "}",
            _ => word,
        };
        self.marks(same);
        // Go's literal of a type has no blank before its brace, and a block has one
        if self.language == Go && self.rest.starts_with('{') && !matches!(word, "else" | "for") {
            self.mark("#");
        }
    }

    fn sign(&mut self, first: char) {
        if self.language == Php && self.eat("?>") {
            self.eat("\n");
            return self.page();
        }
        if first == '/' && self.language == Node && !self.after_value() {
            let mut escaped = true;
            let end = self.rest.find(|c| {
                let ends = c == '\n' || (c == '/' && !escaped);
                escaped = c == '\\' && !escaped;
                ends
            });
            self.take(end.map_or(self.rest.len(), |at| at + 1));
            self.letters();
            return self.mark("RegExp");
        }
        let long = LONG_MARKS.split(' ').find(|mark| self.rest.starts_with(mark));
        let sign = self.take(long.map_or(1, str::len));
        let same = match (self.language, sign) {
            (Python, ":") if self.open.len() == self.heads.len() + 1 && self.head.is_some() => {
                self.heads.extend(self.head.take());
                "; {"
            }
            (Ruby, ":") if self.rest.starts_with(is_letter) => {
                let symbol = self.letters();
                return self.push(Kind::Text, symbol);
            }
            (Go, "}") if self.rest.starts_with('{') => "} #",
            (Php, ".") => "~",
            (Php, ".=") => "~=",
            (Java, "->") => "=>",
            (Php, "->") | (_, "::" | "?.") => ".",
            (_, "===") => "==",
            (_, "!==") => "!=",
            _ => sign,
        };
        self.marks(same);
    }

    fn text(&mut self, prefix: &str, depth: u32) {
        let triple = ["\"\"\"", "'''"].iter().any(|quote| self.rest.starts_with(quote));
        let quote = self.take(if triple && matches!(self.language, Python | Java) { 3 } else { 1 });
        let hole = match (self.language, quote) {
            (Python | Sharp, _) if prefix.contains(['f', '$']) => "{",
            (Node, "`") => "${",
            (Ruby, "\"") => "#{",
            (Php, "\"") => "{$",
            _ => "",
        };
        let raw = prefix.contains('r') || (self.language == Go && quote == "`");
        let plain = matches!(self.language, Php | Ruby) && quote == "'";
        let (mut text, mut has_holes) = (String::new(), false);
        while !self.eat(quote) {
            let Some(c) = self.rest.chars().next().filter(|_| !self.broken && depth < DEEPEST)
            else {
                self.broken = true;
                return;
            };
            let variable = hole == "{$" && c == '$' && self.rest[1..].starts_with(is_letter);
            if hole == "{" && (self.eat("{{") || self.eat("}}")) {
                text.push(c);
            } else if variable || (!hole.is_empty() && self.rest.starts_with(hole)) {
                if !std::mem::replace(&mut has_holes, true) {
                    self.mark("(");
                }
                self.push(Kind::Text, &std::mem::take(&mut text));
                self.marks("~ (");
                if variable {
                    self.word(DEEPEST);
                } else {
                    self.take(hole.find('{').map_or(1, |at| at + 1));
                    let level = self.open.len();
                    while !(self.broken || (self.open.len() == level && self.eat("}"))) {
                        self.broken = self.rest.is_empty();
                        self.token(depth + 1);
                    }
                }
                self.marks(") ~");
            } else if c == '\\' && !raw && (!plain || self.rest.starts_with("\\'")) {
                self.take(1);
                self.escape(&mut text);
            } else {
                text.push_str(self.take(c.len_utf8()));
            }
        }
        self.push(Kind::Text, &text);
        if has_holes {
            self.mark(")");
        }
    }

    fn escape(&mut self, text: &mut String) {
        let letter = self.take(self.rest.chars().next().map_or(0, char::len_utf8));
        match letter {
            "n" => text.push('\n'),
            "t" => text.push('\t'),
            "r" => text.push('\r'),
            "\n" => {}
            "u" | "x" | "0" => {
                let (digits, base) = if letter == "0" { (2, 8) } else { (2, 16) };
                let digits = if letter == "u" { 4 } else { digits };
                let code =
                    self.rest.get(..digits).and_then(|it| u32::from_str_radix(it, base).ok());
                self.take(code.map_or(0, |_| digits));
                text.extend(code.and_then(char::from_u32));
            }
            _ if matches!(self.language, Python | Php) && !"\\'\"$".contains(letter) => {
                text.extend(["\\", letter])
            }
            _ => text.push_str(letter),
        }
    }
}
