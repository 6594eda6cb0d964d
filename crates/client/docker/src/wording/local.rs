//! Sentences about containers, images, networks and volumes.

use crate::flags::Parsed;
use crate::message::{Message, MessageKind};
use crate::script::{Cx, Flow, fail};
use api::Release;

/// A sentence that 29 has without its first word, such as `Error:` or `You`.
pub(crate) fn plain(release: Release, old_start: &str, rest: &str) -> String {
    format!("{}{rest}", release.pick(old_start, ""))
}

/// A complaint of `docker NAME` about a new container. 20.10 points to the help only `with_help`.
pub(crate) fn report(release: Release, name: &str, why: Message, with_help: bool) -> Message {
    let why = why.map(|text| {
        let closed = format!("{}.", text.strip_suffix('.').unwrap_or(text));
        format!("docker: {}", release.pick(closed.as_str(), text))
    });
    match release.pick(with_help, true) {
        true => why.then(MessageKind::HelpHint { path: name.to_owned() }, release),
        false => why,
    }
}

/// Refuses `-it` where standard input is no terminal.
pub(crate) fn no_terminal<T>(release: Release) -> Flow<T> {
    fail(release.pick(
        "the input device is not a TTY",
        "cannot attach stdin to a TTY-enabled container because stdin is not a terminal",
    ))
}

/// A complaint of 20.10 about `--publish`, as a release says it.
pub(crate) fn bad_port(release: Release, why: api::Complaint) -> api::Complaint {
    let text = super::swarm::sentence(release, &why.text);
    api::Complaint { text: text.replacen(" ip ", release.pick(" ip ", " IP "), 1), ..why }
}

pub(crate) fn restart_and_rm(release: Release) -> &'static str {
    release.pick(
        "Conflicting options: --restart and --rm",
        "conflicting options: cannot specify both --restart and --rm",
    )
}

/// The complaint about `--restart NAME:COUNT` whose count is no number.
pub(crate) fn odd_retries(release: Release, count: &str) -> String {
    let (format, integer) =
        ("invalid restart policy format", "maximum retry count must be an integer");
    let old = if count.contains(':') { format } else { integer };
    release.pick(old.to_owned(), format!("{format}: {integer}"))
}

pub(crate) fn not_renamed(release: Release, container: &str, why: &str) -> String {
    release.pick(
        format!("{why}\nError: failed to rename container named {container}"),
        format!("failed to rename container: {why}"),
    )
}

/// The complaint about `docker rename` with an empty old or new name.
pub(crate) fn blank_name(release: Release, old: &str) -> String {
    let why = match old {
        "" => "invalid container name or ID: value is empty",
        _ => "new name cannot be blank",
    };
    release.pick(
        "Error: Neither old nor new names may be empty".to_owned(),
        not_renamed(release, old, why),
    )
}

/// An address of the machine with a port or a range. 29 puts an IPv6 address in brackets.
pub(crate) fn host_port(release: Release, ip: &str, port: impl std::fmt::Display) -> String {
    match release.pick(false, ip.contains(':')) {
        true => format!("[{ip}]:{port}"),
        false => format!("{ip}:{port}"),
    }
}

/// `asked` is the argument of `docker port`, and `port` the same with its protocol.
pub(crate) fn not_published(release: Release, asked: &str, port: &str, name: &str) -> String {
    release.pick(
        format!("Error: No public port '{port}' published for {name}"),
        format!("no public port '{asked}' published for {name}"),
    )
}

/// The last line of `docker cp` on a terminal, which 20.10 does not have.
pub(crate) fn copied(content: u64, transferred: u64, target: &str) -> String {
    let [size, sent] = [content, transferred].map(crate::format::units::human_size);
    let sent =
        if content == transferred { String::new() } else { format!(" (transferred {sent})") };
    format!("Successfully copied {size}{sent} to {target}")
}

/// The complaint about a `docker inspect --type` that is none of `kinds`.
pub(crate) fn odd_type(release: Release, given: &str, mut kinds: Vec<&str>) -> String {
    let given = crate::values::quote(given);
    kinds.sort_unstable();
    release.pick(
        format!("{given} is not a valid value for --type"),
        format!("unknown type: {given}: must be one of \"{}\"", kinds.join("\", \"")),
    )
}

/// The complaint about a folder that is to take a file of `-o` and is not there.
pub(crate) fn no_output_folder(release: Release, dir: &str) -> String {
    release.pick(
        format!("invalid output path: directory {dir:?} does not exist"),
        format!("invalid output path: stat {dir}: no such file or directory"),
    )
}

pub(crate) fn two_volume_names(release: Release) -> &'static str {
    release.pick(
        "conflicting options: either specify --name or provide positional arg, not both",
        "conflicting options: cannot specify a volume-name through both --name and as a \
         positional arg",
    )
}

/// Why a daemon of Linux without experimental features does not take a flag of 29.
pub(crate) fn refuse_foreign(parsed: &Parsed) -> Flow {
    let windows = "running on windows, but the Docker daemon is running on linux";
    let refusal = |(long, _): &(&str, String)| {
        let daemon = match *long {
            "cpu-count" | "cpu-percent" | "io-maxbandwidth" | "io-maxiops" => windows,
            "checkpoint" | "checkpoint-dir" => "with experimental features enabled",
            _ => return None,
        };
        Some(format!("\"--{long}\" is only supported on a Docker daemon {daemon}"))
    };
    crate::objects::end_with(parsed.values.iter().filter_map(refusal).map(Message::from).collect())
}

/// A remark in the manner of 29's client, whose lines stand below each other behind a header.
pub(crate) fn info(terminal: bool, text: &str) -> String {
    let header = if terminal { "i Info → " } else { " Info -> " };
    format!("\n{header}{}\n", text.replace('\n', "\n         "))
}

/// What `docker login` says, as far as the releases differ.
pub(crate) struct Login {
    pub(crate) two_passwords: &'static str,
    pub(crate) no_user_for_stdin: &'static str,
    pub(crate) no_terminal: &'static str,
    /// It stands before the question for the user of Docker Hub.
    pub(crate) hub: &'static str,
    pub(crate) no_user: &'static str,
    pub(crate) no_password: &'static str,
}

pub(crate) fn login(release: Release) -> Login {
    release.pick(
        Login {
            two_passwords: "--password and --password-stdin are mutually exclusive",
            no_user_for_stdin: "Must provide --username with --password-stdin",
            no_terminal: "Error: Cannot perform an interactive login from a non TTY device",
            hub: "Login with your Docker ID to push and pull images from Docker Hub. If you don't \
                  have a Docker ID, head over to https://hub.docker.com to create one.",
            no_user: "Error: Non-null Username Required",
            no_password: "Error: Password Required",
        },
        Login {
            two_passwords: "conflicting options: cannot specify both --password and \
                            --password-stdin",
            no_user_for_stdin: "the --password-stdin option requires --username to be set",
            no_terminal: "error: cannot perform an interactive login from a non-TTY device",
            hub: "Failed to start web-based login - falling back to command line login...\n\n\
                  Log in with your Docker ID or email address to push and pull images from Docker \
                  Hub. If you don't have a Docker ID, head over to https://hub.docker.com/ to \
                  create one.\nYou can log in with your password or a Personal Access Token (PAT). \
                  Using a limited-scope PAT grants better security and is required for \
                  organizations using SSO. Learn more at \
                  https://docs.docker.com/go/access-tokens/\n",
            no_user: "error: username is required",
            no_password: "error: password is required",
        },
    )
}

/// Says that `docker login` tries the password that it has kept.
pub(crate) fn tell_kept_login(cx: &mut Cx<'_>, user: &str) {
    let trying = "Authenticating with existing credentials...";
    let other = "To login with a different account, run 'docker logout' followed by 'docker login'";
    match cx.release() {
        Release::V20_10 => cx.line(trying),
        Release::V29 | Release::V29_7 => {
            cx.err_line(format!(
                "{trying} [Username: {user}]\n{}\n",
                info(cx.env.stderr_tty, other)
            ));
        }
    }
}

pub(crate) fn damaged_config(release: Release, path: &str, why: &str) -> String {
    release.pick(
        format!("WARNING: Error loading config file: {path}: {why}"),
        format!("WARNING: Error parsing config file ({path}): {why}"),
    )
}

pub(crate) fn unencrypted(release: Release, path: &str) -> String {
    let helper = "Configure a credential helper to remove this warning. See";
    release.pick(
        format!(
            "WARNING! Your password will be stored unencrypted in {path}.\n{helper}\n\
             https://docs.docker.com/engine/reference/commandline/login/#credentials-store\n"
        ),
        format!(
            "\nWARNING! Your credentials are stored unencrypted in '{path}'.\n{helper}\n\
             https://docs.docker.com/go/credential-store/\n"
        ),
    )
}
