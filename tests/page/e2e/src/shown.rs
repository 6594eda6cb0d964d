//! Plays a lesson by its button "Show me", a step at a time.

use crate::Journey;
use anyhow::{Context, Result};
use serde_json::json;

/// How fast the lab's clock runs while a solution is shown.
#[derive(Clone, Copy)]
pub enum Speed {
    /// ×10
    Tenfold,
    /// ×100
    Top,
}

pub(crate) const PASSED: &str = "[data-showing=false] + .coach [data-continue]";

/// Waits some seconds for an element inside the page, which costs less than asking again and again.
const AWAIT: &str = "return (async () => { const until = performance.now() + 20000; \
    while (!document.querySelector(arguments[0]) && performance.now() < until) \
        await new Promise((done) => setTimeout(done, 20)); \
    return Boolean(document.querySelector(arguments[0])) })()";

impl Journey {
    /// Opens a lesson by the name of its file, and gives the number of its steps.
    pub fn open_lesson(&self, file: &str) -> Result<u64> {
        self.goto(&format!("?licao={file}"))?;
        // The steps are drawn before the simulator has played the lesson's setup.
        self.see(&format!(
            ":root:not([data-unanswered]) [data-simulator=here]:has(.loading.off):has(#prompt) \
             [data-lesson='{file}'] [data-step-state=current]"
        ))?;
        let count = "return document.querySelectorAll('[data-step]').length";
        self.script(count, &json!([]))?.as_u64().context("no steps")
    }

    /// Lets the page solve the open step. Afterwards the clock runs as usual.
    pub fn show_step(&self, speed: Speed) -> Result<()> {
        // "Show me" makes no guess, and pictures are to show one.
        self.activate(".ask:has([data-pass-over]) [type=radio]")?;
        self.activate("[data-solution-button]")?;
        self.see("[data-show-me], [data-continue]")?;
        self.activate("[data-show-me]")?;
        self.activate(match speed {
            Speed::Tenfold => ".speed button:nth-last-of-type(2)",
            Speed::Top => ".speed button:last-of-type",
        })?;
        if self.script(AWAIT, &json!([PASSED]))? == false {
            self.see(PASSED)?;
        }
        self.activate(".speed button")
    }

    /// Goes on from a step that is solved.
    pub fn leave_step(&self) -> Result<()> {
        self.click("[data-continue]")?;
        // The next step's buttons come with the simulator's answer.
        self.wait_until("!document.querySelector('[data-continue]')")
    }

    /// Clicks an element if there is one, even a hidden one.
    pub fn activate(&self, css: &str) -> Result<()> {
        self.script("document.querySelector(arguments[0])?.click()", &json!([css])).map(drop)
    }

    /// Turns transitions and animations off.
    pub fn reduce_motion(&self) -> Result<()> {
        let feature = json!({ "name": "prefers-reduced-motion", "value": "reduce" });
        self.devtools("Emulation.setEmulatedMedia", &json!({ "features": [feature] })).map(drop)
    }

    /// Draws the page `light` or `dark`.
    pub fn set_theme(&self, theme: &str) -> Result<()> {
        let set = "document.documentElement.dataset.theme = arguments[0]";
        self.script(set, &json!([theme])).map(drop)
    }
}
