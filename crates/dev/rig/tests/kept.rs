//! Works kept with earlier releases (`tests/lessons/kept/RELEASE`) open whole: the same steps
//! passed, the same commands failed, the same last lines. Ids, ages and times do not count.
//!
//! A sweep also opens them from their links, saves them again, and plays them in labs that draw
//! more names and take other times, as a later release's may.

#![allow(clippy::unwrap_used, clippy::panic, reason = "a test says what went wrong by failing")]

use lesson::work::seen;
use lesson::work::{Played, lesson_of, replay};
use lesson::{Lesson, Work};
use libtest_mimic::{Arguments, Trial};
use rig::kept::Outcome;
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
    /// Its terminal in [`PASSING`].
    passing: Option<&'static str>,
}

fn main() {
    let arguments = Arguments::from_args();
    let mut releases: Vec<_> = fs::read_dir(root().join("tests/lessons/kept"))
        .unwrap()
        .map(|release| release.unwrap().path())
        .collect();
    releases.sort();
    let works: &[Kept] = Vec::leak(releases.iter().flat_map(|folder| of_release(folder)).collect());
    assert!(!works.is_empty(), "no release has kept work");
    let once = sweep::each(works).into_iter().map(|kept| trial(kept, "opens", opens));
    let saved_again = || {
        sweep::share(works).into_iter().flat_map(|kept| {
            [
                trial(kept, "file", |kept| is_saved_again(&kept.file, kept)),
                trial(kept, "link", |kept| is_saved_again(&kept.link, kept)),
            ]
        })
    };
    let here = libtest_mimic::run(&arguments, once.chain(saved_again()).collect());
    sim::alter(true);
    let altered = libtest_mimic::run(&arguments, saved_again().collect());
    here.exit_if_failed();
    altered.exit();
}

fn trial(kept: &'static Kept, kind: &str, test: fn(&Kept) -> Result<(), String>) -> Trial {
    Trial::test(format!("{} {kind}", kept.name), move || Ok(test(kept)?))
}

fn of_release(folder: &Path) -> Vec<Kept> {
    let release = &*folder.file_name().unwrap().to_string_lossy();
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

/// The file opens whole, and the link finds its lesson.
fn opens(kept: &Kept) -> Result<(), String> {
    lesson(&kept.link)?;
    play(&kept.file, &lesson(&kept.file)?, kept).map(drop)
}

/// The work opens as it was kept, and once more as this release saves it.
fn is_saved_again(work: &Work, kept: &Kept) -> Result<(), String> {
    let lesson = lesson(work)?;
    let played = play(work, &lesson, kept)?;
    let (now, seen) = (played.desk.now().0, seen(&played.desk));
    let saved = Work::new(&work.lesson, work.head.clone(), played.acts, now, seen);
    let saved = Work::from_text(&saved.to_text()).map_err(|error| error.to_string())?;
    let again = play(&saved, &lesson, kept).map_err(|lines| format!("saved again:\n{lines}"))?;
    if again.acts == saved.acts {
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
    Err(similar::TextDiff::from_lines(&then, &now).unified_diff().to_string())
}
