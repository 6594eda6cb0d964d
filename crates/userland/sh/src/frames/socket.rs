//! Bash's redirections to `/dev/tcp/HOST/PORT` and `/dev/udp/HOST/PORT`, as tests of a port.
//!
//! **Left out:** data. A command that would send or read some gets a note.

use super::{Answer, Fd, RedirectKind, Shell, Thread};
use crate::env::Kind;
use crate::tool::net::{connect_error, only_connects};
use os::{NetAnswer, NetRequest};

pub(super) struct Socket<'a> {
    host: &'a str,
    port: u16,
    is_udp: bool,
    is_read: bool,
}

impl<'a> Socket<'a> {
    /// The socket that a redirection names. For other shells such a path is a file.
    pub(super) fn of(shell: Kind, kind: RedirectKind, target: &'a str) -> Option<Self> {
        let (protocol, place) = target.strip_prefix("/dev/")?.split_once('/')?;
        if shell != Kind::Bash || kind == RedirectKind::Text || !matches!(protocol, "tcp" | "udp") {
            return None;
        }
        let (host, port) = place.split_once('/')?;
        let (is_udp, is_read) = (protocol == "udp", kind == RedirectKind::Read);
        Some(Self { host, port: port.parse().ok()?, is_udp, is_read })
    }

    pub(super) fn request(&self) -> NetRequest {
        if self.is_udp {
            return NetRequest::datagram(self.host, self.port);
        }
        NetRequest::Connect { host: self.host.to_owned(), port: self.port, trace: None }
    }

    fn carries_data(&self, command: &[String]) -> bool {
        match command {
            [] => false,
            [name] => self.is_read && !matches!(name.as_str(), ":" | "true" | "echo"),
            [_, arguments @ ..] => arguments.iter().any(|word| !word.is_empty()),
        }
    }
}

impl Shell {
    /// Goes on with the network's answer. The error has the system's words.
    pub(super) fn connected(
        &mut self,
        thread: &mut Thread,
        socket: &Socket<'_>,
        command: &[String],
    ) -> Result<Fd, String> {
        if let Some(Answer::Net(answer)) = thread.answer.take() {
            if matches!(answer, NetAnswer::UnknownName { .. }) {
                self.complain(thread, format!("{}: Name or service not known", socket.host));
                return Err("Invalid argument".to_owned());
            }
            if let Some(error) = connect_error(&answer).filter(|_| !socket.is_udp) {
                self.write_error(thread, format!("bash: connect: {error}"));
                return Err(error.to_owned());
            }
        }
        if socket.carries_data(command) {
            self.write_error(thread, only_connects());
        }
        Ok(Fd::Null)
    }
}
