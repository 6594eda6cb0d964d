//! A block that shows a terminal, taken apart into prompts, commands and outputs.

use crate::page_commands::Quoted;
use crate::page_commands::words::{self, docker};
use terminal::sh;

/// Programs that begin a command where no prompt does, whether the lab has them or not.
const PROGRAMS: &[&str] = &[
    "docker",
    "docker-compose",
    "docker-machine",
    "curl",
    "wget",
    "sudo",
    "ssh",
    "scp",
    "systemctl",
    "reboot",
    "poweroff",
    "shutdown",
    "halt",
    "ufw",
    "iptables",
    "firewall-cmd",
    "pkill",
    "killall",
    "bash",
    "sh",
    "rsync",
    "multipass",
    "ansible-playbook",
    "terraform",
    "watch",
    "nano",
    "vi",
    "vim",
    "cd",
    "ls",
    "cat",
    "cp",
    "mv",
    "rm",
    "mkdir",
    "touch",
    "chmod",
    "chown",
    "find",
    "grep",
    "head",
    "tail",
    "sed",
    "awk",
    "tee",
    "xargs",
    "echo",
    "printf",
    "export",
    "unset",
    "source",
    "eval",
    "exit",
    "sleep",
    "seq",
    "time",
    "timeout",
    "date",
    "ps",
    "kill",
    "ip",
    "ss",
    "ping",
    "nc",
    "dig",
    "nslookup",
    "getent",
    "hostname",
    "openssl",
    "base64",
    "tar",
    "for",
    "while",
    "until",
    "if",
    "git",
    "apt",
    "apt-get",
    "apk",
    "yum",
    "dnf",
    "kubectl",
    "vagrant",
    "make",
    "pwd",
    "env",
];

/// The host of a prompt that shows none but is a container's: `/ #`. It has the form of an id.
const CONTAINER: &str = "000000000000";

fn is_command(line: &str) -> bool {
    let first = line.split(' ').next().unwrap_or_default();
    let variable = |name: &str| {
        !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
    };
    PROGRAMS.contains(&first)
        || first.starts_with("./")
        || line.starts_with("service docker ")
        || first.split_once('=').is_some_and(|(name, _)| variable(name))
}

/// Whether a line of prose is a command, and no sentence that begins with "docker".
pub(super) fn stands_alone(line: &str) -> bool {
    const VERBS: &[&str] = &[
        "run", "ps", "rm", "exec", "logs", "info", "version", "inspect", "images", "pull", "push",
        "build", "stop", "start", "kill", "update", "tag",
    ];
    let line = line.trim();
    let sentence = line.ends_with(['.', ':', ',']) && !line.ends_with(" .");
    let known = |(noun, verb): (&str, &str)| !noun.is_empty() || VERBS.contains(&verb);
    prompt(line).is_some_and(|(_, run)| is_command(run))
        || !sentence && (docker(line).is_some_and(known) || line.starts_with("curl "))
}

/// The host and the command of a line with a prompt. A lone `#` is left to the caller.
fn prompt(line: &str) -> Option<(&str, &str)> {
    let line = line.trim();
    let signs = ['$', '#', '%', '>', '❯', '➜', 'λ'];
    let (before, after) = line.split_once(signs)?;
    let (run, usual) = (after.trim(), line.get(before.len()..)?.starts_with(['$', '#']));
    let spaced = after.is_empty() || after.starts_with(' ');
    let words = before.split_whitespace().count();
    if before.is_empty() {
        let typed = line.starts_with('$') && spaced || !line.starts_with('#') && is_command(run);
        return typed.then_some(("", run));
    }
    if is_command(before) || words > 4 || !(usual && spaced || is_command(run)) {
        return None;
    }
    if let Some(host) = host_of(before) {
        return Some((host, run));
    }
    if before.starts_with(['~', '/']) && words == 1 || before.contains(":\\") {
        return Some((if before == "/ " { CONTAINER } else { "" }, run));
    }
    let host = before.trim().trim_matches(['[', ']', '(', ')']).split(':').next()?;
    let typed = is_command(run) || line.get(before.len()..)?.starts_with('$');
    (host.chars().all(is_in_name) && typed).then_some((host, run))
}

/// The host in the upper line of a prompt that has its sign below, as Play with Docker's has.
fn upper_prompt<'l>(line: &'l str, next: Option<&str>) -> Option<&'l str> {
    let (user, folder) = line.trim().rsplit_once(' ')?;
    let has_sign_below = next.is_some_and(|next| next.trim_start().starts_with('$'));
    (has_sign_below && folder.starts_with(['~', '/'])).then(|| host_of(user))?
}

/// The host in `root@node1`, or in Play with Docker's `[node1] (local) root@192.168.0.13`.
fn host_of(prompt: &str) -> Option<&str> {
    let (user, host) = prompt.split_once('@')?;
    let host = user.strip_prefix('[').filter(|user| user.contains(']')).unwrap_or(host);
    host.split(|c| !is_in_name(c)).next()
}

const fn is_in_name(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_')
}

fn goes_on(command: &str) -> bool {
    !command.ends_with('>') && sh::parse(command) == Err(sh::ParseError::Incomplete)
}

/// The commands of a block, each with the number of lines above it; none in an output or a file.
/// In a block that is marked as a `script`, any program may come first.
pub(super) fn commands(text: &str, script: bool) -> Vec<(u32, Quoted)> {
    let remark = |line: &str| line.is_empty() || line.starts_with('#') || line.starts_with("//");
    let first = text.lines().find(|line| !remark(line.trim())).unwrap_or_default();
    let program = |line: &str| line.starts_with(|c: char| c.is_ascii_lowercase());
    let typed =
        is_command(first.trim()) || script && program(first) && text.lines().any(is_command);
    let prompted = text.lines().any(|line| prompt(line).is_some() && !line.starts_with('>'));
    let bare = typed && prompt(first).is_none();
    let margin = first.strip_suffix(first.trim_start()).unwrap_or_default();
    let mut out: Vec<(u32, Quoted)> = Vec::new();
    let (mut upper_host, mut comments, mut is_after_gap) = ("", String::new(), false);
    let below = text.lines().skip(1).map(Some).chain([None]);
    for ((number, line), next) in (0..).zip(text.lines()).zip(below) {
        if let Some(host) = upper_prompt(line, next).filter(|_| prompt(line).is_none()) {
            upper_host = host;
            continue;
        }
        let line = line.strip_prefix(margin).unwrap_or(line).trim_end();
        let line = line.strip_suffix(" `").map_or_else(|| line.to_owned(), |l| format!("{l} \\"));
        if let Some((_, open)) = out.last_mut().filter(|(_, last)| goes_on(&last.run)) {
            let more = line.trim_start().strip_prefix("> ").unwrap_or(&line);
            if !(more.is_empty() && open.run.ends_with('\\')) {
                open.run.extend(["\n", more]);
            }
            continue;
        }
        let root = line.trim().strip_prefix("# ").filter(|_| !bare && !prompted);
        // some authors write the prompt before the first command only
        let silent = out.last().is_some_and(|(_, last)| {
            last.shows.is_empty() && last.machine.is_empty() && words::program(&last.run) != "cat"
        });
        let plain = root
            .or((bare || script && silent && !line.contains('=')).then_some(line.as_str()))
            .filter(|run| is_command(run));
        // In an output, a comment begins only after a gap. A printed file has comments of its own.
        let is_between_commands = out.last().is_none_or(|(_, last)| {
            last.shows.is_empty() || is_after_gap && words::program(&last.run) != "cat"
        });
        let is_remark = remark(&line) && is_between_commands;
        is_after_gap = line.is_empty() || is_remark;
        match (prompt(&line).or(plain.map(|run| ("", run))), out.last_mut()) {
            (Some((host, run)), _) => {
                let (run, beside) = split_comment(run);
                add_comment(&mut comments, beside);
                let (run, comments) = (run.to_owned(), std::mem::take(&mut comments));
                let machine = if host.is_empty() { upper_host } else { host }.to_owned();
                out.push((number, Quoted { machine, run, comments, ..Quoted::default() }));
            }
            (None, _) if is_remark && !line.is_empty() => add_comment(&mut comments, &line),
            (None, Some((_, last))) if !(line.is_empty() && last.shows.is_empty()) => {
                last.shows.extend([line.as_str(), "\n"]);
            }
            (None, _) => {}
        }
    }
    if let Some((_, last)) = out.last_mut() {
        last.comments += &comments;
    }
    out.retain(|(_, quoted)| !quoted.run.is_empty());
    out
}

/// A command, and the comment behind it.
fn split_comment(run: &str) -> (&str, &str) {
    let parts = run.split_once(" # ").map(|(before, comment)| (before.trim_end(), comment));
    parts.filter(|(before, _)| !goes_on(before)).unwrap_or((run, ""))
}

fn add_comment(comments: &mut String, line: &str) {
    let text = line.trim_start_matches(['#', '/', ' ']);
    if text.contains(char::is_alphanumeric) && !line.starts_with("#!") {
        comments.extend([text, "\n"]);
    }
}
