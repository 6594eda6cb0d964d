//! The other side: a student on a right way gets no offer unless they ask.

use super::student::Student;
use super::{files, read, root};
use lesson::script::transcript::Transcript;
use lesson::{History, Playthrough, Script};
use rayon::prelude::*;
use runner::attempts::Played;
use std::fs;

/// Our solution may fail halfway along another right way, so a few offers cannot be avoided.
const MAX_PERCENT: usize = 2;
/// Each lesson is played with so many rows of random pauses.
const PACES: u64 = 5;

fn unasked_offer(history: &mut History) -> Option<String> {
    history.search_at_once();
    history.recovery().map(|offer| offer.text)
}

/// Plays a way through the open step, and gives the first offer that came.
fn offer_on(way: &Transcript, student: &mut Student) -> Option<String> {
    let step = student.player().current();
    let mut first = None;
    for place in 0..way.entries.len() {
        let so_far = Transcript { entries: way.entries[..=place].to_vec() };
        student.history.play(&mut Script::new(way).branch(&so_far, place));
        first = first.or_else(|| unasked_offer(&mut student.history));
    }
    student.wait_for(step);
    first.or_else(|| unasked_offer(&mut student.history))
}

/// The offer on each right way of each step of a lesson.
fn offers_in(file: &str) -> Vec<Option<String>> {
    let lesson = read(file);
    let mut start = Playthrough::new(&lesson, 1);
    let mut offers = Vec::new();
    for step in &lesson.steps {
        let mut after_first = None;
        for way in authoring::validation::right_ways(start.workbench(), start.player()) {
            let mut student = Student::new(History::new(start.clone()), 1);
            let offer = offer_on(&way, &mut student);
            offers.push(offer.map(|text| format!("{file}, {}: {text}", step.check.id)));
            after_first.get_or_insert_with(|| student.history.playthrough().clone());
        }
        start = after_first.unwrap();
    }
    assert!(start.player().finished(), "{file}");
    offers
}

fn offer_in_attempt(line: &str) -> Option<String> {
    let mut first = None;
    let mut watch = |history: &mut History| first = first.take().or_else(|| unasked_offer(history));
    let mut played = Played::line(&root().join("lessons"), line, &mut watch).unwrap();
    watch(&mut played.history);
    first.map(|text| format!("{line}: {text}"))
}

fn right_attempts() -> Vec<String> {
    let mut lines = Vec::new();
    for entry in fs::read_dir(root().join("tests/lessons/verdicts")).unwrap().flatten() {
        if entry.file_name().to_string_lossy().starts_with("right") {
            lines.extend(fs::read_to_string(entry.path()).unwrap().lines().map(str::to_owned));
        }
    }
    lines.sort();
    lines
}

#[test]
fn right_ways_get_next_to_no_offer() {
    let lessons = test_support::sweep::named(3, files(), |file| file);
    let ways: Vec<_> = lessons.into_par_iter().flat_map(offers_in).collect();
    let attempts = test_support::sweep::sample(3, right_attempts());
    let attempts: Vec<_> = attempts.par_iter().map(|line| offer_in_attempt(line)).collect();
    let offers = Vec::from_iter(ways.iter().chain(&attempts).flatten());
    println!(
        "{} ways, {} attempts, {} offers: {offers:#?}",
        ways.len(),
        attempts.len(),
        offers.len()
    );
    assert!(offers.len() * 100 <= (ways.len() + attempts.len()) * MAX_PERCENT);
}

/// The diary of a student who asks for each solution and types it, if anything went wrong.
fn trouble_at_any_pace(file: &str, seed: u64) -> Option<String> {
    let lesson = read(file);
    let mut student = Student::new(History::new(Playthrough::new(&lesson, seed)), seed);
    student.pause();
    for step in 1..=lesson.steps.len() {
        student.is_worried = true;
        student.reach(step);
    }
    (!student.diary.is_empty()).then(|| format!("{file}, seed {seed}: {:#?}\n", student.diary))
}

/// A solution that works only by luck would have the lab blame a student who did nothing wrong.
#[test]
fn the_shown_solutions_work_at_any_pace() {
    let runs = (0..PACES).flat_map(|seed| files().into_iter().map(move |file| (file, seed)));
    let runs = test_support::sweep::sample(2, runs).into_par_iter();
    let trouble: String = runs.filter_map(|(file, seed)| trouble_at_any_pace(file, seed)).collect();
    assert!(trouble.is_empty(), "{trouble}");
}
