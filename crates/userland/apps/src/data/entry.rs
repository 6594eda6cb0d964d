//! The images' `docker-entrypoint.sh`: it sets a data directory up, then becomes the command.
//!
//! The files of `/docker-entrypoint-initdb.d` run in a shell, through the real clients. Those
//! reach the data directory without a server ([`super::session`]).

use super::run::{End, Run};
use super::{Kind, mongo, mysql, postgres};
use crate::profile::rows;
use os::printed;

const INIT_FILES: &str = "/docker-entrypoint-initdb.d";

/// The user and group to which a script that runs as root gives the data directory.
const SERVER_IDS: (u32, u32) = (999, 999);

/// Our names of settings, each with its variable in Bitnami's images.
const BITNAMI: &[(&str, &str)] = &[
    ("POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD"),
    ("POSTGRES_USER", "POSTGRESQL_USERNAME"),
    ("POSTGRES_DB", "POSTGRESQL_DATABASE"),
    ("POSTGRES_HOST_AUTH_METHOD", "ALLOW_EMPTY_PASSWORD"),
    ("MYSQL_ALLOW_EMPTY_PASSWORD", "ALLOW_EMPTY_PASSWORD"),
    ("requirepass", "REDIS_PASSWORD"),
];

/// A data directory that was just set up.
pub(super) struct Fresh {
    pub(super) directory: String,
    /// Variables that the files of [`INIT_FILES`] see, besides those of the container.
    pub(super) variables: Vec<(&'static str, String)>,
}

pub(super) fn start(run: &mut Run<'_, '_>) -> Result<(), End> {
    let mut argv = run.cx.args().to_vec();
    let first = argv.first().map_or("", String::as_str);
    if first.starts_with('-') || run.kind == Kind::Redis && first.ends_with(".conf") {
        argv.insert(0, run.text(printed!("server")));
    }
    let Some((program, args)) = argv.split_first() else { return Err(End("".into(), 0)) };
    let is_server = program == run.kind.server() || *program == run.text(printed!("server"));
    let fresh = match run.kind {
        _ if !is_server || run.version_or_help(args).is_err() => None,
        Kind::Postgres => postgres::set_up(run)?,
        Kind::Mysql => mysql::set_up(run, args)?,
        Kind::Mongo => mongo::set_up(run, &mut argv)?,
        Kind::Redis => {
            if let Some(says) = rows::data::REDIS.unmet_need(run.cx.situation(run.version)) {
                return Err(End(says.into(), 1));
            }
            let password = bitnami(run, "requirepass")?;
            argv.extend(password.into_iter().flat_map(|it| ["--requirepass".to_owned(), it]));
            None
        }
        Kind::Rabbit | Kind::Memcached => None,
    };
    if let Some(fresh) = fresh {
        if run.cx.ids().0 == 0 {
            let _given = run.cx.files.set_owner(&fresh.directory, SERVER_IDS, run.cx.now);
        }
        match script(run, &fresh) {
            Some(script) => {
                let socket = run.raw(printed!("socket"));
                run.write(socket, &fresh.directory)
                    .map_err(|why| cannot_write(run, socket, why))?;
                let shell = if run.cx.files.exists("/bin/bash") { "bash" } else { "sh" };
                argv.splice(
                    0..0,
                    [shell, "-c", &script, "docker-entrypoint.sh"].map(str::to_owned),
                );
            }
            None => run.say(printed!("set-up")),
        }
    }
    run.cx.exec(argv);
    Ok(())
}

pub(super) fn cannot_write(run: &Run<'_, '_>, path: &str, why: os::Errno) -> End {
    run.fail(printed!("no-directory", path, why.text()), 1)
}

fn quoted(text: &str) -> String {
    ["'", &text.replace('\'', "'\\''"), "'"].concat()
}

pub(super) fn init_files(run: &Run<'_, '_>) -> Vec<String> {
    let mut names = run.cx.files.list(INIT_FILES).unwrap_or_default();
    names.retain(|name| !name.starts_with('.'));
    names
}

/// The shell's script for the files of [`INIT_FILES`], if there are any.
fn script(run: &Run<'_, '_>, fresh: &Fresh) -> Option<String> {
    let names = Some(init_files(run)).filter(|names| !names.is_empty())?;
    let mut script = "set -e\n".to_owned();
    for (name, value) in &fresh.variables {
        script.extend(["export ", name, "=", &quoted(value), "\n"]);
    }
    for name in &names {
        let path = [INIT_FILES, name].join("/");
        let runs = run.cx.files.stat(&path).is_ok_and(|stat| stat.mode & 0o111 != 0);
        let file = quoted(&path);
        let (verb, command) = match name.trim_end_matches(".gz") {
            _ if name.ends_with(".sh") && run.kind == Kind::Mongo => {
                ("running", Some(printed!("source", file)))
            }
            _ if name.ends_with(".sh") && runs => ("running", Some(printed!("run", file))),
            _ if name.ends_with(".sh") => ("sourcing", Some(printed!("source", file))),
            plain if !plain.ends_with(run.raw(printed!("ending"))) => ("ignoring", None),
            plain if plain == name => ("running", Some(printed!("load", file))),
            _ if run.kind == Kind::Mongo => ("ignoring", None),
            _ => ("running", Some(printed!("load-packed", file))),
        };
        let note = ["/usr/local/bin/docker-entrypoint.sh:", verb, &path].join(" ");
        let note = run.text(printed!("note", note));
        let command = command.map(|it| run.text(it)).unwrap_or_default();
        script.extend(["echo ", &quoted(&note), "\n", &command, "\necho\n"]);
    }
    script.extend(["echo ", &quoted(&run.text(printed!("set-up"))), "\nexec \"$@\"\n"]);
    Some(script)
}

/// A variable, or the contents of the file that `NAME_FILE` names.
pub(super) fn variable(run: &Run<'_, '_>, name: &str) -> Result<String, End> {
    if let Some(value) = bitnami(run, name)? {
        return Ok(value);
    }
    match (run.cx.env(name), run.cx.env(&[name, "_FILE"].concat())) {
        (value, "") => Ok(value.to_owned()),
        ("", file) => match run.read(file) {
            Ok(text) => Ok(text.trim_end_matches('\n').to_owned()),
            Err(why) => Err(run.fail(printed!("no-file", file, why.text()), 1)),
        },
        _ => Err(run.fail(printed!("both", name), 1)),
    }
}

/// The variable that stands for this one in Bitnami's images, if it is set in one of them.
fn bitnami(run: &Run<'_, '_>, name: &str) -> Result<Option<String>, End> {
    match BITNAMI.iter().find(|(ours, _)| *ours == name) {
        Some((_, theirs)) if !run.cx.env("BITNAMI_APP_NAME").is_empty() => {
            Ok(Some(variable(run, theirs)?).filter(|value| !value.is_empty()))
        }
        _ => Ok(None),
    }
}

/// Ends the time in which clients reach the data directory without a server.
pub(super) fn close_socket(run: &mut Run<'_, '_>) {
    // it is there only after init files
    let _gone = run.cx.files.remove_file(run.raw(printed!("socket")), run.cx.now);
}
