//! `crontab`: lists, installs, edits and removes a user's table.

use super::USER_TABLES;
use super::table::{self, Mistake};
use crate::system::{Report, System};
use crate::{Program, Start, done, failed, lacking, script};
use lab::Printed;
use os::getopt::{Args, Opt};
use os::options;

const OPTIONS: &[Opt] = options! { "-l", "-e", "-r", "-u": Value };

/// `crontab -e` lets an editor change a copy, and installs that. `$1` is the user.
const EDIT: &str = r#"copy=/tmp/crontab.$$
if ! crontab -u $1 -l > $copy 2> /dev/null; then
    echo "no crontab for $1 - using an empty one" >&2
    printf '\n# m h  dom mon dow   command\n' > $copy
fi
before=$(cat $copy)
${VISUAL:-${EDITOR:-nano}} $copy || { rm $copy; exit 1; }
if [ "$before" = "$(cat $copy)" ]; then
    echo 'No modification made' >&2
else
    echo 'crontab: installing new crontab' >&2
    crontab -u $1 $copy || { echo "crontab: edits left in $copy" >&2; exit 1; }
fi
rm $copy"#;

pub(crate) fn crontab(system: &mut System<'_>, exec: &sh::Exec, is_piped: bool) -> Start {
    let on = system.machine();
    let args = Args::new(&exec.argv[1..], OPTIONS);
    if args.unknown().is_some() {
        return lacking(&exec.argv.join(" "));
    }
    let owner = args.value("-u").unwrap_or(&exec.user.name);
    if owner != exec.user.name && !exec.user.is_root() {
        return failed("must be privileged to use -u\n", 1);
    }
    if system.account(on, owner).is_none() {
        return failed(format!("crontab:  user `{owner}' unknown\n"), 1);
    }
    let (path, no_table) =
        (format!("{USER_TABLES}/{owner}"), || failed(format!("no crontab for {owner}\n"), 1));
    if args.has("-e") {
        return script(EDIT, &[owner]);
    }
    if args.has("-l") {
        return system.text_of(on, &path).map_or_else(no_table, done);
    }
    if args.has("-r") {
        let now = system.lab().now();
        if system.files_mut().is_none_or(|it| it.remove_file(&path, now).is_err()) {
            return no_table();
        }
        system.report(Report::Changed);
        return done("");
    }
    match args.operand(0) {
        "" | "-" if is_piped => {
            Start::Runs(Program::Crontab { on, owner: owner.to_owned(), text: Vec::new() })
        }
        "" | "-" => {
            let instead = api::note!("note.use", tool = "`crontab -e`");
            crate::refused(api::not_modelled_but("crontab < /dev/tty", instead), 1)
        }
        file => match system.text_of(on, &os::absolute(&exec.cwd, file)) {
            Some(text) => Start::Done(install_crontab(system, owner, file, &text)),
            None => failed(format!("{file}: No such file or directory\n"), 1),
        },
    }
}

/// Replaces a user's table, unless the text has a mistake.
pub fn install_crontab(system: &mut System<'_>, owner: &str, file: &str, text: &str) -> Printed {
    let (on, path) = (system.machine(), format!("{USER_TABLES}/{owner}"));
    let err = match table::read(text, Some(owner), &|_| true) {
        // The program is setgid, so it may write where its user may not.
        Ok(_) => match system
            .as_user(&os::users::User::root(), |it| it.put_text(on, &path, text, 0o600))
        {
            Ok(()) => return Printed::default(),
            Err(why) => format!("crontab: {path}: {why}\n"),
        },
        Err(Mistake::Bad { line, part }) => {
            format!("\"{file}\":{line}: bad {part}\nerrors in crontab file, can't install.\n")
        }
        Err(Mistake::NoLastNewline) => {
            "new crontab file is missing newline before EOF, can't install.\n".to_owned()
        }
    };
    Printed { err, status: 1, ..Printed::default() }
}
