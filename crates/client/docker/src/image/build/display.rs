//! The texts in which buildx shows a build: the block on a terminal, the warnings, and the excerpt
//! of a Dockerfile.

use super::progress::{Progress, Row};
use api::{BuildWarning, Lines, StepEnd, Timestamp};

const BUILDER: &str = "docker:default";
/// Rows of a block that is still drawn, and lines of output below a running step.
const HEIGHT: (usize, usize) = (22, 6);
/// A row whose title would have fewer columns is left out.
const NARROWEST: usize = 12;
const RULE: &str = "--------------------";

/// The Dockerfile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Source {
    pub(super) name: String,
    pub(super) text: String,
}

impl Source {
    /// These lines, marked, between their neighbours.
    pub(super) fn excerpt(&self, (first, last): Lines) -> String {
        let count = u32::try_from(self.text.split('\n').count()).unwrap_or(u32::MAX);
        let (mut from, mut to, mut room) = (first, last, if first == last { 4 } else { 2 });
        while room > 0 {
            room -= 1 + i32::from(from > 1) + i32::from(to < count);
            (from, to) = (from.saturating_sub(1).max(1), to.saturating_add(1).min(count));
        }
        let mut text = format!("{}:{first}\n{RULE}\n", self.name);
        let lines = (1..=to).zip(self.text.split('\n')).filter(|(number, _)| *number >= from);
        for (number, line) in lines {
            let mark = if (first..=last).contains(&number) { ">>>" } else { "   " };
            text += &format!(" {number:3} | {mark} {}\n", line.trim_end_matches('\r'));
        }
        text + RULE + "\n"
    }
}

/// `1.2s`.
pub(super) fn seconds(us: u64) -> String {
    let tenths = (us + 50_000) / 100_000;
    format!("{}.{}s", tenths / 10, tenths % 10)
}

/// `734B`, `1.04MB`.
fn size(bytes: u64) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "kB")];
    let Some((unit, name)) = units.into_iter().find(|(unit, _)| bytes >= *unit) else {
        return format!("{bytes}B");
    };
    let hundredths = (bytes + unit / 200) / (unit / 100);
    format!("{}.{:02}{name}", hundredths / 100, hundredths % 100)
}

/// A row's bytes with a blank in front, if it counts any.
fn amount(row: &Row) -> String {
    match row.bytes {
        (0, 0) => String::new(),
        (current, 0) => format!(" {}", size(current)),
        (current, total) => format!(" {} / {}", size(current), size(total)),
    }
}

/// The plain line of a part that is done.
pub(super) fn plain_part(part: &Row, now: Timestamp) -> String {
    let us = part.took(now);
    let time = if us > 10_000 { format!(" {}", seconds(us)) } else { String::new() };
    format!("{}{}{time} done", part.name, amount(part))
}

/// A line of output behind its time, which has four digits.
pub(super) fn logged((us, text): &(u64, String)) -> String {
    let (whole, ms) = (us / 1_000_000, us / 1_000 % 1_000);
    match whole {
        ..10 => format!("{whole}.{ms:03} {text}"),
        10..100 => format!("{whole}.{:02} {text}", ms / 10),
        100.. => format!("{whole}.{} {text}", ms / 100),
    }
}

fn cut(text: &str, width: usize) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).take(width).collect()
}

/// The columns of a line. The last one of the terminal stays free.
fn width(columns: u32) -> usize {
    if columns == 0 { 79 } else { columns.min(1_000) as usize - 1 }
}

fn heading(us: u64, (done, all): (usize, usize), finished: bool, width: usize) -> String {
    let state = if finished { "FINISHED" } else { "" };
    let left = format!("[+] Building {} ({done}/{all}) {state}", seconds(us));
    let room = width.saturating_sub(BUILDER.len() + 1);
    cut(&format!("{left:room$} {BUILDER}"), width + 1)
}

/// The block of a build that has ended before its first step.
pub(super) fn nothing_yet(columns: u32) -> String {
    heading(0, (0, 0), false, width(columns))
}

/// A row with its time at the right edge. The title gives way, not the bytes behind it.
fn row(title: &str, amount: &str, us: u64, width: usize) -> Option<String> {
    let time = seconds(us);
    let room = width.checked_sub(" => ".len() + time.len() + 2)?;
    let amount = if room >= NARROWEST + amount.len() { amount } else { "" };
    let left = cut(title, room - amount.len()) + amount;
    (room >= NARROWEST).then(|| format!(" => {left:room$}  {time}"))
}

fn short(warning: &BuildWarning) -> String {
    format!("{}: {} (line {})", warning.rule, warning.text, warning.lines.0)
}

/// The block on a terminal. Only the `last` one has all its rows.
pub(super) fn block(build: &Progress, now: Timestamp, columns: u32, last: bool) -> Vec<String> {
    let (width, mut rows) = (width(columns), Vec::new());
    let hidden = if last { 0 } else { build.steps.len().saturating_sub(HEIGHT.0) };
    for (at, step) in build.steps.iter().enumerate().skip(hidden) {
        let state = match &step.ended {
            Some((_, StepEnd::Cached)) => "CACHED ",
            Some((_, StepEnd::Canceled)) => "CANCELED ",
            Some((_, StepEnd::Error(_))) => "ERROR ",
            Some((_, StepEnd::Done)) | None => "",
        };
        rows.extend(row(&format!("{state}{}", step.name), "", step.took(now), width));
        for part in &step.parts {
            rows.extend(row(&format!("=> {}", part.name), &amount(part), part.took(now), width));
        }
        for warning in build.warnings.iter().filter(|_| at == 0 && !build.check) {
            rows.extend(row(&format!("WARN: {}", short(warning)), "", step.took(now), width));
        }
        if step.ended.is_none() {
            let newest = build.log.iter().skip(build.log.len().saturating_sub(HEIGHT.1));
            let newest = newest.filter(|(_, text)| !text.trim().is_empty());
            rows.extend(newest.map(|(_, text)| cut(&format!(" => => # {text}"), width)));
        }
    }
    if !last {
        rows.drain(..rows.len().saturating_sub(HEIGHT.0));
    }
    let done = build.steps.iter().filter(|step| step.ended.is_some()).count();
    let all = build.steps.len().max(build.planned as usize);
    let us = build.steps.first().map_or(0, |first| now.0.saturating_sub(first.began.0));
    rows.insert(0, heading(us, (done, all), last && done == all, width));
    rows
}

/// The step that has failed, with its last output.
pub(super) fn failed_step(build: &Progress) -> String {
    let failed = |step: &&Row| matches!(step.ended, Some((_, StepEnd::Error(_))));
    let Some(step) = build.steps.last().filter(failed) else { return String::new() };
    let log: String = build.log.iter().map(|line| logged(line) + "\n").collect();
    format!("------\n > {}:\n{log}------\n", step.name)
}

/// The page of a rule: `JSONArgsRecommended` is at `json-args-recommended`.
fn address(rule: &str) -> String {
    let mut name = String::new();
    for letter in rule.replace("JSON", "Json").chars() {
        name.extend((letter.is_ascii_uppercase() && !name.is_empty()).then_some('-'));
        name.push(letter.to_ascii_lowercase());
    }
    format!("https://docs.docker.com/go/dockerfile/rule/{name}/")
}

fn by_line(build: &Progress) -> Vec<&BuildWarning> {
    let mut all: Vec<&BuildWarning> = build.warnings.iter().collect();
    all.sort_by_key(|warning| warning.lines.0);
    all
}

/// The warnings below a build.
pub(super) fn warnings(build: &Progress) -> String {
    let hint = if build.debug { "" } else { " (use docker --debug to expand)" };
    let mut text = match build.warnings.len() {
        0 => return String::new(),
        1 => format!("\n 1 warning found{hint}:\n"),
        count => format!("\n {count} warnings found{hint}:\n"),
    };
    for warning in by_line(build) {
        text += &format!(" - {}\n", short(warning));
        if build.debug {
            let (page, excerpt) = (address(&warning.rule), build.source.excerpt(warning.lines));
            text += &format!("{}\nMore info: {page}\n{excerpt}\n", warning.about);
        }
    }
    text
}

/// The answer of `--check`.
pub(super) fn checked(build: &Progress) -> String {
    let mut text = match build.warnings.len() {
        0 => "Check complete, no warnings found.\n".to_owned(),
        1 => "Check complete, 1 warning has been found!\n".to_owned(),
        count => format!("Check complete, {count} warnings have been found!\n"),
    };
    for BuildWarning { rule, text: said, lines, .. } in by_line(build) {
        let excerpt = build.source.excerpt(*lines);
        text += &format!("\nWARNING: {rule} - {}\n{said}\n{excerpt}", address(rule));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_fills_its_terminal_and_never_wraps() {
        let title = "[2/3] RUN apk add --no-cache ação curl";
        for columns in 1..130 {
            let (time, width) = (123_400_000, width(columns));
            assert!(heading(time, (10, 12), true, width).chars().count() <= columns as usize);
            let line = row(title, " 1.04MB / 1.04MB", time, width);
            assert_eq!(line.map(|line| line.chars().count()), (columns >= 25).then_some(width));
        }
    }

    #[test]
    fn a_phone_cuts_the_title_and_keeps_the_time() {
        let line = row("[2/3] RUN apk add --no-cache curl", "", 1_250_000, width(36));
        assert_eq!(line.as_deref(), Some(" => [2/3] RUN apk add --no-ca  1.3s"));
    }
}
