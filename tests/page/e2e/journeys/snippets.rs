//! The lines that a step asks for can be read whole and copied, also beside a phone's editor.

use crate::{in_view, teach};
use anyhow::{Result, ensure};
use e2e::key::CONTROL;
use serde_json::json;

const SNIPPET: &str = "    labels:\n      \
    - traefik.http.routers.site.rule=Host(`padaria.com.br`) || Host(`www.padaria.com.br`)";

#[test]
fn a_snippet_is_whole_is_copied_and_stands_beside_the_editor_on_a_phone() -> Result<()> {
    let journey = teach(&format!(
        "## Um\nAcrescente:\n```yaml\n{SNIPPET}\n```\n```open\nnode1:/root/a.yml\n```\n\
         ```check\nstep um\nran \"echo pronto\"\n```\n\
         ```solution\nroot@node1 $ echo pronto\n```\n"
    ))?;
    let is_cut = "return [...document.querySelectorAll('.prose pre')] \
        .some((it) => it.scrollWidth > it.clientWidth)";
    ensure!(journey.script(is_cut, &json!([]))? == false, "the snippet is cut off");
    journey.click("[data-opens=file]")?;
    journey.see("[data-painted] #file")?;
    journey.screenshot("editor", 1366, 768)?;

    journey.viewport(390, 500)?;
    in_view(&journey, ".instruction pre span")?;
    journey.click(".instruction [data-copy]")?;
    journey.wait_for_text(".instruction [data-copy]", "Copiado")?;
    ensure!(journey.script("return file.value", &json!([]))? == "", "the page wrote the file");
    journey.click("#file")?;
    journey.chord(&[CONTROL, 'v'])?;
    journey.wait_until(&format!("file.value === {}", json!(SNIPPET)))?;
    journey.screenshot("phone-editor", 390, 500)?;
    in_view(&journey, ".draft")
}

#[test]
fn the_lines_to_copy_stay_in_sight_above_a_phones_keyboard() -> Result<()> {
    let journey = teach(&format!(
        "## Um\n{}\n```yaml\nservices:\n  site:\n    image: nginx\n    ports: []\n```\n\
         ```open\nnode1:/root/a.yml\n```\n```check\nstep um\nran \"echo pronto\"\n```\n\
         ```solution\nroot@node1 $ echo pronto\n```\n",
        "Uma frase comprida. ".repeat(20)
    ))?;
    journey.click("[data-opens=file]")?;
    journey.see("[data-painted] #file")?;
    journey.viewport(360, 640)?;
    journey.see("[data-activity=editing]")?;
    journey.click("#file")?;
    journey.viewport(360, 352)?;
    journey.see("[data-bars=folded]")?;
    in_view(&journey, ".instruction pre span:first-child")?;
    in_view(&journey, ".instruction pre span:last-child")
}
