//! Texts for the small languages of the lab: a third sound, a third damaged, a third hostile.
//!
//! Each text becomes a file of a living lab, and a typed line hands it to its reader. Nothing may
//! break down, every line must end, and a sound text must succeed.

mod apps;
mod arithmetic;
mod awk;
mod proxies;
mod sed;
mod sql;

use super::lines::{Report, Typed, type_line};
use api::SECOND_US;
use lab::LabConfig;
use scenarios::seeded::Draws;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Mutex, PoisonError};
use terminal::{Workbench, WorkbenchInput};

/// Seeds that one thread takes at a time.
pub const BATCH: u64 = 250;

/// The readers that can be tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Reader {
    /// `$(( ))` and the shell's other nested forms
    Arithmetic,
    /// Scripts of `sed`
    Sed,
    /// Programs of `awk`
    Awk,
    /// Statements for PostgreSQL and MySQL
    Sql,
    /// Sources of apps, from which the lab reads routes
    Apps,
    /// Configurations of nginx, HAProxy and Traefik
    Proxies,
}

/// What is needed to try one reader.
struct Subject {
    /// Lines that prepare the lab, once. Each must succeed.
    setup: &'static [&'static str],
    dialects: &'static [Dialect],
}

/// One kind of text that a reader takes.
struct Dialect {
    /// Where the text is put.
    path: &'static str,
    /// The line that has it read. Its status is 0 for a sound text.
    line: &'static str,
    sound: &'static [&'static str],
    /// What damage puts into a sound text.
    crumbs: &'static [&'static str],
    /// A beginning, what is repeated, a middle, what is repeated as often, and an end.
    hostile: &'static [[&'static str; 5]],
}

impl Reader {
    const fn subject(self) -> &'static Subject {
        match self {
            Self::Arithmetic => &arithmetic::SUBJECT,
            Self::Sed => &sed::SUBJECT,
            Self::Awk => &awk::SUBJECT,
            Self::Sql => &sql::SUBJECT,
            Self::Apps => &apps::SUBJECT,
            Self::Proxies => &proxies::SUBJECT,
        }
    }

    /// The lab on whose copies the texts are tried.
    #[must_use]
    pub fn workbench(self) -> Workbench {
        let config = LabConfig::with_names(1, ["node1"]);
        let mut workbench = Workbench::new(LabConfig { release: api::Release::NEWEST, ..config });
        for line in self.subject().setup {
            workbench.input(WorkbenchInput::Line {
                machine: "node1".to_owned(),
                line: (*line).to_owned(),
            });
            workbench.advance(120 * SECOND_US);
            let done = workbench.take_lines().pop();
            assert!(done.as_ref().is_some_and(|done| done.exit == 0), "{line}: {done:?}");
        }
        workbench
    }

    /// The text of a seed.
    #[must_use]
    pub fn text(self, seed: u64) -> Vec<u8> {
        self.draw(seed).1
    }

    fn draw(self, seed: u64) -> (&'static Dialect, Vec<u8>) {
        let mut draws = Draws(seed);
        let dialect = draws.pick(self.subject().dialects);
        if seed % 3 == 2 {
            let [first, opens, middle, closes, last] = draws.pick(dialect.hostile);
            // Most texts are short, because a hundred thousand of them are tried.
            let most = if draws.below(200) == 0 { 100_000 } else { 1 << draws.below(11) };
            let times = draws.below(most) as usize;
            let text = [first, &*opens.repeat(times), middle, &closes.repeat(times), last].concat();
            return (dialect, text.into_bytes());
        }
        let mut text = draws.pick(dialect.sound).as_bytes().to_vec();
        if !is_sound(seed) {
            draws.damage(&mut text, dialect.crumbs);
        }
        (dialect, text)
    }

    /// Tries the texts of some seeds, and tells `at` which one is being read.
    #[must_use]
    pub fn run(
        self,
        start: &Workbench,
        seeds: impl IntoIterator<Item = u64>,
        at: &Mutex<Typed>,
    ) -> Report {
        let tell = |now| *at.lock().unwrap_or_else(PoisonError::into_inner) = now;
        let mut report = Report::default();
        for seed in seeds {
            tell(Typed::now(format!("seed {seed}")));
            let (dialect, content) = self.draw(seed);
            let mut workbench = start.clone();
            let (machine, path) = ("node1".to_owned(), dialect.path.to_owned());
            workbench.input(WorkbenchInput::PutFile { machine, path, content });
            report.lines += 1;
            let Ok(end) =
                catch_unwind(AssertUnwindSafe(|| type_line(&mut workbench, dialect.line)))
            else {
                report.failures.push(format!("seed {seed}: it broke down"));
                continue;
            };
            match end.status {
                None => report.failures.push(format!("seed {seed}: no end")),
                Some(status) if status != 0 && is_sound(seed) => {
                    let screen = workbench.screen("node1");
                    report.failures.push(format!("seed {seed}: a sound text failed: {screen}"));
                }
                Some(_) => {}
            }
            if end.took > report.slowest {
                (report.slowest, report.slowest_line) = (end.took, format!("seed {seed}"));
            }
        }
        tell(Typed::default());
        report
    }
}

const fn is_sound(seed: u64) -> bool {
    seed.is_multiple_of(3)
}
