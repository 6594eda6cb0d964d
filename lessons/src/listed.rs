//! What the page knows of every lesson before it has fetched one.
//!
//! The page's programs hold none of this, or each edit of a lesson would compile them again. The
//! table comes within the catalogue of the reader's language, which the page needs anyway.

use crate::{Folder, field, formerly, in_sequence, ours};
use locale::Language;
use std::sync::OnceLock;

/// The key of the [`table`] in a published catalogue.
pub const TABLE: &str = "lessons";

/// A lesson of our course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    /// Its file.
    pub file: String,
    /// The number of its steps.
    pub steps: usize,
    /// How long it takes.
    pub minutes: u32,
    /// A lesson outside the sequence is reached by its address.
    pub in_sequence: bool,
    /// An incident on call of level 2 has two causes. Any other lesson is of level 1.
    pub level: u32,
    /// The languages in which it has a file.
    pub languages: Vec<Language>,
    /// Those of its files that have editions, each with their number.
    pub editions: Vec<(String, usize)>,
    /// The files that it had before, each with the number of steps that it had last.
    pub formerly: Vec<(String, usize)>,
    /// The places in the list of the lessons that are recommended before it.
    pub before: Vec<usize>,
}

/// All our lessons, in the order of [`crate::lessons`].
///
/// # Panics
/// In a page whose catalogue has no table: without it, the page would take our lessons for others.
#[must_use]
pub fn listed() -> &'static [Listed] {
    static ALL: OnceLock<Vec<Listed>> = OnceLock::new();
    ALL.get_or_init(|| {
        if !locale::FETCHED {
            return ours().listed();
        }
        let all = locale::find(Language::reader(), TABLE).and_then(read).unwrap_or_default();
        assert!(!all.is_empty(), "the catalogue lists no lessons");
        all
    })
}

impl Folder {
    /// All lessons, in the order of [`Self::lessons`].
    #[must_use]
    pub fn listed(&self) -> Vec<Listed> {
        let all = self.lessons();
        let place =
            |id: &str| all.iter().position(|(_, text)| field(text, "id").as_deref() == Some(id));
        let steps = |text: &str| text.lines().filter(|line| *line == "```check").count();
        let listed = |(file, text): &(&str, &str)| {
            let editions = self.editions(file);
            let former = |stem: &String| {
                let last = editions.iter().rfind(|it| field(it, "id").as_ref() == Some(stem));
                (format!("{stem}.md"), steps(last.unwrap_or(text)))
            };
            let languages = Language::ALL.iter().filter(|it| self.text(&it.file(file)).is_some());
            let languages: Vec<Language> = languages.copied().collect();
            let counted =
                languages.iter().map(|it| (it.file(file), self.editions(&it.file(file)).len()));
            let required = field(text, "requires").unwrap_or_default();
            Listed {
                file: (*file).to_owned(),
                steps: steps(text),
                minutes: field(text, "minutes").and_then(|it| it.parse().ok()).unwrap_or(0),
                in_sequence: in_sequence(text),
                level: field(text, "level").and_then(|it| it.parse().ok()).unwrap_or(1),
                editions: counted.filter(|(_, count)| *count > 0).collect(),
                languages,
                formerly: formerly(text).iter().map(former).collect(),
                before: lesson_text::header::list(&required).filter_map(place).collect(),
            }
        };
        all.iter().map(listed).collect()
    }
}

/// The lessons as text. Each has a line, with `|` between its fields.
#[must_use]
pub fn table(all: &[Listed]) -> String {
    let pairs = |all: &[(String, usize)]| {
        all.iter().map(|(name, count)| format!("{name}:{count},")).collect::<String>()
    };
    let line = |it: &Listed| {
        let Listed { file, steps, minutes, in_sequence, level, .. } = it;
        let before: String = it.before.iter().map(|place| format!("{place},")).collect();
        let languages: String = it.languages.iter().map(|it| format!("{},", it.short())).collect();
        let (editions, formerly) = (pairs(&it.editions), pairs(&it.formerly));
        format!(
            "{file}|{steps}|{minutes}|{in_sequence}|{level}|{editions}|{formerly}|{languages}|\
             {before}\n"
        )
    };
    all.iter().map(line).collect()
}

/// Reads a [`table`]. The page's first load holds this code, so it uses plain loops and no library.
fn read(table: &str) -> Option<Vec<Listed>> {
    let mut all = Vec::new();
    for line in table.lines() {
        let mut fields = line.split('|');
        let mut lesson = Listed {
            file: fields.next()?.to_owned(),
            steps: fields.next()?.parse().ok()?,
            minutes: fields.next()?.parse().ok()?,
            in_sequence: fields.next()? == "true",
            level: fields.next()?.parse().ok()?,
            editions: pairs(fields.next()?)?,
            formerly: pairs(fields.next()?)?,
            languages: Vec::new(),
            before: Vec::new(),
        };
        for tag in fields.next()?.split_terminator(',') {
            lesson.languages.push(Language::known(tag)?);
        }
        for place in fields.next()?.split_terminator(',') {
            lesson.before.push(place.parse().ok()?);
        }
        all.push(lesson);
    }
    Some(all)
}

fn pairs(field: &str) -> Option<Vec<(String, usize)>> {
    let mut all = Vec::new();
    for pair in field.split_terminator(',') {
        let (name, count) = pair.split_once(':')?;
        all.push((name.to_owned(), count.parse().ok()?));
    }
    Some(all)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_reads_from_its_catalogue_what_the_folder_says() {
        let line = locale::format::line(TABLE, &table(listed()));
        let table = &locale::format::read(&line).unwrap()[0].1;
        assert_eq!(read(table).as_deref(), Some(listed()));
        assert_eq!(read("jobs.md|6"), None);
    }
}
