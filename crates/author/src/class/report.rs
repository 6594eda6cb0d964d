//! A counted class: by work, by lesson, by learner, and as a spreadsheet's file.

use super::edition::{Edition, Plan};
use crate::{Graded, Remark};
use lesson::work::Work;
use locale::{say, text};
use serde::{Deserialize, Serialize};

/// One work, or a file that holds none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The file that was handed in.
    pub file: String,
    /// The learner's name, or what the file's name tells of it.
    pub name: String,
    /// The lesson's file, as the work names it.
    pub lesson: Option<String>,
    /// The lesson's title.
    pub title: String,
    /// The headings of its steps.
    pub headings: Vec<String>,
    /// How the work's text stands to the teacher's.
    pub edition: Option<Edition>,
    /// The teacher's file in which it was counted, unless it is the course's.
    pub source: Option<String>,
    /// The grade, or why there is none.
    pub graded: Result<Graded, String>,
    /// Other files with the same log.
    pub like: Vec<String>,
    /// The lesson's id, which its editions and translations share.
    pub(super) id: String,
    /// The minutes that the lesson's author reckons with.
    pub(super) minutes: u32,
    /// A fingerprint of the whole work.
    pub(super) print: u64,
    /// Equal for all works of a learner: the signed name, or else the file.
    pub(super) person: String,
    /// The learner has another work of this lesson.
    twice: bool,
}

/// A learner's name from a file's path. The page's own names tell nothing; a school's platform then
/// has a folder for each learner.
fn name_in(file: &str) -> &str {
    let mut parts = file.rsplit(['/', '\\']);
    let name = parts.next().unwrap_or(file);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let ours = matches!(stem, "enxame" | "enxame-trabalho");
    parts.next().filter(|folder| ours && !folder.starts_with('.')).unwrap_or(stem)
}

/// A stranger's words reach a teacher's terminal.
fn plain(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control()).collect()
}

impl Row {
    pub(super) fn new(
        file: &str,
        work: Option<&Work>,
        plan: Option<Plan>,
        graded: Result<Graded, String>,
    ) -> Self {
        let signed = work.and_then(|work| work.name.as_deref());
        let lesson = plan.as_ref().map(|plan| &plan.lesson);
        let title = match lesson {
            Some(lesson) if lesson.title.is_empty() => text!("class.free-lab").read(),
            Some(lesson) => &lesson.title,
            None => "",
        };
        let steps = lesson.iter().flat_map(|lesson| &lesson.steps);
        Self {
            file: file.to_owned(),
            name: plain(signed.unwrap_or_else(|| name_in(file))),
            lesson: work.map(|work| work.lesson.clone()),
            title: plain(title),
            headings: steps.map(|step| plain(&step.heading).replace('`', "")).collect(),
            id: lesson.map(|lesson| lesson.id.clone()).unwrap_or_default(),
            minutes: lesson.map_or(0, |lesson| lesson.minutes),
            edition: plan.as_ref().map(|plan| plan.edition),
            source: plan.and_then(|plan| plan.source),
            graded,
            print: work.map_or(0, |work| lesson::work::edition(&work.to_text())),
            like: Vec::new(),
            person: signed.unwrap_or(file).to_lowercase(),
            twice: false,
        }
    }

    /// Steps passed.
    #[must_use]
    pub fn passed(&self) -> usize {
        self.graded.as_ref().map_or(0, Graded::passed)
    }

    /// The share of steps passed, from `0,0` to `10,0`; empty without steps.
    #[must_use]
    pub fn mark(&self) -> String {
        let steps = self.graded.as_ref().map_or(0, |graded| graded.steps.len());
        let tenths = (self.passed() * 100 + steps / 2).checked_div(steps);
        tenths
            .map(|tenths| say!("class.mark", whole = tenths / 10, tenths = tenths % 10))
            .unwrap_or_default()
    }

    /// Warnings for the teacher to look into.
    #[must_use]
    pub fn remarks(&self) -> Vec<String> {
        let mut out = match &self.graded {
            Ok(graded) => graded.remarks.iter().map(|remark| self.worded(remark)).collect(),
            Err(why) => vec![why.clone()],
        };
        if !self.like.is_empty() {
            out.push(say!("class.remark.copy", files = self.like.join(", ")));
        }
        out
    }

    fn worded(&self, remark: &Remark) -> String {
        let (passed, steps) = (self.passed(), self.headings.len());
        match remark {
            Remark::Claimed(n) => say!("class.remark.claimed", count = n, passed),
            Remark::OtherEnd => say!("class.remark.other-end"),
            Remark::OtherText(Some((own, of))) => {
                say!("class.remark.other-text", passed, steps, own_passed = own, own_steps = of)
            }
            Remark::OtherText(None) => say!("class.remark.other-text-fails", passed, steps),
        }
    }

    /// Remarks that need no action.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let edition = match self.edition {
            Some(Edition::Former) => Some(text!("class.note.former-edition")),
            Some(Edition::Unchecked) => Some(text!("class.note.unchecked-text")),
            Some(Edition::Same | Edition::Changed) | None => None,
        };
        let twice = self.twice.then_some(text!("class.note.twice"));
        edition.into_iter().chain(twice).map(|note| note.to_string()).collect()
    }
}

/// The counted works of one lesson that have the same steps.
#[derive(Clone, Debug)]
pub struct Sheet<'r> {
    /// The first of them, which has the title and the headings of all.
    pub first: &'r Row,
    /// All of them.
    pub rows: Vec<&'r Row>,
}

impl Sheet<'_> {
    /// How many passed the step at this place.
    #[must_use]
    pub fn passed(&self, step: usize) -> usize {
        self.rows.iter().filter(|row| row.passed() > step).count()
    }

    /// The steps at which works end, each with how many do. The fullest comes first.
    #[must_use]
    pub fn stuck(&self) -> Vec<(&str, usize)> {
        let mut out: Vec<(&str, usize)> = Vec::new();
        for (step, heading) in self.first.headings.iter().enumerate() {
            let count = self.rows.iter().filter(|row| row.passed() == step).count();
            if count > 0 {
                out.insert(out.partition_point(|other| other.1 >= count), (heading, count));
            }
        }
        out
    }
}

/// A learner over all lessons that anybody of the class handed in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Total {
    /// The learner.
    pub name: String,
    /// Steps passed, in the best work of each lesson.
    pub passed: usize,
    /// Steps of all those lessons.
    pub steps: usize,
    person: String,
}

/// A counted class.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// In the order of the files.
    pub rows: Vec<Row>,
    /// One for each learner with a counted work.
    pub totals: Vec<Total>,
}

/// Counted rows that belong together.
pub(super) fn group(rows: &[Row], together: fn(&Row, &Row) -> bool) -> Vec<Sheet<'_>> {
    let mut sheets: Vec<Sheet<'_>> = Vec::new();
    for row in rows.iter().filter(|row| row.graded.is_ok()) {
        match sheets.iter_mut().find(|sheet| together(sheet.first, row)) {
            Some(sheet) => sheet.rows.push(row),
            None => sheets.push(Sheet { first: row, rows: vec![row] }),
        }
    }
    sheets
}

impl Report {
    pub(super) fn new(mut rows: Vec<Row>) -> Self {
        let keys: Vec<_> = rows.iter().map(|row| (row.person.clone(), row.id.clone())).collect();
        for row in rows.iter_mut().filter(|row| !row.headings.is_empty()) {
            row.twice =
                keys.iter().filter(|key| key.0 == row.person && key.1 == row.id).count() > 1;
        }
        let lessons = group(&rows, |one, other| one.id == other.id);
        let total = |own: &Sheet<'_>| {
            let (name, person) = (own.first.name.clone(), own.first.person.clone());
            let mut total = Total { name, passed: 0, steps: 0, person };
            for lesson in &lessons {
                let works = own.rows.iter().filter(|row| row.id == lesson.first.id);
                let best = works.max_by_key(|row| row.passed());
                total.passed += best.map_or(0, |row| row.passed());
                total.steps += best.unwrap_or(&lesson.first).headings.len();
            }
            total
        };
        let people = group(&rows, |one, other| one.person == other.person);
        let totals = people.iter().map(total).collect();
        Self { rows, totals }
    }

    /// The counted works by lesson.
    #[must_use]
    pub fn sheets(&self) -> Vec<Sheet<'_>> {
        group(&self.rows, |a, b| {
            (&a.id, &a.title, &a.headings, &a.source) == (&b.id, &b.title, &b.headings, &b.source)
        })
    }

    /// A row a work. Excel in Brazil parts cells at `;`, knows UTF-8 only by its mark, and would
    /// take `3/7` for a date.
    #[must_use]
    pub fn csv(&self) -> String {
        let mut out = format!("\u{feff}{}\r\n", text!("class.csv-head"));
        for row in &self.rows {
            let graded = row.graded.as_ref().ok();
            let number = |of: fn(&Graded) -> String| graded.map(of).unwrap_or_default();
            let total = self.totals.iter().find(|total| total.person == row.person);
            let cells = [
                cell(&row.name),
                cell(&row.title),
                number(|g| g.passed().to_string()),
                number(|g| g.steps.len().to_string()),
                number(|g| g.hints().to_string()),
                number(|g| g.commands.to_string()),
                number(|g| g.seconds.to_string()),
                cell(&[row.remarks(), row.notes()].concat().join("; ")),
                cell(&row.file),
                cell(&row.mark()),
                cell(graded.and(row.headings.get(row.passed())).map_or("", String::as_str)),
                total.map(|total| total.passed.to_string()).unwrap_or_default(),
                total.map(|total| total.steps.to_string()).unwrap_or_default(),
            ];
            out.push_str(&cells.join(";"));
            out.push_str("\r\n");
        }
        out
    }
}

/// A spreadsheet must not take a learner's name for a formula. LibreOffice parts at commas too.
fn cell(text: &str) -> String {
    let formula = text.starts_with(['=', '+', '-', '@', '\t', '\r']);
    let text = [if formula { "'" } else { "" }, text].concat();
    if text.contains(['"', ';', ',', '\n', '\r']) {
        return ["\"", &text.replace('"', "\"\""), "\""].concat();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_only_text() {
        assert_eq!(cell("Ana"), "Ana");
        assert_eq!(cell("Sá, \"Bia\""), "\"Sá, \"\"Bia\"\"\"");
        assert_eq!(cell("a;b"), "\"a;b\"");
        assert_eq!(cell("=1+1"), "'=1+1");
    }
}
