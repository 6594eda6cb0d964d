//! The course gives its images nothing that the lab cannot judge, so a learner sees no such note.

use lesson::{Lesson, Player, ready_workbench};
use rayon::prelude::*;

const PATIENCE_MS: u64 = 600_000;

/// The lines of a lesson's first solutions that get the note.
fn noted(file: &str, text: &str) -> Vec<String> {
    let lesson = Lesson::read(file, text).0.for_seed(1);
    let mut workbench = ready_workbench(&lesson, 1);
    let mut player = Player::new(lesson.clone().into());
    player.observe(&workbench, &[]);
    for solution in lesson.steps.iter().filter_map(|step| step.solutions.first()) {
        let run = authoring::validation::play(&workbench, &player, solution, PATIENCE_MS);
        (workbench, player) = (run.workbench, run.player);
    }
    let terminals = workbench.view().machines.iter().filter_map(|it| workbench.terminal(&it.name));
    let blocks = terminals.flat_map(|it| &it.blocks).filter(|it| !it.unchecked.is_empty());
    blocks.map(|it| format!("{file}: {}: {:?}", it.command, it.unchecked)).collect()
}

#[test]
fn no_solution_gets_a_note_about_an_image() {
    let lessons = test_support::sweep::share(course::lessons());
    let all: Vec<_> = lessons.par_iter().flat_map(|(file, text)| noted(file, text)).collect();
    assert!(all.is_empty(), "{all:#?}");
}
