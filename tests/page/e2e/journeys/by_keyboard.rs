//! A step of the first lesson without a mouse: what is reached by Tab, and done by Enter.

use anyhow::Result;
use e2e::Journey;
use e2e::key::{ENTER, F2, LEFT, SHIFT, TAB};

/// Goes back from control to control until one fits: in a terminal Tab completes, Shift+Tab leaves.
fn back_to(journey: &Journey, css: &str) -> Result<()> {
    for _ in 0..60 {
        if journey.has(&format!("{css}:focus"))? {
            return Ok(());
        }
        journey.chord(&[SHIFT, TAB])?;
    }
    anyhow::bail!("Shift+Tab never came to {css}")
}

#[test]
fn a_step_is_played_without_a_mouse() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    crate::open(&journey, crate::FIRST_SERVICE)?;
    // the page's first control leads to the terminal, where the lesson's first command stands
    back_to(&journey, ".skip")?;
    journey.keys(&ENTER.to_string())?;
    journey.wait_until("document.activeElement.matches('[data-terminal-input=node2]')")?;
    journey.keys(&ENTER.to_string())?;
    journey.wait_for_text("[role=log]", "Downloaded newer")?;
    journey.wait_until("document.querySelector('[data-terminal]').dataset.busy === 'false'")?;
    journey.keys(&format!("docker ps{ENTER}"))?;
    journey.wait_for_text("[role=log]", "python app.py")?;

    back_to(&journey, "[role=tab][data-machine=node2]")?;
    journey.keys(&LEFT.to_string())?;
    journey.wait_until("document.activeElement.matches('[data-terminal-input=node1]')")?;
    journey.keys(&format!("docker ps{ENTER}"))?;
    journey.wait_for_text("[role=log]", "CONTAINER ID")?;

    // One key leads to the question, and back.
    for place in ["[data-ask=quantas] input", "#prompt", "[data-ask=quantas] input"] {
        journey.chord(&[F2])?;
        crate::see(&journey, &format!("{place}:focus"))?;
    }
    journey.keys(&format!("1{ENTER}"))?;
    crate::see(&journey, "[data-continue]:focus")?;
    journey.chord(&[ENTER])?;
    journey.wait_until("!!document.querySelector('[data-step=o-trabalhador-recusa][aria-current]')")
}
