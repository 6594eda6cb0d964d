//! Generated classes with renamed, copied, nested, late and unreadable works.

use crate::{File, Sitting, graded, sheet_rows};
use author::archive::pack;
use author::class::{Decimal, Report};
use lesson::work::{Student, Work};

/// So few names give most classes some namesakes.
const FIRST_NAMES: [&str; 3] = ["Ana", "João", "Cecília"];
const LAST_NAMES: [&str; 2] = ["Lima", "Araújo"];
const FILE_NAMES: [&str; 5] = ["enxame.json", "prova (1).json.txt", "a.pdf", "lição", ".json"];

struct Dice {
    state: u64,
}

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        self.state = share::fnv(&self.state.to_le_bytes());
        usize::try_from(self.state >> 33).unwrap() % limit
    }

    fn pick<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }

    fn shuffle<T>(&mut self, all: &mut [T]) {
        for place in 1..all.len() {
            all.swap(place, self.below(place + 1));
        }
    }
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
        let sitting = Sitting { steps: 1 + dice.below(2), ..Sitting::new(number) };
        let work = match conduct {
            Punctual | Unreadable => sitting.by(&typed, &key),
            Late => Sitting { minutes: 17, ..sitting }.by(&typed, &key),
            Copies => dice.pick(&sources).work.clone(),
            CopiesAndSigns => {
                let work = &dice.pick(&sources).work;
                work.clone().signed(Student::new(&typed, &key), work.passed.unwrap())
            }
        };
        let key = if matches!(conduct, Copies | Unreadable) { String::new() } else { key };
        Self { folder: format!("{name}_{number}_assignsubmission_file/"), name, key, conduct, work }
    }

    fn hands_in(&self, dice: &mut Dice) -> Vec<File> {
        let mut bytes = self.work.to_text().into_bytes();
        if self.conduct == Conduct::Unreadable {
            bytes.truncate(dice.pick(&[0, 100]));
        }
        let renamed = (self.folder.clone() + dice.pick(&FILE_NAMES), bytes.clone());
        let archive = pack(&[("pasta/a.json".into(), bytes)]).unwrap();
        let nested = (format!("{}a.zip", self.folder), archive);
        dice.pick(&[vec![renamed.clone()], vec![nested.clone()], vec![renamed, nested]])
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
                Conduct::Copies => said.contains("a pasta é de") && said.contains("veio do outro"),
                Conduct::CopiesAndSigns => said.starts_with("mesmo sorteio"),
                Conduct::Unreadable => row.graded.is_err(),
            };
            assert!(is_right, "class {seed}, {}, {:?}: {said}", row.file, self.conduct);
        }
    }

    fn has_row(&self, row: &str) -> bool {
        let mark = match self.conduct == Conduct::Unreadable {
            true => ",".to_owned(),
            false => format!(",{}.0", 5 * self.work.passed.unwrap()),
        };
        row.starts_with(&format!("{},{}", self.key, self.name)) && row.ends_with(&mark)
    }
}

fn downloaded(files: &[File]) -> Report {
    graded(&[("turma.zip".into(), pack(files).unwrap())])
}

fn sorted_spreadsheet(report: &Report) -> Vec<String> {
    let mut lines = Vec::from_iter(report.csv(Decimal::Point).lines().map(str::to_owned));
    lines.sort();
    lines
}

#[test]
fn nobody_is_missing_and_no_order_of_files_changes_a_grade() {
    for seed in sweep::sample(20, 0..400) {
        let mut dice = Dice { state: seed };
        let mut pupils = Vec::new();
        for number in 1..=8 {
            pupils.push(Pupil::new(&mut dice, number, &pupils));
        }
        let mut files = Vec::from_iter(pupils.iter().flat_map(|pupil| pupil.hands_in(&mut dice)));
        let report = downloaded(&files);
        let mut rows = sheet_rows(&report);
        for pupil in &pupils {
            pupil.assert_remarked(&report, seed);
            let place = rows.iter().position(|row| pupil.has_row(row));
            assert!(place.is_some(), "class {seed} lacks {}: {rows:#?}", pupil.folder);
            rows.remove(place.unwrap());
        }
        assert!(rows.is_empty(), "class {seed} has further rows: {rows:#?}");

        dice.shuffle(&mut files);
        let shuffled = downloaded(&files);
        assert_eq!(shuffled.moodle_sheets(), report.moodle_sheets(), "class {seed}");
        assert_eq!(sorted_spreadsheet(&shuffled), sorted_spreadsheet(&report), "class {seed}");
    }
}
