//! What systemd's commands do to a machine: its unit `docker`, its power and its name.
//!
//! **Left out:** other units than this and those of `units`, and whether a unit is enabled: each
//! starts with its machine.

use super::nfs::nfs_of;
use super::system::{Change, Report, System};
use super::units::{Unit, control};
use super::{Start, daemon, done, failed, lacking, noted, script};
use crate::machine;
use api::Timestamp;
use lab::Printed;

/// systemd waits so long for a unit to stop.
const STOP_TIMEOUT_US: u64 = 90_000_000;

/// Verbs that need a unit.
#[rustfmt::skip] // one name a line would fill a page
const OF_A_UNIT: &[&str] = &[
    "start", "stop", "restart", "try-restart", "reload-or-restart", "reload", "status", "is-active",
    "is-enabled", "is-failed", "enable", "disable",
];
/// Verbs that succeed if they hold for one of several units (systemctl(1)).
const QUESTIONS: [&str; 3] = ["is-active", "is-enabled", "is-failed"];
/// These scripts take the verb with its options, and then the units.
const ASK_EACH: &str = "asked=$1; shift; status=1; for unit in \"$@\"; do \
    systemctl $asked \"$unit\"; last=$?; [ $status = 0 ] || status=$last; done; exit $status";
const TELL_EACH: &str = "asked=$1; shift; status=0; gap=; for unit in \"$@\"; do printf \"$gap\"; \
    systemctl $asked \"$unit\" || status=$?; case $asked in status*) gap='\\n';; esac; done; \
    exit $status";
/// Verbs of the real command that the lab lacks.
#[rustfmt::skip] // likewise
const LACKING: &[&str] = &[
    "list-units", "list-unit-files", "list-dependencies", "list-timers", "list-sockets", "cat",
    "show", "edit", "mask", "unmask", "kill", "revert", "set-property", "get-default", "suspend",
];
/// Options that change nothing in what the lab prints or does.
const HARMLESS: [&str; 6] = ["--no-pager", "-l", "--full", "--system", "-f", "--force"];
const UNIT_FILE: &str = "/lib/systemd/system/docker.service";
const OWN_UNIT_FILE: &str = "/etc/systemd/system/docker.service";
const DROP_INS: &str = "/etc/systemd/system/docker.service.d";
/// `systemctl edit` reloads the unit when the editor ends.
const EDIT: &str =
    "mkdir -p $1 && ${VISUAL:-${EDITOR:-nano}} $1/override.conf && systemctl daemon-reload";
const EDIT_FULL: &str = "cp -n $1 $2 && ${VISUAL:-${EDITOR:-nano}} $2 && systemctl daemon-reload";
const CAT: &str = "unit=$1; [ -f $2 ] && unit=$2; echo \"# $unit\"; cat $unit; \
    for file in $3/*.conf; do [ -f $file ] || continue; echo; echo \"# $file\"; cat $file; done";
const STALE_UNIT: &str = "Warning: The unit file, source configuration file or drop-ins of \
    docker.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n";

fn operands<'a>(args: &[&'a str]) -> Vec<&'a str> {
    args.iter().copied().filter(|word| !word.starts_with('-')).collect()
}

/// An answer on standard output, with a status that may say no.
pub(crate) fn told(out: &str, status: i32) -> Start {
    Start::Done(Printed { out: out.to_owned(), status, ..Printed::default() })
}

/// The units that a verb concerns. Docker's units start and stop together, so one stands for all.
fn distinct_units<'a>(verb: &str, units: &[&'a str]) -> Vec<&'a str> {
    if verb == "status" || QUESTIONS.contains(&verb) {
        return units.to_vec();
    }
    let is_dockers = |unit: &&str| matches!(unit.split('.').next(), Some("docker" | "containerd"));
    let (dockers, mut others): (Vec<&str>, Vec<&str>) = units.iter().copied().partition(is_dockers);
    others.extend(dockers.into_iter().min_by_key(|unit| !unit.starts_with("docker")));
    others
}

pub(crate) fn systemctl(system: &mut System<'_>, args: &[&str]) -> Start {
    let (now, quiet) = (args.contains(&"--now"), args.contains(&"-q") || args.contains(&"--quiet"));
    let is_known = |it: &str| HARMLESS.contains(&it) || matches!(it, "--now" | "-q" | "--quiet");
    if let Some(option) = args.iter().find(|word| word.starts_with('-') && !is_known(word)) {
        return lacking(&format!("systemctl {option}"));
    }
    let words = operands(args);
    let (verb, units) = words.split_first().unwrap_or((&"list-units", &[]));
    let units = distinct_units(verb, units);
    if units.len() > 1 && OF_A_UNIT.contains(verb) {
        let options = args.iter().copied().filter(|word| word.starts_with('-'));
        let asked = Vec::from_iter([*verb].into_iter().chain(options)).join(" ");
        let each = if QUESTIONS.contains(verb) { ASK_EACH } else { TELL_EACH };
        return script(each, &[&[asked.as_str()], &units[..]].concat());
    }
    let unit = units.first().copied();
    let mut start = match (*verb, unit) {
        ("reboot" | "poweroff" | "halt", _) => power(system, verb, &units),
        ("daemon-reload" | "daemon-reexec", Some(_)) => failed("Too many arguments.\n", 1),
        ("daemon-reload" | "daemon-reexec", None) => {
            system.change(Change::LoadDockerUnit);
            done("")
        }
        ("reset-failed", _) => done(""),
        ("edit", Some("docker" | "docker.service")) if args.contains(&"--full") => {
            script(EDIT_FULL, &[UNIT_FILE, OWN_UNIT_FILE])
        }
        ("edit", Some("docker" | "docker.service")) => script(EDIT, &[DROP_INS]),
        ("cat", Some("docker" | "docker.service")) => {
            script(CAT, &[UNIT_FILE, OWN_UNIT_FILE, DROP_INS])
        }
        ("is-system-running", None) => done("running\n"),
        ("status", None) => lacking("systemctl status"),
        _ if LACKING.contains(verb) => lacking(&format!("systemctl {verb}")),
        _ if !OF_A_UNIT.contains(verb) => failed(format!("Unknown command verb {verb}.\n"), 1),
        (_, None) => failed("Too few arguments.\n", 1),
        ("enable", Some(unit)) if now => service(system, "start", unit),
        ("disable", Some(unit)) if now => service(system, "stop", unit),
        (_, Some(unit)) => service(system, verb, unit),
    };
    if quiet && let Start::Done(said) = &mut start {
        said.out.clear();
    }
    start
}

pub(crate) fn service(system: &mut System<'_>, verb: &str, unit: &str) -> Start {
    let on = system.machine();
    if let Some(unit) = Unit::named(unit)
        && (unit != Unit::Nfs || nfs_of(system).server.is_some())
    {
        return control(system, verb, unit);
    }
    let name = unit.trim_end_matches(".service");
    let runs = machine::daemon_runs(system.lab(), on);
    if name == "containerd" && !matches!(verb, "enable" | "is-active" | "is-enabled") {
        return lacking(&format!("{verb} containerd"));
    }
    if !matches!(name, "docker" | "docker.socket" | "containerd") {
        return match verb {
            "status" => failed(format!("Unit {name}.service could not be found.\n"), 4),
            "is-active" => told("inactive\n", 3),
            _ => {
                let why = format!("Unit {name}.service not found.");
                failed(format!("Failed to {verb} {name}.service: {why}\n"), 5)
            }
        };
    }
    let machine = machine::name_of(system.lab(), on);
    // The restart of a stopped daemon comes here again as a start.
    let starts = verb == "start" || verb == "restart" && runs;
    if starts && system.lab().at(on).is_some_and(|node| node.engine().is_unit_stale()) {
        system.report(Report::Stderr(STALE_UNIT.to_owned()));
    }
    match verb {
        "stop" => {
            if system.stop_docker().is_err() {
                return done("");
            }
            Start::Sleeps(daemon(false, false), 100_000)
        }
        "start" => {
            if system.start_docker().is_err() {
                return done("");
            }
            Start::Sleeps(daemon(true, false), 100_000)
        }
        "try-restart" if !runs => done(""),
        "restart" | "try-restart" => {
            if system.stop_docker().is_err() {
                return service(system, "start", unit);
            }
            Start::Sleeps(daemon(false, true), 100_000)
        }
        "is-active" if runs => done("active\n"),
        "is-active" => told("inactive\n", 3),
        "status" => {
            let refusal = system.lab().start_refusal(on);
            let state = match (runs, &refusal) {
                (true, _) => "active (running)",
                (false, Some(_)) => "failed (Result: exit-code)",
                (false, None) => "inactive (dead)",
            };
            let mark = if runs { "●" } else { "○" };
            let mut out = format!(
                "{mark} docker.service - Docker Application Container Engine\n     \
                 Loaded: loaded (/lib/systemd/system/docker.service; enabled; \
                 vendor preset: enabled)\n     \
                 Active: {state}\n       Docs: https://docs.docker.com\n"
            );
            if runs {
                out.push_str(&format!("   Main PID: {} (dockerd)\n", machine::DOCKERD_PID));
            } else if let Some(why) = refusal {
                out.push_str(&format!("\n{machine} dockerd[{}]: {why}\n", machine::DOCKERD_PID));
            }
            told(&out, if runs { 0 } else { 3 })
        }
        "enable" => done(""),
        "is-enabled" => done("enabled\n"),
        "is-failed" if !runs && system.lab().start_refusal(on).is_some() => done("failed\n"),
        "is-failed" => {
            let out = if runs { "active\n" } else { "inactive\n" }.to_owned();
            told(&out, 1)
        }
        "reload-or-restart" if !runs => service(system, "start", unit),
        "reload" if !runs => failed("docker.service is not active, cannot reload.\n", 1),
        "reload" | "reload-or-restart" => {
            system.change(Change::ReloadDockerSettings);
            done("")
        }
        "disable" => noted(api::without_effect("disable docker")),
        other => failed(format!("Unknown operation {other}.\n"), 1),
    }
}

/// `reboot`, `poweroff` and `halt`. None takes the name of a machine.
pub(crate) fn power(system: &mut System<'_>, verb: &str, args: &[&str]) -> Start {
    let is_plain = |word: &&&str| matches!(**word, "-f" | "--force" | "-p" | "-h" | "-n");
    let is_forced = args.contains(&"-f") || args.contains(&"--force");
    match (operands(args).as_slice(), args.iter().find(|word| !is_plain(word))) {
        // the real `reboot` hands one word to the firmware, and restarts the own machine
        ([], None) | (["now"], Some(&"now")) if verb == "reboot" => {
            go_down(system, true, is_forced)
        }
        ([], None) => go_down(system, false, is_forced),
        ([], Some(option)) => lacking(&format!("{verb} {option}")),
        ([word], _) if verb == "reboot" => {
            let instead = api::note!("note.host.reboot");
            super::refused(api::not_modelled_but(format!("reboot {word}"), instead), 1)
        }
        _ => failed("Too many arguments.\n", 1),
    }
}

pub(crate) fn shutdown(system: &mut System<'_>, args: &[&str]) -> Start {
    let is_known =
        |word: &str| matches!(word, "-h" | "-P" | "-H" | "-r" | "--reboot" | "--poweroff");
    if let Some(option) = args.iter().find(|word| word.starts_with('-') && !is_known(word)) {
        return lacking(&format!("shutdown {option}"));
    }
    match operands(args).first().copied() {
        None | Some("now" | "0" | "+0") => {
            go_down(system, args.contains(&"-r") || args.contains(&"--reboot"), false)
        }
        Some(time) if time.chars().all(|c| c.is_ascii_digit() || "+:".contains(c)) => {
            super::refused(
                api::not_modelled_but(
                    format!("shutdown {time}"),
                    api::note!("note.use", tool = "`now`"),
                ),
                1,
            )
        }
        Some(other) => failed(format!("Failed to parse time specification: {other}\n"), 1),
    }
}

/// systemd stops Docker, and with it the containers, before the power goes. `-f` skips that.
fn go_down(system: &mut System<'_>, reboots: bool, is_forced: bool) -> Start {
    if !is_forced {
        let _ = system.stop_docker();
    }
    let latest = Timestamp(system.lab().now().0 + if is_forced { 0 } else { STOP_TIMEOUT_US });
    Start::ShutsDown { reboots, latest }
}

/// The machines' clocks stay in UTC.
pub(crate) fn timedatectl(system: &System<'_>, args: &[&str]) -> Start {
    let time = os::date::Civil::at(system.lab().now()).format("%a %F %T UTC");
    match args {
        [] | ["status"] => done(format!(
            "{:>25}: {time}\n{:>25}: {time}\n{:>25}: Etc/UTC (UTC, +0000)\n\
             System clock synchronized: yes\n",
            "Local time", "Universal time", "Time zone"
        )),
        [verb @ ("set-timezone" | "set-ntp"), _] => {
            noted(api::without_effect(format!("timedatectl {verb}")))
        }
        _ => lacking(&format!("timedatectl {}", args.join(" "))),
    }
}

pub(crate) fn hostnamectl(system: &mut System<'_>, args: &[&str]) -> Start {
    let on = system.machine();
    match args {
        [] | ["status"] => done(format!(
            " Static hostname: {}\n       Icon name: computer-vm\n         Chassis: vm\n\
             Operating System: Debian GNU/Linux 12 (bookworm)\n    Architecture: x86-64\n",
            machine::facts(system.lab(), on).hostname
        )),
        ["hostname"] => done(machine::facts(system.lab(), on).hostname + "\n"),
        ["hostname" | "set-hostname", name] if sh::Facts::is_hostname(name) => {
            for path in ["/etc/hostname", sh::Facts::HOSTNAME_FILE].map(str::to_owned) {
                let bytes = format!("{name}\n").into_bytes();
                let ask = os::FileAsk::Write { path, bytes, append: false };
                if let Some(os::FileAnswer::Failed(why)) = system.serve_files(on, &ask) {
                    return failed(format!("Could not set static hostname: {why}\n"), 1);
                }
            }
            noted(sh::Facts::old_name_stays())
        }
        _ => lacking(["hostnamectl", &args.join(" ")].join(" ").trim_end()),
    }
}
