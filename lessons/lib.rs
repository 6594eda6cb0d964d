//! The texts of the course, by their files' names.

pub mod corpus;

/// The lesson that a first visit opens.
pub const ENTRANCE: &str = "visita-guiada.md";

/// All texts and drawings with their names, which have `/` between folders, in the order of the
/// names. `x.en.md` is `x.md` in the words of `en/x.txt`.
pub static FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/files.rs"));

/// Each former name of a lesson with today's, both without their ending.
static RENAMED: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/renamed.rs"));

/// The name that a lesson has today, without its ending. It needs none of the texts.
#[must_use]
pub fn successor(name: &str) -> &str {
    RENAMED.iter().find(|(former, _)| *former == name).map_or(name, |(_, today)| today)
}

/// The text of a file, also by the name that its lesson had before.
#[must_use]
pub fn text(name: &str) -> Option<&'static str> {
    let named = |name: &str| FILES.iter().find(|(of, _)| *of == name).map(|(_, text)| *text);
    named(name).or_else(|| {
        let stem = name.rsplit('/').next()?.split('.').next()?;
        named(&name.replace(stem, successor(stem)))
    })
}

/// The texts that a lesson had before today's, the oldest first.
pub fn editions(file: &str) -> impl Iterator<Item = &'static str> {
    let stem = file.trim_end_matches(".md");
    (1..).map_while(move |number| text(&format!("edicoes/{stem}.{number}.md")))
}

/// The lessons without their translations: those of the course in its order, then the others.
pub fn lessons() -> impl Iterator<Item = (&'static str, &'static str)> {
    let is_lesson = |(name, text): &(&str, &str)| {
        !name.trim_end_matches(".md").contains(['.', '/']) && field(text, "id").is_some()
    };
    let mut all: Vec<_> = FILES.iter().copied().filter(is_lesson).collect();
    // A door links to a lesson too, so its place is that of the last link.
    let order = text("curso.md").unwrap_or_default();
    all.sort_by_cached_key(|(name, _)| order.rfind(&format!("]({name})")).unwrap_or(usize::MAX));
    all.into_iter()
}

/// A lesson by its name or by a former name, such as `21-stack-votacao`, `21` or `stack-votacao`.
/// If two lessons once had the same number, the one wins whose `formerly:` has it further left.
#[must_use]
pub fn lesson(called: &str) -> Option<(&'static str, &'static str)> {
    let called = called.trim_end_matches(".md");
    let is = |stem: &str| {
        stem == called
            || stem.split_once('-').is_some_and(|(no, rest)| called == no || called == rest)
    };
    let today = lessons().find(|(name, _)| name.trim_end_matches(".md") == called);
    let places = || lessons().filter_map(|it| Some((formerly(it.1).position(is)?, it)));
    today.or_else(|| places().min_by_key(|(place, _)| *place).map(|(_, lesson)| lesson))
}

/// Whether a lesson's file is a night on call, which the page draws among all of its kind.
#[must_use]
pub fn is_night(file: &str) -> bool {
    file.starts_with("plantao-")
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
        assert_eq!(lesson("21-jobs").map(|(name, _)| name), Some("jobs.md"));
        assert!(text("edicoes/21-jobs.1.md").is_some_and(|text| text.contains("id: 21-jobs")));
        // The build script reads `formerly:` by itself, and must agree with this crate.
        for (name, text) in lessons() {
            assert!(formerly(text).all(|old| [successor(old), ".md"].concat() == name), "{name}");
        }
        assert_eq!((lesson("README"), lesson("comum"), lesson("99")), (None, None, None));
    }

    #[test]
    fn each_number_of_the_numbered_course_leads_to_its_successor() {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/lessons/kept/5f62434/lessons");
        let names = std::fs::read_dir(folder).unwrap().map(|file| file.unwrap().file_name());
        let names = names.filter_map(|name| Some(name.to_str()?.strip_suffix(".md")?.to_owned()));
        let stems: Vec<_> = names
            .filter(|it| !it.contains('.') && it != "comum" && !it.contains("primeiro-s"))
            .collect();
        assert_eq!(stems.len(), 44);
        for stem in stems {
            let (number, rest) = stem.split_once('-').unwrap();
            let successor = lesson(&stem).expect("a successor");
            assert_eq!([lesson(number), lesson(rest)], [Some(successor); 2], "{stem}");
        }
    }

    #[test]
    fn the_course_has_fifty_lessons_at_most_and_no_number_in_a_name() {
        let (nights, others): (Vec<_>, Vec<_>) = lessons().partition(|(name, _)| is_night(name));
        assert!(others.len() <= 50 && nights.len() >= 20, "{} {}", others.len(), nights.len());
        assert!(lessons().all(|(name, _)| !name.contains(|c: char| c.is_ascii_digit())));
        assert!(nights.iter().all(|(_, text)| !in_sequence(text) && field(text, "seed").is_none()));
        assert_eq!(others[0].0, "conteineres.md");
    }
}
