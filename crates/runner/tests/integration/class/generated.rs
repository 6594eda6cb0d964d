//! Generated classes with renamed, copied, nested, late and unreadable works. They are done in two
//! versions of a lesson, have pictures beside them, and are packed by different systems.

use super::systems::System;
use super::{File, LESSON, Sitting, answered, class_of, second_version, sheet_rows, sheets};
use grading::{Decimal, Report};
use lesson::work::{Student, Work};
use test_support::dice::Dice;

/// So few names give most classes some namesakes.
const FIRST_NAMES: [&str; 3] = ["Ana", "João", "Cecília"];
const LAST_NAMES: [&str; 2] = ["Lima", "Araújo"];
const FILE_NAMES: [&str; 5] = ["enxame.json", "prova (1).json.txt", "a.pdf", "lição", ".json"];
/// What a work calls a lesson that came as a file, by a link or in a course.
const SHARED_AS: [&str; 4] = ["aula.md", "aula (1).md", "aula-1f.md", "redes--aula.md"];

fn retitled_version() -> String {
    second_version().replace("Aula", "Aula nova")
}

fn steps_of(text: &str) -> usize {
    text.matches("```check").count()
}

fn picture(dice: &mut Dice) -> Vec<u8> {
    let mut bytes = dice.pick(&[&b"\xff\xd8\xff\xe0"[..], b"\x89PNG", b""]).to_vec();
    bytes.resize_with(2000, || dice.index(256).try_into().unwrap());
    bytes
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Conduct {
    Punctual,
    Late,
    Copies,
    CopiesAndSigns,
    Unreadable,
}

/// A student, with what the report must say.
struct Pupil {
    name: String,
    key: String,
    folder: String,
    conduct: Conduct,
    work: Work,
}

impl Pupil {
    fn new(dice: &mut Dice, number: u32, classmates: &[Self]) -> Self {
        use Conduct::{Copies, CopiesAndSigns, Late, Punctual, Unreadable};
        let first = dice.pick(&FIRST_NAMES);
        let last = dice.pick(&LAST_NAMES);
        let name = format!("{first} {last}");
        let typed = dice.pick(&[name.clone(), name.to_uppercase(), format!("{last}, {first}")]);
        let key = dice.pick(&["", "a#@escola.example", "2026#", "aluno#"]);
        let key = key.replace('#', &number.to_string());
        let is_source = |other: &&Self| other.conduct == Punctual && other.name != name;
        let sources: Vec<&Self> = classmates.iter().filter(is_source).collect();
        let conduct = match sources.is_empty() {
            true => Punctual,
            false => dice.pick(&[Punctual, Late, Copies, CopiesAndSigns, Unreadable]),
        };
        let text = &dice.pick(&[LESSON.into(), retitled_version()]);
        let sitting =
            Sitting { text, steps: 1 + dice.index(steps_of(text)), ..Sitting::new(number) };
        let mut work = match conduct {
            Punctual | Unreadable => sitting.by(&typed, &key),
            Late => Sitting { minutes: 17, ..sitting }.by(&typed, &key),
            Copies => dice.pick(&sources).work.clone(),
            CopiesAndSigns => {
                let work = &dice.pick(&sources).work;
                work.clone().signed(Student::new(&typed, &key), work.passed.unwrap())
            }
        };
        work.lesson = dice.pick(&SHARED_AS).into();
        let key = if matches!(conduct, Copies | Unreadable) { String::new() } else { key };
        Self { folder: format!("{name}_{number}_assignsubmission_file/"), name, key, conduct, work }
    }

    fn hands_in(&self, dice: &mut Dice) -> Vec<File> {
        let mut bytes = self.work.to_text().into_bytes();
        if self.conduct == Conduct::Unreadable {
            bytes.truncate(dice.pick(&[0, 100]));
        }
        let renamed = (self.folder.clone() + dice.pick(&FILE_NAMES), bytes.clone());
        let archive = dice.pick(&System::ALL).pack(&[("lição/a.json".into(), bytes)]);
        let nested = (format!("{}a.zip", self.folder), archive);
        let mut files =
            dice.pick(&[vec![renamed.clone()], vec![nested.clone()], vec![renamed, nested]]);
        for name in ["tela.png", "vídeo"].iter().take(dice.index(3)) {
            files.push((self.folder.clone() + name, picture(dice)));
        }
        files
    }

    fn assert_remarked(&self, report: &Report, seed: u64) {
        let rows = Vec::from_iter(
            report
                .rows
                .iter()
                .filter(|row| row.file.contains(self.folder.trim_end_matches("file/"))),
        );
        assert!(!rows.is_empty(), "class {seed} lacks {}", self.folder);
        for row in rows {
            let said = row.remarks.join("; ");
            let is_right = match self.conduct {
                Conduct::Punctual => said.is_empty(),
                Conduct::Late => row.remarks.len() == 1 && said.contains("7 min depois"),
                Conduct::Copies | Conduct::CopiesAndSigns => {
                    said.is_empty() && row.notes.concat().contains("mesmo trabalho de")
                }
                Conduct::Unreadable => row.graded.is_err(),
            };
            assert!(is_right, "class {seed}, {}, {:?}: {said}", row.file, self.conduct);
        }
    }

    fn has_row(&self, row: &str) -> bool {
        let steps = steps_of(self.work.head.text.as_ref().unwrap()) as f64;
        let mark = format!(",{:.1}", 10.0 * f64::from(self.work.passed.unwrap()) / steps);
        row.starts_with(&format!("{},{}", self.key, self.name)) && row.ends_with(&mark)
    }
}

/// The report on a class's ZIP, with each version of the lesson in it or beside it.
fn downloaded(files: &[File], dice: &mut Dice) -> Report {
    let mut names = ["aula.md", "aula (1).md", "lições/nova.md"];
    dice.shuffle(&mut names);
    let (mut packed, mut loose) = (files.to_vec(), Vec::new());
    for (name, text) in names.into_iter().zip([LESSON.into(), retitled_version()]) {
        let place = if dice.index(2) == 0 { &mut packed } else { &mut loose };
        place.push((name.into(), text.replace('\n', dice.pick(&["\n", "\r\n"])).into()));
    }
    dice.shuffle(&mut packed);
    loose.push(("turma.zip".into(), dice.pick(&System::ALL).pack(&packed)));
    dice.shuffle(&mut loose);
    // Work in the first version passes nothing in the second, so each keeps its own grade.
    answered(
        class_of(&[], &loose),
        &["mine", "«Aula nova»", "each", "shared", "separate", "everybody"],
    )
}

fn sorted_spreadsheet(report: &Report) -> Vec<String> {
    let mut lines = Vec::from_iter(report.csv(Decimal::Point).lines().map(str::to_owned));
    lines.sort();
    lines
}

#[test]
fn nobody_is_missing_and_no_order_of_files_changes_a_grade() {
    for seed in test_support::sweep::sample(20, 0..400) {
        let mut dice = Dice::new(seed);
        let mut pupils = Vec::new();
        for number in 1..=8 {
            pupils.push(Pupil::new(&mut dice, number, &pupils));
        }
        let files = Vec::from_iter(pupils.iter().flat_map(|pupil| pupil.hands_in(&mut dice)));
        let report = downloaded(&files, &mut dice);
        assert_eq!(report.students.len(), pupils.len(), "class {seed}");
        let mut rows = sheet_rows(&report);
        for pupil in &pupils {
            pupil.assert_remarked(&report, seed);
            if pupil.conduct == Conduct::Unreadable {
                continue;
            }
            let place = rows.iter().position(|row| pupil.has_row(row));
            assert!(place.is_some(), "class {seed} lacks {}: {rows:#?}", pupil.folder);
            rows.remove(place.unwrap());
        }
        assert!(rows.is_empty(), "class {seed} has further rows: {rows:#?}");

        let shuffled = downloaded(&files, &mut dice);
        assert_eq!(sheets(&shuffled), sheets(&report), "class {seed}");
        assert_eq!(sorted_spreadsheet(&shuffled), sorted_spreadsheet(&report), "class {seed}");
    }
}
