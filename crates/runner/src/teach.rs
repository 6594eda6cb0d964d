//! The commands for teachers: they read files, call [`authoring`], and print.

use crate::destination::Destination;
use crate::report::Format;
use crate::words::{self, read_or_translate};
use crate::{bounded, check, course_file, export, grade, play, publish, real};
use anyhow::{Context, Result};
use api::Release;
use authoring::validation::Extent;
use clap::Subcommand;
use lesson::format::attached::attach;
use lesson::format::course::FILE as COURSE_FILE;
use lesson::format::edition::for_students;
use lesson::work::Student;
use lesson::{Cluster, Course, Lesson, Severity, Work};
use locale::{Language, say};
use std::io::Write;
use std::path::{Path, PathBuf};

/// What a teacher can ask for.
#[derive(Subcommand)]
pub enum Teach {
    #[command(about = say!("enxame.help.new"), after_help = say!("enxame.help.new.more"))]
    New {
        #[arg(help = say!("enxame.help.new.id"))]
        id: String,
        #[arg(long, default_value = "", help = say!("enxame.help.new.title"))]
        title: String,
        #[arg(short, long, help = say!("enxame.help.new.output"))]
        output: Option<PathBuf>,
        #[arg(long, help = say!("enxame.help.force"))]
        force: bool,
    },
    #[command(about = say!("enxame.help.check"))]
    Check {
        #[arg(long, conflicts_with = "format", help = say!("enxame.help.check.json"))]
        json: bool,
        #[arg(long, value_enum, default_value_t, help = say!("enxame.help.check.format"))]
        format: Format,
        #[arg(long, conflicts_with = "on", help = say!("enxame.help.check.quick"))]
        quick: bool,
        #[arg(default_value = "lessons", help = say!("enxame.help.check.paths"))]
        paths: Vec<PathBuf>,
        #[command(flatten)]
        real: real::Options,
    },
    #[command(about = say!("enxame.help.translate"))]
    Translate {
        #[arg(long, value_name = "TAG", help = say!("enxame.help.translate.to"))]
        to: String,
        #[arg(long, help = say!("enxame.help.translate.print"))]
        print: bool,
        #[arg(required = true, help = say!("enxame.help.translate.files"))]
        files: Vec<PathBuf>,
    },
    #[command(about = say!("enxame.help.play"), after_help = say!("enxame.help.play.more"))]
    Play {
        #[arg(help = say!("enxame.help.play.lesson"))]
        lesson: PathBuf,
        #[arg(long, value_name = "WORK.json", conflicts_with = "on")]
        #[arg(help = say!("enxame.help.play.save"))]
        save: Option<PathBuf>,
        #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=100))]
        #[arg(conflicts_with = "on")]
        #[arg(help = say!("enxame.help.play.speed"))]
        speed: u32,
        #[arg(long, default_value = "", conflicts_with = "on", hide_default_value = true)]
        #[arg(help = say!("enxame.help.play.name"))]
        name: String,
        #[arg(long, default_value = "", conflicts_with = "on", hide_default_value = true)]
        #[arg(help = say!("enxame.help.play.id"))]
        id: String,
        #[command(flatten)]
        real: real::Options,
    },
    #[command(about = say!("enxame.help.record"), after_help = record_help())]
    Record {
        #[arg(help = say!("enxame.help.record.work"))]
        work: Option<PathBuf>,
        #[arg(long, default_value = "", help = say!("enxame.help.record.title"))]
        title: String,
        #[arg(long, default_value = "1 manager, 4 workers", conflicts_with = "work")]
        #[arg(help = say!("enxame.help.record.cluster"))]
        cluster: String,
        #[arg(long, default_value_t = Release::NEWEST, value_parser = parse_release)]
        #[arg(conflicts_with = "work", help = say!("enxame.help.record.docker"))]
        docker: Release,
        #[arg(long, default_value = "lessons", help = say!("enxame.help.record.lessons"))]
        lessons: PathBuf,
        #[command(flatten)]
        to: Destination,
    },
    #[command(about = say!("enxame.help.import"))]
    Import {
        #[arg(help = say!("enxame.help.import.page"))]
        page: PathBuf,
        #[arg(long, help = say!("enxame.help.import.cluster"))]
        cluster: Option<String>,
        #[arg(long, value_parser = parse_release, help = say!("enxame.help.import.docker"))]
        docker: Option<Release>,
        #[command(flatten)]
        to: Destination,
    },
    #[command(about = say!("enxame.help.export"))]
    Export(export::Options),
    #[command(about = say!("enxame.help.init"))]
    Init(publish::Init),
    #[command(about = say!("enxame.help.site"))]
    Site(publish::OwnSite),
    #[command(about = say!("enxame.help.scorm"), after_help = say!("enxame.help.scorm.more"))]
    Scorm(publish::Scorm),
    #[command(about = say!("enxame.help.rehearse"), after_help = say!("enxame.help.rehearse.more"))]
    Rehearse(crate::rehearse::Options),
    #[command(about = say!("enxame.help.grade"), after_help = say!("enxame.help.grade.more"))]
    Grade(Box<grade::Options>),
}

fn record_help() -> String {
    [say!("enxame.help.record.more"), say!("enxame.record.words")].join("\n\n")
}

impl Teach {
    /// Whether it writes a class's table for another program to read.
    #[must_use]
    pub const fn writes_table(&self) -> bool {
        matches!(self, Self::Grade(options) if options.writes_table())
    }
}

/// Carries out a command. Whether all is well.
///
/// # Errors
/// When a file cannot be read or written, or is not what it should be.
pub fn run(out: &mut impl Write, command: Teach) -> Result<bool> {
    match command {
        Teach::Rehearse(options) => return crate::rehearse::run(out, &options),
        Teach::Init(init) => init.run(out)?,
        Teach::Site(site) => return site.run(out),
        Teach::Scorm(scorm) => return scorm.run(out),
        Teach::New { id, title, output, force } => {
            let id = id.strip_suffix(".md").unwrap_or(&id);
            let name = id.rsplit(['/', '\\']).next().unwrap_or(id);
            let text = authoring::skeleton(name, &title);
            let mut file = PathBuf::from(format!("{id}.md"));
            if course::text(&format!("{name}.md")).is_some() {
                let id = Lesson::header(&text).id;
                file.set_file_name(format!("{id}.md"));
                writeln!(std::io::stderr(), "{}", say!("enxame.new.other-name", name, id))?;
            }
            let file = output.unwrap_or(file);
            let to = Destination { output: (file != Path::new("-")).then_some(file), force };
            to.deliver(out, &text)?;
            to.file().map_or(Ok(()), course_file::enlist)?;
        }
        Teach::Check { json, format, quick, paths, real } => {
            let extent = if quick { Extent::WithoutTricks } else { Extent::Whole };
            let format = if json { Format::Json } else { format };
            return match real.on {
                Some(_) => real::check(out, format, &paths, &real),
                None => check::run(out, format, &paths, extent),
            };
        }
        Teach::Translate { to, print, files } => words::run(out, &files, &to, print)?,
        Teach::Play { lesson, real, .. } if real.on.is_some() => {
            play::on_machines(out, &lesson, &real)?;
        }
        Teach::Play { lesson, save, speed, name, id, .. } => {
            play::lesson(out, &lesson, save.as_deref(), Student::new(&name, &id), speed)?
        }
        Teach::Record { work, title, cluster, docker, lessons, to } => {
            let work = work.as_deref().map(read_work).transpose()?;
            // A refusal after the session would lose the recording.
            let to = if work.is_none() { to.reserve()? } else { to };
            let recorded = match work {
                Some(work) => authoring::record(&work, &lesson_of(&work, &lessons)?, &title)?,
                None => play::record(out, &cluster, docker, &title)?,
            };
            return deliver_recorded(out, &to, recorded);
        }
        Teach::Import { page, cluster, docker, to } => {
            let text = read(&page)?;
            let cluster = match cluster {
                Some(text) => Some(parse_cluster(&text)?),
                None => None,
            };
            let (file, folder) = (page.display().to_string(), crate::page_folder::of(&page));
            let imported = authoring::import(&file, &text, folder, cluster.as_ref(), docker);
            if imported.steps > 0 {
                to.deliver(out, &imported.text)?;
            }
            return tell(&imported.left);
        }
        Teach::Export(options) => return options.run(out),
        Teach::Grade(options) => return options.run(out),
    }
    Ok(true)
}

/// The words of `cluster:` as machines.
pub(crate) fn parse_cluster(text: &str) -> Result<Cluster> {
    Cluster::parse(text).with_context(|| say!("enxame.error.no-cluster", text))
}

pub(crate) fn parse_release(name: &str) -> Result<Release, String> {
    Release::named(name).ok_or_else(|| say!("finding.header.bad-docker", docker = name))
}

/// The text of a file, in whatever encoding a person saved it.
pub(crate) fn read(file: &Path) -> Result<String> {
    let name = || file.display().to_string();
    let bytes = bounded::read(file, bounded::MAX_TEXT_MB).with_context(name)?;
    lesson::format::encoding::decode(&bytes).map_err(anyhow::Error::msg).with_context(name)
}

/// The name and the text of a lesson's file; of one of the course where there is no such file.
pub(crate) fn find_lesson(file: &Path) -> Result<(String, String)> {
    let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
    match read_or_translate(file) {
        Ok(text) => return Ok((name, attached(file, &text))),
        Err(error) if file.exists() => return Err(error),
        Err(_) => {}
    }
    let called = file.to_string_lossy();
    let (called, language) = match called.trim_end_matches(".md").rsplit_once('.') {
        Some((stem, tag)) => (stem, Language::known(tag)),
        None => (&*called, Some(Language::reader())),
    };
    let known = course::lesson(called).zip(language).and_then(|((name, _), language)| {
        let name = language.file(name);
        Some((name.clone(), with_our_figures(course::text(&name)?)))
    });
    known.with_context(|| say!("enxame.error.no-lesson", file = file.display()))
}

pub(crate) fn with_our_figures(text: &str) -> String {
    attach(text, &|figure| course::text(figure).map(Into::into), &[])
}

/// A lesson's text with the figures that lie beside its file, and the terms of the course there.
pub(crate) fn attached(file: &Path, text: &str) -> String {
    let translated =
        lesson_text::tagged(COURSE_FILE, &course::field(text, "lang").unwrap_or_default());
    let beside = |name: &str| read_or_translate(&file.with_file_name(name)).ok();
    let course =
        beside(&translated).or_else(|| read(&course_file::beside(file)).ok()).unwrap_or_default();
    let glossary = Course::read(COURSE_FILE, &course, &|_| true).0.glossary;
    let figure = |name: &str| {
        let bytes = bounded::read(&file.with_file_name(name), bounded::MAX_TEXT_MB);
        bytes.ok().or_else(|| beside(name).map(String::into_bytes))
    };
    attach(text, &figure, &glossary)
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
        .with_context(|| say!("enxame.error.no-work", file = file.display()))
}

/// The lesson that a work was done in: from its own text, a folder or the course.
pub(crate) fn lesson_of(work: &Work, lessons: &Path) -> Result<Lesson> {
    let ours = |file: &str| lesson_text(file, lessons);
    let found = || lesson::work::text_of(work.head.edition, &work.lesson, &ours);
    let text = work.head.text.clone().or_else(found);
    if text.is_some_and(|text| work.head.names_another(&for_students(&text))) {
        writeln!(std::io::stderr(), "{}: {}", work.lesson, say!("work.missing-edition"))?;
    }
    Ok(lesson::playthrough::replay::lesson_of(work, &ours)?)
}

/// A file that a work names, from a folder or the course.
fn lesson_text(file: &str, lessons: &Path) -> Option<String> {
    // a name from a file must not lead out of the folder
    let name = Path::new(file).file_name()?;
    let folder = if file.starts_with("edicoes/") { "edicoes/" } else { "" };
    let known = || course::text(&format!("{folder}{}", name.to_string_lossy()));
    let own = read_or_translate(&lessons.join(folder).join(name));
    let own = own.ok().filter(|text| !is_namesake(file, text));
    own.or_else(|| known().map(str::to_owned))
}

/// Whether a lesson has nothing but this name in common with one of the course.
pub(crate) fn is_namesake(name: &str, text: &str) -> bool {
    authoring::name_collision::is_namesake(name, text, &|file| {
        course::text(file).map(str::to_owned)
    })
}

/// Writes a recorded lesson, and tells its findings under its name. Whether none is an error.
pub(crate) fn deliver_recorded(
    out: &mut impl Write,
    to: &Destination,
    mut recorded: authoring::Recorded,
) -> Result<bool> {
    to.deliver(out, &recorded.text)?;
    if let Some(file) = to.file() {
        recorded.found.iter_mut().for_each(|finding| finding.file = file.display().to_string());
    }
    tell(&recorded.found)
}

/// Findings go to standard error: the text may go to standard output. Whether none is an error.
pub(crate) fn tell(found: &[lesson::Diagnostic]) -> Result<bool> {
    let mut out = std::io::stderr().lock();
    for finding in found {
        writeln!(out, "{finding}")?;
    }
    Ok(found.iter().all(|finding| finding.severity != Severity::Error))
}
