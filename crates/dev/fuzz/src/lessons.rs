//! Damaged lessons by the million: each is read and looked through, a sample is also started and
//! played. None may break the program or take long, and every finding has its place.

mod text;

pub use text::lesson;

use super::clock::Clock;
use super::lines::Typed;
use authoring::{lint, translation, validation};
use lesson::player::script::prepare;
use lesson::{Diagnostic, Lesson, Player, Severity};
use std::fmt;
use std::panic::catch_unwind;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use support::Rc;

/// Lessons that one worker takes at once.
pub const BATCH: u64 = 250;
/// Every so many seeds a lesson without errors is played.
const PLAYED_EVERY: u64 = 100;
/// Simulated time given to a step after its solution.
const PATIENCE_MS: u64 = 2_000;
/// Longer than this to read a lesson is told: the page stands still meanwhile.
const SLOW_READ: Duration = Duration::from_millis(50);
/// And longer than this to start and play one.
const SLOW_PLAY: Duration = Duration::from_secs(10);

/// What became of lessons.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// Read.
    read: u64,
    /// Without an error.
    sound: u64,
    /// Started and played.
    played: u64,
    /// The longest time to read one, and its seed.
    slowest_read: (Duration, u64),
    /// The longest time to play one, and its seed.
    slowest_play: (Duration, u64),
    /// Seeds of lessons that broke something or were slow.
    pub wrong: Vec<(u64, String)>,
}

impl Report {
    /// Adds another's counts.
    pub fn add(&mut self, other: Self) {
        self.read += other.read;
        self.sound += other.sound;
        self.played += other.played;
        self.slowest_read = self.slowest_read.max(other.slowest_read);
        self.slowest_play = self.slowest_play.max(other.slowest_play);
        self.wrong.extend(other.wrong);
    }

    fn try_one(&mut self, seed: u64, text: &str) -> Result<(), String> {
        self.read += 1;
        let mut took = Duration::MAX;
        let mut lesson = None;
        // the first time may be another's fault
        for _ in 0..3 {
            let clock = Clock::start();
            lesson = Some(catch_unwind(|| read(text)).map_err(|_| "broke the reader")??);
            took = took.min(clock.elapsed());
            if took < SLOW_READ {
                break;
            }
        }
        self.slowest_read = self.slowest_read.max((took, seed));
        if took >= SLOW_READ {
            return Err(format!("took {} ms to read", took.as_millis()));
        }
        let Some(lesson) = lesson.flatten() else { return Ok(()) };
        self.sound += 1;
        if !seed.is_multiple_of(PLAYED_EVERY) {
            return Ok(());
        }
        self.played += 1;
        let clock = Clock::start();
        catch_unwind(|| play(lesson)).map_err(|_| "broke the player")?;
        let took = clock.elapsed();
        self.slowest_play = self.slowest_play.max((took, seed));
        if took < SLOW_PLAY { Ok(()) } else { Err(format!("took {} s to play", took.as_secs())) }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { read, sound, played, wrong, .. } = self;
        let ms = |(time, seed): (Duration, u64)| {
            format!("{:.1} ms (seed {seed})", time.as_secs_f64() * 1_000.0)
        };
        let (reading, playing) = (ms(self.slowest_read), ms(self.slowest_play));
        write!(
            f,
            "{read} lessons, {sound} without an error, {played} played, {} wrong; ",
            wrong.len()
        )?;
        write!(f, "slowest to read {reading}, to play {playing}")?;
        wrong.iter().take(20).try_for_each(|(seed, why)| write!(f, "\nseed {seed} {why}"))
    }
}

/// Tries the lessons of some seeds, telling which one it is at.
#[must_use]
pub fn run(seeds: impl Iterator<Item = u64>, at: &Mutex<Typed>) -> Report {
    let tell = |now| *at.lock().unwrap_or_else(PoisonError::into_inner) = now;
    let mut report = Report::default();
    for seed in seeds {
        tell(Typed::now(format!("seed {seed}")));
        if let Err(why) = report.try_one(seed, &text::lesson(seed)) {
            report.wrong.push((seed, why));
        }
    }
    tell(Typed::default());
    report
}

/// Reads a lesson and all that is said of it; none if it has an error.
///
/// # Errors
/// When a finding has no place in the file.
pub fn read(text: &str) -> Result<Option<Lesson>, String> {
    let (lesson, mut found) = Lesson::read("f.md", text);
    let sound = !found.iter().any(|d| d.severity == Severity::Error);
    if sound {
        found.extend(lint::review("f.md", text, &|_| false).1);
    }
    found.extend(translation::compare(("base.md", text::BASE), ("f.md", text)));
    let lines = u32::try_from(text.matches('\n').count()).unwrap_or(u32::MAX);
    let placed = |d: &Diagnostic| (1..=lines + 1).contains(&d.place.line) && d.place.column > 0;
    match found.iter().find(|d| !placed(d)) {
        Some(lost) => Err(format!("has a finding without a place: {lost}")),
        None => Ok(sound.then_some(lesson)),
    }
}

/// Starts a lesson and takes the first way through each step, as far as that leads.
pub fn play(lesson: Lesson) {
    let lesson = Rc::new(lesson);
    let (workbench, endless) = prepare(&lesson, 1);
    let start = lesson::Playthrough::trial(workbench, Player::new(Rc::clone(&lesson)));
    let (mut workbench, mut player) = start.into_parts();
    for step in lesson.steps.iter().filter(|_| endless.is_none()) {
        for way in step.wrong.iter().chain(&step.solutions).take(2) {
            let run = validation::play(&workbench, &player, way, PATIENCE_MS);
            let _ = run.player.view(&run.workbench);
            if run.passed.is_some() {
                (workbench, player) = (run.workbench, run.player);
                break;
            }
        }
    }
}
