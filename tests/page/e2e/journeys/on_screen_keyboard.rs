//! The field that has the cursor stays in sight when a keyboard takes a part of the screen.

use crate::own_course::scratch;
use crate::{in_view, open};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::scorm::{enter, enter_lab, make_package, new_student};
use serde_json::json;

/// Phones and tablets, upright and on their side, each with the height that its keyboard leaves.
const WINDOWS: [(u32, u32, u32); 10] = [
    (320, 568, 300),
    (412, 915, 520),
    (600, 960, 590),
    (699, 1000, 640),
    (700, 1000, 640),
    (800, 1112, 690),
    (844, 390, 180),
    (900, 1200, 699),
    (901, 600, 270),
    (1100, 740, 340),
];

#[test]
fn a_tapped_prompt_stays_in_sight_in_every_window() -> Result<()> {
    let journey = Journey::start()?;
    journey.devtools("Emulation.setTouchEmulationEnabled", &json!({ "enabled": true }))?;
    for address in ["?cluster=1 manager", crate::FIRST_SERVICE] {
        open(&journey, address)?;
        for (width, height, above_keyboard) in WINDOWS {
            journey.viewport(width, height)?;
            journey.script("document.activeElement.blur()", &json!([]))?;
            // Only the smallest windows have a tab that must be opened.
            let is_tabbed = width < 700 || width <= 900 && height < 700;
            journey.activate(&format!(
                "[data-open-tab={}]",
                if is_tabbed { "terminal" } else { "lesson" }
            ))?;
            in_view(&journey, "#prompt")?;
            journey.tap("#prompt")?;
            for height in [above_keyboard, height] {
                journey.viewport(width, height)?;
                journey.settle();
                in_view(&journey, ".prompt:has(#prompt:focus)")
                    .with_context(|| format!("{width}×{height}"))?;
            }
        }
    }
    Ok(())
}

/// The platform shows the package below a header, and a keyboard leaves the given height.
const COVER: &str = "document.querySelector('iframe').style = \
    'position: fixed; left: 0; top: 60px; width: 100vw; height: 700px; border: 0'; \
    Object.defineProperty(visualViewport, 'height', { value: arguments[0], configurable: true }); \
    visualViewport.dispatchEvent(new Event('resize'))";

#[test]
fn a_keyboard_over_a_scorm_frame_leaves_the_prompt_in_sight() -> Result<()> {
    let folder = scratch("scorm-keyboard")?;
    make_package(&folder)?;
    let journey = Journey::start_on(&folder)?;
    enter(&journey, &new_student("ana"))?;
    journey.enter_frame(None)?;
    journey.viewport(390, 844)?;
    journey.script(COVER, &json!([844]))?;
    enter_lab(&journey)?;
    journey.activate("[data-open-tab=terminal]")?;
    journey.click("#prompt")?;
    for (height, bars) in [(844, "whole"), (400, "folded"), (844, "whole")] {
        journey.enter_frame(None)?;
        journey.script(COVER, &json!([height]))?;
        enter_lab(&journey)?;
        journey.see(&format!("[data-bars={bars}] #prompt:focus"))?;
        let top = journey.script("return frameElement.getBoundingClientRect().top", &json!([]))?;
        let [.., bottom] = journey.place(".chips")?;
        let bottom = 60.0 + top.as_f64().context("no frame")? + bottom as f64;
        ensure!(bottom <= f64::from(height) + 1.0, "the keys end at {bottom} of {height}");
    }
    Ok(())
}
