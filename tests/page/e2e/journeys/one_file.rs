//! The one-file edition, opened from a disk: the lab runs, and the other lessons are in it.

use crate::open_overlay_lesson;
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;

#[test]
fn one_document_from_a_disk_is_the_whole_laboratory() -> Result<()> {
    let journey = Journey::start()?;
    journey.open_one_file()?;
    journey.wait_until("!!document.querySelector('[data-ready]')")?;
    journey.wait_until("document.querySelector('[data-ready]').dataset.simulator === 'here'")?;
    let field = open_overlay_lesson(&journey)?;
    journey.type_into(field, &format!("docker node ls{ENTER}"))?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "Leader")?;
    let errors = journey.console_errors()?;
    ensure!(errors.is_empty(), "the console says: {errors:?}");
    Ok(())
}
