//! A lesson on real machines: `enxame check --on` and `enxame play --on`.
//!
//! The lesson's own player judges. This module types the lines and tells it what Docker answers.
//!
//! | module | what it is |
//! |---|---|
//! | `calls` | the programs that a shell line calls |
//! | `plan` | what a run would do: its validation, and the user's consent |
//! | `files` | the lesson's files, and those that must not be overwritten |
//! | `link` | a script on a machine, through the teacher's command |
//! | `hosts` | the real machines behind the lesson's names and addresses |
//! | `typing` | one typed line, and the commands that ran in it |
//! | `survey` | the questions to the daemons, and their answers |
//! | `tables` | those answers under the columns of the check language |
//! | `site` | the machines as the player's world |
//! | `skips` | check lines that are left unjudged |
//! | `faults` | plugs and cables: a command of the teacher, or a person |
//! | `class` | a lesson under way: preparation, lines, waits |
//! | `validation` | `check --on` |

#![allow(clippy::disallowed_types, reason = "real machines live in real time")]

mod calls;
mod class;
mod faults;
mod files;
mod hosts;
mod kinds;
mod link;
mod plan;
mod site;
mod skips;
mod survey;
mod tables;
mod typing;
mod validation;

pub(crate) use class::Class;
pub(crate) use plan::Plan;
pub use validation::check;

use anyhow::{Context, ensure};
use locale::{say, text};

/// How real machines are reached, and what may be done to them.
#[derive(Clone, Debug, clap::Args)]
#[command(next_help_heading = text!("enxame.help.heading.real").read())]
pub struct Options {
    #[arg(long, value_name = "COMMAND", help = text!("enxame.help.real.on").read())]
    pub on: Option<String>,
    #[arg(long, requires = "on", value_name = "NAME=HOST", value_parser = pair)]
    #[arg(help = text!("enxame.help.real.machine").read())]
    machine: Vec<(String, String)>,
    #[arg(long, requires = "on", value_name = "NAME=IP", value_parser = pair)]
    #[arg(help = say!("enxame.help.real.address"))]
    address: Vec<(String, String)>,
    #[arg(long, requires = "on", value_name = "FAULT=COMMAND", value_parser = faults::option)]
    #[arg(help = text!("enxame.help.real.fault").read())]
    fault: Vec<(String, String)>,
    #[arg(long, requires = "on", help = say!("enxame.help.real.reset"))]
    reset: bool,
    #[arg(long, requires = "on", help = say!("enxame.help.real.yes"))]
    yes: bool,
    #[arg(long, requires = "on", help = say!("enxame.help.real.skip-ingress"))]
    skip_ingress: bool,
    #[arg(long, requires = "on", value_name = "LINE", value_delimiter = ',')]
    #[arg(help = say!("enxame.help.real.skip"))]
    skip: Vec<u32>,
    #[arg(long, requires = "on", value_name = "SECONDS", default_value_t = 120)]
    #[arg(value_parser = clap::value_parser!(u64).range(1..=86_400))]
    #[arg(help = say!("enxame.help.real.timeout"))]
    timeout: u64,
}

impl Options {
    /// The value of `{machine}` for a machine of the lesson.
    fn target<'a>(&'a self, name: &'a str) -> &'a str {
        given(&self.machine, name).unwrap_or(name)
    }

    /// The local command that reaches a machine of the lesson.
    fn command(&self, name: &str) -> anyhow::Result<String> {
        let on = self.on.as_deref().filter(|on| on.contains("{machine}"));
        let on = on.context(text!("enxame.real.no-placeholder"))?;
        ensure!(link::is_plain(name), say!("enxame.real.odd-machine", name = name.escape_debug()));
        Ok(on.replace("{machine}", self.target(name)))
    }
}

fn pair(text: &str) -> Result<(String, String), String> {
    let pair = text.split_once('=').filter(|(name, value)| !name.is_empty() && !value.is_empty());
    let (name, value) = pair.ok_or_else(|| say!("enxame.error.no-pair"))?;
    Ok((name.to_owned(), value.to_owned()))
}

/// The value that an option gives to a name; the last one counts.
fn given<'a>(pairs: &'a [(String, String)], name: &str) -> Option<&'a str> {
    pairs.iter().rev().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
}
