//! `sed`: its options, and its cycle over the lines. Texts are GNU's.
//!
//! **Left out:** the commands for files and programs (`r`, `R`, `w`, `W`, `e`, `F`), `-z`, and the
//! flag `M`. Each says so.

mod parse;

use super::fuel::Fuel;
use super::regex::Regex;
use super::{Ctx, escape};
use api::Complaint;
use os::Content;
use os::getopt::{Args, Given, Opt};
use os::options;

/// Bytes of the pattern space, the hold space, or a file that is edited in place.
const MAX_BYTES: usize = super::files::MAX_INPUT;
/// Where `l` breaks its lines.
const WIDTH: usize = 70;

#[derive(Clone, Debug, PartialEq)]
enum Address {
    Line(u64),
    /// `first~step`
    Every(u64, u64),
    /// `+N`, as the end of a range.
    More(u64),
    Last,
    Match(Regex),
}

/// A part of the replacement of `s`.
#[derive(Clone, Debug, PartialEq)]
enum Piece {
    Char(char),
    /// `&` is the group 0.
    Group(u8),
    /// `\U`, `\L`, `\E`
    Case(Option<Case>),
    /// `\u`, `\l`
    NextCase(Case),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Case {
    Upper,
    Lower,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Act {
    Delete,
    DeleteFirst,
    Print,
    PrintFirst,
    List,
    Number,
    Next,
    AppendNext,
    Hold,
    AppendToHold,
    Get,
    AppendHeld,
    Exchange,
    Clear,
}

#[derive(Clone, Debug, PartialEq)]
enum Verb {
    Plain(Act),
    Substitute {
        regex: Regex,
        with: Vec<Piece>,
        nth: u64,
        all: bool,
        print: bool,
    },
    Quit {
        status: i32,
        print: bool,
    },
    Append(String),
    Insert(String),
    Change(String),
    Translate(Vec<(char, char)>),
    /// `{`, with the place of the command behind its `}`.
    Block(u32),
    /// `b`; `t` and `T` only if a substitution was made, or none.
    Branch {
        to: u32,
        if_replaced: Option<bool>,
    },
}

#[derive(Clone, Debug, PartialEq)]
struct Command {
    from: Option<Address>,
    to: Option<Address>,
    negated: bool,
    verb: Verb,
    /// The line at which its range began, while that lasts.
    since: Option<u64>,
}

/// Why the script stops for a line.
enum End {
    /// The pattern space is printed, unless `-n` is given.
    Print,
    Silent,
    /// `n` or `N` wants the next line.
    Waits,
}

/// A `sed` under way.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Sed {
    commands: Vec<Command>,
    silent: bool,
    in_place: bool,
    /// Ends the name of the copy that `-i` keeps; empty for none.
    pub(super) backup: String,
    /// Each file has its own numbers and its own last line.
    separate: bool,
    n: u64,
    /// The line before and whether it has an end, kept until it is known whether it is the last.
    held: Option<(String, bool)>,
    space: String,
    hold: String,
    /// Where the script goes on with the next line, which is added to the pattern space.
    resume: Option<u32>,
    replaced: bool,
    appended: Vec<String>,
    /// The line that is worked on has no end, and neither has what is printed of it.
    bare: bool,
    /// The last thing printed lacks its end.
    owes_newline: bool,
    collected: Content,
    quit: bool,
    pub(super) fuel: Fuel,
    pub(super) status: i32,
}

pub(super) const SED: &[Opt] = options! {
    "-n" "--quiet" "--silent", "-E" "-r" "--regexp-extended", "-e" "--expression": Value,
    "-f" "--file": Value, "-i" "--in-place": Attached, "-s" "--separate", "-u" "--unbuffered",
    "--posix", "--follow-symlinks", "--sandbox", "--version",
};

impl Sed {
    /// `file` is the text that `-f` named.
    pub(super) fn new(
        words: &[String],
        file: Option<String>,
    ) -> Result<(Self, Vec<String>), Complaint> {
        let mut args = Args::new(words, SED);
        let backup = args.value("-i").unwrap_or_default().to_owned();
        if args.has("--version") {
            return Err("sed (GNU sed) 4.9".into());
        }
        if let Some(option) = args.unknown() {
            return Err(api::not_modelled(&option.name).behind("sed: ").into());
        }
        let script = |it: &Given| match it.key() {
            "expression" => Some(it.text().to_owned()),
            "file" => file.clone(),
            _ => None,
        };
        let mut scripts: Vec<String> = args.given.iter().filter_map(script).collect();
        if scripts.is_empty() {
            if args.rest.is_empty() {
                let usage = "sed [OPTION]... {script-only-if-no-other-script} [input-file]...";
                return Err(format!("Usage: {usage}").into());
            }
            scripts.push(args.rest.remove(0));
        }
        let has = |letter| args.has_letter(letter);
        let commands = parse::script(&scripts.join("\n"), has('E'))?;
        if has('i') && args.rest.is_empty() {
            return Err("sed: no input files".into());
        }
        let (silent, in_place, separate) = (has('n'), has('i'), has('i') || has('s'));
        Ok((Self { commands, silent, in_place, backup, separate, ..Self::default() }, args.rest))
    }

    /// The new contents, when files are edited in place. A script that failed changes nothing.
    pub(super) fn file_ends(&mut self, ctx: &mut Ctx<'_>) -> Option<Vec<u8>> {
        if self.separate {
            self.flush(ctx, true);
            (self.n, self.owes_newline) = (0, self.owes_newline && !self.in_place);
        }
        let edited = self.in_place && !self.fuel.is_spent();
        edited.then(|| std::mem::take(&mut self.collected).to_vec())
    }

    /// Whether `q` was met, or the script failed.
    pub(super) const fn is_over(&self) -> bool {
        self.quit
    }

    pub(super) fn line(&mut self, ctx: &mut Ctx<'_>, line: &str, ended: bool) {
        self.flush(ctx, false);
        self.held = (!self.quit).then(|| (line.to_owned(), ended));
    }

    /// Works on the line that is held.
    pub(super) fn flush(&mut self, ctx: &mut Ctx<'_>, last: bool) {
        let Some((line, ended)) = self.held.take() else { return };
        self.fuel.add_line(&line);
        (self.n, self.bare) = (self.n + 1, !ended);
        if self.resume.is_none() {
            self.space.clear();
            self.replaced = false;
        }
        self.space.push_str(&line);
        let mut commands = std::mem::take(&mut self.commands);
        let end = self.run(ctx, &mut commands, last);
        self.commands = commands;
        if matches!(end, End::Print) && !self.silent {
            self.print_space(ctx);
        }
        self.print_appended(ctx);
        if self.fuel.is_spent() {
            ctx.complain(Fuel::complaint().behind("sed: "));
            (self.status, self.quit) = (4, true);
        }
    }

    fn run(&mut self, ctx: &mut Ctx<'_>, commands: &mut [Command], last: bool) -> End {
        let mut at = self.resume.take().unwrap_or(0);
        while let Some(command) = commands.get_mut(at as usize) {
            at += 1;
            let too_long = self.space.len().max(self.hold.len()) > MAX_BYTES;
            if !self.fuel.spend(if too_long { usize::MAX } else { 2 }) {
                return End::Silent;
            }
            if !command.applies(self, last) {
                if let Verb::Block(behind) = command.verb {
                    at = behind;
                }
                continue;
            }
            match &command.verb {
                Verb::Plain(act) => {
                    if let Some(end) = self.act(ctx, *act, &mut at, last) {
                        return end;
                    }
                }
                Verb::Substitute { regex, with, nth, all, print } => {
                    let fuel = &self.fuel;
                    let (text, done) =
                        regex.replace(&self.space, (*nth, *all), fuel, &|out, it| {
                            replacement(with, out, it, fuel);
                        });
                    if done > 0 {
                        (self.space, self.replaced) = (text, true);
                        if *print {
                            self.print_space(ctx);
                        }
                    }
                }
                Verb::Quit { status, print } => {
                    (self.status, self.quit) = (*status, true);
                    return if *print { End::Print } else { End::Silent };
                }
                Verb::Append(text) => {
                    self.fuel.copy(text.len() + 32);
                    self.appended.push(text.clone());
                }
                Verb::Insert(text) => self.print(ctx, text, true),
                Verb::Change(text) => {
                    // a range is replaced as a whole, at its end
                    if command.since.is_none() || command.negated {
                        self.print(ctx, text, true);
                    }
                    return End::Silent;
                }
                Verb::Translate(pairs) => {
                    let new = |c| pairs.iter().find(|pair| pair.0 == c).map_or(c, |pair| pair.1);
                    if self.fuel.spend(self.space.len().saturating_mul(1 + pairs.len() / 8)) {
                        self.space = self.space.chars().map(new).collect();
                    }
                }
                Verb::Block(_) => {}
                Verb::Branch { to, if_replaced: None } => at = *to,
                Verb::Branch { to, if_replaced: Some(wanted) } => {
                    if std::mem::take(&mut self.replaced) == *wanted {
                        at = *to;
                    }
                }
            }
        }
        End::Print
    }

    fn act(&mut self, ctx: &mut Ctx<'_>, act: Act, at: &mut u32, last: bool) -> Option<End> {
        let join = |fuel: &Fuel, to: &mut String, from: &str, appends: bool| {
            if appends {
                to.push('\n')
            } else {
                to.clear()
            }
            fuel.copy(from.len());
            to.push_str(from);
        };
        match act {
            Act::Delete => return Some(End::Silent),
            Act::DeleteFirst => {
                let Some(end) = self.space.find('\n') else { return Some(End::Silent) };
                self.fuel.copy(self.space.len());
                self.space.drain(..=end);
                self.print_appended(ctx);
                *at = 0;
            }
            Act::Print => self.print_space(ctx),
            Act::PrintFirst => match self.space.split_once('\n') {
                Some((first, _)) => self.print(ctx, &String::from(first), true),
                None => self.print_space(ctx),
            },
            Act::List => {
                if self.fuel.spend(self.space.len()) {
                    self.print(ctx, &listed(&self.space), true);
                }
            }
            Act::Number => self.print(ctx, &self.n.to_string(), true),
            Act::Next | Act::AppendNext if last => return Some(End::Print),
            Act::Next | Act::AppendNext => {
                if act == Act::Next && !self.silent {
                    self.print_space(ctx);
                }
                join(&self.fuel, &mut self.space, "", act == Act::AppendNext);
                self.resume = Some(*at);
                return Some(End::Waits);
            }
            Act::Hold | Act::AppendToHold => {
                join(&self.fuel, &mut self.hold, &self.space, act == Act::AppendToHold);
            }
            Act::Get | Act::AppendHeld => {
                join(&self.fuel, &mut self.space, &self.hold, act == Act::AppendHeld);
            }
            Act::Exchange => std::mem::swap(&mut self.space, &mut self.hold),
            Act::Clear => self.space.clear(),
        }
        None
    }

    fn print_space(&mut self, ctx: &mut Ctx<'_>) {
        let space = std::mem::take(&mut self.space);
        self.print(ctx, &space, !self.bare);
        self.space = space;
    }

    fn print_appended(&mut self, ctx: &mut Ctx<'_>) {
        for text in std::mem::take(&mut self.appended) {
            self.print(ctx, &text, true);
        }
    }

    fn print(&mut self, ctx: &mut Ctx<'_>, text: &str, ended: bool) {
        let too_long = self.collected.len() > MAX_BYTES;
        if !self.fuel.copy(if too_long { usize::MAX } else { text.len() + 1 }) {
            return;
        }
        let owed = std::mem::replace(&mut self.owes_newline, !ended);
        for part in [if owed { "\n" } else { "" }, text, if ended { "\n" } else { "" }] {
            if self.in_place {
                self.collected.extend(&escape::bytes(part));
            } else {
                ctx.print(part);
            }
        }
    }
}

/// Adds what the pieces stand for in one match.
fn replacement<'t>(
    with: &[Piece],
    out: &mut String,
    group: &dyn Fn(usize) -> &'t str,
    fuel: &Fuel,
) {
    let (mut case, mut next, mut buffer) = (None, None, [0; 4]);
    for piece in with {
        let text = match piece {
            Piece::Char(c) => &*c.encode_utf8(&mut buffer),
            Piece::Group(number) => group(usize::from(*number)),
            Piece::Case(new) => {
                case = *new;
                ""
            }
            Piece::NextCase(new) => {
                next = Some(*new);
                ""
            }
        };
        if !fuel.copy(text.len()) {
            return;
        }
        for c in text.chars() {
            match next.take().or(case) {
                Some(Case::Upper) => out.extend(c.to_uppercase()),
                Some(Case::Lower) => out.extend(c.to_lowercase()),
                None => out.push(c),
            }
        }
    }
}

/// The pattern space as `l` shows it.
fn listed(space: &str) -> String {
    let (mut out, mut column) = (String::new(), 0);
    for byte in escape::bytes(space) {
        let shown = match (byte, escape::letter(byte)) {
            (_, Some(letter)) => format!("\\{letter}"),
            (b'\\', _) => "\\\\".to_owned(),
            (b' '..=b'~', _) => char::from(byte).to_string(),
            _ => format!("\\{byte:03o}"),
        };
        if column + shown.len() >= WIDTH {
            out.push_str("\\\n");
            column = 0;
        }
        column += shown.len();
        out.push_str(&shown);
    }
    out + "$"
}

impl Command {
    fn applies(&mut self, sed: &Sed, last: bool) -> bool {
        let n = sed.n;
        let hit = |address: &Address| match address {
            Address::Line(k) | Address::Every(k, 0) => *k == n,
            Address::Every(first, step) => n >= *first && (n - first).is_multiple_of(*step),
            Address::More(_) => false,
            Address::Last => last,
            Address::Match(regex) => regex.find_at(&sed.space, 0, &sed.fuel).is_some(),
        };
        let fits = match (&self.from, &self.to) {
            (None, _) => true,
            (Some(from), None) => hit(from),
            (Some(from), Some(to)) => {
                let since = self.since.or_else(|| hit(from).then_some(n));
                self.since = since.filter(|since| match to {
                    Address::Line(k) => *k > n,
                    Address::More(lines) => since.saturating_add(*lines) > n,
                    Address::Match(_) if self.since.is_none() => true,
                    Address::Every(..) | Address::Last | Address::Match(_) => !hit(to),
                });
                since.is_some()
            }
        };
        fits != self.negated
    }
}
