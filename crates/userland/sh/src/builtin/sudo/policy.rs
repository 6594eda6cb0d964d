//! What `/etc/sudoers` and `/etc/sudoers.d` allow a user.
//!
//! **Left out:** hosts, `Defaults`, aliases and negations. A rule with one of the last two is
//! refused with a note.

use os::FileTree;
use os::files::matches;
use os::users::{User, group_id};

const FOLDER: &str = "/etc/sudoers.d";

/// sudo's decision on a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Decision {
    /// No rule names the user.
    Unlisted,
    /// Its rules are for other commands.
    Forbidden,
    Allowed {
        needs_password: bool,
    },
    /// The lab cannot read this rule.
    Unsupported(String),
}

/// The last rule that fits decides.
pub(super) fn decide(files: &FileTree, user: &User, target: &str, command: &[String]) -> Decision {
    // sudo skips a name with a dot, such as `deploy.conf`.
    let names =
        files.list(FOLDER).unwrap_or_default().into_iter().filter(|it| !it.contains(['.', '~']));
    let paths =
        ["/etc/sudoers".to_owned()].into_iter().chain(names.map(|it| format!("{FOLDER}/{it}")));
    let texts =
        Vec::from_iter(paths.map(|path| files.read(&path).unwrap_or_default())).join(&b'\n');
    let mut decision = Decision::Unlisted;
    for line in String::from_utf8_lossy(&texts).lines().map(str::trim) {
        let Some((head, grants)) = line.split_once('=').filter(|_| !line.starts_with('#')) else {
            continue;
        };
        let who = head.split_whitespace().next().unwrap_or_default();
        let is_meant = |name: &str| match name.strip_prefix('%') {
            Some(group) => group_id(files, group).is_some_and(|id| user.is_in(id)),
            None => name == "ALL" || name == user.name,
        };
        if who.ends_with("_Alias") || who.split(',').any(is_meant) && grants.contains('!') {
            return Decision::Unsupported(line.to_owned());
        }
        if !who.split(',').any(is_meant) {
            continue;
        }
        decision = match (grant(grants.trim(), target, command), decision) {
            (Some(needs_password), _) => Decision::Allowed { needs_password },
            (None, Decision::Unlisted) => Decision::Forbidden,
            (None, earlier) => earlier,
        };
    }
    decision
}

/// Whether `(USERS) TAG: COMMAND, …` needs a password for a command, if it allows it at all.
fn grant(text: &str, target: &str, command: &[String]) -> Option<bool> {
    let (targets, commands) =
        text.strip_prefix('(').and_then(|it| it.split_once(')')).unwrap_or(("root", text));
    let mut targets = targets.split(':').next()?.split(',').map(str::trim);
    targets.find(|name| *name == "ALL" || *name == target)?;
    let (mut needs_password, mut granted) = (true, None);
    for mut pattern in commands.split(',').map(str::trim) {
        while let Some((tag, rest)) = pattern.split_once(':').filter(|it| !it.0.contains('/')) {
            if tag.trim().ends_with("PASSWD") {
                needs_password = tag.trim() == "PASSWD";
            }
            pattern = rest.trim();
        }
        if fits(pattern, command) {
            granted = Some(needs_password);
        }
    }
    granted
}

/// A program without arguments in the rule takes any.
fn fits(pattern: &str, command: &[String]) -> bool {
    let (path, arguments) = pattern.split_once(' ').unwrap_or((pattern, ""));
    let Some((program, given)) = command.split_first().filter(|_| pattern != "ALL") else {
        return true;
    };
    path.rsplit('/').next() == program.rsplit('/').next()
        && (arguments.is_empty()
            || matches(&arguments.replace('/', " "), &given.join(" ").replace('/', " ")))
}
