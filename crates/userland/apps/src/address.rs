//! The address of a database, `scheme://user:password@host:port/database`, as drivers split it.
//!
//! A sign that is not escaped in a password ends a part early, and the rest lands in the next one.

/// Whose rules split an address.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Rules {
    /// `/`, `?` and `#` end the host, and the last `@` before them ends the login.
    Url,
    /// Only `/` ends the search for a login, and the first `@` ends the login.
    Libpq,
}

/// The parts of an address without their escapes. A missing part is empty.
#[derive(Default)]
pub(crate) struct Parts {
    pub(crate) user: String,
    pub(crate) password: String,
    pub(crate) host: String,
    pub(crate) port: String,
    pub(crate) database: String,
}

impl Parts {
    /// Returns `None` for a text without `://`.
    pub(crate) fn of(address: &str, rules: Rules) -> Option<Self> {
        let split = |text, at| str::split_once(text, at).unwrap_or((text, ""));
        let (_, rest) = address.split_once("://")?;
        let ends: &[char] = if rules == Rules::Url { &['/', '?', '#'] } else { &['/'] };
        let (authority, path) = rest.split_at(rest.find(ends).unwrap_or(rest.len()));
        let halves = match rules {
            Rules::Url => authority.rsplit_once('@'),
            Rules::Libpq => authority.split_once('@'),
        };
        let (login, place) = halves.unwrap_or(("", authority));
        let ((user, password), (host, port)) = (split(login, ':'), split(split(place, '?').0, ':'));
        let database = split(path.strip_prefix('/').unwrap_or_default(), '?').0;
        let [user, password, host, port, database] =
            [user, password, host, port, database].map(decoded);
        Some(Self { user, password, host, port, database })
    }
}

/// A part of an address without its escapes, such as `%40` for `@`.
fn decoded(text: &str) -> String {
    let mut pieces = text.split('%');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for piece in pieces {
        match piece.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok()) {
            Some(byte) => bytes.extend([byte].iter().chain(&piece.as_bytes()[2..])),
            None => bytes.extend(b"%".iter().chain(piece.as_bytes())),
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}
