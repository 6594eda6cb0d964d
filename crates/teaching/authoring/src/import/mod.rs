//! From a page of a course to a lesson: each command with its output becomes a step that the
//! lab has played. Whatever is added, dropped, rewritten or guessed is listed to the author.
//!
//! **Invariant:** a dropped command that may change the cluster leaves an error in the lesson.

mod attempt;
mod checks;
mod commands;
mod effects;
mod files;
mod page;
mod page_files;
mod places;
mod prose;
mod release;
mod script;
mod terminal;

pub use page_files::Folder;

use crate::draft::id::own_id;
use crate::draft::names::Names;
use crate::draft::sandbox::Stage;
use crate::draft::write::{self, fence};
use crate::draft::{Draft, Step, proven};
use crate::page_commands::programs::docker_commands;
use crate::page_commands::{Quoted, Translator};
use ::terminal::{Workbench, command_line};
use api::Release;
use lesson::format::diagnostic::{Diagnostic, Findings};
use lesson::format::lesson::UNRESOLVED;
use lesson::format::{FENCES, outline};
use lesson::script::transcript::{Action, Entry};
use lesson::{Cluster, Lesson, Position};
use locale::{Language, say};
use page_files::Beside;
use script::Item;
use std::collections::BTreeMap;

/// A lesson, and what of its page is not in it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Imported {
    /// The lesson's file.
    pub text: String,
    /// The parts that were left out, changed or guessed, with their places in the page. An error
    /// among them means that the lesson fails validation.
    pub left: Vec<Diagnostic>,
    /// The number of steps. Without any the text is no lesson, and `left` says so.
    pub steps: usize,
}

/// Makes a lesson of a page. `file` names it in what is left; without a `cluster` the page's own
/// words decide which machines there are, and without a `release` its outputs decide which Docker.
#[must_use]
pub fn import(
    file: &str,
    text: &str,
    folder: Folder,
    cluster: Option<&Cluster>,
    release: Option<Release>,
) -> Imported {
    let mut importer = Importer::new(file, text, folder, cluster, release);
    while importer.step() {}
    importer.finish()
}

/// The same in pieces, so that a page can do other things in between.
pub struct Importer {
    maker: Maker,
}

impl Importer {
    /// Reads the page.
    #[must_use]
    pub fn new(
        file: &str,
        text: &str,
        folder: Folder,
        cluster: Option<&Cluster>,
        release: Option<Release>,
    ) -> Self {
        Self { maker: begin(file, text, folder, cluster, release) }
    }

    /// Takes the page's next part; `false` when there is none.
    pub fn step(&mut self) -> bool {
        let Some(item) = self.maker.rest.next() else { return false };
        self.maker.take(item);
        true
    }

    /// The lesson made of the parts taken.
    #[must_use]
    pub fn finish(self) -> Imported {
        self.maker.end()
    }
}

fn begin(
    file: &str,
    text: &str,
    folder: Folder,
    cluster: Option<&Cluster>,
    release: Option<Release>,
) -> Maker {
    let front_title = lesson_text::header::find(text, "title").map(|(_, title)| title);
    let (title, items) = script::items(&page::read(text), front_title);
    let language = prose::language(&script::prose(items.iter())).unwrap_or_else(Language::reader);
    let mut guesses = vec![format!("lang: {}", language.tag())];
    let cluster = cluster.and_then(write::cluster).unwrap_or_else(|| {
        let cluster = guess(text, &items);
        guesses.push(format!("cluster: {cluster}"));
        cluster.to_owned()
    });
    let release = release.unwrap_or_else(|| {
        let release = release::of_page(text);
        guesses.push(format!("docker: {release}"));
        release
    });
    let stem = file.rsplit(['/', '\\']).next().unwrap_or_default();
    let stem = stem.split('.').next().unwrap_or_default();
    let title = if title.is_empty() { stem.to_owned() } else { title };
    let id = own_id(if stem.is_empty() || stem == "index" { &title } else { stem });
    let draft = Draft {
        id: if id.is_empty() { "licao".into() } else { id },
        title,
        language: Some(language),
        cluster,
        release,
        seed: 2026,
        minutes: 10,
        ..Draft::default()
    };
    let base = Lesson::read("", &draft.text()).0;
    let lines = items.iter().flat_map(Item::commands).map(|quoted| quoted.run.as_str());
    let mut maker = Maker {
        beside: Beside::new(folder, lines),
        stage: Stage::new(&base, draft.seed),
        last_machine: base.cluster.machines.first().cloned().unwrap_or_default(),
        machines: base.cluster.machines,
        managers: base.cluster.managers as usize,
        draft,
        names: Names::default(),
        text: String::new(),
        heading: None,
        context: String::new(),
        left: Findings::new(file),
        origins: Vec::new(),
        translator: Translator::default(),
        inside: None,
        open: None,
        host: String::new(),
        moved: false,
        rest: items.into_iter(),
        language,
        guesses,
        seat: None,
        shells: BTreeMap::new(),
        clipboard: None,
        has_failed: false,
        lacks_quorum: false,
    };
    maker.names.learn(maker.stage.workbench());
    maker
}

/// The machines that a page speaks of.
fn guess(text: &str, items: &[Item]) -> &'static str {
    // a page that uses a swarm before it makes one begins with one
    let nouns = ["swarm", "service", "node", "stack", "secret", "config"];
    let lines = items.iter().flat_map(Item::commands).filter(|quoted| !quoted.fails());
    let first = lines.flat_map(|quoted| docker_commands(&quoted.run)).find(
        |words| matches!(command_line::path(words), [_, noun, _] if nouns.contains(&noun.as_str())),
    );
    let begins = first.is_some_and(|words| {
        command_line::name(&words) == "docker swarm init"
            && !command_line::has_option(&words, "--force-new-cluster")
    });
    let has_managers = ["manager1", "3 manager", "3 gerentes"].iter().any(|it| text.contains(it));
    if begins {
        "5 machines"
    } else if has_managers && !text.contains("node1") {
        "3 managers, 2 workers"
    } else {
        "1 manager, 4 workers"
    }
}

struct Maker {
    beside: Beside,
    draft: Draft,
    stage: Stage,
    machines: Vec<String>,
    managers: usize,
    names: Names,
    /// Markdown since the last step.
    text: String,
    /// The heading under which the next step stands.
    heading: Option<String>,
    /// Prose since the last command: it may say where the next one is typed.
    context: String,
    left: Findings,
    /// One for each step.
    origins: Vec<Origin>,
    translator: Translator,
    open: Option<Open>,
    /// The `docker exec` of the container whose shell the page has opened.
    inside: Option<Quoted>,
    /// The host that the page has entered with `ssh`.
    host: String,
    /// The page has left the home folder.
    moved: bool,
    /// The items that are still to come.
    rest: std::vec::IntoIter<Item>,
    /// The page's language.
    language: Language,
    /// The lines of the header that the author did not choose.
    guesses: Vec<String>,
    /// The machine to which the prose has sent the reader, who stays there.
    seat: Option<String>,
    /// The machine of the last command.
    last_machine: String,
    /// For each seat, the container's shell that the page has left open there.
    shells: BTreeMap<String, Quoted>,
    /// A block that the reader is to paste into the next editor or `cat >`.
    clipboard: Option<String>,
    /// The last command has failed.
    has_failed: bool,
    /// The last change costs the swarm its quorum.
    lacks_quorum: bool,
}

/// Where a step comes from.
struct Origin {
    /// Its line in the page.
    line: u32,
    /// Check lines that only ask for its commands.
    typed: Vec<String>,
    /// Whether those commands change the lab.
    changes: bool,
}

/// The commands of a step that is being made.
struct Open {
    line: u32,
    start: Workbench,
    solution: Vec<Entry>,
    /// A check line for each command.
    ran: Vec<String>,
    /// Markdown with those outputs of the page that the lab does not print.
    outputs: String,
}

impl Maker {
    fn take(&mut self, item: Item) {
        if let Some(text) = item.prose() {
            self.context.extend([text, "\n\n"]);
            self.translator.show(text);
        }
        match item {
            Item::Prose(line, text) => {
                self.pictures(line, &text);
                let text = self.names.prose(&text);
                self.add(&text);
            }
            Item::Aside(line, text) => {
                self.pictures(line, &text);
                let text = self.names.prose(&text);
                match self.draft.steps.last_mut().filter(|_| self.text.is_empty()) {
                    Some(step) => step.text.push_str(&format!("\n{}\n", text.trim_matches('\n'))),
                    None => self.add(&text),
                }
            }
            Item::Heading(text) => {
                self.part();
                self.context.clear();
                (self.inside, self.seat) = (None, None);
                self.shells.clear();
                self.heading = Some(text);
            }
            Item::Shown { line, language, title, text } => {
                self.add(&inert_fence(&language, &text));
                self.translator.show(&text);
                self.file(line, &language, &title, &text);
            }
            Item::Commands(commands) => self.commands(&commands),
            Item::InNote(line, commands) => {
                let why = say!("import.in-note");
                if !self.unresolved(line, commands.iter().map(String::as_str), &why) {
                    self.leave(line, "I304", why, say!("import.kept-as-text"));
                }
            }
        }
    }

    fn add(&mut self, text: &str) {
        self.text.push_str(text.trim_matches('\n'));
        self.text.push_str("\n\n");
    }

    /// A new part of the page begins: what has no step of its own is read after the one before.
    fn part(&mut self) {
        let mut text = std::mem::take(&mut self.text);
        if let Some(heading) = self.heading.take() {
            text = format!("### {heading}\n\n{text}");
        }
        let end = match self.draft.steps.last_mut() {
            Some(step) => &mut step.after,
            None => &mut self.draft.intro,
        };
        end.push_str(&text);
    }

    fn leave(&mut self, line: u32, code: &'static str, message: String, help: String) {
        self.left.warn(Position::of(line), code, message, help);
    }

    /// Adds an error to the lesson for those dropped commands that may change the cluster, and
    /// says whether there are any.
    fn unresolved<'c>(
        &mut self,
        line: u32,
        commands: impl IntoIterator<Item = &'c str>,
        why: &str,
    ) -> bool {
        let Some(block) = self.unresolved_block(line, commands, why) else { return false };
        self.add(&block);
        true
    }

    /// Like [`Self::unresolved`], for a caller that places the block itself.
    fn unresolved_block<'c>(
        &mut self,
        line: u32,
        commands: impl IntoIterator<Item = &'c str>,
        why: &str,
    ) -> Option<String> {
        let changing = commands.into_iter().filter(|line| effects::may_change_cluster(line));
        let changing = Vec::from_iter(changing);
        if changing.is_empty() {
            return None;
        }
        self.left.error(Position::of(line), "I309", why, say!("import.unresolved.help"));
        Some(fence(UNRESOLVED, &changing.join("\n")))
    }

    fn changed(&mut self, line: u32, message: String) {
        self.leave(line, "I307", message, say!("import.other-output.help"));
    }

    fn guessed(&mut self, line: u32, message: String) {
        self.leave(line, "I308", message, say!("import.guess.help"));
    }

    /// Pictures from elsewhere are links in a lesson.
    fn pictures(&mut self, line: u32, text: &str) {
        let mut line = line;
        for (k, picture) in text.split("![").enumerate() {
            let lines = picture.matches('\n').count();
            line += u32::try_from(lines).unwrap_or(0);
            if k == 0 {
                continue;
            }
            let address = picture.split_once("](").map(|(_, rest)| rest);
            let address =
                address.and_then(|rest| rest.split([')', ' ']).next()).unwrap_or_default();
            if address.starts_with("http") {
                let message = say!("import.picture", address);
                let at = line - u32::try_from(lines).unwrap_or(0);
                self.leave(at, "I301", message, say!("import.picture.help"));
            }
        }
    }

    /// Ends the open step. One that only sets variables has nothing to check, and stays open.
    fn step(&mut self, changes: bool) {
        let open = self.open.take_if(|open| !open.ran.is_empty());
        let Some(Open { line, start, solution, ran, outputs }) = open else { return };
        let mut lines = if changes { self.change_lines(line, &start) } else { Vec::new() };
        if lines.is_empty() {
            lines.clone_from(&ran);
        }
        let mut text = std::mem::take(&mut self.text);
        if self.draft.steps.is_empty() && self.heading.is_none() {
            // the page's own beginning, but for the paragraph that leads to the command
            let last = text.trim_end().rfind("\n\n").map_or(0, |at| at + 2);
            let lead = text.split_off(last);
            self.draft.intro.push_str(&std::mem::replace(&mut text, lead));
        }
        let used = [write::transcript(&solution).as_str(), &lines.join("\n"), &text].concat();
        let lets = self.names.lets(&used);
        let (checks, workbench) = proven(&start, &solution, &lets, lines, &ran);
        self.stage = Stage::at(workbench, self.stage.player().clone());
        self.names.learn(self.stage.workbench());
        self.names.end_step();
        let commands: Vec<Entry> = solution
            .iter()
            .filter(|entry| matches!(entry.action, Action::Command { .. }))
            .map(|entry| Entry { expected: Vec::new(), ..entry.clone() })
            .collect();
        let console = fence("console", &write::transcript(&commands));
        let name =
            name_of(&commands).unwrap_or_else(|| say!(self.language => "import.unnamed-step"));
        let same = |step: &&Step| {
            step.id == write::id(&name) || step.id.starts_with(&format!("{}-", write::id(&name)))
        };
        let count = self.draft.steps.iter().filter(same).count();
        let id = match count {
            0 => write::id(&name),
            n => format!("{}-{}", write::id(&name), n + 1),
        };
        let heading = self.heading.take().unwrap_or_else(|| format!("`{name}`"));
        let text = format!("{text}{console}{outputs}");
        let language = Some(self.language);
        self.draft.steps.push(Step {
            heading,
            id,
            text,
            checks,
            solution,
            language,
            ..Step::default()
        });
        self.origins.push(Origin { line, typed: [lets, ran].concat(), changes });
    }

    /// The lesson, without the steps that its validation refuses.
    fn end(mut self) -> Imported {
        if let Some(open) = self.open.take() {
            self.add(&fence("text", &write::transcript(&open.solution)));
            self.unresolved(open.line, typed_lines(&open.solution), &say!("import.unchecked"));
        }
        self.part();
        if let Some(last) = self.draft.steps.last_mut() {
            self.draft.closing = std::mem::take(&mut last.after);
        }
        // each round fixes or removes a step
        let mut rounds = 4 * self.draft.steps.len();
        while !self.draft.steps.is_empty() {
            // An unresolved block would hide the other errors.
            let text = self.draft.text().replace(&format!("```{UNRESOLVED}\n"), "```text\n");
            let (lesson, found) = crate::draft::errors("", &text);
            let Some(first) = found.first() else { break };
            let at = lesson.steps.iter().rposition(|step| step.place.line <= first.place.line);
            let Some(at) = at.filter(|at| *at < self.draft.steps.len() && rounds > 0) else {
                let message = say!("import.invalid", line = first.place.line, why = first.message);
                self.left.error(Position::of(1), "I309", message, &first.help);
                break;
            };
            self.fix(at, first);
            rounds -= 1;
        }
        self.report_weak_checks();
        let steps = self.draft.steps.len();
        if steps > 0 {
            let message = say!("import.header", lines = self.guesses.join("; "));
            self.leave(1, "I308", message, say!("import.header.help"));
        }
        if steps == 0 {
            let is_dropped = |one: &Diagnostic| matches!(one.code, "I304" | "I305" | "I309");
            let help = match self.left.list().iter().any(is_dropped) {
                true => say!("import.no-step.all-fail"),
                false => say!("import.no-step.no-command"),
            };
            self.left.error(Position::of(1), "I306", say!("import.no-step"), help);
        }
        let mut left = self.left.finish();
        // Its help refers to the reasons above it.
        left.sort_by_key(|finding| finding.code == "I306");
        Imported { text: self.draft.text(), left, steps }
    }

    /// Lists the steps that change the lab, but pass with any command of the right name.
    fn report_weak_checks(&mut self) {
        for (step, origin) in self.draft.steps.iter().zip(&self.origins) {
            let asks_for_command =
                |line: &String| line.starts_with("ran ") || line.starts_with("let ");
            if origin.changes && step.checks.iter().all(asks_for_command) {
                let (message, help) =
                    (say!("import.only-ran", step = step.id), say!("import.only-ran.help"));
                self.left.warn(Position::of(origin.line), "I311", message, help);
            }
        }
    }

    /// First a step asks only that its command was typed; then it is no step any more.
    fn fix(&mut self, at: usize, why: &Diagnostic) {
        // the step before passed while its command still ran, so that command counted for this one
        if let Some(before) = at.checked_sub(1).filter(|_| why.code == "P201")
            && let Some(ran) = self.origins.get(before).and_then(|origin| origin.typed.last())
            && let Some(step) = self.draft.steps.get_mut(before).filter(|s| !s.checks.contains(ran))
        {
            step.checks.push(ran.clone());
            return;
        }
        let Some(step) = self.draft.steps.get_mut(at) else { return };
        let shown = step.solution.iter().any(|entry| !entry.expected.is_empty());
        if why.code == "P206" && shown {
            step.solution.iter_mut().for_each(|entry| entry.expected.clear());
            return;
        }
        if let Some(Origin { typed, .. }) =
            self.origins.get(at).filter(|it| it.typed != step.checks)
        {
            step.checks.clone_from(typed);
            return;
        }
        let step = self.draft.steps.remove(at);
        let line = if at < self.origins.len() { self.origins.remove(at).line } else { 0 };
        let text = step.text.replace("```console\n", "```text\n");
        let message = say!("import.unproven-step", why = why.message);
        let block = self.unresolved_block(line, typed_lines(&step.solution), &message);
        if block.is_none() {
            self.leave(line, "I305", message, say!("import.kept-as-text"));
        }
        let block = block.unwrap_or_default();
        let text = format!("### {}\n\n{text}\n{block}\n{}", step.heading, step.after);
        let before = match at.checked_sub(1).and_then(|at| self.draft.steps.get_mut(at)) {
            Some(step) => &mut step.after,
            None => &mut self.draft.intro,
        };
        before.push_str(&format!("\n\n{text}"));
    }
}

fn typed_lines(entries: &[Entry]) -> impl Iterator<Item = &str> {
    entries.iter().filter_map(|entry| {
        let Action::Command { text, .. } = &entry.action else { return None };
        Some(text.as_str())
    })
}

/// A block of the page that no lesson reads as one of its own blocks, or as a misspelling of one.
fn inert_fence(language: &str, text: &str) -> String {
    let (block, mut found) = (fence(language, text), Findings::new(""));
    outline::look(&block, &mut found);
    let is_reserved = FENCES.contains(&language) || language == UNRESOLVED;
    if is_reserved || found.has_errors() { fence("text", text) } else { block }
}

/// A name for a step's commands: the first words of the last one.
fn name_of(commands: &[Entry]) -> Option<String> {
    let last = commands.last().map(|entry| &entry.action);
    let Some(Action::Command { text, .. }) = last else { return None };
    let plain = |word: &&str| word.chars().all(|c| c.is_ascii_lowercase() || c == '-');
    let words = text.split_whitespace().take(3).take_while(plain);
    let words: Vec<&str> = words.take_while(|word| !word.starts_with('-')).collect();
    (!words.is_empty()).then(|| words.join(" "))
}
