//! A person's own stack is rehearsed, and their own server answers by HTTPS.

use crate::{open, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;
use serde_json::json;
use std::path::Path;
use std::{env, fs, process};

fn naive() -> Result<String> {
    Ok(fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docker/stacks/naive.yml"))?)
}

/// Opens the rehearsal from the course's home, and drops a file on it.
fn with_file(text: &str) -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 machine")?;
    for css in ["[data-lesson-menu]", "[data-rehearsal-door]"] {
        journey.pick(css)?;
    }
    journey.see("#stack-file")?;
    journey.drop_on("#stack-file", &[("stack.yml", text)])?;
    journey.see("[data-rehearse]:enabled")?;
    Ok(journey)
}

#[test]
fn a_finding_of_a_rehearsal_opens_its_replay_and_leads_back() -> Result<()> {
    let journey = with_file(&naive()?)?;
    journey.see(".variables input")?;
    journey.type_into(".variables input", "segredo")?;
    journey.click("[data-rehearse]")?;
    journey.see("[data-rehearsal=done]")?;
    journey.wait_for_text("article[data-code=data-left-behind]", "Os dados ficaram no")?;
    journey.wait_for_text("article[data-code=update-drops-requests]", "start-first")?;
    let barriers = journey.barriers()?;
    ensure!(barriers.is_empty(), "{barriers:#?}");

    journey.reload()?;
    journey.see("[data-level=serious]")?;
    journey.wait_until("document.querySelector('.variables input')?.value === 'segredo'")?;
    journey.click("article[data-code=data-left-behind] [data-replay]")?;
    journey.wait_for_text("[data-trial]", "Matar uma tarefa de db")?;
    journey.wait_for_text("[role=log]", "500 200")?;
    journey.wait_until("document.body.textContent.includes('Você matou um contêiner')")?;
    journey.click("[data-trial] ~ button")?;
    journey.see("article[data-code=data-left-behind]")
}

#[test]
fn a_rehearsal_is_stopped_and_resumed_and_a_button_applies_its_fix() -> Result<()> {
    let journey = with_file(&naive()?)?;
    // So small a rehearsal may be over before the driver's next order arrives.
    let stop_at_once = "new MutationObserver((_, watch) => {
        const stop = document.querySelector('[data-stop]:has(+ progress)');
        if (stop) { watch.disconnect(); stop.click(); }
    }).observe(document.body, { childList: true, subtree: true })";
    journey.script(stop_at_once, &json!([]))?;
    journey.click("[data-rehearse]")?;
    journey.wait_for_text("[data-rehearsal]", "parou antes")?;
    journey.click("[data-rehearse]")?;
    journey.see("[data-rehearsal=done]")?;
    journey.click("article[data-code=data-left-behind] [data-cure]")?;
    journey.wait_until(
        "/^# A first[^]*node.hostname/.test(document.querySelector('#stack-file').value)",
    )?;
    journey.see("[data-rehearsal=done]")?;
    ensure!(!journey.has("article[data-code=data-left-behind]")?);
    Ok(())
}

#[test]
fn a_stack_of_the_lab_is_fixed_and_downloaded_and_the_lab_stays() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 manager, 2 workers")?;
    let stack = naive()?;
    let files = [(".env", "SENHA=hunter2\n"), ("stack.yml", stack.as_str())];
    journey.drop_on("[data-terminal]", &files)?;
    journey.wait_for_text("[data-notice]", "stack.yml")?;
    run(&journey, "docker stack deploy -c stack.yml blog", "blog_site")?;
    journey.click("[data-rehearse-stack=blog]")?;
    journey.see("[data-stack-file='.env']")?;
    journey.click("[data-cure-all]")?;
    journey.see("[data-download-stack].p")?;
    journey.keep_downloads()?;
    journey.click("[data-download-stack]")?;
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("rehearsed");
    journey.unpack_offered(&folder)?;
    ensure!(fs::read_to_string(folder.join("stack.yml"))?.contains("node.hostname"));
    let page = fs::read_to_string(folder.join("LEIA-ME.html"))?;
    ensure!(page.contains("docker stack deploy -c stack.yml blog") && !page.contains("hunter2"));
    journey.click("[data-lab-of-stack]")?;
    run(&journey, "echo pins=$(grep -c node.hostname stack.yml)", "pins=0")
}

#[test]
fn a_link_has_an_example_for_a_password_unless_the_user_keeps_it() -> Result<()> {
    let journey = with_file(&naive()?.replace("${SENHA}", "segredo"))?;
    let link = || -> Result<String> {
        let link =
            journey.script("return document.querySelector('[data-link]').value", &json!([]))?;
        let rest = link.as_str().and_then(|it| it.get(journey.address().len()..));
        Ok(rest.context("no link")?.to_owned())
    };
    journey.click("[data-stack-link]")?;
    journey.wait_for_text("[data-secret-link]", "PASSWORD")?;
    journey.wait_for_text("[data-link-values]", "image: wordpress")?;
    ensure!(!journey.has("[data-link]")?, "a link before its values were approved");
    journey.screenshot("stack-link-phone", 360, 640)?;
    journey.screenshot("stack-link", 1366, 650)?;
    journey.click("[data-reply=link]")?;
    journey.see("[data-link]")?;
    let redacted = link()?;
    journey.click("[data-stack-link]")?;
    journey.click("[data-reply=with-secrets]")?;
    journey.wait_until("!document.querySelector('[data-secret-link]')")?;

    for (rest, has_password) in [(redacted, false), (link()?, true)] {
        journey.press("[data-clear-stack]")?;
        open(&journey, "?cluster=1 machine")?;
        journey.goto(&rest)?;
        journey.wait_until("document.querySelector('#stack-file')?.value.includes('wordpress')")?;
        let search = "return document.querySelector('#stack-file').value.includes('segredo')";
        ensure!(journey.script(search, &json!([]))? == has_password);
    }
    Ok(())
}

#[test]
fn a_linked_file_is_fetched_when_the_person_agrees() -> Result<()> {
    let copy = env::temp_dir().join(format!("enxame-stack-{}", process::id()));
    let journey = Journey::start_with_copy(&copy)?;
    fs::write(copy.join("stack.yml"), naive()?)?;
    journey.goto(&format!("?stack={}stack.yml", journey.address()))?;
    journey.wait_for_text("[data-ask-stack]", "127.0.0.1")?;
    journey.wait_until("document.querySelector('#stack-file')?.value === ''")?;
    journey.click("[data-ask-stack] ~ button")?;
    journey.wait_until("document.querySelector('#stack-file').value.includes('wordpress')")?;
    Ok(fs::remove_dir_all(copy)?)
}

#[test]
fn the_small_browser_warns_of_traefiks_own_certificate() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=1 server")?;
    let lines = "dominio padaria.com.br node1; \
        docker run -d -p 443:443 -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.6 \
        --providers.docker --entrypoints.safe.address=:443 --entrypoints.safe.http.tls; \
        docker run -d -h loja -l 'traefik.http.routers.a.rule=Host(`padaria.com.br`)' \
        traefik/whoami; sleep 3; echo pronto$?";
    run(&journey, lines, "pronto0")?;
    journey.click("[data-open-browser]")?;
    journey.see("#address:focus")?;
    journey.keys(&format!("https://padaria.com.br{ENTER}"))?;
    journey.wait_for_text("[data-browse-failed]", "Sua conexão não é particular")?;
    journey.click("[data-browse=trust]")?;
    journey.wait_for_text("[data-page-status]", "200")
}
