//! The course in each language, and what `enxame` does with a translation that holds only words.
#![allow(clippy::unwrap_used, reason = "a test that cannot go on should stop")]

use crate::common;
use lesson::script::transcript::Action;
use lesson::work::{Head, TimedInput, UserInput, Work};
use lesson::{Course, Lesson};
use lesson_text::{Words, passages, translate};
use locale::Language;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use terminal::WorkbenchInput;

fn translations() -> impl Iterator<Item = Language> {
    Language::ALL.iter().copied().filter(|language| *language != Language::default())
}

fn words(file: &str, language: Language) -> Words {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    Words::load(&folder, file, language.short()).unwrap().unwrap_or_default()
}

fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("translations").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    folder
}

/// What the program prints in English, unless the line asks for another language.
fn enxame(folder: &Path, line: &str) -> String {
    let mut program = common::program();
    program.env("ENXAME_LANG", "en").current_dir(folder);
    String::from_utf8(program.args(line.split(' ')).output().unwrap().stdout).unwrap()
}

/// What the program prints when nobody asks for a language. The system's is English on Linux, and
/// may be any on Windows and macOS.
fn in_system_language(folder: &Path, line: &str) -> String {
    let mut program = common::program();
    program.env_remove("ENXAME_LANG").env("LANGUAGE", "en_US").current_dir(folder);
    String::from_utf8(program.args(line.split(' ')).output().unwrap().stdout).unwrap()
}

#[test]
fn an_unknown_language_in_the_environment_is_said_and_changes_nothing_else() {
    let run =
        |tag: &str| common::program().env("ENXAME_LANG", tag).arg("coverage").output().unwrap();
    let known = run("en");
    assert!(known.status.success() && known.stderr.is_empty(), "{known:?}");

    // Both runs speak the system's language, whichever that is.
    let unasked = common::program().env_remove("ENXAME_LANG").arg("coverage").output().unwrap();
    let unknown = run("fr");
    let warning = String::from_utf8_lossy(&unknown.stderr);
    assert!(warning.starts_with("enxame: ENXAME_LANG=fr "), "{warning}");
    assert!(unknown.status.success() && unknown.stdout == unasked.stdout);
}

#[test]
fn every_passage_of_the_course_is_translated_and_none_is_stale() {
    let is_original = |name: &str| name.matches(['.', '/']).count() == 1 && name != "README.md";
    let mut wrong = Vec::new();
    for (file, text) in course::ours().sources().iter().filter(|(name, _)| is_original(name)) {
        let all = passages(text);
        for (language, words) in translations().map(|language| (language, words(file, language))) {
            if all.iter().any(|it| words.of(it).is_none()) || words.stale(&all).next().is_some() {
                wrong.push(format!("enxame translate lessons/{file} --to {}", language.short()));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

/// The objects and verbs of the swarm's commands that a text quotes, such as `service ps`.
fn quoted_commands(text: &str) -> BTreeSet<[&str; 2]> {
    const OBJECTS: [&str; 8] =
        ["config", "network", "node", "secret", "service", "stack", "swarm", "volume"];
    let mut commands = BTreeSet::new();
    for quoted in text.split('`').skip(1).step_by(2) {
        let words: Vec<&str> = quoted.split_whitespace().collect();
        if let ["docker", object, verb, ..] = words[..]
            && OBJECTS.contains(&object)
        {
            commands.insert([object, verb]);
        }
    }
    commands
}

/// A validation plays the solutions, so it misses a wrong command in a hint or a message.
#[test]
fn a_translated_passage_quotes_only_commands_of_its_original() {
    let mut wrong = Vec::new();
    for (file, text) in course::lessons() {
        for language in translations() {
            let words = words(file, language);
            for passage in passages(text) {
                let Some(translated) = words.of(&passage) else { continue };
                let original = quoted_commands(&passage.text);
                let mut added = &quoted_commands(translated) - &original;
                // Where the original points to a help page, a translation may name what it lists.
                added.retain(|[object, _]| !original.contains(&[*object, "--help"]));
                if !added.is_empty() {
                    wrong.push(format!("{file}:\n  {}\n  {translated}", passage.text));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn other_words_never_change_a_lab_or_its_steps() {
    let played = |lesson: Lesson| {
        let setup: Vec<_> = lesson.setup.entries.into_iter().map(|it| it.action).collect();
        let steps = lesson.steps.into_iter().map(|step| {
            let conditions: Vec<_> =
                step.check.lines.into_iter().map(|line| line.conditions).collect();
            let asks: Vec<_> = step.asks.iter().map(|ask| ask.choices.len()).collect();
            (step.check.id, conditions, asks, step.hints.len(), step.feedback.len())
        });
        (lesson.files, setup, steps.collect::<Vec<_>>())
    };
    for (file, original) in course::lessons() {
        for begun in Language::ALL {
            let names = words(file, *begun).names;
            let own = Lesson::parse(file, course::text(&begun.file(file)).unwrap()).unwrap();
            for read in Language::ALL {
                let text = translate(original, read.tag(), &words(file, *read), &names).text;
                let reworded = Lesson::parse(file, &text).unwrap();
                assert!(played(reworded) == played(own.clone()), "{file}: {begun:?} in {read:?}");
            }
        }
    }
}

#[test]
fn each_language_has_the_same_course_and_all_its_terms() {
    let own = Course::ours(Language::default());
    for course in translations().map(Course::ours) {
        assert!(course.lessons().eq(own.lessons()) && course.title != own.title);
        let routes = course.routes.iter().map(|it| course.along(it));
        assert!(routes.eq(own.routes.iter().map(|it| own.along(it))));
        assert_eq!(course.glossary.len(), own.glossary.len());
    }
}

#[test]
fn a_mended_check_holds_in_a_translation_and_a_changed_sentence_is_named() {
    let folder = folder("stale");
    let original = folder.join("aula.md");
    let text = test_support::one_step_lesson("aula", "Três");
    fs::write(&original, &text).unwrap();
    assert_eq!(enxame(&folder, "translate aula.md --to es --print"), "");
    enxame(&folder, "translate aula.md --to es");
    let file = fs::read_to_string(folder.join("es/aula.txt")).unwrap();
    let filled = ["name site = sitio\n", &file.replace(" =\n", " = Texto.\n")].concat();
    fs::write(folder.join("es/aula.txt"), filled).unwrap();
    assert!(!enxame(&folder, "check --quick aula.md").contains("W406"));

    let mended =
        text.replace("within 60s", "within 90s").replace("O swarm escolheu", "Ele escolheu");
    fs::write(&original, &mended).unwrap();
    let whole = enxame(&folder, "translate aula.md --to es --print");
    assert!(whole.contains("within 90s service sitio replicas == 3/3 as \"Texto.\""), "{whole}");
    fs::write(folder.join("aula.es.md"), whole).unwrap();
    assert!(
        !enxame(&folder, "check --quick .").contains("W407"),
        "a printed translation is no second lesson"
    );
    let line = mended.lines().position(|line| line.starts_with("done")).unwrap() + 1;
    let found = enxame(&folder, "--lang en check --quick aula.md").replace('\\', "/");
    let named =
        format!("aula.md:{line}:1: W406 this passage is new or has changed, and es/aula.txt");
    assert!(found.contains(&named) && found.matches("W406").count() == 1, "{found}");
}

#[test]
fn the_suggested_translate_command_quotes_the_file_name() {
    let folder = folder("quoted");
    fs::write(folder.join("aula(1).md"), include_str!("drene.md")).unwrap();
    enxame(&folder, "translate aula(1).md --to es");
    let found = enxame(&folder, "check --quick es/aula(1).txt");
    assert!(found.contains("enxame translate 'aula(1).md' --to es"), "{found}");
}

#[test]
fn a_first_lesson_is_proven_in_each_language() {
    let folder = folder("new");
    for (tag, proven) in [("en", "validated"), ("es", "validado")] {
        enxame(&folder, &format!("new {tag} --lang {tag}"));
        assert!(fs::read_to_string(folder.join(format!("{tag}.md"))).unwrap().contains("lang: e"));
        let found = enxame(&folder, &format!("check --lang={tag} {tag}.md"));
        assert!(found.lines().count() == 1 && found.contains(proven), "{found}");
    }
}

#[test]
fn a_class_of_three_languages_has_one_sheet_in_the_teachers() {
    let (folder, file) = (folder("class"), "visita-guiada.md");
    for (student, language) in (0..).zip(Language::ALL) {
        let text = course::text(&language.file(file)).unwrap();
        let lesson = Lesson::parse(file, text).unwrap();
        let input = |action: Action| match action {
            Action::Command { machine, text } => {
                Some(UserInput::Workbench(WorkbenchInput::Line { machine, line: text }))
            }
            Action::Answer { id, value } => {
                Some(UserInput::Answer { id, value: value.replace("{swarm.leader}", "node1") })
            }
            Action::Verb(_) => None,
        };
        let inputs =
            lesson.steps[0].solutions[0].entries.iter().filter_map(|it| input(it.action.clone()));
        let act = |(k, input): (u64, _)| TimedInput {
            at: k * 60_000_000 + student * 10_000,
            input,
            bindings: None,
            continues: false,
        };
        let inputs = (1..).zip(inputs).map(act);
        let head = Head { seed: 3 + student, text: Some(text.into()), ..Head::default() };
        let work =
            Work::new(file, head, inputs.collect(), 400_000_000, 0).signed(language.name(), 1);
        // A link holds no text.
        let work = if *language == Language::Spanish { work.without_text() } else { work };
        fs::write(folder.join(format!("{}.json", language.short())), work.to_text()).unwrap();
    }
    let sheet = enxame(&folder, "grade . --csv --lang en");
    let title = Lesson::header(course::text(&Language::English.file(file)).unwrap()).title;
    assert!(sheet.starts_with("\u{feff}name,lesson,passed,"), "{sheet}");
    assert_eq!(sheet.matches(&format!(",{title},1,")).count(), 3, "{sheet}");
    assert_eq!(sheet.matches(".json,2.0,").count(), 3, "{sheet}");
    let usual = in_system_language(&folder, "grade . --csv");
    assert!(
        usual.starts_with("\u{feff}nome;lição;passou;") && usual.contains("\"2,0\""),
        "{usual}"
    );
    assert_eq!(
        in_system_language(&folder, "grade . --json").matches("\"edition\":\"same\"").count(),
        3
    );
    if cfg!(target_os = "linux") {
        assert!(in_system_language(&folder, "grade .").contains(&title));
    }
}
