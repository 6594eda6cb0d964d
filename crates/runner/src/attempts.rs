//! `enxame attempts`: plays what learners do wrong and prints what they are told.
//!
//! The file has one JSON object a line. The steps before the
//! named one are done by their own solutions.

use crate::teach::read;
use crate::words::read_or_translate;
use anyhow::{Context, Result, bail};
use authoring::translation;
use authoring::validation::play;
use lesson::format::transcript::parse_verb;
use lesson::playthrough::{NextAction, Recovery, Way};
use lesson::script::transcript::Action;
use lesson::work::UserInput;
use lesson::{History, Lesson, Message, Player, Playthrough, Script, Severity, ready_workbench};
use lesson_text::lines::is_rule;
use locale::say;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::Path;
use support::Rc;
use terminal::WorkbenchInput;

/// How long an earlier step may take to pass after its solution.
const PATIENCE_MS: u64 = 90_000;
/// A learner's Ctrl+C comes so long after the command.
const CTRL_C_US: u64 = 5_000_000;
/// A command that still waits after this gets one too.
const STUCK_US: u64 = 30_000_000;

#[derive(Deserialize)]
struct Attempt {
    #[serde(default)]
    n: Value,
    lesson: String,
    step: String,
    /// Where (a machine, `answer` or `⚡`) and what.
    #[serde(rename = "do")]
    inputs: Vec<(String, String)>,
    #[serde(default)]
    cause: String,
    /// Words that a message must hold, where the file's author wants them kept.
    #[serde(default)]
    says: String,
    /// The name of a cause or a fix that a message must have, or the beginning of such names.
    expects: Option<String>,
    /// Words that no message may hold.
    never_says: Option<String>,
    /// Whether the step must pass.
    passes: Option<bool>,
}

impl Attempt {
    /// What the coach or the judge has failed to do.
    fn missing(&self, played: &Played) -> Option<String> {
        if self.passes.is_some_and(|passes| passes != played.has_passed) {
            return Some(format!("passes: {}", !played.has_passed));
        }
        if let Some(wanted) = &self.expects {
            let fits =
                |name: &String| name == wanted || wanted.ends_with('.') && name.starts_with(wanted);
            if !played.diagnoses.iter().flatten().any(fits) {
                return Some(wanted.clone());
            }
        }
        let is_said = |words| played.messages.iter().any(|message| message.contains(&plain(words)));
        if let Some(words) = self.never_says.as_ref().filter(|words| is_said(words)) {
            return Some(format!("never_says: {words}"));
        }
        let is_helped = self.passes == Some(true) || played.history.recovery().is_some();
        let needs_words = !self.says.is_empty() || !is_helped;
        (needs_words && !is_said(&self.says)).then(|| self.says.clone())
    }
}

/// When copies of the lab search for a way back, which takes most of an attempt's time.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Search {
    /// As in the page.
    Always,
    /// Only for an attempt that forbids some words.
    ForForbiddenWords,
}

/// Lessons brought to the beginning of a step, by lesson and step.
type Begun = BTreeMap<(String, String), Playthrough>;

/// Plays each attempt of a file. Whether all were answered, with the words that were wanted.
///
/// # Errors
/// When the file cannot be read. An attempt that cannot be played says so in its place.
pub fn run(out: &mut impl Write, as_json: bool, lessons: &Path, file: &Path) -> Result<bool> {
    let text = read(file)?;
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    run_lines(out, as_json, Search::Always, lessons, file, lines)
}

/// Like [`run`], for some lines of the file, each with its number.
///
/// # Errors
/// When a line is no attempt.
pub fn run_lines<'t>(
    out: &mut impl Write,
    as_json: bool,
    search: Search,
    lessons: &Path,
    file: &Path,
    lines: impl Iterator<Item = (usize, &'t str)>,
) -> Result<bool> {
    let beside = file.parent().filter(|folder| *folder != Path::new(""));
    let lessons = [lessons, beside.unwrap_or(Path::new("."))];
    let (mut begun, mut all, mut answered) = (Begun::new(), 0, 0);
    for (number, line) in lines {
        let attempt: Attempt =
            serde_json::from_str(line).with_context(|| format!("{}:{number}", file.display()))?;
        let has_offers = search == Search::Always || attempt.never_says.is_some();
        let mut search = |history: &mut History| {
            if has_offers {
                history.search_at_once();
            }
        };
        let played = start(&mut begun, lessons, &attempt)
            .and_then(|start| Played::of(start.clone(), &attempt.inputs, &mut search));
        let missing = played.as_ref().map_or(Some(String::new()), |played| attempt.missing(played));
        let (error, passed, messages, diagnoses, history) = match played {
            Ok(Played { has_passed, messages, diagnoses, history }) => {
                (Value::Null, has_passed, messages, diagnoses, Some(history))
            }
            Err(error) => (format!("{error:#}").into(), false, Vec::new(), Vec::new(), None),
        };
        all += 1;
        answered += u32::from(missing.is_none());
        let Attempt { n, lesson, step, cause, .. } = &attempt;
        if as_json {
            let n = if n.is_null() { json!(number) } else { n.clone() };
            let line = json!({
                "n": n, "lesson": lesson, "step": step, "passed": passed, "messages": messages,
                "diagnoses": diagnoses, "error": error,
                "passed_steps": history.as_ref().map(passed_steps).unwrap_or_default(),
                "next": history.as_ref().and_then(next_action),
                "way_back": history.and_then(recovery),
            });
            writeln!(out, "{line}")?;
            continue;
        }
        let mark =
            if passed { format!("  {}", say!("enxame.attempts.passed")) } else { String::new() };
        writeln!(out, "{number}: {lesson} {step}{mark}")?;
        writeln!(out, "   {}", say!("enxame.attempts.cause", cause))?;
        let messages = messages.join("\n             ");
        writeln!(out, "   {}", say!("enxame.attempts.messages", messages))?;
        if let Value::String(error) = error {
            writeln!(out, "   {}", say!("enxame.attempts.error", error))?;
        } else if let Some(says) = missing {
            writeln!(out, "   {}", say!("enxame.attempts.missing", says))?;
        }
    }
    if !as_json {
        writeln!(out, "{}", say!("enxame.attempts.total", answered, all))?;
    }
    Ok(answered == all)
}

/// An attempt that was played to its end.
pub struct Played {
    /// Whether the step at which it began has passed.
    pub has_passed: bool,
    /// The messages that the student has read, without their marks.
    pub messages: Vec<String>,
    /// For each message, the names of its cause and its fix.
    pub diagnoses: Vec<Vec<String>>,
    /// The lab from the beginning of that step on.
    pub history: History,
}

impl Played {
    /// Plays one line of a file of attempts, and calls `watch` after each of its inputs.
    ///
    /// # Errors
    /// When the line is no attempt at a lesson of the folder or of the course.
    pub fn line(lessons: &Path, line: &str, watch: &mut dyn FnMut(&mut History)) -> Result<Self> {
        let attempt: Attempt = serde_json::from_str(line)?;
        Self::of(begin([lessons; 2], &attempt.lesson, &attempt.step)?, &attempt.inputs, watch)
    }

    fn of(
        start: Playthrough,
        inputs: &[(String, String)],
        watch: &mut dyn FnMut(&mut History),
    ) -> Result<Self> {
        let step = start.player().current();
        let mut history = History::new(start);
        let mut said = history.playthrough().player().last_said();
        let mut new: Vec<Message> = Vec::new();
        attempts(&mut history, inputs, &mut |history| {
            watch(history);
            new.extend(history.messages_after(said));
            said = history.playthrough().player().last_said();
        })?;
        new.dedup_by(|later, earlier| later.text == earlier.text);
        let player = history.playthrough().player();
        let messages = new.iter().map(|message| plain(&message.text)).collect();
        let diagnoses = new.iter().map(|message| message.diagnosis.clone()).collect();
        Ok(Self { has_passed: player.current() > step, messages, diagnoses, history })
    }
}

fn passed_steps(history: &History) -> Vec<String> {
    let player = history.playthrough().player();
    let passed = (0..player.current()).filter(|step| player.failure(*step).is_none());
    passed.map(|step| player.lesson().steps[step].check.id.clone()).collect()
}

/// What the screen names next, before the student asks for anything.
fn next_action(history: &History) -> Option<Value> {
    let guidance = history.guidance();
    Some(match guidance.action.as_ref()? {
        NextAction::Command(_) => {
            json!({ "kind": "command", "command": guidance.line(history.playthrough())? })
        }
        NextAction::AskForRecovery => json!({ "kind": "button" }),
        NextAction::Recover(_) => json!({ "kind": "way_back" }),
    })
}

/// What the lab offers to a learner who now asks for help.
fn recovery(mut history: History) -> Option<Value> {
    history.ask_for_help();
    history.search_at_once();
    let offer = history.recovery()?;
    let Recovery { way, blocked, culprit, lost, text, .. } = &offer;
    let steps = &history.playthrough().player().lesson().steps;
    let id = |step: usize| &steps[step].check.id;
    let kind = match way {
        Way::Repair(_) => "repair",
        Way::Return => "return",
        Way::Unknown => "unknown",
    };
    Some(json!({
        "kind": kind,
        "blocked_step": blocked.map(id),
        "before": culprit,
        "commands": Vec::from_iter(offer.repair().iter().map(as_act)),
        "lost_steps": Vec::from_iter(lost.clone().map(id)),
        "text": plain(text),
    }))
}

/// An action as the `do` of an attempt writes it.
fn as_act(action: &Action) -> (&str, String) {
    match action {
        Action::Command { machine, text } => (machine, text.clone()),
        Action::Answer { id, value } => ("answer", format!("{id} = {value}")),
        Action::Verb(verb) => ("⚡", verb.written()),
    }
}

fn start<'b>(
    begun: &'b mut Begun,
    lessons: [&Path; 2],
    attempt: &Attempt,
) -> Result<&'b Playthrough> {
    let key = (attempt.lesson.clone(), attempt.step.clone());
    if !begun.contains_key(&key) {
        let start = begin(lessons, &attempt.lesson, &attempt.step)?;
        begun.insert(key.clone(), start);
    }
    begun.get(&key).context("it was put in just now")
}

/// The lab and the player as they are when a step begins.
fn begin(lessons: [&Path; 2], id: &str, step: &str) -> Result<Playthrough> {
    let lesson = Rc::new(find(lessons, id).or_else(|error| former(id, step).ok_or(error))?);
    let mut playthrough =
        Playthrough::trial(ready_workbench(&lesson, 1), Player::new(Rc::clone(&lesson)));
    for before in &lesson.steps {
        if before.check.id == step {
            return Ok(playthrough);
        }
        let solution =
            before.solutions.first().with_context(|| say!("enxame.error.no-solution"))?;
        let run = play(playthrough.workbench(), playthrough.player(), solution, PATIENCE_MS);
        playthrough = Playthrough::trial(run.workbench, run.player);
    }
    bail!(say!("enxame.error.no-step", id, step))
}

/// Where a step of one of our former lessons is played: in that lesson's successor, or else in
/// the last released text that had the step, in which kept work goes on.
fn former(id: &str, step: &str) -> Option<Lesson> {
    let (file, today) = course::lesson(id)?;
    let mut texts = course::ours().editions(file);
    texts.sort_by_key(|text| course::field(text, "id").as_deref() == Some(id));
    let lessons = texts.into_iter().chain([today]).rev();
    let mut lessons = lessons.filter_map(|text| Lesson::parse(file, text).ok());
    lessons.find(|lesson| lesson.steps.iter().any(|it| it.check.id == step))
}

/// A lesson by its `id`, from the folders or the course; most files are named after it. A
/// translation is asked for by its name: `aula.en`.
fn find(folders: [&Path; 2], id: &str) -> Result<Lesson> {
    let named = folders.map(|folder| folder.join(format!("{id}.md")));
    let others = folders.into_iter().filter_map(|folder| fs::read_dir(folder).ok());
    let others = others.flatten().flatten().map(|entry| entry.path());
    let others = others.filter(|file| file.extension().is_some_and(|end| end == "md"));
    let own = named.into_iter().chain(others);
    let own = own.filter_map(|file| Some((read_or_translate(&file).ok()?, file)));
    let name = format!("{id}.md");
    let translated = course::text(&name).filter(|_| id.contains('.'));
    let translated = translated.map(|text| (text.to_owned(), name.into()));
    let course = course::lessons().map(|(name, text)| (text.to_owned(), name.into()));
    for (text, file) in own.chain(translated).chain(course) {
        let header = through_header(&text);
        if translation::source_of(header).is_some() && !id.contains('.') {
            continue;
        }
        if Lesson::header(header).id != id && file.file_stem().is_none_or(|name| name != id) {
            continue;
        }
        let (lesson, found) = Lesson::read(&file.display().to_string(), &text);
        if let Some(error) = found.iter().find(|d| d.severity == Severity::Error) {
            bail!("{error}");
        }
        return Ok(lesson);
    }
    let [one, other] = folders.map(Path::display);
    bail!(say!("enxame.error.no-lesson-with-id", one, other, id))
}

/// A text up to the end of its front matter, so that a search does not scan every lesson's body.
fn through_header(text: &str) -> &str {
    let (mut end, mut rules) = (0, 0);
    for line in text.split_inclusive('\n') {
        end += line.len();
        rules += usize::from(is_rule(line));
        if rules == 2 {
            break;
        }
    }
    &text[..end]
}

/// Does what a learner did, and waits for what the coach has held back.
fn attempts(
    history: &mut History,
    inputs: &[(String, String)],
    watch: &mut dyn FnMut(&mut History),
) -> Result<()> {
    let old_token =
        history.playthrough().player().fill("{worker_token}", history.playthrough().workbench());
    for (k, (place, text)) in inputs.iter().enumerate() {
        let text = placeholders(text, &old_token, history.playthrough());
        let place = placeholders(place, &old_token, history.playthrough());
        match place.as_str() {
            "answer" => {
                let (id, value) =
                    text.split_once('=').with_context(|| say!("enxame.error.answer-form"))?;
                history.act(UserInput::Answer { id: id.trim().into(), value: value.trim().into() });
            }
            "⚡" => {
                let verb = parse_verb(text.trim_start_matches('@')).map_err(anyhow::Error::msg)?;
                history.play(&mut Script::of(Action::Verb(verb)));
            }
            machine if text == "^C" => interrupt(history, machine),
            machine => {
                let line = WorkbenchInput::Line { machine: machine.to_owned(), line: text };
                history.act(UserInput::Workbench(line));
                let next = inputs.get(k + 1);
                let broken_off = next.is_some_and(|(at, text)| {
                    placeholders(at, &old_token, history.playthrough()) == machine && text == "^C"
                });
                let patience = if broken_off { CTRL_C_US } else { STUCK_US };
                if wait(history, machine, patience) && !broken_off {
                    interrupt(history, machine);
                }
            }
        }
        watch(history);
    }
    // whoever then waits is told what has not come
    while let Some(at) = history.playthrough().player().explains_at()
        && history.step(at).is_some()
    {}
    watch(history);
    Ok(())
}

fn interrupt(history: &mut History, machine: &str) {
    history.act(UserInput::Workbench(WorkbenchInput::Interrupt { machine: machine.to_owned() }));
    wait(history, machine, STUCK_US);
}

/// A message without its marks.
fn plain(text: &str) -> String {
    text.replace("**", "").replace('`', "").replace('\n', " ")
}

/// Lets time pass while a terminal is busy, at most so long; whether it still is.
fn wait(history: &mut History, machine: &str, us: u64) -> bool {
    let until = history.playthrough().now().after_us(us);
    while history.playthrough().workbench().busy(machine) && history.step(until).is_some() {}
    history.playthrough().workbench().busy(machine)
}

/// What stands for something of the lab: variables, drawn values, tokens, the container by itself.
fn placeholders(text: &str, old_token: &str, playthrough: &Playthrough) -> String {
    let (workbench, player) = (playthrough.workbench(), playthrough.player());
    let token = player.fill("{worker_token}", workbench);
    let cut = token.get(..token.len().saturating_sub(6)).unwrap_or_default();
    let mut containers = workbench.view().machines.iter().flat_map(|machine| &machine.containers);
    let alone = containers.find(|container| container.task.is_none());
    let alone = alone.map(|container| container.id.short()).unwrap_or_default();
    let mut text =
        text.replace("{worker_token_old}", old_token).replace("{worker_token[:-6]}", cut);
    for (name, value) in &player.lesson().drawn {
        text = text.replace(&format!("{{{name}}}"), value);
    }
    player.fill(&text.replace("{container.id}", &alone), workbench)
}
