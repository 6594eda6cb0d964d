//! Works kept with earlier releases (`tests/lessons/kept/RELEASE`) open whole: the same steps
//! passed, the same commands failed, the same last lines. Ids, ages and times do not count.
//!
//! A sweep also opens them from their links, saves them again, and plays them in labs that draw
//! more names and take other times, as a later release's may.
//!
//! A corpus is never edited. Where a correction of the model changes what a work comes to,
//! `tests/lessons/kept/changed.json` has the new outcome.

#![allow(clippy::unwrap_used, clippy::panic, reason = "a test says what went wrong by failing")]

use course::editions::Released;
use harness::kept::Outcome;
use lesson::playthrough::replay::{Played, lesson_of, replay};
use lesson::revision::Collector;
use lesson::work::seen;
use lesson::{Lesson, Work};
use libtest_mimic::{Arguments, Trial};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// Terminals whose last lines show a state that an altered lab does not have.
const PASSING: [(&str, &str, &str); 4] = [
    // A manager that is on again stays Unreachable until the next try to connect.
    ("5f62434", "27-eleicao-do-lider", "manager2"),
    // The scheduler put a task on this machine, and puts it on another one there.
    ("0769c386", "overlay-e-dns", "manager1"),
    ("0769c386", "plantao-blog-tudo-arrumadinho", "node3"),
    ("0769c386", "revisao-das-versoes", "manager1"),
];

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

/// A work as a release kept it, and what it came to there.
struct Kept {
    name: String,
    file: Work,
    link: Work,
    outcome: Outcome,
    /// The number of steps that its learner had passed.
    reached: usize,
    /// Its terminal in [`PASSING`].
    passing: Option<&'static str>,
}

/// What a work comes to since a correction of the model.
#[derive(Deserialize)]
struct Changed {
    /// The words with which `docs/en/reference/corrections.md` names that correction.
    because: String,
    outcome: Outcome,
}

fn main() {
    let arguments = Arguments::from_args();
    let mut corpora = Released::releases(course::ours().released()).into_iter().map(corpus);
    let mut works = corpora.next_back().unwrap();
    let newest = works.len();
    works.extend(corpora.flatten());
    take_changes(&mut works);
    let works: &[Kept] = works.leak();
    let opening = |kept| trial(kept, "opens", opens);
    let mut trials = test_support::sweep::each(works[..newest].iter().map(opening));
    trials.extend(test_support::sweep::named(10, works[newest..].iter().map(opening), Trial::name));
    trials.extend(saving_again(works));
    let revising = works.iter().map(|kept| trial(kept, "is revised", is_revised));
    trials.extend(test_support::sweep::named(4, revising, Trial::name));
    let here = libtest_mimic::run(&arguments, trials);
    sim::alter(true);
    let altered = libtest_mimic::run(&arguments, saving_again(works));
    here.exit_if_failed();
    altered.exit();
}

fn saving_again(works: &'static [Kept]) -> Vec<Trial> {
    let mut trials = Vec::new();
    for kept in works {
        trials.push(trial(kept, "file", |kept| is_saved_again(&kept.file, kept)));
        trials.push(trial(kept, "link", |kept| is_saved_again(&kept.link, kept)));
    }
    test_support::sweep::named(4, trials, Trial::name)
}

/// Puts the changed outcomes in the place of those that the releases wrote.
fn take_changes(works: &mut [Kept]) {
    let list = fs::read_to_string(root().join("tests/lessons/kept/changed.json")).unwrap();
    let guide = fs::read_to_string(root().join("docs/en/reference/corrections.md")).unwrap();
    let guide = Vec::from_iter(guide.split_whitespace()).join(" ");
    let changes: BTreeMap<String, Changed> = serde_json::from_str(&list).unwrap();
    for (name, Changed { because, outcome }) in changes {
        let kept = works.iter_mut().find(|kept| kept.name == name);
        let kept = kept.unwrap_or_else(|| panic!("no corpus has {name}"));
        assert!(!because.is_empty() && guide.contains(&because), "the guide lacks {because:?}");
        assert_ne!(kept.outcome.plain(), outcome.plain(), "{name} has not changed");
        kept.outcome = outcome;
    }
}

fn trial(kept: &'static Kept, kind: &str, test: fn(&Kept) -> Result<(), String>) -> Trial {
    Trial::test(format!("{} {kind}", kept.name), move || Ok(test(kept)?))
}

fn corpus(release: &str) -> Vec<Kept> {
    let folder = root().join("tests/lessons/kept").join(release);
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let outcomes: BTreeMap<String, Outcome> = serde_json::from_str(&read("outcomes.json")).unwrap();
    assert!(!outcomes.is_empty(), "{release} has no works");
    let links = read("links.txt");
    let links: BTreeMap<&str, &str> = links.lines().filter_map(|l| l.split_once(' ')).collect();
    let kept = |(name, outcome): (String, Outcome)| {
        let file = course::corpus::restored(&read(&format!("works/{name}.json"))).unwrap();
        Kept {
            name: format!("{release} {name}"),
            file: Work::from_text(&file).unwrap(),
            link: Work::from_link(links.get(name.as_str()).unwrap()).unwrap(),
            reached: outcome.passed.len(),
            outcome,
            passing: PASSING.iter().find(|it| (it.0, it.1) == (release, &name)).map(|it| it.2),
        }
    };
    outcomes.into_iter().map(kept).collect()
}

fn lesson(work: &Work) -> Result<Lesson, String> {
    let ours = |name: &str| course::text(name).map(str::to_owned);
    lesson_of(work, &ours).map_err(|error| error.to_string())
}

/// The file opens whole and at its learner's step, and the link finds its lesson.
fn opens(kept: &Kept) -> Result<(), String> {
    lesson(&kept.link)?;
    let Played { mut workbench, mut player, .. } = play(&kept.file, &lesson(&kept.file)?, kept)?;
    for owned in kept.file.owed(&workbench, &player) {
        owned.restore(&mut workbench, Some(&mut player));
    }
    if player.current() < kept.reached {
        return Err(format!("it opens after {} steps of {}", player.current(), kept.reached));
    }
    Ok(())
}

/// The revision has only passed steps, and a summary exactly if the lesson was finished.
fn is_revised(kept: &Kept) -> Result<(), String> {
    let lesson = lesson(&kept.file)?;
    let collector = Collector::new(&kept.file, &lesson).map_err(|error| error.to_string())?;
    let Some(mut collector) = collector else { return Ok(()) };
    let notes = std::iter::repeat_with(|| collector.step().unwrap()).flatten().next().unwrap();
    let is_finished = kept.reached == lesson.steps.len();
    let has_only_passed = notes.cards.iter().all(|card| card.step < kept.reached);
    if has_only_passed && notes.summaries.len() == usize::from(is_finished) {
        return Ok(());
    }
    Err(format!("after {} steps: {notes:?}", kept.reached))
}

/// The work opens as it was kept, and once more as this release saves it.
fn is_saved_again(work: &Work, kept: &Kept) -> Result<(), String> {
    let lesson = lesson(work)?;
    let played = play(work, &lesson, kept)?;
    let (now, seen) = (played.workbench.now().0, seen(&played.workbench));
    let saved = Work::new(&work.lesson, work.head.clone(), played.inputs, now, seen);
    let saved = Work::from_text(&saved.to_text()).map_err(|error| error.to_string())?;
    let again = play(&saved, &lesson, kept).map_err(|lines| format!("saved again:\n{lines}"))?;
    if again.inputs == saved.inputs {
        Ok(())
    } else {
        Err("saved again, it changes when replayed".to_owned())
    }
}

fn play(work: &Work, lesson: &Lesson, kept: &Kept) -> Result<Played, String> {
    let played = replay(work, lesson, &mut |_, _| {}).map_err(|error| error.to_string())?;
    let of = if sim::is_altered() { Outcome::loose } else { Outcome::plain };
    let (mut then, mut now) = (of(&kept.outcome), of(&Outcome::of(&played)));
    if let Some(terminal) = kept.passing.filter(|_| sim::is_altered()) {
        then.ends.remove(terminal);
        now.ends.remove(terminal);
    }
    if then == now {
        return Ok(played);
    }
    let (then, now) = (format!("{then:#?}"), format!("{now:#?}"));
    let difference = similar::TextDiff::from_lines(&then, &now).unified_diff().to_string();
    let row = serde_json::json!({ &kept.name: { "because": "", "outcome": Outcome::of(&played) } });
    Err(format!("{difference}\nIf a correction means that, add this to changed.json:\n{row}"))
}
