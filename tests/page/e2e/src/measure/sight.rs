//! Measures whether what a student needs is in sight, each thing by itself.

use super::{Finding, follow};
use crate::Journey;
use anyhow::Result;

/// The share of a phone's height that its keyboard leaves, in percent.
const ABOVE_KEYBOARD: u32 = 55;

/// What a phone's keyboard does to the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keyboard {
    /// The window becomes lower, as on Android.
    Shrinks,
    /// Only the visual viewport does, as on an iPhone.
    Covers,
}

/// Something that must be in sight.
#[derive(Clone, Copy, Debug)]
pub enum Need {
    /// The button for a hint, at 1366×650.
    Hint,
    /// A passed step's conclusion in each tab, at 360×640.
    Conclusion,
    /// Seven rows of an answer, at 360×640.
    Answer(Keyboard),
    /// Three rows of an answer, at 640×360.
    AnswerSideways(Keyboard),
    /// Eight lines of the step's file, at 360×640.
    Editor(Keyboard),
    /// The last answer's row and columns that the step is about, at 360×640.
    Row,
    /// The command or the question that is due, at 1366×650.
    Due,
    /// All of each tab by scrolling downwards, at 320×256.
    Everything,
}

pub(super) const IN_OPEN_STEP: [Need; 2] = [Need::Hint, Need::Everything];

/// A passed step has an answer in its terminal, and its coach takes the most room.
pub(super) const IN_PASSED_STEP: [Need; 8] = [
    Need::Everything,
    Need::AnswerSideways(Keyboard::Shrinks),
    Need::AnswerSideways(Keyboard::Covers),
    Need::Answer(Keyboard::Shrinks),
    Need::Answer(Keyboard::Covers),
    Need::Editor(Keyboard::Shrinks),
    Need::Editor(Keyboard::Covers),
    Need::Conclusion,
];

impl Need {
    const fn window(self) -> (u32, u32) {
        match self {
            Self::Hint | Self::Due => (1366, 650),
            Self::Conclusion | Self::Row | Self::Answer(_) | Self::Editor(_) => (360, 640),
            Self::AnswerSideways(_) => (640, 360),
            Self::Everything => (320, 256),
        }
    }

    /// Gives the browser this need's window, and says what is missed in it.
    pub fn look(self, journey: &Journey) -> Result<Vec<Finding>> {
        let (width, height) = self.window();
        journey.viewport(width, height)?;
        let (keyboard, enter, measure) = match self {
            Self::Hint => return run(journey, "findHint()"),
            Self::Row => return follow::run(journey, "turnToTerminal().then(findAnswer)"),
            Self::Due => return follow::run(journey, "findInOpenStep()"),
            Self::Conclusion => return run(journey, "inEachTab(findConclusion)"),
            Self::Everything => return run(journey, "inEachTab(findUnreachable)"),
            Self::Answer(keyboard) => (keyboard, "enterPrompt()", "findRows(7)"),
            Self::AnswerSideways(keyboard) => (keyboard, "enterPrompt()", "findRows(3)"),
            Self::Editor(_) if !journey.has(".now [data-opens=file]")? => return Ok(Vec::new()),
            Self::Editor(keyboard) => (keyboard, "enterEditor()", "findLines(8)"),
        };
        let mut findings = run(journey, enter)?;
        let left = height * ABOVE_KEYBOARD / 100;
        if keyboard == Keyboard::Shrinks {
            journey.viewport(width, left)?;
        }
        findings.extend(run(journey, &format!("aboveKeyboard({left}, () => {measure})"))?);
        Ok(findings)
    }
}

/// Makes a call of `sight.js`.
fn run(journey: &Journey, call: &str) -> Result<Vec<Finding>> {
    super::call(journey, include_str!("sight.js"), call)
}

/// The findings of these needs at a place of a lesson.
pub(super) fn missed(journey: &Journey, needs: &[Need], place: &str) -> Result<Vec<Finding>> {
    let mut findings = Vec::new();
    for need in needs {
        for finding in need.look(journey)? {
            findings.push(Finding { place: format!("{place} {need:?}"), ..finding });
        }
    }
    Ok(findings)
}
