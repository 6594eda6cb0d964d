//! Arranges graded attempts by student and lesson, and gives each cell its grade.

use super::authorship::Verdict;
use super::cell::{Attempt, Grade, Grading};
use super::decisions::{Anchor, Decisions, Match, Ruling};
use super::people::{Person, Sender};
use super::questions::{Interview, Question, digest};
use super::report::{Cell, Column, Report, StudentRow};
use super::row::Row;
use crate::submission_path::base;
use crate::text_versions::LessonKey;
use locale::say;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The attempts of a class on their way into a report.
pub(crate) struct Gradebook<'c> {
    attempts: Vec<Attempt<'c>>,
    people: &'c [Person],
    interview: Interview<'c>,
    /// The codes of the optional questions that a grade waits for.
    awaited: BTreeSet<String>,
}

/// One student's rows in one lesson.
struct Place<'p> {
    person: usize,
    lesson: &'p Column,
    /// The best first.
    rows: Vec<usize>,
}

impl<'c> Gradebook<'c> {
    /// `order` has the ids of the lessons in the teacher's course.
    pub(crate) fn report(
        attempts: Vec<Attempt<'c>>,
        people: &'c [Person],
        questions: Vec<Question>,
        decisions: &'c Decisions,
        order: &[&str],
    ) -> Report {
        let interview = Interview::new(&decisions.answers, questions);
        let mut book = Self { attempts, people, interview, awaited: BTreeSet::new() };
        let lessons = book.columns(order);
        let places = book.places(&lessons);
        let anchors = Vec::from_iter(places.iter().map(|place| book.anchor(place)));
        let assigned = decisions.assign(&anchors);
        let mut students = book.students();
        for (number, (place, anchor)) in places.iter().zip(anchors).enumerate() {
            let cell = book.cell(place, anchor, assigned.latest.get(&number).copied());
            students[place.person].cells.push(cell);
        }
        let mut questions = book.interview.asked;
        questions
            .retain(|it| !it.is_optional || it.answer.is_some() || book.awaited.contains(&it.code));
        let mut rows = Vec::from_iter(book.attempts.into_iter().map(|attempt| attempt.row));
        for place in students.iter().flat_map(|student| &student.ungraded) {
            rows[*place].finish_wording();
        }
        rows.iter_mut().filter(|row| row.person.is_none()).for_each(Row::finish_wording);
        if questions.iter().all(|question| question.answer.is_some()) {
            add_totals(&mut students, &rows);
        }
        let answers = questions.iter().filter_map(|it| Some((it.code.clone(), it.answer.clone()?)));
        Report {
            decisions: Decisions { answers: answers.collect(), grades: assigned.used },
            unused_decisions: assigned.unused,
            questions,
            lessons,
            students,
            rows,
            ..Report::default()
        }
    }

    fn columns(&self, order: &[&str]) -> Vec<Column> {
        let mut named: BTreeMap<&LessonKey, (&str, &str)> = BTreeMap::new();
        for Attempt { row, plan, .. } in &self.attempts {
            let Some(plan) = plan else { continue };
            let title = if plan.lesson.is_built_in() { &row.title } else { &plan.current.title };
            let own = (base(&plan.current.file), title.as_str());
            // Editions differ in their titles, and the files' order must not choose among them.
            named.entry(&plan.lesson).and_modify(|known| *known = own.min(*known)).or_insert(own);
        }
        let mut named = Vec::from_iter(named);
        let listed = |key: &LessonKey| {
            let id = if key.is_built_in() { course::successor(&key.id) } else { &key.id };
            order.iter().position(|listed| *listed == id)
        };
        named.sort_by_key(|(key, name)| (listed(key).unwrap_or(usize::MAX), *name));
        let mut columns: Vec<Column> = Vec::new();
        for (key, (file, title)) in &named {
            let is_shared = named.iter().filter(|(_, (_, other))| other == title).count() > 1;
            let mut title =
                if is_shared { format!("{title} ({file})") } else { (*title).to_owned() };
            if columns.iter().any(|other| other.title == title) {
                title = say!("class.numbered-title", title, number = columns.len() + 1);
            }
            columns.push(Column {
                title,
                is_in_course: listed(key).is_some(),
                key: (*key).clone(),
            });
        }
        columns
    }

    /// One for each student and lesson, in the order of the table.
    fn places<'p>(&self, lessons: &'p [Column]) -> Vec<Place<'p>> {
        let mut cells: BTreeMap<(usize, &LessonKey), Vec<usize>> = BTreeMap::new();
        for (place, Attempt { row, .. }) in self.attempts.iter().enumerate() {
            if let Some(key) = row.person.zip(row.column.as_ref()) {
                cells.entry(key).or_default().push(place);
            }
        }
        let mut places = Vec::new();
        for person in 0..self.people.len() {
            for lesson in lessons {
                let mut rows = cells.get(&(person, &lesson.key)).cloned().unwrap_or_default();
                let row = |place: &usize| &self.attempts[*place].row;
                rows.sort_by_key(|place| (Reverse(row(place).rank()), &row(place).file));
                places.push(Place { person, lesson, rows });
            }
        }
        places
    }

    fn anchor(&self, Place { person, lesson, rows }: &Place<'_>) -> Anchor {
        Anchor {
            student: self.people[*person].signs.clone(),
            lesson: digest([&*lesson.key.id, if lesson.key.is_exam { "exam" } else { "" }]),
            title: digest([&*lesson.title]),
            attempts: rows.iter().map(|at| self.attempts[*at].row.attempt.clone()).collect(),
        }
    }

    fn students(&self) -> Vec<StudentRow> {
        let student = |person: &Person| StudentRow {
            name: person.name.clone(),
            keys: person.keys.clone(),
            cells: Vec::new(),
            ungraded: Vec::new(),
            total: None,
            file: person.file.clone(),
        };
        let mut students = Vec::from_iter(self.people.iter().map(student));
        for (place, Attempt { row, .. }) in self.attempts.iter().enumerate() {
            if let (Some(person), None) = (row.person, &row.column) {
                students[person].ungraded.push(place);
            }
        }
        students
    }

    fn cell(&mut self, place: &Place<'_>, anchor: Anchor, decision: Option<Match<'_>>) -> Cell {
        self.remark_on_delays(place);
        let mut shown = self.distinct(&place.rows);
        let lesson = place.lesson;
        let is_open = |it: &Question| it.answer.is_none() && it.lessons.contains(&lesson.key.id);
        let grading = Grading {
            person: &self.people[place.person],
            title: &lesson.title,
            is_exam: lesson.key.is_exam,
            anchor: &anchor,
            attempts: shown.iter().map(|at| &self.attempts[*at]).collect(),
            may_get_more: self.interview.asked.iter().any(|it| it.may_raise_any && is_open(it)),
        };
        let ruling = grading.ruling(decision, &mut self.interview);
        let grade = match &ruling {
            Some(ruling) => grading.grade(ruling, &mut self.interview),
            None => Grade::Withheld(Vec::new()),
        };
        let is_withheld = matches!(grade, Grade::Withheld(_)) || grading.is_undecided();
        let ruling = ruling.unwrap_or_default();
        self.mark_attempts(&place.rows, &ruling, is_withheld);
        let mut all = place.rows.clone();
        if let Some(first) = self.leading_row(place, &shown, grade) {
            shown.retain(|other| *other != first);
            shown.insert(0, first);
            all.extend((!all.contains(&first)).then_some(first));
        }
        let mut remarks = Vec::new();
        for at in all {
            self.attempts[at].row.finish_wording();
            remarks.extend(self.attempts[at].row.remarks.iter().cloned());
        }
        let remarks = Vec::from_iter(BTreeSet::from_iter(remarks));
        Cell { attempts: shown, ruling, remarks, anchor }
    }

    /// Each week's file repeats the attempts of the weeks before. The row that stands for an
    /// attempt is one in doubt, if there is any.
    fn distinct(&self, rows: &[usize]) -> Vec<usize> {
        let mut distinct: Vec<usize> = Vec::new();
        let attempt = |place: &usize| &self.attempts[*place];
        for place in rows {
            match distinct
                .iter_mut()
                .find(|it| attempt(it).row.attempt == attempt(place).row.attempt)
            {
                Some(known) if attempt(place).verdict.doubt() > attempt(known).verdict.doubt() => {
                    *known = *place;
                }
                Some(_) => {}
                None => distinct.push(*place),
            }
        }
        distinct
    }

    /// An exam's time runs from the student's earliest sitting, whichever one counts.
    fn remark_on_delays(&mut self, place: &Place<'_>) {
        let attempts = place.rows.iter().map(|at| &self.attempts[*at]);
        let own = attempts.filter(|it| !matches!(it.verdict, Verdict::Rejected(_)));
        let earliest = own.filter_map(|it| it.work?.record.begun).min_by_key(|date| date.ms);
        for at in &place.rows {
            let Attempt { row, work, .. } = &mut self.attempts[*at];
            let (Ok(graded), Some(work), Some(limit)) = (&mut row.graded, work, row.limit) else {
                continue;
            };
            let begun = earliest.filter(|_| place.lesson.key.is_exam).or(work.record.begun);
            graded.remarks.extend(graded.late(work, begun, limit));
        }
    }

    fn mark_attempts(&mut self, rows: &[usize], ruling: &Ruling, is_withheld: bool) {
        for at in rows {
            let Attempt { row, verdict, .. } = &mut self.attempts[*at];
            let is_chosen = matches!(ruling, Ruling::Chosen(chosen) if *chosen == row.attempt);
            row.is_left_out = ruling.leaves_out(&row.attempt)
                || matches!(verdict, Verdict::Rejected(_)) && !is_chosen;
            if let Verdict::Accepted(note) = verdict {
                row.notes.push(note.clone());
            }
            if is_withheld {
                row.withhold();
            }
        }
    }

    /// The place of the row that gives a cell's grade, or that tells why no attempt does.
    fn leading_row(&mut self, place: &Place<'_>, shown: &[usize], grade: Grade) -> Option<usize> {
        match grade {
            Grade::Absent => None,
            Grade::Withheld(questions) => {
                self.awaited.extend(questions);
                shown.is_empty().then(|| {
                    let at = self.add_row(place, String::new());
                    self.attempts[at].row.withhold();
                    at
                })
            }
            Grade::Attempt(number, decision) => {
                let row = &mut self.attempts[shown[number]].row;
                (row.counts, row.decision) = (row.graded.is_ok(), decision);
                Some(shown[number])
            }
            Grade::Decided(tenths, decision) => {
                let at = self.add_row(place, decision.sentence.clone());
                let row = &mut self.attempts[at].row;
                (row.counts, row.decided_tenths) = (tenths.is_some(), tenths);
                row.decision = Some(decision);
                Some(at)
            }
        }
    }

    /// Adds a row without a work, and gives its place.
    fn add_row(&mut self, place: &Place<'_>, why: String) -> usize {
        let Person { name, keys, .. } = &self.people[place.person];
        let (name, key) = (name.clone(), keys.first().cloned().unwrap_or_default());
        let sender = Sender { person: Some(place.person), name, key, ..Sender::default() };
        let mut row = Row::ungraded("", &sender, None, why);
        (row.title, row.column) = (place.lesson.title.clone(), Some(place.lesson.key.clone()));
        let is_of_lesson = |it: &&Attempt<'_>| it.row.column == row.column;
        let own = place.rows.first().map(|at| &self.attempts[*at]);
        let like = own.or_else(|| self.attempts.iter().find(is_of_lesson));
        row.lesson = like.and_then(|attempt| attempt.row.lesson.clone());
        let verdict = Verdict::Undisputed;
        self.attempts.push(Attempt { row, work: None, plan: None, verdict, possible_tenths: None });
        self.attempts.len() - 1
    }
}

/// A lesson without an attempt that counts has the most steps that anybody had in it, and a grade
/// that the teacher has decided counts as that share of them.
fn add_totals(students: &mut [StudentRow], rows: &[Row]) {
    let mut steps = vec![0; students.first().map_or(0, |student| student.cells.len())];
    for (lesson, cell) in students.iter().flat_map(|student| student.cells.iter().enumerate()) {
        let mut own = cell.attempts.iter().map(|at| rows[*at].headings.len());
        steps[lesson] = own.find(|steps| *steps > 0).unwrap_or(0).max(steps[lesson]);
    }
    for student in students {
        let (mut passed, mut possible) = (0, 0);
        for (cell, usual) in student.cells.iter().zip(&steps) {
            let counted = cell.attempts.first().map(|at| &rows[*at]).filter(|row| row.counts);
            let decided = counted.and_then(|row| row.decided_tenths);
            let attempt = counted.filter(|_| decided.is_none());
            passed += attempt.map_or((decided.unwrap_or(0) * usual + 50) / 100, Row::passed);
            possible += attempt.map_or(*usual, |row| row.headings.len());
        }
        student.total = Some((passed, possible));
    }
}
