//! The commands for teachers: they read files, call [`author`], and print.

use crate::report::Format;
use crate::{check, grade, play, real};
use anyhow::{Context, Result, bail};
use clap::{Subcommand, ValueEnum};
use lesson::{Cluster, Lesson, Severity, Work};
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// What a teacher can ask for.
#[derive(Subcommand)]
pub enum Teach {
    /// Write a first lesson that already passes its proof
    #[command(after_help = "Example: enxame new minha-licao --title 'Três réplicas'")]
    New {
        /// The lesson's id; its file is ID.md
        id: String,
        /// Its title
        #[arg(long, default_value = "")]
        title: String,
        /// Where it is written; `-` for standard output
        #[arg(short, long)]
        output: Option<PathBuf>,
    },
    /// Read, lint and prove lesson files
    Check {
        /// The same as `--format json`
        #[arg(long, conflicts_with = "format")]
        json: bool,
        /// How findings are printed
        #[arg(long, value_enum, default_value_t)]
        format: Format,
        /// Files, and folders to search
        #[arg(required = true)]
        paths: Vec<PathBuf>,
        /// Real machines in place of the simulator.
        #[command(flatten)]
        real: real::Options,
    },
    /// Play a lesson in this terminal, with its checks and hints
    #[command(after_help = "\
Beside commands of the machines: `node 2` or Alt+2 goes to another machine, `dica` gives a hint,
`passo` shows the step again, `responder VALOR` answers a question, `sair` or Ctrl+D ends.
Without a terminal the lines of standard input are typed one after the other, also written as in a
lesson's transcript: root@node2 $ docker ps, @wait 20s, answer ID = VALUE.")]
    Play {
        /// The lesson's file, or a lesson of the course by its number or name
        lesson: PathBuf,
        /// Go on where this file ends, and keep what is done in it; the page opens it too
        #[arg(long, value_name = "WORK.json", conflicts_with = "on")]
        save: Option<PathBuf>,
        /// Simulated seconds a second
        #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=100))]
        #[arg(conflicts_with = "on")]
        speed: u32,
        /// Real machines in place of the simulator.
        #[command(flatten)]
        real: real::Options,
    },
    /// Make a lesson's skeleton of what was done in a lab
    #[command(after_help = "\
Without WORK.json a free lab opens in this terminal, and the skeleton is written when it ends.")]
    Record {
        /// What the page saved (Compartilhar, Arquivo), or `enxame play --save`
        work: Option<PathBuf>,
        /// The title of the new lesson
        #[arg(long, default_value = "")]
        title: String,
        /// Machines of the free lab, as a lesson's `cluster:` has them
        #[arg(long, default_value = "1 manager, 4 workers", conflicts_with = "work")]
        cluster: String,
        /// Where the lessons are, for work that was done in one of them
        #[arg(long, default_value = "lessons")]
        lessons: PathBuf,
        /// Where the skeleton is written; standard output without it
        #[arg(short, long)]
        output: Option<PathBuf>,
    },
    /// Make a lesson of a course page in Markdown
    Import {
        /// The page
        page: PathBuf,
        /// Machines of the lesson, as its `cluster:` has them; guessed without it
        #[arg(long)]
        cluster: Option<String>,
        /// Where the lesson is written; standard output without it
        #[arg(short, long)]
        output: Option<PathBuf>,
    },
    /// Write a lesson to read on paper: its text, what its commands print, the solutions at the end
    Export {
        /// The lesson's file, or a lesson of the course by its number or name
        #[arg(required_unless_present = "all")]
        lesson: Option<PathBuf>,
        /// All lessons of the course, as one text
        #[arg(long, conflicts_with = "lesson")]
        all: bool,
        /// One page that needs nothing else
        #[arg(long, conflicts_with = "markdown")]
        html: bool,
        /// Plain Markdown (the default)
        #[arg(long)]
        markdown: bool,
        /// Where it is written; standard output without it
        #[arg(short, long)]
        output: Option<PathBuf>,
    },
    /// Count anew what each learner of a class has passed
    #[command(after_help = "\
Each file is played from its start, so an edited total changes nothing. Who typed the commands
cannot be known: equal logs are named, and a person asks. A work that takes more than 20 seconds
is given up and named. Works count in your text of their lesson: a .md file in --lessons or among
the PATHS, or else the course's.")]
    Grade {
        /// One JSON object a file
        #[arg(long, conflicts_with = "csv")]
        json: bool,
        /// A table for a spreadsheet, as Excel reads it in Brazil
        #[arg(long)]
        csv: bool,
        /// A page to print, with a certificate for each learner who finished a lesson
        #[arg(long, conflicts_with_all = ["json", "csv"])]
        certificates: bool,
        /// Where your lessons are; those of the course are known
        #[arg(long, default_value = "lessons")]
        lessons: PathBuf,
        /// Where the result is written; standard output without it
        #[arg(short, long)]
        output: Option<PathBuf>,
        /// Work files, your lessons, and folders of them
        #[arg(required = true)]
        paths: Vec<PathBuf>,
    },
}

/// How grades are printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Table {
    /// Lines for a person.
    Human,
    /// One JSON object a file.
    Json,
    /// Values between semicolons, with a head.
    Csv,
    /// A page to print.
    Certificates,
}

/// Carries out a command. Whether all is well.
///
/// # Errors
/// When a file cannot be read or written, or is not what it should be.
pub fn run(out: &mut impl Write, command: Teach) -> Result<bool> {
    match command {
        Teach::New { id, title, output } => {
            let text = author::skeleton(&id, &title);
            let file = output.unwrap_or_else(|| PathBuf::from(format!("{id}.md")));
            if file.exists() {
                bail!("{} is there already", file.display());
            }
            let to = (file != Path::new("-")).then_some(file);
            deliver(out, to.as_deref(), &text)?;
        }
        Teach::Check { json, format, paths, real } => {
            let format = if json { Format::Json } else { format };
            return match real.on {
                Some(_) => real::check(out, format, &paths, &real),
                None => check::run(out, format, &paths),
            };
        }
        Teach::Play { lesson, real, .. } if real.on.is_some() => {
            play::on_machines(out, &lesson, &real)?;
        }
        Teach::Play { lesson, save, speed, .. } => {
            play::lesson(out, &lesson, save.as_deref(), speed)?
        }
        Teach::Record { work, title, cluster, lessons, output } => {
            let work = match work {
                Some(file) => read_work(&file)?,
                None => play::free(out, &cluster)?,
            };
            let recorded = author::record(&work, &lesson_of(&work, &lessons)?, &title)?;
            deliver(out, output.as_deref(), &recorded.text)?;
            return tell(&recorded.found);
        }
        Teach::Import { page, cluster, output } => {
            let text = read(&page)?;
            let cluster = match cluster {
                Some(text) => Some(parse_cluster(&text)?),
                None => None,
            };
            let imported = author::import(&page.display().to_string(), &text, cluster.as_ref());
            if imported.steps > 0 {
                deliver(out, output.as_deref(), &imported.text)?;
            }
            return tell(&imported.left);
        }
        Teach::Export { lesson: None, html, output, .. } => {
            let all = course::lessons().filter(|(_, text)| course::in_sequence(text));
            let all: Result<Vec<_>> = all.map(|(name, text)| parse_lesson(name, text)).collect();
            deliver(
                out,
                output.as_deref(),
                &author::book("Docker Swarm com o Enxame", &all?, html),
            )?;
        }
        Teach::Export { lesson: Some(lesson), html, output, .. } => {
            let (_, text) = find_lesson(&lesson)?;
            let lesson = parse_lesson(&lesson.display().to_string(), &text)?;
            let text = if html { author::html(&lesson) } else { author::markdown(&lesson) };
            deliver(out, output.as_deref(), &text)?;
        }
        Teach::Grade { json, csv, certificates, lessons, output, paths } => {
            let table = match (json, csv) {
                (true, _) => Table::Json,
                (_, true) => Table::Csv,
                _ if certificates => Table::Certificates,
                _ => Table::Human,
            };
            let mut text = Vec::new();
            let is_well = grade::run(&mut text, table, &lessons, &paths)?;
            deliver(out, output.as_deref(), &String::from_utf8(text)?)?;
            return Ok(is_well);
        }
    }
    Ok(true)
}

/// The words of `cluster:` as machines.
pub(crate) fn parse_cluster(text: &str) -> Result<Cluster> {
    let help = "write `N managers, M workers` or `N machines`";
    Cluster::parse(text).with_context(|| format!("no machines in «{text}»: {help}"))
}

/// The text of a file, in whatever encoding a person saved it.
pub(crate) fn read(file: &Path) -> Result<String> {
    let name = || file.display().to_string();
    let bytes = fs::read(file).with_context(name)?;
    lesson::format::encoding::decode(&bytes).map_err(anyhow::Error::msg).with_context(name)
}

/// The name and the text of a lesson's file; of one of the course where there is no such file.
pub(crate) fn find_lesson(file: &Path) -> Result<(String, String)> {
    let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
    if file.exists() {
        return Ok((name, read(file)?));
    }
    let known = course::lesson(&file.to_string_lossy());
    let known = known.map(|(name, text)| (name.to_owned(), text.to_owned()));
    known.with_context(|| {
        format!("there is no file {}, and no lesson of that name in the course", file.display())
    })
}

/// A lesson without errors.
pub(crate) fn parse_lesson(name: &str, text: &str) -> Result<Lesson> {
    Lesson::parse(name, text).map_err(|found| {
        let errors = found.iter().filter(|finding| finding.severity == Severity::Error);
        anyhow::Error::msg(errors.map(ToString::to_string).collect::<Vec<_>>().join("\n"))
    })
}

pub(crate) fn read_work(file: &Path) -> Result<Work> {
    Work::from_text(&read(file)?)
        .with_context(|| format!("{} is no work file of Enxame", file.display()))
}

/// The lesson that a work was done in: from its own text, a folder or the course.
pub(crate) fn lesson_of(work: &Work, lessons: &Path) -> Result<Lesson> {
    Ok(lesson::work::lesson_of(work, &|file| lesson_text(file, lessons))?)
}

/// A file that a work names, from a folder or the course.
pub(crate) fn lesson_text(file: &str, lessons: &Path) -> Option<String> {
    // a name from a file must not lead out of the folder
    let name = Path::new(file).file_name()?;
    let folder = if file.starts_with("edicoes/") { "edicoes/" } else { "" };
    let known = || course::text(&format!("{folder}{}", name.to_string_lossy()));
    read(&lessons.join(folder).join(name)).ok().or_else(|| known().map(str::to_owned))
}

/// Writes a text where it is wanted.
fn deliver(out: &mut impl Write, file: Option<&Path>, text: &str) -> Result<()> {
    match file {
        Some(file) => {
            fs::write(file, text).with_context(|| file.display().to_string())?;
            writeln!(std::io::stderr(), "{}", file.display())?;
        }
        None => out.write_all(text.as_bytes())?,
    }
    Ok(())
}

/// Findings go to standard error: the text may go to standard output. Whether none is an error.
fn tell(found: &[lesson::Diagnostic]) -> Result<bool> {
    let mut out = std::io::stderr().lock();
    for finding in found {
        writeln!(out, "{finding}")?;
    }
    Ok(found.iter().all(|finding| finding.severity != Severity::Error))
}
