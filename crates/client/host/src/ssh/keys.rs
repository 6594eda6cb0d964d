//! `ssh-keygen` and `ssh-copy-id`. The keys are the lab's own, and open no real server.

use super::{Login, authorized, log_in, usual_keys};
use crate::system::{Report, System};
use crate::{Start, done, failed, lacking, machine, refused};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use lab::Printed;
use os::getopt::{Args, Opt};
use os::options;
use serde::{Deserialize, Serialize};

const KEYGEN: &[Opt] = options! {
    "-t": Value, "-f": Value, "-N" "-P": Value, "-C": Value, "-b": Value, "-a": Value, "-q",
    "-o", "-m": Value,
};
const COPY_ID: &[Opt] = options! { "-i": Value, "-o": Value, "-p": Value, "-f" };

/// What the file of a private key holds.
#[derive(Serialize, Deserialize)]
pub(super) struct PrivateKey {
    /// The public key's type and text, without its comment.
    pub(super) public: String,
    pub(super) has_passphrase: bool,
}

impl PrivateKey {
    pub(super) fn read(text: &str) -> Option<Self> {
        postcard::from_bytes(&STANDARD.decode(text.lines().nth(1)?).ok()?).ok()
    }

    fn text(&self) -> String {
        let body = STANDARD.encode(postcard::to_vec(self).unwrap_or_default());
        let [begin, end] = ["BEGIN", "END"].map(|it| format!("-----{it} OPENSSH PRIVATE KEY-----"));
        format!("{begin}\n{body}\n{end}\n")
    }
}

pub(crate) fn ssh_keygen(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let on = system.machine();
    let args = Args::new(&exec.argv[1..], KEYGEN);
    if let Some(option) = args.unknown() {
        // `-R` forgets a host's old key. No key changes in the lab, so a script may go on.
        let status = i32::from(option.name != "-R");
        return refused(api::not_modelled(format!("ssh-keygen {}", option.name)), status);
    }
    let kind = args.value("-t").unwrap_or("rsa");
    let start = match kind {
        _ if !args.rest.is_empty() => return failed("Too many arguments.\n", 1),
        "ed25519" => "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAA",
        "rsa" => "ssh-rsa AAAAB3NzaC1yc2EAAAADAQAB",
        "ecdsa" => "ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYA",
        _ => return failed(format!("unknown key type {kind}\n"), 255),
    };
    let file =
        args.value("-f").map_or_else(|| format!("{}/.ssh/id_{kind}", system.home()), str::to_owned);
    let path = os::absolute(&exec.cwd, &file);
    if system.text_of(on, &path).is_some() {
        return failed(format!("{file} already exists.\nOverwrite (y/n)? n\n"), 1);
    }
    // The time stays out of the key, so that a pasted key still fits when a work is replayed.
    let made = &mut system.units_mut().keys_made;
    *made += 1;
    let (made, seed) = (*made, system.lab().config().seed);
    let part = |part| support::fnv(format!("{part} {made} {} {seed} {path}", on.0).as_bytes());
    let bytes: Vec<u8> = (0..5).flat_map(|it| part(it).to_be_bytes()).take(33).collect();
    let key = PrivateKey {
        public: [start, &STANDARD.encode(bytes)].concat(),
        has_passphrase: args.value("-N").is_some_and(|it| !it.is_empty()),
    };
    let owner = format!("{}@{}", system.user().name, machine::facts(system.lab(), on).hostname);
    let public = format!("{} {}\n", key.public, args.value("-C").unwrap_or(&owner));
    let saved = system
        .put_text(on, &path, &key.text(), 0o600)
        .and_then(|()| system.put_text(on, &format!("{path}.pub"), &public, 0o644));
    match saved {
        Err(why) => failed(format!("Saving key \"{file}\" failed: {why}\n"), 1),
        Ok(()) if args.has("-q") => done(""),
        Ok(()) => Start::Done(Printed {
            out: format!(
                "Generating public/private {kind} key pair.\nYour identification has been \
                 saved in {file}\nYour public key has been saved in {file}.pub\n"
            ),
            notes: vec![api::note!("note.host.keys")],
            ..Printed::default()
        }),
    }
}

pub(crate) fn ssh_copy_id(system: &mut System<'_>, exec: &sh::Exec) -> Start {
    let args = Args::new(&exec.argv[1..], COPY_ID);
    if args.unknown().is_some() {
        return lacking(&exec.argv.join(" "));
    }
    let [target] = &args.rest[..] else {
        return failed("Usage: ssh-copy-id [-f] [-i identity_file] [user@]hostname\n", 1);
    };
    let said = |text: &str| format!("/usr/bin/ssh-copy-id: {text}\n");
    let files = args.value("-i").map_or_else(|| usual_keys(system), |file| vec![file.to_owned()]);
    let public = |file: &str| {
        let path = os::absolute(&exec.cwd, file.trim_end_matches(".pub")) + ".pub";
        Some((system.text_of(system.machine(), &path)?, path))
    };
    let Some((key, path)) = files.iter().map(String::as_str).find_map(public) else {
        return failed(said("ERROR: No identities found"), 1);
    };
    let mut login = Login::new(system, target, &args, &exec.cwd);
    login.keys = usual_keys(system);
    let private = path.trim_end_matches(".pub").to_owned();
    login.keys.retain(|file| *file != private);
    login.keys.push(private);
    let server = match log_in(system, &login).and_then(|it| it.for_program("ssh-copy-id")) {
        Ok(server) => server,
        Err(refusal) => return refusal.into(),
    };
    let list = authorized::path(&server.account);
    let source = said(&format!("INFO: Source of key(s) to be installed: \"{path}\""));
    system.report(Report::Stderr(source));
    let known = system.text_of(server.machine, &list).unwrap_or_default();
    if known.lines().any(|line| line == key.trim_end()) {
        let err =
            said("WARNING: All keys were skipped because they already exist on the remote system.");
        return failed(err, 0);
    }
    let all: String = known.lines().chain(key.lines()).flat_map(|it| [it, "\n"]).collect();
    let write = |system: &mut System<'_>| system.put_text(server.machine, &list, &all, 0o600);
    if let Err(why) = system.as_user(&server.account.user, write) {
        return failed(format!("cat: write error: {why}\n"), 1);
    }
    let out = format!(
        "\nNumber of key(s) added: 1\n\nNow try logging into the machine, with:   \
         \"ssh '{target}'\"\nand check to make sure that only the key(s) you wanted \
         were added.\n\n"
    );
    done(out)
}
