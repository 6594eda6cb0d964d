//! What strangers write: through every door, none of it becomes part of the page, runs, loads
//! anything or stops the page (`tests/hostile`).

use crate::{open, run};
use anyhow::{Context, Result, ensure};
use e2e::Journey;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

/// What only markup of a stranger could have made, and what a script of one leaves behind.
const HARMED: &str = "const strange = document.querySelectorAll('#app :is(script, img, iframe, \
    object, embed, form[action], link, meta, base, style, video, audio, foreignObject)'); \
    const asked = performance.getEntriesByType('resource').map((e) => e.name) \
        .filter((name) => name.includes('hostile')); \
    const bad = [...document.querySelectorAll('#app a')].map((a) => a.protocol) \
        .filter((p) => !['https:', 'http:', 'mailto:', ':'].includes(p)); \
    return [window.pwned, window.name, ...[...strange].map((e) => e.outerHTML), ...asked, ...bad] \
        .filter(Boolean).join('\\n')";

/// Lines of a work that takes a page half a minute to play again.
const LINES: u32 = 100_000;

fn unharmed(journey: &Journey, door: &str) -> Result<()> {
    let harm = journey.script(HARMED, &json!([]))?;
    ensure!(harm == "", "{door}: {harm}");
    Ok(())
}

#[test]
fn what_strangers_write_is_only_read() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 manager")?;
    strings_are_typed(&journey)?;
    open(&journey, "?cluster=1 machine")?;
    lessons_are_dropped(&journey)
}

#[test]
fn a_work_of_any_size_leaves_the_page_usable() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    let work = |free: [u32; 2], acts: Vec<Value>| {
        let head = json!({ "seed": 1, "free": free });
        json!({ "enxame": 1, "lesson": "", "head": head, "acts": acts }).to_string()
    };
    journey.drop_file("maquinas.json", work([3, 1_000_000], Vec::new()).as_bytes())?;
    journey.wait_until("document.querySelectorAll('svg [data-machine]').length === 50")?;

    let typed = |k: u32| {
        let text = json!({ "machine": "node1", "text": format!("echo {k}\n") });
        json!({ "t": 1_000_000 + k, "d": { "i": { "Text": text } } })
    };
    journey.drop_file("linhas.json", work([0, 1], (0..LINES).map(typed).collect()).as_bytes())?;
    journey.wait_until("!!document.querySelector('[data-stop-playing]')")?;
    journey.click("[data-stop-playing]")?;
    journey.wait_until("!document.querySelector('[data-stop-playing]')")?;
    run(&journey, "clear; echo ainda aqui", "ainda aqui")
}

fn strings_are_typed(journey: &Journey) -> Result<()> {
    let fuzz = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../crates/dev/fuzz");
    let strings = fs::read_to_string(fuzz.join("src/lessons/strings.jsonl"))?;
    // As names, as labels and as output. A string is parsed in the page: lone surrogates are none
    // in Rust.
    let typing = "const field = document.querySelector('[data-terminal-input]'); \
        const put = (text) => { const data = new DataTransfer(); data.setData('text', text); \
            field.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, \
                bubbles: true, cancelable: true })); }; \
        for (const line of arguments[0]) { \
            const { text, times } = JSON.parse(line); \
            const whole = text.repeat(Math.min(times ?? 1, 4000 / text.length + 1)); \
            const quoted = `'${whole.replaceAll(\"'\", `'\\\\''`)}'`; \
            put(`echo ${quoted}\\n`); \
            put(`docker service create -d --label ${quoted} --name ${quoted} nginx\\n`); \
            put(whole); put('\\u0003'); \
            const key = { key: 'c', ctrlKey: true, bubbles: true, cancelable: true }; \
            field.dispatchEvent(new KeyboardEvent('keydown', key)); }";
    // Every fourth one: the native test `hostile` types them all.
    let lines: Vec<&str> = strings.lines().step_by(4).collect();
    ensure!(lines.len() >= 200, "only {} strings", lines.len());
    for some in lines.chunks(50) {
        journey.script(typing, &json!([some]))?;
        unharmed(journey, some.first().unwrap_or(&""))?;
    }
    run(journey, "clear; echo ainda aqui", "ainda aqui")
}

fn lessons_are_dropped(journey: &Journey) -> Result<()> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../hostile/lessons");
    let mut files: Vec<_> = fs::read_dir(folder)?.collect::<Result<_, _>>()?;
    files.sort_by_key(fs::DirEntry::file_name);
    ensure!(files.len() >= 20, "only {} lessons", files.len());
    for file in files {
        let name = file.file_name().into_string().ok().context("a name")?;
        journey.drop_file(&name, &fs::read(file.path())?)?;
        // It is open, or refused; in both cases the page answers soon.
        let opened = "document.title !== '' || \
            !!document.querySelector('[data-finding], [data-notice]')";
        journey.wait_until(opened).with_context(|| name.clone())?;
        // Its text is drawn only when the simulator has read it.
        journey.settle();
        unharmed(journey, &name)?;
        journey.script(
            "document.title = ''; document.querySelectorAll('[data-notice] .i').forEach(b => \
             b.click())",
            &json!([]),
        )?;
    }
    Ok(())
}
