//! Every menu can be reached, and a phone has the same tools as a laptop.

use crate::{in_view, more, open, run};
use anyhow::{Result, ensure};
use e2e::{Journey, measure};
use serde_json::json;

#[test]
fn every_control_of_every_menu_and_dialog_can_be_reached() -> Result<()> {
    let lines = Vec::from_iter(measure::menus()?.iter().map(ToString::to_string));
    ensure!(lines.is_empty(), "{}", lines.join("\n"));
    Ok(())
}

fn on_phone(address: &str) -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(360, 640)?;
    open(&journey, address)?;
    journey.click("[data-open-tab=terminal]")?;
    Ok(journey)
}

#[test]
fn a_phone_shows_the_timeline_beside_undo_and_undo_closes_the_menu() -> Result<()> {
    let journey = on_phone("?cluster=1 manager")?;
    run(&journey, "echo um", "um")?;
    run(&journey, "echo dois", "dois")?;
    more(&journey, "undo")?;
    ensure!(!journey.has(".hang .menu")?, "the menu stays open");
    more(&journey, "clock")?;
    for tab in ["terminal", "map", "lesson"] {
        journey.click(&format!("[data-open-tab={tab}]"))?;
        journey.screenshot(&format!("phone-timeline-{tab}"), 360, 640)?;
        for css in ["[data-travel]", "[data-undo]", "[data-menu=more]", "[data-lesson-menu]"] {
            in_view(&journey, css)?;
        }
    }
    more(&journey, "clock")?;
    ensure!(journey.text(".time")?.is_empty(), "the timeline stays");
    Ok(())
}

#[test]
fn a_phone_reaches_a_machines_faults_even_from_the_file_editor() -> Result<()> {
    let journey = on_phone("?cluster=1 manager, 1 worker")?;
    more(&journey, "file")?;
    more(&journey, "bolt")?;
    journey.click("[data-faults] + .menu .item")?;
    in_view(&journey, ".side h2, .side h3")
}

#[test]
fn a_free_lab_offers_its_link_first_and_a_ready_course_is_only_a_sign() -> Result<()> {
    let journey = Journey::start()?;
    let first = "return document.querySelector('.share :is(input, [data-share=link])').localName";
    for (address, wanted) in [("?cluster=1 manager", "button"), (crate::FIRST_SERVICE, "input")] {
        open(&journey, address)?;
        journey.click("[data-menu=share]")?;
        ensure!(journey.script(first, &json!([]))? == wanted, "{address}");
    }
    journey.script("offlineSign.show({ lacks: [], percent: 100 })", &json!([]))?;
    let [left, _, right, _] = journey.place(".keeping summary")?;
    ensure!(right - left < 50, "the sign is {} px wide", right - left);
    Ok(())
}
