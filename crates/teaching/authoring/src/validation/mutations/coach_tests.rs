//! Tests the coach with attempts whose right answer is known without it. A mistake is a solution
//! with one planted change, which the coach must name. A right way must hear no reproach.
//!
//! `tests/lessons/coach-misses.txt` lists each attempt in which it fails at that.
//! `ENXAME_TIER=all cargo test -p enxame-authoring coach_tests -- --nocapture` prints the totals.

use super::super::{Run, Solved, play, with_noise};
use super::line::commands;
use super::variants::{self, Change};
use super::{Ground, command, failures};
use lesson::script::transcript::{Entry, Transcript};
use lesson::{Lesson, MessageFrom, Playthrough};
use std::collections::{BTreeMap, BTreeSet};

/// After this time without an action, a student counts as stuck.
const STUCK_MS: u64 = 61_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    /// A right way hears no more than the solution does.
    Unreproached,
    /// A rule of the step takes the first half of a right way for a mistake.
    ReproachedByRule,
    Reproached,
    /// A message quotes the planted change, or what it has replaced.
    PlantedCause,
    /// A rule of the step speaks in its author's words, which a test cannot judge.
    AuthorsRule,
    /// Only the open check, or the error of the command or of a task, is shown.
    NoCause,
    OtherCause,
}

/// The attempts that ended in each way.
type Tally = BTreeMap<Outcome, Vec<Attempt>>;

struct Attempt {
    /// The lesson, the step and a hash of what was done, which stays the same whatever is said.
    name: String,
    details: String,
}

struct Mistake {
    /// The words of which a message must quote one.
    words: Vec<String>,
    entries: Vec<Entry>,
}

/// The causes and fixes that a run has heard in its step, apart from its open checks.
fn diagnoses(run: &Run, step: &str) -> BTreeSet<String> {
    let own = run.messages.iter().filter(|message| message.step == step);
    let names = own.flat_map(|message| &message.diagnosis);
    names.filter(|name| *name != "line").cloned().collect()
}

fn described(ground: &Ground<'_>, way: &[Entry], run: &Run) -> Attempt {
    let solution = ground.solution();
    let changed = way.iter().filter(|entry| solution.iter().all(|own| own.action != entry.action));
    let lines = Vec::from_iter(changed.filter_map(command));
    let messages = Vec::from_iter(run.messages.iter().map(|message| &message.text));
    let typed = way.iter().filter_map(command).flat_map(|(machine, line)| [machine, line]);
    let hash = support::fnv32(typed.flat_map(|text| text.bytes()));
    Attempt {
        name: format!("{} {} {hash:08x}", ground.player.lesson().id, ground.step.check.id),
        details: format!("{lines:?} {messages:?}"),
    }
}

/// Other spellings, extra looks, and other means.
fn right_ways(ground: &Ground<'_>) -> Vec<Vec<Entry>> {
    let mut ways = Vec::from_iter(ground.spellings().into_iter().map(|(_, way)| way));
    ways.push(with_noise(ground.solved.way, ground.workbench).entries);
    for (_, way) in ground.equivalents().into_iter().chain(ground.rearranged()) {
        if !ways.contains(&way) {
            ways.push(way);
        }
    }
    ways
}

fn mistakes(ground: &Ground<'_>) -> Vec<Mistake> {
    let mut all = Vec::new();
    for variant in variants::of(ground.step, ground.workbench, ground.player, ground.solved) {
        let words = match variant.change {
            Change::Value { old, new }
            | Change::Terminal { old, new }
            | Change::Sibling { old, new } => vec![old, new],
            Change::Global { .. } => vec!["global".to_owned(), "replicated".to_owned()],
            Change::IdleProbe(word) => vec![word, "true".to_owned()],
            Change::Dropped(word) => spellings_of(word, &variant.entry),
            Change::Anew { .. } | Change::ByCommand { .. } | Change::Touched(_) => continue,
        };
        all.push(Mistake { words, entries: variant.entries });
    }
    all
}

/// A dropped flag may be named by its long form or by its value.
fn spellings_of(dropped: String, entry: &Entry) -> Vec<String> {
    let mut words = Vec::new();
    for simple in command(entry).map(|(_, line)| commands(line)).unwrap_or_default() {
        let flags = docker::parts(&simple.words).map(|parts| parts.flags).unwrap_or_default();
        for flag in flags.into_iter().filter(|flag| super::line::flag_name(flag) == dropped) {
            words.push(format!("--{}", flag.long));
            words.extend(flag.value.map(|value| value.trim_matches(['"', '\'']).to_owned()));
        }
    }
    words.push(dropped);
    words
}

fn judge_right_way(ground: &Ground<'_>, way: &[Entry], tally: &mut Tally) {
    let (transcript, step) = (Transcript { entries: way.to_vec() }, &ground.step.check.id);
    let run = ground.solved.branch_with_advice(&transcript, ground.short_patience());
    let failed = |run: &Run| failures(run).into_iter().filter(|has_failed| *has_failed).count();
    if run.passed.is_none() || failed(&run) > failed(&ground.solved.run) {
        return;
    }
    let new = &diagnoses(&run, step) - &diagnoses(&ground.solved.run, step);
    let outcome = if new.is_empty() {
        Outcome::Unreproached
    } else if new.iter().all(|name| name.starts_with("rule ")) {
        Outcome::ReproachedByRule
    } else {
        Outcome::Reproached
    };
    tally.entry(outcome).or_default().push(described(ground, way, &run));
}

fn judge_mistake(ground: &Ground<'_>, mistake: &Mistake, tally: &mut Tally) {
    let transcript = Transcript { entries: mistake.entries.clone() };
    let run = ground.solved.branch_with_advice(&transcript, STUCK_MS);
    let rest_ms = ground.short_patience().saturating_sub(STUCK_MS);
    if run.passed.is_some()
        || play(&run.workbench, &run.player, &Transcript::default(), rest_ms).passed.is_some()
    {
        return;
    }
    let words =
        Vec::from_iter(mistake.words.iter().map(|word| run.player.fill(word, &run.workbench)));
    let quotes = |text: &str| words.iter().any(|word| text.contains(word.as_str()));
    let step = &ground.step.check.id;
    let new = &diagnoses(&run, step) - &diagnoses(&ground.solved.run, step);
    let names_difference = |name: &String| {
        name.starts_with("compare.") && name != "compare.line-of-file" || name == "contrast.instead"
    };
    let outcome = if run.messages.iter().any(|message| quotes(&message.text)) {
        Outcome::PlantedCause
    } else if run.messages.iter().any(|message| message.from == MessageFrom::Rule) {
        Outcome::AuthorsRule
    } else if new.iter().any(names_difference) {
        Outcome::OtherCause
    } else {
        Outcome::NoCause
    };
    tally.entry(outcome).or_default().push(described(ground, &mistake.entries, &run));
}

fn judge_lesson(lesson: &Lesson, tally: &mut Tally) {
    let (mut workbench, mut player) = Playthrough::new(lesson, 1).into_parts();
    while let Some(step) = player.step() {
        let solved = Solved::new(&workbench, &player, &step.solutions[0], step.patience_ms());
        assert!(solved.run.passed.is_some(), "{}/{}", lesson.id, step.check.id);
        let ground =
            Ground { step, workbench: &workbench, player: &player, solved: &solved, others: &[] };
        right_ways(&ground).iter().for_each(|way| judge_right_way(&ground, way, tally));
        mistakes(&ground).iter().for_each(|mistake| judge_mistake(&ground, mistake, tally));
        Run { workbench, player, .. } = solved.run;
    }
}

/// The rows of the list for the lessons that were played, each without its first word.
fn known_misses(first_word: &str, played: &[String]) -> Vec<String> {
    let rows = test_support::sweep::rows("lessons/coach-misses.txt");
    let own = rows.iter().filter_map(|row| row.strip_prefix(first_word)?.strip_prefix(' '));
    let is_played = |row: &&str| played.iter().any(|id| row.split(' ').next() == Some(id));
    own.filter(is_played).map(str::to_owned).collect()
}

fn judge_course(keeps_rules: bool) {
    let (mut tally, mut played) = (Tally::new(), Vec::new());
    let lessons = course::lessons().filter(|(file, _)| !course::is_incident(file));
    for (file, text) in test_support::sweep::named(1, lessons, |(file, _)| file) {
        let mut lesson = Lesson::parse(file, text).unwrap();
        if !keeps_rules {
            lesson.steps.iter_mut().for_each(|step| step.feedback.clear());
        }
        if !lesson.is_exam() {
            judge_lesson(&lesson, &mut tally);
            played.push(lesson.id);
        }
    }
    assert!(tally.contains_key(&Outcome::Unreproached));
    let first_word = if keeps_rules { "with-rules" } else { "without-rules" };
    let (mut known, mut new) = (known_misses(first_word, &played), Vec::new());
    for (outcome, attempts) in &tally {
        println!("{first_word}, {outcome:?}: {}", attempts.len());
        if matches!(outcome, Outcome::Unreproached | Outcome::PlantedCause | Outcome::AuthorsRule) {
            continue;
        }
        for Attempt { name, details } in attempts {
            let row = format!("{name} {outcome:?}");
            match known.iter().position(|known| *known == row) {
                Some(place) => drop(known.remove(place)),
                None => new.push(format!("{first_word} {row}\n  {details}")),
            }
        }
    }
    let (new, stale) = (new.join("\n"), known.join("\n"));
    assert!(new.is_empty() && stale.is_empty(), "new misses:\n{new}\nno longer missed:\n{stale}");
}

#[test]
fn planted_mistakes_are_named_and_right_ways_are_not_reproached() {
    judge_course(true);
}

#[test]
fn the_coach_does_the_same_without_the_lessons_rules() {
    judge_course(false);
}
