//! What all tests share: the choice of the cases to play, a random generator, and a small lesson.

pub mod dice;
pub mod sweep;

/// A valid lesson in Portuguese whose only step asks for a service `site` of three replicas.
#[must_use]
pub fn one_step_lesson(id: &str, title: &str) -> String {
    include_str!("one-step.md").replace("MINHA-LICAO", id).replace("TITULO", title)
}
