//! `docker login`, `docker logout`: the daemon tries a password, the client keeps it.
//!
//! Docker: `cli/command/registry/login.go`, `cli/command/registry.go`.

use crate::logins::{self, HUB};
use crate::prelude::*;
use api::RegistryCall;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

static FLAGS: &[Flag] = &[
    short('p', "password", Kind::Str, "Password"),
    flag("password-stdin", Kind::Bool, "Take the password from stdin"),
    short('u', "username", Kind::Str, "Username"),
];
pub(crate) const LOGIN: Command = Command {
    path: "login",
    usage: "[OPTIONS] [SERVER]",
    short: "Log in to a Docker registry",
    long: "Log in to a Docker registry.\nIf no server is specified, the default is defined by \
           the daemon.",
    args: Args::AtMost(1),
    flags: FLAGS,
    start: login,
    ..COMMAND_DEFAULTS
};

fn login(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let mut password = parsed.str("password").to_owned();
    let user = parsed.str("username").trim();
    let (release, words) = (cx.release(), local::login(cx.release()));
    let from_stdin = parsed.bool("password-stdin");
    let no_user = parsed.changed("username") && user.is_empty();
    // 29 refuses what is wrong with the flags before it warns.
    if !password.is_empty() && release.pick(true, !from_stdin && !no_user) {
        cx.err_line("WARNING! Using --password via the CLI is insecure. Use --password-stdin.");
    }
    if from_stdin {
        if !password.is_empty() {
            return fail(words.two_passwords);
        }
        if user.is_empty() {
            return fail(words.no_user_for_stdin);
        }
        password = String::from_utf8_lossy(&cx.stdin_all()?).trim_end().to_owned();
    }
    let blank = [
        ("username", no_user),
        ("password", (parsed.changed("password") || from_stdin) && password.is_empty()),
    ];
    if let Some((what, _)) = blank.iter().find(|(_, blank)| *blank && release >= Release::V29) {
        return fail(format!("{what} is empty"));
    }
    let server = match parsed.arg(0) {
        "" | "docker.io" | HUB => HUB,
        server => logins::hostname(server),
    };
    let host = logins::host(server);
    let attempt = |auth: &str| {
        let (host, auth) = (host.to_owned(), auth.to_owned());
        Request::Registry(Box::new(RegistryCall::Login { host, auth }))
    };
    let mut kept = logins::logins(cx.env).remove(host);
    kept.take_if(|_| !user.is_empty() || !password.is_empty());
    let before = kept.as_deref().and_then(logins::user);
    if let Some(auth) = &kept {
        local::tell_kept_login(cx, before.as_deref().unwrap_or_default());
        if let Err(error) = cx.try_ask(attempt(auth))? {
            cx.complain(error_text(&error).after("Login did not succeed, error: "));
            kept = None;
        }
    }
    let auth = match kept {
        Some(auth) => auth,
        None => {
            let auth = complete(cx, [user, &password], before, server == HUB)?;
            cx.ask(attempt(&auth))?;
            auth
        }
    };
    let mut entries = logins::entries(cx.env);
    let entry = serde_json::json!({ "auth": auth });
    let is_new = entries.insert(server.to_owned(), entry.clone()) != Some(entry);
    // 29 does not store again what it has.
    if release.pick(true, is_new) {
        let path = logins::save(cx, entries)?;
        cx.err_line(local::unencrypted(release, &path));
    }
    cx.line("Login Succeeded");
    Ok(())
}

/// Asks for what the flags have not said; `before` is the user of the last login.
fn complete(cx: &mut Cx<'_>, given: [&str; 2], before: Option<String>, hub: bool) -> Flow<String> {
    let [mut user, mut password] = given.map(str::to_owned);
    let (release, words) = (cx.release(), local::login(cx.release()));
    if (password.is_empty() || release.pick(false, user.is_empty())) && !cx.env.stdin_tty {
        return fail(words.no_terminal);
    }
    if user.is_empty() {
        if hub {
            cx.line(words.hub);
        }
        let offered = before.as_ref().map(|user| format!(" ({user})")).unwrap_or_default();
        cx.out(format!("Username{offered}: "));
        user = match (cx.stdin_line(true)?.trim(), before) {
            ("", None) => return fail(words.no_user),
            ("", Some(before)) => before,
            (typed, _) => typed.to_owned(),
        };
    }
    if password.is_empty() {
        if hub && release >= Release::V29 {
            let token = "A Personal Access Token (PAT) can be used instead.\n\
                         To create a PAT, visit https://app.docker.com/settings\n\n";
            cx.err(local::info(cx.env.stderr_tty, token));
        }
        cx.out("Password: ");
        password = cx.stdin_line(false)?;
        cx.out("\n");
        if password.is_empty() {
            return fail(words.no_password);
        }
    }
    Ok(STANDARD.encode(format!("{user}:{password}")))
}

pub(crate) const LOGOUT: Command = Command {
    path: "logout",
    usage: "[SERVER]",
    short: "Log out from a Docker registry",
    long: "Log out from a Docker registry.\nIf no server is specified, the default is defined \
           by the daemon.",
    args: Args::AtMost(1),
    start: logout,
    ..COMMAND_DEFAULTS
};

fn logout(cx: &mut Cx<'_>, parsed: &Parsed) -> Flow {
    let server = parsed.args.first().map_or(HUB, |server| logins::hostname(server));
    cx.line(format!("Removing login credentials for {server}"));
    let mut entries = logins::entries(cx.env);
    entries.retain(|other, _| logins::hostname(other) != logins::hostname(server));
    logins::save(cx, entries).map(drop)
}
