//! The parts of a [`LessonShown`] that follow from a step's text.

use crate::{LessonShown, Todo};
use lesson::format::markdown::Block;
use lesson::format::transcript::{self, Entry, Verb};
use lesson::{Lesson, StepView};
use locale::Tongue;

/// A lesson as it begins, before it has a lab.
pub fn beginning(file: &str, lesson: &Lesson) -> LessonShown {
    let mut view = lesson.view();
    if let Some(first) = view.steps.first_mut() {
        first.asks.retain(|(ask, _)| lesson.line_awaited_by(0, ask).is_none());
    }
    let step = view.steps.first();
    let solution = step.map(|it| solution(it, &str::to_owned)).unwrap_or_default();
    let machines = step.map(|it| about(it, &solution)).unwrap_or_default();
    let instruction = step.map(|it| instruction(&it.body, &[])).unwrap_or_default();
    let (file, lang) = (file.to_owned(), lesson.lang.clone());
    LessonShown { file, lang, machines, instruction, solution, view, ..LessonShown::default() }
}

/// Machine, command (continuations behind line ends), output of each command in a transcript.
pub fn commands(text: &str) -> Vec<(String, String, String)> {
    let mut out: Vec<(String, String, String)> = Vec::new();
    let mut continued = false;
    for line in text.lines() {
        let typed = line.strip_prefix("root@").and_then(|rest| rest.split_once(" $ "));
        if let Some((machine, command)) = typed {
            out.push((machine.to_owned(), command.to_owned(), String::new()));
            continued = true;
        } else if let Some(last) = out.last_mut() {
            match line.strip_prefix("> ") {
                Some(more) if continued => {
                    last.1.push('\n');
                    last.1.push_str(more);
                }
                _ => {
                    continued = false;
                    // `[..]` and `...` say "whatever stands here" to the checker, nothing to a
                    // reader.
                    if line != "..." && line != "[..]" {
                        if !last.2.is_empty() {
                            last.2.push('\n');
                        }
                        last.2.push_str(line);
                    }
                }
            }
        }
    }
    out
}

/// The machine and the line of the first command in a step's text.
pub fn first_command_in(body: &[Block]) -> Option<(String, String)> {
    body.iter().flat_map(commands_of).next()
}

/// The machine and the line of each command that a block offers.
fn commands_of(block: &Block) -> Vec<(String, String)> {
    let Block::Fence { info, text, .. } = block else { return Vec::new() };
    let all = commands(text).into_iter().filter(|_| info == "console");
    all.map(|(machine, line, _)| (machine, line)).collect()
}

/// The machines that a step is about, in the order of its commands: those of its text, and then
/// those of its solution.
pub fn about(step: &StepView, solution: &[Todo]) -> Vec<String> {
    let in_text = step.body.iter().flat_map(commands_of).map(|(machine, _)| machine);
    let in_solution = solution.iter().filter_map(|todo| {
        let Todo::Command { machine, .. } = todo else { return None };
        Some(machine.clone())
    });
    let mut machines = Vec::new();
    for machine in in_text.chain(in_solution) {
        if !machines.contains(&machine) {
            machines.push(machine);
        }
    }
    machines
}

/// The part of a step's text that says what to do now: the first command that is not among those
/// `run`, with the words that lead to it. When all have run, it is what stands behind the last.
pub fn instruction(body: &[Block], run: &[&str]) -> Vec<Block> {
    let is_due = |block: &Block| commands_of(block).iter().any(|(_, line)| !has_run(line, run));
    let is_command = |block: &Block| !commands_of(block).is_empty();
    let Some(due) = body.iter().position(is_due) else {
        return body.rsplit(is_command).next().unwrap_or_default().to_vec();
    };
    // She has read the step's beginning in the lesson's tab, but not what stands between commands.
    let previous = body[..due].iter().rposition(is_command);
    body[previous.map_or(due.saturating_sub(1), |previous| previous + 1)..=due].to_vec()
}

/// A command with a gap has run once she has filled that.
fn has_run(line: &str, run: &[&str]) -> bool {
    const GAP: &str = "___";
    match line.split_once(GAP) {
        Some((start, _)) => {
            run.iter().any(|typed| typed.starts_with(start) && !typed.contains(GAP))
        }
        None => run.contains(&line),
    }
}

/// A step's first way through, as a person reads it.
pub fn solution(step: &StepView, fill: &dyn Fn(&str) -> String) -> Vec<Todo> {
    let entry = |entry: &Entry| match &entry.action {
        transcript::Action::Command { machine, text } => {
            Some(Todo::Command { machine: fill(machine), line: fill(text) })
        }
        transcript::Action::Answer { id, value } => {
            let ask = step.asks.iter().find(|(ask, _)| ask.id == *id);
            Some(Todo::Answer(ask.map_or_else(|| fill(value), |(ask, _)| ask.worded(&fill(value)))))
        }
        transcript::Action::Verb(verb) => match verb {
            Verb::Wait { ms } => Some(Todo::Wait(ms.div_ceil(1000))),
            Verb::Kill { service, slot } => {
                Some(Todo::Kill([&fill(service), ".", &slot.to_string()].concat()))
            }
            Verb::Add(_) => Some(Todo::AddMachine),
            Verb::CtrlC => Some(Todo::Interrupt),
            Verb::PowerOff(_)
            | Verb::PowerOn(_)
            | Verb::Cut(_)
            | Verb::Heal(_)
            | Verb::Close(..)
            | Verb::Open(..)
            | Verb::Freeze(_)
            | Verb::Thaw(_) => verb.typed(Tongue::reader()).map(|line| Todo::Words(fill(&line))),
            // no lesson asks for these in a solution: they set the scene
            Verb::Settle
            | Verb::Slow { .. }
            | Verb::Split(_)
            | Verb::PullFail(_)
            | Verb::Fill(_)
            | Verb::CtrlD => None,
        },
    };
    step.solutions.first().into_iter().flat_map(|t| &t.entries).filter_map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::format::markdown::{blocks, plain_blocks};

    #[test]
    fn the_instruction_skips_no_words_and_repeats_no_command() {
        let [first, second, third] =
            ["ls", "cat ___", "pwd"].map(|line| format!("```console\nroot@a $ {line}\n```\n"));
        let body = blocks(&format!("A\n\nB\n{first}C\n\nD\n{second}{third}E"));
        let shown = |run: &[&str]| plain_blocks(&instruction(&body, run)).replace("root@a $ ", "");
        assert_eq!(shown(&[]), "B\nls");
        assert_eq!(shown(&["ls", "cat ___"]), "C\nD\ncat ___");
        assert_eq!(shown(&["ls", "cat f"]), "pwd");
        assert_eq!(shown(&["ls", "cat f", "pwd"]), "E");
    }

    #[test]
    fn a_transcript_gives_its_commands_with_machine_and_output() {
        let text = "root@node1 $ docker ps\nCONTAINER ID\n...\nroot@node2 $ cat <<F\n> a\n> F\na\n";
        let found = commands(text);
        assert_eq!(found.len(), 2);
        assert_eq!(found[0], ("node1".into(), "docker ps".into(), "CONTAINER ID".into()));
        assert_eq!(found[1], ("node2".into(), "cat <<F\na\nF".into(), "a".into()));
    }
}
