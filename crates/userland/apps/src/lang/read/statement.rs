//! Statements with a keyword: definitions, conditions, loops, and what is passed over.

use super::Language::{C, Go, Java, Node, Php, Python, Ruby, Sharp};
use super::response::RESPONSE;
use super::value::{Entries, Value, named, nth, text};
use super::{Read, Reader, Stop, has};

/// Words before a statement that change nothing for the reader.
const MODIFIERS: &str = "async await export public private protected static final readonly";

/// The pause of a turn that has none of its own, microseconds.
const TURN_US: u64 = 1_000_000;

impl Reader<'_, '_> {
    /// Reads the statements between brackets. The value of the last one.
    pub(super) fn block(&mut self, open: usize) -> Read {
        let end = self.behind(open) - 1;
        let mut at = open + 1;
        while at < end && !matches!(self.language, Python | Ruby) {
            // these languages know a function before its place
            at = self.find(at, "function")? + 1;
            if at < end && self.is_word(at) {
                self.define(&mut (at - 1))?;
            }
        }
        let (mut at, mut last) = (open + 1, Value::Nothing);
        while at < end {
            let before = at;
            if !self.ends(at) {
                last = self.statement(&mut at)?;
            }
            at = at.max(before + 1);
        }
        Ok(last)
    }

    fn statement(&mut self, at: &mut usize) -> Read {
        self.deeper(&mut |this| {
            while has(MODIFIERS, this.at(*at)) && !matches!(this.at(*at + 1), "=" | "." | "(") {
                *at += 1;
            }
            let first = *at;
            this.here = first;
            let value = this.keyword(at);
            if this.reply.is_unknown {
                this.reply_lost_at.get_or_insert(first);
            }
            value
        })
    }

    fn keyword(&mut self, at: &mut usize) -> Read {
        let (first, language) = (*at, self.language);
        let is_variable = has("= . :=", self.at(first + 1)) && self.at(first) != "from";
        let word = &if is_variable { String::new() } else { self.word(first) }[..];
        match word {
            "{" => {
                *at = self.behind(first);
                return self.block(first);
            }
            "if" => return self.condition(at),
            "try" => return self.attempt(at),
            "break" => return Err(Stop::Break),
            "continue" => return Err(Stop::Continue),
            "return" => {
                *at += 1;
                let value = if self.ends(*at) { Value::Nothing } else { self.values(at)? };
                return Err(Stop::Return(Box::new(value)));
            }
            "throw" => {
                *at += 1;
                return Err(Stop::Raise(match self.expression(at)? {
                    // FastAPI's `HTTPException` is the answer.
                    Value::Thing(kind, held) if kind == RESPONSE => {
                        self.returned(Value::Thing(kind, held));
                        return Err(Stop::Stays);
                    }
                    Value::Thing(kind, held) => {
                        format!("{kind}: {}", nth(&held, 0).and_then(Value::as_text).unwrap_or(""))
                    }
                    other => other.as_text().unwrap_or("Exception").to_owned(),
                }));
            }
            "while" | "for" | "loop" | "foreach" | "do" | "switch" | "select" | "match"
            | "case" | "unless" | "until" => return self.repetition(at),
            "@" => self.decorator(at)?,
            "import" | "from" if matches!(language, Python | Node) => self.import(at)?,
            "global" | "nonlocal" => {
                *at = self.find(first, ";")?;
                for name in first + 1..*at {
                    self.set(&format!("global {}", self.at(name)), Value::Nothing, true);
                }
            }
            "with" => {
                *at += 1;
                let value = self.expression(at)?;
                if self.at(*at - 2) == "as" {
                    self.set(&self.word(*at - 1), value, true);
                }
            }
            "class" | "namespace" | "interface" | "enum" | "struct" => {
                let walked =
                    matches!(word, "class" | "namespace") && !matches!(language, Node | Php);
                *at =
                    self.find(first, if matches!(language, Python | Ruby) { "{" } else { "{ ;" })?;
                self.mapped_class();
                if !walked {
                    *at = self.behind(*at);
                }
            }
            "import" | "package" | "type" | "defer" | "pass" | "use" | "typedef" => {
                *at = self.find(first, ";")?;
            }
            "using" if self.comes(first, ";", "= (")? => *at = self.find(first, ";")?,
            "go" if language == Go => {
                *at = self.find(first, ";")?;
                self.skip(first, *at)?;
            }
            "var" | "const" if self.at(first + 1) == "(" => *at += 1,
            "(" if language == Go => {
                *at = self.behind(first);
                self.block(first)?;
            }
            "default" if language == Node => {
                *at += 1;
                let value = self.expression(at)?;
                self.set("default", value, true);
            }
            _ if self.define(at)? => {}
            _ => return self.plain(at),
        }
        Ok(Value::Nothing)
    }

    /// Passes over tokens. What they would have set or answered is not known afterwards.
    pub(super) fn skip(&mut self, from: usize, to: usize) -> Read {
        if self.passing {
            return Ok(Value::Unknown);
        }
        self.spend(to.saturating_sub(from))?;
        self.unread.get_or_insert(from);
        self.reply.is_unknown |= self.request.is_some();
        let mut returns = false;
        for at in from..to {
            let changes = match self.holder(self.at(at)) {
                // a module is a map of functions
                Some((_, Value::Map(all))) if all.iter().take(50).any(|it| it.1.is_function()) => {
                    ""
                }
                Some((_, Value::List(_) | Value::Map(_))) => "= += . [",
                Some((_, Value::Thing(..))) | None => "",
                Some(_) => "= += -= *= /= ~= ++ --",
            };
            if has(changes, self.at(at + 1)) {
                self.set(&self.word(at), Value::Unknown, false);
            }
            returns |= self.at(at) == "return";
        }
        let in_function = self.scopes.get(self.scope).is_some_and(|scope| scope.outer.is_some());
        let is_main = matches!(self.language, Go | Java | Sharp | C) && self.request.is_none();
        if returns && in_function && !is_main {
            return Err(Stop::Return(Box::new(Value::Unknown)));
        }
        Ok(Value::Unknown)
    }

    /// Where the statement or block begins that the head at a place governs, and where it ends.
    fn governed(&mut self, head: usize) -> Result<(usize, usize), Stop> {
        let from = match self.language {
            Python | Ruby | Go => self.body(head)?,
            Node | Php | Java | Sharp | C if self.at(head + 1) == "(" => self.behind(head + 1),
            Node | Php | Java | Sharp | C => head + 1,
        };
        // the scanner takes the end of a head's line for the end of a statement
        let from = from + usize::from(self.language == Node && self.at(from) == ";");
        Ok((from, if self.at(from) == "{" { self.behind(from) } else { self.find(from, ";")? }))
    }

    /// The next word, if it is one of these and goes on with the statement before.
    fn goes_on(&self, at: &mut usize, words: &str) -> bool {
        let next = *at + usize::from(self.at(*at) == ";");
        let found = has(words, self.at(next));
        *at = if found { next } else { *at };
        found
    }

    fn condition(&mut self, at: &mut usize) -> Read {
        let first = *at;
        let (mut chosen, mut unknown) = (None, false);
        loop {
            let (head, (from, to)) = (*at, self.governed(*at)?);
            if chosen.is_none() && !unknown {
                let truth =
                    if self.at(head) == "if" { self.test(head + 1, from)? } else { Some(true) };
                unknown = truth.is_none();
                chosen = (truth == Some(true)).then_some(from);
            }
            *at = to;
            if self.at(head) != "if" || !self.goes_on(at, "else") {
                break;
            }
            *at += usize::from(self.at(*at + 1) == "if");
        }
        match chosen {
            Some(mut from) => self.statement(&mut from),
            None if unknown => self.skip(first, *at),
            None => Ok(Value::Nothing),
        }
    }

    /// Whether the condition between two places holds.
    fn test(&mut self, mut at: usize, end: usize) -> Result<Option<bool>, Stop> {
        if self.language == Go && self.find(at, ";")? < end {
            self.plain(&mut at)?;
            self.eat(&mut at, ";");
        }
        let value = if self.at(at) == "(" && self.behind(at) == end {
            self.entries(&mut at)?.pop().map_or(Value::Unknown, |(_, value)| value)
        } else {
            self.expression(&mut at)?
        };
        Ok(value.truth(self.language).filter(|_| at + 1 >= end))
    }

    /// `try`. The first handler takes every exception.
    fn attempt(&mut self, at: &mut usize) -> Read {
        let (mut from, to) = self.governed(*at)?;
        let mut result = self.statement(&mut from);
        let mut caught = false;
        *at = to;
        while self.goes_on(at, "catch else finally ensure") {
            let (head, (mut from, to)) = (*at, self.governed(*at)?);
            *at = to;
            match (self.at(head), &result) {
                ("catch", Err(Stop::Raise(error)))
                    if !caught && self.at(head + 1) != "KeyboardInterrupt" =>
                {
                    if let Some(name) = (head + 1..from).rfind(|at| self.is_word(*at)) {
                        self.set(&self.word(name), text(error), true);
                    }
                    (result, caught) = (self.statement(&mut from), true);
                }
                ("else", Ok(_)) if !caught => result = self.statement(&mut from),
                ("finally" | "ensure", Ok(_) | Err(Stop::Raise(_) | Stop::Return(_))) => {
                    self.statement(&mut from)?;
                }
                _ => {}
            }
        }
        result
    }

    /// An endless loop is read a turn at a time. Other loops and switches are passed over.
    fn repetition(&mut self, at: &mut usize) -> Read {
        let (head, (from, to)) = (*at, self.governed(*at)?);
        *at = to;
        let words = self.tokens.get(head..from).unwrap_or_default().iter().take(9);
        let words: String = words.map(|token| token.text.as_str()).collect();
        match words.replace(['(', ')', ';'], "").as_str() {
            "whileTrue" | "whiletrue" | "while1" | "for" | "loop" => {}
            "select" if from + 2 == to => return Err(Stop::Stays),
            _ => return self.skip(head, to),
        }
        let (entered, scopes) = (self.cursor, self.scopes.len());
        let key = (entered as u64, head as u64);
        if let Some((_, variables)) = self.journal.turns.iter().find(|(own, _)| *own == key) {
            self.restore(&variables.clone());
        }
        loop {
            let pauses = self.pauses;
            match self.statement(&mut { from }) {
                Ok(_) | Err(Stop::Continue) => {}
                Err(Stop::Break) => return Ok(Value::Nothing),
                Err(other) => return Err(other),
            }
            if self.pauses == pauses {
                self.pause(TURN_US)?;
            }
            self.scopes.truncate(scopes);
            self.cursor = entered;
            self.journal.entries.truncate(entered);
            self.journal.turns.retain(|(own, _)| *own < key);
            self.journal.turns.push((key, self.variables(scopes)));
        }
    }

    /// Reads a function's definition, if one stands at that place.
    fn define(&mut self, at: &mut usize) -> Result<bool, Stop> {
        let (name, body);
        if self.at(*at) == "function" {
            // a method of Go has its receiver first
            let is_method = self.language == Go && self.at(*at + 1) == "(";
            name = if is_method { self.behind(*at + 1) } else { *at + 1 };
            body = self.body(name)?;
        } else if matches!(self.language, Java | Sharp | C) {
            let open = self.find(*at, "( = ; { new")?;
            if self.at(open) != "(" || open == *at {
                return Ok(false);
            }
            (name, body) = (open - 1, self.find(open, "{ ; = => .")?);
        } else {
            return Ok(false);
        }
        if !self.is_word(name) || self.at(body) != "{" {
            return Ok(false);
        }
        let (function, name) = (Value::Function(name + 1, body, self.scope), self.word(name));
        self.routes_to(&name, &function);
        self.set(&name, function, true);
        *at = self.behind(body);
        Ok(true)
    }

    /// Reads one of the source's functions with arguments.
    pub(super) fn apply(&mut self, [parameters, body, outer]: [usize; 3], given: &Entries) -> Read {
        let (caller, here) = (self.open_scope(Some(outer)), self.here);
        let result = self.deeper(&mut |this| {
            this.bind(parameters, given)?;
            if this.at(body) != "{" {
                return this.plain(&mut { body });
            }
            this.block(body).map(|last| if this.language == Ruby { last } else { Value::Nothing })
        });
        self.scope = caller;
        let value = match result {
            Ok(value) => value,
            Err(Stop::Return(value)) => *value,
            Err(other) => return Err(other),
        };
        self.here = here;
        Ok(value)
    }

    fn bind(&mut self, parameters: usize, given: &Entries) -> Result<(), Stop> {
        let listed = self.at(parameters) == "(";
        let (mut at, end) = (parameters + usize::from(listed), self.behind(parameters));
        let mut place = 0;
        while at + usize::from(listed) < end {
            let stop = if listed { self.find(at, ", =")? } else { end };
            let typed = matches!(self.language, Java | Sharp | C);
            let name = self.word(if typed { stop - 1 } else { at });
            let value = match named(given, &name).or_else(|| nth(given, place)) {
                Some(value) => value.clone(),
                None if self.at(stop) == "=" => self.expression(&mut (stop + 1))?,
                None if self.language == Node => Value::Nothing,
                None => Value::Unknown,
            };
            let value = self.weigh(value)?;
            self.spend(given.len())?;
            self.set(&name, value, true);
            place += 1;
            at = if listed { self.find(stop, ",")? + 1 } else { end };
        }
        Ok(())
    }
}
