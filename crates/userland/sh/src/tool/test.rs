//! `test`, `[` and the inside of `[[`.

use super::fuel::Fuel;
use super::regex::Regex;
use api::Complaint;
use os::FileAnswer;
use os::files::{FileTree, absolute, matches};

/// Brackets and negations within each other.
const MAX_DEPTH: u32 = 100;

/// Whether the word behind this one is a pattern within `[[ ]]`.
pub(crate) fn takes_pattern(operator: &str) -> bool {
    matches!(operator, "==" | "=" | "!=")
}

/// The words of a test, with the true `-n N` in place of each `-t N` that holds. The test runs on a
/// tree of files, which knows no terminal.
pub(super) fn with_terminals(words: &[String], terminals: crate::Terminals) -> Vec<String> {
    let mut decided = words.to_vec();
    for (word, next) in decided.iter_mut().zip(words.iter().skip(1)) {
        if word == "-t" && terminals.has(next) {
            "-n".clone_into(word);
        }
    }
    decided
}

/// Runs the words `test …`, `[ … ]` or `[[ … ]]` on a tree. With a prefix it is dash's.
pub(crate) fn run(
    tree: &FileTree,
    argv: &[String],
    cwd: &str,
    dash_prefix: Option<&str>,
) -> FileAnswer {
    let is_dash = dash_prefix.is_some();
    let name = argv.first().map_or("", String::as_str);
    let mut words: Vec<&str> = argv.iter().skip(1).map(String::as_str).collect();
    let closing = match name {
        "[" => Some("]"),
        "[[" => Some("]]"),
        _ => None,
    };
    let result = if let Some(closing) = closing
        && words.pop() != Some(closing)
    {
        Err(if is_dash { "missing ]" } else { "missing `]'" }.into())
    } else if words.is_empty() {
        Ok(false)
    } else {
        let (double, fuel) = (name == "[[", Fuel::default());
        let mut parser = Parser { words, at: 0, tree, cwd, double, is_dash, depth: 0, fuel };
        parser.or().and_then(|value| match parser.peek() {
            None => Ok(value),
            Some(_) if is_dash => {
                Err(format!("{}: unexpected operator", parser.words[parser.at - 1]).into())
            }
            Some(_) => Err("too many arguments".into()),
        })
    };
    let (status, why) = match result {
        Ok(value) => (i32::from(!value), None),
        Err(why) => (2, Some(why.behind(&format!("{}{name}: ", dash_prefix.unwrap_or("bash: "))))),
    };
    let err = why.as_ref().map(Complaint::line).unwrap_or_default();
    let notes = Vec::from_iter(why.and_then(|why| Some(*why.note?)));
    FileAnswer::Tool { out: Vec::new(), err, notes, status, changed: false }
}

struct Parser<'a> {
    words: Vec<&'a str>,
    at: usize,
    tree: &'a FileTree,
    cwd: &'a str,
    double: bool,
    is_dash: bool,
    depth: u32,
    fuel: Fuel,
}

type Tested = Result<bool, Complaint>;

impl<'a> Parser<'a> {
    fn peek(&self) -> Option<&'a str> {
        self.words.get(self.at).copied()
    }

    fn next(&mut self) -> Option<&'a str> {
        let word = self.peek();
        self.at += 1;
        word
    }

    fn or(&mut self) -> Tested {
        let mut value = self.and()?;
        while matches!(self.peek(), Some("-o" | "||")) {
            self.at += 1;
            let right = self.and()?;
            value = value || right;
        }
        Ok(value)
    }

    fn and(&mut self) -> Tested {
        let mut value = self.not()?;
        while matches!(self.peek(), Some("-a" | "&&")) {
            self.at += 1;
            let right = self.not()?;
            value = value && right;
        }
        Ok(value)
    }

    fn not(&mut self) -> Tested {
        if self.depth == MAX_DEPTH {
            return api::lacking(api::note!("note.sh.deep", most = MAX_DEPTH));
        }
        self.depth += 1;
        let value = self.term();
        self.depth -= 1;
        value
    }

    fn term(&mut self) -> Tested {
        if self.peek() == Some("!") && self.words.len() > self.at + 1 {
            self.at += 1;
            return Ok(!self.not()?);
        }
        if self.peek() == Some("(") {
            self.at += 1;
            let value = self.or()?;
            return if self.next() == Some(")") { Ok(value) } else { Err("`)' expected".into()) };
        }
        self.primary()
    }

    fn primary(&mut self) -> Tested {
        let first = self.next().ok_or("argument expected")?;
        if let Some(operator) = self.peek()
            && is_binary(operator)
            && !(self.is_dash && matches!(operator, "==" | "=~"))
            && let Some(right) = self.words.get(self.at + 1).copied()
        {
            self.at += 2;
            return self.binary(first, operator, right);
        }
        let unary = first.len() == 2 && first.starts_with('-');
        if unary && let Some(argument) = self.peek() {
            self.at += 1;
            return self.unary(first, argument);
        }
        Ok(!first.is_empty())
    }

    fn unary(&self, operator: &str, argument: &str) -> Tested {
        let stat = self.tree.stat(&absolute(self.cwd, argument));
        Ok(match operator {
            "-z" => argument.is_empty(),
            "-n" => !argument.is_empty(),
            "-e" | "-r" | "-a" => stat.is_ok(),
            "-w" => stat.is_ok_and(|s| self.tree.user().is_none_or(|user| user.may_write(&s))),
            "-f" => stat.is_ok_and(|s| !s.dir),
            "-d" => stat.is_ok_and(|s| s.dir),
            "-s" => stat.is_ok_and(|s| s.size > 0),
            "-x" => stat.is_ok_and(|s| s.dir || s.mode & 0o111 != 0),
            "-L" | "-h" | "-p" | "-S" | "-b" | "-c" | "-t" => false,
            _ => return Err(format!("{operator}: unary operator expected").into()),
        })
    }

    fn binary(&self, left: &str, operator: &str, right: &str) -> Tested {
        let number = |text: &str| {
            text.trim().parse::<i64>().map_err(|_| match self.is_dash {
                true => format!("Illegal number: {text}"),
                false => format!("{text}: integer expression expected"),
            })
        };
        let modified =
            |path: &str| self.tree.stat(&absolute(self.cwd, path)).map(|s| s.modified).ok();
        Ok(match operator {
            "=" | "==" if self.double => matches(right, left),
            "!=" if self.double => !matches(right, left),
            "=~" => {
                let found = Regex::new(right, true, false)?.find_at(left, 0, &self.fuel);
                if self.fuel.is_spent() {
                    return Err(Fuel::complaint().into());
                }
                found.is_some()
            }
            "=" | "==" => left == right,
            "!=" => left != right,
            "<" => left < right,
            ">" => left > right,
            "-eq" => number(left)? == number(right)?,
            "-ne" => number(left)? != number(right)?,
            "-lt" => number(left)? < number(right)?,
            "-le" => number(left)? <= number(right)?,
            "-gt" => number(left)? > number(right)?,
            "-ge" => number(left)? >= number(right)?,
            "-nt" => modified(left) > modified(right),
            _ => modified(left) < modified(right),
        })
    }
}

fn is_binary(word: &str) -> bool {
    matches!(
        word,
        "=" | "=="
            | "!="
            | "=~"
            | "<"
            | ">"
            | "-eq"
            | "-ne"
            | "-lt"
            | "-le"
            | "-gt"
            | "-ge"
            | "-nt"
            | "-ot"
    )
}
