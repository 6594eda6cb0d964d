//! A lesson that is being written: its parts, its text, and check lines that its own solution
//! proves.

pub(crate) mod changes;
pub mod id;
pub(crate) mod names;
pub(crate) mod output_shape;
pub(crate) mod ran;
pub(crate) mod recipes;
pub(crate) mod sandbox;
pub mod write;

use crate::validation;
use api::Release;
use lesson::Lesson;
use lesson::format::diagnostic::{Diagnostic, Severity};
use lesson::player::{Player, State};
use lesson::script::transcript::{Entry, Transcript};
use locale::{Language, text};
use sandbox::Stage;
use std::collections::BTreeSet;
use support::Rc;
use terminal::Workbench;
use write::fence;

/// How long a step may take to pass after its solution.
const PATIENCE_MS: u64 = 60_000;
/// A condition that no command makes true: the step stays open.
pub(crate) const NEVER: &str = "ran \"(nunca)\"";

/// A lesson in parts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Draft {
    pub(crate) id: String,
    pub(crate) title: String,
    /// The lesson's language, if it is not the reader's.
    pub(crate) language: Option<Language>,
    /// As `cluster:` has it.
    pub(crate) cluster: String,
    pub(crate) release: Release,
    pub(crate) seed: u64,
    pub(crate) minutes: u32,
    /// The header says `clues: no`.
    pub(crate) is_mystery: bool,
    /// Markdown before the first step.
    pub(crate) intro: String,
    /// Machine, path, content.
    pub(crate) files: Vec<(String, String, String)>,
    pub(crate) setup: Vec<Entry>,
    pub(crate) steps: Vec<Step>,
    /// Markdown after the last step.
    pub(crate) closing: String,
}

/// A step in parts.
#[derive(Clone, Debug, Default)]
pub(crate) struct Step {
    pub(crate) heading: String,
    pub(crate) id: String,
    /// Markdown, with the blocks a reader sees.
    pub(crate) text: String,
    pub(crate) checks: Vec<String>,
    pub(crate) done: String,
    /// Markdown of each hint.
    pub(crate) hints: Vec<String>,
    pub(crate) solution: Vec<Entry>,
    /// Markdown that is read when it is done.
    pub(crate) after: String,
    /// The language of its labels, if it is not the reader's.
    pub(crate) language: Option<Language>,
}

impl Draft {
    /// The lesson's file.
    pub(crate) fn text(&self) -> String {
        let Self { id, title, cluster, release, seed, minutes, .. } = self;
        let title = title.replace('\n', " ");
        let lang = self.language.map_or(text!("draft.lang").read(), Language::tag);
        let clues = if self.is_mystery { "clues: no\n" } else { "" };
        let header = format!(
            "---\nid: {id}\ntitle: {title}\nlang: {lang}\ncluster: {cluster}\ndocker: {release}\n\
             seed: {seed}\nminutes: {minutes}\n{clues}---\n\n# {title}"
        );
        let mut parts = vec![header, self.intro.clone()];
        parts.extend(self.files.iter().map(write::file));
        if !self.setup.is_empty() {
            parts.push(fence("setup", &write::transcript(&self.setup)));
        }
        let mut bound = BTreeSet::new();
        for (number, step) in (1..).zip(&self.steps) {
            parts.push(step.section(number, &mut bound));
        }
        parts.push(self.closing.clone());
        paragraphs(&parts)
    }
}

/// The lesson of a text, and the errors of its first step that has any. A warning is no failure.
pub(crate) fn errors(file: &str, text: &str) -> (Lesson, Vec<Diagnostic>) {
    let errors = |found: &[Diagnostic]| -> Vec<Diagnostic> {
        found.iter().filter(|one| one.severity == Severity::Error).cloned().collect()
    };
    let (lesson, found) = Lesson::read(file, text);
    let mut found = errors(&found);
    if found.is_empty() {
        let mut validator =
            validation::Validator::new(file, &lesson, validation::Extent::WithoutTricks);
        while errors(validator.found()).is_empty() && validator.step() {}
        found = errors(validator.found());
    }
    (lesson, found)
}

/// The parts that hold anything, with an empty line between each two.
pub(crate) fn paragraphs(parts: &[String]) -> String {
    let filled = parts.iter().filter(|part| !part.trim().is_empty());
    let whole = Vec::from_iter(filled.map(|part| part.trim_matches('\n'))).join("\n\n");
    format!("{}\n", whole.trim_end())
}

impl Step {
    /// The step's part of a file. `bound` has the `let` lines of the steps before it.
    fn section(&self, number: usize, bound: &mut BTreeSet<String>) -> String {
        self.below(format!("## {number}. {}", self.heading), bound)
    }

    /// Like [`Self::section`], below this line.
    pub(crate) fn below(&self, heading: String, bound: &mut BTreeSet<String>) -> String {
        let mut parts = vec![heading, self.text.clone(), self.check(bound)];
        parts.extend(self.hints.iter().map(|hint| fence("hint", hint.trim_matches('\n'))));
        if !self.solution.is_empty() {
            parts.push(fence("solution", &write::transcript(&self.solution)));
        }
        parts.push(self.after.clone());
        paragraphs(&parts)
    }

    /// The first line that binds a service says that there is one; later ones only bind it.
    fn check(&self, bound: &mut BTreeSet<String>) -> String {
        let exists =
            text!(self.language.unwrap_or_else(Language::reader) => "draft.service-exists");
        let mut lines = vec![format!("step {}", self.id)];
        lines.extend(self.checks.iter().map(|line| {
            let service = line.starts_with("let ") && line.contains(" = service[");
            match line.strip_suffix("as \"\"").filter(|_| service && bound.insert(line.clone())) {
                Some(line) => format!("{line}as \"{exists}\""),
                None => line.clone(),
            }
        }));
        if !self.done.is_empty() {
            lines.push(format!("done {}", self.done));
        }
        fence("check", &lines.join("\n"))
    }
}

/// A lesson of one step with these lines, to be played on a workbench that is there already.
pub(crate) fn one_step(checks: &[String]) -> Lesson {
    let step = Step { id: "x".into(), checks: checks.to_vec(), ..Step::default() };
    // without a solution it would be no lesson to publish; it is none
    Lesson::read("", &format!("---\n---\n\n## x\n\n{}", step.check(&mut BTreeSet::new()))).0
}

impl Stage {
    /// Ends the open step, whose variables keep their objects, and begins one with these lines
    /// that stays open.
    pub(crate) fn go_on(&mut self, lines: &[String]) {
        let mut lesson = self.player().lesson().clone();
        let place = lesson.steps.len();
        lesson.steps.extend(one_step(&[lines, &[NEVER.to_owned()]].concat()).steps);
        let mut player = self.player().at_other(Rc::new(lesson));
        player.carry_to(place, self.workbench());
        *self = Self::at(self.workbench().clone(), player);
    }

    /// Begins a step that stays open, with these `let` lines: commands may name their variables.
    pub(crate) fn begin(&mut self, lets: &[String]) {
        let lines: Vec<String> = lets.iter().cloned().chain([NEVER.to_owned()]).collect();
        *self = Self::at(self.workbench().clone(), Player::new(Rc::new(one_step(&lines))));
    }
}

/// Of the `lines` proposed for a step, those that its solution makes true, so that it passes with
/// the last command and not before; and the workbench when it passed. `ran` are lines that this
/// command itself makes true.
pub(crate) fn proven(
    start: &Workbench,
    solution: &[Entry],
    lets: &[String],
    lines: Vec<String>,
    ran: &[String],
) -> (Vec<String>, Workbench) {
    let transcript = Transcript { entries: solution.to_vec() };
    let mut lines = lines;
    let typed = |lines: &[String]| ran.iter().any(|line| lines.contains(line));
    // each round leaves a line out or adds the last ones there are
    for _ in 0..=lines.len() + 1 {
        let all: Vec<String> = lets.iter().chain(&lines).cloned().collect();
        let stage = Stage::at(start.clone(), Player::new(Rc::new(one_step(&all))));
        let player = stage.player();
        let early = lines.is_empty() || player.finished();
        let run = (!early).then(|| validation::play(start, player, &transcript, PATIENCE_MS));
        match run {
            Some(run) if run.passed.is_some() && !run.is_early() => return (all, run.workbench),
            Some(run) if run.passed.is_none() => {
                let open: Vec<String> = (lets.len()..all.len())
                    .filter(|k| run.player.line(*k, &run.workbench).0 != State::Met)
                    .filter_map(|k| all.get(k).cloned())
                    .collect();
                lines.retain(|line| !open.contains(line));
                if open.is_empty() {
                    break;
                }
            }
            Some(_) | None if typed(&lines) => break,
            Some(_) | None => lines.extend(ran.iter().cloned()),
        }
    }
    let all: Vec<String> = lets.iter().chain(ran).cloned().collect();
    let player = Player::new(Rc::new(one_step(&all)));
    let run = validation::play(start, &player, &transcript, PATIENCE_MS);
    (all, run.workbench)
}

/// A first lesson that passes its validation, with notes on what to change.
#[must_use]
pub fn skeleton(id: &str, title: &str) -> String {
    let id = id::own_id(id);
    let title =
        if title.trim().is_empty() { text!("draft.skeleton-title").read() } else { title.trim() };
    skeleton_in(Language::reader())
        .replace(
            "MINHA-LICAO",
            if id.is_empty() { text!("page.file.my-lesson").read() } else { &id },
        )
        .replace("TITULO", &title.replace('\n', " "))
}

const fn skeleton_in(language: Language) -> &'static str {
    match language {
        Language::Portuguese => include_str!("skeleton.md"),
        Language::English => include_str!("skeleton.en.md"),
        Language::Spanish => include_str!("skeleton.es.md"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_skeleton_is_proven() {
        let text = skeleton("Minha Lição!", "Três réplicas");
        let lesson = Lesson::parse("x.md", &text).unwrap();
        assert_eq!((lesson.id.as_str(), lesson.title.as_str()), ("minha-licao", "Três réplicas"));
        for language in test_support::sweep::sample(1, Language::ALL) {
            let (lesson, mut found) =
                crate::lint::review("x.md", skeleton_in(*language), &|_| true);
            found.retain(|finding| finding.place.line != 2);
            found.extend(validation::validate("x.md", &lesson));
            assert!(found.is_empty(), "{found:?}");
            assert!(!lesson.setup.entries.is_empty() && !lesson.steps[1].asks.is_empty());
        }
    }
}
