//! The lessons that the guides show are lessons: they can be read and every step is proven.
//! The English guides follow their originals.

use author::{advice, proof, reference};
use lesson::Severity;
use locale::Tongue;
use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

#[test]
fn examples_in_the_guides_are_proven() {
    let english = ["docs/tour.md", "docs/en/your-course.md", "docs/en/writing-lessons.md"];
    for file in english.into_iter().chain(["docs/seu-curso.md", "lessons/README.md"]) {
        let text = fs::read_to_string(root().join(file)).expect("a readable guide");
        let examples: Vec<&str> = text
            .split("\n````markdown\n")
            .skip(1)
            .filter_map(|rest| Some(rest.split_once("\n````\n")?.0))
            .collect();
        assert!(!examples.is_empty(), "{file} shows no lesson");
        for example in examples {
            let (lesson, mut found) = advice::review(file, example, &|_| true);
            found.extend(proof::prove(file, &lesson));
            let errors: Vec<_> = found.iter().filter(|d| d.severity == Severity::Error).collect();
            assert!(errors.is_empty(), "{errors:#?}");
            assert!(!lesson.steps.is_empty());
        }
    }
}

const PORTUGUESE_MARK: &str = "<!-- Daqui em diante, o texto é gerado pelo programa. -->\n";
const ENGLISH_MARK: &str = "<!-- From here on, the program writes the text. -->\n";

#[test]
fn the_reference_in_each_guide_is_the_programs() {
    for (file, mark, tongue) in [
        ("lessons/README.md", PORTUGUESE_MARK, Tongue::Portuguese),
        ("docs/en/writing-lessons.md", ENGLISH_MARK, Tongue::English),
    ] {
        let text = fs::read_to_string(root().join(file)).unwrap();
        let (written, generated) = text.split_once(mark).unwrap();
        if std::env::var_os("ENXAME_BLESS").is_some() {
            fs::write(root().join(file), [written, mark, &reference::markdown(tongue)].concat())
                .unwrap();
        } else {
            assert_eq!(generated, reference::markdown(tongue), "ENXAME_BLESS=1 writes it");
        }
    }
}

#[test]
fn each_english_guide_was_translated_from_its_original_of_today() {
    let mut stale = Vec::new();
    for guide in fs::read_dir(root().join("docs/en")).unwrap().map(|it| it.unwrap().path()) {
        let text = fs::read_to_string(&guide).unwrap();
        let named = text.strip_prefix("<!-- translates: ").unwrap().split_once(" -->").unwrap().0;
        let (file, stamp) = named.split_once('@').unwrap();
        let original = fs::read_to_string(root().join(file)).unwrap();
        let now = passage::stamp(original.split(PORTUGUESE_MARK).next().unwrap());
        if stamp != now {
            stale.push(format!("{}: compare it with {file}, then write @{now}", guide.display()));
        }
    }
    assert!(stale.is_empty(), "\n{}", stale.join("\n"));
}
