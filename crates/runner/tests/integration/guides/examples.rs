//! The lessons that the guides show can be read, and every step of them is proven.

use super::page::read;
use authoring::lint;
use authoring::validation::{Extent, Validator};
use lesson::{Diagnostic, Severity};

const GUIDES: [&str; 4] = [
    "docs/en/writing-lessons.md",
    "docs/en/your-course.md",
    "docs/pt/escrever-licoes.md",
    "docs/pt/seu-curso.md",
];

const READMES: [&str; 3] = ["README.md", "docs/pt/README.md", "docs/es/README.md"];

/// The findings of every lesson that a page shows.
fn findings(file: &str, extent: Extent) -> Vec<Diagnostic> {
    let text = read(file);
    let examples: Vec<&str> = text
        .split("\n````markdown\n")
        .skip(1)
        .filter_map(|rest| Some(rest.split_once("\n````\n")?.0))
        .collect();
    assert!(!examples.is_empty(), "{file} shows no lesson");
    let mut all = Vec::new();
    for example in examples {
        let (lesson, found) = lint::review(file, example, &|_| true);
        assert!(!lesson.steps.is_empty());
        all.extend(found);
        all.extend(Validator::new(file, &lesson, extent).finish());
    }
    all
}

#[test]
fn examples_in_the_guides_are_proven() {
    for file in GUIDES {
        // Tricks give only warnings.
        let mut errors = findings(file, Extent::WithoutTricks);
        errors.retain(|finding| finding.severity == Severity::Error);
        assert!(errors.is_empty(), "{errors:#?}");
    }
}

#[test]
fn the_lesson_of_each_readme_gets_no_finding_as_it_is_copied() {
    for file in READMES {
        let found = findings(file, Extent::Whole);
        assert!(found.is_empty(), "{found:#?}");
    }
}
