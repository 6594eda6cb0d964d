//! The prompt edits as a plain `textarea` does, which is the oracle of these tests.

use crate::open;
use anyhow::{Result, ensure};
use e2e::key::{BACKSPACE, CONTROL, DELETE, END, ENTER, HOME, LEFT, RIGHT, SHIFT};
use e2e::{Browser, Journey};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;
use serde_json::json;

const EDITS_PER_LINE: usize = 14;
const WORDS: [&str; 8] = ["a", "aa", "ps", " ", " x ", "-", "--", "ção"];
const MOVES: [&[char]; 12] = [
    &[LEFT],
    &[RIGHT],
    &[HOME],
    &[END],
    &[CONTROL, LEFT],
    &[CONTROL, RIGHT],
    &[CONTROL, HOME],
    &[CONTROL, END],
    &[SHIFT, LEFT],
    &[SHIFT, RIGHT],
    &[SHIFT, HOME],
    &[CONTROL, SHIFT, LEFT],
];
const CHANGES: [&[char]; 6] = [
    &[BACKSPACE],
    &[DELETE],
    &[CONTROL, BACKSPACE],
    &[CONTROL, DELETE],
    &[CONTROL, 'x'],
    &[CONTROL, 'v'],
];

const ADD_ORACLE: &str = "const oracle = document.createElement('textarea'); \
    oracle.id = 'oracle'; oracle.style = 'position: fixed; top: 0; width: 90vw; z-index: 99'; \
    document.body.append(oracle)";

/// Chromium begins a new step of undo whenever any node leaves the page, which chance may cause.
const END_UNDO_GROUP: &str = "document.body.appendChild(new Text()).remove()";

/// The simulator hears each order late, and the test no longer waits for its answers.
const DELAY: &str = "const send = simulator.send; \
    simulator.send = (order) => setTimeout(send, 400, order.slice()); \
    document.documentElement.removeAttribute('data-unanswered'); \
    document.documentElement.toggleAttribute = () => false";

#[derive(Debug)]
enum Edit {
    Type(&'static str),
    Chord(&'static [char]),
    /// A finger drags the cursor or the handles of a selection.
    Select(usize, usize),
    /// A phone's keyboard composes a word, letter by letter.
    Compose(&'static str),
    /// It puts a suggestion in the place of these characters.
    Replace(usize, usize, &'static str),
}

fn pick<T: Copy>(choices: &[T], random: &mut Pcg32) -> T {
    choices[random.random_range(0..choices.len())]
}

impl Edit {
    fn draw(random: &mut Pcg32, length: usize, can_undo: bool) -> Self {
        let end = random.random_range(0..=length);
        let (start, word) = (random.random_range(0..=end), pick(&WORDS, random));
        let has_keyboard = Browser::wanted() == Browser::Chromium;
        match random.random_range(0..12) {
            0..=2 => Self::Chord(pick(&MOVES, random)),
            3..=5 => Self::Chord(pick(&CHANGES, random)),
            6 => Self::Select(end, end),
            7 => Self::Select(start, end),
            8 if has_keyboard => Self::Compose(word),
            9 if has_keyboard => Self::Replace(start, end, word),
            10 | 11 if can_undo => Self::Chord(&[CONTROL, 'z']),
            _ => Self::Type(word),
        }
    }

    fn apply(&self, journey: &Journey) -> Result<()> {
        journey.script(END_UNDO_GROUP, &json!([]))?;
        match *self {
            Self::Type(text) => journey.keys(text),
            Self::Chord(keys) => journey.chord(keys),
            Self::Select(start, end) => {
                let select = "document.activeElement.setSelectionRange(...arguments)";
                journey.script(select, &json!([start, end])).map(drop)
            }
            Self::Compose(word) => {
                for length in 1..=word.chars().count() {
                    journey.compose(&String::from_iter(word.chars().take(length)))?;
                }
                journey.commit(word)
            }
            Self::Replace(start, end, text) => {
                let word = json!({ "text": text, "selectionStart": 0, "selectionEnd": 0,
                    "replacementStart": start, "replacementEnd": end });
                journey.devtools("Input.imeSetComposition", &word)?;
                journey.commit(text)
            }
        }
    }
}

fn value(journey: &Journey) -> Result<String> {
    Ok(serde_json::from_value(journey.script("return document.activeElement.value", &json!([]))?)?)
}

/// Gives a field and the clipboard the same texts before each line.
fn begin(journey: &Journey, field: &str) -> Result<()> {
    journey.click(field)?;
    journey.keys("echo one twoCut")?;
    Edit::Select(12, 15).apply(journey)?;
    journey.chord(&[CONTROL, 'x'])
}

/// Draws and makes edits in the oracle. Each comes with the text that it has left.
fn ask_oracle(journey: &Journey, seed: u64) -> Result<Vec<(Edit, String)>> {
    let mut random = Pcg32::seed_from_u64(seed);
    journey.script(ADD_ORACLE, &json!([]))?;
    begin(journey, "#oracle")?;
    let (mut edits, mut text, mut has_changed) = (Vec::new(), value(journey)?, false);
    for _ in 0..EDITS_PER_LINE {
        // On an empty prompt Ctrl+Z undoes a command.
        let edit = Edit::draw(&mut random, text.chars().count(), has_changed && !text.is_empty());
        edit.apply(journey)?;
        let before = std::mem::replace(&mut text, value(journey)?);
        has_changed =
            text != before && matches!(edit, Edit::Chord(keys) if CHANGES.contains(&keys));
        edits.push((edit, text.clone()));
    }
    journey.script("document.querySelector('#oracle').remove()", &json!([]))?;
    Ok(edits)
}

fn compare(journey: &Journey, seed: u64, lines_run: usize) -> Result<()> {
    let edits = ask_oracle(journey, seed)?;
    begin(journey, "#prompt")?;
    let mut text = String::new();
    for (done, (edit, wanted)) in edits.iter().enumerate() {
        edit.apply(journey)?;
        text = value(journey)?;
        ensure!(
            text == *wanted,
            "seed {seed}: the prompt has {text:?} after {:?}",
            &edits[..=done]
        );
    }
    journey.chord(&[ENTER])?;
    let lines = "[...document.querySelectorAll('.block .k:last-child')]";
    journey.wait_until(&format!("{lines}.length > {lines_run}"))?;
    // The simulator's own block replaces the page's guess.
    journey.wait_until("!!document.querySelector('[data-busy=false]')")?;
    let run = journey.script(&format!("return {lines}.at(-1).textContent"), &json!([]))?;
    ensure!(run == text, "seed {seed}: Enter ran {run} after {edits:?}");
    Ok(())
}

fn compare_lines(is_late: bool) -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    if is_late {
        journey.script(DELAY, &json!([]))?;
    }
    let first = if is_late { 100 } else { 0 };
    for (lines_run, seed) in
        test_support::sweep::sample(3, first..first + 12).into_iter().enumerate()
    {
        compare(&journey, seed, lines_run)?;
    }
    Ok(())
}

#[test]
fn random_edits_give_the_text_of_a_textarea_and_enter_runs_it() -> Result<()> {
    compare_lines(false)
}

#[test]
fn random_edits_give_the_same_text_when_the_simulator_is_late() -> Result<()> {
    compare_lines(true)
}

fn paste(journey: &Journey, text: &str) -> Result<()> {
    journey.devtools("Input.insertText", &json!({ "text": text }))?;
    journey.settle();
    Ok(())
}

#[test]
fn a_long_line_is_deleted_at_once_and_a_long_paste_is_asked_about() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "?cluster=1 machine")?;
    crate::run(&journey, "echo antes", "antes")?;
    paste(&journey, &"x".repeat(100_000))?;
    journey.script("document.activeElement.select()", &json!([]))?;
    journey.keys(&BACKSPACE.to_string())?;
    crate::run(&journey, "echo depois", "depois")?;
    journey.keep_downloads()?;
    journey.click("[data-menu=share]")?;
    journey.click("[data-share=file]")?;
    let bytes = journey.offered_text()?.len();
    ensure!(bytes < 110_000, "the work has {bytes} bytes");

    journey.reload()?;
    crate::run(&journey, "echo de novo", "de novo")?;
    paste(&journey, &"x".repeat(200_001))?;
    journey.wait_for_text("[data-notice]", "200000 caracteres")?;
    journey.wait_until("document.activeElement.value === ''")?;
    journey.click("[data-notice] button")?;
    paste(&journey, &"echo linha | tr a-z A-Z\n".repeat(120))?;
    journey.wait_for_text("[data-long-paste]", "120 linhas")?;
    journey.screenshot("long-paste-phone", 360, 640)?;
    journey.screenshot("long-paste", 1366, 650)?;
    ensure!(!journey.text("[role=log]")?.contains("LINHA"), "the paste has run unasked");
    journey.click("[data-notice] [data-do]")?;
    journey.wait_for_text("[role=log] .row:not(.wrap)", "LINHA")
}
