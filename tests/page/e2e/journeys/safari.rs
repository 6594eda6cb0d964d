//! What only Safari does. WebKit plays these too.

use crate::{in_view, open};
use anyhow::{Result, ensure};
use e2e::{Browser, Journey};

#[test]
fn the_seven_days_are_said_where_they_hold_and_nowhere_else() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "")?;
    journey.click("[data-menu=share]")?;
    in_view(&journey, "[data-all-works] [type=submit]")?;
    let said = journey.text(".seven-days")?;
    ensure!(said.contains("7 dias") == (Browser::wanted() == Browser::WebKit), "it says `{said}`");
    Ok(())
}
