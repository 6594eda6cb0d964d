//! Statements without a keyword: assignments, declarations and calls.

use super::Language::{C, Go, Java, Node, Php, Python, Ruby, Sharp};
use super::value::{Value, placed, text};
use super::{Read, Reader, Stop, has};

impl Reader<'_, '_> {
    /// One value, or those that Python and Go list with commas.
    pub(super) fn values(&mut self, at: &mut usize) -> Read {
        let mut all = vec![self.expression(at)?];
        while matches!(self.language, Python | Go) && self.eat(at, ",") {
            all.push(self.expression(at)?);
        }
        if !self.ends(*at) {
            *at = self.find(*at, "; ,")?;
            return Ok(Value::Unknown);
        }
        Ok(if all.len() == 1 { all.swap_remove(0) } else { Value::List(all) })
    }

    /// An assignment, a declaration, or an expression.
    pub(super) fn plain(&mut self, at: &mut usize) -> Read {
        let first = *at;
        // a comma before the mark lists several names or types, but it ends an arrow's body
        let lists =
            matches!(self.language, Python | Go | Java | Sharp) && self.at(first - 1) != "=>";
        let marks = ", = := += -= *= /= ~= ; => function";
        let mark = self.find(first, if lists { &marks[2..] } else { marks })?;
        if self.at(mark).ends_with('=') {
            *at = mark + 1;
            return self.assign(first, mark, at);
        }
        if has("var let const", self.at(first)) && self.is_word(first + 1) {
            let zero =
                if self.at(first + 2).contains("int") { Value::Number(0) } else { Value::Nothing };
            self.set(&self.word(first + 1), zero, true);
            *at = mark;
            return Ok(Value::Nothing);
        }
        let follows = self.is_word(first + 1) || self.at(first + 1) == "\"";
        let bare = match self.language {
            Php => has("echo print", self.at(first)),
            Ruby => (self.is_word(first) && follows) || has("puts print", self.at(first)),
            Python | Node | Go | Java | Sharp | C => false,
        };
        if self.language == Ruby && self.comes(first, "if unless", ";")? {
            *at = mark;
            return self.skip(first, mark);
        }
        let value = if bare { self.command(at)? } else { self.expression(at)? };
        if !self.ends(*at) && matches!(self.language, Python | Node | Php | Ruby) {
            *at = self.find(*at, "; ,")?;
            return self.skip(first, *at);
        }
        if !value.is_known() && self.at(*at - 1) == ")" {
            self.unread.get_or_insert(first);
        }
        Ok(value)
    }

    /// A call without brackets, and Ruby's block behind it.
    fn command(&mut self, at: &mut usize) -> Read {
        let callee = self.get(&self.word(*at))?;
        *at += 1;
        let mut given = placed(&[self.expression(at)?]);
        while self.eat(at, ",") {
            given.push((String::new(), self.expression(at)?));
        }
        if self.at(*at) == "{" {
            given.push((String::new(), Value::Function(*at - 1, *at, self.scope)));
            *at = self.behind(*at);
        }
        self.call(&callee, given)
    }

    fn assign(&mut self, mut first: usize, mark: usize, at: &mut usize) -> Read {
        let declared = has("var let const", self.at(first));
        first += usize::from(declared);
        let several = self.find(first, ", ;")? < mark && matches!(self.language, Python | Go);
        let chained = self.comes(*at, "=", "; , => function")?;
        let read = if chained { self.deeper(&mut |this| this.plain(at)) } else { self.values(at) };
        let mut value = match read {
            // Go hands an error back as the last value
            Err(Stop::Raise(error)) if self.language == Go => {
                let error = text(&error);
                if several { Value::List(vec![Value::Unknown, error]) } else { error }
            }
            Ok(value) if several && self.language == Go && !matches!(value, Value::List(_)) => {
                Value::List(vec![value, Value::Nothing])
            }
            other => other?,
        };
        value = self.weigh(value)?;
        let sign = self.at(mark).trim_end_matches('=').to_owned();
        let is_new = declared || sign == ":";
        if several || has("{ [ (", self.at(first)) {
            let range = if several { (first, mark) } else { (first + 1, self.behind(first) - 1) };
            self.unpack(range, &value, !several && self.at(first) == "{", is_new)?;
            return Ok(value);
        }
        if !sign.is_empty() && !is_new {
            let old = self.expression(&mut { first })?;
            value = self.combine(old, &sign, value)?;
        }
        let typed =
            matches!(self.language, Java | Sharp | C) && self.at(mark.saturating_sub(2)) != ".";
        let place = if typed && self.is_word(mark - 1) { mark - 1 } else { first };
        let name = self.word(place);
        if has(". [", self.at(place + 1)) {
            let root = self.get(&name)?;
            let root = self.with_member(root, place + 1, value.clone())?;
            self.set(&name, root, false);
        } else {
            let is_global = self.holder(&format!("global {name}")).is_some();
            let is_local = matches!(self.language, Python | Php) && !is_global;
            self.set(&name, value.clone(), is_new || is_local || place > first);
        }
        Ok(value)
    }

    /// Gives the names between two places the parts of a value: by their names or their places.
    pub(super) fn unpack(
        &mut self,
        (mut at, end): (usize, usize),
        whole: &Value,
        by_name: bool,
        is_new: bool,
    ) -> Result<(), Stop> {
        let mut place = 0;
        while at < end {
            at += usize::from(self.at(at) == ";");
            let key = self.word(at);
            let name = if has(": as", self.at(at + 1)) { self.at(at + 2) } else { &key }.to_owned();
            let mut part = if by_name {
                self.member(whole, &key)
            } else {
                self.index(whole, &Value::Number(place))?
            };
            if by_name && self.at(at + 1) == "=" && part == Value::Nothing {
                part = self.expression(&mut (at + 2))?;
            }
            let part = self.weigh(part)?;
            self.set(&name, part, is_new || self.language == Python);
            (at, place) = (self.find(at, ", ;")? + 1, place + 1);
        }
        Ok(())
    }

    /// A value in which the member that the tokens at a place name has another value.
    fn with_member(&mut self, mut whole: Value, mut at: usize, value: Value) -> Read {
        let key = if self.eat(&mut at, ".") {
            at += 1;
            Some(self.word(at - 1))
        } else if self.at(at) == "[" {
            self.entries(&mut at)?.pop().and_then(|(_, key)| key.show(self.language))
        } else {
            return Ok(value);
        };
        let Some(key) = key else { return Ok(Value::Unknown) };
        let inner = self.member(&whole, &key);
        let inner = self.deeper(&mut |this| this.with_member(inner.clone(), at, value.clone()))?;
        if matches!(&whole, Value::Thing(path, _) if path.starts_with("exchange")) {
            self.exchange(&key, &placed(&[inner]))?;
        } else {
            whole.put(&key, inner);
        }
        self.weigh(whole)
    }
}
