//! Reads the conditions about objects: a kind, which objects of it, and a column.

use super::{OPENERS, Reader};
use crate::checks::columns;
use crate::checks::condition::{Cmp, Condition, Kind, Object, Reference, Select, Sight, Value};
use crate::checks::shown::can_be_shown;
use crate::format::diagnostic::nearest;
use crate::format::token::{Fix, Slip, Token};
use locale::{say, text};

impl Reader<'_> {
    pub(super) fn object(&mut self) -> Result<Object, Slip> {
        let Some(kind) = self.kind() else {
            let word = self.peek_word().unwrap_or("");
            let kinds = Kind::ALL.map(|(word, _)| word);
            let fix = match nearest(word, kinds.into_iter().chain(OPENERS)) {
                _ if word == "docker" || word.starts_with("root@") => {
                    Fix::Advice(say!("finding.check.unknown-word.command"))
                }
                _ if word == "step" || word == "done" => {
                    Fix::Advice(say!("finding.check.unknown-word.no-text", word))
                }
                meant => Fix::meant(meant, say!("finding.known-words", words = kinds.join(", "))),
            };
            let message = say!("finding.check.unknown-word", word);
            return Err(Slip { column: self.column(), code: "E102", message, fix });
        };
        self.at += 1;
        let select = match self.peek() {
            _ if kind == Kind::Swarm => Select::All,
            Some(Token::Open) => Select::Where(self.selector(kind)?),
            Some(Token::Word(w)) if w == "exists" || w == "count" => Select::All,
            Some(Token::Word(_) | Token::Text(_) | Token::Ref(_)) => Select::Name(self.value()?),
            Some(_) | None => {
                return self.slip(
                    say!("finding.check.expected-selector"),
                    say!("finding.check.expected-claim.help"),
                );
            }
        };
        Ok(Object { kind, select })
    }

    fn selector(&mut self, kind: Kind) -> Result<Vec<(String, Cmp, Value)>, Slip> {
        let mut conditions = Vec::new();
        loop {
            self.at += 1;
            let field = self.field(kind)?;
            conditions.push((field, self.cmp()?, self.value()?));
            match self.next() {
                Some(Token::Comma) => self.at -= 1,
                Some(Token::Close) => return Ok(conditions),
                Some(_) | None => {
                    self.at -= 1;
                    return self.slip(
                        say!("finding.check.open-selector"),
                        say!("finding.check.open-selector.help"),
                    );
                }
            }
        }
    }

    fn field(&mut self, kind: Kind) -> Result<String, Slip> {
        let columns = || columns::listed(kind).join(", ");
        let Some(field) = self.peek_word() else {
            let help =
                say!("finding.check.expected-column.help", kind = kind.word(), columns = columns());
            return self.slip(say!("finding.check.expected-column"), help);
        };
        let path = field.starts_with('.');
        if path && !kind.is_inspected() {
            let help = say!("finding.check.no-inspect.help", columns = columns());
            return self.slip(say!("finding.check.no-inspect"), help);
        }
        if !path && !columns::has(kind, field) {
            let message = say!("finding.check.unknown-column", kind = kind.word(), column = field);
            let fix = column_fix(kind, field, columns());
            return Err(Slip { column: self.column(), code: "E104", message, fix });
        }
        self.at += 1;
        Ok(field.to_owned())
    }

    /// `shown "GLOB"` or `shown OBJECT [~ "GLOB"]`
    pub(super) fn shown(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        if matches!(self.peek(), Some(Token::Text(_))) {
            return Ok(Condition::Shown(Sight::Text(self.value()?)));
        }
        let Some(kind) = self.kind().filter(|kind| can_be_shown(*kind)) else {
            return self
                .slip(say!("finding.check.bad-shown"), say!("finding.check.bad-shown.help"));
        };
        let has_selector = match self.tokens.get(self.at + 1) {
            Some((_, Token::Word(word))) => !["as", "or", "and"].contains(&word.as_str()),
            Some((_, token)) => !matches!(token, Token::Cmp(_)),
            None => false,
        };
        self.at += usize::from(!has_selector);
        let object =
            if has_selector { self.object()? } else { Object { kind, select: Select::All } };
        let has_detail = self.peek() == Some(&Token::Cmp(Cmp::Glob));
        self.at += usize::from(has_detail);
        let detail = if has_detail { Some(self.value()?) } else { None };
        Ok(Condition::Shown(Sight::Object(object, detail)))
    }

    pub(super) fn object_condition(&mut self, feedback: bool) -> Result<Condition, Slip> {
        let every = self.take_word("every");
        let mut object = self.object()?;
        // In `every node status == ready` the word behind the kind is the field.
        if every && matches!((&object.select, self.peek()), (Select::Name(_), Some(Token::Cmp(_))))
        {
            object.select = Select::All;
            self.at -= 1;
        }
        if !every && self.take_word("exists") {
            return Ok(Condition::Exists(object));
        }
        if !every && self.take_word("count") {
            let cmp = self.cmp()?;
            return Ok(Condition::Count(object, cmp, self.int()?));
        }
        if let (Kind::Stack, Select::Name(stack)) = (object.kind, &object.select)
            && self.take_word("follows")
        {
            let (machine, path) = self.stack_file(text!("finding.check.bad-follows.help"))?;
            return Ok(Condition::Follows { stack: stack.clone(), machine, path });
        }
        let field = self.field(object.kind)?;
        if !every && !feedback && self.take_word("changed") {
            return Ok(Condition::Changed(object, field));
        }
        let cmp = self.cmp()?;
        let is_list = object.kind == Kind::Service && columns::NODE_LISTS.contains(&field.as_str());
        let value = if is_list { self.node_list()? } else { self.value()? };
        Ok(Condition::Field { every, object, field, cmp, value })
    }

    /// `VALUE {, VALUE}`, in the order in which a column lists nodes.
    fn node_list(&mut self) -> Result<Value, Slip> {
        let mut values = vec![self.value()?];
        while self.peek() == Some(&Token::Comma) {
            self.at += 1;
            values.push(self.value()?);
        }
        if values.len() == 1 {
            return Ok(values.remove(0));
        }
        let names = Vec::from_iter(values.into_iter().map(|value| match value {
            Value::Word(name) | Value::Text(name) => name,
            Value::Ref(Reference { var, field: Some(field), .. }) => format!("{{{var}.{field}}}"),
            Value::Ref(Reference { var, .. }) => format!("{{{var}}}"),
        }));
        Ok(Value::Text(columns::node_list(names.iter().map(String::as_str))))
    }
}

/// The advice for a word that is no column of a kind. `columns` lists those that are.
fn column_fix(kind: Kind, field: &str, columns: String) -> Fix {
    if ["not", "não", "nao", "absent", "removed"].contains(&field) {
        return Fix::Advice(say!("finding.check.negation.help"));
    }
    if ["exists", "count"].contains(&field) {
        return Fix::Advice(say!("finding.check.unknown-column.every", word = field));
    }
    if let Some((stem, rest)) = field.split_once('.') {
        let prefixes = columns::prefixes(kind).map(|prefix| prefix.trim_end_matches('.'));
        let meant = nearest(stem, prefixes).map(|prefix| format!("{prefix}.{rest}"));
        return Fix::meant(meant, say!("finding.check.unknown-column.path"));
    }
    let has = |row: &&(&str, Kind)| columns::names(row.1).any(|column| column == field);
    let otherwise = match Kind::ALL.iter().find(has) {
        Some((kind, _)) => {
            say!("finding.check.unknown-column.of-another", column = field, kind, columns)
        }
        None => say!("finding.check.unknown-column.help", columns),
    };
    Fix::meant(nearest(field, columns::names(kind).chain(["exists", "count"])), otherwise)
}
