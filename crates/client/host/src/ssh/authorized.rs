//! `authorized_keys`: whether a key opens an account, and under which restrictions.
//!
//! **Left out:** the options of [`UNSUPPORTED`]. A key with one of them is refused with a note.

use os::FileTree;
use os::files::matches;
use os::net::Range;
use os::users::Account;

/// These only limit forwarding and `~/.ssh/rc`, which the lab does not have.
#[rustfmt::skip] // one name a line would fill half a page
const ALWAYS_MET: [&str; 10] = [
    "agent-forwarding", "no-agent-forwarding", "no-port-forwarding", "no-user-rc",
    "no-x11-forwarding", "permitlisten", "permitopen", "port-forwarding", "user-rc",
    "x11-forwarding",
];
#[rustfmt::skip] // likewise
const UNSUPPORTED: [&str; 7] = [
    "cert-authority", "environment", "expiry-time", "no-touch-required", "principals", "tunnel",
    "verify-required",
];

/// What the options before a key demand.
#[derive(Default)]
pub(crate) struct Restrictions {
    /// It runs in place of whatever the client asks for.
    pub command: Option<String>,
    pub(super) denies_terminal: bool,
    /// The name of an option that the lab cannot enforce.
    pub(super) unsupported: Option<String>,
}

pub(super) fn path(account: &Account) -> String {
    format!("{}/.ssh/authorized_keys", account.home)
}

/// The restrictions of the first line that admits a public key from an address.
pub(super) fn admit(
    files: &FileTree,
    account: &Account,
    key: &str,
    from: &str,
) -> Option<Restrictions> {
    let bytes = files.read(&path(account)).ok().filter(|_| is_trusted(files, account))?;
    let text = String::from_utf8_lossy(&bytes);
    let mut lines = text.lines().map(str::trim_start).filter(|line| !line.starts_with('#'));
    lines.find_map(|line| restrictions(line.split_once(key)?.0.trim_end(), from))
}

/// sshd reads the file as the user, and ignores it if somebody else could have changed it.
fn is_trusted(files: &FileTree, account: &Account) -> bool {
    let (user, file) = (&account.user, path(account));
    let is_safe = |path: &str| {
        files.stat(path).is_ok_and(|stat| {
            // Debian lets the user's own group write.
            let others = if stat.owner.1 == user.gid { 0o002 } else { 0o022 };
            [0, user.uid].contains(&stat.owner.0) && stat.mode & others == 0
        })
    };
    !files.is_unreadable(user, &file)
        && [&account.home, &os::absolute(&file, ".."), &file].into_iter().all(|it| is_safe(it))
}

/// `None` if the options exclude the client, or have a mistake.
fn restrictions(text: &str, from: &str) -> Option<Restrictions> {
    let mut found = Restrictions::default();
    for (name, value) in options(text) {
        match name.to_ascii_lowercase().as_str() {
            "command" => found.command = Some(value),
            "from" if is_listed(&value, from) => {}
            "restrict" | "no-pty" => found.denies_terminal = true,
            "pty" => found.denies_terminal = false,
            known if ALWAYS_MET.contains(&known) => {}
            known if UNSUPPORTED.contains(&known) => found.unsupported = Some(name),
            _ => return None,
        }
    }
    Some(found)
}

/// The names and values of `name,name="value"`.
fn options(text: &str) -> Vec<(String, String)> {
    let (mut all, mut is_quoted) = (vec![(String::new(), String::new())], false);
    let mut letters = text.chars().peekable();
    while let (Some(letter), Some((name, value))) = (letters.next(), all.last_mut()) {
        match letter {
            '\\' if is_quoted && letters.next_if_eq(&'"').is_some() => value.push('"'),
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => value.push(letter),
            '=' => {}
            ',' => all.push(Default::default()),
            _ => name.push(letter),
        }
    }
    all.retain(|(name, _)| !name.is_empty());
    all
}

/// Whether an address fits a list of patterns and ranges, and none of those behind a `!`.
fn is_listed(list: &str, address: &str) -> bool {
    let fits = |pattern: &str| {
        matches(pattern, address) || Range::read(pattern).is_ok_and(|range| range.has(address))
    };
    list.split(',').any(fits) && !list.split(',').filter_map(|it| it.strip_prefix('!')).any(fits)
}
