//! Prints `--help` in the reader's language.
//!
//! clap has no setting for some of its own words, such as `[default:`, so they are replaced in the
//! rendered text.

use clap::error::ErrorKind;
use locale::say;
use std::io::{self, Write};
use std::process::ExitCode;

/// Prints the help that `error` carries and returns the exit status, or `None` for other errors.
pub(crate) fn print(error: &clap::Error) -> Option<ExitCode> {
    if error.kind() == ErrorKind::DisplayHelp {
        // clap removes the styles if the output is not a terminal.
        let help = translated(error.render().ansi().to_string());
        let _ = clap::Command::new("enxame").override_help(help).print_help();
        return Some(ExitCode::SUCCESS);
    }
    if error.kind() == ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand {
        let _ = write!(io::stderr(), "{}", translated(error.render().to_string()));
        return Some(ExitCode::from(2));
    }
    None
}

fn translated(help: String) -> String {
    // A phrase comes before the shorter ones that it contains.
    let phrases = [
        ("Usage:", say!("enxame.help.heading.usage")),
        ("Arguments:", say!("enxame.help.heading.arguments")),
        ("Options:", say!("enxame.help.heading.options")),
        ("Possible values:", say!("enxame.help.heading.values")),
        ("[default:", format!("[{}", say!("enxame.help.default"))),
        ("[possible values:", format!("[{}", say!("enxame.help.values"))),
        ("Print help (see more with '--help')", say!("enxame.help.help.short")),
        ("Print help (see a summary with '-h')", say!("enxame.help.help.long")),
        ("Print help for the subcommand(s)", say!("enxame.help.man.command")),
        ("Print help", say!("enxame.help.help")),
        ("Print version", say!("enxame.help.version")),
        (
            "Print this message or the help of the given subcommand(s)",
            say!("enxame.help.help.command"),
        ),
    ];
    phrases.iter().fold(help, |help, (english, own)| help.replace(english, own))
}
