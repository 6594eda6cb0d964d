//! What the page costs a person, in figures beside the budgets. `cargo xtask figures` runs it.

#![allow(clippy::print_stdout, reason = "figures are printed")]

use anyhow::{Context, Result};
use e2e::Journey;
use e2e::key::{CONTROL, ENTER};
use e2e::live_preview::{LivePreview, lesson_of};
use serde_json::{Value, json};
use std::env;
use std::path::{Path, PathBuf};

/// Remembers when there is a field to type into, milliseconds after the page was asked for.
const READY: &str = "new MutationObserver((_, watch) => { \
    if (!document.querySelector('#prompt')) return; \
    window.readyAt = performance.now(); watch.disconnect(); \
    }).observe(document, { childList: true, subtree: true })";

/// Types a command as soon as there is a prompt, and remembers when it was answered.
const ANSWERED: &str = "(async (line) => { \
    const next = () => new Promise(requestAnimationFrame); \
    const field = () => document.querySelector('#prompt'); \
    const press = (key, ctrlKey) => field().dispatchEvent( \
        new KeyboardEvent('keydown', { key, ctrlKey, bubbles: true, cancelable: true })); \
    while (!field()) await next(); \
    field().focus(); press('u', true); await new Promise((done) => setTimeout(done, 300)); \
    field().value = line; field().dispatchEvent(new InputEvent('input', { bubbles: true })); \
    press('Enter'); \
    while (!document.querySelector('[data-exit]')) await next(); \
    window.answeredAt = performance.now(); })";

/// A slow mobile line: bytes a second, and milliseconds until an answer begins.
const SLOW: (u32, u64) = (200_000, 150);

/// Where somebody new arrives.
const ARRIVALS: [&str; 8] = [
    "",
    "?licao=servico-e-convergencia",
    "?licao=overlay-e-dns",
    "?licao=de-um-para-tres-gerentes",
    "?cluster=3 managers, 2 workers",
    "?licao=primeira-stack",
    "?licao=o-servidor-sumiu",
    "?licao=plantao-pedidos-casa-nova",
];

/// What they type first.
const FIRST_LINES: [&str; 2] = ["docker node ls", "docker node inspect --pretty self"];

/// Types a command's Enter again and again; how long until its first row of output stands there.
const ENTER_TO_TEXT: &str = "return (async () => { const took = []; \
    const block = () => [...document.querySelectorAll('.block')].at(-1); \
    const rows = () => block()?.querySelectorAll('.row').length; \
    for (let k = 0; k < 60; k++) { \
        const field = document.querySelector('#prompt'); field.focus(); \
        const last = () => block()?.dataset.block; \
        const before = last(); \
        field.value = arguments[0]; \
        field.dispatchEvent(new InputEvent('input', { bubbles: true })); \
        await new Promise(requestAnimationFrame); \
        const start = performance.now(); \
        field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, \
            cancelable: true })); \
        while (last() === before || rows() < 3) { \
            const { port1, port2 } = new MessageChannel(); \
            await new Promise((done) => { port1.onmessage = done; port2.postMessage(0); }); } \
        took.push(performance.now() - start); \
        await new Promise((done) => setTimeout(done, 40)); } \
    return took; })()";

/// Work of each picture, from its beginning until the browser has drawn it, for so many seconds.
const FRAMES: &str = "return (async () => { const took = []; const until = performance.now() + \
        arguments[0] * 1000; \
    while (performance.now() < until) { \
        await new Promise((done) => requestAnimationFrame(() => { \
            const start = performance.now(); const { port1, port2 } = new MessageChannel(); \
            port1.onmessage = () => { took.push(performance.now() - start); done(); }; \
            port2.postMessage(0); })); } \
    return took; })()";

/// Memory of the page's program and of the simulator's, in bytes.
const MEMORY: &str = "return Promise.all([ \
    import(document.querySelector('link[rel=modulepreload]').href) \
        .then((module) => module.default()).then((program) => program.memory.buffer.byteLength), \
    simulator.memory()]).then(([page, worker]) => page + worker)";

/// A click or a place on the timeline, until the page shows what follows.
const UNTIL_SHOWN: &str = "return (async () => { const took = []; \
    for (let k = 0; k < 10; k++) { const start = performance.now(); \
        if (arguments[0]) { document.querySelector(arguments[0]).click(); } else { \
            const line = document.querySelector('[data-travel]'); line.value = 100 + k * 70; \
            line.dispatchEvent(new InputEvent('input', { bubbles: true })); } \
        do { const { port1, port2 } = new MessageChannel(); \
            await new Promise((done) => { port1.onmessage = done; port2.postMessage(0); }); \
        } while ('unanswered' in document.documentElement.dataset); \
        took.push(performance.now() - start); \
        await new Promise((done) => setTimeout(done, 60)); } \
    return took; })()";

fn main() -> Result<()> {
    say("a save to its step in the live preview", &saves_to_steps()?, "2000 ms");
    under_traffic()?;
    let journey = Journey::start()?;
    let ours = ready(&journey)?;
    say("prompt ready", &ours, "0.6 × 720 ms");

    drop(journey);
    let packed = env::var_os("ENXAME_PACKED").map(PathBuf::from).context("no ENXAME_PACKED")?;
    until_kept(&packed)?;
    println!("first answer at 1.6 Mbit/s with 150 ms, and the page's longest pause meanwhile");
    for arrival in ARRIVALS {
        for line in FIRST_LINES {
            let (took, pause) = first_answers(&packed, arrival, line)?;
            println!("  {arrival:<34} {line:<36} {:>5.0} ms, pause {pause:.0} ms", middle(&took));
        }
    }
    let endless = Journey::start()?;
    endless.watch_pauses()?;
    endless.goto("?cluster=1 machine")?;
    endless.wait_until("document.querySelector('[data-offline] [data-simulator=here]')")?;
    endless.script("window.longestPause = 0", &json!([]))?;
    run(&endless, "while true; do :; done")?;
    let waited =
        "return new Promise((done) => setTimeout(() => done([window.longestPause]), 5000))";
    say(
        "longest pause in a loop without an end",
        &figures(&endless, waited, &json!([]))?,
        "200 ms",
    );
    drop(endless);
    for view in ["visita-guiada.html", "?tela=curso", "projeto-final.html"] {
        println!("{:<44} {:>7.1} % of a processor", format!("idle in {view}"), idle(view)?);
    }

    let journey = Journey::start()?;
    journey.goto("?cluster=3 managers, 6 workers")?;
    journey.wait_until("document.querySelector('[data-ready]')?.dataset.simulator === 'here'")?;
    journey.wait_until("document.querySelectorAll('[role=tab][data-machine]').length === 9")?;
    run(&journey, "docker service create -d --name web --replicas 100 -p 80:80 nginx")?;
    press(&journey, "×100")?;
    journey.wait_until(
        "document.querySelector('[data-service=web]').textContent\
        .includes('100/100')",
    )?;
    press(&journey, "×1")?;
    let rows = figures(&journey, ENTER_TO_TEXT, &json!(["docker node ls"]))?;
    say("Enter to text, 9 machines, 100 tasks", &rows, "33 ms, two frames");

    press(&journey, "×10")?;
    run(&journey, "docker service update -d --force web")?;
    say("a picture at ×10 while all moves", &figures(&journey, FRAMES, &json!([8]))?, "16 ms");

    let before = journey.script(MEMORY, &json!([]))?.as_f64().unwrap_or(0.0);
    press(&journey, "×100")?;
    let clock = "Number(document.querySelector('[data-clock]').dataset.clock)";
    let from = journey.script(&format!("return {clock}"), &json!([]))?.as_f64().unwrap_or(0.0);
    journey.wait_until(&format!("{clock} > {from} + 3600"))?;
    let after = journey.script(MEMORY, &json!([]))?.as_f64().unwrap_or(0.0);
    let mega = 1024.0 * 1024.0;
    println!(
        "{:<44} {:>7.1} MB, before {:.1}",
        "memory after an hour at ×100",
        after / mega,
        before / mega
    );
    press(&journey, "×1")?;
    say("a place on the timeline", &figures(&journey, UNTIL_SHOWN, &json!([null]))?, "");
    journey.click("[data-past-notice] [data-do]")?;
    say("undo", &figures(&journey, UNTIL_SHOWN, &json!(["[data-undo]"]))?, "");
    Ok(())
}

/// Edits each step of a lesson of eight, from the last to the first.
fn saves_to_steps() -> Result<Vec<f64>> {
    let mut lesson = lesson_of(8);
    let preview = LivePreview::start(&lesson)?;
    let journey = Journey::start()?;
    journey.open_address(&preview.address)?;
    let now =
        || journey.script("return performance.now()", &json!([]))?.as_f64().context("no time");
    let mut took = Vec::new();
    for step in (1..=8).rev() {
        journey.wait_for_text(".live-preview summary", "Tudo validado")?;
        let edit = format!("Texto {step}.");
        lesson = lesson.replace(&format!("Passo {step}."), &edit);
        let start = now()?;
        preview.save(&lesson)?;
        journey.wait_for_text("[data-step-state=current]", &edit)?;
        took.push(now()? - start);
    }
    Ok(took)
}

/// Nine machines, forty tasks and steady traffic.
fn under_traffic() -> Result<()> {
    let journey = Journey::start()?;
    let number = |script: &str| journey.script(script, &json!([]))?.as_f64().context("no number");
    journey.viewport(1366, 650)?;
    journey.goto("?cluster=3 managers, 6 workers")?;
    journey.see("[data-offline] [data-simulator=here]")?;
    run(&journey, "docker service create -q --name web --replicas 40 -p 80:80 nginx:1.25")?;
    journey.see("[data-exit='0']")?;
    journey.click("[data-port='80'][data-host=manager1]")?;
    journey.click("[data-act=traffic]")?;
    run(&journey, "docker service update -d --image nginx:1.27 --update-parallelism 2 web")?;
    for (rate, aim) in [(4, 45), (1, 60)] {
        journey.devtools("Emulation.setCPUThrottlingRate", &json!({ "rate": rate }))?;
        let frames = figures(&journey, FRAMES, &json!([10]))?.len() / 10;
        println!("an update under traffic, slowed {rate} ×: {frames} frames a second (aim {aim})");
    }
    press(&journey, "×100")?;
    let clock = "document.querySelector('[data-clock]')?.dataset.clock";
    for minutes in [15, 30, 45, 60] {
        journey.wait_until(&format!("{clock} > {minutes} * 60"))?;
        println!("  memory after {minutes} minutes: {:.1} MB", number(MEMORY)? / 1024.0 / 1024.0);
    }
    press(&journey, "×1")?;
    journey.reload()?;
    journey.wait_until(&format!("{clock} > 3600"))?;
    println!("  the work reopens in {:.0} ms (aim 2000)", number("return performance.now()")?);
    Ok(())
}

/// The percent of a processor that an idle page's process takes, with its worker.
fn idle(view: &str) -> Result<f64> {
    let journey = Journey::start()?;
    journey.goto(view)?;
    journey.wait_until("document.querySelector('[data-offline] [data-simulator=here]')")?;
    journey.devtools("Performance.enable", &json!({}))?;
    let after = |seconds: u32| -> Result<f64> {
        let wait = "return new Promise((done) => setTimeout(done, arguments[0] * 1000))";
        journey.script(wait, &json!([seconds]))?;
        let all = journey.devtools("Performance.getMetrics", &json!({}))?;
        let mut metrics = all["metrics"].as_array().into_iter().flatten();
        let time = metrics.find(|it| it["name"] == "ProcessTime");
        time.and_then(|it| it["value"].as_f64()).context("no ProcessTime")
    };
    journey.wait_until("!document.querySelector('[data-flowing]')")?;
    let before = after(15)?;
    Ok((after(20)? - before) / 20.0 * 100.0)
}

/// The page, opened seven times by a browser that has nothing of it.
fn ready(journey: &Journey) -> Result<Vec<f64>> {
    journey.devtools("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": READY }))?;
    journey.devtools("Network.enable", &json!({}))?;
    journey.devtools("Network.setCacheDisabled", &json!({ "cacheDisabled": true }))?;
    let mut took = Vec::new();
    for _ in 0..7 {
        journey.goto("")?;
        journey.wait_until("window.readyAt > 0")?;
        took.extend(journey.script("return window.readyAt", &json!([]))?.as_f64());
    }
    Ok(took)
}

/// How long somebody new waits for the first answer over a slow line, three times, and the longest
/// pause of the page in those visits.
fn first_answers(page: &Path, arrival: &str, line: &str) -> Result<(Vec<f64>, f64)> {
    let (mut took, mut pause) = (Vec::new(), 0.0_f64);
    for _ in 0..3 {
        let journey = Journey::start_on(page)?;
        let source = json!({ "source": format!("{ANSWERED}({})", json!(line)) });
        journey.devtools("Page.addScriptToEvaluateOnNewDocument", &source)?;
        journey.watch_pauses()?;
        journey.allow_caching();
        journey.limit_line(Some(SLOW));
        journey.goto(arrival)?;
        journey.wait_until("window.answeredAt > 0")?;
        let found = figures(&journey, "return [answeredAt, longestPause]", &json!([]))?;
        took.push(found[0]);
        pause = pause.max(found[1]);
    }
    Ok((took, pause))
}

/// Prints what a first visit on the slow line takes until the course is ready without a network.
fn until_kept(page: &Path) -> Result<()> {
    let journey = Journey::start_on(page)?;
    journey.allow_caching();
    journey.limit_line(Some(SLOW));
    journey.goto("")?;
    journey.see("[data-keeping=ready]")?;
    let took = figures(&journey, "return [performance.now()]", &json!([]))?;
    println!("ready offline after {:.0} ms and {} requests", middle(&took), journey.requests());
    Ok(())
}

fn run(journey: &Journey, line: &str) -> Result<()> {
    journey.click("#prompt")?;
    journey.chord(&[CONTROL, 'u'])?;
    journey.type_into("#prompt", &format!("{line}{ENTER}"))
}

/// One of the speeds.
fn press(journey: &Journey, speed: &str) -> Result<()> {
    let press = "[...document.querySelectorAll('.speed button')]\
        .find((b) => b.textContent === arguments[0]).click()";
    journey.script(press, &json!([speed])).map(drop)
}

fn figures(journey: &Journey, script: &str, arguments: &Value) -> Result<Vec<f64>> {
    let found = journey.script(script, arguments)?;
    Ok(found.as_array().context("no figures")?.iter().filter_map(Value::as_f64).collect())
}

/// The value below which `share` of them lie.
fn quantile(values: &[f64], percent: usize) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    let last = values.len().saturating_sub(1);
    values.get(last * percent / 100).copied().unwrap_or(0.0)
}

fn middle(values: &[f64]) -> f64 {
    quantile(values, 50)
}

fn say(what: &str, values: &[f64], budget: &str) {
    let (half, most) = (middle(values), quantile(values, 95));
    let budget = if budget.is_empty() { String::new() } else { format!("   (budget {budget})") };
    println!("{what:<44} {half:>7.1} ms, p95 {most:.1}{budget}");
}
