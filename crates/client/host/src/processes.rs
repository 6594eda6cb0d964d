//! `ps`, `pgrep`, `pidof`, `kill`, `pkill` and `killall` on a machine.
//!
//! **Left out:** the processes of terminals and of cron; stopping a process; signals to others than
//! dockerd and the first process of a container.

use super::system::{Change, Report, System};
use super::{Start, complaining, done, failed, lacking};
use crate::machine::{self, DOCKERD_PID};
use api::{Note, note};
use lab::{MachineProcess, Printed};
use os::getopt::Args;
use os::{options, signal};

/// This signal only asks whether a process exists.
const PROBE: i32 = 0;
const SIGHUP: i32 = 1;
const SIGINT: i32 = 2;
const SIGKILL: i32 = 9;
const SIGTERM: i32 = 15;
/// SIGSTOP, and those with which a terminal stops a process.
const STOPPING: std::ops::RangeInclusive<i32> = 19..=22;

const USAGE_OF_KILL: &str = "kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec \
                             ... or kill -l [sigspec]\n";

fn processes(system: &System<'_>) -> Vec<MachineProcess> {
    let (lab, machine) = (system.lab(), system.machine());
    let mut all = lab.at(machine).map(|node| node.engine().processes()).unwrap_or_default();
    let facts = machine::facts(lab, machine);
    all.extend(facts.processes.iter().map(|(pid, _, line)| MachineProcess::daemon(*pid, line)));
    for sh::Listener { program: (pid, name), .. } in &facts.listening {
        // A port of the kernel's has no process.
        all.extend((!name.is_empty()).then(|| MachineProcess::daemon(*pid, name)));
    }
    all.sort_by_key(|process| process.pid);
    all.dedup_by_key(|process| process.pid);
    all
}

fn unlisted_processes() -> Note {
    api::not_modelled_but(note!("note.host.other-processes"), note!("note.host.processes"))
}

pub(crate) fn ps(system: &System<'_>, argv: &[String]) -> Start {
    let options = options! {
        "-e" "-A", "-a", "-x", "-u", "-f", "-w", "--no-headers", "-o" "--format": Value,
        "-p" "--pid": Value, "--ppid": Value, "-C": Value,
    };
    let args = Args::new(&argv[1..], options);
    let mut printed = Printed::default();
    if let Some(option) = args.unknown() {
        printed.notes.push(api::without_effect(format!("ps {}", option.name)));
    }
    // BSD's options have no dash.
    let letters = args.operand(0);
    if args.rest.len() > 1 || !letters.chars().all(|letter| "auxwf".contains(letter)) {
        return lacking(&argv.join(" "));
    }
    let mut shown = processes(system);
    if args.has("-p") || args.has("--ppid") || args.has("-C") {
        shown.retain(|process| is_selected(&args, process));
    } else if !args.has("-e") && !args.has("-x") && !letters.contains('x') {
        printed.notes.push(unlisted_processes());
    }
    let columns = Vec::from_iter(args.values("-o").flat_map(|list| list.split(',')));
    let Some(lines) = MachineProcess::table(&shown, &format_of(&args, &columns)) else {
        return lacking(&argv.join(" "));
    };
    let is_untitled = args.has("--no-headers")
        || !columns.is_empty() && columns.iter().all(|column| column.ends_with('='));
    printed.out = lines.into_iter().skip(is_untitled.into()).map(|line| line + "\n").collect();
    printed.status = shown.is_empty().into();
    Start::Done(printed)
}

fn is_selected(args: &Args, process: &MachineProcess) -> bool {
    let lists = |option, own: String| {
        args.values(option).flat_map(|list| list.split([',', ' '])).any(|item| item == own)
    };
    lists("-p", process.pid.to_string())
        || lists("--ppid", process.parent.to_string())
        || lists("-C", process.name())
}

/// The options of `ps` that choose its columns, in their usual spelling.
fn format_of(args: &Args, columns: &[&str]) -> String {
    match args.operand(0) {
        _ if !columns.is_empty() => format!("-o {}", columns.join(",").replace('=', "")),
        letters if letters.contains('u') || args.has("-u") => "aux".to_owned(),
        "" if args.has("-f") => "-ef".to_owned(),
        "" if !args.has("-x") => "-o pid,tty,time,comm".to_owned(),
        _ => "ax".to_owned(),
    }
}

/// The end of a search that found nothing. A program of the machine may run unlisted.
fn none_found(names: &[String]) -> Printed {
    let may_run = |name: &String| name != "dockerd" && sh::Base::Machine.has(name);
    let notes = Vec::from_iter(names.iter().any(may_run).then(unlisted_processes));
    Printed { notes, status: 1, ..Printed::default() }
}

fn named(system: &System<'_>, names: &[String]) -> Vec<MachineProcess> {
    processes(system).into_iter().filter(|process| names.contains(&process.name())).collect()
}

pub(crate) fn pidof(system: &System<'_>, argv: &[String]) -> Start {
    let args = Args::new(&argv[1..], options! { "-s", "-x" });
    if args.unknown().is_some() {
        return lacking(&argv.join(" "));
    }
    let found = named(system, &args.rest);
    if found.is_empty() {
        return Start::Done(none_found(&args.rest));
    }
    let newest_first = found.iter().rev().take(if args.has("-s") { 1 } else { found.len() });
    done(Vec::from_iter(newest_first.map(|process| process.pid.to_string())).join(" ") + "\n")
}

/// The processes that the pattern of `pgrep` or `pkill` chooses.
fn matching(system: &System<'_>, args: &Args) -> Result<Vec<MachineProcess>, api::Complaint> {
    let pattern = args.operand(0);
    let pattern = if args.has("-x") { format!("^({pattern})$") } else { pattern.to_owned() };
    let pattern = sh::Regex::new(&pattern, true, args.has("-i"))?;
    let mut found = processes(system);
    found.retain(|process| {
        pattern.is_match(&if args.has("-f") { process.command.clone() } else { process.name() })
    });
    if args.has("-n") {
        found.reverse();
    }
    if args.has("-n") || args.has("-o") {
        found.truncate(1);
    }
    Ok(found)
}

pub(crate) fn pgrep(system: &System<'_>, argv: &[String]) -> Start {
    let args = Args::new(&argv[1..], options! { "-f", "-x", "-i", "-n", "-o", "-a", "-l", "-c" });
    if args.unknown().is_some() || args.rest.len() != 1 {
        return lacking(&argv.join(" "));
    }
    let found = match matching(system, &args) {
        Ok(found) => found,
        Err(why) => return complaining(why.behind("pgrep: "), 2),
    };
    let mut printed = if found.is_empty() { none_found(&args.rest) } else { Printed::default() };
    if args.has("-c") {
        return Start::Done(Printed { out: format!("{}\n", found.len()), ..printed });
    }
    for process in &found {
        printed.out += &if args.has("-a") {
            format!("{} {}\n", process.pid, process.command)
        } else if args.has("-l") {
            format!("{} {}\n", process.pid, process.name())
        } else {
            format!("{}\n", process.pid)
        };
    }
    Start::Done(printed)
}

fn signal_number(name: &str) -> Option<i32> {
    if name == "0" { Some(PROBE) } else { signal::number(name) }
}

/// The signal that a command names, and its other words.
fn split_signal(argv: &[String]) -> (i32, Vec<String>) {
    let mut words = argv[1..].to_vec();
    let options: &[&str] =
        if argv[0] == "pkill" { &["--signal"] } else { &["--signal", "-s", "-n"] };
    for (at, word) in argv[1..].iter().enumerate() {
        let (name, length) = match options.iter().find_map(|option| word.strip_prefix(option)) {
            Some("") => (argv.get(at + 2).map(String::as_str), 2),
            Some(attached) => (Some(attached.trim_start_matches('=')), 1),
            None => (word.strip_prefix('-'), 1),
        };
        if let Some(number) = name.and_then(signal_number) {
            words.drain(at..at + length);
            return (number, words);
        }
    }
    (SIGTERM, words)
}

pub(crate) fn pkill(system: &mut System<'_>, argv: &[String]) -> Start {
    let (number, words) = split_signal(argv);
    let args = Args::new(&words, options! { "-f", "-x", "-i", "-n", "-o" });
    if args.unknown().is_some() || args.rest.len() != 1 {
        return lacking(&argv.join(" "));
    }
    match matching(system, &args) {
        Ok(found) if found.is_empty() => Start::Done(none_found(&args.rest)),
        Ok(found) => signal_all(system, &found, number, Printed::default()),
        Err(why) => complaining(why.behind("pkill: "), 2),
    }
}

pub(crate) fn killall(system: &mut System<'_>, argv: &[String]) -> Start {
    let (number, names) = split_signal(argv);
    if names.is_empty() || names.iter().any(|name| name.starts_with('-')) {
        return lacking(&argv.join(" "));
    }
    let found = named(system, &names);
    let mut absent = names;
    absent.retain(|name| found.iter().all(|process| process.name() != *name));
    let mut printed = if absent.is_empty() { Printed::default() } else { none_found(&absent) };
    for name in absent {
        printed.err += &format!("{name}: no process found\n");
    }
    signal_all(system, &found, number, printed)
}

pub(crate) fn kill(system: &mut System<'_>, argv: &[String]) -> Start {
    let (number, targets) = split_signal(argv);
    if targets.is_empty() {
        return failed(USAGE_OF_KILL, 2);
    }
    // Zero and negative numbers mean groups of processes.
    if targets.iter().any(|target| target.starts_with('-') || target == "0") {
        return lacking(&argv.join(" "));
    }
    let all = processes(system);
    let (mut found, mut err) = (Vec::new(), String::new());
    for target in &targets {
        let Ok(pid) = target.parse::<u32>() else {
            err += &format!("bash: kill: {target}: arguments must be process or job IDs\n");
            continue;
        };
        match all.iter().find(|process| process.pid == pid) {
            Some(process) => found.push(process.clone()),
            None => err += &format!("bash: kill: ({pid}) - No such process\n"),
        }
    }
    let status = found.is_empty().into();
    signal_all(system, &found, number, Printed { err, status, ..Printed::default() })
}

fn signal_all(
    system: &mut System<'_>,
    targets: &[MachineProcess],
    number: i32,
    mut printed: Printed,
) -> Start {
    for target in targets.iter().filter(|_| number != PROBE) {
        // A server's workers follow their master.
        let follows =
            targets.iter().any(|other| other.pid == target.parent && other.name() == target.name());
        if !system.user().is_root() {
            printed.err += &format!("bash: kill: ({}) - Operation not permitted\n", target.pid);
            printed.status = 1;
        } else if send(system, target.pid, number) {
            system.report(Report::Changed);
        } else if !follows {
            let what = format!("kill -{} {} ({})", signal::name(number), target.pid, target.name());
            printed.notes.push(api::not_modelled_but(what, note!("note.host.signals")));
            printed.status = 1;
        }
    }
    Start::Done(printed)
}

/// False if the lab does not know what the signal does to that process.
fn send(system: &mut System<'_>, pid: u32, number: i32) -> bool {
    match (pid, number) {
        (DOCKERD_PID, SIGKILL) => system.kill_docker().is_ok(),
        (DOCKERD_PID, SIGINT | SIGTERM) => system.stop_docker().is_ok(),
        (DOCKERD_PID, SIGHUP) => {
            system.change(Change::ReloadDockerSettings);
            true
        }
        _ => !STOPPING.contains(&number) && system.signal_container(pid, number),
    }
}
