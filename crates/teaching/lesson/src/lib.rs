//! TEACHING: lesson file → steps → checks → feedback → progress.
//!
//! Reads lesson files, judges their claims on what a [`shell::Desk`] shows and on finished
//! commands, and says in the lesson's language what is still missing.
//!
//! | folder | job |
//! |---|---|
//! | [`format`](mod@format) | reads a lesson's file into a [`Lesson`], or says what is wrong |
//! | [`checks`] | what a check can claim, and whether that is true of a world |
//! | [`player`] | plays a lesson beside a desk: which step, what is met, when to speak |
//! | [`coaching`] | what to say about a slip, an error, a wait or a line that is not met |
//! | [`rehearse`] | gives a rehearsal its lab, and makes works of its trials |
//! | [`work`] | what a learner did, as a file or a link, and how it is played again |
//!
//! **Invariant:** nothing here holds a mutable desk while a learner plays. The player can only
//! propose an input.

pub mod checks;
pub mod coaching;
pub mod format;
mod place;
pub mod player;
pub mod rehearse;
mod script;
pub mod story;
pub mod work;

pub use checks::columns::closed_ports;
pub use coaching::why::{fault_done, no_node, why};
pub use format::ask::Ask;
pub use format::cluster::Cluster;
pub use format::course::Course;
pub use format::diagnostic::{Diagnostic, Place, Severity};
pub use format::lesson::{Lesson, Step};
pub use format::show::Show;
pub use format::traffic::Switch;
pub use player::forecast::Forecast;
pub use player::script::{Next, Script, lab_config, ready_desk};
pub use player::view::{CheckView, Comparison, LessonView, StepView};
pub use player::{Message, MessageFrom, Player, State};
pub use work::Work;
