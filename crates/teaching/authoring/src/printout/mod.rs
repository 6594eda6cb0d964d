//! A printable lesson: its text, its commands with the lab's output, and then the hints and
//! solutions. The lesson is played once, so its names and ids are real.

mod article;
pub mod html;
mod markdown;
pub(crate) mod site_pages;

use crate::draft::sandbox::{Stage, wait};
use lesson::Lesson;
use lesson::format::ask::Ask;
use lesson::format::markdown::{Block, Inline, blocks};
use lesson::player::view::StepView;
use lesson::script::transcript::Action;
use locale::{say, text};
use std::collections::BTreeMap;

/// How long a step may take to pass after its solution, in seconds.
const PATIENCE: u64 = 90;
/// Longer output is cut: paper does not scroll.
const MAX_LINES: usize = 40;

/// The lesson as plain Markdown.
#[must_use]
pub fn markdown(lesson: &Lesson) -> String {
    markdown::text(&paper(lesson))
}

/// The lesson as one page that needs nothing else and prints well.
#[must_use]
pub fn html(lesson: &Lesson) -> String {
    html::page(&lesson.title, &lesson.lang, &paper(lesson))
}

/// Several lessons as one text, in HTML or in Markdown. All hints and solutions stand at the end.
#[must_use]
pub fn book(title: &str, lessons: &[Lesson], as_html: bool) -> String {
    let contents = lessons.iter().map(|lesson| blocks(&lesson.title)).collect();
    let mut all = vec![heading(1, title), Block::List(Some(1), contents)];
    let mut answers = vec![Block::Rule];
    for (number, lesson) in (1..).zip(lessons) {
        let title = format!("{number}. {}", lesson.title);
        let (text, solutions) = parts(lesson);
        all.extend([Block::Rule, heading(1, &title)].into_iter().chain(text));
        if !solutions.is_empty() {
            answers.push(heading(1, &say!("paper.solutions-of", lesson = title)));
            answers.extend(solutions);
        }
    }
    all.extend(answers);
    if as_html { html::page(title, "", &all) } else { markdown::text(&all) }
}

/// The outputs of commands, by machine and text.
type Outputs = BTreeMap<(String, String), String>;

/// A step after it was played.
struct Told {
    view: StepView,
    outputs: Outputs,
    /// The first way through, as it was typed: what, and what came of it.
    way: Vec<String>,
}

fn paper(lesson: &Lesson) -> Vec<Block> {
    let (text, solutions) = parts(lesson);
    let mut all = [vec![heading(1, &lesson.title)], text].concat();
    if !solutions.is_empty() {
        let title = match lesson.is_student_edition {
            true => text!("paper.hints"),
            false => text!("paper.hints-and-solutions"),
        };
        all.extend([Block::Rule, heading(1, title.read())]);
    }
    [all, solutions].concat()
}

/// The text of a lesson, and its hints and answers.
fn parts(lesson: &Lesson) -> (Vec<Block>, Vec<Block>) {
    let steps = if lesson.is_student_edition { unplayed(lesson) } else { play(lesson) };
    let mut out = vec![remark(machines(lesson))];
    let none = Outputs::new();
    out.extend(lesson.intro.iter().map(|block| with_outputs(block, &none)));
    for Told { view, outputs, .. } in &steps {
        out.extend(step(view, outputs));
    }
    let closing = lesson.closing.iter().map(|block| with_outputs(block, &none));
    let (answer, closing): (Vec<_>, _) =
        closing.partition(|block| matches!(block, Block::Details { .. }));
    let text = [std::mem::take(&mut out), closing].concat();
    for Told { view, way, .. } in &steps {
        if lesson.is_student_edition && view.hints.is_empty() {
            continue;
        }
        out.push(heading(2, &view.heading));
        for (number, hint) in (1..).zip(&view.hints) {
            out.push(heading(3, &say!("paper.hint", number)));
            out.extend(hint.iter().cloned());
        }
        if lesson.is_student_edition {
            continue;
        }
        out.push(heading(3, text!("paper.solution").read()));
        out.push(fence(way.join("\n")));
        for guess in &view.comparisons {
            out.extend(blocks(&say!(
                "paper.guess",
                question = guess.question,
                happened = guess.happened
            )));
        }
        out.extend(blocks(&view.done));
    }
    (text, [out, answer].concat())
}

/// What a step asks for: its text, its questions and its checks.
fn step(view: &StepView, outputs: &Outputs) -> Vec<Block> {
    let mut out = vec![heading(2, &view.heading)];
    for place in 0..=view.body.len() {
        let asks = view.asks.iter().filter(|(ask, _)| ask.after.min(view.body.len()) == place);
        out.extend(asks.flat_map(|(ask, _)| question(ask)));
        out.extend(view.body.get(place).map(|block| with_outputs(block, outputs)));
    }
    let checks: Vec<Vec<Block>> =
        view.checks.iter().map(|check| blocks(&format!("☐ {}", check.text))).collect();
    if !checks.is_empty() {
        out.push(Block::List(None, checks));
    }
    out
}

fn remark(text: String) -> Block {
    Block::Paragraph(vec![Inline::Emphasis(vec![Inline::Text(text)])])
}

pub fn heading(level: u8, text: &str) -> Block {
    Block::Heading(level, vec![Inline::Text(text.to_owned())])
}

fn fence(text: String) -> Block {
    Block::Fence { info: "text".into(), text, at: 0 }
}

fn machines(lesson: &Lesson) -> String {
    let managers = lesson.cluster.managers as usize;
    let all = lesson.cluster.machines.iter().enumerate();
    let named = all.map(|(k, name)| match k < managers {
        true => say!("paper.manager", machine = name),
        false => name.clone(),
    });
    let machines = named.collect::<Vec<_>>().join(", ");
    match lesson.minutes {
        0 => say!("paper.machines", machines),
        minutes => say!("paper.machines-and-minutes", machines, minutes),
    }
}

/// A student edition has no solutions, and the output of its commands could give one away.
fn unplayed(lesson: &Lesson) -> Vec<Told> {
    let told = |(view, step): (StepView, &lesson::Step)| {
        let view = StepView { hints: step.hints.clone(), ..view };
        Told { view, outputs: Outputs::new(), way: Vec::new() }
    };
    lesson.view().steps.into_iter().zip(&lesson.steps).map(told).collect()
}

/// Plays each step's first solution.
fn play(lesson: &Lesson) -> Vec<Told> {
    let mut stage = Stage::new(lesson, 1);
    let mut out = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let (mut outputs, mut way) = (Outputs::new(), Vec::new());
        for _ in &step.hints {
            stage.playthrough.act(lesson::work::UserInput::Hint);
        }
        for entry in step.solutions.first().into_iter().flat_map(|way| &way.entries) {
            let fill = |text: &str| stage.player().fill(text, stage.workbench());
            match &entry.action {
                Action::Command { machine, text } => {
                    let (machine, text) = (fill(machine), fill(text));
                    let screen = cut(&stage.play(entry).screen);
                    way.push(crate::draft::write::command(&machine, &text));
                    way.extend((!screen.is_empty()).then(|| screen.clone()));
                    outputs.insert((machine, text), screen);
                }
                Action::Answer { id, value } => {
                    let ask = step.asks.iter().find(|ask| ask.id == *id);
                    way.push(format!("# {}", answer(ask, &fill(value))));
                    stage.play(entry);
                }
                Action::Verb(_) => {
                    way.push(
                        crate::draft::write::transcript(std::slice::from_ref(entry)).trim().into(),
                    );
                    stage.play(entry);
                }
            }
        }
        for _ in 0..PATIENCE {
            if stage.player().current() > index {
                break;
            }
            stage.play(&wait(1_000_000));
        }
        let view = stage.player().view(stage.workbench()).steps.into_iter().nth(index);
        out.push(Told { view: view.unwrap_or_default(), outputs, way });
    }
    out
}

fn cut(screen: &str) -> String {
    let mut lines: Vec<&str> = screen.trim_end().lines().collect();
    if lines.len() > MAX_LINES {
        lines.truncate(MAX_LINES);
        lines.push("…");
    }
    lines.join("\n")
}

/// A `console` block with what its commands print; other blocks as they are.
fn with_outputs(block: &Block, outputs: &Outputs) -> Block {
    if let Block::Details { summary, body, at } = block {
        let body = body.iter().map(|block| with_outputs(block, outputs)).collect();
        return Block::Details { summary: summary.clone(), body, at: *at };
    }
    let Block::Fence { info, text, .. } = block else { return block.clone() };
    if info != "console" {
        return block.clone();
    }
    let lines = lesson::format::grammar::Lines { first_line: 1, column: 0, text };
    let mut found = lesson::format::diagnostic::Findings::new("");
    let mut out = Vec::new();
    for entry in lesson::format::transcript::transcript(&lines, &mut found).entries {
        let Action::Command { machine, text } = &entry.action else { continue };
        out.push(crate::draft::write::command(machine, text));
        match outputs.get(&(machine.clone(), text.clone())) {
            Some(screen) if screen.is_empty() => {}
            Some(screen) => out.push(screen.clone()),
            None => out.extend(entry.expected),
        }
    }
    fence(out.join("\n"))
}

fn question(ask: &Ask) -> Vec<Block> {
    let mut out = blocks(&say!("paper.question", question = ask.question));
    let choice = |(_, text): &(String, String)| blocks(&format!("☐ {text}"));
    out.push(match ask.choices.is_empty() {
        true => Block::Paragraph(vec![Inline::Text(say!("paper.answer"))]),
        false => Block::List(None, ask.choices.iter().map(choice).collect()),
    });
    out
}

/// A question with its answer; of several choices, their texts.
fn answer(ask: Option<&Ask>, value: &str) -> String {
    ask.map_or_else(|| value.to_owned(), |ask| format!("{} {}", ask.question, ask.worded(value)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESSON: &str = "---\nid: x\ntitle: Um & dois\nlang: pt-BR\ncluster: 1 manager, 1 worker\n\
        seed: 5\nminutes: 4\n---\n\nVeja <b>isto</b>: 1 < 2.\n\n## 1. Crie\n\n\
        O nome é **{s.name}**.\n\n\
        ```console\nroot@node1 $ docker service create -d nginx\n```\n\n```ask\nid q\nOnde?\n\
        - a: Aqui\n\
        - b: Ali\n```\n\n```check\nstep um\nlet s = service[image == nginx] as \"Há um serviço\"\n\
        answer q == a\n```\n\n<details markdown><summary>Dica 1</summary>\n\nÉ {s.name}.\n\n\
        </details>\n\n\
        <details markdown><summary>Solução</summary>\n\n```solution\n\
        root@node1 $ docker service create -d nginx\nanswer q = a\n```\n\n</details>\n";

    #[test]
    fn commands_have_their_output_and_references_are_filled_in() {
        let text = markdown(&Lesson::parse("x.md", LESSON).unwrap());
        let (body, end) = text.split_once("# Dicas e soluções").unwrap();
        let command = "root@node1 $ docker service create -d nginx\n";
        let id = body.split_once(command).unwrap().1.lines().next().unwrap();
        assert_eq!(id.len(), 25, "{text}");
        assert!(!text.contains("{s.name}") && !text.contains("```check"), "{text}");
        assert!(body.contains("- ☐ Há um serviço\n") && !body.contains("Dica 1"), "{text}");
        assert!(end.contains("### Dica 1\n\nÉ ") && end.contains("# Onde? Aqui"), "{text}");
    }

    #[test]
    fn the_page_holds_no_markup_of_the_lesson() {
        let page = html(&Lesson::parse("x.md", LESSON).unwrap());
        assert!(page.contains("<title>Um &amp; dois</title>") && page.contains("1 &lt; 2"));
        assert!(!page.contains("<script") && !page.contains("<b>"), "{page}");
    }
}
