//! `cargo xtask`: the project's chores. Every one is plain Rust and runs where cargo runs.
//!
//! Must not know any rule of Swarm: it starts programs, reads files and counts.

#![allow(clippy::print_stdout, reason = "printing is what a chore does")]
#![allow(clippy::disallowed_types, reason = "a chore is timed by a real clock")]

mod bench;
mod common;
mod develop;
mod figures;
mod languages;
mod native;
mod offline;
mod one_file;
mod page;
mod serve;
mod setup;
mod size;
mod split;
mod test;
mod texts;
mod tidy;

use std::process::ExitCode;

use anyhow::{Result, bail};

const USAGE: &str = "\
usage: cargo xtask CHORE

  serve [--dev] [--lan] [--port N] [--no-open]
                                         the page on this machine; --dev rebuilds at every change,
                                         --lan shows it to the other machines of the network
  test [--fast] [STAGE...]               everything that is tested; --fast leaves out what needs
                                         a browser or a release build
  dist [--out DIR] [--single-file [--lang TAG]]
                                         the page as a folder for any web server (dist/), or as
                                         one document that works from a disk, with all languages
                                         or with one
  size                                   what a student downloads, against the budget
  figures                                what the page costs in a browser: time, memory, frames
  film                                   makes the moving picture of the README
  walk [--quick] [--lang TAG] [LESSON...]
                                         every lesson played in a browser, with pictures to look at
  texts                                  lists the texts that each language still lacks, and
                                         copies those of web/embed.js into it
  translations                           adds the translated lessons to a page that Trunk builds
  tidy                                   dependencies and files against the project's rules
  bless                                  rewrites the expected output of tests/docker/transcripts
  bench [--wasm] NAME...                 measures the simulation; --write puts the figures into
                                         docs/dev/figures.md
  setup [PART...]                        installs the tools; serve and test do it by themselves
";

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match chore(&args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            common::say(&format!("{error:#}"));
            ExitCode::FAILURE
        }
    }
}

fn chore(args: &[String]) -> Result<()> {
    let Some((name, rest)) = args.split_first() else { bail!("no chore named\n{USAGE}") };
    match name.as_str() {
        "serve" => serve::command(rest),
        "test" => test::command(rest),
        "dist" => page::command(rest),
        "size" => size::command(rest),
        "texts" => texts::command(rest),
        "translations" => languages::command(rest),
        "figures" | "film" | "walk" => figures::command(name, rest),
        "tidy" => tidy::command(rest),
        "bless" => native::bless(rest),
        "bench" => bench::command(rest),
        "setup" => setup::command(rest),
        "help" | "--help" | "-h" => {
            print!("{USAGE}");
            Ok(())
        }
        other => bail!("no chore `{other}`\n{USAGE}"),
    }
}
