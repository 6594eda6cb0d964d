//! The harness's subcommands, as one group that the program `enxame` mounts.

use crate::{bench, cases, replay, transcript};
use anyhow::Result;
use clap::Subcommand;
use std::io::Write;
use std::path::PathBuf;

/// What a developer of the simulator can ask for.
#[derive(Subcommand)]
pub enum Command {
    /// Play recordings of a real Docker and compare
    Replay {
        /// One object a command step on stdout, in file order
        #[arg(long)]
        json: bool,
        /// Show so many differences of each file
        #[arg(long, default_value_t = 0)]
        show: usize,
        /// How the replay varies its draws and times.
        #[command(flatten)]
        course: replay::Course,
        /// Files
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Play transcripts and print them with the lab's answers
    #[command(after_help = "\
A transcript has commands as `node1$ docker node ls`, their output below, and verbs such as
`@lab managers=1 workers=2` and `@wait 5s`.")]
    Transcript {
        /// Write the answers into the files instead
        #[arg(long)]
        write: bool,
        /// Files of the form of `tests/docker/transcripts`
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Play facts about a swarm, written down as data
    Cases {
        /// One object a case on stdout
        #[arg(long)]
        json: bool,
        /// Files of the form of `tests/docker/scheduler-cases.json`
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// The docker commands and flags: modelled, without effect (accepted, noted), or not modelled
    Coverage {
        /// One object a row on stdout
        #[arg(long)]
        json: bool,
    },
    /// Measure the simulation; one object a figure on stdout
    Bench {
        /// `scheduler`, `idle`, `scale`, `growth`, `features`, or one piece as
        /// `scheduler/WORKLOAD`
        #[arg(required = true)]
        names: Vec<String>,
    },
}

/// Carries out a command, and returns whether all is well.
///
/// # Errors
/// When a file cannot be read or written, or is not what it should be.
pub fn run(out: &mut impl Write, command: Command) -> Result<bool> {
    match command {
        Command::Replay { json, show, course, files } => {
            replay::command::run(out, json, show, course, &files)
        }
        Command::Transcript { write, files } => transcript::run(out, write, &files),
        Command::Cases { json, files } => cases::run(out, json, &files),
        Command::Coverage { json } => coverage(out, json),
        Command::Bench { names } => bench::run(out, &names).map(|()| true),
    }
}

fn coverage(out: &mut impl Write, json: bool) -> Result<bool> {
    for docker::Coverage { command, flag, state, .. } in docker::commands() {
        if json {
            let row = serde_json::json!({ "command": command, "flag": flag, "state": state });
            writeln!(out, "{row}")?;
        } else {
            writeln!(out, "{state:13} docker {command} {flag}")?;
        }
    }
    Ok(true)
}
