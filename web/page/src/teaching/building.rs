//! A course that a teacher is making in the page: its file, her lessons, and what is found in them.
//!
//! **Invariant:** nothing here touches the browser. The simulator checks and packs the course.

use crate::shared::{Effect, Intent, Screen, Shared};
use author::class::has_ending;
use lesson::format::attached::{attach, is_figure, joined, split};
use lesson::format::bundle::{Bundle, file_name};
use lesson::format::course::FILE;
use lesson::format::saved::is_lesson;
use lesson::format::skim::Skimmed;
use lesson::{Course, Diagnostic};
use locale::text;
use wire::files::{Read, figures, refused};
use wire::lessons::Listed;
use wire::{Built, Order, Way};

/// The course as it stands.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Building {
    /// It holds her full texts, with all solutions.
    pub(crate) own: Bundle,
    /// The figures that were handed in, for lessons that come after them.
    figures: Vec<Read>,
    pub(crate) findings: Vec<Diagnostic>,
    /// The students' course as the end of an address, once that was asked for.
    pub(crate) link: Option<String>,
    /// The labels of the SCORM packages that can be made.
    pub(crate) packages: Vec<String>,
    /// The simulator is making a file.
    pub(crate) is_busy: bool,
}

/// The changes of a course.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Build {
    /// The screen is wanted.
    Open,
    Typed(String),
    /// One of our lessons is to be listed.
    Ours(&'static Listed),
    /// Lessons, figures, or the course's file.
    Files(Vec<Read>),
    HandOut(Way),
    Heard(Built),
    /// Another course begins.
    New,
}

impl Building {
    /// The setting in which the course is kept.
    pub(crate) const SETTING: &str = "building";

    /// The text of that setting.
    fn to_text(&self) -> String {
        serde_json::to_string(&self.own).unwrap_or_default()
    }

    /// Reads that setting.
    pub(crate) fn from_text(text: &str) -> Self {
        Self { own: serde_json::from_str(text).unwrap_or_default(), ..Self::default() }
    }

    /// Her course and her lessons as files, in which a class is graded.
    pub(crate) fn files(&self) -> impl Iterator<Item = Read> {
        let course = Some(Read::of_text(FILE, &self.own.course)).filter(|it| it.size() > 0);
        self.own.lessons.iter().map(|(file, text)| Read::of_text(file, text)).chain(course)
    }

    /// Lists a lesson, unless the course has it.
    fn list(&mut self, title: &str, file: &str) {
        let (course, _) = Course::read(FILE, &self.own.course, &|_| true);
        if course.lessons().all(|listed| file_name(listed) != file) {
            self.own.course = Course::listing(&self.own.course, title, file);
        }
    }

    /// Takes a file. The reason, if it is of no use.
    fn take(&mut self, file: Read, lists: bool) -> Result<(), String> {
        let name = file_name(&file.path);
        if is_figure(&name) {
            self.figures.insert(0, file);
            return Ok(());
        }
        let text = file.text()?;
        if name == FILE {
            self.own.course = text;
        } else if has_ending(&name, "md") && is_lesson(&text) {
            if lists {
                self.list(&Skimmed::of(&text).header.title, &name);
            }
            // A text that is handed in again keeps the figures of the one that it replaces.
            let old = self.own.lessons.extract_if(.., |(own, _)| *own == name).next();
            let text = old.map_or_else(|| text.clone(), |(_, old)| joined(&text, &split(&old).1));
            self.own.lessons.push((name, text));
        } else if !file.in_folder() {
            return Err(text!("page.build.no-lesson").to_string());
        }
        Ok(())
    }
}

pub(super) fn reduce(building: &mut Building, shared: &mut Shared, build: Build) -> Vec<Effect> {
    let is_typed = matches!(build, Build::Typed(_) | Build::Heard(_));
    if building.own.course.is_empty() && !is_typed || matches!(build, Build::New) {
        let parts = [
            ("# ", text!(shared.language => "page.build.new.title")),
            ("", text!(shared.language => "page.build.new.about")),
            ("## ", text!(shared.language => "page.build.new.unit")),
        ];
        building.own.course = parts.map(|(mark, text)| [mark, text, "\n"].concat()).join("\n");
    }
    match build {
        Build::Open => {}
        Build::New => building.own.lessons.clear(),
        Build::Typed(text) => building.own.course = text,
        Build::Ours(lesson) => building.list(lesson.title(), lesson.file),
        Build::Files(files) => {
            // A course's own file says which lessons it has.
            let lists = !files.iter().any(Read::is_course);
            for file in files {
                let path = file.path.clone();
                let why = building.take(file, lists).err();
                shared.notices.extend(why.map(|why| refused(&path, &why).into()));
            }
            for (_, text) in &mut building.own.lessons {
                *text = attach(text, &figures(&building.figures), &[]);
            }
        }
        Build::HandOut(way) => {
            building.is_busy = true;
            return vec![Effect::Desk(Order::Build(building.own.clone(), Some(way)))];
        }
        Build::Heard(Built { findings, link, packages }) => {
            building.packages = packages;
            (building.findings, building.link, building.is_busy) = (findings, link, false);
            return Vec::new();
        }
    }
    building.link = None;
    let (kept, own) = (building.to_text(), building.own.clone());
    let show = Effect::Ask(Intent::Screen(Screen::Builder));
    vec![show, Effect::Keep(Building::SETTING, kept), Effect::Desk(Order::Build(own, None))]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_is_listed_once_and_keeps_a_figure_that_came_before_it() {
        let lesson = author::skeleton("a", "Três") + "\n![Um nó](no.svg)\n";
        let (mut building, mut shared) = (Building::default(), Shared::default());
        for (name, text) in [("no.svg", "<svg/>"), ("a.md", &lesson), ("a.md", &lesson)] {
            reduce(&mut building, &mut shared, Build::Files(vec![Read::of_text(name, text)]));
        }
        let Bundle { course, lessons } = &building.own;
        assert!(course.ends_with("\n\n- [Três](a.md)\n"), "{course}");
        assert!(matches!(&lessons[..], [(_, text)] if text.contains("data:image/svg")));
        assert_eq!(Building::from_text(&building.to_text()).own, building.own);
    }
}
