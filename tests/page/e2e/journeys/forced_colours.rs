//! States show in forced colours, and the rules for that leave the usual page alone.

use crate::{FIRST_SERVICE, open};
use anyhow::Result;
use e2e::Journey;
use serde_json::json;

fn holds(journey: &Journey, claim: &str) -> Result<()> {
    let style = "(css, part) => getComputedStyle(document.querySelector(css), part)";
    journey.wait_until(&format!("((style) => {claim})({style})"))
}

#[test]
fn states_show_with_and_without_forced_colours() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, FIRST_SERVICE)?;
    for (value, outline) in [("active", "solid"), ("none", "none")] {
        let media = json!({ "features": [{ "name": "forced-colors", "value": value }] });
        journey.devtools("Emulation.setEmulatedMedia", &media)?;
        journey.click("#prompt")?;
        holds(&journey, &format!("style('.prompt:focus-within').outlineStyle === '{outline}'"))?;
        holds(&journey, "style('.prog .now').backgroundImage !== 'none'")?;
        journey.click("[data-menu=more]")?;
        journey.see(".more")?;
        for (mark, ground) in [
            ("'.term [aria-selected=true]', '::after'", "'.term .tabs'"),
            ("'.more [aria-pressed=true]'", "'.more .seg'"),
        ] {
            let differ =
                format!("style({mark}).backgroundColor !== style({ground}).backgroundColor");
            holds(&journey, &differ)?;
        }
        journey.click("[data-menu=more]")?;
    }
    Ok(())
}
