//! Lessons: their file format, checks, feedback and saved work.
//!
//! The crate reads lesson files, judges their conditions on a simulated cluster, and says in the
//! lesson's language what is still missing. A [`Playthrough`] plays a [`Lesson`], and a [`History`]
//! adds undo to it. The page, `enxame play`, validation and grading all use these two:
//!
//! ```
//! use lesson::{History, Lesson, Playthrough, Script};
//!
//! let text = "\
//! ---
//! id: web
//! title: One service
//! lang: en
//! cluster: 1 manager
//! docker: 29.7
//! ---
//!
//! ### Create the service web
//!
//! ~~~check
//! step create
//! service web replicas == 1/1
//! ~~~
//!
//! ~~~solution
//! root@node1 $ docker service create --name web nginx
//! ~~~
//! ";
//! let lesson = Lesson::parse("web.md", text).expect("the lesson has no errors");
//! let mut history = History::new(Playthrough::new(&lesson, 1));
//!
//! history.play(&mut Script::command("node1", "docker swarm leave --force"));
//! history.undo();
//! let happened = history.play(&mut Script::new(&lesson.steps[0].solutions[0]));
//!
//! assert_eq!(happened.passed, 0..1);
//! println!("finished: {}", history.playthrough().player().finished());
//! ```
//!
//! `examples/play.rs` does the same with a lesson of the course.
//!
//! Each folder may import only those above it.
//!
//! | folder | job |
//! |---|---|
//! | [`story`] | tells the way of a request |
//! | [`script`] | turns a transcript into inputs and waits |
//! | [`checks`] | what a check can assert, and whether that is true of a cluster |
//! | [`format`](mod@format) | reads a lesson's file into a [`Lesson`], or says what is wrong |
//! | [`explanations`] | explains errors, waits and check lines, with or without a lesson |
//! | [`player`] | follows a lesson beside a workbench: which step, what is met, what to say |
//! | [`work`] | what a learner did, as a file or a link |
//! | [`playthrough`] | moves a workbench and its player on, back, and through a kept work |
//! | [`rehearse`] | begins a rehearsal, and makes works of its trials |
//!
//! **Invariant:** the player only looks. A playthrough alone changes the learner's workbench.

pub mod checks;
pub mod explanations;
pub mod format;
pub mod player;
pub mod playthrough;
mod position;
pub mod rehearse;
pub mod revision;
pub mod script;
pub mod story;
pub mod work;

pub use checks::columns::closed_ports;
pub use explanations::source::MessageFrom;
pub use explanations::why::{fault_done, no_node, why};
pub use format::ask::Ask;
pub use format::course::Course;
pub use format::diagnostic::{Diagnostic, Severity};
pub use format::lesson::{Lesson, Step};
pub use format::show::Show;
pub use format::traffic::Switch;
pub use lesson_text::header::Mode;
pub use player::script::{lab_config, ready_workbench};
pub use player::view::{CheckView, Comparison, LessonView, StepView};
pub use player::{Message, Player, State};
pub use playthrough::forecast::Forecast;
pub use playthrough::{Happened, History, Playthrough};
pub use position::Position;
pub use script::setup::Cluster;
pub use script::{Next, Script};
pub use terminal::LabWord;
pub use work::Work;
