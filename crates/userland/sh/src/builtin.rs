//! Commands that concern the shell itself: they run in it, at once.

mod declare;
pub(crate) mod names;
pub(crate) mod read;
mod settings;
mod sudo;

use super::env::Kind;
use super::frames::{Leave, leave};
use super::shell::{MAIN, Shell};
use super::step::Step;
use super::thread::{Frame, Job, Limit, Run, Thread, Wait};
use super::tool::Flow;

/// Names of the shell's own commands, for completion.
pub(crate) const NAMES: &[&str] = &[
    ".",
    ":",
    "alias",
    "bg",
    "break",
    "builtin",
    "cd",
    "command",
    "continue",
    "declare",
    "echo",
    "eval",
    "exec",
    "exit",
    "export",
    "false",
    "fg",
    "history",
    "jobs",
    "kill",
    "let",
    "local",
    "mapfile",
    "readarray",
    "printf",
    "pwd",
    "read",
    "readonly",
    "return",
    "set",
    "shift",
    "source",
    "test",
    "times",
    "trap",
    "true",
    "type",
    "ulimit",
    "umask",
    "unalias",
    "unset",
    "wait",
];

/// Commands that stand before another one (`sudo nohup timeout 5 …`) each take room on the stack.
const MAX_PREFIXES: u32 = 16;

impl Shell {
    /// Runs a built-in command that needs the shell; `None` for all others.
    pub(crate) fn builtin(&mut self, id: u32, thread: &mut Thread, run: &mut Run) -> Option<Flow> {
        run.prefixes += 1;
        if run.prefixes > MAX_PREFIXES {
            let why = api::not_modelled(crate::parse::deeper_than(MAX_PREFIXES));
            run.complain(why.behind(&thread.env.prefix()));
            return Some(Flow::Exit(2));
        }
        if thread.env.kind == Kind::Dash
            && let Some(refusal) = crate::dash::refuse(thread, run)
        {
            return Some(refusal);
        }
        let words = run.words.clone();
        let name = words.first().map_or("", String::as_str);
        let args: Vec<&str> = words.iter().skip(1).map(String::as_str).collect();
        let flow = match name {
            ":" => Flow::Exit(0),
            // `xargs` ends with the `exit` of a subshell, also where it is a program.
            "exit" | "logout" if self.is_program() && id == MAIN => return None,
            "exit" | "logout" => self.exit_builtin(id, thread, run, &args),
            "break" | "continue" => {
                let depth = args.first().and_then(|n| n.parse().ok()).unwrap_or(1);
                if !leave(thread, Leave::Loop { depth, again: name == "continue" }) {
                    let text = "only meaningful in a `for', `while', or `until' loop\n";
                    let text = format!("{}{name}: {text}", thread.env.prefix());
                    run.take(Vec::new(), text.into_bytes());
                }
                Flow::Exit(0)
            }
            "return" => {
                let status = args.first().and_then(|n| n.parse().ok()).unwrap_or(thread.env.status);
                if leave(thread, Leave::Call) {
                    Flow::Exit(status & 255)
                } else {
                    let text = "return: can only `return' from a function or sourced script\n";
                    let text = format!("{}{text}", thread.env.prefix());
                    run.take(Vec::new(), text.into_bytes());
                    Flow::Exit(2)
                }
            }
            "eval" => Flow::Eval(args.join(" ")),
            "exec" if args.is_empty() => {
                thread.fds = run.fds.clone();
                Flow::Exit(0)
            }
            "exec" | "command" | "builtin" | "nohup"
                if args.first().is_some_and(|a| !a.starts_with('-')) =>
            {
                return self.prefix_command(id, thread, run);
            }
            "time" if args.is_empty() => {
                run.take(Vec::new(), super::run::times(0).into_bytes());
                Flow::Exit(0)
            }
            "nohup" => {
                let why = match args.first().and_then(|arg| arg.chars().nth(1)) {
                    Some(option) => format!("invalid option -- '{option}'"),
                    None => "missing operand".to_owned(),
                };
                complain(run, "nohup", &why)
            }
            "sudo" if !self.options.without.contains(name) => return self.sudo(id, thread, run),
            // every image lacks some tool, and has a `su` of its own
            "su" if self.options.without.is_empty() => return self.sudo(id, thread, run),
            "newgrp" if self.options.without.is_empty() && !thread.env.user.is_root() => {
                return self.sudo(id, thread, run);
            }
            "timeout" => return self.timeout(id, thread, run),
            "export" | "declare" | "typeset" | "readonly" | "local" => {
                declare::declare(thread, run, name, &args)
            }
            "unset" => declare::unset(thread, run, &args),
            "set" => set(thread, run, &args),
            "shift" => {
                let n = args.first().and_then(|n| n.parse().ok()).unwrap_or(1);
                if n > thread.env.args.len() {
                    Flow::Exit(1)
                } else {
                    thread.env.args.drain(..n);
                    Flow::Exit(0)
                }
            }
            "trap" => trap(thread, run, &args),
            "alias" => alias(thread, run, &args),
            "unalias" => {
                if args.contains(&"-a") {
                    thread.env.aliases.clear();
                }
                for arg in &args {
                    thread.env.aliases.remove(*arg);
                }
                Flow::Exit(0)
            }
            "let" => {
                let mut value = 0;
                for arg in &args {
                    match super::arith::evaluate(arg, &mut thread.env) {
                        Ok(n) => value = n,
                        Err(error) => {
                            run.complain(error.behind("let: ").behind(&thread.env.prefix()));
                            return Some(Flow::Exit(1));
                        }
                    }
                }
                Flow::Exit(i32::from(value == 0))
            }
            "jobs" => {
                let mut text = String::new();
                for job in &self.jobs {
                    let mark = super::jobs::mark(&self.jobs, job.number);
                    text += &match args.first() {
                        Some(&"-p") => format!("{}\n", job.pid),
                        Some(&"-l") => super::jobs::long_line(job, mark),
                        Some(_) | None => super::jobs::line(job, mark),
                    };
                }
                run.take(text.into_bytes(), Vec::new());
                self.jobs.retain(|job| job.status.is_none());
                Flow::Exit(0)
            }
            // a subshell has no jobs to move
            "fg" | "bg" if id != MAIN => {
                let text = format!("{}{name}: no job control\n", thread.env.prefix());
                run.take(Vec::new(), text.into_bytes());
                return Some(Flow::Exit(1));
            }
            "fg" => return Some(self.fg(thread, run, &args)),
            "bg" => match self.job_of(&args) {
                // nothing here can be stopped and go on
                Some(number) => {
                    let prefix = thread.env.prefix();
                    let text = format!("{prefix}bg: job {number} already in background\n");
                    run.take(Vec::new(), text.into_bytes());
                    Flow::Exit(0)
                }
                None => self.no_job(thread, run, "bg", &args),
            },
            "wait" => return Some(self.wait(id, thread, run, &args)),
            "kill" if args.iter().any(|a| a.starts_with('%') || self.is_pid_of_job(a)) => {
                self.kill(thread, run, &args)
            }
            "umask" | "ulimit" | "stty" => settings::answer(run, name, &args),
            "shopt" | "disown" if thread.env.kind == Kind::Bash => {
                settings::answer(run, name, &args)
            }
            _ => return None,
        };
        Some(flow)
    }

    fn exit_builtin(&mut self, id: u32, thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
        let status = match args.first().map(|text| text.parse::<i32>()) {
            None => thread.env.status,
            Some(Ok(status)) => status & 255,
            Some(Err(_)) => {
                let text = format!(
                    "{}exit: {}: numeric argument required\n",
                    thread.env.prefix(),
                    args.first().unwrap_or(&"")
                );
                run.take(Vec::new(), text.into_bytes());
                2
            }
        };
        self.exit(id, thread, status);
        Flow::Exit(status)
    }

    /// `command x`, `exec x`: the rest is the command.
    fn prefix_command(&mut self, id: u32, thread: &mut Thread, run: &mut Run) -> Option<Flow> {
        let name = run.words.remove(0);
        if name == "exec" {
            self.exit(id, thread, 0);
        }
        self.builtin(id, thread, run)
    }

    /// `timeout 5 x`: the rest is the command, and it ends when its time is over.
    fn timeout(&mut self, id: u32, thread: &mut Thread, run: &mut Run) -> Option<Flow> {
        let mut words = run.words.iter().skip(1).peekable();
        while let Some(option) = words.next_if(|word| word.starts_with('-')) {
            if matches!(option.as_str(), "-s" | "-k" | "--signal" | "--kill-after") {
                words.next();
            }
        }
        let limit = words.next().cloned().unwrap_or_default();
        let command: Vec<String> = words.cloned().collect();
        if command.is_empty() {
            return Some(complain(run, "timeout", "missing operand"));
        }
        let Some(us) = super::tool::misc::duration_us(&limit) else {
            let why = format!("invalid time interval '{limit}'");
            return Some(complain(run, "timeout", &why));
        };
        run.words = command;
        if us > 0 {
            run.limit = Some(Limit::Runs(self.alarm(id, us)));
        }
        self.builtin(id, thread, run)
    }

    fn job_of(&self, args: &[&str]) -> Option<u32> {
        match args.first() {
            None | Some(&"%%" | &"%+") => self.jobs.last().map(|job| job.number),
            Some(text) => {
                let n = text.trim_start_matches('%').parse::<u32>().ok()?;
                let by_pid = |job: &&super::thread::Job| !text.starts_with('%') && job.pid == n;
                let found = self.jobs.iter().find(|job| job.number == n || by_pid(job));
                found.map(|job| job.number)
            }
        }
    }

    fn is_pid_of_job(&self, word: &str) -> bool {
        self.jobs.iter().any(|job| job.status.is_none() && Ok(job.pid) == word.parse())
    }

    fn no_job(&self, thread: &Thread, run: &mut Run, name: &str, args: &[&str]) -> Flow {
        let what = args.first().unwrap_or(&"current");
        let text = format!("{}{name}: {what}: no such job\n", thread.env.prefix());
        run.take(Vec::new(), text.into_bytes());
        Flow::Exit(1)
    }

    fn fg(&mut self, thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
        let found = self.job_of(args).and_then(|n| self.jobs.iter().find(|job| job.number == n));
        let Some(job) = found.cloned() else { return self.no_job(thread, run, "fg", args) };
        run.take(format!("{}\n", job.text).into_bytes(), Vec::new());
        self.foreground = Some(job.number);
        // waits below the frame of this command, which ends now
        thread.frames.push(Frame::Foreground(job.number));
        thread.frames.push(Frame::Members(vec![job.thread]));
        Flow::Exit(0)
    }

    fn wait(&mut self, id: u32, thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
        for job in &mut self.jobs {
            job.killed = false;
        }
        let number = self.job_of(args);
        let chosen = |job: &&Job| args.is_empty() || Some(job.number) == number;
        let own = self.jobs.iter().filter(|job| job.parent == id);
        let wanted: Vec<u32> = own.filter(chosen).map(|job| job.thread).collect();
        if wanted.is_empty() {
            let Some(what) = args.first() else { return Flow::Exit(0) };
            if what.starts_with('%') {
                self.no_job(thread, run, "wait", args);
            } else {
                let prefix = thread.env.prefix();
                let text = format!("{prefix}wait: pid {what} is not a child of this shell\n");
                run.take(Vec::new(), text.into_bytes());
            }
            return Flow::Exit(127);
        }
        if args.is_empty() {
            thread.frames.push(Frame::WaitedForAll);
        }
        thread.frames.push(Frame::Members(wanted));
        Flow::Exit(0)
    }

    fn kill(&mut self, thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
        let status = match args.first().map(|signal| signal.trim_start_matches("-SIG")) {
            Some("-9" | "-KILL" | "KILL") => 137,
            Some("-2" | "-INT" | "INT") => 130,
            Some(_) | None => 143,
        };
        for target in args.iter().filter(|arg| !arg.starts_with('-')) {
            let target = std::slice::from_ref(target);
            let Some(number) = self.job_of(target) else {
                return self.no_job(thread, run, "kill", target);
            };
            self.kill_job(number, status);
        }
        Flow::Exit(0)
    }

    /// Ends the threads of a job, and programs of the host with them.
    fn kill_job(&mut self, number: u32, status: i32) {
        let ids: Vec<u32> =
            self.threads.iter().filter(|(_, t)| t.job == Some(number)).map(|(id, _)| *id).collect();
        for id in ids {
            let Some(thread) = self.threads.remove(&id) else { continue };
            if let Some(Frame::Run(run)) = thread.frames.last()
                && let super::thread::Prog::Child { ticket, .. } = run.prog
            {
                self.steps.push(Step::Terminate(ticket));
            }
            if let Wait::Answer(ticket) = thread.wait {
                self.steps.push(Step::Cancel(ticket));
            }
            self.ended.insert(id, status);
        }
        for job in &mut self.jobs {
            if job.number == number {
                job.status = Some(status);
                job.killed = true;
            }
        }
    }
}

/// How coreutils' programs that run another one refuse.
fn complain(run: &mut Run, name: &str, why: &str) -> Flow {
    let text = format!("{name}: {why}\nTry '{name} --help' for more information.\n");
    run.take(Vec::new(), text.into_bytes());
    Flow::Exit(125)
}

/// The options of `set` that would change what a script does, and that the lab does not heed.
const UNHEEDED: &[&str] =
    &["C", "noclobber", "f", "noglob", "n", "noexec", "v", "verbose", "posix", "vi"];

fn set(thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
    if args.is_empty() {
        let vars = thread.env.vars.iter();
        let text: String =
            vars.map(|(name, var)| format!("{name}={}\n", declare::value(var))).collect();
        run.take(text.into_bytes(), Vec::new());
        return Flow::Exit(0);
    }
    // an option that is refused leaves the others as they were
    if args.first().is_some_and(|flags| flags.starts_with('-') && flags.ends_with('\r')) {
        return refuse_option(thread, run, '\r', "\r");
    }
    let mut rest = args.iter();
    while let Some(arg) = rest.next() {
        match *arg {
            "--" => {
                thread.env.args = rest.map(|a| (*a).to_owned()).collect();
                break;
            }
            flags if flags.starts_with(['-', '+']) => {
                let on = flags.starts_with('-');
                for c in flags.chars().skip(1) {
                    let letter = c.to_string();
                    // `-o pipefail`: the option's long name is the next word
                    let name = if c == 'o' { rest.next().copied().unwrap_or("") } else { &letter };
                    match name {
                        "a" | "allexport" => thread.env.allexport = on,
                        "e" | "errexit" => thread.env.errexit = on,
                        "u" | "nounset" => thread.env.nounset = on,
                        "x" | "xtrace" => thread.env.xtrace = on,
                        "pipefail" => thread.env.pipefail = on,
                        _ if name.ends_with('\r') => return refuse_option(thread, run, c, name),
                        "" => run.complain(api::not_modelled(format!("set {flags}"))),
                        _ if on && UNHEEDED.contains(&name) => {
                            let option = if c == 'o' { "-o " } else { "-" };
                            run.complain(api::without_effect(format!("set {option}{name}")));
                        }
                        _ => {}
                    }
                }
            }
            first => {
                thread.env.args =
                    std::iter::once(first).chain(rest.copied()).map(str::to_owned).collect();
                break;
            }
        }
    }
    Flow::Exit(0)
}

/// The words of `set` for a letter that it does not know, or for such a name behind `-o`.
fn refuse_option(thread: &Thread, run: &mut Run, letter: char, name: &str) -> Flow {
    let why = match (thread.env.kind, letter) {
        (Kind::Bash, 'o') => format!("{name}: invalid option name"),
        (Kind::Bash, _) => format!(
            "-{name}: invalid option\n\
             set: usage: set [-abefhkmnptuvxBCEHPT] [-o option-name] [--] [-] [arg ...]"
        ),
        (Kind::Ash | Kind::Dash, 'o') => format!("illegal option -o {name}"),
        (Kind::Ash | Kind::Dash, _) => format!("illegal option -{name}"),
    };
    run.take(Vec::new(), format!("{}set: {why}\n", thread.env.prefix()).into_bytes());
    Flow::Exit(2)
}

/// `trap ACTION SIGNAL…`: `-` takes it back, `EXIT` is the shell's end.
fn trap(thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
    let traps = &mut thread.env.traps;
    let [action, signals @ ..] = args else {
        let name = |number: &i32| match number {
            0 => "EXIT".to_owned(),
            number => format!("SIG{}", os::signal::name(*number)),
        };
        let line = |(number, text)| format!("trap -- '{text}' {}\n", name(number));
        let text: String = traps.iter().map(line).collect();
        run.take(text.into_bytes(), Vec::new());
        return Flow::Exit(0);
    };
    for signal in signals {
        let number = match *signal {
            "EXIT" | "0" => 0,
            name => os::signal::number(name).unwrap_or(-1),
        };
        if thread.env.kind == Kind::Dash && (number < 0 || signal.starts_with("SIG")) {
            run.complain(format!("trap: {signal}: bad trap"));
            return Flow::Exit(1);
        }
        if *action == "-" {
            traps.remove(&number);
        } else if number >= 0 {
            traps.insert(number, (*action).to_owned());
        } else {
            run.complain(api::without_effect(format!("trap … {signal}")));
        }
    }
    Flow::Exit(0)
}

fn alias(thread: &mut Thread, run: &mut Run, args: &[&str]) -> Flow {
    let mut status = 0;
    let mut out = String::new();
    if args.is_empty() {
        for (name, text) in &thread.env.aliases {
            out.push_str(&format!("alias {name}='{text}'\n"));
        }
    }
    for arg in args {
        match arg.split_once('=') {
            Some((name, text)) => {
                thread.env.aliases.insert(name.to_owned(), text.to_owned());
            }
            None => match thread.env.aliases.get(*arg) {
                Some(text) => out.push_str(&format!("alias {arg}='{text}'\n")),
                None => {
                    let text = format!("{}alias: {arg}: not found\n", thread.env.prefix());
                    run.take(Vec::new(), text.into_bytes());
                    status = 1;
                }
            },
        }
    }
    run.take(out.into_bytes(), Vec::new());
    Flow::Exit(status)
}
