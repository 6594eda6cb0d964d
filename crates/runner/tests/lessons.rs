//! Every lesson of the course is proven in one draw. The other draws of the incidents and the
//! translations are sweeps. No question of the course can be won by the position of a choice.

use authoring::validation::{Extent, play};
use lesson::script::transcript::Action;
use lesson::{Ask, Lesson, Player, Playthrough, Step, ready_workbench};
use libtest_mimic::{Arguments, Failed, Trial};
use locale::Language;
use runner::report::Format;
use std::collections::BTreeMap;
use std::path::Path;
use support::Rc;

/// By so many standard deviations a position's wins may differ from an even share.
const DEVIATIONS: f64 = 2.0;

/// Does to a file of the course what `enxame check` does.
fn validation(name: String, file: &str, extent: Extent) -> Trial {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons").join(file);
    Trial::test(name, move || {
        let mut said = Vec::new();
        let is_proven = runner::check::run(&mut said, Format::default(), &[file], extent)?;
        if is_proven { Ok(()) } else { Err(String::from_utf8_lossy(&said).into()) }
    })
}

/// Whether a text is a lesson that differs from learner to learner.
fn is_drawn(text: &str) -> bool {
    let has_seed = course::field(text, "seed").is_some_and(|seed| seed.parse::<u64>().is_ok());
    course::field(text, "id").is_some() && (!has_seed || course::field(text, "draw").is_some())
}

/// Whether a learner takes one of a question's choices, which everybody sees in the same order.
fn has_fixed_choices(ask: &Ask) -> bool {
    !ask.choices.is_empty() && !ask.several && ask.pick.is_none()
}

/// What a step's first solution answers. The validation holds it to be right for a graded question,
/// and [`solutions_guess_right`] for a guess.
fn solved_answer<'s>(step: &'s Step, ask: &Ask) -> Option<&'s str> {
    step.solutions.first()?.entries.iter().rev().find_map(|entry| {
        let Action::Answer { id, value } = &entry.action else { return None };
        (*id == ask.id).then_some(value.as_str())
    })
}

fn right_position(step: &Step, ask: &Ask) -> Option<usize> {
    let answer = solved_answer(step, ask)?;
    ask.choices.iter().position(|(value, _)| value == answer)
}

/// Whether chance explains how often each position wins.
fn is_even(wins: &[u32]) -> bool {
    let chance = 1.0 / wins.len() as f64;
    let expected = f64::from(wins.iter().sum::<u32>()) * chance;
    let deviation = (expected * (1.0 - chance)).sqrt();
    wins.iter().all(|count| (f64::from(*count) - expected).abs() <= DEVIATIONS * deviation)
}

fn no_position_wins_too_often() -> Result<(), Failed> {
    let mut groups = BTreeMap::<(&str, usize), Vec<u32>>::new();
    for (file, text) in course::lessons() {
        let (lesson, _) = Lesson::read(file, text);
        for step in &lesson.steps {
            for ask in step.asks.iter().filter(|ask| has_fixed_choices(ask)) {
                let Some(position) = right_position(step, ask) else {
                    return Err(
                        format!("{file}: the solution takes no choice of {}", ask.id).into()
                    );
                };
                let kind = if ask.guess { "guesses" } else { "graded questions" };
                let choices = ask.choices.len();
                groups.entry((kind, choices)).or_insert_with(|| vec![0; choices])[position] += 1;
            }
        }
    }
    assert!(!groups.is_empty());
    for ((kind, choices), wins) in groups {
        assert!(
            is_even(&wins),
            "the positions of {kind} with {choices} choices win {wins:?} times"
        );
    }
    Ok(())
}

/// Plays a lesson's first solutions, and compares their guesses with what came true.
fn solutions_guess_right(file: &str, text: &str) -> Result<(), Failed> {
    let (lesson, _) = Lesson::read(file, text);
    let lesson = Rc::new(lesson);
    let start = Playthrough::trial(ready_workbench(&lesson, 1), Player::new(Rc::clone(&lesson)));
    let (mut workbench, mut player) = start.into_parts();
    for step in &lesson.steps {
        let solution = step.solutions.first().ok_or("a step has no solution")?;
        let run = play(&workbench, &player, solution, step.patience_ms());
        for ask in step.asks.iter().filter(|ask| has_fixed_choices(ask) && !ask.outcomes.is_empty())
        {
            assert_eq!(solved_answer(step, ask), run.player.happened(&ask.id), "{}", ask.id);
        }
        (workbench, player) = (run.workbench, run.player);
    }
    Ok(())
}

/// A trial for each lesson that has a guess.
fn guesses() -> Vec<Trial> {
    let mut trials = Vec::new();
    for (file, text) in course::lessons() {
        let (lesson, _) = Lesson::read(file, text);
        if lesson.steps.iter().flat_map(|step| &step.asks).any(|ask| ask.guess) {
            let name = format!("the solutions of {file} guess right");
            trials.push(Trial::test(name, move || solutions_guess_right(file, text)));
        }
    }
    trials
}

fn main() {
    let files = course::ours().sources();
    let mut originals = Vec::new();
    let mut draws = Vec::new();
    let mut translations = Vec::new();
    for file in files.keys().filter(|file| !file.contains('/') && *file != "README.md") {
        if file.ends_with(".md") {
            originals.push(validation(file.clone(), file, Extent::OneDraw));
        }
        if is_drawn(&files[file]) {
            draws.push(validation(format!("{file} in every draw"), file, Extent::WithoutTricks));
        }
        for words in
            Language::ALL.iter().map(|language| lesson_text::words_file(file, language.short()))
        {
            if files.contains_key(&words) {
                translations.push(validation(words.clone(), &words, Extent::Translation));
            }
        }
    }
    let mut trials = test_support::sweep::named(2, draws, Trial::name);
    trials.extend(test_support::sweep::each(originals));
    trials.extend(test_support::sweep::named(10, translations, Trial::name));
    trials.extend(test_support::sweep::named(1, guesses(), Trial::name));
    trials.push(Trial::test("no position of a choice wins too often", no_position_wins_too_often));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}
