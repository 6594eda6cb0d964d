//! A shell's variables, directory and status.

use super::array::{Array, OVERHEAD, bytes_of};
use super::syntax::Command;
use api::Timestamp;
use litemap::LiteMap;
use std::collections::BTreeMap;
use support::Rc;

/// Which shell it is: its name, its error texts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// A machine's login shell.
    #[default]
    Bash,
    /// busybox's `sh` in containers.
    Ash,
    /// The `sh` of Debian and Ubuntu, and so of the machines and of their cron.
    Dash,
}

impl Kind {
    /// The shell behind a program's name or path on Debian.
    #[must_use]
    pub fn on_debian(program: &str) -> Self {
        if program.ends_with("bash") { Self::Bash } else { Self::Dash }
    }
}

/// A variable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Var {
    /// Empty for an array.
    pub(crate) value: String,
    pub(crate) array: Option<Box<Array>>,
    /// `declare -i`
    pub(crate) integer: bool,
    pub(crate) exported: bool,
    pub(crate) read_only: bool,
}

/// A script, a sourced file or a function under way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Call {
    pub(crate) function: Option<String>,
    /// The file in which its text stands.
    pub(crate) file: String,
}

/// The part of a shell that a subshell copies.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Env {
    pub(crate) kind: Kind,
    pub(crate) vars: LiteMap<String, Var>,
    /// Each function's body, and the file that defined it.
    pub(crate) functions: BTreeMap<String, (Rc<Command>, String)>,
    /// The innermost comes last.
    pub(crate) calls: Vec<Call>,
    pub(crate) aliases: BTreeMap<String, String>,
    /// `$1 …`
    pub(crate) args: Vec<String>,
    /// `$0`
    pub(crate) name: String,
    pub(crate) cwd: String,
    pub(crate) old_cwd: String,
    /// `$?`
    pub(crate) status: i32,
    /// `$LINENO`
    pub(crate) line: u32,
    /// `PIPESTATUS`
    pub(crate) pipe_status: Vec<i32>,
    /// `$!`
    pub(crate) last_background: Option<u32>,
    /// `$$`
    pub(crate) pid: u32,
    /// Whose shell it is.
    pub(crate) user: os::users::User,
    /// Its network tools are busybox's too.
    pub(crate) busybox: bool,
    /// See [`crate::Options::wget_prefers_ipv6`].
    pub(crate) wget_prefers_ipv6: bool,
    /// Commands of `trap`, by the signal's number; 0 is the shell's end.
    pub(crate) traps: BTreeMap<i32, String>,
    /// Signals that came for a trap whose turn has not come yet.
    pub(crate) caught: Vec<i32>,
    /// `set -a`
    pub(crate) allexport: bool,
    /// `set -e`
    pub(crate) errexit: bool,
    /// `set -u`
    pub(crate) nounset: bool,
    /// `set -o pipefail`
    pub(crate) pipefail: bool,
    /// See [`crate::Options::dash_has_pipefail`].
    pub(crate) dash_has_pipefail: bool,
    /// `set -x`
    pub(crate) xtrace: bool,
    /// Draws for `$RANDOM`: a counter, so that replays agree.
    pub(crate) random: u64,
    /// That counter began with a seed, and each subshell gets one of its own.
    pub(crate) seeded: bool,
    /// Seconds since the lab's start, for `$SECONDS`.
    pub(crate) seconds: u64,
    /// An interactive shell's texts have no line number.
    pub(crate) interactive: bool,
}

impl Env {
    /// The value of a variable.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&str> {
        let var = self.vars.get(name)?;
        match &var.array {
            Some(array) => array.items().get(&array.first_key()).map(String::as_str),
            None => Some(&var.value),
        }
    }

    /// Sets a variable; an exported one stays exported.
    pub fn set(&mut self, name: &str, value: impl Into<String>) {
        if name == "RANDOM" && self.seeded && self.kind != Kind::Dash {
            self.random = value.into().parse().unwrap_or(0);
            return;
        }
        let var = self.vars.entry(name.to_owned()).or_default();
        if !var.read_only {
            match &mut var.array {
                Some(array) => array.put(array.first_key(), value.into()),
                None => var.value = value.into(),
            }
            var.exported |= self.allexport;
        }
    }

    /// Sets and exports a variable.
    pub fn export(&mut self, name: &str, value: impl Into<String>) {
        self.set(name, value);
        if let Some(var) = self.vars.get_mut(name) {
            var.exported = true;
        }
    }

    /// Exported variables.
    #[must_use]
    pub fn exported(&self) -> BTreeMap<String, String> {
        let exported = self.vars.iter().filter(|(_, var)| var.exported && var.array.is_none());
        exported.map(|(name, var)| (name.clone(), var.value.clone())).collect()
    }

    /// Sets `$?`.
    pub fn set_status(&mut self, status: i32) {
        self.status = status;
    }

    /// A pipeline of one command has ended.
    pub(crate) fn ended(&mut self, status: i32) {
        self.status = status;
        self.pipe_status = vec![status];
    }

    /// Lets `$RANDOM` go on to its next number.
    pub(crate) const fn draw(&mut self) {
        self.random = self.random.wrapping_add(0x9e37_79b9_7f4a_7c15);
    }

    /// What the bytes of `/dev/urandom` follow from at this instant.
    pub(crate) const fn chance(&self, now: Timestamp) -> Timestamp {
        if self.seeded { Timestamp(now.0 ^ self.random) } else { now }
    }

    /// The memory that variables and arguments take.
    pub(crate) fn bytes(&self) -> usize {
        let var = |(name, var): (&String, &Var)| {
            OVERHEAD + name.len() + var.array.as_ref().map_or(var.value.len(), |it| it.bytes())
        };
        self.vars.iter().map(var).sum::<usize>() + bytes_of(&self.args)
    }

    /// Which shell it is.
    #[must_use]
    pub const fn kind(&self) -> Kind {
        self.kind
    }

    /// The status behind an error of the shell itself, such as a file that does not open.
    pub(crate) fn failure(&self) -> i32 {
        if self.kind == Kind::Dash { crate::dash::FAILED } else { 1 }
    }

    /// The working directory.
    #[must_use]
    pub fn cwd(&self) -> &str {
        &self.cwd
    }

    /// Whose shell it is.
    #[must_use]
    pub const fn user(&self) -> &os::users::User {
        &self.user
    }

    /// The home directory.
    #[must_use]
    pub fn home(&self) -> &str {
        self.get("HOME").unwrap_or("/root")
    }

    /// Variables, parameters and specials by name.
    pub(crate) fn param(&self, name: &str) -> Option<String> {
        Some(match name {
            "?" => self.status.to_string(),
            "$" => self.pid.to_string(),
            "!" => self.last_background?.to_string(),
            "#" => self.args.len().to_string(),
            "-" => if self.interactive { "himBHs" } else { "hBc" }.to_owned(),
            "0" => self.name.clone(),
            "@" | "*" => {
                if self.args.is_empty() {
                    return None;
                }
                self.args.join(" ")
            }
            "RANDOM" | "LINENO" | "SECONDS" if self.kind == Kind::Dash => {
                self.get(name)?.to_owned()
            }
            "RANDOM" => {
                // splitmix64: the next draw of a counter kept in the shell
                let mut z = self.random.wrapping_add(0x9e37_79b9_7f4a_7c15);
                z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
                z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
                ((z ^ (z >> 31)) & 0x7fff).to_string()
            }
            "LINENO" => self.line.to_string(),
            "SECONDS" => self.seconds.to_string(),
            "PWD" => self.cwd.clone(),
            "OLDPWD" => self.old_cwd.clone(),
            _ => match name.parse::<usize>() {
                Ok(n) => self.args.get(n.checked_sub(1)?)?.clone(),
                Err(_) => match self.get(name) {
                    Some(value) => value.to_owned(),
                    None => self.own_array(name)?.into_iter().next()?,
                },
            },
        })
    }

    /// The file in which the running text stands.
    pub(crate) fn file(&self) -> Option<&str> {
        self.calls.last().map(|call| call.file.as_str()).filter(|file| !file.is_empty())
    }

    /// `bash: `, `deploy.sh: line 3: ` or `sh: `, before an error's text.
    pub(crate) fn prefix(&self) -> String {
        match (self.kind, self.interactive) {
            (Kind::Bash, true) => "bash: ".into(),
            (Kind::Bash, false) => {
                format!("{}: line {}: ", self.file().unwrap_or(&self.name), self.line)
            }
            (Kind::Ash, _) => format!("{}: ", self.name),
            (Kind::Dash, _) => match self.file().filter(|file| *file != self.name) {
                Some(sourced) => format!("{}: {}: {sourced}: ", self.name, self.line),
                None => format!("{}: {}: ", self.name, self.line),
            },
        }
    }
}

/// A word as bash shows it in an error: `$'ls\r'` if a Windows line end is in it.
pub(crate) fn shown(word: &str) -> String {
    if word.contains('\r') { format!("$'{}'", word.replace('\r', "\\r")) } else { word.to_owned() }
}
