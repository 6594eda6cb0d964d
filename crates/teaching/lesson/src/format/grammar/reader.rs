//! Reads the tokens of one line into modes and conditions.

mod objects;
mod requests;

use super::{FOLLOWERS, OPENERS, parse_duration_ms};
use crate::checks::condition::{
    After, Cmp, Condition, During, Kind, Loss, Mode, Strike, Value, Wanted, Where,
};
use crate::checks::errors;
use crate::checks::hashed_answer;
use crate::format::diagnostic::nearest;
use crate::format::token::{Fix, Slip, Token, any_variable};
use locale::{Text, say, text};
use rehearsal::Code;

/// The words that stand before a line's first condition.
const MODES: [&str; 6] = ["within", "stable", "keep", "never", "quiet", "during"];

/// Judging a line costs the square of its conditions.
const MAX_CONDITIONS: usize = 1000;

pub(super) struct Reader<'a> {
    tokens: &'a [(u32, Token)],
    at: usize,
    end: u32,
    conditions: usize,
}

impl<'a> Reader<'a> {
    pub(super) fn new(tokens: &'a [(u32, Token)], end: u32) -> Self {
        Self { tokens, at: 0, end, conditions: 0 }
    }

    fn peek(&self) -> Option<&'a Token> {
        self.tokens.get(self.at).map(|(_, t)| t)
    }

    fn column(&self) -> u32 {
        self.tokens.get(self.at).map_or(self.end, |(c, _)| *c)
    }

    fn next(&mut self) -> Option<&'a Token> {
        let token = self.peek();
        self.at += 1;
        token
    }

    fn peek_word(&self) -> Option<&'a str> {
        match self.peek() {
            Some(Token::Word(w)) => Some(w),
            Some(_) | None => None,
        }
    }

    pub(super) fn take_word(&mut self, word: &str) -> bool {
        let hit = self.peek_word() == Some(word);
        self.at += usize::from(hit);
        hit
    }

    fn slip<T>(&self, message: impl Into<String>, help: impl Into<String>) -> Result<T, Slip> {
        Err(Slip::syntax(self.column(), message.into(), help.into()))
    }

    pub(super) fn end(&self) -> Result<(), Slip> {
        let help: String = match (self.peek(), self.peek_word()) {
            (None, _) => return Ok(()),
            (_, Some("and" | "e" | "&&")) => {
                say!("finding.check.trailing.and")
            }
            (_, Some("or" | "ou" | "||")) => {
                say!("finding.check.trailing.or")
            }
            (_, Some("on" | "failing")) => {
                say!("finding.check.trailing.order")
            }
            (_, Some(word)) if word == "then" || MODES.contains(&word) => {
                say!("finding.check.trailing.mode", word)
            }
            (_, Some(word)) => {
                let fix = Fix::meant(nearest(word, FOLLOWERS), say!("finding.check.trailing.help"));
                let message = say!("finding.check.trailing");
                return Err(Slip { column: self.column(), code: "E103", message, fix });
            }
            (Some(Token::Text(_)), _) => say!("finding.check.trailing.label"),
            (Some(Token::Cmp(Cmp::Eq | Cmp::Ne)), _) => say!("finding.check.trailing.value"),
            (Some(_), _) => {
                say!("finding.check.trailing.help")
            }
        };
        self.slip(say!("finding.check.trailing"), help)
    }

    pub(super) fn mode(&mut self) -> Result<Mode, Slip> {
        let mut mode = Mode::default();
        loop {
            if self.take_word("keep") {
                mode.keep = true;
            } else if self.take_word("never") {
                mode.never = true;
            } else if self.take_word("quiet") {
                mode.quiet = true;
            } else if self.take_word("within") {
                mode.within_ms = Some(self.duration()?);
            } else if self.take_word("stable") {
                mode.stable_ms = Some(self.duration()?);
            } else {
                return Ok(mode);
            }
        }
    }

    /// `during (update|kill SERVICE | drain|poweroff MACHINE | "COMMAND") [losing N]`
    pub(super) fn during(&mut self) -> Result<Option<During>, Slip> {
        if !self.take_word("during") {
            return Ok(None);
        }
        let named = Strike::NAMED.iter().find(|(word, _)| self.take_word(word));
        let strike = match (named, self.peek()) {
            (Some((_, strike)), _) => *strike,
            (None, Some(Token::Text(_))) => Strike::Command,
            (None, _) => {
                let help = say!("finding.check.bad-during.help");
                return self.slip(say!("finding.check.expected-strike"), help);
            }
        };
        let target = self.value()?;
        let losing = if self.take_word("losing") { self.int()? } else { 0 };
        Ok(Some(During { strike, target, losing }))
    }

    /// `after (reboot MACHINE | "COMMAND" [on MACHINE])`
    pub(super) fn after(&mut self) -> Result<Option<After>, Slip> {
        let next = self.tokens.get(self.at + 1).map(|(_, token)| token);
        // `after 3 attempts` belongs to rules, and gets its own error in a check.
        let counts = matches!(next, Some(Token::Word(word)) if word.parse::<i64>().is_ok());
        if counts || !self.take_word("after") {
            return Ok(None);
        }
        if self.take_word("reboot") {
            return Ok(Some(After::Reboot(self.value()?)));
        }
        if !matches!(self.peek(), Some(Token::Text(_))) {
            return self
                .slip(say!("finding.check.bad-after"), say!("finding.check.bad-after.help"));
        }
        let command = self.value()?;
        let machine = if self.take_word("on") { Some(self.value()?) } else { None };
        Ok(Some(After::Command(command, machine)))
    }

    fn duration(&mut self) -> Result<u64, Slip> {
        let parsed = self.peek_word().and_then(parse_duration_ms);
        match parsed {
            Some(ms) => {
                self.at += 1;
                Ok(ms)
            }
            None => self.slip(
                say!("finding.check.expected-duration"),
                say!("finding.check.expected-duration.help"),
            ),
        }
    }

    pub(super) fn text(&mut self, expected: Text) -> Result<String, Slip> {
        match self.peek() {
            Some(Token::Text(t)) => {
                self.at += 1;
                Ok(t.clone())
            }
            Some(_) | None => self.slip(expected.read(), say!("finding.check.expected-text.help")),
        }
    }

    fn cmp(&mut self) -> Result<Cmp, Slip> {
        match self.peek() {
            Some(Token::Cmp(cmp)) => {
                self.at += 1;
                Ok(*cmp)
            }
            Some(Token::Equals) => self.slip(
                say!("finding.check.single-equals"),
                say!("finding.check.single-equals.help"),
            ),
            Some(_) | None => self.slip(
                say!("finding.check.expected-comparison"),
                say!("finding.check.expected-comparison.help"),
            ),
        }
    }

    fn value(&mut self) -> Result<Value, Slip> {
        let value = match self.peek() {
            Some(Token::Word(w)) => Value::Word(w.clone()),
            Some(Token::Text(t)) => Value::Text(t.clone()),
            Some(Token::Ref(r)) => Value::Ref(r.clone()),
            Some(_) | None => {
                return self.slip(
                    say!("finding.check.expected-value"),
                    say!("finding.check.expected-value.help"),
                );
            }
        };
        // A reference that touches a word would be read as two values.
        let next = self.tokens.get(self.at + 1);
        if let (Value::Word(word), Some((column, Token::Ref(_)))) = (&value, next)
            && *column == self.column() + super::count(word)
        {
            let help = say!("finding.check.joined-reference.help", word);
            return self.slip(say!("finding.check.joined-reference"), help);
        }
        self.at += 1;
        Ok(value)
    }

    fn int(&mut self) -> Result<i64, Slip> {
        match self.peek_word().and_then(|w| w.parse().ok()) {
            Some(n) => {
                self.at += 1;
                Ok(n)
            }
            None => self.slip(
                say!("finding.check.expected-number"),
                say!("finding.check.expected-number.help"),
            ),
        }
    }

    pub(super) fn condition(&mut self, feedback: bool) -> Result<Condition, Slip> {
        self.conditions += 1;
        if self.conditions > MAX_CONDITIONS {
            return self.slip(say!("finding.check.too-many", most = MAX_CONDITIONS), String::new());
        }
        let Some(word) = self.peek_word() else {
            return self.slip(
                say!("finding.check.expected-claim"),
                say!("finding.check.expected-claim.help"),
            );
        };
        match word {
            "let" => self.let_condition(),
            "ran" => self.ran(),
            "output" => {
                self.at += 1;
                let glob = self.value()?;
                Ok(Condition::Output { glob, cmp: self.cmp()?, value: self.value()? })
            }
            "http" => self.http(),
            "visited" => self.visited(),
            "shown" => self.shown(),
            "try" => self.try_condition(),
            "rehearsal" if !feedback => self.rehearsal(),
            "answer" => {
                self.at += 1;
                let Some(id) = self.peek_word().map(str::to_owned) else {
                    let help = say!("finding.check.expected-question.help");
                    return self.slip(say!("finding.check.expected-question"), help);
                };
                self.at += 1;
                let cmp = self.cmp()?;
                let is_hashed = matches!(cmp, Cmp::Eq | Cmp::Ne | Cmp::Glob)
                    && matches!(self.tokens.get(self.at + 1), Some((_, Token::Text(_))))
                    && self.take_word(hashed_answer::KEYWORD);
                Ok(Condition::Answer { id, cmp, value: self.value()?, is_hashed })
            }
            "commands" => {
                self.at += 1;
                match self.cmp()? {
                    Cmp::Le => Ok(Condition::Commands(self.int()?)),
                    Cmp::Eq | Cmp::Ne | Cmp::Lt | Cmp::Gt | Cmp::Ge | Cmp::Glob => self.slip(
                        say!("finding.check.bad-commands"),
                        say!("finding.check.bad-commands.help"),
                    ),
                }
            }
            "error" if feedback => self.error(),
            "after" if feedback => {
                self.at += 1;
                let attempts = self.int()?;
                if self.take_word("attempts") {
                    Ok(Condition::After(attempts))
                } else {
                    self.slip(
                        say!("finding.check.expected-attempts"),
                        say!("finding.check.expected-attempts.help"),
                    )
                }
            }
            "lost" if feedback => self.lost(),
            "asked" if feedback => self.asked(),
            "then" => self.slip(
                say!("finding.check.misplaced-then"),
                say!("finding.check.misplaced-then.help"),
            ),
            "error" | "after" | "lost" | "asked" | "when" => self.slip(
                say!("finding.check.only-in-feedback", word),
                say!("finding.check.only-in-feedback.help"),
            ),
            _ if MODES.contains(&word) => self.slip(
                say!("finding.check.misplaced-mode", word),
                say!("finding.check.misplaced-mode.help"),
            ),
            "not" | "não" => {
                self.slip(say!("finding.check.negation"), say!("finding.check.negation.help"))
            }
            _ => self.object_condition(feedback),
        }
    }

    fn error(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        if !self.take_word("is") {
            return Ok(Condition::Error(self.cmp()?, self.value()?));
        }
        let Some(name) = errors::names().find(|name| self.take_word(name)) else {
            let kinds = errors::names().collect::<Vec<_>>().join(", ");
            let help = say!("finding.check.expected-error.help", kinds);
            return self.slip(say!("finding.check.expected-error"), help);
        };
        let glob =
            if let Some(Token::Text(glob)) = self.peek() { Some(glob.clone()) } else { None };
        self.at += usize::from(glob.is_some());
        Ok(Condition::ErrorIs(name.to_owned(), glob))
    }

    fn lost(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let loss = match self.peek() {
            Some(Token::Word(w)) if w == "quorum" => Loss::Quorum,
            Some(Token::Word(w)) if w == "leader" => Loss::Leader,
            Some(Token::Ref(r)) => Loss::Object(r.var.clone()),
            _ => match self.kind() {
                Some(kind) => Loss::Needed(kind),
                None => {
                    let help = say!("finding.check.expected-loss.help");
                    return self.slip(
                        say!("finding.check.expected-loss", variable = any_variable()),
                        help,
                    );
                }
            },
        };
        self.at += 1;
        Ok(Condition::Lost(loss))
    }

    fn asked(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let wanted = match (self.kind(), self.peek()) {
            (Some(kind), _) => Wanted::Kind(kind),
            (None, Some(Token::Text(text))) => Wanted::Line(text.clone()),
            (None, _) => {
                let help = say!("finding.check.expected-wanted.help");
                return self.slip(say!("finding.check.expected-wanted"), help);
            }
        };
        self.at += 1;
        Ok(Condition::Asked(wanted))
    }

    /// The kind of object that the next word names.
    fn kind(&self) -> Option<Kind> {
        let word = self.peek_word()?;
        Kind::ALL.iter().find(|(name, _)| *name == word).map(|(_, kind)| *kind)
    }

    fn let_condition(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let Some(var) = self.peek_word().map(str::to_owned) else {
            return self.slip(say!("finding.check.expected-variable"), "");
        };
        self.at += 1;
        if self.peek() != Some(&Token::Equals) {
            return self.slip(
                say!("finding.check.expected-equals"),
                say!("finding.check.expected-equals.help"),
            );
        }
        self.at += 1;
        let object = self.object()?;
        let at_start = self.take_word("at");
        if at_start && !self.take_word("start") {
            return self.slip(say!("finding.check.expected-start"), "");
        }
        Ok(Condition::Let { var, object, at_start })
    }

    fn ran(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let glob = Value::Text(self.text(text!("finding.check.expected-command"))?);
        let on = if self.take_word("on") { Some(self.place()?) } else { None };
        Ok(Condition::Ran { glob, on, failing: self.take_word("failing") })
    }

    fn place(&mut self) -> Result<Where, Slip> {
        let place = match self.peek() {
            Some(Token::Word(w)) => machine(w),
            Some(Token::Ref(r)) => Where::Ref(r.clone()),
            Some(_) | None => {
                return self.slip(say!("finding.check.expected-machine"), "node1, manager, any…");
            }
        };
        self.at += 1;
        Ok(place)
    }

    fn try_condition(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let command = Value::Text(self.text(text!("finding.check.expected-command"))?);
        let on = if self.take_word("on") { self.place()? } else { Where::Any };
        Ok(Condition::Try { command, on, cmp: self.cmp()?, value: self.value()? })
    }

    /// Reads `MACHINE:PATH`. The help is worded only for a slip, since a browser must fetch it.
    fn stack_file(&mut self, help: Text) -> Result<(String, String), Slip> {
        let file = self.peek_word().and_then(|word| word.split_once(':'));
        let Some((machine, path)) = file.filter(|(_, path)| path.starts_with('/')) else {
            return self.slip(say!("finding.check.expected-stack-file"), help.to_string());
        };
        self.at += 1;
        Ok((machine.to_owned(), path.to_owned()))
    }

    fn rehearsal(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let help = text!("finding.check.bad-rehearsal.help");
        let (machine, path) = self.stack_file(help)?;
        if !self.take_word("without") {
            return self.slip(say!("finding.check.expected-findings"), help.to_string());
        }
        let mut without = Vec::new();
        loop {
            let Some(code) = Code::ALL.into_iter().find(|code| self.take_word(code.name())) else {
                let all = Code::ALL.map(Code::name).join(", ");
                return self.slip(say!("finding.check.expected-findings"), all);
            };
            without.push(code);
            if self.peek() != Some(&Token::Comma) {
                return Ok(Condition::Rehearsal { machine, path, without });
            }
            self.at += 1;
        }
    }
}

fn machine(word: &str) -> Where {
    match word {
        "leader" => Where::Leader,
        "manager" => Where::Manager,
        "worker" => Where::Worker,
        "any" => Where::Any,
        "every" => Where::Every,
        name => Where::Machine(name.to_owned()),
    }
}
