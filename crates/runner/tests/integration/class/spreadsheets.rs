//! A spreadsheet program finds in the sheets what the gradebook has.

use super::moodle::on_disk;
use super::{Sitting, enxame, file};
use std::fs;
use std::path::Path;
use std::process::Command;
use test_support::sweep::{Sweep, Tier};

/// The rows of a sheet after LibreOffice has opened it. `options` are those of its CSV filter: the
/// separator, the quote, the encoding, the first line, the columns' formats and the locale.
fn opened(sheet: &Path, options: &str) -> Vec<Vec<String>> {
    let folder = sheet.with_file_name("opened");
    let mut office = Command::new("soffice");
    office.arg(format!("-env:UserInstallation=file://{}", folder.join("profile").display()));
    office.args(["--headless", &format!("--infilter=CSV:{options}"), "--convert-to"]);
    office.args(["csv:Text - txt - csv (StarCalc):9,,76", "--outdir"]).arg(&folder).arg(sheet);
    let ran = office.output();
    let is_done = ran.as_ref().is_ok_and(|ran| ran.status.success());
    assert!(is_done, "`cargo xtask setup office` installs LibreOffice: {ran:?}");
    let text = fs::read_to_string(folder.join(sheet.file_name().unwrap())).unwrap();
    text.lines().map(|row| row.split('\t').map(str::to_owned).collect()).collect()
}

fn number(cell: &str) -> f64 {
    cell.replace(',', ".").parse().unwrap()
}

#[test]
fn libreoffice_finds_the_same_ids_accents_and_grades() {
    if Sweep::asked().tier != Tier::All {
        return;
    }
    let students = [
        ("Ângela Muñoz", "0012345", 2, 10.0),
        ("Dias, João \"Zé\"", "202600012345678", 1, 5.0),
        ("Êrica; Sá", "2026-01", 1, 7.5),
    ];
    let works = (1..).zip(students).map(|(number, (name, key, steps, _))| {
        file(&format!("{number}.json"), &Sitting { steps, ..Sitting::new(number) }.by(name, key))
    });
    let folder = &on_disk("office", works.collect());
    let grade = |options: &str| {
        enxame(folder, &format!("grade 1.json 2.json 3.json --decisions d.json {options}"))
    };
    grade("--student 2026-01 --set 7,5 --reason =1+1");
    for (options, filter) in
        [("--decimal comma", "59,34,76,1,,1046"), ("--decimal point", "44,34,76,1,,1033")]
    {
        grade(&format!("--csv {options} -o turma.csv --force"));
        let rows = opened(&folder.join("turma.csv"), filter);
        assert_eq!((rows.len(), &*rows[0][0]), (4, "nome"));
        for (row, (name, key, _, grade)) in rows[1..].iter().zip(students) {
            assert_eq!((&*row[0], &*row[13], number(&row[9])), (name, key, grade), "{options}");
        }
        assert_eq!(rows[3][18], "você deu a nota 7,5 (=1+1)");
    }
    // Moodle needs bare IDs. The first column is imported as text, to keep their leading zeros.
    grade("--moodle --max 10 -o notas.csv");
    let rows = opened(&folder.join("notas.csv"), "44,34,76,1,1/2,1033");
    assert_eq!((rows.len(), &*rows[0][0]), (4, "ID number"));
    for (row, (name, key, _, grade)) in rows[1..].iter().zip(students) {
        assert_eq!((&*row[0], &*row[1], number(&row[2])), (key, name, grade));
    }
}
