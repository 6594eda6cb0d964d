//! `enxame init`: writes the repository with which a teacher's own site begins.

use anyhow::{Result, ensure};
use authoring::site::Files;
use clap::Args;
use course::project::{self, VERSION};
use lesson::{Course, Lesson};
use locale::{Language, say};
use std::io::Write;
use std::path::PathBuf;

const IGNORED: &str = "/site/\n/scorm*.zip\n/enxame\n/enxame.exe\n/enxame-*\n";

const WORKFLOW: &str = ".github/workflows/site.yml";

/// No account can have this name, so a workflow that still has it downloads nobody's program.
const NO_REPOSITORY: &str = "<owner>/<name>";

/// The options of `enxame init`.
#[derive(Args)]
pub struct Init {
    #[arg(default_value = ".", help = say!("enxame.help.init.folder"))]
    folder: PathBuf,
    #[arg(long, help = say!("enxame.help.init.title"))]
    title: Option<String>,
    #[arg(long, value_name = "OWNER/NAME", value_parser = repository)]
    #[arg(help = say!("enxame.help.init.repository"))]
    repository: Option<String>,
}

fn repository(text: &str) -> Result<String, String> {
    let is_letter = |it: char| it.is_ascii_alphanumeric() || "-_.".contains(it);
    let is_name = |name: &str| !name.is_empty() && name.chars().all(is_letter);
    let is_sound = text.split_once('/').is_some_and(|(one, two)| is_name(one) && is_name(two));
    is_sound.then(|| text.to_owned()).ok_or_else(|| say!("enxame.init.no-repository"))
}

impl Init {
    /// Writes all files, or none if one of them exists.
    pub(crate) fn run(self, out: &mut impl Write) -> Result<()> {
        let files = self.files()?;
        let paths = || files.iter().map(|(path, _)| self.folder.join(path));
        for path in paths() {
            ensure!(!path.exists(), say!("enxame.error.file-exists", file = path.display()));
        }
        super::write(&self.folder, &files)?;
        paths().try_for_each(|path| writeln!(out, "{}", path.display()))?;
        writeln!(std::io::stderr(), "{}", say!("enxame.init.next"))?;
        if self.repository().is_none() {
            let (file, placeholder) = (self.folder.join(WORKFLOW), NO_REPOSITORY);
            let todo = say!("enxame.init.workflow-needs", file = file.display(), placeholder);
            writeln!(std::io::stderr(), "{todo}")?;
        }
        Ok(())
    }

    fn repository(&self) -> Option<&str> {
        self.repository.as_deref().or(project::repository())
    }

    fn files(&self) -> Result<Files> {
        let guide = say!("page.guide.writing-path");
        let link = |repository| format!("https://github.com/{repository}/blob/v{VERSION}/{guide}");
        let guide = self.repository().map_or_else(|| guide.clone(), link);
        let repository = self.repository().unwrap_or(NO_REPOSITORY);
        let title = self.title.clone().unwrap_or_else(|| say!("page.build.new.title"));
        let title = title.replace('\n', " ");
        let fill = |text: &str| {
            let text = text.replace("{repository}", repository).replace("{version}", VERSION);
            let text = text.replace("{guide}", &guide);
            text.replace("{language}", Language::reader().short()).replace("{title}", &title)
        };
        let id = say!("page.file.my-lesson");
        let (file, lesson) = (format!("{id}.md"), authoring::skeleton(&id, ""));
        let (about, unit) = (say!("page.build.new.about"), say!("page.build.new.unit"));
        let course = format!("# {title}\n\n{about}\n\n## {unit}\n");
        let course = Course::listing(&course, &Lesson::header(&lesson).title, &file);
        let readme = match Language::reader() {
            Language::Portuguese => include_str!("start/readme.md"),
            Language::English => include_str!("start/readme.en.md"),
            Language::Spanish => include_str!("start/readme.es.md"),
        };
        let files = [
            ("README.md".to_owned(), fill(readme)),
            (format!("lessons/{}", course::FILE), course),
            (format!("lessons/{file}"), lesson),
            (WORKFLOW.to_owned(), fill(include_str!("start/site.yml"))),
            (".gitignore".to_owned(), IGNORED.to_owned()),
        ];
        Ok(files.map(|(path, text)| (path, text.into_bytes())).into())
    }
}
