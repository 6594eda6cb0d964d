//! A learner's own files go onto a machine, and are part of the work from then on.

use crate::{open, run};
use anyhow::{Result, ensure};
use e2e::Journey;
use e2e::key::CONTROL;
use serde_json::json;

/// Chooses a folder with the button below the list of files: the paths and texts of its files.
fn choose_folder(journey: &Journey, files: &[(&str, &str)]) -> Result<()> {
    let field = "[data-open-file=machine][webkitdirectory]";
    journey.click("[data-mode=files]")?;
    journey.see(field)?;
    // No driver chooses a folder in every browser: the field gets what a browser would give it.
    let body = "const field = document.querySelector(arguments[0]); \
        const value = arguments[1].map(([path, text]) => Object.defineProperty( \
            new File([text], path.split('/').pop()), 'webkitRelativePath', { value: path })); \
        Object.defineProperty(field, 'files', { value, configurable: true }); \
        field.dispatchEvent(new Event('change', { bubbles: true }))";
    journey.script(body, &json!([field, files])).map(drop)
}

#[test]
fn files_land_in_the_working_directory_and_stay() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1366, 768)?;
    open(&journey, "?cluster=2 machines")?;
    run(&journey, "mkdir app; cd app; pwd", "/root/app")?;

    let files = [("Dockerfile", "FROM alpine\n"), ("README.md", "# Meu app\n")];
    journey.drop_on("[data-terminal=node1]", &files)?;
    journey.wait_for_text("[data-notice]", "node1: /root/app/Dockerfile, /root/app/README.md")?;
    journey.drop_on("svg [data-machine=node2]", &[("a.txt", "a")])?;
    journey.wait_for_text("[data-notice]", "node2: /root/a.txt")?;

    let large = "x".repeat(100_001);
    choose_folder(&journey, &[("site/a.css", "a"), ("site/foto.png", &large)])?;
    journey.wait_for_text("[data-notice]", "Ficaram de fora: site/foto.png")?;
    let site = [("site/a.css", "a"), ("site/js/b.js", "b"), ("site/node_modules/c.js", &large)];
    choose_folder(&journey, &site)?;
    journey.wait_for_text("[data-notice]", "node1: /root/app/site/")?;
    journey.wait_for_text("[data-notice]", "site/node_modules/ (pasta gerada")?;
    run(&journey, "until [ -f site/js/b.js ]; do sleep 1; done; ls site/js", "b.js")?;

    // Taking a later command back leaves them, and so does a reload.
    let count = |word: &str| {
        run(&journey, &format!("echo {word}=$(find . -type f | wc -l)"), &format!("{word}=4"))
    };
    count("antes")?;
    journey.chord(&[CONTROL, 'z'])?;
    journey.wait_until("!document.querySelector('[role=log]').textContent.includes('antes=4')")?;
    count("desfeito")?;
    journey.reload()?;
    journey.wait_for_text("[role=log] .row", "desfeito=4")?;
    count("recarregado")?;

    crate::by_link(&journey)?;
    journey.wait_for_text("[role=log] .row", "recarregado=4")?;
    run(&journey, "cat README.md", "# Meu app")?;
    ensure!(!journey.has("[data-notice]")?, "{}", journey.text(".notices")?);
    Ok(())
}
