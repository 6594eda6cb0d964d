//! Every lesson of the course in the page, from its first step to its last one: the page shows each
//! solution. Pictures of each step, on three screens and in both themes, go to `target/walk` for a
//! person to look at. `cargo xtask walk [--quick] [--lang TAG] [LESSON…]`; `--quick` takes one
//! picture a step. The maps of `docs/pt/slides` are made on the way, in `target/walk/slides`.
//!
//! A translation's pictures go to a folder of its own, and its walk fails at a line of Portuguese.

use anyhow::{Context, Result, ensure};
use e2e::key::ENTER;
use e2e::{Journey, Speed};
use serde_json::json;
use std::collections::BTreeSet;
use std::fs;
use std::io::{Write, stdout};
use std::path::Path;

/// The screens of which pictures are taken, each with the panes that it shows one at a time.
const SCREENS: [(u32, u32, &[&str]); 3] =
    [(1920, 1080, &["all"]), (390, 844, &["map", "terminal", "lesson"]), (1366, 650, &["all"])];

const OVERLAY: &str = "rede-overlay";

/// Steps whose map is a picture for slides: the lesson, the step's number, the picture's name.
const SLIDES: [(&str, u64, &str); 10] = [
    ("visita-guiada", 2, "servico-e-tarefas"),
    ("visita-guiada", 3, "malha-de-roteamento"),
    ("auto-recuperacao", 3, "no-desligado"),
    ("drain-e-pause", 1, "drain"),
    ("constraints", 2, "rotulos"),
    ("rolling-update", 2, "update-com-falha"),
    ("overlay-e-dns", 3, OVERLAY),
    ("os-dados-ficaram-para-tras", 2, "volumes"),
    ("primeira-stack", 6, "stack"),
    ("perder-o-quorum", 1, "sem-quorum"),
];

/// Waits until the page has been laid out and drawn.
const DRAWN: &str = "return (async () => { \
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame) })()";

/// All of the page's text, also what is folded away or only spoken.
const READ: &str = "const all = (css) => [...document.querySelectorAll(css)]; \
    return [document.body.innerText, ...all('details').map((it) => it.textContent), \
    ...all('[title], [aria-label], [alt]').map((it) => it.title || it.ariaLabel || it.alt), \
    ''].join('\\n')";

fn main() -> Result<()> {
    let (quick, mut wanted): (Vec<_>, Vec<_>) =
        std::env::args().skip(1).partition(|word| word == "--quick");
    let option = wanted.iter().position(|word| word == "--lang");
    let tag = option.and_then(|at| wanted.drain(at..wanted.len().min(at + 2)).nth(1));
    let tag = tag.filter(|tag| tag != "pt").unwrap_or_default();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let folder = root.join("target/walk").join(&tag);
    fs::create_dir_all(folder.join("slides"))?;
    let journey = Journey::start()?;
    // Else a theme that is being changed has the colours of both.
    journey.reduce_motion()?;
    journey.goto(&format!("?lang={tag}"))?;
    journey.wait_until("document.querySelector('[data-ready]')?.dataset.simulator === 'here'")?;
    journey.click("[data-lesson-menu]")?;
    journey.choose_route(1)?;
    let all = "return [...document.querySelectorAll('.home [data-open-lesson]')]\
        .map((item) => item.dataset.openLesson)";
    let mut all: Vec<String> = serde_json::from_value(journey.script(all, &json!([]))?)?;
    // The home lists neither these lessons nor the incidents on call.
    all.extend(["primeiro-servico.md", "servicos-em-uma-hora.md"].map(String::from));
    for file in fs::read_dir(root.join("lessons"))? {
        all.extend(file?.file_name().into_string().ok().filter(|it| it.starts_with("plantao-")));
    }
    let mut failed = Vec::new();
    for file in all.iter().filter(|f| wanted.is_empty() || wanted.iter().any(|w| f.contains(w))) {
        let walked =
            lesson(&journey, file, &folder, !quick.is_empty()).and_then(|(steps, read)| {
                fs::write(folder.join(file).with_extension("txt"), &read)?;
                let foreign: BTreeSet<&str> = read.lines().filter(|it| is_portuguese(it)).collect();
                ensure!(tag.is_empty() || foreign.is_empty(), "Portuguese: {foreign:#?}");
                Ok(steps)
            });
        match walked {
            Ok(steps) => writeln!(stdout(), "{file}: {steps} steps")?,
            Err(error) => {
                writeln!(stdout(), "{file}: {error:#}")?;
                failed.push(file.clone());
            }
        }
    }
    ensure!(failed.is_empty(), "not to their end: {failed:?}");
    Ok(())
}

/// Whether a line has a letter or a word that neither English nor Spanish has.
fn is_portuguese(line: &str) -> bool {
    const WORDS: [&str; 12] =
        ["é", "um", "uma", "em", "ao", "ou", "na", "sem", "mais", "foi", "seu", "sua"];
    // The buttons of the languages name them in their own words.
    let line = line.to_lowercase().replace("português", "");
    line.contains(['ã', 'õ', 'ç', 'ê', 'ô', 'â'])
        || line.split([' ', ',', '.', '"']).any(|word| WORDS.contains(&word))
}

/// Plays one; the number of its steps, and all that the page said at each.
fn lesson(journey: &Journey, file: &str, folder: &Path, quick: bool) -> Result<(u64, String)> {
    journey.viewport(1366, 650)?;
    let count = journey.open_lesson(file)?;
    let stem = file.trim_end_matches(".md");
    let mut read = String::new();
    for step in 0..count {
        let name = format!("{stem}-{}", step + 1);
        if !quick {
            fs::write(folder.join(format!("{name}-begins.png")), journey.picture()?)?;
        }
        journey.show_step(Speed::Tenfold).with_context(|| format!("step {}", step + 1))?;
        read += journey.script(READ, &json!([]))?.as_str().context("no text")?;
        if quick {
            fs::write(folder.join(format!("{name}.png")), journey.picture()?)?;
        } else {
            pictures(journey, folder, &name)?;
        }
        for (.., slide) in SLIDES.iter().filter(|s| (s.0, s.1) == (stem, step + 1)) {
            if *slide == OVERLAY {
                cross_overlay(journey)?;
            }
            fs::write(folder.join(format!("slides/{slide}.png")), journey.saved_slide("png")?)?;
        }
        journey.leave_step()?;
    }
    journey.wait_until("!!document.querySelector('[data-lesson-finished]')")?;
    fs::write(folder.join(format!("{stem}-end.png")), journey.picture()?)?;
    read += journey.script(READ, &json!([]))?.as_str().context("no text")?;
    let errors = journey.console_errors()?;
    ensure!(errors.is_empty(), "the console says: {errors:?}");
    Ok((count, read))
}

/// The map draws a network when a request crosses it, and no step of `overlay-e-dns` ends with one.
fn cross_overlay(journey: &Journey) -> Result<()> {
    let request = "docker exec $(docker ps -qf name=api) wget -qO- precos";
    journey.type_into("#prompt", &format!("{request}{ENTER}"))?;
    journey.wait_for_text("[role=log] .row", "RemoteAddr")
}

fn pictures(journey: &Journey, folder: &Path, name: &str) -> Result<()> {
    for (width, height, panes) in SCREENS {
        journey.viewport(width, height)?;
        for pane in panes {
            journey.activate(&format!("[data-open-tab={pane}]"))?;
            journey.script(DRAWN, &json!([]))?;
            for theme in ["dark", "light"] {
                journey.set_theme(theme)?;
                let file = folder.join(format!("{name}-{width}-{pane}-{theme}.png"));
                fs::write(file, journey.picture()?)?;
            }
        }
    }
    Ok(())
}
