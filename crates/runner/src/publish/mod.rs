//! `enxame site` and `enxame scorm`: they prove a teacher's lessons and put them into a released
//! page.

mod init;
mod page;
mod preview;

pub use init::Init;

use crate::destination::{self, Replace};
use crate::report::Format;
use crate::teach::{attached, find_lesson, read, tell};
use crate::{check, course_file};
use anyhow::{Context, Error, Result, ensure};
use authoring::site::{self, Files, Host, Site};
use authoring::validation::Extent;
use authoring::{archive, publish, scorm};
use clap::Args;
use lesson::format::bundle::{Bundle, file_name};
use lesson::format::course::{FILE, Route, our_file};
use lesson::format::path::from_link;
use lesson::{Course, Lesson, Severity};
use locale::{Language, say};
use page::Page;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

/// The folder of a course, unless the command names another.
const COURSE: &str = "lessons";

/// A package without `--output` is also written under this name, on which teachers' scripts rely.
const LAST_PACKAGE: &str = "scorm.zip";

/// The options of `enxame site`.
#[derive(Args)]
pub struct OwnSite {
    #[arg(default_value = COURSE, help = say!("enxame.help.site.course"))]
    course: PathBuf,
    #[arg(long, help = say!("enxame.help.site.page"))]
    page: Option<PathBuf>,
    #[arg(short, long, default_value = "site", help = say!("enxame.help.site.output"))]
    output: PathBuf,
    #[arg(long, help = say!("enxame.help.force"))]
    force: bool,
    #[arg(long, help = say!("enxame.help.site.serve"))]
    serve: bool,
    #[arg(long, default_value_t = 8080, requires = "serve", help = say!("enxame.help.site.port"))]
    port: u16,
    #[arg(long, value_enum, default_value_t, help = say!("enxame.help.check.format"))]
    format: Format,
}

impl OwnSite {
    /// Writes the site unless a lesson fails. Whether it did.
    pub(crate) fn run(self, out: &mut impl Write) -> Result<bool> {
        let page = Page::find(self.page.as_deref())?;
        if self.serve {
            return preview::run(out, &self, page);
        }
        let source = Source::of_course(&self.course)?;
        let Some(students) = source.proven(out, self.format, &page)? else { return Ok(false) };
        let files = page.with_course(&students, Host::Web)?;
        replace_site(&self.output, &files, Replace::of_flag(self.force))?;
        let mut told = std::io::stderr();
        writeln!(told, "{}", say!("enxame.site.written", folder = self.output.display()))?;
        Ok(true)
    }
}

/// The options of `enxame scorm`.
#[derive(Args)]
pub struct Scorm {
    #[arg(help = say!("enxame.help.scorm.source"))]
    source: Option<PathBuf>,
    #[arg(long, help = say!("enxame.help.scorm.route"))]
    route: Option<String>,
    #[arg(long, help = say!("enxame.help.site.page"))]
    page: Option<PathBuf>,
    #[arg(short, long, help = say!("enxame.help.scorm.output"))]
    output: Option<PathBuf>,
    #[arg(long, help = say!("enxame.help.force"))]
    force: bool,
}

impl Scorm {
    /// Writes the package unless a lesson fails. Whether it did.
    pub(crate) fn run(self, out: &mut impl Write) -> Result<bool> {
        let page = Page::find(self.page.as_deref())?;
        let source = match &self.source {
            Some(path) if path.is_dir() || course_file::is_course(path) => Source::of_course(path)?,
            Some(path) => Source::of_lesson(path)?,
            None if self.route.is_some() => Source::ours(),
            None => Source::of_course(Path::new(COURSE))?,
        };
        let Some(mut students) = source.proven(out, Format::Human, &page)? else {
            return Ok(false);
        };
        if let Some(name) = &self.route {
            let (course, _) = Course::read(FILE, &students.course, &|_| true);
            students = publish::of_route(&students, &course, route(&course, name)?);
        }
        let files = page.with_course(&students, Host::Platform)?;
        let bytes = archive::pack(&files).map_err(Error::msg)?;
        let mut told = std::io::stderr();
        let path = self.output.clone().unwrap_or_else(|| scorm::file_name(&students).into());
        let copy = self.output.is_none().then_some(Path::new(LAST_PACKAGE));
        let outputs = Vec::from_iter([&*path].into_iter().chain(copy).map(|path| (path, &*bytes)));
        destination::approve(&outputs, Replace::of_flag(self.force))?;
        destination::write(&path, &bytes, Replace::Anything)?;
        writeln!(told, "{} ({} kB)", path.display(), bytes.len().div_ceil(1000))?;
        if let Some(copy) = copy {
            destination::write(copy, &bytes, Replace::Anything)?;
            writeln!(told, "{}", say!("scorm.copy", file = LAST_PACKAGE))?;
        }
        if let Some(warning) = scorm::exam_warning(&files, &students).map_err(Error::msg)? {
            writeln!(told, "{warning}")?;
        }
        Ok(true)
    }
}

/// A route by its number or its label.
fn route<'c>(course: &'c Course, name: &str) -> Result<&'c Route> {
    let all = || (1_u32..).zip(&course.routes);
    let found = all().find(|(number, route)| name.parse() == Ok(*number) || route.label == name);
    found.map(|(_, route)| route).with_context(|| {
        let list: String = all().map(|(number, it)| format!("\n  {number} {}", it.label)).collect();
        say!("enxame.site.no-route", name) + &list
    })
}

/// A course as its teacher has it, with the paths of her own files.
struct Source {
    own: Bundle,
    paths: Vec<PathBuf>,
}

impl Source {
    fn ours() -> Self {
        let course = our_file(FILE, Language::reader()).unwrap_or_default().to_owned();
        Self { own: Bundle { course, lessons: Vec::new() }, paths: Vec::new() }
    }

    /// Reads a course's file, or the one in a folder, and the lessons that it lists.
    fn of_course(path: &Path) -> Result<Self> {
        let file =
            if path.is_file() { path.to_owned() } else { course_file::beside(&path.join(FILE)) };
        let mut own = Bundle { course: read(&file)?, lessons: Vec::new() };
        let (course, _) = Course::read(FILE, &own.course, &|_| true);
        let listed = course.lessons().chain(course.routes.iter().flat_map(Route::files));
        let (mut paths, mut names) = (vec![file.clone()], BTreeSet::new());
        let mut seen = BTreeSet::new();
        for lesson in listed.filter(|lesson| seen.insert(*lesson)) {
            let (path, name) = (file.with_file_name(from_link(lesson)), file_name(lesson));
            // A bundle knows no folders, so one of two such lessons would stand for both.
            ensure!(names.insert(name.clone()), say!("enxame.site.same-name", name));
            if path.is_file() {
                own.lessons.push((name, attached(&path, &read(&path)?)));
                paths.push(path);
            }
        }
        Ok(Self { own, paths })
    }

    fn of_lesson(path: &Path) -> Result<Self> {
        let (name, text) = find_lesson(path)?;
        let title = Lesson::header(&text).title;
        let (file, lessons, paths) = match path.is_file() {
            true => (name.clone(), vec![(name, text)], vec![path.to_owned()]),
            false => (Language::of_file(&name).0, Vec::new(), Vec::new()),
        };
        let own = publish::of_lesson(&Bundle { course: String::new(), lessons }, &title, &file);
        Ok(Self { own, paths })
    }

    /// The students' course, if her files pass `enxame check` and the page has the other lessons.
    fn proven(&self, out: &mut impl Write, format: Format, page: &Page) -> Result<Option<Bundle>> {
        if !self.paths.is_empty() && !check::run(out, format, &self.paths, Extent::Whole)? {
            return Ok(None);
        }
        let (students, mut found) = publish::for_students(&self.own, &|it| page.has_lesson(it));
        // The check has printed the warnings.
        found.retain(|it| it.severity == Severity::Error);
        Ok(tell(&found)?.then_some(students))
    }
}

/// Writes a site over an earlier one, and refuses a folder that holds something else.
fn replace_site(folder: &Path, files: &Files, replace: Replace) -> Result<()> {
    let earlier = earlier_files(folder)?;
    let new = BTreeMap::from_iter(files.iter().map(|(path, bytes)| (folder.join(path), &**bytes)));
    for path in earlier.iter().filter(|path| path.exists()) {
        destination::check(path, Replace::Anything)?;
    }
    let foreign = new.iter().filter(|(path, _)| path.exists() && !earlier.contains(*path));
    destination::approve(&Vec::from_iter(foreign.map(|(path, bytes)| (&**path, *bytes))), replace)?;
    write(folder, files)?;
    for path in earlier.iter().filter(|path| path.exists() && !new.contains_key(*path)) {
        fs::remove_file(path).with_context(|| path.display().to_string())?;
    }
    Ok(())
}

fn earlier_files(folder: &Path) -> Result<BTreeSet<PathBuf>> {
    let mut entries = fs::read_dir(folder).into_iter().flatten().flatten();
    if entries.all(|entry| entry.file_name().to_string_lossy().starts_with('.')) {
        return Ok(BTreeSet::new());
    }
    let earlier = fs::read(folder.join(site::LIST)).ok().and_then(|list| Site::read(&list).ok());
    let earlier = earlier.with_context(|| say!("enxame.site.taken", folder = folder.display()))?;
    Ok(earlier.paths().map(|path| folder.join(path)).collect())
}

fn write(folder: &Path, files: &Files) -> Result<()> {
    for (path, bytes) in files {
        let path = folder.join(path);
        let parent = path.parent().unwrap_or(folder);
        fs::create_dir_all(parent).with_context(|| parent.display().to_string())?;
        destination::write(&path, bytes, Replace::Anything)?;
    }
    Ok(())
}
