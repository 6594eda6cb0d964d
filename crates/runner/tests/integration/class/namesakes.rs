//! A teacher's lesson with the name of one of ours grades only its own students.

use super::{File, LESSON, Sitting, answered, asked, class_of, common, count, file, teachers};
use authoring::name_collision::is_namesake;
use grading::{Edition, Report};
use lesson::Lesson;
use lesson::work::Work;
use std::fs;
use std::path::{Path, PathBuf};

const OURS: &str = "primeiro-servico.md";

fn our_text() -> &'static str {
    course::text(OURS).unwrap()
}

fn her_text() -> String {
    let (_, bytes) = teachers("same-id.md");
    String::from_utf8(bytes).unwrap()
}

/// Ana's finished work in the teacher's lesson.
fn in_hers(called: &str) -> File {
    let mut work = Sitting { text: &her_text(), steps: 1, ..Sitting::new(1) }.by("Ana", "");
    work.now = 12 * api::SECOND_US;
    work.lesson = called.into();
    file("ana.json", &work)
}

fn begun(name: &str, called: &str, text: &str) -> File {
    let mut work = Sitting { text, steps: 0, ..Sitting::new(2) }.by(name, "");
    work.lesson = called.into();
    file(&format!("{name}.json"), &work)
}

fn editions(report: &Report) -> Vec<Edition> {
    report.rows.iter().filter_map(|row| row.edition).collect()
}

fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("namesakes").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("lessons")).unwrap();
    folder
}

fn enxame(folder: &Path, line: &str) -> String {
    let ran = common::program().args(line.split(' ')).current_dir(folder).output().unwrap();
    String::from_utf8([ran.stdout, ran.stderr].concat()).unwrap()
}

#[test]
fn her_lesson_and_ours_have_a_column_each_with_and_without_her_file() {
    for called in [OURS, "aula-1f.md"] {
        let files = [in_hers(called), begun("Bia", OURS, our_text())];
        for own in [&[][..], &[(OURS, &*her_text())]] {
            assert_eq!(asked(&count(&mut class_of(own, &files))), 1, "{called}");
            let report = answered(class_of(own, &files), &["mine", "separate"]);
            assert_eq!(editions(&report), [Edition::Same; 2], "{called}");
            assert_eq!((&*report.rows[0].mark, report.lessons.len()), ("10,0", 2), "{called}");
        }
    }
}

#[test]
fn our_title_does_not_make_her_lesson_ours() {
    let title = Lesson::header(our_text()).title;
    let hers = LESSON.replace("id: aula", "id: primeiro-servico").replace("Aula", &title);
    let files = [begun("Ana", OURS, &hers), begun("Bia", OURS, our_text())];
    let report = answered(class_of(&[(OURS, &hers)], &files), &["separate"]);
    assert_eq!(editions(&report), [Edition::Same; 2]);
    assert_ne!(report.lessons[0].title, report.lessons[1].title);
}

#[test]
fn a_copy_with_our_checks_is_our_lesson_under_any_name() {
    use Edition::{Changed, Same};
    let adapted = &our_text().replace("minutes:", "limit: 90\nminutes:");
    for (called, text, is_supplied, expected) in [
        ("aula-1f.md", our_text(), false, [Same, Same]),
        (OURS, adapted, false, [Changed, Same]),
        ("aula-1f.md", adapted, false, [Changed, Same]),
        ("aula-1f.md", adapted, true, [Same, Changed]),
    ] {
        let files = [begun("Ana", called, text), begun("Bia", OURS, our_text())];
        let own = Vec::from_iter(is_supplied.then_some((OURS, text)));
        let report = count(&mut class_of(&own, &files));
        let found = (editions(&report), report.lessons.len(), asked(&report));
        assert_eq!(found, (expected.into(), 1, 0), "{called}");
    }
}

#[test]
fn each_lesson_of_the_course_is_told_from_a_namesake_and_gives_its_id_to_no_new_one() {
    let course = |file: &str| course::text(file).map(str::to_owned);
    for (name, text) in test_support::sweep::sample(10, course::lessons()) {
        let Lesson { id, title, .. } = Lesson::header(text);
        let new = authoring::skeleton(&id, &title);
        assert_eq!(Lesson::header(&new).id, format!("aula-{id}"));
        assert!(is_namesake(name, &new, &course), "{name}");
        let adapted = text.replace("\nstep ", "\nstep meu-").replace(&title, "Minha");
        assert!(!is_namesake(name, &adapted, &course), "{name}");
    }
}

#[test]
fn the_program_keeps_her_folder_of_lessons_apart_from_the_course() {
    let folder = &empty_folder("grade");
    let hers = (format!("lessons/{OURS}"), her_text().into());
    for (path, bytes) in [hers, in_hers(OURS), begun("Bia", OURS, our_text())] {
        fs::write(folder.join(path), bytes).unwrap();
    }
    let line = "grade ana.json Bia.json --moodle --max 10";
    let told = enxame(folder, line);
    let answer = told.split_whitespace().find(|word| word.ends_with("=separate")).unwrap();
    let sheets = enxame(folder, &format!("{line} --answer {answer}"));
    assert!(
        sheets.contains(")\r\n,Ana,10.0\r\n") && sheets.contains(")\r\n,Bia,0.0\r\n"),
        "{sheets}"
    );

    for _ in ["begun", "resumed"] {
        let said = enxame(folder, "play lessons/primeiro-servico.md --save c.json");
        assert!(said.contains("Crie"), "{said}");
        let work = Work::from_text(&fs::read_to_string(folder.join("c.json")).unwrap()).unwrap();
        assert_eq!(course::text(&work.lesson), None);
    }
}

#[test]
fn the_program_avoids_an_id_of_the_course_or_warns_of_it() {
    let folder = &empty_folder("write");
    assert!(enxame(folder, "new compose").contains("se chama «aula-compose»"));
    assert!(folder.join("aula-compose.md").exists() && !folder.join("compose.md").exists());

    fs::write(folder.join("jobs.md"), "# Jobs\n\n```console\n$ docker ps\n```\n").unwrap();
    let imported = enxame(folder, "import jobs.md");
    assert!(imported.contains("id: aula-jobs\n"), "{imported}");

    for (id, is_taken) in [("jobs", true), ("21-jobs", true), ("aula-jobs", false)] {
        fs::write(folder.join("a.md"), LESSON.replace("aula", id)).unwrap();
        let said = enxame(folder, "check --quick a.md");
        assert_eq!(said.contains("já usa o id"), is_taken, "{said}");
    }
}
