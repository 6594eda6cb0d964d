//! Changes of the files that a person keeps on the machines.

use super::Weight::{self, Detail, Optional};
use super::{Findings, Pair};
use crate::draft::write::{around, selector, short_line, value};
use lesson::checks::condition::Kind;
use lesson::checks::facts::Fact;
use locale::say;

/// A clone or an archive brings more files than anybody wants to read about.
const MAX_FILES: usize = 4;
/// So many new lines of one file are told.
const MAX_LINES: usize = 8;

/// Programs keep their own files in folders with these names.
const OF_PROGRAMS: [&str; 6] = ["/var/", "/run/", "/proc/", "/usr/", "/.docker/", "/.git/"];

impl Findings<'_> {
    /// A line about what runs accepts more right ways than one about what is written. So files are
    /// suggested only where nothing else has changed.
    pub(super) fn files(&mut self) {
        let weight = if self.found.is_empty() { Detail } else { Optional };
        let mut edited = self.paired(Kind::File).pairs;
        edited.retain(|file| is_personal(&file.new) && file.was("code") != file.new.field("code"));
        // A new machine brings its own files.
        let view = self.before.view();
        edited.retain(|file| {
            file.new.field("node").is_some_and(|node| view.machine(&node).is_some())
        });
        for file in edited.iter().take(MAX_FILES) {
            self.edited_file(file, weight);
        }
        for file in self.paired(Kind::File).gone.into_iter().filter(is_personal).take(MAX_FILES) {
            let sentence = say!("draft.gone", subject = subject(&file));
            self.add(weight, format!("{} count == 0", selector(&file)), sentence);
        }
    }

    fn edited_file(&mut self, file: &Pair<'_>, weight: Weight) {
        let name = selector(&file.new);
        let subject = subject(&file.new);
        let now = file.new.field("code").unwrap_or_default();
        let lines = new_lines(&now, &file.was("code").unwrap_or_default());
        if file.old.is_none() {
            self.add(weight, format!("{name} exists"), say!("draft.exists", subject));
        } else if lines.is_empty() {
            self.shortened_file(file, weight);
        }
        for text in lines {
            // Quotes are the student's choice.
            let glob = around(text.replace(['"', '\''], "*").trim_matches('*'));
            self.add(weight, format!("{name} code ~ {glob}"), say!("draft.holds", subject, text));
        }
    }

    fn shortened_file(&mut self, file: &Pair<'_>, weight: Weight) {
        let subject = subject(&file.new);
        let was = file.was("code").unwrap_or_default();
        let removed = new_lines(&was, &file.new.field("code").unwrap_or_default());
        if removed.is_empty() {
            let condition = format!("{} code changed", selector(&file.new));
            self.add(weight, condition, say!("draft.edited", subject));
        }
        let node = file.new.field("node").unwrap_or_default();
        let chosen = format!("name == {}, node == {node}", value(&file.new.name));
        for text in removed {
            let condition = format!("file[{chosen}, code ~ {}] count == 0", around(text));
            self.add(weight, condition, say!("draft.holds-no-more", subject, text));
        }
    }
}

/// The new lines of a text that have a value in them.
fn new_lines<'t>(now: &'t str, was: &str) -> Vec<&'t str> {
    let lines = now.lines().filter_map(short_line).map(|line| line.trim_start_matches("- "));
    let telling = lines.filter(|line| !line.ends_with(':') && !line.starts_with("version:"));
    telling.filter(|line| !was.contains(line)).take(MAX_LINES).collect()
}

fn is_personal(file: &Fact<'_>) -> bool {
    OF_PROGRAMS.iter().all(|folder| !file.name.contains(folder))
}

fn subject(file: &Fact<'_>) -> String {
    say!("draft.the.file", path = file.name, node = file.field("node").unwrap_or_default())
}
