//! Quotes the reason for which a command failed.

use locale::{Tongue, say};
use shell::Finished;

/// The sentence that quotes an error which no rule knows.
pub(crate) fn failure(last: &Finished, tongue: Tongue) -> Option<String> {
    if telling_note(last) == Some(&api::note!("note.word.already-so")) {
        return Some(say!(tongue => "coach.already-so") + " ");
    }
    let why = reason(last, tongue)?;
    Some(say!(tongue => "coach.failed", why) + " ")
}

/// Why a command failed, in the lab's words or else in its own.
pub(crate) fn reason(last: &Finished, tongue: Tongue) -> Option<String> {
    telling_note(last).map(|note| note.worded(&tongue.wording())).or_else(|| refusal(last))
}

fn telling_note(last: &Finished) -> Option<&api::Note> {
    last.notes.last().filter(|note| note.is_refusal() || last.stderr.is_empty())
}

/// The reason in what a failed command wrote, without what the daemon puts before it.
fn refusal(finished: &Finished) -> Option<String> {
    // what docker tells on its way to the error
    let on_the_way = |line: &str| {
        line.starts_with("Unable to find image")
            || line.starts_with("Ignoring ")
            || line.contains(" --detach=false ")
            || line.split_once(": ").is_some_and(|(before, after)| {
                matches!(before, "Digest" | "Status") || after.starts_with("Pull")
            })
    };
    let lines = finished.stderr.lines().filter(|line| !line.trim().is_empty());
    let mut lines = lines.filter(|line| !on_the_way(line));
    let line = lines.clone().find(|line| line.contains("rror")).or_else(|| lines.next());
    let line = line?;
    let line = ["desc = ", "from daemon: ", "Error: "]
        .iter()
        .find_map(|before| line.rsplit_once(before))
        .map_or(line, |(_, reason)| reason);
    Some(line.trim().trim_end_matches('.').to_owned())
}
