//! The logic that the page and the simulator both need: the list of lessons and their downloads,
//! and what follows from a step, a task or a manager for the screen.

pub mod browser;
pub mod lessons;
pub mod managers;
pub mod steps;
pub mod tasks;
