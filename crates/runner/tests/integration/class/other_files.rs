//! Files that are no work make no student, no column and no long wait.

use super::moodle::on_disk;
use super::{File, Sitting, enxame, file, graded, sheet_rows, submitted, titles};
use authoring::archive::{MAX_EACH, pack};
use lesson::work::{Head, Work};

fn other(path: &str, text: &str) -> File {
    (path.into(), text.into())
}

#[test]
fn system_files_in_a_folder_get_one_note() {
    let mut files = vec![file("ana.json", &Sitting::new(1).by("Ana", ""))];
    files.extend(
        ["desktop.ini", "Thumbs.db", "ana.json:Zone.Identifier"].map(|it| other(it, "[x]")),
    );
    files.truncate(if cfg!(windows) { 3 } else { 4 });
    let folder = &on_disk("system-files", files);
    let (status, table, _) = enxame(folder, "grade .");
    assert!(status == Some(0) && table.matches("ficaram de fora").count() == 1, "{table}");
    assert_eq!(enxame(folder, "grade . --json").1.lines().count(), 1);
}

#[test]
fn the_other_files_of_a_students_folder_get_one_note() {
    let path = |name: &str| format!("Ana_1_assignsubmission_file/{name}");
    let mut files = vec![
        submitted("Ana_1", &Sitting::new(1).by("Ana", "")),
        other(&path("package.json"), "{}"),
    ];
    files.extend((0..250).map(|it| other(&path(&format!("node_modules/{it}/a.json")), "")));
    let report = graded(&[("turma.zip".into(), pack(&files).unwrap())]);
    assert_eq!((report.rows.len(), report.notes.len(), report.is_settled()), (1, 1, true));
    assert!(report.notes[0].starts_with("251 arquivos"), "{:?}", report.notes);
}

#[test]
fn sixty_thousand_stray_files_get_one_remark() {
    let mut files = Vec::from_iter((0..60_000).map(|it| other(&format!("d{it}/a.txt"), "oi")));
    files.push(file("ana.json", &Sitting::new(1).by("Ana", "")));
    let report = graded(&files);
    assert_eq!((report.rows.len(), report.remarks.len(), report.files.len()), (1, 1, 60_002));
}

#[test]
fn all_archives_of_a_class_share_one_limit() {
    // Each file claims a size that it does not have, and is charged for it.
    let mut inner = pack(&[other("a.json", "{}")]).unwrap();
    let directory = inner.windows(4).position(|bytes| bytes == b"PK\x01\x02").unwrap();
    inner[directory + 24..][..4].copy_from_slice(&u32::try_from(MAX_EACH).unwrap().to_le_bytes());
    let nested = Vec::from_iter((0..5).map(|number| (format!("{number}.zip"), inner.clone())));
    let report = graded(&["a.zip", "b.zip"].map(|name| (name.into(), pack(&nested).unwrap())));
    let over = report.rows.iter().filter(|row| row.remarks[0].contains("o total passaria"));
    assert_eq!(over.count(), 2, "eight of 32 MB fit into 256 MB");
}

#[test]
fn a_free_lab_is_no_column_and_has_a_line_only_if_it_is_all() {
    let free = |name| {
        Work::new("", Head::free(1, (0, 1), Default::default()), Vec::new(), 0, 0)
            .signed(lesson::work::Student::new(name, name), 0)
    };
    let files = [
        file("a.json", &Sitting::new(1).by("Ana", "Ana")),
        file("b.json", &free("Ana")),
        file("c.json", &free("Bia")),
    ];
    let report = graded(&files);
    assert_eq!((titles(&report), sheet_rows(&report).len()), (vec!["Aula"], 1));
    assert_eq!(
        Vec::from_iter(report.lines().iter().map(|it| it.title)),
        ["Aula", "laboratório livre"]
    );
}

#[test]
fn the_lessons_of_a_course_are_found_in_its_subfolders() {
    let text = &super::as_exam().replace("id: aula", "id: prova");
    let folder = &on_disk(
        "subfolders",
        vec![file("a.json", &Sitting { text, ..Sitting::new(1) }.by("Ana", ""))],
    );
    std::fs::create_dir(folder.join("lessons/unit 1")).unwrap();
    std::fs::write(folder.join("lessons/unit 1/prova.md"), text).unwrap();
    std::fs::write(folder.join("lessons/curso.md"), "# C\n## U\n- [P](unit%201/prova.md)\n")
        .unwrap();
    let (status, table, messages) = enxame(folder, "grade a.json");
    assert!(status == Some(0) && table.contains("10,0"), "{table}{messages}");
}
