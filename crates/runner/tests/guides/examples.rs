//! The lessons that the guides show can be read, and every step of them is proven.

use crate::page::read;
use author::advice;
use author::proof::{Extent, Prover};
use lesson::Severity;

const GUIDES: [&str; 4] = [
    "docs/en/writing-lessons.md",
    "docs/en/your-course.md",
    "docs/pt/escrever-licoes.md",
    "docs/pt/seu-curso.md",
];

#[test]
fn examples_in_the_guides_are_proven() {
    for file in GUIDES {
        let text = read(file);
        let examples: Vec<&str> = text
            .split("\n````markdown\n")
            .skip(1)
            .filter_map(|rest| Some(rest.split_once("\n````\n")?.0))
            .collect();
        assert!(!examples.is_empty(), "{file} shows no lesson");
        for example in examples {
            let (lesson, mut found) = advice::review(file, example, &|_| true);
            // Tricks give only warnings.
            found.extend(Prover::new(file, &lesson, Extent::WithoutTricks).finish());
            let errors: Vec<_> = found.iter().filter(|d| d.severity == Severity::Error).collect();
            assert!(errors.is_empty(), "{errors:#?}");
            assert!(!lesson.steps.is_empty());
        }
    }
}
