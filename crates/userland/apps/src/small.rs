//! Programs without a state: entry scripts, a text, `env`, `kill`, `su`, `mount`, `busybox`.

use super::program::{Cx, Program};
use super::{Input, Step};
use os::{FileAnswer, FileAsk, signal};

/// How long `app-flask-teste:bad` lived in the recordings, in microseconds.
const FAILS_AFTER_US: u64 = 500_000;

/// Arguments that entry scripts take for their server's, beside options.
const SERVER_FILES: [&str; 4] = [".conf", ".yml", ".yaml", ".js"];

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Small {
    /// Runs its arguments. Options alone are those of the command that it holds, if any.
    Entry(String),
    /// Says something and ends; with an error it takes a moment to find out.
    Says { text: String, code: i32 },
    /// `env`: the environment in its own order, which a shell does not keep.
    Environment,
    /// `kill`, which asks for more than a shell can do.
    Kill,
    /// `su`: a shell of another user.
    Su,
    /// `mount`, which only lists what is mounted.
    Mount,
    /// `busybox APPLET`
    BusyBox,
}

impl Program for Small {
    fn resume(&mut self, cx: &mut Cx<'_>, input: Input) {
        match (&*self, input) {
            (Self::Entry(server), Input::Start) => enter(cx, server),
            (Self::Environment, Input::Start) => {
                for (key, value) in &cx.place.env {
                    cx.out(format!("{key}={value}\n"));
                }
                cx.exit(0);
            }
            (Self::Su, Input::Start) => su(cx),
            (Self::BusyBox, Input::Start) => run_applet(cx),
            (Self::Mount, Input::Start) => {
                let number = cx.number();
                cx.step(Step::File(number, FileAsk::Read("/proc/mounts".to_owned()), cx.user()));
            }
            (Self::Mount, Input::File(_, table)) => list_mounts(cx, &table),
            (Self::Kill, Input::Start) => cx.steps = kill(cx.args()),
            (Self::Says { text, code: 0 }, Input::Start) => {
                cx.out(text);
                cx.exit(0);
            }
            (Self::Says { .. }, Input::Start) => cx.sleep(FAILS_AFTER_US),
            (Self::Says { text, code }, Input::Timer) => cx.fail(*code, text),
            _ => {}
        }
    }
}

fn enter(cx: &mut Cx<'_>, server: &str) {
    let mut words: Vec<String> = cx.args().iter().skip_while(|w| *w == "--").cloned().collect();
    let is_own = |w: &String| w.starts_with('-') || SERVER_FILES.iter().any(|end| w.ends_with(end));
    if words.first().is_none_or(is_own) {
        words.splice(0..0, server.split_whitespace().map(str::to_owned));
    }
    if words.is_empty() { cx.exit(0) } else { cx.exec(words) }
}

/// Ends a use of the program that the lab lacks.
fn refuse(cx: &mut Cx<'_>) {
    cx.complain(api::not_modelled(cx.argv.join(" ")));
    cx.exit(1);
}

fn run_applet(cx: &mut Cx<'_>) {
    let Some(path) = cx.args().first().filter(|word| !word.starts_with('-')) else {
        return refuse(cx);
    };
    let applet = path.rsplit('/').next().unwrap_or_default();
    if !sh::Base::of_image(cx.files).is_some_and(|base| base.has(applet)) {
        return cx.fail(127, format!("{applet}: applet not found\n"));
    }
    cx.exec(cx.args().to_vec());
}

/// `mount [-t TYPE,…]`
fn list_mounts(cx: &mut Cx<'_>, table: &FileAnswer) {
    let args = os::getopt::Args::new(cx.args(), os::options! { "-t" "--types": Value, "-l", "-v" });
    let FileAnswer::Bytes(table) = table else { return refuse(cx) };
    if args.unknown().is_some() || !args.rest.is_empty() {
        return refuse(cx);
    }
    let mut listed = String::new();
    for line in String::from_utf8_lossy(&table.to_vec()).lines() {
        let [device, place, kind, options, ..] = Vec::from_iter(line.split(' '))[..] else {
            continue;
        };
        if args.value("-t").is_none_or(|kinds| kinds.split(',').any(|wanted| wanted == kind)) {
            let place = place.replace("\\040", " ");
            listed += &format!("{device} on {place} type {kind} ({options})\n");
        }
    }
    cx.out(listed);
    cx.exit(0);
}

/// `su [-] [USER] [-c COMMAND]`
fn su(cx: &mut Cx<'_>) {
    let shell = if cx.files.exists("/bin/bash") { "bash" } else { "sh" };
    let (mut argv, mut user) = (vec![shell.to_owned()], "root".to_owned());
    let mut words = cx.args().iter();
    while let Some(word) = words.next() {
        match word.as_str() {
            "-c" => argv.extend([word].into_iter().chain(words.next()).cloned()),
            "-s" => drop(words.next()),
            option if option.starts_with('-') => {}
            _ => user.clone_from(word),
        }
    }
    if os::users::Account::find(cx.files, &user).is_none() {
        return cx.fail(1, format!("su: user {user} does not exist\n"));
    }
    // The accounts of an image have no password.
    if !cx.user().is_root() {
        return cx.fail(1, "su: Authentication failure\n");
    }
    cx.next = Some((argv, cx.place_for(user)));
}

/// busybox's `kill`. Of a container's processes only the first can be reached, and the kernel
/// keeps from it what it could not survive.
fn kill(words: &[String]) -> Vec<Step> {
    let complain = |why: String| Step::Err(format!("kill: {why}\n").into_bytes());
    let option = words.first().and_then(|word| word.strip_prefix('-'));
    let (signal, targets) = match (option, words) {
        (Some("s"), [_, signal, targets @ ..]) => (signal.as_str(), targets),
        (Some(signal), [_, targets @ ..]) => (signal, targets),
        _ => ("TERM", words),
    };
    let Some(number) = signal::number(signal) else {
        return vec![complain(format!("bad signal name '{signal}'")), Step::Exit(1)];
    };
    if targets.is_empty() {
        return vec![complain("you need to specify whom to kill".to_owned()), Step::Exit(1)];
    }
    let mut status = 0;
    let mut steps = Vec::new();
    for target in targets {
        match target.parse::<u32>() {
            Ok(1) if matches!(number, 9 | 19) => {}
            Ok(1) => steps.push(Step::Signal(number)),
            Ok(pid) => {
                steps.push(complain(format!("can't kill pid {pid}: No such process")));
                status = 1;
            }
            Err(_) => {
                steps.push(complain(format!("bad pid '{target}'")));
                status = 1;
            }
        }
    }
    steps.push(Step::Exit(status));
    steps
}
