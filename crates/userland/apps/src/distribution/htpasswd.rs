//! Apache's `htpasswd`: lines of users and hashed passwords.
//!
//! **Left out:** hiding a password that is typed; crypt and plain text.

use crate::Input;
use crate::made_up;
use crate::passwords::{self, bcrypt};
use crate::program::Cx;
use os::files::absolute;

const USAGE: &str = "Usage:\n\
    \thtpasswd [-cimBDv] [-C cost] passwordfile username\n\
    \thtpasswd -b[cmBDv] [-C cost] passwordfile username password\n\n\
    \thtpasswd -n[imB] [-C cost] username\n\
    \thtpasswd -nb[mB] [-C cost] username password\n";
/// A line of input is no longer than this.
const LONGEST: usize = 1024;

/// `htpasswd` while it waits for a password.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Htpasswd {
    typed: Vec<u8>,
}

/// What the arguments say.
#[derive(Default)]
struct Order {
    letters: String,
    cost: u32,
    /// Empty with `-n`.
    file: String,
    user: String,
    /// With `-b`.
    password: String,
}

impl Order {
    fn read(args: &[String]) -> Option<Self> {
        let mut order = Self { cost: 5, ..Self::default() };
        let mut words = args.iter().peekable();
        while let Some(word) = words.next_if(|word| word.starts_with('-')) {
            let (letters, cost) = word[1..].split_once('C').unwrap_or((&word[1..], "5"));
            order.letters += letters;
            if word.contains('C') {
                order.cost = if cost.is_empty() { words.next()? } else { cost }.parse().ok()?;
            }
        }
        if !order.has('n') {
            order.file.clone_from(words.next()?);
        }
        order.user.clone_from(words.next()?);
        if order.has('b') {
            order.password.clone_from(words.next()?);
        }
        let known = order.letters.chars().all(|letter| "cimBDvnbs".contains(letter));
        (known && words.next().is_none()).then_some(order)
    }

    fn has(&self, letter: char) -> bool {
        self.letters.contains(letter)
    }

    /// Carries it out: the text for standard error, or that with a status.
    fn run(&self, cx: &mut Cx<'_>, password: &str) -> Result<String, (i32, api::Complaint)> {
        let Self { file, user, cost, .. } = self;
        if !(4..=bcrypt::HIGHEST_COST).contains(cost) {
            return Err((3, bcrypt::too_costly().behind("htpasswd: ").into()));
        }
        if user.contains(':') {
            return Err((6, "htpasswd: username contains illegal character ':'".into()));
        }
        let salt = made_up(&format!("{} {} {user}", cx.place.hostname, cx.now.0));
        let line = || match (self.has('B'), self.has('s')) {
            (true, _) => format!("{user}:{}", bcrypt::hash(password, *cost, &salt.0[..16])),
            (false, true) => format!("{user}:{}", passwords::sha(password)),
            (false, false) => format!("{user}:{}", passwords::apr1(password, &salt.short()[..8])),
        };
        if self.has('n') {
            cx.out(format!("{}\n\n", line()));
            return Ok(String::new());
        }
        let old = if self.has('c') { Some(String::new()) } else { cx.read(file) };
        let old = old.ok_or((
            1,
            format!("htpasswd: cannot modify file {file}; use '-c' to create it").into(),
        ))?;
        let mut lines: Vec<String> = old.lines().map(str::to_owned).collect();
        let at = lines.iter().position(|line| line.starts_with(&format!("{user}:")));
        let said = match at {
            None if self.has('D') => return Ok(format!("User {user} not found\n")),
            None if self.has('v') => return Err((6, format!("User {user} not found").into())),
            Some(at) if self.has('v') => {
                return match passwords::verify(password, &lines[at][user.len() + 1..]) {
                    true => Ok(format!("Password for user {user} correct.\n")),
                    false => Err((3, "password verification failed".into())),
                };
            }
            Some(at) if self.has('D') => {
                lines.remove(at);
                "Deleting"
            }
            Some(at) => {
                lines[at] = line();
                "Updating"
            }
            None => {
                lines.push(line());
                "Adding"
            }
        };
        let text: String = lines.into_iter().map(|line| line + "\n").collect();
        let written = cx.files.write(&absolute(&cx.place.cwd, file), text.into_bytes(), cx.now);
        written.map_err(|_| (1, format!("htpasswd: cannot create file {file}").into()))?;
        Ok(format!("{said} password for user {user}\n"))
    }
}

impl Htpasswd {
    pub(super) fn resume(&mut self, cx: &mut Cx<'_>, input: &Input) {
        let Some(order) = Order::read(cx.args()) else { return cx.fail(2, USAGE) };
        let before = self.typed.iter().filter(|byte| **byte == b'\n').count();
        if let Input::Stdin(bytes) = input {
            let enter = |byte: &u8| if *byte == b'\r' && cx.place.tty { b'\n' } else { *byte };
            self.typed.extend(bytes.iter().take(LONGEST).map(enter));
        }
        let typed = String::from_utf8_lossy(&self.typed).into_owned();
        let mut lines = typed.lines();
        let first = lines.next().unwrap_or_default();
        let prompts: &[&str] = match () {
            () if order.has('b') || order.has('D') => &[],
            () if order.has('i') => &[""],
            () if order.has('v') => &["Enter password: "],
            () => &["New password: ", "Re-type new password: "],
        };
        let given = typed.matches('\n').count();
        let ended = matches!(input, Input::Eof) || typed.len() >= LONGEST;
        if given > before && !order.has('i') && !cx.place.tty {
            cx.err("\n");
        }
        if let Some(prompt) = prompts.get(given).filter(|_| !ended) {
            if given > before || matches!(input, Input::Start) {
                cx.err(prompt);
            }
            return;
        }
        if prompts.len() == 2 && lines.next() != Some(first) {
            return cx.fail(3, "htpasswd: password verification error\n");
        }
        match order.run(cx, if order.has('b') { &order.password } else { first }) {
            Ok(text) => cx.fail(0, text),
            Err((status, text)) => {
                cx.complain(text);
                cx.exit(status);
            }
        }
    }
}
