//! Which of our pages explains an error of Docker.
//!
//! An error also arrives in a table of tasks, in another program's log or pasted into the search,
//! where it has no kind. So a page is found by Docker's own words.
//!
//! A page's introduction quotes the error in a `log` block, and its one step shows the same text as
//! the output in `console`. Its `requires` names the lesson that its ending offers.

/// Docker's words in small letters, and their page. A cause stands before what it leads to.
const PAGES: &[(&str, &str)] = &[
    ("this node is not a swarm manager", "erro-not-a-swarm-manager.md"),
    ("this node is already part of a swarm", "erro-already-part-of-a-swarm.md"),
    ("could not choose an ip address", "erro-could-not-choose-an-ip-address.md"),
    ("timeout was reached before node joined", "erro-timeout-before-node-joined.md"),
    ("the swarm does not have a leader", "erro-swarm-does-not-have-a-leader.md"),
    ("is too old. minimum supported api", "erro-client-version-is-too-old.md"),
    (" additional property ", "erro-additional-property.md"),
    ("is declared as external", "erro-declared-as-external.md"),
    ("not manually attachable", "erro-not-manually-attachable.md"),
    ("update out of sequence", "erro-update-out-of-sequence.md"),
    ("no suitable node", "erro-no-suitable-node.md"),
    ("bind source path does not exist", "erro-bind-source-path-does-not-exist.md"),
    ("no such image", "erro-no-such-image.md"),
    ("failed to resolve reference", "erro-no-such-image.md"),
    ("could not be accessed on a registry", "erro-no-such-image.md"),
    ("task: non-zero exit", "erro-non-zero-exit.md"),
    ("update paused due to failure", "erro-update-paused.md"),
];

/// The file of the page about an error in something that Docker has printed.
#[must_use]
pub fn error_page(printed: &str) -> Option<&'static str> {
    let printed = printed.to_ascii_lowercase();
    PAGES.iter().find(|(words, _)| printed.contains(words)).map(|(_, file)| *file)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{field, in_sequence, is_error, lesson, lessons, text};

    fn block<'t>(page: &'t str, name: &str) -> &'t str {
        let (_, rest) = page.split_once(&format!("```{name}\n")).unwrap();
        rest.split_once("\n```").unwrap().0
    }

    /// The proof compares the output in `console` with the lab's, and so it keeps the quote true.
    #[test]
    fn a_page_quotes_the_error_that_its_lab_prints_and_that_leads_to_it() {
        for (file, page) in lessons().filter(|(file, _)| is_error(file)) {
            let quoted = block(page, "log");
            assert!(block(page, "console").contains(quoted), "{file}");
            assert_eq!(error_page(quoted), Some(file));
            assert!(!in_sequence(page) && field(page, "seed").is_some(), "{file}");
        }
        assert!(PAGES.iter().all(|(_, file)| text(file).is_some()));
        assert_eq!(error_page("This node joined a swarm as a manager."), None);
    }

    #[test]
    fn the_page_for_all_exit_codes_names_none_in_its_title() {
        let printed = "task: non-zero exit (137)";
        for language in locale::Language::ALL {
            let page = text(&language.file(error_page(printed).unwrap())).unwrap();
            assert!(printed.contains(field(page, "title").unwrap().as_str()));
        }
        assert_eq!(error_page("Exited (137)"), None);
    }

    #[test]
    fn links_between_lessons_lead_to_the_same_lessons_in_each_language() {
        let links = |file: &str| -> Vec<&'static str> {
            let targets = text(file).unwrap_or_default().split("](").skip(1);
            let stems = targets.filter_map(|it| it.split_once(')')?.0.strip_suffix(".md"));
            stems.filter(|it| !it.contains('/')).collect()
        };
        for (file, _) in lessons() {
            let own = links(file);
            assert!(own.iter().all(|it| lesson(it).is_some()), "{file}: {own:?}");
            assert!(locale::Language::ALL.iter().all(|it| links(&it.file(file)) == own), "{file}");
        }
    }
}
