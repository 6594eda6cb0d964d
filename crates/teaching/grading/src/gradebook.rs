//! Arranges graded attempts by student and lesson, and withholds what a question could change.

use super::people::Person;
use super::questions::Question;
use super::report::{Cell, Column, Report, StudentRow};
use super::row::Row;
use crate::submission_path::base;
use crate::text_versions::{LessonKey, Plan};
use locale::say;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// A row with what only its grading knows.
pub(crate) struct Attempt<'c> {
    pub(crate) row: Row,
    pub(crate) plan: Option<&'c Plan>,
    /// The mark in tenths that naming a current version could give it.
    pub(crate) possible_tenths: Option<usize>,
}

/// All that is decided about a class.
pub(crate) struct Gradebook<'c> {
    pub(crate) attempts: Vec<Attempt<'c>>,
    pub(crate) people: &'c [Person],
    pub(crate) questions: Vec<Question>,
    /// The codes of the questions that matter only if they could raise a grade.
    pub(crate) optional: &'c [String],
    /// The files of the teacher's course, in its order.
    pub(crate) order: &'c [String],
}

/// The places of each student's attempts at each lesson, the best first.
type Cells = BTreeMap<(usize, LessonKey), Vec<usize>>;

impl Gradebook<'_> {
    pub(crate) fn report(mut self) -> Report {
        let cells = self.cells();
        let improvable = cells.values().filter(|cell| self.may_improve(cell));
        let improvable = BTreeSet::from_iter(improvable.filter_map(|cell| self.id_at(cell[0])));
        let mut questions = std::mem::take(&mut self.questions);
        questions
            .retain(|it| !self.optional.contains(&it.code) || !it.lessons.is_disjoint(&improvable));
        let open = Vec::from_iter(questions.iter().filter(|it| it.answer.is_none()));
        let lessons = self.columns(&open);
        for ((person, lesson), cell) in &cells {
            let may_be_raised =
                open.iter().any(|it| it.may_raise_any && it.lessons.contains(&lesson.id));
            self.finish_cell(cell, self.people[*person].is_undecided, may_be_raised);
        }
        let is_settled = open.is_empty();
        let mut rows = Vec::from_iter(self.attempts.into_iter().map(|attempt| attempt.row));
        rows.iter_mut().for_each(Row::finish_wording);
        let mut students = students(self.people, &lessons, &cells, &rows);
        if is_settled {
            add_totals(&mut students, &rows);
        }
        Report { questions, lessons, students, rows, files: Vec::new() }
    }

    fn id_at(&self, place: usize) -> Option<String> {
        self.attempts[place].row.column.as_ref().map(|lesson| lesson.id.clone())
    }

    fn cells(&self) -> Cells {
        let mut cells = Cells::new();
        for (place, Attempt { row, .. }) in self.attempts.iter().enumerate() {
            if let Some(key) = row.person.zip(row.column.clone()) {
                cells.entry(key).or_default().push(place);
            }
        }
        for cell in cells.values_mut() {
            let row = |place: &usize| &self.attempts[*place].row;
            cell.sort_by_key(|place| (Reverse(row(place).rank()), &row(place).file));
        }
        cells
    }

    fn may_improve(&self, cell: &[usize]) -> bool {
        let best = self.attempts[cell[0]].row.tenths();
        cell.iter().any(|place| self.attempts[*place].possible_tenths > best)
    }

    fn finish_cell(&mut self, cell: &[usize], is_owner_undecided: bool, may_be_raised: bool) {
        let Attempt { row, plan, .. } = &self.attempts[cell[0]];
        let can_gain = !row.is_finished() && row.graded.is_ok() && plan.is_some();
        let is_withheld = is_owner_undecided
            || plan.is_some_and(|plan| plan.is_undecided)
            || can_gain && (may_be_raised || self.may_improve(cell));
        if is_withheld {
            return cell.iter().for_each(|place| self.attempts[*place].row.withhold());
        }
        let best = &mut self.attempts[cell[0]].row;
        best.counts = best.graded.is_ok();
    }

    fn columns(&self, open: &[&Question]) -> Vec<Column> {
        let mut named: BTreeMap<&LessonKey, (&str, &str)> = BTreeMap::new();
        for Attempt { row, plan, .. } in &self.attempts {
            let Some(key) = &row.column else { continue };
            let own = match plan {
                Some(plan) if !key.is_built_in() => {
                    (base(&plan.current.file), &*plan.current.title)
                }
                Some(plan) => (base(&plan.current.file), &*row.title),
                None => ("", &*row.title),
            };
            // Editions differ in their titles, and the files' order must not choose among them.
            named.entry(key).and_modify(|known| *known = own.min(*known)).or_insert(own);
        }
        let mut named = Vec::from_iter(named);
        let listed = |file: &str| self.order.iter().position(|it| it == file).unwrap_or(usize::MAX);
        named.sort_by_key(|(key, (file, title))| (key.id.is_empty(), listed(file), *file, *title));
        let mut columns: Vec<Column> = Vec::new();
        for (key, (file, title)) in &named {
            let is_shared = named.iter().filter(|(_, (_, other))| other == title).count() > 1;
            let mut title =
                if is_shared { format!("{title} ({file})") } else { (*title).to_owned() };
            if columns.iter().any(|other| other.title == title) {
                title = say!("class.numbered-title", title, number = columns.len() + 1);
            }
            let is_open = open.iter().any(|question| question.lessons.contains(&key.id));
            columns.push(Column { title, is_open, key: (*key).clone() });
        }
        columns
    }
}

fn students(people: &[Person], lessons: &[Column], cells: &Cells, rows: &[Row]) -> Vec<StudentRow> {
    let student = |(number, person): (usize, &Person)| {
        let cell = |lesson: &Column| {
            let mut attempts =
                cells.get(&(number, lesson.key.clone())).cloned().unwrap_or_default();
            // Each week's file repeats the works of the weeks before.
            attempts.dedup_by_key(|place| rows[*place].print);
            Cell { attempts }
        };
        let is_ungraded =
            |at: &usize| rows[*at].person == Some(number) && rows[*at].column.is_none();
        StudentRow {
            name: person.name.clone(),
            keys: person.keys.clone(),
            cells: lessons.iter().map(cell).collect(),
            ungraded: (0..rows.len()).filter(is_ungraded).collect(),
            total: None,
            file: person.file.clone(),
        }
    };
    people.iter().enumerate().map(student).collect()
}

/// A lesson that a student has not begun counts with the most steps that anybody had in it.
fn add_totals(students: &mut [StudentRow], rows: &[Row]) {
    let counted = |cell: &Cell| cell.attempts.first().map(|at| &rows[*at]).filter(|row| row.counts);
    let mut steps = vec![0; students.first().map_or(0, |student| student.cells.len())];
    for (lesson, cell) in students.iter().flat_map(|student| student.cells.iter().enumerate()) {
        steps[lesson] = counted(cell).map_or(0, |row| row.headings.len()).max(steps[lesson]);
    }
    for student in students {
        let (mut passed, mut possible) = (0, 0);
        for (row, usual) in student.cells.iter().map(counted).zip(&steps) {
            passed += row.map_or(0, Row::passed);
            possible += row.map_or(*usual, |row| row.headings.len());
        }
        student.total = Some((passed, possible));
    }
}
