//! A free lab offers what a tutorial needs from outside. GitHub is a mock inside the page.

use crate::{open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use serde_json::{Value, json};

const CLONE: &str = "git clone https://github.com/ana/aula.git";
const LISTING: &str = "https://api.github.com/repos/ana/aula/git/trees/HEAD?recursive=1";

/// From now on the page gets these answers, each a status and a body by its address. Any other
/// address outside fails as it does offline. `window.asked` lists them all.
fn mock_github(journey: &Journey, answers: &Value) -> Result<()> {
    let body = "const answers = arguments[0]; window.asked = []; window.own ??= fetch; \
        window.fetch = async (address, options) => { \
            if (!`${address}`.startsWith('https:')) return own(address, options); \
            asked.push(address); \
            if (!answers[address]) throw new TypeError('Failed to fetch'); \
            return new Response(answers[address][1], { status: answers[address][0] }); }";
    journey.script(body, &json!([answers])).map(drop)
}

/// GitHub's answers for a repository with one small file of this text, and a large one.
fn repository(text: &str) -> Value {
    let listing = json!({ "truncated": false, "tree": [
        { "path": "a.txt", "mode": "100644", "size": text.len() },
        { "path": "aula.mp4", "mode": "100644", "size": 9_000_000 },
    ] });
    json!({
        LISTING: [200, listing.to_string()],
        "https://raw.githubusercontent.com/ana/aula/HEAD/a.txt": [200, text],
    })
}

fn after_a_failed_clone(answers: &Value) -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    open(&journey, "?cluster=1 machine")?;
    mock_github(&journey, answers)?;
    run(&journey, CLONE, "fatal:")?;
    journey.see("[data-offer][aria-label*='github.com/ana/aula']")?;
    Ok(journey)
}

#[test]
fn what_was_accepted_opens_from_a_link_without_github() -> Result<()> {
    let journey = after_a_failed_clone(&repository("broa de milho\n"))?;
    ensure!(journey.script("return asked", &json!([]))? == json!([]), "it did not ask first");
    journey.click("[data-offer]")?;
    journey.wait_for_text("[role=log]", "aula.mp4")?;

    run(&journey, "docker run -dp 80:3000 ana/loja:2 && echo subiu=$?", "pull access denied")?;
    journey.click("[data-offer]")?;
    journey.wait_for_text("[role=log]", "subiu=0")?;

    crate::by_link(&journey)?;
    journey.wait_for_text("[role=log]", "subiu=0")?;
    run(&journey, "cat aula/a.txt", "broa de milho")?;
    run(&journey, "curl -s localhost | tr a-z A-Z", "ANA/LOJA")?;
    let outside =
        "return performance.getEntriesByType('resource').some((e) => e.name.includes('github'))";
    ensure!(journey.script(outside, &json!([]))? == json!(false));
    Ok(())
}

#[test]
fn each_failure_is_named_and_a_large_clone_is_shared_as_a_file() -> Result<()> {
    let journey = after_a_failed_clone(&json!({}))?;
    for (answers, told) in [
        (json!({}), "Confira a sua conexão"),
        (json!({ LISTING: [404, ""] }), "pode ser privado"),
        (json!({ LISTING: [403, ""] }), "excesso de pedidos"),
        (json!({ LISTING: [200, r#"{"truncated": true, "tree": []}"#] }), "a lista inteira"),
    ] {
        mock_github(&journey, &answers)?;
        journey.click("[data-offer]")?;
        journey.wait_for_text("[data-notice]", told)?;
        journey.wait_for_text("[data-notice]", "Download ZIP")?;
    }
    let cubes = Vec::from_iter((1..3000_u64).map(|number| number.pow(3).to_string()));
    mock_github(&journey, &repository(&cubes.join("\n")))?;
    journey.click("[data-offer]")?;
    journey.wait_for_text("[role=log]", "aula.mp4")?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=link]")?;
    journey.wait_for_text("[data-notice]", "grande demais para um link")?;
    journey.wait_for_text("[data-notice] button", "Arquivo com os meus comandos")
}

#[test]
fn the_zip_of_a_repository_answers_its_clone() -> Result<()> {
    let journey = after_a_failed_clone(&json!({}))?;
    let zip = include_bytes!("aula-main.zip");
    journey.drop_bytes_on("[data-terminal=node1]", "aula-main.zip", zip)?;
    journey.wait_for_text("[role=log]", "Receiving objects")?;
    run(&journey, "cat aula/a.txt", "broa de milho")
}

#[test]
fn a_clone_that_meets_the_limit_keeps_what_came_until_its_zip_completes_it() -> Result<()> {
    let listing = json!({ "truncated": false, "tree": [
        { "path": "a.txt", "mode": "100644", "size": 4 },
        { "path": "b.txt", "mode": "100644", "size": 4 },
    ] });
    let journey = after_a_failed_clone(&json!({
        LISTING: [200, listing.to_string()],
        "https://raw.githubusercontent.com/ana/aula/HEAD/a.txt": [429, ""],
        "https://raw.githubusercontent.com/ana/aula/HEAD/b.txt": [200, "bolo"],
    }))?;
    journey.click("[data-offer]")?;
    journey.wait_for_text("[data-notice]", "a.txt (o GitHub recusou por excesso")?;
    journey.wait_for_text("[role=log]", "Ficaram de fora: a.txt")?;
    run(&journey, "cat aula/b.txt", "bolo")?;
    let zip = include_bytes!("aula-main.zip");
    journey.drop_bytes_on("[data-terminal=node1]", "aula-main.zip", zip)?;
    journey.wait_for_text("[data-notice]", "repita o git clone")?;
    run(&journey, &format!("{CLONE} outra && cat outra/a.txt"), "broa de milho")
}
