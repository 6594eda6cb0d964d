//! The services, containers and machines that a step is about.
//!
//! Only the code that a learner reads counts. A hint, a solution or the condition behind a line of
//! the checklist would give an answer away.

use super::publish::mentions;
use lab::Lab;
use lesson::StepView;
use lesson::format::markdown::{Block, Inline};

pub(super) fn of(step: Option<&StepView>, lab: &Lab) -> Vec<String> {
    let Some(step) = step else { return Vec::new() };
    let code = code_of(step);
    let swarms = lab.swarms();
    let services = swarms.iter().flat_map(|swarm| &swarm.store).flat_map(|store| &store.services);
    let containers = lab.view().machines.iter().flat_map(|machine| &machine.containers);
    let plain = containers.filter(|own| own.task.is_none()).map(|container| &container.name);
    let machines = lab.view().machines.iter().map(|machine| &machine.name);
    let services = services.map(|view| &view.service.spec.annotations.name);
    let mut subjects = Vec::new();
    for name in services.chain(plain).chain(machines) {
        if !subjects.contains(name) && code.iter().any(|text| mentions(text, name)) {
            subjects.push(name.clone());
        }
    }
    subjects
}

/// The code in a step's text, checklist and questions.
pub(super) fn code_of(step: &StepView) -> Vec<&str> {
    let mut code = Vec::new();
    add_blocks(&step.body, &mut code);
    let lines = step.checks.iter().filter(|line| !line.guard).map(|line| &line.text);
    for text in lines.chain(step.asks.iter().map(|(ask, _)| &ask.question)) {
        code.extend(text.split('`').skip(1).step_by(2));
    }
    code
}

fn add_blocks<'a>(blocks: &'a [Block], code: &mut Vec<&'a str>) {
    for block in blocks {
        match block {
            Block::Fence { text, .. } => code.push(text),
            Block::Heading(_, line) | Block::Paragraph(line) => add_inlines(line, code),
            Block::List(_, items) => items.iter().for_each(|item| add_blocks(item, code)),
            Block::Quote(inner) => add_blocks(inner, code),
            Block::Table(head, rows) => {
                head.iter().chain(rows.iter().flatten()).for_each(|cell| add_inlines(cell, code));
            }
            // A closed block may hold an answer.
            Block::Details { .. } | Block::Rule => {}
        }
    }
}

fn add_inlines<'a>(line: &'a [Inline], code: &mut Vec<&'a str>) {
    for inline in line {
        match inline {
            Inline::Code(text) => code.push(text),
            Inline::Strong(inner)
            | Inline::Emphasis(inner)
            | Inline::Link(_, inner)
            | Inline::Lesson(_, inner)
            | Inline::Term(inner, _) => add_inlines(inner, code),
            Inline::Text(_) | Inline::Break | Inline::Figure { .. } => {}
        }
    }
}
