//! The tools with which a teacher writes, validates and publishes lessons.
//!
//! | folder | from | to |
//! |---|---|---|
//! | [`lint`] | a lesson's text | the mistakes that show without playing it |
//! | [`validation`] | a lesson | what fails when it is played, at the line to change |
//! | [`readiness`] | a lesson's text | the errors of both, which keep it from being handed out |
//! | [`routes`] | a course and its lessons | what a route uses before it has explained it |
//! | [`translation`] | two texts of a lesson | where they would play differently |
//! | [`recorder`] | what a teacher did in a lab | sentences to tick, and then a lesson |
//! | `draft` | an id, or a lesson's text | a lesson to change: [`skeleton`], [`Recipe`] |
//! | `import` | a page of a course | a lesson, and what could not become one: [`Importer`] |
//! | `page_commands` | a course page's command | the same for this lab's names: [`Translator`] |
//! | `printout` | a lesson | a printable form: [`markdown`], [`html`]; or as [`pages`] |
//! | [`identity`] | two texts | whether they are versions of one lesson |
//! | [`name_collision`] | a lesson that is named like one of ours | whether it is another lesson |
//! | [`preview`] | a lesson and a step | a work that stands at that step |
//! | [`publish`] | a course's file and its lessons | what students get of them |
//! | [`site`], [`scorm`] | the page's files and a course | a site, or a SCORM package |
//! | [`archive`] | a `.zip` | its files, and back |
//! | [`reference`](mod@reference) | the parser's lists | the reference of the lesson format |
//!
//! All of them are functions from text and values to text and values: the page and the native
//! program call the same ones.
//!
//! An author's findings come in three layers. `Lesson::read` refuses only what cannot be played.
//! `lint` adds warnings that do not keep the page from opening a lesson, so a stricter rule never
//! locks a stored work out. `validation` plays the lesson.

pub mod archive;
pub mod draft;
pub mod file_import;
pub mod identity;
mod import;
pub mod lint;
pub mod name_collision;
mod page_commands;
pub mod preview;
pub mod printout;
pub mod publish;
pub mod readiness;
pub mod recorder;
pub mod reference;
pub mod routes;
pub mod scorm;
pub mod site;
pub mod skipped_file;
pub mod translation;
pub mod validation;

pub use draft::recipes::Recipe;
pub use draft::skeleton;
pub use import::{Folder, Imported, Importer, import};
pub use page_commands::words::opens_shell;
pub use page_commands::{Quoted, Translator, Typed};
pub use printout::html::page as html_page;
pub use printout::site_pages::pages;
pub use printout::{book, html, markdown};
pub use recorder::{Recorded, record};
