//! The comments that a fix leaves above a service whose data it could strand. Every later report
//! repeats them, until the person deletes them.

use crate::read::setup::Declared;
use crate::report::Reminder;

const MARK: &str = "# Enxame: ";

/// The index of a service's first line, if the text has that service.
fn line_of(text: &str, service: &str) -> Option<usize> {
    let (depth, line) = yaml::edit::line_of(text, &["services", service]);
    (depth == 2).then_some(line as usize - 1)
}

/// The text with a reminder above its service. JSON has no comments.
pub(super) fn add(text: &str, reminder: &Reminder) -> Option<String> {
    let at = line_of(text, &reminder.service).filter(|_| !text.trim_start().starts_with('{'))?;
    let mut lines = Vec::from_iter(text.split_inclusive('\n'));
    let indent = &lines[at][..lines[at].len() - lines[at].trim_start_matches(' ').len()];
    let end = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let comment = format!("{indent}{MARK}{}{end}", reminder.text);
    lines.insert(at, &comment);
    Some(lines.concat())
}

/// The reminders that stand above a service.
pub(crate) fn of(service: &Declared) -> Vec<&str> {
    let mut all = Vec::new();
    for source in service.stack.given.sources.iter().filter(|it| it.text.contains(MARK)) {
        let at = line_of(&source.text, &service.key).unwrap_or_default();
        let above = Vec::from_iter(source.text.lines().take(at)).into_iter().rev();
        let first = all.len();
        all.extend(above.map_while(|line| line.trim().strip_prefix(MARK)));
        all[first..].reverse();
    }
    all
}
