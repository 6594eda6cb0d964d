//! No step of the course passes with a cheat or a blind recipe, and none stops an honest learner
//! or traps a hasty one.

use libtest_mimic::{Arguments, Trial};

/// An incident is tried in so many draws. Any other lesson is tried in one.
const DRAWS: u64 = 20;

fn main() {
    let trials = course::lessons().flat_map(|(file, text)| {
        let draws = if course::is_incident(file) { DRAWS } else { 1 };
        (1..=draws).map(move |seed| {
            let name = format!("{}/draw {seed:02}", file.trim_end_matches(".md"));
            Trial::test(name, move || {
                let (lesson, _) = lesson::Lesson::read(file, text);
                let found = authoring::validation::try_tricks(file, &lesson, seed);
                let said: Vec<_> = found.iter().map(ToString::to_string).collect();
                if said.is_empty() { Ok(()) } else { Err(said.join("\n").into()) }
            })
        })
    });
    libtest_mimic::run(
        &Arguments::from_args(),
        test_support::sweep::named(10, trials, Trial::name),
    )
    .exit();
}
