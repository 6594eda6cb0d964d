//! Moodle refuses a file in which one key is empty or of another kind, so a class is split.

use super::{File, LESSON, Sitting, common, file, graded_after, sheets};
use std::fs;
use std::path::{Path, PathBuf};

const BY_EMAIL: &str = "Email address,Nome,Aula (0-10)\r\n\
    ana@escola.example,Ana,10.0\r\nBia@escola.example,Bia,10.0\r\n";
const BY_NUMBER: &str = "ID number,Nome,Aula (0-10)\r\nSP0026-1,Caio,10.0\r\n";
const BY_USERNAME: &str = "Username,Nome,Aula (0-10)\r\nd1,\"Dias, Davi\",10.0\r\n";
const TO_FILL: &str =
    "ID number,Nome,Aula (0-10)\r\n,Eva,10.0\r\nnão sei,Gil,10.0\r\nivo@,Ivo,10.0\r\n";

/// Excel takes a file that begins with `ID` for the format SYLK, and other text for a local one.
fn with_bom(sheet: &str) -> String {
    format!("\u{feff}{sheet}")
}

fn mixed_class() -> Vec<File> {
    let students = [
        ("Ana", "ana@escola.example"),
        ("Bia", "Bia@escola.example"),
        ("Caio", "SP0026-1"),
        ("Dias, Davi", "d1"),
        ("Eva", ""),
        ("Gil", "não sei"),
        ("Ivo", "ivo@"),
    ];
    files_of(&students)
}

fn files_of(students: &[(&str, &str)]) -> Vec<File> {
    let mut files = Vec::new();
    for (number, (name, key)) in (1..).zip(students) {
        files.push(file(&format!("{number}.json"), &Sitting::new(number).by(name, key)));
    }
    files
}

pub(crate) fn on_disk(name: &str, files: Vec<File>) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("class").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("lessons")).unwrap();
    fs::write(folder.join("lessons/aula.md"), LESSON).unwrap();
    for (file, bytes) in files {
        fs::write(folder.join(file), bytes).unwrap();
    }
    folder
}

/// Writes the sheets among the submissions, and gives the exit code.
fn grade_into_sheets(folder: &Path, flags: &[&str]) -> Option<i32> {
    let mut program = common::program();
    program
        .args(["grade", "--moodle", "--max=10", ".", "-o", "notas.csv"])
        .args(flags)
        .current_dir(folder);
    program.output().unwrap().status.code()
}

#[test]
fn a_sheet_with_typed_ids_is_replaced_only_by_force() {
    let folder = on_disk("filled-in", mixed_class());
    let sheet = folder.join("notas-preencher.csv");
    assert_eq!([(); 2].map(|()| grade_into_sheets(&folder, &[])), [Some(1); 2]);
    let typed = TO_FILL.replace("\n,Eva", "\n2026007,Eva");
    for saved in [typed.clone(), typed.replace(',', ";")] {
        fs::write(&sheet, &saved).unwrap();
        assert_eq!(grade_into_sheets(&folder, &[]), Some(2));
        assert_eq!(fs::read_to_string(&sheet).unwrap(), saved);
    }
    assert_eq!(grade_into_sheets(&folder, &["--force"]), Some(1));
    assert_eq!(fs::read_to_string(&sheet).unwrap(), with_bom(TO_FILL));
}

#[test]
fn each_kind_of_key_gets_a_file() {
    let folder = on_disk("files", mixed_class());
    grade_into_sheets(&folder, &[]);
    let sheets =
        ["notas-email.csv", "notas-matricula.csv", "notas-usuario.csv", "notas-preencher.csv"]
            .map(|name| fs::read_to_string(folder.join(name)).unwrap());
    assert_eq!(sheets, [BY_EMAIL, BY_NUMBER, BY_USERNAME, TO_FILL].map(with_bom));
}

fn sheets_in(folder: &Path) -> Vec<String> {
    let names =
        fs::read_dir(folder).unwrap().map(|it| it.unwrap().file_name().into_string().unwrap());
    let mut sheets = Vec::from_iter(names.filter(|name| name.ends_with(".csv")));
    sheets.sort();
    sheets
}

#[test]
fn a_name_keeps_its_kind_of_key_when_the_majority_changes() {
    let students = [("Ana", "a@x.br"), ("Bia", "2"), ("Caio", "3")];
    let folder = &on_disk("majority", files_of(&students[..2]));
    grade_into_sheets(folder, &[]);
    let (name, late) = &files_of(&students)[2];
    fs::write(folder.join(name), late).unwrap();
    assert_eq!(grade_into_sheets(folder, &["--force"]), Some(1));
    assert_eq!(sheets_in(folder), ["notas-email.csv", "notas-matricula.csv"]);
    assert!(fs::read_to_string(folder.join("notas-matricula.csv")).unwrap().contains("3,Caio"));
}

#[test]
fn a_stale_sheet_is_named_and_removed_only_by_force() {
    let folder = &on_disk("stale", files_of(&[("Ana", "a@x.br"), ("Bia", "2")]));
    let stale = ["notas-2-aula-matricula.csv", "notas-id-number.csv", "notas.csv"];
    let others = ["notas-noite-email.csv", "notas-noite.csv"];
    stale.iter().chain(&others).for_each(|it| fs::write(folder.join(it), BY_NUMBER).unwrap());
    fs::write(folder.join("notas-usuario.csv"), "the teacher's own").unwrap();
    let before = sheets_in(folder);
    let (status, _, messages) =
        super::enxame(folder, "grade 1.json 2.json --moodle --max 10 -o notas.csv");
    assert!(status == Some(2) && messages.contains(&stale.join(", ")), "{messages}");
    assert_eq!(sheets_in(folder), before);
    grade_into_sheets(folder, &["--force"]);
    let new = ["notas-email.csv", "notas-matricula.csv"];
    assert_eq!(sheets_in(folder), [&new[..], &others, &["notas-usuario.csv"]].concat());
}

#[test]
fn the_program_tells_of_everybody_who_is_not_in_its_output() {
    let mut program = common::program();
    program
        .args(["grade", "--moodle", "--max=10", "."])
        .current_dir(on_disk("output", mixed_class()));
    let ran = program.output().unwrap();
    assert_eq!(String::from_utf8(ran.stdout).unwrap(), with_bom(BY_EMAIL));
    assert_eq!(ran.status.code(), Some(1));
    let told = String::from_utf8(ran.stderr).unwrap();
    for words in ["4 arquivos", BY_NUMBER, BY_USERNAME, TO_FILL, "Eva; Gil; Ivo"] {
        assert!(told.contains(words), "{words}\n{told}");
    }
}

#[test]
fn a_key_that_two_students_gave_waits_for_the_teacher() {
    let files = files_of(&[("Ana", "1"), ("Bia", "2"), ("Caio", "2")]);
    let sheets = sheets(&graded_after(&["separate"], &files));
    assert_eq!(sheets[0].students, ["Ana"]);
    assert!(sheets[1].advice().ends_with("coluna nas linhas de Bia; Caio."), "{sheets:?}");
}
