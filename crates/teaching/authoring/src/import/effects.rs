//! What a line of a page may do to the cluster, judged by its programs without running it.

use crate::page_commands::programs::{operands, programs};
use terminal::command_line::Call;
use terminal::sh;

const POWER: [&str; 4] = ["reboot", "poweroff", "halt", "shutdown"];
/// Programs that control the services or the firewall of the machine on which they are typed.
const CONTROLS: [&str; 4] = ["systemctl", "service", "ufw", "iptables"];
/// Commands of the shell that run a script, end a process or change the network.
const ACTIVE_BUILTINS: [&str; 9] =
    ["sh", "bash", "source", ".", "eval", "exec", "kill", "ip", "ifconfig"];
/// Programs outside the shell that only look, send requests, or handle files and packages.
const PASSIVE: &str = "ab apk apt apt-get code dnf emacs gedit hey htop journalctl man nano nmap \
                       open pgrep tcpdump traceroute vi vim yum";
/// Subcommands with which any program only looks.
const QUERIES: &str = "describe get help inspect ip is-active list ls show status version";

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}

/// Whether a line may change the cluster. A program that nothing is known about may.
pub(super) fn may_change_cluster(line: &str) -> bool {
    programs(line).is_none_or(|programs| programs.iter().any(may_change))
}

fn may_change(program: &Call) -> bool {
    let (name, operands) = (program.program(), operands(program));
    if matches!(name, "docker" | "docker-compose") {
        return may_change_docker(&program.words);
    }
    let is_query = operands.first().is_some_and(|word| is_in(QUERIES, word))
        || matches!((name, operands.as_slice()), ("ip", [_] | [_, "show", ..]) | ("ifconfig", []));
    if is_query || is_in(PASSIVE, name) {
        return false;
    }
    if ACTIVE_BUILTINS.contains(&name) || name == "ssh" || controls(program) {
        return true;
    }
    // An unknown program behind a pipe is a filter, such as `yq`.
    !sh::names().contains(&name) && !program.is_piped
}

/// Docker's table knows only valid lines, so a line with an unknown flag is judged without flags.
fn may_change_docker(words: &[String]) -> bool {
    let bare = Vec::from_iter(words.iter().filter(|word| !word.starts_with('-')).cloned());
    let valid = [words, &bare].into_iter().find(|words| docker::canonical(words).is_some());
    bare.len() > 1 && !docker::asks_help(words) && valid.is_none_or(docker::changes_state)
}

/// Whether a line switches off or restarts the machine on which it is typed.
pub(super) fn takes_power(line: &str) -> bool {
    programs(line).into_iter().flatten().any(|program| match program.program() {
        "systemctl" => operands(&program).first().is_some_and(|verb| POWER.contains(verb)),
        name => POWER.contains(&name),
    })
}

/// Whether a line acts on the power, the services or the firewall of its machine.
pub(super) fn controls_machine(line: &str) -> bool {
    programs(line).iter().flatten().any(controls)
}

fn controls(program: &Call) -> bool {
    POWER.contains(&program.program()) || CONTROLS.contains(&program.program())
}
