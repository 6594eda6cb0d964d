//! The lessons' pages say where they belong, and hold nothing that a learner has to find out.
//!
//! This test changes the language of its process, so it is a program of its own.

use course::pages::{WITH_PAGES, bare};
use lesson::Lesson;
use lesson::format::markdown::{blocks, plain_blocks};
use locale::Language;
use std::collections::BTreeMap;

/// The letters and digits of a text, which are the same in HTML and outside it.
fn letters(text: &str) -> String {
    let escapes = ["&quot;", "&amp;", "&lt;", "&gt;"];
    let text = escapes.iter().fold(text.to_owned(), |text, it| text.replace(it, ""));
    text.chars().filter(|it| it.is_alphanumeric()).collect()
}

/// The passages of a lesson that the lab holds back.
fn hidden(lesson: &Lesson) -> String {
    let mut all = lesson.closing.clone();
    for step in &lesson.steps {
        all.extend(step.hints.concat().into_iter().chain(blocks(&step.check.done)));
        let causes = step.asks.iter().flat_map(|it| &it.choices).filter(|_| lesson.is_mystery);
        all.extend(causes.flat_map(|(_, cause)| blocks(cause)));
    }
    plain_blocks(&all)
}

#[test]
fn the_pages_of_the_course() {
    let document =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../index.html"))
            .unwrap();
    let shell = document.replacen("<html", WITH_PAGES, 1);
    let figure = |file: &str| course::text(file).map(Vec::from);
    // The language is the process's, so this case cannot be a test beside this one.
    Language::Spanish.choose();
    assert!(authoring::pages("", "", &figure).is_err());
    assert_eq!(
        Language::reader(),
        Language::Spanish,
        "a failure leaves the reader's language alone"
    );
    Language::Portuguese.choose();

    let pages =
        BTreeMap::from_iter(authoring::pages(&shell, "https://a.br/turma/", &figure).unwrap());
    assert_eq!(bare(&pages["index.html"]), document);
    for wanted in [
        "<html data-pages lang=\"en\"",
        "<title>A guided tour – Enxame</title>",
        "rel=\"canonical\" href=\"https://a.br/turma/visita-guiada.en.html\"",
        "hreflang=\"pt\" href=\"https://a.br/turma/visita-guiada.html\"",
        "og:image\" content=\"https://a.br/turma/preview.png\"",
        "root@node1 $ docker node ls",
    ] {
        assert!(pages["visita-guiada.en.html"].contains(wanted), "{wanted}");
    }
    assert!(pages["servico-e-convergencia.es.html"].contains("<img src=\"data:image/svg"));

    for (file, text) in course::lessons() {
        let (lesson, page) = (Lesson::read(file, text).0, &pages[&file.replace(".md", ".html")]);
        let shown = page.split('<').filter_map(|it| Some(it.split_once('>')?.1));
        let shown = letters(&shown.collect::<String>());
        assert!(shown.contains(&letters(&lesson.title)), "{file}");
        // A hint or a solution may repeat what the lesson has told.
        let told = lesson.view().steps.into_iter().map(|step| {
            let asked = step.asks.iter().flat_map(|it| &it.0.choices).map(|it| it.1.as_str());
            plain_blocks(&step.body) + &asked.filter(|_| !lesson.is_mystery).collect::<String>()
        });
        let told = letters(&(plain_blocks(&lesson.intro) + &told.collect::<String>()));
        let solutions = text.split("```solution\n").skip(1).filter_map(|it| it.split_once("```"));
        let hidden = solutions.map(|it| it.0).collect::<String>() + &hidden(&lesson);
        for line in hidden.lines().map(letters).filter(|line| line.len() > 20) {
            assert!(!shown.contains(&line) || told.contains(&line), "{file} gives away {line}");
        }
    }
}
