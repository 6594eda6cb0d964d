//! The texts of the course, by their files' names.

/// The files of feedback that is common to all lessons: `comum.md` and its translations.
pub static COMMON_NAMES: &[&str] = include!(concat!(env!("OUT_DIR"), "/common_names.rs"));

/// The texts of [`COMMON_NAMES`]. They stand apart, so that a program can know the names alone.
pub static COMMON_TEXTS: &[&str] = include!(concat!(env!("OUT_DIR"), "/common_texts.rs"));

/// The course's file. It stands apart for the same reason.
pub static COURSE: &str = include_str!("curso.md");

/// All files with their names, which have `/` between folders, in the order of the names.
pub static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/files.rs"));

/// The text of a file, also by the name that its lesson had before.
#[must_use]
pub fn text(name: &str) -> Option<&'static str> {
    let named = |name: &str| FILES.iter().find(|(of, _)| *of == name).map(|(_, text)| *text);
    named(name).or_else(|| {
        let stem = name.rsplit('/').next()?.split('.').next()?;
        let (today, _) = lessons().find(|(_, text)| formerly(text).any(|old| old == stem))?;
        named(&name.replace(stem, today.strip_suffix(".md")?))
    })
}

/// The lessons without their translations: the sequence, then the lessons outside it.
pub fn lessons() -> impl Iterator<Item = (&'static str, &'static str)> {
    [true, false].into_iter().flat_map(|wanted| {
        FILES.iter().copied().filter(move |(name, text)| {
            let original = !name.trim_end_matches(".md").contains(['.', '/']);
            original && field(text, "id").is_some() && in_sequence(text) == wanted
        })
    })
}

/// A lesson by its file's name, its number or the name without the number: `09`, `drain-e-pause`.
/// A former name counts too.
#[must_use]
pub fn lesson(called: &str) -> Option<(&'static str, &'static str)> {
    let called = called.trim_end_matches(".md");
    let is = |stem: &str| {
        stem == called
            || stem.split_once('-').is_some_and(|(no, rest)| called == no || called == rest)
    };
    let today = lessons().find(|(name, _)| is(name.trim_end_matches(".md")));
    today.or_else(|| lessons().find(|(_, text)| formerly(text).any(is)))
}

/// A value of a lesson's header.
#[must_use]
pub fn field<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    let (header, _) = text
        .trim_start_matches('\u{feff}')
        .trim_start()
        .strip_prefix("---")?
        .split_once("\n---")?;
    let line = header.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(':'))?;
    Some(line.split(" # ").next()?.trim().trim_matches('"'))
}

/// The names that a lesson's file had before, without their ending.
pub fn formerly(text: &str) -> impl Iterator<Item = &str> {
    let list = field(text, "formerly").unwrap_or_default();
    list.split(['[', ',', ']']).map(str::trim).filter(|stem| !stem.is_empty())
}

/// Whether a lesson is part of the course's sequence.
#[must_use]
pub fn in_sequence(text: &str) -> bool {
    field(text, "sequence") != Some("no")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_former_name_leads_to_the_lesson_and_to_its_former_texts() {
        assert_eq!(lesson("21-jobs").map(|(name, _)| name), Some("23-jobs.md"));
        assert!(text("edicoes/21-jobs.1.md").is_some_and(|text| text.contains("id: 21-jobs")));
    }

    #[test]
    fn a_lesson_is_found_by_its_number_and_by_its_name() {
        let (name, text) = FILES
            .iter()
            .find(|(name, text)| text.starts_with("---") && name.starts_with("09-"))
            .expect("a ninth lesson");
        let stem = name.trim_end_matches(".md");
        for called in ["09", stem, name, stem.trim_start_matches("09-")] {
            assert_eq!(lesson(called), Some((*name, *text)), "{called}");
        }
        assert_eq!((lesson("README"), lesson("comum"), lesson("99")), (None, None, None));
    }
}
