//! A class's grades as files for Moodle's gradebook.
//!
//! Moodle finds all students of a file by one field, and imports nothing when one row has an empty
//! or unknown value there (`grade/import/csv/classes/load_data.php`). So each kind of key gets a
//! file, and so do the students without a usable key.

use super::handed::base;
use super::keys::KeyKind;
use super::people::Person;
use super::report::Column;
use super::spreadsheet::cell;
use super::{Decimal, Report, Row};
use locale::{say, text};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// One file of grades. Each student of a class is in exactly one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoodleSheet {
    /// None if the teacher must fill in the keys.
    kind: Option<KeyKind>,
    /// The names of its students.
    pub students: Vec<String>,
    /// A row a student and a column a lesson, with commas and decimal points. It begins with a
    /// byte order mark, without which Excel takes `ID…` for another format. Moodle drops the mark.
    pub csv: String,
    /// The names of the students who lack a grade in some lesson.
    with_blanks: Vec<String>,
}

impl MoodleSheet {
    /// The name of its file, when that of the class's first sheet is `first`.
    #[must_use]
    pub fn file_beside(&self, first: &str) -> String {
        let stem = first.strip_suffix(".csv").unwrap_or(first);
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

    /// Whether an earlier file has keys that the teacher must have typed: students still lack
    /// theirs, and none of these sheets has them.
    #[must_use]
    pub fn would_lose_keys(sheets: &[Self], earlier: &str) -> bool {
        let known = BTreeSet::from_iter(sheets.iter().flat_map(|sheet| keys_in(&sheet.csv)));
        sheets.iter().any(|sheet| sheet.kind.is_none())
            && keys_in(earlier).any(|key| !known.contains(key))
    }

    /// A warning if the sheet has blanks, because importing one erases the grade that Moodle has.
    #[must_use]
    pub fn blanks_warning(&self) -> Option<String> {
        let names = self.with_blanks.join("; ");
        (!names.is_empty()).then(|| say!("class.moodle.blanks", names))
    }
}

/// The first cells below a sheet's heading, also as a spreadsheet program saves them.
fn keys_in(csv: &str) -> impl Iterator<Item = &str> {
    let cells = csv.lines().skip(1).filter_map(|row| row.split([',', ';', '\t']).next());
    cells.map(|cell| cell.trim_matches('"')).filter(|key| !key.is_empty())
}

impl Report {
    /// The text of the first of [`Self::moodle_sheets`].
    #[must_use]
    pub fn moodle(&self) -> String {
        let first = self.moodle_sheets().into_iter().next();
        first.unwrap_or_else(|| self.moodle_sheet(None, &[], &self.lessons)).csv
    }

    /// The sheet for the commonest kind of key comes first, and the one to fill in comes last.
    #[must_use]
    pub fn moodle_sheets(&self) -> Vec<MoodleSheet> {
        self.split_by_key((0..self.people.len()).collect(), &self.lessons)
    }

    /// The headings of the lessons that have a column, in the order of the columns.
    #[must_use]
    pub fn moodle_lessons(&self) -> Vec<String> {
        self.lessons.iter().map(|lesson| self.heading(lesson)).collect()
    }

    /// Like [`Self::moodle_sheets`], for the lesson at a place of [`Self::moodle_lessons`]. Only
    /// the students with a grade in it are listed, so these sheets erase no grade.
    #[must_use]
    pub fn moodle_sheets_of(&self, place: usize) -> Vec<MoodleSheet> {
        let Some(lesson) = self.lessons.get(place) else { return Vec::new() };
        let is_graded = |person: &usize| self.best_mark(*person, lesson).is_some();
        let graded = (0..self.people.len()).filter(is_graded).collect();
        self.split_by_key(graded, std::slice::from_ref(lesson))
    }

    /// The places in [`Self::moodle_lessons`] of the lessons with this heading, or else this id.
    #[must_use]
    pub fn moodle_lessons_called(&self, name: &str) -> Vec<usize> {
        if let Some(place) = self.moodle_lessons().iter().position(|heading| heading == name) {
            return vec![place];
        }
        (0..self.lessons.len()).filter(|place| self.lessons[*place].id == name).collect()
    }

    fn split_by_key(&self, mut left: Vec<usize>, lessons: &[Column]) -> Vec<MoodleSheet> {
        left.sort_by_cached_key(|person| self.people[*person].name.to_lowercase());
        let mut kinds = KeyKind::ALL;
        kinds.sort_by_cached_key(|kind| Reverse(self.having(*kind, &left).len()));
        let mut sheets = Vec::new();
        for kind in kinds {
            let people = self.having(kind, &left);
            left.retain(|person| !people.contains(person));
            sheets.push(self.moodle_sheet(Some(kind), &people, lessons));
        }
        sheets.push(self.moodle_sheet(None, &left, lessons));
        sheets.retain(|sheet| !sheet.students.is_empty());
        sheets
    }

    fn having(&self, kind: KeyKind, people: &[usize]) -> Vec<usize> {
        let has_key = |person: &usize| self.sure_key(&self.people[*person], kind).is_some();
        people.iter().copied().filter(has_key).collect()
    }

    /// A person's only key of a kind, unless somebody else gave it too.
    fn sure_key<'p>(&self, person: &'p Person, kind: KeyKind) -> Option<&'p str> {
        let mut own = person.keys.iter().filter(|key| KeyKind::of(key) == Some(kind));
        let key = own.next()?;
        let all = self.people.iter().flat_map(|other| &other.keys);
        let is_shared = all.filter(|other| other.eq_ignore_ascii_case(key)).count() > 1;
        (own.next().is_none() && !is_shared).then_some(key)
    }

    fn moodle_sheet(
        &self,
        kind: Option<KeyKind>,
        people: &[usize],
        lessons: &[Column],
    ) -> MoodleSheet {
        // These are Moodle's own names for the fields, which it shows when the columns are matched.
        let field = match kind {
            Some(KeyKind::Email) => "Email address",
            Some(KeyKind::Username) => "Username",
            Some(KeyKind::Number) | None => "ID number",
        };
        let mut head = vec![cell(field), cell(text!("class.moodle-name").read())];
        head.extend(lessons.iter().map(|lesson| cell(&self.heading(lesson))));
        let csv = format!("\u{feff}{}\r\n", head.join(","));
        let mut sheet = MoodleSheet { kind, students: Vec::new(), csv, with_blanks: Vec::new() };
        for &place in people {
            let person = &self.people[place];
            let (key, name) = match kind.and_then(|kind| self.sure_key(person, kind)) {
                Some(key) => (key.to_owned(), person.name.clone()),
                None => (person.keys.join(" "), self.unmistakable_name(person)),
            };
            let mut cells = vec![cell(&key), cell(&name)];
            let marks = Vec::from_iter(lessons.iter().map(|lesson| self.best_mark(place, lesson)));
            if marks.contains(&None) {
                sheet.with_blanks.push(name.clone());
            }
            cells.extend(marks.into_iter().map(Option::unwrap_or_default));
            sheet.csv.push_str(&(cells.join(",") + "\r\n"));
            sheet.students.push(name);
        }
        sheet
    }

    /// Without a key, only the file tells a teacher which of two namesakes a row means.
    fn unmistakable_name(&self, person: &Person) -> String {
        match self.people.iter().filter(|other| other.name == person.name).count() {
            1 => person.name.clone(),
            _ => format!("{} ({})", person.name, person.file),
        }
    }

    /// The teacher's files tell two lessons with one title apart.
    fn heading(&self, lesson: &Column) -> String {
        let Some(Row { title, source, .. }) = self.first_row(lesson) else { return String::new() };
        let all = self.lessons.iter().filter_map(|other| self.first_row(other));
        let is_shared = all.filter(|other| other.title == *title).count() > 1;
        match source {
            Some(file) if is_shared => format!("{title} ({})", base(file)),
            Some(_) | None => title.clone(),
        }
    }

    fn first_row(&self, lesson: &Column) -> Option<&Row> {
        self.rows.iter().filter(|row| row.column == *lesson).min_by_key(|row| &row.file)
    }

    /// A lesson that was not begun has no mark.
    fn best_mark(&self, person: usize, lesson: &Column) -> Option<String> {
        let works = self.rows.iter().filter(|row| row.person == person && row.column == *lesson);
        let best = works.filter_map(Row::tenths).max();
        best.map(|tenths| Decimal::Point.mark(tenths))
    }
}
