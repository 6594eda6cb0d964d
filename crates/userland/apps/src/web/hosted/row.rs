//! What the table says about an app: its roles, what each needs, and how it fails.

use crate::Reaction;
use crate::profile::Profile;
use crate::profile::condition::{Condition, Variable};

/// The software of an image.
pub(super) struct Software {
    /// As `is` of `images.txt` names it.
    pub(super) name: &'static str,
    pub(super) profile: &'static Profile,
    /// The files of its image that start it.
    pub(super) programs: &'static [&'static str],
    /// The path and the text of an entry script that asks `pg_isready`.
    pub(super) entry: Option<(&'static str, &'static str)>,
    /// Megabytes below which the kernel kills it.
    pub(super) megabytes: u32,
    /// What a signal does to it.
    pub(super) on_signal: fn(i32) -> Option<Reaction>,
    /// The first one whose word stands on the command line is played.
    pub(super) roles: &'static [Role],
}

/// One thing that the software can be started as.
pub(super) struct Role {
    /// Words of the command line that choose it. The empty one is a line without any.
    pub(super) words: &'static [&'static str],
    /// Variables that it does not start without, each with its complaint.
    pub(super) demands: &'static [(Condition, &'static str)],
    /// What it logs into, in this order, before it starts.
    pub(super) needs: &'static [Need],
    /// Seconds from then until it listens, or ends.
    pub(super) seconds: u64,
    /// What it logs then.
    pub(super) ready: &'static str,
    /// Its ports.
    pub(super) ports: &'static [Variable],
    /// It does one job and ends.
    pub(super) is_job: bool,
    pub(super) pages: &'static [Page],
    /// The title of a first page that lists the rows which the need's query finds.
    pub(super) listing: Option<&'static str>,
    /// Status and body of a page that reads the database, when that fails.
    pub(super) broken: (u16, &'static str),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Store {
    Postgres,
    Mysql,
    Redis,
}

/// The variables that name a server and a login. What `url` says counts before the others.
#[derive(Clone, Copy)]
pub(super) struct Login {
    pub(super) url: Variable,
    pub(super) host: Variable,
    pub(super) port: Variable,
    pub(super) user: Variable,
    pub(super) password: Variable,
    pub(super) database: Variable,
}

/// A database or a cache.
#[derive(Clone, Copy)]
pub(super) struct Need {
    pub(super) when: Condition,
    pub(super) store: Store,
    pub(super) login: Login,
    /// The app makes its database if it is missing.
    pub(super) creates: bool,
    /// What the app sends at its start.
    pub(super) statement: &'static str,
    /// What a page sends.
    pub(super) query: &'static str,
    pub(super) words: &'static Words,
    pub(super) outcome: Outcome,
}

/// What an app does when a need fails at its start.
#[derive(Clone, Copy)]
pub(super) enum Outcome {
    /// It tries so many times, waits so many seconds after each, and ends with that status.
    Ends { tries: u32, seconds: u64, status: i32 },
    /// It starts, and the pages that read it fail for as long as it does.
    Breaks,
    /// It works without it.
    GoesOn,
}

/// An app's log of a failure. `{host}`, `{address}`, `{port}`, `{user}` and `{database}` are those
/// of the login, and `{error}` is the server's own text.
pub(super) struct Words {
    /// The whole entry, with one of the others as `{cause}`.
    pub(super) frame: &'static str,
    pub(super) bad_address: &'static str,
    pub(super) unknown_host: &'static str,
    pub(super) refused: &'static str,
    pub(super) no_route: &'static str,
    pub(super) silent: &'static str,
    pub(super) denied: &'static str,
    pub(super) no_database: &'static str,
}

/// A path that an app answers. `{v}` in a body is the version.
pub(super) struct Page {
    pub(super) path: &'static str,
    /// A body that begins with `{` is JSON. Any other is the title of a page.
    pub(super) body: &'static str,
    /// The page reads the database.
    pub(super) reads: bool,
}

pub(super) const NONE: Variable = Variable("", "");

pub(super) const LOGIN: Login =
    Login { url: NONE, host: NONE, port: NONE, user: NONE, password: NONE, database: NONE };

/// The words of an app that repeats what its driver says.
pub(super) const WORDS: Words = Words {
    frame: "{cause}",
    bad_address: "Invalid URL",
    unknown_host: "getaddrinfo ENOTFOUND {host}",
    refused: "connect ECONNREFUSED {address}:{port}",
    no_route: "connect EHOSTUNREACH {address}:{port}",
    silent: "connect ETIMEDOUT {address}:{port}",
    denied: "{error}",
    no_database: "{error}",
};

pub(super) const NEED: Need = Need {
    when: Condition::Always,
    store: Store::Postgres,
    login: LOGIN,
    creates: false,
    statement: "CREATE TABLE IF NOT EXISTS migrations (name varchar(100))",
    query: "SELECT 1",
    words: &WORDS,
    outcome: Outcome::Ends { tries: 1, seconds: 2, status: 1 },
};

pub(super) const CACHE: Need =
    Need { store: Store::Redis, statement: "PING", query: "PING", ..NEED };

pub(super) const ROLE: Role = Role {
    words: &[""],
    demands: &[],
    needs: &[],
    seconds: 2,
    ready: "",
    ports: &[],
    is_job: false,
    pages: &[],
    listing: None,
    broken: (500, "Internal Server Error"),
};

/// A page that reads the database.
pub(super) const fn page(path: &'static str, body: &'static str) -> Page {
    Page { path, body, reads: true }
}

/// A page that only tells that the program runs.
pub(super) const fn alive(path: &'static str, body: &'static str) -> Page {
    Page { path, body, reads: false }
}
