//! No hand-in crashes or floods the grading of a class.

use super::moodle::on_disk;
use super::{Sitting, counted, file, graded_after};
use grading::is_same_student;
use lesson::work::{Head, Student, Work};
use std::fs;
use std::path::Path;

/// The exit code, and all that the program has printed.
fn enxame(folder: &Path, line: &str) -> (Option<i32>, String) {
    let (status, out, told) = super::enxame(folder, line);
    (status, out + &told)
}

#[test]
fn a_name_of_70000_letters_is_cut() {
    let long = "a".repeat(70_000);
    let files = [
        file("a.json", &Sitting::new(1).by(&long, &long)),
        file("b.json", &Sitting::new(2).by("Bia", "")),
    ];
    let folder = on_disk("long-name", files.into());
    for line in ["grade .", "grade --csv .", "grade --moodle --max=10 ."] {
        let (code, said) = enxame(&folder, line);
        assert!(matches!(code, Some(0 | 1)) && said.contains("Bia"), "{line}: {code:?}");
        assert!(said.contains(&long[..100]) && !said.contains(&long[..101]), "{line}");
    }
}

#[test]
fn a_file_above_the_limit_is_refused_and_the_class_is_graded() {
    let folder = on_disk("huge", vec![file("b.json", &Sitting::new(2).by("Bia", ""))]);
    for name in ["huge.json", "huge.md"] {
        fs::File::create(folder.join(name)).unwrap().set_len(32_000_001).unwrap();
    }
    for (line, expected) in [("grade .", 1), ("check huge.md", 2), ("import huge.md", 2)] {
        let (code, said) = enxame(&folder, line);
        assert!(code == Some(expected) && said.contains("mais de 32 MB"), "{line}: {said}");
        assert_eq!(said.contains("Bia"), expected == 1);
    }
}

#[cfg(unix)]
#[test]
fn a_linked_folder_is_read_once() {
    let folder = on_disk("linked", vec![file("b.json", &Sitting::new(2).by("Bia", ""))]);
    let other = on_disk("linked-target", vec![file("c.json", &Sitting::new(3).by("Caio", ""))]);
    for (target, name) in [(Path::new("."), "loop"), (Path::new(".."), "up"), (&other, "other")] {
        std::os::unix::fs::symlink(target, folder.join(name)).unwrap();
    }
    let (_, rows) = enxame(&folder, "grade --json .");
    assert_eq!(rows.lines().count(), 2, "{rows}");
    assert!(rows.contains("./b.json") && rows.contains("./other/c.json"), "{rows}");
}

#[test]
fn a_note_names_five_classmates_and_no_name_reverses_it() {
    let work = Sitting::new(1).by("", "");
    let names = ["Ana", "Bia", "Caio", "Davi", "Eva", "Gil", "Ivo", "Lia"];
    let copy = |name: &str| file(name, &work.clone().signed(&*format!("{name}\u{202e}"), 2));
    let notes = &graded_after(&["everybody"], &names.map(copy)).rows[0].notes;
    assert!(notes[0].contains("de Bia; Caio; Davi; Eva; Gil e mais 2,"), "{notes:?}");
}

#[test]
fn a_name_without_letters_is_one_student() {
    let [whale, ship] = ["🐳", "🚢"].map(Student::from);
    assert!(is_same_student(&whale, &whale) && !is_same_student(&whale, &ship));
}

#[test]
fn an_open_check_is_in_the_language_of_its_heading() {
    let text = course::text("visita-guiada.en.md").unwrap();
    let head = Head { text: Some(text.into()), ..Head::default() };
    let work = Work::new("visita-guiada.md", head, Vec::new(), 0, 0);
    let report = counted(&[file("a.json", &work)]);
    let check = &report.rows[0].journal()[0].open_checks[0].text;
    assert!(
        course::text("visita-guiada.md").unwrap().contains(&format!("as \"{check}\"")),
        "{check}"
    );
}
