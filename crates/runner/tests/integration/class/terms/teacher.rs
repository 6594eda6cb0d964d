//! A teacher who knows the truth of a term, and reads the questions. File names tell whose each
//! file is.

use super::term::{Key, Term};
use grading::{Cell, Change, Choice, Decisions, Question, Report, Ruling};
use std::collections::{BTreeMap, BTreeSet};
use test_support::dice::Dice;

fn digit_after(word: &str, text: &str) -> Option<usize> {
    let after =
        text.match_indices(word).filter_map(|(at, _)| text[at + word.len()..].chars().next());
    after.filter_map(|digit| digit.to_digit(10)).next().map(|digit| digit as usize)
}

/// The cells that hold any work.
pub(super) fn cells(report: &Report) -> Vec<(Key, &Cell)> {
    let all = report.students.iter().flat_map(|student| report.lessons.iter().zip(&student.cells));
    let key = |title: &str, cell: &Cell| {
        let student =
            cell.attempts.iter().find_map(|at| digit_after("aluno", &report.rows[*at].file));
        student.zip(digit_after("Casa ", title))
    };
    all.filter_map(|(lesson, cell)| Some((key(&lesson.title, cell)?, cell))).collect()
}

fn find(question: &Question, is_it: impl Fn(&Choice) -> bool) -> Option<String> {
    question.choices.iter().find(|choice| is_it(choice)).map(|choice| choice.value.clone())
}

impl Term {
    pub(super) fn answer(&self, question: &Question, report: &Report) -> String {
        let offered = |value: &str| find(question, |choice| choice.value == value);
        if offered("not-mine").is_some() {
            let is_eased = question.changes.contains(&Change::Added("ran \"ls\"".into()));
            let is_exam = question.choices.iter().any(|it| it.label.contains("vou escolher"));
            return if is_eased {
                "not-mine"
            } else if is_exam {
                "earlier"
            } else {
                "mine"
            }
            .into();
        }
        if offered("everybody").is_some() {
            return self.answer_about_copy(question, report);
        }
        if question.sentence.contains("tentativas diferentes") {
            let key = digit_after("aluno", &question.choices[0].label)
                .zip(digit_after("Casa ", &question.sentence));
            let wants_second = self.retakes[&key.unwrap()];
            return find(question, |it| it.label.contains("de-novo") == wants_second).unwrap();
        }
        offered("yes").or_else(|| offered("keep")).unwrap_or_else(|| answer_about_group(question))
    }

    fn answer_about_copy(&self, question: &Question, report: &Report) -> String {
        let student = |label: &str| {
            let own = report.rows.iter().find(|row| row.name == label);
            digit_after("aluno", own.map_or(label, |row| &row.file)).unwrap()
        };
        let author = |choice: &Choice| {
            Some(student(choice.label.strip_prefix("É de ")?.split_once(": quem")?.0))
        };
        let is_one_student = |choice: &Choice| {
            let pair =
                choice.label.split_once(" são a mesma").and_then(|it| it.0.split_once(" e "));
            pair.is_some_and(|(one, other)| student(one) == student(other))
        };
        let lesson = digit_after("Casa ", &question.sentence).unwrap();
        let mut students = question.choices.iter().filter_map(author);
        let source = students.find_map(|student| self.copies.get(&(student, lesson)).copied());
        find(question, is_one_student)
            .or_else(|| find(question, |it| source.is_some() && author(it) == source))
            .unwrap_or_else(|| "everybody".into())
    }

    /// Makes a decision on some grade, or undoes one, and changes the truth with it.
    pub(super) fn decide(
        &mut self,
        report: &Report,
        automatic: &BTreeMap<Key, usize>,
        dice: &mut Dice,
    ) -> Decisions {
        let Some((key, cell)) = dice.try_pick(&cells(report)) else { return Decisions::default() };
        let is_split = cells(report).iter().filter(|(other, _)| *other == key).count() > 1;
        let rows = Vec::from_iter(cell.attempts.iter().map(|place| &report.rows[*place]));
        let (ruling, tenths) = match (&rows[..], self.retakes.get(&key)) {
            _ if is_split => return Decisions::default(),
            _ if cell.ruling != Ruling::Automatic => (Ruling::Automatic, automatic[&key]),
            ([one, other], Some(wants_second))
                if other.decision.is_none() && !one.is_decision() =>
            {
                let is_first = one.file.contains("de-novo") == *wants_second;
                let [wanted, unwanted] = if is_first { [one, other] } else { [other, one] };
                let rulings = [
                    Ruling::Chosen(wanted.attempt.clone()),
                    cell.ruling.leaving_out(&unwanted.attempt),
                ];
                (dice.pick(&rulings), automatic[&key])
            }
            _ => {
                let tenths = dice.index(101);
                (
                    Ruling::typed(&format!("{},{}", tenths / 10, tenths % 10), "oral").unwrap(),
                    tenths,
                )
            }
        };
        self.truth.insert(key, tenths);
        cell.decide(ruling)
    }
}

/// Which of some texts are versions of one lesson, or which files are one student's.
fn answer_about_group(question: &Question) -> String {
    let is_text = question.sentence.contains("«Casa");
    let word = if is_text { "Casa " } else { "aluno" };
    let is_chief = |choice: &Choice| !is_text || choice.label.contains("atual-");
    if question.facts.is_empty() {
        let own = digit_after(word, &question.sentence);
        let is_own = |it: &Choice| digit_after(word, &it.label) == own && it.label.contains('(');
        let alone = find(question, |it| it.value == "file").unwrap_or_else(|| "separate".into());
        return find(question, |it| is_own(it) && is_chief(it)).unwrap_or(alone);
    }
    let members = Vec::from_iter(question.facts.iter().filter_map(|fact| digit_after(word, fact)));
    match BTreeSet::from_iter(&members).len() {
        1 => find(question, is_chief).unwrap(),
        distinct if distinct == members.len() => "separate".into(),
        _ => "mixed".into(),
    }
}
