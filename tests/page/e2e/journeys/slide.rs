//! One slide serves the projector, a saved picture and a link.

use crate::{by_link, in_view, more, open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::{CONTROL, RIGHT};
use serde_json::json;

/// The texts in the window that are drawn smaller than 16 px.
const SMALL: &str = "return [...document.querySelectorAll('.app *:not(.vh, .vh *, title)')] \
    .filter((own) => own.checkVisibility({ visibilityProperty: true }) \
        && [...own.childNodes].some((node) => node.data?.trim()) \
        && parseFloat(getComputedStyle(own).fontSize) * (own.getScreenCTM?.().a ?? 1) < 16) \
    .map((own) => own.textContent)";

/// Five machines, and a request that has crossed the mesh.
fn with_request() -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(1280, 720)?;
    open(&journey, "?cluster=1 manager, 4 workers")?;
    let web = "--name web --constraint node.hostname==node2 -p 80:80 traefik/whoami";
    run(&journey, &format!("docker service create -q {web}; curl node4"), "RemoteAddr")?;
    journey.see("[data-request='node4:80']")?;
    Ok(journey)
}

#[test]
fn a_projector_steps_by_keys_and_leaves_room_to_type() -> Result<()> {
    let journey = with_request()?;
    more(&journey, "screen")?;
    run(&journey, "docker node ls", "Leader")?;
    journey.wait_for_text(".slide-title", "node1 $ docker node ls")?;
    in_view(&journey, ".log .col")?;
    for shown in [".packet", ".packet .struck", ".packet .envelope"] {
        journey.keys(&RIGHT.to_string())?;
        journey.see(shown)?;
    }
    journey.keys(&format!("ls{RIGHT}"))?;
    journey.chord(&[CONTROL, 'u'])?;
    ensure!(journey.text(".stepper")?.contains("3 / 4"), "an arrow in a line has stepped");
    for next in ["[data-act=traffic]", ".canvas .head", "[data-menu=more]"] {
        let small = journey.script(SMALL, &json!([]))?;
        ensure!(small == json!([]), "before {next}: {small}");
        journey.click(next)?;
        journey.see(".slide-strip")?;
    }
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:?}");
    Ok(())
}

#[test]
fn a_saved_slide_is_plain_and_its_words_stay_text() -> Result<()> {
    let journey = with_request()?;
    let line = "docker node update --label-add 'a=<b>&\"' node3";
    run(&journey, line, "node3")?;
    journey.wait_for_text(".canvas .head", "a=<b>&\"")?;
    let svg = String::from_utf8(journey.saved_slide("svg")?)?;
    for foreign in ["var(", "<style", "class=", "<title", "data-", "<b>"] {
        ensure!(!svg.contains(foreign), "the file has {foreign}");
    }
    let read = "const file = new DOMParser().parseFromString(arguments[0], 'image/svg+xml'); \
        return [...file.querySelectorAll('text')].map((text) => text.textContent)";
    let texts: Vec<String> = serde_json::from_value(journey.script(read, &json!([svg]))?)?;
    ensure!(
        texts[0] == format!("node1 $ {line}") && texts.contains(&"a=<b>&\"".into()),
        "{texts:?}"
    );
    ensure!(texts.iter().any(|text| text.contains("UDP 4789")), "{texts:?}");
    let size = [1920_u32, 1080].map(u32::to_be_bytes).concat();
    ensure!(journey.saved_slide("png")?[16..24] == size, "the picture has another size");
    Ok(())
}

#[test]
fn a_link_opens_at_its_request_and_step_on_the_cluster_of_that_time() -> Result<()> {
    let journey = with_request()?;
    journey.click(".canvas [data-machine=node2] .head")?;
    journey.click("[data-fault^=Desligar]")?;
    journey.see("[data-power=off]")?;
    for _ in 0..3 {
        journey.click("[data-go=on]")?;
    }
    journey.see("[data-looks-back] .envelope")?;
    let card = journey.text(".packet")?;
    by_link(&journey)?;
    journey.wait_for_text(".stepper", "3 / 4")?;
    journey.see("[data-looks-back] [data-machine=node2][data-power=on]")?;
    ensure!(journey.text(".packet")? == card, "another card than {card}");
    Ok(())
}

#[test]
fn a_phones_first_visit_shows_a_failure_and_its_repair_and_then_rests() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(360, 640)?;
    open(&journey, "")?;
    journey.see("[data-tab=lesson] [data-demo=calm]")?;
    for part in ["[data-caption]", "[data-demo-action]", ".canvas [data-machine=node5]"] {
        in_view(&journey, part)?;
    }
    journey.click("[data-demo-action]")?;
    journey.wait_for_text("[data-demo=recovered] [data-demo-action]", "Ver quem caiu")?;
    journey.wait_until(
        "!document.querySelector('[data-flowing]') && !document.getAnimations().length",
    )?;
    journey.click("[data-leave-demo]")?;
    in_view(&journey, ".lesson h1")?;
    in_view(&journey, ".ticks li")
}
