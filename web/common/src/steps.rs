//! The parts of a [`LessonShown`] that follow from a step's text.

use lesson::format::markdown::Block;
use lesson::script::transcript::{Action, Entry, Verb};
use lesson::{Ask, Lesson, StepView};
use locale::Language;
use wire::{DuePart, LessonShown, Todo};

/// A lesson as it begins, before it has a lab.
pub fn beginning(file: &str, lesson: &Lesson) -> LessonShown {
    let mut view = lesson.view();
    if let Some(first) = view.steps.first_mut() {
        first.asks.retain(|(ask, _)| lesson.line_awaited_by(0, ask).is_none());
    }
    let step = view.steps.first();
    let solution = step.map(|it| solution(it, &str::to_owned)).unwrap_or_default();
    let machines = step.map(|it| about(it, &solution)).unwrap_or_default();
    let due_part = step.and_then(|it| due_part(it, 0));
    let instruction = step.map(|it| instruction(it, due_part)).unwrap_or_default();
    let (file, lang) = (file.to_owned(), lesson.lang.clone());
    LessonShown {
        has_traffic: has_traffic(lesson),
        file,
        lang,
        machines,
        instruction,
        due_part,
        solution,
        view,
        ..LessonShown::default()
    }
}

pub fn has_traffic(lesson: &Lesson) -> bool {
    lesson.steps.iter().any(|step| step.traffic.is_some())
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

/// The place in a step's text of each of its commands.
fn command_parts(body: &[Block]) -> impl Iterator<Item = DuePart> {
    body.iter().enumerate().flat_map(|(block, content)| {
        (0..commands_of(content).len()).map(move |place| DuePart::Command { block, place })
    })
}

fn is_answered(step: &StepView, ask: &Ask, given: Option<&String>) -> bool {
    given.is_some() && !step.wrong.contains(&ask.id)
}

/// The command at this place among those of an open step's text, or an open question before it.
pub fn due_part(step: &StepView, command: usize) -> Option<DuePart> {
    let command = command_parts(&step.body).nth(command);
    let question = step.asks.iter().position(|(ask, given)| {
        let comes_later =
            matches!(command, Some(DuePart::Command { block, .. }) if ask.after > block);
        !comes_later && !is_answered(step, ask, given.as_ref())
    });
    question.map(DuePart::Question).or(command).filter(|_| !step.passed)
}

/// The words that lead to the due part, and then the due command, if it is one. When nothing is
/// due, it is the text behind the last command.
pub fn instruction(step: &StepView, due: Option<DuePart>) -> Vec<Block> {
    let end = match due {
        Some(DuePart::Command { block, .. }) => block,
        Some(DuePart::Question(place)) => step.asks[place].0.after.min(step.body.len()),
        None => step.body.len(),
    };
    // The learner has read the step's beginning in the lesson's tab, but not the text between its
    // commands.
    let previous = step.body[..end].iter().rposition(|block| !commands_of(block).is_empty());
    let beginning = if due.is_some() { end.saturating_sub(1) } else { 0 };
    let mut blocks = step.body[previous.map_or(beginning, |previous| previous + 1)..end].to_vec();
    if let Some(DuePart::Command { block, place }) = due {
        blocks.push(only_command(&step.body[block], place));
    }
    blocks
}

/// A console block without its other commands.
fn only_command(block: &Block, place: usize) -> Block {
    let mut block = block.clone();
    if let Block::Fence { text, .. } = &mut block {
        let (machine, line, output) = commands(text).swap_remove(place);
        *text = format!("root@{machine} $ {}\n{output}", line.replace('\n', "\n> "));
    }
    block
}

/// A step's first way through, as a person reads it.
pub fn solution(step: &StepView, fill: &dyn Fn(&str) -> String) -> Vec<Todo> {
    let entry = |entry: &Entry| match &entry.action {
        Action::Command { machine, text } => {
            Some(Todo::Command { machine: fill(machine), line: fill(text) })
        }
        Action::Answer { id, value } => {
            let ask = step.asks.iter().find(|(ask, _)| ask.id == *id);
            Some(Todo::Answer(ask.map_or_else(|| fill(value), |(ask, _)| ask.worded(&fill(value)))))
        }
        Action::Verb(verb) => match verb {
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
            | Verb::Thaw(_) => verb.typed(Language::reader()).map(|line| Todo::Words(fill(&line))),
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

    fn step(text: &str) -> StepView {
        StepView { body: blocks(text), ..StepView::default() }
    }

    fn console(lines: &[&str]) -> String {
        format!("```console\nroot@{}\n```\n", lines.join("\nroot@"))
    }

    fn shown(step: &StepView, command: usize) -> String {
        let due = due_part(step, command);
        plain_blocks(&instruction(step, due)).replace("root@", "").trim_end().to_owned()
    }

    #[test]
    fn the_instruction_skips_no_words_and_repeats_no_command() {
        let [first, second, third] = ["a $ ls", "a $ cat ___", "a $ pwd"].map(|it| console(&[it]));
        let step = step(&format!("A\n\nB\n{first}C\n\nD\n{second}{third}E"));
        assert_eq!(shown(&step, 0), "B\na $ ls");
        assert_eq!(shown(&step, 1), "C\nD\na $ cat ___");
        assert_eq!(shown(&step, 2), "a $ pwd");
        assert_eq!(shown(&step, 3), "E");
    }

    #[test]
    fn a_question_is_due_where_it_stands_until_its_answer_is_accepted() {
        let mut step = step(&format!("A\n{}B\n{}", console(&["a $ ls"]), console(&["a $ pwd"])));
        step.asks.push((Ask { id: "q".into(), after: 3, ..Ask::default() }, None));
        assert_eq!(shown(&step, 0), "A\na $ ls");
        assert_eq!(shown(&step, 1), "B");
        step.asks[0].1 = Some("x".into());
        assert_eq!(shown(&step, 1), "B\na $ pwd");
        step.wrong.push("q".into());
        assert_eq!(shown(&step, 1), "B");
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
