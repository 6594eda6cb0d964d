//! No message of the coach contradicts the lab: a right way hears of no mistake, and a command that
//! is advised works.

#![allow(clippy::unwrap_used, reason = "a missing input is a failed test")]

use authoring::validation::play;
use docker::MessageKind;
use lesson::script::transcript::Action;
use lesson::{Lesson, Player, Playthrough, ready_workbench};
use libtest_mimic::{Arguments, Failed, Trial};
use runner::attempts::Played;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use support::Rc;
use terminal::{Finished, Workbench, WorkbenchInput};

/// The messages that a way which passes may hear.
const REVIEWED: &str = "tests/lessons/messages/reviewed.txt";

/// After these words a message repeats her command, and does not advise it.
const QUOTING: [&str; 5] = ["rodou ", "escreveu ", "Não há ", "ran ", "Ejecutaste "];

/// A command that is still running after this time was accepted.
const PATIENCE_US: u64 = 20 * api::SECOND_US;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// A trial for each line of the files in a folder whose names begin so.
fn of_lines(folder: &str, beginning: &str, test: fn(&str) -> Result<(), Failed>) -> Vec<Trial> {
    let entries = fs::read_dir(root().join("tests/lessons").join(folder)).unwrap();
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    let mut trials = Vec::new();
    for file in files {
        let name = file.file_name().unwrap().to_string_lossy();
        let text = fs::read_to_string(&file).unwrap();
        for (number, line) in (1..).zip(text.lines()).filter(|_| name.starts_with(beginning)) {
            let line = line.to_owned();
            trials.push(Trial::test(format!("{folder}/{name}:{number}"), move || test(&line)));
        }
    }
    assert!(!trials.is_empty(), "no file of {folder} begins with {beginning}");
    trials
}

fn played(line: &str) -> Played {
    Played::line(&root().join("lessons"), line, &mut |_| {}).unwrap()
}

/// Those messages of a step that are about a mistake, a line for each.
fn reproaches(player: &Player, step: &str) -> String {
    let reviewed = fs::read_to_string(root().join(REVIEWED)).unwrap();
    let names_a_cause = |said: &lesson::Message| said.diagnosis.iter().any(|name| name != "line");
    let mut found = String::new();
    for said in player.messages().iter().filter(|said| said.step == step && names_a_cause(said)) {
        let line = format!("{step}: {}\n", said.text.replace('\n', " "));
        if !reviewed.lines().any(|row| !row.is_empty() && line.starts_with(row)) {
            found += &line;
        }
    }
    found
}

fn solutions_hear_of_no_mistake(file: &str, text: &str) -> Result<(), Failed> {
    let lesson = Rc::new(Lesson::parse(file, text).unwrap());
    let start = Playthrough::trial(ready_workbench(&lesson, 1), Player::new(Rc::clone(&lesson)));
    let (mut workbench, mut player) = start.into_parts();
    let mut said = String::new();
    for step in &lesson.steps {
        let ways =
            step.solutions.iter().map(|way| play(&workbench, &player, way, step.patience_ms()));
        let mut runs = Vec::from_iter(ways);
        said.extend(runs.iter().map(|run| reproaches(&run.player, &step.check.id)));
        let first = runs.swap_remove(0);
        (workbench, player) = (first.workbench, first.player);
    }
    if said.is_empty() { Ok(()) } else { Err(said.into()) }
}

fn right_attempt_hears_of_no_mistake(line: &str) -> Result<(), Failed> {
    let attempt: Value = serde_json::from_str(line)?;
    let history = played(line).history;
    let said = reproaches(history.playthrough().player(), attempt["step"].as_str().unwrap());
    if said.is_empty() { Ok(()) } else { Err(said.into()) }
}

fn says_nothing_false(line: &str) -> Result<(), Failed> {
    let attempt: Value = serde_json::from_str(line)?;
    let Played { has_passed, messages, mut history, .. } = played(line);
    if let Some(words) = attempt["want"]["never_says"].as_str() {
        assert!(messages.iter().all(|said| !said.contains(words)), "{messages:#?}");
    }
    if let Some(words) = attempt["want"]["never_offers"].as_str() {
        history.ask_for_help();
        history.search_at_once();
        let offer = history.recovery();
        assert!(!format!("{offer:?}").contains(words), "{offer:#?}");
    }
    assert!(attempt["valid"].as_bool().is_none_or(|is_valid| is_valid == has_passed));
    assert!(!messages.is_empty() || has_passed);
    Ok(())
}

/// Runs a line, and gives its last command if Docker has refused that.
fn refusal(workbench: &mut Workbench, machine: &str, line: &str) -> Option<Finished> {
    workbench.input(WorkbenchInput::Line { machine: machine.into(), line: line.into() });
    let until = workbench.now().after_us(PATIENCE_US);
    while workbench.busy(machine) && workbench.step(until) {}
    let last = workbench.take_finished().pop();
    workbench.input(WorkbenchInput::Interrupt { machine: machine.into() });
    last.filter(|last| last.failed() && last.stdout.trim().is_empty())
}

/// Whether code names an object, and has no word that the student is to replace.
fn is_whole_command(code: &str) -> bool {
    let words: Vec<String> = code.split(' ').map(str::to_owned).collect();
    let is_gap = |word: &str| word.len() > 1 && word.chars().all(char::is_uppercase);
    docker::parts(&words).is_some_and(|parts| !parts.args.is_empty())
        && !code.split([' ', '=', ':', '_']).any(is_gap)
        && !code.contains('…')
}

/// Runs the commands of the last message in their order, each on the first machine that takes it.
fn advice_is_accepted(line: &str) -> Result<(), Failed> {
    let Played { has_passed, history, .. } = played(line);
    let (mut workbench, player) =
        (history.playthrough().workbench().clone(), history.playthrough().player());
    // The text of an earlier release cannot be mended.
    let is_today = course::lesson(&player.lesson().id)
        .is_some_and(|(file, _)| *file == format!("{}.md", player.lesson().id));
    let Some(said) = player.view(&workbench).message.filter(|_| !has_passed && is_today) else {
        return Ok(());
    };
    // A step may ask for a refusal, and its solution then shows the error.
    let entries = player.step().unwrap().solutions.iter().flat_map(|way| &way.entries);
    let mut refused_on_purpose = Vec::new();
    for entry in entries.filter(|entry| !entry.expected.is_empty()) {
        if let Action::Command { text, .. } = &entry.action {
            refused_on_purpose.push(player.fill(text, &workbench));
        }
    }
    let pieces: Vec<&str> = said.text.split('`').collect();
    for &[before, code] in pieces.as_chunks().0 {
        let code = code.replace('\n', " ");
        let is_quoted = QUOTING.iter().any(|words| before.ends_with(words));
        if is_whole_command(&code) && !is_quoted && !refused_on_purpose.contains(&code) {
            workbench = accepting(&workbench, &code).map_err(|why| {
                format!("{}/{}: {}\n{code}: {why}", player.lesson().id, said.step, said.text)
            })?;
        }
    }
    Ok(())
}

/// The lab after some machine has accepted a line, or else the first refusal.
fn accepting(workbench: &Workbench, line: &str) -> Result<Workbench, String> {
    let mut first = None;
    for machine in
        workbench.view().machines.iter().filter(|own| own.powered && !workbench.busy(&own.name))
    {
        let mut copy = workbench.clone();
        let Some(refused) = refusal(&mut copy, &machine.name, line) else { return Ok(copy) };
        if refused.kinds.iter().any(|kind| matches!(kind, MessageKind::Arity { .. })) {
            // The message has only named the beginning of a command.
            return Ok(copy);
        }
        first.get_or_insert(refused.stderr);
    }
    first.map_or_else(|| Ok(workbench.clone()), Err)
}

fn main() {
    let solutions = course::lessons().map(|(file, text)| {
        Trial::test(format!("solutions/{file}"), move || solutions_hear_of_no_mistake(file, text))
    });
    let right = of_lines("verdicts", "right", right_attempt_hears_of_no_mistake);
    let mut wrong = of_lines("verdicts", "wrong", advice_is_accepted);
    wrong.extend(of_lines("attempts", "", advice_is_accepted));
    let mut trials = test_support::sweep::each(of_lines("messages", "student", says_nothing_false));
    trials.extend(test_support::sweep::named(1, solutions, Trial::name));
    trials.extend(test_support::sweep::named(2, right, Trial::name));
    trials.extend(test_support::sweep::named(4, wrong, Trial::name));
    libtest_mimic::run(&Arguments::from_args(), trials).exit();
}
