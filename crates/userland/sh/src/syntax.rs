//! What a shell line means: the tree that [`super::parse`] builds and frames walk.

use support::Rc;

/// Commands in order.
pub type List = Vec<Item>;

/// One entry of a list: pipelines joined by `&&` and `||`, ended by `;`, `&` or a line's end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    /// The pipelines, each with what stands before it.
    pub pipelines: Vec<(Connector, Pipeline)>,
    /// Ended by `&`.
    pub background: bool,
    /// The line of its text in which it begins, from 1.
    pub line: u32,
    /// As written, for `jobs`.
    pub text: String,
}

/// When a pipeline of an item runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Connector {
    /// The first one.
    Always,
    /// Behind `&&`.
    And,
    /// Behind `||`.
    Or,
}

/// Commands whose output is the next one's input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pipeline {
    /// `!` before it.
    pub negate: bool,
    /// `time` before it.
    pub timed: bool,
    /// One or more.
    pub commands: Vec<Rc<Command>>,
}

/// A command of a pipeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Words.
    Simple(Simple),
    /// A loop, a condition, a group.
    Compound {
        /// Which.
        kind: Compound,
        /// Behind its closing word.
        redirects: Vec<Redirect>,
    },
    /// `name() …`
    Function {
        /// Its name.
        name: String,
        /// The function's body.
        body: Rc<Command>,
    },
}

/// Assignments, words and redirections.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Simple {
    /// `NAME=value` before the first word.
    pub assigns: Vec<Assign>,
    /// The command and its arguments.
    pub words: Vec<Word>,
    /// The lists of `local a=(…)` and its kin; their names are among the words.
    pub declared: Vec<Assign>,
    /// In the order written.
    pub redirects: Vec<Redirect>,
}

/// `a=x`, `a+=x`, `a[i]=x` or `a=(x y)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assign {
    /// The variable.
    pub name: String,
    /// Written with `+=`.
    pub append: bool,
    /// The value stands in parentheses.
    pub list: bool,
    /// Each value with its subscript, if it has one. Without parentheses there is one.
    pub values: Vec<(Option<Word>, Word)>,
}

impl Simple {
    /// Whether arguments of the form `NAME=value` are assignments, which are not split.
    #[must_use]
    pub fn declares(&self) -> bool {
        let name = self.words.first().and_then(Word::plain);
        matches!(name, Some("declare" | "export" | "local" | "readonly" | "typeset"))
    }
}

/// Commands made of commands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Compound {
    Group(Rc<List>),
    Subshell(Rc<List>),
    For {
        name: String,
        words: Option<Vec<Word>>,
        body: Rc<List>,
    },
    While {
        until: bool,
        condition: Rc<List>,
        /// Another condition from the second time on: `for ((…))` counts in it.
        again: Option<Rc<List>>,
        body: Rc<List>,
    },
    If {
        arms: Vec<(Rc<List>, Rc<List>)>,
        otherwise: Option<Rc<List>>,
    },
    Case {
        word: Word,
        arms: Vec<(Vec<Word>, Rc<List>)>,
    },
    /// `(( … ))`
    Arith(Word),
    /// `[[ … ]]`
    Test(Vec<Word>),
}

/// Where a stream of a command goes or comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Redirect {
    /// 0, 1 or 2; `None`: both outputs (`&>`).
    pub fd: Option<u8>,
    /// How.
    pub kind: RedirectKind,
    /// File name, descriptor number or text.
    pub target: Word,
}

impl Redirect {
    /// The commands of `< <( … )` and `> >( … )`, which a pipe joins with the stream.
    #[must_use]
    pub fn process(&self) -> Option<&Rc<List>> {
        let [Part::Process { list, reads }] = self.target.0.as_slice() else { return None };
        let joins = match self.kind {
            RedirectKind::Read => !reads,
            RedirectKind::Write | RedirectKind::Append => *reads,
            RedirectKind::Duplicate | RedirectKind::Text => false,
        };
        joins.then_some(list)
    }
}

/// Kinds of redirection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RedirectKind {
    /// `<`
    Read,
    /// `>`
    Write,
    /// `>>`
    Append,
    /// `>&` and `<&`
    Duplicate,
    /// `<<` and `<<<`: the target is the text.
    Text,
}

/// A word as written: expansion turns it into any number of fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Word(pub Vec<Part>);

/// A piece of a word.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    /// Unquoted text.
    Text(String),
    /// Quoted text, maybe empty.
    Quoted(String),
    /// `~` at the start of a word.
    Home,
    /// `$NAME`, `${NAME…}`.
    Param {
        /// What is asked for.
        param: Box<Param>,
        /// Within double quotes.
        quoted: bool,
    },
    /// `$( … )` and backticks.
    Command {
        /// The commands to run.
        list: Rc<List>,
        /// Within double quotes.
        quoted: bool,
    },
    /// `<( … )` and `>( … )`
    Process {
        /// The commands to run.
        list: Rc<List>,
        /// They read what is written to this name: `>( … )`.
        reads: bool,
    },
    /// `$(( … ))`
    Arith {
        /// The expression, expanded as if quoted before it is computed.
        word: Word,
        /// Within double quotes.
        quoted: bool,
    },
    /// An error that comes when the word is used, so that the rest of its script runs.
    Refused(api::Complaint),
    /// A note that is given when the word is used.
    Remark(api::Note),
}

/// What stands behind `$`, or between `${` and `}`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Param {
    /// Name, number or one of `? $ ! # @ * -`.
    pub name: String,
    /// Between `[` and `]`.
    pub subscript: Option<Word>,
    /// `${!NAME}` is the variable that this one names, and `${!NAME[@]}` are an array's keys.
    pub indirect: bool,
    /// The operation on the value.
    pub op: ParamOp,
}

/// Which matches `${NAME/pattern/text}` replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Matches {
    /// `/`
    First,
    /// `//`
    All,
    /// `/#`
    AtStart,
    /// `/%`
    AtEnd,
}

/// The operations of `${…}`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParamOp {
    /// `$NAME`
    Plain,
    /// `${#NAME}`
    Length,
    /// `${NAME:-word}`; without the colon an empty value counts as set.
    Default { colon: bool, word: Word },
    /// `${NAME:=word}`
    Assign { colon: bool, word: Word },
    /// `${NAME:+word}`
    Alternative { colon: bool, word: Word },
    /// `${NAME:?word}`
    Error { colon: bool, word: Word },
    /// `${NAME#pattern}`, `##` when longest.
    Prefix { longest: bool, word: Word },
    /// `${NAME%pattern}`, `%%` when longest.
    Suffix { longest: bool, word: Word },
    /// `${NAME/pattern/text}`
    Replace { which: Matches, pattern: Word, with: Word },
    /// `${NAME:offset:length}`
    Slice { offset: Word, length: Option<Word> },
    /// `${NAME^}`, `${NAME,}`; doubled for all letters.
    Case { upper: bool, all: bool },
}

impl Word {
    /// The text, if the word is nothing but unquoted text (what a reserved word must be).
    #[must_use]
    pub fn plain(&self) -> Option<&str> {
        match self.0.as_slice() {
            [Part::Text(text)] => Some(text),
            _ => None,
        }
    }

    /// A word of quoted text.
    #[must_use]
    pub fn quoted(text: impl Into<String>) -> Self {
        Self(vec![Part::Quoted(text.into())])
    }
}

/// A text as one argument for the shell.
#[must_use]
pub fn quote(text: &str) -> String {
    let plain = |c: char| c.is_ascii_alphanumeric() || "_-./:=@%+,".contains(c);
    if !text.is_empty() && text.chars().all(plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', "'\\''"))
}
