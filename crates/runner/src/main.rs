//! `enxame`: the native program.

mod help;
mod output;

use anyhow::{Context, Result};
use clap::error::{ContextKind, ErrorKind};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use course::project::{self, VERSION};
use locale::{Language, say};
use output::Output;
use runner::attempts;
use runner::teach::{self, Teach};
use std::env;
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

#[derive(Parser)]
#[command(name = "enxame", version, about = say!("enxame.help.about"))]
struct Cli {
    #[command(subcommand)]
    command: Command,
    #[arg(long, global = true, value_name = "TAG", value_parser = language)]
    #[arg(help = say!("enxame.help.lang"))]
    lang: Option<Language>,
}

fn language(tag: &str) -> Result<Language, String> {
    let all = || Language::ALL.iter().map(|it| it.short()).collect::<Vec<_>>().join(", ");
    Language::known(tag).ok_or_else(|| say!("enxame.error.no-language", all = all()))
}

/// The language that `--lang` or `ENXAME_LANG` asks for. It is needed before clap reads the
/// arguments, because the help is written in it.
fn asked_language() -> Option<Language> {
    let args: Vec<_> = env::args_os().map(|it| it.to_string_lossy().into_owned()).collect();
    let mut words = args.iter().flat_map(|it| it.splitn(2, '='));
    let option = words.find(|it| *it == "--lang").and_then(|_| words.next()).map(str::to_owned);
    Language::known(&option.or_else(|| env::var("ENXAME_LANG").ok())?)
}

/// The system's language. One that names none, as a container or a CI job does, gets the course's.
fn system_language() -> Language {
    let names_one = |tag: &String| !["C", "POSIX", ""].contains(&tag.as_str());
    let tags: Vec<String> = sys_locale::get_locales().filter(names_one).collect();
    if tags.is_empty() {
        Language::default()
    } else {
        Language::preferred(tags.iter().map(|it| &**it))
    }
}

#[derive(Subcommand)]
enum Command {
    #[command(flatten)]
    Teach(Teach),
    #[command(about = say!("enxame.help.attempts"))]
    Attempts {
        #[arg(long, help = say!("enxame.help.attempts.json"))]
        json: bool,
        #[arg(long, default_value = "lessons", help = say!("enxame.help.attempts.lessons"))]
        lessons: PathBuf,
        #[arg(help = say!("enxame.help.attempts.file"))]
        file: PathBuf,
    },
    #[command(flatten)]
    Harness(harness::Command),
    #[command(about = say!("enxame.help.man"))]
    Man {
        #[arg(help = say!("enxame.help.man.command"))]
        command: Option<String>,
    },
}

/// The commands that the help shows, in the order of use: a lesson is played, written, handed out
/// and graded. All others are for the project's developers.
const SHOWN: [&str; 14] = [
    "play",
    "new",
    "record",
    "import",
    "check",
    "attempts",
    "translate",
    "export",
    "init",
    "site",
    "scorm",
    "grade",
    "rehearse",
    "man",
];

/// The commands that lead from nothing to a class's grades.
const WAY: &str = "new | record → check → site | scorm → grade";

/// The address of the guide's first page. A build that knows no repository gives its path.
fn guide() -> String {
    let page = say!("page.guide.path");
    project::link(&format!("blob/v{VERSION}/{page}")).unwrap_or(page)
}

/// What a command line lacks, in the reader's language, since clap speaks only English.
fn lacking(error: &clap::Error) -> Option<String> {
    if error.kind() == ErrorKind::MissingSubcommand {
        return Some(say!("enxame.error.missing-command"));
    }
    let arguments = error.get(ContextKind::InvalidArg)?;
    if error.kind() == ErrorKind::MissingRequiredArgument {
        return Some(say!("enxame.error.missing-argument", arguments));
    }
    let is_empty = error.get(ContextKind::InvalidValue)?.to_string().is_empty();
    (error.kind() == ErrorKind::InvalidValue && is_empty)
        .then(|| say!("enxame.error.missing-value", option = arguments))
}

/// The program's flags and help.
fn described() -> clap::Command {
    let sections = [
        "{about}\n".to_owned(),
        format!("{} {{usage}}\n", say!("enxame.help.heading.usage")),
        format!("{}\n  {WAY}\n", say!("enxame.help.heading.way")),
        format!("{}\n  {}\n", say!("enxame.help.heading.guide"), guide()),
        format!("{}\n{{subcommands}}\n", say!("enxame.help.heading.commands")),
        format!("{}\n{{options}}", say!("enxame.help.heading.options")),
    ];
    Cli::command().mut_subcommands(placed).help_template(sections.join("\n"))
}

fn placed(command: clap::Command) -> clap::Command {
    match SHOWN.iter().position(|name| *name == command.get_name()) {
        Some(place) => command.display_order(place),
        None => command.hide(true),
    }
}

fn main() -> ExitCode {
    let asked = asked_language();
    asked.unwrap_or_else(system_language).choose();
    let cli = match described().try_get_matches().and_then(|given| Cli::from_arg_matches(&given)) {
        Ok(cli) => cli,
        Err(error) => {
            if let Some(status) = help::print(&error) {
                return status;
            }
            let Some(message) = lacking(&error) else { error.exit() };
            let _ = writeln!(std::io::stderr(), "enxame: {message}");
            return ExitCode::from(2);
        }
    };
    if let (None, Ok(tag)) = (cli.lang, env::var("ENXAME_LANG"))
        && let (false, Err(why)) = (tag.is_empty(), language(&tag))
    {
        // Scripts that set it have always gone on, so this is no error.
        let warning = say!("enxame.error.language-ignored", tag, why);
        let _ = writeln!(std::io::stderr(), "enxame: {warning}");
    }
    // Spreadsheets and scripts read these tables, and must find the same columns on any computer.
    if matches!(&cli.command, Command::Teach(teach) if teach.writes_table()) {
        cli.lang.or(asked).unwrap_or_default().choose();
    }
    let mut out = Output::new();
    match run(&mut out, cli) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(_) if out.is_closed() => ExitCode::from(2),
        Err(error) => {
            // the standard error of a program that cannot go on may itself be gone
            let _ = writeln!(std::io::stderr(), "enxame: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run(out: &mut impl Write, cli: Cli) -> Result<bool> {
    match cli.command {
        Command::Teach(command) => teach::run(out, command),
        Command::Attempts { json, lessons, file } => attempts::run(out, json, &lessons, &file),
        Command::Harness(command) => harness::run(out, command),
        Command::Man { command } => manual(out, command.as_deref()).map(|()| true),
    }
}

/// A manual page, made of the same texts as `--help`.
fn manual(out: &mut impl Write, command: Option<&str>) -> Result<()> {
    let mut cli = described();
    cli.build();
    let page = match command {
        Some(name) => {
            cli.find_subcommand(name).with_context(|| say!("enxame.error.no-command", name))?
        }
        None => &cli,
    };
    let name = page.get_display_name().unwrap_or("enxame").to_owned();
    clap_mangen::Man::new(page.clone()).title(name).render(out)?;
    Ok(())
}
