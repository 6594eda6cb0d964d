//! `sudo` as Debian sets it up, and a machine's `su` and `newgrp`: another identity, and another
//! environment.
//!
//! **Left out:** passwords. The lab types one, and says so.

mod options;
mod policy;

use crate::env::{Env, Kind};
use crate::frames::restore;
use crate::shell::Shell;
use crate::step::{Answer, Ask};
use crate::thread::{Caller, Frame, Run, Thread};
use crate::tool::Flow;
use api::Complaint;
use options::Wish;
use os::users::{Account, ROOT_PATH, group_id};
use os::{FileAnswer, FileAsk, FileTree};
use policy::Decision;

/// The variables that pass `env_reset`, beside those of the locale.
#[rustfmt::skip] // one name a line would fill half a page
const KEPT: &[&str] = &[
    "COLORS", "COLORTERM", "DISPLAY", "HOSTNAME", "LANG", "LANGUAGE", "LS_COLORS", "PS1", "PS2",
    "TERM", "TZ", "XAUTHORITY",
];

/// The shell's own commands that are programs too.
const PROGRAMS: &[&str] = &["echo", "false", "kill", "printf", "pwd", "test", "true"];

const ABOUT_CD: &str = "\nsudo: \"cd\" is a shell built-in command, it cannot be run directly.\n\
                        sudo: the -s option may be used to run a privileged shell.\n\
                        sudo: the -D option may be used to run a command in a specific directory.";

const NEEDS_PASSWORD: &str = "sudo: a password is required";
const NEEDS_TERMINAL: &str = "sudo: a terminal is required to read the password; either use the \
                              -S option to read from standard input or configure an askpass helper";

fn refuse(run: &mut Run, why: impl Into<Complaint>) -> Option<Flow> {
    run.complain(why);
    Some(Flow::Exit(1))
}

impl Shell {
    /// Makes the run that of the command behind `sudo` or `su`.
    pub(super) fn sudo(&mut self, id: u32, thread: &mut Thread, run: &mut Run) -> Option<Flow> {
        let (name, args) = run.words.split_first()?;
        let is_sudo = name == "sudo";
        let shell = if thread.env.kind == Kind::Ash { "sh" } else { "bash" };
        let wish = match name.as_str() {
            "sudo" => Wish::of_sudo(args, shell),
            "su" => Wish::of_su(args, shell),
            _ => Wish::of_su(std::slice::from_ref(&thread.env.user.name), shell),
        };
        let wish = match wish {
            Ok(wish) => wish,
            Err(text) => return refuse(run, text),
        };
        let Some(program) = wish.command.first() else { return Some(Flow::Exit(0)) };
        if super::NAMES.contains(&program.as_str()) && !PROGRAMS.contains(&program.as_str()) {
            let more = if program == "cd" { ABOUT_CD } else { "" };
            return refuse(run, format!("sudo: {program}: command not found{more}"));
        }
        let user = &wish.user;
        let mut files = FileTree::new();
        let account = match thread.answer.take() {
            _ if user == "root" && thread.env.user.is_root() => Some(Account::root()),
            None => return Some(Flow::Ask(Ask::File(FileAsk::Entry("/etc".into())))),
            Some(Answer::File(FileAnswer::Entry(etc))) => {
                files.show("/etc", &etc, self.now).ok().and_then(|()| Account::find(&files, user))
            }
            Some(_) => None,
        };
        let Some(mut account) = account else { return refuse(run, unknown_user(user, is_sudo)) };
        match self.authorize(&files, &thread.env, (&run.words, &wish), &mut account) {
            Ok(true) => run.complain(api::note!("note.sh.password")),
            Ok(false) => {}
            Err(why) => return refuse(run, why),
        }
        if let Some(text) =
            account.refusal().filter(|_| (!is_sudo || wish.login) && !wish.names_shell)
        {
            run.take(text.into(), Vec::new());
            return Some(Flow::Exit(1));
        }
        let env = &mut thread.env;
        let given = env.exported();
        restore(env, std::mem::take(&mut run.restore));
        let vars = std::mem::take(&mut env.vars);
        let caller = Caller { vars, user: env.user.clone(), cwd: env.cwd.clone() };
        thread.frames.push(Frame::Sudo(Box::new(caller)));
        if !wish.keeps_all {
            env.export("MAIL", format!("/var/mail/{user}"));
        }
        env.export("HOME", account.home.as_str());
        for (name, value) in given.into_iter().filter(|(name, _)| wish.keeps(name, is_sudo)) {
            env.export(&name, value);
        }
        become_user(env, &wish, account, is_sudo);
        run.words = wish.command;
        self.builtin(id, thread, run)
    }

    /// Whether the caller needs a password to take the account. `newgrp` changes its group.
    fn authorize(
        &self,
        files: &FileTree,
        env: &Env,
        (words, wish): (&[String], &Wish),
        account: &mut Account,
    ) -> Result<bool, Complaint> {
        let caller = &env.user;
        match words {
            _ if caller.is_root() => return Ok(false),
            [name, group @ ..] if name == "newgrp" => return join_group(files, account, group),
            [name, ..] if name == "su" => return Ok(true),
            _ => {}
        }
        let decision = policy::decide(files, caller, &wish.user, &wish.command);
        let (name, command) = (&caller.name, wish.command.join(" "));
        Err(match decision {
            Decision::Allowed { needs_password: false } => return Ok(false),
            Decision::Unsupported(rule) => api::not_modelled(format!("{rule} (sudoers)")).into(),
            _ if wish.never_asks => NEEDS_PASSWORD.into(),
            _ if !self.terminals.controlling && !wish.reads_password => {
                format!("{NEEDS_TERMINAL}\n{NEEDS_PASSWORD}").into()
            }
            Decision::Allowed { .. } => return Ok(true),
            Decision::Unlisted => format!("{name} is not in the sudoers file.").into(),
            Decision::Forbidden => {
                let (target, host) = (&wish.user, env.get("HOSTNAME").unwrap_or_default());
                let refusal = format!("Sorry, user {name} is not allowed to execute '{command}'");
                format!("{refusal} as {target} on {host}.").into()
            }
        })
    }
}

impl Wish {
    fn keeps(&self, name: &str, is_sudo: bool) -> bool {
        self.keeps_all
            || self.kept.iter().any(|kept| kept == name)
            || if is_sudo {
                KEPT.contains(&name) || name.starts_with("LC_")
            } else {
                matches!(name, "TERM" | "HOSTNAME")
            }
    }
}

fn unknown_user(user: &str, is_sudo: bool) -> String {
    if is_sudo {
        return format!(
            "sudo: unknown user {user}\nsudo: error initializing audit plugin sudoers_audit"
        );
    }
    format!(
        "su: user {user} does not exist or the user entry does not contain all the required fields"
    )
}

/// Makes a group that the account has, by now, its first one.
fn join_group(
    files: &FileTree,
    account: &mut Account,
    words: &[String],
) -> Result<bool, Complaint> {
    let Some(group) = words.iter().find(|word| *word != "-") else { return Ok(false) };
    let id = group_id(files, group).ok_or(format!("newgrp: group '{group}' does not exist"))?;
    let user = &mut account.user;
    if !user.is_in(id) {
        return Err("Invalid password.".into());
    }
    user.groups.push(std::mem::replace(&mut user.gid, id));
    Ok(false)
}

/// Sets what the new user has whatever the caller had.
fn become_user(env: &mut Env, wish: &Wish, account: Account, is_sudo: bool) {
    let (path, home) = (if is_sudo { ROOT_PATH } else { account.path() }, account.home);
    let before = std::mem::replace(&mut env.user, account.user);
    let shell = if env.kind == Kind::Ash { "/bin/sh" } else { "/bin/bash" };
    for (name, value) in [("LOGNAME", &*wish.user), ("USER", &wish.user), ("SHELL", shell)] {
        env.export(name, value);
    }
    if is_sudo || wish.login {
        env.export("PATH", path);
    }
    if is_sudo {
        let folder =
            if wish.command.first().is_some_and(|it| it.contains('/')) { "" } else { "/usr/bin/" };
        env.export("SUDO_COMMAND", format!("{folder}{}", wish.command.join(" ")));
        env.export("SUDO_UID", before.uid.to_string());
        env.export("SUDO_GID", before.gid.to_string());
        env.export("SUDO_USER", before.name);
    }
    if wish.sets_home {
        env.export("HOME", home.as_str());
    }
    if wish.login {
        env.export("PWD", home.as_str());
        env.cwd = home;
    }
    for (name, value) in &wish.assigned {
        env.export(name, value.as_str());
    }
}
