//! Works kept with earlier releases (`tests/lessons/kept/RELEASE`) open whole: the same steps
//! passed, the same commands failed, the same last lines. Ids, ages and times do not count.
//!
//! Then they open once more in labs that draw more names and take other times, as a later release's
//! may.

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
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn main() {
    let arguments = Arguments::from_args();
    let here = libtest_mimic::run(&arguments, trials());
    sim::alter(true);
    let later = libtest_mimic::run(&arguments, trials());
    here.exit_if_failed();
    later.exit();
}

fn trials() -> Vec<Trial> {
    let mut trials = Vec::new();
    for release in fs::read_dir(root().join("tests/lessons/kept")).unwrap() {
        let release = release.unwrap();
        let name = release.file_name().to_string_lossy().into_owned();
        trials.extend(of_release(&name, &release.path()));
    }
    assert!(!trials.is_empty(), "no release has kept work");
    trials
}

/// Each work once from its file and once from its link.
fn of_release(release: &str, folder: &Path) -> Vec<Trial> {
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let outcomes: BTreeMap<String, Outcome> = serde_json::from_str(&read("outcomes.json")).unwrap();
    let links = read("links.txt");
    let links: BTreeMap<&str, &str> = links.lines().filter_map(|l| l.split_once(' ')).collect();
    let mut trials = Vec::new();
    for (name, outcome) in outcomes {
        let passing = PASSING.iter().find(|it| (it.0, it.1) == (release, &name)).map(|it| it.2);
        let file = course::corpus::restored(&read(&format!("works/{name}.json"))).unwrap();
        let file = Work::from_text(&file).unwrap();
        let link = Work::from_link(links.get(name.as_str()).unwrap()).unwrap();
        for (kind, work) in [("file", file), ("link", link)] {
            let outcome = outcome.clone();
            let opens = move || opens(&work, &outcome, passing).map_err(Into::into);
            trials.push(Trial::test(format!("{release} {name} {kind}"), opens));
        }
    }
    assert!(!trials.is_empty(), "{release} has no works");
    trials
}

/// The work as it was kept, and once more as this release saves it.
fn opens(work: &Work, outcome: &Outcome, passing: Option<&str>) -> Result<(), String> {
    let ours = |name: &str| course::text(name).map(str::to_owned);
    let lesson = lesson_of(work, &ours).map_err(|error| error.to_string())?;
    let played = play(work, &lesson, outcome, passing)?;
    let (now, seen) = (played.desk.now().0, seen(&played.desk));
    let saved = Work::new(&work.lesson, work.head.clone(), played.acts, now, seen);
    let saved = Work::from_text(&saved.to_text()).map_err(|error| error.to_string())?;
    let again = play(&saved, &lesson, outcome, passing)
        .map_err(|lines| format!("saved again:\n{lines}"))?;
    if again.acts == saved.acts {
        Ok(())
    } else {
        Err("saved again, it changes when replayed".to_owned())
    }
}

fn play(
    work: &Work,
    lesson: &Lesson,
    outcome: &Outcome,
    passing: Option<&str>,
) -> Result<Played, String> {
    let played = replay(work, lesson, &mut |_, _| {}).map_err(|error| error.to_string())?;
    let of = if sim::is_altered() { Outcome::loose } else { Outcome::plain };
    let (mut then, mut now) = (of(outcome), of(&Outcome::of(&played)));
    if let Some(terminal) = passing.filter(|_| sim::is_altered()) {
        then.ends.remove(terminal);
        now.ends.remove(terminal);
    }
    if then == now {
        return Ok(played);
    }
    Err(difference(&format!("{then:#?}"), &format!("{now:#?}")))
}

/// What stands between the lines that both begin with and those that both end with.
fn difference(then: &str, now: &str) -> String {
    let (then, now): (Vec<&str>, Vec<&str>) = (then.lines().collect(), now.lines().collect());
    let same = then.iter().zip(&now).take_while(|(one, other)| one == other).count();
    let (then, now) = (&then[same..], &now[same..]);
    let pairs = then.iter().rev().zip(now.iter().rev());
    let end = pairs.take_while(|(one, other)| one == other).count();
    let was = then[..then.len() - end].iter().map(|line| format!("- {line}\n"));
    let is = now[..now.len() - end].iter().map(|line| format!("+ {line}\n"));
    was.chain(is).collect()
}
