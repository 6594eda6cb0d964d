//! `crontab`: lists, installs, edits and removes root's table.

use super::ROOTS_TABLE;
use super::table::{self, Mistake};
use crate::host::system::{Report, System};
use crate::host::{Start, done, failed, lacking, script};
use crate::session::Program;
use lab::Printed;
use os::getopt::{Args, Opt};
use os::options;

const OPTIONS: &[Opt] = options! { "-l", "-e", "-r", "-u": Value };
const NO_TABLE: &str = "no crontab for root\n";

/// `crontab -e` lets an editor change a copy, and installs that.
const EDIT: &str = r#"copy=/tmp/crontab.$$
if ! crontab -l > $copy 2> /dev/null; then
    echo 'no crontab for root - using an empty one' >&2
    printf '\n# m h  dom mon dow   command\n' > $copy
fi
before=$(cat $copy)
${VISUAL:-${EDITOR:-nano}} $copy || { rm $copy; exit 1; }
if [ "$before" = "$(cat $copy)" ]; then
    echo 'No modification made' >&2
else
    echo 'crontab: installing new crontab' >&2
    crontab $copy || { echo "crontab: edits left in $copy" >&2; exit 1; }
fi
rm $copy"#;

pub(in crate::host) fn crontab(system: &mut System<'_>, exec: &sh::Exec, is_piped: bool) -> Start {
    let on = system.machine();
    let args = Args::new(&exec.argv[1..], OPTIONS);
    if args.unknown().is_some() || args.value("-u").unwrap_or(&exec.user) != "root" {
        return lacking(&exec.argv.join(" "));
    }
    if args.has("-e") {
        return script(EDIT, &[]);
    }
    if args.has("-l") {
        return system.text_of(on, ROOTS_TABLE).map_or_else(|| failed(NO_TABLE, 1), done);
    }
    if args.has("-r") {
        let now = system.lab().now();
        if system.files_mut().is_none_or(|it| it.remove_file(ROOTS_TABLE, now).is_err()) {
            return failed(NO_TABLE, 1);
        }
        system.report(Report::Changed);
        return done("");
    }
    match args.operand(0) {
        "" | "-" if is_piped => Start::Runs(Program::Crontab { on, text: Vec::new() }),
        "" | "-" => {
            let instead = api::note!("note.use", tool = "`crontab -e`");
            crate::host::refused(api::not_modelled_but("crontab < /dev/tty", instead), 1)
        }
        file => match system.text_of(on, &os::absolute(&exec.cwd, file)) {
            Some(text) => Start::Done(install_crontab(system, file, &text)),
            None => failed(format!("{file}: No such file or directory\n"), 1),
        },
    }
}

/// Replaces root's table, unless the text has a mistake.
pub(crate) fn install_crontab(system: &mut System<'_>, file: &str, text: &str) -> Printed {
    let err = match table::read(text, Some("root")) {
        Ok(_) => match system.put_text(system.machine(), ROOTS_TABLE, text, 0o600) {
            Ok(()) => return Printed::default(),
            Err(why) => format!("crontab: {ROOTS_TABLE}: {why}\n"),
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
