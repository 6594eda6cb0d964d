//! What the page shows of kept work, for the journey that opens it and the program that keeps it.

use serde_json::Value;
use std::path::Path;
use std::{fs, io};

/// What the page shows of a lesson: its step, the commands that failed, the last lines that Docker
/// printed. What the page itself says below an error does not count. A release may add notes, so
/// a note counts only if it is among the lines of the optional argument.
pub const SHOWN: &str = "
    const blocks = [...document.querySelectorAll('.block')];
    const failed = blocks.filter((b) => !['0', '', null].includes(b.getAttribute('data-exit')));
    const log = document.querySelector('[role=log]').innerText.split('\\n');
    const own = [...document.querySelectorAll('[data-meaning], [data-error-page]')]
        .map((e) => e.innerText);
    const notes = [...document.querySelectorAll('[role=log] [data-note]')].map((e) => e.innerText);
    own.push(...notes.filter((note) => !arguments[0]?.includes(note)));
    return {
        step: document.querySelector('[data-current-step]')?.dataset.currentStep ?? null,
        failed: failed.map((b) => b.innerText.split('\\n')[1] ?? ''),
        end: log.filter((line) => line.trim() && !own.includes(line)).slice(-16),
    };";

/// What an open recorder shows: the teacher's texts, and the check of each ticked sentence.
pub const RECORDED: &str = "
    const all = (css) => [...document.querySelectorAll(css)];
    return document.querySelector('.recorder') && {
        texts: all('.recorder textarea').map((field) => field.value),
        ticked: all('.take :checked').map((box) => box.closest('.choice').title),
    };";

/// The text of a file of the course in `tests/lessons/term`.
pub fn term_file(name: &str) -> io::Result<String> {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/term").join(name))
}

/// A script for whose promise the driver waits.
#[must_use]
pub fn waits(script: &str) -> String {
    format!("return (async function () {{ {script} }}).apply(null, arguments)")
}

/// Each key and value of what a browser held, in its small storage and in its database.
pub fn entries(kept: &mut Value) -> impl Iterator<Item = (&mut String, &mut String)> {
    let stores = kept.as_object_mut().into_iter().flat_map(|stores| stores.values_mut());
    stores.filter_map(Value::as_array_mut).flatten().filter_map(|entry| {
        let [Value::String(key), Value::String(value)] = entry.as_array_mut()?.as_mut_slice()
        else {
            return None;
        };
        Some((key, value))
    })
}
