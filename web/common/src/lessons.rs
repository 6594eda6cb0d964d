//! Our lessons, as the catalogue lists them. Their texts are files beside the page, one in each
//! language.

use crate::browser::{fetch_beside, file_of_page, with_figures};
use lesson::format::skim::Skimmed;
use locale::Language;
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// A lesson of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed {
    /// Its file beside the page.
    pub file: &'static str,
    /// The title of a teacher's lesson. Ours have theirs in the catalogues.
    title: &'static str,
    /// The languages in which it has a file; none for a teacher's lesson.
    pub languages: &'static [Language],
    /// A lesson outside the sequence is reached by its address.
    pub in_sequence: bool,
    /// How hard an incident on call is, from 1.
    pub level: u32,
    pub steps: usize,
    pub minutes: u32,
    /// Files it had before: addresses and kept work name them. Each has its number of steps.
    formerly: &'static [(String, usize)],
    /// Places in [`list`] of those recommended before it.
    pub before: &'static [usize],
}

/// All our lessons.
pub fn list() -> &'static [Listed] {
    static ALL: OnceLock<Vec<Listed>> = OnceLock::new();
    let of = |it: &'static course::Listed| Listed {
        file: &it.file,
        title: "",
        languages: &it.languages,
        in_sequence: it.in_sequence,
        level: it.level,
        steps: it.steps,
        minutes: it.minutes,
        formerly: &it.formerly,
        before: &it.before,
    };
    ALL.get_or_init(|| course::listed().iter().map(of).collect())
}

impl Listed {
    /// A lesson of a teacher's course. Its texts stay for as long as the page.
    pub fn of(file: &str, lesson: &Skimmed) -> Self {
        Self {
            file: file.to_owned().leak(),
            title: lesson.header.title.clone().leak(),
            languages: &[],
            in_sequence: true,
            level: 1,
            steps: lesson.steps.len(),
            minutes: lesson.header.minutes,
            formerly: &[],
            before: &[],
        }
    }

    /// Its title in the reader's language.
    pub fn title(&self) -> &'static str {
        let [key, _] = locale::lesson_keys(self.file);
        locale::find(Language::reader(), &key).unwrap_or(self.title)
    }

    /// This language if the lesson has it, and else the course's own.
    pub fn nearest(&self, language: Language) -> Language {
        if self.languages.contains(&language) { language } else { Language::default() }
    }

    /// Turns the progress in some text of this lesson, `passed` of `steps`, into steps of today's
    /// text. The lesson counts as finished exactly if that text was finished.
    pub fn scaled(&self, passed: usize, steps: usize) -> usize {
        if passed >= steps.max(1) { self.steps } else { passed.min(self.steps.saturating_sub(1)) }
    }

    /// Like [`Self::scaled`], for progress that was kept under `file`, which may be a former name.
    pub fn worth(&self, file: &str, passed: usize) -> usize {
        let former = self.formerly.iter().find(|(own, _)| *own == Language::of_file(file).0);
        self.scaled(passed, former.map_or(self.steps, |(_, steps)| *steps))
    }

    /// Its file and those it had before.
    pub fn files(&self) -> impl Iterator<Item = &'static str> + use<> {
        std::iter::once(self.file).chain(self.formerly.iter().map(|(file, _)| file.as_str()))
    }

    fn is(&self, file: &str) -> bool {
        self.files().any(|own| own == file)
    }
}

/// Our lesson of this file, in whatever language and under whatever former name.
pub fn ours(file: &str) -> Option<&'static Listed> {
    let (original, named) = Language::of_file(file);
    list().iter().find(|it| {
        it.is(&original) && named.is_none_or(|language| it.languages.contains(&language))
    })
}

/// Whether a file is one of ours.
pub fn known(file: &str) -> bool {
    ours(file).is_some()
}

/// Today's file beside the page for a lesson that may have had another name. It is in `language`,
/// unless `file` names a language.
pub fn file_today(file: &str, language: Language) -> String {
    let language = Language::of_file(file).1.unwrap_or(language);
    ours(file).map_or_else(|| file.to_owned(), |it| it.nearest(language).file(it.file))
}

/// How many former texts a lesson's file has.
pub fn editions(file: &str) -> usize {
    let mut all = course::listed().iter().flat_map(|it| &it.editions);
    all.find(|(name, _)| name == file).map_or(0, |(_, count)| *count)
}

/// Adds all texts that one of our lessons has had, under the name that a work has for it.
pub async fn fetch_editions(
    file: &str,
    texts: &mut BTreeMap<String, String>,
) -> Result<(), String> {
    if texts.contains_key(file) {
        return Ok(());
    }
    let today = file_today(file, Language::default());
    for number in 1..=editions(&today) {
        let text = fetch(&course::editions::name(&today, number)).await?;
        texts.insert(course::editions::name(file, number), text);
    }
    texts.insert(file.to_owned(), fetch(&today).await?);
    Ok(())
}

/// The text of a file in the folder of lessons, with its figures.
pub async fn fetch(file: &str) -> Result<String, String> {
    let bytes = file_of_page(&["lessons/", file].concat()).await?;
    let text = String::from_utf8_lossy(&bytes).into_owned();
    Ok(with_figures(text, "lessons/", fetch_beside).await)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lesson_comes_after_those_recommended_before() {
        for (place, lesson) in list().iter().enumerate() {
            assert!(lesson.before.iter().all(|before| *before < place), "{lesson:?}");
            assert!(lesson.steps > 0, "{lesson:?}");
        }
        assert!(list()[0].before.is_empty() && list().iter().any(|lesson| lesson.before.len() > 1));
    }

    #[test]
    fn a_renamed_lesson_keeps_its_former_names() {
        let formerly = vec![("04-velho.md".to_owned(), 1)].leak();
        let renamed = Listed { file: "09-novo.md", formerly, ..list()[0] };
        assert!(
            renamed.is("09-novo.md") && renamed.is("04-velho.md") && !renamed.is(list()[0].file)
        );
        let mut names: Vec<&str> = list().iter().flat_map(Listed::files).collect();
        names.sort_unstable();
        assert!(names.is_sorted_by(|one, next| one < next), "two lessons share a name: {names:?}");
    }

    #[test]
    fn a_lesson_without_a_translation_is_read_in_portuguese() {
        let only = Listed { languages: &[Language::Portuguese], ..list()[0] };
        assert_eq!(only.nearest(Language::Spanish), Language::Portuguese);
    }
}
