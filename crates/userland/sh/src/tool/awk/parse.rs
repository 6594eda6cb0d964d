//! `awk`'s rules and statements, read from text.

mod expr;

use super::{Expr, ONE, Pattern, Statement};
use api::Complaint;

/// Statements and brackets within each other.
const MAX_DEPTH: u32 = 64;
/// Operators of one statement. `a + b + c` is read in a loop, but is as deep as it is long.
const MAX_OPERATORS: u32 = 200;

#[derive(Default)]
pub(super) struct Parser {
    chars: Vec<char>,
    at: usize,
    /// Within `for (x in a)` heads, `in` is not an operator.
    no_in: bool,
    /// Within `print`, `>` would be a redirection.
    no_greater: bool,
    depth: u32,
    operators: u32,
}

type Read<T> = Result<T, Complaint>;

impl Parser {
    pub(super) fn new(text: &str) -> Self {
        Self { chars: text.chars().collect(), ..Self::default() }
    }

    /// Reads something that may hold more of its kind.
    fn nested<T>(&mut self, read: fn(&mut Self) -> Read<T>) -> Read<T> {
        if self.depth == MAX_DEPTH {
            return api::lacking(api::note!("note.sh.deep", most = MAX_DEPTH));
        }
        self.depth += 1;
        let result = read(self);
        self.depth -= 1;
        result
    }

    fn count_operator(&mut self) -> Read<()> {
        self.operators += 1;
        if self.operators > MAX_OPERATORS {
            return api::lacking(api::note!("note.awk.operators", most = MAX_OPERATORS));
        }
        Ok(())
    }

    fn peek(&self, ahead: usize) -> Option<char> {
        self.chars.get(self.at + ahead).copied()
    }

    fn blanks(&mut self, lines: bool) {
        loop {
            match self.peek(0) {
                Some(' ' | '\t') => self.at += 1,
                Some('\n') if lines => self.at += 1,
                Some('\\') if self.peek(1) == Some('\n') => self.at += 2,
                Some('#') => {
                    while self.peek(0).is_some_and(|c| c != '\n') {
                        self.at += 1;
                    }
                }
                _ => return,
            }
        }
    }

    fn starts(&self, what: &str) -> bool {
        what.chars().enumerate().all(|(k, c)| self.peek(k) == Some(c))
    }

    fn eat(&mut self, what: &str) -> bool {
        self.blanks(false);
        let found = self.starts(what);
        if found {
            self.at += what.chars().count();
        }
        found
    }

    fn word(&mut self, what: &str) -> bool {
        self.blanks(false);
        let ends = self.peek(what.len()).is_none_or(|c| !c.is_ascii_alphanumeric() && c != '_');
        ends && self.eat(what)
    }

    fn expect(&mut self, what: &str) -> Read<()> {
        if self.eat(what) { Ok(()) } else { Err("syntax error".into()) }
    }

    pub(super) fn program(&mut self) -> Read<Vec<(Pattern, Vec<Statement>)>> {
        let mut out = Vec::new();
        loop {
            self.blanks(true);
            while self.eat(";") {
                self.blanks(true);
            }
            if self.peek(0).is_none() {
                return Ok(out);
            }
            self.operators = 0;
            let pattern = if self.word("BEGIN") {
                Pattern::Begin
            } else if self.word("END") {
                Pattern::End
            } else if self.peek(0) == Some('{') {
                Pattern::Always
            } else {
                let from = self.expr()?;
                if self.eat(",") {
                    Pattern::Range(from, self.expr()?, false)
                } else {
                    Pattern::When(from)
                }
            };
            self.blanks(false);
            let body = if self.peek(0) == Some('{') {
                self.body()?
            } else {
                vec![Statement::Print(Vec::new())]
            };
            out.push((pattern, body));
        }
    }

    /// A block in braces, or one statement.
    fn body(&mut self) -> Read<Vec<Statement>> {
        self.blanks(true);
        if !self.eat("{") {
            return Ok(vec![self.nested(Self::statement)?]);
        }
        let mut out = Vec::new();
        loop {
            self.blanks(true);
            if self.eat("}") {
                return Ok(out);
            }
            if self.eat(";") {
                continue;
            }
            if self.peek(0).is_none() {
                return Err("unexpected newline or end of string".into());
            }
            out.push(self.nested(Self::statement)?);
        }
    }

    fn statement(&mut self) -> Read<Statement> {
        self.operators = 0;
        if self.starts("{") {
            return Ok(Statement::If(Expr::Number(ONE), self.body()?, Vec::new()));
        }
        if self.eat(";") {
            return Ok(Statement::Expr(Expr::Number(0)));
        }
        if self.word("print") {
            return Ok(Statement::Print(self.print_list()?));
        }
        if self.word("printf") {
            return Ok(Statement::Printf(self.print_list()?));
        }
        if self.word("if") {
            self.expect("(")?;
            let condition = self.expr()?;
            self.expect(")")?;
            let yes = self.body()?;
            let kept = self.at;
            self.blanks(true);
            self.eat(";");
            self.blanks(true);
            if self.word("else") {
                return Ok(Statement::If(condition, yes, self.body()?));
            }
            self.at = kept;
            return Ok(Statement::If(condition, yes, Vec::new()));
        }
        if self.word("while") {
            self.expect("(")?;
            let condition = self.expr()?;
            self.expect(")")?;
            return Ok(Statement::While(condition, self.body()?));
        }
        if self.word("for") {
            return self.for_();
        }
        if self.word("next") {
            return Ok(Statement::Next);
        }
        if self.word("break") {
            return Ok(Statement::Break);
        }
        if self.word("continue") {
            return Ok(Statement::Continue);
        }
        if self.word("exit") {
            self.blanks(false);
            let bare = matches!(self.peek(0), None | Some(';' | '}' | '\n'));
            return Ok(Statement::Exit(if bare { None } else { Some(self.expr()?) }));
        }
        if self.word("delete") {
            let name = self.name().ok_or("syntax error")?;
            let keys = if self.eat("[") { self.list("]")? } else { Vec::new() };
            return Ok(Statement::Delete(name, keys));
        }
        Ok(Statement::Expr(self.expr()?))
    }

    fn print_list(&mut self) -> Read<Vec<Expr>> {
        let is_over = |parser: &mut Self| {
            parser.blanks(false);
            matches!(parser.peek(0), None | Some(';' | '}' | '\n' | '>' | '|'))
        };
        // brackets may stand around the whole list, or only around its first value
        let (kept, mut out) = ((self.at, self.operators), Vec::new());
        if self.eat("(") {
            out = self.list(")")?;
        }
        if !is_over(self) {
            ((self.at, self.operators), self.no_greater) = (kept, true);
            out = vec![self.expr()?];
            while self.eat(",") {
                self.blanks(true);
                out.push(self.expr()?);
            }
            self.no_greater = false;
        }
        if self.eat(">") || self.eat("|") {
            return api::lacking(api::note!("note.awk.print"));
        }
        Ok(out)
    }

    fn for_(&mut self) -> Read<Statement> {
        self.expect("(")?;
        let kept = self.at;
        self.blanks(false);
        if let Some(name) = self.name()
            && self.word("in")
            && let Some(array) = self.name()
            && self.eat(")")
        {
            return Ok(Statement::ForIn(name, array, self.body()?));
        }
        self.at = kept;
        let first = self.simple(";")?;
        self.expect(";")?;
        self.blanks(false);
        let condition = if self.peek(0) == Some(';') { Expr::Number(ONE) } else { self.expr()? };
        self.expect(";")?;
        let step = self.simple(")")?;
        self.expect(")")?;
        Ok(Statement::For(Box::new(first), condition, Box::new(step), self.body()?))
    }

    fn simple(&mut self, end: &str) -> Read<Statement> {
        self.blanks(false);
        if self.starts(end) {
            return Ok(Statement::Expr(Expr::Number(0)));
        }
        Ok(Statement::Expr(self.expr()?))
    }

    fn name(&mut self) -> Option<String> {
        self.blanks(false);
        let name: String = self
            .chars
            .iter()
            .skip(self.at)
            .take_while(|c| c.is_ascii_alphanumeric() || **c == '_')
            .collect();
        if name.is_empty() || name.starts_with(|c: char| c.is_ascii_digit()) {
            return None;
        }
        self.at += name.len();
        Some(name)
    }
}
