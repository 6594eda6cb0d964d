//! What the page shows of kept work, for the journey that opens it and the program that keeps it.

/// What the page shows of a lesson: its step, the commands that failed, the last lines that Docker
/// printed. What the page itself says below an error does not count.
pub const SHOWN: &str = "
    const blocks = [...document.querySelectorAll('.block')];
    const failed = blocks.filter((b) => !['0', '', null].includes(b.getAttribute('data-exit')));
    const log = document.querySelector('[role=log]').innerText.split('\\n');
    const own = [...document.querySelectorAll('[data-meaning]')].map((e) => e.innerText);
    return {
        step: document.querySelector('[data-current-step]')?.dataset.currentStep ?? null,
        failed: failed.map((b) => b.innerText.split('\\n')[1] ?? ''),
        end: log.filter((line) => line.trim() && !own.includes(line)).slice(-16),
    };";

/// A script for whose promise the driver waits.
#[must_use]
pub fn waits(script: &str) -> String {
    format!("return (async function () {{ {script} }}).apply(null, arguments)")
}
