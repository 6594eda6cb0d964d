//! Which descriptors lead to a terminal, for `test -t` and `tty`.

use crate::shell::{Options, Shell};
use crate::step::Exec;
use crate::thread::{Fd, Fds};

/// For each standard descriptor, whether it is a terminal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Terminals {
    pub(crate) stdin: bool,
    stdout: bool,
    stderr: bool,
    /// `/dev/tty` opens, as `sudo` needs for a password, wherever the descriptors lead.
    pub(crate) controlling: bool,
}

impl Terminals {
    pub(crate) const fn of(options: &Options) -> Self {
        Self {
            stdin: options.stdin_tty,
            stdout: options.stdout_tty,
            stderr: options.stdout_tty,
            controlling: options.stdin_tty,
        }
    }

    /// Those that a command keeps behind its pipes and redirections.
    pub(crate) fn behind(self, fds: &Fds) -> Self {
        let [stdin, stdout, stderr] = fds.each_ref().map(|fd| match fd {
            Fd::Stdin => self.stdin,
            Fd::Stdout => self.stdout,
            Fd::Stderr => self.stderr,
            Fd::PipeIn(_) | Fd::PipeOut(_) | Fd::File(_) | Fd::Null => false,
        });
        Self { stdin, stdout, stderr, ..self }
    }

    /// Whether the descriptor of that number is one.
    pub(crate) fn has(self, descriptor: &str) -> bool {
        match descriptor {
            "0" => self.stdin,
            "1" => self.stdout,
            "2" => self.stderr,
            _ => false,
        }
    }
}

impl Shell {
    /// The terminals that a program of the host inherits from this shell.
    #[must_use]
    pub const fn terminals_for(&self, exec: &Exec) -> Terminals {
        Terminals {
            stdin: self.terminals.stdin && exec.inherits_stdin,
            stdout: self.terminals.stdout && exec.inherits_stdout,
            stderr: self.terminals.stderr && exec.inherits_stderr,
            ..self.terminals
        }
    }

    /// Gives it the terminals of the shell that started it.
    pub const fn inherit_terminals(&mut self, terminals: Terminals) {
        self.terminals = terminals;
    }
}
