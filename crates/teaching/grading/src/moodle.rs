//! A class's grades as files for Moodle's gradebook.
//!
//! Moodle finds all students of a file by one field, and imports nothing when one row has an empty
//! or unknown value there (`grade/import/csv/classes/load_data.php`). So each kind of key gets a
//! file, and so do the students without a usable key. It also takes a blank for an order to erase a
//! grade, and does not rescale what it imports.

use super::keys::KeyKind;
use super::spreadsheet::cell;
use super::{Report, Row, StudentRow};
use authoring::draft::write;
use locale::{Language, say, text};
use std::fmt;
use std::str::FromStr;

/// The maximum of the grade item in Moodle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Maximum {
    hundredths: u64,
}

impl FromStr for Maximum {
    type Err = String;

    /// Takes `100`, `2.5` or `2,5`.
    fn from_str(text: &str) -> Result<Self, String> {
        let (whole, fraction) = text.trim().split_once(['.', ',']).unwrap_or((text.trim(), ""));
        let hundredths = format!("{whole}{fraction:0<2}").parse().ok();
        let hundredths =
            hundredths.filter(|it| fraction.len() <= 2 && (1..=1_000_000).contains(it));
        hundredths
            .map(|hundredths| Self { hundredths })
            .ok_or_else(|| say!("class.moodle.bad-maximum"))
    }
}

impl Maximum {
    /// The same share as a mark in tenths, without further rounding.
    fn grade(self, tenths: usize) -> String {
        let value = self.hundredths * tenths as u64;
        let fraction = format!("{:04}", value % 10_000);
        format!("{}.{:0<1}", value / 10_000, fraction.trim_end_matches('0'))
    }
}

impl fmt::Display for Maximum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.grade(100).trim_end_matches(".0"))
    }
}

/// One file of grades, without a blank. Each grade of a class is in exactly one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoodleSheet {
    /// None if the teacher must fill in the keys.
    kind: Option<KeyKind>,
    /// The title of its only lesson, if some students with its kind of key have no grade in that.
    lesson: Option<String>,
    /// The names of its students.
    pub students: Vec<String>,
    /// A row a student and a column a lesson, with commas and decimal points. It begins with a
    /// byte order mark, without which Excel takes `ID…` for another format. Moodle drops the mark.
    pub csv: String,
}

impl MoodleSheet {
    /// The names of the files for some sheets. A single one takes `name` itself. Among several,
    /// each name depends only on the sheet's kind of ID and its lesson, so exports repeat it.
    #[must_use]
    pub fn file_names(sheets: &[Self], name: &str) -> Vec<String> {
        if sheets.len() == 1 {
            return vec![name.to_owned()];
        }
        let mut names: Vec<String> = Vec::new();
        for sheet in sheets {
            let stem = stem(name, sheet.lesson.as_deref());
            // Two titles may differ only in signs that a file's name does not have.
            let stems = (2..).map(|number| format!("{stem}-{number}"));
            let mut all = [stem.clone()]
                .into_iter()
                .chain(stems)
                .map(|it| file_name(&it, sheet.kind, Language::reader()));
            names.extend(all.find(|name| !names.contains(name)));
        }
        names
    }

    /// Whether a file is a sheet that an export to `name` may have written, in any release and
    /// language. With a `lesson`, only a sheet with that one's grades is.
    #[must_use]
    pub fn is_of_export(file: &str, csv: &str, name: &str, lesson: Option<&str>) -> bool {
        let heading = csv.lines().next().unwrap_or_default().replace('"', "");
        let has_lesson = lesson.is_none_or(|it| heading.contains(&(it.replace('"', "") + " (0-")));
        if !Self::is_sheet(csv) || !has_lesson {
            return false;
        }
        let kinds = KeyKind::ALL.map(Some).into_iter().chain([None]);
        let endings =
            kinds.flat_map(|kind| Language::ALL.iter().map(move |it| file_name("", kind, *it)));
        let rest = file.strip_prefix(&stem(name, None)).unwrap_or_default();
        let mut middles = endings.filter_map(|ending| rest.strip_suffix(&ending));
        // Another class's export may be called `NAME-night.csv`, so a middle must name the sheet's
        // lesson. Releases up to 1.4 put a number before that.
        let columns = heading.splitn(3, [',', ';', '\t']).nth(2).unwrap_or_default();
        let title = write::id(columns.rsplit_once(" (0-").unwrap_or_default().0);
        let names_lesson = |middle: &str| {
            let numbers = middle.replacen(&format!("-{title}"), "", 1);
            numbers != middle && numbers.chars().all(|sign| sign == '-' || sign.is_ascii_digit())
        };
        file == name || middles.any(|middle| middle.is_empty() || names_lesson(middle))
    }

    /// A sentence that tells the teacher how to import it.
    #[must_use]
    pub fn advice(&self) -> String {
        let field = match self.kind {
            Some(KeyKind::Email) => text!("class.moodle.field.email").read(),
            Some(KeyKind::Number) => text!("class.moodle.field.number").read(),
            Some(KeyKind::Username) => text!("class.moodle.field.username").read(),
            None => return say!("class.moodle.fill-in", names = self.students.join("; ")),
        };
        say!("class.moodle.import", count = self.students.len(), field)
    }

    /// Whether a text begins as these sheets do, also after a spreadsheet program has saved it.
    #[must_use]
    pub fn is_sheet(text: &str) -> bool {
        let first = text.trim_start_matches(['\u{feff}', '"']);
        KeyKind::ALL.into_iter().any(|kind| first.starts_with(moodle_field(kind)))
    }
}

fn stem(name: &str, lesson: Option<&str>) -> String {
    let stem = name.strip_suffix(".csv").unwrap_or(name);
    lesson.map_or_else(|| stem.to_owned(), |title| format!("{stem}-{}", write::id(title)))
}

fn file_name(stem: &str, kind: Option<KeyKind>, language: Language) -> String {
    match kind {
        Some(KeyKind::Email) => say!(language => "class.moodle.file.email", stem),
        Some(KeyKind::Number) => say!(language => "class.moodle.file.number", stem),
        Some(KeyKind::Username) => say!(language => "class.moodle.file.username", stem),
        None => say!(language => "class.moodle.file.to-fill", stem),
    }
}

/// Moodle's own name for a field, which it shows when the columns are matched.
const fn moodle_field(kind: KeyKind) -> &'static str {
    match kind {
        KeyKind::Email => "Email address",
        KeyKind::Username => "Username",
        KeyKind::Number => "ID number",
    }
}

impl Report {
    /// The sheets with every grade that is not withheld.
    #[must_use]
    pub fn moodle_sheets(&self, maximum: Maximum) -> Vec<MoodleSheet> {
        self.moodle_sheets_of(&Vec::from_iter(0..self.lessons.len()), maximum)
    }

    /// The same for the lessons at some places of [`Self::lessons`]. The students with one kind of
    /// key share a sheet for all lessons in which each of them has a grade.
    #[must_use]
    pub fn moodle_sheets_of(&self, lessons: &[usize], maximum: Maximum) -> Vec<MoodleSheet> {
        let mut sheets = Vec::new();
        for kind in KeyKind::ALL.map(Some).into_iter().chain([None]) {
            let has_grade =
                |student: &&StudentRow, lesson: usize| self.tenths(student, lesson).is_some();
            let mut students =
                Vec::from_iter(self.students.iter().filter(|it| self.kind_of(it) == kind));
            students.retain(|student| lessons.iter().any(|lesson| has_grade(student, *lesson)));
            let (complete, partial): (Vec<usize>, Vec<usize>) = lessons
                .iter()
                .partition(|lesson| students.iter().all(|it| has_grade(it, **lesson)));
            if !complete.is_empty() {
                sheets.push(self.moodle_sheet(kind, &students, &complete, maximum));
            }
            for lesson in partial {
                let graded =
                    Vec::from_iter(students.iter().copied().filter(|it| has_grade(it, lesson)));
                let title = Some(self.lessons[lesson].title.clone());
                sheets.push(MoodleSheet {
                    lesson: title,
                    ..self.moodle_sheet(kind, &graded, &[lesson], maximum)
                });
            }
        }
        sheets.retain(|sheet| !sheet.students.is_empty());
        sheets
    }

    /// What the teacher should know of an export as a whole.
    #[must_use]
    pub fn moodle_advice(&self, sheets: &[MoodleSheet]) -> Vec<String> {
        let withheld = Some(self.withheld()).filter(|count| *count > 0);
        let mut advice = Vec::from_iter(withheld.map(|count| say!("class.moodle.withheld", count)));
        match sheets.len() {
            0 => advice.push(say!("class.moodle.none")),
            1 => {}
            count => advice.push(say!("class.moodle.several", count)),
        }
        advice
    }

    /// The places of the lessons with this title, or else this id.
    #[must_use]
    pub fn lessons_called(&self, name: &str) -> Vec<usize> {
        if let Some(place) = self.lessons.iter().position(|lesson| lesson.title == name) {
            return vec![place];
        }
        (0..self.lessons.len()).filter(|place| self.lessons[*place].key.id == name).collect()
    }

    fn tenths(&self, student: &StudentRow, lesson: usize) -> Option<usize> {
        self.shown(student.cells.get(lesson)?).filter(|row| row.counts).and_then(Row::tenths)
    }

    /// The kind of key by which Moodle is to find a student. None if the teacher must fill one in.
    fn kind_of(&self, student: &StudentRow) -> Option<KeyKind> {
        KeyKind::ALL.into_iter().find(|kind| self.sure_key(student, *kind).is_some())
    }

    /// A person's only key of a kind, unless somebody else gave it too.
    fn sure_key<'p>(&self, person: &'p StudentRow, kind: KeyKind) -> Option<&'p str> {
        let mut own = person.keys.iter().filter(|key| KeyKind::of(key) == Some(kind));
        let key = own.next()?;
        let all = self.students.iter().flat_map(|other| &other.keys);
        let is_shared = all.filter(|other| other.eq_ignore_ascii_case(key)).count() > 1;
        (own.next().is_none() && !is_shared).then_some(key)
    }

    fn moodle_sheet(
        &self,
        kind: Option<KeyKind>,
        people: &[&StudentRow],
        lessons: &[usize],
        maximum: Maximum,
    ) -> MoodleSheet {
        let field = moodle_field(kind.unwrap_or(KeyKind::Number));
        let mut head = vec![cell(field), cell(text!("class.moodle-name").read())];
        head.extend(
            lessons.iter().map(|at| cell(&format!("{} (0-{maximum})", self.lessons[*at].title))),
        );
        let csv = format!("\u{feff}{}\r\n", head.join(","));
        let mut sheet = MoodleSheet { kind, lesson: None, students: Vec::new(), csv };
        for person in people {
            let (key, name) = match kind.and_then(|kind| self.sure_key(person, kind)) {
                Some(key) => (key.to_owned(), person.name.clone()),
                None => (person.keys.join(" "), self.unmistakable_name(person)),
            };
            let mut cells = vec![cell(&key), cell(&name)];
            let marks = lessons.iter().filter_map(|lesson| self.tenths(person, *lesson));
            cells.extend(marks.map(|tenths| maximum.grade(tenths)));
            sheet.csv.push_str(&(cells.join(",") + "\r\n"));
            sheet.students.push(name);
        }
        sheet
    }

    /// Without a key, only the file tells a teacher which of two namesakes a row means.
    fn unmistakable_name(&self, person: &StudentRow) -> String {
        match self.students.iter().filter(|other| other.name == person.name).count() {
            1 => person.name.clone(),
            _ => format!("{} ({})", person.name, person.file),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_keeps_its_share_of_any_maximum() {
        let grade = |maximum: &str, tenths| maximum.parse::<Maximum>().map(|it| it.grade(tenths));
        let grades = [grade("10", 67), grade("100", 67), grade("2,5", 67), grade("100", 0)];
        assert_eq!(grades.map(Result::unwrap), ["6.7", "67.0", "1.675", "0.0"]);
        assert!(["", "0", "-1", "dez", "1.234", "1e9"].iter().all(|it| grade(it, 1).is_err()));
    }
}
