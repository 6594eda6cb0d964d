//! Measures whether the map is legible, in sight and still throughout a lesson, and whether
//! the student sees what each step needs, and can reach all of each menu.

mod follow;
mod menus;
mod sight;

pub use menus::menus;
pub use sight::{Keyboard, Need};

use crate::{Journey, Speed};
use anyhow::{Context, Result, ensure};
use serde::Deserialize;
use serde_json::json;
use std::collections::BTreeMap;
use std::path::Path;
use std::{fmt, fs};

/// A size of the browser's window, and what the page owes to it.
#[derive(Clone, Copy)]
pub struct Window {
    width: u32,
    height: u32,
    /// The map may scroll downwards.
    is_phone: bool,
    terminal_rows: u32,
}

/// The lowest window.
pub const LAPTOP: Window = Window { width: 1366, height: 650, is_phone: false, terminal_rows: 11 };
/// The window that shows the map in a tab.
pub const PHONE: Window = Window { width: 390, height: 844, is_phone: true, terminal_rows: 0 };
const CHEAP_PHONE: Window = Window { width: 360, height: 640, ..PHONE };
const DESKTOP: Window = Window { width: 1920, height: 1080, is_phone: false, terminal_rows: 0 };

/// The phone comes last: the next step is played in it, where the browser has least to paint.
const WINDOWS: [Window; 4] = [LAPTOP, DESKTOP, PHONE, CHEAP_PHONE];

/// What can be wrong. The scripts use the same names.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A text of the map's pane is drawn smaller than 11 px.
    SmallText,
    /// Two texts of the drawing overlap.
    Overlap,
    /// A part of the drawing lies outside its box.
    Outside,
    /// The drawing's box scrolls.
    Scrolls,
    /// Something lies over a part of the drawing.
    Covered,
    /// A service's chip is not whole in sight.
    ClippedChip,
    /// A caption is not whole in sight in the bar.
    ClippedCaption,
    /// A pane or a part of one has another rectangle than at the start.
    BorderMoved,
    /// A machine has another rectangle, though none came or went.
    MachineMoved,
    /// The terminal has too few rows.
    FewRows,
    /// The editor has too few lines.
    FewLines,
    /// One of up to six machines is not whole in sight on a phone.
    HiddenMachine,
    /// A passed step's conclusion is not whole in sight.
    HiddenConclusion,
    /// The button for a hint is not in sight.
    HiddenHint,
    /// The row that has met a check, or else a table's first row, is not in sight.
    HiddenRow,
    /// A column that the step names is not in sight.
    HiddenColumn,
    /// The command or the question that is due is not in sight.
    HiddenDue,
    /// Scrolling downwards does not reach something, in a menu or at a large zoom.
    Unreachable,
    /// An element that is to be measured is not there.
    Missing,
    /// The lesson could not be played to its end, or the console has an error.
    Unplayed,
}

/// One thing that is wrong.
#[derive(Debug, Deserialize)]
pub struct Finding {
    /// The rule that is broken.
    pub kind: Kind,
    detail: String,
    /// The lesson, the step and the window, in words.
    #[serde(default)]
    place: String,
}

impl fmt::Display for Finding {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: {:?}: {}", self.place, self.kind, self.detail)
    }
}

/// Left, top, width and height by the element's name, in whole pixels.
type Rectangles = BTreeMap<String, [i32; 4]>;

/// The answer of `look.js`.
#[derive(Deserialize)]
struct Look {
    findings: Vec<Finding>,
    borders: Rectangles,
    machines: Rectangles,
}

/// Looks at the page in one window, and remembers where things stood at first.
pub struct Watcher {
    window: Window,
    borders: Option<Rectangles>,
    machines: Rectangles,
}

impl Watcher {
    /// One that has seen nothing yet.
    pub const fn new(window: Window) -> Self {
        Self { window, borders: None, machines: Rectangles::new() }
    }

    /// Gives the browser this window, opens the plain map, and says what is wrong with it.
    pub fn look(&mut self, journey: &Journey) -> Result<Vec<Finding>> {
        let Window { width, height, is_phone, terminal_rows } = self.window;
        journey.viewport(width, height)?;
        let script =
            concat!(include_str!("boxes.js"), include_str!("look.js"), "return look(...arguments)");
        let look = journey.script(script, &json!([is_phone, terminal_rows]))?;
        let Look { mut findings, borders, machines } = serde_json::from_value(look)?;
        if machines.len() != self.machines.len() {
            self.machines.clone_from(&machines);
            // A low phone takes the room for a second row of machines from the map's bars.
            self.borders.take_if(|_| height == CHEAP_PHONE.height);
        }
        let first = self.borders.get_or_insert_with(|| borders.clone());
        findings.extend(moved(Kind::BorderMoved, first, &borders));
        findings.extend(moved(Kind::MachineMoved, &self.machines, &machines));
        Ok(findings)
    }
}

/// Makes an asynchronous call of a script that builds on `boxes.js`, and gives its findings.
fn call(journey: &Journey, script: &str, call: &str) -> Result<Vec<Finding>> {
    let boxes = include_str!("boxes.js");
    let script = format!("{boxes}{script} return {call}.then(() => findings)");
    Ok(serde_json::from_value(journey.script(&script, &json!([]))?)?)
}

fn moved(kind: Kind, first: &Rectangles, now: &Rectangles) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (name, to) in now {
        if let Some(from) = first.get(name).filter(|from| *from != to) {
            let detail = format!("{name} from {from:?} to {to:?}");
            findings.push(Finding { kind, detail, place: String::new() });
        }
    }
    findings
}

/// What the measure of a lesson has found.
#[derive(Default)]
pub struct Report {
    /// The number of steps whose end was measured.
    pub steps: u64,
    /// All findings, in the order of the steps. The lesson's start is step 0.
    pub findings: Vec<Finding>,
}

/// Plays the lesson that `?licao=` calls `name`. Each of `lots`, modulo the number of steps,
/// chooses a step whose pictures go to `target/measure`.
pub fn lesson(journey: &Journey, name: &str, lots: &[u64]) -> Report {
    let mut report = Report::default();
    let played = play(journey, name, lots, &mut report).and_then(|()| {
        follow::lesson(name, LAPTOP, &mut report.findings)?;
        follow::lesson(name, CHEAP_PHONE, &mut report.findings)
    });
    if let Err(error) = played {
        let detail = format!("{error:#}");
        report.findings.push(Finding { kind: Kind::Unplayed, detail, place: name.to_owned() });
    }
    report
}

fn play(journey: &Journey, name: &str, lots: &[u64], report: &mut Report) -> Result<()> {
    journey.reduce_motion()?;
    journey.viewport(LAPTOP.width, LAPTOP.height)?;
    let steps = journey.open_lesson(&format!("{name}.md"))?;
    let mut watchers = WINDOWS.map(Watcher::new);
    for step in 0..=steps {
        if step > 1 {
            journey.leave_step()?;
        }
        if step > 0 {
            let place = format!("{name}-{step}");
            report.findings.extend(sight::missed(journey, &sight::IN_OPEN_STEP, &place)?);
            journey.show_step(Speed::Top).with_context(|| format!("step {step}"))?;
        }
        for watcher in &mut watchers {
            let place = format!("{name}-{step}-{}", watcher.window.width);
            for finding in watcher.look(journey)? {
                report.findings.push(Finding { place: place.clone(), ..finding });
            }
            if lots.iter().any(|lot| lot % steps + 1 == step) {
                save_pictures(journey, &place)?;
            }
        }
        if step > 0 {
            let place = format!("{name}-{step}");
            report.findings.extend(sight::missed(journey, &sight::IN_PASSED_STEP, &place)?);
        }
        journey.activate("[data-open-tab=lesson]")?;
        report.steps = step;
    }
    let errors = journey.console_errors()?;
    ensure!(errors.is_empty(), "the console says: {errors:?}");
    Ok(())
}

fn save_pictures(journey: &Journey, place: &str) -> Result<()> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../target/measure");
    fs::create_dir_all(&folder)?;
    for theme in ["dark", "light"] {
        journey.set_theme(theme)?;
        fs::write(folder.join(format!("{place}-{theme}.png")), journey.picture()?)?;
    }
    Ok(())
}
