//! A course that a teacher is making in the page: its file, her lessons, and what is found in them.
//!
//! **Invariant:** nothing here touches the browser. The simulator checks and packs the course.

use crate::shared::{Effect, Intent, Screen, Shared, and};
use authoring::identity::Label;
use grading::{OwnFile, has_ending};
use lesson::format::attached::{attach, is_figure, joined, split};
use lesson::format::bundle::{Bundle, file_name};
use lesson::format::course::FILE;
use lesson::format::saved::is_lesson;
use lesson::format::skim::Skimmed;
use lesson::work::edition;
use lesson::{Course, Diagnostic};
use locale::text;
use web_common::lessons::Listed;
use wire::files::{Read, figures, refused};
use wire::{Built, ToWorker, Way};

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
    /// The file and the text of each of the teacher's lessons, as students get it.
    pub(crate) students_lessons: Vec<(String, String)>,
    /// The simulator is making a file.
    pub(crate) is_busy: bool,
    /// The lessons that wait for the teacher's answer, which is about the first one.
    pub(crate) clashes: Vec<Clash>,
}

/// A lesson whose file has the name of another lesson of the course.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Clash {
    pub(crate) file: String,
    pub(crate) text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    Replace,
    KeepBoth,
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
    Resolve(Answer),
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
    pub(crate) fn files(&self) -> impl Iterator<Item = OwnFile> {
        let course = (!self.own.course.is_empty()).then(|| OwnFile::new(FILE, &self.own.course));
        self.own.lessons.iter().map(|(file, text)| OwnFile::new(file, text)).chain(course)
    }

    /// Changes a lesson's text, if the course has exactly the old one.
    pub(super) fn replace_text(&mut self, old: &str, new: &str) -> Option<Effect> {
        let (_, text) = self.own.lessons.iter_mut().find(|(_, text)| text == old)?;
        new.clone_into(text);
        self.link = None;
        Some(Effect::KeepCourse(self.to_text()))
    }

    /// Lists a lesson, unless the course has it.
    fn list(&mut self, title: &str, file: &str) {
        let (course, _) = Course::read(FILE, &self.own.course, &|_| true);
        if course.lessons().all(|listed| file_name(listed) != file) {
            self.own.course = Course::listing(&self.own.course, title, file);
        }
    }

    /// Gives a file another text, and returns the former one if that differs.
    fn put(&mut self, file: String, text: &str) -> Option<String> {
        let old = self.own.lessons.extract_if(.., |(own, _)| *own == file).next();
        let Some((_, old)) = old else {
            self.own.lessons.push((file, text.to_owned()));
            return None;
        };
        // A text that is handed in again keeps the figures of the one that it replaces.
        self.own.lessons.push((file, joined(text, &split(&old).1)));
        (edition(&old) != edition(text)).then_some(old)
    }

    /// The file that a lesson takes without a question: its own if that is free, or else the one
    /// with its `id` and title, which an earlier clash may have given another name.
    fn file_for(&self, file: &str, text: &str) -> Option<String> {
        let label = Label::of(text);
        if self.own.text(file).is_none_or(|own| Label::of(own) == label) {
            return Some(file.to_owned());
        }
        let version = self.own.lessons.iter().find(|(_, own)| Label::of(own) == label);
        version.map(|(file, _)| file.clone())
    }

    /// Answers the first clash, and returns the text that this replaces.
    fn resolve(&mut self, answer: Answer) -> Option<String> {
        let Clash { mut file, text } =
            (!self.clashes.is_empty()).then(|| self.clashes.remove(0))?;
        if answer == Answer::KeepBoth {
            let stem = file.rsplit_once('.').map_or(file.as_str(), |(stem, _)| stem);
            let mut names = (2..=u16::MAX).map(|number| format!("{stem}-{number}.md"));
            file = names.find(|name| self.own.text(name).is_none())?;
        } else if let Some(old) = self.own.text(&file) {
            let [old, new] = [old, &text].map(|text| format!("[{}]({file})", title(text)));
            self.own.course = self.own.course.replace(&old, &new);
        }
        self.list(&title(&text), &file);
        self.put(file, &text)
    }

    /// Takes a file, and returns the text that it replaces. The reason, if it is of no use.
    fn take(&mut self, file: Read, lists: bool) -> Result<Option<String>, String> {
        let name = file_name(&file.path);
        if is_figure(&name) {
            self.figures.insert(0, file);
            return Ok(None);
        }
        let text = file.text()?;
        if name == FILE {
            self.own.course = text;
        } else if has_ending(&name, "md") && is_lesson(&text) {
            let Some(name) = self.file_for(&name, &text) else {
                self.clashes.push(Clash { file: name, text });
                return Ok(None);
            };
            if lists {
                self.list(&title(&text), &name);
            }
            return Ok(self.put(name, &text));
        } else if !file.in_folder() {
            return Err(text!("page.build.no-lesson").to_string());
        }
        Ok(None)
    }

    fn attach_figures(&mut self) {
        for (_, text) in &mut self.own.lessons {
            *text = attach(text, &figures(&self.figures), &[]);
        }
    }
}

pub(super) fn title(text: &str) -> String {
    Skimmed::of(text).header.title
}

fn keep_versions(texts: Vec<String>) -> Option<Effect> {
    (!texts.is_empty()).then_some(Effect::KeepVersions(texts))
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
    let mut effects = vec![Effect::Ask(Intent::Screen(Screen::Builder))];
    let mut replaced = Vec::new();
    match build {
        Build::Open => {}
        Build::New => {
            (building.own.lessons, building.clashes) = Default::default();
            effects.push(Effect::ForgetExams);
        }
        Build::Typed(text) => building.own.course = text,
        Build::Ours(lesson) => building.list(lesson.title(), lesson.file),
        Build::Files(files) => {
            // A course's own file says which lessons it has.
            let lists = !files.iter().any(Read::is_course);
            for file in files {
                let path = file.path.clone();
                match building.take(file, lists) {
                    Ok(old) => replaced.extend(old),
                    Err(why) => shared.notices.push(refused(&path, &why).into()),
                }
            }
            building.attach_figures();
        }
        Build::Resolve(answer) => {
            replaced.extend(building.resolve(answer));
            building.attach_figures();
        }
        Build::HandOut(way) => {
            building.is_busy = true;
            return vec![Effect::Workbench(ToWorker::Build(building.own.clone(), Some(way)))];
        }
        Build::Heard(Built { findings, link, packages, students_lessons, handed_out }) => {
            (building.packages, building.students_lessons) = (packages, students_lessons);
            (building.findings, building.link, building.is_busy) = (findings, link, false);
            return Vec::from_iter(keep_versions(handed_out));
        }
    }
    building.link = None;
    effects.extend(keep_versions(replaced));
    effects.push(Effect::KeepCourse(building.to_text()));
    and(effects, Effect::Workbench(ToWorker::Build(building.own.clone(), None)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_is_listed_once_and_keeps_a_figure_that_came_before_it() {
        let lesson = test_support::one_step_lesson("a", "Três") + "\n![Um nó](no.svg)\n";
        let (mut building, mut shared) = (Building::default(), Shared::default());
        for (name, text) in [("no.svg", "<svg/>"), ("a.md", &lesson), ("a.md", &lesson)] {
            reduce(&mut building, &mut shared, Build::Files(vec![Read::of_text(name, text)]));
        }
        let Bundle { course, lessons } = &building.own;
        assert!(course.ends_with("\n\n- [Três](a.md)\n"), "{course}");
        assert!(matches!(&lessons[..], [(_, text)] if text.contains("data:image/svg")));
        assert_eq!(Building::from_text(&building.to_text()).own, building.own);
    }

    /// The texts that a change keeps for grading.
    fn kept_by(building: &mut Building, build: Build) -> Vec<String> {
        let effects = reduce(building, &mut Shared::default(), build);
        let texts = |effect| if let Effect::KeepVersions(texts) = effect { texts } else { vec![] };
        effects.into_iter().flat_map(texts).collect()
    }

    fn add(building: &mut Building, text: &str) -> Vec<String> {
        kept_by(building, Build::Files(vec![Read::of_text("aula.md", text)]))
    }

    #[test]
    fn another_lesson_with_a_taken_file_name_waits_for_the_teachers_answer() {
        let [first, second] =
            ["Semana 1", "Semana 2"].map(|title| test_support::one_step_lesson("a", title));
        let mut building = Building::default();
        assert!(add(&mut building, &first).is_empty() && add(&mut building, &second).is_empty());
        assert_eq!(building.own.lessons, [("aula.md".to_owned(), first.clone())]);

        let mut corrected = building.clone();
        assert_eq!(kept_by(&mut corrected, Build::Resolve(Answer::Replace)), [first.as_str()]);
        assert!(corrected.own.course.ends_with("\n\n- [Semana 2](aula.md)\n"));

        assert!(kept_by(&mut building, Build::Resolve(Answer::KeepBoth)).is_empty());
        assert!(building.own.course.ends_with("- [Semana 1](aula.md)\n- [Semana 2](aula-2.md)\n"));
        let reworded = second.clone() + "Fim.\n";
        assert_eq!(add(&mut building, &reworded), [second]);
        let texts = ["aula.md", "aula-2.md"].map(|file| building.own.text(file));
        assert_eq!((texts, building.clashes.len()), ([Some(&*first), Some(&*reworded)], 0));
    }

    #[test]
    fn what_is_handed_out_is_kept_for_grading() {
        let built = Built { handed_out: vec!["text".into()], ..Built::default() };
        assert_eq!(kept_by(&mut Building::default(), Build::Heard(built)), ["text"]);
    }
}
