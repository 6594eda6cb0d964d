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
use locale::{say, text};
use std::cmp::Reverse;
use std::collections::BTreeSet;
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
    /// The number and the title of its only lesson, if the class's lessons are split.
    lesson: Option<(usize, String)>,
    /// The names of its students.
    pub students: Vec<String>,
    /// A row a student and a column a lesson, with commas and decimal points. It begins with a
    /// byte order mark, without which Excel takes `ID…` for another format. Moodle drops the mark.
    pub csv: String,
}

impl MoodleSheet {
    /// The name of its file, when that of the class's first sheet is `first`.
    #[must_use]
    pub fn file_beside(&self, first: &str) -> String {
        let mut stem = first.strip_suffix(".csv").unwrap_or(first).to_owned();
        if let Some((number, title)) = &self.lesson {
            stem += &format!("-{number}-{}", write::id(title));
        }
        match self.kind {
            Some(KeyKind::Email) => say!("class.moodle.file.email", stem),
            Some(KeyKind::Number) => say!("class.moodle.file.number", stem),
            Some(KeyKind::Username) => say!("class.moodle.file.username", stem),
            None => say!("class.moodle.file.to-fill", stem),
        }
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

    /// Whether an earlier file has keys that the teacher must have typed: students still lack
    /// theirs, and none of these sheets has them.
    #[must_use]
    pub fn would_lose_keys(sheets: &[Self], earlier: &str) -> bool {
        let known = BTreeSet::from_iter(sheets.iter().flat_map(|sheet| keys_in(&sheet.csv)));
        sheets.iter().any(|sheet| sheet.kind.is_none())
            && keys_in(earlier).any(|key| !known.contains(key))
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

/// The first cells below a sheet's heading, also as a spreadsheet program saves them.
fn keys_in(csv: &str) -> impl Iterator<Item = &str> {
    let cells = csv.lines().skip(1).filter_map(|row| row.split([',', ';', '\t']).next());
    cells.map(|cell| cell.trim_matches('"')).filter(|key| !key.is_empty())
}

impl Report {
    /// The sheets of all lessons that wait for no answer. Lessons share a sheet only if each of its
    /// students has a grade in all of them.
    #[must_use]
    pub fn moodle_sheets(&self, maximum: Maximum) -> Vec<MoodleSheet> {
        let is_ready = |lesson: &usize| !self.graded_in(*lesson).is_empty();
        let lessons = Vec::from_iter((0..self.lessons.len()).filter(is_ready));
        if lessons.iter().all(|lesson| self.graded_in(*lesson) == self.graded_in(lessons[0])) {
            return self.split_by_key(&lessons, maximum);
        }
        let mut sheets = Vec::new();
        for place in lessons {
            let lesson = Some((place + 1, self.lessons[place].title.clone()));
            let own = self.moodle_sheets_of(place, maximum).into_iter();
            sheets.extend(own.map(|sheet| MoodleSheet { lesson: lesson.clone(), ..sheet }));
        }
        sheets
    }

    /// The sheets of the lesson at a place of [`Self::lessons`].
    #[must_use]
    pub fn moodle_sheets_of(&self, place: usize, maximum: Maximum) -> Vec<MoodleSheet> {
        self.split_by_key(&[place], maximum)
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
        self.shown(student.cells.get(lesson)?).and_then(Row::tenths)
    }

    /// The places of the students whose grade in a lesson may be exported.
    fn graded_in(&self, lesson: usize) -> Vec<usize> {
        let is_settled = self.lessons.get(lesson).is_some_and(|lesson| !lesson.is_open);
        let has_grade =
            |at: &usize| is_settled && self.tenths(&self.students[*at], lesson).is_some();
        (0..self.students.len()).filter(has_grade).collect()
    }

    /// The sheet for the commonest kind of key comes first, and the one to fill in comes last.
    fn split_by_key(&self, lessons: &[usize], maximum: Maximum) -> Vec<MoodleSheet> {
        let mut left = lessons.first().map(|lesson| self.graded_in(*lesson)).unwrap_or_default();
        let mut kinds = KeyKind::ALL;
        kinds.sort_by_cached_key(|kind| Reverse(self.having(*kind, &left).len()));
        let mut sheets = Vec::new();
        for kind in kinds {
            let students = self.having(kind, &left);
            left.retain(|student| !students.contains(student));
            sheets.push(self.moodle_sheet(Some(kind), &students, lessons, maximum));
        }
        sheets.push(self.moodle_sheet(None, &left, lessons, maximum));
        sheets.retain(|sheet| !sheet.students.is_empty());
        sheets
    }

    fn having(&self, kind: KeyKind, people: &[usize]) -> Vec<usize> {
        let has_key = |person: &usize| self.sure_key(&self.students[*person], kind).is_some();
        people.iter().copied().filter(has_key).collect()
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
        people: &[usize],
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
        for &place in people {
            let person = &self.students[place];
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
