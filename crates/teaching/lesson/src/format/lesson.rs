//! A lesson file as a value: front matter, steps, blocks. Reads and lints; plays nothing.

use crate::checks::condition::{Check, Condition, Line, Rule};
use crate::format::ask::Ask;
use crate::format::attached;
use crate::format::blocks::{Source, finish, take};
use crate::format::diagnostic::{Diagnostic, Findings, Severity};
use crate::format::draw::{self, Draw, Drawn};
use crate::format::header::front_matter;
use crate::format::markdown::{Block, sections};
use crate::format::saved::as_meant;
use crate::format::scope::{self, Scope, Scoped};
use crate::format::show::Show;
use crate::format::traffic::Switch;
use crate::format::{exam, names, outline, sealed};
use crate::script::transcript::{Action, Entry, Transcript, Verb};
use crate::{Cluster, Position};
use api::Release;
use lesson_text::header::Mode;
use locale::say;
use std::collections::{BTreeMap, BTreeSet};

/// A whole lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lesson {
    /// `id` of the front matter.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Language tag.
    pub lang: String,
    /// The machines it starts with.
    pub cluster: Cluster,
    /// The line of the `cluster` key.
    pub cluster_line: u32,
    /// The Docker on those machines.
    pub release: Release,
    /// The seed; absent (`livre`): a new one per learner.
    pub seed: Option<u64>,
    /// The values that are drawn for each learner.
    pub draws: Vec<Draw>,
    /// The values with which this lesson was read.
    pub drawn: Vec<Drawn>,
    /// The file's text, where another seed makes another lesson of it.
    pub source: Option<String>,
    /// `clues: no`: the coach leaves it to the learner to find what is wrong with the cluster.
    pub is_mystery: bool,
    /// What the header's `exam` makes of it.
    pub mode: Mode,
    /// It was made by [`edition`](super::edition), and lacks what only the teacher may read.
    pub is_student_edition: bool,
    /// Real minutes in which the steps are to be passed.
    pub limit: Option<u32>,
    /// Lessons recommended before.
    pub requires: Vec<String>,
    /// Minutes it takes, as the author thinks.
    pub minutes: u32,
    /// Parts of the page that the lesson needs from its start.
    pub show: Vec<Show>,
    /// Blocks before the first step.
    pub intro: Vec<Block>,
    /// The text behind the last step's check. A learner sees it once all steps are passed.
    pub closing: Vec<Block>,
    /// Files laid down before `setup`: machine, path, content.
    pub files: Vec<(String, String, String)>,
    /// The line that names each of the files.
    pub file_lines: Vec<u32>,
    /// Runs once, hidden.
    pub setup: Transcript,
    /// The steps.
    pub steps: Vec<Step>,
}

/// One step.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    /// The `##` heading.
    pub heading: String,
    /// The step's text, without the blocks that are not for reading.
    pub body: Vec<Block>,
    /// The conditions that must come true.
    pub check: Check,
    /// In an exam that is being graded, the lines that judge the answers when the step ends.
    pub key: Vec<Line>,
    /// The step's own feedback.
    pub feedback: Vec<Rule>,
    /// Hints, weakest first: Markdown blocks.
    pub hints: Vec<Vec<Block>>,
    /// Ways through; the first is shown.
    pub solutions: Vec<Transcript>,
    /// The commands of the `console` blocks in the text.
    pub console: Transcript,
    /// The commands that can be clicked elsewhere: in hints, and before the first step.
    pub hinted: Vec<Entry>,
    /// Ways that must not pass.
    pub wrong: Vec<Transcript>,
    /// Questions.
    pub asks: Vec<Ask>,
    /// What happens to steady traffic when the step begins.
    pub traffic: Option<Switch>,
    /// Where its heading stands.
    pub place: Position,
    /// Blocks of the body that come before the check.
    pub before_check: usize,
}

/// The time to pass that a step has if none of its lines names one.
const USUAL_PATIENCE_MS: u64 = 60_000;

impl Step {
    /// How long the step may take to pass after its solution, in milliseconds.
    #[must_use]
    pub fn patience_ms(&self) -> u64 {
        let named = self.check.lines.iter().filter_map(|line| {
            [line.mode.within_ms, line.mode.stable_ms]
                .into_iter()
                .flatten()
                .reduce(u64::saturating_add)
        });
        named.max().unwrap_or(USUAL_PATIENCE_MS).max(1000)
    }

    /// The conditions of its check, its rules and its questions.
    pub fn conditions(&self) -> impl Iterator<Item = &Condition> {
        let rules = self.feedback.iter().chain(self.asks.iter().flat_map(|ask| &ask.outcomes));
        let checked = self.check.lines.iter().flat_map(|line| &line.conditions);
        checked.chain(rules.flat_map(|rule| &rule.when))
    }
}

/// The block in which the importer leaves a command that changes the cluster and became no step.
pub const UNRESOLVED: &str = "unresolved";

/// Variables that need no `let`.
pub(crate) const FREE: [&str; 3] = ["swarm", "worker_token", "manager_token"];

impl Lesson {
    /// True of the teacher's text and of the student edition.
    #[must_use]
    pub fn is_exam(&self) -> bool {
        self.mode == Mode::Exam
    }

    /// Whether students must get its student edition instead.
    #[must_use]
    pub fn is_teachers_only(&self) -> bool {
        self.mode != Mode::Practice && !self.is_student_edition
    }

    /// A `done` text or a rule's message as a student with these answers can read it. It is empty
    /// while a homework's answers do not open it.
    #[must_use]
    pub fn unsealed(&self, message: &str, answers: &BTreeMap<String, String>) -> String {
        if !self.is_student_edition || !sealed::is_sealed(message) {
            return message.to_owned();
        }
        draw::put(&sealed::open(message, answers).unwrap_or_default(), &self.drawn)
    }

    /// A lesson with a par: what its lines count, they count from the end of `setup`. A mystery
    /// with a `never answer` line is one too, so that a wrong guess is marked and blocks nothing.
    #[must_use]
    pub fn is_challenge(&self) -> bool {
        let minds = |line: &Line| line.mode.never && line.judges_answer();
        let mut lines = self.steps.iter().flat_map(|step| &step.check.lines);
        lines.any(|line| line.is_par() || self.is_mystery && minds(line))
    }

    /// The machines of the cluster, and those that a transcript adds.
    #[must_use]
    pub fn machines(&self) -> Vec<&str> {
        let ways = self.steps.iter().flat_map(|step| step.solutions.iter().chain(&step.wrong));
        let added = ways.chain([&self.setup]).flat_map(|way| &way.entries).filter_map(|entry| {
            let Action::Verb(Verb::Add(machine)) = &entry.action else { return None };
            Some(machine)
        });
        let mut all: Vec<&str> = Vec::new();
        for machine in self.cluster.machines.iter().chain(added) {
            if !all.contains(&machine.as_str()) {
                all.push(machine);
            }
        }
        all
    }

    /// The variables that references in the lesson's text may name.
    pub(crate) fn variables(&self) -> BTreeSet<&str> {
        let lines = self.steps.iter().flat_map(|step| &step.check.lines);
        let bound = lines.flat_map(|line| &line.conditions).filter_map(Condition::binding);
        bound.map(|(var, _)| var).chain(FREE).collect()
    }

    /// Reads a lesson file.
    ///
    /// # Errors
    /// All findings, if one of them is an error.
    pub fn parse(file: &str, text: &str) -> Result<Self, Vec<Diagnostic>> {
        let (lesson, findings) = Self::read(file, text);
        if findings.iter().any(|d| d.severity == Severity::Error) {
            return Err(findings);
        }
        Ok(lesson)
    }

    /// Reads a lesson file as far as it can be read, with the findings of all its setups. Its
    /// drawn values are those of the seed 1.
    #[must_use]
    pub fn read(file: &str, text: &str) -> (Self, Vec<Diagnostic>) {
        let (lesson, mut found) = Self::read_drawn(file, text, 1);
        for seed in lesson.setups().into_iter().skip(1) {
            let (other, more) = Self::read_drawn(file, text, seed);
            other.add_findings(&mut found, more);
        }
        (lesson, found)
    }

    /// Only what the header of a file says.
    #[must_use]
    pub fn header(text: &str) -> Self {
        let mut lesson = Self::default();
        front_matter(&as_meant(text), &mut lesson, &mut Findings::new(""));
        lesson
    }

    /// The lesson with the values that a learner's seed draws.
    #[must_use]
    pub fn for_seed(&self, seed: u64) -> Self {
        self.source.as_ref().map_or_else(|| self.clone(), |text| Self::read_drawn("", text, seed).0)
    }

    /// Seeds that together give every setup. The first is 1.
    #[must_use]
    pub fn setups(&self) -> Vec<u64> {
        draw::covering(self.draws.iter().filter(|draw| draw.is_setup))
    }

    /// Adds findings about this draw to those of other draws. A new one names its values.
    pub fn add_findings(&self, all: &mut Vec<Diagnostic>, more: Vec<Diagnostic>) {
        for mut new in more {
            if all.iter().all(|old| (old.place.line, old.code) != (new.place.line, new.code)) {
                let values = draw::worded(&self.drawn);
                new.message = say!("finding.draw.with", message = new.message, values);
                all.push(new);
            }
        }
    }

    fn read_drawn(file: &str, whole: &str, seed: u64) -> (Self, Vec<Diagnostic>) {
        let mut found = Findings::new(file);
        let mut lesson = Self::default();
        let (text, attached) = attached::split(whole);
        let mut text = as_meant(text);
        let Some(offset) = front_matter(&text, &mut lesson, &mut found) else {
            return (lesson, found.finish());
        };
        if !lesson.draws.is_empty() {
            draw::lint(&text, &mut lesson.draws, &mut found);
            let drawn = draw::values(&lesson.draws, seed);
            text = draw::filled(&text, &drawn);
            if text.len() > support::MAX_EXPANDED {
                let message = say!("finding.draw.too-large", most = support::MAX_EXPANDED >> 20);
                found.error(lesson.draws[0].place, "E127", message, "");
                return (lesson, found.finish());
            }
            (lesson.drawn, lesson.source) = (drawn, Some(whole.to_owned()));
        }
        let text = &text;
        let (title, sections) = sections(text.get(offset..).unwrap_or(""), &attached);
        let source = Source::new(text, offset, attached);
        if lesson.title.is_empty() {
            lesson.title = title;
        }
        let (mut early, mut clicked) = (Vec::new(), Vec::new());
        let (mut scoped, mut for_all) = (Vec::new(), Vec::new());
        let mut first_traffic = None;
        for (index, section) in sections.into_iter().enumerate() {
            let mut step = Step {
                heading: section.heading,
                place: source.place(section.at),
                ..Step::default()
            };
            for block in section.blocks {
                take(block, &mut step, &mut lesson, &mut scoped, &source, &mut found);
            }
            // a question before the first step is asked with it
            step.asks.splice(0..0, std::mem::take(&mut early));
            if index == 0 && step.check.id.is_empty() {
                lesson.intro = step.body;
                clicked = step.console.entries;
                for_all = step.feedback;
                first_traffic = step.traffic;
                early = step.asks;
                early.iter_mut().for_each(|ask| ask.after = 0);
            } else {
                step.hinted.append(&mut clicked);
                step.traffic = step.traffic.or(first_traffic.take());
                finish(step, &mut lesson, &mut found);
            }
        }
        // A step that could not be read may be the one that a `step` line names.
        if !found.has_errors() {
            scoped.push((Scope::default(), Scoped::Rules(for_all)));
            scope::deal(scoped, &mut lesson.steps, &mut found);
        }
        for Step { asks, check, .. } in &mut lesson.steps {
            for ask in asks.iter_mut().filter(|ask| ask.pick.is_some()) {
                ask.draw(check, seed);
                lesson.source.get_or_insert_with(|| whole.to_owned());
            }
        }
        // A line's message answers any wrong answer, so it is sealed without a key.
        let mut steps = std::mem::take(&mut lesson.steps);
        for line in steps.iter_mut().flat_map(|step| &mut step.check.lines) {
            line.message = lesson.unsealed(&line.message, &BTreeMap::new());
        }
        lesson.steps = steps;
        if lesson.is_exam() && lesson.is_student_edition {
            exam::lint(&lesson, &mut found);
        }
        if let Some(last) = lesson.steps.last_mut() {
            // commands after the check still belong to the step
            let shown = last.body.iter().rposition(|block| matches!(block, Block::Fence { .. }));
            let from = last.before_check.max(shown.map_or(0, |at| at + 1));
            lesson.closing = last.body.split_off(from.min(last.body.len()));
        }
        if lesson.steps.is_empty() && !found.has_errors() {
            let help = say!("finding.step.none.help");
            found.error(Position::of(1), "E112", say!("finding.step.none"), help);
        }
        // A line that could not be read may have defined the names that seem to be missing.
        if !found.has_errors() {
            names::lint(&lesson, &mut found);
        }
        if found.has_errors() {
            let mut cause = Findings::new(file);
            outline::look(text, &mut cause);
            if cause.has_errors() {
                found = cause;
            }
        }
        (lesson, found.finish())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const EXAMPLE: &str = "---\nid: x\ntitle: X\ncluster: 1 manager, 2 workers  # três\nseed: 7\n\
        ---\n\n# X\n\nIntro.\n\n## 1. Um\n\nOi.\n\n```console\nroot@node2 $ docker ps\n```\n\n\
        ```check\nstep um\nran \"docker ps*\" on worker -> Rode.\n```\n\n<details markdown>\
        <summary>Dica 1</summary>\n\nVeja.\n\n</details>\n";

    #[test]
    fn a_lesson_is_read_whole() {
        let lesson = Lesson::parse("x.md", EXAMPLE).unwrap();
        assert_eq!(lesson.cluster.machines, ["node1", "node2", "node3"]);
        assert_eq!((lesson.cluster.managers, lesson.seed), (1, Some(7)));
        assert_eq!(lesson.steps.len(), 1);
        let step = &lesson.steps[0];
        assert_eq!((step.hints.len(), step.solutions.len()), (1, 1));
        assert_eq!(step.check.lines[0].place, Position { line: 22, column: 1 });
    }

    #[test]
    fn slips_are_named_with_their_place() {
        let broken = EXAMPLE
            .replace("```check\n", "```check um\n")
            .replace("node2 $", "node9 $")
            .replace("seed: 7", "sed: 7");
        let found = Lesson::parse("x.md", &broken).unwrap_err();
        let texts: Vec<String> = found.iter().map(ToString::to_string).collect();
        assert!(texts.iter().any(|t| t.starts_with("x.md:5:1: W402")), "{texts:?}");
        assert!(texts.iter().any(|t| t.starts_with("x.md:20:9: E008")), "{texts:?}");
    }

    #[test]
    fn a_hint_block_is_one_hint_or_one_for_each_item_of_its_list() {
        let more = "```hint\n1. Um.\n2. Dois.\n```\n````hint\nTrês:\n\n```console\n\
                    root@node1 $ ls\n```\n````\n";
        let step = Lesson::parse("x.md", &[EXAMPLE, "\n", more].concat()).unwrap().steps.remove(0);
        assert_eq!(step.hints.iter().map(Vec::len).collect::<Vec<_>>(), [1, 1, 1, 2]);
        assert_eq!(step.hinted[0].place.line, 39);
    }

    #[test]
    fn a_step_has_its_own_rules_then_those_that_name_it_then_those_of_the_whole_lesson() {
        let rule = |head, text| format!("```feedback\n{head}when lost leader -> {text}\n```\n");
        let step = |id| format!("## {id}\n```check\nstep {id}\n```\n```solution\n```\n");
        let end = "```wrong\nstep a\n@settle\nstep *\n@settle\n```\n";
        let text = [
            "---\nid: x\ncluster: 1 machine\n---\n",
            &rule("", "all"),
            &step("a"),
            &step("b"),
            &rule("step a, b\n", "named"),
            &rule("", "own"),
            end,
        ]
        .concat();
        let lesson = Lesson::parse("x.md", &text).unwrap();
        let texts = |k: usize| lesson.steps[k].feedback.iter().map(|rule| rule.text.as_str());
        assert!(texts(0).eq(["named", "all"]) && texts(1).eq(["own", "named", "all"]));
        assert_eq!([lesson.steps[0].wrong.len(), lesson.steps[1].wrong.len()], [2, 1]);
        let found = Lesson::parse("x.md", &text.replace("a, b", "a, c")).unwrap_err();
        assert_eq!((found[0].code, found[0].place.line), ("E117", 21));
    }

    #[test]
    fn a_mistake_in_any_setup_is_found_and_names_its_draw() {
        let text = EXAMPLE.replace("seed: 7", "draw:\n  caso: [a, b, c, d]\nseed: 7");
        for value in ["a", "b", "c", "d"] {
            let broken = format!("{text}\n```setup\nif caso == {value}\n@nada\n```\n");
            assert_eq!(Lesson::parse("x.md", &broken).unwrap_err()[0].code, "E110", "{value}");
        }
    }

    #[test]
    fn clusters() {
        assert_eq!(Cluster::parse("5 machines").unwrap().managers, 0);
        let named = Cluster::parse("3 managers, 2 workers").unwrap();
        assert_eq!(named.machines[3], "worker1");
        let nodes = Cluster::parse("3 managers, 2 workers as node").unwrap();
        assert_eq!(nodes.machines[4], "node5");
        assert_eq!(Cluster::parse("many"), None);
        assert_eq!(Cluster::parse("51 machines"), None);
    }
}
