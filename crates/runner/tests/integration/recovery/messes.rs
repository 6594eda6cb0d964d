//! A seeded sweep: one to three detours in a lesson, and then only offers and shown solutions.

use super::student::Student;
use super::{detours, files, read};
use lesson::playthrough::{Recovery, Way};
use lesson::{History, Playthrough};
use rayon::prelude::*;

const RUNS: usize = 1000;
const SAMPLE: usize = 2;

struct Run {
    has_ended: bool,
    steps: usize,
    /// Whether the student asks for help right after a detour. Others go on until they are stuck.
    asks_at_once: bool,
    offers: Vec<Recovery>,
    diary: String,
}

fn play(number: usize) -> Run {
    let files = files();
    // This stride gives neighbouring runs lessons from all parts of the course.
    let file = files[number * 13 % files.len()];
    let (lesson, seed) = (read(file), number as u64);
    let mut student = Student::new(History::new(Playthrough::new(&lesson, seed)), seed);
    let asks_at_once = student.roll(2) == 0;
    let mut steps = Vec::from_iter((0..=student.roll(3)).map(|_| student.roll(lesson.steps.len())));
    steps.sort_unstable();
    for step in steps {
        if student.reach(step) && !student.player().finished() {
            detours::take_any(&mut student);
            student.is_worried = asks_at_once;
        }
    }
    let has_ended = student.finish();
    let diary = format!("run {number}, {file}:\n  {}\n", student.diary.join("\n  "));
    Run { has_ended, steps: lesson.steps.len(), asks_at_once, offers: student.offers, diary }
}

fn print_figures(title: &str, runs: &[&Run]) {
    let helped = Vec::from_iter(runs.iter().filter(|run| !run.offers.is_empty()));
    let whole = helped.iter().filter(|run| run.offers.iter().all(|offer| offer.lost.is_empty()));
    let ways = runs.iter().flat_map(|run| &run.offers).map(|offer| &offer.way);
    println!(
        "{title}: {} runs, {} ended, {} needed help, {} of those lost no step; \
         {} repairs, {} returns, {} unknown",
        runs.len(),
        runs.iter().filter(|run| run.has_ended).count(),
        helped.len(),
        whole.count(),
        ways.clone().filter(|way| matches!(way, Way::Repair(_))).count(),
        ways.clone().filter(|way| **way == Way::Return).count(),
        ways.filter(|way| **way == Way::Unknown).count(),
    );
}

#[test]
fn every_mess_ends_its_lesson() {
    let first = test_support::sweep::Sweep::asked().seed * RUNS;
    let numbers = test_support::sweep::sample(SAMPLE, first..first + RUNS);
    let runs: Vec<Run> = numbers.into_par_iter().map(play).collect();
    let (asking, going_on): (Vec<_>, Vec<_>) = runs.iter().partition(|run| run.asks_at_once);
    print_figures("asking at once", &asking);
    print_figures("going on", &going_on);
    print_figures("several steps", &Vec::from_iter(runs.iter().filter(|run| run.steps > 1)));
    let stuck = String::from_iter(runs.iter().filter(|run| !run.has_ended).map(|run| &*run.diary));
    assert!(stuck.is_empty(), "{stuck}");
}
