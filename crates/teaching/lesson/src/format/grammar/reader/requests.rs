//! Reads the conditions about web requests: `http` sends one, and `visited` waits for one.

use super::{Reader, machine};
use crate::checks::condition::{Cmp, Condition, End, Response, Server, Visit, Where};
use crate::format::token::{Slip, Token};
use locale::say;

impl Reader<'_> {
    pub(super) fn http(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let Some(method) = self.peek_word().filter(|word| !word.contains(':')).map(str::to_owned)
        else {
            return self.slip(say!("finding.check.expected-method"), "http GET node1:5000 == 200");
        };
        self.at += 1;
        let (at, port, path) = self.address()?;
        let (cmp, wanted) = self.response()?;
        Ok(Condition::Http { method, at, port, path, cmp, wanted })
    }

    pub(super) fn visited(&mut self) -> Result<Condition, Slip> {
        self.at += 1;
        let (at, port, path) = self.address()?;
        let by = match self.take_word("by") {
            false => None,
            true if self.take_word("other") => Some(Server::Other),
            true => Some(Server::At(self.place()?)),
        };
        let end = if self.take_word("failing") {
            End::Failing
        } else if self.peek_word() == Some("body") || matches!(self.peek(), Some(Token::Cmp(_))) {
            let (cmp, wanted) = self.response()?;
            End::With(cmp, wanted)
        } else {
            End::Well
        };
        if at == Where::Every {
            return self.slip(
                say!("finding.check.visited-every"),
                say!("finding.check.visited-every.help"),
            );
        }
        Ok(Condition::Visited(Visit { at, port, path, by, end }))
    }

    /// `WHERE:PORT[/PATH]` or a URL, as its place, port and path.
    fn address(&mut self) -> Result<(Where, u16, String), Slip> {
        let help = || say!("finding.check.expected-address.help");
        let (at, rest) = match (self.peek(), self.tokens.get(self.at + 1).map(|(_, t)| t)) {
            (Some(Token::Word(w)), Some(Token::Ref(_))) if w.ends_with(':') => {
                let help = say!("finding.check.variable-port.help");
                return self.slip(say!("finding.check.variable-port"), help);
            }
            (Some(Token::Word(w) | Token::Text(w)), _) => match w.split_once(':') {
                Some((scheme @ ("http" | "https"), rest)) => {
                    let Some(site) = site(scheme == "https", rest) else {
                        return self.slip(say!("finding.check.expected-address"), help());
                    };
                    self.at += 1;
                    site
                }
                Some((host, port)) => {
                    self.at += 1;
                    (machine(host), port.to_owned())
                }
                None => return self.slip(say!("finding.check.no-port"), help()),
            },
            (Some(Token::Ref(r)), Some(Token::Word(w))) if w.starts_with(':') => {
                self.at += 2;
                (Where::Ref(r.clone()), w.trim_start_matches(':').to_owned())
            }
            _ => return self.slip(say!("finding.check.expected-address"), help()),
        };
        let (port, path) = rest.split_once('/').unwrap_or((&rest, ""));
        let Ok(port) = port.parse() else {
            return self.slip(say!("finding.check.bad-port", port), help());
        };
        Ok((at, port, format!("/{path}")))
    }

    /// `CMP (STATUS | refused)` or `(body | data.NAME) CMP value`
    fn response(&mut self) -> Result<(Cmp, Response), Slip> {
        let is_body = self.take_word("body");
        let data =
            self.peek_word().filter(|_| !is_body).and_then(|word| word.strip_prefix("data."));
        self.at += usize::from(data.is_some());
        let cmp = self.cmp()?;
        let wanted = if is_body {
            Response::Body(self.value()?)
        } else if let Some(name) = data {
            Response::Data(name.to_owned(), self.value()?)
        } else if self.take_word("refused") {
            Response::Refused
        } else {
            let help = || say!("finding.check.expected-status.help");
            let status = self.int();
            Response::Status(
                status.or_else(|_| self.slip(say!("finding.check.expected-status"), help()))?,
            )
        };
        Ok((cmp, wanted))
    }
}

/// The place, and `PORT/PATH`, of what follows the scheme of an address. Its host must be a domain.
fn site(is_secure: bool, rest: &str) -> Option<(Where, String)> {
    let rest = rest.strip_prefix("//")?;
    let (authority, path) = rest.split_once('/').unwrap_or((rest, ""));
    let usual = if is_secure { "443" } else { "80" };
    let (host, port) = authority.split_once(':').unwrap_or((authority, usual));
    let at = Where::Site { host: host.to_owned(), is_secure };
    host.contains('.').then(|| (at, format!("{port}/{path}")))
}
