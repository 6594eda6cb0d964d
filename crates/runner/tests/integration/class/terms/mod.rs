//! Generated school terms, with corrections, several sittings, namesakes, copies and decisions. The
//! generator knows who typed each command in which text, so it knows each grade.

#![expect(clippy::panic, reason = "a test that cannot go on should stop")]

mod teacher;
mod term;

use super::{File, asked, count, sheets};
use grading::{Class, Decimal, Decisions, Report};
use rayon::prelude::*;
use std::collections::{BTreeMap, BTreeSet};
use term::{Key, Term};
use test_support::dice::Dice;

impl Term {
    fn class(&self, files: &[File], decisions: &Decisions) -> Class {
        let mut class = Class::default();
        class.set_own_files(self.own.clone());
        class.set_decisions(decisions.clone());
        files.iter().for_each(|(path, bytes)| class.add(path, Ok(bytes)));
        class
    }

    /// The marks that a report shows. Each must be true, and Moodle must get just these.
    fn true_marks(&self, report: &Report, seed: u64) -> BTreeMap<Key, usize> {
        let mut marks = BTreeMap::new();
        for (key, cell) in teacher::cells(report) {
            let row = report.shown(cell).unwrap();
            if !row.counts {
                assert!(row.is_withheld && asked(report) > 0, "term {seed}, {key:?}: {row:#?}");
                continue;
            }
            let tenths = row.mark.replace(',', "").parse().unwrap();
            let truth = self.truth.get(&key);
            assert_eq!(Some(&tenths), truth, "term {seed}, {key:?}: {:#?}", report.questions);
            assert_eq!(marks.insert(key, tenths), None, "term {seed} has {key:?} twice");
        }
        let mut shown = Vec::from_iter(marks.values().copied());
        shown.sort_unstable();
        assert_eq!(moodle_grades(report), shown, "term {seed}");
        marks
    }
}

fn moodle_grades(report: &Report) -> Vec<usize> {
    let mut grades = Vec::new();
    for sheet in sheets(report) {
        let cells = sheet.csv.lines().skip(1).flat_map(|row| row.split(',').skip(2));
        grades.extend(cells.map(|grade| grade.replace('.', "").parse::<usize>().unwrap()));
    }
    grades.sort_unstable();
    grades
}

/// Answers the questions and makes decisions, in any order, until nothing is open.
fn interview(term: &mut Term, seed: u64, dice: &mut Dice) -> (Decisions, Report) {
    let (automatic, mut decisions) = (term.truth.clone(), Decisions::default());
    let mut class = term.class(&term.files, &decisions);
    let mut decisions_left = dice.index(4);
    for _ in 0..100 {
        let report = count(&mut class);
        term.true_marks(&report, seed);
        assert!(!term.is_ordinary || asked(&report) == 0, "term {seed}: {:#?}", report.questions);
        let question = dice.try_pick(&Vec::from_iter(report.open_questions()));
        if decisions_left > 0 && (question.is_none() || dice.index(3) == 0) {
            decisions_left -= 1;
            decisions.merge(term.decide(&report, &automatic, dice));
        } else if let Some(question) = question {
            decisions.answers.insert(question.code.clone(), term.answer(question, &report));
        } else {
            return (decisions, report);
        }
        class.set_decisions(decisions.clone());
    }
    let report = count(&mut class);
    panic!("term {seed} does not take an answer: {:#?}", Vec::from_iter(report.open_questions()));
}

/// Gives a class its files, texts and decisions one at a time, with a report after each.
fn one_at_a_time(term: &Term, files: &[File], decisions: &Decisions, dice: &mut Dice) -> Report {
    let (mut class, mut files, mut texts) = (Class::default(), files.iter(), 0);
    while files.len() > 0 || texts < term.own.len() {
        match dice.index(6) {
            0 => class.set_decisions(dice.pick(&[decisions.clone(), Decisions::default()])),
            1 | 2 => {
                texts = term.own.len().min(texts + 1);
                class.set_own_files(term.own[..texts].to_vec());
            }
            _ => files.next().iter().for_each(|(path, bytes)| class.add(path, Ok(bytes))),
        }
        count(&mut class);
    }
    class.set_decisions(decisions.clone());
    count(&mut class)
}

fn assert_invariants(seed: u64) {
    let (mut term, dice) = (Term::new(seed), &mut Dice::new(!seed));
    let (decisions, report) = interview(&mut term, seed, dice);
    let csv = report.csv(Decimal::Point);
    assert_eq!(term.true_marks(&report, seed), term.truth, "term {seed}:\n{csv}");
    let listed = report.files.iter().map(|file| &file.path);
    let given = term.files.iter().map(|file| &file.0).chain(term.own.iter().map(|it| &it.path));
    assert_eq!(Vec::from_iter(listed), Vec::from_iter(BTreeSet::from_iter(given)), "term {seed}");

    let mut files = term.files.clone();
    dice.shuffle(&mut files);
    let stepwise = one_at_a_time(&term, &files, &decisions, dice);
    assert_eq!(stepwise.csv(Decimal::Point), csv, "term {seed}");

    // The saved decisions fit the files under other names.
    for (number, (path, _)) in files.iter_mut().enumerate() {
        *path = path.replace("aluno", &format!("{number}-aluno"));
    }
    let saved = Decisions::from_text(&report.decisions.to_text()).unwrap();
    let again = count(&mut term.class(&files, &saved));
    assert_eq!(term.true_marks(&again, seed), term.truth, "term {seed}: {:#?}", again.questions);
}

#[test]
fn each_grade_of_a_term_is_true_or_withheld() {
    test_support::sweep::sample(7, 0..2000).into_par_iter().for_each(assert_invariants);
}
