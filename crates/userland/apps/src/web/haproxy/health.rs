//! HAProxy's health checks. The rules and the words are those of HAProxy 2.6.12.
//!
//! A check waits `inter` for its answer, and the next one begins `inter` after its end. So a server
//! that is silent takes twice as long to be marked as one that refuses.
//!
//! **Left out:** the counts of sessions in the log's lines, which are always 0.

use crate::program::Cx;
use api::Timestamp;
use os::net::{HttpRequest, NetAnswer, NetRequest, reason};

/// A shorter `inter` would fill the lab's queue.
pub(super) const LEAST_INTER_US: u64 = 100_000;

/// The units of a time, in microseconds. `ms` stands before `m`, since the first one wins.
const UNITS: [(&str, u64); 6] = [
    ("us", 1),
    ("ms", 1_000),
    ("s", 1_000_000),
    ("m", 60_000_000),
    ("h", 3_600_000_000),
    ("d", 86_400_000_000),
];

/// HAProxy's timers end at 2^31 ms.
const LONGEST_US: u64 = 1_000 << 31;

/// A time in microseconds, and the letters behind its unit. A bare number counts milliseconds.
fn read_time(word: &str) -> Result<(u64, &str), char> {
    let letters = word.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let number = word.strip_suffix(letters).and_then(|digits| digits.parse::<u64>().ok());
    let unit = if letters.is_empty() { "ms" } else { letters };
    match number.zip(UNITS.iter().find(|(name, _)| unit.starts_with(name))) {
        Some((number, (name, us))) => {
            Ok((number.saturating_mul(*us).min(LONGEST_US), &unit[name.len()..]))
        }
        None => Err(letters.chars().next().unwrap_or('0')),
    }
}

/// A time in microseconds. The error is the character that does not belong there.
pub(super) fn time_us(word: &str) -> Result<u64, char> {
    read_time(word).map(|(us, _)| us)
}

/// The letter behind a time's unit, of which HAProxy only warns.
pub(super) fn stray_letter(word: &str) -> Option<char> {
    read_time(word).ok().and_then(|(_, rest)| rest.chars().next())
}

/// The options of a server that concern its check.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Check {
    pub(super) is_on: bool,
    pub(super) inter_us: u64,
    fall: u32,
    rise: u32,
    port: Option<u16>,
    /// The request of `option httpchk`. Without one, a check only connects.
    pub(super) request: Option<Box<HttpRequest>>,
}

impl Default for Check {
    fn default() -> Self {
        Self { is_on: false, inter_us: 2_000_000, fall: 3, rise: 2, port: None, request: None }
    }
}

impl Check {
    /// Takes a word of a server's line, if it is about checks. `value` is the word behind it.
    pub(super) fn read(
        &mut self,
        server: &str,
        option: &str,
        value: Option<&str>,
    ) -> Result<(), String> {
        match option {
            "check" => self.is_on = true,
            "no-check" => self.is_on = false,
            "inter" => self.inter_us = interval_us(server, value)?,
            "fall" => self.fall = count(option, value)?,
            "rise" => self.rise = count(option, value)?,
            "port" => self.port = value.and_then(|port| port.parse().ok()),
            _ => {}
        }
        Ok(())
    }
}

fn interval_us(server: &str, value: Option<&str>) -> Result<u64, String> {
    match time_us(value.ok_or("'inter' expects a delay as argument..")?) {
        Ok(0) => Err(format!("invalid value 0 for argument 'inter' of server {server}..")),
        Ok(us) => Ok(us),
        // HAProxy itself names the wrong option here.
        Err(letter) => Err(format!(
            "unexpected character '{letter}' in 'agent-inter' argument of server {server}.."
        )),
    }
}

fn count(option: &str, value: Option<&str>) -> Result<u32, String> {
    let value = value.ok_or_else(|| format!("'{option}' expects an integer argument.."))?;
    let count = value.parse().ok().filter(|count| *count > 0);
    count.ok_or_else(|| format!("'{option}' has to be > 0.."))
}

/// The request that the words behind `option httpchk` ask for.
pub(super) fn httpchk(words: &[String]) -> Box<HttpRequest> {
    let (method, path) = match words {
        [] => ("OPTIONS", "/"),
        [path] => ("OPTIONS", path.as_str()),
        [method, path, ..] => (method.as_str(), path.as_str()),
    };
    let (method, path) = (method.to_owned(), path.to_owned());
    Box::new(HttpRequest { method, path, is_probe: true, ..HttpRequest::default() })
}

/// How one check has ended.
#[derive(Clone, Copy)]
pub(super) enum Outcome {
    Connected,
    Refused,
    NoRoute,
    Timeout,
    Status(u16),
    NoHttp,
}

impl Outcome {
    pub(super) const fn of(answer: &NetAnswer) -> Self {
        match answer {
            NetAnswer::Reached { .. } => Self::Connected,
            NetAnswer::Http { response, .. } => Self::Status(response.status),
            NetAnswer::EmptyReply { .. } => Self::NoHttp,
            NetAnswer::NoAnswer { .. } => Self::Timeout,
            NetAnswer::Unreachable { .. } => Self::NoRoute,
            NetAnswer::Refused { .. }
            | NetAnswer::UnknownName { .. }
            | NetAnswer::Addresses { .. }
            | NetAnswer::Name { .. } => Self::Refused,
        }
    }

    const fn passes(self) -> bool {
        matches!(self, Self::Connected | Self::Status(200..400))
    }

    fn words(self) -> String {
        match self {
            Self::Connected => "Layer4 check passed".to_owned(),
            Self::Refused => "Layer4 connection problem, info: \"Connection refused\"".to_owned(),
            Self::NoRoute => "Layer4 connection problem, info: \"No route to host\"".to_owned(),
            Self::Timeout => "Layer4 timeout".to_owned(),
            Self::NoHttp => "Layer7 invalid response".to_owned(),
            Self::Status(code) if self.passes() => format!("Layer7 check passed, code: {code}"),
            Self::Status(code) => {
                format!("Layer7 wrong status, code: {code}, info: \"{}\"", reason(code))
            }
        }
    }
}

/// What HAProxy believes of a server.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Health {
    pub(super) is_up: bool,
    /// So many more checks in a row must say otherwise before HAProxy believes them.
    credit: u32,
    /// When the next check begins, or the present one is given up.
    pub(super) due: Timestamp,
    /// The question of the check that is under way.
    pub(super) question: Option<u64>,
    asked_at: Timestamp,
}

impl Health {
    /// A server begins as up, and its first check alone can bring it down.
    pub(super) const fn new(due: Timestamp) -> Self {
        Self { is_up: true, credit: 1, due, question: None, asked_at: due }
    }

    pub(super) fn begin(&mut self, cx: &mut Cx<'_>, check: &Check, host: String, port: u16) {
        let port = check.port.unwrap_or(port);
        self.question = Some(cx.ask(match check.request.as_deref() {
            Some(request) => NetRequest::Http { host, port, request: request.clone() },
            None => NetRequest::Connect { host, port, trace: None },
        }));
        self.asked_at = cx.now;
        self.due = cx.now.after_us(check.inter_us);
    }

    /// Ends a check. If the server has gone up or down by it, this is the reason for the log.
    pub(super) fn end(
        &mut self,
        now: Timestamp,
        check: &Check,
        outcome: Outcome,
    ) -> Option<String> {
        self.question = None;
        self.due = now.after_us(check.inter_us);
        let disagrees = outcome.passes() != self.is_up;
        if disagrees && self.credit > 1 {
            self.credit -= 1;
            return None;
        }
        self.is_up = outcome.passes();
        self.credit = if self.is_up { check.fall } else { check.rise };
        let took_ms = now.since_us(self.asked_at) / 1_000;
        disagrees.then(|| format!("{}, check duration: {took_ms}ms", outcome.words()))
    }
}
