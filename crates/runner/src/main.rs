//! `enxame`: the native program.

use anyhow::{Context, Result};
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use runner::attempts;
use runner::teach::{self, Teach};
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;

/// Docker Swarm laboratory: the program for instructors and CI.
#[derive(Parser)]
#[command(name = "enxame", version)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    #[command(flatten)]
    Teach(Teach),
    /// Play what learners do wrong, and print what they are told
    Attempts {
        /// One object an attempt on stdout
        #[arg(long)]
        json: bool,
        /// Where your lessons are, if not beside the file; those of the course are known
        #[arg(long, default_value = "lessons")]
        lessons: PathBuf,
        /// One attempt a line: {"lesson", "step", "do": [["node1", "docker …"]], "cause"}
        file: PathBuf,
    },
    #[command(flatten)]
    Rig(rig::Command),
    /// Print this program's manual page, or a command's, for `man -l -`
    Man {
        /// A command
        command: Option<String>,
    },
}

/// The program's flags and help. Clap lists all subcommands under one heading, so each of the two
/// lists is rendered by itself and put into the template.
fn described() -> clap::Command {
    let cli = Cli::command();
    let list = |for_teachers: bool| {
        let all = cli.get_subcommands();
        let chosen = all.filter(|it| Teach::has_subcommand(it.get_name()) == for_teachers);
        let list = clap::Command::new("list").disable_help_subcommand(for_teachers);
        list.subcommands(chosen.cloned()).help_template("{subcommands}").render_help().to_string()
    };
    let (teachers, others) = (list(true), list(false));
    cli.help_template(format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\nCommands for teachers:\n{teachers}\n\
         Other commands, mostly for developers:\n{others}\nOptions:\n{{options}}"
    ))
}

fn main() -> ExitCode {
    let cli = Cli::from_arg_matches(&described().get_matches());
    match run(cli.unwrap_or_else(|error| error.exit())) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(error) => {
            // the standard error of a program that cannot go on may itself be gone
            let _ = writeln!(std::io::stderr(), "enxame: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run(cli: Cli) -> Result<bool> {
    let mut out = std::io::stdout().lock();
    match cli.command {
        Command::Teach(command) => teach::run(&mut out, command),
        Command::Attempts { json, lessons, file } => attempts::run(&mut out, json, &lessons, &file),
        Command::Rig(command) => rig::run(&mut out, command),
        Command::Man { command } => manual(&mut out, command.as_deref()).map(|()| true),
    }
}

/// A manual page, made of the same texts as `--help`.
fn manual(out: &mut impl Write, command: Option<&str>) -> Result<()> {
    let mut cli = Cli::command();
    cli.build();
    let page = match command {
        Some(name) => cli.find_subcommand(name).with_context(|| format!("no command `{name}`"))?,
        None => &cli,
    };
    let name = page.get_display_name().unwrap_or("enxame").to_owned();
    clap_mangen::Man::new(page.clone()).title(name).render(out)?;
    Ok(())
}
